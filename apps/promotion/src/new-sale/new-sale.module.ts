import { Module } from '@nestjs/common';
import { SaleModule } from '../sale/sale.module.js';
import { ShopModule } from '../shop/shop.module.js';
import { NewSaleController } from './new-sale.controller.js';
import { ShopFactsReader } from './shop-facts.reader.js';
import { UpdateSaleController } from './update-sale.controller.js';

/** Applies the shop's defaults to new sales, and to whatever a patch adds to a draft. */
@Module({
  imports: [SaleModule, ShopModule],
  controllers: [NewSaleController, UpdateSaleController],
  providers: [ShopFactsReader],
})
export class NewSaleModule {}
