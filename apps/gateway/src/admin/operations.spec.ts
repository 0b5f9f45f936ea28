import { describe } from '@jest/globals';
import type {
  BlockView,
  ChannelView,
  DeadLetterRunView,
  DeadLetterView,
  RefundView,
  RehearsalView,
  SwitchView,
} from '@floodgate/contracts';
import { actor, platformMs, testStaffOperations } from '../testing/staff-operations.js';

const letter: DeadLetterView = {
  id: 'd1',
  queue: 'q',
  message: 'm',
  reason: 'r',
  firstError: 'a',
  lastError: 'b',
  attempts: 1,
  state: 'waiting',
  reservationIds: [],
  occurredAt: '2026-01-01T00:00:00.000Z',
  body: {},
};

const group = { queue: 'order.place-order', error: 'error: deadlock detected' };
const run: DeadLetterRunView = {
  ...group,
  id: 'r1',
  action: 'replay',
  state: 'running',
  letters: 1_000,
  done: 1,
  failed: 0,
  problem: null,
  accountId: 'me',
  startedAt: '2026-01-01T00:00:00.000Z',
  endedAt: null,
};

const block: BlockView = {
  accountId: 'x',
  reason: 'bot',
  until: null,
  actor: 'me',
  blockedAt: '2026-01-01T00:00:00.000Z',
};

const toggle: SwitchView = {
  name: 'x',
  value: true,
  default: true,
  type: 'boolean',
  meaning: 'm',
  changedAt: null,
  changedBy: null,
};

const rehearsal: RehearsalView = {
  id: 'rehearsal0000001',
  drawAt: '2030-01-01T00:00:10.000Z',
  opensAt: '2030-01-01T00:00:15.000Z',
  closesAt: '2030-01-01T00:00:45.000Z',
  items: [{ id: 'rehearsal0000001-1', quota: 100 }],
  buyerKey: 'ab',
};

const refund: RefundView = {
  paymentId: 'x',
  orderId: 'r',
  amount: { amount: 100, currency: 'EUR' },
  state: 'WAITING',
};

const channel: ChannelView = {
  name: 'x',
  kind: 'wecom',
  leadsTo: 'qyapi.weixin.qq.com',
  signed: false,
  hears: ['alerts'],
  savedBy: 'me',
  savedAt: '2026-01-01T00:00:00.000Z',
  lastSentAt: null,
  waiting: 0,
  lastError: null,
};

/** No gateway calls this address: the service is a fake. */
const webhook = {
  merchantId: 'me',
  name: 'x',
  url: 'https://shop.example/',
  types: null,
  savedBy: 'me',
  savedAt: '2026-01-01T00:00:00.000Z',
  after: 4,
  accepted: 0,
  lastAcceptedAt: null,
  refused: 0,
  lastError: null,
};

describe('a staff operation on the platform', () => {
  testStaffOperations([
    ['listWebhooks', 'merchant', {}, { items: [webhook] }, 200],
    ['saveWebhook', 'merchant', { body: { url: webhook.url } }, { ...webhook, secret: 's' }, 200],
    ['removeWebhook', 'merchant', {}, undefined, 204],
    ['testWebhook', 'merchant', {}, { accepted: false, status: null, answer: 'away' }, 200],
    ['changeWebhookSecret', 'merchant', {}, { secret: 's', untilAt: webhook.savedAt }, 200],
    ['listWebhookFailures', 'merchant', {}, { items: [] }, 200],
    ['sendEventsAgain', 'merchant', { body: { since: '1970-01-01T00:00:01Z' } }, webhook, 200],
    [
      'listEvents',
      'merchant',
      { query: '?after=4' },
      { items: [{ number: 5, type: 'order.paid', timestamp: '2026-01-01T00:00:00.000Z', data: null }], after: 5 },
      200,
    ],
    ['getInventory', 'operator', {}, { skuId: 'x', units: 1 }, 200],
    ['setInventory', 'operator', { body: { units: 0 } }, { skuId: 'x', units: 0 }, 200],
    [
      'startRehearsal',
      'operator',
      { body: { buyers: 300, seconds: 30 } },
      'start-rehearsal',
      {
        actor: actor('operator'),
        saleId: 'x',
        buyers: 300,
        seconds: 30,
        besideSales: false,
        nowMs: platformMs,
      },
      rehearsal,
      201,
    ],
    [
      'endRehearsal',
      'operator',
      { body: {} },
      'end-rehearsal',
      { actor: actor('operator'), saleId: 'x', reservationsPerSecond: null },
      undefined,
      204,
    ],
    ['listSwitches', 'operator', {}, { items: [toggle], nextCursor: null }, 200],
    ['getSwitch', 'operator', {}, toggle, 200],
    [
      'setSwitch',
      'operator',
      { body: { value: false } },
      'set-switch',
      { actor: actor('operator'), name: 'x', value: false },
      toggle,
      200,
    ],
    ['listDeadLetters', 'operator', {}, { items: [letter], nextCursor: null }, 200],
    ['getDeadLetter', 'operator', {}, letter, 200],
    ['replayDeadLetter', 'operator', { query: '?dryRun=true' }, { id: 'x', dryRun: true, outcome: 'would' }, 200],
    [
      'listQueues',
      'operator',
      {},
      {
        items: [
          {
            name: group.queue,
            waiting: 2,
            oldestSeconds: 4,
            drainSeconds: null,
            retrying: 0,
            deadLetters: 1,
            consumers: 1,
          },
        ],
      },
      200,
    ],
    [
      'listDeadLetterGroups',
      'operator',
      {},
      {
        items: [
          {
            ...group,
            letters: 1_000,
            orders: 1_200,
            since: '2026-01-01T00:00:00.000Z',
            closesAt: null,
            replay: null,
            runId: 'r1',
          },
        ],
        nextCursor: null,
      },
      200,
    ],
    ['replayDeadLetterGroup', 'operator', { body: group }, run, 202],
    ['discardDeadLetterGroup', 'operator', { body: { ...group, reason: 'old' } }, run, 202],
    [
      'prolongDeadLetterGroup',
      'operator',
      { body: { ...group, minutes: 60 } },
      { letters: 3, closesAt: '2026-01-01T00:00:00.000Z' },
      200,
    ],
    ['getDeadLetterRun', 'operator', {}, run, 200],
    ['getBlockedAccount', 'operator', {}, block, 200],
    [
      'blockAccount',
      'operator',
      { body: { reason: 'bot', until: '2030-01-01T00:00:01.000Z' } },
      'set-block',
      { actor: actor('operator'), accountId: 'x', reason: 'bot', untilMs: platformMs + 1_000 },
      block,
      200,
    ],
    [
      'blockAccount',
      'operator',
      {},
      'set-block',
      { actor: actor('operator'), accountId: 'x', reason: null, untilMs: null },
      block,
      200,
    ],
    ['unblockAccount', 'operator', {}, 'lift-block', { actor: actor('operator'), accountId: 'x' }, undefined, 204],
    ['listChannels', 'operator', {}, { items: [channel], nextCursor: null }, 200],
    [
      'saveChannel',
      'operator',
      { body: { kind: 'wecom', url: 'https://robot.example/?key=k', hears: ['alerts'] } },
      channel,
      200,
    ],
    ['removeChannel', 'operator', {}, undefined, 204],
    ['testChannel', 'operator', {}, { name: 'x', outcome: 'sent', error: null }, 200],
    ['discardDeadLetter', 'operator', { body: { reason: 'old' } }, letter, 200],
    ['settleRefund', 'operator', { body: { by: 'provider', reason: 'a new card' } }, refund, 200],
    [
      'handOverOrder',
      'merchant',
      { body: { reference: 'r-1' } },
      { orderId: 'x', state: 'FULFILLED', amount: { amount: 1, currency: 'EUR' } },
      200,
    ],
    [
      'redeemAtTill',
      'merchant',
      { body: { codes: [' gift-1 '] } },
      'redeem-at-till',
      { actor: actor('merchant'), codes: ['gift-1'] },
      { redeemedAt: '2026-01-01T00:00:00.000Z', codes: [{ orderId: 'x', itemId: 'i', skuId: 's', title: 't' }] },
      200,
    ],
    [
      'reportMoney',
      'merchant',
      { body: { state: 'captured', reference: 'till-7' } },
      { orderId: 'x', paymentId: 'p', state: 'PAID', money: 'CAPTURED', refunds: [] },
      200,
    ],
    [
      'cancelBuyersOrder',
      'operator',
      { body: { reason: 'called' } },
      'cancel-buyers-order',
      { actor: actor('operator'), rid: 'x', reason: 'called', dayMax: 100 },
      { id: 'x', state: 'RELEASED' },
      202,
    ],
    [
      'tellPerson',
      'support',
      { query: '?saleId=s' },
      'tell-person',
      { accountId: 'x', saleId: 's' },
      { accountId: 'x', events: [{ at: null, saleId: 's', orderId: null, text: 'had number 3 in the waiting line' }] },
      200,
    ],
  ]);
});
