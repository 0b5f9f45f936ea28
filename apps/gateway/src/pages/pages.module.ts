import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { SaleModule } from '../sale/sale.module.js';
import { PageFiles } from './page-files.js';

/** Serves the files of the storefront and the console. */
@Module({
  imports: [SaleCacheModule, SaleModule],
  providers: [PageFiles],
  exports: [PageFiles],
})
export class PagesModule {}
