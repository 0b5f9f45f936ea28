import { describe, expect, it } from '@jest/globals';
import { faultMatrix } from '../drills/faults/fault-matrix.js';
import { files } from './source.js';

const rows = Object.values(faultMatrix).flat();

describe.each(rows.map((row) => [row.fault, row] as const))('%s', (_, { tests }) => {
  it('has tests that exist', () => {
    expect(tests.length).toBeGreaterThan(0);
    for (const { path, name } of tests)
      expect({ path, name, found: namesTest(path, name) }).toEqual({ path, name, found: true });
  });
});

/** Finds the name only as the first argument of a call, as in `it('NAME'` and `it.each(…)('NAME'`. */
function namesTest(path: string, name: string): boolean {
  const pattern = new RegExp(String.raw`\(\s*(['"\`])(?:(?!\1).)*${RegExp.escape(name)}`);
  return files(path).some(({ text }) => pattern.test(text));
}
