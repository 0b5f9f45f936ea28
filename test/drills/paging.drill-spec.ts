import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { FakeRobot, TcpProxy } from '@floodgate/platform/testing';
import { envOf, named, readManifests } from '../deploy/manifests.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { PrometheusClient } from '../support/monitoring/prometheus.client.js';
import { provideShellTools } from './on-call/terminal.js';
import { ClusterMonitoring } from './paging/cluster-monitoring.js';
import { runLastSteps, storedSecrets } from './paging/manual.js';
import { RenderedSecrets } from './production/rendered-secrets.js';

const startWithinMs = 400_000;
const testWithinMs = 240_000;
/** The promise of docs/operate/deploy.md. */
const promised = { timeoutMs: 120_000 };
const runbooks = 'https://git.example.com/floodgate/blob/main/docs/runbooks';

/** Uses the rules, routes and delays of the manifests for production, so each test takes as long as in a cluster. */
describe('promise: a stopped service pages within two minutes, in the chat that the manual sets up', () => {
  const manifests = readManifests('prod');
  let platform: Platform;
  let api: Api;
  let monitoring: ClusterMonitoring;
  let chat: FakeRobot;
  let postgres: TcpProxy;

  beforeAll(async () => {
    chat = await FakeRobot.start('slack');
    const secrets = new RenderedSecrets(manifests, '', storedSecrets(chat.url), { rabbitmq: '', postgres: '' });
    const { RUNBOOK_LINK = '' } = envOf(named(manifests, 'Deployment/notification').spec.template.spec.containers[0]);
    platform = await startPlatform({
      serviceEnv: async ({ databaseUrl }) => {
        postgres = new TcpProxy(new URL(databaseUrl));
        const database = { DATABASE_URL: await postgres.start() };
        const notification = { ...database, ...secrets.of('notification-secrets'), RUNBOOK_LINK };
        return { promotion: database, order: database, fulfilment: database, notification };
      },
    });
    api = new Api(platform.run);
    await provideShellTools(platform.logDir);
    monitoring = new ClusterMonitoring(manifests, secrets, platform);
    await monitoring.start();
  }, startWithinMs);
  afterAll(async () => {
    await monitoring?.stop();
    await platform?.stop();
    await postgres?.stop();
    await chat?.stop();
  });

  const expectHeard = (...parts: string[]) =>
    eventually(() => expect(chat.texts.join('\n')).toContain(parts.join('\n')), promised);
  async function alertsCheck(saleId: string): Promise<unknown> {
    const { rows } = expectStatus(200, await api.admin('operator', 'GET', `/sales/${saleId}/preflight`));
    return rows.find(({ check }: { check: string }) => check === 'alerts');
  }

  /** The processes are frozen, because the supervisor would start killed ones again. */
  async function expectPagesWithout(...names: string[]): Promise<void> {
    const pids = platform.run.services.filter(({ name }) => names.includes(name)).map(({ pid }) => pid);
    const up = () => new PrometheusClient(monitoring.prometheusUrl).query('up == 1');
    await eventually(async () => expect(await up()).toHaveLength(platform.run.services.length), promised);
    expect(chat.texts.join('\n')).not.toMatch(new RegExp(`no instance of (?:${names.join('|')})`));
    for (const pid of pids) process.kill(pid, 'SIGSTOP');
    monitoring.discoverAllBut(names);
    try {
      const pageOf = (name: string) => new RegExp(`FIRING page: ServiceDown\\n *no instance of ${name} answers`);
      await eventually(() => {
        for (const name of names) expect(chat.texts.join('\n')).toMatch(pageOf(name));
      }, promised);
    } finally {
      for (const pid of pids) process.kill(pid, 'SIGCONT');
      monitoring.discoverAllBut([]);
    }
  }

  it(
    'the last steps of docs/operate/deploy.md end the warning of the checks, send the test alert both ways, and arm a sale',
    async () => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expect(await alertsCheck(id)).toMatchObject({ warning: expect.stringContaining('no channel') });
      expect(await runLastSteps(api, monitoring.alertmanagerUrl, chat.url)).toContain('is ARMED');
      await expectHeard('FIRING page: TestAlert', 'This is a test.', `${runbooks}/README.md`);
      await expectHeard(`runbook: ${runbooks}/README.md`);
      await eventually(async () => expect(await alertsCheck(id)).not.toHaveProperty('warning'), promised);
    },
    testWithinMs,
  );

  it(
    'without Postgres, in which notification stores alerts',
    async () => {
      postgres.refuse();
      try {
        await expectHeard('FIRING page: PostgresAway', 'order cannot reach Postgres', `${runbooks}/postgres-away.md`);
      } finally {
        postgres.accept();
      }
    },
    testWithinMs,
  );

  it('without notification', () => expectPagesWithout('notification'), testWithinMs);

  // Together, which also shows that an alert needs none of them.
  it(
    'without gateway, promotion, seckill, order and fulfilment',
    () => expectPagesWithout('gateway', 'promotion', 'seckill', 'order', 'fulfilment'),
    testWithinMs,
  );
});
