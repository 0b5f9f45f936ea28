import { formatMoney, orderNumber } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { addressOf } from '../frame/place.js';
import { useHoldTexts } from '../orders/hold-texts.js';
import { mustStay, toPack, type Order } from '../orders/order.js';
import { timeText, useLanguage } from '../parts/values.js';
import { useCounterTexts } from './counter-texts.js';
import { verdictOf, type Found } from './find.js';
import type { Counter } from './use-counter.js';

interface Props<Kind = Found['is']> extends Omit<Counter, 'found' | 'error'> {
  found: Extract<Found, { is: Kind }>;
  /** What was scanned or typed. */
  text: string;
  onUse: () => void;
  onChoose: (orderId: string) => void;
}

/** What a code is, whether it is valid, and the one button that uses it. */
export function FoundCard({ found, ...props }: Props): JSX.Element {
  const t = useCounterTexts();
  if (found.is === 'voucher') return <VoucherCard found={found} {...props} />;
  if (found.is === 'order') return <OrderCard found={found} {...props} />;
  if (found.is === 'several')
    return (
      <Card tone="warn" title={t.several} text={t.severalHint}>
        {found.orders.map(({ id, recipient, sale }) => (
          <button key={id} dir="auto" onClick={() => props.onChoose(id)}>
            {[recipient?.name, sale.title].filter(Boolean).join(' · ')}
          </button>
        ))}
      </Card>
    );
  return (
    <Card
      tone="bad"
      title={found.is === 'old' ? t.invalid : t.unknown}
      text={found.is === 'old' ? t.oldHint : t.unknownHint}
    >
      <code>{props.text.slice(0, 250)}</code>
    </Card>
  );
}

/** `ready`: it can be used. `done`: this counter has just used it. */
type Tone = 'ready' | 'done' | 'warn' | 'bad';
const signs: Record<Tone, string> = { ready: '→', done: '✓', warn: '!', bad: '✕' };

interface Headline {
  tone: Tone;
  title: string;
  text: string;
}

function Card({ tone, title, text, children }: Headline & { children: ComponentChildren }): JSX.Element {
  return (
    <section class={`found is-${tone}`}>
      <header>
        <span aria-hidden="true">{signs[tone]}</span>
        <h2>{title}</h2>
        <p>{text}</p>
      </header>
      <div>{children}</div>
    </section>
  );
}

function VoucherCard({ found: { code, voucher }, isDone, isUnsure, isBusy, onUse }: Props<'voucher'>): JSX.Element {
  const t = useCounterTexts();
  const language = useLanguage();
  const { redeemedAt, title, orderId } = voucher;
  const holds = useHoldTexts();
  const unused = voucher.hold ? 'held' : voucher.withdrawn ? 'withdrawn' : voucher.state;
  const state = voucher.state === 'redeemed' ? 'redeemed' : unused;
  const headlines = {
    done: { tone: 'done', title: t.redeemed, text: t.redeemedHint },
    unsure: { tone: 'warn', title: t.unsure, text: t.unsureHint },
    valid: { tone: 'ready', title: t.valid, text: t.validHint },
    redeemed: {
      tone: 'bad',
      title: t.used,
      text: redeemedAt ? t.usedAt(timeText(redeemedAt, language, { withSeconds: true })) : '',
    },
    invalid: { tone: 'bad', title: t.invalid, text: t.invalidHint },
    held: { tone: 'bad', title: holds.dispute.name, text: t.heldHint },
    withdrawn: { tone: 'warn', title: t.withdrawn, text: t.withdrawnHint },
  } satisfies Record<string, Headline>;
  return (
    <Card {...headlines[isDone ? 'done' : isUnsure ? 'unsure' : state]}>
      <p class="what" dir="auto">
        {title}
      </p>
      <code>{code}</code>
      {(isUnsure || (state === 'valid' && !isDone)) && (
        <button class="primary use" aria-busy={isBusy} onClick={onUse}>
          {isUnsure ? t.again : t.redeem}
        </button>
      )}
      {state === 'withdrawn' && !isDone && !isUnsure && (
        <button class="use" aria-busy={isBusy} onClick={onUse}>
          {t.redeemAnyway}
        </button>
      )}
      <a href={addressOf('orders', [orderId])}>{t.order(orderNumber(orderId))}</a>
    </Card>
  );
}

function OrderCard({ found: { order }, isDone, isUnsure, isBusy, onUse }: Props<'order'>): JSX.Element {
  const t = useCounterTexts();
  const language = useLanguage();
  const holds = useHoldTexts();
  const verdict = verdictOf(order);
  const amount = formatMoney(order.amount, language);
  const at = order.handedOverAt ? timeText(order.handedOverAt, language, { withSeconds: true }) : '';
  const headlines = {
    done: { tone: 'done', title: t.handedOver, text: verdict === 'toPay' ? t.paidNow(amount) : t.handedOverHint },
    unsure: { tone: 'warn', title: t.unsure, text: t.unsureHint },
    toPay: { tone: 'warn', title: t.toPay(amount), text: t.toPayHint },
    paid: { tone: 'ready', title: t.paid, text: t.paidHint },
    shipped: { tone: 'warn', title: t.shipped, text: t.shippedHint },
    collected: { tone: 'bad', title: t.collected, text: t.collectedAt(at) },
    unpaid: { tone: 'bad', title: t.unpaid, text: t.unpaidHint },
    cancelled: { tone: 'bad', title: t.cancelled, text: t.keepGoods },
    refunded: { tone: 'bad', title: t.refunded, text: t.keepGoods },
    vouchers: { tone: 'warn', title: t.nothing, text: t.vouchersHint },
    nothing: { tone: 'bad', title: t.nothing, text: t.nothingHint },
  } satisfies Record<string, Headline>;
  const actions: Partial<Record<keyof typeof headlines, string>> = {
    unsure: t.again,
    toPay: t.takeAndHandOver(amount),
    paid: t.handOver,
    shipped: t.handOver,
  };
  const state = isDone ? 'done' : isUnsure ? 'unsure' : verdict;
  const isHeld = state !== 'unsure' && state in actions && mustStay(order);
  const { name, warning } = order.hold ? holds[order.hold] : { name: t.withdrawn, warning: t.withdrew };
  const headline: Headline = isHeld ? { tone: 'bad', title: name, text: warning } : headlines[state];
  return (
    <Card {...headline}>
      <Goods order={order} />
      {order.recipient && <p dir="auto">{order.recipient.name}</p>}
      {actions[state] && (
        <button class={isHeld ? 'use' : 'primary use'} aria-busy={isBusy} onClick={onUse}>
          {isHeld ? t.alreadyHandedOver : actions[state]}
        </button>
      )}
      <a href={addressOf('orders', [order.id])}>{t.order(orderNumber(order.id))}</a>
    </Card>
  );
}

/** What goes into the bag, without refunded units. If nothing does: what was ordered. */
function Goods({ order }: { order: Order }): JSX.Element {
  const owed = toPack(order);
  return (
    <ul class="what">
      {(owed.length > 0 ? owed : order.items).map(({ itemId, quantity, title, skuId }) => (
        <li key={itemId}>
          <b>{quantity} ×</b>
          <span dir="auto">
            {title} <small>{skuId}</small>
          </span>
        </li>
      ))}
    </ul>
  );
}
