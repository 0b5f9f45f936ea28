import { afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { getSale, joinQueue, openSale, reserve, type Client, type SaleSession } from '../index.js';
import { FakeQueue } from '../test-kit/fake-queue.js';
import { FakeDrop } from '../testing/fake-drop.js';
import { problem, scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';

const shoes = [{ itemId: '42', quantity: 1 }];
const socks = [{ itemId: '47', quantity: 1 }];
const overloaded = () => problem(503, 'OVERLOADED');
const order = (reservationId: string) => ({ ok: true, value: { reservationId } });

let drop: FakeDrop;
let queue: FakeQueue;
let account: string;
let client: Client;
let session: SaleSession;
/** Replaces the responses to a request, such as `PUT queue-entry`. */
let faults: Record<string, (request: Sent) => unknown>;

beforeAll(() => Promise.all([import('./entry-refusal.js'), import('../follow/reservation-stream.js')]));
beforeEach(async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  drop = new FakeDrop();
  drop.queue = queue = new FakeQueue(200);
  [account, faults] = ['Ann', {}];
  client = await device();
  session = openSale(client, 'S1');
});
afterEach(() => {
  session.close();
  jest.useRealTimers();
});

const seconds = (count: number) => jest.advanceTimersByTimeAsync(count * 1_000);
const ordered = () => drop.orders.map(({ items }) => items);
/** The call's result after a minute. */
const later = (call: Promise<unknown>) => seconds(60).then(() => Promise.race([call, Promise.resolve('pending')]));

async function device(): Promise<Client> {
  const respond = (sent: Sent): unknown =>
    faults[`${sent.method} ${sent.path.split('/').at(-1)}`]?.(sent) ?? drop.answer(sent);
  const scripted = scriptedClient(respond, { token: () => tokenOf(account) });
  await getSale(scripted.client, 'S1');
  return scripted.client;
}
async function subscribe(): Promise<void> {
  session.subscribe(() => {});
  await seconds(1);
}

describe.each(['a session', 'no session'])('`reserve` with %s', (kind) => {
  const call: SaleSession['reserve'] = (items, options) =>
    kind === 'a session' ? session.reserve(items, options) : reserve(client, 'S1', items, options);
  beforeEach(async () => void (kind === 'a session' && (await subscribe())));

  it('does not claim the order of the request that replaced it', async () => {
    const result = call(shoes);
    await seconds(1);
    await joinQueue(client, 'S1', socks);
    queue.ahead = 0;
    expect([await later(result), ordered()]).toMatchObject([{ code: 'RATE_LIMITED' }, [socks]]);
  });

  it('finds its order although another device has joined again since', async () => {
    const result = call(shoes);
    await seconds(1);
    queue.ahead = 0;
    await joinQueue(client, 'S1', socks, { after: 'R1' });
    expect([await later(result), ordered()]).toMatchObject([order('R1'), [shoes, socks]]);
  });

  it('orders its own items after another device has bought others', async () => {
    queue.ahead = 0;
    await joinQueue(client, 'S1', socks);
    expect([await later(call(shoes)), ordered()]).toMatchObject([order('R2'), [socks, shoes]]);
  });

  it('does not claim an earlier order once its entry has left', async () => {
    const earlier = drop.reserve(shoes);
    const result = call(shoes);
    await seconds(1);
    faults['GET queue-entry'] = () => ({ ...queue.entry(drop), ...earlier, state: 'ORDERED', enteredAt: new Date(0) });
    await seconds(600);
    expect(await result).toMatchObject({ code: 'RATE_LIMITED' });
  });

  it('waits for an order that it cannot read yet', async () => {
    queue.ahead = 0;
    faults = { 'PUT queue-entry': (sent) => void drop.answer(sent), 'GET R1': overloaded };
    const result = call(shoes);
    expect(await later(result)).toBe('pending');
    faults = {};
    expect(await later(result)).toMatchObject(order('R1'));
  });

  it('succeeds with a part of the cart only if that is allowed, and names the part', async () => {
    [queue.ahead, drop.stockOf('42').remaining] = [0, 0];
    const cart = [...shoes, ...socks];
    expect(await later(call(cart, { allowPartial: true }))).toMatchObject({ value: { items: socks } });
    expect(await later(call(cart))).toMatchObject({ ok: false, reservationId: 'R1' });
  });

  it('is refused if an essential item is sold out, and never succeeds with an order that lacks it', async () => {
    [queue.ahead, drop.stockOf('42').remaining] = [0, 0];
    const cart = [...shoes, ...socks];
    const options = { allowPartial: true, essentialItemIds: ['42'] };
    expect([await later(call(cart, options)), ordered()]).toMatchObject([{ code: 'SOLD_OUT', itemId: '42' }, []]);
    await later(call(cart, { allowPartial: true }));
    expect(await later(call(cart, options))).toMatchObject({ ok: false, reservationId: 'R1' });
  });

  it('is refused if only an extra is left, but does not need the extra', async () => {
    drop.sale.items.find(({ id }) => id === '47')!.extra = true;
    [queue.ahead, drop.stockOf('42').remaining] = [0, 0];
    const cart = [...socks, ...shoes];
    const refusal = await later(call(cart, { allowPartial: true }));
    expect([refusal, ordered()]).toMatchObject([{ code: 'SOLD_OUT', itemId: '42' }, []]);
    [drop.stockOf('42').remaining, drop.stockOf('47').remaining] = [1, 0];
    expect(await later(call(cart, { allowPartial: true }))).toMatchObject({ value: { items: shoes } });
  });

  it('leaves if the available part costs more than the whole cart', async () => {
    [queue.skipReason, drop.stockOf('42').remaining] = ['part-costs-more', 0];
    const result = call([...shoes, ...socks], { allowPartial: true });
    expect([await later(result), queue.request]).toMatchObject([{ code: 'SOLD_OUT' }, null]);
  });

  it.each([
    ['INTERNAL', 500],
    ['UNAVAILABLE', 503],
  ])('admits that its entry may exist after %s', async (code, status) => {
    faults['PUT queue-entry'] = () => {
      faults['PUT queue-entry'] = () => problem(429, 'RATE_LIMITED');
      return problem(status, code);
    };
    expect(await later(call(shoes))).toMatchObject({ mayStillOrder: true });
  });

  it('admits that its entry stays after a logout', async () => {
    const result = call(shoes);
    await seconds(1);
    account = 'Bob';
    await seconds(600);
    expect(await result).toMatchObject({ code: 'NO_ANSWER', mayStillOrder: true });
  });

  it("does not give up another device's request when its own item sells out", async () => {
    const result = call(shoes);
    await seconds(1);
    await joinQueue(client, 'S1', socks);
    drop.stockOf('42').remaining = 0;
    expect([await later(result), queue.request]).toMatchObject([{ ok: false }, { items: socks }]);
  });

  it('shares its order with a simultaneous call for the same items', async () => {
    queue.ahead = 0;
    expect(await later(Promise.all([reserve(client, 'S1', shoes), call(shoes)]))).toMatchObject([
      order('R1'),
      order('R1'),
    ]);
  });
});

describe("a session's call", () => {
  beforeEach(subscribe);

  it('stays pending and silent while the session is closed', async () => {
    const result = session.reserve(shoes);
    await seconds(1);
    session.close();
    queue.ahead = 0;
    expect([await later(result), jest.getTimerCount()]).toEqual(['pending', 0]);
    await subscribe();
    expect(await result).toMatchObject(order('R1'));
  });

  it('gets its order after a change was refused', async () => {
    const result = session.reserve(shoes);
    await seconds(1);
    expect(await session.reserve([{ itemId: 'none', quantity: 1 }])).toMatchObject({ code: 'ITEM_NOT_FOUND' });
    queue.ahead = 0;
    expect(await later(result)).toMatchObject(order('R1'));
  });

  it('is followed through a change, even without subscribers', async () => {
    session.close();
    void session.reserve(shoes);
    await seconds(1);
    const result = session.reserve(socks);
    await seconds(1);
    queue.ahead = 0;
    expect([await later(result), jest.getTimerCount()]).toMatchObject([order('R1'), 0]);
  });
});

describe('a call without a session', () => {
  async function waiting() {
    const leaving = new AbortController();
    const result = reserve(client, 'S1', shoes, { signal: leaving.signal });
    await seconds(1);
    return { result, leaving };
  }

  it('gets its own order beside a simultaneous call for other items', async () => {
    const results = Promise.all([shoes, socks].map((items) => reserve(client, 'S1', items)));
    await seconds(5);
    expect(queue.request?.items).toEqual(shoes);
    queue.ahead = 0;
    await seconds(60);
    const orders = (await results).map((one) => drop.orders.find(({ id }) => one.ok && id === one.value.reservationId));
    expect(orders).toMatchObject([{ items: shoes }, { items: socks }]);
  });

  it.each<[string, () => unknown]>([
    ['SALE_NOT_OPEN', () => drop.postpone(30)],
    ['SALE_PAUSED', () => (drop.stock.state = 'PAUSED')],
  ])('returns %s unless it expects a wait', async (code, arrange) => {
    arrange();
    expect([await later(reserve(client, 'S1', shoes)), queue.request]).toMatchObject([{ code }, null]);
    await waiting();
    expect(queue.request?.items).toEqual(shoes);
  });

  it('admits that its entry stays if leaving fails', async () => {
    const { result, leaving } = await waiting();
    faults['DELETE queue-entry'] = overloaded;
    leaving.abort();
    expect(await later(result)).toMatchObject({ code: 'NO_ANSWER', mayStillOrder: true });
  });

  it.each(['another device', 'the next call'])('that is aborted keeps the request of %s', async (other) => {
    const { result, leaving } = await waiting();
    if (other === 'another device') await joinQueue(client, 'S1', socks);
    leaving.abort();
    if (other === 'the next call') void reserve(client, 'S1', socks);
    expect([await later(result), queue.request]).toMatchObject([{ code: 'RATE_LIMITED' }, { items: socks }]);
  });
});

it('a session with `keepsEntry` buys beside an entry from another device, and shows that entry', async () => {
  [queue.ahead, drop.stockOf('42').remaining] = [0, 0];
  await subscribe();
  await later(joinQueue(await device(), 'S1', shoes));
  expect(await later(session.reserve(socks, { keepsEntry: true }))).toMatchObject(order('R1'));
  expect([ordered(), queue.request?.items, session.view.wanted]).toEqual([[socks], shoes, shoes]);
});
