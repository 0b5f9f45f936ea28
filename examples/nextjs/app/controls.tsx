'use client';
import type { ScriptedGateway } from '@floodgate/client/testing';
import { useState } from 'react';
import { scripted } from './floodgate';

const controls: Record<string, (gateway: ScriptedGateway) => Promise<void>> = {
  Schedule: ({ schedule }) => schedule(),
  Open: ({ open }) => open(),
  'Add a crowd': ({ crowd }) => crowd(),
  Win: ({ win }) => win(),
  'Sell out size 42': ({ sellOut }) => sellOut('42'),
  Restock: ({ restock }) => restock(),
  'Raise the price': ({ raisePrice }) => raisePrice(),
  'Confirm the payment': ({ settlePayment }) => settlePayment(),
  'Expire the order': ({ expireOrder }) => expireOrder(),
  'Expire the login': ({ logOut }) => logOut(),
  'Go offline': ({ goOffline }) => goOffline(),
  'Go online': ({ goOnline }) => goOnline(),
  End: ({ end }) => end(),
};

/** Lets you play the merchant, the other buyers and the payment provider. */
export function Controls() {
  const [error, setError] = useState('');
  const gateway = scripted;
  if (!gateway) return null;
  const report = (change: Promise<void>): void => {
    setError('');
    change.catch(({ message }: Error) => setError(message));
  };
  return (
    <aside>
      <h2>Scripted gateway</h2>
      {Object.entries(controls).map(([label, control]) => (
        <button key={label} onClick={() => report(control(gateway))}>
          {label}
        </button>
      ))}
      <p role="alert">{error}</p>
      <a href="/states">See every state</a>
    </aside>
  );
}
