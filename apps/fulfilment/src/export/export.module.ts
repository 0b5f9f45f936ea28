import { configToken, TextCipher } from '@floodgate/platform';
import { Module } from '@nestjs/common';
import type { Config } from '../config.js';
import { DocumentModule } from '../document/document.module.js';
import { SoldOrdersModule } from '../sold-orders/sold-orders.module.js';
import { MakeExportsJob } from './make-exports.job.js';
import { OrderExportController } from './order-export.controller.js';
import { exportCipher, OrderExportStore } from './order-export.store.js';

/** Files with the orders that a filter finds. */
@Module({
  imports: [DocumentModule, SoldOrdersModule],
  controllers: [OrderExportController],
  providers: [
    MakeExportsJob,
    OrderExportStore,
    {
      provide: exportCipher,
      useFactory: (config: Config) => new TextCipher(config.RECIPIENT_KEYS, 'floodgate order export', 'RECIPIENT_KEYS'),
      inject: [configToken],
    },
  ],
})
export class ExportModule {}
