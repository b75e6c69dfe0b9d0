import { AsyncLocalStorage } from 'node:async_hooks';
import {
  defaultTextMapGetter,
  ROOT_CONTEXT,
  SpanKind,
  SpanStatusCode,
  trace,
  type Attributes,
  type Context,
  type Tracer,
} from '@opentelemetry/api';
import { ExportResultCode, W3CTraceContextPropagator } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import {
  defaultResource,
  detectResources,
  envDetector,
  resourceFromAttributes,
} from '@opentelemetry/resources';
import { BasicTracerProvider, BatchSpanProcessor, type SpanExporter } from '@opentelemetry/sdk-trace-node';
import manifest from '../../package.json' with { type: 'json' };
import type { SpanOptions, SpanSubject, Tracing, TracingLogger } from './tracing.ts';

/** A receiver gets so long for a batch unless told otherwise: the process ends within 10 s. Milliseconds. */
const exportTimeoutMs = 3000;

/** Where in a trace something is done, and what that is about. */
interface SpanScope {
  readonly context: Context;
  readonly about: Attributes;
}

/** Sends spans by OTLP over HTTP, as the standard variables of this process say. Nothing of it is global. */
export function createTracing(
  environment: Readonly<Record<string, string | undefined>>,
  logger: TracingLogger,
): Tracing {
  const isTold =
    environment['OTEL_EXPORTER_OTLP_TIMEOUT'] ?? environment['OTEL_EXPORTER_OTLP_TRACES_TIMEOUT'];
  const exporter = new OTLPTraceExporter(isTold ? {} : { timeoutMillis: exportTimeoutMs });
  const named = resourceFromAttributes({
    'service.name': 'template-hub',
    'service.version': manifest.version,
  });
  const provider = new BasicTracerProvider({
    resource: defaultResource()
      .merge(named)
      .merge(detectResources({ detectors: [envDetector] })),
    spanProcessors: [new BatchSpanProcessor(logExportFailures(exporter, logger))],
  });
  const tracer = provider.getTracer(manifest.name, manifest.version);
  return {
    isEnabled: true,
    withSpan: createWithSpan(tracer),
    // What could not be sent was told.
    close: () => provider.shutdown().catch(() => undefined),
  };
}

function createWithSpan(tracer: Tracer): Tracing['withSpan'] {
  const places = new AsyncLocalStorage<SpanScope>();
  return async (span, work) => {
    const above = findParentScope(span, places.getStore());
    const about = { ...above.about, ...toAttributes(span.about) };
    const started = tracer.startSpan(
      span.name,
      { kind: SpanKind[span.kind ?? 'INTERNAL'], attributes: { ...about, ...span.details } },
      above.context,
    );
    const place = { context: trace.setSpan(above.context, started), about };
    try {
      return await places.run(place, () =>
        work(({ about: more, details }) => {
          started.setAttributes({ ...toAttributes(more), ...details });
        }),
      );
    } catch (error) {
      // Messages may repeat what somebody sent.
      started.setAttribute('error.type', getErrorType(error)).setStatus({ code: SpanStatusCode.ERROR });
      throw error;
    } finally {
      started.end();
    }
  };
}

const propagator = new W3CTraceContextPropagator();
const rootScope: SpanScope = { context: ROOT_CONTEXT, about: {} };

function findParentScope({ headers, isRoot }: SpanOptions, current: SpanScope | undefined): SpanScope {
  if (headers) return { context: propagator.extract(ROOT_CONTEXT, headers, defaultTextMapGetter), about: {} };
  return isRoot ? rootScope : (current ?? rootScope);
}

function toAttributes(about: SpanSubject = {}): Attributes {
  const named = Object.entries(about).filter(([, value]) => value !== null && value !== undefined);
  return Object.fromEntries(named.map(([name, value]) => [`template_hub.${name}`, value]));
}

/** The word for programs, where an error has one. */
function getErrorType(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}

/** Tells once that traces cannot be sent, and once that they are sent again: OpenTelemetry itself says nothing. */
function logExportFailures(exporter: SpanExporter, logger: TracingLogger): SpanExporter {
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
