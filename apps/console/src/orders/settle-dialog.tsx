import { formatMoney, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { call } from '../frame/api.js';
import { useAction } from '../parts/action.js';
import { useLoaded } from '../parts/use-query.js';
import { Dialog } from '../parts/confirm.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Form, Submit, type Entered } from '../parts/form.js';
import { say } from '../parts/toast.js';
import { usePartsTexts } from '../parts/parts-texts.js';
import { useLanguage } from '../parts/values.js';
import { itemsOf, type Order } from './order.js';
import { unitsText } from './timeline-texts.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';

type Settlement = Schemas['BuyerWithdrawalSettlement'];

interface Props {
  order: Order;
  /** The number of the withdrawal. */
  number: number;
  onClose: () => void;
}

/** Shows what a withdrawal returns to the buyer, and then settles it. */
export function SettleDialog({ order, number, onClose }: Props): JSX.Element {
  const t = useBuyerWithdrawalTexts();
  const { cancel } = usePartsTexts();
  const language = useLanguage();
  const { run, isBusy, error } = useAction();
  const path = { id: order.id };
  const preview = useLoaded(`settlement ${order.id} ${number}`, () =>
    call('settleBuyerWithdrawal', { path, query: { dryRun: true }, body: { number } }),
  );
  // A value from an earlier visit may name another amount.
  const due = preview.isLoading || preview.error ? null : preview.value;
  const settle = async (form: Entered): Promise<void> => {
    const units = form.text('writeOff') ? 'missing' : undefined;
    const response = await run('settleBuyerWithdrawal', { path, body: { number, units } });
    if (!response.ok) return;
    const { amount } = response.value;
    say(amount.amount > 0 ? t.refunding(formatMoney(amount, language)) : t.settled);
    onClose();
  };
  return (
    <Dialog title={t.settleTitle} onClose={onClose}>
      <ErrorMessage error={preview.error} />
      {preview.isLoading && <p role="status">{t.calculating}</p>}
      {due && (
        <Form class="consequence settlement" onSend={(form) => isBusy || settle(form)}>
          <Consequences order={order} due={due} />
          <Submit
            action={due.amount.amount > 0 ? t.refund(formatMoney(due.amount, language)) : t.settle}
            isDangerous
            other={[cancel, onClose]}
            isBusy={isBusy}
            error={error}
          />
        </Form>
      )}
    </Dialog>
  );
}

function Consequences({ order, due }: { order: Order; due: Settlement }): JSX.Element {
  const t = useBuyerWithdrawalTexts();
  const language = useLanguage();
  const { items, amount, shipping, redeemed } = due;
  const named = itemsOf(order).filter((line) => items.some(({ itemId }) => itemId === line.itemId));
  const goods = named.filter(({ kind }) => kind === 'goods');
  return (
    <>
      <p>
        <b>{amount.amount > 0 ? t.getsBack(formatMoney(amount, language)) : t.noMoney}</b>
      </p>
      {items.length > 0 && <p dir="auto">{unitsText(order, items, language)}</p>}
      {shipping && <p>{t.withFee(formatMoney(shipping, language))}</p>}
      {redeemed !== undefined && <p class="notice warn">{t.redeemed(redeemed)}</p>}
      {named.some(({ kind, owed }) => kind === 'voucher' && owed > 0) && <p>{t.codesStop}</p>}
      {goods.some(({ out }) => out > 0) && <p class="notice warn">{t.hasLeft}</p>}
      {goods.some(({ owed }) => owed > 0) && (
        <>
          <p>{t.soldAgain}</p>
          <label class="order-option">
            <input type="checkbox" name="writeOff" /> {t.writeOff}
          </label>
        </>
      )}
    </>
  );
}
