import { hash } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { roundFrom } from '@floodgate/contracts';
import { loadConfig } from '@floodgate/platform';
import { fetchBeacon, roundAt, roundTime, type ChainClient, type ChainInfo } from 'drand-client';
import { configSchema } from '../config.js';
import { isSigned, quicknet } from './beacon-chain.js';

/** Real rounds of the chain quicknet. The first one is from the documentation: https://docs.drand.love/developer/http-api */
const recorded: [round: number, signature: string][] = [
  [42, '95a9f9f5b231b7714de1553105d8ffdf3dcda24cfdb1e689319bccf79a9c8ce430a91b811fbfaf763900bc998b5d686a'],
  [1000, 'b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39'],
];

describe('a recorded round of the public beacon', () => {
  it('has a valid signature', async () => {
    expect(await isSigned(quicknet, ...recorded[0]!)).toBe(true);
  });

  it('is not accepted as another round, or with a wrong signature', async () => {
    const [round, signature] = recorded[0]!;
    const [, another] = recorded[1]!;
    expect(await isSigned(quicknet, round + 1, signature)).toBe(false);
    for (const wrong of [another, '00'.repeat(48), 'c0'.padEnd(96, '0')])
      expect(await isSigned(quicknet, round, wrong)).toBe(false);
  });

  it('is judged in the same way by the client of drand, which also agrees about its time', async () => {
    const info = quicknet as ChainInfo;
    const [round, signature] = recorded[1]!;
    const randomness = hash('sha256', Buffer.from(signature, 'hex'));
    const theirs = (claimed: number): Promise<boolean> => {
      const get = () => Promise.resolve({ round: claimed, signature, randomness });
      const chain = () => ({ baseUrl: '', info: () => Promise.resolve(info) });
      const client: ChainClient = {
        options: { disableBeaconVerification: false, noCache: true },
        get,
        latest: get,
        chain,
      };
      return fetchBeacon(client, claimed).then(Boolean, () => false);
    };
    const ours = (claimed: number): Promise<boolean> => isSigned(quicknet, claimed, signature);
    for (const validator of [theirs, ours])
      expect([await validator(round), await validator(round + 1)]).toEqual([true, false]);
    const atMs = roundTime(info, round);
    expect([roundFrom(quicknet, atMs), roundAt(atMs, info)]).toEqual([{ round, atMs }, round]);
  });
});

it('the round for a time is the first that is published at this time or later', () => {
  const genesisMs = quicknet.genesis_time * 1_000;
  expect(roundFrom(quicknet, genesisMs)).toEqual({ round: 1, atMs: genesisMs });
  expect(roundFrom(quicknet, genesisMs + 1)).toEqual({ round: 2, atMs: genesisMs + 3_000 });
  expect(roundFrom(quicknet, genesisMs + 3_000)).toEqual({ round: 2, atMs: genesisMs + 3_000 });
  expect(roundFrom(quicknet, 0)).toEqual({ round: 1, atMs: genesisMs });
});

describe('the settings', () => {
  const load = (env: Record<string, string>) =>
    loadConfig(configSchema, {
      INTERNAL_PORT: '9464',
      AMQP_URL: 'amqp://localhost',
      REDIS_URL: 'redis://localhost',
      ...env,
    });

  it('use no beacon by default, and the chain quicknet if only servers are set', () => {
    expect(load({})).toMatchObject({ BEACON_URLS: [], BEACON_CHAIN: quicknet });
    const urls = 'https://a.example, https://b.example/drand';
    expect(load({ BEACON_URLS: urls }).BEACON_URLS).toEqual(['https://a.example', 'https://b.example/drand']);
  });

  it('accept the chain as a server describes it, and nothing else', () => {
    const other = { ...quicknet, hash: 'ab'.repeat(32) };
    const info = { ...other, groupHash: 'cd'.repeat(32), metadata: { beaconID: 'other' } };
    expect(load({ BEACON_CHAIN: JSON.stringify(info) }).BEACON_CHAIN).toEqual(other);
    for (const [chain, error] of [
      ['quicknet', /BEACON_CHAIN: must be the JSON/],
      [JSON.stringify({ ...info, schemeID: 'pedersen-bls-chained' }), /BEACON_CHAIN.*: must be bls-unchained/],
      [JSON.stringify({ ...info, public_key: 'ab' }), /BEACON_CHAIN.*: must be 96 bytes/],
    ] as const)
      expect(() => load({ BEACON_CHAIN: chain })).toThrow(error);
    expect(() => load({ BEACON_URLS: 'api.drand.sh' })).toThrow(/BEACON_URLS.*: must be http/);
  });
});
