import { TestEnvironment } from 'jest-environment-node';
import { logCpuTime } from './cpu-log.mjs';

/** The message that tells a worker to end (CHILD_MESSAGE_END of jest-worker). */
const end = 2;
let isPrepared = false;

/**
 * Logs the CPU time of each test file, and ends workers at once. Otherwise Node first frees the modules of all test
 * files. That takes more than the 0.5 s after which Jest warns about open handles, although there are none.
 */
export default class extends TestEnvironment {
  constructor(...args) {
    super(...args);
    this.testPath = args[1].testPath;
    if (isPrepared || !process.send) return;
    isPrepared = true;
    process.on('message', ([kind]) => {
      if (kind === end) process.kill(process.pid, 'SIGKILL');
    });
  }

  async handleTestEvent({ name }) {
    if (name === 'teardown') logCpuTime(this.testPath);
  }
}
