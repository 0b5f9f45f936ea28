import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { InfrastructureError, traced } from '@floodgate/platform';
import { ReplyError, type Redis } from 'ioredis';

const clientSpan = {
  kind: 'client',
  attributes: { 'db.system.name': 'redis', 'db.operation.name': 'EVALSHA' },
} as const;

/**
 * A Lua script for Redis. Its file is read at the start of the process, from the folder of the source or of the bundle. Scripts cannot
 * import, so a line `-- include FILE` is replaced by that file.
 */
export class RedisScript {
  readonly text: string;
  readonly sha: string;

  /** @param beside the URL of a module in the same folder */
  constructor(
    readonly name: string,
    beside: string = import.meta.url,
  ) {
    const read = (file: string): string => readFileSync(new URL(`./${file}`, beside), 'utf8');
    this.text = read(name).replaceAll(/^-- include (\S+)$/gm, (_line, file: string) => read(file));
    this.sha = createHash('sha1').update(this.text).digest('hex');
  }

  /**
   * Runs the script, and sends its text if Redis does not have it. Never use this for the selling script: if Redis does not have the
   * selling script, it may also have lost data.
   * @throws InfrastructureError if Redis is down or refuses to run scripts; the script may have run unless `outcome` is `not-done`
   */
  run<T>(redis: Redis, keys: readonly string[], args: readonly (string | number)[]): Promise<T> {
    return this.traced(() => this.evaluate<T>(redis, keys, args).catch(outage(this.name)));
  }

  /** Adds the call to the current trace. */
  traced<T>(run: () => Promise<T>): Promise<T> {
    return traced(this.name, clientSpan, run);
  }

  private async evaluate<T>(redis: Redis, keys: readonly string[], args: readonly (string | number)[]): Promise<T> {
    try {
      return (await redis.evalsha(this.sha, keys.length, ...keys, ...args)) as T;
    } catch (error) {
      if (refusalOf(error) !== 'NOSCRIPT') throw error;
      return (await redis.eval(this.text, keys.length, ...keys, ...args)) as T;
    }
  }
}

// Error codes with which Redis refuses a script before it runs, for example because Redis is loading data, out of memory or read-only.
const refusals = [
  'NOSCRIPT',
  'OOM',
  'MISCONF',
  'BUSY',
  'LOADING',
  'READONLY',
  'MASTERDOWN',
  'NOREPLICAS',
  'CLUSTERDOWN',
  'MOVED',
  'ASK',
  'TRYAGAIN',
  'NOAUTH',
  'NOPERM',
];

/** The error text of the server; null if there was no reply (lost connection, time-out). */
function replyOf(error: unknown): string | null {
  if (error instanceof ReplyError) return (error as Error).message;
  // createRedisCluster follows no redirections, so ioredis wraps every error in this text.
  return /^Too many Cluster redirections\. Last error: ReplyError: (.*)$/s.exec((error as Error).message)?.[1] ?? null;
}

/**
 * The code with which Redis refused to run a script. Null if the script may have run: after a lost connection, a time-out, or an error
 * inside the script (Lua has no rollback).
 */
export function refusalOf(error: unknown): string | null {
  const reply = replyOf(error);
  const word = reply?.split(' ', 1)[0] ?? '';
  return reply !== null && refusals.includes(word) && !/ script: [0-9a-f]{40}/.test(reply) ? word : null;
}

/**
 * For `catch`: converts an error of Redis into an InfrastructureError. An error inside a script is thrown unchanged,
 * because it is a bug.
 */
export function outage(what: string): (error: unknown) => never {
  return (error) => {
    const refusal = refusalOf(error);
    if (replyOf(error) !== null && !refusal) throw error;
    throw new InfrastructureError(`redis ${what}: ${(error as Error).message}`, {
      cause: error,
      outcome: refusal ? 'not-done' : 'unknown',
    });
  };
}
