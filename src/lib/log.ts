/** The logger methods that a module needs. A pino logger provides all of them. */
export type Log<Level extends 'debug' | 'info' | 'warn' | 'error'> = Record<
  Level,
  (fields: object, message: string) => void
>;
