/**
 * @seconds 130
 * @alone It judges requests by when they were sent. On a full machine they reach a gateway seconds later, where the promise ends.
 */
import { afterAll, afterEach, beforeAll, describe, it } from '@jest/globals';
import { AppProcess, freePort } from '@floodgate/platform/testing';
import { randomUUID } from 'node:crypto';
import { Api } from '../support/api.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { raceTests } from './waiting-line/races.js';
import { expectReleasedClientsBuy } from './waiting-line/released-clients.js';

const secrets = { ENTRY_TOKEN_SECRET: randomUUID(), RECEIPT_SECRET: randomUUID() };
let platform: Platform;
let second: AppProcess;
let secondSeckill: AppProcess;
let api: Api;
let secondApi: Api;

beforeAll(async () => {
  platform = await startPlatform({
    serviceEnv: () => Promise.resolve({ gateway: secrets, promotion: { SALE_LANES: '2' } }),
  });
  const { run, namespace } = platform;
  const port = await freePort();
  const common = { NODE_ENV: 'test', AMQP_URL: run.rabbitmq.url, NAMESPACE: namespace };
  const own = { PORT: String(port), JWT_SECRET: run.jwtSecret, TRUSTED_PROXIES: '127.0.0.0/8' };
  second = await AppProcess.start('gateway', { ...common, ...secrets, ...own });
  secondSeckill = await AppProcess.start('seckill', { ...common, REDIS_URL: run.redis.url });
  api = new Api(run);
  secondApi = new Api({ ...run, gatewayUrl: `http://127.0.0.1:${port}` });
}, 300_000);
afterEach(() => api.resetSwitches());
afterAll(async () => {
  await Promise.all([second?.stop(), secondSeckill?.stop()]);
  await platform?.stop();
});

describe('promise: no buyer who answers within three seconds is overtaken, and a bot wins only by its place', () => {
  raceTests(() => ({ platform, gateways: [api, secondApi] }));
});

it('promise: the clients of all releases buy in a sale with a line', () => expectReleasedClientsBuy([api, secondApi]));
