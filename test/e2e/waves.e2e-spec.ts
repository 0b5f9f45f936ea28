import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../support/api.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: planned units come at their times, and each is sold once', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  it('a buyer who finds the first wave sold out is told the time of the next, and buys then', async () => {
    const reserve = (saleId: string, quantity: number) =>
      api.buyer().reserve(saleId, [{ itemId: `${saleId}-1`, quantity }]);
    const { sale, nextAt, answers } = await inTime(async (nextAtMs) => {
      const waves = [
        { at: new Date(nextAtMs - 60_000).toISOString(), units: 2 },
        { at: new Date(nextAtMs).toISOString(), units: 3 },
      ];
      const armed = await api.armedSale([{ quota: 5, waves }], { opensAt: waves[0]!.at });
      return { sale: armed, nextAt: waves[1]!.at, answers: [await reserve(armed.id, 2), await reserve(armed.id, 1)] };
    });
    expect(answers).toMatchObject([{ status: 202 }, { body: { code: 'SOLD_OUT', nextUnitsAt: nextAt } }]);

    const second = await eventually(async () => expectStatus(202, await reserve(sale.id, 3)), { timeoutMs: 90_000 });
    expect(Date.parse(second.judgedAt)).toBeGreaterThanOrEqual(Date.parse(nextAt));
    expect((await reserve(sale.id, 1)).body.code).toBe('SOLD_OUT');
    await eventually(async () =>
      expect(await api.audit(sale.id)).toMatchObject({
        verdict: 'clean',
        oversold: 0,
        lost: 0,
        duplicated: 0,
        unexplained: 0,
        findings: [],
        items: [{ quota: 5, available: 0, held: 5, redisAvailable: 0 }],
      }),
    );
    const out = path.join(mkdtempSync(path.join(tmpdir(), 'floodgate-waves-')), 'export');
    expect(await floodgate(platform.run, ['sale', 'export', sale.id, '--out', out])).toMatchObject({ exit: 0 });
    expect(await floodgate(platform.run, ['sale', 'verify', out], { apart: true })).toMatchObject({ exit: 0 });
    rmSync(path.dirname(out), { recursive: true });
  });
});
