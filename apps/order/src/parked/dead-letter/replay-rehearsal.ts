import type { Reservation } from '@floodgate/contracts';
import {
  classifyFailure,
  Database,
  errorText,
  isolateFailures,
  Publisher,
  readReplay,
  type DeadLetter,
  type DeliveryOf,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderStore } from '../../purchase/order/order.store.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { SaleMissingError } from '../../stock/sale/sale.store.js';

type Replayed = Omit<DeadLetter, 'reason'>;
type PlaceOrder = DeliveryOf<'order.place-order'>['body'];

/** Thrown to roll back the transaction of a rehearsal. Contains the result. */
class Rehearsed extends Error {
  constructor(readonly changes: string[]) {
    super('a rehearsal is always rolled back');
  }
}

/** Sends dead letters again, or predicts what that would do. */
@Injectable()
export class ReplayRehearsal {
  constructor(
    private readonly database: Database,
    private readonly purchaseService: PurchaseService,
    private readonly orders: OrderStore,
    private readonly publisher: Publisher,
  ) {}

  /** @throws PublishError if the broker has not confirmed the message */
  send(letter: Replayed): Promise<void> {
    return this.publisher.replay(letter);
  }

  /**
   * Reads the message as its consumer would. A place-order message is then processed in a transaction that is rolled
   * back. Cannot predict what changes until the replay. Returns one of:
   *
   * - `would-die-again: <why>`
   * - `would-be-processed: <what changes>`
   * - `would-be-acknowledged: <why nothing is left to do>`
   * - `would-be-republished: <what cannot be predicted>`
   *
   * @throws InfrastructureError if a server is unavailable
   */
  async rehearse(letter: Replayed): Promise<string> {
    let message: ReturnType<typeof readReplay>;
    try {
      message = readReplay(letter);
    } catch (error) {
      if (classifyFailure(error) !== 'permanent') throw error;
      return `would-die-again: ${errorText(error)}`;
    }
    if (letter.queue !== 'order.place-order' || message.name !== 'place-order')
      return `would-be-republished: it can be read; what ${letter.queue} makes of it shows only then`;
    return this.rehearsePlacing(message.body);
  }

  private async rehearsePlacing(body: PlaceOrder): Promise<string> {
    const changes: string[] = [];
    const errors: unknown[] = [];
    await isolateFailures(
      body.reservations,
      async (some) => void changes.push(...(await this.place(body, some))),
      (_, error) => errors.push(error),
      { namedBy: (error, some) => (error instanceof SaleMissingError ? some : []) },
    );
    const [first] = errors;
    if (errors.length === 0) return outcomeOf(changes);
    if (body.reservations.length === 1 || first instanceof SaleMissingError)
      return `would-die-again: ${errorText(first)}`;
    return `would-die-again: ${errors.length} of ${body.reservations.length} reservations, ${errorText(first)}${changes.length > 0 ? `; of the others: ${counted(changes)}` : ''}`;
  }

  /** The state changes that placing these reservations would cause. Throws the error that would stop it. */
  private async place({ saleId, lane }: PlaceOrder, reservations: readonly Reservation[]): Promise<string[]> {
    const rids = reservations.map(({ rid }) => rid);
    try {
      return await this.database.transaction(async (tx): Promise<never> => {
        const before = new Map((await this.orders.read(tx, saleId, rids)).map((order) => [order.rid, order.state]));
        await this.purchaseService.place(tx, saleId, lane, reservations);
        await tx.query('SET CONSTRAINTS ALL IMMEDIATE'); // check now what COMMIT would check
        const after = await this.orders.read(tx, saleId, rids);
        throw new Rehearsed(
          after
            .filter((order) => order.state !== before.get(order.rid))
            .map((order) => `${before.get(order.rid) ?? 'no order'} to ${order.state}`),
        );
      });
    } catch (error) {
      if (error instanceof Rehearsed) return error.changes;
      throw error;
    }
  }
}

const outcomeOf = (changes: string[]): string =>
  changes.length > 0
    ? `would-be-processed: ${counted(changes)}`
    : 'would-be-acknowledged: every order of it is decided already, nothing would change';

/** `2 STUCK to PENDING, 1 no order to CLOSED`. */
const counted = (changes: readonly string[]): string =>
  [...Map.groupBy(changes, (change) => change)].map(([change, same]) => `${same.length} ${change}`).join(', ');
