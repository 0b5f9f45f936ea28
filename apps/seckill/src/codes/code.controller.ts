import type { Answer, Ask } from '@floodgate/contracts';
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
  private readonly answer = unlessAway('codes', 'codes-unavailable');

  constructor(private readonly pools: CodePoolStore) {}

  @Answers('issue-codes')
  issue({ saleId, orders }: Ask<'issue-codes'>): Promise<Answer<'issue-codes'>> {
    return this.answer(() => this.pools.issue(saleId, orders));
  }

  @Answers('load-codes')
  load(ask: Ask<'load-codes'>): Promise<Answer<'load-codes'>> {
    return this.answer(() => this.pools.load(ask));
  }

  @Answers('settle-codes')
  settle(ask: Ask<'settle-codes'>): Promise<Answer<'settle-codes'>> {
    return this.answer(() => this.pools.settle(ask));
  }
}
