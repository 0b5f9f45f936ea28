import { Job, DeadLetterReplayer } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { DeadLetterService, replayable } from '../dead-letter/dead-letter.service.js';
import { DeadLetterGroupStore } from './dead-letter-group.store.js';
import { DeadLetterRunStore, type Step, type WaitingRun } from './dead-letter-run.store.js';

/** The most letters that are in their queue at the same time. If their cause is not gone, as many fail again. */
const replaysMax = 100;
/** Each discard is a transaction, because it closes orders. */
const discardsMax = 20;
/** How long a consumer has for these letters. Both times together are shorter than the lease of a run. */
const responseMs = 10_000;
/** After this time, another run gets its turn. */
const turnMs = 10_000;

/** Replays and discards groups of dead letters. */
@Injectable()
export class DeadLetterRunsJob {
  constructor(
    private readonly runs: DeadLetterRunStore,
    private readonly groups: DeadLetterGroupStore,
    private readonly replayer: DeadLetterReplayer,
    private readonly service: DeadLetterService,
  ) {}

  @Job({ name: 'letter-runs', everyMs: 1_000, watches: ['letter_run'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (let isBusy = true; isBusy && !stopping.aborted;) {
      isBusy = false;
      await this.runs.waiting.run(async (run) => {
        await this.proceed(run, stopping);
        isBusy = true;
      });
    }
  }

  private async proceed(run: WaitingRun, stopping: AbortSignal): Promise<void> {
    const endMs = performance.now() + turnMs;
    let { done } = run;
    while (!stopping.aborted && performance.now() < endMs) {
      // The first letter shows whether the cause is gone.
      const step =
        run.action === 'replay' ? await this.replay(run, done === 0 ? 1 : replaysMax) : await this.discard(run);
      await this.runs.advance(run, step);
      if (step.ends) return;
      done += step.done;
    }
    await this.runs.waiting.putOff(run, 0, null);
  }

  /** Stops the run if a letter fails, or if no consumer takes it. Such letters still wait. */
  private async replay(run: WaitingRun, limit: number): Promise<Step> {
    const letters = await this.groups.next(run, limit);
    const results = await this.replayer.replay(letters.map(replayable), responseMs);
    const processed = letters.filter((_, index) => results[index] === 'processed').map(({ id }) => id);
    await this.groups.settleReplayed(processed, run.accountId);
    const done = processed.length;
    const failures = results.flatMap((result) => (typeof result === 'object' ? [result.failed] : []));
    if (done < letters.length)
      return { done, ends: { state: 'STOPPED', failed: failures.length, problem: failures[0] ?? null } };
    return letters.length === 0 ? { done, ends: { state: 'DONE', failed: 0, problem: null } } : { done };
  }

  private async discard(run: WaitingRun): Promise<Step> {
    const letters = await this.groups.next(run, discardsMax);
    for (const { id } of letters) await this.service.discardOfGroup(id, run.accountId, run.reason ?? '');
    const done = letters.length;
    return done === 0 ? { done, ends: { state: 'DONE', failed: 0, problem: null } } : { done };
  }
}
