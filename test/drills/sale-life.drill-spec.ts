/**
 * @seconds 220
 */
import { afterAll, beforeAll, describe, it } from '@jest/globals';
import { crashDirOf } from '../../tools/local-platform/src/supervisor/test-platform.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { archiveTests } from './sale-life/archive.js';
import { cacheTests } from './sale-life/cache.js';
import { postgresTests } from './sale-life/postgres.js';
import { rehearsalTests } from './sale-life/rehearsal.js';

// These tests share one platform, because its start takes longer than most of them.
describe('from the rehearsal of a sale to its archive', () => {
  let platform: Platform;
  beforeAll(async () => {
    platform = await startPlatform({
      serviceEnv: (_urls, stateDir) =>
        Promise.resolve({ promotion: { SALE_LANES: '4' }, order: { CRASH_DIR: crashDirOf(stateDir) } }),
    });
  });
  afterAll(() => platform?.stop());
  const started = (): Platform => platform;
  let expectRehearsalsRemoved: () => Promise<void>;

  describe('promise: a sale can be rehearsed on the running platform', () => {
    expectRehearsalsRemoved = rehearsalTests(started);
  });
  // The platform removes the rehearsals meanwhile.
  describe('promise: a cache answers most requests of a crowd that waits for an opening', () => {
    cacheTests(started);
  });
  it('promise: nothing remains of a rehearsal, also if it was interrupted', () => expectRehearsalsRemoved());

  describe('promise: an ended sale leaves Redis, and nothing is lost with it', () => {
    archiveTests(started);
  });
  describe('promise: a slow Postgres loses no accepted buyer, and the platform can be restored from its backup', () => {
    postgresTests(started);
  });
});
