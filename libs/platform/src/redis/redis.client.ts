import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import { Cluster, Redis, type RedisOptions } from 'ioredis';
import { backOffDelay } from '../back-off.js';
import { errorText } from '../errors.js';
import { createLogger, type Logger } from '../telemetry/logger.js';
import { followPrimary } from './follow-primary.js';
import { RedisConnector } from './redis-connector.js';

const reconnectDelayMs = (attempt: number): number => backOffDelay(attempt, 100, 2_000);

/**
 * Drops a connection that has been silent for three seconds longer than a command may take. A server that vanishes in a failover closes
 * nothing, and Linux would keep the connection for about 15 minutes.
 */
const timeouts = (
  commandTimeoutMs = 1_000,
): Pick<RedisOptions, 'commandTimeout' | 'socketTimeout' | 'connectTimeout'> => ({
  commandTimeout: commandTimeoutMs,
  socketTimeout: commandTimeoutMs + 3_000,
  connectTimeout: 3_000,
});

/**
 * A Redis connection that never runs a command late or twice: no offline queue, no resending after a lost reply (one
 * reservation would count twice), and a time-out of one second for every command. Commands reject while the connection
 * is down; wait for `ready` before the first. After a failover it reconnects, and the promoted replica may lack the last writes.
 * @param options `name` is shown in CLIENT LIST; `commandTimeoutMs` if a second is too short
 */
export function createRedis(
  url: string,
  { name, commandTimeoutMs }: { name: string; commandTimeoutMs?: number },
): Redis {
  const logger = createLogger(`redis:${name}`);
  const redis = new Redis(url, {
    ...tlsOf(url),
    Connector: RedisConnector,
    connectionName: name,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    autoResubscribe: true,
    ...timeouts(commandTimeoutMs),
    maxRetriesPerRequest: 0,
    enableAutoPipelining: false,
    enableReadyCheck: true,
    noDelay: true,
    retryStrategy: reconnectDelayMs,
  });
  followPrimary(redis);
  reportLinks(redis, logger);
  return redis;
}

/**
 * A Redis Cluster, found through one of its nodes, with the same rules. It does not follow redirects: if a slot has
 * moved, the command fails and the caller has to check the slot again. Its new node may be a replica that misses the
 * last second of writes, and must not be used unchecked.
 * @param url of any node, with the password of all nodes
 */
export function createRedisCluster(url: string, { name }: { name: string }): Cluster {
  const { hostname, port, username, password } = new URL(url);
  const seed = hostname.replace(/^\[|\]$/g, ''); // A URL has brackets around an IPv6 address.
  const cluster = new Cluster([{ host: seed, port: Number(port || 6379) }], {
    // Connect by name: with TLS, the certificate of a node names its host, not its IP address.
    dnsLookup: (host, done) => done(null, host),
    enableOfflineQueue: false,
    maxRedirections: 0,
    retryDelayOnFailover: 0,
    retryDelayOnClusterDown: 0,
    slotsRefreshInterval: 1_000,
    slotsRefreshTimeout: 1_000,
    clusterRetryStrategy: reconnectDelayMs,
    redisOptions: {
      Connector: RedisConnector,
      connectionName: name,
      ...timeouts(),
      maxRetriesPerRequest: 0,
      autoResendUnfulfilledCommands: false,
      noDelay: true,
      ...(username && username !== 'default' ? { username: decodeURIComponent(username) } : {}),
      ...(password ? { password: decodeURIComponent(password) } : {}),
      ...tlsOf(url),
    },
  });
  cluster.on('+node', followPrimary);
  reportLinks(cluster, createLogger(`redis:${name}`));
  return cluster;
}

/**
 * As for Postgres, `?sslrootcert=FILE` names the only authorities that may sign the server's certificate.
 * @throws if the file cannot be read, or if the URL has no TLS
 */
function tlsOf(url: string): { tls?: ConnectionOptions } {
  const parsed = URL.parse(url);
  const file = parsed?.searchParams.get('sslrootcert') ?? null;
  const isSecure = parsed?.protocol === 'rediss:';
  if (file === null) return isSecure ? { tls: {} } : {};
  if (!isSecure) throw new Error('REDIS_URL has sslrootcert, so it must begin with rediss://');
  try {
    return { tls: { ca: readFileSync(file) } };
  } catch (error) {
    throw new Error(`sslrootcert of REDIS_URL cannot be read: ${errorText(error)}`, { cause: error });
  }
}

/** Every reconnect attempt fails with the same error: log it once. */
function reportLinks(redis: Redis | Cluster, logger: Logger): void {
  let lastError = '';
  redis.on('error', (error: unknown) => {
    const text = errorText(error);
    if (text !== lastError) logger.warn(text);
    lastError = text;
  });
  redis.on('ready', () => {
    if (lastError) logger.info('connected again');
    lastError = '';
  });
}
