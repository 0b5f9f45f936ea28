/**
 * Before 4.1.5, and in some cases after a partition between its nodes, RabbitMQ takes a channel's messages for a quorum
 * queue and never enqueues them (rabbitmq-server, pull request 14589). RabbitMQ 3.10 refuses them all if the
 * queue's leader is down at the channel's first message. Only a new channel ends that, and the other queues of the old one
 * look healthy.
 */
const failuresMax = 3;

/** Counts for each target how many publishes in a row got no confirm. */
export class SilentTargets {
  private readonly silent = new Map<string, { failures: number; lastAtMs: number }>();

  /**
   * Publishes that were under way together count as one, because a short pause of the broker affects all of them.
   * @returns whether the channel should be replaced
   */
  failed(target: string, sentAtMs: number, nowMs: number): boolean {
    const before = this.silent.get(target);
    if (before && sentAtMs < before.lastAtMs) return false;
    const failures = (before?.failures ?? 0) + 1;
    this.silent.set(target, { failures, lastAtMs: nowMs });
    return failures >= failuresMax;
  }

  /** The broker has confirmed a message, maybe after the publisher had stopped waiting. */
  confirmed(target: string): void {
    this.silent.delete(target);
  }

  /** Call this when a new channel replaces the old one. */
  clear(): void {
    this.silent.clear();
  }
}
