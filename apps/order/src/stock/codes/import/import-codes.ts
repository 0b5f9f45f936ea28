import { merchantOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../../common/admin-acts.js';
import { CodePoolStore, type ChunkResult } from '../pool/code-pool.store.js';
import { AddCodes } from './add-codes.js';

/** Imports one chunk of codes. */
@Controller()
export class ImportCodes {
  constructor(
    private readonly database: Database,
    private readonly pools: CodePoolStore,
    private readonly addCodes: AddCodes,
    private readonly acts: AdminActs,
  ) {}

  /**
   * Duplicates are codes that the merchant has already or that the chunk repeats. Idempotent by import id and chunk
   * number.
   */
  @Answers('import-codes')
  async take(request: RequestOf<'import-codes'>): Promise<ChunkResult> {
    // Only merchants import codes, each for their own sales.
    const { importId, chunk, actor, saleId, itemId, merchantId = merchantOf(actor), codes } = request;
    return this.database.transaction(async (tx) => {
      const pool = await this.pools.open(tx, saleId, itemId, merchantId);
      const before = await this.pools.beginChunk(tx, { importId, chunk, poolId: pool.poolId, actor: actor.accountId });
      if (before) return before;
      const result = await this.addCodes.add(tx, pool, merchantId, codes);
      await this.pools.endChunk(tx, importId, chunk, result);
      // One entry per import: code_import_chunk has the details of each chunk.
      if (chunk === 0)
        await this.acts.note(tx, {
          accountId: actor.accountId,
          action: 'import-codes',
          subject: itemId,
          after: { saleId, importId, firstChunk: { added: result.added, duplicates: result.duplicates } },
        });
      return result;
    });
  }
}
