import { codeText, codeWithPin, type CodePlace, type ImportedCode } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { CodeCipher } from '../pool/code-cipher.js';
import type { ChunkResult, CodePool } from '../pool/code-pool.store.js';
import { MerchantCodeStore } from './merchant-code.store.js';
import { OldCodeStore } from './old-code.store.js';

/** Adds codes to a pool, except those that the merchant has already, for any item of any sale. */
@Injectable()
export class AddCodes {
  constructor(
    private readonly codes: MerchantCodeStore,
    private readonly oldCodes: OldCodeStore,
    private readonly cipher: CodeCipher,
  ) {}

  /**
   * Encrypts the codes first, so that nothing written or logged afterwards shows one. A PIN is encrypted with its code,
   * but does not change the fingerprint: the same code with another PIN is a duplicate.
   */
  async add(
    tx: Transaction,
    pool: CodePool,
    merchantId: string,
    imported: readonly ImportedCode[],
  ): Promise<ChunkResult> {
    const codes = imported.map((one) => (typeof one === 'string' ? one : one.code));
    const fingerprints = codes.map((code) => this.cipher.fingerprint(codeText(code)));
    const texts = new Map(fingerprints.map((fingerprint, at) => [fingerprint, codes[at]!]));
    const shown = new Map(fingerprints.map((fingerprint, at) => [fingerprint, shownText(imported[at]!)]));
    const poolOf = await this.findOld(tx, merchantId, texts);
    for (const [fingerprint, poolId] of await this.findMoved(tx, pool, texts, shown)) poolOf.set(fingerprint, poolId);
    const unknown = [...texts].filter(([fingerprint]) => !poolOf.has(fingerprint));
    const sealed = unknown.map(([fingerprint]) => this.cipher.seal(pool.poolId, shown.get(fingerprint)!, fingerprint));
    const repeated = await this.codes.add(tx, pool, sealed);
    for (const known of await this.codes.find(tx, pool.merchantNo, repeated))
      poolOf.set(known.fingerprint, known.poolId);
    const added = unknown.length - repeated.length;
    if (added === codes.length) return { added, duplicates: 0, places: [] };
    const places = await this.places(tx, pool, fingerprints, poolOf, new Set(repeated));
    return { added, duplicates: codes.length - added, places };
  }

  /**
   * Finds codes that an older version has stored, and returns their pools by fingerprint. Old fingerprints were
   * calculated from the text as it was imported, so this also tries other Unicode forms.
   */
  private async findOld(
    tx: Transaction,
    merchantId: string,
    texts: ReadonlyMap<string, string>,
  ): Promise<Map<string, number>> {
    const pools = await this.oldCodes.pools(tx, merchantId);
    if (pools.length === 0) return new Map();
    const forms = new Map<string, string>();
    for (const [fingerprint, code] of texts) {
      forms.set(fingerprint, fingerprint);
      const text = codeText(code);
      for (const form of [code, text.normalize('NFD')])
        if (form !== text) forms.set(this.cipher.fingerprint(form), fingerprint);
    }
    const found = await this.oldCodes.find(tx, pools, [...forms.keys()]);
    return new Map(found.map(({ fingerprint, poolId }) => [forms.get(fingerprint)!, poolId]));
  }

  /** Finds codes with a PIN that an older version has moved, and returns their pools. Their stored fingerprint contains the PIN. */
  private async findMoved(
    tx: Transaction,
    { merchantNo }: CodePool,
    texts: ReadonlyMap<string, string>,
    shown: ReadonlyMap<string, string>,
  ): Promise<Map<string, number>> {
    const withPin = [...shown].filter(([fingerprint, text]) => text !== codeText(texts.get(fingerprint)!));
    const forms = new Map(withPin.map(([fingerprint, text]) => [this.cipher.fingerprint(text), fingerprint]));
    const found = await this.codes.find(tx, merchantNo, [...forms.keys()]);
    return new Map(found.map(({ fingerprint, poolId }) => [forms.get(fingerprint)!, poolId]));
  }

  /**
   * Groups the repeated codes by the pool that has them. If a new code is twice in this list, only the second one is
   * repeated.
   */
  private async places(
    tx: Transaction,
    pool: CodePool,
    fingerprints: readonly string[],
    poolOf: ReadonlyMap<string, number>,
    repeated: ReadonlySet<string>,
  ): Promise<CodePlace[]> {
    const found = new Map<number, { codes: number; first: number }>();
    const seen = new Set<string>();
    for (const [at, fingerprint] of fingerprints.entries()) {
      const isAdded = !poolOf.has(fingerprint) && !repeated.has(fingerprint) && !seen.has(fingerprint);
      seen.add(fingerprint);
      if (isAdded) continue;
      const poolId = poolOf.get(fingerprint) ?? pool.poolId;
      const place = found.get(poolId);
      if (place) place.codes++;
      else found.set(poolId, { codes: 1, first: at });
    }
    const places = await this.codes.placesOf(tx, [...found.keys()]);
    return places
      .map(({ poolId, ...place }) => ({ ...place, ...found.get(poolId)! }))
      .toSorted((a, b) => a.first - b.first);
  }
}

const shownText = (one: ImportedCode): string =>
  typeof one === 'string' ? codeText(one) : codeWithPin(codeText(one.code), codeText(one.pin));
