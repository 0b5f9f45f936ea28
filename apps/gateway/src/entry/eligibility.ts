import { BlockList } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { refuse, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { Audiences } from './audience/audiences.js';
import { SessionBuyers } from './session-buyers.js';
import { PlatformClock } from '../sale-cache/platform-clock.js';

/**
 * Decides whether an account may buy in a sale. Uses the block list, the audience if the sale has one, and the buyers of other sessions if
 * each buyer can buy in one session only.
 */
@Injectable()
export class Eligibility {
  constructor(
    private readonly blockList: BlockList,
    private readonly audiences: Audiences,
    private readonly sessionBuyers: SessionBuyers,
    private readonly clock: PlatformClock,
  ) {}

  /** Returns a refusal until the block list and the sale's audience are loaded, then null. */
  ready(document: SaleDocument, accountId: string): Refusal | null | Promise<Refusal | null> {
    if (this.blockList.version === null) return refuse('UNAVAILABLE', 'platform-starting');
    const audience = document.audience ? this.audiences.settle(document, accountId) : null;
    const buyers = this.sessionBuyers.settle(document, accountId);
    return buyers ? buyers.then(() => audience) : audience;
  }

  check(
    document: SaleDocument,
    accountId: string,
  ): 'clear' | 'buyer-blocked' | 'not-eligible' | 'other-session' | 'not-settled' {
    if (this.blockList.isBlocked(accountId, this.clock.nowOrLocalMs())) return 'buyer-blocked';
    return this.audiences.has(document, accountId) ? this.sessionBuyers.check(document, accountId) : 'not-eligible';
  }
}
