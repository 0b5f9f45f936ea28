import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { causeOf, healthOf, stagesOf, working } from '../sample-health.js';
import { inMinutes, noResponse, refused, type GivenResponse, type Scene, type Scenes } from '../scene.js';
import { follow, selling } from './live-scenes.js';
import { responses } from './queues-scenes.js';

const health = 'GET /v1/admin/health';
const nothing = { items: [], nextCursor: null };
const unavailable = refused(503, 'UNAVAILABLE');
const unmeasured = { state: 'unknown', perSecond: null, backlog: null, ageSeconds: null } as const;
const calm = { ...responses, 'GET /v1/admin/dead-letter-groups': nothing, 'GET /v1/admin/sagas': nothing };
const outage = Object.fromEntries(Object.keys(responses).map((route) => [route, unavailable]));

const healthy = healthOf({ causes: [], stages: stagesOf() });
const noOrders = { ...working, order: 'down', email: 'degraded' } as const;
const memoryAlarm = healthOf({
  state: 'down',
  buyers: noOrders,
  causes: [
    causeOf({
      code: 'broker-memory-alarm',
      stage: 'rabbitmq',
      text: 'RabbitMQ is low on memory and is blocking messages.',
      sales: [{ id: 'S', title: selling.title }],
      runbook: 'docs/runbooks/rabbitmq.md#rabbitmq-is-down-or-blocking-messages',
      runbookUrl: 'https://git.example/docs/runbooks/rabbitmq.md#rabbitmq-is-down-or-blocking-messages',
    }),
  ],
  stages: stagesOf({
    rabbitmq: {
      state: 'down',
      perSecond: 0,
      backlog: 118_412,
      ageSeconds: 94,
      parts: [
        { kind: 'outbox', name: 'order', backlog: 118_412, ageSeconds: 94 },
        { kind: 'outbox', name: 'promotion', backlog: null, ageSeconds: null },
      ],
    },
    order: { perSecond: 0, backlog: 32, ageSeconds: 91 },
    email: unmeasured,
  }),
});
const noEmails = healthOf({
  state: 'down',
  buyers: { ...working, email: 'down' },
  causes: [causeOf({ code: 'email-server-down', stage: 'email', text: 'The email server isn’t accepting emails.' })],
  stages: stagesOf({ email: { state: 'down', perSecond: 0, backlog: 875, ageSeconds: 130 } }),
});

const unexplained = healthOf({
  state: 'down',
  buyers: { ...working, join: 'down' },
  causes: [
    causeOf({
      code: 'unexplained',
      stage: 'gateway',
      subject: 'join',
      text: 'Buyers are failing to join, and the cause is unknown.',
      error: 'FAILED: error: new row for relation "queue_entry" violates check constraint "queue_entry_items_check"',
      sales: [{ id: 'S', title: selling.title }],
      runbook: 'docs/operate/health.md',
    }),
  ],
  stages: stagesOf(),
});

const pipeline = (verdict: GivenResponse, shows: string, others: Scene['answers'] = calm): Scene => ({
  roles: ['operator'],
  at: '#/pipeline',
  answers: { ...others, [health]: verdict },
  shows,
});

/** Checks that nobody has to scroll for these elements, on a laptop or above a phone's navigation bar. */
const onFirstScreen =
  (...selectors: string[]) =>
  async (page: Page): Promise<void> => {
    for (const [width, height, bar] of [
      [1280, 720, 0],
      [390, 844, 60],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const selector of selectors) {
        const box = (await page.locator(selector).boundingBox())!;
        expect(box.y + box.height).toBeLessThanOrEqual(height - bar);
      }
    }
  };

const allUnknown = '.pipeline:has-text("?"):not(:has([data-state]:not([data-state=unknown]))) .finding';
const noPayments = { state: 'down', buyers: { ...working, pay: 'down' } } as const;
const stalled = follow({
  ...selling,
  condition: { is: 'still', why: 'line' },
  line: { ...selling.line, waiting: 0 },
  health: { state: 'down', buyers: noOrders, awaitingOrder: 32 },
});
const unpayable = follow({ ...selling, health: { ...noPayments, awaitingOrder: 0 } });

export const scenes: Scenes = {
  'last-stage-broken': {
    ...pipeline(noEmails, '[data-answer=email][data-state=down]'),
    act: onFirstScreen('[data-stage=email][data-state=down]', '[data-cause=email-server-down] .runbook'),
  },
  unexplained: {
    ...pipeline(unexplained, '[data-answer=join][data-state=down]'),
    act: onFirstScreen('[data-cause=unexplained] .cause-error'),
  },
  healthy: pipeline(healthy, '.pipeline[data-state=ok] [data-stage=order]:has-text("301")'),
  'broken-and-lists-fail': {
    ...pipeline(memoryAlarm, 'main:has(#list-failed .notice.fault) .backlogs :text("118,412")', outage),
    act: onFirstScreen('[data-stage=rabbitmq][data-state=down]', '[data-cause=broker-memory-alarm] .runbook a'),
    expectedErrors: /status of 503/,
  },
  recovering: pipeline(
    healthOf({
      state: 'recovering',
      buyers: { ...working, email: 'recovering' },
      causes: [],
      stages: stagesOf({ rabbitmq: { state: 'recovering', backlog: 8_412, ageSeconds: 41 } }),
    }),
    '.pipeline:has(.finding[data-state=recovering]) [data-stage=rabbitmq][data-state=recovering]',
  ),
  'connection-lost': {
    ...pipeline(healthy, allUnknown),
    act: async (page) => {
      await page.locator('.pipeline[data-state=ok]').waitFor();
      await page.route('**/v1/admin/health*', (route) => route.abort('internetdisconnected'));
    },
    expectedErrors: /ERR_INTERNET_DISCONNECTED/,
  },
  stale: pipeline({ ...healthy(), at: inMinutes(-5) }, allUnknown),
  'merchant-to-do': {
    roles: ['merchant'],
    at: '#/start',
    answers: { 'GET /v1/admin/sales': nothing, 'GET /v1/admin/orders': nothing, [health]: healthOf(noPayments) },
    act: async (page) => {
      await page.locator('.first-steps header button').click();
      await page.locator('.health-banner [data-answer=pay]').waitFor();
      expect(await page.locator('.empty').innerText()).not.toMatch(/caught up|没有待处理/);
    },
    shows: '.health-banner:not(:has(a, [data-cause]))',
  },
  'live-names-the-cause': {
    ...stalled,
    answers: { ...stalled.answers, [health]: memoryAlarm },
    act: (page) => page.locator('.live-figures > :last-child b:text-is("32")').waitFor(),
    shows: 'main:has(.health-banner [data-cause]):has(.live-cause) .live-sentence.bad:has-text("32")',
  },
  'live-without-payments': { ...unpayable, shows: '.live-sentence.bad' },
  'banner-while-the-page-fails': {
    roles: ['operator'],
    at: '#/start',
    answers: { ...outage, [health]: memoryAlarm },
    act: onFirstScreen('.health-banner [data-cause=broker-memory-alarm]'),
    shows: '.health-banner a[href="#/pipeline"]',
    expectedErrors: /status of 503/,
  },
  'only-the-verdict-loads': {
    roles: ['operator'],
    at: '',
    answers: { 'GET /v1/me': noResponse, [health]: memoryAlarm },
    shows: '.door .health-banner [data-cause]',
    expectedErrors: /ERR_INTERNET_DISCONNECTED/,
  },
  'logins-down': {
    roles: null,
    at: '',
    answers: { 'GET /v1/login': { kind: 'none', staffMail: true }, 'GET /v1/login/staff/status': { state: 'down' } },
    shows: '.logins-down',
  },
};
