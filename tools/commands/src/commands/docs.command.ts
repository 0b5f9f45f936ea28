import type { CommandContext } from './command.js';
import { runJest } from './jest-run.js';
import { tallyLine } from './tally.js';

/**
 * Writes the pages that are generated from tables in the code. Runs the tests that compare these pages with the tables, in a mode in
 * which they write the pages instead.
 */
export async function docsCommand({ note, stop }: CommandContext): Promise<number> {
  const { tally } = await runJest({
    projects: ['unit', 'drill'],
    patterns: [
      'test/architecture/pages.spec',
      'test/architecture/generated.spec',
      'test/architecture/model/model.drill-spec',
    ],
    urls: null,
    workersMax: 1,
    stop,
    note,
    env: { WRITE_PAGES: 'true' },
  });
  note(tallyLine(tally));
  return tally.failed === 0 && tally.passed > 0 ? 0 : 1;
}
