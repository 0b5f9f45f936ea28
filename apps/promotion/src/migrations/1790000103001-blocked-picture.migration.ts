import type { Migration } from '@floodgate/platform';

/** The pictures that an operator has removed. A name is the hash of the file, so a new upload would bring each old address back. */
export const blockedPicture: Migration = {
  name: 'BlockedPicture1790000103001',
  sql: 'CREATE TABLE blocked_picture (name text PRIMARY KEY)',
};
