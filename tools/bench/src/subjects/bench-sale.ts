import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { Caller } from '@floodgate/scenario/caller.js';
import { logInStaff, makeSale, openTerms, waitForOpening, type Staff } from '@floodgate/scenario/make-sale.js';
import { planOf } from '@floodgate/scenario/plan/plan.js';
import { Stage, type StagedSale } from '@floodgate/scenario/stage.js';
import { settledAudit } from '@floodgate/scenario/verdict/records.js';
import { addressOf } from './subject.js';

/** A sale that is measured, with its staff and the connections of its buyers. */
export interface BenchSale {
  readonly staff: Staff;
  readonly stage: Stage;
  readonly sale: StagedSale;
  /** The verdict of the audit, after all orders were stored. */
  readonly audit: () => Promise<'clean' | 'broken' | 'unknown'>;
  /** While a sale is live, the platform regularly compares its orders with Redis, which costs time in the next measurement. */
  readonly closeSale: () => Promise<unknown>;
}

interface BenchTerms {
  readonly opensInSeconds?: number;
  /** Makes the sale a raffle. */
  readonly entriesCloseAfterSeconds?: number;
  readonly firstCome?: boolean;
  /** The most lanes, if the platform allows that many. Default: 1. */
  readonly lanes?: number;
}

/** Makes a sale whose first item has `quota` units. Waits for its opening, unless `opensInSeconds` is set. */
export async function makeBenchSale(
  run: RunFile,
  quota: number,
  { opensInSeconds = 0, entriesCloseAfterSeconds, firstCome, lanes = 1 }: BenchTerms = {},
): Promise<BenchSale> {
  const item = (sku: string, units: number) => ({
    sku,
    title: 'Measured',
    price: 100,
    quota: units,
    perAccount: entriesCloseAfterSeconds === undefined ? units : 1,
    weight: 1,
  });
  // A sale has at most one lane per hundred units of its scarcest item, so this item limits their number.
  const others = quota < 100 ? [] : [item('other-0', 100 * lanes)];
  const items = [item('bench', quota), ...others];
  const stage = new Stage(run, planOf(items), {
    addressOf: (buyer) => addressOf(Number(buyer.split('-').at(-1)) || 0),
  });
  const staff = await logInStaff(stage);
  // The time to pay is long, so that orders stay unpaid until the measurement is over.
  const terms = {
    ...openTerms,
    opensInSeconds: opensInSeconds || 1,
    paymentWindowSeconds: 86_400,
    entriesCloseAfterSeconds,
    firstCome,
  };
  const sale = await makeSale(stage, { title: 'Bench', sale: terms }, staff);
  if (opensInSeconds === 0) await waitForOpening(stage, sale);
  return {
    staff,
    stage,
    sale,
    audit: async () => (await settledAudit(stage, sale, staff.auditor))?.verdict ?? 'unknown',
    closeSale: () => staff.operator.call('closeSale', { path: { id: sale.id } }),
  };
}

/**
 * Sets how long before the opening the numbers are drawn, and waits until the gateway announces this time. Does nothing in versions
 * without a waiting line.
 */
export async function setDraw(stage: Stage, sale: StagedSale, seconds: number, operator: Caller): Promise<void> {
  const set = await operator.request('setSwitch', { path: { name: 'line.draw-seconds' }, body: { value: seconds } });
  if (set.status === 404) return;
  const drawAt = new Date(sale.opensAtMs - seconds * 1_000).toISOString();
  const read = () => new Caller(stage).call('getSaleLine', { path: { saleId: sale.id } });
  await stage.pauses.poll(read, (line) => line.drawAt === drawAt, { everyMs: 100 });
}
