import type { Migration } from '@floodgate/platform';

/**
 * Exports of sales. One transaction writes an export, and clients read it in pages later, so all pages show the same
 * moment.
 */
export const addSaleExports: Migration = {
  name: 'AddSaleExports1765000009002',
  sql: `
      CREATE TABLE sale_export (
        export_id text COLLATE "C" PRIMARY KEY,
        sale_id text COLLATE "C" NOT NULL,
        certificate jsonb NOT NULL,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE TABLE sale_export_page (
        export_id text COLLATE "C" NOT NULL REFERENCES sale_export ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED,
        number int NOT NULL CHECK (number > 0),
        file text NOT NULL,
        content text NOT NULL,
        PRIMARY KEY (export_id, number)
      );
    `,
};
