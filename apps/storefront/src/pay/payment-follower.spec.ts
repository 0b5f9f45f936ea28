import { describe, expect, it, jest } from '@jest/globals';
import type { Refusal, Result } from '@floodgate/client';
import { PaymentFollower, type Page, type PageRequest } from './payment-follower.js';

const code = { kind: 'code', text: 'weixin://wxpay/bizpayurl?pr=1' } as const;
const lost: Refusal = { ok: false, code: 'NO_ANSWER', detail: 'no answer', status: 0 };

const pageOf = (paymentId: string, changes: Partial<Page> = {}): Page => ({
  paymentId,
  provider: paymentId,
  providers: ['alipay', 'wechat-pay'],
  amount: { amount: 4_900, currency: 'CNY' },
  expiresAt: '2026-11-27T10:15:00.000Z',
  state: 'open',
  returnUrl: null,
  way: null,
  ...changes,
});
const [open, over, paid] = (['open', 'over', 'paid'] as const).map((state) => pageOf('alipay', { state })) as [
  Page,
  Page,
  Page,
];
const withCode = pageOf('wechat-pay', { way: code });

/** A page that shows an open payment at Alipay. The test answers each further request, in any order. */
async function opened() {
  const requests: { paymentId: string; answer: (response: Result<Page>) => void }[] = [];
  const states = new Set<string | undefined>();
  const follower = new PaymentFollower(
    'alipay',
    (paymentId) => new Promise((response) => requests.push({ paymentId, answer: response })),
    ({ page }) => states.add(page?.state),
  );
  /** Answers the request at this place among those that still wait. Returns the payment that it was about. */
  const respond = async (at: number, page: Page | Refusal): Promise<string> => {
    const [request] = requests.splice(at, 1);
    request!.answer('ok' in page ? page : { ok: true, value: page });
    await new Promise(setImmediate);
    return request!.paymentId;
  };
  void follower.look();
  await respond(0, open);
  return { follower, answer: respond, requests, states };
}

describe('the payment page', () => {
  it("renews WeChat's QR code before its two hours are over, and once", async () => {
    const sent: PageRequest[] = [];
    const send = async (_id: string, request: PageRequest): Promise<Result<Page>> => {
      const way = request.provider ? { ...code, text: `code ${sent.length}` } : null;
      sent.push(request);
      return { ok: true, value: { ...withCode, way } };
    };
    const follower = new PaymentFollower('wechat-pay', send, () => {});
    const now = jest.spyOn(Date, 'now').mockReturnValue(0);
    await follower.choose('wechat-pay');
    const shown: unknown[] = [];
    for (const minutes of [60, 119, 120]) {
      now.mockReturnValue(minutes * 60_000);
      await follower.look();
      shown.push(follower.shown.page?.way?.text);
    }
    now.mockRestore();
    expect(shown).toEqual(['code 0', 'code 2', 'code 2']);
  });

  it.each([
    ['open', open],
    ['over', over],
    ['replaced', { ...over, replacedBy: 'wechat-pay' }],
    ['lost', lost],
  ])('keeps the QR code, whenever the response about the earlier payment arrives: %s', async (_, late) => {
    for (const isLookFirst of [true, false]) {
      const { follower, answer, states } = await opened();
      void follower.look();
      void follower.choose('wechat-pay');
      await (isLookFirst ? answer(0, late) : answer(1, withCode));
      await answer(0, isLookFirst ? withCode : late);
      expect([follower.shown, [...states]]).toEqual([{ page: withCode, refusal: null, busy: null }, ['open']]);
      void follower.look();
      expect(await answer(0, pageOf('wechat-pay'))).toBe('wechat-pay');
      expect(follower.shown.page).toEqual(withCode);
    }
  });

  it.each([true, false])(
    'says that the order is paid, whichever answer comes last (the choice: %p)',
    async (isChoiceLast) => {
      const { follower, answer } = await opened();
      void follower.look();
      const way = follower.choose('wechat-pay');
      await (isChoiceLast ? answer(0, paid) : answer(1, withCode));
      await answer(0, isChoiceLast ? withCode : paid);
      expect(follower.shown).toEqual({ page: paid, refusal: null, busy: null });
      expect(await way).toEqual(isChoiceLast ? null : code);
    },
  );

  it('does not look while it waits for the response to a choice', async () => {
    const { follower, requests } = await opened();
    void follower.choose('wechat-pay');
    void follower.look();
    expect(requests).toHaveLength(1);
  });

  it('follows a payment that another device has started, and drops the QR code of the closed one', async () => {
    const { follower, answer, states } = await opened();
    void follower.choose('wechat-pay');
    await answer(0, withCode);
    void follower.look();
    await answer(0, pageOf('wechat-pay', { state: 'over', replacedBy: 'other' }));
    expect(await answer(0, pageOf('other'))).toBe('other');
    expect([follower.shown.page, [...states]]).toEqual([pageOf('other'), ['open']]);
  });

  it('shows why a choice has failed for as long as the payment is open, and notices money that arrives after its end', async () => {
    const { follower, answer } = await opened();
    void follower.choose('wechat-pay');
    await answer(0, lost);
    for (const [page, refusal] of [
      [open, lost],
      [over, null],
      [paid, null],
    ] as const) {
      void follower.look();
      await answer(0, page);
      expect(follower.shown).toEqual({ page, refusal, busy: null });
    }
  });

  it("enables the buttons again when the buyer returns from the provider's page", async () => {
    const { follower, answer } = await opened();
    void follower.choose('alipay');
    await answer(0, { ...open, way: { kind: 'address', url: 'https://alipay.example/pay' } });
    expect(follower.shown.busy).toBe('alipay');
    void follower.look();
    await answer(0, open);
    expect(follower.shown.busy).toBeNull();
  });
});

it("waits for the buyer's turn at a busy provider, and then repeats the choice for the new payment", async () => {
  const way = { kind: 'address', url: 'https://stripe.example' } as const;
  const send = jest
    .fn<(paymentId: string, request: PageRequest) => Promise<Result<Page>>>()
    .mockResolvedValueOnce({
      ok: false,
      code: 'UNAVAILABLE',
      status: 503,
      detail: '',
      reason: 'too-many-payments',
      retryAfterMs: 5,
    })
    .mockResolvedValueOnce({ ok: true, value: { ...over, replacedBy: 'stripe' } })
    .mockResolvedValueOnce({ ok: true, value: pageOf('stripe', { way }) });
  const shown: unknown[] = [];
  const follower = new PaymentFollower('alipay', send, ({ refusal, waitMs }) => shown.push(refusal ?? waitMs));
  expect(await follower.choose('stripe')).toEqual(way);
  expect(send).toHaveBeenLastCalledWith('stripe', { provider: 'stripe' });
  expect(shown).toEqual([undefined, 5, 0, undefined]);
});
