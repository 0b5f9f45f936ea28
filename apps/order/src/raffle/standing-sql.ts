import type { RaffleEntryView } from '@floodgate/contracts';
import { isExcludedSql } from '../purchase/gate/excluded-sql.js';
import { isOverSql } from './raffle-row.js';

/** How an entry stands, besides its state. What does not apply is absent. */
export type Standing = Pick<
  RaffleEntryView,
  'place' | 'itemEntries' | 'blocked' | 'excluded' | 'calledOff' | 'passesOn'
>;

/** The entries that are drawn and can still get a unit. */
export const waitsSql = (entry: string): string =>
  `${entry}.number IS NOT NULL AND ${entry}.rid IS NULL AND ${entry}.out_reason IS NULL`;

export const isBlockedSql = (entry: string): string => `(${entry}.blocked_until > statement_timestamp()) IS TRUE`;

const entriesOf = (item: string): string =>
  `raffle_entry x WHERE x.sale_id = ${item}.sale_id AND x.item_id = ${item}.item_id`;

/** Whether an entry waits for the item of the row `item`. */
export const isWantedSql = (item: string): string =>
  `(SELECT true FROM ${entriesOf(item)} AND ${waitsSql('x')} ORDER BY x.number LIMIT 1) IS TRUE`;

const allNumbers = 2 ** 31 - 1;

/** The units of the item `i` that were free when its sale `s` ended. */
const leftOverSql = `SELECT CASE WHEN l.allotment > l.held + l.sold + l.burned THEN l.allotment - l.held - l.sold - l.burned
    - (SELECT count(*) FROM ${entriesOf('i')} AND x.rid IS NOT NULL AND (
        SELECT o.state = 'CLOSED' AND o.updated_at >= to_timestamp(least(s.ended_at_ms, s.closes_at_ms) / 1000.0)
        FROM orders o WHERE o.sale_id = x.sale_id AND o.rid = x.rid)) ELSE 0 END AS units
  FROM lane_item l WHERE l.sale_id = i.sale_id AND l.item_id = i.item_id OFFSET 0`;

/**
 * The highest number for which a raffle that is over was called off, for its item `i` and its sale `s`. These entries have not lost:
 * units were left for them, or the item has not gone to anybody.
 */
export const calledOffUntilSql = `(SELECT CASE WHEN rest.units <= 0 THEN 0
    WHEN NOT EXISTS (SELECT FROM ${entriesOf('i')} AND x.rid IS NOT NULL) THEN ${allNumbers}
    ELSE coalesce((SELECT x.number FROM ${entriesOf('i')} AND ${waitsSql('x')}
        ORDER BY x.number OFFSET greatest(rest.units - 1, 0) LIMIT 1), ${allNumbers}) END
  FROM (${leftOverSql}) AS rest)`;

const isCalledOffSql = `e.number IS NULL OR s.state = 'WITHDRAWN'
  OR e.number <= CASE r.telling WHEN 'over' THEN i.called_off_until ELSE ${calledOffUntilSql} END`;

const passesOnSql = `(SELECT o.state = 'PENDING' AND o.pay_by < to_timestamp(s.closes_at_ms / 1000.0) FROM orders o
    WHERE o.sale_id = e.sale_id AND o.rid = e.rid)
  AND ${isWantedSql('e')}`;

/** The {@link Standing} of the entry `e`, as JSON. */
export const standingSql = `(SELECT json_strip_nulls(json_build_object(
    'place', e.place, 'itemEntries', CASE WHEN e.place IS NOT NULL THEN i.entries END,
    'blocked', CASE WHEN e.rid IS NULL AND e.out_reason IS NULL AND NOT ${isOverSql} THEN nullif(${isBlockedSql('e')}, false) END,
    'excluded', CASE WHEN e.rid IS NULL AND e.out_reason IS NULL AND NOT ${isOverSql}
      THEN nullif(${isExcludedSql('e', 'e.sale_id')}, false) END,
    'calledOff', CASE WHEN e.rid IS NULL AND e.out_reason IS NULL AND ${isOverSql} THEN nullif(${isCalledOffSql}, false) END,
    'passesOn', CASE WHEN e.rid IS NOT NULL AND NOT ${isOverSql} THEN nullif(${passesOnSql}, false) END))
  FROM raffle r JOIN sale s USING (sale_id) LEFT JOIN raffle_item i ON i.sale_id = r.sale_id AND i.item_id = e.item_id
  WHERE r.sale_id = e.sale_id)`;
