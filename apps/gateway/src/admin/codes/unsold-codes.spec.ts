import { afterAll, beforeEach, describe, expect, it } from '@jest/globals';
import { deriveRid, type SaleState, type SaleView } from '@floodgate/contracts';
import { callOperation } from '../../testing/contract.js';
import { bearer, startGateway } from '../../testing/gateway-fixture.js';
import { FakeClient } from '../../testing/fake.client.js';

const client = new FakeClient();
const gateway = await startGateway(client);
afterAll(() => gateway.close());

const states = new Map<string, SaleState>();
beforeEach(() => {
  client.asked.length = 0;
  states.clear();
  client.on('get-sale', ({ saleId }) => ({
    ok: true,
    value: {
      id: saleId,
      merchantId: saleId === 'another' ? 'another' : 'merchant',
      state: states.get(saleId) ?? 'DRAFT',
      items: [
        { id: `${saleId}-1`, kind: 'voucher' },
        { id: `${saleId}-2`, kind: 'goods' },
      ],
    } as SaleView,
  }));
  client.on('move-codes', ({ part }) => ({ moved: 1_000 - part, isDone: part === 2 }));
  client.on('remove-codes', ({ part }) => ({ removed: 5, isDone: part === 1 }));
});

const move = (saleId: string, to: string, itemId = `${to}-1`) =>
  callOperation(gateway.app, 'moveCodes', {
    path: { id: saleId, itemId: `${saleId}-1` },
    body: { to: { saleId: to, itemId } },
    headers: bearer('merchant', 'merchant', 'operator'),
  });
const remove = (saleId: string) =>
  callOperation(gateway.app, 'removeCodes', {
    path: { id: saleId, itemId: `${saleId}-1` },
    headers: bearer('merchant', 'merchant', 'operator'),
  });

describe('codes that no buyer has', () => {
  it('are moved and removed by several requests to the order service, whose counts are added up', async () => {
    states.set('old', 'ENDED');
    expect((await move('old', 'new')).json).toEqual({ moved: 2_997, isDone: true });
    expect(client.bodies('move-codes')[0]).toMatchObject({
      from: { saleId: 'old', itemId: 'old-1' },
      to: { saleId: 'new', itemId: 'new-1' },
      part: 0,
    });
    expect((await remove('old')).json).toEqual({ removed: 10, isDone: true });
  });

  it.each(['SUBMITTED', 'APPROVED', 'ARMED', 'OPEN', 'PAUSED'] as const)(
    'are not moved out of a sale that is %s',
    async (state) => {
      states.set('old', state);
      expect((await move('old', 'new')).json).toMatchObject({ status: 409, code: 'INVALID_TRANSITION', state });
      expect(client.count('move-codes')).toBe(0);
    },
  );

  it('are moved only to a voucher of the same merchant that can still be sold', async () => {
    states.set('over', 'WITHDRAWN');
    const statuses = [
      await move('old', 'another'),
      await move('another', 'new'),
      await move('old', 'new', 'new-9'),
      await move('old', 'new', 'new-2'),
      await move('old', 'over'),
      await move('old', 'old'),
    ].map(({ status }) => status);
    expect(statuses).toEqual([404, 404, 404, 400, 400, 400]);
    expect((await remove('another')).status).toBe(404);
    expect([client.count('move-codes'), client.count('remove-codes')]).toEqual([0, 0]);
  });
});

describe('codes typed at a till', () => {
  it('are sent in Unicode NFC and without blanks around them; other texts are refused', async () => {
    client.on('redeem-codes', () => ({ ok: false, code: 'NOT_FOUND', detail: 'none' }));
    const redeem = (code: string) =>
      callOperation(gateway.app, 'redeemCodes', {
        path: { id: deriveRid('Sale000001', 'ab'.repeat(32), 'buyer', 'key') },
        body: { codes: [code] },
        headers: bearer('merchant', 'merchant'),
      });
    await redeem('\u00a0Cafe\u0301 1\u200b ');
    expect(client.bodies('redeem-codes')).toMatchObject([{ codes: ['Caf\u00e9 1'] }]);
    for (const code of [' \u200b', 'a\u0007', 'x'.repeat(201)])
      expect((await redeem(code)).json).toMatchObject({ code: 'INVALID_REQUEST', errors: [{ path: '/codes/0' }] });
  });
});
