import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

import type { TestReport } from '../mutants/mutant.js';

type FileReport = TestReport['testResults'][number];

/**
 * The only test files that may run again. They wait for Chromium or for a build of images, which can stall on a busy machine. Never
 * add a test about units or money: a rare fault there would pass at the second run.
 */
const retryable: readonly string[] = [
  'test/browser/console/scenes.drill-spec.ts',
  'test/browser/storefront/embedded.int-spec.ts',
  'test/browser/storefront/looks.drill-spec.ts',
  'test/browser/storefront/scenes.int-spec.ts',
  'test/drills/containers.drill-spec.ts',
];

/** How a time-out of Jest or of Playwright begins. A failed comparison begins otherwise, also one that `eventually` has waited for. */
const timeOut =
  /^(?:Error: )?thrown: "Exceeded timeout of \d+ ?ms|^(?:TimeoutError: )?\w+\.\w+: Timeout \d+ms exceeded/;

/** The files of a report that may run again: those on the list whose failures are all time-outs. */
export function filesToRetry(report: TestReport, root: string): FileReport[] {
  return report.testResults.filter((file) => {
    const failures = failuresOf(file);
    return (
      retryable.includes(path.relative(root, file.name)) &&
      !file.message.includes('Test suite failed to run') &&
      failures.length > 0 &&
      failures.every((failure) => timeOut.test(failure))
    );
  });
}

/** The first line of the first failure of a file. */
export const reasonOf = (file: FileReport): string => failuresOf(file)[0]?.split('\n')[0] ?? '';

const failuresOf = (file: FileReport): string[] =>
  file.assertionResults.flatMap(({ failureMessages }) => failureMessages.map((one) => stripVTControlCharacters(one)));
