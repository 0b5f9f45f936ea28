import { codesWithPin, codeText } from '@floodgate/contracts';
import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OldCodeStore } from '../../stock/codes/import/old-code.store.js';
import { CodeCipher } from '../../stock/codes/pool/code-cipher.js';
import { counterSpellingsOf } from '../../stock/codes/pool/code-spellings.js';

interface Found {
  fingerprint: string;
  owner: string;
}

/** Finds the orders of codes by the codes alone. A merchant has each code once. */
@Injectable()
export class CodeFinder {
  constructor(
    private readonly cipher: CodeCipher,
    private readonly oldCodes: OldCodeStore,
  ) {}

  /** The orders that own these codes, in the same sequence. Null: no buyer of this merchant has the code. */
  async owners(tx: Transaction, merchantId: string, codes: readonly string[]): Promise<(string | null)[]> {
    const wanted = codes.map((code) => formsOf(code).map((form) => this.cipher.fingerprint(form)));
    const all = wanted.flat();
    const found = [...(await this.findNew(tx, merchantId, all)), ...(await this.findOld(tx, merchantId, all))];
    const owners = new Map(found.toReversed().map(({ fingerprint, owner }) => [fingerprint, owner]));
    return wanted.map((forms) => forms.map((form) => owners.get(form)).find((owner) => owner !== undefined) ?? null);
  }

  /**
   * The code that somebody meant who typed it in another letter case or with other dashes. Null unless buyers have
   * exactly one such code.
   */
  async onlySimilar(
    tx: Transaction,
    merchantId: string,
    typed: string,
  ): Promise<{ code: string; owner: string } | null> {
    const codes = counterSpellingsOf(typed);
    const owners = await this.owners(tx, merchantId, codes);
    const matches = owners.flatMap((owner, at) => (owner === null ? [] : [{ code: codes[at]!, owner }]));
    return matches.length === 1 ? matches[0]! : null;
  }

  private findNew(tx: Transaction, merchantId: string, fingerprints: readonly string[]): Promise<Found[]> {
    return tx.query<Found>({
      name: 'code-owner-find',
      text: `SELECT w.fingerprint, c.owner FROM code_merchant m CROSS JOIN unnest($2::text[]) AS w (fingerprint)
        JOIN merchant_code c ON c.merchant_no = m.merchant_no AND c.fingerprint = decode(w.fingerprint, 'hex')
        WHERE m.merchant_id = $1 AND c.owner IS NOT NULL`,
      values: [merchantId, texts(fingerprints)],
    });
  }

  /** One text may be in several old pools. The code that can still be used comes first. */
  private async findOld(tx: Transaction, merchantId: string, fingerprints: readonly string[]): Promise<Found[]> {
    const pools = await this.oldCodes.pools(tx, merchantId);
    if (pools.length === 0) return [];
    return tx.query<Found>({
      name: 'old-code-owner-find',
      text: `SELECT w.fingerprint, c.owner FROM unnest($1::int[]) AS p (pool_id) CROSS JOIN unnest($2::text[]) AS w (fingerprint)
        JOIN ONLY code c ON c.pool_id = p.pool_id AND c.fingerprint = decode(w.fingerprint, 'hex')
        WHERE c.owner IS NOT NULL ORDER BY c.state <> 'ISSUED'`,
      values: [numbers(pools), texts(fingerprints)],
    });
  }
}

/**
 * The fingerprints of old codes were calculated from the text as it was imported, which may be in another Unicode form. No fingerprint
 * contains a PIN: `CodeReader.match` compares that.
 */
function formsOf(code: string): string[] {
  const text = codeText(code);
  return [...new Set([text, text.normalize('NFD'), ...codesWithPin(text).map((one) => one.code)])];
}
