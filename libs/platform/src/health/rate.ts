import type { Counter } from '@prometheus-io/client';

/** An average over a longer time would hide what is happening now. */
const spanMaxMs = 30_000;

/** Turns a growing total into its rate since the previous reading. */
export class Rate {
  private last = { atMs: -Infinity, total: 0 };

  /** Null for the first reading after a pause, and after the total was reset. */
  of(total: number): number | null {
    const { last } = this;
    this.last = { atMs: performance.now(), total };
    const spanMs = this.last.atMs - last.atMs;
    return spanMs > 0 && spanMs <= spanMaxMs && total >= last.total ? ((total - last.total) * 1_000) / spanMs : null;
  }

  /** The rate of a metric's series that have these labels. */
  async ofCounter<L extends string>(
    counter: Counter<L>,
    wanted: Partial<Record<L, string>> = {},
  ): Promise<number | null> {
    const names = Object.keys(wanted) as L[];
    const series = (await counter.get()).values.filter(({ labels }) =>
      names.every((name) => labels[name] === wanted[name]),
    );
    return this.of(series.reduce((sum, { value }) => sum + value, 0));
  }
}
