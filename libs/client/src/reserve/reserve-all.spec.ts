import { describe, expect, it } from '@jest/globals';
import { problem, scriptedClient, type Sent } from '../testing/scripted-client.js';
import { reserve } from './reserve.js';
import { reserveAll } from './reserve-all.js';

const items = [{ itemId: 'I1', quantity: 1 }];
const basket = ['S3', 'S1', 'S2'].map((saleId) => ({ saleId, items }));
const soldOut = () => problem(409, 'SOLD_OUT', { itemId: 'I1', remaining: 0, mayReturn: false });

/** A buyer with a basket. `answers`: what each sale and each cancellation answers, if it is not a success. */
function buyer(responses: Record<string, () => unknown> = {}) {
  const stored = new Map<string, string>();
  const storage = {
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: (name: string, value: string) => void stored.set(name, value),
    removeItem: (name: string) => void stored.delete(name),
  };
  const respond = ({ path }: Sent): unknown => {
    if (path.endsWith('/entry-token')) return { token: 't' };
    const [, saleId = ''] = /^\/v1\/sales\/(\w+)\/reservations$/.exec(path) ?? [];
    const [, orderId = ''] = /^\/v1\/orders\/(\w+)\/cancel$/.exec(path) ?? [];
    if (path.startsWith('/v1/reservations/')) return { terminal: false };
    return responses[saleId || orderId]?.() ?? (saleId ? { reservationId: `R${saleId}` } : { id: orderId });
  };
  const page = () => scriptedClient(respond, { storage, patienceMs: 0 });
  return { page, answers: responses, stored };
}
const said = (sent: readonly Sent[]) =>
  sent.flatMap(({ path, method }) => (method === 'POST' && /reservations$|cancel$/.test(path) ? [path.slice(4)] : []));

describe('a basket from several sales', () => {
  it('is reserved in the order of the ids of its sales', async () => {
    const { client, sent } = buyer().page();
    expect(await reserveAll(client, basket)).toEqual({
      ok: true,
      value: ['S1', 'S2', 'S3'].map((saleId) => ({ saleId, reservationId: `R${saleId}` })),
    });
    expect(said(sent)).toEqual(['sales/S1/reservations', 'sales/S2/reservations', 'sales/S3/reservations']);
  });

  it('gives everything back if a sale refuses, and says which one', async () => {
    const ann = buyer({ S3: soldOut });
    const { client, sent } = ann.page();
    expect(await reserveAll(client, basket)).toMatchObject({ ok: false, code: 'SOLD_OUT', saleId: 'S3' });
    expect(said(sent).slice(3)).toEqual(['orders/RS1/cancel', 'orders/RS2/cancel']);
  });

  it('keeps its reservations if a price has changed, and goes on when the buyer accepts it', async () => {
    const maxTotal = { amount: 2_500, currency: 'EUR' };
    const ann = buyer({ S3: () => problem(412, 'PRICE_CHANGED', { total: maxTotal }) });
    const { client, sent } = ann.page();
    expect(await reserveAll(client, basket)).toMatchObject({ code: 'PRICE_CHANGED', saleId: 'S3' });
    delete ann.answers['S3'];
    expect(await reserveAll(client, [{ saleId: 'S3', items, maxTotal }, ...basket.slice(1)])).toMatchObject({
      ok: true,
    });
    expect(said(sent).slice(2)).toEqual(['sales/S3/reservations', 'sales/S3/reservations']);
    expect(sent.at(-1)!.body.maxTotal).toEqual(maxTotal);
  });

  it('keeps what the buyer had reserved before', async () => {
    const ann = buyer({ S2: soldOut });
    const { client, sent } = ann.page();
    await reserve(client, 'S1', items);
    expect(await reserveAll(client, basket)).toMatchObject({ ok: false, saleId: 'S2' });
    expect(said(sent).filter((path) => path.endsWith('cancel'))).toEqual([]);
  });

  it('goes on after a lost response and a reload, and still gives back what it had reserved before', async () => {
    const ann = buyer({
      S2: () => {
        throw new TypeError('fetch failed');
      },
    });
    expect(await reserveAll(ann.page().client, basket)).toMatchObject({ code: 'NO_ANSWER', saleId: 'S2' });
    ann.answers['S2'] = soldOut;
    const { client, sent } = ann.page();
    expect(await reserveAll(client, basket)).toMatchObject({ code: 'SOLD_OUT', saleId: 'S2' });
    expect(said(sent).filter((path) => path.endsWith('cancel'))).toEqual(['orders/RS1/cancel']);
  });

  it('cancels later what it could not cancel at once', async () => {
    const lost = (): never => {
      throw new TypeError('fetch failed');
    };
    const ann = buyer({ S2: soldOut, RS1: lost });
    await reserveAll(ann.page().client, basket);
    delete ann.answers['RS1'];
    const { client, sent } = ann.page();
    await reserveAll(client, []);
    expect(said(sent)).toEqual(['orders/RS1/cancel']);
  });
});
