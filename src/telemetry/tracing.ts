/** Spans through the OpenTelemetry API. Nothing is recorded unless the user has preloaded an SDK. */
import {
  context,
  createContextKey,
  propagation,
  ROOT_CONTEXT,
  SpanKind,
  SpanStatusCode,
  trace,
  type Attributes,
  type Context,
} from '@opentelemetry/api';

/** The IDs of the resources involved in a traced operation. Child spans inherit these IDs by default. */
export interface SpanSubject {
  readonly run?: number;
  readonly step?: number;
  readonly cluster?: string;
  readonly vmid?: number | null;
  /** Proxmox task ID. */
  readonly upid?: string | null;
}

/** Attributes that follow OpenTelemetry semantic conventions. Must not contain secrets or user input. */
export type SpanAttributes = Readonly<Record<string, string | number | undefined>>;

export interface SpanOptions {
  /** A low-cardinality operation name, without resource IDs. */
  readonly name: string;
  /** The span kind: SERVER for incoming requests, CLIENT for outgoing ones, or INTERNAL (the default). */
  readonly kind?: 'SERVER' | 'CLIENT' | 'INTERNAL';
  readonly about?: SpanSubject;
  readonly details?: SpanAttributes;
  /** HTTP headers that carry the trace context of a remote parent span. */
  readonly headers?: Readonly<Record<string, unknown>>;
  /** Whether to start a new trace instead of continuing the active one. */
  readonly isRoot?: boolean;
}

/** Adds attributes to a span after it has started. */
export type AnnotateSpan = (more: {
  readonly about?: SpanSubject;
  readonly details?: SpanAttributes;
}) => void;

const tracer = trace.getTracer('template-hub');

/** The context entry that holds the attributes that child spans inherit. */
const subjectKey = createContextKey('template-hub span subject');

/** Runs `work` in a span. Any span that `work` starts, even asynchronously, becomes a child span. */
export async function withSpan<Result>(
  options: SpanOptions,
  work: (annotate: AnnotateSpan) => Promise<Result>,
): Promise<Result> {
  const parent = findParentContext(options);
  const subject: Attributes = Object.assign({}, parent.getValue(subjectKey), toAttributes(options.about));
  const attributes = { ...subject, ...options.details };
  const span = tracer.startSpan(
    options.name,
    { kind: SpanKind[options.kind ?? 'INTERNAL'], attributes },
    parent,
  );
  const annotate: AnnotateSpan = ({ about, details }) => {
    span.setAttributes({ ...toAttributes(about), ...details });
  };
  try {
    return await context.with(trace.setSpan(parent, span).setValue(subjectKey, subject), () =>
      work(annotate),
    );
  } catch (error) {
    // Omit the error message, which may contain user input.
    span.setAttribute('error.type', getErrorType(error)).setStatus({ code: SpanStatusCode.ERROR });
    throw error;
  } finally {
    span.end();
  }
}

function findParentContext({ headers, isRoot }: SpanOptions): Context {
  if (headers) return propagation.extract(ROOT_CONTEXT, headers);
  return isRoot ? ROOT_CONTEXT : context.active();
}

function toAttributes(about: SpanSubject = {}): Attributes {
  const known = Object.entries(about).filter(([, value]) => value !== null && value !== undefined);
  return Object.fromEntries(known.map(([name, value]) => [`template_hub.${name}`, value]));
}

/** Returns the error's code, falling back to its name. */
function getErrorType(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}
