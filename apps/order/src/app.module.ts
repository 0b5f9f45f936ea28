import { JobsModule, OutboxModule, PostgresModule, type PostgresOptions } from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import type { Config } from './config.js';
import { DeliveryModule, type DeliveryConfig } from './delivery/delivery.module.js';
import { PartnerEntity } from './delivery/partner/account/partner.entity.js';
import { migrations } from './migrations/migrations.js';
import { ParkedModule } from './parked/parked.module.js';
import { PaymentModule, type PaymentConfig } from './payment/payment.module.js';
import { PurchaseModule, type PurchaseConfig } from './purchase/purchase.module.js';
import { RecordsModule, type RecordsConfig } from './records/records.module.js';
import { StockModule, type StockConfig } from './stock/stock.module.js';

/** The Postgres schema that this app owns. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'orders',
  migrations,
  entities: [PartnerEntity],
  applicationName: 'order',
};

/** Everything after a reservation. Each module gets the modules below it, and can use only what they export. */
@Module({})
export class AppModule {
  static with(
    config: Pick<Config, 'DATABASE_URL'> &
      StockConfig &
      PurchaseConfig &
      PaymentConfig &
      DeliveryConfig &
      RecordsConfig,
  ): DynamicModule {
    const secrets = {
      code: config.CODE_KEYS.map(({ secret }) => secret),
      codeFingerprint: [config.CODE_FINGERPRINT_KEY],
    };
    const stock = StockModule.with(config);
    const purchase = PurchaseModule.with([stock], config);
    const payment = PaymentModule.with([stock, purchase], config);
    return {
      module: AppModule,
      imports: [
        JobsModule,
        PostgresModule.forRoot({ url: config.DATABASE_URL, ...postgres, secrets }),
        OutboxModule,
        DeliveryModule.with([stock, purchase, payment], config),
        RecordsModule.with([stock, purchase, payment], config),
        ParkedModule.with([purchase]),
      ],
    };
  }
}
