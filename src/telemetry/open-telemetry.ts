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
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import {
  defaultResource,
  detectResources,
  envDetector,
  resourceFromAttributes,
} from '@opentelemetry/resources';
import { BasicTracerProvider, BatchSpanProcessor } from '@opentelemetry/sdk-trace-node';
import manifest from '../../package.json' with { type: 'json' };
import type { TracingLogger } from './open-tracing.ts';
import { tellFailures } from './tell-failures.ts';
import type { SpanOptions, Subject, Tracing } from './tracing.ts';

/** A receiver gets so long for a batch unless told otherwise: the process ends within 10 s. Milliseconds. */
const exportLimit = 3000;

/** Where in a trace something is done, and what that is about. */
interface Place {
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
  const exporter = new OTLPTraceExporter(isTold ? {} : { timeoutMillis: exportLimit });
  const named = resourceFromAttributes({
    'service.name': 'template-hub',
    'service.version': manifest.version,
  });
  const provider = new BasicTracerProvider({
    resource: defaultResource()
      .merge(named)
      .merge(detectResources({ detectors: [envDetector] })),
    spanProcessors: [new BatchSpanProcessor(tellFailures(exporter, logger))],
  });
  const tracer = provider.getTracer(manifest.name, manifest.version);
  return {
    isOn: true,
    follow: createFollow(tracer),
    // What could not be sent was told.
    close: () => provider.shutdown().catch(() => undefined),
  };
}

function createFollow(tracer: Tracer): Tracing['follow'] {
  const places = new AsyncLocalStorage<Place>();
  return async (span, work) => {
    const above = findAbove(span, places.getStore());
    const about = { ...above.about, ...nameSubject(span.about) };
    const started = tracer.startSpan(
      span.name,
      { kind: SpanKind[span.kind ?? 'INTERNAL'], attributes: { ...about, ...span.details } },
      above.context,
    );
    const place = { context: trace.setSpan(above.context, started), about };
    try {
      return await places.run(place, () =>
        work(({ about: more, details }) => {
          started.setAttributes({ ...nameSubject(more), ...details });
        }),
      );
    } catch (error) {
      // Messages may repeat what somebody sent.
      started.setAttribute('error.type', nameError(error)).setStatus({ code: SpanStatusCode.ERROR });
      throw error;
    } finally {
      started.end();
    }
  };
}

const propagator = new W3CTraceContextPropagator();
const nowhere: Place = { context: ROOT_CONTEXT, about: {} };

function findAbove({ headers, isRoot }: SpanOptions, current: Place | undefined): Place {
  if (headers) return { context: propagator.extract(ROOT_CONTEXT, headers, defaultTextMapGetter), about: {} };
  return isRoot ? nowhere : (current ?? nowhere);
}

function nameSubject(about: Subject = {}): Attributes {
  const named = Object.entries(about).filter(([, value]) => value !== null && value !== undefined);
  return Object.fromEntries(named.map(([name, value]) => [`template_hub.${name}`, value]));
}

/** The word for programs, where an error has one. */
function nameError(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}
