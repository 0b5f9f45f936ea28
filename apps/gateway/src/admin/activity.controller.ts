import { Controller } from '@nestjs/common';
import { PlatformClock } from '../board/platform-clock.js';
import { SaleCatalogue } from '../board/sale-catalogue.js';
import { Operation, type Answer, type Call } from '../openapi/operation.decorator.js';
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
  async createActivity({ actor, headers, body }: Call<'createActivity'>): Promise<Answer> {
    const ask = { actor, input: body, nowMs: this.clock.nowOrLocalMs(), ...keyIn(headers) };
    return created(await this.services.ask('create-activity', ask));
  }

  @Operation('approveActivity')
  approveActivity(call: Call<'approveActivity'>): Promise<Answer> {
    return this.makePublic('approve', call);
  }

  @Operation('publishActivity')
  publishActivity(call: Call<'publishActivity'>): Promise<Answer> {
    return this.makePublic('publish', call);
  }

  /** Answers after this gateway's catalogue has the sales, so that the caller's next request finds them. */
  private async makePublic(
    action: 'approve' | 'publish',
    { actor, path, query }: Call<'approveActivity' | 'publishActivity'>,
  ): Promise<Answer> {
    const ask = { actor, activityId: path.id, reason: null, nowMs: this.clock.nowOrLocalMs() };
    const approved = await this.services.ask('move-activity', { ...ask, action, seenRevision: query.revision });
    if (approved.ok) await this.catalogue.refresh();
    return approved;
  }
}
