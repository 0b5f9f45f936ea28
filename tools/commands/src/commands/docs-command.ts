import type { CommandContext } from './command.js';
import { runJestAlone } from './jest-run.js';

/**
 * Writes the pages that are generated from tables in the code. Runs the tests that compare these pages with the tables, in a mode in
 * which they write the pages instead.
 */
export function docsCommand(context: CommandContext): Promise<number> {
  return runJestAlone(context, {
    projects: ['unit', 'drill'],
    patterns: [
      'test/architecture/pages.spec',
      'test/architecture/generated.spec',
      'test/architecture/model/model.drill-spec',
    ],
    env: { WRITE_PAGES: 'true' },
  });
}
