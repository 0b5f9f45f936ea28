import { Injectable } from '@nestjs/common';
import {
  refuse,
  type Gate,
  type PlainReason,
  type ProblemCode,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { RefusalReport } from './refusal-report.js';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { AttemptLimits } from '../limits/attempt-limits.js';
import { rateLimited, type Limited } from '../http/rate-limited.js';
import { Eligibility } from './eligibility.js';
import { EntryTokens, type EntryTokenState } from './entry-token.js';

type NamedGate = Exclude<Gate, 'clear' | 'price-changed' | `rate-limited-${string}`>;

/**
 * The gate for each state of an entry token. An early token is genuine, so a request with it may still get a replay, as
 * with an expired one.
 */
const gateOf: Record<Exclude<EntryTokenState, 'valid'>, NamedGate> = {
  early: 'entry-token-expired',
  expired: 'entry-token-expired',
  forged: 'entry-token-forged',
};
/** Reasons that seckill need not tell apart from `not-eligible`. */
const localGates = ['stopped', 'buyer-excluded', 'other-session', 'not-settled'] as const;
type LocalGate = (typeof localGates)[number];
const isLocal = (gate: string): gate is LocalGate => localGates.some((local) => local === gate);
const refusals: Record<NamedGate | LocalGate, { code: ProblemCode; reason: PlainReason; extra?: Refusal['extra'] }> = {
  'entry-token-forged': { code: 'ENTRY_TOKEN_INVALID', reason: 'entry-token-forged' },
  'entry-token-expired': { code: 'ENTRY_TOKEN_INVALID', reason: 'entry-token-expired' },
  'buyer-blocked': { code: 'BUYER_BLOCKED', reason: 'buyer-blocked' },
  'buyer-excluded': { code: 'BUYER_BLOCKED', reason: 'buyer-excluded' },
  'not-eligible': { code: 'NOT_ELIGIBLE', reason: 'not-in-audience' },
  'other-session': {
    code: 'LIMIT_REACHED',
    reason: 'bought-in-other-session',
    extra: { limit: 1, scope: 'sale', otherSession: true },
  },
  stopped: { code: 'UNAVAILABLE', reason: 'switched-off' },
  'not-settled': { code: 'UNAVAILABLE', reason: 'earlier-sessions-unknown' },
};

/** The check (gate) that an attempt has failed, or `clear`, and the refusal that the buyer gets if seckill applies it. */
export interface GateVerdict {
  gate: Gate;
  refusal: Refusal;
}

/** A buyer needs an entry token. A shop's server needs none, because it keeps bots out itself. */
export type Entrance = { way: 'direct'; entryToken: string } | { way: 'shop' };

export interface GateInput {
  accountId: string;
  entrance: Entrance;
  /** The rate limit that the request exceeded, if any. */
  limited: Limited | null;
}

/**
 * Finds the reason to refuse an attempt, if any. Seckill applies it only after it has checked for a replay and the
 * sale's state, so that a buyer who is blocked after a reservation can still get its lost response again.
 */
@Injectable()
export class Gates {
  constructor(
    private readonly entryTokens: EntryTokens,
    private readonly eligibility: Eligibility,
    private readonly clock: PlatformClock,
    private readonly report: RefusalReport,
    private readonly limits: AttemptLimits,
  ) {}

  /** Returns a refusal until the switches, the block list and the sale's audience are loaded, then null. */
  ready(document: SaleDocument, accountId: string): Refusal | null | Promise<Refusal | null> {
    return this.eligibility.ready(document, accountId);
  }

  /** Checks in the contract's order. An attempt that passes the first checks counts for the rate limits. */
  check(document: SaleDocument, { accountId, entrance, limited }: GateInput): GateVerdict {
    if (entrance.way === 'direct') {
      const token = this.entryTokens.check(entrance.entryToken, document.saleId, accountId, this.clock.nowOrLocalMs());
      if (token !== 'valid') return named(gateOf[token]);
    }
    const ineligible = this.eligibility.check(entrance.way, document, accountId);
    if (ineligible) return named(ineligible);
    const exceeded = limited ?? this.limits.count(document, accountId);
    return exceeded ? overLimit(exceeded) : clear;
  }

  /** Reports attempts with a forged entry token as abuse. */
  refused({ saleId }: SaleDocument, accountId: string, gate: Gate): void {
    if (gate === 'entry-token-forged') this.report.noteAbuse(saleId, accountId);
  }
}

const clear: GateVerdict = { gate: 'clear', refusal: refuse('UNAVAILABLE', 'attempt-unchecked') };
const named = (gate: NamedGate | LocalGate): GateVerdict => ({
  gate: isLocal(gate) ? 'not-eligible' : gate,
  refusal: refusalAt(gate),
});
export const refusalAt = (gate: NamedGate | LocalGate): Refusal =>
  refuse(refusals[gate].code, refusals[gate].reason, refusals[gate].extra);
const overLimit = (limited: Limited): GateVerdict => ({
  gate: `rate-limited-${limited.scope}`,
  refusal: rateLimited(limited),
});
