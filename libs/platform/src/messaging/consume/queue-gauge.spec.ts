import { expect, it } from '@jest/globals';
import { QueueGauge } from './queue-gauge.js';

it('reads an empty queue in every sixth round, and one that is in use in every round', async () => {
  const consumer = { deliveries: 0, unsettled: 0 };
  const reads: Record<string, number> = {};
  const names = { queue: String, dead: () => 'dead', tiers: () => [] };
  const ready = async (name: string) => {
    reads[name] = (reads[name] ?? 0) + 1;
    return name === 'order.copy-sale' ? 3 : 0;
  };
  const own = new Map([['promotion.note-act', consumer] as const]);
  const gauge = new QueueGauge(own, names as never, { ready, note: () => undefined } as never);
  for (let round = 0; round < 12; round++) {
    if (round === 3) consumer.deliveries++;
    await gauge.measure();
  }
  expect(reads).toMatchObject({
    'order.note-terms': 2,
    'promotion.note-act': 3,
    'order.copy-sale': 12,
    'order.place-order': 12,
  });
});
