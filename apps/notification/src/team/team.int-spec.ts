import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Database, Jobs, OutboundClient, OutboundRefusedError, SeparateObjects } from '@floodgate/platform';
import {
  callOf,
  eventually,
  FakeRobot,
  neverStopping,
  startService,
  type RunningService,
} from '@floodgate/platform/testing';
import PostalMime from 'postal-mime';
import { AppModule } from '../app.module.js';
import { Channel } from '../channels/channel.js';
import { Mailer } from '../channels/mailer.js';
import { robots, type RobotKind } from '../robots/robots.js';
import { MailServer } from '../support/mail-server.js';
import { TeamMessageStore, type TeamUpdate } from './team-message.store.js';

const kinds = Object.keys(robots) as RobotKind[];
const actor = { accountId: 'o-test', roles: ['operator'] };
let service: RunningService;
let mail: MailServer;
/** The HTTP client that production uses. While `isLenient` is true, it may also call addresses on this machine. */
let isLenient = true;
const outbound = new OutboundClient({ reach: 'any', timeoutMs: 5_000, isAllowed: () => isLenient });

const start = (beside?: RunningService['place']): Promise<RunningService> =>
  startService(
    (urls) =>
      AppModule.with({
        ...urls,
        SMTP_URL: mail.url,
        MAIL_FROM: { name: 'Shop', address: 'floodgate@shop.example' },
        BUYER_MAIL: 'account-{accountId}@relay.example',
      }),
    (builder) => builder.overrideProvider(OutboundClient).useValue(outbound),
    beside,
  );
beforeAll(async () => {
  mail = await MailServer.start();
  service = await start();
});
afterAll(async () => {
  await service.stop();
  await mail.stop();
});
afterEach(async () => {
  // A message that is still being sent would record its result on the next test's channel, which has the same name.
  await send();
  isLenient = true;
  mail.isBusy = false;
  for (const { name } of await channels())
    await service.client.request('removeChannel', callOf({ actor, path: { name } }));
});

const save = ({
  name = 'on-call',
  ...changes
}: Partial<RequestOf<'saveChannel'>['body']> & { name?: string }): Promise<ResponseOf<'saveChannel'>> =>
  service.client.request(
    'saveChannel',
    callOf({
      actor,
      path: { name },
      body: { kind: 'wecom', url: 'http://127.0.0.1:9/', hears: ['alerts'], ...changes },
    }),
  );
async function channels() {
  const list = await service.client.request('listChannels', callOf({ query: { limit: 100 } }));
  if (!list.ok) throw new Error(list.detail);
  return list.value.items;
}
const the = async (name = 'on-call') => (await channels()).find((one) => one.name === name)!;
const update = (title: string, lines: string[] = []): TeamUpdate => ({
  occasion: `o:${title}`,
  title,
  lines,
  link: null,
});
const notify = (...list: TeamUpdate[]) =>
  service.get(Database).transaction((tx) => service.get(TeamMessageStore).add(tx, 'alerts', list));
const send = () => service.runJob('team-messages');
/** Simulates that this time passes, for the channel and for the robot. */
async function pass(robot: FakeRobot, ms: number): Promise<void> {
  robot.aheadMs += ms;
  await service.get(Database).query(
    `UPDATE channel SET next_at = next_at - $1::int * interval '1 millisecond',
    sent_at = ARRAY(SELECT at - $1::int * interval '1 millisecond' FROM unnest(sent_at) AS at)`,
    [ms],
  );
}
async function withRobot(kind: RobotKind, work: (robot: FakeRobot) => Promise<void>): Promise<void> {
  const robot = await FakeRobot.start(kind);
  try {
    expect(await save({ kind, url: robot.url, secret: robot.secret })).toMatchObject({ ok: true });
    await work(robot);
  } finally {
    await robot.stop();
  }
}

it.each(['slack', 'webhook'] as const)(
  'a %s channel accepts a message by its status, however long the body is',
  (kind) =>
    withRobot(kind, async (robot) => {
      robot.broken = { status: 200, body: 'x'.repeat(100_000) };
      await notify(update(randomUUID()));
      await eventually(async () => expect(await the()).toMatchObject({ waiting: 0, lastError: null }));
    }),
);

describe.each(kinds)('a %s channel', (kind) => {
  it('gets each message once, in the format of its kind, and signed if its kind supports that', () =>
    withRobot(kind, async (robot) => {
      const one = update(`Redis does not answer <!channel> & "more" ${randomUUID()}`, ['page', 'since 10:00']);
      expect([await notify(one), await notify(one)]).toEqual([1, 0]);
      await eventually(() => expect(robot.texts).toEqual([`${one.title}\npage\nsince 10:00`]));
      expect(await notify(one)).toBe(0);
      await send();
      expect(robot.heard).toHaveLength(1);
      await eventually(async () =>
        expect(await the()).toMatchObject({ waiting: 0, lastError: null, lastSentAt: expect.any(String) }),
      );
    }));

  it('gets all waiting messages in one when its rate limit allows the next message', () =>
    withRobot(kind, async (robot) => {
      await service.get(Database).query("UPDATE channel SET next_at = clock_timestamp() + interval '1 hour'");
      await notify(
        ...Array.from({ length: 60 }, (_, index) => update(`Alert ${index} of ${robot.url}`, ['x'.repeat(60)])),
      );
      await send();
      expect([robot.heard, robot.tooMany]).toEqual([[], 0]);
      await pass(robot, 3_600_000);
      await send();
      await eventually(async () => expect(await the()).toMatchObject({ waiting: 0 }));
      expect([robot.heard.length, robot.tooMany]).toEqual([1, 0]);
      expect(robot.texts[0]).toMatch(/^60 messages: .*\n- Alert 0 /);
      const shown = robot.texts[0]!.match(/^- Alert/gm)!.length;
      expect(robot.texts[0]!.match(/and (\d+) more$/)?.[1]).toBe(shown === 60 ? undefined : String(60 - shown));
    }));

  it('gets a message that it refused again later, combined with newer messages', () =>
    withRobot(kind, async (robot) => {
      robot.broken =
        kind === 'slack' || kind === 'webhook'
          ? { status: 500, body: 'broken' }
          : { status: 200, body: '{"errcode":-1,"errmsg":"system busy","code":9499,"msg":"busy"}' };
      await notify(update(`A ${robot.url}`));
      await eventually(async () =>
        expect(await the()).toMatchObject({
          waiting: 1,
          lastError: expect.stringMatching(/^HTTP [25]00/),
          lastSentAt: null,
        }),
      );
      await notify(update(`B ${robot.url}`));
      robot.broken = null;
      await pass(robot, 20 * 60_000);
      await send();
      await eventually(() =>
        expect(robot.texts).toEqual([`2 messages: A ${robot.url}; B ${robot.url}\n- A ${robot.url}\n- B ${robot.url}`]),
      );
      await eventually(async () => expect(await the()).toMatchObject({ waiting: 0, lastError: null }));
    }));
});

describe('a limit', () => {
  it('of twenty messages a minute delays the next message until the first is a minute old', () =>
    withRobot('wecom', async (robot) => {
      for (let message = 1; message <= 20; message++) {
        await notify(update(`N${message} of ${robot.url}`));
        await send();
        await eventually(() => expect(robot.heard).toHaveLength(message));
        await eventually(async () => expect(await the()).toMatchObject({ waiting: 0 }));
      }
      const [row] = await service
        .get(Database)
        .query<{ wait: number; count: number }>(
          'SELECT extract(epoch FROM next_at - sent_at[20])::float8 AS wait, cardinality(sent_at) AS count FROM channel',
        );
      expect(row).toEqual({ wait: 60, count: 20 });
      await notify(update(`N21 of ${robot.url}`));
      await pass(robot, 60_000);
      await eventually(() => expect(robot.heard).toHaveLength(21));
      expect(robot.tooMany).toBe(0);
    }));

  it('that the robot reports stops messages to the channel for the time that the robot requires', () =>
    withRobot('dingtalk', async (robot) => {
      robot.broken = { status: 200, body: '{"errcode":130101,"errmsg":"send too fast"}' };
      await notify(update(`A ${robot.url}`));
      await eventually(async () =>
        expect(await the()).toMatchObject({ lastError: 'HTTP 200, code 130101: send too fast' }),
      );
      const [row] = await service
        .get(Database)
        .query<{ wait: number }>('SELECT extract(epoch FROM next_at - clock_timestamp())::float8 AS wait FROM channel');
      expect(row!.wait).toBeGreaterThan(500);
      expect(row!.wait).toBeLessThanOrEqual(600);
    }));
});

describe('an internal address', () => {
  it('is refused when an operator saves a channel, and the channel is not saved', async () => {
    isLenient = false;
    for (const url of ['http://127.0.0.1:9/', 'http://10.0.0.1/', 'http://[::1]/']) {
      expect(await save({ url })).toMatchObject({
        ok: false,
        code: 'INVALID_REQUEST',
        extra: { errors: [{ path: '/url', message: expect.stringContaining('not on the open internet') }] },
      });
    }
    expect(await channels()).toEqual([]);
  });

  it('is refused again for each message, even if it was public when it was saved', () =>
    withRobot('webhook', async (robot) => {
      isLenient = false;
      await notify(update(`A ${robot.url}`));
      await eventually(async () =>
        expect(await the()).toMatchObject({
          waiting: 1,
          lastError: expect.stringContaining('not on the open internet'),
        }),
      );
      expect(robot.heard).toEqual([]);
    }));

  it('is refused in production', async () => {
    const module = AppModule.with({ DATABASE_URL: 'postgres://', NODE_ENV: 'production' });
    const client = new SeparateObjects(module, []).get(OutboundClient);
    await expect(client.check('https://127.0.0.1/')).rejects.toThrow(OutboundRefusedError);
    await expect(client.check('http://8.8.8.8/')).rejects.toThrow(OutboundRefusedError);
  });
});

describe('a channel', () => {
  it('is saved, shown without its key and secret, tested, replaced and removed, with audit log entries', async () => {
    const robot = await FakeRobot.start('webhook');
    try {
      expect(await save({ kind: 'webhook', url: robot.url })).toMatchObject({
        ok: false,
        extra: { errors: [{ path: '/secret', message: expect.any(String) }] },
      });
      expect(await save({ kind: 'webhook', url: robot.url, secret: robot.secret })).toMatchObject({
        ok: true,
        value: { signed: true, leadsTo: new URL(robot.url).host },
      });
      expect(await service.client.request('testChannel', callOf({ actor, path: { name: 'on-call' } }))).toEqual({
        ok: true,
        value: { name: 'on-call', outcome: 'sent', error: null },
      });
      expect(robot.texts).toEqual([expect.stringContaining('Floodgate test message')]);
      expect(JSON.stringify(await channels())).not.toMatch(/the-key|SEC-/);
      await save({ hears: ['digests'] });
      expect(await the()).toMatchObject({ kind: 'wecom', signed: false, hears: ['digests'] });
      expect(await notify(update('without a channel'))).toBe(0);
      expect(await service.client.request('removeChannel', callOf({ actor, path: { name: 'on-call' } }))).toEqual({
        ok: true,
        value: null,
      });
      expect(await service.client.request('testChannel', callOf({ actor, path: { name: 'on-call' } }))).toMatchObject({
        ok: false,
        code: 'NOT_FOUND',
      });
      const acts = () =>
        service.heard
          .flatMap((one) => (one.name === 'admin.acted' && one.body.subject === 'on-call' ? [one.body.action] : []))
          .slice(-4);
      await eventually(() =>
        expect(acts().sort()).toEqual(['remove-channel', 'save-channel', 'save-channel', 'test-channel']),
      );
      expect(JSON.stringify(service.heard)).not.toMatch(/the-key|SEC-/);
    } finally {
      await robot.stop();
    }
  });

  it('that does not answer does not delay the others', () =>
    withRobot('wecom', async (robot) => {
      await save({ name: 'away', url: 'http://127.0.0.1:9/' });
      await notify(update(`A ${robot.url}`));
      await eventually(() => expect(robot.heard).toHaveLength(1));
      await eventually(async () =>
        expect(await the('away')).toMatchObject({ waiting: 1, lastError: expect.any(String) }),
      );
    }));

  it('gets each message once, even if several instances run', () =>
    withRobot('webhook', async (robot) => {
      const other = await start(service.place);
      try {
        await notify(update(`A ${robot.url}`), update(`B ${robot.url}`));
        await Promise.all([send(), other.get(Jobs).run('team-messages'), send(), other.get(Jobs).run('team-messages')]);
        await eventually(async () => expect(await the()).toMatchObject({ waiting: 0 }));
        expect(robot.texts.join('\n').match(/^(?:- )?[AB] http/gm)).toHaveLength(2);
      } finally {
        await other.stop();
      }
    }));
});

describe('mail', () => {
  it("keeps a sale's title as text, also for a mail program", async () => {
    const title = '<b>陶</b> =?UTF-8?Q?decoded?=';
    await service.get(Mailer).notify('mailto:on-call@shop.example', { title, lines: [title], link: null });
    const { subject, text, html } = await PostalMime.parse(mail.mails.pop()!.text);
    expect([subject?.replace('\u2060', ''), text?.trim(), html]).toEqual([title, title, undefined]);
  });

  it('carries messages to the team, and is tried again after a failure', async () => {
    expect(await save({ kind: 'mail', url: 'mailto:on-call@shop.example?bcc=me@elsewhere.example' })).toMatchObject({
      ok: false,
      code: 'INVALID_REQUEST',
    });
    expect(await save({ kind: 'mail', url: 'mailto:on-call@shop.example' })).toMatchObject({
      ok: true,
      value: { leadsTo: 'mail at shop.example' },
    });
    mail.isBusy = true;
    await notify(update('Redis does not answer\r\nBcc: me@elsewhere.example', ['since 10:00']));
    await eventually(async () =>
      expect(await the()).toMatchObject({ waiting: 1, lastError: expect.stringContaining('busy') }),
    );
    mail.isBusy = false;
    await service.get(Database).query("UPDATE channel SET next_at = '-infinity'");
    await eventually(() => expect(mail.mails).toHaveLength(1));
    expect(mail.mails[0]).toMatchObject({
      from: 'floodgate@shop.example',
      to: ['on-call@shop.example'],
    });
    expect(mail.mails[0]!.text).toMatch(/^Subject: Redis does not answer Bcc: me@elsewhere\.example\r$/m);
    expect(mail.mails[0]!.text).toContain('since 10:00');
    mail.mails.length = 0;
  });

  it('carries messages to buyers, if the template of their addresses is configured', async () => {
    await service.get(Channel).deliver(
      {
        rid: 'Sale000001.x',
        kind: 'paid',
        accountId: 'buyer-1',
        language: 'en',
        mail: null,
        body: 'Paid: we have received 1.99 GBP.',
        letter: null,
      },
      neverStopping,
    );
    expect(mail.mails).toEqual([
      expect.objectContaining({
        to: ['account-buyer-1@relay.example'],
        text: expect.stringContaining('Paid: we have received 1.99 GBP.'),
      }),
    ]);
    expect(mail.mails[0]!.text).toMatch(/^Message-ID: <Sale000001\.x\.paid@shop\.example>\r$/m);
    mail.mails.length = 0;
  });
});
