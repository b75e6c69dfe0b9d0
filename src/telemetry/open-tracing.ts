import { noTracing, type Tracing } from './tracing.ts';

/** What tracing tells; a pino logger fits. */
export interface TracingLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** What decides whether there is tracing; the rest of the standard variables is read by OpenTelemetry itself. */
type Environment = Readonly<Record<string, string | undefined>>;

/** Follows what the hub does where the standard variables of OpenTelemetry name a receiver; else nothing of it is loaded. */
export async function openTracing(environment: Environment, logger: TracingLogger): Promise<Tracing> {
  if (!isWanted(environment)) return noTracing;
  const { createTracing } = await import('./open-telemetry.ts');
  return createTracing(environment, logger);
}

function isWanted(environment: Environment): boolean {
  const read = (name: string) => environment[name]?.trim() ?? '';
  if (read('OTEL_SDK_DISABLED').toLowerCase() === 'true' || read('OTEL_TRACES_EXPORTER') === 'none')
    return false;
  return read('OTEL_EXPORTER_OTLP_ENDPOINT') !== '' || read('OTEL_EXPORTER_OTLP_TRACES_ENDPOINT') !== '';
}
