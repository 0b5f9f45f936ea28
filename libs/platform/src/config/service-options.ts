import type { z } from 'zod';
import type { MessagingOptions } from '../messaging/connection/broker.js';
import type { ServiceOptions } from '../shutdown/run-service.js';
import { ConfigError, configOrExit, type brokerConfig, type commonConfig } from './load-config.js';

type CommonConfig = z.infer<z.ZodObject<typeof commonConfig>>;
type MessagingConfig = CommonConfig & z.infer<z.ZodObject<typeof brokerConfig>>;

/** The options of `runService` that follow from a service's settings. Exits if these contradict each other. */
export const serviceOptions = (name: string, config: CommonConfig | MessagingConfig): ServiceOptions => ({
  name,
  internalPort: config.INTERNAL_PORT,
  internalHost: config.INTERNAL_HOST,
  host: config.HOST,
  logLevel: config.LOG_LEVEL,
  ...('AMQP_URL' in config && { messaging: configOrExit(() => messagingOptions(config)) }),
});

/**
 * The messaging options in a service's settings. The way by HTTP needs no secret of its own: a process that has the broker's password can
 * send every request and message anyway.
 * @throws ConfigError
 */
export function messagingOptions(config: MessagingConfig): Omit<MessagingOptions, 'service'> {
  const { AMQP_URL: url, FALLBACK_URLS: urls, FALLBACK_SECRET: secrets = [new URL(url).password] } = config;
  if (urls && secrets.includes(''))
    throw new ConfigError('FALLBACK_URLS needs FALLBACK_SECRET, because AMQP_URL has no password');
  return {
    url,
    namespace: config.NAMESPACE,
    retryDelaysMs: config.RETRY_DELAYS_MS,
    ...(urls ? { fallback: { urls, secrets } } : {}),
  };
}
