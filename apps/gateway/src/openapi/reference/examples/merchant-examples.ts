// What Northside's staff do before, during and after the drop.
import type { Examples } from './example.js';
import { accountId, at, eur, itemId, onePair, orderId, pictureFile, saleId, shop, voucher } from './story.js';

const nextDay = { opensAt: '2030-11-28T10:00:00.000Z', closesAt: '2030-11-28T11:00:00.000Z' };
const dayAfter = { opensAt: '2030-11-29T10:00:00.000Z', closesAt: '2030-11-29T11:00:00.000Z' };
const ofVoucher = { AdminSaleId: voucher.saleId, ItemId: voucher.itemId };
const domain = 'reseller.example';

export const merchantExamples: Examples = {
  saveShop: { request: { ...shop, accentColor: '#0a7d4f' } },
  saveSaleDefaults: { request: { currency: 'EUR', taxRate: 19, shipping: { fee: eur(495) } } },
  uploadPicture: pictureFile,
  sendTestMail: { request: { kind: 'paid', to: 'team@northside.example', saleId } },

  updateSale: { request: { closesAt: at('12:00:00') } },
  copySale: { request: { ...nextDay, units: 'planned' } },
  rejectSale: { request: { reason: 'The price should be 190 euros.' } },
  approveProposal: { request: { proposedAt: at('08:45:00') } },
  createActivity: { request: { title: 'Aurora weekend', copyOf: saleId, sessions: [nextDay], units: 'planned' } },
  addSessions: { request: { copyOf: saleId, sessions: [dayAfter], units: 'planned' } },
  rejectActivity: { request: { reason: 'The store is closed on Sunday.' } },
  startRehearsal: { request: { buyers: 2_000, seconds: 60 } },

  setInventory: { request: { units: 300 } },
  restockSale: {
    parameters: { IdempotencyKey: 'delivery-4471' },
    request: { items: [{ itemId, quantity: 50 }], reason: 'A second delivery arrived.' },
  },
  changeStock: {
    parameters: { IdempotencyKey: 'damage-0192' },
    request: { delta: -2, reason: 'Two pairs were damaged in the warehouse.' },
  },
  pullProducts: {
    request: { itemIds: [itemId], reason: 'The maker has recalled this size.' },
    response: { unpaidOrders: 138, soldUnits: 0, waitingEntries: 782 },
  },
  restoreProducts: { request: { itemIds: [itemId], reason: 'Our batch is not part of the recall.' } },
  drawRaffleWithoutBeacon: { request: { reason: 'The beacon has been down for an hour.' } },

  importAudience: { request: { accounts: [accountId, 'bo@example.com'] } },
  lookUpAudienceAccount: { request: { accountId } },
  removeAudienceAccount: { request: { accountId: 'bo@example.com' } },
  addAudienceCodes: { request: { codes: [{ code: 'NORTHSIDE-7KQ4-M2XD', uses: 1 }] } },

  lookUpEntrant: { request: { accountId } },
  previewExclusion: { request: { domain } },
  createExclusion: { request: { domain, reason: '340 accounts joined within a minute.' } },
  copyExclusions: { request: { fromSaleId: voucher.saleId } },
  approveExclusion: { request: { change: 'exclude' } },
  rejectExclusion: { request: { change: 'exclude' } },
  undoExclusion: { request: { reason: 'These accounts belong to a running club.' } },
  settleHouseholdReview: {
    request: { version: 'b7e20c4f', keepOrderId: orderId, reason: 'Both orders go to the same flat.' },
  },
  resetUnpaidReservations: { request: { saleId, reason: 'Her bank was down.' } },

  importCodes: { parameters: ofVoucher, request: `code\n${voucher.code}\nCARE-9TW2-H6PB\n` },
  setCodePolicy: { parameters: ofVoucher, request: { onRefund: 'burn' } },
  moveCodes: { parameters: ofVoucher, request: { to: { saleId: '5Fr', itemId: '5Fr-1' } } },
  reissueCodes: {
    parameters: { OrderId: voucher.orderId, IdempotencyKey: 'ticket-8830' },
    request: { codes: [voucher.code], reason: 'The buyer posted a photo of the code.' },
  },

  extendOrder: { request: { payBy: at('10:30:00'), reason: 'She is waiting for her bank.' } },
  refundOrder: {
    parameters: { IdempotencyKey: `refund-${orderId}` },
    request: { items: onePair, units: 'sell', reason: 'She ordered the wrong size.' },
  },
  settleBuyerWithdrawal: { request: { number: 1 } },
  answerBuyerWithdrawal: { request: { number: 1 } },
  sendMailAgain: { request: { mailId: 'paid' } },
};
