import { createHash } from 'node:crypto';
import { codeText, fieldError, refuse, type Refusal, type View } from '@floodgate/contracts';
import type { AliasedCode, RefundCall } from '../dialect/dialect.js';
import { isAllReturned, isIn, isReturned, reasonOf, type PartnerOrder, type Voucher } from './partner-order.js';

/** What one transaction changes, under the lane's lock. */
export interface Change {
  row?: Partial<Pick<PartnerOrder, 'state' | 'reason'>> & {
    rids?: string[];
    codeIds?: number[];
    aliases?: (string | null)[];
  };
  /** The partner's call is refused. The rest of the change is made all the same. */
  refusal?: Refusal;
  /** The partner has taken the money of these vouchers. */
  take?: Voucher[];
  /** Unpaid orders, whose units become free. */
  close?: Voucher[];
  /** Paid orders, whose codes must not be redeemed any more. */
  block?: Voucher[];
  /** The partner has returned the money of these vouchers. */
  giveBack?: Voucher[];
}

export type Step =
  | { next: 'reserve' | 'report-money'; vouchers: Voucher[] }
  | { next: 'change'; change: Change }
  | { next: 'wait' | 'done' };

/** Douyin refunds the buyer after ten minutes without codes, so the order must have failed before. */
export const issueMaxSeconds = 480;
/** Redis learns a moment after Postgres that an order has ended. Until then its units and limits count against its successor. */
const releaseMaxSeconds = 5;

/**
 * The next step that brings an order to its wanted state. It depends only on what is stored, not on the calls that have come. So calls
 * may be missing, repeated, swapped or concurrent, and any process can continue after a crash.
 */
export function nextStep(order: PartnerOrder): Step {
  const unreported = order.vouchers.filter(isUnreported);
  if (unreported.length > 0) return { next: 'report-money', vouchers: unreported };
  switch (order.state) {
    case 'PRE_ORDERED':
      return preOrder(order);
    case 'ISSUING':
      return issue(order);
    case 'ISSUED':
      return { next: 'done' };
    case 'REFUSED':
    case 'FAILED':
    case 'CANCELLED':
      return undo(order);
    default:
      return order.state satisfies never;
  }
}

/** A reservation that seckill has refused, and the state of its order at that time. */
export interface RefusedReservation {
  kind: 'refused';
  state: PartnerOrder['state'];
  rid: string;
  reason: View.PartnerReason;
}

/** What a refused reservation changes: nothing, if the order has moved on meanwhile. */
export function afterRefusal(order: PartnerOrder, { state, rid, reason }: RefusedReservation): Change {
  const isCurrent = order.state === state && order.vouchers.some((one) => one.rid === rid && !one.order);
  if (!isCurrent || (order.renewedSecondsAgo ?? Infinity) < releaseMaxSeconds) return {};
  return { row: { state: state === 'ISSUING' ? 'FAILED' : 'REFUSED', reason } };
}

/** What a partner's refund changes: all vouchers that it names, or none. */
export function afterRefund(order: PartnerOrder, call: RefundCall): Change {
  const issued = order.state === 'ISSUED' ? order.vouchers : [];
  const named =
    call.codes?.map((text) => issued.find((one) => one.codes.some(({ code }) => isSame(code, text)))) ?? issued;
  const unknown = named.indexOf(undefined);
  if (unknown >= 0) {
    const errors = [fieldError(`/codes/${unknown}`, 'code-of-other-order')];
    return { refusal: refuse('NOT_FOUND', 'code-not-in-order', { errors }) };
  }
  if (order.state === 'FAILED') return {};
  if (order.state !== 'ISSUED') return { row: { state: 'CANCELLED', reason: null } };
  const byCode = issued.filter((one) => named.includes(one));
  return call.aliases.length > 0 ? refundWithAliases(issued, byCode, call) : refund(byCode, call);
}

function refund(vouchers: readonly Voucher[], { isAsked, isMade }: RefundCall): Change {
  const block = vouchers.filter((one) => isIn(one, 'FULFILLED'));
  if (isAsked && block.some((one) => one.codes[0]?.isRedeemed))
    return { refusal: refuse('INVALID_TRANSITION', 'voucher-redeemed', { state: 'REDEEMED' }) };
  // A partner that asks and refunds in one call never learns the amount, and would return the whole price.
  if (isAsked && isMade && vouchers.some((one) => hasMoney(one) && one.money!.parts > 0)) {
    const cause = 'voucher-partly-refunded';
    return { refusal: refuse('INVALID_TRANSITION', cause, { state: 'ISSUED' }) };
  }
  return { block, giveBack: isMade ? vouchers.filter(hasMoney) : [] };
}

/** Gives each new alias a voucher for good, so that a retry refunds no second one. A refusal tells the partner the codes. */
function refundWithAliases(issued: readonly Voucher[], byCode: readonly Voucher[], call: RefundCall): Change {
  const free = issued
    .filter((one) => one.alias === null && !byCode.includes(one))
    .toSorted((a, b) => refundRank(a) - refundRank(b));
  const given = new Map<Voucher, string>();
  for (const alias of call.aliases) {
    const voucher = issued.find((one) => one.alias === alias) ?? free.shift();
    if (!voucher) return { refusal: refuse('NOT_FOUND', 'vouchers-not-found') };
    given.set(voucher, alias);
  }
  const row = { aliases: issued.map((one) => given.get(one) ?? one.alias) };
  const { refusal, ...refunded } = refund([...new Set([...byCode, ...given.keys()])], call);
  if (!refusal) return { ...refunded, row };
  const aliases = [...given].flatMap(([{ codes }, alias]): AliasedCode[] =>
    codes[0] ? [{ alias, code: codes[0].code }] : [],
  );
  return { row, refusal: { ...refusal, extra: { ...refusal.extra, aliases } } };
}

/** A new alias gets the voucher with the lowest rank: first one that the merchant has refunded, then an unused one. */
function refundRank(voucher: Voucher): number {
  if (!hasMoney(voucher)) return 3;
  if (voucher.money!.parts > 0) return 2;
  if (!isIn(voucher, 'FULFILLED')) return 0;
  return voucher.codes[0]?.isRedeemed ? 2 : 1;
}

function preOrder({ vouchers }: PartnerOrder): Step {
  const ended = vouchers.find((one) => isIn(one, 'CLOSED'));
  if (ended) return change({ row: { state: 'REFUSED', reason: reasonOf(ended) } });
  const missing = vouchers.filter(({ order }) => !order);
  return missing.length > 0 ? { next: 'reserve', vouchers: missing } : { next: 'done' };
}

function issue({ vouchers, askedSecondsAgo }: PartnerOrder): Step {
  if (vouchers.every((one) => isIn(one, 'FULFILLED')))
    return change({ row: { state: 'ISSUED', codeIds: vouchers.map(({ codes }) => codes[0]!.codeId) } });
  const lost = vouchers.find((one) => isIn(one, 'REFUNDING', 'CLOSED') && !hasExpired(one));
  if (lost) return change({ row: { state: 'FAILED', reason: reasonOf(lost) } });
  if (askedSecondsAgo! > issueMaxSeconds) return change({ row: { state: 'FAILED', reason: 'UNAVAILABLE' } });
  if (vouchers.some(hasExpired))
    return change({ row: { rids: vouchers.map((one) => (hasExpired(one) ? successorOf(one.rid) : one.rid)) } });
  const missing = vouchers.filter(({ order }) => !order);
  if (missing.length > 0) return { next: 'reserve', vouchers: missing };
  // No money is booked before all vouchers have their units.
  if (vouchers.some((one) => isIn(one, 'CLOSING', 'STUCK'))) return { next: 'wait' };
  const take = vouchers.filter((one) => isIn(one, 'PENDING') && !one.money);
  return take.length > 0 ? change({ take }) : { next: 'wait' };
}

/** The buyer gets no code of this order, so the partner returns all money that it has taken. */
function undo({ vouchers }: PartnerOrder): Step {
  const close = vouchers.filter((one) => isIn(one, 'PENDING', 'STUCK'));
  const block = vouchers.filter((one) => isIn(one, 'PAID', 'FULFILLED'));
  const giveBack = vouchers.filter(hasMoney);
  return close.length + block.length + giveBack.length > 0 ? change({ close, block, giveBack }) : { next: 'done' };
}

const change = (what: Change): Step => ({ next: 'change', change: what });
const isSame = (code: string, text: string): boolean => codeText(code) === codeText(text);
const hasMoney = (voucher: Voucher): boolean => voucher.money !== null && !isReturned(voucher);

/** The book of outside money has news that the payment race has not handled yet. */
const isUnreported = (voucher: Voucher): boolean =>
  voucher.money !== null &&
  voucher.money.state !== 'REFUNDED' &&
  (isAllReturned(voucher) || voucher.money.state !== 'CAPTURED');

/** The reservation of a pre-order has ended unpaid. The units can be reserved again. */
const hasExpired = (voucher: Voucher): boolean =>
  isIn(voucher, 'CLOSED') && !voucher.money && reasonOf(voucher) === 'EXPIRED';

/** The id of the reservation that replaces this one. */
const successorOf = (rid: string): string =>
  `${rid.split('.')[0]}.${createHash('sha256').update(rid).digest().subarray(0, 16).toString('base64url')}`;
