import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

import type { TestReport } from '../mutants/mutant.js';

const reasonCharactersMax = 300;

/** One line for each failed test of a report, and for each file that could not run: where it is, and why it has failed. */
export function failedTests({ testResults }: TestReport, root: string): string[] {
  return testResults.flatMap(({ name, message, assertionResults }) => {
    const file = path.relative(root, name);
    const failed = assertionResults.filter(({ status }) => status === 'failed');
    if (failed.length === 0) return message === '' ? [] : [`${file}: ${reasonOf(message)}`];
    return failed.map(({ fullName, failureMessages }) => `${file}: ${fullName}: ${reasonOf(failureMessages[0] ?? '')}`);
  });
}

/** The start of a message, without its stack. */
const reasonOf = (message: string): string =>
  stripVTControlCharacters(message)
    .split(/\n\s+at /, 1)[0]!
    .replaceAll(/\s+/g, ' ')
    .trim()
    .slice(0, reasonCharactersMax);
