import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';

/** What to play, where, and what to write. */
export interface PlayOptions {
  name: string;
  run: RunFile;
  /** The JSON file for the report. */
  reportFile?: string;
  /** The NDJSON file for the history: every response to every key. */
  historyFile?: string;
  /** Replaces the scenario's seed. */
  seed?: number;
  /** People may buy in the sale too, in the browser: some units are kept for them, and the verdict includes their orders. */
  visitors?: boolean;
  /** A replay of real orders is slowed down to what the machine can do, which is measured first. */
  fitsMachine?: boolean;
  signal: AbortSignal;
  note: (line: string) => void;
}
