import { BlockList } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import {
  buyerChecksOf,
  checkApplies,
  firstRefusal,
  refuse,
  type Refusal,
  type SaleDocument,
  type SellingWay,
} from '@floodgate/contracts';
import { Audiences } from './audience/audiences.js';
import { ExcludedBuyers } from './excluded-buyers.js';
import { SessionBuyers } from './session-buyers.js';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { Switches } from '../switches/switches.js';

export type Ineligible =
  | 'stopped'
  | 'buyer-excluded'
  | 'buyer-blocked'
  | 'not-eligible'
  | 'other-session'
  | 'not-settled';
type Check = (document: SaleDocument, accountId: string) => Ineligible | null;

/** The gateway's side of `sellingGate`: decides whether an account is admitted to a sale. */
@Injectable()
export class Eligibility {
  private readonly checks: Partial<Record<SellingWay, Check[]>> = {};

  constructor(
    private readonly blockList: BlockList,
    private readonly excluded: ExcludedBuyers,
    private readonly audiences: Audiences,
    private readonly sessionBuyers: SessionBuyers,
    private readonly clock: PlatformClock,
    private readonly switches: Switches,
  ) {}

  /** Returns a refusal until the switches, the block list and the sale's audience are loaded, then null. */
  ready(document: SaleDocument, accountId: string): Refusal | null | Promise<Refusal | null> {
    if (this.blockList.version === null || !this.switches.isLoaded) return refuse('UNAVAILABLE', 'platform-starting');
    const audience = document.audience ? this.audiences.settle(document, accountId) : null;
    const buyers = this.sessionBuyers.settle(document, accountId);
    return buyers ? buyers.then(() => audience) : audience;
  }

  /** Call {@link ready} first. */
  check(way: SellingWay, document: SaleDocument, accountId: string): Ineligible | null {
    if (!this.switches.values['reservations.enabled'] && checkApplies(way, 'stop', 'admission')) return 'stopped';
    return firstRefusal((this.checks[way] ??= this.checksOf(way)), document, accountId);
  }

  private checksOf(way: SellingWay): Check[] {
    return buyerChecksOf(way, 'admission', {
      exclusion: ({ saleId }, accountId) => (this.excluded.has(saleId, accountId) ? 'buyer-excluded' : null),
      'block-list': ({ merchantId }, accountId) =>
        this.blockList.isBlocked(accountId, this.clock.nowOrLocalMs(), merchantId) ? 'buyer-blocked' : null,
      audience: (document, accountId) => (this.audiences.has(document, accountId) ? null : 'not-eligible'),
      'one-session': (document, accountId) => {
        const result = this.sessionBuyers.check(document, accountId);
        // Buyers may queue while earlier sessions are still running, because they are checked again before they get a unit.
        const isCheckedAgain = result === 'not-settled' && checkApplies(way, 'one-session', 'allocation');
        return result === 'clear' || isCheckedAgain ? null : result;
      },
    } satisfies Record<string, Check>);
  }
}
