import { Purchases } from '../buyers/purchase.js';
import type { Progress } from '../report/progress.js';
import type { StagedSale, Stage } from '../stage.js';
import { QueueBuyer } from './queue-buyer.js';
import { QueueRecords } from './queue-records.js';

/**
 * Plays buyers who join the queue of a sale, before its opening and after it. Resolves with what they have learned about the
 * line when all have bought something, or have left.
 */
export async function playQueue(
  { stage, sale }: { stage: Stage; sale: StagedSale },
  progress: Progress,
): Promise<QueueRecords> {
  const { plan, pauses, tally } = stage;
  const line = new QueueRecords(stage, sale);
  const purchases = new Purchases(stage, sale);
  const scene = { stage, sale, line, onAccepted: purchases.begin };
  const ignoreIfStopped = (error: unknown): void => {
    if (!pauses.stopped) throw error;
  };
  progress.phase = 'buyers join the queue';
  progress.line = () => line.summary;
  void pauses
    .sleep(sale.opensAtMs - Date.now())
    .then(() => (progress.phase = 'the sale is open; entries become orders'));
  await Promise.all(
    plan.presses.map(async (press) => {
      await pauses.sleep(sale.opensAtMs + press.atMs - Date.now());
      if (pauses.stopped || !press.stay) return;
      tally.waiting++;
      await new QueueBuyer(scene, press).play(press.stay).catch(ignoreIfStopped);
      tally.waiting--;
    }),
  );
  progress.phase = 'all buyers have a unit or have left; they pay or cancel';
  await purchases.end();
  await line.look().catch(ignoreIfStopped);
  return line;
}
