import { loadToolsConfig } from '../../tools/local-platform/src/config.js';

/** The servers that all tests share. Each test must use its own names for keys, queues and databases. */
export interface TestInfra {
  readonly redisUrl: string;
  readonly amqpUrl: string;
  readonly databaseUrl: string;
}

/** Returns the servers of this test run. */
export function infraUrls(): TestInfra {
  const { TEST_REDIS_URL, TEST_AMQP_URL, TEST_DATABASE_URL } = loadToolsConfig();
  if (TEST_REDIS_URL && TEST_AMQP_URL && TEST_DATABASE_URL)
    return { redisUrl: TEST_REDIS_URL, amqpUrl: TEST_AMQP_URL, databaseUrl: TEST_DATABASE_URL };
  throw new Error('only files named *.int-spec.ts, *.e2e-spec.ts or *.drill-spec.ts get servers');
}
