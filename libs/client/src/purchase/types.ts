import type { KeyStore } from '../browser/key-store.js';
import type { BuyerAction, BuyerState } from '../buyer/buyer-state.js';
import type { Refusal } from '../http/refusal.js';
import type { SaleSession, SessionReserveOptions } from '../session/sale-session.js';
import type { SaleView } from '../session/sale-view.js';
import type { Money, MyReservation, Recipient, ReservationItem, Sale, Schemas, UnpaidReservations } from '../types.js';

export type Items = readonly ReservationItem[];

/** A sale session that takes the buyer from a choice to a paid order. Call `choose`, render `state`, and wire one button to `act`. */
export interface PurchaseSession extends SaleSession {
  readonly view: PurchaseView;
  /** Short for `view.state`. */
  readonly state: PurchaseState;
  /** Replaces the selection, without sending anything. An item ID means one unit of that item. */
  readonly choose: (items: string | Items) => void;
  /**
   * Performs `state.action`, unless the session is busy. It resolves once the state shows the result, which can be a place in the queue.
   * It only rejects if the page has left out an input or an option that the action needs.
   */
  readonly act: (input?: ActionInput) => Promise<void>;
  /** If `state.canCancel`: cancels the unpaid order, declines the new price, or leaves the queue. */
  readonly cancelPurchase: () => Promise<void>;
  /** For pages with several buy buttons: orders these items, whatever is selected. `offerFor` says how to label each button. */
  readonly buy: (items: Items, options?: BuyOptions) => Promise<void>;
  /** For pages that list several orders: takes this one to the payment provider, through a login if necessary. */
  readonly checkOut: (orderId: string) => Promise<void>;
  /** Call it when the buyer closes your login dialog, so that a later login does not order or pay right away. */
  readonly dismissLogin: () => void;
}

export interface PurchaseOptions {
  /** Opens your login. The purchase continues when the returned promise resolves, on `refresh()`, or when the page loads again. */
  onLogin?: () => unknown;
  /** Called for the actions `choose` and `choose-another`. Move the focus to your size picker here. */
  onChoose?: () => void;
  /** Opens the payment provider's page. Default: `location.assign`. */
  onRedirect?: (url: string) => void;
  /** Replaces the address step with your own checkout. Call `pay` to continue to the provider, or take the payment yourself. */
  onCheckout?: (order: MyReservation, pay: () => void) => void;
  /** Called once when a request from this page gets its units. */
  onReserved?: (reservationId: string) => void;
  /** Called when a request from this page is refused. */
  onRefused?: (refusal: Refusal) => void;
  /** The provider, language and return URL of a payment. By default, the buyer returns to the current page. */
  payment?: (orderId: string) => Schemas['PaymentRequest'];
  /** The result of `getSale` on your server. It is shown, with `isBusy`, until the live sale has loaded. */
  initialSale?: Sale | null | undefined;
  /** In a queue, orders the available items even if others are sold out. Default: all or nothing. */
  allowPartial?: boolean;
  /** Called just before these items are requested, which for a guest is after the login. */
  entryOptions?: (items: Items) => EntryOptions;
  /** Keeps the selection across reloads, such as `sessionStorage`. Default: memory. */
  tabStorage?: KeyStore;
  /** Return false if the login happened in another tab, so that a guest's request is not sent for someone else. */
  isOwnLogin?: () => boolean;
  /** The order number, if your return URL carries one. A buyer who comes back without a login then gets the state `returned`. */
  returnedOrder?: string | null;
  /** Whether the buyer came from an email about their queue entry. Without a login, they then get the state `login-expired`. */
  hasEntry?: boolean;
}

export type EntryOptions = Pick<SessionReserveOptions, 'allowPartial' | 'essentialItemIds' | 'keepsEntry'>;

export interface ActionInput {
  /** Required for `enter-address`. */
  recipient?: Recipient | undefined;
  /** Required for `enter-code`. */
  code?: string | undefined;
}

export interface BuyOptions {
  /** The highest total that the buyer accepts. Default: the total that the view shows now. */
  maxTotal?: Money | null | undefined;
  /** Keeps a guest's request for the queue without opening the login yet, so that more items can be added. */
  defersLogin?: boolean;
}

export type PurchaseAction = BuyerAction | 'choose' | 'change-request' | 'enter-code' | 'enter-address' | 'retry';

export interface PurchaseView extends SaleView {
  readonly state: PurchaseState;
}

/** The buyer's state with everything that the session knows about the purchase. It is plain data. */
export type PurchaseState = BuyerState<PurchaseAction> & {
  /** Disable the button while this is true. */
  isBusy: boolean;
  canCancel: boolean;
  /** Whether a first-come sale is overloaded, and the request is being repeated. */
  isRetrying?: boolean;
  /** While the buyer waits for the payment provider: the time until their turn. They can still cancel. */
  paymentWaitMs: number | null;
  /** A failure that the state's name does not explain, such as a payment that did not start or a lost connection. */
  error: Refusal | null;
  /** What `act` would order: the selection, or else the request, the last attempt, an expired order's items, or the sale's only item. */
  items: Items;
  /** What the order, the new price or `items` come to, including shipping. */
  total: Money | null;
  /** What was passed to `choose`. */
  selection: Items;
  /** The items that are in the queue, or will be once the guest has logged in. */
  request: Items | null;
  /** The last thing that the buyer tried, so that a page with several buttons can show the result next to the right one. */
  attempt: PurchaseAttempt | null;
  /** Null for a guest, and undefined until it is known. */
  account: string | null | undefined;
  /** What continues after the login that the session has asked for. */
  afterLogin: 'reserve' | 'pay' | null;
  /** The items of a `buy` that is waiting for the login. Pass them to `requestLoginCode`, so that the email's link selects them. */
  itemsAfterLogin?: Items;
  /** In a sale that limits unpaid orders, how close the buyer is to that limit. */
  unpaid: Pick<UnpaidReservations, 'open' | 'abandoned' | 'left'> | null;
};

export interface PurchaseAttempt {
  kind: 'reserve' | 'leave' | 'code' | 'address' | 'pay' | 'cancel';
  items?: Items | undefined;
  maxTotal?: Money | null | undefined;
  orderId?: string;
  refusal?: Refusal;
}
