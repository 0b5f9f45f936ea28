/** Attributes of a span: words, counts and order IDs. Never an account, an address, a value from a client, or a payment ID, which is secret. */
export type SpanAttributes = Readonly<Record<string, string | number | boolean>>;

export interface SpanStart {
  kind: 'server' | 'client' | 'producer' | 'consumer' | 'internal';
  attributes?: SpanAttributes;
}

/** A recorded step of a trace that is under way. */
export interface Span {
  readonly traceId: string;
  /** W3C trace context, for the next service. */
  readonly traceparent: string;
  set(attributes: SpanAttributes): void;
  /** Adds the link in the other direction, for a span that links to this one. */
  link(to: Span): void;
  /** Marks a failure. Only the kind of the error is kept, because its message may contain personal data. */
  fail(error: unknown): void;
  end(): void;
}

/** The previous step: a span of this process, or the W3C trace context of another one. */
export type SpanParent = Span | string;

export interface Tracer {
  /** Starts a new trace; undefined if the sampler does not choose it. */
  begin(name: string, start: SpanStart): Span | undefined;
  /** Whether this order is traced. Every process gives the same answer, so a traced order has all of its steps. */
  samples(orderId: string): boolean;
  /** Starts a new trace without asking the sampler. */
  root(name: string, start: SpanStart): Span | undefined;
  /** Starts the step after `parent`, with links to `others`; undefined if the trace context is invalid. */
  next(name: string, start: SpanStart, parent: SpanParent, others: readonly SpanParent[]): Span | undefined;
}
