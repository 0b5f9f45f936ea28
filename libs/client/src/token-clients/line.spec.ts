import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { drawnNumber } from '@floodgate/contracts';
import { draw, key, lineAt } from '../testing/line-sample.js';
import { problem, scriptedClient, type Sent } from '../testing/scripted-client.js';
import type { SaleLine } from '../types.js';
import { lineWatch } from './line-watch.js';

const minute = 60_000;

describe('`lineWatch`', () => {
  let line: SaleLine;
  let number: number | null;
  let isFull: boolean;
  beforeEach(() => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
    [line, number, isFull] = [lineAt(), 300, false];
  });
  afterEach(() => void jest.useRealTimers());

  function gateway({ path, body }: Sent): unknown {
    if (path === '/v1/time') return { now: new Date().toISOString() };
    if (path.endsWith('/line')) return line;
    if (isFull) return problem(503, 'OVERLOADED', { retryAfterMs: minute });
    const expiresAt = new Date(Date.now() + 60 * minute).toISOString();
    return { token: 't', expiresAt, line: body.join ? { number, pseudonym: 'p' } : null };
  }

  it('takes part in the draw, and computes the number from the stored token after a reload', async () => {
    [number, line] = [null, lineAt({ state: 'joining', draw: null })];
    const { client } = scriptedClient(gateway);
    await lineWatch(client, 'S1').look();
    expect(lineWatch(client, 'S1').place).toMatchObject({ state: 'draw', joined: 5_000 });
    [isFull, line] = [true, lineAt({ state: 'drawn', validFrom: 1 })];
    const reloaded = lineWatch(scriptedClient(gateway, { storage: client.storage }).client, 'S1');
    await reloaded.look();
    expect(reloaded.place).toMatchObject({ state: 'drawn', number: drawnNumber(key, 'p', draw.joined) });
  });

  it('joins once the gateway has room, and follows the counter until the line is over', async () => {
    isFull = true;
    const states = new Set();
    const stop = lineWatch(scriptedClient(gateway).client, 'S1').subscribe((place) => states.add(place?.state));
    for (const change of [{}, { state: 'sold-out' }, { counter: 300 }, { state: 'over' }, {}] as const) {
      await jest.advanceTimersByTimeAsync(2 * minute);
      [isFull, line] = [false, lineAt(change)];
    }
    stop();
    expect([...states]).toEqual(['joining', 'waiting', 'sold-out', 'called', 'over']);
  });
});
