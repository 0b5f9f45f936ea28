import { expect, it, jest } from '@jest/globals';
import type { Database } from '@floodgate/platform';
import { DeliveryError } from '../channels/delivery-error.js';
import { DispatchRun } from './dispatch-run.js';
import type { ClaimedMail } from './mail-queue.js';
import { MailRows } from './mail-rows.js';

const database = { query: async () => [] } as unknown as Database;
const rows = new MailRows(database, { name: 'mail', key: ['rid'], failedState: 'given-up', isOwed: 'true' });
const options = { connections: 1, countMax: 1, isProbe: false, stopping: new AbortController().signal };

it.each([
  ['no-address', 1, 'debug'],
  ['no-address', 10_000, 'debug'],
  ['recipient-refused', 1, 'warn'],
  ['rejected', 1, 'warn'],
  ['rejected', 10_000, 'error'],
] as const)('the problem %s at attempt %i is logged as %s', async (problem, attempts, level) => {
  const send = () => Promise.reject(new DeliveryError(problem, 'not sent'));
  const mail: ClaimedMail = { key: ['r'], kind: 'paid', attempts, about: { rid: 'r' }, send, finish: send };
  const run = new DispatchRun({ stream: 'transactional', rows, claim: async () => [mail] }, options);
  const logged: string[] = [];
  for (const name of ['debug', 'warn', 'error'] as const)
    jest.spyOn(run['log'], name).mockImplementation(() => void logged.push(name));
  await run.run();
  expect(logged).toEqual([level]);
});
