import type { Migration } from '@floodgate/platform';

/** No reminder is due in the first half of a window, and none helps in a window of under two minutes. */
const remindersOf = (orders: string): string => `
  INSERT INTO payment_reminder (sale_id, rid, check_at)
  SELECT sale_id, rid, coalesce(created_at + (pay_by - created_at) / 2, created_at) FROM ${orders}
  WHERE pay_by IS NULL OR pay_by - created_at >= interval '2 minutes' ON CONFLICT DO NOTHING`;

/** Winners get a reminder before their deadline. A trigger lists them, so that it includes the wins of 1.3 instances. */
export const addPaymentReminders: Migration = {
  name: 'AddPaymentReminders1799060008000',
  sql: `
    CREATE TABLE payment_reminder (
      sale_id text COLLATE "C" NOT NULL,
      rid text COLLATE "C" NOT NULL,
      check_at timestamptz NOT NULL,
      PRIMARY KEY (sale_id, rid)
    );
    CREATE INDEX payment_reminder_due ON payment_reminder (check_at);
    CREATE FUNCTION list_payment_reminders() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
    BEGIN
      ${remindersOf('(SELECT o.* FROM won, LATERAL (SELECT * FROM orders WHERE sale_id = won.sale_id AND rid = won.rid OFFSET 0) AS o) AS wins')};
      RETURN NULL;
    END $$;
    CREATE TRIGGER win_gets_reminder AFTER INSERT ON unemailed_win REFERENCING NEW TABLE AS won
      FOR EACH STATEMENT EXECUTE FUNCTION list_payment_reminders();
    ${remindersOf("(SELECT * FROM orders WHERE state = 'PENDING' AND offered_at IS NOT NULL) AS wins")}`,
};
