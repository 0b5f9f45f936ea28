import { virtualBuyerToken, type RehearsalView, type ReportView, type SaleView } from '@floodgate/contracts';
import { Crowd } from '@floodgate/platform/load';
import type { Call } from '../command/command.js';
import { pause } from '../command/pause.js';
import { Failure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';
import type { Figures } from './verdict.js';

export interface Rehearsal {
  readonly sale: SaleView;
  readonly copy: RehearsalView;
  readonly buyers: number;
  readonly seconds: number;
  readonly print: (text: string) => void;
}

const pollMs = 500;
const paceEveryMs = 1_000;
const progressEveryMs = 5_000;
/** How long to wait after the last response until all orders exist and the records are compared. */
const settleMs = 60_000;
const rateSeconds = 5;
/** Spreads the buyers' choices evenly over all units, with multiples of the golden ratio. */
const spread = (buyer: number): number => (buyer * 0.618_033_988_75) % 1;

/** Lets the virtual buyers join, wait and reserve, then reads from the platform how many orders there are and how fast they came. */
export async function play(call: Call, rehearsal: Rehearsal): Promise<Figures> {
  const { gateway, stop } = call;
  const { sale, copy, buyers, seconds, print } = rehearsal;
  await untilArmed(call, copy);
  const crowd = new Crowd({
    sale: {
      ...copy,
      ...(await localTimes(gateway, copy)),
      origin: gateway.url,
      tokenOf: (buyer) => virtualBuyerToken(copy.id, copy.buyerKey, buyer),
      itemOf: itemOf(copy),
    },
    buyers,
    late: 0,
    machines: 0,
    seconds,
    untilServed: true,
    signal: stop,
  });
  const progress = setInterval(() => {
    const { joined, reserved } = crowd.progress;
    print(`${joined} of ${buyers} virtual buyers have joined, ${reserved} have reserved`);
  }, progressEveryMs);
  const pace = watchPace(gateway);
  try {
    await crowd.join();
    const busy = performance.eventLoopUtilization();
    const { answers, errors, answerMs } = await crowd.play();
    const { utilization } = performance.eventLoopUtilization(busy);
    if (stop.aborted) throw new Failure('interrupted', 'stopped; the platform removes the copy of the sale');
    const reserved = answers.get(202) ?? 0;
    return {
      units: copy.items.reduce((sum, { quota }) => sum + quota, 0),
      saleSeconds: Math.round((Date.parse(sale.closesAt) - Date.parse(sale.opensAt)) / 1_000),
      joined: crowd.progress.joined,
      reserved,
      requests: [...answers.values()].reduce((sum, count) => sum + count, 0),
      errors: Object.fromEntries(errors),
      answerMs: { p50: answerMs.p50, p99: answerMs.p99 },
      ...(await recorded(call, copy.id, reserved)),
      pace: pace.seen,
      commandBusy: utilization,
    };
  } finally {
    pace.stop();
    clearInterval(progress);
    crowd.close();
  }
}

/** @throws Failure if the copy cannot be sold */
async function untilArmed({ gateway, stop }: Call, { id, opensAt }: RehearsalView): Promise<void> {
  for (;;) {
    const { state, armError } = await gateway.call('getAdminSale', { path: { id } });
    if (state !== 'APPROVED') return;
    const { now } = await gateway.call('getTime');
    if (now > opensAt)
      throw new Failure('refused', `the copy of the sale is not armed: ${armError ?? 'no reason is known'}`);
    await pause(pollMs, stop);
  }
}

/** The times of the copy by this machine's clock. */
async function localTimes(gateway: Gateway, { opensAt, drawAt }: RehearsalView) {
  const sentAtMs = Date.now();
  const { now } = await gateway.call('getTime');
  const aheadMs = Date.parse(now) - (sentAtMs + Date.now()) / 2;
  return { opensAtMs: Date.parse(opensAt) - aheadMs, drawAtMs: Date.parse(drawAt) - aheadMs };
}

/** Chooses an item for each buyer. An item with more units is chosen more often. */
function itemOf({ items }: RehearsalView): (buyer: number) => string {
  let units = 0;
  const ends = items.map(({ quota }) => (units += quota));
  return (buyer) => {
    const unit = spread(buyer) * units;
    return items[ends.findIndex((end) => unit < end)]!.id;
  };
}

/** Reads the pace each second, because the platform knows only while buyers come what limits the pace. */
function watchPace(gateway: Gateway): { seen: Figures['pace']; stop: () => void } {
  const seen: Figures['pace'] = { reservationsPerSecond: 0, limitedBy: 'demand' };
  const look = async (): Promise<void> => {
    const { reservationsPerSecond, limitedBy } = await gateway.call('listLines');
    seen.reservationsPerSecond = Math.round(reservationsPerSecond ?? seen.reservationsPerSecond);
    if (limitedBy !== null && limitedBy !== 'demand') seen.limitedBy = limitedBy;
  };
  // A failed request does not matter, because the next one follows in a second.
  const timer = setInterval(() => void look().catch(() => undefined), paceEveryMs);
  return { seen, stop: () => clearInterval(timer) };
}

/** Waits until all orders are in Postgres, but not longer than `settleMs`, and returns the records. */
async function recorded(
  { gateway, stop }: Call,
  id: string,
  reserved: number,
): Promise<Pick<Figures, 'ordered' | 'sellingSeconds' | 'ordersPerSecond' | 'differences'>> {
  const untilMs = performance.now() + settleMs;
  for (;;) {
    const report = await gateway.call('getSaleReport', { path: { id } });
    const { settling, differences, more } = await gateway.call('getReconciliation', { path: { id } });
    const ordered = report.funnel['reserved'] ?? 0;
    if ((ordered >= reserved && settling === 0) || performance.now() > untilMs)
      return { ordered, ...rateOf(report), differences: settling === 0 ? differences.length + more : 0 };
    await pause(pollMs, stop);
  }
}

/** Orders per second: the mean of the best seconds in a row, or of the whole sale if it was shorter. */
export function rateOf({
  perSecond,
}: Pick<ReportView, 'perSecond'>): Pick<Figures, 'sellingSeconds' | 'ordersPerSecond'> {
  const made = perSecond.filter(({ ordered }) => ordered > 0);
  const first = made[0]?.second ?? 0;
  const last = made.at(-1)?.second ?? -1;
  const sellingSeconds = last - first + 1;
  const width = Math.min(rateSeconds, Math.max(1, sellingSeconds));
  const sums = made.map(({ second }) =>
    made.reduce((sum, one) => sum + (one.second >= second && one.second < second + width ? one.ordered : 0), 0),
  );
  return { sellingSeconds, ordersPerSecond: Math.max(0, ...sums) / width };
}
