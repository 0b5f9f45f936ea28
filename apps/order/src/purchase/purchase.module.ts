import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import { AnswerBuyerWithdrawalController } from './buyer-withdrawal/answer-buyer-withdrawal.controller.js';
import { DeclareBuyerWithdrawalController } from './buyer-withdrawal/declare-buyer-withdrawal.controller.js';
import { CodeOwnerStore } from './codes/code-owner.store.js';
import { CodeReader } from './codes/code-reader.js';
import { OrderCountryController } from './country/order-country.controller.js';
import { DeadlineController } from './deadline/deadline.controller.js';
import { Deadlines } from './deadline/deadlines.js';
import { OutageStore } from './deadline/outage.store.js';
import { RemindWinnersJob } from './deadline/remind-winners.job.js';
import { DropUnits } from './ending/drop-units.js';
import { OrderEnding } from './ending/order-ending.js';
import { RefundStock } from './ending/refund-stock.js';
import { SaleTurns } from './gate/sale-turns.js';
import { SellingGate } from './gate/selling-gate.js';
import { IdempotencyKeyStore } from './idempotency/idempotency-key.store.js';
import { OrderAnnouncer } from './order/order-announcer.js';
import { OrderStore } from './order/order.store.js';
import { PurchaseService } from './place-order/purchase.service.js';
import { PlaceOrderConsumer } from './place-order/place-order.consumer.js';
import { PurchaseLocks } from './place-order/purchase-locks.js';
import { PurchaseSaga } from './place-order/purchase.saga.js';
import { ShopOrderStore } from './shop-order/shop-order.store.js';
import { ExtendOrderController } from './staff/extend-order.controller.js';
import { StaffOrders } from './staff/staff-orders.js';
import { SupportLimit } from './staff/support-limit.js';
import { AccountUsageStore } from './steps/account-usage.store.js';
import { AwaitPayment } from './steps/await-payment.js';
import { CheckCodes } from './steps/check-codes.js';
import { CheckInventory } from './steps/check-inventory.js';
import { ClaimCodes } from './steps/claim-codes.js';
import { CreateOrder } from './steps/create-order.js';
import { HoldStock } from './steps/hold-stock.js';
import { UnpaidController } from './unpaid/unpaid.controller.js';
import { UnpaidStore } from './unpaid/unpaid.store.js';
import { OrderLinkController } from './view/order-link.controller.js';
import { OrderLinks } from './view/order-links.js';
import { OrderListStore } from './view/order-list.store.js';
import { LimitsLeftStore } from './view/limits-left.store.js';
import { OrderController } from './view/order.controller.js';
import { ReservationController } from './view/reservation.controller.js';
import { SetReference } from './view/set-reference.js';
import { PullController } from './pull/pull.controller.js';

const exported = [
  PurchaseService,
  AccountUsageStore,
  CheckCodes,
  CheckInventory,
  CodeOwnerStore,
  CodeReader,
  Deadlines,
  DropUnits,
  IdempotencyKeyStore,
  OrderAnnouncer,
  OrderEnding,
  OrderListStore,
  OrderStore,
  OutageStore,
  SaleTurns,
  SellingGate,
  StaffOrders,
  ShopOrderStore,
  UnpaidStore,
];

/** Turns reservations into orders by running the saga. It owns the states and lines of orders, and calls no payment provider. */
@Module({
  controllers: [
    PlaceOrderConsumer,
    OrderController,
    OrderLinkController,
    ReservationController,
    SetReference,
    OrderCountryController,
    UnpaidController,
    DeadlineController,
    ExtendOrderController,
    PullController,
    DeclareBuyerWithdrawalController,
    AnswerBuyerWithdrawalController,
  ],
  providers: [
    ...exported,
    PurchaseLocks,
    PurchaseSaga,
    SupportLimit,
    LimitsLeftStore,
    OrderLinks,
    AwaitPayment,
    ClaimCodes,
    CreateOrder,
    HoldStock,
    RefundStock,
    RemindWinnersJob,
    AdminActs,
  ],
  exports: exported,
})
export class PurchaseModule {
  static with(imports: DynamicModule[]): DynamicModule {
    return { module: PurchaseModule, imports };
  }
}
