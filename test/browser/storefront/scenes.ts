import type { Reservation, ReservationItem, SaleItem, SaleSummary, Schemas } from '@floodgate/client';
import { FakeQueue } from '../../../libs/client/src/test-kit/fake-queue.js';

/** Made-up answers of the gateway: everything that a page shows at one moment. */
export interface Scene {
  /** Who is logged in. */
  account: string | null;
  /** How buyers log in. Default: by a name. */
  login?: Schemas['LoginOffer'];
  sale: Schemas['SaleDescription'];
  stock: Schemas['SaleStock'];
  sales: SaleSummary[];
  reservations: Reservation[];
  orders?: Schemas['Order'][];
  /** The buyer's entries in all raffles. */
  entries?: Schemas['RaffleEntry'][];
  queue?: FakeQueue;
  /** How far the payment of the reservation is. */
  payment?: 'confirming' | 'declined';
  /** What counts for the sale's limit of unpaid reservations. */
  unpaid?: Schemas['UnpaidReservations'];
  /** The buyer's reminder. Absent: the platform offers none. `no-address`: it refuses one. */
  reminder?: Schemas['Reminder']['state'] | 'no-address';
  /** Default: `email`. */
  remindedBy?: 'shop';
  /** Who gets the order of the reservation. */
  recipient?: Schemas['Recipient'] | undefined;
  /** Whether the network fails for this address. */
  offline?: (pathname: string) => boolean;
  /** Answers an attempt to reserve. */
  reserve: (items: ReservationItem[]) => Schemas['ReservationAccepted'] | { code: string; [member: string]: unknown };
  /** Answers an invitation code. */
  enterCode?: (code: string) => { saleId: string } | { code: string };
}

const minute = 60_000;
const inMinutes = (count: number): string => new Date(Date.now() + count * minute).toISOString();

type Offer = [title: string, picture: string, pence: number, listPence: number | null, quota: number, left: number];
const offers: Offer[] = [
  ['Glass star T-light holder', 'star', 1999, 4250, 80, 34],
  ['Stoneware mug, forest', 'mug', 1250, null, 120, 96],
  ['Iron lantern, tall', 'lantern', 3400, 4500, 30, 4],
  ['Copper candle, cedar & smoke', 'candle', 1800, null, 60, 41],
  ['Polka dot shopper', 'bag', 950, 1200, 90, 0],
  ['Wall clock, walnut', 'clock', 5900, 7900, 25, 12],
];

const itemsOf = (count: number): (Schemas['DescribedItem'] & Pick<SaleItem, 'remaining'>)[] =>
  offers.slice(0, count).map(([title, picture, amount, listAmount, quota, remaining], index) => ({
    id: `S1-${index + 1}`,
    skuId: `L-${index + 1}`,
    title,
    imageUrl: `/pictures/${picture}.svg`,
    kind: 'goods',
    price: { amount, currency: 'GBP' },
    listPrice: listAmount === null ? null : { amount: listAmount, currency: 'GBP' },
    quota,
    perAccount: null,
    remaining,
  }));

const about = {
  description: 'Small lights for long evenings, made by hand in small numbers. One hour, once a year.',
  imageUrls: ['/pictures/star.svg'],
  shop: {
    name: 'Hearth & Home',
    imprintUrl: 'https://hearth.example/imprint',
    returnsUrl: 'https://hearth.example/returns',
    privacyUrl: 'https://hearth.example/privacy',
  },
};

interface Options {
  state?: Schemas['SaleState'];
  /** Minutes until the opening and the end. */
  opensIn?: number;
  endsIn?: number;
  itemCount?: number;
  isEmpty?: boolean;
  unpaid?: number;
  /** Minutes until the sale releases more units of its first two items. */
  moreIn?: number;
}

/** A sale of a shop with gifts. */
export function scene(options: Options = {}, more: Partial<Scene> = {}): Scene {
  const { state = 'OPEN', opensIn = -4, endsIn = 56, itemCount = 6, isEmpty = false, unpaid = 0, moreIn } = options;
  const items = itemsOf(itemCount);
  const summary = {
    id: 'S1',
    title: 'Winter lights',
    mode: 'race' as const,
    opensAt: inMinutes(opensIn),
    closesAt: inMinutes(endsIn),
    paymentWindowSeconds: 600,
    limits: { perAccount: 4 },
    challenge: 'none' as const,
  };
  const made: Scene = {
    account: 'Ann',
    sale: { ...summary, ...about, merchantId: 'hearth', items: items.map(({ remaining: _, ...item }) => item) },
    stock: {
      id: 'S1',
      state,
      ...(opensIn > 0 && { drawAt: inMinutes(opensIn - 1) }),
      items: items.map(({ id, remaining }, index) => ({
        id,
        remaining: isEmpty ? 0 : remaining,
        unpaid,
        ...(moreIn !== undefined && index < 2 ? { nextUnitsAt: inMinutes(moreIn) } : {}),
      })),
    },
    sales: [],
    reservations: [],
    reserve: (wanted) => {
      const reserved = reservation('ORDERED', { items: wanted, amount: totalOf(wanted, made) });
      made.reservations.push(reserved);
      const { id, number, pollAfterMs } = reserved;
      const decidedAt = new Date().toISOString();
      return {
        reservationId: id,
        state: 'QUEUED',
        number,
        judgedAt: decidedAt,
        pollAfterMs,
        statusUrl: '',
        receipt: '',
      };
    },
    ...more,
  };
  return made;
}

function totalOf(wanted: readonly ReservationItem[], { sale }: Scene): Schemas['Money'] {
  const prices = wanted.map(({ itemId }) => sale.items.find(({ id }) => id === itemId)!.price);
  const amount = wanted.reduce((sum, { quantity }, at) => sum + quantity * prices[at]!.amount, 0);
  return { amount, currency: prices[0]!.currency };
}

/** A reservation of the star in the sale. */
export const reservation = (state: Reservation['state'], more: Partial<Reservation> = {}): Reservation => ({
  id: 'S1.Kq7w2M',
  saleId: 'S1',
  items: [{ itemId: 'S1-1', quantity: 1 }],
  state,
  terminal: state === 'FULFILLED' || state === 'RELEASED',
  reason: null,
  orderId: 'S1.Kq7w2M',
  amount: { amount: 1999, currency: 'GBP' },
  payBy: state === 'ORDERED' ? inMinutes(8.6) : null,
  number: 317,
  ahead: 0,
  version: 2,
  updatedAt: inMinutes(-1),
  pollAfterMs: 5_000,
  ...more,
});

/** A sale that needs an address, with a reservation. */
export function withRecipient(state: Reservation['state'], more: Partial<Scene> = {}): Scene {
  const made = scene({}, { reservations: [reservation(state)], ...more });
  made.sale.recipient = 'address';
  return made;
}

/** Texts that other programs would take for a formula, a number or a tag. */
export const oddRecipient: Schemas['Recipient'] = {
  name: '=HYPERLINK("http://x")',
  lines: ['<img src=x onerror=y>', "=O'Neil"],
  postalCode: '01067',
  city: 'Dresden',
  country: 'DE',
  phone: '+49 30 1',
};

/** A queue with 477 people in it. With an item, the buyer has joined behind them. */
export function inLine(itemId?: string, maxTotal?: Schemas['Money']): { queue: FakeQueue } {
  const queue = new FakeQueue(477);
  if (itemId) queue.request = { items: [{ itemId, quantity: 1 }], ...(maxTotal && { maxTotal }) };
  return { queue };
}

/** The list of a shop with sales in every state. */
function sales(): SaleSummary[] {
  const { sale } = scene();
  const listed = (
    id: string,
    title: string,
    picture: string,
    state: SaleSummary['state'],
    [opensIn, endsIn]: [number, number],
    pence: number,
    more: object = {},
  ) => ({
    ...sale,
    id,
    title,
    state,
    opensAt: inMinutes(opensIn),
    closesAt: inMinutes(endsIn),
    imageUrl: `/pictures/${picture}.svg`,
    priceFrom: { amount: pence, currency: 'GBP' },
    itemCount: 6,
    soldOut: false,
    ...more,
  });
  return [
    listed('S5', 'Autumn samples', 'cushion', 'ENDED', [-300, -60], 500, { endedAt: inMinutes(-90) }),
    listed('S1', 'Kitchen favourites', 'mug', 'OPEN', [-4, 56], 950),
    listed('S2', 'One hundred clocks', 'clock', 'OPEN', [-30, 90], 5_900, { soldOut: true, itemCount: 1 }),
    listed('S6', 'Lanterns at noon', 'lantern', 'OPEN', [-30, 90], 3_400, {
      soldOut: true,
      nextUnitsAt: inMinutes(25),
    }),
    listed('S3', 'Winter lights', 'star', 'ARMED', [134, 194], 1_250),
    listed('S4', 'Gifts under ten pounds', 'gift', 'APPROVED', [1_500, 1_560], 450, { itemCount: 24 }),
  ];
}

/** A sold-out sale of one item that gives units that come back to a list. */
export function withList(more: Partial<Scene> = {}): Scene {
  const made = scene({ isEmpty: true, unpaid: 2, itemCount: 3 }, more);
  made.sale.returns = 'list';
  return made;
}

/** A paid reservation whose money the shop has given back. */
const refunded = (): Reservation =>
  reservation('RELEASED', {
    reason: 'cancelled-by-buyer',
    updatedAt: inMinutes(-3_000),
    refund: {
      amount: { amount: 1999, currency: 'GBP' },
      madeAt: inMinutes(-3_000),
      arrivesBy: inMinutes(17_160),
    },
  });

const lapsed = { reason: 'payment-timeout' } as const;

/** An order with a ticket for an adult, and two for children. */
function tickets(): Schemas['Order'] {
  const price = { amount: 1250, currency: 'GBP' };
  const ticket = (title: string, codes: string[]) => ({
    itemId: `S1-${title}`,
    skuId: title,
    title,
    quantity: codes.length,
    price,
    codes,
  });
  const items = [ticket('Adult', ['KJ3-0012']), ticket('Child', ['PQ7-0044', 'PQ7-0045'])];
  return {
    ...reservation('FULFILLED'),
    reservationId: 'S1.Kq7w2M',
    items,
    codes: items.flatMap(({ codes }) => codes),
    amount: { amount: 3750, currency: 'GBP' },
    createdAt: inMinutes(-10),
    reference: null,
  };
}

/** A sale that is the second of four sessions. */
function session(): Scene {
  const made = scene();
  const activity = { activityId: 'A1', activityTitle: 'Lights every hour' };
  Object.assign(made.sale, activity);
  const [listed] = sales().filter(({ id }) => id === 'S1');
  made.sales = (['ENDED', 'OPEN', 'ARMED', 'APPROVED'] as const).map((state, at) => {
    const opensIn = -64 + 60 * at;
    const times = { opensAt: inMinutes(opensIn), closesAt: inMinutes(opensIn + 60) };
    return { ...listed!, ...activity, ...times, id: `S${at}`, state, linkedSaleId: 'S1' };
  });
  return made;
}

/** Its texts are longer than usual, and look like a tag. */
const parcel = {
  number: 1,
  state: 'shipped' as const,
  carrier: '<img src=x onerror=y> Express Worldwide',
  trackingNumber: '00340434161094000001 '.repeat(4).trim(),
  packedAt: null,
  shippedAt: inMinutes(-60),
  deliveredAt: null,
};

/** Every state in which a buyer can see a page, by its name. */
export const scenes: Record<string, () => Scene> = {
  list: () => ({ ...scene(), sales: sales() }),
  before: () => scene({ state: 'ARMED', opensIn: 134, endsIn: 194 }),
  open: () => scene(),
  session,
  'logged-out': () => scene({}, { account: null }),
  'one-item': () => scene({ itemCount: 1 }),
  waiting: () => scene({}, inLine()),
  'in-line': () => scene({}, inLine('S1-1')),
  reserved: () => scene({}, { reservations: [reservation('ORDERED')] }),
  'reserved-in-line': () => scene({}, { ...inLine(), reservations: [reservation('ORDERED')] }),
  'asks-address': () => withRecipient('ORDERED'),
  'has-address': () => withRecipient('ORDERED', { recipient: oddRecipient }),
  'paid-without-address': () => withRecipient('PAID'),
  confirming: () => scene({}, { reservations: [reservation('ORDERED')], payment: 'confirming' }),
  'at-pickup': () => {
    const id = 'S1.Kq7w2M8dTn0ZbQx4LrYvAg';
    const kept = { payment: 'at-pickup' as const, collectBy: inMinutes(3_000) };
    const made = scene({}, { reservations: [reservation('ORDERED', { id, orderId: id, payBy: kept.collectBy })] });
    return { ...made, sale: { ...made.sale, ...kept } };
  },
  declined: () => scene({}, { reservations: [reservation('ORDERED')], payment: 'declined' }),
  paid: () => scene({}, { reservations: [reservation('PAID'), reservation('RELEASED', { id: 'S1.a', ...lapsed })] }),
  refunded: () => scene({}, { reservations: [refunded()] }),
  'partly-refunded': () =>
    scene(
      {},
      {
        reservations: [
          reservation('PAID', {
            refund: { ...refunded().refund!, amount: { amount: 500, currency: 'GBP' }, isPart: true },
          }),
        ],
      },
    ),
  lapsed: () => scene({}, { reservations: [reservation('RELEASED', lapsed)] }),
  'sold-out': () => scene({ isEmpty: true, unpaid: 2 }),
  'more-later': () => scene({ isEmpty: true, moreIn: 25 }),
  'more-in-line': () => scene({ isEmpty: true, moreIn: 25 }, inLine('S1-1')),
  'sold-out-with-list': () => withList(),
  'on-list': () => withList(inLine('S1-1')),
  paused: () => scene({ state: 'PAUSED' }),
  ended: () => scene({ state: 'ENDED', opensIn: -90, endsIn: -30 }),
  'ended-logged-out': () => scene({ state: 'ENDED', opensIn: -90, endsIn: -30 }, { account: null }),
  withdrawn: () => scene({ state: 'WITHDRAWN' }),
  offline: () =>
    scene(
      {},
      {
        offline: (() => {
          let requested = 0;
          return (pathname: string) => pathname.endsWith('/stock') && requested++ > 0;
        })(),
      },
    ),
  orders: () => ({
    ...scene(),
    orders: [
      { ...tickets(), id: 'S1.c', state: 'PAID', parcel, parcels: [parcel] },
      tickets(),
      { ...refunded(), ...tickets(), id: 'S1.b', state: 'RELEASED' },
      { ...tickets(), id: 'S1.d', state: 'RELEASED', reason: 'payment-timeout', cause: 'not-collected' },
    ],
  }),
  'no-orders': () => ({ ...scene(), orders: [] }),
};
