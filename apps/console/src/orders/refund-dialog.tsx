import { formatMoney, orderNumber, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Input } from '../parts/field.js';
import { Form, Submit, type Entered } from '../parts/form.js';
import { say } from '../parts/toast.js';
import { useLanguage } from '../parts/values.js';
import { itemsOf, notRefunded, refundableFee, type Order } from './order.js';
import { useOrdersTexts } from './orders-texts.js';
import { RefundEffects } from './refund-effects.js';
import { goneUnits, includesFee, paidFee, planOf, type RefundChoice } from './refund-plan.js';

interface ChoiceProps {
  order: Order;
  choice: RefundChoice;
  onChange: (change: Partial<RefundChoice>) => void;
}

const firstChoice: RefundChoice = { share: 'all', amount: '', quantities: {}, withFee: null, writesOff: false };

/** Two questions: how much money goes back, and what happens to the units. */
export function RefundDialog({ order, onClose }: { order: Order; onClose: () => void }): JSX.Element {
  const t = useOrdersTexts();
  const language = useLanguage();
  const { run, isBusy, error } = useAction();
  const [choice, setChoice] = useState(firstChoice);
  const [incomplete, setIncomplete] = useState<RefundChoice['share'] | null>(null);
  // Several inputs can change before the next render, so each change starts from the newest choice.
  const onChange = (change: Partial<RefundChoice>): void =>
    setChoice((before) => ({ ...before, ...change, quantities: { ...before.quantities, ...change.quantities } }));
  const props = { order, choice, onChange };
  const { share } = choice;
  const plan = planOf(order, choice);
  const action = plan ? t.refundOf(formatMoney(plan.amount, language)) : t.refund;
  const missing = share === 'items' ? t.noUnits : t.noAmount(formatMoney(order.money.left, language));
  const refund = async (form: Entered): Promise<void> => {
    if (!plan) return setIncomplete(share);
    const body = { ...plan.body, reason: form.text('reason') };
    const response = await run('refundOrder', { path: { id: order.id }, body });
    if (!response.ok) return;
    const { amount, freed, writtenOff } = response.value;
    const money = amount.amount > 0 ? t.refundStarted(formatMoney(amount, language)) : t.nothingToRefund;
    const units = [freed?.length && t.restocked(total(freed)), writtenOff?.length && t.writtenOff(total(writtenOff))];
    say([money, ...units].filter(Boolean).join(' '));
    onClose();
  };
  return (
    <Dialog title={t.refundTitle(orderNumber(order.id))} onClose={onClose}>
      <Form class="consequence refund" onSend={refund}>
        <UsedVouchers order={order} />
        <MoneyQuestion {...props} problem={!plan && incomplete === share ? missing : null} />
        {share === 'all' || share === 'items' ? <UnitsQuestion {...props} /> : <p>{t.partHint}</p>}
        <Input label={t.reason} hint={t.reasonHint} name="reason" required maxLength={500} />
        <Submit action={action} isDangerous other={[t.close, onClose]} isBusy={isBusy} error={error} />
      </Form>
    </Dialog>
  );
}

const total = (units: readonly Schemas['RefundedUnits'][]): number =>
  units.reduce((sum, { quantity }) => sum + quantity, 0);

function MoneyQuestion({ problem, ...props }: ChoiceProps & { problem: string | null }): JSX.Element {
  const t = useOrdersTexts();
  const language = useLanguage();
  const { order, choice, onChange } = props;
  const { left } = order.money;
  const fee = refundableFee(order) && paidFee(order);
  // With a fee, the price of the only unit is less than everything.
  const hasParts = total(notRefunded(order)) > (fee ? 0 : 1);
  const option = (share: RefundChoice['share'], text: string): JSX.Element => (
    <label class="order-option">
      <input
        type="radio"
        name="share"
        value={share}
        checked={choice.share === share}
        onChange={() => onChange({ share })}
      />{' '}
      {text}
    </label>
  );
  return (
    <fieldset>
      <legend>{t.money}</legend>
      {option('all', t.everything(formatMoney(left, language)))}
      {left.amount > 0 && option('amount', t.aPart)}
      {choice.share === 'amount' && (
        <Input
          label={`${t.amount} (${left.currency})`}
          error={problem}
          name="amount"
          inputMode="decimal"
          autocomplete="off"
          value={choice.amount}
          onText={(amount) => onChange({ amount })}
        />
      )}
      {hasParts && option('items', t.someUnits)}
      {choice.share === 'items' && <SomeUnits {...props} problem={problem} />}
      {fee && fee.amount <= left.amount && option('shipping', t.onlyFee(formatMoney(fee, language)))}
    </fieldset>
  );
}

function SomeUnits({ order, choice, onChange, problem }: ChoiceProps & { problem: string | null }): JSX.Element {
  const t = useOrdersTexts();
  const language = useLanguage();
  return (
    <>
      {notRefunded(order).map(({ itemId, title, quantity }) => (
        <Input
          key={itemId}
          label={title}
          hint={t.atMost(quantity)}
          type="number"
          name={`units ${itemId}`}
          min={0}
          max={quantity}
          defaultValue={`${choice.quantities[itemId] ?? 0}`}
          onText={(text) => onChange({ quantities: { [itemId]: Number(text) } })}
        />
      ))}
      {refundableFee(order) && (
        <label class="order-option">
          <input
            type="checkbox"
            name="shipping"
            checked={includesFee(order, choice)}
            onChange={(event) => onChange({ withFee: event.currentTarget.checked })}
          />{' '}
          {t.withFee(formatMoney(paidFee(order), language))}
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

/** Units that were shipped, handed over or redeemed cannot be sold again. */
function UnitsQuestion({ order, choice, onChange }: ChoiceProps): JSX.Element {
  const t = useOrdersTexts();
  const gone = goneUnits(order, choice);
  const writesOff = choice.writesOff || gone === 'all';
  return (
    <fieldset>
      <legend>{t.units}</legend>
      <RefundEffects order={order} choice={choice} />
      <label class="order-option">
        <input
          type="radio"
          name="units"
          value="sell"
          checked={!writesOff}
          disabled={gone === 'all'}
          onChange={() => onChange({ writesOff: false })}
        />{' '}
        {t.sellAgain}
      </label>
      <label class="order-option">
        <input
          type="radio"
          name="units"
          value="missing"
          checked={writesOff}
          onChange={() => onChange({ writesOff: true })}
        />{' '}
        {t.writeOff}
      </label>
      {gone !== 'none' && <small>{gone === 'all' ? t.shippedHint : t.someShippedHint}</small>}
    </fieldset>
  );
}
