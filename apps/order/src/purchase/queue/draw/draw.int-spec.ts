import { drawKey, drawnNumber, drawSeed, joinedDigest, pseudonymOf, type Draw } from '@floodgate/contracts';
import { setLogLevel } from '@floodgate/platform';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PurchaseFixture } from '../../../support/purchase-fixture.js';
import { QueueFixture } from '../../../support/queue-fixture.js';
import { readQueue } from '../state/queue-row.js';

let at: PurchaseFixture;
let queue: QueueFixture;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
});
afterAll(() => at.drop());

const hourMs = 3_600_000;
const upcomingSale = () => at.sale({ more: { opensAtMs: Date.now() + hourMs } });
const drawOf = async (sale: string) =>
  (await at.database.query<Draw>('SELECT joined, digest, beacon FROM sale_draw WHERE sale_id = $1', [sale]))[0];

it('gives everyone a unique rank that agrees with the number that released clients compute', async () => {
  const sale = await upcomingSale();
  const buyers = Array.from({ length: 40 }, (_, index) => `buyer-${index}`);
  await Promise.all(buyers.map((buyer) => queue.put(sale, buyer)));
  await queue.open(sale);
  await queue.put(sale, 'latecomer');

  const { ridSecret } = await queue.sale(sale);
  const digest = joinedDigest(buyers.map((buyer) => pseudonymOf(ridSecret, buyer)).sort());
  expect(await drawOf(sale)).toEqual({ joined: 40, digest, beacon: null });
  const key = drawKey(drawSeed(ridSecret), { digest, beacon: null });
  const byRank: number[] = [];
  for (const buyer of buyers) {
    const number = drawnNumber(key, pseudonymOf(ridSecret, buyer), 40);
    expect(await queue.join(sale, buyer)).toBe(number);
    byRank[(await queue.entry(sale, buyer))!.rank! - 1] = number;
  }
  expect(byRank.filter(Boolean)).toHaveLength(40);
  expect(byRank).toEqual(byRank.toSorted((one, other) => one - other));
  expect(await queue.entry(sale, 'latecomer')).toMatchObject({ rank: 41 });
});

it('moves an undrawn draw with the opening', async () => {
  const sale = await upcomingSale();
  await queue.put(sale, 'ann');
  const opensAtMs = Date.now() + 24 * hourMs;
  await queue.change(sale, { opensAtMs });
  await queue.draw(sale);
  const drawAt = new Date(opensAtMs - 60_000).toISOString();
  const pseudonym = pseudonymOf((await queue.sale(sale)).ridSecret, 'ann');
  expect(await queue.entry(sale, 'ann')).toMatchObject({ rank: null, drawAt, pseudonym });
});

describe('with a public beacon', () => {
  const beacon = { chain: 'ab', round: 1, randomness: 'cd', signature: 'ef' };

  /** The list is closed and its digest published, and the announced round is due. */
  async function awaitingRound(): Promise<string> {
    queue.answers['get-beacon-chain'] = () => ({ chain: { hash: 'ab', genesis_time: 0, period: 3 }, isOn: true });
    queue.answers['get-beacon-round'] = () => ({ beacon });
    queue.answers['read-switches'] = () => ({ version: 1, values: { 'line.draw-seconds': 1_800 } });
    const sale = await upcomingSale();
    await queue.put(sale, 'ann');
    await queue.draw(sale);
    expect(await readQueue(at.database, sale)).toMatchObject({ digest: null, beaconRound: { chain: 'ab' } });
    await queue.change(sale, { opensAtMs: Date.now() + hourMs / 4 });
    await queue.draw(sale);
    expect(await readQueue(at.database, sale)).toMatchObject({ phase: 'drawing', digest: expect.any(String) });
    await at.database.query(`UPDATE queue SET beacon_round = beacon_round || '{"atMs": 0}' WHERE sale_id = $1`, [sale]);
    return sale;
  }

  it('publishes the digest first, and then draws with the announced round', async () => {
    const sale = await awaitingRound();
    await queue.put(sale, 'latecomer');
    expect(await queue.entry(sale, 'ann')).toMatchObject({ ranksAt: new Date(0).toISOString() });
    await queue.draw(sale);
    expect(await drawOf(sale)).toMatchObject({ joined: 1, beacon });
  });

  it('waits for a silent beacon, but not beyond the opening', async () => {
    const sale = await awaitingRound();
    queue.answers['get-beacon-round'] = () => ({ beacon: null });
    await queue.draw(sale);
    expect(await drawOf(sale)).toBeUndefined();
    await queue.open(sale);
    expect(await drawOf(sale)).toMatchObject({ beacon: null });
  });

  it('ignores a round that was public before the digest', async () => {
    const sale = await awaitingRound();
    await at.database.query('UPDATE queue SET digest = NULL WHERE sale_id = $1', [sale]);
    await queue.draw(sale);
    expect(await drawOf(sale)).toMatchObject({ beacon: null });
  });
});
