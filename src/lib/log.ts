/** A logger that has a method for each of the given log levels. Any pino logger satisfies this type. */
export type Log<Level extends 'debug' | 'info' | 'warn' | 'error'> = Record<
  Level,
  (fields: object, message: string) => void
>;
