import { Controller } from '@nestjs/common';
import type { RequestOf, SaleAction, SaleView } from '@floodgate/contracts';
import type { OperationName } from '@floodgate/contracts/api';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { seenIn } from '../openapi/page-query.js';
import { Operation, withReplayHeader, type OperationResult, type Call } from '../openapi/operation.decorator.js';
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
  async createSale({ actor, headers, body }: Call<'createSale'>): Promise<OperationResult> {
    return created(await this.services.request('create-sale', { actor, input: body, ...keyIn(headers) }));
  }

  @Operation('getAdminSale')
  getAdminSale({ actor, path }: Call<'getAdminSale'>): Promise<OperationResult> {
    return this.services.request('get-sale', { actor, saleId: path.id, nowMs: this.clock.nowOrLocalMs() });
  }

  @Operation('copySale')
  async copySale({ actor, headers, path, body }: Call<'copySale'>): Promise<OperationResult> {
    const request = { actor, saleId: path.id, ...body, ...keyIn(headers) };
    return created(await this.services.request('copy-sale', request));
  }

  @Operation('updateSale', { rule: oneCurrency })
  async updateSale({ actor, path, query, body }: Call<'updateSale'>): Promise<OperationResult> {
    const request = {
      actor,
      saleId: path.id,
      patch: body,
      priceRise: query.priceRise,
      nowMs: this.clock.nowOrLocalMs(),
      ...seenIn(query),
    };
    if (query.dryRun) return this.services.request('preview-sale-update', request);
    return this.afterChange(
      await this.services.request('update-sale', { ...request, discardImports: query.discardImports }),
    );
  }

  /** Answers after this gateway's catalogue has the sales, so that the caller's next request finds them. */
  @Operation('applySales')
  async applySales({ actor, query, body }: Call<'applySales'>): Promise<OperationResult> {
    const request = { actor, ...query, ...body, nowMs: this.clock.nowOrLocalMs() };
    const applied = await this.services.request('apply-sales', request);
    if (applied.ok && !query.dryRun) await this.catalogue.refresh();
    return applied;
  }

  @Operation('approveProposal')
  approveProposal(call: Call<'approveProposal'>): Promise<OperationResult> {
    return this.decideProposal({ proposedAtMs: Date.parse(call.body.proposedAt) }, call);
  }

  @Operation('rejectProposal')
  rejectProposal(call: Call<'rejectProposal'>): Promise<OperationResult> {
    return this.decideProposal(null, call);
  }

  @Operation('submitSale')
  submitSale(call: Call<'submitSale'>): Promise<OperationResult> {
    return this.move('submit', call);
  }

  @Operation('recallSale')
  recallSale(call: Call<'recallSale'>): Promise<OperationResult> {
    return this.move('recall', call);
  }

  @Operation('rejectSale')
  rejectSale(call: Call<'rejectSale'>): Promise<OperationResult> {
    return this.move('reject', call, call.body?.reason);
  }

  @Operation('pauseSale')
  pauseSale(call: Call<'pauseSale'>): Promise<OperationResult> {
    return this.move('pause', call);
  }

  @Operation('resumeSale')
  resumeSale(call: Call<'resumeSale'>): Promise<OperationResult> {
    return this.move('resume', call);
  }

  @Operation('closeSale')
  closeSale(call: Call<'closeSale'>): Promise<OperationResult> {
    return this.move('close', call);
  }

  @Operation('withdrawSale')
  withdrawSale(call: Call<'withdrawSale'>): Promise<OperationResult> {
    return this.move('withdraw', call);
  }

  @Operation('approveSale')
  approveSale(call: Call<'approveSale'>): Promise<OperationResult> {
    return this.makePublic('approve', call);
  }

  @Operation('publishSale')
  publishSale(call: Call<'publishSale'>): Promise<OperationResult> {
    return this.makePublic('publish', call);
  }

  /** Answers after this gateway's catalogue has the sale, so that the caller's next request finds it. */
  private async makePublic(
    action: 'approve' | 'publish',
    call: Call<'approveSale' | 'publishSale'>,
  ): Promise<OperationResult> {
    const approved = await this.move(action, call);
    if (approved.ok) await this.catalogue.refresh();
    return approved;
  }

  private move(
    action: SaleAction,
    { actor, path, query }: Call<`${SaleAction}Sale` & OperationName>,
    reason: string | null = null,
  ): Promise<OperationResult> {
    const nowMs = this.clock.nowOrLocalMs();
    return this.services.request('move-sale', { actor, saleId: path.id, action, reason, nowMs, ...seenIn(query) });
  }

  private async decideProposal(
    approves: RequestOf<'judge-proposal'>['approves'],
    { actor, path }: Call<'approveProposal' | 'rejectProposal'>,
  ): Promise<OperationResult> {
    const request = { actor, saleId: path.id, approves, nowMs: this.clock.nowOrLocalMs() };
    return this.afterChange(await this.services.request('judge-proposal', request));
  }

  /** Answers after this gateway's catalogue has the change of a public sale, so that the caller's next request shows it. */
  private async afterChange(response: OperationResult<SaleView>): Promise<OperationResult<SaleView>> {
    if (response.ok && this.catalogue.get(response.value.id)) await this.catalogue.refresh();
    return response;
  }
}

/** The idempotency key of a request that makes something. */
export const keyIn = (headers: Record<string, string>): { key?: string } => {
  const key = headers['idempotency-key'];
  return key === undefined ? {} : { key };
};

/** Says in a header, not in the body, that an earlier request has made this. */
export function created<T extends object>(response: OperationResult<T & { replayed?: true }>): OperationResult {
  if (!response.ok) return response;
  const { replayed, ...value } = response.value;
  return withReplayHeader(value, replayed);
}
