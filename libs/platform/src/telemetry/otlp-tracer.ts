import { hash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import {
  diag,
  DiagLogLevel,
  ROOT_CONTEXT,
  SpanKind,
  SpanStatusCode,
  trace,
  TraceFlags,
  type Span as OtelSpan,
  type SpanContext,
  type Tracer as OtelTracer,
} from '@opentelemetry/api';
import { parseTraceParent } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import {
  detectResources,
  resourceAttributesEnvDetector,
  resourceFromAttributes,
  serviceNameEnvDetector,
} from '@opentelemetry/resources';
import { AlwaysOnSampler, BatchSpanProcessor, ParentBasedSampler, TracerProvider } from '@opentelemetry/sdk-trace';
import type { Span, SpanAttributes, SpanParent, SpanStart, Tracer } from './span.js';

// Import only types from our own code. The main file of the bundle waits until this file is loaded, so this file must not wait for the main
// file.

export interface OtlpOptions {
  service: string;
  /** The collector's address, without a path. */
  endpoint: string;
  /** The share of requests and of orders that are traced, from 0 to 1. */
  share: number;
}

const sendEveryMs = 1_000;
const sendTimeoutMs = 2_000;
// Some seconds of a busy sale at 1 % sampling. If the collector is down, further spans are dropped to limit the memory.
const spansKeptMax = 8_192;
// The most requests that one batch may combine.
const linksMax = 256;
// The time for sending the remaining spans, at the very end of a shutdown.
const stopMs = 1_000;

const kinds = {
  server: SpanKind.SERVER,
  client: SpanKind.CLIENT,
  producer: SpanKind.PRODUCER,
  consumer: SpanKind.CONSUMER,
  internal: SpanKind.INTERNAL,
};

/** Records spans with OpenTelemetry's SDK, and sends them to a collector as OTLP over HTTP. */
export class OtlpTracer implements Tracer {
  private readonly provider: TracerProvider;
  private readonly tracer: OtelTracer;
  private readonly share: number;

  /** @param warn is called once for each kind of problem, because a collector that is down would fill the logs */
  constructor({ service, endpoint, share }: OtlpOptions, warn: (text: string) => void) {
    this.share = share;
    const warned = new Set<string>();
    const once = (text: unknown): void => {
      if (warned.size < 20 && !warned.has(String(text))) warn(String(text));
      warned.add(String(text));
    };
    diag.setLogger(
      { error: once, warn: once, info: once, debug: once, verbose: once },
      { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true },
    );
    const exporter = new OTLPTraceExporter({
      url: `${endpoint.replace(/\/$/, '')}/v1/traces`,
      timeoutMillis: sendTimeoutMs,
    });
    this.provider = new TracerProvider({
      resource: resourceFromAttributes({ 'service.name': service, 'service.namespace': 'floodgate' }).merge(
        detectResources({ detectors: [resourceAttributesEnvDetector, serviceNameEnvDetector] }),
      ),
      sampler: new ParentBasedSampler({ root: new AlwaysOnSampler() }),
      spanLimits: { linkCountLimit: linksMax },
      spanProcessors: [
        new BatchSpanProcessor({
          exporter,
          scheduledDelayMillis: sendEveryMs,
          exportTimeoutMillis: sendTimeoutMs,
          maxQueueSize: spansKeptMax,
        }),
      ],
    });
    this.tracer = this.provider.getTracer('floodgate');
  }

  begin(name: string, start: SpanStart): Span | undefined {
    // Sampling is done here and not by the SDK, which would first create ids and attributes for all requests and then keep one in a
    // hundred.
    return Math.random() < this.share ? this.root(name, start) : undefined;
  }

  samples(orderId: string): boolean {
    return hash('sha256', orderId, 'buffer').readUInt32BE() / 2 ** 32 < this.share;
  }

  root(name: string, { kind, attributes }: SpanStart): Span | undefined {
    return recorded(this.tracer.startSpan(name, { kind: kinds[kind], root: true, attributes }, ROOT_CONTEXT));
  }

  next(
    name: string,
    { kind, attributes }: SpanStart,
    parent: SpanParent,
    others: readonly SpanParent[],
  ): Span | undefined {
    const context = contextOf(parent);
    if (!context) return undefined;
    const links = others
      .map(contextOf)
      .filter((other) => other !== null)
      .map((other) => ({ context: other }));
    const within = trace.setSpanContext(ROOT_CONTEXT, context);
    return recorded(this.tracer.startSpan(name, { kind: kinds[kind], links, attributes }, within));
  }

  /** Sends the remaining spans, within a short time limit. */
  async stop(): Promise<void> {
    const late = delay(stopMs, undefined, { ref: false });
    await Promise.race([this.provider.shutdown().catch(() => undefined), late]); // losing a trace does no harm
  }
}

class RecordedSpan implements Span {
  readonly context: SpanContext;

  constructor(private readonly span: OtelSpan) {
    this.context = span.spanContext();
  }

  get traceId(): string {
    return this.context.traceId;
  }

  get traceparent(): string {
    return `00-${this.context.traceId}-${this.context.spanId}-01`;
  }

  set(attributes: SpanAttributes): void {
    this.span.setAttributes(attributes);
  }

  link(to: Span): void {
    if (to instanceof RecordedSpan) this.span.addLink({ context: to.context });
  }

  fail(error: unknown): void {
    this.span.setAttribute('error.type', error instanceof Error ? error.name : typeof error);
    this.span.setStatus({ code: SpanStatusCode.ERROR });
  }

  end(): void {
    this.span.end();
  }
}

const recorded = (span: OtelSpan): Span | undefined => (span.isRecording() ? new RecordedSpan(span) : undefined);

/** Only recorded steps have a trace context. */
function contextOf(parent: SpanParent): SpanContext | null {
  if (parent instanceof RecordedSpan) return parent.context;
  const context = typeof parent === 'string' ? parseTraceParent(parent) : null;
  return context && (context.traceFlags & TraceFlags.SAMPLED) !== 0 ? { ...context, isRemote: true } : null;
}
