import { JobsModule, OutboxModule, PostgresModule, type PostgresOptions } from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import type { Config } from './config.js';
import { DeliveryModule, type DeliveryConfig } from './delivery/delivery.module.js';
import { PartnerEntity } from './delivery/partner/account/partner.entity.js';
import { ExclusionModule } from './exclusion/exclusion.module.js';
import { HealthModule } from './health/health.module.js';
import { migrations } from './migrations/migrations.js';
import { ParkedModule } from './parked/parked.module.js';
import { PaymentModule, type PaymentConfig } from './payment/payment.module.js';
import { PurchaseModule } from './purchase/purchase.module.js';
import { QueueModule } from './queue/queue.module.js';
import { RaffleModule, type RaffleConfig } from './raffle/raffle.module.js';
import { RecordsModule, type RecordsConfig } from './records/records.module.js';
import { StockModule, type StockConfig } from './stock/stock.module.js';
import { UpgradeModule } from './upgrade/upgrade.module.js';

/** The Postgres schema that this app owns. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'orders',
  migrations,
  entities: [PartnerEntity],
  applicationName: 'order',
};

/** Each module is given the modules below it, and can inject only what they export. */
@Module({})
export class AppModule {
  static with(
    config: Pick<Config, 'DATABASE_URL'> & StockConfig & RaffleConfig & PaymentConfig & DeliveryConfig & RecordsConfig,
  ): DynamicModule {
    const secrets = {
      code: config.CODE_KEYS.map(({ secret }) => secret),
      codeFingerprint: [config.CODE_FINGERPRINT_KEY],
    };
    const keys = {
      setting: 'CODE_KEYS',
      secret: 'code',
      ids: config.CODE_KEYS.map(({ id }) => id),
      tables: ['code', 'partner'],
    };
    const stock = StockModule.with(config);
    const purchase = PurchaseModule.with([stock]);
    const queue = QueueModule.with([stock, purchase]);
    const raffle = RaffleModule.with([stock, purchase], config);
    const exclusion = ExclusionModule.with([stock, purchase, queue, raffle]);
    const payment = PaymentModule.with([stock, purchase, exclusion], config);
    const parked = ParkedModule.with([purchase]);
    return {
      module: AppModule,
      imports: [
        JobsModule,
        PostgresModule.forRoot({ url: config.DATABASE_URL, ...postgres, secrets, keys }),
        OutboxModule,
        DeliveryModule.with([stock, purchase, payment], config),
        RecordsModule.with([stock, purchase, queue, payment], config),
        HealthModule.with([queue, payment, parked]),
        UpgradeModule.with([stock, queue]),
      ],
    };
  }
}
