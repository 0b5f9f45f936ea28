import { randomUUID } from 'node:crypto';
import type { Actor, ResponseOf, DeadLetterView, SaleDocument } from '@floodgate/contracts';
import type { DeadLetter } from '@floodgate/platform';
import { expect } from '@jest/globals';
import { callOf } from '@floodgate/platform/testing';
import { DeadLetterConsumer } from '../parked/dead-letter/dead-letter.consumer.js';
import { accepted } from './accepted.js';
import { OrderHarness, type Placed } from './order-harness.js';

const actor: Actor = { accountId: 'operator-1', roles: ['operator'] };
const poison = 'poison';

/** A dead letter as the platform delivers it. */
export const deadLetter = (content: unknown, changes: Partial<DeadLetter> = {}): DeadLetter => ({
  queue: 'order.place-order',
  name: 'place-order',
  messageId: randomUUID(),
  body: Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content)),
  headers: { v: 1 },
  reason: 'attempts-exhausted',
  firstError: 'Error: first',
  lastError: 'Error: last',
  attempts: 8,
  occurredAtMs: Date.now(),
  ...changes,
});

/** The body of a place-order message. */
export const placeOrderBody = (...placed: Placed[]) => ({
  saleId: placed[0]!.saleId,
  lane: 0,
  epoch: 1,
  reservations: placed.map((one) => one.reservation),
});

/** The order service with accounts whose orders Postgres refuses, and the requests of an operator. */
export class DeadLetterHarness {
  private constructor(readonly order: OrderHarness) {}

  static async start(): Promise<DeadLetterHarness> {
    const order = await OrderHarness.start();
    await order.database.query(`
      CREATE FUNCTION refuse_poison() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'poisoned account'; END $$;
      CREATE TRIGGER refuse_poison BEFORE INSERT OR UPDATE ON orders FOR EACH ROW
        WHEN (NEW.account_id LIKE '${poison}%' AND NEW.state = 'PENDING') EXECUTE FUNCTION refuse_poison();`);
    return new DeadLetterHarness(order);
  }

  /** A reservation that Postgres refuses. */
  poisoned(sale: SaleDocument): Placed {
    return this.order.reserved(sale, `${poison}-${randomUUID()}`);
  }

  /** Removes the cause of the refusals, or brings it back. */
  async setCured(on: boolean): Promise<void> {
    await this.order.database.query(`ALTER TABLE orders ${on ? 'DISABLE' : 'ENABLE'} TRIGGER refuse_poison`);
  }

  deliver(...letters: DeadLetter[]): Promise<void> {
    return this.order.service.get(DeadLetterConsumer).keep(letters);
  }

  /** Delivers a letter and returns it as it was stored. */
  async stored(content: unknown, changes: Partial<DeadLetter> = {}): Promise<DeadLetterView> {
    const letter = deadLetter(content, changes);
    await this.deliver(letter);
    const [row] = await this.order.database.query<{ id: string }>('SELECT id FROM dead_letter WHERE message_id = $1', [
      letter.messageId,
    ]);
    return accepted(await this.get(row!.id));
  }

  async letters(): Promise<DeadLetterView[]> {
    return (await this.page(100, null)).items;
  }

  async lettersOf({ rid }: Placed): Promise<DeadLetterView[]> {
    return (await this.letters()).filter((one) => one.reservationIds.includes(rid));
  }

  async page(limit: number, cursor: string | null): Promise<{ items: DeadLetterView[]; nextCursor: string | null }> {
    return accepted(await this.order.service.client.request('listDeadLetters', callOf({ query: { limit, cursor } })));
  }

  get(id: string): Promise<ResponseOf<'getDeadLetter'>> {
    return this.order.service.client.request('getDeadLetter', callOf({ path: { id } }));
  }

  replay(id: string, dryRun = false): Promise<ResponseOf<'replayDeadLetter'>> {
    return this.order.service.client.request('replayDeadLetter', callOf({ actor, path: { id }, query: { dryRun } }));
  }

  discard(id: string): Promise<ResponseOf<'discardDeadLetter'>> {
    return this.order.service.client.request(
      'discardDeadLetter',
      callOf({ actor, path: { id }, body: { reason: 'cannot be repaired' } }),
    );
  }

  /** The predicted outcome of a replay. */
  async rehearsed(id: string): Promise<string> {
    const response = await this.replay(id, true);
    if (!response.ok) throw new Error(response.detail);
    expect(response.value).toMatchObject({ id, dryRun: true });
    return response.value.outcome;
  }
}
