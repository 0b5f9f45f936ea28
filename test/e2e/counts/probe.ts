// Node loads this file into each app before the app's own code (`--import`). It reports each call to a server. After the stop of the
// clock, the service does only one thing at a time, and only when the test says so. So no count depends on which of two things is faster.
import { connect } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';

import type { Order, Report } from './protocol.js';

// Dynamic imports, because Node loads these files without compiling them.
const beside = (name: string): Promise<unknown> => import(`./${name}.ts`);
const { Clock, startWithoutLimit } = (await beside('clock')) as typeof import('./clock.js');
const { watchClients } = (await beside('clients')) as typeof import('./clients.js');

const service = path.basename(path.dirname(process.argv[1] ?? ''));
// The provider is not a part of the platform. It only must not repeat a webhook because the machine is slow.
if (service === 'sandbox-payment') Object.assign(globalThis, { setTimeout: startWithoutLimit });
else if (isMainThread) await probe();

async function probe(): Promise<void> {
  process.on('SIGTERM', () => process.exit(0)); // An orderly stop would wait for the clock.
  const socket = connect({ port: Number(process.env['PROBE_PORT']), host: '127.0.0.1', noDelay: true });
  const report = (line: Report): void => {
    if (socket.writableCorked === 0) setImmediate(() => socket.uncork());
    if (socket.writableCorked === 0) socket.cork();
    socket.write(`${JSON.stringify(line)}\n`);
  };
  const clock = new Clock();
  const underWay = new Set<Promise<void>>();
  const held: { rank: string; deliver: () => void }[] = [];

  report({ is: 'hello', service });
  clock.install();
  await watchClients({
    isCounting: () => clock.isStopped,
    dateMs: () => clock.dateMs,
    report,
    begin: () => {
      const { promise, resolve } = Promise.withResolvers<void>();
      underWay.add(promise);
      return () => {
        underWay.delete(promise);
        resolve();
      };
    },
    hold: (rank, deliver) => {
      held.push({ rank, deliver });
      report({ is: 'held' });
    },
  });

  const untilIdle = async (): Promise<void> => {
    do {
      await Promise.all(underWay);
      do await nextTurn();
      while (process.getActiveResourcesInfo().includes('Immediate'));
    } while (underWay.size > 0);
  };
  const stepsOf = (order: Order): (() => void)[] => {
    if (order.do === 'stop-clock') return [() => clock.stop()];
    if (order.do === 'advance') return clock.advance(order.toMs);
    if (order.do === 'flush') return clock.flush();
    const messages = held.splice(0, order.count).sort((one, other) => (one.rank < other.rank ? -1 : 1));
    return messages.map(({ deliver }) => deliver);
  };
  const obey = async (order: Order): Promise<void> => {
    const steps = stepsOf(order);
    for (const step of steps) {
      step();
      await untilIdle();
    }
    if (steps.length === 0) await untilIdle();
    report({ is: 'done', ran: steps.length, nextMs: clock.nextMs });
  };
  createInterface(socket).on('line', (line) => void obey(JSON.parse(line) as Order));
}
