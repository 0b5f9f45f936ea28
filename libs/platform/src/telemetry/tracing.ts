import { z } from 'zod';
import { loadConfig } from '../config/load-config.js';
import { defaultSampledShare, traceConfig, type TraceConfig } from '../config/trace-config.js';
import { createLogger } from './logger.js';
import { traceWith } from './trace.js';

/**
 * Starts recording traces, if the configuration asks for it.
 * @returns sends the remaining spans and stops
 * @throws ConfigError
 */
export async function startTracing(
  service: string,
  config: TraceConfig = loadConfig(z.object(traceConfig)),
): Promise<() => Promise<void>> {
  if (config.OTEL_TRACES_EXPORTER === 'none') return () => Promise.resolve();
  // Imported only here, so that a process without tracing does not load it.
  const { OtlpTracer } = await import('./otlp-tracer.js');
  const logger = createLogger('traces');
  const warn = (text: string): void => logger.warn(text);
  const share = sampledShare(config, warn);
  const tracer = new OtlpTracer({ service, endpoint: config.OTEL_EXPORTER_OTLP_ENDPOINT, share }, warn);
  traceWith(tracer);
  return async () => {
    traceWith(undefined);
    await tracer.stop();
  };
}

/**
 * The share of requests and orders to trace. Clusters often give every pod the same `OTEL_*` variables, so a value that we can't use is
 * logged and ignored, as in OpenTelemetry's SDKs, and never keeps a service from starting.
 */
export function sampledShare(config: TraceConfig, warn: (text: string) => void): number {
  const sampler = config.OTEL_TRACES_SAMPLER.toLowerCase().replace(/^parentbased_/, '');
  if (sampler === 'always_on') return 1;
  if (sampler === 'always_off') return 0;
  if (sampler !== 'traceidratio')
    warn('OTEL_TRACES_SAMPLER is not always_on, always_off or traceidratio, so traceidratio is used');
  const share = Number(config.OTEL_TRACES_SAMPLER_ARG);
  if (share >= 0 && share <= 1) return share;
  warn(`OTEL_TRACES_SAMPLER_ARG is not a number from 0 to 1, so ${defaultSampledShare} is used`);
  return defaultSampledShare;
}
