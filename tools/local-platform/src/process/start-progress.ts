/** One look at a server that starts. */
export interface StartSample {
  readonly atMs: number;
  /** The CPU time that it has used so far. */
  readonly cpuMs: number;
  /** Whether it runs, or waits for a CPU or a disk. */
  readonly isRunnable: boolean;
  readonly log: string;
}

/** With a smaller share of a core, a server only answers probes and repeats its attempts to connect. */
const busyShare = 0.2;
/** Ends a start that is stuck in a loop: it may use this many times its idle limit in CPU time, which load does not increase. */
const cpuLimitFactor = 10;

/**
 * Tells a slow start from a stuck one. Time in which the server works, or waits for the machine, does not count towards its limit. A new
 * kind of line in its log resets the limit; a line that it repeats with other numbers does not.
 */
export class StartProgress {
  private readonly lines = new Set<string>();
  private idleMs = 0;
  private cpuMs = 0;

  constructor(
    private readonly idleMaxMs: number,
    private last: StartSample,
  ) {}

  /** @returns why the start counts as stuck; null while it makes progress */
  evaluate(sample: StartSample): string | null {
    const passedMs = sample.atMs - this.last.atMs;
    const usedMs = Math.max(0, sample.cpuMs - this.last.cpuMs); // A restart begins at 0.
    const known = this.lines.size;
    for (const line of sample.log.split('\n')) if (line !== '') this.lines.add(line.replaceAll(/\w*\d\w*/g, '0'));
    this.last = sample;
    this.cpuMs += usedMs;
    if (this.lines.size > known) this.idleMs = 0;
    else if (!sample.isRunnable && usedMs < passedMs * busyShare) this.idleMs += passedMs;

    if (this.idleMs > this.idleMaxMs) return `made no progress for ${this.idleMaxMs / 1000} s`;
    if (this.cpuMs > this.idleMaxMs * cpuLimitFactor) return `used ${Math.round(this.cpuMs / 1000)} s of CPU time`;
    return null;
  }
}
