import { stateIs } from '@floodgate/platform';
import { awaitsEmailSql } from './unemailed-wins.js';

// `clock_stops` is the set of times for which an order has been given time back, so overlaps and repeated statements count once.
// None of these statements changes an order's version, because its state stays the same.

const outageMaxSql = "interval '24 hours'";
/** After their turn, buyers have at least this long to pay, unless the order's whole payment window was shorter. */
const afterTurnSql = "interval '1 minute'";
/** These two limits keep a script from holding units forever, for example by switching between providers. */
const waitMaxSql = "interval '1 hour'";
const paymentsMax = 3;
const checkoutMaxSql = "interval '15 minutes'";
/** If the cap leaves less than this, a charge would probably arrive too late, so the shop had better not start it. */
const checkoutMinSql = "interval '1 minute'";
export const creditBatchMax = 2_000;

const stopsSql = "coalesce(o.clock_stops, '{}')";
const outageTimeSql = "coalesce(o.outage_time, '0')";
const checkoutTimeSql = "coalesce(o.checkout_time, '0')";
/** The time added for other reasons doesn't count towards the cap on waits. */
const otherTimeSql = `(${outageTimeSql} + ${checkoutTimeSql})`;
const spanSql = (from: string, until: string): string =>
  `tstzmultirange(tstzrange(least(${from}, ${until}), ${until}))`;
/** How long the order's clock ran during a span. In seconds, because the length of an interval's days depends on the time zone. */
const runningSql = (span: string): string =>
  `(SELECT make_interval(secs => coalesce(sum(extract(epoch FROM upper(part) - lower(part))), 0)::float8)
    FROM unnest(${span} - ${stopsSql}) AS part)`;

// An outage is $1 (its cause), $2 (its start) and $3 (its end so far).
const outageStartSql = 'greatest($2::timestamptz, o.created_at)';
const outageSpanSql = spanSql(outageStartSql, '$3::timestamptz');

/** Orders that are paid at pickup need no provider, and their deadline is the counter's, whenever the email arrives. */
const isOwedSql = `o.pay_by > ${outageStartSql} AND ${outageTimeSql} < ${outageMaxSql} AND NOT ${stopsSql} @> ${outageSpanSql}
  AND ($1::text <> 'email' OR ${awaitsEmailSql})
  AND ($1 = 'platform' OR o.sale_id NOT IN (SELECT sale_id FROM sale WHERE collect_by_ms IS NOT NULL))`;

const creditSql = (lockedOrders: string): string => `
WITH owed AS MATERIALIZED (
  SELECT o.sale_id, o.rid, least(${runningSql(outageSpanSql)}, ${outageMaxSql} - ${outageTimeSql}) AS gain FROM (${lockedOrders}) AS o)
UPDATE orders o SET pay_by = o.pay_by + gain, outage_time = ${outageTimeSql} + gain, clock_stops = ${stopsSql} + ${outageSpanSql}
FROM owed WHERE o.sale_id = owed.sale_id AND o.rid = owed.rid RETURNING 1`;

/**
 * Credits a batch of orders. Until the outage is over ($4), an order is only rewritten once it is owed a minute, or as much time as it
 * has left, so that an overloaded database isn't asked to rewrite every order twice per second.
 */
export const creditAllSql = creditSql(`
  SELECT o.* FROM orders o WHERE o.state = 'PENDING' AND ${isOwedSql}
    AND ($4::boolean OR NOT ${stopsSql} @> ${spanSql(outageStartSql, "$3 - least(o.pay_by - $3, interval '1 minute')")})
  ORDER BY o.sale_id || '', o.rid LIMIT ${creditBatchMax} FOR UPDATE`);

export const creditSomeSql = creditSql(`
  SELECT o.* FROM unnest($4::text[], $5::text[]) AS w (sale_id, rid) JOIN LATERAL (
    SELECT * FROM orders o WHERE sale_id = w.sale_id AND rid = w.rid AND ${stateIs('state', 'PENDING')} AND ${isOwedSql} FOR UPDATE
  ) AS o ON true`);

/** A wait that the cap cuts short isn't recorded as a stop, so that an outage during it still counts. */
export const waitSql = `
WITH waiting AS MATERIALIZED (
  SELECT o.sale_id, o.rid, first.pay_by AS first_pay_by, turn_at, span, first.pay_by + ${otherTimeSql} + ${waitMaxSql} AS cap,
    greatest(o.pay_by + ${runningSql('span')}, turn_at + least(${afterTurnSql}, first.pay_by - o.created_at)) AS wanted
  FROM clock_ms() AS now CROSS JOIN unnest($1::text[], $2::text[], $3::float8[]) AS w (sale_id, rid, ms)
  JOIN LATERAL (SELECT * FROM orders WHERE sale_id = w.sale_id AND rid = w.rid FOR UPDATE) AS o ON true,
  LATERAL (SELECT coalesce(o.first_pay_by, o.pay_by - ${otherTimeSql}) AS pay_by) AS first,
  LATERAL (SELECT now + w.ms * interval '1 millisecond' AS turn_at) AS turn,
  LATERAL (SELECT ${spanSql('greatest(now, o.waits_until)', 'turn_at')} AS span) AS wait
  WHERE ${stateIs('o.state', 'PENDING')} AND o.pay_by > now
    AND (SELECT count(*) FROM payment WHERE sale_id = w.sale_id AND rid = w.rid) <= ${paymentsMax})
UPDATE orders o SET first_pay_by = w.first_pay_by, waits_until = greatest(o.waits_until, w.turn_at),
  pay_by = greatest(o.pay_by, least(w.cap, w.wanted)),
  clock_stops = CASE WHEN w.wanted <= w.cap THEN ${stopsSql} + w.span ELSE o.clock_stops END
FROM waiting w WHERE o.sale_id = w.sale_id AND o.rid = w.rid`;

/** Holds a locked order for $3 seconds from now. Only the part beyond its deadline counts towards the cap. */
export const checkoutSql = `
WITH hold AS (
  SELECT o.sale_id, o.rid, until, greatest(o.pay_by, until) AS pay_by
  FROM orders o, clock_ms() AS now, make_interval(secs => $3) AS wanted,
    LATERAL (SELECT least(now + wanted, o.pay_by + ${checkoutMaxSql} - ${checkoutTimeSql}) AS until) AS capped
  WHERE o.sale_id = $1 AND o.rid = $2 AND now < o.pay_by AND until >= now + least(wanted, ${checkoutMinSql}))
UPDATE orders o SET pay_by = hold.pay_by, checkout_time = ${checkoutTimeSql} + (hold.pay_by - o.pay_by),
  checkout_until = greatest(o.checkout_until, hold.until)
FROM hold WHERE o.sale_id = hold.sale_id AND o.rid = hold.rid RETURNING o.pay_by AS "payBy"`;

/**
 * Moves a locked order's deadline to $3, unless it has passed. The cap on waits moves along. A payment page follows its order's deadline
 * once `clock_stops` is set. A reminder that is still owed waits for at least half of the new time, so it never follows the news at once.
 */
export const extendSql = `
WITH extended AS (
  UPDATE orders o SET pay_by = $3, first_pay_by = o.first_pay_by + ($3 - o.pay_by), clock_stops = ${stopsSql}
  WHERE o.sale_id = $1 AND o.rid = $2 AND o.pay_by > clock_ms() RETURNING 1
), postponed AS (
  UPDATE payment_reminder SET check_at = clock_ms() + ($3 - clock_ms()) / 2 WHERE sale_id = $1 AND rid = $2 AND EXISTS (TABLE extended)
) SELECT FROM extended`;
