import type { Migration } from '@floodgate/platform';

/**
 * Drops the view and the triggers that translated the writes of preview releases. No rows change. Each step locks only one table or view,
 * in its own transaction, so that it cannot deadlock with running instances. CASCADE drops a function's trigger.
 */
export const dropPreviewShims: Migration[] = [
  { name: 'DropShipmentView1798830000000', sql: 'DROP VIEW shipment; DROP FUNCTION move_shipment' },
  { name: 'DropLedgerTrigger1798830000001', sql: 'DROP FUNCTION keep_entry CASCADE' },
  { name: 'DropSealTrigger1798830000002', sql: 'DROP FUNCTION keep_seal CASCADE' },
  { name: 'DropRefundCounting1798830000003', sql: 'DROP FUNCTION count_refund, record_counted_refunds CASCADE' },
];
