import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { AdmissionModule } from '../admission/admission.module.js';
import { ServicesModule } from '../services.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { PricesController } from './prices.controller.js';
import { SaleListController } from './sale-list.controller.js';
import { SaleList } from './sale-list.js';
import { SalePartsController } from './sale-parts.controller.js';
import { SaleParts } from './sale-parts.js';
import { SaleSearch } from './sale-search.js';
import { SaleController } from './sale.controller.js';

/** Sales as buyers see them: list, search, description, prices and stock. */
@Module({
  imports: [AdmissionModule, SaleCacheModule, ServicesModule, SwitchesModule],
  controllers: [PricesController, SaleController, SaleListController, SalePartsController],
  providers: [SaleList, SaleParts, SaleSearch],
  exports: [SaleParts],
})
export class SaleModule {}
