import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { BeaconServer, signedRound, testChain } from '../support/beacon-server.js';
import { BeaconClient } from './beacon.client.js';

let [first, second]: BeaconServer[] = [];
const round = { chain: testChain.hash, round: 1_000 };
const expected = { chain: testChain.hash, ...signedRound(1_000) };

beforeAll(async () => {
  first = await BeaconServer.start();
  second = await BeaconServer.start();
});
beforeEach(() => {
  for (const server of [first!, second!]) Object.assign(server, { answer: signedRound, asked: [] });
});
afterAll(() => Promise.all([first?.stop(), second?.stop()]));

const request = (...urls: string[]) => new BeaconClient({ urls, chain: testChain, timeoutMs: 60_000 }).get(round);

describe('a round of the beacon', () => {
  it('is requested only from the first server if that answers correctly', async () => {
    expect(await request(`${first!.url}/`, second!.url)).toEqual(expected);
    expect([first!.asked, second!.asked]).toEqual([[1_000], []]);
  });

  it.each<[string, BeaconServer['answer']]>([
    ['is not signed by the chain', () => ({ ...signedRound(1_000), signature: signedRound(1_001).signature })],
    ['is another one', () => signedRound(1_001)],
    ['is not published yet', () => undefined],
    ['cannot be fetched', () => 'hung-up'],
    ['is no round', () => ({ message: 'hello' })],
  ])('is refused if it %s, and the second server takes over', async (_, response) => {
    first!.answer = response;
    expect(await request(first!.url)).toBeNull();
    expect(await request(first!.url, second!.url)).toEqual(expected);
  });

  it('is given up if it does not come in time', async () => {
    first!.answer = () => 'silent';
    expect(await new BeaconClient({ urls: [first!.url], chain: testChain, timeoutMs: 100 }).get(round)).toBeNull();
  });

  it('is not requested if it belongs to another chain than the configured one', async () => {
    const client = new BeaconClient({ urls: [second!.url], chain: testChain });
    expect(await client.get({ chain: 'ab'.repeat(32), round: 1_000 })).toBeNull();
    expect(second!.asked).toEqual([]);
  });
});
