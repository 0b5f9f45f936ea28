import { describe, expect, it } from '@jest/globals';
import type { Order } from '../orders/order.js';
import { answerFor, answerForEntry, answerWithoutOrder } from './answer-texts.js';
import type { Entry } from './entry-texts.js';

const at = '2026-11-27T10:10:00.000Z';
const eur = (amount: number) => ({ amount, currency: 'EUR' });
const order = (more: object): Order =>
  ({
    items: [{ title: 'Kettle', quantity: 1 }],
    sale: { title: 'Autumn' },
    amount: { amount: 4990, currency: 'EUR' },
    state: 'PAID',
    reason: null,
    refunding: false,
    paidAt: at,
    reservedAt: at,
    payBy: at,
    money: { taken: eur(4990), refunded: eur(0) },
    payments: [],
    ...more,
  }) as unknown as Order;
const reader = { language: 'en', timeZone: 'Europe/Berlin' } as const;

const chargedBack = (amount: number, refunded: number) => ({
  state: 'RELEASED',
  payments: [{ id: 'p', pays: true }],
  refunds: [{ paymentId: 'p', amount: eur(amount), chargeback: true }],
  money: { taken: eur(4990), refunded: eur(refunded) },
});

describe('the answer to a buyer', () => {
  it.each([
    [/didn’t receive payment by.*not charged/, { state: 'RELEASED', paidAt: null, reason: 'payment-timeout' }],
    [/payment was declined/, { state: 'RELEASED', paidAt: null, reason: 'payment-declined' }],
    [/ran out of stock/, { state: 'RELEASED', paidAt: null, reason: 'out-of-inventory' }],
    [/Please pay €49.90|please pay €49.90/, { state: 'ORDERED', paidAt: null }],
    [/one order per household/, { state: 'RELEASED', reason: 'cancelled-by-buyer', cause: 'one-per-household' }],
    [/wasn’t picked up by/, { state: 'RELEASED', paidAt: null, reason: 'payment-timeout', cause: 'not-collected' }],
    [/is confirmed/, {}],
    [/on its way: DHL T1\./, { parcel: { state: 'shipped' }, parcels: [{ carrier: 'DHL', trackingNumber: 'T1' }] }],
    [/We refunded €49.90/, { state: 'RELEASED' }],
    [/find your codes/, { state: 'FULFILLED' }],
    [/partial refund of €2.00/, { money: { taken: eur(4990), refunded: eur(200) } }],
    [/We refunded €7.00/, { state: 'RELEASED', money: { taken: eur(700), refunded: eur(700) } }],
    [/cancelled after you disputed/, chargedBack(4990, 4990)],
    [/cancelled after you disputed/, chargedBack(0, 0)],
    [/We refunded €0.90/, chargedBack(4900, 4990)],
  ])('says %s', (expected, more) => expect(answerFor(order(more), reader)).toMatch(expected));

  it("is in the buyer's language and time zone, and asks for a missing address", () => {
    const late = order({ state: 'RELEASED', paidAt: null, reason: 'payment-timeout', recipient: { name: 'Li Wei' } });
    expect(answerFor(late, reader)).toMatch(/^Hello Li Wei,\n\nYou reserved Kettle.*11:10/s);
    expect(answerFor(late, { language: 'zh-CN', timeZone: 'Asia/Shanghai' })).toMatch(/^Li Wei，您好！[^]*18:10/);
    expect(answerFor(order({}), reader, true)).toMatch(/Please add your address/);
  });

  it('tells the loser of a raffle the number, and not when the product sold out', () => {
    const events = [
      { at, raffleEntry: { title: 'Kettle', number: 812, isOut: false } },
      { at, about: { kind: 'sold-out' as const, title: 'Kettle' } },
    ].map((event) => ({ saleId: 'S', orderId: null, text: '', ...event }));
    const answer = answerWithoutOrder(events, 'Autumn', reader);
    expect(answer).toMatch(/raffle for Kettle. Your number is 812/);
    expect(answer).not.toMatch(/(?:sold|sell) out/);
  });

  it.each([
    [812, /in the queue\. Everyone who got Kettle from the queue was ahead of you\.\n/],
    [5211, /in the queue\. Someone behind you may have got one if/],
  ])('tells rank 5210 whether the last winner, at %i, was ahead or behind', (number, expected) => {
    const events = [
      { about: { kind: 'line' as const, number: 5210 } },
      { lastPlace: { itemId: 'S-1', title: 'Kettle', number } },
    ].map((event) => ({ at: null, saleId: 'S', orderId: null, text: '', ...event }));
    expect(answerWithoutOrder(events, 'Autumn', reader)).toMatch(expected);
  });

  it('gives an entrant their request and one reason, without their rank', () => {
    const items = [{ title: 'Kettle', quantity: 1 }];
    const entry = { kind: 'queue', saleTitle: 'Autumn', items, rank: 4, reason: 'left', isWaiting: false } as Entry;
    expect(answerForEntry(entry, reader).split('\n\n')[1]).toBe(
      'You joined the queue for Kettle in “Autumn”. You then withdrew your entry, so no order was placed.',
    );
  });

  it('tells a waiting buyer who is ahead for their sold-out item, and their chances', () => {
    const items = [
      { title: 'Kettle', quantity: 1, ahead: 9, soldOut: true },
      { title: 'Mug', quantity: 1, ahead: 11 },
    ];
    const waiting = { rank: 82, reason: 'sold-out', isWaiting: true, chance: 'low' };
    const entry = { kind: 'queue', saleTitle: 'Autumn', items, ...waiting } as Entry;
    expect(answerForEntry(entry, reader)).toContain('9 people are ahead of you for Kettle. Your chances are low.');
    for (const language of ['en', 'zh-CN'] as const)
      expect(answerForEntry(entry, { language }).match(/\d+/g)).toEqual(['9']);
  });

  it('explains why somebody got nothing', () => {
    const events = [
      { at: null, about: { kind: 'line' as const, number: 5210 } },
      { at, about: { kind: 'sold-out' as const, title: 'Kettle' } },
      { at: null, about: { kind: 'no-order' as const } },
    ].map((event) => ({ saleId: 'S', orderId: null, text: '', ...event }));
    expect(answerWithoutOrder(events, 'Autumn', reader)).toMatch(
      /couldn’t find an order from you in “Autumn”.*a place in the queue.*Kettle sold out on 27 November/s,
    );
  });
});
