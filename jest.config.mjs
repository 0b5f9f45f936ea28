import './test/support/jest/node-flags.mjs';
import { bundledPackages } from './test/support/jest/bundled-packages.mjs';
import { withOwnPlatform } from './tools/commands/src/commands/test-files.ts';

/** Compiles decorators with metadata, as the bundler does: Nest's injection reads the types of constructor parameters. */
const swc = {
  swcrc: false,
  jsc: {
    target: 'es2024',
    parser: { syntax: 'typescript', decorators: true },
    transform: { legacyDecorator: true, decoratorMetadata: true, useDefineForClassFields: false },
    keepClassNames: true,
  },
  module: { type: 'es6' },
  // Inline, because a debugger finds only such maps.
  sourceMaps: 'inline',
};

const common = {
  rootDir: import.meta.dirname,
  roots: ['<rootDir>/apps', '<rootDir>/libs', '<rootDir>/tools', '<rootDir>/test'],
  runner: '<rootDir>/test/support/jest/runner.mjs',
  runtime: '<rootDir>/test/support/jest/runtime.mjs',
  testEnvironment: '<rootDir>/test/support/jest/environment.mjs',
  testEnvironmentOptions: { customExportConditions: ['@floodgate/source', 'node', 'node-addons'] },
  // Watch mode sees only changes of files with these endings.
  moduleFileExtensions: ['js', 'mjs', 'cjs', 'ts', 'tsx', 'json', 'node', 'lua', 'sql', 'yaml', 'css', 'html'],
  extensionsToTreatAsEsm: ['.ts'],
  transform: { '^.+\\.ts$': ['@swc/jest', swc] },
  moduleNameMapper: {
    ...bundledPackages(import.meta.dirname),
    // Jest compiles no components. The tables of texts need only this file of the package.
    '^@floodgate/pages$': '<rootDir>/libs/pages/src/texts/texts-of.ts',
    '^\\./openapi-files\\.js$': '<rootDir>/test/support/jest/cached-openapi-files.ts',
    '^(\\.{1,2}/.*)\\.js$': '$1',
  },
  modulePathIgnorePatterns: ['<rootDir>/dist/', '<rootDir>/.floodgate/', '<rootDir>/.nx/'],
};
const ownPlatformPatterns = withOwnPlatform.map((name) => `**/${name}`);

export default {
  testSequencer: '<rootDir>/test/support/jest/sequencer.mjs',
  // Jest ignores the timeouts of projects, so this one is long enough for the slowest tests, which start the whole platform.
  testTimeout: 180_000,
  // Jest's default is one worker on two cores, but tests with servers spend half of their time waiting.
  maxWorkers: 3,
  // Jest never frees the modules of a finished test file, about 20 MB each, so workers are replaced. Not earlier,
  // because a new worker needs several seconds of CPU time to start Jest and compile the packages.
  workerIdleMemoryLimit: '900MB',
  // A large process needs time to free its memory. By default, Jest kills it after 0.5 s and warns of a leak.
  workerGracefulExitTimeout: 10_000,
  projects: [
    // Tests without I/O.
    { ...common, displayName: 'unit', testMatch: ['**/*.spec.ts'] },
    // Tests with real servers. Most are beside the source files.
    { ...common, displayName: 'integration', testMatch: ['**/*.int-spec.ts'] },
    // Tests of the whole platform. Each file tests one promise to its users.
    { ...common, displayName: 'e2e-own', testMatch: ownPlatformPatterns },
    {
      ...common,
      displayName: 'e2e',
      testMatch: ['**/*.e2e-spec.ts', ...ownPlatformPatterns.map((pattern) => `!${pattern}`)],
    },
    // Tests that take minutes: kills, chaos, sieges, rolling restarts, clusters. `npm run drills` runs them.
    { ...common, displayName: 'drill', testMatch: ['**/*.drill-spec.ts'] },
  ],
};
