import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { joinedDigest, pseudonymOf, type WaitingLine } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { BeaconServer, signedRound, testChain } from '../../support/beacon-server.js';
import { PrivateRedis } from '../../support/private-redis.js';
import { SeckillHarness } from '../../support/seckill-harness.js';

const pseudonyms = ['a', 'b', 'c'].map((account) => pseudonymOf('ab'.repeat(16), account)).sort();
const digest = joinedDigest(pseudonyms);

describe('a draw with the public beacon', () => {
  let server: PrivateRedis;
  let redis: Redis;
  let beacon: BeaconServer;
  let seckill: SeckillHarness;
  let drawAtMs: number;
  /**
   * Three sales that are drawn at the same time: one without faults, one whose round no server has, and one whose list of buyers is closed
   * too late.
   */
  let [proven, pending, late]: string[] = [];

  beforeAll(async () => {
    server = await PrivateRedis.start();
    beacon = await BeaconServer.start();
    redis = await server.connect();
    const urls = {
      redis: server.url,
      beacon: { BEACON_URLS: [beacon.url], BEACON_CHAIN: testChain },
    };
    seckill = await SeckillHarness.start(urls);
    await seckill.run(urls);
    proven = await seckill.arm();
    pending = await seckill.arm();
    late = await seckill.arm();
    drawAtMs = Date.now() + 6_000;
    await Promise.all([open(proven, 17_000), open(pending, 19_000), open(late, 17_000)]);
    await Promise.all([join(proven, 17_000), join(pending, 19_000), join(late, 17_000)]);
    const missing = (await waitingLineWhen(pending, (waitingLine) => waitingLine.beacon !== undefined)).beacon!.round;
    beacon.answer = (round) => (round === missing ? undefined : signedRound(round));
    await waitingLineWhen(proven, (waitingLine) => waitingLine.beacon !== undefined);
    await open(proven, 3_600_000); // The opening is postponed, so that a slow machine has enough time for the round.
    const named = (await waitingLineWhen(late, (waitingLine) => waitingLine.beacon !== undefined)).beacon!;
    await redis.hset(`{${late}:line}:line`, { beacon: JSON.stringify({ ...named, atMs: drawAtMs + 2_000 }) });
  }, 60_000);
  afterAll(async () => {
    await seckill?.close();
    redis?.disconnect();
    await Promise.all([server?.stop(), beacon?.stop()]);
  });

  const timesOf = (opensAfterMs: number) => ({
    opensAtMs: drawAtMs + opensAfterMs,
    closesAtMs: drawAtMs + 7_200_000,
  });
  /** Moves the sale to other times, and waits until Redis has them. */
  const open = async (saleId: string, opensAfterMs: number): Promise<void> => {
    const change = { saleId, version: opensAfterMs, state: 'ARMED' as const, ...timesOf(opensAfterMs) };
    for (const lane of seckill.orderRecords.lanes) if (lane.saleId === saleId) Object.assign(lane, change);
    await seckill.publisher.publish('sale.changed', change);
    await eventually(() => {
      const lanes = seckill.stockUpdates
        .flatMap((stockUpdate) => stockUpdate.lanes)
        .filter((lane) => lane.saleId === saleId);
      if (!lanes.some(({ version }) => version === change.version)) throw new Error(`${saleId} has its old times`);
    });
  };
  const join = (saleId: string, opensAfterMs: number) =>
    seckill.client.request('join-line', {
      saleId,
      drawAtMs,
      ...timesOf(opensAfterMs),
      joined: 0,
      last: 0,
      accounts: pseudonyms.map((pseudonym) => ({ pseudonym, drawn: 0 })),
    });
  const waitingLinesOf = (saleId: string): WaitingLine[] =>
    seckill.stockUpdates
      .flatMap(({ lines: waitingLines }) => waitingLines ?? [])
      .filter((waitingLine) => waitingLine.saleId === saleId)
      .toSorted((a, b) => a.version - b.version);
  const waitingLineWhen = (saleId: string, is: (waitingLine: WaitingLine) => boolean): Promise<WaitingLine> =>
    eventually(() => {
      const found = waitingLinesOf(saleId).find(is);
      if (!found) throw new Error(`the line is ${JSON.stringify(waitingLinesOf(saleId).at(-1))}`);
      return found;
    });
  const isDrawn = ({ draw }: WaitingLine): boolean => draw !== null;

  it('uses no round that may have been known before the digest of the list', async () => {
    const { draw, beacon: named } = await waitingLineWhen(late!, isDrawn);
    expect([draw, named]).toEqual([{ joined: 3, digest, beacon: null }, undefined]);
  });

  it('announces the round, then publishes the digest of the list, and waits for the round, even if Redis loses all data meanwhile', async () => {
    const closed = await waitingLineWhen(proven!, (waitingLine) => waitingLine.digest !== undefined);
    // By then, both processes have read the digest.
    await waitingLineWhen(proven!, ({ version }) => version > closed.version + 1_000);
    await redis.flushall();
    const drawn = await waitingLineWhen(proven!, isDrawn);
    const [first, ...others] = waitingLinesOf(proven!).filter((waitingLine) => waitingLine.beacon !== undefined);
    expect([first!.digest, first!.draw]).toEqual([undefined, null]);
    expect(others.filter((waitingLine) => waitingLine.beacon!.round !== first!.beacon!.round)).toEqual([]);
    const { round, atMs } = first!.beacon!;
    expect(closed).toMatchObject({ digest, draw: null });
    expect(closed.atMs).toBeLessThan(atMs);
    expect(drawn.atMs).toBeGreaterThanOrEqual(atMs);
    expect(drawn.draw).toEqual({ joined: 3, digest, beacon: { chain: testChain.hash, ...signedRound(round) } });
  });

  it('gives the order service the chain and its rounds, for raffles', async () => {
    const { hash, genesis_time, period } = testChain;
    expect(await seckill.client.request('get-beacon-chain', {})).toEqual({
      chain: { hash, genesis_time, period },
      isOn: true,
    });
    expect(
      await seckill.client.request('get-beacon-round', { chain: hash, round: 1_000 }, { timeoutMs: 20_000 }),
    ).toEqual({
      beacon: { chain: hash, ...signedRound(1_000) },
    });
  }, 30_000);

  it('uses no beacon if no server answers, so that it ends before the opening', async () => {
    const { draw, atMs, opensAtMs } = await waitingLineWhen(pending!, isDrawn);
    expect(draw).toEqual({ joined: 3, digest, beacon: null });
    expect(atMs).toBeLessThan(opensAtMs);
  });
});
