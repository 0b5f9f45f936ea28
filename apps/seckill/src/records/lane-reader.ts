import { refuse } from '@floodgate/contracts';
import { createLogger, errorText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Fence } from '../fence/fence.js';
import type { Lane } from '../fence/lane-registry.js';

export const redisAway = () => refuse('UNAVAILABLE', 'lane-unreadable');

/** Finds the lane of a request. Refuses the request if Redis does not have the lane, or is down. */
@Injectable()
export class LaneReader {
  private readonly logger = createLogger('records');

  constructor(private readonly fence: Fence) {}

  async withLane<T>(
    saleId: string,
    number: number,
    read: (lane: Lane) => Promise<T>,
  ): Promise<T | ReturnType<typeof redisAway>> {
    try {
      const lane = await this.fence.findLane(saleId, number);
      return lane?.present ? await read(lane) : refuse('SALE_NOT_FOUND', 'lane-not-found');
    } catch (error) {
      this.logger.debug(errorText(error));
      return redisAway();
    }
  }
}
