import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';
import { logCpuTime } from './cpu-log.mjs';

/** The message that tells a worker to end (CHILD_MESSAGE_END of jest-worker). */
const end = 2;
let isPrepared = false;
/**
 * Each read of a global variable in a vm context calls into Node and then Jest's proxy. A lexical binding avoids both.
 * Globals that tests may replace, such as `Date` and `fetch`, must not be in this list.
 */
const builtIns = `Array, BigInt, Boolean, Error, Function, JSON, Map, Math, Number, Object, Promise, Reflect, RegExp, Set,
  String, Symbol, Uint8Array, WeakMap, WeakSet`;

/**
 * Logs the CPU time of each test file, and ends workers at once. Otherwise Node first frees the modules of all test
 * files. That takes more than the 0.5 s after which Jest warns about open handles, although there are none.
 */
export default class extends TestEnvironment {
  constructor(...args) {
    super(...args);
    runInContext(`const { ${builtIns} } = globalThis;`, this.context);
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
