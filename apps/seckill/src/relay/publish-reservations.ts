import { accountOfHolder, isStockAccount, laneOfAccount, type Reservation, type TakeBack } from '@floodgate/contracts';
import { PublishError, type Publisher } from '@floodgate/platform';

/**
 * Publishes up to 256 reservations of one lane: those of buyers as `place-order`, those of an operator or for another lane as
 * `book-take-back`. Resolves when the broker has confirmed the messages, or the order service has committed them.
 * @throws PublishError
 */
export async function publishReservations(
  publisher: Publisher,
  { saleId, lane }: { saleId: string; lane: number },
  epoch: number,
  taken: readonly Reservation[],
  options: { timeoutMs?: number } = {},
): Promise<void> {
  const reservations = taken.filter(({ accountId }) => !isStockAccount(accountId)).map(ofAccount);
  const [first, ...others] = reservations;
  // The id of a message with one reservation is the reservation id. So if it is published again, it has the same id,
  // and there is at most one dead letter.
  if (first)
    await publisher.publish(
      'place-order',
      { saleId, lane, epoch, reservations },
      others.length > 0 ? options : { ...options, messageId: first.rid },
    );
  if (reservations.length === taken.length) return;
  const takeBacks = taken.filter(({ accountId }) => isStockAccount(accountId)).map(takeBackOf);
  await publisher.publish('book-take-back', { saleId, lane, epoch, takeBacks }, options);
}

/**
 * As {@link publishReservations}, for jobs that send many messages. By HTTP, a reservation that the order service cannot process fails
 * every time, and must not stop the others.
 * @returns false if the message was refused
 */
export async function publishUnlessRefused(...message: Parameters<typeof publishReservations>): Promise<boolean> {
  try {
    await publishReservations(...message);
    return true;
  } catch (error) {
    if (error instanceof PublishError && error.code === 'NACKED' && message[0].fallback.transport === 'http')
      return false;
    throw error;
  }
}

/** Replaces the form in which Redis stores an account by the account id itself. */
export function ofAccount<R extends Reservation>(reservation: R): R {
  const accountId = accountOfHolder(reservation.accountId);
  return accountId === reservation.accountId ? reservation : { ...reservation, accountId };
}

function takeBackOf({ rid, accountId, items: [item], number, reservedAtMs }: Reservation): TakeBack {
  if (!item) throw new Error(`${rid} takes nothing back`);
  const toLane = laneOfAccount(accountId);
  const { itemId, quantity } = item;
  return { rid, itemId, quantity, number, reservedAtMs, ...(toLane === undefined ? {} : { toLane }) };
}
