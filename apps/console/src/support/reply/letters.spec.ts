import { describe, expect, it } from '@jest/globals';
import { endCauses } from '@floodgate/contracts';
import type { Order } from '../../orders/order.js';
import { letterOnOrder, letterOnEntry, letterWithoutRecord } from './letters.js';
import type { Entry } from './entry-reply.js';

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
    money: { taken: eur(4990), kept: eur(4990) },
    accountId: 'ann',
    recipient: null,
    payments: [],
    refunds: [],
    ...more,
  }) as unknown as Order;
const reader = { language: 'en', timeZone: 'Europe/Berlin' } as const;

const unpaid = { paidAt: null, money: { taken: eur(0), kept: eur(0) } };
const ended = (cause: string) => ({ ...unpaid, state: 'RELEASED', reason: 'order-rejected', cause });
const line = (more: object) => ({ lines: [{ kind: 'goods', ordered: 1, out: 0, dropped: 0, owed: 0, ...more }] });
const body = (letter: string): string => letter.split('\n\n')[1]!;

const chargedBack = (amount: number, refunded: number) => ({
  state: 'RELEASED',
  cause: 'refunded-at-provider',
  payments: [{ id: 'p', pays: true }],
  refunds: [{ paymentId: 'p', amount: eur(amount), chargeback: true }],
  money: { taken: eur(4990), kept: eur(4990 - refunded) },
});

describe('the reply to a buyer', () => {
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
    [/is confirmed\. We refunded €2.00/, { money: { taken: eur(4990), kept: eur(4790) } }],
    [/We refunded €7.00/, { state: 'RELEASED', money: { taken: eur(700), kept: eur(0) } }],
    [/cancelled after you disputed/, chargedBack(4990, 4990)],
    [/cancelled after you disputed/, chargedBack(0, 0)],
    [/We refunded €0.90/, chargedBack(4900, 4990)],
    [/technical problem on our side kept us.*not charged/, ended('processing-failed')],
    [/our records don’t show the exact reason/, ended('order-rejected')],
    [/can’t see the reason/, ended('invented-later')],
    [/can’t be paid until our technical team releases it/, { ...unpaid, state: 'QUEUED', payBy: null }],
    [/checking whether your payment went through/, { ...unpaid, state: 'ORDERED', closing: true }],
    [/pay by .* in the checkout where you started/, { ...unpaid, state: 'ORDERED', paysInShop: true }],
    [/no payment on record/, { ...ended('payment-timeout'), paysInShop: true }],
    [/in the shop where you paid/, { state: 'FULFILLED', paysInShop: true, ...line({ out: 1 }) }],
    [/from the shop where you ordered/, { state: 'FULFILLED', shopOrderNumber: '7' }],
    [/have been redeemed/, { state: 'FULFILLED', ...line({ kind: 'voucher', out: 1, redeemed: 1 }) }],
    [/codes haven’t been issued yet/, line({ kind: 'voucher', owed: 1 })],
    [/on hold until your bank/, { hold: 'dispute' }],
    [/on hold while we review/, { hold: 'household' }],
    [/on hold while we process your withdrawal/, { buyerWithdrawals: [{ state: 'open' }] }],
    [/can’t see its delivery status/, { recipient: undefined }],
    [/pick it up at the counter/, { atPickup: true }],
    [/expired\. We refunded €49.90/, { ...ended('payment-timeout'), refunds: [{ amount: eur(4990), madeAt: at }] }],
    [/couldn’t be sent to your bank/, { refunding: true, refunds: [{ madeAt: null, failedAt: at }] }],
    [/we used it for order [\d-]+\.\n/, { ...ended('payment-timeout'), replacedBy: `S.${'a'.repeat(22)}` }],
  ])('says %s', (expected, more) => expect(letterOnOrder(order(more), reader)).toMatch(expected));

  it.each(endCauses)('knows the cause %s, and blames the stock only if it ran out', (cause) => {
    const letter = letterOnOrder(order(ended(cause)), reader);
    expect(letter).not.toMatch(/can’t see the reason/);
    expect(/out of stock/.test(letter)).toBe(cause === 'out-of-inventory' || cause === 'units-missing');
  });

  it.each(['excluded', 'buyer-blocked'])('gives no hope to an entry that is skipped as %s', (reason) => {
    const items = [{ title: 'Kettle', quantity: 1, ahead: 0 }];
    const entry = { kind: 'queue', saleTitle: 'Autumn', items, reason, isWaiting: true, orderId: null } as Entry;
    expect(letterOnEntry(entry, reader)).not.toMatch(/still active|next in line/);
  });

  it('admits that a failed attempt is unknown if the item never sold out', () => {
    const events = [
      { at: null, saleId: 'S', orderId: null, text: '', about: { kind: 'never-sold-out' as const, title: 'Kettle' } },
    ];
    expect(body(letterWithoutRecord(events, 'Autumn', reader))).toMatch(/did not sell out.*can’t tell what happened/);
  });

  it("is in the buyer's language and time zone, and asks for a missing address", () => {
    const late = order({ state: 'RELEASED', paidAt: null, reason: 'payment-timeout', recipient: { name: 'Li Wei' } });
    expect(letterOnOrder(late, reader)).toMatch(/^Hello Li Wei,\n\nYou reserved Kettle.*11:10/s);
    expect(letterOnOrder(late, { language: 'zh-CN', timeZone: 'Asia/Shanghai' })).toMatch(/^Li Wei，您好！[^]*18:10/);
    expect(letterOnOrder(order({}), reader, true)).toMatch(/Please add your address/);
  });

  it.each([
    [812, /in the queue\. Everyone who got Kettle from the queue was ahead of you\.\n/],
    [5211, /in the queue\. Someone behind you may have got one if/],
  ])('tells rank 5210 whether the last winner, at %i, was ahead or behind', (number, expected) => {
    const events = [
      { about: { kind: 'line' as const, number: 5210 } },
      { lastPlace: { itemId: 'S-1', title: 'Kettle', number } },
    ].map((event) => ({ at: null, saleId: 'S', orderId: null, text: '', ...event }));
    expect(letterWithoutRecord(events, 'Autumn', reader)).toMatch(expected);
  });

  it('gives an entrant their request and one reason, without their rank', () => {
    const items = [{ title: 'Kettle', quantity: 1 }];
    const entry = {
      kind: 'queue',
      saleTitle: 'Autumn',
      items,
      rank: 4,
      reason: 'left',
      isWaiting: false,
      orderId: null,
    } as Entry;
    expect(letterOnEntry(entry, reader).split('\n\n')[1]).toBe(
      'You joined the queue for Kettle in “Autumn”. You then withdrew your entry, so no order was placed.',
    );
  });

  it('tells a waiting buyer who is ahead for their sold-out item, and their chances', () => {
    const items = [
      { title: 'Kettle', quantity: 1, ahead: 9, soldOut: true },
      { title: 'Mug', quantity: 1, ahead: 11 },
    ];
    const waiting = { rank: 82, reason: 'sold-out', isWaiting: true, orderId: null, chance: 'low' };
    const entry = { kind: 'queue', saleTitle: 'Autumn', items, ...waiting } as Entry;
    expect(letterOnEntry(entry, reader)).toContain('9 people are ahead of you for Kettle. Your chances are low.');
    for (const language of ['en', 'zh-CN'] as const)
      expect(letterOnEntry(entry, { language }).match(/\d+/g)).toEqual(['9']);
  });

  it('explains why somebody got nothing', () => {
    const events = [
      { at: null, about: { kind: 'line' as const, number: 5210 } },
      { at, about: { kind: 'sold-out' as const, title: 'Kettle' } },
      { at: null, about: { kind: 'no-order' as const } },
    ].map((event) => ({ saleId: 'S', orderId: null, text: '', ...event }));
    expect(letterWithoutRecord(events, 'Autumn', reader)).toMatch(
      /couldn’t find an order from you in “Autumn”.*a place in the queue.*Kettle sold out on 27 November/s,
    );
  });
});
