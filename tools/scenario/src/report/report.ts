import { readFileSync } from 'node:fs';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import type { ViolationKind, SeenQueue } from '../verdict/evidence.js';
import type { BotKind } from '../bots/bot-requests.js';
import { isUncertain, outcomeOf } from '../buyers/history.js';
import type { RaffleReport } from '../raffle/raffle-report.js';
import type { Records } from '../verdict/records.js';
import type { StagedSale, Stage } from '../stage.js';
import type { Evaluation, Verdict } from '../verdict/verdict.js';
import { count } from './counts.js';
import { queueReport, type QueueReport } from './queue-report.js';

/** The report of a run. Programs read its fields, so only `details` may get new ones. */
export interface Report extends Record<ViolationKind, number> {
  verdict: Verdict;
  scenario: string;
  seed: number;
  sale: string;
  /** HTTP requests for reservations, retries included. */
  attempts: number;
  /** Number of keys that were answered with a 202. */
  accepted: number;
  /** Refused keys by refusal code. */
  refused: Record<string, number>;
  /** Keys for which a response was uncertain or missing, and those of them whose outcome became known later. */
  unknown: { seen: number; resolved: number };
  orders: { paid: number; released: number; open: number };
  units: { quota: number; sold: number; available: number };
  latencyMs: { p50: number; p99: number };
  seconds: number;
  versions: Record<string, string>;
  details: {
    keys: number;
    /** Every response to an attempt, by word, retries included. */
    answers: Record<string, number>;
    /** Released reservations and their units, by reason. */
    released: Record<string, { reservations: number; units: number }>;
    /** Units held for open orders. `burned`: units written off. */
    held: number;
    burned: number;
    redisEqualsPostgres: boolean | null;
    payments: { captured: number; refunded: number } | null;
    /** 404 answers for existing reservations. They confuse buyers, but lose nothing. */
    missing: number;
    /** The most attempts in one second: planned, and really sent (the player's connections are limited). */
    peakPerSecond: { due: number; sent: number };
    /** Only for sales with a waiting line. */
    line?: QueueReport;
    /** Only for raffles. */
    raffle?: RaffleReport;
    /** Only for scenarios with bots. */
    siege?: SiegeReport;
    findings: string[];
  };
}

/** The part of the report about bots. */
export interface SiegeReport {
  sales: {
    sale: string;
    besieged: boolean;
    verdict: Report['verdict'];
    p50: number;
    p99: number;
    buyersRequests: number;
    botsRequests: number;
    times: number;
    hoarded: number;
    ofNetwork: number;
  }[];
  /** Medians of the sales' p99. */
  p99: { quiet: number; besieged: number; times: number; timesMax: number };
  timesTraffic: { wanted: number; least: number };
  /** Answers to the bots, by kind of bot and answer. */
  answers: Partial<Record<BotKind, Record<string, number>>>;
  /** Only if the scenario has a sale with hoarders who never pay. */
  hoarding?: HoardingReport;
}

export interface HoardingReport {
  sale: string;
  /** Whether the records of this sale agree. */
  verdict: Report['verdict'];
  /** The sale's limit of unpaid reservations. */
  limit: number | null;
  units: number;
  hoarders: number;
  /** The hoarders that were refused for their unpaid reservations. */
  stopped: number;
  /** The reservations of all hoarders, and the most of one. */
  reservations: number;
  roundsMax: number;
  /** Units. */
  heldAtEnd: number;
  soldToBuyers: number;
}

export function makeReport(
  name: string,
  stage: Stage,
  sale: StagedSale,
  outcome: {
    records: Records;
    evaluation: Evaluation;
    startedAtMs: number;
    line?: SeenQueue;
    raffle?: RaffleReport;
  },
): Report {
  const { records, evaluation, startedAtMs, line, raffle } = outcome;
  const keys = [...stage.attempts.values()].map((attempt) => ({
    outcome: outcomeOf(attempt),
    doubted: attempt.exchanges.some(isUncertain),
  }));
  const exchanges = [...stage.attempts.values()].flatMap((attempt) => attempt.exchanges);
  const doubted = keys.filter((key) => key.doubted);
  const items = records.audit?.items ?? [];
  const sum = (field: 'sold' | 'available' | 'held' | 'burned'): number =>
    items.reduce((all, item) => all + item[field], 0);
  const payments = records.audit?.payments;
  return {
    verdict: evaluation.verdict,
    scenario: name,
    seed: stage.plan.seed,
    sale: sale.id,
    attempts: stage.tally.attempts,
    accepted: keys.filter((key) => key.outcome.word === 'accepted').length,
    refused: count(keys.flatMap((key) => (key.outcome.word === 'refused' ? key.outcome.code : []))),
    unknown: { seen: doubted.length, resolved: doubted.filter((key) => key.outcome.word !== 'unknown').length },
    orders: countOrders(stage, records),
    units: {
      quota: sale.items.reduce((all, item) => all + item.quota, 0),
      sold: sum('sold'),
      available: sum('available'),
    },
    ...evaluation.counts,
    latencyMs: { p50: stage.tally.latencyMs(50), p99: stage.tally.latencyMs(99) },
    seconds: Math.round((Date.now() - startedAtMs) / 100) / 10,
    versions: { floodgate: ownVersion(), node: process.versions.node },
    details: {
      keys: keys.length,
      answers: count(exchanges.map(({ word }) => word)),
      released: countReleased(records),
      held: sum('held'),
      burned: sum('burned'),
      redisEqualsPostgres: records.audit?.redisEqualsPostgres ?? null,
      payments: payments ? { captured: payments.captured, refunded: payments.refunded } : null,
      missing: [...stage.purchases.values()].reduce((all, purchase) => all + purchase.missing, 0),
      peakPerSecond: {
        due: peak(stage.plan.presses.map((press) => press.atMs)),
        sent: peak(exchanges.map(({ sentAtMs }) => sentAtMs)),
      },
      ...(line ? { line: queueReport(line, sale) } : {}),
      ...(raffle ? { raffle } : {}),
      findings: evaluation.findings.slice(0, 200),
    },
  };
}

function countOrders(stage: Stage, { orders }: Records): Report['orders'] {
  // If the platform's list could not be read, use the last state that each buyer saw.
  const states =
    orders?.map((order) => order.state) ??
    [...stage.purchases.values()].map((purchase) => purchase.shown.at(-1)?.state ?? 'QUEUED');
  const paid = states.filter((state) => state === 'PAID' || state === 'FULFILLED').length;
  const released = states.filter((state) => state === 'RELEASED').length;
  return { paid, released, open: states.length - paid - released };
}

function countReleased({ orders }: Records): Report['details']['released'] {
  const byReason: Report['details']['released'] = {};
  for (const order of orders ?? []) {
    if (order.state !== 'RELEASED') continue;
    const entry = (byReason[order.reason ?? 'without a reason'] ??= { reservations: 0, units: 0 });
    entry.reservations++;
    entry.units += order.items.reduce((all, item) => all + item.quantity, 0);
  }
  return byReason;
}

/** The largest number within one second. */
function peak(momentsMs: readonly number[]): number {
  return Math.max(0, ...Object.values(count(momentsMs.map((ms) => String(Math.floor(ms / 1000))))));
}

function ownVersion(): string {
  return (JSON.parse(readFileSync(path.join(repositoryRoot(), 'package.json'), 'utf8')) as { version: string }).version;
}
