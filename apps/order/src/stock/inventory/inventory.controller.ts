import { because, refuseField, skuSchema, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { unitsMax } from '../warehouse/warehouse.js';
import { InventoryStore } from './inventory.store.js';

/** Lets an operator read and count the real stock. The gateway has checked the role. */
@Controller()
export class InventoryController {
  constructor(private readonly inventory: InventoryStore) {}

  @Answers('getInventory')
  get({ path: { skuId }, query }: RequestOf<'getInventory'>): Promise<ResponseOf<'getInventory'>> {
    const { merchantId = null } = query;
    return this.inventory.find(skuSchema.parse(skuId), merchantId);
  }

  @Answers('setInventory')
  async set({
    actor,
    path: { skuId },
    query,
    body: { units },
  }: RequestOf<'setInventory'>): Promise<ResponseOf<'setInventory'>> {
    const { merchantId = null } = query;
    if (units > unitsMax) return refuseField('/units', because('inventory-too-large', { max: unitsMax }));
    return this.inventory.count(skuSchema.parse(skuId), merchantId, units, actor.accountId);
  }
}
