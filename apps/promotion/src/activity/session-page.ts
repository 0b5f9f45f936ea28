import { accept, leftoverSourcesMax, refuseField, type Outcome } from '@floodgate/contracts';
import { In } from 'typeorm';
import type { Sale } from '../sale/sale.js';
import { findSales, sessionsAround, type SaleRepository } from '../sale/sale-rows.js';
import { isUnclosed, sizeMax } from '../sale/sessions/session-limits.js';

/** The part of an activity that one request reads, however many sessions it has had. */
export interface SessionPage {
  /** The sessions to show: the unclosed ones and the latest past ones, or a later page of past ones. */
  shownIds: string[];
  /** Those, and all that their rules depend on. Empty if there is no such activity. */
  sessions: Sale[];
  nextCursor?: string | undefined;
}

export interface PageQuery {
  /** How many past sessions to show. */
  limit?: number | undefined;
  before?: Position | undefined;
  /** Further sessions to read. */
  saleIds?: readonly string[];
}

/** A past session's closing time in microseconds, and its ID. */
type Position = readonly [closesAtUs: string, id: string];

export async function readSessionPage(
  rows: SaleRepository,
  activityId: string,
  nowMs: number,
  { limit = 20, before, saleIds = [] }: PageQuery = {},
): Promise<SessionPage> {
  const [closesAtUs, id] = before ?? [String(Math.floor(nowMs) * 1_000 + 1), ''];
  const found = await rows.query<PastSession[]>(pastSessionsSql, [activityId, closesAtUs, id, limit + 1]);
  let size = 0;
  const past = found.slice(0, limit).filter((one, at) => (size += one.size) <= sizeMax || at === 0);
  const pastIds = past.map((one) => one.id);
  const sessions = await sessionsAround(rows, activityId, [...pastIds, ...saleIds], nowMs);
  const unclosed = before ? [] : sessions.filter((sale) => isUnclosed(sale, nowMs));
  return {
    shownIds: [...pastIds, ...unclosed.map((sale) => sale.id)],
    sessions,
    nextCursor: past.length < found.length ? cursorOf(past.at(-1)!) : undefined,
  };
}

/** For a change, whose response shows only the unclosed sessions. The latest past ones are still read, because they pass on leftovers. */
export async function readUnclosed(
  rows: SaleRepository,
  activityId: string,
  nowMs: number,
  saleIds: readonly string[] = [],
): Promise<SessionPage> {
  const { sessions } = await readSessionPage(rows, activityId, nowMs, { saleIds });
  return { sessions, shownIds: sessions.filter((sale) => isUnclosed(sale, nowMs)).map(({ id }) => id) };
}

/** Adds the older sessions whose leftovers can still reach an unclosed one, so that its approver sees all that it may sell. */
export async function withSources(rows: SaleRepository, page: SessionPage, nowMs: number): Promise<SessionPage> {
  const takers = page.sessions.filter((sale) => page.shownIds.includes(sale.id) && isUnclosed(sale, nowMs));
  const takerIds = new Set(takers.map(({ id }) => id));
  const nearestIds = takers.flatMap(({ leftoversFrom: id }) => (id && !takerIds.has(id) ? [id] : []));
  if (nearestIds.length === 0) return page;
  const found = await rows.query<{ id: string }[]>(sourcesSql, [nearestIds, leftoverSourcesMax]);
  const readIds = new Set(page.sessions.map(({ id }) => id));
  const olderIds = found.map(({ id }) => id).filter((id) => !readIds.has(id));
  if (olderIds.length === 0) return page;
  return { ...page, sessions: [...page.sessions, ...(await findSales(rows, { where: { id: In(olderIds) } }))] };
}

/** `armed` counts the armed sessions that are nearer than this one. `OFFSET 0` keeps each step on its index. */
const sourcesSql = `
WITH RECURSIVE chain (id, armed) AS (
  SELECT unnest($1::text[]), 0
  UNION SELECT source.id, source.armed FROM chain CROSS JOIN LATERAL (
    SELECT more_terms ->> 'leftoversFrom' AS id, chain.armed + (arm_asks > 0)::int AS armed
    FROM sale WHERE sale.id = chain.id OFFSET 0) AS source
    WHERE source.id IS NOT NULL AND source.armed < $2)
SELECT id FROM chain`;

/** The page after these sessions were added or changed. */
export function withSessions(page: SessionPage, written: readonly Sale[]): SessionPage {
  const ids = new Set(written.map(({ id }) => id));
  return {
    ...page,
    shownIds: [...new Set([...page.shownIds, ...ids])],
    sessions: [...page.sessions.filter(({ id }) => !ids.has(id)), ...written],
  };
}

const cursorOf = ({ closesAtUs, id }: PastSession): string => Buffer.from(`${closesAtUs}:${id}`).toString('base64url');

/** Refuses with `INVALID_REQUEST`. */
export function readCursor(cursor: string | undefined): Outcome<Position | undefined> {
  if (cursor === undefined) return accept(undefined);
  const match = /^(-?\d{1,17}):([\w.~-]{1,64})$/.exec(Buffer.from(cursor, 'base64url').toString('latin1'));
  return match ? accept([match[1]!, match[2]!]) : refuseField('/query/cursor', 'cursor-of-other-list');
}

interface PastSession {
  id: string;
  closesAtUs: string;
  size: number;
}

const pastSessionsSql = `
SELECT id, (extract(epoch FROM closes_at) * 1000000)::bigint::text AS "closesAtUs",
  jsonb_array_length(items) + coalesce(jsonb_array_length(audience -> 'accounts'), 0) AS size
FROM sale WHERE activity_id = $1 AND (closes_at, id) < (timestamptz 'epoch' + $2::float8 * interval '1 microsecond', $3)
ORDER BY closes_at DESC, id DESC LIMIT $4`;
