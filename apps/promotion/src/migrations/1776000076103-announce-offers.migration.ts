import type { Migration } from '@floodgate/platform';

/**
 * Tells the order service what earlier releases did not send. Old orders get the present seller of their merchant, and new orders of
 * running sales get the present words.
 */
export const announceOffers: Migration = {
  name: 'AnnounceOffers1776000076103',
  sql: [
    `
      INSERT INTO outbox (name, body)
      SELECT 'seller.changed', jsonb_build_object('merchantId', merchant_id, 'fromMs', 0, 'seller', jsonb_strip_nulls(jsonb_build_object(
        'name', profile->'name', 'legalName', profile->'legalName', 'address', profile->'address', 'taxNumber', profile->'taxNumber')))
      FROM shop`,

    // An item without a number has the number of its position.
    `
      INSERT INTO outbox (name, body)
      SELECT 'sale.reworded', jsonb_build_object('saleId', id, 'version', version, 'title', title,
        'fromMs', floor(extract(epoch FROM clock_timestamp()) * 1000), 'items', (
          SELECT jsonb_agg(jsonb_build_object('itemId', id || '-' || coalesce(item->>'number', place::text), 'title', item->'title',
            'imageUrl', item->'imageUrl') || jsonb_strip_nulls(jsonb_build_object('options', item->'options')))
          FROM jsonb_array_elements(items) WITH ORDINALITY AS listed (item, place)))
      FROM sale WHERE arm_asks > 0 AND state IN ('APPROVED', 'ARMED', 'PAUSED') AND closes_at > clock_timestamp()`,
  ],
};
