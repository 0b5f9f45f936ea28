import { isRaffle, type View } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { servedUntilMs, type QueueSale } from '../../queue/state/queue-sales.js';
import type { Figures } from './read-figures.js';

/** Fewer lapses say nothing about the rest of the queue. */
const expiredMin = 3;
/** The accepted chance that a unit is still unsold when the waitlist ends. */
const unsoldRisk = 0.01;
/** Anything shorter leaves no time to notice the email. */
const shortestSeconds = 900;
const roundWindowsSeconds = [21_600, 14_400, 7_200, 3_600, 1_800, shortestSeconds];

export interface LapseFacts {
  expired: number;
  paid: number;
  unsoldUnits: number;
  waiting: number;
  /** From when the units come back from their current winners, until the waitlist ends. */
  secondsLeft: number;
  windowSeconds: number;
  checkoutSeconds: number;
  wasShortened: boolean;
}

/** Tells whether most wins of a sale that is still selling expire unpaid while others wait, and what window would help. */
export async function readLapsingWins(
  tx: Transaction,
  sale: QueueSale,
  { total, items }: Figures,
): Promise<View.Schema<'LapsingWins'> | null> {
  const { copy } = sale;
  if (!copy || copy.collectByMs !== null || !(isRaffle(copy) || copy.winnersWindowSeconds)) return null;
  const wanted = items.filter(({ waiting }) => waiting > 0);
  const unsoldUnits = wanted.reduce((sum, { awaitingPayment, left }) => sum + awaitingPayment + left, 0);
  if (total.expired < expiredMin || unsoldUnits === 0) return null;
  const [wins] = await tx.query<{ expired: number; paid: number; dueAtMs: number | null }>(
    `SELECT count(*) FILTER (WHERE state = 'CLOSED' AND reason = 'payment-timeout') AS expired, count(paid_at) AS paid,
       avg(extract(epoch FROM pay_by) * 1000) FILTER (WHERE state = 'PENDING')::float8 AS "dueAtMs"
     FROM orders WHERE sale_id = $1 AND offered_at IS NOT NULL`,
    [sale.saleId],
  );
  const { expired, paid, dueAtMs } = wins!;
  if (expired < expiredMin || expired <= paid) return null;
  const checkoutSeconds = copy.paymentWindowMs / 1_000;
  const windowSeconds = Math.max(copy.winnersWindowSeconds ?? 0, checkoutSeconds);
  const lapses = { expired, paid, windowSeconds };
  if (isRaffle(copy)) return lapses;
  const suggestedWindowSeconds = shorterWindowSeconds({
    ...lapses,
    unsoldUnits,
    checkoutSeconds,
    waiting: total.waiting,
    secondsLeft: (servedUntilMs(sale) - (dueAtMs ?? copy.readAtMs)) / 1_000,
    wasShortened:
      sale.edits?.notices.some(({ kind, atMs }) => kind === 'payment-window' && atMs > sale.opensAtMs) ?? false,
  });
  return suggestedWindowSeconds === null ? null : { ...lapses, suggestedWindowSeconds };
}

/**
 * A window that leaves enough rounds to sell every unit, if wins keep lapsing at this rate. Null if there is no shorter one, or if the
 * merchant has already shortened it enough.
 */
export function shorterWindowSeconds(facts: LapseFacts): number | null {
  const { expired, paid, unsoldUnits, waiting, secondsLeft, windowSeconds, checkoutSeconds, wasShortened } = facts;
  // One more paid win keeps the rate below 1 while nobody has paid yet.
  const lapseRate = expired / (expired + paid + 1);
  const rounds = Math.min(waiting, Math.ceil(Math.log(unsoldRisk / unsoldUnits) / Math.log(lapseRate)));
  const fittingSeconds = secondsLeft / rounds;
  if (wasShortened && windowSeconds <= Math.max(fittingSeconds, shortestSeconds)) return null;
  const halfSeconds = Math.floor(windowSeconds / 2);
  const round = roundWindowsSeconds.find((seconds) => seconds <= Math.min(fittingSeconds, halfSeconds));
  const seconds = Math.max(checkoutSeconds, round ?? Math.min(shortestSeconds, halfSeconds));
  return seconds < windowSeconds ? seconds : null;
}
