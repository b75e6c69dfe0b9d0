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
import type { Log } from '../lib/log.ts';
import type { SpanOptions, SpanSubject, Tracing } from './tracing.ts';

/** The default timeout for exporting spans. It is short so that shutdown finishes within 10 seconds. */
const exportTimeoutMs = 3000;

/** The active trace context and the attributes that child spans inherit. */
interface SpanScope {
  readonly context: Context;
  readonly about: Attributes;
}

/** Creates an OTLP/HTTP tracer configured by the standard `OTEL_*` variables, without registering globals. */
export function createTracing(
  environment: Readonly<Record<string, string | undefined>>,
  logger: Log<'info' | 'warn'>,
): Tracing {
  const configuredTimeout =
    environment['OTEL_EXPORTER_OTLP_TIMEOUT'] ?? environment['OTEL_EXPORTER_OTLP_TRACES_TIMEOUT'];
  const exporter = new OTLPTraceExporter(configuredTimeout ? {} : { timeoutMillis: exportTimeoutMs });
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
    // Export failures have already been logged.
    close: () => provider.shutdown().catch(() => undefined),
  };
}

function createWithSpan(tracer: Tracer): Tracing['withSpan'] {
  const scopes = new AsyncLocalStorage<SpanScope>();
  return async (span, work) => {
    const parent = findParentScope(span, scopes.getStore());
    const about = { ...parent.about, ...toAttributes(span.about) };
    const started = tracer.startSpan(
      span.name,
      { kind: SpanKind[span.kind ?? 'INTERNAL'], attributes: { ...about, ...span.details } },
      parent.context,
    );
    const scope = { context: trace.setSpan(parent.context, started), about };
    try {
      return await scopes.run(scope, () =>
        work(({ about: more, details }) => {
          started.setAttributes({ ...toAttributes(more), ...details });
        }),
      );
    } catch (error) {
      // Omit the error message, which may contain user input.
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

/** Returns the error's code, falling back to its name. */
function getErrorType(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}

/** Wraps a span exporter to log failures and recoveries, which OpenTelemetry does not log by default. */
function logExportFailures(exporter: SpanExporter, logger: Log<'info' | 'warn'>): SpanExporter {
  let isFailing = false;
  return {
    export: (spans, done) =>
      exporter.export(spans, (result) => {
        const failed = result.code !== ExportResultCode.SUCCESS;
        if (failed && !isFailing)
          logger.warn({ reason: result.error?.message }, 'Trace export failed; spans are being dropped');
        if (!failed && isFailing) logger.info({}, 'Trace export recovered');
        isFailing = failed;
        done(result);
      }),
    forceFlush: async () => exporter.forceFlush?.(),
    shutdown: () => exporter.shutdown(),
  };
}
