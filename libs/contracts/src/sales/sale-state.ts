import { isFirstCome } from '../terms/first-come.js';

/** The stored states of a sale. OPEN, and ENDED after the closing time, follow from the window and are not stored. */
export const storedSaleStates = [
  'DRAFT',
  'SUBMITTED',
  'APPROVED',
  'ARMED',
  'PAUSED',
  'ENDED',
  'REJECTED',
  'WITHDRAWN',
] as const;
export type StoredSaleState = (typeof storedSaleStates)[number];
export const saleStates = [...storedSaleStates, 'OPEN'] as const;
export type SaleState = (typeof saleStates)[number];

/** The actions of operators on a sale, the states that allow them, and the state that is stored then. */
export const saleTransitions = {
  submit: { from: ['DRAFT'], to: 'SUBMITTED' },
  recall: { from: ['SUBMITTED'], to: 'DRAFT' },
  approve: { from: ['SUBMITTED'], to: 'APPROVED' },
  /** Submits and approves in one step, for merchants who need no second person. */
  publish: { from: ['DRAFT', 'SUBMITTED'], to: 'APPROVED' },
  reject: { from: ['SUBMITTED'], to: 'REJECTED' },
  pause: { from: ['OPEN'], to: 'PAUSED' },
  resume: { from: ['PAUSED'], to: 'ARMED' },
  close: { from: ['OPEN', 'PAUSED'], to: 'ENDED' },
  withdraw: { from: ['APPROVED', 'ARMED', 'OPEN', 'PAUSED', 'ENDED'], to: 'WITHDRAWN' },
} as const satisfies Record<string, { from: readonly SaleState[]; to: StoredSaleState }>;
export type SaleAction = keyof typeof saleTransitions;

/**
 * The visible state of a sale, which follows from the stored state and the time. A sale is open from `opensAtMs` (inclusive) to
 * `closesAtMs` (exclusive). An approved sale that is not armed cannot sell, so it stays APPROVED after its opening time.
 * @param nowMs the platform's clock (Redis), epoch milliseconds
 */
export function saleStateAt(
  sale: { state: StoredSaleState; opensAtMs: number; closesAtMs: number },
  nowMs: number,
): SaleState {
  if (sale.state === 'ARMED' && nowMs >= sale.opensAtMs && nowMs < sale.closesAtMs) return 'OPEN';
  const sellable = sale.state === 'APPROVED' || sale.state === 'ARMED' || sale.state === 'PAUSED';
  return sellable && nowMs >= sale.closesAtMs ? 'ENDED' : sale.state;
}

/** A lasting waitlist ends this long after the sale closes, unless the merchant sets another time. */
export const waitlistAfterCloseMs = 3 * 86_400_000;
/** Audiences and reminders are deleted 30 days after the close, so a waitlist has to end well before that. */
export const waitlistDaysMax = 14;
/** With `returns: list`, returned units go to the queue for this long after the sale closes. */
export const servedAfterCloseMs = 86_400_000;

interface WaitlistTerms {
  winnersWindowSeconds?: number | null | undefined;
  onePerHousehold?: boolean | undefined;
  waitlistEndsAtMs?: number | null | undefined;
  /** Only raffles have it, and they have no queue. */
  entriesCloseAtMs?: number | null | undefined;
  firstCome?: boolean | undefined;
}

/** A waitlist outlasts its sale if the merchant has set its end, or if units come back late: from unpaid wins and household reviews. */
export const hasLastingWaitlist = (sale: WaitlistTerms): boolean =>
  Boolean(sale.winnersWindowSeconds || sale.onePerHousehold || sale.waitlistEndsAtMs) &&
  !sale.entriesCloseAtMs &&
  !isFirstCome(sale);

/** The latest time at which a lasting waitlist ends. Without one, it is the closing time. */
export const waitlistLimitMs = (sale: WaitlistTerms & { closesAtMs: number }): number =>
  hasLastingWaitlist(sale) ? (sale.waitlistEndsAtMs ?? sale.closesAtMs + waitlistAfterCloseMs) : sale.closesAtMs;

interface AllocationTerms extends WaitlistTerms {
  state: StoredSaleState;
  closesAtMs: number;
  collectByMs: number | null;
  paymentWindowMs: number;
  returns: 'line' | 'list';
}

/**
 * The latest time at which a sale's terms let its queue allocate units. The order service can end the queue sooner.
 * @param handOverAtMs when the next session needs the leftover units
 */
export function allocatesUntilMs(sale: AllocationTerms, handOverAtMs = Infinity): number {
  const { state, closesAtMs, collectByMs, waitlistEndsAtMs } = sale;
  if (state === 'ENDED' || state === 'WITHDRAWN') return 0;
  const byReturnsMs = closesAtMs + (sale.returns === 'list' ? servedAfterCloseMs : 0);
  // A sale cannot be resumed after its close.
  const lastingMs = state === 'PAUSED' ? 0 : Math.min(waitlistLimitMs(sale), handOverAtMs);
  const lastWinMs = waitlistEndsAtMs ? waitlistEndsAtMs - sale.paymentWindowMs : Infinity;
  return Math.min(Math.max(byReturnsMs, lastingMs), lastWinMs, collectByMs ?? Infinity);
}

/** The states of a reservation that buyers see. */
export const reservationStates = ['QUEUED', 'ORDERED', 'PAID', 'FULFILLED', 'RELEASED'] as const;
export type ReservationState = (typeof reservationStates)[number];
export const releaseReasons = [
  'payment-timeout',
  'payment-declined',
  'cancelled-by-buyer',
  'out-of-inventory',
  'order-rejected',
  'sale-withdrawn',
] as const;
export type ReleaseReason = (typeof releaseReasons)[number];
