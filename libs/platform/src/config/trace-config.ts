import { z } from 'zod';

/** Traces, with OpenTelemetry's own variable names. Off by default. */
export const traceConfig = {
  /** `otlp` enables OpenTelemetry tracing. With `none`, the tracing modules aren't loaded. */
  OTEL_TRACES_EXPORTER: z.enum(['none', 'otlp']).default('none'),
  /**
   * The collector's base URL. Spans are sent to `/v1/traces` as OTLP/HTTP JSON. While it is down, each service buffers up to 8,192
   * spans and drops the rest, without delaying requests.
   */
  OTEL_EXPORTER_OTLP_ENDPOINT: z.url({ protocol: /^https?$/ }).default('http://127.0.0.1:4318'),
  /**
   * The gateway decides which requests are traced, and the other services follow its decision. A client's `traceparent`
   * is ignored, because clients could otherwise force traces.
   */
  OTEL_TRACES_SAMPLER: z.literal('parentbased_traceidratio').default('parentbased_traceidratio'),
  /** The fraction of requests and of orders to trace. Give every service the same value, so that they pick the same orders. */
  OTEL_TRACES_SAMPLER_ARG: z.coerce.number().min(0).max(1).default(0.01),
};
export type TraceConfig = { [K in keyof typeof traceConfig]: z.infer<(typeof traceConfig)[K]> };
