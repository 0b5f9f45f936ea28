'use client';
import {
  describePurchase,
  formatMoney,
  formInput,
  variantName,
  type PurchaseSession,
  type Sale,
} from '@floodgate/client';
import { useSale } from '@floodgate/client/react';
import type { SubmitEvent } from 'react';
import { client, logIn, saleId } from './floodgate';

const onChoose = (): void => document.querySelector<HTMLElement>('[name=item]')?.focus();

export function Drop({ initialSale }: { initialSale: Sale | null }) {
  return <DropForm {...useSale(client, saleId, { initialSale, onLogin: logIn, onChoose })} />;
}

type Props = Pick<PurchaseSession, 'state' | 'choose' | 'act' | 'cancelPurchase'>;

export function DropForm({ state, choose, act, cancelPurchase }: Props) {
  const { sentence, details, fields, error, button, cancelButton } = describePurchase(state, 'en');
  if (state.error?.code === 'SALE_NOT_FOUND') return <p role="status">Sale not found. Check the link.</p>;

  function submit(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    void act(formInput(new FormData(event.currentTarget)));
  }

  return (
    <form onSubmit={submit}>
      <h1>{state.sale?.title}</h1>
      {state.sale?.items.map((item) => (
        <label key={item.id}>
          <input
            type="radio"
            name="item"
            checked={state.items[0]?.itemId === item.id}
            onChange={() => choose(item.id)}
          />
          {variantName(item)} · {item.soldOut ? 'Sold out' : formatMoney(item.price, 'en')}
        </label>
      ))}
      <p role="status">
        <strong>{sentence}</strong> {details}
      </p>
      {fields.map(({ name, label, autoComplete, error: problem }) => (
        <label key={name}>
          {label} <input type="text" name={name} autoComplete={autoComplete} aria-invalid={!!problem} />
        </label>
      ))}
      <p role="alert">{error}</p>
      {button && <button disabled={state.isBusy}>{button}</button>}
      {cancelButton && <input type="button" value={cancelButton} onClick={cancelPurchase} />}
    </form>
  );
}
