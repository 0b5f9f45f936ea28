import { AddActivity1769000045021 } from './add-activity.migration.js';
import { AddAfterDecline1767000020002 } from './add-after-decline.migration.js';
import { AddCloseError1765000005001 } from './add-close-error.migration.js';
import { AddEntryStanding1779000079201 } from './add-entry-standing.migration.js';
import { AddFulfilledState1765000001000 } from './add-fulfilled-state.migration.js';
import { AddLedgerSeals1765000009001 } from './add-ledger-seals.migration.js';
import { AddLaneTransfers1766000013001 } from './add-lane-transfers.migration.js';
import { AddLetterGroups1770000047101 } from './add-letter-groups.migration.js';
import { AddLatePayments1765000001001 } from './add-late-payments.migration.js';
import { AddMissingUnits1766600018002 } from './add-missing-units.migration.js';
import { AddMoves1771000058101 } from './add-moves.migration.js';
import { AddPayers1780000080101 } from './add-payers.migration.js';
import { AddPaymentDescriptions1772000060401 } from './add-payment-descriptions.migration.js';
import { AddPaymentPauses1770000047251 } from './add-payment-pauses.migration.js';
import { AddRefundedUnits1776000076401 } from './add-refunded-units.migration.js';
import { AddSaleResults1775000067401 } from './add-sale-results.migration.js';
import { AddWishSequence1775000068401 } from './add-wish-sequence.migration.js';
import { AddWishes1769000045001 } from './add-wishes.migration.js';
import { AllowErasure1768000023021 } from './allow-erasure.migration.js';
import { AllowPurge1768000026001 } from './allow-purge.migration.js';
import { AddPartialRefunds1769000046001 } from './add-partial-refunds.migration.js';
import { AddOutsideMoney1770000047001 } from './add-outside-money.migration.js';
import { AddPassedUnits1771000058301 } from './add-passed-units.migration.js';
import { EraseTexts1772000059301 } from './erase-texts.migration.js';
import { AddStockRules1771000058302 } from './add-stock-rules.migration.js';
import { CountRefundRefusals1772000060201 } from './count-refund-refusals.migration.js';
import { AddPartnerSettlement1772000060301 } from './add-partner-settlement.migration.js';
import { AddOrderCountries1776000076301 } from './add-order-countries.migration.js';
import { AddPartners1770000049001 } from './add-partners.migration.js';
import { AddPickup1770000047301 } from './add-pickup.migration.js';
import { AddShipments1769000046301 } from './add-shipments.migration.js';
import { AddOffers1776000076101 } from './add-offers.migration.js';
import { AddOrderReference1767000021001 } from './add-order-reference.migration.js';
import { AddOutboxOrigin1765000011001 } from './add-outbox-origin.migration.js';
import { LightenLedgerSeals1766000012001 } from './lighten-ledger-seals.migration.js';
import { AddPersonRule1777000077102 } from './add-person-rule.migration.js';
import { AddProductLimits1777000077201 } from './add-product-limits.migration.js';
import { AddRaffleProofs1779000079101 } from './add-raffle-proofs.migration.js';
import { AddRaffles1775000068101 } from './add-raffles.migration.js';
import { AddSaleArchive1768000023031 } from './add-sale-archive.migration.js';
import { AddSaleExports1765000009002 } from './add-sale-exports.migration.js';
import { AddSaleVersions1769000045011 } from './add-sale-versions.migration.js';
import { AddShipping1775000066201 } from './add-shipping.migration.js';
import { AddShopTerms1775000066401 } from './add-shop-terms.migration.js';
import { AddStockChanges1765000003001 } from './add-stock-changes.migration.js';
import { AddSupportDay1769000046002 } from './add-support-day.migration.js';
import { AddStripeTurns1767000020005 } from './add-stripe-turns.migration.js';
import { AddTaxRates1775000066301 } from './add-tax-rates.migration.js';
import { AddUnpaidLimit1775000066601 } from './add-unpaid-limit.migration.js';
import { AddWalletTrades1770000047201 } from './add-wallet-trades.migration.js';
import { AddWarehouseBlocks1765000003003 } from './add-warehouse-blocks.migration.js';
import { AddWaves1769000033001 } from './add-waves.migration.js';
import { BatchLedgerSeals1766000014002 } from './batch-ledger-seals.migration.js';
import { CompressOutbox1768000028002 } from './compress-outbox.migration.js';
import { CountStockPerMerchant1766600018001 } from './count-stock-per-merchant.migration.js';
import { CreateCodeTables1765000004001 } from './create-code-tables.migration.js';
import { CreateLineTables1768000025001 } from './create-line-tables.migration.js';
import { CreateOrderTables1764000000002 } from './create-order-tables.migration.js';
import { CreatePaymentTables1764000000003 } from './create-payment-tables.migration.js';
import { CreateTestPaymentTable1781000083402 } from './create-test-payment-table.migration.js';
import { CreateProviderCheckTable1772000060402 } from './create-provider-check-table.migration.js';
import { CreateReplacedPaymentTable1767000020003 } from './create-replaced-payment-table.migration.js';
import { CreateSaleTables1764000000001 } from './create-sale-tables.migration.js';
import { CreateSettlementTables1765000002001 } from './create-settlement-tables.migration.js';
import { CreateStripeSessionTable1765000002002 } from './create-stripe-session-table.migration.js';
import { IndexLedgerBySale1766000014001 } from './index-ledger-by-sale.migration.js';
import { CountUsageByPerson1769000031001 } from './count-usage-by-person.migration.js';
import { KeepCodesOncePerMerchant1767000019002 } from './keep-codes-once-per-merchant.migration.js';
import { RecordWithdrawalRefunds1776000076501 } from './record-withdrawal-refunds.migration.js';
import { ReopenWithdrawals1771000058102 } from './reopen-withdrawals.migration.js';
import { ReopenFailedRefunds1767000020004 } from './reopen-failed-refunds.migration.js';
import { PackLedger1768000023102 } from './pack-ledger.migration.js';
import { SampleFewerRows1768000028001 } from './sample-fewer-rows.migration.js';
import { ShortenPaymentRows1768000023101 } from './shorten-payment-rows.migration.js';
import { ShowMovesAsShipments1771000058103 } from './show-moves-as-shipments.migration.js';
import { StoreOutboxPlainly1768000027001 } from './store-outbox-plainly.migration.js';
import { CorrectOutsideRefunds1771000058201 } from './correct-outside-refunds.migration.js';
import { IndexLateOrders1776000076601 } from './index-late-orders.migration.js';
import { AddReturnedSurplus1776000076701 } from './add-returned-surplus.migration.js';
import { IndexRefundMoves1776000076602 } from './index-refund-moves.migration.js';

/** In the order in which they run. Never change the SQL of a released migration. */
export const migrations = [
  CreateSaleTables1764000000001,
  CreateOrderTables1764000000002,
  CreatePaymentTables1764000000003,
  AddFulfilledState1765000001000,
  AddLatePayments1765000001001,
  CreateSettlementTables1765000002001,
  CreateStripeSessionTable1765000002002,
  AddStockChanges1765000003001,
  AddWarehouseBlocks1765000003003,
  CreateCodeTables1765000004001,
  AddCloseError1765000005001,
  AddLedgerSeals1765000009001,
  AddSaleExports1765000009002,
  AddOutboxOrigin1765000011001,
  LightenLedgerSeals1766000012001,
  AddLaneTransfers1766000013001,
  IndexLedgerBySale1766000014001,
  BatchLedgerSeals1766000014002,
  CountStockPerMerchant1766600018001,
  AddMissingUnits1766600018002,
  KeepCodesOncePerMerchant1767000019002,
  AddAfterDecline1767000020002,
  CreateReplacedPaymentTable1767000020003,
  ReopenFailedRefunds1767000020004,
  AddStripeTurns1767000020005,
  AddOrderReference1767000021001,
  AllowErasure1768000023021,
  AddSaleArchive1768000023031,
  ShortenPaymentRows1768000023101,
  PackLedger1768000023102,
  CreateLineTables1768000025001,
  AllowPurge1768000026001,
  StoreOutboxPlainly1768000027001,
  SampleFewerRows1768000028001,
  CompressOutbox1768000028002,
  CountUsageByPerson1769000031001,
  AddWaves1769000033001,
  AddWishes1769000045001,
  AddSaleVersions1769000045011,
  AddActivity1769000045021,
  AddPartialRefunds1769000046001,
  AddSupportDay1769000046002,
  AddShipments1769000046301,
  AddOutsideMoney1770000047001,
  AddLetterGroups1770000047101,
  AddWalletTrades1770000047201,
  AddPaymentPauses1770000047251,
  AddPickup1770000047301,
  AddPartners1770000049001,
  AddMoves1771000058101,
  ReopenWithdrawals1771000058102,
  ShowMovesAsShipments1771000058103,
  CorrectOutsideRefunds1771000058201,
  AddPassedUnits1771000058301,
  AddStockRules1771000058302,
  EraseTexts1772000059301,
  CountRefundRefusals1772000060201,
  AddPartnerSettlement1772000060301,
  AddPaymentDescriptions1772000060401,
  CreateProviderCheckTable1772000060402,
  AddShipping1775000066201,
  AddTaxRates1775000066301,
  AddShopTerms1775000066401,
  AddUnpaidLimit1775000066601,
  AddSaleResults1775000067401,
  AddRaffles1775000068101,
  AddWishSequence1775000068401,
  AddOffers1776000076101,
  AddOrderCountries1776000076301,
  AddRefundedUnits1776000076401,
  RecordWithdrawalRefunds1776000076501,
  IndexLateOrders1776000076601,
  IndexRefundMoves1776000076602,
  AddReturnedSurplus1776000076701,
  AddPersonRule1777000077102,
  AddProductLimits1777000077201,
  AddRaffleProofs1779000079101,
  AddEntryStanding1779000079201,
  AddPayers1780000080101,
  CreateTestPaymentTable1781000083402,
];
