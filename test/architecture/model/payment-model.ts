import { nextPaymentState, paymentRace, type RaceState } from '../../../apps/order/src/payment/race/payment-race.js';
import type { PaymentState } from '../../../apps/order/src/purchase/money/payment-states.js';
import type { Model, Step } from './explore.js';

export type PaymentGuard =
  | 'compare-and-set'
  | 'the provider closes the payment first'
  | 'a late payment is refunded or used'
  | 'a notice counts once'
  | 'a payment has one refund'
  | 'a late payment reserves in Redis first'
  | 'an abandoned reservation leaves a row';

export const paymentPromises = [
  'refunded twice',
  'paid and refunded',
  'a unit with two owners',
  'a promised reservation is rejected',
  'a refunded buyer has an unpaid order',
  'a payment in time is treated as late',
  'a payment is neither used nor refunded',
] as const;
export type BrokenPaymentPromise = (typeof paymentPromises)[number];

type Fault = 'duplicates' | 'repliesLost' | 'lateCaptures';

/** One order of one unit, its payment here and at the provider, and another buyer who wants the unit. */
export interface Purchase {
  readonly provider: 'open' | 'closed' | 'captured' | 'refunded';
  /** "Captured" webhooks of the provider that have not arrived. */
  readonly notices: number;
  readonly payment: PaymentState;
  readonly order: RaceState;
  readonly refunds: number;
  /** A payment after the order was closed. `unsure`: Redis was asked for another unit, but no response came. */
  readonly late: 'none' | 'waiting' | 'unsure' | 'ended';
  /** The new order for a late payment. `held`: so far only reserved in Redis. */
  readonly fresh: 'none' | 'held' | 'PENDING' | 'PAID' | 'CLOSED';
  readonly rival: 'away' | 'promised' | 'ordered' | 'rejected';
  readonly left: Readonly<Record<Fault, number>>;
}

export interface PaymentBounds {
  readonly latePayment: 'refund' | 'reacquire';
  readonly faults: Partial<Record<Fault, number>>;
}

type Has = (guard: PaymentGuard) => boolean;

/** The race between a payment and the end of the payment window. It uses the table of the order service. */
export function paymentModel(
  { latePayment, faults }: PaymentBounds,
  without: PaymentGuard | null = null,
): Model<Purchase> {
  const has: Has = (guard) => guard !== without;
  return {
    start: {
      provider: 'open',
      notices: 0,
      payment: 'OPEN',
      order: 'PENDING',
      refunds: 0,
      late: 'none',
      fresh: 'none',
      rival: 'away',
      left: { duplicates: 0, repliesLost: 0, lateCaptures: 0, ...faults },
    },
    keyOf: ({ left, ...rest }) => `${Object.values(rest).join('|')}|${Object.values(left).join('')}`,
    broken,
    steps: (state) => [
      ...providerSteps(state),
      ...webhookSteps(state, latePayment, has),
      ...sweeperSteps(state, latePayment, has),
      ...lateSteps(state, has),
      ...staffSteps(state, has),
      ...rivalSteps(state),
    ],
  };
}

const ours = (order: RaceState): boolean => ['PENDING', 'CLOSING', 'PAID', 'REFUNDING'].includes(order);

function broken(state: Purchase, settled: boolean): BrokenPaymentPromise | null {
  const { provider, order, refunds, late, fresh, rival, left } = state;
  const isPaid = order === 'PAID' || fresh === 'PAID';
  if (refunds > 1) return 'refunded twice';
  if (isPaid && refunds > 0) return 'paid and refunded';
  if ([ours(order), fresh === 'PENDING' || fresh === 'PAID', rival === 'ordered'].filter(Boolean).length > 1)
    return 'a unit with two owners';
  if (rival === 'rejected') return 'a promised reservation is rejected';
  if (refunds > 0 && fresh === 'PENDING') return 'a refunded buyer has an unpaid order';
  const isRefundedByStaff = order === 'REFUNDING' || order === 'CLOSED cancelled-by-buyer';
  if (((refunds > 0 && !isRefundedByStaff) || late !== 'none') && left.lateCaptures > 0)
    return 'a payment in time is treated as late';
  if (settled && (provider === 'captured' || provider === 'refunded') && !isPaid && refunds === 0)
    return 'a payment is neither used nor refunded';
  return null;
}

const spend = ({ left }: Purchase, fault: Fault): Partial<Purchase> => ({
  left: { ...left, [fault]: left[fault] - 1 },
});

function providerSteps(state: Purchase): Step<Purchase>[] {
  const { provider, notices, refunds, left } = state;
  const steps: Step<Purchase>[] = [];
  if (provider === 'open')
    steps.push({ name: 'buyer pays', kind: 'may', to: { ...state, provider: 'captured', notices: notices + 1 } });
  if (provider === 'closed' && left.lateCaptures > 0)
    steps.push({
      name: 'provider captures the closed payment',
      kind: 'may',
      to: { ...state, provider: 'captured', notices: notices + 1, ...spend(state, 'lateCaptures') },
    });
  if (provider === 'captured' && refunds > 0)
    steps.push({
      name: 'provider refunds',
      to: {
        ...state,
        provider: 'refunded',
        payment: 'REFUNDED',
        order: paymentRace[state.order].refunded === 'finish-refund' ? 'CLOSED cancelled-by-buyer' : state.order,
      },
    });
  if (notices === 1 && left.duplicates > 0)
    steps.push({
      name: 'notice is sent twice',
      kind: 'may',
      to: { ...state, notices: 2, ...spend(state, 'duplicates') },
    });
  return steps;
}

function webhookSteps(state: Purchase, latePayment: PaymentBounds['latePayment'], has: Has): Step<Purchase>[] {
  if (state.notices === 0) return [];
  return [{ name: 'notice arrives', to: captured({ ...state, notices: state.notices - 1 }, latePayment, has) }];
}

/** Applies the table of the order service. */
function captured(state: Purchase, latePayment: PaymentBounds['latePayment'], has: Has): Purchase {
  const next = nextPaymentState(state.payment, 'captured');
  if (next === null && has('a notice counts once')) return state;
  const moved = { ...state, payment: next ?? state.payment };
  const action = has('compare-and-set') ? paymentRace[state.order].captured : 'mark-paid';
  if (action === 'mark-paid') return { ...moved, order: 'PAID' };
  if (!has('a late payment is refunded or used')) return moved;
  return action === 'late' && latePayment === 'reacquire'
    ? { ...moved, late: 'waiting' }
    : { ...moved, refunds: state.refunds + 1 };
}

function sweeperSteps(state: Purchase, latePayment: PaymentBounds['latePayment'], has: Has): Step<Purchase>[] {
  const { order, provider, left } = state;
  const closed: Purchase = {
    ...state,
    order: 'CLOSED payment-timeout',
    payment: state.payment === 'OPEN' ? 'CLOSED' : state.payment,
  };
  if (order === 'PENDING') return [{ name: 'payment window ends', to: { ...state, order: 'CLOSING' } }];
  if (order === 'PAID' && !has('compare-and-set'))
    return [{ name: 'order is closed, because its state was read earlier', kind: 'may', to: closed }];
  if (order !== 'CLOSING') return [];
  if (!has('the provider closes the payment first')) return [{ name: 'order is closed', to: closed }];
  const steps: Step<Purchase>[] = [
    {
      name: 'provider closes the payment, or reports the capture',
      to: provider === 'captured' ? captured(state, latePayment, has) : { ...closed, provider: 'closed' },
    },
  ];
  if (provider === 'open' && left.repliesLost > 0)
    steps.push({
      name: 'provider closes the payment, its answer is lost',
      kind: 'may',
      to: { ...state, provider: 'closed', ...spend(state, 'repliesLost') },
    });
  return steps;
}

/** Whether the unit is free in Redis and in Postgres. */
const isFree = ({ order, fresh, rival }: Purchase): boolean =>
  !ours(order) && (fresh === 'none' || fresh === 'CLOSED') && (rival === 'away' || rival === 'rejected');

function lateSteps(state: Purchase, has: Has): Step<Purchase>[] {
  const { late, fresh, rival, left } = state;
  const steps: Step<Purchase>[] = [];
  const refund = { refunds: state.refunds + 1, late: 'ended' as const };
  if (fresh === 'held') steps.push({ name: 'arbiter makes the new order', to: { ...state, fresh: 'PENDING' } });
  if (late !== 'waiting' && late !== 'unsure')
    return fresh === 'PENDING' ? [...steps, { name: 'new order is closed', to: { ...state, fresh: 'CLOSED' } }] : steps;
  if (fresh === 'PENDING') {
    steps.push(
      { name: 'late payment pays the new order', to: { ...state, fresh: 'PAID', late: 'ended' } },
      { name: 'new order is closed', kind: 'may', to: { ...state, fresh: 'CLOSED' } },
    );
  }
  if (fresh === 'CLOSED') steps.push({ name: 'late payment is refunded', to: { ...state, ...refund } });
  if (late === 'waiting' && fresh === 'none') {
    if (!has('a late payment reserves in Redis first'))
      return [
        ...steps,
        rival === 'ordered'
          ? { name: 'late payment is refunded', to: { ...state, ...refund } }
          : { name: 'late payment takes a unit in Postgres', to: { ...state, fresh: 'PAID', late: 'ended' } },
      ];
    if (!isFree(state))
      return [...steps, { name: 'Redis has no unit, late payment is refunded', to: { ...state, ...refund } }];
    steps.push({ name: 'Redis reserves a unit for the late payment', to: { ...state, fresh: 'held' } });
    if (left.repliesLost > 0)
      steps.push({
        name: 'Redis reserves a unit, its answer is lost',
        kind: 'may',
        to: { ...state, fresh: 'held', late: 'unsure', ...spend(state, 'repliesLost') },
      });
  }
  if (late === 'unsure' && fresh === 'held') {
    const closed = has('an abandoned reservation leaves a row') ? { fresh: 'CLOSED' as const } : {};
    steps.push({
      name: 'no more retries, late payment is refunded',
      kind: 'may',
      to: { ...state, ...closed, ...refund },
    });
  }
  return steps;
}

/** Staff refund the paid order. A job requests the refund from the provider, and may do so again after a crash. */
function staffSteps(state: Purchase, has: Has): Step<Purchase>[] {
  const { order, refunds } = state;
  if (order === 'PAID') return [{ name: 'staff refund the order', kind: 'may', to: { ...state, order: 'REFUNDING' } }];
  return order === 'REFUNDING' && (refunds === 0 || !has('a payment has one refund'))
    ? [{ name: 'refund is requested', to: { ...state, refunds: refunds + 1 } }]
    : [];
}

function rivalSteps(state: Purchase): Step<Purchase>[] {
  const { rival, order, fresh } = state;
  if (rival === 'away' && isFree(state))
    return [{ name: 'another buyer is promised the unit', kind: 'may', to: { ...state, rival: 'promised' } }];
  if (rival !== 'promised') return [];
  const isAvailable = !ours(order) && fresh !== 'PENDING' && fresh !== 'PAID';
  return [{ name: 'arbiter decides the other buyer', to: { ...state, rival: isAvailable ? 'ordered' : 'rejected' } }];
}
