import { Admission } from './buyers/admission.js';
import { playQueue } from './queue/play-queue.js';
import { makeSale, makeShoeSale, logInStaff, waitForOpening } from './make-sale.js';
import { press } from './buyers/press.js';
import { Progress } from './report/progress.js';
import { Purchases } from './buyers/purchase.js';
import { QueueDepth } from './report/queue-depth.js';
import { playRaffle } from './raffle/play-raffle.js';
import { raffleReport } from './raffle/raffle-report.js';
import { readProof } from './raffle/read-proof.js';
import { readRecords, visitorsHaveFinished } from './verdict/records.js';
import { shop } from './plan/presentation.js';
import { makeReport, type Report } from './report/report.js';
import type { Scenario } from './plan/scenario-file.js';
import type { Stage, StagedSale } from './stage.js';
import { evaluate } from './verdict/verdict.js';

/** A running sale with its shared state. */
export interface Scene {
  stage: Stage;
  sale: StagedSale;
  entry: Admission;
}

/** Starts additional clients. `end` is called when all buyers have finished, `stop` in any case. */
export type Besiege = (scene: Scene) => { end(): Promise<void>; stop(): void };

/** Buyers fetch their entry tokens this long before the first attempt is due, in the order of their attempts. */
const entryMs = 750;
const entryPerBuyerMs = 1;

/**
 * Creates the scenario's sale, plays its buyers, and compares all records at the end.
 * @param besiege starts additional clients after the sale was created; they end before the records are read
 */
export async function holdSale(
  stage: Stage,
  scenario: Scenario,
  {
    name,
    note,
    startedAtMs,
    visitors = false,
  }: { name: string; note: (line: string) => void; startedAtMs: number; visitors?: boolean },
  besiege?: Besiege,
): Promise<Report> {
  const staff = await logInStaff(stage);
  if (visitors) await staff.merchant.call('saveShop', { body: shop });
  const sale = await makeSale(stage, scenario, staff);
  const entry = new Admission(stage, sale, scenario.sale.challenge);
  note(
    `sale ${sale.id}: ${sale.items.length} items, ${sale.items.reduce((sum, item) => sum + item.quota, 0)} units; approved and armed, opens at ${new Date(sale.opensAtMs).toISOString()}`,
  );
  const rule = scenario.attempts;
  const isRaffle = rule.rule === 'enter-raffle';
  if (visitors) {
    const page = (id: string): string => `${stage.run.gatewayUrl}/sale/${id}`;
    note(`${isRaffle ? 'enter it, and check your result' : 'watch it live, or buy something'}: ${page(sale.id)}`);
    if (!isRaffle) note(`a shoe in eight sizes: ${page(await makeShoeSale(stage, scenario, staff))}`);
  }
  const progress = new Progress(stage.tally, process.stdout, note);
  const depth = new QueueDepth(stage.run.rabbitmq.url);
  progress.queueDepth = () => depth.current;
  const siege = besiege?.({ stage, sale, entry });
  try {
    const line = rule.rule === 'wait-in-line' ? await playQueue({ stage, sale }, progress) : undefined;
    const draw = isRaffle ? await playRaffle({ stage, sale, staff, hasBeacon: rule.beacon }, progress) : undefined;
    if (!line && !draw) await playRush({ stage, sale, entry }, progress);
    await siege?.end();
    progress.phase = 'all buyers have finished; waiting for the remaining messages';
    if (visitors) await visitorsHaveFinished(stage, sale);
    const records = await readRecords(stage, sale, staff.auditor);
    const { attempts, purchases } = stage;
    const { perAccount } = scenario.sale;
    if (draw) progress.phase = 'an auditor exports the sale, and runs the verifier';
    const raffle = draw && { ...draw, ...(await readProof(sale.id, staff.auditor)) };
    const history = { items: stage.itemsOf(sale), perAccount, visitors, line, raffle, attempts, purchases };
    const outcome = { records, evaluation: evaluate(history, records), startedAtMs, line };
    return makeReport(name, stage, sale, { ...outcome, raffle: raffle && raffleReport(raffle, history.items) });
  } finally {
    siege?.stop();
    progress.stop();
    await depth.stop();
  }
}

/**
 * Open loop: each attempt is sent when it is due, whether or not earlier ones were answered. Resolves when all buyers have
 * finished.
 */
async function playRush({ stage, sale, entry }: Scene, progress: Progress): Promise<void> {
  const { plan, tally, pauses } = stage;
  progress.phase = 'before the opening';
  await entry.prepare(plan.buyers);
  await waitForOpening(stage, sale);
  const purchases = new Purchases(stage, sale);
  progress.phase = 'the sale is open; buyers fetch their entry tokens';
  const firstAtMs = Date.now() + entryMs + entryPerBuyerMs * plan.buyers.length;
  for (const buyer of plan.buyers) void entry.tokenOf(buyer);
  await pauses.sleep(firstAtMs - Date.now());
  progress.phase = 'buyers send their attempts';
  const presses: Promise<void>[] = [];
  for (const what of plan.presses) {
    const meantAtMs = firstAtMs + what.atMs;
    if (meantAtMs > Date.now()) await pauses.sleep(meantAtMs - Date.now());
    if (pauses.stopped) break;
    tally.waiting++;
    presses.push(press({ stage, sale, entry }, what, meantAtMs, purchases.begin).finally(() => tally.waiting--));
  }
  await Promise.all(presses);
  progress.phase = 'all attempts are answered; buyers pay, cancel, or let their orders lapse';
  await purchases.end();
}
