// Finds the reminders that are owed by comparing them with their sales, so a change of a sale changes no reminder.
import { modeSql, reminderLeavesByMs } from '@floodgate/contracts';
import { addressSql } from '../channels/contact-sql.js';
import { claimSetSql, noProblemSql } from '../delivery/mail-rows.js';
import type { ReminderChannel } from './reminder.store.js';
import { leadMaxMs, leadMs, mailsPerPlan } from './schedule.js';

const after = (ms: number): string => `statement_timestamp() + interval '${ms} milliseconds'`;
const msOf = (time: string): string => `(extract(epoch FROM ${time}) * 1000)::bigint`;

// Conditions for a reminder `r` and its sale `s`. Those for `r` repeat the conditions of the two partial indexes.
const isFree = 'NOT r.is_stopped AND r.claimed_until <= statement_timestamp()';
const isWaiting = (channel: ReminderChannel): string =>
  `r.channel = '${channel}' AND r.state = 'waiting' AND ${isFree}`;
const wasNotified = (channel: ReminderChannel): string =>
  `r.channel = '${channel}' AND r.told_opens_at IS NOT NULL AND r.state IN ('waiting', 'sent') AND ${isFree}`;
const isCurrent = 's.closes_at > statement_timestamp()';
const isPlanned = "s.state IN ('APPROVED', 'ARMED')";
const isInTime = `${isPlanned} AND s.opens_at > ${after(reminderLeavesByMs)}`;
const ofSale = (value: string, condition: string): string =>
  `(SELECT ${value} FROM digest_sale s WHERE s.sale_id = $1 AND ${isCurrent} AND ${condition})`;

/**
 * Why a reminder is no longer true: a condition for the sale, and how the time in the reminder compares with another. Each is
 * one range of an index.
 */
const corrections = [
  { sale: `${isPlanned} AND s.opens_at > statement_timestamp()`, told: '<', than: 's.opens_at' },
  { sale: isPlanned, told: '>', than: 'greatest(s.opens_at, statement_timestamp())' },
  {
    sale: "s.state = 'WITHDRAWN'",
    told: '>',
    than: "CASE WHEN s.opens_at > statement_timestamp() THEN '-infinity' ELSE statement_timestamp() END",
  },
];

const needsCorrection = (channel: ReminderChannel): string =>
  corrections
    .map(
      ({ sale, told, than }) =>
        `${sale} AND (SELECT true FROM reminder r WHERE r.sale_id = s.sale_id AND ${wasNotified(channel)} AND r.told_opens_at ${told} ${than} ORDER BY r.told_opens_at LIMIT 1)`,
    )
    .join(' OR ');

const waitingSql = (channel: ReminderChannel): string =>
  `FROM reminder r WHERE r.sale_id = s.sale_id AND ${isWaiting(channel)}`;

/** What each sale owes in a channel, as a `ReminderList`. Only emails leave early, so only they need a list's whole length. */
export const listsSql = (channel: ReminderChannel): string => `
SELECT s.sale_id AS "saleId", ${msOf('s.opens_at - statement_timestamp()')} AS "opensInMs",
  (${needsCorrection(channel)}) IS TRUE AS "needsCorrection",
  CASE WHEN (${isInTime}) IS NOT TRUE THEN 0
    WHEN s.opens_at <= ${after(leadMs)}
      THEN (SELECT count(*)::int FROM (SELECT ${waitingSql(channel)} ORDER BY r.claimed_until LIMIT ${mailsPerPlan}) AS due)
    ${channel === 'email' ? `WHEN s.opens_at < ${after(leadMaxMs)} THEN (SELECT count(*)::int ${waitingSql(channel)})` : ''}
    ELSE 0 END AS waiting
FROM digest_sale s WHERE ${isCurrent}`;

/** The sale is read in subqueries, so that Postgres reads the index in its order and stops at the limit, `$2`. */
const claimSql = (condition: string, order: string): string => `
WITH claimed AS (
  UPDATE reminder SET ${claimSetSql}
  WHERE sale_id = $1 AND account_id = ANY (ARRAY(
    SELECT account_id FROM reminder r WHERE r.sale_id = $1 AND ${condition}
    ORDER BY ${order} LIMIT $2 FOR UPDATE SKIP LOCKED))
  RETURNING *)
SELECT r.sale_id AS "saleId", r.account_id AS "accountId", token, attempts, ${addressSql('r.sale_id', 'r.account_id')} AS mail, title, version,
  ${modeSql('entries_close_at')} AS mode, ${msOf('entries_close_at')} AS "entriesCloseAtMs",
  s.state = 'WITHDRAWN' AS "isCalledOff", ${msOf('opens_at')} AS "opensAtMs", ${msOf('opens_at - statement_timestamp()')} AS "opensInMs",
  ${msOf('r.told_opens_at')} AS "toldOpensAtMs"
FROM claimed r JOIN digest_sale s USING (sale_id)`;

/** Claims the reminders of the sale `$1` that have waited the longest. */
export const claimRemindersSql = (channel: ReminderChannel): string =>
  claimSql(`${isWaiting(channel)} AND ${ofSale('true', isInTime)}`, 'r.claimed_until');

/** The same for buyers whose last reminder is no longer true, with one statement per reason. */
export const claimCorrectionSqls = (channel: ReminderChannel): string[] =>
  corrections.map(({ sale, told, than }) =>
    claimSql(`${wasNotified(channel)} AND r.told_opens_at ${told} ${ofSale(than, sale)}`, 'r.told_opens_at'),
  );

/** Ends the claims of the accounts `$2` with the state `$3`. They now know of the opening at `$4`. */
export const markNotifiedSql = `
UPDATE reminder SET state = $3, told_opens_at = to_timestamp($4::bigint / 1000.0), attempts = 0,
  claimed_until = clock_timestamp(), ${noProblemSql}
WHERE sale_id = $1 AND account_id = ANY ($2::text[])`;
