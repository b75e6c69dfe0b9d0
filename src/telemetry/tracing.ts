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

/** A minimal tracing interface, implemented with OpenTelemetry. */
export interface Tracing {
  /** Whether tracing is enabled. If not, callers can skip computing span attributes. */
  readonly isEnabled: boolean;
  /** Runs `work` in a span. Any span that `work` starts, even asynchronously, becomes a child span. */
  withSpan<Result>(span: SpanOptions, work: (annotate: AnnotateSpan) => Promise<Result>): Promise<Result>;
  /** Flushes pending spans, subject to the export timeout. */
  close(): Promise<void>;
}

const ignoreAnnotation: AnnotateSpan = () => {};

export const noTracing: Tracing = {
  isEnabled: false,
  withSpan: (_span, work) => work(ignoreAnnotation),
  close: () => Promise.resolve(),
};
