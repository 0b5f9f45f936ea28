import { heartbeatEveryMs } from '@floodgate/contracts';
import { classifyFailure } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** After its delay, a retried event still has to be delivered and batched. */
const redeliveryMs = 2 * heartbeatEveryMs;

/** Watches order events being turned into emails. Until that is done, a winner's email is in no backlog that could show it is late. */
@Injectable()
export class EventIntake {
  private unfinishedSinceMs: number | null = null;
  private winRetriedByMs = 0;

  /**
   * Whether a win is waiting for a retry, or the same events have been waiting for a whole heartbeat. A busy consumer that keeps finishing
   * batches isn't stalled.
   */
  get isStalled(): boolean {
    if (performance.now() < this.winRetriedByMs) return true;
    return this.unfinishedSinceMs !== null && performance.now() - this.unfinishedSinceMs >= heartbeatEveryMs;
  }

  /** @param winRetryDelaysMs how long each event with a win would wait in its retry queue */
  async watch(handleBatch: () => Promise<void>, winRetryDelaysMs: readonly number[] = []): Promise<void> {
    this.unfinishedSinceMs ??= performance.now();
    try {
      await handleBatch();
      this.unfinishedSinceMs = null;
    } catch (error) {
      // An outage pauses the consumer until the batch succeeds. After any other failure, it moves on to the next events.
      const failure = classifyFailure(error);
      if (failure !== 'infrastructure') this.unfinishedSinceMs = null;
      if (failure === 'transient')
        for (const delayMs of winRetryDelaysMs)
          this.winRetriedByMs = Math.max(this.winRetriedByMs, performance.now() + delayMs + redeliveryMs);
      throw error;
    }
  }
}
