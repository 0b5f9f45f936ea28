import type pg from 'pg';
import { expect } from '@jest/globals';
import { expectStatus, type Api, type Buyer } from '../api.js';
import { age } from './archived-sale.js';
import { eventually } from '../eventually.js';

/** Creates sales for tests of operators' work: submitted ones, partly sold ones, and one with an order that cannot be processed. */
export class SaleFixtures {
  private readonly kept: {
    sold?: Promise<{ id: string }>;
    old?: Promise<{ id: string }>;
    poisoned?: ReturnType<SaleFixtures['poisonedOrder']>;
  } = {};

  constructor(
    private readonly api: Api,
    private readonly sql: pg.Client,
    private readonly patiently: { timeoutMs: number },
  ) {}

  /** Makes Postgres refuse orders of accounts whose name begins with `poison`, while `public.poison` has `active = true`. */
  async poison(): Promise<void> {
    await this.sql.query(`
      CREATE TABLE public.poison AS SELECT true AS active;
      GRANT SELECT ON public.poison TO public;
      CREATE FUNCTION public.refuse_poison() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF (SELECT active FROM public.poison) THEN RAISE EXCEPTION 'poisoned account'; END IF; RETURN NEW; END $$;
      CREATE TRIGGER refuse_poison BEFORE INSERT OR UPDATE ON orders.orders FOR EACH ROW
        WHEN (NEW.account_id LIKE 'poison%' AND NEW.state = 'PENDING') EXECUTE FUNCTION public.refuse_poison();`);
  }

  /** Ends the effect of {@link poison}. */
  async cure(): Promise<void> {
    await this.sql.query('DROP FUNCTION public.refuse_poison CASCADE; DROP TABLE public.poison');
  }

  async submittedSale(changes: Record<string, unknown> = {}): Promise<string> {
    const { id } = expectStatus(
      201,
      await this.api.admin('merchant', 'POST', '/sales', this.api.saleInput([{ title: 'Kettle', quota: 5 }], changes)),
    );
    expectStatus(200, await this.api.admin('merchant', 'POST', `/sales/${id}/submit`));
    return id;
  }

  /** Like {@link soldSale}, but returns the same sale each time, for tests that only read it. */
  keptSale(): Promise<{ id: string }> {
    return (this.kept.sold ??= this.soldSale());
  }

  /** Like {@link poisonedOrder}, but returns the same order each time, for tests that only read it. */
  keptOrder(): ReturnType<SaleFixtures['poisonedOrder']> {
    return (this.kept.poisoned ??= this.poisonedOrder());
  }

  /** Creates an open sale of three units, one of which is paid. */
  async soldSale(): Promise<{ id: string }> {
    const sale = await this.api.armedSale([{ quota: 3 }]);
    const buyer = this.api.buyer();
    const { reservationId } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    await buyer.until(reservationId, ['ORDERED'], this.patiently.timeoutMs);
    await buyer.pay(reservationId);
    return sale;
  }

  /** Returns a sale that ended two days ago. It needs half a minute to leave Redis, so call this early. */
  oldSale(): Promise<{ id: string }> {
    return (this.kept.old ??= this.soldSale().then(async (sale) => {
      expectStatus(200, await this.api.admin('operator', 'POST', `/sales/${sale.id}/close`));
      await age(this.sql, sale.id);
      return sale;
    }));
  }

  /** Creates an order that cannot be stored after {@link poison}, and returns its dead letter. */
  async poisonedOrder(): Promise<{ letter: string; orderId: string; buyer: Buyer }> {
    const sale = await this.api.armedSale([{}]);
    const buyer = this.api.buyer(`poison-${sale.id}`);
    const { reservationId } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    const letter = await eventually(async () => {
      const { items } = expectStatus(200, await this.api.admin('operator', 'GET', '/dead-letters?limit=100'));
      const mine = items.filter((one: { reservationIds: string[] }) => one.reservationIds.includes(reservationId));
      expect(mine).toHaveLength(1);
      return mine[0].id as string;
    }, this.patiently);
    return { letter, orderId: reservationId, buyer };
  }

  async letterRow(letter: string): Promise<{ state: string; changed: number }> {
    const { rows } = await this.sql.query<{ state: string; changed: number }>(
      'SELECT state, extract(epoch FROM updated_at)::float8 AS changed FROM orders.dead_letter WHERE id = $1',
      [letter],
    );
    return rows[0]!;
  }
}
