import { drawKey, raffleDigest, raffleNumbers, seedHash } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import type { Client } from '../client.js';
import { drawnRaffle, randomnessOf, type DrawnRaffle } from '../testing/raffle-sample.js';
import { problem, scriptedClient } from '../testing/scripted-client.js';
import { checkRaffleDraw } from './check-draw.js';
import { checkRaffleResult } from './check.js';
import { enterRaffle, getRaffle, getRaffleEntry } from './raffle.js';
import type { RaffleCheckOptions, RaffleCheckStep } from './verdict.js';

const small = { entries: 25, number: 12, pageSize: 10 };

/** After the round of the sample. */
const later = '2026-11-27T10:00:00.000Z';

const clientOf = (drawn: DrawnRaffle) =>
  scriptedClient(({ path }) => {
    if (path.endsWith('/raffle')) return drawn.raffle;
    if (path.endsWith('/entry')) return drawn.entry;
    if (path.endsWith('/proof'))
      return { steering: { blocked: 2, erased: 0, withdrawn: 0, cancelled: 0, shortTime: 0 } };
    const entries = drawn.list[Number(path.split('/').at(-1)) - 1];
    return entries ? { entries } : problem(404, 'NOT_FOUND');
  }).client;

const check = (drawn: DrawnRaffle, options?: RaffleCheckOptions) => checkRaffleResult(clientOf(drawn), 'S1', options);

/** A platform that cheats before it publishes the digest. */
function publish({ raffle, list }: DrawnRaffle): void {
  raffle.digest = raffleDigest(list.flat().map(([pseudonym, itemId]) => ({ pseudonym, itemId })));
  raffle.entries = list.flat().length;
}

const tamperings: [string, RaffleCheckStep, (drawn: DrawnRaffle) => unknown][] = [
  ['another seed', 'seed', ({ raffle }) => (raffle.seed = 'ab'.repeat(32))],
  ['the same seed in capitals', 'seed', ({ raffle }) => (raffle.seed = raffle.seed!.toUpperCase())],
  ['other randomness', 'beacon', ({ raffle }) => (raffle.beacon!.randomness = 'ab'.repeat(32))],
  ['a round that was not named', 'beacon', ({ raffle }) => raffle.beacon!.round++],
  ['a chain that was not named', 'beacon', ({ raffle }) => (raffle.beacon!.chain = 'c4'.repeat(32))],
  ['a round from before the closing', 'beacon', ({ raffle }) => (raffle.beacon!.round = raffle.round!.round = 900)],
  ['a list that was closed after the round', 'beacon', ({ raffle }) => (raffle.closedAt = later)],
  ['entries that ended after the round', 'beacon', ({ raffle }) => (raffle.entriesCloseAt = later)],
  [
    'such entries in a state that the browser does not note',
    'beacon',
    ({ raffle }) => Object.assign(raffle, { state: 'UPCOMING', entriesCloseAt: later }),
  ],
  ['an own entry from after the round', 'beacon', ({ entry }) => (entry.enteredAt = later)],
  [
    'the chain of drand in capitals',
    'beacon',
    ({ raffle }) => (raffle.beacon!.chain = raffle.round!.chain = raffle.round!.chain.toUpperCase()),
  ],
  ['the id of another sale', 'unchanged', ({ raffle }) => (raffle.saleId = 'S2')],
  ['a removed entry', 'list', ({ list, raffle }) => [list[1]!.pop(), raffle.entries--]],
  ['another choice of another buyer', 'list', ({ list }) => (list[0]![0]![1] = 'I2')],
  ['a wrong count of entries', 'list', ({ raffle }) => raffle.entries++],
  ['an entry that is there twice', 'list', (drawn) => [drawn.list[2]!.push(drawn.list[2]!.at(-1)!), publish(drawn)]],
  [
    'an entry that is hidden in another one',
    'list',
    ({ list: [page = []], raffle }) => [(page[0]![1] += `\n${page.splice(1, 1).flat().join(' ')}`), raffle.entries--],
  ],
  ['an own entry that is not listed', 'entry', ({ entry }) => (entry.pseudonym = 'f'.repeat(32))],
  ['another own choice', 'entry', ({ entry }) => (entry.itemId = 'I2')],
  ['a higher number', 'number', ({ entry }) => (entry.number = 13)],
  ['a beacon that is left out afterwards', 'number', ({ raffle }) => (raffle.beacon = null)],
];

describe('the check of a raffle that an earlier release has approved', () => {
  it.each([1, 12, 25])('gets the number that the platform has drawn: %i', async (number) => {
    const shares: number[] = [];
    const result = await check(drawnRaffle({ ...small, number }), { onProgress: (share) => shares.push(share) });
    expect(result).toMatchObject({ ok: true, value: { verdict: 'consistent', failed: null, beacon: 'unverified' } });
    expect(shares).toEqual([1 / 3, 2 / 3, 1]);
  });

  it.each(tamperings)('names the step that fails with %s', async (_name, failed, tamper) => {
    const drawn = drawnRaffle(small);
    tamper(drawn);
    expect(await check(drawn)).toMatchObject({ ok: true, value: { verdict: 'wrong', failed } });
  });

  it.each<[string, (drawn: DrawnRaffle) => unknown]>([
    ['seed', ({ raffle }) => (raffle.seedHash = seedHash('ab'.repeat(32)))],
    ['list', ({ raffle }) => (raffle.digest = 'ab'.repeat(32))],
    ['round', ({ raffle }) => raffle.round!.round--],
  ])('notices that the browser saw another %s before the draw', async (_name, change) => {
    const drawn = drawnRaffle(small);
    const client = clientOf(drawn);
    change(drawn);
    await getRaffle(client, 'S1');
    Object.assign(drawn, drawnRaffle(small));
    expect(await checkRaffleResult(client, 'S1')).toMatchObject({ value: { failed: 'unchanged' } });
  });

  it('accepts values that were not published yet at the first visit', async () => {
    const drawn = drawnRaffle(small);
    const client = clientOf(drawn);
    Object.assign(drawn.raffle, { digest: null, round: null });
    await getRaffle(client, 'S1');
    Object.assign(drawn, drawnRaffle(small));
    expect(await checkRaffleResult(client, 'S1')).toMatchObject({ value: { failed: null } });
  });

  it('notices a closing that was dated back, by the terms of the sale or by what the browser saw', async () => {
    const failedAfter = async (state: 'UPCOMING' | 'OPEN') => {
      const drawn = drawnRaffle(small);
      const client = clientOf(drawn);
      Object.assign(drawn.raffle, { state, entriesCloseAt: later });
      await getRaffle(client, 'S1');
      Object.assign(drawn, drawnRaffle(small));
      return checkRaffleResult(client, 'S1');
    };
    expect(await check(drawnRaffle(small), { entriesCloseAt: later })).toMatchObject({ value: { failed: 'beacon' } });
    expect(await failedAfter('OPEN')).toMatchObject({ value: { failed: 'beacon' } });
    // Until the opening, the merchant may change it.
    expect(await failedAfter('UPCOMING')).toMatchObject({ value: { failed: null } });
  });

  it.each([
    ['made', (client: Client) => enterRaffle(client, 'S1', 'I1')],
    ['seen', (client: Client) => getRaffleEntry(client, 'S1')],
  ])("notices another person's entry in place of the one that the browser has %s", async (_name, meet) => {
    const drawn = drawnRaffle({ ...small, number: 1 });
    const client = clientOf(drawn);
    await meet(client);
    drawn.entry = drawnRaffle(small).entry;
    expect(await checkRaffleResult(client, 'S1')).toMatchObject({ value: { failed: 'entry' } });
  });

  it('accepts a new pseudonym if the former one has left the list, as after an entry with another spelling', async () => {
    const drawn = drawnRaffle(small);
    const client = clientOf(drawn);
    drawn.entry.pseudonym = 'f'.repeat(32);
    await enterRaffle(client, 'S1', 'I1');
    drawn.entry = drawnRaffle(small).entry;
    expect(await checkRaffleResult(client, 'S1')).toMatchObject({ value: { failed: null } });
  });

  it('gives the place among the entries for the same item', async () => {
    const drawn = drawnRaffle(small);
    const { raffle, list, entry } = drawn;
    for (const line of list[0]!) if (line[0] !== entry.pseudonym) line[1] = 'I2';
    publish(drawn);
    const key = drawKey(raffle.seed!, { digest: raffle.digest!, beacon: raffle.beacon });
    const numberAmong = (lines: [string, string][]) =>
      raffleNumbers(
        key,
        lines.map(([pseudonym]) => pseudonym),
      ).get(entry.pseudonym)!;
    entry.number = numberAmong(list.flat());
    const place = numberAmong(list.flat().filter(([, itemId]) => itemId === 'I1'));
    expect(place).toBeLessThan(entry.number);
    expect(await check(drawn)).toMatchObject({ value: { failed: null, place } });
  });

  it('calls a round verified only if the key of drand has signed it', async () => {
    const signature = 'ab'.repeat(48);
    const forged = drawnRaffle({ ...small, beacon: { signature, randomness: randomnessOf(signature) } });
    const isSigned = (given: Uint8Array): boolean => given[0] !== 0xab;
    const malformed = (): boolean => {
      throw new Error('not a point');
    };
    const results = await Promise.all([
      check(drawnRaffle(small), { isSigned }),
      check(forged, { isSigned }),
      check(forged, { isSigned: malformed }),
      check(drawnRaffle({ ...small, beacon: { chain: 'c4'.repeat(32) } }), { isSigned }),
      check(drawnRaffle({ ...small, beacon: null }), { isSigned }),
    ]);
    expect(results.map((result) => result.ok && [result.value.failed, result.value.beacon])).toEqual([
      [null, 'verified'],
      ['beacon', 'unverified'],
      ['beacon', 'unverified'],
      [null, 'unverified'],
      [null, 'none'],
    ]);
  });

  it('calls the whole draw consistent at best', async () => {
    const drawn = drawnRaffle(small);
    const checkDraw = () => checkRaffleDraw(clientOf(drawn), 'S1', { isSigned: () => true });
    expect(await checkDraw()).toMatchObject({
      value: { verdict: 'consistent', missing: ['witness', 'result'], steering: { blocked: 2 } },
    });
    drawn.list[0]![0]![1] = 'I2';
    expect(await checkDraw()).toMatchObject({ value: { verdict: 'wrong', failed: 'list' } });
  });

  it('gives no verdict before the draw, or without the whole list', async () => {
    const early = drawnRaffle(small);
    const cut = drawnRaffle(small);
    early.entry.number = null;
    cut.list.pop();
    for (const drawn of [early, cut]) expect(await check(drawn)).toMatchObject({ ok: false, code: 'NOT_FOUND' });
  });
});
