import type { Migration } from '@floodgate/platform';

/** Staff find a parcel by its tracking number in any spelling. Earlier releases still use the index `parcel_by_number`. */
export const trackingKey: Migration = {
  name: 'TrackingKey1772000059410',
  sql: String.raw`
-- Labels print a tracking number in groups. The key has no blanks, dashes, dots or invisible marks, and no small letters.
-- Most numbers are ASCII, and need no regular expression.
CREATE FUNCTION tracking_key(number text) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT upper(CASE WHEN octet_length(number) = length(number) THEN replace(replace(replace(number, ' ', ''), '-', ''), '.', '')
    ELSE regexp_replace(normalize(number, NFKC), '[ .\u00ad\u061c\u200b-\u2015\u202a-\u202e\u2060-\u2069\u2212\ufeff-]', '', 'g') END COLLATE "C")
$$;
CREATE INDEX parcel_by_key ON parcel (tracking_key(tracking_number)) WHERE tracking_number IS NOT NULL`,
};
