import { Injectable } from '@nestjs/common';
import type { QueueName } from '@floodgate/contracts';

export type Probe = () => boolean | Promise<boolean>;

/** Called while a consumer is paused: is the missing server back? Without a probe, the consumer tries the next message. */
@Injectable()
export class ConsumerProbes {
  private readonly general: Probe[] = [];
  private readonly own = new Map<QueueName, Probe>();

  /** Adds a probe that is needed only by the handler of one queue. */
  register(queue: QueueName, probe: Probe): void {
    this.own.set(queue, probe);
  }

  /** Adds a probe that all handlers of this process need. PostgresModule registers one for the database. */
  registerForAll(probe: Probe): void {
    this.general.push(probe);
  }

  /** @param queue null checks only what all handlers need */
  async back(queue: QueueName | null): Promise<boolean> {
    const own = queue ? this.own.get(queue) : undefined;
    const results = await Promise.all([...this.general, ...(own ? [own] : [])].map(async (probe) => probe()));
    return results.every(Boolean);
  }
}
