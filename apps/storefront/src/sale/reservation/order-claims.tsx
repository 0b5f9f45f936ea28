import { isWithdrawnFrom, type Client, type Order, type OrderFacts, type OrderStatus } from '@floodgate/client';
import type { JSX } from 'preact';
import { BehindLogin } from '../../login/behind-login.js';
import { PickupCard } from '../../pickup/pickup-card.js';
import { Codes } from './codes.js';

interface Standing {
  /** Paid, and not refunded in full. */
  isKept: boolean;
  /** Neither ended, nor refunded, nor withdrawn from: the buyer may still get the items. */
  isWanted: boolean;
  hasReceipt: boolean;
}

/** What an order entitles its buyer to, the same on every card that shows it. */
export function standingOf(facts: OrderFacts, status: OrderStatus): Standing {
  const isPaid = facts.state === 'PAID' || facts.state === 'FULFILLED';
  return {
    isKept: isPaid && status !== 'refunded',
    isWanted: status !== 'ended' && status !== 'refunded' && !isWithdrawnFrom(facts),
    hasReceipt: (isPaid || status === 'refunded') && !!facts.amount?.amount,
  };
}

interface Props {
  orderId: string;
  facts: OrderFacts & Pick<Order, 'needsShopLogin'>;
  status: OrderStatus;
  client: Client;
}

/** What the buyer shows to get the items: the pickup code, and the voucher codes. */
export function OrderClaims({ orderId, facts, status, client }: Props): JSX.Element | null {
  if (!standingOf(facts, status).isWanted) return null;
  const hasCodes = facts.state === 'FULFILLED' && (facts.lines?.some(({ kind }) => kind === 'voucher') ?? true);
  return (
    <>
      {status === 'to-collect' && <PickupCard orderId={orderId} />}
      {hasCodes && (
        <BehindLogin label="logInForCodes" needsShopLogin={facts.needsShopLogin}>
          {/* A refund deactivates codes, so those on the screen must be loaded again. */}
          <Codes key={facts.refund?.amount.amount} orderId={orderId} client={client} />
        </BehindLogin>
      )}
    </>
  );
}
