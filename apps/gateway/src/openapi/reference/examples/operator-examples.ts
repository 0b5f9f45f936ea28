// What the people who run the platform do.
import type { Examples } from './example.js';
import { merchantId, orderId, paidAt, paymentId, pictureFile, price } from './story.js';

const deadLetters = { queue: 'order.place-order', error: 'Connection terminated unexpectedly' };

export const operatorExamples: Examples = {
  saveStaffMember: { request: { roles: ['merchant'], merchantId } },
  setSwitch: { request: { value: 12_000 } },
  saveChannel: { request: { kind: 'mail', url: 'mailto:on-call@northside.example', hears: ['alerts'] } },
  blockAccount: { parameters: { AccountId: 'bot@reseller.example' }, request: { reason: 'Paid with stolen cards.' } },
  endLogins: { request: { reason: 'She has lost her phone.' } },

  receivePaymentCallback: {
    request: { id: 'evt-20417', type: 'payment.captured', paymentId, orderId, amount: price, occurredAt: paidAt },
  },
  settleRefund: { request: { by: 'staff', reason: 'Refunded by bank transfer, because the card has expired.' } },
  reconcileSale: { request: { reason: 'RabbitMQ lost its disk during the sale.' } },
  purgeSale: {
    title: "An export's certificate.json, shortened",
    request: {
      chain: { entries: 1_276, head: '9c4e1b7a03d85f62e8a1c0d7b3f94625a7e0d3c18b5f2946c0e7a1d4b8f35902' },
      files: { 'ledger.ndjson': { sha256: '2f8d5a0c91e64b37d0a5c8e2f71b9346e5c0a8d2b7f14963a0d5e8c3b2f71e04' } },
    },
  },

  replayDeadLetterGroup: { request: deadLetters },
  prolongDeadLetterGroup: { request: { ...deadLetters, minutes: 30 } },
  discardDeadLetterGroup: { request: { ...deadLetters, reason: 'The sale was cancelled.' } },
  discardDeadLetter: { request: { reason: 'The sale was cancelled.' } },

  probeUpload: pictureFile,
  startTestPayment: { request: { provider: 'stripe' } },
  saveDoctorReport: { request: { findings: [{ check: 'clocks', result: 'ok', text: 'All clocks agree.' }] } },
};
