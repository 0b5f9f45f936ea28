import type { BuyerWithdrawal, Client, Order, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import { titleIn, BuyerWithdrawalForm } from './buyer-withdrawal-form.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';
import css from './withdrawal.css?inline';

addStyles(css);

type Known = Schemas['BuyerWithdrawals'];
const countIn = (known: Known | null): number => known?.buyerWithdrawals?.length ?? 0;

interface Props {
  order: Order;
  client: Client;
  /** Loads the order again. */
  onChanged: () => void;
}

/** The buyer's withdrawals from an order, and the button for a new one. */
export function BuyerWithdrawals({ order, client, onChanged }: Props): JSX.Element {
  const t = useBuyerWithdrawalTexts();
  const root = useRef<HTMLDivElement>(null);
  const [step, setStep] = useState<'first' | 'form' | 'kept' | 'sent'>('first');
  const [submitted, setSubmitted] = useState<Known | null>(null);
  // The page loads its orders again only from time to time.
  const known = submitted && countIn(submitted) > countIn(order) ? submitted : order;
  const { buyerWithdrawals = [], withdrawable = [] } = known;
  useLayoutEffect(() => {
    const next = { first: null, form: 'form h3', kept: 'button', sent: '.notice:last-of-type' }[step];
    if (next) root.current?.querySelector<HTMLElement>(next)?.focus();
  }, [step]);
  const onSent = (response: Known): void => {
    setSubmitted(response);
    setStep('sent');
    onChanged();
  };
  return (
    <div ref={root} class="buyer-withdrawal">
      {buyerWithdrawals.map((one) => (
        <Received key={one.number} withdrawal={one} order={order} />
      ))}
      {withdrawable.length > 0 &&
        (step === 'form' ? (
          <BuyerWithdrawalForm
            order={order}
            client={client}
            withdrawable={withdrawable}
            onSent={onSent}
            onKeep={() => setStep('kept')}
          />
        ) : (
          <button onClick={() => setStep('form')}>{t.withdraw}</button>
        ))}
    </div>
  );
}

function Received({ withdrawal, order }: { withdrawal: BuyerWithdrawal; order: Order }): JSX.Element {
  const t = useBuyerWithdrawalTexts();
  const { language } = useWords();
  const { items, reason, state, declaredAt, refundIds } = withdrawal;
  const isFree = items.every(({ itemId }) => order.items.find((item) => item.itemId === itemId)?.price.amount === 0);
  const locale = navigator.languages.find((one) => one.startsWith(language)) ?? language;
  return (
    <div class="notice" tabIndex={-1}>
      <h3>{t.received}</h3>
      <time class="when" dateTime={declaredAt}>
        {new Date(declaredAt).toLocaleString(locale, { dateStyle: 'long', timeStyle: 'short' })}
      </time>
      {items.map(({ itemId, quantity }) => (
        <p key={itemId} dir="auto">
          {quantity} × {titleIn(order, itemId)}
        </p>
      ))}
      {reason !== null && <p dir="auto">{t.yourReason(reason)}</p>}
      <small>{state === 'refunded' && isFree && !refundIds && !order.refund ? t.settledFree : t.states[state]}</small>
    </div>
  );
}
