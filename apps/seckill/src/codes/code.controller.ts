import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { unlessAway } from '../unless-away.js';
import { CodePoolStore } from './code-pool.store.js';

/**
 * Gives ids of redemption codes to paid orders. Only the order service sends these requests. It records the owner of a code before it shows
 * the code.
 */
@Controller()
export class CodeController {
  private readonly respond = unlessAway('codes', 'codes-unavailable');

  constructor(private readonly pools: CodePoolStore) {}

  @Answers('issue-codes')
  issue({ saleId, orders }: RequestOf<'issue-codes'>): Promise<ResponseOf<'issue-codes'>> {
    return this.respond(() => this.pools.issue(saleId, orders));
  }

  @Answers('load-codes')
  load(request: RequestOf<'load-codes'>): Promise<ResponseOf<'load-codes'>> {
    return this.respond(() => this.pools.load(request));
  }

  @Answers('settle-codes')
  settle(request: RequestOf<'settle-codes'>): Promise<ResponseOf<'settle-codes'>> {
    return this.respond(() => this.pools.settle(request));
  }
}
