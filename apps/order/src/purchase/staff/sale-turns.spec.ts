import { setImmediate as nextTurn } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { backlogMs, SaleTurns, turnsPerSale, waitMaxMs } from './sale-turns.js';

let nowMs: number;
let turns: SaleTurns;
let begun: string[];
let running: (() => void)[];

/** Work that runs until the test ends it. */
const request = (name: string, saleId = 'S') =>
  turns.take(saleId, () => {
    begun.push(name);
    return new Promise<void>((resolve) => running.push(resolve));
  });

async function endOne() {
  running.shift()!();
  await nextTurn();
}

function takeAllTurns() {
  for (let count = 0; count < turnsPerSale; count++) void request('first');
  begun = [];
}

beforeEach(() => {
  nowMs = 0;
  turns = new SaleTurns(() => nowMs);
  begun = [];
  running = [];
});

describe('requests for a sale whose turns are taken', () => {
  beforeEach(takeAllTurns);

  it('wait in their order, and do not delay another sale', async () => {
    void request('a');
    void request('b');
    void request('other', 'T');
    expect(begun).toEqual(['other']);
    await endOne();
    expect(begun).toEqual(['other', 'a']);
    await endOne();
    expect(begun).toEqual(['other', 'a', 'b']);
  });

  it('let the newest go first in a backlog, and still get their turn', async () => {
    void request('old');
    nowMs = backlogMs;
    void request('new');
    await endOne();
    await endOne();
    expect(begun).toEqual(['new', 'old']);
  });

  it('are refused and not carried out when their callers have given up', async () => {
    const late = request('late');
    nowMs = waitMaxMs;
    await endOne();
    expect(await late).toMatchObject({ ok: false, code: 'OVERLOADED' });
    void request('next');
    void request('one too many');
    expect(begun).toEqual(['next']);
  });
});

it('work that fails gives its turn back', async () => {
  for (let count = 0; count < turnsPerSale; count++)
    await expect(turns.take('S', () => Promise.reject(new Error('away')))).rejects.toThrow('away');
  void request('next');
  expect(begun).toEqual(['next']);
});
