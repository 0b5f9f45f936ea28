import { inMinutes, type Scenes } from '../scene.js';

const roles = ['operator'];
const place = {
  queue: 'order.place-order',
  error: 'error: relation "lane_item" is locked',
  letters: 1_000,
  orders: 1_204,
  since: inMinutes(-9),
  closesAt: inMinutes(21),
  replay: 'would-be-processed: 1 STUCK to PENDING',
  runId: null,
};
const person = {
  queue: 'notification.tell-buyer',
  error: 'Error: 451 4.7.1 Greylisting in action, please come back in …',
  letters: 12,
  orders: 12,
  since: inMinutes(-65),
  closesAt: null,
  replay: 'would-be-republished: it can be read',
  runId: null,
};
const broken = { ...place, replay: 'would-die-again: error: relation "lane_item" is locked by a backup' };
const queue = (name: string, changes: object = {}) => ({
  name,
  waiting: 0,
  oldestSeconds: null,
  drainSeconds: null,
  retrying: 0,
  deadLetters: 0,
  consumers: 2,
  ...changes,
});
const queues = {
  items: [
    queue('order.place-order', {
      waiting: 8_412,
      oldestSeconds: 4,
      drainSeconds: 31,
      retrying: 14,
      deadLetters: 1_000,
    }),
    queue('seckill.sync-stock'),
    queue('fulfilment.follow-orders', { waiting: 96, oldestSeconds: 240, consumers: 0 }),
    queue('notification.tell-buyer', { deadLetters: 12 }),
  ],
};
const rid = (end: string): string => `Autumn2026.x8cdefghijklmnopqr${end}`;
const letter = {
  id: 'dl-1',
  queue: place.queue,
  message: 'place-order',
  reason: 'attempts-exhausted',
  attempts: 8,
  firstError: 'error: canceling statement due to lock timeout',
  lastError: place.error,
  state: 'waiting',
  reservationIds: [rid('7Q2K')],
  occurredAt: inMinutes(-10),
  body: null,
};
const stuck = (kind: string, changes: object = {}) => ({
  kind,
  orderId: rid('aaaa'),
  saleId: 'Autumn2026',
  paymentId: 'pay-1',
  orderState: 'REFUNDING',
  reason: null,
  attempts: 6,
  nextAttemptAt: inMinutes(1),
  lastError: 'stripe made no refund: it is pending',
  since: inMinutes(-40),
  ...changes,
});
const run = (changes: object) => ({
  id: 'run-1',
  action: 'replay',
  queue: place.queue,
  error: place.error,
  state: 'running',
  letters: 1_000,
  done: 412,
  failed: 0,
  problem: null,
  accountId: 'ann',
  startedAt: inMinutes(0),
  endedAt: null,
  ...changes,
});
const page = (...items: object[]) => ({ items, nextCursor: null });
/** No sale is open. */
const quiet = { 'GET /v1/admin/sales': page() };
export const responses = {
  ...quiet,
  'GET /v1/admin/dead-letter-groups': page(person, place),
  'GET /v1/admin/sagas': page(
    stuck('refunding'),
    stuck('refunding', {
      orderId: rid('bbbb'),
      refundId: 'pay-2',
      nextAttemptAt: null,
      lastError: 'the account is closed',
    }),
    stuck('parked'),
  ),
  'GET /v1/admin/queues': queues,
  'GET /v1/admin/dead-letters': page(letter, { ...letter, id: 'dl-2' }),
  'GET /v1/admin/dead-letters/dl-1': {
    ...letter,
    body: { saleId: 'Autumn2026', lane: 0, reservations: [{ number: 317 }] },
  },
  'POST /v1/admin/dead-letter-groups/replay': run({}),
  'GET /v1/admin/dead-letter-runs/run-1': run({}),
};
const group = `#/pipeline/group?${new URLSearchParams({ queue: place.queue, error: place.error }).toString()}`;

export const scenes: Scenes = {
  overview: {
    roles,
    at: '#/pipeline',
    answers: responses,
    shows: 'body:has(.summary:has-text("1,204")) .list >> nth=2',
  },
  calm: {
    roles,
    at: '#/pipeline',
    answers: {
      ...quiet,
      'GET /v1/admin/dead-letter-groups': page(),
      'GET /v1/admin/sagas': page(),
      'GET /v1/admin/queues': { items: [queue('order.place-order'), queue('seckill.sync-stock')] },
    },
    shows: '#list-failed .empty',
  },
  // From the list to the end of a replay in four clicks.
  replay: {
    roles,
    at: '#/pipeline',
    answers: { ...responses, 'GET /v1/admin/dead-letter-runs/run-1': run({ state: 'done', done: 1_000 }) },
    act: async (page) => {
      await page.locator('.opener', { hasText: 'lane_item' }).click();
      await page.locator('main button.primary').click();
      await page.locator('dialog button.primary').click();
    },
    shows: '.run .done',
  },
  question: {
    roles,
    at: group,
    answers: responses,
    act: (page) => page.locator('main button.primary').click(),
    shows: 'dialog[open] button.primary',
  },
  'discard-orders': {
    roles,
    at: group,
    answers: responses,
    act: (page) => page.locator('main button.danger').click(),
    shows: 'dialog:has-text("1,204") b:text-matches("cancelled|将被取消")',
  },
  'discard-notice': {
    roles,
    at: '#/pipeline/letter/dl-1',
    answers: {
      ...responses,
      'GET /v1/admin/dead-letters/dl-1': { ...letter, queue: person.queue, message: 'order.paid' },
    },
    act: (page) => page.locator('main button.danger').click(),
    shows: 'dialog:has(b:text-matches("never get|不会收到")) p:text-matches("won’t be cancelled|不会被取消")',
  },
  'fails-again': {
    roles,
    at: group,
    answers: { ...responses, 'GET /v1/admin/dead-letter-groups': page(broken) },
    shows: '.notice.warn',
  },
  stopped: {
    roles,
    at: '#/pipeline/run/run-1',
    answers: {
      ...quiet,
      'GET /v1/admin/dead-letter-runs/run-1': run({ state: 'stopped', failed: 3, problem: 'error: deadlock detected' }),
    },
    shows: '.run .failed',
  },
  // The address that this page had up to 1.3.
  message: { roles, at: '#/pipeline/letter/dl-1', answers: responses, shows: 'pre.quoted' },
};
