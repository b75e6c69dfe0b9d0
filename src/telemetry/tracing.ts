/** What a span is about. Spans below it are about the same, unless they say otherwise. */
export interface SpanSubject {
  /** Number of a run. */
  readonly run?: number;
  /** Number of a step. */
  readonly step?: number;
  /** Id of a cluster. */
  readonly cluster?: string;
  readonly vmid?: number | null;
  /** Of a task in Proxmox. */
  readonly upid?: string | null;
}

/** What a span tells besides, by the names of OpenTelemetry's conventions. Never a secret, never an input. */
export type SpanAttributes = Readonly<Record<string, string | number | undefined>>;

/** A piece of work that is followed. */
export interface SpanOptions {
  /** What is done, without the names of single things. */
  readonly name: string;
  /** SERVER: a request to this server; CLIENT: one of its own to another. Default INTERNAL. */
  readonly kind?: 'SERVER' | 'CLIENT' | 'INTERNAL';
  readonly about?: SpanSubject;
  readonly details?: SpanAttributes;
  /** Headers that name the span above it, where that is another program's. */
  readonly headers?: Readonly<Record<string, unknown>>;
  /** It belongs to nothing above, whoever gave the occasion. */
  readonly isRoot?: boolean;
}

/** Adds what is only known once the work is under way. */
export type AnnotateSpan = (more: {
  readonly about?: SpanSubject;
  readonly details?: SpanAttributes;
}) => void;

/** Follows what the hub does, for OpenTelemetry. */
export interface Tracing {
  /** False: nobody looks, and what would only prepare a span need not be done. */
  readonly isEnabled: boolean;
  /** Does the work within a span: what it does itself, also later, is below it. */
  withSpan<Result>(span: SpanOptions, work: (tell: AnnotateSpan) => Promise<Result>): Promise<Result>;
  /** Sends what was not sent yet, as far as that is soon done. */
  close(): Promise<void>;
}

const ignoreAnnotation: AnnotateSpan = () => {};

/** Follows nothing. */
export const noTracing: Tracing = {
  isEnabled: false,
  withSpan: (_span, work) => work(ignoreAnnotation),
  close: () => Promise.resolve(),
};

/** What tracing tells; a pino logger fits. */
export interface TracingLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}
