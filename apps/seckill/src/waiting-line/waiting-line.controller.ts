import { busyFrom, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RedisClock } from '../fence/redis-clock.js';
import { unlessAway } from '../unless-away.js';
import { attemptsAt } from './gateway-reports.js';
import { WaitingLineService } from './waiting-line.service.js';
import { WaitingLineStore } from './waiting-line.store.js';

/**
 * Requests from gateways and operators about waiting lines: buyers join, gateways report which called buyers came, and a rehearsal sets the
 * pace.
 */
@Controller()
export class WaitingLineController {
  private readonly respond = unlessAway('line', 'waiting-line-unavailable');

  constructor(
    private readonly store: WaitingLineStore,
    private readonly service: WaitingLineService,
    private readonly clock: RedisClock,
  ) {}

  @Answers('join-line')
  join(request: RequestOf<'join-line'>): Promise<ResponseOf<'join-line'>> {
    return this.respond(async () => {
      const places = await this.store.join(request);
      this.service.note(request.saleId);
      return places;
    });
  }

  @Answers('find-line-places')
  find({ saleId, pseudonyms }: RequestOf<'find-line-places'>): Promise<ResponseOf<'find-line-places'>> {
    return this.respond(async () => ({ pseudonyms: await this.store.find(saleId, pseudonyms) }));
  }

  @Answers('report-line')
  report(request: RequestOf<'report-line'>): Promise<ResponseOf<'report-line'>> {
    return this.respond(async () => {
      await this.store.report(request, this.clock.now());
      if (request.lines.length > 0 || request.judged >= busyFrom) this.service.reported();
      for (const { known } of request.lines) this.service.remember(known);
      const { watched = [] } = request;
      return watched.length === 0 ? null : attemptsAt(await this.store.lookAtPace(), watched);
    });
  }

  @Answers('set-line-pace')
  setPace({ reservationsPerSecond }: RequestOf<'set-line-pace'>): Promise<ResponseOf<'set-line-pace'>> {
    return this.respond(async () => {
      await this.service.beginWith(reservationsPerSecond);
      return null;
    });
  }
}
