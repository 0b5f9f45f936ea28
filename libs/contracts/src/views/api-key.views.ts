import type { KeyRight } from '../api-key.js';

/** A key for machines, without its secret. */
export interface ApiKeyView {
  /** Also the account under which the key acts, for example in the audit log. */
  id: string;
  merchantId: string;
  name: string;
  rights: KeyRight[];
  /** The last four characters of the secret, by which people tell their keys apart. */
  ending: string;
  state: 'active' | 'expired' | 'revoked';
  createdBy: string;
  createdAt: string;
  expiresAt: string | null;
  /** Up to a minute too early. Null: never. */
  lastUsedAt: string | null;
  revokedAt: string | null;
}

/** The only answer that has the secret. */
export interface NewApiKeyView extends ApiKeyView {
  secret: string;
}
