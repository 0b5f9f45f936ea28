import { Script } from 'node:vm';
import JestRuntime from 'jest-runtime';

/** Compiled code by file name. A script holds no values, and belongs to no vm context. */
const scripts = new Map();

/**
 * Compiles each installed CommonJS file once per worker. Every test file still evaluates it in its own context, as
 * with Jest's default runtime, so removing this class changes only the speed.
 */
export default class extends JestRuntime {
  constructor(config, environment, ...others) {
    super(config, environment, ...others);
    const { executor } = this;
    const compile = executor.compile.bind(executor);
    executor.compile = (source, file) => {
      const context = environment.getVmContext();
      if (!context || !file.includes('/node_modules/')) return compile(source, file);
      if (!scripts.has(file)) scripts.set(file, reusableScript(source, file, executor.injectedModuleParameters));
      return scripts.get(file)?.runInContext(context) ?? compile(source, file);
    };
  }
}

/** Returns null for code that Jest must compile itself. */
function reusableScript(source, filename, parameters) {
  // A dynamic import is bound to the test file for which it was compiled. The bundles use `require` instead.
  if (!filename.includes('/test-packages-') && /\bimport\(/.test(source)) return null;
  try {
    return new Script(`(function (${parameters.join()}) {\n${source}\n})`, { filename, lineOffset: -1 });
  } catch {
    return null; // Jest loads it as an ES module, or reports the syntax error.
  }
}
