import { expect, it } from '@jest/globals';
import type { WaitingLine } from '@floodgate/contracts';
import { quicknet } from './beacon/beacon-chain.js';
import { BeaconClient } from './beacon/beacon.client.js';
import { LineSales } from './line-sales.js';
import { WaitingLineDraw } from './waiting-line-draw.js';
import { WaitingLineService, partOf } from './waiting-line.service.js';

const opensAtMs = 1_000_000;
const waitingLine = (changes: Partial<WaitingLine> = {}) =>
  ({ atMs: opensAtMs - 500, opensAtMs, last: 5_000, ...changes }) as WaitingLine;

it('lines that open at the same time share the pace for their first buyers', () => {
  const first = waitingLine();
  const second = waitingLine();
  const soon = waitingLine({ opensAtMs: opensAtMs + 900 });
  const later = waitingLine({ opensAtMs: opensAtMs + 60_000 });
  const all = [first, second, soon, later, waitingLine({ last: 0 })];
  expect(partOf(first, all, 0)).toBe(1 / 3);
  expect(partOf(first, all, 2)).toBe(1 / 5);
  expect(partOf(later, all, 0)).toBe(1 / 4);
  expect(partOf(waitingLine({ atMs: opensAtMs }), all, 2)).toBe(1 / 2);
  expect(partOf(undefined, all, 0)).toBe(1);
});

/** Moves the line of a sale in this state, an hour before its planned end. @returns what was written */
async function moveWaitingLineOf(state: string, movedMs = 0): Promise<Record<string, unknown>> {
  const written: Record<string, unknown> = {};
  const times = { drawAtMs: opensAtMs - 60_000, opensAtMs, closesAtMs: opensAtMs + 3_600_000 };
  const fields = new Map(Object.entries(times).map(([name, ms]) => [name, String(ms)]));
  const store = {
    look: () => Promise.resolve({ fields, nowMs: opensAtMs + 5, version: 1 }),
    lookAtPace: () => Promise.resolve(null),
    having: () => Promise.resolve([]),
    advance: (_saleId: string, _version: number, changed: object) => {
      Object.assign(written, changed);
      return Promise.resolve('advanced');
    },
  };
  const nothing = () => undefined;
  const service = new WaitingLineService(
    store as never,
    { drawIfDue: nothing, nameRound: () => ({}) } as never,
    { next: nothing, beginIfDue: nothing } as never,
    new LineSales(
      {
        all: () => [],
        ofSale: () => [
          {
            open: true,
            view: { state, items: [], opensAtMs: times.opensAtMs + movedMs, closesAtMs: times.closesAtMs + movedMs },
          },
        ],
      } as never,
      { claim: nothing, recalls: () => new Map() } as never,
    ),
    { publishStockUpdate: nothing } as never,
  );
  service.note('Sale000001');
  await service.run();
  return written;
}

it('the line of a sale that is ended or withdrawn early ends at once', async () => {
  for (const state of ['ENDED', 'WITHDRAWN'])
    expect(await moveWaitingLineOf(state)).toMatchObject({ closesAtMs: opensAtMs + 5 });
  for (const state of ['ARMED', 'PAUSED'])
    expect(Object.keys(await moveWaitingLineOf(state))).not.toContain('closesAtMs');
});

it('the line has the times of the sale after these were changed', async () => {
  const moved = { opensAtMs: opensAtMs + 60_000, closesAtMs: opensAtMs + 3_660_000 };
  expect(await moveWaitingLineOf('ARMED', 60_000)).toMatchObject(moved);
});

it("an operator's stop and pace stay in force while no gateway reports, also in a process that starts meanwhile", async () => {
  const fields = new Map<string, string>();
  const report = (atMs: number, settings: object) =>
    fields.set('gateway g', JSON.stringify({ atMs, judged: 0, waitedMs: 0, waiting: 0, away: 0, ...settings }));
  const seenByNewProcess = async (nowMs: number) => {
    const store = {
      having: () => Promise.resolve([]),
      lookAtPace: () => Promise.resolve({ fields, nowMs, version: 1 }),
      advancePace: (_version: number, changed: Record<string, string>) => {
        for (const [name, value] of Object.entries(changed)) fields.set(name, value);
      },
      forgetGateways: (names: string[]) => names.forEach((name) => fields.delete(name)),
    };
    const recorder = { next: () => undefined };
    const sales = { active: () => new Set(), behindMs: () => 0 };
    const service = new WaitingLineService(
      store as never,
      null as never,
      recorder as never,
      sales as never,
      null as never,
    );
    service.reported();
    await service.run();
    return { calling: service.shared.calling, pace: service.shared.pace.pace };
  };
  report(1_000, { calling: false, pace: 2 });
  for (const nowMs of [1_000, 5_000, 60_000])
    expect(await seenByNewProcess(nowMs)).toEqual({ calling: false, pace: 2 });
  report(61_000, { calling: true, pace: 0 });
  expect(await seenByNewProcess(61_000)).toEqual({ calling: true, pace: 1_000 });
});

it('the draw is moved with its sale to an earlier opening, and another round of the beacon is announced for it', () => {
  const beacon = new BeaconClient({ urls: ['http://beacon.invalid'], chain: quicknet });
  const draw = new WaitingLineDraw(null as never, null as never, beacon, null as never);
  const at = (times: Record<string, number>, nowMs = 0) =>
    draw.nameRound({
      nowMs,
      version: 1,
      fields: new Map([
        ...Object.entries(times).map(([name, ms]) => [name, String(ms)] as const),
        ['beacon', JSON.stringify(beacon.roundFor(times['drawAtMs']!, times['drawAtMs']! + 60_000))] as const,
      ]),
    });
  const planned = quicknet.genesis_time * 1_000 + 3_600_000;
  expect(at({ drawAtMs: planned - 60_000, opensAtMs: planned })).toEqual({});
  for (const earlierMs of [40_000, 1_800_000]) {
    const opensAtMs = planned - earlierMs;
    const drawAtMs = planned - 60_000;
    expect(at({ drawAtMs, opensAtMs }, opensAtMs - 60_001)).toEqual({});
    const moved = at({ drawAtMs, opensAtMs }, opensAtMs - 60_000);
    expect(moved.drawAtMs).toBe(opensAtMs - 60_000);
    expect(JSON.parse(String(moved.beacon)).atMs).toBeLessThan(opensAtMs - 5_000);
  }
  // The list of buyers is closed already.
  expect(at({ drawAtMs: planned - 60_000, opensAtMs: planned - 30_000 }, planned - 60_000)).toEqual({});
});
