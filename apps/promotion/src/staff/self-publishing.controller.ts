import { accept, accountSchema, merchantOf, refuse, refuseCursor, type Answer, type Ask } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleStore } from '../sale/sale.store.js';
import { isAuthor } from '../sale/second-person.js';
import { SelfPublisherStore } from './self-publisher.store.js';
import { StaffListStore } from './staff-list.store.js';

/** The most approvers that a merchant is shown. */
const approversMax = 20;

/** Operators decide which merchants need no second person. The other merchants learn who can approve. */
@Controller()
export class SelfPublishingController {
  constructor(
    private readonly publishers: SelfPublisherStore,
    private readonly staff: StaffListStore,
    private readonly sales: SaleStore,
  ) {}

  /** The cursor is encoded, because it is an account and goes into a URL. */
  @Answers('list-self-publishers')
  async page({ cursor, limit }: Ask<'list-self-publishers'>): Promise<Answer<'list-self-publishers'>> {
    const after = Buffer.from(cursor ?? '', 'base64url').toString();
    if (cursor !== null && !accountSchema.safeParse(after).success) return refuseCursor();
    const rows = await this.publishers.page(after, limit + 1);
    const items = rows.slice(0, limit);
    const nextCursor = rows.length > limit ? Buffer.from(items.at(-1)!.merchantId).toString('base64url') : null;
    return accept({ items, nextCursor });
  }

  @Answers('allow-self-publishing')
  async allow({ actor, merchantId }: Ask<'allow-self-publishing'>): Promise<Answer<'allow-self-publishing'>> {
    return accept(await this.publishers.allow(actor.accountId, merchantId));
  }

  @Answers('forbid-self-publishing')
  async forbid({ actor, merchantId }: Ask<'forbid-self-publishing'>): Promise<Answer<'forbid-self-publishing'>> {
    const wasAllowed = await this.publishers.forbid(actor.accountId, merchantId);
    return wasAllowed ? accept(null) : refuse('NOT_FOUND', 'self-publisher-not-found');
  }

  @Answers('check-self-publishing')
  async check({ actor }: Ask<'check-self-publishing'>): Promise<Answer<'check-self-publishing'>> {
    return accept((await this.publishers.check(actor)).publishesAlone === true);
  }

  @Answers('get-approvers')
  async approvers({ actor, hasStaffList }: Ask<'get-approvers'>): Promise<Answer<'get-approvers'>> {
    const others = (accounts: string[]): string[] =>
      accounts.filter((account) => !isAuthor(actor, account)).slice(0, approversMax);
    return accept({
      listed: hasStaffList ? others(await this.staff.approvers()) : [],
      earlier: others(await this.sales.recentApprovers(merchantOf(actor))),
    });
  }
}
