// The process of tools/commands/src/mutants/lasting-jest.ts. For each message, it runs one test file on the sources as
// they are now. It answers with its size in bytes.
import path from 'node:path';
import { runCLI } from 'jest';
import config from '../../../jest.config.mjs';

// Messages are arrays, because environment.mjs also reads them, as those of a Jest worker.
process.on('message', ([, request]) => void run(request));
process.on('disconnect', () => process.kill(0, 'SIGKILL'));

async function run({ file, testNamePattern, outputFile }) {
  const project = projectOf(file);
  const argv = { config: JSON.stringify(project), testNamePattern, outputFile, json: true, runInBand: true };
  await runCLI(argv, [project.rootDir]);
  process.send(process.memoryUsage.rss());
}

/** A configuration with only this file and its folder. Otherwise Jest would read the whole tree for each run. */
function projectOf(file) {
  const project = config.projects.find(({ testMatch: [pattern] }) => path.matchesGlob(file, pattern));
  return {
    ...project,
    roots: [`<rootDir>/${path.dirname(file)}`],
    testMatch: [`<rootDir>/${file}`],
    testTimeout: config.testTimeout,
    cacheDirectory: '<rootDir>/dist/jest-cache',
    watchman: false,
  };
}
