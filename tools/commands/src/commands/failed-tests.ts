import path from 'node:path';

import { reasonOf, type TestReport } from '../mutants/mutant.js';

/** One line for each failed test of a report, and for each file that could not run: where it is, and why it has failed. */
export function failedTests({ testResults }: TestReport, root: string): string[] {
  return testResults.flatMap(({ name, message, assertionResults }) => {
    const file = path.relative(root, name);
    const failed = assertionResults.filter(({ status }) => status === 'failed');
    if (failed.length === 0) return message === '' ? [] : [`${file}: ${reasonOf(message)}`];
    return failed.map(({ fullName, failureMessages }) => `${file}: ${fullName}: ${reasonOf(failureMessages[0] ?? '')}`);
  });
}
