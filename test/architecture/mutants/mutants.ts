import { globSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

// Dynamic imports, because Node also loads this table directly, without compiling it.
const tables = await Promise.all(
  globSync('*-mutants.ts', { cwd: fileURLToPath(new URL('.', import.meta.url)) })
    .sort()
    .map(async (file) => Object.values((await import(`./${file}`)) as Record<string, readonly Mutant[]>).flat()),
);

/**
 * The guards whose loss would cost a unit, money or fairness, or give away a right or personal data, each with the test that fails without it.
 * Each file of this folder holds the guards of one promise. `npm run mutants` removes one guard at a time.
 */
export const mutants: readonly Mutant[] = tables.flat();
