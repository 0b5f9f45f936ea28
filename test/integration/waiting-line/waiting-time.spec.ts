import { describe, expect, it } from '@jest/globals';
import type { SaleLine } from '@floodgate/client';
import { moveCounter, newCounter, type Counter } from '../../../apps/seckill/src/waiting-line/counter.js';
import { placeOf } from '../../../libs/client/src/waiting-line/place.js';

/** A sale that opens to a crowd. Times are seconds from the opening. */
interface Crowd {
  /** The number of buyers in the draw. `late`: buyers who join within so many seconds after the opening. */
  drawn: number;
  late: { count: number; within: number };
  /** The share of called buyers who come. */
  comes: number;
  /** Reservations per second that the platform can process. */
  paceAt: (second: number) => number;
}

const stepMs = 250;
const opensAtMs = 1_000_000;
/** The moments, in seconds after the opening, at which the test compares the waiting times shown to buyers with the real ones. */
const looksAt = [15, 20, 30, 45, 60, 90, 120, 180, 240];
/** The test checks only every tenth buyer. */
const requestedOneIn = 10;

/** Random numbers that are the same in each run (mulberry32). */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** The time from a buyer's call to the request. Most pages reserve within a second. Some buyers have to return to the page first. */
function reactionMs(random: () => number): number {
  const kind = random();
  return kind < 0.7 ? random() * 1_000 : kind < 0.9 ? -5_000 * Math.log(1 - random()) : random() * 60_000;
}

const waitingLineOf = ({ counter, perSecond, unitsPerNumber }: Counter, last: number): SaleLine => ({
  saleId: 'S',
  at: '',
  state: 'calling',
  drawAt: '',
  opensAt: '',
  joined: 0,
  seedHash: '',
  beacon: null,
  digest: null,
  draw: null,
  counter: Math.floor(counter),
  validFrom: 1,
  last,
  perSecond,
  unitsPerNumber,
  unitsLeft: 1e6,
  unitsUnpaid: 0,
});

/**
 * Simulates the line until all buyers were called.
 * @returns for each moment, the share of waiting buyers whose shown waiting time differs from the real one by at most a quarter
 */
function play({ drawn, late, comes, paceAt }: Crowd): Map<number, number> {
  const random = randomFrom(25);
  const joinsAtMs = Array.from({ length: late.count }, () => random() * late.within * 1_000).sort((a, b) => a - b);
  const calledAtMs: number[] = [0];
  const arrivals: number[] = [];
  const reported: { second: number; number: number; waitMs: number }[] = [];
  let counter = newCounter(opensAtMs - stepMs, paceAt(0));
  let last = drawn;
  let came = 0;
  let waiting = 0;
  for (let ms = 0; calledAtMs.length <= drawn + late.count; ms += stepMs) {
    while (last < drawn + late.count && joinsAtMs[last - drawn]! <= ms) last++;
    const pace = paceAt(ms / 1_000);
    const served = Math.min(waiting, (pace * stepMs) / 1_000);
    waiting = waiting - served;
    came = came + served;
    counter = moveCounter(counter, {
      nowMs: opensAtMs + ms,
      opensAtMs,
      last,
      selling: true,
      calling: true,
      available: 1e6,
      unclaimed: 1e6,
      pace,
      queued: waiting / pace,
      crowded: false,
      came: came + waiting,
      units: came,
    });
    while (calledAtMs.length <= counter.counter) {
      calledAtMs.push(ms);
      if (random() < comes) {
        const step = Math.ceil((ms + reactionMs(random)) / stepMs);
        arrivals[step] = (arrivals[step] ?? 0) + 1;
      }
    }
    waiting += arrivals[ms / stepMs] ?? 0;
    if (looksAt.includes(ms / 1_000)) {
      const waitingLine = waitingLineOf(counter, last);
      for (let number = calledAtMs.length; number <= last; number += requestedOneIn)
        reported.push({ second: ms / 1_000, number, waitMs: placeOf(waitingLine, number).waitMs! });
    }
  }
  const shares = new Map<number, number>();
  for (const second of looksAt) {
    const requested = reported.filter((one) => one.second === second);
    const right = requested.filter(({ number, waitMs }) => {
      const realMs = calledAtMs[number]! - second * 1_000;
      return Math.abs(waitMs - realMs) <= realMs / 4;
    });
    if (requested.length > 0) shares.set(second, right.length / requested.length);
  }
  return shares;
}

/** A pace that rises and falls by a tenth within three minutes. */
const slowly = (second: number): number => 120 * (1 + 0.1 * Math.sin(second / 28));

describe('from 15 s after the opening, nine in ten buyers see a waiting time that differs from the real one by at most a quarter', () => {
  it.each<[string, Partial<Crowd>]>([
    ['as many come as expected', {}],
    ['fewer come', { comes: 0.4 }],
    ['nearly all come', { comes: 0.9 }],
    ['half of the buyers join after the opening', { drawn: 20_000, late: { count: 20_000, within: 60 } }],
    ['the pace is constant', { paceAt: () => 120 }],
  ])('when %s', (_, changes) => {
    const crowd = { drawn: 36_000, late: { count: 4_000, within: 60 }, comes: 0.6, paceAt: slowly, ...changes };
    const wrong = [...play(crowd)].filter(([, share]) => share < 0.9);
    expect(wrong).toEqual([]);
  });
});
