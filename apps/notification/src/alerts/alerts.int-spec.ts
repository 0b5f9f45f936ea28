import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { Database, InternalRoutes, Jobs, metrics } from '@floodgate/platform';
import { callOf, eventually, FakeRobot, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../app.module.js';
import { WatchdogJob } from './watchdog.job.js';

const secrets = ['alerts-q7Hk2ZpX9vLw4NbT8sRd3YcMf6GjUa5E', 'next-Wm4xTz8BqK1nVy6PcRj3HsLd9FgAe7Ui'];
const actor = { accountId: 'o-test', roles: ['operator'] };
let service: RunningService;
let robot: FakeRobot;

const start = (beside?: RunningService['place']): Promise<RunningService> =>
  startService(
    (urls) => AppModule.with({ ...urls, ALERTS_SECRET: secrets, WATCHDOG_AWAY_S: 60, OUTBOUND_PORTS: [443] }),
    (builder) => builder,
    beside,
  );
beforeAll(async () => {
  robot = await FakeRobot.start('webhook');
  service = await start();
  expect(
    await service.client.request(
      'saveChannel',
      callOf({
        actor,
        path: { name: 'on-call' },
        body: { kind: 'webhook', url: robot.url, secret: robot.secret, hears: ['alerts'] },
      }),
    ),
  ).toMatchObject({ ok: true });
});
afterAll(async () => {
  await service.stop();
  await robot.stop();
});
beforeEach(async () => {
  await settled();
  robot.heard.length = 0;
});

/** The format of Alertmanager 0.28. */
const payload = (...alerts: object[]) => ({
  version: '4',
  groupKey: '{}:{alertname="BuyersFailing"}',
  truncatedAlerts: 0,
  status: 'firing',
  receiver: 'floodgate',
  groupLabels: {},
  commonLabels: {},
  commonAnnotations: {},
  externalURL: 'http://alertmanager:9093',
  alerts,
});
const alert = (changes: object = {}) => ({
  status: 'firing',
  labels: { alertname: 'BuyersFailing', severity: 'page', service: 'seckill' },
  annotations: { summary: 'Redis does not answer', runbook: 'docs/runbooks/redis.md#redis-is-down' },
  startsAt: '2026-11-28T10:00:00.000Z',
  endsAt: '0001-01-01T00:00:00Z',
  generatorURL: 'http://prometheus:9090/graph',
  fingerprint: 'a1b2c3d4e5f60718',
  ...changes,
});
const post = (body: unknown, authorization: string | undefined = `Bearer ${secrets[0]}`, to = service) =>
  to.get(InternalRoutes).find('/alerts')!({
    authorization,
    body: Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)),
  });
/** Lifts the channel's rate limit until no message waits. */
const settled = (to = service) =>
  eventually(async () => {
    await to.get(Database).query("UPDATE channel SET next_at = '-infinity', sent_at = '{}'");
    await to.get(Jobs).run('team-messages');
    expect(await to.get(Database).query("SELECT FROM team_message WHERE state = 'pending'")).toEqual([]);
  });

describe('an alert', () => {
  it('is sent once, even if it is repeated, and once more when it is resolved', async () => {
    expect(await post(payload(alert()))).toEqual({ status: 200, body: { alerts: 1, added: 1 } });
    expect(await post(payload(alert()), `Bearer ${secrets[1]}`)).toEqual({
      status: 200,
      body: { alerts: 1, added: 0 },
    });
    await settled();
    await post(payload(alert({ startsAt: '2026-11-28T10:00:00Z' })));
    await post(payload(alert({ status: 'resolved', endsAt: '2026-11-28T10:05:00Z' })));
    await settled();
    expect(robot.texts).toEqual([
      'FIRING page: BuyersFailing\nRedis does not answer\nservice=seckill\nsince 2026-11-28T10:00:00.000Z\nrunbook: docs/runbooks/redis.md#redis-is-down\nhttp://alertmanager:9093',
      'resolved: BuyersFailing\nRedis does not answer\nservice=seckill\nsince 2026-11-28T10:00:00.000Z',
    ]);
  });

  it('with control characters is sent as one line', async () => {
    await post(payload(alert({ fingerprint: 'ab', labels: { alertname: 'A\u0000\nresolved: B' }, annotations: {} })));
    await settled();
    expect(robot.texts).toEqual([expect.stringMatching(/^FIRING: A resolved: B\nsince /)]);
  });

  it('is sent again if it starts again', async () => {
    await post(payload(alert({ fingerprint: 'bb' })));
    await settled();
    await post(payload(alert({ fingerprint: 'bb', startsAt: '2026-11-28T11:00:00Z' })));
    await settled();
    expect(robot.heard).toHaveLength(2);
  });

  it('is combined with the other alerts that wait for the same channel into one message', async () => {
    await service.get(Database).query("UPDATE channel SET next_at = clock_timestamp() + interval '1 hour'");
    await post(
      payload(
        ...Array.from({ length: 400 }, (_, index) =>
          alert({ fingerprint: `cc${index}`, labels: { alertname: `A${index}`, note: 'x'.repeat(50) } }),
        ),
      ),
    );
    await settled();
    expect(robot.texts).toEqual([expect.stringMatching(/^400 messages: .*\n- FIRING: A0\n[^]*\nand \d+ more$/)]);
  });

  it('is accepted with both secrets of a rotation, which Alertmanager reads from the same file', async () => {
    expect((await post(payload(), `Bearer ${secrets.join(',')}`)).status).toBe(200);
  });

  it.each<[string, unknown, string | undefined, number]>([
    ['another secret', payload(alert()), 'Bearer something-else', 401],
    ['no secret', payload(alert()), '', 401],
    ['no JSON', 'alerts', undefined, 400],
    ['another version', { ...payload(alert()), version: '3' }, undefined, 400],
    ['an alert without a beginning', payload(alert({ startsAt: 'soon' })), undefined, 400],
    ['a fingerprint that is none', payload(alert({ fingerprint: "'; DROP TABLE channel" })), undefined, 400],
  ])('with %s is refused', async (_, body, authorization, status) => {
    expect((await post(body, authorization)).status).toBe(status);
    await settled();
    expect(robot.heard).toEqual([]);
  });
});

describe('the watchdog', () => {
  const watchdog = payload(alert({ fingerprint: 'dd', labels: { alertname: 'Watchdog', severity: 'ticket' } }));
  const look = () => service.get(WatchdogJob).run();
  const letPass = (seconds: number) =>
    service.get(Database).query("UPDATE watchdog SET seen_at = seen_at - $1::int * interval '1 second'", [seconds]);

  it('causes one message when its alerts stop arriving, and one when they arrive again', async () => {
    await look();
    await post(watchdog);
    await letPass(50);
    await look();
    await settled();
    expect(robot.heard).toEqual([]);
    await letPass(11);
    await Promise.all([look(), look()]);
    await settled();
    await look();
    expect(robot.texts).toEqual([
      expect.stringMatching(/^FIRING page: alerts are not being delivered\nThe last watchdog alert arrived at 2/),
    ]);
    await post(watchdog);
    await post(watchdog);
    await settled();
    expect(robot.texts.slice(1)).toEqual([expect.stringMatching(/^resolved: alerts are being delivered again/)]);
  });

  it('shows whether an alert would reach a channel, to the checks before a sale and to Prometheus', async () => {
    const database = service.get(Database);
    const delivery = () => service.client.request('check-alerts', {});
    const delivered = async (): Promise<number> => {
      const { values } = await metrics.getSingleMetric('floodgate_watchdog_alerts_total')!.get();
      return values.find(({ labels }) => labels['delivery'] === 'works')!.value;
    };
    const before = await delivered();
    await database.query('DELETE FROM watchdog');
    expect(await delivery()).toBe('no-watchdog');
    await post(watchdog);
    expect(await delivery()).toBe('works');

    await database.query("UPDATE channel SET last_error = '404 no_service'");
    await post(watchdog);
    expect(await delivery()).toBe('channels-fail');
    await database.query("UPDATE channel SET last_error = NULL, hears = '{digests}'");
    await post(watchdog);
    expect(await delivery()).toBe('no-channel');
    await database.query("UPDATE channel SET hears = '{alerts}'");
    expect(await delivered()).toBe(before + 1);

    await letPass(61);
    await look();
    expect(await delivery()).toBe('no-watchdog');
    await settled();
  });
});

it('a channel on a port that the network blocks is saved with a warning', async () => {
  const body = { kind: 'slack' as const, url: robot.url, hears: ['digests' as const] };
  expect(await service.client.request('saveChannel', callOf({ actor, path: { name: 'other' }, body }))).toMatchObject({
    value: { warnings: [expect.stringContaining(`not to ${new URL(robot.url).port}`)] },
  });
});

it('after a restart, no alert is sent twice or lost', async () => {
  await post(payload(alert({ fingerprint: 'ee' })));
  await settled();
  await service.get(Database).query("UPDATE channel SET next_at = clock_timestamp() + interval '1 hour'");
  await post(payload(alert({ fingerprint: 'ff' })));
  const after = await start(service.place);
  try {
    expect(
      (await post(payload(alert({ fingerprint: 'ee' }), alert({ fingerprint: 'ff' })), undefined, after)).body,
    ).toMatchObject({ added: 0 });
    await settled(after);
    expect(robot.heard).toHaveLength(2);
  } finally {
    await after.stop();
  }
});
