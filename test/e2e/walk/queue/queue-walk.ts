import { Violation } from '../waiting.js';
import { awaitAgreement, compareDemand, compareEntry, compareProofs } from './agreement.js';
import type { Case } from './cases.js';
import { demandActs } from './demand-acts.js';
import { directActs } from './direct-acts.js';
import { entryActs, join } from './entry-acts.js';
import { compareExclusions, exclusionActs, exclusionStory } from './exclusion-acts.js';
import { extraActs } from './extra-acts.js';
import { announceSale, draw, open } from './queue-sale.js';
import { featuresOf, type QueueAct, type QueueScene, type QueueStage } from './queue-scene.js';
import { recallActsOf } from './recall-acts.js';
import { endSelling } from './remainder-acts.js';
import { compareReplies } from './replies.js';
import { compareOverview, compareReason } from './reports.js';
import { payAndKeep, resume, staffActs } from './staff-acts.js';
import { waitlistActsOf } from './waitlist-acts.js';

const acts = [...entryActs, ...directActs, ...staffActs];
/** More demand than stock. */
const firstActs = [join, join, join, join, join, join, join, join];
const counts = { beforeDraw: 4, beforeOpening: 2, all: 28 };

/** Plays random acts on one sale and on the reference model, and compares their orders after each act. */
export class QueueWalk {
  failure: string | null = null;
  readonly timeline: string[] = [];
  private scene: QueueScene | null = null;

  constructor(
    private readonly stage: QueueStage,
    readonly seed: number,
  ) {}

  run(): Promise<void> {
    return this.unlessFailed(async () => {
      const scene = (this.scene = await announceSale(this.stage, this.seed));
      const { caller, records } = scene;
      for (const play of firstActs) await this.play(scene, { play });
      const lastLine = this.timeline.length + counts.all;
      if (records.phase === 'announced') {
        await this.playAtRandom(scene, counts.beforeDraw);
        await this.play(scene, { play: draw });
        await this.playAtRandom(scene, counts.beforeOpening);
        await this.play(scene, { play: open });
      }
      await this.playAtRandom(scene, lastLine - this.timeline.length);
      await this.play(scene, { play: resume, serves: 'units wait for the end of a pause' });
      if (scene.features.optsIn) for (const act of exclusionStory) await this.play(scene, act);
      for (const act of [...demandActs, ...waitlistActsOf(scene.features), { play: payAndKeep }])
        await this.play(scene, act);
      for (const buyer of records.waiting) await caller.until(() => compareEntry(scene, buyer));
      await caller.until(() => compareDemand(scene));
      await caller.until(() => compareExclusions(scene));
      await caller.until(() => compareOverview(scene));
      for (const buyer of records.buyers) await caller.until(() => compareReason(scene, buyer));
      await compareReplies(scene);
      for (const act of recallActsOf(scene)) await this.play(scene, act);
      await endSelling(scene);
    });
  }

  /** Checks the audit and runs the verifier. Call it when no other walk is under way. */
  prove(): Promise<void> {
    return this.unlessFailed(() => compareProofs(this.scene!));
  }

  hasReached(name: Case): boolean {
    return this.scene?.reached.has(name) ?? false;
  }

  get orderCount(): number {
    return this.scene?.records.orders.length ?? 0;
  }

  get report(): string[] {
    const sale = `sale ${this.scene?.saleId}: ${JSON.stringify(featuresOf(this.seed))}`;
    const lines = [sale, ...this.timeline, `BROKEN: ${this.failure}`];
    return [`seed ${this.seed} (npm run walk -- --queue --seed ${this.seed})`, ...lines.map((line) => `  ${line}`)];
  }

  private async playAtRandom(scene: QueueScene, count: number): Promise<void> {
    const end = this.timeline.length + count;
    while (this.timeline.length < end)
      await this.play(
        scene,
        scene.dice.pick(
          scene.features.optsIn ? [...acts, ...exclusionActs, ...extraActs] : acts,
          ({ weight }) => weight,
        )!,
      );
  }

  private async play(scene: QueueScene, { play, serves }: Omit<QueueAct, 'weight'>): Promise<void> {
    const words = await play(scene);
    if (words === null) return;
    const line = this.timeline.push(`${new Date().toISOString().slice(11, 23)} ${words}`) - 1;
    const orders = await awaitAgreement(scene);
    if (orders.length === 0) return;
    this.timeline[line] += ` → ${orders.map((order) => scene.records.describeOrder(order)).join('; ')}`;
    if (serves) scene.reached.add(serves);
  }

  private async unlessFailed(work: () => Promise<void>): Promise<void> {
    if (this.failure !== null) return;
    await work().catch((error: Error) => {
      this.failure = error instanceof Violation ? error.message : String(error.stack);
    });
  }
}
