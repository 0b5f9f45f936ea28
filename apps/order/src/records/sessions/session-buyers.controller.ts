import { audienceHash, packHashes, personKeyInSale, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SessionBuyersStore } from './session-buyers.store.js';

/** Accounts per page. A message with this many has about 400 KB. */
const pageMax = 40_000;

/** Tells gateways who has bought in the sessions of an activity in which each buyer can buy in one session only. */
@Controller()
export class SessionBuyersController {
  constructor(private readonly buyers: SessionBuyersStore) {}

  @Answers('list-session-buyers')
  async list({
    activityId,
    saleId,
    after,
    personRule,
  }: RequestOf<'list-session-buyers'>): Promise<ResponseOf<'list-session-buyers'>> {
    if (!(await this.buyers.isSettled(activityId, saleId))) return { isSettled: false, hashes: '', next: null };
    const accountIds = await this.buyers.page(activityId, saleId, after, pageMax);
    const hashes = accountIds.map((accountId) => audienceHash(activityId, personKeyInSale({ personRule }, accountId)));
    return {
      isSettled: true,
      hashes: packHashes(hashes),
      next: accountIds.length < pageMax ? null : accountIds.at(-1)!,
    };
  }
}
