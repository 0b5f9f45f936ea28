import { installCommonGlobals } from 'jest-util';
import Environment from './environment.mjs';

let shared = null;

/**
 * One environment for all test files of a worker, so that they can share packages (runtime.mjs). The global object is reset before
 * each file.
 */
export default class extends Environment {
  constructor(...args) {
    if (shared) return shared.renewed(args[1].testPath);
    super(...args);
    shared = this;
    this.clean = Object.getOwnPropertyDescriptors(this.global);
  }

  /** Keeps the global variables that a shared package sets while it loads, because later files do not load the package again. */
  keepGlobals(load) {
    const before = new Set(Reflect.ownKeys(this.global));
    const result = load();
    for (const key of Reflect.ownKeys(this.global))
      if (!before.has(key)) this.clean[key] = Object.getOwnPropertyDescriptor(this.global, key);
    return result;
  }

  renewed(testPath) {
    this.testPath = testPath;
    for (const key of Reflect.ownKeys(this.global)) if (!Object.hasOwn(this.clean, key)) delete this.global[key];
    for (const key of Reflect.ownKeys(this.clean))
      if (this.clean[key].configurable) Object.defineProperty(this.global, key, this.clean[key]);
    // A copy of `process`, without the variables and listeners of the previous file.
    const fresh = { Symbol, Date };
    installCommonGlobals(fresh, {});
    this.global.process = fresh.process;
    return this;
  }

  /** The base class would also destroy the vm context, which later files need. */
  async teardown() {
    this.fakeTimersModern.dispose();
    this._globalProxy.leftovers = [];
  }
}
