import { describe, expect, it } from '@jest/globals';
import type { WaitingLine } from '@floodgate/contracts';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';
import { Newcomers } from './newcomers.js';

const second = 1_000;

/** A line in which the last buyer waits for this many seconds. */
function waitingLineOf(seconds: number): WaitingLines {
  const waitingLines = new WaitingLines();
  const waitingLine: Partial<WaitingLine> = {
    saleId: 'S',
    version: 1,
    atMs: 1,
    opensAtMs: 0,
    closesAtMs: 2,
    stopped: null,
  };
  waitingLines.apply([{ ...waitingLine, counter: 100, last: 100 + seconds * 1_000, perSecond: 1_000 } as WaitingLine]);
  return waitingLines;
}

/**
 * Plays pages that decide every three seconds whether they ask, and use a response of the previous second.
 * @returns for each second how many ask, and the wait that they were told
 */
function play(
  waitingLines: WaitingLines,
  { perSecond, until, seconds }: { perSecond: number; until: number; seconds: number },
) {
  const newcomers = new Newcomers(waitingLines);
  let nowMs = 1e6;
  newcomers.now = () => nowMs;
  const due = new Map<number, number>();
  const played: { asked: number; waitMs: number; waiting: number }[] = [];
  let reportedMs = newcomers.waitMsOf('S');
  let nextMs = newcomers.waitMsOf('S');
  let waiting = 0;
  for (let at = 0; at < seconds; at++) {
    const deciding = (at < until ? perSecond : 0) + (due.get(at) ?? 0);
    const requested = Math.round(deciding * Math.min(1, (3 * second) / (reportedMs || 1)));
    for (let nth = 0; nth < requested; nth++) newcomers.came();
    due.set(at + 3, deciding - requested);
    waiting += (at < until ? perSecond : 0) - requested;
    nowMs += second;
    reportedMs = nextMs;
    nextMs = newcomers.waitMsOf('S');
    played.push({ asked: requested, waitMs: nextMs, waiting });
  }
  return played;
}

describe('buyers who come after the opening', () => {
  it('ask for a number at about the rate that the gateway wants', () => {
    const asked = play(waitingLineOf(600), { perSecond: 800, until: 12, seconds: 24 }).map((one) => one.asked);
    expect(Math.max(...asked.slice(8))).toBeLessThan(500);
    expect(Math.min(...asked.slice(8))).toBeGreaterThan(150);
  });

  it('are never told to wait for more than 30 s, however many ask', () => {
    const played = play(waitingLineOf(600), { perSecond: 20_000, until: 60, seconds: 120 });
    expect(Math.max(...played.map(({ waitMs }) => waitMs))).toBe(30_000);
  });

  it('ask at once if there are few of them, if the line is short, and if there is none', () => {
    expect(play(waitingLineOf(600), { perSecond: 50, until: 60, seconds: 60 }).at(-1)).toEqual({
      asked: 50,
      waitMs: 0,
      waiting: 0,
    });
    expect(play(waitingLineOf(20), { perSecond: 1_000, until: 60, seconds: 60 })).toContainEqual({
      asked: 1_000,
      waitMs: 0,
      waiting: 0,
    });
    expect(new Newcomers(new WaitingLines()).waitMsOf('S')).toBe(0);
  });

  it('need not wait for long at the opening of a small sale', () => {
    const waitingLines = waitingLineOf(600);
    waitingLines.all()[0]!.perSecond = 0.1;
    waitingLines.all()[0]!.last = 160;
    expect(play(waitingLines, { perSecond: 1, until: 1, seconds: 1 })).toEqual([{ asked: 1, waitMs: 0, waiting: 0 }]);
  });

  it('all have asked some time after the last one has come', () => {
    expect(play(waitingLineOf(600), { perSecond: 1_000, until: 30, seconds: 120 }).at(-1)!.waiting).toBe(0);
  });
});
