import type { ResponseOf, QueueName } from '@floodgate/contracts';
import { InfrastructureError, QueueInspector, RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** The broker counts only whole queues, so a message's sale is known only after its delivery. */
export interface MessageCount {
  /** Messages of the sale that this instance has and has not settled. */
  own: number;
  /** Messages that may be of the sale: those that wait in the queues and their retry queues. */
  ofAnySale: number;
}

const toPostgres = ['order.place-order', 'order.book-take-back'] as const;

/** Counts the messages between Redis and Postgres. `unreachable`: the broker does not answer. */
@Injectable()
export class SaleMessages {
  constructor(
    private readonly queues: QueueInspector,
    private readonly client: RequestClient,
  ) {}

  /** @param checksOthers also counts what other instances have, which costs a request to each */
  async toPostgres(saleId: string, checksOthers: boolean): Promise<MessageCount | 'unreachable'> {
    const count = await this.count(saleId, toPostgres);
    if (count === 'unreachable' || !checksOthers || count.own + count.ofAnySale > 0) return count;
    const responses = await unlessSilent(this.client.requestAll('count-unjudged', { saleId }, isComplete));
    // An instance that does not answer may have a message.
    return { own: 0, ofAnySale: responses?.reduce((sum, one) => sum + one.placeOrderMessages, 0) ?? 1 };
  }

  toRedis(saleId: string): Promise<MessageCount | 'unreachable'> {
    return this.count(saleId, ['seckill.sync-stock']);
  }

  /** The response of this instance to `count-unjudged`. @throws InfrastructureError */
  async undecided(saleId?: string): Promise<ResponseOf<'count-unjudged'>> {
    const instances = await this.queues.instances('order.place-order');
    const depths = Object.values(await this.queues.queueDepths(toPostgres, saleId));
    return {
      placeOrderMessages: depths.reduce((sum, { ready, unsettled }) => sum + ready + unsettled, 0),
      instances,
      consumes: this.queues.consumes('order.place-order'),
    };
  }

  private async count(saleId: string, names: readonly QueueName[]): Promise<MessageCount | 'unreachable'> {
    try {
      const depths = Object.values(await this.queues.queueDepths(names, saleId));
      return {
        own: depths.reduce((sum, { unsettled }) => sum + unsettled, 0),
        ofAnySale: depths.reduce((sum, { ready }) => sum + ready, 0),
      };
    } catch (error) {
      if (error instanceof InfrastructureError) return 'unreachable';
      throw error;
    }
  }
}

/** Whether all instances that consume the queue have answered. */
const isComplete = (all: readonly ResponseOf<'count-unjudged'>[]): boolean =>
  all.filter(({ consumes }) => consumes).length >= Math.max(...all.map(({ instances }) => instances));
