import { ExportResultCode } from '@opentelemetry/core';
import type { SpanExporter } from '@opentelemetry/sdk-trace-node';
import type { TracingLogger } from './open-tracing.ts';

/** Tells once that traces cannot be sent, and once that they are sent again: OpenTelemetry itself says nothing. */
export function tellFailures(exporter: SpanExporter, logger: TracingLogger): SpanExporter {
  let isFailing = false;
  return {
    export: (spans, done) =>
      exporter.export(spans, (result) => {
        const failed = result.code !== ExportResultCode.SUCCESS;
        if (failed && !isFailing)
          logger.warn({ reason: result.error?.message }, 'Traces cannot be sent: some are lost');
        if (!failed && isFailing) logger.info({}, 'Traces are sent again');
        isFailing = failed;
        done(result);
      }),
    forceFlush: async () => exporter.forceFlush?.(),
    shutdown: () => exporter.shutdown(),
  };
}
