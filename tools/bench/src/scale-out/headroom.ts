import { availableParallelism, cpus } from 'node:os';

/** What a measurement has used, in cores. */
export interface Usage {
  /** The cores that the machine has. */
  readonly cores: number;
  /** All processes on the machine. */
  readonly machine: number;
  readonly generator: number;
}

/** Above this utilisation, processes wait for a core so often that the machine limits the result. */
const busyMax = 0.9;

/** Begins to watch the machine, and the load generator, which is this process. @returns a function that reads their usage since then */
export function watchUsage(): () => Usage {
  const [startedAtMs, own, busyBeforeMs] = [performance.now(), process.cpuUsage(), busyMs()];
  return () => {
    const elapsedMs = performance.now() - startedAtMs;
    const { user, system } = process.cpuUsage(own);
    return {
      cores: availableParallelism(),
      machine: (busyMs() - busyBeforeMs) / elapsedMs,
      generator: (user + system) / 1_000 / elapsedMs,
    };
  };
}

/**
 * Why a result shows the limit of the machine instead of the platform's, or undefined if it doesn't.
 * @param shared the sum of all CPU shares, or 0 without shares
 */
export function lackOfHeadroom({ cores, machine, generator }: Usage, shared: number): string | undefined {
  if (generator > busyMax) return `the load generator used ${generator.toFixed(2)} of its one core`;
  if (shared + generator > cores)
    return `the shares and the load generator add up to ${(shared + generator).toFixed(2)} of ${cores} cores, so lower --share`;
  if (machine > busyMax * cores)
    return `${machine.toFixed(2)} of ${cores} cores were busy, so use an idle or larger machine, or a small --share`;
  return undefined;
}

const busyMs = (): number =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
