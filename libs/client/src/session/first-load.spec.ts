import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { buyerState } from '../buyer/buyer-state.js';
import { describeState } from '../buyer/describe-state.js';
import { describePurchase } from '../purchase/describe-purchase.js';
import { openPurchase } from '../purchase/purchase-session.js';
import { fakePage, removeFakePage } from '../testing/fake-page.js';
import { problem, scriptedClient, type Sent } from '../testing/scripted-client.js';
import { saleText } from '../texts/sale-text.js';
import { openSale } from './sale-session.js';

const lost = (): never => {
  throw new TypeError('fetch failed');
};

describe('a sale that does not load', () => {
  beforeEach(() => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
    jest.spyOn(Math, 'random').mockReturnValue(0.5);
    jest.spyOn(console, 'error').mockImplementation(() => {});
    fakePage();
    Object.assign(globalThis, { location: new URL('https://shop.example/lamps') });
  });
  afterEach(() => {
    removeFakePage();
    Reflect.deleteProperty(globalThis, 'location');
    jest.restoreAllMocks();
    jest.useRealTimers();
  });

  /** What a page shows after ten seconds, and how many requests it sends in the next ten minutes. */
  async function pageWith(respond: (sent: Sent) => unknown) {
    const { client, sent } = scriptedClient(respond, { token: () => null });
    const session = openSale(client, 'S1');
    session.subscribe(() => {});
    await jest.advanceTimersByTimeAsync(10_000);
    const text = saleText(session.view, 'en');
    const first = sent.length;
    await jest.advanceTimersByTimeAsync(600_000);
    session.close();
    return { text, more: sent.length - first, detail: session.view.outdated?.detail };
  }

  describe.each([
    ['it does not exist', 404, 'SALE_NOT_FOUND'],
    ['its ID is malformed', 400, 'INVALID_REQUEST'],
    ['its ID leads to no route', 404, 'NOT_FOUND'],
  ])('because %s', (_, status, code) => {
    const text = "We couldn't find this sale.";

    it('says so, and is not asked for again', async () => {
      expect(await pageWith(() => problem(status, code))).toMatchObject({ text, more: 0 });
    });

    it("has the error in the buyer's state, and no button", async () => {
      const purchase = openPurchase(scriptedClient(() => problem(status, code)).client, 'S1');
      purchase.subscribe(() => {});
      await jest.advanceTimersByTimeAsync(1_000);
      purchase.close();
      expect(purchase.state.error).toMatchObject({ code: 'SALE_NOT_FOUND', status });
      expect(describePurchase(purchase.state, 'en')).toMatchObject({ sentence: text, error: null, button: null });
      expect(describeState(buyerState(purchase.view, { nowMs: 0 }), 'en').sentence).toBe(text);
    });
  });

  it('because a proxy responds with its own 404 is asked for again', async () => {
    const { more } = await pageWith(() => new Response('no healthy route', { status: 404 }));
    expect(more).toBeGreaterThan(40);
  });

  it('because the origin is blocked names the setting, and is not asked for again', async () => {
    const page = await pageWith(({ path }) => (path === '/floodgate-sale.js' ? new Response('') : lost()));
    expect(page).toEqual({
      text: expect.stringContaining("can't be shown on this page"),
      more: 0,
      detail: expect.stringContaining("Add https://shop.example to the gateway's CORS_ORIGINS"),
    });
  });

  it.each<[string, (sent: Sent) => unknown]>([
    ['there is no network', lost],
    [
      'its requests time out behind a busy proxy',
      ({ path }) =>
        path.startsWith('/v1/sales/') ? lost() : new Response('', { status: path === '/v1/time' ? 503 : 200 }),
    ],
    [
      'only its own requests fail',
      ({ path }) => (path.startsWith('/v1/sales/') ? lost() : new Response(path === '/v1/time' ? '{}' : '')),
    ],
  ])('because %s is asked for again, with longer pauses', async (_, response) => {
    const { text, more } = await pageWith(response);
    expect([text, more > 40, more < 170]).toEqual([expect.stringContaining("couldn't reach the shop"), true, true]);
  });
});
