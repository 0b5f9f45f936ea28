import { formatMoney, orderNumber, type Money, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Input } from '../parts/field.js';
import { Form, Submit, type Entered } from '../parts/form.js';
import { say } from '../parts/notice.js';
import { useLanguage } from '../parts/values.js';
import { itemsOf, minorUnits, notRefunded, refundable, refundableFee, type Order } from './order.js';
import { useOrdersTexts } from './orders.texts.js';

type Share = 'all' | 'amount' | 'items' | 'shipping';
type Body = Pick<Schemas['OrderRefundRequest'], 'units' | 'amount' | 'items' | 'shipping'>;

/** Two questions: how much money goes back, and what happens to the units. */
export function RefundDialog({ order, onClose }: { order: Order; onClose: () => void }): JSX.Element {
  const t = useOrdersTexts();
  const language = useLanguage();
  const { run, isBusy, fault } = useAction();
  const [share, setShare] = useState<Share>('all');
  const [incomplete, setIncomplete] = useState<Share | null>(null);
  const { left } = order.money;
  const missing = share === 'items' ? t.noUnits : t.noAmount(formatMoney(left, language));
  const problem = incomplete === share ? missing : null;
  const hasMoney = left.amount > 0;
  const fee = refundableFee(order);
  // With a fee, the price of the only unit is less than everything.
  const hasParts = notRefunded(order).reduce((sum, { quantity }) => sum + quantity, fee ? 1 : 0) > 1;
  const refund = async (form: Entered): Promise<void> => {
    const body = bodyOf(share, form, order, left);
    if (!body) return setIncomplete(share);
    setIncomplete(null);
    const reason = form.text('reason');
    const answer = await run('refundOrder', { path: { id: order.id }, body: { ...body, reason } });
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
    <Dialog title={t.refundTitle(orderNumber(order.id))} onClose={onClose}>
      <Form class="consequence refund" onSend={refund}>
        <UsedVouchers order={order} />
        <fieldset>
          <legend>{t.money}</legend>
          {choice('all', t.everything(formatMoney(left, language)))}
          {hasMoney && choice('amount', t.aPart)}
          {share === 'amount' && (
            <Input
              label={`${t.amount} (${left.currency})`}
              fault={problem}
              name="amount"
              inputMode="decimal"
              autocomplete="off"
            />
          )}
          {hasMoney && hasParts && refundable(order).length > 0 && choice('items', t.someUnits)}
          {share === 'items' && <SomeUnits order={order} problem={problem} />}
          {fee && fee.amount <= left.amount && choice('shipping', t.onlyFee(formatMoney(fee, language)))}
        </fieldset>
        {share === 'all' ? <UnitsQuestion order={order} /> : <p>{share === 'items' ? t.unitsHint : t.partHint}</p>}
        <Input label={t.reason} hint={t.reasonHint} name="reason" required maxLength={500} />
        <Submit action={t.refund} isDangerous other={[t.close, onClose]} {...{ isBusy, fault }} />
      </Form>
    </Dialog>
  );
}

function SomeUnits({ order, problem }: { order: Order; problem: string | null }): JSX.Element {
  const t = useOrdersTexts();
  const language = useLanguage();
  const fee = refundableFee(order);
  return (
    <>
      {refundable(order).map(({ itemId, title, quantity }) => (
        <Input
          key={itemId}
          label={title}
          hint={t.atMost(quantity)}
          type="number"
          name={`units ${itemId}`}
          min={0}
          max={quantity}
          defaultValue="0"
        />
      ))}
      {fee && (
        <label class="order-option">
          <input type="checkbox" name="shipping" /> {t.withFee(formatMoney(fee, language))}
        </label>
      )}
      {problem && (
        <p class="fault" role="alert">
          {problem}
        </p>
      )}
    </>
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
function bodyOf(share: Share, { text }: Entered, order: Order, left: Money): Body | null {
  if (share === 'all') return { units: text('units') === 'sell' ? 'sell' : 'missing' };
  if (share === 'shipping') return { shipping: true };
  if (share === 'amount') {
    const amount = minorUnits(text('amount'), left.currency);
    return amount && amount <= left.amount ? { amount: { amount, currency: left.currency } } : null;
  }
  const items = order.items
    .map(({ itemId }) => ({ itemId, quantity: Number(text(`units ${itemId}`)) }))
    .filter(({ quantity }) => quantity > 0);
  return items.length > 0 ? { items, ...(text('shipping') ? { shipping: true } : {}) } : null;
}
