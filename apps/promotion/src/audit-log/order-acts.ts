import type { Schema } from '@floodgate/contracts';
import { isoTime, texts, type Database } from '@floodgate/platform';

type OrderAct = Schema<'OrderAct'>;

/** The actions that leave no time on the order itself. Payments, refunds, withdrawals and the order's end do. */
const kinds = {
  'extend-order': 'deadline-extended',
  'start-checkout': 'checkout-started',
  'change-recipient': 'recipient-changed',
  'release-household': 'household-released',
  'move-parcels': 'parcel-step-undone',
  'redeem-codes': 'codes-redeemed',
  'reissue-codes': 'codes-replaced',
  'send-mail-again': 'email-resent',
  'abandon-order': 'goods-abandoned',
} as const satisfies Record<string, OrderAct['kind']>;

const actsMax = 200;

interface Row {
  at: Date;
  action: keyof typeof kinds;
  payBy: string | null;
  codes: number | null;
}

/** The latest acts on an order, oldest first. They name nobody and have no free text, unlike the entries they come from. */
export async function readOrderActs(database: Database, rid: string): Promise<OrderAct[]> {
  const rows = await database.query<Row>(
    `SELECT at, action, after ->> 'payBy' AS "payBy", coalesce(after ->> 'redeemed', after ->> 'replaced')::int AS codes
     FROM audit_log WHERE subject = $1 AND action = ANY ($2::text[]) AND (action <> 'move-parcels' OR after ->> 'step' = 'undo')
     ORDER BY at DESC, id DESC LIMIT ${actsMax}`,
    [rid, texts(Object.keys(kinds))],
  );
  return rows.toReversed().map(({ at, action, payBy, codes }) => ({
    at: isoTime(at.getTime()),
    kind: kinds[action],
    ...(payBy !== null && { payBy }),
    ...(codes !== null && { codes }),
  }));
}
