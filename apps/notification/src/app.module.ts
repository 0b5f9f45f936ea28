import { Module, type DynamicModule, type Provider } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { JobsModule, OutboundClient, OutboxModule, PostgresModule, type PostgresOptions } from '@floodgate/platform';
import { AlertIntake } from './alerts/alert.intake.js';
import { AlertDeliveryStore } from './alerts/alert-delivery.store.js';
import { DeliveryController } from './alerts/delivery.controller.js';
import { Runbooks } from './alerts/runbooks.js';
import { WatchdogJob } from './alerts/watchdog.job.js';
import { Channel } from './channels/channel.js';
import { LogChannel } from './channels/log.channel.js';
import { MailChannel } from './channels/mail.channel.js';
import { Mailer } from './channels/mailer.js';
import { MailComposer } from './compose/mail.composer.js';
import { RecipientClient } from './compose/recipient.client.js';
import { ShopClient } from './compose/shop.client.js';
import { BulkCeiling } from './channels/smtp/bulk-ceiling.js';
import { OutageStore } from './channels/smtp/outage.store.js';
import { mailOptions, type Config } from './config.js';
import { BulkJob } from './delivery/bulk.job.js';
import { ListMailer } from './delivery/list.mailer.js';
import { MailBacklogJob } from './delivery/mail-backlog.job.js';
import { MailCheckController } from './delivery/mail-check.controller.js';
import { doctorConfigToken, DoctorController } from './doctor/doctor.controller.js';
import { MailDispatcher } from './delivery/mail.dispatcher.js';
import { DigestJob } from './digest/digest.job.js';
import { DigestStore } from './digest/digest.store.js';
import { FiguresClient } from './digest/figures.client.js';
import { LoginCodeController } from './login/login-code.controller.js';
import { LoginCodeStore } from './login/login-code.store.js';
import { LoginMails } from './login/login-mails.js';
import { migrations } from './migrations/migrations.js';
import { MovedSaleJob } from './moved/moved-sale.job.js';
import { MovedSaleStore } from './moved/moved-sale.store.js';
import { RaffleMailQueue } from './raffle/raffle-mail.queue.js';
import { RaffleMailer } from './raffle/raffle.mailer.js';
import { TellEntrantsConsumer } from './raffle/tell-entrants.consumer.js';
import { ReminderController } from './remind/reminder.controller.js';
import { ReminderMailer } from './remind/reminder.mailer.js';
import { ReminderQueue } from './remind/reminder.queue.js';
import { ReminderStore } from './remind/reminder.store.js';
import { ForgetSaleConsumer } from './sale/forget-sale.consumer.js';
import { NoteSaleConsumer } from './sale/note-sale.consumer.js';
import { OfferClient } from './sale/offer.client.js';
import { SaleStore } from './sale/sale.store.js';
import { SalePurgeStore } from './sale/sale-purge.store.js';
import { Settings } from './settings.js';
import { BuyerMailController } from './staff-mails/buyer-mail.controller.js';
import { BuyerMailbox } from './staff-mails/buyer-mailbox.js';
import { BuyerMails } from './staff-mails/buyer-mails.js';
import { SaleMailStore } from './staff-mails/sale-mail.store.js';
import { SampleMailController } from './staff-mails/sample-mail.controller.js';
import { TestMailStore } from './staff-mails/test-mail.store.js';
import { ChannelCheck } from './team/channel.check.js';
import { ChannelController } from './team/channel.controller.js';
import { ChannelEntity } from './team/channel.entity.js';
import { ChannelStore } from './team/channel.store.js';
import { Sender } from './team/sender.js';
import { TeamMessageStore } from './team/team-message.store.js';
import { BuyerDataController } from './tell-buyer/buyer-data.controller.js';
import { BuyerMessageStore } from './tell-buyer/buyer-message.store.js';
import { ContactController } from './tell-buyer/contact.controller.js';
import { ContactStore } from './tell-buyer/contact.store.js';
import { DeliverJob } from './tell-buyer/deliver.job.js';
import { LetterWriter } from './tell-buyer/letter.writer.js';
import { LineNews } from './tell-buyer/line-news.js';
import { MailHistoryStore } from './tell-buyer/mail-history.store.js';
import { MessageMailer } from './tell-buyer/message.mailer.js';
import { ConfirmWithdrawalConsumer } from './buyer-withdrawal/confirm-withdrawal.consumer.js';
import { TellBuyerConsumer } from './tell-buyer/tell-buyer.consumer.js';

const entities = [ChannelEntity];
/** The connection options for the Postgres schema of this app. */
export const postgres: Omit<PostgresOptions, 'url'> = {
  schema: 'notification',
  entities,
  migrations,
  applicationName: 'notification',
};

const controllers = [
  TellBuyerConsumer,
  TellEntrantsConsumer,
  ConfirmWithdrawalConsumer,
  BuyerDataController,
  ContactController,
  LoginCodeController,
  ReminderController,
  MailCheckController,
  DoctorController,
  BuyerMailController,
  SampleMailController,
  NoteSaleConsumer,
  ForgetSaleConsumer,
  ChannelController,
  DeliveryController,
];

/** The providers that need no setting. */
const providers = [
  BulkCeiling,
  BulkJob,
  BuyerMailbox,
  BuyerMails,
  BuyerMessageStore,
  ContactStore,
  DeliverJob,
  LetterWriter,
  LineNews,
  ListMailer,
  LoginCodeStore,
  LoginMails,
  MailBacklogJob,
  MailComposer,
  MailDispatcher,
  MailHistoryStore,
  MessageMailer,
  MovedSaleJob,
  MovedSaleStore,
  OfferClient,
  OutageStore,
  RaffleMailer,
  RaffleMailQueue,
  RecipientClient,
  ReminderMailer,
  ReminderQueue,
  ReminderStore,
  SaleStore,
  SalePurgeStore,
  AlertDeliveryStore,
  SaleMailStore,
  TestMailStore,
  ShopClient,
  ChannelStore,
  TeamMessageStore,
  ChannelCheck,
  Sender,
  AlertIntake,
  WatchdogJob,
  DigestStore,
  FiguresClient,
  DigestJob,
];

/** Sends messages to buyers about their orders, and to the team about alerts and sales. Owns the Postgres schema `notification`. */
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
      providers: [...settings(config), ...providers],
    };
  }
}

function settings(config: Partial<Config>): Provider[] {
  return [
    buyerChannel(config.BUYER_MAIL),
    { provide: Settings, useValue: new Settings(config) },
    { provide: Runbooks, useValue: new Runbooks(config.RUNBOOK_LINK ?? null) },
    { provide: doctorConfigToken, useValue: config },
    {
      provide: Mailer,
      useFactory: (outages: OutageStore, ceiling: BulkCeiling) => new Mailer(mailOptions(config), outages, ceiling),
      inject: [OutageStore, BulkCeiling],
    },
    // In production, the URLs that operators save must be on the public internet. In development, they may also be on this machine.
    {
      provide: OutboundClient,
      useValue: new OutboundClient({
        reach: config.NODE_ENV === 'production' ? 'public' : 'any',
        openPorts: config.OUTBOUND_PORTS,
      }),
    },
  ];
}

/** Buyers get their messages by mail if `BUYER_MAIL` is set. Otherwise the messages are written to the log. */
function buyerChannel(template: string | undefined): Provider {
  if (template === undefined) return { provide: Channel, useClass: LogChannel };
  return {
    provide: Channel,
    useFactory: (mailer: Mailer, composer: MailComposer) => new MailChannel(mailer, template, composer),
    inject: [Mailer, MailComposer],
  };
}
