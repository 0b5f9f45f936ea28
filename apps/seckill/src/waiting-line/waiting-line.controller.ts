import { busyFrom, type Answer, type Ask } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RedisClock } from '../fence/redis.clock.js';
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
  private readonly answer = unlessAway('line', 'waiting-line-unavailable');

  constructor(
    private readonly store: WaitingLineStore,
    private readonly service: WaitingLineService,
    private readonly clock: RedisClock,
  ) {}

  @Answers('join-line')
  join(ask: Ask<'join-line'>): Promise<Answer<'join-line'>> {
    return this.answer(async () => {
      const numbers = await this.store.join(ask);
      this.service.note(ask.saleId);
      return { numbers };
    });
  }

  @Answers('find-line-places')
  find({ saleId, pseudonyms }: Ask<'find-line-places'>): Promise<Answer<'find-line-places'>> {
    return this.answer(async () => ({ pseudonyms: await this.store.find(saleId, pseudonyms) }));
  }

  @Answers('report-line')
  report(ask: Ask<'report-line'>): Promise<Answer<'report-line'>> {
    return this.answer(async () => {
      await this.store.report(ask, this.clock.now());
      if (ask.lines.length > 0 || ask.judged >= busyFrom) this.service.reported();
      for (const { known } of ask.lines) this.service.remember(known);
      const { watched = [] } = ask;
      return watched.length === 0 ? null : attemptsAt(await this.store.lookAtPace(), watched);
    });
  }

  @Answers('set-line-pace')
  setPace({ reservationsPerSecond }: Ask<'set-line-pace'>): Promise<Answer<'set-line-pace'>> {
    return this.answer(async () => {
      await this.service.beginWith(reservationsPerSecond);
      return null;
    });
  }
}
