import type { Migration } from '@floodgate/platform';

/** Orders in REFUNDING get an index of their own, so that neither the refund worker nor the sweeper reads them in every round. */
export const indexRefundingOrders: Migration = {
  name: 'IndexRefundingOrders1799215776936',
  sql: [
    `CREATE INDEX orders_refunding ON orders (next_attempt_at) WHERE state = 'REFUNDING'`,
    `UPDATE orders SET next_attempt_at = updated_at WHERE state = 'REFUNDING' AND next_attempt_at IS NULL`,
    'DROP INDEX orders_unfinished',
    `CREATE INDEX orders_unfinished ON orders (updated_at) WHERE state IN ('CLOSING', 'STUCK')`,
  ],
};

/** The refund worker takes waiting refunds by provider and sale. Finished refunds aren't rewritten, and get a provider if they reopen. */
export const groupWaitingRefunds: Migration = {
  name: 'GroupWaitingRefunds1799215776937',
  sql: `
ALTER TABLE refund ADD COLUMN provider text;
COMMENT ON COLUMN refund.provider IS 'The provider of the payment. A trigger sets it when the refund begins to wait.';
UPDATE refund r SET provider = (SELECT provider FROM payment WHERE payment_id = r.payment_id) WHERE state = 'WAITING';

CREATE FUNCTION copy_refund_provider() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  NEW.provider := (SELECT provider FROM payment WHERE payment_id = NEW.payment_id);
  RETURN NEW;
END $$;
CREATE TRIGGER refund_has_provider BEFORE INSERT OR UPDATE OF state ON refund FOR EACH ROW
  WHEN (NEW.state = 'WAITING' AND NEW.provider IS NULL) EXECUTE FUNCTION copy_refund_provider();

DROP INDEX refund_waiting;
CREATE INDEX refund_waiting ON refund (provider, sale_id, next_attempt_at) WHERE state = 'WAITING';
CREATE INDEX refund_failed ON refund (next_attempt_at) WHERE state = 'WAITING' AND failed_at IS NOT NULL`,
};
