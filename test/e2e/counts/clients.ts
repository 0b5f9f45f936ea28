// Runs inside a service, as a part of probe.ts. It wraps the clients of Postgres, Redis and RabbitMQ at the methods that all calls pass.
import { createHash } from 'node:crypto';
import { subscribe } from 'node:diagnostics_channel';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

import type { Report } from './protocol.js';

export interface Watcher {
  readonly isCounting: () => boolean;
  /** The time of day by the stopped clock. */
  readonly dateMs: () => number;
  readonly report: (report: Report) => void;
  /** Notes a call that is under way. @returns the function that notes its end */
  readonly begin: () => () => void;
  /** Holds back a message. Held messages are delivered in the order of `rank`. */
  readonly hold: (rank: string, deliver: () => void) => void;
}

/** Marks the messages that were sent after the stop of the clock. */
const marker = 'x-counted';
const folder = path.dirname(process.argv[1]!);
const isGateway = path.basename(folder) === 'gateway';
const load = (name: string): Promise<any> => import(path.join(folder, '..', 'packages', `${name}.mjs`));

export async function watchClients(watcher: Watcher): Promise<void> {
  const { DATABASE_URL, REDIS_URL, AMQP_URL, SANDBOX_URL } = process.env;
  if (DATABASE_URL) watchPostgres(await load('pg'), watcher);
  if (REDIS_URL) watchRedis(await load('ioredis'), watcher);
  if (SANDBOX_URL) watchProvider(SANDBOX_URL, watcher);
  // amqplib does not export the class of its channels.
  const connection = await (await load('amqplib')).connect(AMQP_URL);
  watchBroker(Object.getPrototypeOf(await connection.createChannel()), watcher);
  await connection.close();
}

function wrap(
  prototype: any,
  method: string,
  around: (call: (...args: any[]) => any, args: any[], self: any) => any,
): void {
  const original = prototype[method];
  if (typeof original !== 'function') throw new Error(`a client has no method ${method} any more`);
  prototype[method] = function (this: unknown, ...args: unknown[]) {
    return around(original.bind(this), args, this);
  };
}

/** Notes the calls of a method as under way, until it calls its last argument, settles its promise, or throws. */
function awaitCalls(prototype: any, method: string, { begin }: Watcher): void {
  wrap(prototype, method, (call, args) => {
    const end = begin();
    const callback = args.at(-1);
    try {
      if (typeof callback === 'function')
        return call(...args.slice(0, -1), (...results: unknown[]) => {
          end();
          callback(...results);
        });
      const result = call(...args);
      Promise.resolve(result).then(end, end);
      return result;
    } catch (error) {
      end(); // A closed channel throws at once, and never calls back.
      throw error;
    }
  });
}

function watchPostgres({ Client, Pool }: any, watcher: Watcher): void {
  awaitCalls(Pool.prototype, 'connect', watcher);
  awaitCalls(Client.prototype, 'query', watcher);
  wrap(Client.prototype, 'getStartupConf', (call) => ({
    ...call(),
    // Long, because the test holds work back. A service refuses to start without time-outs.
    statement_timeout: '1h',
    idle_in_transaction_session_timeout: '1h',
  }));
  wrap(Client.prototype, 'query', (call, args) => {
    const { name, text } = typeof args[0] === 'string' ? { name: undefined, text: args[0] } : args[0];
    for (const statement of (text as string).replaceAll(/'[^']*'|--.*/g, '').split(';')) {
      const verb = /\w+/.exec(statement)?.[0].toUpperCase();
      if (verb === 'BEGIN') watcher.report({ is: 'call', kind: 'transactions', name: 'BEGIN' });
      else if (verb !== undefined && verb !== 'COMMIT' && verb !== 'ROLLBACK')
        watcher.report({ is: 'call', kind: 'sql', name: name ?? [verb, ...tablesOf(statement)].join(' ') });
    }
    return call(...args);
  });
}

/** A statement without a name is known by its verb and tables, so that a new column does not change the counts. */
function tablesOf(statement: string): Set<string> {
  const found = statement.matchAll(/(?<!epoch |DISTINCT )\b(?:FROM|JOIN|INTO|UPDATE)\s+"?([a-z_]+)\b(?![(.])/g);
  return new Set([...found].map(([, table]) => table!));
}

function watchRedis({ Redis }: any, { begin, report }: Watcher): void {
  const shaOf = (text: string): string => createHash('sha1').update(text).digest('hex');
  const textOf = (file: string): string =>
    readFileSync(path.join(folder, file), 'utf8').replaceAll(/^-- include (\S+)$/gm, (_line, other: string) =>
      textOf(other),
    );
  const scripts = new Map(globSync('*.lua', { cwd: folder }).map((file) => [shaOf(textOf(file)), file]));
  wrap(Redis.prototype, 'sendCommand', (call, args) => {
    const [{ name, args: values, promise }] = args;
    const script = name === 'evalsha' ? values[0] : name === 'eval' ? shaOf(values[0]) : '';
    const end = begin();
    const ended = (error?: Error): void => {
      // The first call of a script is repeated with the script's text. Both count as one.
      if (!error?.message.startsWith('NOSCRIPT'))
        report({ is: 'call', kind: 'redis', name: scripts.get(script) ?? name.toUpperCase() });
      end();
    };
    promise.then(() => ended(), ended);
    return call(...args);
  });
}

function watchBroker(channel: any, watcher: Watcher): void {
  const { report } = watcher;
  let sent = 0;
  // The search for instances and its replies do not count: their number depends on how the start has shifted the timers against each other.
  const searches = new Set<string>();
  awaitCalls(channel, '_rpc', watcher);
  awaitCalls(channel, 'pushConfirmCallback', watcher);
  wrap(channel, 'bindQueue', (call, args) => {
    report({ is: 'bound', queue: args[0], exchange: args[1], key: args[2] });
    return call(...args);
  });
  wrap(channel, 'publish', (call, [exchange, key, content, options]) => {
    if (!watcher.isCounting()) return call(exchange, key, content, options);
    const name = options.type ?? (exchange === '' ? 'reply' : key || exchange.split('.').at(-1));
    if (name !== 'presence' && !searches.has(options.correlationId)) report({ is: 'call', kind: 'messages', name });
    report({ is: 'sent', exchange, key });
    // The broker and Redis have real clocks, so a slow machine would miss the message's expiration and a reservation's deadline.
    const { expiration: _, ...patient } = options;
    const body = content.toString('latin1').replace(/"deadlineAtMs":\d+/, `"deadlineAtMs":${Date.now() + 600_000}`);
    const headers = { ...options.headers, [marker]: `${path.basename(folder)} ${String(++sent).padStart(9)}` };
    return call(exchange, key, Buffer.from(body, 'latin1'), { ...patient, headers });
  });
  wrap(channel, 'consume', (call, [queue, onMessage, options], self) => {
    report({ is: 'consuming', queue });
    // RabbitMQ 3.10 may close a connection at the start, if it consumes a queue that another one is still creating.
    self.once('close', () => report({ is: 'not-consuming', queue }));
    const holding = (message: any): void => {
      if (message?.properties.type === 'presence') searches.add(message.properties.correlationId);
      const mark = message?.properties.headers?.[marker];
      if (mark === undefined) onMessage(message);
      else watcher.hold(`${mark} ${queue}`, () => onMessage(isGateway ? readNow(message, watcher.dateMs()) : message));
    };
    return call(queue, holding, options);
  });
}

/**
 * A stock update has the times of Redis's real clock. On a fast machine the test's clock runs ahead of it, and every
 * stock update would look old.
 */
function readNow(message: any, dateMs: number): any {
  const body = message.content.toString('latin1').replaceAll(/"atMs":\d+/g, `"atMs":${dateMs}`);
  return Object.assign(message, { content: Buffer.from(body, 'latin1') });
}

/** The calls to the payment provider are not counted, but the service is not idle before their end. */
function watchProvider(origin: string, { begin }: Watcher): void {
  const ends = new WeakMap<object, () => void>();
  subscribe('undici:request:create', ({ request }: any) => {
    if (String(request.origin) === origin) ends.set(request, begin());
  });
  for (const event of ['trailers', 'error'])
    subscribe(`undici:request:${event}`, ({ request }: any) => ends.get(request)?.());
}
