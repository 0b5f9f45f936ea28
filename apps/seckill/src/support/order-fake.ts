import {
  stockAccount,
  type ResponseOf,
  type RequestOf,
  type LaneLoad,
  type MessageBody,
  type SyncRow,
  type TakeBack,
} from '@floodgate/contracts';
import { Answers, Consume, Publisher, type DeliveryOf } from '@floodgate/platform';
import { Controller, Inject, type Type } from '@nestjs/common';

/** The data of the simulated order service in tests of seckill: its lanes and rows, and the messages that it received. */
export class FakeOrderRecords {
  lanes: ResponseOf<'list-lanes'>['lanes'] = [];
  rows: SyncRow[] = [];
  undecided = 0;
  /** The number of order processes that consume reservations. Each counts only its own undecided reservations. */
  instances = 1;
  /** Whether the order service books transfers to another lane. */
  recordsTransfers = true;
  /** Runs before reservations count as placed. It may wait, or fail. */
  beforePlacing: (rids: string[]) => Promise<void> = () => Promise.resolve();
  /** What the queue answers to a direct attempt. */
  decideInQueue: (
    attempt: RequestOf<'reserve-in-queue'>['attempts'][number],
  ) => ResponseOf<'reserve-in-queue'>['results'][number] = () => ({ word: 'granted' });
  /** How often a load has asked for the undecided reservations. */
  counts = 0;
  readonly placed: MessageBody<'place-order'>[] = [];
  readonly takenBack: MessageBody<'book-take-back'>[] = [];
  readonly loaded: MessageBody<'lane.loaded'>[] = [];
  readonly rebuilds: MessageBody<'rebuild-lanes'>[] = [];
  readonly failures: MessageBody<'sale.arm-failed'>[] = [];

  /** The reservation ids of all published reservations. A reservation id is repeated if its reservation was published several times. */
  get placedRids(): string[] {
    return this.placed.flatMap(({ reservations }) => reservations.map(({ rid }) => rid));
  }
}

/** A simulated order service on a real broker. @param undecided returns the number of undecided messages in this instance */
export function orderFake(
  records: FakeOrderRecords,
  undecided: () => number | Promise<number> = () => records.undecided,
): Type {
  @Controller()
  class OrderFake {
    constructor(@Inject(Publisher) private readonly publisher: Publisher) {}

    @Answers('list-lane-states')
    listLaneStates(): ResponseOf<'list-lane-states'> {
      return { lanes: records.lanes };
    }

    @Answers('list-lanes')
    listLanes({ saleIds }: RequestOf<'list-lanes'>): ResponseOf<'list-lanes'> {
      return { lanes: records.lanes.filter(({ saleId }) => saleIds?.includes(saleId) ?? true) };
    }

    @Answers('read-rows')
    readRows({ saleId, after, limit }: RequestOf<'read-rows'>): ResponseOf<'read-rows'> {
      const all = records.rows
        .filter(({ rid }) => rid.startsWith(`${saleId}.`) && (after === null || rid > after))
        .sort((a, b) => (a.rid < b.rid ? -1 : 1));
      // Two rows at a time, so that tests have more than one page.
      const rows = all.slice(0, Math.min(limit, 2));
      return { rows, next: all.length > rows.length ? rows.at(-1)!.rid : null };
    }

    @Answers('count-unjudged')
    async countUndecided(): Promise<ResponseOf<'count-unjudged'>> {
      records.counts++;
      return { placeOrderMessages: await undecided(), instances: records.instances, consumes: true };
    }

    @Answers('reserve-in-queue')
    reserveInQueue({ attempts }: RequestOf<'reserve-in-queue'>): ResponseOf<'reserve-in-queue'> {
      return { results: attempts.map(records.decideInQueue) };
    }

    @Consume('order.place-order')
    async place(deliveries: DeliveryOf<'order.place-order'>[]): Promise<void> {
      for (const { body } of deliveries) {
        await records.beforePlacing(body.reservations.map(({ rid }) => rid));
        records.placed.push(body);
      }
    }

    @Consume('order.book-take-back')
    async record(deliveries: DeliveryOf<'order.book-take-back'>[]): Promise<void> {
      for (const { body } of deliveries) {
        records.takenBack.push(body);
        if (records.recordsTransfers)
          for (const takeBack of body.takeBacks)
            if (takeBack.toLane !== undefined) await this.transfer(body, { ...takeBack, toLane: takeBack.toLane });
      }
    }

    private async transfer(
      { saleId, lane }: MessageBody<'book-take-back'>,
      { toLane, itemId, quantity, ...taken }: TakeBack & { toLane: number },
    ): Promise<void> {
      const allotment = (of: number, units: number) => {
        const item = records.lanes
          .find((one) => one.saleId === saleId && one.lane === of)!
          .items.find((one) => one.itemId === itemId)!;
        Object.assign(item, { allotment: item.allotment + units, allotmentVersion: (item.allotmentVersion ?? 0) + 1 });
        return { itemId, allotment: item.allotment, version: item.allotmentVersion! };
      };
      const row: SyncRow = {
        ...taken,
        accountId: stockAccount,
        ipHash: '',
        items: [{ itemId, quantity }],
        version: 1,
        holds: false,
        settled: true,
      };
      await this.publisher.publish('sync-stock', {
        saleId,
        lane,
        rows: [row],
        allotments: [allotment(lane, -quantity)],
        given: { lane: toLane, allotment: allotment(toLane, quantity) },
      });
    }

    @Consume('order.note-loaded')
    async note(deliveries: DeliveryOf<'order.note-loaded'>[]): Promise<void> {
      for (const { body } of deliveries) {
        records.loaded.push(body);
        for (const lane of records.lanes)
          if (lane.saleId === body.saleId && lane.lane === body.lane) lane.loadedEpoch = body.epoch;
      }
    }

    @Consume('promotion.note-armed')
    async noteFailure(deliveries: DeliveryOf<'promotion.note-armed'>[]): Promise<void> {
      for (const delivery of deliveries) if (delivery.name === 'sale.arm-failed') records.failures.push(delivery.body);
    }

    @Consume('order.rebuild-lanes')
    async rebuild(deliveries: DeliveryOf<'order.rebuild-lanes'>[]): Promise<void> {
      for (const { body } of deliveries) {
        records.rebuilds.push(body);
        const raised: LaneLoad[] = [];
        for (const lane of records.lanes) {
          if (
            !body.seen.some(
              (seen) => seen.saleId === lane.saleId && seen.lane === lane.lane && seen.epoch === lane.epoch,
            )
          )
            continue;
          lane.epoch++;
          const { loadedEpoch: _loadedEpoch, ...load } = lane;
          raised.push(load);
        }
        if (raised.length > 0) await this.publisher.publish('load-lanes', { reason: 'rebuild', lanes: raised });
      }
    }
  }
  return OrderFake;
}
