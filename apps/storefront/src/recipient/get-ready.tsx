import type { Client, Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useSecondScript } from '../scripts/scripts.js';

export interface GetReadyProps {
  sale: Sale;
  client: Client;
  account: string | null | undefined;
  /** The buyer waits for the opening, the turn or the draw. */
  isWaiting: boolean;
  /** The buyer has asked for items, or has entered. Then the form is open without a press. */
  isCommitted: boolean;
}

/** Asks a waiting buyer for the address, so that the buyer need not type it during the time to pay. */
export function GetReady({ sale, client, account, isWaiting, isCommitted }: GetReadyProps): JSX.Element | null {
  const isOffered = isWaiting && !!account && (sale.recipient ?? 'none') !== 'none';
  const second = useSecondScript();
  return isOffered && second ? (
    <second.EarlyRecipient key={account} sale={sale} client={client} account={account} isCommitted={isCommitted} />
  ) : null;
}
