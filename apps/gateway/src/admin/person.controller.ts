import { accept, joinRecords, joinRemainders, parseMailAddress, type TimelineView } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { BlockListRefresher } from '../admission/block-list-refresher.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';

/** What the platform knows about a person. On the person's request, it exports or erases all data about the account. */
@Controller()
export class PersonController {
  constructor(
    private readonly services: Services,
    private readonly refresher: BlockListRefresher,
  ) {}

  @Operation('getMessageSettings')
  getMessageSettings({ actor }: Call<'getMessageSettings'>): Promise<OperationResult> {
    return this.services.request('get-message-settings', { accountId: actor.accountId });
  }

  /** Support answers in the buyer's language. */
  @Operation('tellPerson')
  async tellPerson({ path, query }: Call<'tellPerson'>): Promise<OperationResult<TimelineView>> {
    const accountId = path.accountId;
    const saleId = query.saleId ?? null;
    const [timeline, settings, accountsAtAddress] = await Promise.all([
      this.services.request('tell-person', { accountId, saleId }),
      this.services.request('get-message-settings', { accountId }),
      this.otherAccountsAt(accountId),
    ]);
    if (!timeline.ok) return timeline;
    return accept({
      ...timeline.value,
      ...(settings.ok && settings.value),
      ...(accountsAtAddress.length > 0 && { accountsAtAddress }),
    });
  }

  /** A merchant must not learn whether someone outside their sale is known here, so only entrants get a language. */
  @Operation('lookUpEntrant')
  async lookUpEntrant({ actor, path, body: { accountId } }: Call<'lookUpEntrant'>): Promise<OperationResult> {
    const otherAccounts = await this.otherAccountsAt(accountId);
    const found = await this.services.request('look-up-entrant', { actor, saleId: path.id, accountId, otherAccounts });
    if (!found.ok || !found.value.isFound) return found;
    const items = found.value.items.map(async (timeline) => {
      const settings = await this.services.request('get-message-settings', { accountId: timeline.accountId });
      return { ...timeline, ...(settings.ok && settings.value) };
    });
    return accept({ isFound: true, items: await Promise.all(items) });
  }

  @Operation('exportPerson')
  async exportPerson({ actor, path, query: { match } }: Call<'exportPerson'>): Promise<OperationResult> {
    const accountId = path.accountId;
    const buyer = await this.services.request('find-buyer', { accountId, match });
    if (!buyer.ok) return buyer;
    const account = await this.services.request('find-account', { actor, accountId, match });
    if (!account.ok) return account;
    return { ok: true, value: { accountId, records: joinRecords([buyer.value, account.value]) } };
  }

  /** The audit log comes last, because its new entry says that everything else is erased. */
  @Operation('erasePerson')
  async erasePerson({ actor, path, query }: Call<'erasePerson'>): Promise<OperationResult> {
    const accountId = path.accountId;
    const abandon = query.unfinished === 'abandon' ? ({ unfinished: 'abandon', actor } as const) : {};
    const buyer = await this.services.request('erase-buyer', { accountId, ...abandon });
    if (!buyer.ok) return buyer;
    const account = await this.services.request('erase-account', { actor, accountId });
    if (!account.ok) return account;
    // The erasure has ended the person's logins, and the caller's next request must see that.
    await this.refresher.catchUp();
    return accept({ accountId, ...joinRemainders([buyer.value ?? {}, account.value]) });
  }

  private async otherAccountsAt(text: string): Promise<string[]> {
    const mail = parseMailAddress(text);
    if (mail === null) return [];
    const found = await this.services.request('find-accounts-at-address', { mail });
    return isRefusal(found)
      ? []
      : found.accountIds.filter((accountId) => accountId.toLowerCase() !== mail.toLowerCase());
  }
}
