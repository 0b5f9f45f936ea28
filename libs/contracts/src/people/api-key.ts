/** What a key for machines may do. The OpenAPI document lists at each operation the rights that permit it, in `x-rights`. */
export const keyRights = [
  'place-orders',
  'read-orders',
  'report-money',
  'hand-over',
  'ship',
  'manage-sales',
  'publish-sales',
  'read-figures',
] as const;
export type KeyRight = (typeof keyRights)[number];

/** The right that is valid only while the key's merchant may publish without a second person. */
export const publishingRight: KeyRight = 'publish-sales';

/** Every key begins with this, so that people and secret scanners recognise it. */
export const apiKeyPrefix = 'fgk_';

/** The most keys of one merchant that are neither revoked nor expired: enough for a key in every till of a chain. */
export const apiKeysMax = 1_000;

/** The most keys that a gateway asks about in one request. */
export const keyChecksMax = 200;
