/**
 * @seconds 105
 */
import { afterAll, beforeAll, describe } from '@jest/globals';
import { startPlatform, type Platform } from '../support/platform.js';
import { loginTests } from './buyer-mails/login.js';
import { reminderTests } from './buyer-mails/reminders.js';

let platform: Platform;
beforeAll(async () => {
  const gateway = { NODE_ENV: 'production', DEV_LOGIN: 'false', STAFF_MAIL_LOGIN: 'false', LOG_LEVEL: 'debug' };
  const serviceEnv = () => Promise.resolve({ gateway, notification: { LOG_LEVEL: 'debug' } });
  platform = await startPlatform({ mailbox: true, serviceEnv });
});
afterAll(() => platform?.stop());

describe('promise: buyers log in by mail, at a gateway in production that has no identity provider', () => {
  loginTests(() => platform);
});
describe('promise: a buyer gets one reminder, and corrections until the buyer unsubscribes', () => {
  reminderTests(() => platform);
});
