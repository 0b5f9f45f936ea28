import { Module, type DynamicModule, type Provider } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import type { Config, WarehouseConfig } from '../config.js';
import { ArmingMessages } from './arming/arming-messages.js';
import { CopySaleConsumer } from './arming/copy-sale.consumer.js';
import { LanesConsumer } from './arming/lanes.consumer.js';
import { AddCodes } from './codes/import/add-codes.js';
import { ImportCodes } from './codes/import/import-codes.js';
import { MerchantCodeStore } from './codes/import/merchant-code.store.js';
import { OldCodeStore } from './codes/import/old-code.store.js';
import { CodeCipher } from './codes/pool/code-cipher.js';
import { CodeClaimStore } from './codes/pool/code-claim.store.js';
import { CodeDispenser } from './codes/pool/code-dispenser.js';
import { CodePoolStore } from './codes/pool/code-pool.store.js';
import { CodeSupplyController } from './codes/pool/code-supply.controller.js';
import { CodeSupplyStore } from './codes/pool/code-supply.store.js';
import { MissingCodesStore } from './codes/pool/missing-codes.store.js';
import { VoucherItems } from './codes/pool/voucher-items.js';
import { UnsoldCodeStore } from './codes/unsold/unsold-code.store.js';
import { CodeTarget, UnsoldCodes } from './codes/unsold/unsold-codes.js';
import { StockGaugeStore } from './gauges/stock-gauge.store.js';
import { StockGauges } from './gauges/stock-gauges.js';
import { InventoryController } from './inventory/inventory.controller.js';
import { InventoryStore } from './inventory/inventory.store.js';
import { StockPositionStore } from './inventory/stock-position.store.js';
import { TotalStockJob } from './inventory/total-stock.job.js';
import { LedgerStore } from './ledger/ledger.store.js';
import { NoteOfferConsumer } from './offer/note-offer.consumer.js';
import { OfferVersionStore } from './offer/offer-version.store.js';
import { SalePayments } from './sale/sale-payments.js';
import { SaleStore } from './sale/sale.store.js';
import { ShopTermsConsumer } from './sale/shop-terms.consumer.js';
import { AddWavesJob } from './stock-change/add-waves.job.js';
import { Restock } from './stock-change/restock.js';
import { ChangeStock } from './stock-change/change-stock.js';
import { HandOver } from './leftovers/hand-over.js';
import { LeftoversStore } from './leftovers/leftovers.store.js';
import { PassOnUnitsJob } from './leftovers/pass-on-units.job.js';
import { QuotaRecorder } from './stock-change/quota-recorder.js';
import { StockChangeController } from './stock-change/stock-change.controller.js';
import { StockChangeStore } from './stock-change/stock-change.store.js';
import { StockRecorder } from './stock-change/stock-recorder.js';
import { TransferRecorder } from './stock-change/transfer-recorder.js';
import { HttpWarehouse } from './warehouse/http-warehouse.js';
import { PostgresWarehouse } from './warehouse/postgres-warehouse.js';
import { WarehouseBlockStore } from './warehouse/warehouse-block.store.js';
import { WarehouseClient } from './warehouse/warehouse.client.js';
import { WarehouseJob } from './warehouse/warehouse.job.js';
import { Warehouse } from './warehouse/warehouse.js';

export type StockConfig = Pick<Config, 'CODE_KEYS' | 'CODE_FINGERPRINT_KEY'> & WarehouseConfig;

const exported = [
  CodeClaimStore,
  CodeDispenser,
  CodePoolStore,
  InventoryStore,
  LedgerStore,
  MissingCodesStore,
  OldCodeStore,
  SalePayments,
  Restock,
  SaleStore,
  StockGauges,
  StockGaugeStore,
  StockPositionStore,
  StockRecorder,
  VoucherItems,
];

/** The copy of each sale, and what the sale can sell: ledger, inventory, warehouse and voucher codes. It knows no orders. */
@Module({
  controllers: [
    CopySaleConsumer,
    NoteOfferConsumer,
    ShopTermsConsumer,
    LanesConsumer,
    ImportCodes,
    UnsoldCodes,
    CodeSupplyController,
    InventoryController,
    StockChangeController,
  ],
  providers: [
    ...exported,
    ArmingMessages,
    TotalStockJob,
    AddCodes,
    MerchantCodeStore,
    CodeSupplyStore,
    CodeTarget,
    UnsoldCodeStore,
    OfferVersionStore,
    AddWavesJob,
    ChangeStock,
    PassOnUnitsJob,
    HandOver,
    LeftoversStore,
    QuotaRecorder,
    StockChangeStore,
    TransferRecorder,
    AdminActs,
  ],
  exports: exported,
})
export class StockModule {
  static with(config: StockConfig): DynamicModule {
    return {
      module: StockModule,
      providers: [
        {
          provide: CodeCipher,
          useValue: new CodeCipher({ keys: config.CODE_KEYS, fingerprintSecret: config.CODE_FINGERPRINT_KEY }),
        },
        ...warehouseProviders(config),
      ],
      exports: [CodeCipher],
    };
  }
}

/** Without an external warehouse, our own table has the real stock. */
function warehouseProviders(config: WarehouseConfig): Provider[] {
  const { INVENTORY_URL: url, INVENTORY_SECRET: secret, INVENTORY_TIMEOUT_MS: timeoutMs = 5_000 } = config;
  if (url === undefined || secret === undefined) return [{ provide: Warehouse, useClass: PostgresWarehouse }];
  return [
    { provide: Warehouse, useClass: HttpWarehouse },
    { provide: WarehouseClient, useValue: new WarehouseClient({ url, secret, timeoutMs }) },
    WarehouseBlockStore,
    WarehouseJob,
  ];
}
