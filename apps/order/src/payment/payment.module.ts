import { configuredProviders, providerSettings, type ProviderConfig } from '@floodgate/payment-providers';
import { configToken } from '@floodgate/platform';
import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import type { Config } from '../config.js';
import { DisputeTracker } from './check/dispute-tracker.js';
import { Chargebacks } from './money-records/chargebacks.js';
import { DisputeStore } from './money-records/dispute.store.js';
import { NoteRefunds } from './money-records/note-refunds.js';
import { OutsideMoneyStore } from './money-records/outside-money.store.js';
import { PaymentStore } from './money-records/payment.store.js';
import { ReacquisitionStore } from './money-records/reacquisition.store.js';
import { RefundCredits } from './money-records/refund-credits.js';
import { RefundStore } from './money-records/refund.store.js';
import { ReplacedPaymentStore } from './money-records/replaced-payment.store.js';
import { RequestRefund } from './money-records/request-refund.js';
import { CheckPayment } from './check/check-payment.js';
import { PaymentPoller } from './check/payment-poller.js';
import { ReplacedPaymentCloser } from './check/replaced-payment-closer.js';
import { PolledPaymentStore } from './check/polled-payment.store.js';
import { CancelOrder } from './closing/cancel/cancel-order.js';
import { DeclineOrder } from './closing/cancel/decline-order.js';
import { CancelPaidController } from './closing/cancel/cancel-paid.controller.js';
import { CancelController } from './closing/cancel/cancel.controller.js';
import { OrderCloser } from './closing/close/order-closer.js';
import { SettleBuyerWithdrawalController } from './closing/buyer-withdrawal/settle-buyer-withdrawal.controller.js';
import { BuyerWithdrawalRefunds } from './closing/buyer-withdrawal/buyer-withdrawal-refunds.js';
import { SettleHouseholdController } from './closing/household/settle-household.controller.js';
import { SettleHouseholdsJob } from './closing/household/settle-households.job.js';
import { SettlementPlanner } from './closing/household/settlement-planner.js';
import { CreditedRefunds } from './closing/refund/credited-refunds.js';
import { RefundOrderController } from './closing/refund/refund-order.controller.js';
import { StartRefund } from './closing/refund/start-refund.js';
import { ClosingStore } from './closing/sweeper/closing.store.js';
import { Sweeper } from './closing/sweeper/sweeper.js';
import { WithdrawOrders } from './closing/sale-withdrawal/withdraw-orders.js';
import { WithdrawSaleJob } from './closing/sale-withdrawal/withdraw-sale.job.js';
import { SaleWithdrawalController } from './closing/sale-withdrawal/sale-withdrawal.controller.js';
import { WithdrawalPreviewController } from './closing/sale-withdrawal/withdrawal-preview.controller.js';
import { SaleWithdrawalStore } from './closing/sale-withdrawal/sale-withdrawal.store.js';
import { LateMoneyRecords } from './late-money/late-money-records.js';
import { LateMoney } from './late-money/late-money.js';
import { ReacquireJob } from './late-money/reacquire.job.js';
import { ReserveClient } from './late-money/reserve.client.js';
import { MoneyReports } from './outside/money-reports.js';
import { FreeOrderRefunds } from './outside/free-order-refunds.js';
import { ShopOrderController } from './shop-order/shop-order.controller.js';
import { ReportMoneyController } from './outside/report-money.controller.js';
import { ShopCheckoutController } from './outside/shop-checkout.controller.js';
import { ReportedRefundStore } from './outside/reported-refund.store.js';
import { ShopMoney } from './outside/shop-money.js';
import { ShopRefunds } from './outside/shop-refunds.js';
import { PaymentPage } from './page/payment-page.js';
import { PaymentPageStore } from './page/payment-page.store.js';
import { PaymentController } from './payment.controller.js';
import { CheckStockController } from './preflight/check-stock.controller.js';
import { DoctorController } from './preflight/doctor.controller.js';
import { ProviderCheckController } from './preflight/provider-check.controller.js';
import { ProviderCheckStore } from './preflight/provider-check.store.js';
import { ProviderFacts } from './preflight/provider-facts.js';
import { StockCheckStore } from './preflight/stock-check.store.js';
import { observed } from './provider/observed-provider.js';
import { OutsideProvider } from './provider/outside-provider.js';
import { PaymentOutcomes } from './provider/payment-outcomes.js';
import { PaymentProviders } from './provider/payment-providers.js';
import { ProviderOutages } from './provider/provider-outages.js';
import { ProviderStatement } from './provider/provider-statement.js';
import { ShareLimitsJob } from './provider/share-limits.job.js';
import { StripeSessionStore } from './provider/stripe-session.store.js';
import { WalletTradeStore } from './provider/wallet-trade.store.js';
import { LaneWebhookHandler } from './race/lane-webhook-handler.js';
import { PaymentWebhookHandler } from './race/payment-webhook-handler.js';
import { OrderlessPayments } from './race/orderless-payments.js';
import { PaymentEventStore } from './race/payment-event.store.js';
import { PaymentEffects } from './race/payment-effects.js';
import { PurgedPayments } from './race/purged-payments.js';
import { RefundWorker } from './refund/refund-worker.js';
import { RefundingOrderStore } from './refund/refunding-order.store.js';
import { RefundingOrders } from './refund/refunding-orders.js';
import { SettleRefundController } from './refund/settle-refund.controller.js';
import { OpenDifferences } from './settlement/open-differences.js';
import { OpenDifferencesStore } from './settlement/open-differences.store.js';
import { SettlementRecordsStore } from './settlement/settlement-records.store.js';
import { SettlementComparison } from './settlement/settlement-comparison.js';
import { SettlementController } from './settlement/settlement.controller.js';
import { SettlementService } from './settlement/settlement.service.js';
import { SettlementStore } from './settlement/settlement.store.js';
import { CheckoutMonitor } from './start/checkout-monitor.js';
import { OpenedPayments } from './start/opened-payments.js';
import { PaymentClaims } from './start/payment-claims.js';
import { PaymentWaits } from './start/payment-waits.js';
import { ProviderHealth } from './start/provider-health.js';
import { ReturnAddresses } from './start/return-addresses.js';
import { StartChecks } from './start/start-checks.js';
import { StartPayment } from './start/start-payment.js';
import { TestPaymentController } from './test-payment/test-payment.controller.js';
import { TestPaymentStore } from './test-payment/test-payment.store.js';
import { TestPayments } from './test-payment/test-payments.js';

export type PaymentConfig = ProviderConfig & Partial<Pick<Config, 'RETURN_SCHEMES'>>;

const exported = [
  PaymentWebhookHandler,
  OutsideMoneyStore,
  ProviderHealth,
  ProviderStatement,
  RefundStore,
  ReplacedPaymentStore,
  ShopMoney,
  ShopRefunds,
  ReportedRefundStore,
  SaleWithdrawalStore,
];

/** Takes and returns money, and closes the orders that are not paid or are refunded. */
@Module({
  controllers: [
    PaymentController,
    CheckPayment,
    CancelController,
    CancelPaidController,
    RefundOrderController,
    SettleBuyerWithdrawalController,
    SettleHouseholdController,
    SaleWithdrawalController,
    WithdrawalPreviewController,
    ShopCheckoutController,
    ReportMoneyController,
    ShopOrderController,
    PaymentPage,
    CheckStockController,
    DoctorController,
    ProviderCheckController,
    TestPaymentController,
    SettleRefundController,
    SettlementController,
  ],
  providers: [
    ...exported,
    FreeOrderRefunds,
    MoneyReports,
    NoteRefunds,
    Chargebacks,
    PaymentStore,
    ReacquisitionStore,
    RequestRefund,
    CheckPayment,
    PaymentPoller,
    ReplacedPaymentCloser,
    PolledPaymentStore,
    CancelOrder,
    DeclineOrder,
    OrderCloser,
    StartRefund,
    CreditedRefunds,
    BuyerWithdrawalRefunds,
    { provide: RefundCredits, useExisting: BuyerWithdrawalRefunds },
    ClosingStore,
    Sweeper,
    WithdrawOrders,
    WithdrawSaleJob,
    SettlementPlanner,
    SettleHouseholdsJob,
    LateMoney,
    LateMoneyRecords,
    ReacquireJob,
    ReserveClient,
    PaymentPageStore,
    ProviderCheckStore,
    ProviderFacts,
    ProviderOutages,
    StockCheckStore,
    ShareLimitsJob,
    StripeSessionStore,
    WalletTradeStore,
    LaneWebhookHandler,
    PaymentEffects,
    PaymentEventStore,
    OrderlessPayments,
    PurgedPayments,
    RefundWorker,
    RefundingOrders,
    RefundingOrderStore,
    DisputeStore,
    DisputeTracker,
    OpenDifferences,
    OpenDifferencesStore,
    SettlementComparison,
    SettlementService,
    SettlementRecordsStore,
    SettlementStore,
    CheckoutMonitor,
    PaymentOutcomes,
    OpenedPayments,
    PaymentWaits,
    PaymentClaims,
    StartChecks,
    StartPayment,
    TestPayments,
    TestPaymentStore,
    AdminActs,
  ],
  exports: exported,
})
export class PaymentModule {
  static with(imports: DynamicModule[], config: PaymentConfig): DynamicModule {
    return {
      module: PaymentModule,
      imports,
      providers: [
        {
          provide: PaymentProviders,
          useFactory: (sessions: StripeSessionStore, trades: WalletTradeStore, outside: OutsideMoneyStore) =>
            new PaymentProviders([
              ...configuredProviders(providerSettings(config), sessions, trades).map(observed),
              new OutsideProvider(outside),
            ]),
          inject: [StripeSessionStore, WalletTradeStore, OutsideMoneyStore],
        },
        { provide: ReturnAddresses, useValue: new ReturnAddresses(config.RETURN_SCHEMES) },
        { provide: configToken, useValue: config },
      ],
    };
  }
}
