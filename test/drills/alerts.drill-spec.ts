/**
 * @seconds 460
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { expectPageAboutQuota } from './alerts/mail-quota.js';
import { sendTestAlert } from './alerts/manual.js';
import { outageTests } from './alerts/outages.js';
import { expectCleanDemo, expectPageAboutRefusedOrders } from './alerts/troubled-orders.js';
import { promised, runbooks, WatchedPlatform } from './alerts/watched-platform.js';

const startWithinMs = 400_000;
const testWithinMs = 400_000;

/** Uses the rules, routes and delays of the chart's production example, so each alert takes as long as in a cluster. */
describe('promise: the team hears of each fault once, in the chat that the manual sets up, and of nothing else', () => {
  const watched = new WatchedPlatform();
  let draftId: string;
  beforeAll(() => watched.start(), startWithinMs);
  afterAll(() => watched.stop());

  async function alertsCheck(): Promise<unknown> {
    const { rows } = expectStatus(200, await watched.api.admin('operator', 'GET', `/sales/${draftId}/preflight`));
    return rows.find(({ check }: { check: string }) => check === 'alerts');
  }

  it('the commands of docs/operate/helm.md send the test alert both ways', async () => {
    const { api, monitoring, chat } = watched;
    draftId = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}]))).id;
    expect(await alertsCheck()).toMatchObject({ warning: expect.stringContaining('Alerts are not being delivered') });
    await sendTestAlert(api, monitoring.alertmanagerUrl, chat.url);
    await watched.untilHeard(['FIRING page: TestAlert', 'This is a test.', `${runbooks}/README.md`]);
    await watched.untilHeard([`runbook: ${runbooks}/README.md`]);
  });

  // They run at the same time, because each of them mostly waits.
  describe('while the platform sells', () => {
    let quota: Promise<void>;
    let refusals: Promise<void>;
    let demo: Promise<void>;
    beforeAll(() => {
      quota = expectPageAboutQuota(watched);
      refusals = expectPageAboutRefusedOrders(watched);
      // The mail server's outage begins first, because its alert takes longest.
      demo = eventually(() => expect(watched.mail.refusals).toBeGreaterThan(0), promised).then(() =>
        expectCleanDemo(watched),
      );
      // The tests report the failures.
      void Promise.allSettled([quota, refusals, demo]);
    });

    it(
      'a used-up quota of the mail server pages within three minutes, and loses no mail',
      () => expect(quota).resolves.toBeUndefined(),
      testWithinMs,
    );
    it(
      'a rule that refuses a tenth of the orders pages with queue and error',
      () => expect(refusals).resolves.toBeUndefined(),
      testWithinMs,
    );
    it('the sale of the demo ends clean', () => expect(demo).resolves.toBeUndefined(), testWithinMs);

    it('each of the two faults pages once, and the demo and the unpaid orders raise nothing', async () => {
      const faults = ['email-server-down', 'messages-failing'];
      const paged = await watched.prometheus.query(
        'count by (alertname, cause) (count_over_time(ALERTS{alertstate="firing", severity="page"}[1h]))',
      );
      expect(paged.map(({ metric }) => metric['cause'] ?? metric['alertname']!).toSorted()).toEqual(faults);
      expect(watched.heard().toSorted()).toEqual([...faults.map(() => 'BuyersFailing'), 'TestAlert', 'TestAlert']);
    });
  });

  it('the checks before a sale no longer warn, because the watchdog has arrived', async () => {
    await eventually(async () => expect(await alertsCheck()).not.toHaveProperty('warning'), promised);
  });

  describe('outages', () => {
    outageTests(watched);
  });
});
