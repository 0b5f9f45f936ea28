import type { Client } from '@floodgate/client';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { whileVisible } from '../look/while-visible.js';
import { PaymentFollower, type Page, type PageRequest, type Shown } from './payment-follower.js';
import { payInWechat } from './wechat-bridge.js';

const lookEveryMs = 2_000;
/** Late money can still pay an order that has ended. That is rare, so the page looks less often then. */
const lookAfterEndMs = 15_000;
/** The buyer can read that the payment arrived before the shop's page follows. */
const returnAfterMs = 1_500;

const device = /MicroMessenger/i.test(navigator.userAgent)
  ? 'wechat'
  : /Mobile|Android/i.test(navigator.userAgent)
    ? 'phone'
    : 'computer';

/** What the page tells the buyer beside the ways to pay. `outside`: Alipay does not open inside WeChat. */
type Hint = 'outside' | 'unfinished' | null;

export interface Payment extends Shown {
  hint: Hint;
  choose: (provider: string) => void;
  /** Where the buyer goes after the payment. */
  home: string;
}

/**
 * Follows a payment until its order is paid, and then leaves the page.
 * @param first the payment in the page's address. Another provider means another payment.
 * @param code what WeChat added to the address when it sent the buyer back
 */
export function usePayment(client: Client, first: string, code: string | null): Payment {
  const [shown, setShown] = useState<Shown>({ page: null, refusal: null, busy: null });
  const [hint, setHint] = useState<Hint>(null);
  const follower = useMemo(() => {
    const send = (id: string, request: PageRequest) =>
      client.request<Page>(`/v1/payments/${encodeURIComponent(id)}/page`, {
        method: 'POST',
        body: { device, ...request },
      });
    return new PaymentFollower(first, send, setShown);
  }, [client, first]);
  const { page, refusal } = shown;

  const choose = async (provider: string, withCode?: string): Promise<void> => {
    const isOutside = device === 'wechat' && provider === 'alipay';
    setHint(isOutside ? 'outside' : null);
    if (isOutside) return;
    const way = await follower.choose(provider, withCode);
    // A reload then finds the new payment at once, and does not send WeChat's code again.
    history.replaceState(null, '', `?pay=${follower.shown.page?.paymentId ?? first}`);
    if (way?.kind === 'address' && way.url) location.assign(way.url);
    if (way?.kind === 'wechat') payInWechat(way.parameters ?? {}, (isPaid) => setHint(isPaid ? null : 'unfinished'));
  };

  useLooks(follower, refusal?.code === 'NOT_FOUND' ? null : page?.order === 'ended' ? lookAfterEndMs : lookEveryMs);

  const unusedCode = useRef(code);
  const isOpen = page?.state === 'open';
  useEffect(() => {
    if (isOpen && page.paymentId === first && unusedCode.current) void choose('wechat-pay', unusedCode.current);
    if (page) unusedCode.current = null;
  }, [page]);

  const home = page?.returnUrl ?? './#/orders';
  useEffect(() => {
    if (page?.state !== 'paid') return;
    const timer = setTimeout(() => location.replace(home), returnAfterMs);
    return () => clearTimeout(timer);
  }, [page?.state]);

  return { ...shown, hint: isOpen ? hint : null, choose: (provider) => void choose(provider), home };
}

/** Looks at the start, regularly, and when the buyer comes back from a wallet's app. @param everyMs null: stops looking */
function useLooks(follower: PaymentFollower, everyMs: number | null): void {
  useEffect(() => void follower.look(), [follower]);
  useEffect(
    () => (everyMs === null ? undefined : whileVisible(() => void follower.look(), everyMs)),
    [follower, everyMs],
  );
}
