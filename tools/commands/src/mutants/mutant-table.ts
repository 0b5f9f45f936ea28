import path from 'node:path';
import { pathToFileURL } from 'node:url';

import type { Mutant } from './mutant.js';

/** Imported at run time, because the table belongs to the tests and is not compiled. Node strips its types. */
export async function readMutants(root: string): Promise<readonly Mutant[]> {
  const table = pathToFileURL(path.join(root, 'test/architecture/mutants/mutants.ts')).href;
  return ((await import(table)) as { mutants: readonly Mutant[] }).mutants;
}
