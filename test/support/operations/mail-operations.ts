import type pg from 'pg';
import { expectStatus, type Api } from '../api.js';
import type { AdminOperation } from './draft-operations.js';
import { ordered } from './order-operations.js';

/** The operations that send mails. */
export const mailOperations: Record<string, AdminOperation> = {
  sendMailAgain: {
    role: 'operator',
    act: async ({ api, sql }) => {
      const id = await mailed(api, sql);
      expectStatus(202, await api.admin('operator', 'POST', `/orders/${id}/mails/send-again`, { mailId: 'paid' }));
      return id;
    },
    entry: { action: 'send-mail-again', before: null, after: { kind: 'paid' } },
  },
  sendTestMail: {
    role: 'merchant',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('merchant', 'POST', '/test-mails', { kind: 'paid', to: 'me@shop.example' }));
      return 'm-test';
    },
    entry: { action: 'send-test-mail', before: null, after: { kind: 'paid', domain: 'shop.example' } },
  },
};

/** Creates an order with a sent mail `paid`. */
export async function mailed(api: Api, sql: pg.Client): Promise<string> {
  const { buyer, id } = await ordered(api);
  await storeSentMail(sql, id, buyer.accountId);
  return id;
}

/** Stores a sent mail `paid`. A shared platform has no mail server, so it stores none itself. */
export async function storeSentMail(sql: pg.Client, orderId: string, accountId: string): Promise<void> {
  const letter = { subject: 'Thank you', heading: 'Thank you', sentences: [], goods: [], details: [], button: null };
  await sql.query(
    `INSERT INTO notification.buyer_message (rid, kind, account_id, version, letter, state, claimed_until, delivered_at)
       VALUES ($1, 'paid', $2, 1, $3, 'delivered', now(), now())`,
    [orderId, accountId, JSON.stringify(letter)],
  );
}
