import { appendFileSync, closeSync, openSync, readSync, statSync } from 'node:fs';
import path from 'node:path';

const progressEveryMs = 30_000;
/** How much of the log is shown with a failure. */
const logBytesMax = 3_000;

/**
 * The reporter of long runs: a line of progress now and then, and everything about a failure. All other output of Jest and
 * of the tests is in the file TEST_LOG. This reporter writes to the file TEST_PROGRESS, which the test command prints.
 */
export default class {
  /** The size of the log at the start of each running file. */
  running = new Map();

  constructor({ rootDir }) {
    this.nameOf = (file) => path.relative(rootDir, file);
  }

  onRunStart(results) {
    this.results = results;
    this.timer = setInterval(() => this.progress(), progressEveryMs).unref();
  }

  onTestFileStart(test) {
    this.running.set(test.path, statSync(process.env.TEST_LOG).size);
  }

  onTestFileResult(test, { failureMessage, console: entries = [] }, results) {
    this.results = results;
    const logStart = this.running.get(test.path) ?? 0;
    this.running.delete(test.path);
    if (!failureMessage) return;
    print(`\nFAIL ${this.nameOf(test.path)}\n${failureMessage}`);
    for (const { type, message } of entries) print(`console.${type}: ${message}`);
    if (/(?:e2e|drill)-spec/.test(test.path)) print('The logs of its platform are in .floodgate/test-*-e2e-*/logs.');
    const log = logSince(logStart);
    if (log !== '')
      print(`Logged while this file ran, also by other files (all is in ${process.env.TEST_LOG}):\n${log}\n`);
  }

  onRunComplete() {
    clearInterval(this.timer);
  }

  progress() {
    const { numPassedTestSuites, numFailedTestSuites, numTotalTestSuites, startTime } = this.results;
    const seconds = Math.round((Date.now() - startTime) / 1_000);
    const failed = numFailedTestSuites > 0 ? `, ${numFailedTestSuites} failed` : '';
    const running = [...this.running.keys()].map((file) => path.basename(file, '.ts')).join(', ');
    print(
      `  ${seconds} s: ${numPassedTestSuites + numFailedTestSuites} of ${numTotalTestSuites} files${failed}; now ${running}`,
    );
  }
}

const print = (text) => appendFileSync(process.env.TEST_PROGRESS, `${text}\n`);

function logSince(start) {
  const end = statSync(process.env.TEST_LOG).size;
  const buffer = Buffer.alloc(Math.min(end - start, logBytesMax));
  const file = openSync(process.env.TEST_LOG);
  readSync(file, buffer, { position: end - buffer.length });
  closeSync(file);
  const text = buffer.toString().trimEnd();
  return buffer.length < end - start ? text.slice(text.indexOf('\n') + 1) : text; // Without a line that was cut.
}
