import { setTimeout as wait } from 'node:timers/promises';

import { perSecond, type Measurement } from '../measurement.js';
import type { Subject } from '../subjects/subject.js';
import { atLeast, times, type Arena, type Comparison, type RoundOptions } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

const [withBroker, withoutBroker] = ['with the broker', 'without the broker'] as const;
/** Within this time the services take the other way, and come back from it. */
const changeMs = 5_000;

/** Measures a sale whose requests and messages go by HTTP, because the broker is frozen, beside the usual one. */
export const brokerless: Comparison = {
  name: 'brokerless',
  title: 'The same sale, with RabbitMQ and while it is away',
  operation: 'sale on record',
  subjects: [withBroker, withoutBroker],
  targets: [
    atLeast('sales on record per second, without the broker ÷ with it', times(perSecond, withoutBroker, withBroker), {
      must: 0.25,
      stretch: 0.5,
    }),
  ],
  async measure(arena, subject, options) {
    const { floodgate } = arena;
    if (!warm.has(floodgate)) await warmUp(floodgate, options);
    warm.add(floodgate);
    return subject === withBroker ? measureSales(floodgate, options) : measureWithout(arena, floodgate, options);
  },
};

const warm = new WeakSet<Subject>();

/** The broker is away from the opening to the last commit. Arming the sale and its audit need it. */
async function measureWithout(arena: Arena, floodgate: Subject, options: RoundOptions): Promise<Measurement> {
  const signal = async (name: 'SIGSTOP' | 'SIGCONT'): Promise<void> => {
    process.kill(arena.servers.rabbitmq.pid, name);
    await wait(changeMs);
  };
  try {
    return await measureSales(floodgate, options, {
      before: () => signal('SIGSTOP'),
      failing: { share: 0, repair: () => signal('SIGCONT') },
    });
  } finally {
    process.kill(arena.servers.rabbitmq.pid, 'SIGCONT');
  }
}
