import { accept, saleOfReservation, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, createLogger, errorText } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Fence } from '../fence/fence.js';
import { LaneList } from '../fence/lane-list.js';
import { RecordStore } from '../stock/record.store.js';
import { RedisServers } from '../stock/redis-servers.js';
import { ofAccount } from '../relay/publish-reservations.js';
import { LaneReader, redisAway } from './lane-reader.js';

const holdsPage = 500;

/** Reads reservations and stock from Redis, for buyers whose order does not exist yet, and for the audit. */
@Controller()
export class RecordsController {
  private readonly logger = createLogger('records');

  constructor(
    private readonly records: RecordStore,
    private readonly fence: Fence,
    private readonly list: LaneList,
    private readonly reader: LaneReader,
    private readonly servers: RedisServers,
  ) {}

  /**
   * Finds a reservation by its id. `sure` is false if Redis is down or may have lost the reservation. Then `found: null` does not mean that
   * there is none.
   */
  @Answers('find-reservation')
  async findReservation({ rid }: RequestOf<'find-reservation'>): Promise<ResponseOf<'find-reservation'>> {
    const saleId = saleOfReservation(rid);
    if (saleId === null) return { found: null, sure: true };
    try {
      const lanes = await this.fence.findLanes(saleId);
      for (const lane of lanes) {
        const row = await this.records.find(lane.keys, rid);
        if (!row) continue;
        const { settled: _settled, ...found } = row;
        return { found: { ...ofAccount(found), lane: lane.lane }, sure: true };
      }
      // A demoted server has replaced its data with that of its successor, which may lack the last reservations.
      const arePrimaries = await Promise.all(lanes.map((lane) => this.servers.isPrimary(lane.keys.sale)));
      if (arePrimaries.includes(false)) return { found: null, sure: false };
      // If the list of lanes is known and the sale has no lane, there is certainly no reservation.
      return {
        found: null,
        sure: this.list.known && lanes.every((lane) => lane.open && lane.view?.lanes === lanes.length),
      };
    } catch (error) {
      this.logger.debug(errorText(error));
      return { found: null, sure: false };
    }
  }

  @Answers('find-reservations')
  async findReservations({ rids }: RequestOf<'find-reservations'>): Promise<ResponseOf<'find-reservations'>> {
    return {
      all: await Promise.all(rids.map((rid) => this.findReservation({ rid }))),
    };
  }

  @Answers('audit-lane')
  async auditLane({ saleId, lane: number }: RequestOf<'audit-lane'>): Promise<ResponseOf<'audit-lane'>> {
    return this.reader.withLane(saleId, number, async (lane) => {
      await this.fence.check([lane], { whole: true });
      const counts = await this.records.count(lane.keys);
      const stock = (lane.view?.items ?? []).map(({ itemId, available, unsettled }) => ({
        itemId,
        available,
        unsettled,
      }));
      const { view } = lane;
      const mayAdmit = !!view && view.nowMs < view.closesAtMs && view.state !== 'ENDED' && view.state !== 'WITHDRAWN';
      return accept({ epoch: lane.epoch, selling: lane.open, mayAdmit, stock, ...counts });
    });
  }

  @Answers('count-free-units')
  async countFreeUnits({ saleIds }: RequestOf<'count-free-units'>): Promise<ResponseOf<'count-free-units'>> {
    try {
      const sales = await Promise.all(
        saleIds.map(async (saleId) => ({ saleId, lanes: await this.fence.findLanes(saleId) })),
      );
      await this.fence.check(sales.flatMap(({ lanes }) => lanes));
      return accept(
        sales
          .filter(({ lanes: [first, ...others] }) => first?.view?.lanes === 1 + others.length)
          .filter(({ lanes }) => lanes.every(({ present }) => present))
          .map(({ saleId, lanes }) => ({
            saleId,
            units: lanes
              .flatMap(({ view }) => view?.items ?? [])
              .reduce((sum, item) => sum + Math.max(0, item.available), 0),
          })),
      );
    } catch (error) {
      this.logger.debug(errorText(error));
      return redisAway();
    }
  }

  /**
   * A page of all reservations of a lane, unsorted. A reservation may be on two pages, but none is left out. The first cursor is '' or '0'.
   */
  @Answers('list-holds')
  async listHolds({ saleId, lane: number, cursor }: RequestOf<'list-holds'>): Promise<ResponseOf<'list-holds'>> {
    return this.reader.withLane(saleId, number, async (lane) => {
      return accept(await this.records.list(lane.keys, cursor || null, holdsPage));
    });
  }
}
