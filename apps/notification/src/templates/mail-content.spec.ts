import { buyerLanguages, loadLanguage, orderNumber } from '@floodgate/client';
import { endCauses, orderMoneyOf, releaseReasons, type MessageLanguage, type OrderEvent } from '@floodgate/contracts';
import { beforeAll, describe, expect, it } from '@jest/globals';
import type { OfferedSale } from '../sale/offer.client.js';
import type { MailKind, OrderUpdate } from './mail-texts.js';
import { isTimeZone, mailOf, mailTexts } from './mail-content.js';
import { plainText } from '../compose/mail-layout.js';

const order: OrderEvent = {
  rid: 'S1.abc',
  accountId: 'ann',
  version: 1,
  state: 'ORDERED',
  reason: null,
  amount: 1_234,
  currency: 'GBP',
  payByMs: Date.UTC(2026, 10, 27, 10, 32, 53, 162),
  updatedAtMs: Date.UTC(2026, 10, 27, 9),
  items: [{ itemId: 'S1-1', quantity: 3 }],
  number: 1,
};
const sale = (title = 'Autumn', item = 'Teapot') => ({
  saleId: 'S1',
  title,
  goods: [{ itemId: 'S1-1', title: item, quota: 9 }],
});
const page = 'https://shop.example/#/orders?of={saleId}&id={orderId}';
const kinds = Object.keys(mailTexts('en').letters) as MailKind[];

interface Case {
  changes?: Partial<OrderUpdate>;
  language?: MessageLanguage;
  timeZone?: string;
  link?: string | null;
  of?: OfferedSale;
}
const mail = (kind: MailKind, { changes = {}, language = 'en', timeZone = 'UTC', link = page, of }: Case = {}) =>
  mailOf(kind, { ...order, ...changes }, of ?? sale(), { language, timeZone }, link);
const text = (kind: MailKind, about: Case = {}): string => plainText(mail(kind, about));

const builtInLanguages = ['en', 'zh-CN'];

const mayDecline = 'No longer want it? To decline, cancel it on your order page.';

beforeAll(() => Promise.all(buyerLanguages().map(loadLanguage)));
describe('the message to the winner of a raffle', () => {
  it('says what was won, until when to pay, and what happens after that', () => {
    expect(mail('created', { changes: { won: true, passesOn: true } })).toMatchObject({
      subject: 'You won the raffle! Pay by 27 Nov, 10:32 UTC – 3 × Teapot',
      sentences: [
        expect.stringMatching(/£12.34 by .*27 November at 10:32/),
        expect.stringContaining('next person'),
        mayDecline,
      ],
      button: { label: 'Pay now' },
    });
  });

  it('does not name the next person unless the unit would go to it', () => {
    expect(text('created', { changes: { won: true } })).not.toContain('next person');
  });

  it('asks for no payment if the item is free', () => {
    expect(mail('created', { changes: { won: true, passesOn: true, amount: 0 } })).toMatchObject({
      sentences: ['No payment is needed.', mayDecline],
      button: { label: 'View order' },
    });
  });
});

describe('the money in a message', () => {
  const charges = [{ kind: 'shipping', amount: 490 }];
  const paidWith = (taken: number): Partial<OrderUpdate> => {
    const payment = { taken, returned: 0, waiting: 0, plainRefunds: 0 };
    return { amount: 2_490, taken, charges, money: orderMoneyOf({ price: 2_490, charges, payment }) };
  };

  it("is what the buyer paid after a shop's discount", () => {
    const mail = text('paid', { changes: paidWith(1_900) });
    expect(mail).toContain('received your payment of £19.00.');
    expect(mail).toContain('Subtotal: £20.00\nShipping: £4.90\nTotal: £24.90\nDiscount: −£5.90\nPaid: £19.00\n');
    expect(text('fulfilled', { changes: { ...paidWith(1_900), handedOver: true } })).toContain('You paid £19.00.');
  });

  it('names what the buyer paid too much', () => {
    expect(text('paid', { changes: paidWith(3_000) })).toContain('Total: £24.90\nOverpaid: £5.10\nPaid: £30.00\n');
  });

  it('has a row for a charge of a later release', () => {
    expect(text('created', { changes: { charges: [{ kind: 'deposit', amount: 25 }] } })).toContain('Fee: £0.25\n');
  });

  it('names the item that was refunded, and not the others', () => {
    const lamp = { itemId: 'S1-2', quantity: 1 };
    const of = { ...sale(), goods: [...sale().goods, { itemId: lamp.itemId, title: 'Lamp', quota: 9 }] };
    const changes = {
      items: [...order.items, { ...lamp, quantity: 2 }],
      part: { id: 'r', amount: 500, items: [lamp] },
    };
    expect(mail('part-refunded', { changes, of }).subject).toMatch(/: 1 × Lamp$/);
    expect(text('part-refunded', { changes, of })).toContain('Refund summary\n1 × Lamp\n\nRefunded: £5.00');
    expect(text('part-refunded', { changes, of })).not.toContain('Teapot');
  });
});

describe('a message about an order whose offer is known', () => {
  const teapots = { ...order.items[0]!, title: 'Teapot (blue)', kind: 'goods', price: 300, taxRate: 19 } as const;
  const voucher = {
    itemId: 'S1-2',
    quantity: 1,
    title: 'Tea course',
    kind: 'voucher',
    price: 334,
    taxRate: null,
  } as const;
  const offer = {
    saleTitle: 'Autumn',
    items: [teapots, voucher],
    keptUnits: [{ ...teapots, quantity: 2 }, voucher],
    isPickup: false,
    seller: { name: 'Tea house' },
    terms: { url: 'https://shop.example/terms', textId: 'a' },
    createdAtMs: order.updatedAtMs,
  };
  const about = { of: { ...sale(), offer }, changes: { items: offer.items } };

  it('has the price of each item', () => {
    expect(text('paid', about)).toContain('3 × Teapot (blue): £9.00 (£3.00 each)\n1 × Tea course: £3.34\n');
  });

  it('has the terms if it confirms the order: at the payment, or at once if it is paid at the counter', () => {
    expect(kinds.filter((kind) => mail(kind, about).terms)).toEqual(['paid']);
    expect(mail('created', { ...about, of: { ...about.of, isPickup: true } }).terms).toEqual(offer.terms);
  });

  it("has the terms of the order's offer, which may correct those of an earlier message", () => {
    const changes = { ...about.changes, terms: { url: 'https://shop.example/old-terms' } };
    expect(mail('paid', { ...about, changes }).terms).toEqual(offer.terms);
  });

  it('has the address of its terms in every kind', () => {
    expect(new Set(kinds.map((kind) => mail(kind, about).termsUrl))).toEqual(new Set([offer.terms.url]));
  });

  it('names in a parcel neither vouchers nor refunded units', () => {
    expect(mail('shipped', about).goods).toEqual(['2 × Teapot (blue)']);
  });

  it('names no item if only an amount was refunded', () => {
    const refund = mail('part-refunded', { ...about, changes: { part: { id: 'r', amount: 100, items: null } } });
    expect(refund.subject + plainText(refund)).not.toContain('Teapot');
  });
});

describe('the link in a message', () => {
  it("names the order also if it is set to the storefront's list", () => {
    expect(mail('paid', { link: 'https://shop.example/#/orders' }).button?.link).toBe(
      'https://shop.example/#/orders?id=S1.abc',
    );
  });

  it('opens the order without a login only for winners, and only in the storefront', () => {
    const link = 'https://shop.example/#/orders';
    for (const changes of [{ won: true }, { fromQueue: true }]) {
      expect(mail('created', { link, changes }).linkedOrder).toBe(order.rid);
      expect(mail('paid', { link, changes }).linkedOrder).toBeUndefined();
      expect(mail('created', { link: 'https://shop.example/?o={orderId}', changes }).linkedOrder).toBeUndefined();
    }
    expect(mail('created', { link }).linkedOrder).toBeUndefined();
  });

  it('leads to the new order after a late payment', () => {
    expect(mail('replaced', { changes: { replacedBy: 'S1.new' } }).button?.link).toMatch(/id=S1.new$/);
  });
});

describe('a message about an order with shipping', () => {
  it('has the fee above the amount', () => {
    expect(text('paid', { changes: { shipping: 390 } })).toContain('Shipping: £3.90\nTotal: £12.34');
    expect(text('paid', { changes: { shipping: 0 } })).toContain('Shipping: Free\n');
  });

  const line = { itemId: 'S1-1', kind: 'goods', ordered: 3, out: 3, dropped: 0, owed: 0 } as const;
  it.each([
    [{ shipping: 390 }, 0, 'This covers shipping.'],
    [{ shipping: 390, items: order.items }, 1, 'shipping and some of your items'],
    [{ items: order.items }, 1, 'The rest of your order is unchanged'],
    [{ items: order.items }, 3, 'but not shipping'],
  ])('says what the refund %j is for', (named, refunded, words) => {
    const changes = { shipping: 390, part: { id: 'r', amount: 500, ...named }, lines: [{ ...line, refunded }] };
    expect(text('part-refunded', { changes })).toContain(words);
  });
});

describe('a message to a buyer', () => {
  it('has German words, times and amounts', () => {
    const german = text('created', { language: 'de', timeZone: 'Europe/Berlin', changes: { amount: 123_456 } });
    expect(german).toMatch(/^Es hat geklappt!\n/);
    expect(german).toContain('Bitte bezahlen Sie 1.234,56\u00A0£ bis Freitag, 27. November um 11:32 MEZ.');
  });

  it('reads like this', () => {
    expect(text('created', { timeZone: 'Europe/Berlin' })).toBe(`You got it!

Your order is reserved. Pay £12.34 by Friday 27 November at 11:32 CET to keep it.

Pay now:
https://shop.example/#/orders?of=S1&id=S1.abc

Order summary
3 × Teapot

Total: £12.34

Order: ${orderNumber('S1.abc')}
Sale: Autumn`);
  });

  it.each(buyerLanguages().flatMap((language) => kinds.map((kind) => [language, kind] as const)))(
    'names goods, sale, order and page: %s, %s',
    (language, kind) => {
      for (const fact of ['3 × Teapot', 'Autumn', orderNumber('S1.abc'), 'https://shop.example/#/orders'])
        expect(text(kind, { language })).toContain(fact);
      expect(mail(kind, { language }).subject).toContain('3 × Teapot');
    },
  );

  it('tells a queue winner by when to pay, and what was sold out', () => {
    const of = { ...sale(), goods: [...sale().goods, { itemId: 'S1-2', title: 'Mug', quota: 1 }] };
    const changes = { fromQueue: true, soldOut: [{ itemId: 'S1-2', quantity: 2 }] };
    expect(mail('created', { of, changes })).toMatchObject({
      subject: 'You got it! Pay by 27 Nov, 10:32 UTC – 3 × Teapot',
      sentences: [
        expect.stringContaining('Pay £12.34 by Friday 27 November at 10:32 UTC'),
        'Sold out, and not part of this order: 2 × Mug.',
        mayDecline,
      ],
      button: { label: 'Pay now' },
    });
    expect(text('created', { of: { ...of, isPickup: true }, changes })).not.toContain('Pay £');
  });

  it('says where to pay an order that is collected, and shows its code', () => {
    const of = { ...sale(), isPickup: true };
    const made = mail('created', { of });
    expect(plainText(made)).toContain("Pick up by Friday 27 November at 10:32 UTC.\nYou'll pay £12.34 at pickup");
    expect(plainText(made)).toContain('Show this code at pickup:\n' + orderNumber(order.rid));
    expect(plainText(made)).not.toContain('Pay now');
    expect(mail('paid', { of }).shown).toBeUndefined();
  });

  it('has a deadline in its subject only while the buyer has to act', () => {
    expect(kinds.filter((kind) => mail(kind).subject.includes('10:32'))).toEqual([
      'created',
      'payment-due',
      'extended',
    ]);
    expect(mail('created', { changes: { amount: 0 } }).subject).not.toContain('10:32');
    expect(mail('created', { of: { ...sale(), isPickup: true }, timeZone: 'Europe/Berlin' }).subject).toBe(
      'You got it! Pick up by 27 Nov, 11:32 CET – 3 × Teapot',
    );
  });

  it('speaks of codes only if the order has some', () => {
    expect(text('fulfilled')).toContain('Your codes are ready');
    const handedOver = text('fulfilled', { changes: { handedOver: true } });
    expect(handedOver).toContain('Order picked up');
    expect(handedOver).not.toContain('codes');
  });

  it.each(['HUF 1990.00', 'JPY 199000', 'BHD 199.000'])('writes %s with the decimals of the currency', (expected) => {
    const [currency = '', amount = ''] = expected.split(' ');
    const got = text('paid', { changes: { amount: 199_000, currency } }).replaceAll(/[,¥\u00a0]/g, '');
    expect(got).toMatch(new RegExp(`payment of (${currency})?${amount.replace('.', '[.]')}[.]`));
  });

  it('asks for no money if there is nothing to pay', () => {
    for (const language of builtInLanguages) {
      const free = text('paid', { language, changes: { amount: 0 } });
      expect(free).toMatch(/No payment is needed|无需付款/);
      expect(free).not.toMatch(/0[.]00/);
      expect(text('closed', { language, changes: { amount: 0, paidBack: true } })).not.toMatch(
        /0[.]00|We refunded|退还/,
      );
    }
  });

  it.each(builtInLanguages)(
    'gives a different reason for each end of an order, and says when money was sent back: %s',
    (language) => {
      const reasons = releaseReasons.map((reason) => text('closed', { language, changes: { reason } }));
      expect(new Set(reasons).size).toBe(releaseReasons.length);
      const said = endCauses
        .filter((cause) => cause !== 'refunded-by-shop')
        .map((cause) =>
          text('closed', {
            language,
            changes: { cause, reason: releaseReasons.find((one) => one === cause) ?? 'cancelled-by-buyer' },
          }),
        );
      expect(new Set(said).size).toBe(said.length);
      const sentBack = /We refunded £12.34 on Friday 27 November at 09:00 UTC|11月27日.*退还 £12.34/;
      for (const changes of [{ refunded: true }, { paidBack: true }] as const)
        for (const reason of releaseReasons)
          expect(text('closed', { language, changes: { ...changes, reason } })).toMatch(sentBack);
      for (const reason of reasons) expect(reason).not.toMatch(sentBack);
    },
  );

  it.each(builtInLanguages)(
    'names the part of the money that was sent back, and the sum of all parts: %s',
    (language) => {
      const part = { id: 'pay-1~1', amount: 200 };
      expect(text('part-refunded', { language, changes: { part, returned: 200 } })).toMatch(/(We refunded|退还) £2.00/);
      expect(text('part-refunded', { language, changes: { part, returned: 500 } })).toMatch(/£2.00[^]*£5.00/);
      const rest = text('closed', { language, changes: { refunded: true, returnedBefore: 200 } });
      expect(rest).toMatch(/(We refunded|退还) £10.34[^]*£12.34/);
    },
  );

  it.each(['en', 'zh-CN', 'de'])('never calls a chargeback a refund: %s', (language) => {
    const closed = (changes: Partial<OrderUpdate>): string =>
      text('closed', { language, changes: { cause: 'refunded-at-provider', refunded: true, ...changes } });
    const aboutRefund = /We refunded|Refunded|退还|退款|erstattet/;
    expect(closed({ chargedBack: 1_234 })).toMatch(/(dispute|争议|Reklamation).*12[.,]34/);
    expect(closed({ chargedBack: 1_234 })).not.toMatch(aboutRefund);
    expect(closed({ chargedBack: 1_034, returnedBefore: 200 })).not.toMatch(aboutRefund);
    const mixed = closed({ chargedBack: 1_200 });
    expect(mixed).toMatch(/(We refunded|退还|Betrag von) £?0[.,]34/);
    expect(mixed).not.toMatch(/the full|全部退还|die gesamten/);
  });

  it('does not call an ended order unchanged when it is refunded after a reversed chargeback', () => {
    const changes = { state: 'RELEASED', part: { id: 'pay-1~1', amount: 200 }, returned: 200 } as const;
    expect(text('part-refunded', { changes })).toContain('We refunded £2.00');
    expect(text('part-refunded', { changes })).not.toMatch(/unchanged|part/i);
  });

  it('names the parcel, and leaves its address out of what is stored and logged', () => {
    const parcel = { carrier: 'DHL', trackingNumber: '00340434161094000001', to: 'Ann, 01067 Dresden' };
    expect(text('shipped', { changes: { parcel } })).toContain('DHL 00340434161094000001');
    expect(JSON.stringify(mail('shipped', { changes: { parcel } }))).not.toContain('Dresden');
  });

  it('says where the order is if no link is configured', () => {
    expect(text('fulfilled', { link: null })).toContain('in the shop, under your orders');
    expect(mail('fulfilled', { link: null }).button).toBeNull();
  });
});

it.each([
  ['Europe/Berlin', true],
  ['UTC', true],
  ['+01:00', false],
  ['Mars/Crater', false],
  ['', false],
])('%j is a time zone: %s', (name, expected) => expect(isTimeZone(name)).toBe(expected));
