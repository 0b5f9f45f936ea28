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

  /** Answers after this gateway's catalogue has the sales, so that the caller's next request finds them. */
  @Operation('approveActivity')
  async approveActivity({ actor, path, query }: Call<'approveActivity'>): Promise<Answer> {
    const ask = { actor, activityId: path.id, reason: null, nowMs: this.clock.nowOrLocalMs() };
    const approved = await this.services.ask('move-activity', {
      ...ask,
      action: 'approve',
      seenRevision: query.revision,
    });
    if (approved.ok) await this.catalogue.refresh();
    return approved;
  }
}
