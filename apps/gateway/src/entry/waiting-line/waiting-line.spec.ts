import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import {
  drawnNumber,
  pseudonymOf,
  type AttemptResult,
  type WaitingLine,
  type SaleDocument,
} from '@floodgate/contracts';
import { Shutdown, type RequestClient } from '@floodgate/platform';
import { AttemptCounts } from '../../figures/attempt-counts.js';
import type { AttemptTallies } from '../../figures/attempt-tallies.js';
import { SaleCacheRefresher } from '../../sale-cache/sale-cache-refresher.js';
import { Services } from '../../services.js';
import { aLane, aSale, bearer, hour, startGateway } from '../../testing/gateway-fixture.js';
import { FakeClient } from '../../testing/fake.client.js';
import { callOperation, type Got } from '../../testing/contract.js';
import { buyer, codeOf, ReservationFixture } from '../../testing/reservation-fixture.js';
import { turnLimits } from '../../direct/turn-limits.js';
import { EarlyRefusal } from '../admission.js';
import { WaitingLineReporter, type WaitingLineLoad } from './waiting-line-reporter.js';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';
import { waitingLineStatus } from './waiting-line-view.js';
import { Newcomers } from './newcomers.js';
import { Turns } from './turns.js';

let fixture: ReservationFixture;
let sale: SaleDocument;
let version = 0;
let sales = 0;
const reserved: AttemptResult = { word: 'reserved', number: 1, reservedAtMs: 1 };

beforeAll(async () => {
  fixture = await ReservationFixture.start();
});
afterAll(() => fixture.gateway.close());
beforeEach(() => {
  sale = fixture.publish(aSale({ saleId: `Line${++sales}` }));
  fixture.decide(reserved);
  give(0);
});

/** Sets the number that seckill gives to each account that joins. */
const give = (number: number) =>
  fixture.client.on('join-line', ({ accounts }) => ({ ok: true, value: { numbers: accounts.map(() => number) } }));

function show(changes: Partial<WaitingLine>): WaitingLine {
  const waitingLine: WaitingLine = {
    saleId: sale.saleId,
    version: ++version,
    atMs: Date.now(),
    drawAtMs: sale.opensAtMs - 60_000,
    opensAtMs: sale.opensAtMs,
    closesAtMs: sale.closesAtMs,
    joined: 0,
    draw: null,
    counter: 0,
    validFrom: 1,
    last: 1_000,
    perSecond: 10,
    unitsPerNumber: 0.6,
    stopped: null,
    ...changes,
  };
  fixture.gateway.app.get(WaitingLines, { strict: false }).apply([waitingLine]);
  return waitingLine;
}

const enter = (body?: object, accountId = buyer): Promise<Got> =>
  callOperation(fixture.gateway.app, 'createEntryToken', {
    path: { saleId: sale.saleId },
    headers: bearer(accountId, 'buyer'),
    body,
  });
const reserve = (entryToken: string, accountId = buyer, key = 'key-1'): Promise<Got> =>
  fixture.reserve(sale, {
    headers: { ...bearer(accountId, 'buyer'), 'idempotency-key': key },
    body: { entryToken, items: [{ itemId: `${sale.saleId}-1`, quantity: 1 }] },
  });
const look = async () =>
  (await callOperation(fixture.gateway.app, 'getSaleLine', { path: { saleId: sale.saleId } })).json;

describe('a sale without a line', () => {
  it('shows that it has none, and issues entry tokens without a number', async () => {
    // The check of the first response compiles its schema. On a busy machine, the sale cache is too old afterwards.
    await look();
    fixture.publish(sale);
    expect(await look()).toMatchObject({ state: 'none', counter: 0, last: 0, unitsLeft: 15, unitsUnpaid: 0 });
    expect(await look()).toMatchObject({ beacon: null, digest: null, draw: null });
    expect((await enter({ join: true })).json.line).toBeNull();
    expect((await reserve((await enter()).json.token)).status).toBe(202);
    expect(fixture.client.bodies('join-line').filter(({ saleId }) => saleId === sale.saleId)).toEqual([]);
  });
});

describe('before the opening', () => {
  beforeEach(() => {
    sale = fixture.publish(aSale({ saleId: `Early${sales}`, opensAtMs: Date.now() + hour }));
  });

  it('only clients that ask to join the waiting line get an entry token', async () => {
    expect(codeOf(await enter())).toEqual([425, 'SALE_NOT_OPEN']);
    expect(codeOf(await enter({ join: false }))).toEqual([425, 'SALE_NOT_OPEN']);
    const { json } = await enter({ join: true });
    expect(json.line).toMatchObject({ number: null, drawAt: new Date(sale.opensAtMs - 60_000).toISOString() });
    expect(json.expiresAt).toBe(new Date(sale.closesAtMs).toISOString());
  });

  it('an entry token cannot be used to reserve', async () => {
    expect(codeOf(await reserve((await enter({ join: true })).json.token))).toEqual([425, 'SALE_NOT_OPEN']);
  });

  it('the round of the random beacon and the digest of the joined accounts are public before the draw', async () => {
    const round = { chain: 'c1', round: 7 };
    show({ joined: 500, beacon: { ...round, atMs: sale.opensAtMs }, digest: 'd1' });
    const at = new Date(sale.opensAtMs).toISOString();
    expect(await look()).toMatchObject({ state: 'joining', beacon: { ...round, at }, digest: 'd1', draw: null });
  });

  it('buyers can compute their numbers from the published draw', async () => {
    const draw = { joined: 500, digest: 'd1', beacon: null };
    show({ joined: 500, draw });
    const waitingLine = await look();
    expect([waitingLine.state, waitingLine.draw.joined]).toEqual(['drawn', 500]);
    const { number, pseudonym } = (await enter({ join: true })).json.line;
    expect(number).toBe(drawnNumber(waitingLine.draw.key, pseudonym, 500));
  });
});

describe('a number', () => {
  const tokenOf = async (number: number, accountId = buyer): Promise<string> => {
    give(number);
    return (await enter(undefined, accountId)).json.token;
  };

  it('that is not called yet gets nothing, and is told when to come', async () => {
    show({ counter: 100 });
    const got = await reserve(await tokenOf(300));
    expect(got.json).toMatchObject({ code: 'RATE_LIMITED', scope: 'sale', number: 300, counter: 100 });
    expect(got.json.retryAfterMs).toBe(20_000);
    expect(got.headers['retry-after']).toBe('20');
    expect(fixture.client.bodies('reserve').filter(({ saleId }) => saleId === sale.saleId)).toEqual([]);
  });

  it('that is called can reserve, and also one that will be called within a second', async () => {
    show({ counter: 100 });
    expect((await reserve(await tokenOf(100))).status).toBe(202);
    expect((await reserve(await tokenOf(110, 'buyer-2'), 'buyer-2')).status).toBe(202);
    expect((await reserve(await tokenOf(111, 'buyer-3'), 'buyer-3')).status).toBe(429);
  });

  it('of another account or sale, or in a forged token, cannot reserve', async () => {
    show({ counter: 100 });
    const token = await tokenOf(50, 'buyer-2');
    const [head, key, , signature] = token.split('.');
    const forged = Buffer.from(JSON.stringify([sale.saleId, buyer, 0, sale.closesAtMs, 1])).toString('base64url');
    for (const bad of [token, `${head}.${key}.${forged}.${signature}`])
      expect(codeOf(await reserve(bad))).toEqual([403, 'ENTRY_TOKEN_INVALID']);
    sale = fixture.publish(aSale({ saleId: `Other${sales}` }));
    expect(codeOf(await reserve(token, 'buyer-2'))).toEqual([403, 'ENTRY_TOKEN_INVALID']);
  });

  it('is not needed while no buyer waits, but a client that knows the line always gets it', async () => {
    show({ counter: 1_000 });
    give(7);
    expect([(await enter()).json.line, (await enter({ join: true })).json.line.number]).toEqual([null, 7]);
  });

  it('belongs to the person, unless an earlier release has given the account one', async () => {
    sale = fixture.publish(aSale({ saleId: `Person${sales}`, personRule: 'mailbox' }));
    show({ counter: 100 });
    const pseudonymFor = async (accountId: string) => (await enter({ join: true }, accountId)).json.line.pseudonym;
    fixture.client.on('join-line', () => ({ ok: true, value: { numbers: [5], ofPersons: [0] } }));
    expect(await pseudonymFor('Ann+x@shop.example')).toBe(pseudonymOf(sale.ridSecret, 'ann@shop.example'));
    fixture.client.on('join-line', () => ({ ok: true, value: { numbers: [5] } }));
    expect(await pseudonymFor('Ann+x@shop.example')).toBe(pseudonymOf(sale.ridSecret, 'Ann+x@shop.example'));
  });

  it('goes to seckill with the attempt, which is sent again while lower numbers may come', async () => {
    show({ counter: 100 });
    const results: AttemptResult[] = [{ word: 'waits', waitMs: 1 }, reserved];
    fixture.client.on('reserve', () => ({ results: [results.shift()!] }));
    const held = { 'server-timing': expect.stringMatching(/^held;dur=\d+$/) };
    expect(await reserve(await tokenOf(40))).toMatchObject({ status: 202, headers: held });
    const sent = fixture.client.bodies('reserve').filter(({ saleId }) => saleId === sale.saleId);
    const place = { pseudonym: pseudonymOf(sale.ridSecret, buyer), number: 40, hasReserved: false };
    expect(sent.map(({ attempts }) => attempts[0]!.place)).toMatchObject([place, place]);
  });

  it.each([
    ['behind', { code: 'RATE_LIMITED', number: 40, counter: 100 }],
    ['needs-number', { code: 'ENTRY_TOKEN_INVALID' }],
  ] as const)('that seckill refuses as %s gets a code that released clients act on', async (word, problem) => {
    show({ counter: 100 });
    fixture.decide({ word });
    expect((await reserve(await tokenOf(40))).json).toMatchObject(problem);
  });

  it('is computed before the request is read if others wait, and only if it would be too early', async () => {
    show({ counter: 0, perSecond: 0, last: 500, draw: { joined: 500, digest: 'd1', beacon: null } });
    const early = fixture.gateway.app.get(EarlyRefusal, { strict: false });
    const { authorization } = bearer(buyer, 'buyer');
    const isBefore = (isBusy: boolean) => early.isBeforeTurn(sale.saleId, authorization, isBusy);
    expect([isBefore(false), isBefore(true), isBefore(false)]).toEqual([false, true, true]);
    const numberShown = () => early.refusalFor(sale.saleId, authorization)?.extra?.['number'];
    expect(numberShown()).toBeUndefined(); // The account may have joined after the draw.
    show({ counter: 500, last: 501 });
    expect(isBefore(true)).toBe(false);
    const body = { entryToken: await tokenOf(600), items: [{ itemId: `${sale.saleId}-1`, quantity: 1 }] };
    await fixture.reserve(sale, { headers: { authorization, 'idempotency-key': 'key-1' }, body });
    expect([isBefore(false), numberShown()]).toEqual([true, 600]);
  });

  it('is given to as many newcomers as the gateway can take; the others are told when to ask again', async () => {
    show({ counter: 100 });
    give(2_000);
    const limits: { waitingMax: number } = turnLimits.patient.newcomers;
    const limit = jest.replaceProperty(limits, 'waitingMax', 2);
    const enterAll = () =>
      Promise.all(['buyer-4', 'buyer-5', 'buyer-6'].map((account) => enter({ join: true }, account)));
    const responses = await enterAll();
    fixture.gateway.app.get(WaitingLines, { strict: false }).forgetOld(Infinity);
    const withoutWaitingLine = await enterAll();
    limit.restore();
    expect(responses.map(({ status }) => status)).toEqual([200, 200, 503]);
    expect(responses[2]!.json).toMatchObject({ code: 'OVERLOADED' });
    expect(Number(responses[2]!.headers['retry-after'])).toBeGreaterThanOrEqual(5);
    expect(withoutWaitingLine.map(({ status }) => status)).toEqual([200, 200, 200]);
  });

  it('is asked for at a random time by newcomers, as long as a long line calls others', async () => {
    const waitMs = async () =>
      (await callOperation(fixture.gateway.app, 'getSaleStock', { path: { saleId: sale.saleId } })).json
        .newcomersWaitMs;
    expect(await waitMs()).toBe(0);
    sale = fixture.publish(aSale({ saleId: `Long${sales}` }));
    show({ counter: 100, last: 1e6 });
    expect(await waitMs()).toBeGreaterThanOrEqual(3_000);
  });

  it('is not delayed for others by requests without a login, or by an account that asks again', async () => {
    show({ counter: 100 });
    const came = jest.spyOn(fixture.gateway.app.get(Newcomers, { strict: false }), 'came');
    const path = { saleId: sale.saleId };
    expect((await callOperation(fixture.gateway.app, 'createEntryToken', { path })).status).toBe(401);
    for (const account of ['buyer-7', 'buyer-7', 'buyer-8']) await enter({ join: true }, account);
    expect(came).toHaveBeenCalledTimes(2);
    came.mockRestore();
  });

  it('cannot reserve while the gateway does not know the line', async () => {
    show({ counter: 100 });
    const token = await tokenOf(50);
    fixture.gateway.app.get(WaitingLines, { strict: false }).forgetOld(Infinity);
    expect(codeOf(await reserve(token))).toEqual([429, 'RATE_LIMITED']);
  });
});

it('is known to a new gateway from its start, so that newcomers do not get in ahead of it', async () => {
  const waitingLine = show({ counter: 100 });
  const client = new FakeClient()
    .on('get-board', () => ({ atMs: Date.now(), lanes: [aLane(sale)], lines: [waitingLine] }))
    .on('join-line', () => ({ ok: true, value: { numbers: [1_001] } }));
  const started = await startGateway(client);
  started.catalogue.approved(sale);
  await started.app.get(SaleCacheRefresher, { strict: false }).closeGap();
  const { json } = await callOperation(started.app, 'createEntryToken', {
    path: { saleId: sale.saleId },
    headers: bearer(buyer, 'buyer'),
  });
  await started.close();
  expect(json.line?.number).toBe(1_001);
});

describe('an operator', () => {
  const waitingLines = async () =>
    (await callOperation(fixture.gateway.app, 'listLines', { headers: bearer('me', 'operator') })).json;

  it('sees where each line is, since when it stands still, and what limits the pace', async () => {
    const { drawAtMs } = show({
      counter: 100,
      atMs: Date.now() + 1_000,
      stillSinceMs: 1_800_000_000_000,
      pace: { perSecond: 42.5, limitedBy: 'postgres' },
    });
    const { items, ...shared } = await waitingLines();
    expect(shared).toEqual({ reservationsPerSecond: 42.5, limitedBy: 'postgres', calling: true });
    expect(items).toContainEqual(
      expect.objectContaining({
        saleId: sale.saleId,
        state: 'calling',
        drawAt: new Date(drawAtMs).toISOString(),
        counter: 100,
        last: 1_000,
        waiting: 900,
        perSecond: 10,
        stillSince: '2027-01-15T08:00:00.000Z',
        unitsLeft: 15,
      }),
    );
  });

  it('sees how many wait for the draw', async () => {
    sale = fixture.publish(aSale({ saleId: `Early${sales}`, opensAtMs: Date.now() + hour }));
    show({ joined: 7, last: 0 });
    expect((await waitingLines()).items).toContainEqual(
      expect.objectContaining({ saleId: sale.saleId, state: 'joining', waiting: 7, stillSince: null }),
    );
  });
});

it('the gateway knows whether any line calls buyers', () => {
  const waitingLines = fixture.gateway.app.get(WaitingLines, { strict: false });
  const states: [Partial<WaitingLine>, boolean][] = [
    [{ counter: 5, last: 6 }, true],
    [{ counter: 6, last: 6 }, false],
    [{ counter: 5, last: 6, stopped: 'sold-out' }, false],
    [{ counter: 5, last: 6, opensAtMs: Date.now() + hour }, false],
    [{ counter: 5, last: 6, closesAtMs: Date.now() - hour }, false],
  ];
  for (const { saleId } of waitingLines.all())
    waitingLines.apply([{ ...waitingLines.of(saleId)!, version: ++version, stopped: 'operator' }]);
  for (const [changes, calls] of states) {
    show(changes);
    expect([changes, waitingLines.areCalling]).toEqual([changes, calls]);
  }
});

describe('the load of a gateway', () => {
  const report = async (decided: number, attempted = false) => {
    const client = new FakeClient();
    const waitingLines = new WaitingLines();
    const turns = fixture.gateway.app.get(Turns, { strict: false });
    const load = { judged: decided, waitedMs: 5, waiting: 0, away: 0, calling: true, pace: 0 };
    client.on('report-line', () => ({ ok: true, value: null }));
    const services = new Services(client as unknown as RequestClient);
    const attempts = new AttemptCounts(fixture.gateway.catalogue, {
      count: () => undefined,
    } as unknown as AttemptTallies);
    if (attempted) attempts.count(sale.saleId, null);
    await new WaitingLineReporter(services, new Shutdown(), waitingLines, turns, {
      attempts,
      read: () => load,
    } as WaitingLineLoad).report();
    return client.bodies('report-line');
  };

  it('is reported also without a line if it is busy, so that a later line knows what the platform can process', async () => {
    expect(await report(99)).toEqual([]);
    expect(await report(100)).toEqual([expect.objectContaining({ judged: 100, waitedMs: 5, lines: [] })]);
  });

  it('is reported from a quiet sale too if somebody has tried to buy, for the live page', async () => {
    expect(await report(1, true)).toEqual([
      expect.objectContaining({ sales: [{ saleId: sale.saleId, attempts: 0, refused: {} }] }),
    ]);
  });
});

it('the speed of a line is not shown before the line has moved for 15 s', async () => {
  show({ counter: 5, movedMs: 14_000 });
  expect((await look()).perSecond).toBeNull();
});

it.each<[string, Partial<WaitingLine>, [number, number]]>([
  ['calling', { counter: 5 }, [5, 0]],
  ['paused', { stopped: 'operator' }, [5, 0]],
  ['sold-out', { stopped: 'sold-out' }, [0, 3]],
  ['over', { stopped: 'sold-out' }, [0, 0]],
])('the line of an open sale is %s', async (state, waitingLine, [free, unpaid]) => {
  fixture.publish(sale, {
    items: [
      [`${sale.saleId}-1`, free, unpaid],
      [`${sale.saleId}-2`, 0, 0],
    ],
  });
  show(waitingLine);
  expect(await look()).toMatchObject({ state, perSecond: 10, unitsLeft: free, unitsUnpaid: unpaid });
});

it('before the opening, buyers and operators see that nobody is called', () => {
  const document = aSale({ opensAtMs: Date.now() + hour });
  const nowMs = Date.now();
  const waitingLine = { ...show({ counter: 5 }), saleId: document.saleId };
  const viewAt = (atMs: number) =>
    waitingLineStatus({ document, waitingLine, draw: null, lanes: [], drawAtMs: nowMs, nowMs: atMs });
  expect(viewAt(nowMs)).toMatchObject({ counter: 0, waiting: waitingLine.last });
  expect(viewAt(document.opensAtMs)).toMatchObject({ counter: 5, waiting: waitingLine.last - 5 });
});
