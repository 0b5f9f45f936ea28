import type { CommandContext } from './command.js';
import { runJestAlone } from './jest-run.js';

/** Explores the model in test/architecture/model with larger bounds than its drill. Takes minutes and some gigabytes of memory. */
export function modelCommand(context: CommandContext): Promise<number> {
  return runJestAlone(context, {
    projects: ['drill'],
    patterns: ['test/architecture/model/model.drill-spec'],
    env: { MODEL_BOUNDS: 'large' },
  });
}
