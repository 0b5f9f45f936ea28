import { hash } from 'node:crypto';
import { because, merchantOf, refuse, type Actor, type Cause, type Refusal } from '@floodgate/contracts';
import { Database, Outbox } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { actOf } from './mail-act.js';

/** In any 24 hours. A test has a merchant's own texts, and nothing proves that its address is the merchant's. */
export const testLimits = { mails: 50, addresses: 5 };

interface Used {
  mails: number;
  addresses: number;
  isKnown: boolean;
  /** Until the oldest mail counts no longer. */
  mailFreeInMs: number;
  addressFreeInMs: number;
}

/** Limits and records the test mails of a merchant's whole team, or of one operator. */
@Injectable()
export class TestMailStore {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  /** Counts an attempt before it is made, so failed ones count too. @returns null if it may be made */
  admit(actor: Actor, to: string, kind: string): Promise<Refusal | null> {
    const sender = merchantOf(actor);
    const addressHash = hash('sha256', `${sender} ${to.toLowerCase()}`, 'base64url');
    return this.database.transaction(async (tx) => {
      await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [`test_mail ${sender}`]);
      const [used] = await tx.query<Used>(usedSql, [sender, addressHash]);
      const refusal = refusalOf(used!);
      if (refusal) return refusal;
      await tx.query('INSERT INTO test_mail (sender, address_hash) VALUES ($1, $2)', [sender, addressHash]);
      const act = { action: 'send-test-mail', subject: sender, after: { kind, domain: to.split('@').at(-1) } };
      await this.outbox.add(tx, 'admin.acted', [actOf(actor, act)]);
      return null;
    });
  }
}

function refusalOf({ mails, addresses, isKnown, mailFreeInMs, addressFreeInMs }: Used): Refusal | null {
  const limited = (cause: Cause, retryAfterMs: number): Refusal =>
    refuse('RATE_LIMITED', cause, { scope: 'account', retryAfterMs });
  if (mails >= testLimits.mails)
    return limited(because('too-many-test-mails', { max: testLimits.mails }), mailFreeInMs);
  if (isKnown || addresses < testLimits.addresses) return null;
  return limited(because('too-many-test-addresses', { max: testLimits.addresses }), addressFreeInMs);
}

const msUntilFree = (time: string): string =>
  `ceil(extract(epoch FROM min(${time}) + interval '24 hours' - statement_timestamp()) * 1000)::int`;

const usedSql = `
SELECT coalesce(sum(mails), 0)::int AS mails, count(*)::int AS addresses, bool_or(address_hash = $2) IS TRUE AS "isKnown",
  ${msUntilFree('first_at')} AS "mailFreeInMs", ${msUntilFree('last_at')} AS "addressFreeInMs"
FROM (
  SELECT address_hash, count(*) AS mails, min(created_at) AS first_at, max(created_at) AS last_at FROM test_mail
  WHERE sender = $1 AND created_at > statement_timestamp() - interval '24 hours' GROUP BY address_hash) AS by_address`;
