import { formatMoney, type Money, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Fault } from '../parts/fault.js';
import { Field } from '../parts/field.js';
import { say } from '../parts/notice.js';
import { useLanguage } from '../parts/values.js';
import { itemsOf, minorUnits, notRefunded, shortId, type Order } from './order.js';
import { useOrdersTexts } from './orders.texts.js';

type Share = 'all' | 'amount' | 'items';
type Body = Pick<Schemas['OrderRefundRequest'], 'units' | 'amount' | 'items'>;

/** Two questions: how much money goes back, and what happens to the units. */
export function RefundDialog({ order, onClose }: { order: Order; onClose: () => void }): JSX.Element {
  const t = useOrdersTexts();
  const language = useLanguage();
  const { run, isBusy, fault } = useAction();
  const [share, setShare] = useState<Share>('all');
  const [problem, setProblem] = useState<string | null>(null);
  const { left } = order.money;
  const refundable = notRefunded(order);
  const hasSeveral = refundable.reduce((sum, { quantity }) => sum + quantity, 0) > 1;
  const refund = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const body = bodyOf(share, form, order, left);
    if (!body) return setProblem(share === 'items' ? t.noUnits : t.noAmount(formatMoney(left, language)));
    setProblem(null);
    const path = `/v1/admin/orders/${order.id}/refund`;
    const answer = await run<Schemas['RefundedOrder']>('POST', path, { ...body, reason: form.get('reason') });
    if (!answer.ok) return;
    say(t.refundStarted(formatMoney(answer.value.amount, language)));
    onClose();
  };
  const choice = (value: Share, text: string): JSX.Element => (
    <label class="order-option">
      <input type="radio" name="share" value={value} checked={share === value} onChange={() => setShare(value)} />{' '}
      {text}
    </label>
  );
  return (
    <Dialog title={t.refundTitle(shortId(order.id))} onClose={onClose}>
      <form class="consequence refund" onSubmit={(event) => void refund(event)}>
        <UsedVouchers order={order} />
        <fieldset>
          <legend>{t.money}</legend>
          {choice('all', t.everything(formatMoney(left, language)))}
          {choice('amount', t.aPart)}
          {share === 'amount' && (
            <Field label={`${t.amount} (${left.currency})`} fault={problem}>
              <input name="amount" inputMode="decimal" autocomplete="off" />
            </Field>
          )}
          {hasSeveral && choice('items', t.someUnits)}
          {share === 'items' &&
            refundable.map(({ itemId, title, quantity }) => (
              <Field key={itemId} label={title} hint={t.atMost(quantity)}>
                <input type="number" name={`units ${itemId}`} min={0} max={quantity} defaultValue="0" />
              </Field>
            ))}
          {share === 'items' && problem && (
            <p class="fault" role="alert">
              {problem}
            </p>
          )}
        </fieldset>
        {share === 'all' ? <UnitsQuestion order={order} /> : <p>{share === 'items' ? t.unitsHint : t.partHint}</p>}
        <Field label={t.reason} hint={t.reasonHint}>
          <input name="reason" required maxLength={500} />
        </Field>
        <Fault fault={fault} />
        <div class="row end">
          <button type="button" onClick={onClose}>
            {t.close}
          </button>
          <button class="danger filled" type="submit" aria-busy={isBusy}>
            {t.refund}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

function UsedVouchers({ order }: { order: Order }): JSX.Element | null {
  const t = useOrdersTexts();
  const used = itemsOf(order).filter(({ redeemed = 0 }) => redeemed > 0);
  if (used.length === 0) return null;
  return (
    <div class="notice used" role="note">
      {used.map(({ itemId, title, redeemed = 0, ordered }) => (
        <p key={itemId}>{t.usedHint(title, redeemed, ordered)}</p>
      ))}
    </div>
  );
}

/** Units that were shipped or handed over cannot be sold again. */
function UnitsQuestion({ order }: { order: Order }): JSX.Element {
  const t = useOrdersTexts();
  const isGone = itemsOf(order).some(({ kind, out }) => kind === 'goods' && out > 0);
  return (
    <fieldset>
      <legend>{t.units}</legend>
      <label class="order-option">
        <input type="radio" name="units" value="sell" defaultChecked={!isGone} disabled={isGone} /> {t.sellAgain}
      </label>
      <label class="order-option">
        <input type="radio" name="units" value="missing" defaultChecked={isGone} /> {t.writeOff}
      </label>
      {isGone && <small>{t.shippedHint}</small>}
    </fieldset>
  );
}

/** What the form asks for; null if a part of it is missing. */
function bodyOf(share: Share, form: FormData, order: Order, left: Money): Body | null {
  if (share === 'all') return { units: form.get('units') as 'sell' | 'missing' };
  if (share === 'amount') {
    const amount = minorUnits(form.get('amount') as string, left.currency);
    return amount && amount <= left.amount ? { amount: { amount, currency: left.currency } } : null;
  }
  const items = order.items
    .map(({ itemId }) => ({ itemId, quantity: Number(form.get(`units ${itemId}`)) }))
    .filter(({ quantity }) => quantity > 0);
  return items.length > 0 ? { items } : null;
}
