import { hash } from 'node:crypto';
import type { LedgerEntryKind } from '../../stock/ledger/ledger-entries.js';

/** A ledger entry with its place in the chain of its sale. */
export interface NumberedLedgerEntry {
  /** 1 for the sale's first entry. */
  number: number;
  lane: number;
  operationId: string;
  itemId: string;
  entry: LedgerEntryKind;
  quantity: number;
  freeAfter: number;
  at: Date;
}

/** The hash before a sale's first entry. It contains the sale's id, so that one sale's chain cannot be used for another. */
export const genesisHash = (saleId: string): string => sha256(`floodgate ledger 1 ${saleId}`);

/**
 * The entry's hash, over the previous hash and the entry's canonical form: its members as a JSON array in this order,
 * without white space, the time as RFC 3339 in UTC with milliseconds. tools/verify.mjs computes the same from an
 * export. A change here invalidates every certificate.
 */
export const ledgerEntryHash = (
  previous: string,
  { number, lane, operationId, itemId, entry, quantity, freeAfter, at }: NumberedLedgerEntry,
): string =>
  sha256(
    `${previous}\n${JSON.stringify([number, lane, operationId, itemId, entry, quantity, freeAfter, at.toISOString()])}`,
  );

const sha256 = (text: string): string => hash('sha256', text, 'hex');
