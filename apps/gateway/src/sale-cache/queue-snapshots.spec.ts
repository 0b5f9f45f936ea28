import type { QueueSnapshot } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { QueueSnapshots } from './queue-snapshots.js';

const snapshot = (saleId: string, closesAtMs: number) => ({ saleId, closesAtMs, atMs: 1, draw: null }) as QueueSnapshot;

it('a queue that ended while its broadcasts were missed is no longer shown', () => {
  const snapshots = new QueueSnapshots();
  snapshots.apply([snapshot('over', 100), snapshot('waitlist', 100), snapshot('open', 300)]);
  snapshots.applyRunning([snapshot('waitlist', 100)], 200);
  expect(snapshots.all().map(({ saleId }) => saleId)).toEqual(['waitlist', 'open']);
});
