import { createHash } from 'node:crypto';
import type { SaleLine } from '../types.js';

export const key = createHash('sha256').update('key').digest('hex');
export const draw = { joined: 5_000, key, seed: key, digest: key, beacon: null };
/** A line that calls buyers. */
export const lineAt = (changes: Partial<SaleLine> = {}): SaleLine => ({
  saleId: 'S1',
  at: '',
  state: 'calling',
  drawAt: '2030-01-01T09:59:00.000Z',
  opensAt: '2030-01-01T10:00:00.000Z',
  joined: 5_000,
  seedHash: key,
  beacon: null,
  digest: key,
  draw,
  counter: 100,
  validFrom: 50,
  last: 6_000,
  perSecond: 10,
  unitsPerNumber: 0.5,
  unitsLeft: 200,
  unitsUnpaid: 3,
  ...changes,
});
