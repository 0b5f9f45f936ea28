import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { Caller } from '@floodgate/scenario/caller.js';
import {
  logInStaff,
  makeSale,
  openTerms,
  waitForOpening,
  type Offer,
  type Staff,
} from '@floodgate/scenario/make-sale.js';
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

export interface BenchTerms {
  readonly type: Offer['sale']['type'];
  readonly opensInSeconds?: number;
  readonly payment?: 'shop';
  /** For a raffle. */
  readonly entriesCloseAfterSeconds?: number;
  /** The most lanes, if the platform allows that many. Default: 1. */
  readonly lanes?: number;
}

/** Makes a sale whose first item has `quota` units. Waits for its opening, unless `opensInSeconds` is set. */
export async function makeBenchSale(
  run: RunFile,
  quota: number,
  { type, payment, opensInSeconds = 0, entriesCloseAfterSeconds, lanes = 1 }: BenchTerms,
): Promise<BenchSale> {
  const item = (sku: string, units: number) => ({
    sku,
    title: 'Measured',
    price: 100,
    quota: units,
    perAccount: type === 'raffle' ? 1 : units,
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
    type,
    payment,
    opensInSeconds: opensInSeconds || 1,
    paymentWindowSeconds: 86_400,
    entriesCloseAfterSeconds,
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

/** Sets how long before the opening the ranks are drawn, and waits until the gateway announces this time. */
export async function setDraw(stage: Stage, sale: StagedSale, seconds: number, operator: Caller): Promise<void> {
  await operator.call('setSwitch', { path: { name: 'line.draw-seconds' }, body: { value: seconds } });
  const drawAt = new Date(sale.opensAtMs - seconds * 1_000).toISOString();
  const read = () => new Caller(stage).call('getSaleLine', { path: { saleId: sale.id } });
  await stage.pauses.poll(read, (line) => line.drawAt === drawAt, { everyMs: 100 });
}
