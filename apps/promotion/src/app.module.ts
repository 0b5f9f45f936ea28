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
import { Sale1764000000000 } from './migrations/1764000000000-sale.migration.js';
import { Switch1765000007000 } from './migrations/1765000007000-switch.migration.js';
import { AuditLog1765000008001 } from './migrations/1765000008001-audit-log.migration.js';
import { BlockList1765000008002 } from './migrations/1765000008002-block-list.migration.js';
import { Preflight1765000008003 } from './migrations/1765000008003-preflight.migration.js';
import { Audience1765000008004 } from './migrations/1765000008004-audience.migration.js';
import { OutboxOrigin1765000011001 } from './migrations/1765000011001-outbox-origin.migration.js';
import { SaleChangedIn1766000014001 } from './migrations/1766000014001-sale-changed-in.migration.js';
import { EditDrafts1767000018001 } from './migrations/1767000018001-edit-drafts.migration.js';
import { SaleCodes1767000019001 } from './migrations/1767000019001-sale-codes.migration.js';
import { AudienceCodeText1767000019002 } from './migrations/1767000019002-audience-code-text.migration.js';
import { SaleLanes1766000013001 } from './migrations/1766000013001-sale-lanes.migration.js';
import { AfterDecline1767000020002 } from './migrations/1767000020002-after-decline.migration.js';
import { AuditText1772000059303 } from './migrations/1772000059303-audit-text.migration.js';
import { Pseudonym1768000023011 } from './migrations/1768000023011-pseudonym.migration.js';
import { ArchivedSale1768000023012 } from './migrations/1768000023012-archived-sale.migration.js';
import { PurgedSale1768000026011 } from './migrations/1768000026011-purged-sale.migration.js';
import { Shop1769000030001 } from './migrations/1769000030001-shop.migration.js';
import { SaleSearch1769000030002 } from './migrations/1769000030002-sale-search.migration.js';
import { SaleProposal1769000030003 } from './migrations/1769000030003-sale-proposal.migration.js';
import { Returns1769000045002 } from './migrations/1769000045002-returns.migration.js';
import { Activity1769000045010 } from './migrations/1769000045010-activity.migration.js';
import { OneSession1769000045011 } from './migrations/1769000045011-one-session.migration.js';
import { Recipient1769000046001 } from './migrations/1769000046001-recipient.migration.js';
import { AddCollectBy1770000047001 } from './migrations/1770000047001-collect-by.migration.js';
import { CopiedFrom1769000047001 } from './migrations/1769000047001-copied-from.migration.js';
import { ApiKey1772000059201 } from './migrations/1772000059201-api-key.migration.js';
import { MoreTerms1773000063001 } from './migrations/1773000063001-more-terms.migration.js';
import { Picture1774000065001 } from './migrations/1774000065001-picture.migration.js';
import { PausedByMerchant1775000067601 } from './migrations/1775000067601-paused-by-merchant.migration.js';
import { AnnounceOffers1776000076103 } from './migrations/1776000076103-announce-offers.migration.js';
import { DrawTerms1779000079102 } from './migrations/1779000079102-draw-terms.migration.js';
import { PersonRule1777000077101 } from './migrations/1777000077101-person-rule.migration.js';
import { EndedLogin1777000077401 } from './migrations/1777000077401-ended-login.migration.js';
import { Staff1777000077600 } from './migrations/1777000077600-staff.migration.js';
import { TermsText1778000078401 } from './migrations/1778000078401-terms-text.migration.js';
import { PictureSize1780000080501 } from './migrations/1780000080501-picture-size.migration.js';
import { SelfPublisher1781000081101 } from './migrations/1781000081101-self-publisher.migration.js';
import { SaleDefaults1781000081201 } from './migrations/1781000081201-sale-defaults.migration.js';
import { DoctorReport1781000083401 } from './migrations/1781000083401-doctor-report.migration.js';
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
const migrations = [
  Sale1764000000000,
  Switch1765000007000,
  AuditLog1765000008001,
  BlockList1765000008002,
  Preflight1765000008003,
  Audience1765000008004,
  OutboxOrigin1765000011001,
  SaleLanes1766000013001,
  SaleChangedIn1766000014001,
  EditDrafts1767000018001,
  SaleCodes1767000019001,
  AudienceCodeText1767000019002,
  AfterDecline1767000020002,
  Pseudonym1768000023011,
  ArchivedSale1768000023012,
  PurgedSale1768000026011,
  Shop1769000030001,
  SaleSearch1769000030002,
  SaleProposal1769000030003,
  Returns1769000045002,
  Activity1769000045010,
  OneSession1769000045011,
  Recipient1769000046001,
  AddCollectBy1770000047001,
  CopiedFrom1769000047001,
  ApiKey1772000059201,
  AuditText1772000059303,
  MoreTerms1773000063001,
  Picture1774000065001,
  PausedByMerchant1775000067601,
  AnnounceOffers1776000076103,
  PersonRule1777000077101,
  EndedLogin1777000077401,
  Staff1777000077600,
  TermsText1778000078401,
  DrawTerms1779000079102,
  PictureSize1780000080501,
  SelfPublisher1781000081101,
  SaleDefaults1781000081201,
  DoctorReport1781000083401,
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
