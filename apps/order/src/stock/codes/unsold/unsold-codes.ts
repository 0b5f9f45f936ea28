import { codesWithPin, merchantOf, type ResponseOf, type RequestOf, type ImportedCode } from '@floodgate/contracts';
import { Answers, createLogger, Database, errorText, type Transaction } from '@floodgate/platform';
import { Controller, Injectable } from '@nestjs/common';
import { AdminActs } from '../../../common/admin-acts.js';
import { AddCodes } from '../import/add-codes.js';
import { CodeCipher, type SealedCode } from '../pool/code-cipher.js';
import { CodeDispenser } from '../pool/code-dispenser.js';
import { CodePoolStore } from '../pool/code-pool.store.js';
import { UnsoldCodeStore } from './unsold-code.store.js';

/**
 * The most codes that one request removes or moves. Removing 5,000 takes about 50 ms. Moving a code takes longer,
 * because it is encrypted again for the other pool.
 */
const removedMax = 5_000;
const movedMax = 1_000;

/** Where moved codes are stored again. */
@Injectable()
export class CodeTarget {
  constructor(
    private readonly pools: CodePoolStore,
    private readonly addCodes: AddCodes,
    private readonly cipher: CodeCipher,
  ) {}

  /** Returns the number of codes that the item has got. If an older version has stored a code twice, it is moved only once. */
  async add(
    tx: Transaction,
    { saleId, itemId }: { saleId: string; itemId: string },
    merchantId: string,
    codes: readonly (SealedCode & { poolId: number })[],
  ): Promise<number> {
    const pool = await this.pools.open(tx, saleId, itemId, merchantId);
    const texts = codes.map((code) => this.asImported(code));
    return (await this.addCodes.add(tx, pool, merchantId, texts)).added;
  }

  /** Separates a code from its PIN again, so that it gets the same fingerprint. */
  private asImported(stored: SealedCode & { poolId: number }): ImportedCode {
    const text = this.cipher.open(stored.poolId, stored);
    return codesWithPin(text).find(({ code }) => this.cipher.fingerprint(code) === stored.fingerprint) ?? text;
  }
}

/** Removes and moves codes that no buyer has. The gateway has checked that both sales belong to the merchant who asks. */
@Controller()
export class UnsoldCodes {
  private readonly log = createLogger('unsold-codes');

  constructor(
    private readonly database: Database,
    private readonly unsold: UnsoldCodeStore,
    private readonly target: CodeTarget,
    private readonly dispenser: CodeDispenser,
    private readonly acts: AdminActs,
  ) {}

  @Answers('remove-codes')
  async remove(request: RequestOf<'remove-codes'>): Promise<ResponseOf<'remove-codes'>> {
    const removed = await this.database.transaction(async (tx) => {
      const { length: free } = await this.unsold.take(tx, { ...request, limit: removedMax });
      const count = free + (await this.unsold.dropQuarantined(tx, { ...request, limit: removedMax - free }));
      await this.note(tx, request, 'remove-codes', request.itemId, { saleId: request.saleId, firstPart: count });
      return count;
    });
    return { removed, isDone: await this.isDone(request, removed < removedMax) };
  }

  @Answers('move-codes')
  async move(request: RequestOf<'move-codes'>): Promise<ResponseOf<'move-codes'>> {
    const { actor, from, to } = request;
    const { taken, moved } = await this.database.transaction(async (tx) => {
      const codes = await this.unsold.take(tx, { ...from, limit: movedMax });
      const added = await this.target.add(tx, to, merchantOf(actor), codes);
      await this.note(tx, request, 'move-codes', from.itemId, { from: from.saleId, to, firstPart: added });
      return { taken: codes.length, moved: added };
    });
    return { moved, isDone: await this.isDone(from, taken < movedMax) };
  }

  /** Writes one audit entry per operation, with the result of its first part. */
  private async note(
    tx: Transaction,
    { actor, part }: Pick<RequestOf<'remove-codes'>, 'actor' | 'part'>,
    action: string,
    subject: string,
    after: Record<string, unknown>,
  ): Promise<void> {
    if (part > 0) return;
    await this.acts.note(tx, { accountId: actor.accountId, action, subject, after });
  }

  /**
   * After the last part, loads the remaining codes into Redis. If Redis is down, the issuer loads them when it finds
   * that a code is missing.
   */
  private async isDone({ saleId, itemId }: { saleId: string; itemId: string }, isLast: boolean): Promise<boolean> {
    if (isLast && (await this.unsold.isLoaded(saleId)))
      await this.dispenser.refill(saleId, itemId).catch((error: unknown) => {
        this.log.warn({ saleId, itemId, problem: errorText(error) }, 'the pool in Redis still has removed codes');
      });
    return isLast;
  }
}
