import type { Migration } from '@floodgate/platform';

/**
 * The files that are served for a picture. A null `content` stands for the content of the picture's own row. `sizes_bytes` is null
 * while a picture has no such files: then an earlier release has stored it, as it was uploaded.
 */
export const pictureSize: Migration = {
  name: 'PictureSize1780000080501',
  sql: `
      ALTER TABLE picture ADD COLUMN sizes_bytes integer;
      CREATE TABLE picture_size (
        name text NOT NULL,
        merchant_id text NOT NULL,
        size text NOT NULL,
        content bytea,
        PRIMARY KEY (name, merchant_id, size),
        FOREIGN KEY (name, merchant_id) REFERENCES picture ON DELETE CASCADE ON UPDATE CASCADE
      );
      ALTER TABLE picture_size ALTER COLUMN content SET STORAGE EXTERNAL`,
};
