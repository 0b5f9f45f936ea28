import { paceLimits } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { RedisClock } from '../fence/redis-clock.js';
import {
  waitingLineCalled,
  waitingLineLimit,
  waitingLinePace,
  waitingLineStillSeconds,
  waitingLineUncalled,
} from '../metrics.js';
import { WaitingLineService } from './waiting-line.service.js';

/** Metrics of the waiting lines. The values come from memory, not from Redis. */
@Injectable()
export class WaitingLineGauges {
  constructor(service: WaitingLineService, clock: RedisClock) {
    const waitingLines = () =>
      [...service.known.values()].map(({ last, counter, atMs, opensAtMs }) => ({
        last,
        counter: atMs < opensAtMs ? 0 : counter, // The first buyers are called before they can buy.
      }));
    waitingLineUncalled.read = () => [
      [{}, waitingLines().reduce((sum, { last, counter }) => sum + Math.max(0, last - counter), 0)],
    ];
    waitingLineCalled.read = () => [[{}, waitingLines().reduce((sum, { counter }) => sum + counter, 0)]];
    waitingLinePace.read = () => [[{}, service.shared.pace.pace]];
    waitingLineLimit.read = () => paceLimits.map((by) => [{ by }, Number(service.shared.pace.limitedBy === by)]);
    waitingLineStillSeconds.read = () => [[{}, clock.oldestSeconds([...service.stillSince.values()])]];
  }
}
