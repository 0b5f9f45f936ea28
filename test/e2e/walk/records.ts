import type { ProviderName } from '../../support/payments/dashboards.js';

// The records contain what people outside of the platform know: what they asked for, paid and received. Two acts may run at the same
// moment, so the records store facts whose sequence does not matter. fate.ts derives from them what the platform must show.

export interface Product {
  /** Staff have pulled it from a session at least once. */
  wasPulled?: true;
  readonly name: string;
  readonly skuId: string;
  readonly kind: 'goods' | 'voucher';
  /** In percent. Null: the sale names none. */
  readonly taxRate: number | null;
  /** The units that staff have put into all sessions, with waves. */
  units: number;
  /** The codes that the merchant has uploaded, without their PINs. */
  readonly codes: string[];
  /** The merchant lets the codes of refunded orders be sold again. */
  resellsCodes: boolean;
}

export interface Session {
  readonly name: string;
  readonly id: string;
  readonly opensAtMs: number;
  readonly itemIds: ReadonlyMap<Product, string>;
  /** Its own quota of each product, with the changes that staff have made. */
  readonly ownUnits: Map<Product, number>;
  /** The units of each product that come in a later wave. */
  readonly waveUnits: number;
  readonly changes: OfferChange[];
  /** The products that are off sale. */
  readonly pulled: Set<Product>;
  isClosed: boolean;
  isWithdrawn: boolean;
}

/** What the page of a session showed at one moment. */
export interface Offer {
  readonly seenAtMs: number;
  /** By the id of the item. */
  readonly items: ReadonlyMap<string, { readonly title: string; readonly price: number }>;
  readonly seller: string | undefined;
  readonly termsUrl: string | undefined;
  /** The highest total that a buyer has accepted with it. Absent: any. */
  readonly maxTotal?: number | undefined;
  /** A queue entry pays the prices that apply when it wins, up to its accepted total. */
  readonly followsPrices?: true;
}

/** A change of what the page of a session shows. */
export interface OfferChange {
  readonly before: Offer;
  readonly after: Offer;
}

export interface Code {
  /** As the buyer sees it, with its PIN. */
  readonly text: string;
  /** `replaced`: by staff, or void because its order was declined. `resold`: another buyer has got it after a refund. */
  state: 'issued' | 'redeemed' | 'replaced' | 'resold';
}

export interface Item {
  readonly product: Product;
  readonly itemId: string;
  readonly quantity: number;
  readonly price: number;
  readonly codes: Code[];
  /** Units whose price staff have refunded. */
  refunded: number;
  /** Of the refunded units, those that can be sold again. The others are written off. */
  freed: number;
  /** Of the refunded units, those that staff have asked to write off. */
  writeOffsRequested: number;
  /** Units that were not there at pickup. */
  missing: number;
}

export interface Payment {
  readonly takenBy: ProviderName | 'shop' | 'partner';
  /** The id in the provider's statement, or the reference of the shop or the partner. */
  reference: string;
  readonly taken: number;
  /** It came when the order was paid already or had ended, so all of it must go back. */
  isSpare: boolean;
  /** What the shop, the partner or staff have given back, by refund. Providers have their own records. */
  readonly returns: Map<string, number>;
  /** The shop or the partner has given back all that was left. */
  isReturned: boolean;
  /** Whether the provider refuses refunds. Refunds that it has refused may wait for staff also when that is `over`. */
  refusal: 'never' | 'now' | 'over';
}

export type Units = ReadonlyMap<Item, number>;

/** A buyer's withdrawal from a purchase. */
export interface ExpectedBuyerWithdrawal {
  readonly number: number;
  /** The units that no refund has covered yet. */
  readonly due: Map<Item, number>;
  /** The plain amounts that went back for it. */
  credit: number;
  /** False: it is settled or answered. */
  isOpen: boolean;
}

/** The call with which a shop's server has placed an order. */
export interface Placement {
  readonly number: string;
  readonly body: {
    saleId: string;
    customer: { id: string; ip: string };
    items: readonly { skuId: string; quantity: number }[];
    maxTotal: object | undefined;
  };
}

export interface Order {
  readonly name: string;
  readonly id: string;
  readonly buyer: string;
  readonly session: Session;
  readonly items: readonly Item[];
  /** What the buyer saw at the click, with the other prices that the buyer may get. Null: the buyer saw a partner's page. */
  readonly offer: Offer | null;
  /** The shipping fee by the sale's terms, and whether staff have refunded it. */
  readonly fee: number;
  isFeeRefunded: boolean;
  /** `released`: it has ended without a payment. A `paid` order stays so after a refund. */
  state: 'unpaid' | 'released' | 'paid';
  readonly payments: Payment[];
  /** The partial refunds that staff have asked for, and those in the provider's dashboard or the shop's own checkout. */
  refundedByStaff: number;
  refundedAtProvider: number;
  /** What a lost dispute took when it ended the order. The merchant has it again once the bank has reversed that. */
  chargeback?: { amount: number; isReversed: boolean };
  /** Staff have refunded all money by item, and the buyer keeps the other units, such as a free ticket. */
  goesOnWithoutMoney: boolean;
  /** The platform has confirmed that the order ends, and what becomes of its units. */
  end: 'sell' | 'missing' | 'no-code' | null;
  parcel: 'none' | 'packed' | 'shipped';
  wasShipped: boolean;
  isHandedOver: boolean;
  /** Only if the shop takes the payment, and so delivers. `back`: its report of the whole refund has the goods in stock again. */
  shopDelivery: 'delivers' | 'back' | null;
  /** The requests under way that may take its goods out of the house. */
  departures: number;
  recipient: string | null;
  /** Of the recipient's address. */
  country: string | null;
  reference: string | null;
  readonly withdrawals: ExpectedBuyerWithdrawal[];
  isErased: boolean;
  /** The operator has given up its goods without a refund, to erase the buyer. */
  isAbandoned: boolean;
  /** A queue, a raffle or a shop's server has placed it, and it costs nothing. */
  isFreeWin?: boolean;
  placement?: Placement;
}

export interface ExpectedQueueEntry {
  readonly name: string;
  readonly buyer: string;
  readonly session: Session;
  /** It was made through the waitlist's routes. */
  product: Product;
  offer: Offer;
  isWaiting: boolean;
}

/** An entry in a raffle. */
export interface ExpectedRaffleEntry {
  readonly name: string;
  /** A mail address in lower case, without a tag. */
  readonly mailbox: string;
  /** The spelling that has entered last, with its pseudonym, its choice and what it saw. */
  buyer: string;
  pseudonym: string;
  product: Product;
  offer: Offer;
  /** Null before the draw, and if it is deleted. */
  number: number | null;
  /** It was taken back or blocked if it is `deleted`, or `out` of the closed list. */
  state: 'waiting' | 'won' | 'deleted' | 'out';
}

/** A partner's order for which vouchers are held. */
export interface PreOrder {
  readonly name: string;
  readonly product: Product;
  readonly quantity: number;
  isOpen: boolean;
}

export interface Records {
  readonly products: readonly Product[];
  readonly sessions: readonly Session[];
  readonly orders: Order[];
  readonly queue: ExpectedQueueEntry[];
  readonly preOrders: PreOrder[];
  /** Whether the list of the raffle is open, closed or drawn. Null in a race. */
  raffle: 'open' | 'closed' | 'drawn' | null;
  readonly entries: ExpectedRaffleEntry[];
  /** How often the shop has saved its company and its terms. */
  shopVersion: number;
  /** How often buyers have asked for units. */
  clicks: number;
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
export const priceOf = ({ items, fee }: { items: readonly Pick<Item, 'price' | 'quantity'>[]; fee: number }): number =>
  sum(items.map(({ price, quantity }) => price * quantity)) + fee;
export const isVoucher = ({ product }: Pick<Item, 'product'>): boolean => product.kind === 'voucher';
export const isOver = ({ isClosed, isWithdrawn }: Session): boolean => isClosed || isWithdrawn;
/** A partner's buyers have no account here, and an erased buyer has none any more. */
export const hasAccount = ({ buyer, isErased }: Order): boolean => !buyer.startsWith('partner:') && !isErased;
export const withoutPin = (code: string): string => code.split(' ')[0]!;
export const takesOwnMoney = ({ takenBy }: Payment): boolean => takenBy === 'shop' || takenBy === 'partner';

/** The items of a request or a response, as units of the order. */
export const unitsIn = (
  { items }: Order,
  named: readonly { itemId: string; quantity: number }[] = [],
): Map<Item, number> =>
  new Map(named.map(({ itemId, quantity }) => [items.find((item) => item.itemId === itemId)!, quantity]));

export const haveSameUnits = (one: Units, other: Units): boolean =>
  [...one.keys(), ...other.keys()].every((item) => (one.get(item) ?? 0) === (other.get(item) ?? 0));

/** Adds a payment, unless the records have it. */
export function addPayment(order: Order, facts: Pick<Payment, 'takenBy' | 'reference' | 'taken'>): Payment {
  const known = order.payments.find(({ reference }) => reference === facts.reference);
  if (known) return known;
  order.payments.push({ ...facts, isSpare: false, returns: new Map(), isReturned: false, refusal: 'never' });
  return order.payments.at(-1)!;
}

/** Records that staff have added units to a session, or removed some. */
export function addUnits(session: Session, product: Product, delta: number): void {
  product.units += delta;
  session.ownUnits.set(product, session.ownUnits.get(product)! + delta);
}
