import { Controller } from '@nestjs/common';
import type { RequestOf } from '@floodgate/contracts';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { created, keyIn } from './sale-admin.controller.js';

/** Several sales that are made and approved together. */
@Controller()
export class ActivityController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly catalogue: SaleCatalogue,
  ) {}

  @Operation('createActivity')
  async createActivity({ actor, headers, body }: Call<'createActivity'>): Promise<OperationResult> {
    const request = { actor, input: body, nowMs: this.clock.nowOrLocalMs(), ...keyIn(headers) };
    return created(await this.services.request('create-activity', request));
  }

  @Operation('addSessions')
  async addSessions({ actor, path, headers, body }: Call<'addSessions'>): Promise<OperationResult> {
    const request = { actor, activityId: path.id, input: body, nowMs: this.clock.nowOrLocalMs(), ...keyIn(headers) };
    return created(await this.services.request('add-sessions', request));
  }

  @Operation('submitActivity')
  submitActivity(call: Call<'submitActivity'>): Promise<OperationResult> {
    return this.move(call, { action: 'submit', reason: null });
  }

  @Operation('recallActivity')
  recallActivity(call: Call<'recallActivity'>): Promise<OperationResult> {
    return this.move(call, { action: 'recall', reason: null });
  }

  @Operation('rejectActivity')
  rejectActivity(call: Call<'rejectActivity'>): Promise<OperationResult> {
    return this.move(call, { action: 'reject', reason: call.body.reason });
  }

  @Operation('approveActivity')
  approveActivity(call: Call<'approveActivity'>): Promise<OperationResult> {
    return this.makePublic('approve', call);
  }

  @Operation('publishActivity')
  publishActivity(call: Call<'publishActivity'>): Promise<OperationResult> {
    return this.makePublic('publish', call);
  }

  /** Answers after this gateway's catalogue has the sales, so that the caller's next request finds them. */
  private async makePublic(
    action: 'approve' | 'publish',
    call: Call<'approveActivity' | 'publishActivity'>,
  ): Promise<OperationResult> {
    const approved = await this.move(call, { action, reason: null, seenRevision: call.query.revision });
    if (approved.ok) await this.catalogue.refresh();
    return approved;
  }

  private move(
    { actor, path }: Pick<Call<'submitActivity'>, 'actor' | 'path'>,
    change: Pick<RequestOf<'move-activity'>, 'action' | 'reason' | 'seenRevision'>,
  ): Promise<OperationResult> {
    const nowMs = this.clock.nowOrLocalMs();
    return this.services.request('move-activity', { actor, activityId: path.id, nowMs, ...change });
  }
}
