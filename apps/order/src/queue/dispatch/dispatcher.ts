import { Batchers, crashPoint } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../../stock/ledger/lane-lock.js';
import { SaleTurns } from '../../purchase/gate/sale-turns.js';
import { hasSameItems } from '../state/entry-sql.js';
import { QueueSettings } from '../state/queue-settings.js';
import { RunningQueuesStore } from '../state/running-queues.store.js';
import { waits, type DirectAttempt, type DirectResult } from './direct-attempts.js';
import { GrantSender } from './grant-sender.js';
import { QueueRound, type RoundResult } from './queue-round.js';
import type { Pace } from './round-budget.js';

interface Answer {
  hasRun: boolean;
  state: RoundResult['state'];
  result: DirectResult;
  /** Sends the round's grants, once. */
  send(): Promise<void>;
}

/**
 * Runs the rounds of each queue, one at a time, and sends their grants after the commit. Callers that arrive during a round share the
 * next one. `QueueRound` shows what a round does.
 */
@Injectable()
export class Dispatcher {
  /** How many queues have work now. If an operator limits the reservations per second, each of them gets an equal share. */
  busyQueues = 0;
  private readonly rounds = new Batchers<[saleId: string], DirectAttempt | null, Answer>(
    ([saleId], callers) => this.runRound(saleId, callers),
    { sizeMax: 1_000, batchesInFlightMax: 1, gathers: true, name: 'queue round' },
  );

  constructor(
    private readonly turns: SaleTurns,
    private readonly settings: QueueSettings,
    private readonly running: RunningQueuesStore,
    private readonly round: QueueRound,
    private readonly sender: GrantSender,
  ) {}

  /** Gives free units to the waiting entries. */
  async dispatch(saleId: string): Promise<RoundResult['state']> {
    const answer = await this.rounds.request([saleId], null);
    await answer.send();
    return answer.state;
  }

  /** Like {@link dispatch}, for entries that were just stored. Returns false if no round was needed. */
  async serveNewEntries(saleId: string): Promise<boolean> {
    const answer = await this.rounds.request([saleId], null);
    await answer.send();
    return answer.hasRun;
  }

  /** Decides a direct reservation, after all better ranks. The caller reserves the units of a granted one. */
  async decide(saleId: string, attempt: DirectAttempt): Promise<DirectResult> {
    const answer = await this.rounds.request([saleId], attempt);
    // The buyer does not wait for the grants of entries. If sending them fails, the queue's job does it again and logs the cause.
    answer.send().catch(() => null);
    return answer.result;
  }

  private get pacePerQueue(): Pace {
    const { operatorPace } = this.settings;
    return operatorPace === null ? null : operatorPace / Math.max(1, this.busyQueues);
  }

  private async runRound(saleId: string, callers: readonly (DirectAttempt | null)[]): Promise<Answer[]> {
    // A round locks the queue and all lanes. Whoever frees a unit or adds an entry after this check is followed by another one.
    if (callers.every((attempt) => attempt === null) && !(await this.running.needsRound(saleId)))
      return callers.map(() => ({ hasRun: false, state: 'idle', result: waits, send: () => Promise.resolve() }));
    await this.settings.refresh();
    const attempts = new Map(callers.flatMap((attempt) => (attempt ? [[attempt.rid, attempt] as const] : [])));
    const outcome = await unlessLocked(
      this.turns.transaction(
        saleId,
        async (tx) => {
          const result = await this.round.run(tx, saleId, [...attempts.values()], this.pacePerQueue);
          if (result.toSend?.grants.length) crashPoint('queue.before-grant-commit');
          return result;
        },
        { attemptsMax: 2 },
      ),
    );
    const toSend = outcome?.toSend;
    if (toSend?.grants.length) crashPoint('queue.after-grant-commit');
    let sending: Promise<void> | undefined;
    const send = (): Promise<void> =>
      (sending ??= toSend ? this.sender.send(toSend.sale, toSend.grants) : Promise.resolve());
    return callers.map((attempt) => {
      // Of two requests with one idempotency key but different items, only one was decided.
      const isDecided = attempt !== null && hasSameItems(attempt, attempts.get(attempt.rid)!);
      return {
        hasRun: true,
        state: outcome?.state ?? 'stalled',
        result: (isDecided && outcome?.results.get(attempt.rid)) || waits,
        send,
      };
    });
  }
}
