import { Module, type DynamicModule } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { JobsModule, OutboxModule, PostgresModule, type PostgresOptions } from '@floodgate/platform';
import { ActivityController } from './activity/activity.controller.js';
import { ActivityEntity } from './activity/activity.entity.js';
import { ActivityStore } from './activity/activity.store.js';
import { ApprovalController } from './activity/approval.controller.js';
import { ApiKeyController } from './api-keys/api-key.controller.js';
import { ApiKeyEntity } from './api-keys/api-key.entity.js';
import { ApiKeyStore } from './api-keys/api-key.store.js';
import { AudienceController } from './audience/audience.controller.js';
import { AudienceMembers } from './audience/audience.members.js';
import { AccountDataController } from './audit-log/account-data.controller.js';
import { AuditLogController } from './audit-log/audit-log.controller.js';
import { AuditLogEntity } from './audit-log/audit-log.entity.js';
import { AuditLogStore } from './audit-log/audit-log.store.js';
import { PseudonymEntity } from './audit-log/pseudonym.entity.js';
import { PseudonymStore } from './audit-log/pseudonym.store.js';
import { AbuseStore } from './block-list/abuse.store.js';
import { BlockListController } from './block-list/block-list.controller.js';
import { BlockListEntity } from './block-list/block-list.entity.js';
import { BlockListStore } from './block-list/block-list.store.js';
import { EndedLoginController } from './block-list/ended-login.controller.js';
import { EndedLoginStore } from './block-list/ended-login.store.js';
import type { Config } from './config.js';
import { migrations } from './migrations/migrations.js';
import { DoctorController } from './doctor/doctor.controller.js';
import { PictureDecoder } from './picture/decode/picture-decoder.js';
import { OldPicturesJob } from './picture/old-pictures.job.js';
import { PictureSizeStore } from './picture/picture-size.store.js';
import { PictureController } from './picture/picture.controller.js';
import { PictureStore } from './picture/picture.store.js';
import { UnusedPicturesJob } from './picture/unused-pictures.job.js';
import { RehearsalController } from './rehearsal/rehearsal.controller.js';
import { RehearsalJob } from './rehearsal/rehearsal.job.js';
import { RehearsalStore } from './rehearsal/rehearsal.store.js';
import { ArchiveConsumer } from './sale/archive.consumer.js';
import { ArchiveStore } from './sale/archive.store.js';
import { ArmConsumer } from './sale/arming/arm.consumer.js';
import { ArmJob } from './sale/arming/arm.job.js';
import { PreflightFacts } from './sale/preflight/preflight.facts.js';
import { DraftCodes } from './sale/draft/draft-codes.js';
import { CodeShortageController } from './sale/preflight/code-shortage.controller.js';
import { ComparisonController } from './sale/change/comparison.controller.js';
import { ProposalController } from './sale/change/proposal.controller.js';
import { UpdateController } from './sale/change/update.controller.js';
import { CopyController } from './sale/draft/copy.controller.js';
import { DraftController } from './sale/draft/draft.controller.js';
import { LostData } from './sale/draft/lost-data.js';
import { LineController } from './sale/line.controller.js';
import { SaleController } from './sale/sale.controller.js';
import { lanesMaxToken } from './sale/sale.lanes.js';
import { SaleEntity } from './sale/sale.entity.js';
import { SaleNews } from './sale/sale-news.js';
import { SaleStore } from './sale/sale.store.js';
import { StockConsumer } from './sale/stock.consumer.js';
import { SaleDefaultsEntity } from './shop/sale-defaults.entity.js';
import { SaleDefaultsStore } from './shop/sale-defaults.store.js';
import { ShopController } from './shop/shop.controller.js';
import { ShopEntity } from './shop/shop.entity.js';
import { ShopStore } from './shop/shop.store.js';
import { SaleWords } from './sale/search/sale-words.store.js';
import { EarlierProductsController } from './sale/search/earlier-products.controller.js';
import { SearchController } from './sale/search/search.controller.js';
import { SelfPublisherStore } from './staff/self-publisher.store.js';
import { SelfPublishingController } from './staff/self-publishing.controller.js';
import { StaffListStore } from './staff/staff-list.store.js';
import { StaffLoginStore } from './staff/staff-login.store.js';
import { StaffMemberEntity } from './staff/staff-member.entity.js';
import { StaffController } from './staff/staff.controller.js';
import { SwitchController } from './switches/switch.controller.js';
import { SwitchEntity } from './switches/switch.entity.js';
import { productionToken, SwitchStore } from './switches/switch.store.js';

/** The tables that have a repository. */
const entities = [
  SaleEntity,
  ActivityEntity,
  ApiKeyEntity,
  AuditLogEntity,
  BlockListEntity,
  PseudonymEntity,
  SwitchEntity,
  ShopEntity,
  SaleDefaultsEntity,
  StaffMemberEntity,
];

/** The connection options for the Postgres schema of this app. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'promotion',
  migrations,
  entities,
  applicationName: 'promotion',
};
const controllers = [
  DraftController,
  UpdateController,
  SaleController,
  RehearsalController,
  ArmConsumer,
  ArchiveConsumer,
  StockConsumer,
  AuditLogController,
  AccountDataController,
  BlockListController,
  EndedLoginController,
  AudienceController,
  SwitchController,
  ShopController,
  PictureController,
  ApiKeyController,
  StaffController,
  SelfPublishingController,
  SearchController,
  EarlierProductsController,
  CopyController,
  ActivityController,
  ApprovalController,
  ProposalController,
  CodeShortageController,
  ComparisonController,
  LineController,
  DoctorController,
];
const settings = (config: Partial<Config>) => [
  { provide: productionToken, useValue: config.NODE_ENV === 'production' },
  { provide: lanesMaxToken, useValue: config.SALE_LANES ?? 1 },
];

/** Sales and their approval. Owns the Postgres schema `promotion`. */
@Module({})
export class AppModule {
  static with(config: Pick<Config, 'DATABASE_URL'> & Partial<Config>): DynamicModule {
    return {
      module: AppModule,
      imports: [
        JobsModule,
        PostgresModule.forRoot({ url: config.DATABASE_URL, ...postgres }),
        TypeOrmModule.forFeature(entities),
        OutboxModule,
      ],
      controllers,
      providers: [
        SaleStore,
        ArchiveStore,
        SaleNews,
        ActivityStore,
        RehearsalStore,
        RehearsalJob,
        AuditLogStore,
        PseudonymStore,
        PreflightFacts,
        DraftCodes,
        LostData,
        ArmJob,
        BlockListStore,
        EndedLoginStore,
        AbuseStore,
        AudienceMembers,
        SwitchStore,
        ShopStore,
        SaleDefaultsStore,
        PictureStore,
        PictureSizeStore,
        PictureDecoder,
        OldPicturesJob,
        UnusedPicturesJob,
        ApiKeyStore,
        StaffListStore,
        StaffLoginStore,
        SelfPublisherStore,
        SaleWords,
        ...settings(config),
      ],
    };
  }
}
