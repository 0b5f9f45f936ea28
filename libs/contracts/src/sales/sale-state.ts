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

/** Returned units go to a lasting waitlist for at most this long after the sale closes. */
export const waitlistAfterCloseMs = 3 * 86_400_000;

interface WaitlistTerms {
  winnersWindowSeconds?: number | null | undefined;
  onePerHousehold?: boolean | undefined;
  /** Only raffles have it, and they have no queue. */
  entriesCloseAtMs?: number | null | undefined;
  firstCome?: boolean | undefined;
}

/** Both terms bring units back after the close: from winners who don't pay, and from household reviews. */
export const hasLastingWaitlist = (sale: WaitlistTerms): boolean =>
  Boolean(sale.winnersWindowSeconds || sale.onePerHousehold) && !sale.entriesCloseAtMs && !isFirstCome(sale);

/** The latest time at which a lasting waitlist ends. Without one, it is the closing time. */
export const waitlistLimitMs = (sale: WaitlistTerms & { closesAtMs: number }): number =>
  sale.closesAtMs + (hasLastingWaitlist(sale) ? waitlistAfterCloseMs : 0);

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
