import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { problem, scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';
import { lineAt } from '../testing/waiting-line-sample.js';
import { openSale, type SaleSession } from './sale-session.js';

const second = 1_000;
const price = { amount: 1_000, currency: 'EUR' };
const size42 = [{ itemId: '42', quantity: 1 }];
let remaining: number;
let session: SaleSession;
let sent: Sent[];

/** A crowded sale in which the buyer is called, and another size is left. */
function gateway({ path, method }: Sent): unknown {
  const now = new Date().toISOString();
  const closesAt = new Date(Date.now() + 3_600 * second).toISOString();
  if (path.endsWith('/line')) return lineAt({ counter: 300 });
  if (path.endsWith('/entry-token')) return { token: 't', now, expiresAt: closesAt, line: { number: 300 } };
  if (path.startsWith('/v1/reservations/')) return problem(503, 'OVERLOADED');
  if (method === 'POST' && remaining === 0) return problem(409, 'SOLD_OUT', { remaining, mayReturn: true });
  if (method === 'POST') return { reservationId: 'R1', state: 'QUEUED', number: 1, judgedAt: now, pollAfterMs: 500 };
  if (path.includes('reservations')) return { items: [], nextCursor: null, now };
  const items = [
    { id: '42', price, remaining },
    { id: '47', price, remaining: 5 },
  ];
  return {
    id: 'S1',
    state: 'OPEN',
    revision: 'a',
    now,
    lookAgainMs: 30 * second,
    items,
    opensAt: '2020-01-01T00:00:00Z',
    closesAt,
  };
}

const after = (ms: number) => jest.advanceTimersByTimeAsync(ms);
const attempts = (): number =>
  sent.filter(({ path, method }) => method === 'POST' && path.endsWith('/reservations')).length;

beforeEach(async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  remaining = 0;
  const scripted = scriptedClient(gateway, { token: () => tokenOf('ann') });
  sent = scripted.sent;
  session = openSale(scripted.client, 'S1');
  session.subscribe(() => {});
  await after(second);
});
afterEach(() => {
  session.close();
  jest.useRealTimers();
});

describe('a request for a size that is gone', () => {
  it('is refused, unless the page wants to wait', async () => {
    const refused = session.reserve(size42);
    await after(second);
    expect([await refused, session.view.wanted]).toEqual([expect.objectContaining({ code: 'SOLD_OUT' }), null]);
  });

  it('is kept, and sent again within 15 s of its return', async () => {
    const kept = session.reserve(size42, { waitsForReturns: true });
    await after(300 * second);
    expect([session.view.wanted, session.view.refusal, attempts()]).toEqual([size42, null, 1]);
    remaining = 1;
    await after(15 * second);
    expect([attempts(), (await kept).ok, session.view.wanted]).toEqual([2, true, null]);
  });

  it('can be taken back', async () => {
    const kept = session.reserve(size42, { waitsForReturns: true });
    await after(second);
    session.stopWanting();
    remaining = 1;
    await after(60 * second);
    expect([(await kept).ok, attempts()]).toEqual([false, 1]);
  });
});
