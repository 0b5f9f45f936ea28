import {
  itemId,
  type Activity,
  type RecipientKind,
  type Shop,
  type StoredSaleState,
  type Wave,
} from '@floodgate/contracts';

export interface Price {
  /** In minor units, such as cents. */
  amount: number;
  currency: string;
}

/** The fields of an item that the merchant sets. */
export interface OfferedItem {
  skuId: string;
  title: string;
  description?: string;
  imageUrl: string | null;
  /** Pictures beside `imageUrl`. */
  moreImageUrls?: string[];
  deliveryNote?: string;
  kind: 'goods' | 'voucher';
  price: Price;
  listPrice: Price | null;
  /** The units that this sale offers. */
  quota: number;
  /** When they are released. Absent: all at the opening. */
  waves?: Wave[];
  perAccount: number | null;
}

/** An item of a stored sale. Its id contains its number, which does not depend on its position in the list: see `numberItems`. */
export interface SaleItem extends OfferedItem {
  number: number;
  /** Increases with each change of the quota after the approval. Absent before the first change. */
  stockVersion?: number;
  /** From when the price applies to new reservations. Absent if it has not changed since the arming was requested. */
  priceFromMs?: number;
  /** The part of the quota that was left of earlier sessions of the activity. */
  received?: number;
  /** The unsold units that later sessions have got. The quota no longer contains them. */
  passedOn?: number;
  /** When the waves after the opening have come. */
  wavesAddedAtMs?: number[];
}

/** The fields that a merchant sets. */
export interface SaleContent {
  title: string;
  description?: string;
  imageUrls?: string[];
  merchantId: string;
  mode: 'race';
  opensAtMs: number;
  closesAtMs: number;
  paymentWindowSeconds: number;
  /** Until when the units are kept for buyers who pay when they collect them. Null: buyers pay online. */
  collectByMs: number | null;
  latePayment: 'refund' | 'reacquire';
  afterDecline: 'release' | 'retry';
  /** Who gets units that come back: the buyers on the page (`line`), or those who wished for them (`list`). */
  returns: 'line' | 'list';
  /** What the buyer is asked for after reserving: nothing, a person to contact, or an address. */
  recipient: RecipientKind;
  /**
   * Null if everybody may buy. `accounts` is only a copy of the merchant's request. The tables `audience_member` and `audience_guest`
   * decide who may buy.
   */
  audience: { accounts: string[]; byCode: boolean } | null;
  /** Stored as the merchant sent them. Absent or null means no limit. */
  limits: { perAccount?: number | null; perIp?: number | null; attemptsPerMinute?: number | null };
  /** What a buyer has to solve before entering the sale. */
  challenge: 'none' | 'proof-of-work';
  /** `all`: the sale is armed only if there is a code for every unit of its vouchers. Null: one code per item is enough. */
  codes: 'all' | null;
  items: OfferedItem[];
}

/** A changed field of a sale, or of the item with this SKU. */
export interface FieldChange {
  field: Exclude<keyof SaleContent, 'items'> | `items.${keyof OfferedItem}`;
  skuId?: string;
  from?: unknown;
  to?: unknown;
}

export interface Proposal {
  by: string;
  atMs: number;
  changes: FieldChange[];
}

export interface Sale extends SaleContent {
  id: string;
  /** The items, in the order of the merchant's list. */
  items: SaleItem[];
  /** The items that were removed from the draft. Their numbers are not given to other SKUs. */
  formerItems: { skuId: string; number: number }[];
  /** The stored state. The public state follows from it and the clock (`saleStateAt`). */
  state: StoredSaleState;
  /** Increases by 1 with every change that other services need. They ignore older versions. */
  version: number;
  /** The account that last changed the draft. It may not approve or reject the sale. */
  editedBy: string;
  submittedBy: string | null;
  approvedBy: string | null;
  /** Why an approved sale could not be armed. */
  armError: string | null;
  /** Why an approver rejected the sale. Null after the next submission. */
  rejectionReason: string | null;
  /** Whether the sale was withdrawn before it could sell. */
  neverOpened: boolean;
  /** A change after the approval that waits for a second person. */
  proposal?: Proposal | null;
  /** Whether the arming was requested, so that the order service may have a copy of the sale. */
  isCopied?: boolean;
  /** When the sale was closed or withdrawn. Absent if it was not. */
  endedAtMs?: number;
  /** Whether the sale has left Redis. Only the order service decides this. */
  archived?: boolean;
  /** When the sale was purged. Absent if it was not. */
  purgedAtMs?: number;
  /** The number of lanes. It is 1 until the approval. */
  lanes: number;
  /** The key that signs the ids of reservations (HMAC), as hex digits. It must never leave the platform. */
  ridSecret: string;
  /** The activity to which the sale belongs as a session. */
  activity?: Activity;
  /** The sale of which this one is a copy. */
  copiedFrom?: string;
  /** The profile of the merchant's shop, which is stored once for all sales. Absent if the merchant has none. */
  shop?: Shop;
  createdAtMs: number;
  updatedAtMs: number;
}

/** The id of an item in messages, requests and answers. */
export const idOfItem = ({ id }: Pick<Sale, 'id'>, { number }: Pick<SaleItem, 'number'>): string => itemId(id, number);

/** The currency of a sale. All its items have the same currency, which is checked when a merchant creates or changes the sale. */
export const currencyOf = (content: Pick<SaleContent, 'items'>): string => content.items[0]?.price.currency ?? '';
