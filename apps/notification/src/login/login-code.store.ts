import { createHash, createHmac } from 'node:crypto';
import { personKey, type RequestOf } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { codeLifeMs, linkLifeMs, MailboxLimits, triesMax, type SentMail } from './code-rules.js';

/** What a request gets. `link-only` and `no-mail`: no code before `waitMs`. */
export type Added =
  | { result: 'code'; code: string; expiresMs: number }
  | { result: 'link-only' | 'no-mail'; waitMs: number }
  | { result: 'needs-puzzle' };

/**
 * Stores a row for each login mail, with hashes of its code and its link. The key of a code's hash is the login's id, which only the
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
      const limits = new MailboxLimits(request, sent);
      const { waitMs } = limits;
      if (waitMs > 0) {
        const sendsLink = request.linkSecret !== undefined && limits.needsLink(await isKnown(tx, request));
        if (sendsLink) await insert(tx, request, null);
        return { result: sendsLink ? 'link-only' : 'no-mail', waitMs };
      }
      if (limits.needsPuzzle) return { result: 'needs-puzzle' };
      const code = limits.newCode();
      return { result: 'code', code, expiresMs: (await insert(tx, request, code)) + codeLifeMs };
    });
  }

  /** Counts a try for each valid code of the login. The right code ends all of them, and their links. */
  async useCode({
    mail,
    area,
    loginId,
    code,
  }: RequestOf<'use-login-code'>): Promise<{ isRight: boolean; triesLeft: number }> {
    const values = [mail, hashOf(loginId), codeHash(loginId, code), triesMax, codeLifeMs, area === 'staff'];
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
const codeHash = (loginId: string, code: string): Buffer => createHmac('sha256', loginId).update(code).digest();

/** A buyer has a contact from the first login at the storefront on, or from the first order. */
async function isKnown(tx: Transaction, request: RequestOf<'send-login-code'>): Promise<boolean> {
  if (request.area === 'staff') return request.isKnown ?? false;
  return (await tx.query('SELECT FROM buyer_contact WHERE account_id = $1', [request.mail])).length > 0;
}

/** A mail without a code has empty hashes, which no try matches. @returns the row's time */
async function insert(tx: Transaction, request: RequestOf<'send-login-code'>, code: string | null): Promise<number> {
  const { mail, area, client, loginId, linkSecret } = request;
  const hashes = code === null ? [Buffer.of(), Buffer.of()] : [hashOf(loginId), codeHash(loginId, code)];
  const [row] = await tx.query<{ createdAt: Date }>(
    `INSERT INTO login_code (mail, person, is_staff, client, link_hash, login_hash, code_hash)
     VALUES ($1, $2, $3, $4, $5, $6, $7) RETURNING created_at AS "createdAt"`,
    [mail, personKey(mail), area === 'staff', client, linkSecret ? hashOf(linkSecret) : null, ...hashes],
  );
  return row!.createdAt.getTime();
}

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
  SELECT id, code_hash = $3 AS is_right FROM login_code
  WHERE mail = $1 AND login_hash = $2 AND NOT is_used AND tries < $4 AND is_staff = $6
    AND created_at > statement_timestamp() - $5 * interval '1 millisecond'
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
