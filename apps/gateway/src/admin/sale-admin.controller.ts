import { Controller } from '@nestjs/common';
import type { Ask, SaleView } from '@floodgate/contracts';
import { PlatformClock } from '../board/platform-clock.js';
import { SaleCatalogue } from '../board/sale-catalogue.js';
import { seenIn } from '../openapi/page-query.js';
import { Operation, withReplayHeader, type Answer, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { oneCurrency } from './one-currency.js';

/** Sales for merchants and staff. Promotion decides who may change which sale; only the role is checked here. */
@Controller()
export class SaleAdminController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly catalogue: SaleCatalogue,
  ) {}

  @Operation('createSale', { rule: oneCurrency })
  async createSale({ actor, headers, body }: Call<'createSale'>): Promise<Answer> {
    return created(await this.services.ask('create-sale', { actor, input: body, ...keyIn(headers) }));
  }

  @Operation('copySale')
  async copySale({ actor, headers, path, body }: Call<'copySale'>): Promise<Answer> {
    const ask = { actor, saleId: path.id, ...body, ...keyIn(headers) };
    return created(await this.services.ask('copy-sale', ask));
  }

  @Operation('updateSale', { rule: oneCurrency })
  async updateSale({ actor, path, query, body }: Call<'updateSale'>): Promise<Answer> {
    const ask = { actor, saleId: path.id, patch: body, nowMs: this.clock.nowOrLocalMs(), ...seenIn(query) };
    if (query.dryRun) return this.services.ask('preview-sale-update', ask);
    return this.afterChange(await this.services.ask('update-sale', ask));
  }

  @Operation('approveProposal')
  approveProposal(call: Call<'approveProposal'>): Promise<Answer> {
    return this.judgeProposal({ proposedAtMs: Date.parse(call.body.proposedAt) }, call);
  }

  @Operation('rejectProposal')
  rejectProposal(call: Call<'rejectProposal'>): Promise<Answer> {
    return this.judgeProposal(null, call);
  }

  @Operation('approveSale')
  approveSale(call: Call<'approveSale'>): Promise<Answer> {
    return this.makePublic('approve', call);
  }

  @Operation('publishSale')
  publishSale(call: Call<'publishSale'>): Promise<Answer> {
    return this.makePublic('publish', call);
  }

  /** Answers after this gateway's catalogue has the sale, so that the caller's next request finds it. */
  private async makePublic(
    action: 'approve' | 'publish',
    { actor, path, query }: Call<'approveSale' | 'publishSale'>,
  ): Promise<Answer> {
    const ask = { actor, saleId: path.id, reason: null, nowMs: this.clock.nowOrLocalMs(), ...seenIn(query) };
    const approved = await this.services.ask('move-sale', { ...ask, action });
    if (approved.ok) await this.catalogue.refresh();
    return approved;
  }

  private async judgeProposal(
    approves: Ask<'judge-proposal'>['approves'],
    { actor, path }: Call<'approveProposal' | 'rejectProposal'>,
  ): Promise<Answer> {
    const ask = { actor, saleId: path.id, approves, nowMs: this.clock.nowOrLocalMs() };
    return this.afterChange(await this.services.ask('judge-proposal', ask));
  }

  /** Answers after this gateway's catalogue has the change of a public sale, so that the caller's next request shows it. */
  private async afterChange(answer: Answer<SaleView>): Promise<Answer<SaleView>> {
    if (answer.ok && this.catalogue.get(answer.value.id)) await this.catalogue.refresh();
    return answer;
  }
}

/** The idempotency key of a request that makes something. */
export const keyIn = (headers: Record<string, string>): { key?: string } => {
  const key = headers['idempotency-key'];
  return key === undefined ? {} : { key };
};

/** Says in a header, not in the body, that an earlier request has made this. */
export function created<T extends object>(answer: Answer<T & { replayed?: true }>): Answer {
  if (!answer.ok) return answer;
  const { replayed, ...value } = answer.value;
  return withReplayHeader(value, replayed);
}
