import type { Reservation } from '@floodgate/contracts';
import {
  BusyError,
  classifyFailure,
  Consume,
  crashPoint,
  Database,
  errorText,
  isolateFailures,
  isRetryable,
  SplitError,
  type DeliveryOf,
  type Verdict,
} from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleMissingError } from '../../stock/sale/sale.store.js';
import { PurchaseService } from './purchase.service.js';

/**
 * The most reservations in one transaction. More would hold the lane's lock for too long; with fewer, the fixed cost of
 * a transaction would dominate.
 */
const reservationsPerTransactionMax = 1_000;
/** After this many failures in a row, the fault is unlikely to lie with the reservations. Trying the rest one by one would only block the consumer. */
const failuresInRowMax = 16;

/** The limit in the message's schema. */
const reservationsPerMessageMax = 256;

type Message = DeliveryOf<'order.place-order'>;
type Body = Message['body'];

/** The reservations of one lane and epoch that share a transaction. */
interface Group {
  readonly saleId: string;
  readonly lane: number;
  readonly epoch: number;
  readonly messages: Message[];
  readonly reservations: Reservation[];
}

/**
 * Creates the orders of reservations. A message is acknowledged after the commit, so it can arrive again. The purchase service
 * then finds the existing orders. Lanes do not wait for each other, and the messages of a locked lane are postponed.
 */
@Controller()
export class PlaceOrderConsumer {
  constructor(
    private readonly database: Database,
    private readonly purchaseService: PurchaseService,
  ) {}

  /** A failing reservation doesn't hold up the others. It is split off and retried as a message of its own. */
  @Consume('order.place-order', {
    batch: { sizeMax: 64, waitMs: 100, rushWaitMs: 250 },
    byLane: { sizeOf: ({ reservations }) => reservations.length, sizeMax: reservationsPerTransactionMax, join: merge },
  })
  async place(messages: Message[]): Promise<Verdict[]> {
    const verdicts = new Map<Message, Verdict>();
    try {
      for (const group of groupsOf(messages)) {
        const failures = new Map<Reservation, unknown>();
        await isolateFailures(
          group.reservations,
          (reservations) => this.commit(group, reservations),
          (reservation, error) => failures.set(reservation, error),
          { namedBy: culpritsOf, failuresInRowMax },
        );
        for (const message of group.messages) verdicts.set(message, verdictOn(message, failures));
      }
    } catch (error) {
      if (classifyFailure(error) !== 'infrastructure') throw error;
      return messages.map((message) => verdicts.get(message) ?? { failed: error });
    }
    return messages.map((message) => verdicts.get(message)!);
  }

  private async commit({ saleId, lane, epoch }: Group, reservations: readonly Reservation[]): Promise<void> {
    try {
      await this.database.transaction(
        async (tx) => {
          await this.purchaseService.place(tx, saleId, lane, reservations, epoch);
          crashPoint('place.before-commit');
        },
        // Retries go through the broker, so that waiting for one occupies neither a connection nor a prefetch slot.
        { attemptsMax: 1 },
      );
    } catch (error) {
      // Lock timeouts and deadlocks are no reservation's fault, so they postpone the message without counting as an attempt.
      throw isRetryable(error) && !(error instanceof BusyError) ? new BusyError(errorText(error)) : error;
    }
    crashPoint('place.after-commit');
  }
}

/** Merges two messages of the same lane, so that they are postponed as one. Returns null if they are too large or their epochs differ. */
function merge(one: Body, other: Body): Body | null {
  const fits = one.reservations.length + other.reservations.length <= reservationsPerMessageMax;
  return fits && one.epoch === other.epoch
    ? { ...one, reservations: [...one.reservations, ...other.reservations] }
    : null;
}

/**
 * Groups the messages by lane, in their order. Messages that have failed before get separate groups, so that new
 * messages do not fail with them.
 */
function groupsOf(messages: readonly Message[]): Group[] {
  const open = new Map<string, Group>();
  const all: Group[] = [];
  for (const message of messages) {
    const { saleId, lane, epoch, reservations } = message.body;
    const key = `${saleId}/${lane}/${epoch}/${message.attempt > 1}`;
    let group = open.get(key);
    if (!group || group.reservations.length + reservations.length > reservationsPerTransactionMax) {
      group = { saleId, lane, epoch, messages: [], reservations: [] };
      open.set(key, group);
      all.push(group);
    }
    group.messages.push(message);
    group.reservations.push(...reservations);
  }
  return all;
}

/**
 * The reservations that caused the error: all of them if the sale is missing, otherwise those whose id is in the error.
 * Postgres adds the row to an error about a violated constraint.
 */
function culpritsOf(error: unknown, reservations: readonly Reservation[]): readonly Reservation[] {
  if (error instanceof SaleMissingError) return reservations;
  const { detail } = error as { detail?: unknown };
  return typeof detail === 'string' ? reservations.filter(({ rid }) => detail.includes(rid)) : [];
}

/**
 * If all reservations of a message failed with the same error, the whole message is tried again. Otherwise each failed
 * reservation becomes a message of its own.
 */
function verdictOn({ body }: Message, failures: ReadonlyMap<Reservation, unknown>): Verdict {
  const failed = body.reservations.filter((reservation) => failures.has(reservation));
  if (failed.length === 0) return 'done';
  const errors = [...new Set(failed.map((reservation) => failures.get(reservation)))];
  // Splitting would use up an attempt, so the whole message is postponed. Its existing orders are skipped when it returns.
  const busy = errors.find((error) => error instanceof BusyError);
  if (busy) return { failed: busy };
  const [error, ...others] = errors;
  if (failed.length === body.reservations.length && others.length === 0) return { failed: error };
  const pieceOf = (one: Reservation) => ({ body: { ...body, reservations: [one] }, error: failures.get(one) });
  return { failed: new SplitError(new Map(failed.map((one) => [one.rid, pieceOf(one)]))) };
}
