import { beforeEach, describe, expect, it } from '@jest/globals';
import { QueueModel } from './queue-model.js';

const units = (cart: Record<string, number>) =>
  Object.entries(cart).map(([itemId, quantity]) => ({ itemId, quantity }));
const ticket = { items: units({ ticket: 1 }) };

let queue: QueueModel;
beforeEach(() => {
  queue = new QueueModel();
});

const winners = () => queue.orders.map(({ person }) => person);
function open(stock: Record<string, number>) {
  queue.addUnits(units(stock));
  queue.change({ isSelling: true });
}

describe('the reference model of the queue', () => {
  it('ranks early entries by the draw, and later ones by arrival', () => {
    for (const person of ['30', '10', '20']) queue.enter(person, ticket);
    queue.draw(BigInt);
    for (const person of ['2', '1']) queue.enter(person, ticket);
    open({ ticket: 4 });
    expect(winners()).toEqual(['10', '20', '30', '2']);
  });

  it('keeps the rank of a changed request, but uses it only once', () => {
    queue.enter('ann', { items: units({ parking: 1 }) });
    for (const person of ['bob', 'ann']) queue.enter(person, ticket);
    open({ ticket: 1 });
    expect(queue.leave('ann')).toBe('not-waiting');
    queue.enter('ann', ticket);
    expect(queue.waitingFor('ticket')).toEqual(['bob', 'ann']);
  });

  it('leaves direct buyers only what no entry can use', () => {
    queue.enter('ann', { items: units({ ticket: 2 }) });
    open({ ticket: 1 });
    expect(queue.buyDirectly('bob', ticket)).toBe('ordered');
    queue.addUnits(units({ ticket: 2 }));
    expect(queue.buyDirectly('cat', ticket)).toBe('refused');
    expect(winners()).toEqual(['bob', 'ann']);
  });

  it('serves part of a cart only with consent, and never splits a quantity', () => {
    const items = units({ ticket: 1, parking: 2 });
    queue.enter('ann', { items });
    queue.enter('bob', { items, acceptsPart: true });
    open({ ticket: 1, parking: 1 });
    expect(queue.orders).toMatchObject([{ person: 'bob', ...ticket }]);
  });

  it('does not spend a rank on a part without its essential item', () => {
    queue.enter('ann', { items: units({ ticket: 1, parking: 1 }), acceptsPart: true, essential: ['ticket'] });
    open({ parking: 1 });
    queue.buyDirectly('ann', { items: units({ parking: 1 }) });
    queue.addUnits(ticket.items);
    expect(queue.orders.map(({ items }) => items)).toEqual([units({ parking: 1 }), ticket.items]);
  });

  it('gives an extra only with one of the main items, unless the buyer asked for nothing else', () => {
    queue.change({ isExtra: (itemId) => ['socks', 'laces'].includes(itemId) });
    queue.enter('ann', { items: units({ runner: 1, court: 1, socks: 1 }), acceptsPart: true });
    queue.enter('bob', { items: units({ socks: 1, laces: 1 }), acceptsPart: true });
    open({ socks: 2 });
    expect(queue.explain('ann')).toBe('sold-out');
    queue.addUnits(units({ court: 1 }));
    expect(queue.orders).toMatchObject([
      { person: 'bob', items: units({ socks: 1 }) },
      { person: 'ann', items: units({ court: 1, socks: 1 }) },
    ]);
  });

  it('skips entries that are blocked or have not accepted the price, and keeps their ranks', () => {
    queue.enter('ann', { ...ticket, maxTotal: 50 });
    for (const person of ['bob', 'cat', 'dan']) queue.enter(person, ticket);
    queue.change({ totalOf: () => 60, mayBuy: ({ person }) => person !== 'bob' });
    open({ ticket: 1 });
    queue.enter('ann', { ...ticket, maxTotal: 60 });
    queue.change({ mayBuy: () => true });
    queue.addUnits(units({ ticket: 2 }));
    expect(winners()).toEqual(['cat', 'ann', 'bob']);
  });

  it('serves a cart that fits a limit only when its add-on sells out, before anyone behind it', () => {
    queue.change({ mayBuy: ({ items }) => items.length === 1 });
    queue.enter('ann', { items: units({ ticket: 1, parking: 1 }), acceptsPart: true });
    queue.enter('bob', { items: units({ parking: 1 }) });
    queue.enter('cat', ticket);
    open({ ticket: 1, parking: 1 });
    expect(winners()).toEqual(['bob', 'ann']);
  });
});

describe("the reference model with a winners' window", () => {
  const minuteMs = 60_000;
  const hourMs = 60 * minuteMs;
  beforeEach(() => {
    queue = new QueueModel({ checkoutWindowMs: 10 * minuteMs, winnersWindowMs: 12 * hourMs, closesAtMs: hourMs });
  });

  it('gives it to those who came early or waited a minute, once each', () => {
    queue.enter('ann', ticket);
    open({ ticket: 2 });
    for (const person of ['bob', 'cat', 'ann']) queue.enter(person, ticket);
    queue.passTime(minuteMs);
    queue.addUnits(units({ ticket: 2 }));
    expect(queue.orders.map(({ window }) => window)).toEqual(['winners', 'checkout', 'winners', 'checkout']);
  });

  it('passes an unpaid unit on for three days after the close', () => {
    for (const person of 'abcdefghij') queue.enter(person, ticket);
    open({ ticket: 1 });
    queue.passTime(200 * hourMs);
    expect(winners().join('')).toBe('abcdefg');
    expect(queue.buyDirectly('z', ticket)).toBe('refused');
  });

  it('does not count an outage against a winner', () => {
    for (const person of ['ann', 'bob']) queue.enter(person, ticket);
    open({ ticket: 1 });
    queue.passOutage(20 * hourMs);
    queue.passTime(11 * hourMs);
    expect(queue.pay(queue.orders[0]!)).toBe('paid');
    queue.passTime(20 * hourMs);
    expect(winners()).toEqual(['ann']);
  });
});
