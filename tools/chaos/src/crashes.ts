import { armFileOf, type CrashPoint } from '@floodgate/platform';
import { readPassages, type Passage } from '@floodgate/platform/faults';
import { existsSync, mkdirSync } from 'node:fs';
import { writeFileAtomically } from '@floodgate/local-platform/process/atomic-file.js';
import { signalIfRunning } from '@floodgate/local-platform/process/owned-process.js';

import { eventually } from '@floodgate/local-platform/support/eventually.js';

/** A starting process reads the file that names its crash point within this time. */
export const startsWithinMs = 10_000;
const readWithinMs = 60_000;

/** Makes running processes die at crash points, and counts these deaths. */
export class Crashes {
  constructor(
    private readonly folder: string,
    private readonly pidOf: (service: string) => number,
  ) {}

  /**
   * Makes the service kill itself when it reaches the crash point for the `nth` time. Resolves when the service has read the file.
   * @param quietMs sends no signal during this time, because a starting process reads the file without one
   */
  async arm(service: string, point: CrashPoint, nth = 1, quietMs = 0): Promise<void> {
    const file = armFileOf(this.folder, service);
    mkdirSync(this.folder, { recursive: true });
    writeFileAtomically(file, `${point}@${nth}`);
    let signalled = 0;
    let fromMs = performance.now() + quietMs;
    await eventually(
      () => {
        const pid = this.pidOf(service);
        // A starting process has no handler for the signal yet, and would die. It reads the file without one.
        if (signalled !== 0 && pid !== signalled) {
          signalled = 0;
          fromMs = performance.now() + startsWithinMs;
        }
        if (existsSync(file) && performance.now() >= fromMs) signalIfRunning((signalled = pid), 'SIGUSR2');
        if (existsSync(file)) throw new Error(`${service} has not read ${file}`);
      },
      { timeoutMs: readWithinMs },
    );
  }

  /** How often a process died at this point. */
  hits(point: CrashPoint): number {
    return this.passages().filter((passage) => passage.point === point && passage.what === 'killed').length;
  }

  passages(): Passage[] {
    return readPassages(this.folder);
  }
}
