import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { writeFileAtomically } from '@floodgate/local-platform/process/atomic-file.js';
import { eventually } from '@floodgate/local-platform/support/eventually.js';
import type { AppName } from '@floodgate/local-platform/supervisor/services.js';

const takenWithinMs = 60_000;

/** Sets the clocks of running processes, which preload skewed-clock.mjs. */
export class Clocks {
  constructor(private readonly folder: string) {
    mkdirSync(folder, { recursive: true });
  }

  /** Environment variables that make a process's clock adjustable. */
  environmentOf(app: AppName): Record<string, string> {
    const preload = path.join(repositoryRoot(), 'tools/chaos/src/skewed-clock.mjs');
    return { NODE_OPTIONS: `--import=${pathToFileURL(preload).href}`, CLOCK_SKEW_FILE: this.fileOf(app) };
  }

  /** Sets the clock of a process `skewMs` ahead (negative: behind). Resolves when the process uses it. */
  async set(app: AppName, skewMs: number): Promise<void> {
    const file = this.fileOf(app);
    writeFileAtomically(file, String(skewMs));
    await eventually(
      () => {
        if (readFileSync(`${file}.seen`, 'utf8') !== String(skewMs)) throw new Error(`${app} has not read ${file}`);
      },
      { timeoutMs: takenWithinMs },
    );
  }

  private fileOf(app: AppName): string {
    return path.join(this.folder, app);
  }
}
