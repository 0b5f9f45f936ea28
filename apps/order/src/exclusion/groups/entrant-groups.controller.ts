import { accept, refuse, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { EntrantGroups } from './entrant-groups.js';

/** Shows merchants which of their entrants may be one person. */
@Controller()
export class EntrantGroupsController {
  constructor(private readonly groups: EntrantGroups) {}

  @Answers('listEntrantGroups')
  async list({ actor, query, nowMs }: RequestOf<'listEntrantGroups'>): Promise<ResponseOf<'listEntrantGroups'>> {
    return accept({ items: await this.groups.list(actor, [...new Set(query.saleIds)], nowMs) });
  }

  @Answers('getEntrantGroup')
  async get({ actor, path, query }: RequestOf<'getEntrantGroup'>): Promise<ResponseOf<'getEntrantGroup'>> {
    const accountIds = await this.groups.accounts(actor, path.id, query.name);
    return accountIds ? accept({ accountIds }) : refuse('NOT_FOUND', 'approved-sale-not-found');
  }
}
