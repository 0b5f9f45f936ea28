import type { Migration } from '@floodgate/platform';

/**
 * Adds a second hash to each entry code, of its text without letter case and dashes. Codes that were stored before this migration have only
 * the hash of their exact text.
 */
export const audienceCodeText: Migration = {
  name: 'AudienceCodeText1767000019002',
  sql: `
      -- HMAC like \`code\`, of the text by which codes are compared.
      ALTER TABLE audience_code ADD COLUMN plain text;
      CREATE UNIQUE INDEX audience_code_plain ON audience_code (sale_id, plain) WHERE plain IS NOT NULL;
    `,
};
