import {
  ConfigModule,
  configToken,
  JobsModule,
  OutboxModule,
  PostgresModule,
  type PostgresOptions,
} from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import type { Config } from './config.js';
import { DoctorModule } from './doctor/doctor.module.js';
import { DocumentModule } from './document/document.module.js';
import { EventsModule } from './events/events.module.js';
import { ExportModule } from './export/export.module.js';
import { migrations } from './migrations/migrations.js';
import { NotifyBuyerModule } from './notify-buyer/notify-buyer.module.js';
import { ParcelModule } from './parcel/parcel.module.js';
import { PersonModule } from './person/person.module.js';
import { RecipientModule } from './recipient/recipient.module.js';
import { SoldOrdersModule } from './sold-orders/sold-orders.module.js';
import { UpgradeModule } from './upgrade/upgrade.module.js';
import { WebhookEntity } from './webhooks/webhook.entity.js';
import { WebhooksModule } from './webhooks/webhooks.module.js';

/** The connection options for the Postgres schema of this app. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'fulfilment',
  migrations,
  entities: [WebhookEntity],
  applicationName: 'fulfilment',
  // Staff and exports can wait a moment. The connections are for the order service.
  connectionsMax: 5,
};

/**
 * Finds, delivers and exports paid orders. Owns the Postgres schema `fulfilment`. Money and units belong to the order
 * service.
 */
@Module({
  imports: [
    DoctorModule,
    DocumentModule,
    EventsModule,
    ExportModule,
    NotifyBuyerModule,
    ParcelModule,
    PersonModule,
    RecipientModule,
    SoldOrdersModule,
    UpgradeModule,
    WebhooksModule,
  ],
})
export class AppModule {
  static with(config: Pick<Config, 'DATABASE_URL' | 'RECIPIENT_KEYS'> & Partial<Config>): DynamicModule {
    return {
      module: AppModule,
      imports: [
        ConfigModule.forRoot({ provide: configToken, useValue: config }),
        JobsModule,
        PostgresModule.forRoot({
          url: config.DATABASE_URL,
          ...postgres,
          secrets: { recipient: config.RECIPIENT_KEYS.map(({ secret }) => secret) },
          keys: {
            setting: 'RECIPIENT_KEYS',
            secret: 'recipient',
            ids: config.RECIPIENT_KEYS.map(({ id }) => id),
            tables: ['recipient', 'order_export_piece', 'webhook'],
          },
        }),
        OutboxModule,
      ],
    };
  }
}
