export * from './account.js';
export * from './address/address.js';
export * from './api-key.js';
export * from './stock-update.js';
export * from './changed-price.js';
export * from './charges.js';
export * from './clean-settings.js';
export * from './code-text.js';
export * from './ended-logins.js';
export * from './errors.js';
export * from './hidden-addresses.js';
export * from './ids.js';
export * from './mail-address.js';
export * from './pasted-accounts.js';
export * from './waiting-line.js';
export { idSchema, itemQuantitySchema } from './message-fields.js';
export * from './messages.js';
export type { OrderEvent } from './order-events.js';
export { orderCreatedSample } from './order-created-sample.js';
export * from './money.js';
export * from './offer.js';
export * from './order-lines.js';
export * from './order-link.js';
export * from './order-money.js';
export * from './order-number.js';
export * from './mail-domain.js';
export * from './person.js';
export * from './personal-data.js';
export * from './picture-file.js';
export * from './pictures.js';
export { pictureFindsMax, type PicturePart } from './requests/picture-requests.js';
export * from './merkle-tree.js';
export * from './raffle.js';
export * from './raffle-proof.js';
export * from './reasons/reason.js';
export * from './recipient.js';
export * from './refund-reasons.js';
export * from './rehearsal.js';
export * from './requests.js';
export * from './overview.js';
export * from './sale-state.js';
export * from './shipping.js';
export * from './checkout-url.js';
export * from './shop.js';
export * from './colours.js';
export * from './sku.js';
export * from './sold-order.js';
export * from './self-publishing.js';
export * from './selling-gate.js';
export * from './staff.js';
export * from './switches.js';
export * from './tax.js';
export type { ChangeRule, Effect, Term, Terms } from './terms/term.js';
export * from './sale-edits.js';
export * from './terms/product-limit.js';
export * from './terms/sale-mode.js';
export * from './terms/sale-terms.js';
export * from './terms/term-forms.js';
export { pageSchema, pictureSchema, textSchema } from './terms/term-kinds.js';
export { sampleInputs } from './terms/term-sample.js';
export * from './topology.js';
export * as View from './views.js';
export * from './views.js';

export type { ActiveKey } from './requests/api-key-requests.js';
export type { ActiveStaffLogin } from './requests/staff-requests.js';
export * from './requests/buyer-message-requests.js';
export * from './requests/channel-requests.js';
export {
  queueBatchMax,
  queueEntriesMax,
  type ItemSupply,
  type Prospects,
  type QueueEntryView,
  type QueueEntryWithOrder,
} from './requests/queue-requests.js';
export { refuseInRaffle, refuseNoRaffle, type RaffleEntryView } from './requests/raffle-requests.js';
export * from './requests/reminder-requests.js';
export { linkPrefixLength } from './requests/login-requests.js';
export { entrantSampleSize, type MailCheck } from './requests/mail-check-requests.js';
export * from './requests/code-requests.js';
export { authorOf, isAuthor, merchantOf, webhooksMax, readsMax } from './requests/fields.js';
export type { ForwardedName, UntypedCall } from './requests/forwarded-requests.js';
export * from './requests/rights.js';
export { merchantFor } from './requests/merchant-scope.js';
export type { Actor } from './requests/fields.js';
export { exportFormats, type ExportFormat } from './requests/order-export-requests.js';
export { parcelsMax, parcelSteps, type ParcelStep } from './requests/parcel-requests.js';
export { recallMax } from './requests/lane-requests.js';
export type {
  LaneRecord,
  ProviderAmounts,
  LastProviderCheck,
  RecalledRow,
  RedisCheck,
  RedisRow,
  StockCheck,
} from './requests/lane-requests.js';
export type { SaleProof } from './requests/operator-requests.js';
export type { EarlierLine, EarlierPlace } from './requests/earlier-line-requests.js';
export { reserveWords } from './requests/reserve-requests.js';
export type { Attempt, AttemptResult, BuyerAttempt, Gate, SaleAttempts } from './requests/reserve-requests.js';
export type { SoldOrder, SoldSale, SoldSum } from './requests/sold-order-requests.js';
export type { CreatedSale } from './requests/sale-requests.js';
export { audienceChunkMax, foundMax, saleActions } from './requests/sale-requests.js';
export * from './version.js';
export * from './waves.js';
export * from './without-blanks.js';
export * from './doctor.js';
export { heartbeatEveryMs, heartbeatOrdersMax } from './requests/deadline-requests.js';
