// jest.config.mjs loads this file without a build, so it imports only Node's modules.
import { globSync } from 'node:fs';

/**
 * The integration and end-to-end tests that `npm test` runs: those of the core promise. Each entry is the beginning of a path. To keep the
 * command within eight minutes on two cores, add one only if a unit or money depends on it.
 */
export const coreTests: readonly string[] = [
  // No overselling.
  'apps/gateway/src/reservation/',
  'apps/seckill/src/stock/reserve.int-spec.ts',
  'apps/seckill/src/stock/stock-model.int-spec.ts',
  'test/e2e/oversell.e2e-spec.ts',
  // The best rank wins.
  'test/integration/queue/',
  'test/e2e/walk/queue/',
  // The saga.
  'apps/order/src/purchase/place-order/purchase.saga.int-spec.ts',
  // Payments.
  'test/e2e/payment.e2e-spec.ts',
  'test/e2e/late-payment.e2e-spec.ts',
];

/**
 * End-to-end tests that start a platform of their own. They run before the shared platforms start: while a platform declares its queues,
 * a busy broker lets the requests of other platforms time out.
 */
export const withOwnPlatform: readonly string[] = ['walk.e2e-spec.ts', 'counts.e2e-spec.ts', 'console.e2e-spec.ts'];

/** `core` and `rest` have no file in common, and together they are `all`. */
export type TestSize = 'core' | 'rest' | 'all';

/**
 * The test files of a size, from the top folder. Drills belong to no size.
 * @throws if an entry of {@link coreTests} matches no test, because a renamed test would silently leave the core
 */
export function testFiles(root: string, size: TestSize): string[] {
  const pattern = '{apps,libs,tools,test}/**/*.{spec,int-spec,e2e-spec}.ts';
  const all = globSync(pattern, { cwd: root, exclude: ['**/node_modules', '**/dist'] }).sort();
  const gone = coreTests.filter((entry) => !all.some((file) => file.startsWith(entry)));
  if (gone.length > 0) throw new Error(`no test is at ${gone.join(', ')}: correct coreTests in test-files.ts`);
  return size === 'all' ? all : all.filter((file) => isCore(file) === (size === 'core'));
}

/** Most of the gateway's specs start the whole application, so they count as integration tests although they need no server. */
const isUnitTest = (file: string): boolean => file.endsWith('.spec.ts') && !file.startsWith('apps/gateway/');

const isCore = (file: string): boolean => isUnitTest(file) || coreTests.some((entry) => file.startsWith(entry));

/** Stages run one after the other, because they need different numbers of workers and platforms. */
export function stageOf(file: string): 'others' | 'own' | 'e2e' {
  if (!file.endsWith('.e2e-spec.ts')) return 'others';
  return withOwnPlatform.some((name) => file.endsWith(`/${name}`)) ? 'own' : 'e2e';
}
