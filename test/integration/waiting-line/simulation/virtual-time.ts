import { setImmediate as nextTurn } from 'node:timers/promises';

const tickMs = 10;

/** A clock that stands still while Redis works, and then jumps to the next sleeper. So a run depends only on its seed. */
export class VirtualTime {
  private readonly sleepers = new Map<number, (() => void)[]>();
  private readonly commands = new Set<Promise<unknown>>();
  private tick = 0;

  constructor(private readonly startMs: number) {}

  readonly now = (): number => this.startMs + this.tick * tickMs;

  readonly sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      const tick = this.tick + Math.max(1, Math.round(ms / tickMs));
      const sleepers = this.sleepers.get(tick);
      if (sleepers) sleepers.push(resolve);
      else this.sleepers.set(tick, [resolve]);
    });

  readonly until = (atMs: number): Promise<void> => this.sleep(atMs - this.now());

  /** Keeps the clock still until this real work has ended. */
  waitFor<T>(command: Promise<T>): Promise<T> {
    const ended: Promise<unknown> = command.catch(() => undefined).then(() => this.commands.delete(ended));
    this.commands.add(ended);
    return command;
  }

  /** Wakes the sleepers until this time. Those that sleep longer never wake. */
  async run(untilMs: number): Promise<void> {
    await this.idle();
    while (this.now() < untilMs) {
      const sleepers = this.sleepers.get(++this.tick);
      if (!sleepers) continue;
      this.sleepers.delete(this.tick);
      for (const wake of sleepers) wake();
      await this.idle();
    }
  }

  private async idle(): Promise<void> {
    do {
      await Promise.all(this.commands);
      // Batchers gather their requests for one turn of the event loop.
      await nextTurn();
      await nextTurn();
    } while (this.commands.size > 0);
  }
}
