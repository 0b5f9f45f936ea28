import { accept, type Actor } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { accepted } from '../support/accepted.js';
import type { OrderHarness } from '../support/order-harness.js';
import { operator, startWithRaffles, TestRaffle } from '../support/raffle-harness.js';
import type { ExclusionView } from './exclusion.store.js';
import { Exclusions } from './exclusions.js';

const otherServices: Record<string, object> = {
  'check-self-publishing': accept(true),
  'erase-buyer-contact': { kept: [] },
  'erase-buyer-messages': { kept: [] },
  'erase-recipients': { kept: [] },
};

let at: OrderHarness;
beforeAll(async () => {
  at = await startWithRaffles();
  const client = at.service.get(RequestClient);
  const request = client.request.bind(client);
  jest
    .spyOn(client, 'request')
    .mockImplementation(async (name, ...rest) => (otherServices[name] as never) ?? request(name, ...rest));
});
afterAll(() => at.stop());

const merchantOf = ({ sale }: TestRaffle): Actor => ({ accountId: sale.merchantId, roles: ['merchant'] });
const exclude = async (raffle: TestRaffle, accountIds: string[]): Promise<ExclusionView> =>
  accepted(
    await at.service.get(Exclusions).create(merchantOf(raffle), raffle.saleId, { accountIds, reason: 'Resells' }),
  );
const undo = async (raffle: TestRaffle, { id }: ExclusionView): Promise<ExclusionView> =>
  accepted(await at.service.get(Exclusions).undo(merchantOf(raffle), raffle.saleId, id, 'A club'));

it('skips entries at their turn, and an undo readmits those that nobody has passed', async () => {
  const raffle = await TestRaffle.open(at, [1]);
  await raffle.crowd(4);
  const accounts = (await raffle.draw()) as [string, string, string, string];
  const [first, second, third, fourth] = accounts;
  const until = (...states: string[]): Promise<void> =>
    raffle.until(async () => expect(await raffle.states(accounts)).toEqual(states));
  await until('WON', 'WAITING', 'WAITING', 'WAITING');
  const exclusion = await exclude(raffle, [second, fourth]);
  expect(exclusion).toMatchObject({ entries: 2, afterDraw: true });
  await raffle.expire(first);
  await until('WON', 'OUT', 'WON', 'WAITING');
  expect(await raffle.entry(second)).toMatchObject({ number: 2, outReason: 'blocked', excluded: true });
  expect(await raffle.entry(fourth)).toMatchObject({ number: 4, blocked: true, excluded: true });
  const story = await at.service.client.request('tell-person', { accountId: second, saleId: raffle.saleId });
  expect(accepted(story).entries).toMatchObject([{ reason: 'excluded' }]);
  await raffle.expire(third);
  await until('WON', 'OUT', 'WON', 'OUT');
  await undo(raffle, exclusion);
  await until('WON', 'OUT', 'WON', 'WON');
});

it("passes an excluded winner's unit on to the next number", async () => {
  const raffle = await TestRaffle.open(at, [1]);
  await raffle.crowd(2);
  const accounts = await raffle.draw();
  await raffle.until(async () => expect(await raffle.states(accounts)).toEqual(['WON', 'WAITING']));
  const request = { accountIds: [accounts[0]!], reason: 'Resells', cancelUnpaid: true };
  accepted(await at.service.get(Exclusions).create(merchantOf(raffle), raffle.saleId, request));
  await raffle.until(async () => expect(await raffle.states(accounts)).toEqual(['WON', 'WON']));
}, 30_000);

it('shows support the exclusion, which an erasure only forgets once it has ended', async () => {
  const raffle = await TestRaffle.open(at, [1]);
  const person = { actor: operator, accountId: 'Ann+1@reseller.example' };
  const exclusion = await exclude(raffle, ['ann@reseller.example']);
  const erase = async (): Promise<unknown> =>
    accepted(await at.service.client.request('erase-buyer', person, { timeoutMs: 30_000 }));
  await erase();
  const { events } = accepted(await at.service.client.request('tell-person', { ...person, saleId: raffle.saleId }));
  expect(events).toContainEqual(expect.objectContaining({ isExcluded: true }));
  await undo(raffle, exclusion);
  await erase();
  expect(JSON.stringify(await undo(raffle, exclusion))).not.toMatch(/ann@|Resells|A club/);
});
