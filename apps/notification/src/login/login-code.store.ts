import { createHash, createHmac, randomBytes, randomInt } from 'node:crypto';
import { personKey, type RequestOf } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { codeLifeMs, linkLifeMs, MailboxLimits, triesMax, type SentMail } from './code-rules.js';

/** What a request gets. `link-only` and `no-mail`: no code before `waitMs`. */
export type Added =
  | { result: 'code'; codeLength: number; sortAtMs: number }
  | { result: 'link-only' | 'no-mail'; waitMs: number }
  | { result: 'needs-puzzle' };

/** What a waiting row knows about its email. */
export interface LoginDraft extends Pick<
  RequestOf<'send-login-code'>,
  'area' | 'language' | 'saleId' | 'items' | 'pageUrl' | 'returnPage'
> {
  /** Null if the email has only a link. */
  codeLength: number | null;
  /** The start of the link's secret, which the gateway has signed. Absent if the email has no link. */
  linkPrefix: string | undefined;
}

/** What the requester may know about a login's latest email. */
export interface EmailProgress {
  state: 'waiting' | 'sent' | 'failed';
  sortAtMs: number;
}

/**
 * Stores a row for each login mail, with hashes of its code and its link. A code works only with the login's id, which only the
 * browser keeps. So a copy of the table logs nobody in, and a stranger can neither replace a buyer's code nor use up its tries.
 */
@Injectable()
export class LoginCodeStore {
  constructor(private readonly database: Database) {}

  /** Adds the mail that the limits of the mailbox allow. Earlier codes and links stay valid, because their mails may come late. */
  add(request: RequestOf<'send-login-code'>): Promise<Added> {
    return this.database.transaction(async (tx) => {
      const person = personKey(request.mail);
      await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 66100))', [person]);
      const sent = await tx.query<SentMail>(sentSql, [person, request.mail, request.area === 'staff']);
      const queued = sent.length > 0 && (await findQueued(tx, request));
      if (queued) return queued;
      const limits = new MailboxLimits(request, sent);
      const { waitMs } = limits;
      if (waitMs > 0) {
        const sendsLink = request.linkPrefix !== undefined && limits.needsLink(await isKnown(tx, request));
        if (sendsLink) await insert(tx, request, null);
        return { result: sendsLink ? 'link-only' : 'no-mail', waitMs };
      }
      if (limits.needsPuzzle) return { result: 'needs-puzzle' };
      const { codeLength } = limits;
      return { result: 'code', codeLength, sortAtMs: await insert(tx, request, codeLength) };
    });
  }

  /** Generates the secrets of a waiting row, replacing those of an earlier attempt. @returns null if the row is used or erased */
  async issue(
    id: string,
    loginHash: Buffer,
    { codeLength, linkPrefix }: LoginDraft,
  ): Promise<{ code: string | null; linkSecret: string | undefined } | null> {
    const code = codeLength === null ? null : String(randomInt(10 ** codeLength)).padStart(codeLength, '0');
    const linkSecret = linkPrefix && linkPrefix + newLinkSuffix();
    const rows = await this.database.query(
      'UPDATE login_code SET code_hash = $2, link_hash = $3, created_at = statement_timestamp() WHERE id = $1 AND NOT is_used RETURNING id',
      [id, code === null ? Buffer.of() : codeHash(loginHash, code), linkSecret ? hashOf(linkSecret) : null],
    );
    return rows.length > 0 ? { code, linkSecret } : null;
  }

  /** Null if the login is unknown. */
  async progressOf({ mail, loginId }: RequestOf<'get-login-code-status'>): Promise<EmailProgress | null> {
    const [progress] = await this.database.query<EmailProgress>(progressSql, [mail, hashOf(loginId)]);
    return progress ?? null;
  }

  /** Counts a try for each valid code of the login. The right code ends all of them, and their links. */
  async useCode({
    mail,
    area,
    loginId,
    code,
  }: RequestOf<'use-login-code'>): Promise<{ isRight: boolean; triesLeft: number }> {
    // Release 1.1 and earlier used the login's id itself as the key.
    const hashes = [codeHash(hashOf(loginId), code), codeHash(loginId, code)];
    const values = [mail, hashOf(loginId), hashes, triesMax, codeLifeMs, area === 'staff'];
    const rows = await this.database.query<{ isUsed: boolean; tries: number }>(useCodeSql, values);
    return {
      isRight: rows.some(({ isUsed }) => isUsed),
      triesLeft: Math.max(0, ...rows.map(({ tries }) => triesMax - tries)),
    };
  }

  /** Ends the link. @returns whether it was valid */
  async useLink({ mail, area, linkSecret, loginId }: RequestOf<'use-login-link'>): Promise<boolean> {
    const values = [mail, hashOf(linkSecret), linkLifeMs, area === 'staff', loginId ? hashOf(loginId) : null];
    return (await this.database.query(useLinkSql, values)).length > 0;
  }
}

const hashOf = (secret: string): Buffer => createHash('sha256').update(secret).digest();
const codeHash = (key: Buffer | string, code: string): Buffer => createHmac('sha256', key).update(code).digest();
/** 21 characters with 123 random bits. The last is a digit, because mail programs take a final `-` or `_` for punctuation. */
const newLinkSuffix = (): string => `${randomBytes(15).toString('base64url')}${randomInt(10)}`;
/** Stands in for the hash of a secret that is not generated yet. No try matches it. */
const notIssued = Buffer.of(0);

/** A buyer has a contact from the first login at the storefront on, or from the first order. */
async function isKnown(tx: Transaction, request: RequestOf<'send-login-code'>): Promise<boolean> {
  if (request.area === 'staff') return request.isKnown ?? false;
  return (
    (await tx.query(`SELECT FROM buyer_contact WHERE account_id = $1 AND merchant_id = ''`, [request.mail])).length > 0
  );
}

/** Asking again while the email is still queued keeps its position, and costs no second email. */
async function findQueued(tx: Transaction, request: RequestOf<'send-login-code'>): Promise<Added | undefined> {
  // For staff, this would reveal who skips the queue.
  if (request.area === 'staff') return undefined;
  const [queued] = await tx.query<Added>(queuedSql, [request.mail, hashOf(request.loginId), request.client]);
  return queued;
}

/** An email without a code has empty hashes, which never match. @returns the row's sort key */
async function insert(
  tx: Transaction,
  request: RequestOf<'send-login-code'>,
  codeLength: number | null,
): Promise<number> {
  const { mail, area, client, loginId, linkPrefix, language, saleId, items, pageUrl, returnPage } = request;
  const draft: LoginDraft = { area, language, saleId, items, pageUrl, returnPage, codeLength, linkPrefix };
  const hashes = codeLength === null ? [Buffer.of(), Buffer.of()] : [hashOf(loginId), notIssued];
  const isStaff = area === 'staff';
  const [row] = await tx.query<{ sortAtMs: number }>(insertSql, [
    mail,
    personKey(mail),
    isStaff,
    client,
    linkPrefix ? notIssued : null,
    ...hashes,
    JSON.stringify(draft),
    isStaff && request.isKnown === true,
  ]);
  return row!.sortAtMs;
}

const sortAtSql = `date_part('epoch', sort_at) * 1000 AS "sortAtMs"`;

/**
 * Listed staff go first, because they may have to log in during a rush. One client's emails are sorted at least a second apart, so
 * that a flood from it mostly delays its own.
 */
const insertSql = `
INSERT INTO login_code (mail, person, is_staff, client, link_hash, login_hash, code_hash, draft, state, sort_at)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8, 'waiting', CASE WHEN $9 THEN statement_timestamp() - interval '1 day'
  ELSE greatest(statement_timestamp(), (SELECT max(sort_at) FROM login_code WHERE client = $4) + interval '1 second') END)
RETURNING ${sortAtSql}`;

const latestOfLoginSql = `
(SELECT * FROM login_code WHERE login_hash = $2 AND mail = $1 AND NOT is_staff ORDER BY requested_at DESC LIMIT 1) AS latest`;

const queuedSql = `
SELECT 'code' AS result, draft -> 'codeLength' AS "codeLength", ${sortAtSql} FROM ${latestOfLoginSql}
WHERE state = 'waiting' AND attempts = 0 AND client = $3 AND tries = 0`;

/** An email that its mailbox has refused counts as sent, so that the response does not say which mailboxes exist. */
const progressSql = `
SELECT CASE WHEN is_used OR problem IN ('recipient-refused', 'mailbox-unavailable') THEN 'sent' ELSE state END AS state, ${sortAtSql}
FROM ${latestOfLoginSql}`;

/** Rows of earlier releases have no person. */
const sentSql = `
SELECT mail, client, extract(epoch FROM statement_timestamp() - created_at)::float8 * 1000 AS "ageMs",
  code_hash <> '' AS "hasCode", link_hash IS NOT NULL AS "hasLink", is_used AS "isUsed"
FROM login_code
WHERE (person = $1 OR mail = $2) AND is_staff = $3 AND created_at > statement_timestamp() - interval '24 hours'
ORDER BY created_at`;

/** A try that has waited for the lock sees what the try before it has done. */
const useCodeSql = `
WITH valid AS (
  SELECT id, code_hash = ANY ($3::bytea[]) AS is_right FROM login_code
  WHERE mail = $1 AND login_hash = $2 AND NOT is_used AND tries < $4 AND is_staff = $6
    AND (state = 'waiting' OR created_at > statement_timestamp() - $5 * interval '1 millisecond')
  ORDER BY id FOR UPDATE)
UPDATE login_code SET tries = tries + 1, is_used = (SELECT bool_or(is_right) FROM valid)
WHERE id IN (SELECT id FROM valid)
RETURNING is_used AS "isUsed", tries`;

/**
 * The link ignores wrong tries of the code, which may be a stranger's. In another browser it leaves the code valid and counted: the buyer
 * may still need it, and a guesser must not get fresh codes because something in the mailbox follows links.
 */
const useLinkSql = `
WITH used AS (
  UPDATE login_code SET link_hash = NULL, is_used = coalesce(login_hash = $5, false)
  WHERE mail = $1 AND link_hash = $2 AND NOT is_used AND is_staff = $4
    AND created_at > statement_timestamp() - $3 * interval '1 millisecond'
  RETURNING id)
SELECT id FROM used`;
