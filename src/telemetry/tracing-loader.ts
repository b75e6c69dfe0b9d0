import type { Log } from '../lib/log.ts';
import { noTracing, type Tracing } from './tracing.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Loads OpenTelemetry if an OTLP endpoint is configured. Otherwise returns a no-op tracer. */
export async function loadTracing(environment: Environment, logger: Log<'info' | 'warn'>): Promise<Tracing> {
  if (!isTracingConfigured(environment)) return noTracing;
  const { createTracing } = await import('./open-telemetry.ts');
  return createTracing(environment, logger);
}

function isTracingConfigured(environment: Environment): boolean {
  const read = (name: string) => environment[name]?.trim() ?? '';
  if (read('OTEL_SDK_DISABLED').toLowerCase() === 'true' || read('OTEL_TRACES_EXPORTER') === 'none')
    return false;
  return read('OTEL_EXPORTER_OTLP_ENDPOINT') !== '' || read('OTEL_EXPORTER_OTLP_TRACES_ENDPOINT') !== '';
}
