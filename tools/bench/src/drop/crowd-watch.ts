import { setTimeout as pause } from 'node:timers/promises';

import type { RoundOptions } from '../comparisons/comparison.js';
import { totalUs } from '../measurement.js';
import { readCpu, readMemory, usedBetween, type Roots } from '../process-cpu.js';
import type { CrowdReport, Generator } from './generator.js';
import { count, generatorLoadMax, listOf, percent, whyInvalid } from './verdict.js';

interface Reading {
  readonly atMs: number;
  readonly platformUs: Record<string, number>;
  readonly generatorUs: number;
}

/** Shares of one core. */
interface Sample {
  readonly platform: number;
  readonly generator: number;
  readonly byProcess: Record<string, number>;
}

const sampleMs = 5_000;
/** A run ends after this many samples with a saturated generator, before it is too far behind to report. */
const saturatedSamplesMax = 4;

/** Samples a running crowd, prints the progress, and decides whether the run is valid. */
export class CrowdWatch {
  /** As of the last sample. */
  report!: CrowdReport;
  readonly memoryPeaks: Record<string, number> = {};
  private readonly samples: Sample[] = [];

  /** @param helpers the other processes on the generator's core @param zeroAtMs the moment from which progress lines count */
  constructor(
    private readonly roots: Roots,
    private readonly generator: Generator,
    private readonly helpers: readonly number[],
    private readonly zeroAtMs: number,
    private readonly options: Pick<RoundOptions, 'signal' | 'note'>,
  ) {}

  get invalid(): string | undefined {
    return whyInvalid(this.busiest('generator').generator, this.report.counts);
  }

  /** Where the time went, and what failed. */
  get remarks(): string[] {
    const { byRoute, slowByCause, errors } = this.report;
    const { platform, byProcess } = this.busiest('platform');
    return [
      `Requests: ${listOf(byRoute)}.`,
      `Slow or failed: ${listOf(slowByCause)}. Visitors who gave up: ${listOf(errors)}.`,
      `At its busiest, the platform used ${percent(platform)} of its core: ${listOf(byProcess, percent)}.`,
      `At its busiest, the load generator used ${percent(this.busiest('generator').generator)} of its core.`,
    ];
  }

  /** Takes samples until this time. It ends early once `isDone`, or if the generator keeps being saturated. */
  async until(endsAtMs: number, isDone: (report: CrowdReport) => boolean = () => false): Promise<void> {
    let last = this.read();
    for (let left = Math.max(1, Math.round((endsAtMs - Date.now()) / sampleMs)); left > 0; left--) {
      await pause(Math.max(0, endsAtMs - Date.now()) / left, undefined, { signal: this.options.signal });
      this.report = await this.generator.report();
      const now = this.read();
      this.record(last, now);
      last = now;
      const saturated = this.samples.filter(({ generator }) => generator > generatorLoadMax);
      if (isDone(this.report) || saturated.length >= saturatedSamplesMax) return;
    }
  }

  private busiest(side: 'platform' | 'generator'): Sample {
    return this.samples.reduce((most, sample) => (sample[side] > most[side] ? sample : most));
  }

  private read(): Reading {
    const { user, system } = process.cpuUsage();
    const others = Object.fromEntries([...this.generator.pids, ...this.helpers].entries());
    return { atMs: Date.now(), platformUs: readCpu(this.roots), generatorUs: user + system + totalUs(readCpu(others)) };
  }

  private record(before: Reading, after: Reading): void {
    const shareOf = (us: number): number => us / (1_000 * (after.atMs - before.atMs));
    const used = usedBetween(before.platformUs, after.platformUs);
    const byProcess = Object.fromEntries(Object.entries(used).map(([name, us]) => [name, shareOf(us)]));
    const platform = shareOf(totalUs(used));
    const generator = shareOf(after.generatorUs - before.generatorUs);
    this.samples.push({ platform, generator, byProcess });
    const memory = readMemory(this.roots);
    for (const [name, bytes] of Object.entries(memory))
      this.memoryPeaks[name] = Math.max(this.memoryPeaks[name] ?? 0, bytes);
    const { arrived, connected, requests, slow, results, paid } = this.report.counts;
    const parts = [
      `${count((after.atMs - this.zeroAtMs) / 1_000).padStart(5)} s`,
      `${count(arrived)} pages, ${count(connected)} connected`,
      `${count(requests)} requests, ${count(slow)} slow`,
      `${count(results)} results, ${paid} paid`,
      `platform ${percent(platform)} (proxy ${percent(byProcess['proxy']!)}, ${count(memory['proxy']! / 2 ** 20)} MiB)`,
      `generator ${percent(generator)}`,
    ];
    this.options.note(parts.join(' · '));
  }
}
