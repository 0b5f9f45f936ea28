import { Module, StandardSchemaValidationPipe, type DynamicModule } from '@nestjs/common';
import { APP_PIPE } from '@nestjs/core';
import { SandboxDatabase } from './database/sandbox-database.js';
import { WebhookStore } from './database/webhook.store.js';
import { PaymentStore } from './database/payment.store.js';
import { CallbackRelay } from './callback/callback-relay.js';
import { Deliveries } from './callback/deliveries.js';
import { CheckoutUrls } from './checkout/checkout-urls.js';
import { CheckoutController } from './checkout/checkout.controller.js';
import type { Config } from './config.js';
import { ConnectionTrouble } from './misbehaviour/connection-trouble.js';
import { MisbehaviourController } from './misbehaviour/misbehaviour.controller.js';
import { Misbehaviour } from './misbehaviour/misbehaviour.js';
import { ApiKey } from './provider-api/api-key.guard.js';
import { PaymentController } from './provider-api/payment.controller.js';
import { ReadinessController } from './readiness.controller.js';
import { PaymentActions } from './settlement/payment-actions.js';
import { SettlementTimer } from './settlement/settlement-timer.js';
import { alipayParts } from './wallets/alipay/alipay-parts.js';
import { RefundRefusals } from './wallets/refund-refusals.js';
import { RefundRefusalsController } from './wallets/refund-refusals.controller.js';
import { WalletTrades } from './wallets/wallet-trades.js';
import { Wallets } from './wallets/wallets.js';
import { WechatController } from './wallets/wechat.controller.js';
import { WechatPayController } from './wallets/wechat-pay.controller.js';
import { WechatPayStore } from './wallets/wechat-pay.store.js';

@Module({})
export class AppModule {
  static forRoot(config: Config): DynamicModule {
    return {
      module: AppModule,
      controllers: [
        PaymentController,
        CheckoutController,
        MisbehaviourController,
        ReadinessController,
        ...(config.SANDBOX_WALLETS
          ? [...alipayParts.controllers, WechatPayController, WechatController, RefundRefusalsController]
          : []),
      ],
      providers: [
        { provide: APP_PIPE, useFactory: () => new StandardSchemaValidationPipe() },
        { provide: SandboxDatabase, useFactory: () => new SandboxDatabase(config.BOOK_FILE) },
        { provide: ApiKey, useFactory: () => new ApiKey(config.SANDBOX_API_KEY) },
        {
          provide: CheckoutUrls,
          useFactory: () => {
            const host = config.HOST.includes(':') ? `[${config.HOST}]` : config.HOST;
            return new CheckoutUrls(config.PUBLIC_URL ?? `http://${host}:${config.PORT}`);
          },
        },
        {
          provide: CallbackRelay,
          useFactory: (
            database: SandboxDatabase,
            webhooks: WebhookStore,
            misbehaviour: Misbehaviour,
            deliveries: Deliveries,
          ) => new CallbackRelay(database, webhooks, misbehaviour, deliveries, config.SANDBOX_WEBHOOK_SECRET),
          inject: [SandboxDatabase, WebhookStore, Misbehaviour, Deliveries],
        },
        { provide: Wallets, useFactory: () => new Wallets(config.SANDBOX_WALLETS ?? null) },
        ...alipayParts.providers,
        Deliveries,
        WalletTrades,
        WechatPayStore,
        RefundRefusals,
        { provide: Misbehaviour, useFactory: () => new Misbehaviour(config.SANDBOX_MISBEHAVIOUR) },
        ConnectionTrouble,
        PaymentStore,
        WebhookStore,
        SettlementTimer,
        PaymentActions,
      ],
    };
  }
}
