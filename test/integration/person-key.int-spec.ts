import { randomUUID } from 'node:crypto';
import {
  holderOf,
  isMailAddress,
  laneOf,
  memberHash,
  memberHashes,
  personKey,
  personKeyInSale,
  personKeyInSaleSql,
  personRules,
  raffleEntryKey,
  type PersonRule,
} from '@floodgate/contracts';
import { BlockList, bindPerson, Database, isPerson, namesPerson, texts } from '@floodgate/platform';
import { startService, type RunningService } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { AppModule as Notification } from '../../apps/notification/src/app.module.js';
import { LoginCodeStore } from '../../apps/notification/src/login/login-code.store.js';
import { ReminderStore } from '../../apps/notification/src/remind/reminder.store.js';
import { UnpaidStore } from '../../apps/order/src/purchase/unpaid/unpaid.store.js';
import { OrderListStore } from '../../apps/order/src/purchase/view/order-list.store.js';
import { PurchaseFixture } from '../../apps/order/src/support/purchase-fixture.js';
import { QueueFixture } from '../../apps/order/src/support/queue-fixture.js';
import { LaneFixture } from '../../apps/seckill/src/support/lane-fixture.js';
import { lane, redis } from '../../apps/seckill/src/support/test-lane.js';

let at: PurchaseFixture;
let queue: QueueFixture;
let notification: RunningService;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
  notification = await startService((urls) => Notification.with(urls));
}, 30_000);
afterAll(() => Promise.all([at.drop(), notification.stop()]));

/** The spellings of each person. Neighbours differ as little as possible. */
const people = [
  ['ann@shop.example', 'Ann@Shop.example', 'ann+2@shop.example', 'ANN+a.b+c|d@shop.example', 'ann+@shop.example'],
  ['a.nn@shop.example', 'A.NN+x@shop.example'],
  ['anna@shop.example', 'Anna+ann@shop.example'],
  ['ann@shop.example.org'],
  ['ann@gmail.com', 'A.n.n@Gmail.com', 'an..n.+2@googlemail.com', 'ANN@GOOGLEMAIL.COM'],
  ['an@gmail.com', 'a.n+n@gmail.com'],
  ['r&d$=*@xn--mller-kva.example', 'R&D$=*+1@xn--mller-kva.example'],
  ['sip:+4915110000001@ims.example'],
  ['sip:+4917020000002@ims.example'],
  ['sip:ann@shop.example'],
  ['sip:Ann@shop.example'],
  ['sms|+4915110000001@ims.example'],
  ['sms|+4917020000002@ims.example'],
  ['auth0|5f7C'],
  ['auth0|5f7c'],
];
const spellings = people.flatMap((accounts, person) => accounts.map((accountId) => ({ accountId, person })));
/** Most pairs are of one person or of neighbours, because strangers who look alike are the hard case. */
const pairs = fc
  .tuple(fc.nat(spellings.length - 1), fc.oneof(fc.integer({ min: 1, max: 3 }), fc.nat(spellings.length)))
  .map(([first, distance]) => [spellings[first]!, spellings[(first + distance) % spellings.length]!] as const);
const pairOf = (...accountIds: [string, string]): [Pair] => [
  accountIds.map((accountId) => spellings.find((one) => one.accountId === accountId)!) as unknown as Pair,
];
type Pair = readonly [(typeof spellings)[number], (typeof spellings)[number]];

/** Whether each rule of a sale takes the two accounts for one person. */
async function rulesOfSale(personRule: PersonRule, one: string, other: string): Promise<Record<string, boolean>> {
  const sale = { personRule, lanes: 2 ** 32, ridSecret: 'ab'.repeat(16) };
  return {
    lane: laneOf(sale, one) === laneOf(sale, other),
    audience: memberHashes(sale, other).includes(memberHash(sale, one)),
    ...(await rulesOfRedis(personRule, one, other)),
    ...(await rulesOfPostgres(personRule, one, other)),
  };
}

async function rulesOfRedis(personRule: PersonRule, one: string, other: string): Promise<Record<string, boolean>> {
  const own = new LaneFixture(redis);
  const limited = { personRule, perAccount: 1 };
  const isRefused = async (key: string): Promise<boolean> => {
    const attempt = own.attempt(holderOf(other), key);
    const [word] = await own.words(attempt);
    if (word === 'reserved') await own.sync(own.row(attempt, 1, 'closed'));
    return word === 'limit-reached';
  };
  await own.load(limited);
  const first = own.attempt(holderOf(one), 'first');
  await own.reserve(first);
  const reserve = await isRefused('second');
  await own.load(limited);
  const recount = await isRefused('third');
  await own.drop();
  await own.load(limited, [own.row(first, 1, 'open')]);
  const sync = await isRefused('fourth');
  await own.drop();
  return { reserve, recount, sync };
}

async function rulesOfPostgres(personRule: PersonRule, one: string, other: string): Promise<Record<string, boolean>> {
  const limits = { perAccount: 1, perIp: null, unpaidReservations: 1 };
  const saleId = await at.sale({ more: { personRule, limits } });
  await at.place(saleId, [at.reservation(saleId, { accountId: one })]);
  const unpaid = await at.get(UnpaidStore).inSale(at.database, saleId, other);
  const [second] = await at.place(saleId, [at.reservation(saleId, { accountId: other })]);
  const queued = await at.sale({ more: { personRule } });
  for (const accountId of [one, other]) await queue.put(queued, accountId);
  const found = await at.get(OrderListStore).ofPerson(other, saleId, 2);
  return {
    limit: second!.state === 'CLOSED',
    waitlist: (await queue.entry(queued, other))!.rank === 1,
    ...(personRule === 'mailbox' && { hoarding: unpaid!.left === 0, search: found.length === 2 }),
  };
}

/** The rules that belong to no sale. */
async function rulesOfPlatform(one: string, other: string): Promise<Record<string, boolean>> {
  const blocks = new BlockList();
  blocks.apply([{ accountId: one, version: 1, blocked: true, untilMs: null }]);
  const sql = `SELECT ${isPerson(':one')} AS erasure, ${namesPerson('to_json(:one)::text')} AS message`;
  const [row] = await at.database.query<Record<string, boolean>>(...bindPerson(sql, { accountId: other, one }));
  return {
    key: personKey(one) === personKey(other),
    raffle: raffleEntryKey({ personRule: 'mailbox' }, one) === raffleEntryKey({ personRule: 'mailbox' }, other),
    block: blocks.isBlocked(other, 0),
    ...row,
  };
}

async function rulesOfMails(one: string, other: string): Promise<Record<string, boolean>> {
  await notification.get(Database).query('DELETE FROM reminder; DELETE FROM login_code');
  const reminders = notification.get(ReminderStore);
  const codes = notification.get(LoginCodeStore);
  await reminders.add({ saleId: 'sale', accountId: one }, 'email');
  const reminder = (await reminders.find({ saleId: 'sale', accountId: other }))?.state === 'waiting';
  // Spellings with a tag have their own count of login mails, so that they take none from the plain address.
  if (!isMailAddress(one) || !isMailAddress(other) || one.includes('+') !== other.includes('+')) return { reminder };
  const request = (mail: string) =>
    codes.add({ mail: mail.toLowerCase(), loginId: randomUUID(), client: 'home', hasSolvedPuzzle: false });
  while ((await request(one)).result === 'code');
  return { reminder, loginMails: (await request(other)).result === 'needs-puzzle' };
}

const dissenters = (rules: Record<string, boolean>, expected: boolean): string[] =>
  Object.keys(rules).filter((name) => rules[name] !== expected);

describe('for any two spellings', () => {
  const examples = [
    pairOf('an..n.+2@googlemail.com', 'ann@gmail.com'),
    pairOf('ANN+a.b+c|d@shop.example', 'ann+2@shop.example'),
    pairOf('Ann@Shop.example', 'ann@shop.example'),
    pairOf('a.nn@shop.example', 'ann@shop.example'),
    pairOf('ann@shop.example.org', 'ann@shop.example'),
    pairOf('sip:ann@shop.example', 'sip:Ann@shop.example'),
    pairOf('sms|+4915110000001@ims.example', 'sms|+4917020000002@ims.example'),
  ];

  it('every rule agrees on whether they are one person', async () => {
    const property = fc.property(pairs, async ([one, other]) => {
      const rules = {
        ...(await rulesOfSale('mailbox', one.accountId, other.accountId)),
        ...(await rulesOfPlatform(one.accountId, other.accountId)),
        ...(await rulesOfMails(one.accountId, other.accountId)),
      };
      expect(dissenters(rules, one.person === other.person)).toEqual([]);
    });
    await fc.assert(property, { seed: 1, numRuns: 30, examples, endOnFailure: true });
  }, 60_000);

  it('a sale of an earlier release ignores only letter case', async () => {
    const property = fc.property(pairs, async ([{ accountId: one }, { accountId: other }]) => {
      const isSame = one.includes('@') ? one.toLowerCase() === other.toLowerCase() : one === other;
      expect(dissenters(await rulesOfSale('letter-case', one, other), isSame)).toEqual([]);
    });
    await fc.assert(property, { seed: 1, numRuns: 10, examples, endOnFailure: true });
  }, 60_000);
});

const signs = fc.constantFrom(...String.raw`aaaaaaBBBg1..++|%:@ '$*\-_"`.split(''), '%7C');
const domains = fc.constantFrom(
  'shop.example',
  'GMail.com',
  'googlemail.com',
  'g.example',
  'realm',
  '10.0.0.5',
  'a+b.c',
);
const arbitrary = fc
  .tuple(fc.array(signs, { maxLength: 5 }), domains)
  .map(([name, domain]) => `${name.join('')}@${domain}`);
const accounts = [...new Set([...(await fc.sample(arbitrary, { seed: 1, numRuns: 1_500 })), ...people.flat()])];

describe('for any account', () => {
  it.each(personRules)('Postgres and Redis derive the same key as the services (%s)', async (personRule) => {
    const keys = accounts.map((accountId) => personKeyInSale({ personRule }, accountId));
    const rows = await at.database.query<{ key: string }>(
      `SELECT ${personKeyInSaleSql('$2::text', 'account')} AS key
       FROM unnest($1::text[]) WITH ORDINALITY AS a (account, place) ORDER BY place`,
      [texts(accounts), personRule],
    );
    expect(rows.map(({ key }) => key)).toEqual(keys);

    const items = [{ itemId: lane.item(1), allotment: accounts.length, perAccount: null }];
    const held = accounts.map((accountId) => lane.row(lane.attempt(holderOf(accountId), 'key'), 1, 'open'));
    await lane.load({ personRule, perAccount: accounts.length, items });
    for (let from = 0; from < held.length; from += 250) await lane.sync(...held.slice(from, from + 250));
    // Redis names a holder by its encoded account, and the earlier rule writes that in small letters too.
    const fieldOf = (accountId: string): string =>
      personRule === 'mailbox' ? holderOf(personKey(accountId)) : personKeyInSale({ personRule }, holderOf(accountId));
    const counted = [...Map.groupBy(accounts, fieldOf)].map(([field, same]) => [field, String(same.length)]);
    expect(await redis.hgetall(lane.keys.buyer)).toEqual(Object.fromEntries(counted));
    await lane.drop();
  });

  it('a search finds exactly the accounts with its key', async () => {
    const sql = `SELECT account FROM unnest(:accounts) AS account WHERE ${isPerson('account')}`;
    for (const accountId of accounts.slice(0, 40)) {
      const rows = await at.database.query<{ account: string }>(...bindPerson(sql, { accountId, accounts }));
      const expected = accounts.filter((other) => personKey(other) === personKey(accountId));
      expect(rows.map(({ account }) => account)).toEqual(expected);
    }
  });

  it('a tag gives no new key to an address that the login takes', () => {
    const addresses = accounts.filter((accountId) => isMailAddress(accountId) && !/^\+|^[^+]*\|/.test(accountId));
    expect(addresses.length).toBeGreaterThan(10);
    for (const address of addresses) expect(personKey(address.replace('@', '+Tag@'))).toBe(personKey(address));
  });
});
