import { because, hasRight, saleStateAt, type Actor, type PreflightView, type SaleWarning } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { armLeadMs } from '../arming/arm-time.js';
import { alertsRow } from './alerts-row.js';
import { failedRow, passedRow, warningOf } from './check-rows.js';
import { crowdRows } from './crowd-rows.js';
import { doctorRow } from './doctor-row.js';
import { mailRows } from './mail-rows.js';
import { checks, type Check } from './preflight-checks.js';
import type { Facts, SaleFacts } from './preflight-facts.js';
import type { Sale } from '../sale.js';

/** The results of these checks, in their order. */
function rowsOf(some: readonly Check[], sale: Sale, facts: Facts, nowMs: number): PreflightView['rows'] {
  return some.map(({ check, error, fine, warning }) => {
    const found = error(sale, facts, nowMs);
    if (found !== null) return failedRow(check, found);
    return passedRow(check, fine(sale, facts, nowMs), warning?.(sale, facts, nowMs));
  });
}

/**
 * The results of the whole checklist for a sale. The last row, `arming`, is not a check: it shows the result of the last attempt to arm the
 * sale.
 * @param visitors the expected crowd, which adds the rows with its waiting times
 */
export function preflight(sale: Sale, facts: Facts, nowMs: number, visitors?: number): PreflightView {
  const rows = [
    ...rowsOf(checks, sale, facts, nowMs),
    ...(facts.missingExclusions ? [passedRow('exclusions', null, facts.missingExclusions)] : []),
    alertsRow(facts.alerts),
    ...(facts.doctor === undefined ? [] : [doctorRow(facts.doctor)]),
    ...mailRows(sale, facts.mail),
    ...(visitors === undefined ? [] : crowdRows(sale, facts, visitors)),
    sale.armError === null
      ? passedRow('arming', armingNote(sale, nowMs))
      : failedRow('arming', because('arming-failed', { problem: sale.armError })),
  ];
  return { ok: rows.every((row) => row.ok), rows };
}

/** Adds warnings to the rows of their checks, unless those have failed. */
export function withWarnings({ ok, rows }: PreflightView, found: readonly SaleWarning[]): PreflightView {
  const warned = rows.map((row) => {
    const warning = row.ok && found.find(({ check }) => check === row.check);
    return warning ? { ...row, ...warning, check: row.check, detail: row.detail, warning: warning.detail } : row;
  });
  return { ok, rows: warned };
}

/** Only operators can run the doctor, so only they get its row. */
export const visibleChecks = (actor: Actor, view: PreflightView): PreflightView =>
  hasRight(actor, 'operate') ? view : { ...view, rows: view.rows.filter(({ check }) => check !== 'installation') };

/** Stands for the data that only the platform's checks need. It is not collected for warnings. */
const unrequested = {
  redis: null,
  brokerErrors: null,
  lanes: null,
  alerts: null,
  mail: null,
  clocks: { redis: null, postgres: null },
};

/**
 * Warnings for a merchant who submits a sale: errors of the sale that would prevent its arming, and probable mistakes. Errors of the
 * platform are left out, because operators repair them.
 */
export function warnings(sale: Sale, ofSale: SaleFacts, nowMs: number): SaleWarning[] {
  const facts = { ...unrequested, ...ofSale };
  return checks
    .filter(({ when, about }) => when === 'before' && about !== 'platform')
    .flatMap(({ check, error, warning }) => {
      const cause = error(sale, facts, nowMs) ?? warning?.(sale, facts, nowMs);
      return cause ? [warningOf(check, cause)] : [];
    })
    .concat(ofSale.missingExclusions ? [warningOf('exclusions', ofSale.missingExclusions)] : []);
}

/** The failed checks of one step as text for `armError`; null if the sale may be armed. */
export function armError(sale: Sale, facts: Facts, nowMs: number, step: Check['when']): string | null {
  const due = checks.filter(({ when }) => when === step);
  const failed = rowsOf(due, sale, facts, nowMs).filter((row) => !row.ok);
  return failed.length === 0
    ? null
    : `Preflight: ${failed.map(({ check, detail }) => `${check}: ${detail}`).join(' ')}`;
}

function armingNote(sale: Sale, nowMs: number): string {
  const state = saleStateAt(sale, nowMs);
  if (state === 'ARMED' || state === 'OPEN' || state === 'PAUSED') return 'Armed.';
  const armsAtMs = sale.opensAtMs - armLeadMs;
  return armsAtMs > nowMs
    ? `Will be armed at ${isoTime(armsAtMs)}, once approved.`
    : 'Will be armed as soon as it is approved.';
}
