'use client';
import { describePurchase, formatMoney, variantName, type PurchaseSession, type Sale } from '@floodgate/client';
import { useSale } from '@floodgate/client/react';
import type { SubmitEvent } from 'react';
import { client, logIn, saleId } from './floodgate';

const contact = { name: 'Name', mail: 'Email', phone: 'Phone' };
const address = { street: 'Street', city: 'City', region: 'State', postalCode: 'Postal code', country: 'Country code' };

const onChoose = (): void => document.querySelector<HTMLElement>('[name=item]')?.focus();

export function Drop({ initialSale }: { initialSale: Sale | null }) {
  return <DropForm {...useSale(client, saleId, { initialSale, onLogin: logIn, onChoose })} />;
}

type Props = Pick<PurchaseSession, 'state' | 'choose' | 'act' | 'cancelPurchase'>;

export function DropForm({ state, choose, act, cancelPurchase }: Props) {
  const { sentence, details, error, button, cancelButton } = describePurchase(state, 'en');
  const fields = {
    ...(state.action === 'enter-code' && { code: 'Invitation code' }),
    ...(state.action === 'enter-address' && { ...contact, ...(state.sale?.recipient === 'address' && address) }),
  };

  function submit(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    const filled = [...new FormData(event.currentTarget)].filter(([key, value]) => key in fields && value);
    const { code = '', name = '', street, ...rest } = Object.fromEntries(filled) as Record<string, string>;
    void act({ code, recipient: { name, ...rest, lines: street ? [street] : undefined } });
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
      {Object.entries(fields).map(([name, label]) => (
        <label key={name}>
          {label} <input type="text" name={name} />
        </label>
      ))}
      <p role="alert">{error}</p>
      {button && <button disabled={state.isBusy}>{button}</button>}
      {cancelButton && <input type="button" value={cancelButton} onClick={cancelPurchase} />}
    </form>
  );
}
