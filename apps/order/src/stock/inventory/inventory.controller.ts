import { because, refuseField, type Answer, type Ask } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { unitsMax } from '../warehouse/warehouse.js';
import { InventoryStore } from './inventory.store.js';

/** Lets an operator read and count the real stock. The gateway has checked the role. */
@Controller()
export class InventoryController {
  constructor(private readonly inventory: InventoryStore) {}

  @Answers('get-inventory')
  get({ skuId, merchantId = null }: Ask<'get-inventory'>): Promise<Answer<'get-inventory'>> {
    return this.inventory.find(skuId, merchantId);
  }

  @Answers('set-inventory')
  async set({ actor, skuId, merchantId = null, units }: Ask<'set-inventory'>): Promise<Answer<'set-inventory'>> {
    if (units > unitsMax) return refuseField('/units', because('inventory-too-large', { max: unitsMax }));
    return this.inventory.count(skuId, merchantId, units, actor.accountId);
  }
}
