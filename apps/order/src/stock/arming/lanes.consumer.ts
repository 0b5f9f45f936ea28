import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers, Consume, crashPoint, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleStore } from '../sale/sale.store.js';
import { ArmingMessages } from './arming-messages.js';

/**
 * Manages the lanes and their epochs. Postgres counts the loads, so a Redis that has lost data can be recognised by its
 * old epoch.
 */
@Controller()
export class LanesConsumer {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly messages: ArmingMessages,
  ) {}

  @Consume('order.note-loaded')
  async loaded([message]: DeliveryOf<'order.note-loaded'>[]): Promise<void> {
    const { saleId, lane, epoch } = message!.body;
    await this.database.transaction(async (tx) => {
      if (await this.sales.noteLoaded(tx, saleId, lane, epoch)) await this.messages.armed(tx, saleId);
    });
  }

  /** The message is repeated until seckill gets a response. Lanes whose epoch was raised already stay unchanged. */
  @Consume('order.rebuild-lanes')
  async rebuild([message]: DeliveryOf<'order.rebuild-lanes'>[]): Promise<void> {
    const { seen } = message!.body;
    await this.database.transaction(async (tx) => {
      if (await this.sales.raiseEpochs(tx, seen)) await this.messages.load(tx, 'rebuild', seen);
      crashPoint('rebuild.before-commit');
    });
    crashPoint('rebuild.after-commit');
  }

  @Answers('list-lane-states')
  async listStates(): Promise<ResponseOf<'list-lane-states'>> {
    return { lanes: await this.sales.laneStates() };
  }

  @Answers('list-lanes')
  async list({ saleIds }: RequestOf<'list-lanes'>): Promise<ResponseOf<'list-lanes'>> {
    const wanted = saleIds && (await this.sales.laneStates()).filter(({ saleId }) => saleIds.includes(saleId));
    return { lanes: await this.sales.laneLoads(this.database, wanted) };
  }
}
