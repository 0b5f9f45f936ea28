import { Module, type DynamicModule, type ModuleMetadata } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  JobsModule,
  OutboundClient,
  OutboxModule,
  PostgresModule,
  TextCipher,
  type PostgresOptions,
} from '@floodgate/platform';
import type { Config } from './config.js';
import { DoctorController } from './doctor/doctor.controller.js';
import { DoctorStore } from './doctor/doctor.store.js';
import { eventParts } from './events/events.parts.js';
import { exportParts } from './export/export.parts.js';
import { exportCipher } from './export/order-export.store.js';
import { migrations } from './migrations/migrations.js';
import { parcelParts } from './parcel/parcel.parts.js';
import { RecipientCipher } from './recipient/recipient.cipher.js';
import { personParts } from './person/person.parts.js';
import { recipientParts } from './recipient/recipient.parts.js';
import { soldOrderParts } from './sold-orders/sold-orders.parts.js';
import { WebhookEntity } from './webhooks/webhook.entity.js';
import { WebhookSecrets } from './webhooks/webhook.secrets.js';
import { webhookParts } from './webhooks/webhooks.parts.js';

const entities = [WebhookEntity];
/** The connection options for the Postgres schema of this app. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'fulfilment',
  migrations,
  entities,
  applicationName: 'fulfilment',
  // Staff and exports can wait a moment. The connections are for the order service.
  connectionsMax: 5,
};

const parts: readonly Required<Pick<ModuleMetadata, 'controllers' | 'providers'>>[] = [
  soldOrderParts,
  recipientParts,
  parcelParts,
  exportParts,
  eventParts,
  webhookParts,
  personParts,
];

/** Finds, delivers and exports paid orders. Owns the Postgres schema `fulfilment`. Money and units belong to the order service. */
@Module({})
export class AppModule {
  static with(config: Pick<Config, 'DATABASE_URL' | 'RECIPIENT_KEYS'> & Partial<Config>): DynamicModule {
    return {
      module: AppModule,
      imports: [
        JobsModule,
        PostgresModule.forRoot({
          url: config.DATABASE_URL,
          ...postgres,
          secrets: { recipient: config.RECIPIENT_KEYS.map(({ secret }) => secret) },
        }),
        TypeOrmModule.forFeature(entities),
        OutboxModule,
      ],
      controllers: [...parts.flatMap(({ controllers }) => controllers), DoctorController],
      providers: [
        {
          provide: exportCipher,
          useFactory: () => new TextCipher(config.RECIPIENT_KEYS, 'floodgate order export', 'RECIPIENT_KEYS'),
        },
        { provide: WebhookSecrets, useFactory: () => new WebhookSecrets(config.RECIPIENT_KEYS) },
        // In production, the URLs that merchants save must be on the public internet. In development, they may also be on this machine.
        {
          provide: OutboundClient,
          useValue: new OutboundClient({
            reach: config.NODE_ENV === 'production' ? 'public' : 'any',
            timeoutMs: 10_000,
            openPorts: config.OUTBOUND_PORTS,
          }),
        },
        { provide: RecipientCipher, useFactory: () => new RecipientCipher(config.RECIPIENT_KEYS) },
        ...parts.flatMap(({ providers }) => providers),
        DoctorStore,
      ],
    };
  }
}
