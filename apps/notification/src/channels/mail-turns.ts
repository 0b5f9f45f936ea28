import Denque from 'denque';

/**
 * The priorities of mails, the most urgent first. `login`: a buyer waits for the code. `frequent-login`: the same, for a client or an
 * address that asks often. `usual`: mails about orders, and to the team. `bulk`: the same mail to many buyers.
 */
const priorities = ['login', 'frequent-login', 'usual', 'bulk'] as const;
export type MailPriority = (typeof priorities)[number];

/**
 * Decides which mail gets the next connection. The server may take minutes for a mail, so the order alone is not enough: a login has one
 * connection more than the others, and bulk mails get at most half of them, unless the server is theirs alone.
 */
export class MailTurns {
  private readonly waiting = new Map(priorities.map((priority) => [priority, new Denque<() => void>()]));
  private sending = 0;
  private sendingBulk = 0;

  constructor(
    private readonly connections: number,
    readonly bulkMax = Math.max(1, Math.floor(connections / 2)),
  ) {}

  /** Calls `send` when it is this mail's turn. @throws the reason of `until`, if it is aborted before that */
  async take<T>(priority: MailPriority, until: AbortSignal, send: () => Promise<T>): Promise<T> {
    await this.turnOf(priority, until);
    try {
      return await send();
    } finally {
      this.count(priority, -1);
      this.callNext();
    }
  }

  private turnOf(priority: MailPriority, until: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      until.throwIfAborted();
      const giveUp = (): void => reject(until.reason);
      until.addEventListener('abort', giveUp, { once: true });
      this.waiting.get(priority)?.push(() => {
        if (until.aborted) return;
        until.removeEventListener('abort', giveUp);
        this.count(priority, 1);
        resolve();
      });
      this.callNext();
    });
  }

  private callNext(): void {
    for (const [priority, queue] of this.waiting) while (!queue.isEmpty() && this.hasRoom(priority)) queue.shift()?.();
  }

  private hasRoom(priority: MailPriority): boolean {
    if (priority === 'login') return this.sending <= this.connections;
    return this.sending < this.connections && (priority !== 'bulk' || this.sendingBulk < this.bulkMax);
  }

  private count(priority: MailPriority, change: 1 | -1): void {
    this.sending += change;
    if (priority === 'bulk') this.sendingBulk += change;
  }
}
