import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { EventView } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { CallbackReceiver, callOf, eventually, gate, type RunningService } from '@floodgate/platform/testing';
import { EventDocuments } from '../events/event-documents.js';
import { OptInFeedStore } from '../events/opt-in/opt-in-feed.store.js';
import { startBesideOthers } from '../support/fake-others.js';
import { atOnceMax, atOnceMin, eventsMin, WebhookPace, PacedRound } from './webhook-pace.js';
import { WebhookQueue } from './webhook-queue.js';

jest.setTimeout(60_000);

let at: RunningService;
let database: Database;
const receivers: CallbackReceiver[] = [];
beforeAll(async () => {
  at = await startBesideOthers();
  database = at.get(Database);
});
afterEach(async () => {
  jest.restoreAllMocks();
  await database.query('DELETE FROM webhook');
  for (const one of receivers.splice(0)) await one.stop();
});
afterAll(() => at?.stop());

/** A new merchant, whose server gets a backlog of reminders. */
async function shopWith(merchantId: string, count: number, answer: (number: number) => Promise<number>) {
  const accepted: number[] = [];
  const server = new CallbackReceiver(async ({ body }) => {
    const { number } = JSON.parse(body.toString()) as EventView;
    const status = await answer(number);
    if (status === 200) accepted.push(number);
    return status;
  });
  receivers.push(server);
  const actor = { accountId: merchantId, roles: ['merchant'] };
  const body = { url: await server.start(), types: ['reminder.due' as const] };
  await at.client.request('saveWebhook', callOf({ actor, path: { name: 'shop' }, body }));
  const all = Array.from({ length: count }, (_, index) => index + 1);
  const events = all.map((nth) => ({ type: 'reminder.due' as const, subject: merchantId, accountId: `buyer-${nth}` }));
  await at.get(OptInFeedStore).append(merchantId, 'reminders', events);
  const expectEachOnce = () => eventually(() => expect(accepted.toSorted((a, b) => a - b)).toEqual(all), 30_000);
  return { server, expectEachOnce };
}

/** The real pace follows response times, which a busy machine distorts. */
const startAtFullPace = (startedAtMs = Infinity) =>
  jest.spyOn(WebhookPace.prototype, 'begin').mockImplementation(() => new PacedRound(atOnceMax, startedAtMs));

it('a backlog reaches a fast server a hundred events at a time, in one round per thousand', async () => {
  startAtFullPace();
  const finish = jest.spyOn(at.get(WebhookQueue), 'finish');
  const { opened, open } = gate();
  const { server, expectEachOnce } = await shopWith('fast', 2_000, () => opened.then(() => 200));
  await eventually(() => expect(server.received).toHaveLength(atOnceMax));
  open();
  await expectEachOnce();
  await eventually(() => expect(finish).toHaveBeenCalledTimes(2));
});

it('the pace rises with the responses to a backlog', async () => {
  jest.spyOn(PacedRound.prototype, 'medianMs', 'get').mockReturnValue(100);
  const next = jest.spyOn(at.get(WebhookQueue), 'next');
  await (await shopWith('rising', 60, async () => 200)).expectEachOnce();
  expect(next.mock.calls.map(([, eventsMax]) => eventsMax)).toEqual([20, 48]);
});

it('a round that runs out of time leaves its other events to the next', async () => {
  startAtFullPace(-Infinity);
  const finish = jest.spyOn(at.get(WebhookQueue), 'finish');
  await (await shopWith('late', 70, async () => 200)).expectEachOnce();
  await eventually(() => expect(finish.mock.calls.map(([, , sent]) => sent.length)).toEqual([20, 20, 20, 10]));
});

it('newer events do not wait for the next retry after a round in which all retries were refused', async () => {
  const queue = at.get(WebhookQueue);
  const next = queue.next.bind(queue);
  // These events have been refused so often that their next retry is minutes away.
  jest.spyOn(queue, 'next').mockImplementation(async (...args) => {
    const round = await next(...args);
    return { ...round, events: round.events.map((event) => ({ ...event, attempts: 20 })) };
  });
  const { server } = await shopWith('picky', eventsMin + 1, async (nth) => (nth > eventsMin ? 200 : 422));
  await eventually(() => expect(server.received).toHaveLength(eventsMin + 1));
});

it('a server that fails at full pace is left alone, and gets everything when it is back', async () => {
  startAtFullPace();
  let isDown = true;
  const { server, expectEachOnce } = await shopWith('failing', 1_000, async (nth) => (isDown && nth > 150 ? 503 : 200));
  await eventually(async () =>
    expect(await database.query('SELECT FROM opt_in_cursor WHERE failures > 0')).toHaveLength(1),
  );
  // The round in which it fails, and the one that finds it down.
  expect(server.received.length).toBeLessThan(150 + 3 * atOnceMax);
  isDown = false;
  await database.query('UPDATE opt_in_cursor SET due_at = now()');
  await expectEachOnce();
});

it('sixty servers that do not answer get five events each, are read a few at a time, and delay no other', async () => {
  const documents = at.get(EventDocuments);
  const read = documents.of.bind(documents);
  const [reads, responses] = [gate(), gate()];
  const reading = jest.spyOn(documents, 'of').mockImplementation((...args) => reads.opened.then(() => read(...args)));
  const stuck: CallbackReceiver[] = [];
  for (let nth = 0; nth < 60; nth++)
    stuck.push((await shopWith(`stuck-${nth}`, 6, () => responses.opened.then(() => 200))).server);
  await at.runJob('send-webhooks');
  await eventually(() => expect(reading).toHaveBeenCalledTimes(4));
  reads.open();
  await (await shopWith('other', 30, async () => 200)).expectEachOnce();
  await eventually(() => expect(stuck.map(({ received }) => received.length)).toEqual(stuck.map(() => atOnceMin)));
  responses.open();
});
