import { createHash, createHmac } from 'node:crypto';
import { accept, type Ask, type Outcome } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { codeLifeMs, newCode, refusalOf, triesMax, type UnusedCodes } from './code-rules.js';

/**
 * Stores login codes. The key of a code's hash is the login's id, which only the buyer's page keeps. So a copy of the table reveals no
 * code, and a stranger can neither replace a buyer's code nor use up its tries.
 */
@Injectable()
export class LoginCodeStore {
  constructor(private readonly database: Database) {}

  /** Makes a code, if the limits of the address allow it. Earlier codes of the login stay valid, because their mails may come late. */
  add(ask: Ask<'send-login-code'>): Promise<Outcome<{ code: string; expiresMs: number }>> {
    const { mail, loginId, client } = ask;
    return this.database.transaction(async (tx) => {
      await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 66100))', [mail]);
      const unused = await unusedCodes(tx, mail);
      const refusal = refusalOf(unused, ask);
      if (refusal) return refusal;
      const code = newCode(unused);
      const [row] = await tx.query<{ createdAt: Date }>(
        'INSERT INTO login_code (mail, client, login_hash, code_hash) VALUES ($1, $2, $3, $4) RETURNING created_at AS "createdAt"',
        [mail, client, loginHash(loginId), codeHash(loginId, code)],
      );
      return accept({ code, expiresMs: row!.createdAt.getTime() + codeLifeMs });
    });
  }

  /** Counts a try for each valid code of the login. The right code ends all of them. */
  async use({ mail, loginId, code }: Ask<'use-login-code'>): Promise<{ isRight: boolean; triesLeft: number }> {
    const values = [mail, loginHash(loginId), codeHash(loginId, code), triesMax, codeLifeMs];
    const rows = await this.database.query<{ isUsed: boolean; tries: number }>(useSql, values);
    return {
      isRight: rows.some(({ isUsed }) => isUsed),
      triesLeft: Math.max(0, ...rows.map(({ tries }) => triesMax - tries)),
    };
  }
}

const loginHash = (loginId: string): Buffer => createHash('sha256').update(loginId).digest();
const codeHash = (loginId: string, code: string): Buffer => createHmac('sha256', loginId).update(code).digest();

async function unusedCodes(tx: Transaction, mail: string): Promise<UnusedCodes> {
  const codes = await tx.query<UnusedCodes['young'][number]>(
    `SELECT client, extract(epoch FROM statement_timestamp() - created_at)::float8 * 1000 AS "ageMs" FROM login_code
     WHERE mail = $1 AND created_at > statement_timestamp() - interval '24 hours' AND NOT is_used ORDER BY created_at`,
    [mail],
  );
  return { inDay: codes.length, young: codes.filter(({ ageMs }) => ageMs < codeLifeMs) };
}

/** A try that has waited for the lock sees what the try before it has done. */
const useSql = `
WITH valid AS (
  SELECT id, code_hash = $3 AS is_right FROM login_code
  WHERE mail = $1 AND login_hash = $2 AND NOT is_used AND tries < $4
    AND created_at > statement_timestamp() - $5 * interval '1 millisecond'
  ORDER BY id FOR UPDATE)
UPDATE login_code SET tries = tries + 1, is_used = (SELECT bool_or(is_right) FROM valid)
WHERE id IN (SELECT id FROM valid)
RETURNING is_used AS "isUsed", tries`;
