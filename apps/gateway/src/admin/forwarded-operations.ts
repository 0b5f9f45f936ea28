import type { Answer as AnswerOf, Ask, RequestName, SaleAction } from '@floodgate/contracts';
import type { OperationName } from '@floodgate/contracts/api';
import { filtersIn, pageQuery, seenIn } from '../openapi/page-query.js';
import type { Answer, Call } from '../openapi/operation.decorator.js';

/** A call, and the platform's time. */
type Timed<N extends OperationName> = Call<N> & { nowMs: number };

/** Requests that are answered with a value or a refusal. */
type Forwardable = { [N in RequestName]: AnswerOf<N> extends Answer ? N : never }[RequestName];

interface Forwarding<C> {
  name: Forwardable;
  bodyOf: (call: C) => Ask<Forwardable>;
}

/**
 * Operations that copy fields of the call into one request to another service, and return its answer. An operation that does more is a
 * method of a controller.
 */
export const forwardedOperations: { [N in OperationName]?: Forwarding<Timed<N>> } = {
  listMyReservations: ask('list-reservations', ({ actor, query }) => ({
    accountId: actor.accountId,
    saleId: query.saleId ?? null,
    ...pageQuery(query),
  })),
  getReceipt: ask('get-receipt', ({ actor, path }) => ({ rid: path.id, accountId: actor.accountId })),
  getMessageSettings: ask('get-message-settings', ({ actor }) => ({ accountId: actor.accountId })),
  setMessageSettings: ask('set-message-settings', ({ actor, body }) => ({ accountId: actor.accountId, ...body })),
  getUnpaidReservations: ask('count-unpaid', ({ actor, path }) => ({
    saleId: path.saleId,
    accountId: actor.accountId,
  })),
  declareBuyerWithdrawal: ask('declare-buyer-withdrawal', ({ actor, path, headers, body }) => ({
    rid: path.id,
    accountId: actor.accountId,
    key: headers['idempotency-key'] ?? '',
    items: body.items ?? null,
    reason: body.reason ?? null,
  })),
  deleteWish: ask('remove-wish', ({ actor, path }) => ({ saleId: path.saleId, accountId: actor.accountId })),
  getReminder: ask('get-reminder', ({ actor, path }) => ({ saleId: path.saleId, accountId: actor.accountId })),
  deleteReminder: ask('remove-reminder', ({ actor, path }) => ({ saleId: path.saleId, accountId: actor.accountId })),

  listAdminSales: ask('list-sales', ({ actor, nowMs, query }) => ({
    actor,
    nowMs,
    ...pageQuery(query),
    ...filtersIn(query, 'state', 'merchantId', 'proposal', 'brief'),
    ...(query.opensFrom && { opensFromMs: timeIn(query.opensFrom) }),
    ...(query.opensUntil && { opensUntilMs: timeIn(query.opensUntil) }),
  })),
  listEarlierProducts: ask('list-earlier-products', ({ actor, nowMs, query }) => ({
    actor,
    nowMs,
    search: query.search ?? '',
    kind: query.kind ?? null,
  })),
  getAdminSale: ask('get-sale', saleIn),
  getPreflight: ask('preflight-sale', saleIn),
  getChangeRules: ask('get-change-rules', saleIn),
  listCodeShortages: ask('list-code-shortages', ({ actor, nowMs, query }) => ({
    actor,
    nowMs,
    saleId: query.saleId ?? null,
  })),
  deleteSale: ask('delete-sale', saleIn),
  submitSale: moveSale('submit'),
  recallSale: moveSale('recall'),
  rejectSale: moveSale('reject'),
  pauseSale: moveSale('pause'),
  resumeSale: moveSale('resume'),
  closeSale: moveSale('close'),
  withdrawSale: moveSale('withdraw'),
  listSelfPublishers: ask('list-self-publishers', ({ query }) => pageQuery(query)),
  allowSelfPublishing: ask('allow-self-publishing', ({ actor, path }) => ({ actor, merchantId: path.merchantId })),
  forbidSelfPublishing: ask('forbid-self-publishing', ({ actor, path }) => ({ actor, merchantId: path.merchantId })),
  getActivity: ask('get-activity', activityIn),
  submitActivity: ask('move-activity', (call) => ({ ...activityIn(call), action: 'submit', reason: null })),
  recallActivity: ask('move-activity', (call) => ({ ...activityIn(call), action: 'recall', reason: null })),
  rejectActivity: ask('move-activity', (call) => ({ ...activityIn(call), action: 'reject', reason: call.body.reason })),
  getSaleChanges: ask('compare-sale', ({ actor, path }) => ({ actor, saleId: path.id })),
  getAudience: ask('count-audience', ({ actor, path }) => ({ actor, saleId: path.id })),
  auditSale: ask('audit-sale', ({ path }) => ({ saleId: path.id })),
  getReconciliation: ask('reconcile-sale', ({ path }) => ({ saleId: path.id, fix: null })),
  reconcileSale: ask('reconcile-sale', ({ actor, path, body }) => ({
    saleId: path.id,
    fix: { actor, reason: body.reason },
  })),
  exportSale: ask('export-sale', ({ path, query }) => ({ saleId: path.id, cursor: query.cursor ?? null })),
  // The body is the certificate of an export. The order service needs only two members of it.
  purgeSale: ask('purge-sale', ({ actor, path, query, body }) => ({
    actor,
    saleId: path.id,
    proof: body ? { chain: body.chain, files: body.files } : null,
    ...(query.unfinished === 'abandon' ? ({ unfinished: 'abandon' } as const) : {}),
  })),
  getSaleReport: ask('get-sale-report', ({ actor, path }) => ({ actor, saleId: path.id })),
  getSaleResult: ask('get-sale-result', ({ actor, path }) => ({ actor, saleId: path.id })),
  listSaleTotals: ask('list-sale-totals', ({ actor, query }) => ({ actor, saleIds: query.saleIds })),
  listSaleOrders: ask('list-sale-orders', ({ actor, path, query }) => ({
    actor,
    saleId: path.id,
    ...pageQuery(query),
    ...filtersIn(query, 'state', 'accountId', 'id', 'reference'),
  })),
  listSoldOrders: ask('list-sold-orders', ({ actor, query }) => ({
    actor,
    ...pageQuery(query),
    ...filtersIn(query, 'saleId', 'state', 'delivery', 'itemId', 'recipient', 'buyerWithdrawal', 'refund', 'search'),
    ...(query.total && { isCounted: true }),
    paidFromMs: timeIn(query.paidFrom),
    paidUntilMs: timeIn(query.paidUntil),
  })),
  startOrderExport: ask('start-order-export', ({ actor, body: { paidFrom, paidUntil, ...body } }) => ({
    ...body,
    actor,
    paidFromMs: timeIn(paidFrom),
    paidUntilMs: timeIn(paidUntil),
  })),
  getOrderExport: ask('get-order-export', ({ actor, path }) => ({ actor, id: path.id })),
  listOrderExports: ask('list-order-exports', ({ actor, query }) => ({ actor, ...pageQuery(query) })),
  listEvents: ask('list-events', ({ actor, query }) => ({
    actor,
    merchantId: query.merchantId ?? null,
    after: query.after ?? null,
    limit: query.limit,
  })),
  listWebhooks: ask('list-webhooks', ({ actor, query }) => ({ actor, merchantId: query.merchantId ?? null })),
  saveWebhook: ask('save-webhook', ({ body, ...call }) => ({
    ...namedIn(call),
    url: body.url,
    types: body.types ?? null,
  })),
  removeWebhook: ask('remove-webhook', namedIn),
  testWebhook: ask('test-webhook', namedIn),
  changeWebhookSecret: ask('change-webhook-secret', namedIn),
  listWebhookFailures: ask('list-webhook-failures', namedIn),
  sendEventsAgain: ask('send-events-again', ({ body, ...call }) => ({
    ...namedIn(call),
    after: body.after ?? null,
    sinceMs: timeIn(body.since),
  })),
  listApiKeys: ask('list-api-keys', ({ actor, query }) => ({
    actor,
    merchantId: query.merchantId ?? null,
    ...pageQuery(query),
  })),
  listPartners: ask('list-partners', ({ actor, query }) => ({ actor, merchantId: query.merchantId ?? null })),
  savePartner: ask('save-partner', ({ body, ...call }) => ({
    ...{ dialect: 'floodgate', callbackUrl: null, clientKey: null, secret: null },
    ...body,
    ...namedIn(call),
  })),
  removePartner: ask('remove-partner', namedIn),
  changePartnerSecret: ask('change-partner-secret', ({ body, ...call }) => ({
    ...namedIn(call),
    secret: body?.secret ?? null,
  })),
  countSoldItems: ask('count-sold-items', ({ actor, path }) => ({ actor, saleId: path.id })),
  listSagas: ask('list-stuck-sagas', ({ query }) => pageQuery(query)),

  getInventory: ask('get-inventory', ({ path, query }) => ({
    skuId: path.skuId,
    merchantId: query.merchantId ?? null,
  })),
  setInventory: ask('set-inventory', ({ actor, path, query, body }) => ({
    actor,
    skuId: path.skuId,
    merchantId: query.merchantId ?? null,
    units: body.units,
  })),

  checkPaymentProvider: ask('check-provider', ({ actor, path }) => ({ actor, provider: path.provider })),
  startTestPayment: ask('start-test-payment', ({ actor, body }) => ({ actor, ...body })),
  settleTestPayment: ask('settle-test-payment', ({ path }) => ({ id: path.id })),
  saveDoctorReport: ask('save-doctor-report', ({ actor, body }) => ({ actor, findings: body.findings })),
  getDoctorReport: ask('get-doctor-report', () => ({})),
  compareSettlement: ask('compare-settlement', ({ path, query }) => ({
    provider: path.provider,
    day: query.day ?? null,
  })),
  getSettlement: ask('get-settlement', ({ path, query }) => ({
    provider: path.provider,
    id: path.id,
    ...pageQuery(query),
  })),
  handOverOrder: ask('hand-over-order', ({ actor, path, body }) => ({ ...body, actor, rid: path.id })),
  answerBuyerWithdrawal: ask('answer-buyer-withdrawal', ({ actor, path, body }) => ({ ...body, actor, rid: path.id })),
  reportMoney: ask('report-money', ({ actor, path, body }) => ({ ...body, actor, rid: path.id })),
  settleRefund: ask('settle-refund', ({ actor, path, body }) => ({ ...body, actor, paymentId: path.id })),

  listQueues: ask('list-queues', () => ({})),
  listDeadLetterGroups: ask('list-dead-letter-groups', ({ query }) => pageQuery(query)),
  replayDeadLetterGroup: ask('replay-dead-letter-group', ({ actor, body }) => ({ ...body, actor })),
  discardDeadLetterGroup: ask('discard-dead-letter-group', ({ actor, body }) => ({ ...body, actor })),
  prolongDeadLetterGroup: ask('prolong-dead-letter-group', ({ actor, body }) => ({ ...body, actor })),
  getDeadLetterRun: ask('get-dead-letter-run', ({ path }) => ({ id: path.id })),
  listDeadLetters: ask('list-dead-letters', ({ query }) => ({
    ...pageQuery(query),
    ...filtersIn(query, 'state', 'queue', 'error'),
  })),
  getDeadLetter: ask('get-dead-letter', ({ path }) => ({ id: path.id })),
  replayDeadLetter: ask('replay-dead-letter', ({ actor, path, query }) => ({
    actor,
    id: path.id,
    dryRun: query.dryRun,
  })),
  discardDeadLetter: ask('discard-dead-letter', ({ actor, path, body }) => ({
    actor,
    id: path.id,
    reason: body.reason,
  })),

  listChannels: ask('list-channels', ({ query }) => pageQuery(query)),
  saveChannel: ask('save-channel', ({ actor, path, body }) => ({ secret: null, ...body, actor, name: path.name })),
  removeChannel: ask('remove-channel', ({ actor, path }) => ({ actor, name: path.name })),
  testChannel: ask('test-channel', ({ actor, path }) => ({ actor, name: path.name })),

  listOrderMails: ask('list-order-mails', ({ actor, path }) => ({ actor, rid: path.id })),
  listPersonMails: ask('list-person-mails', ({ path }) => ({ accountId: path.accountId })),
  sendMailAgain: ask('send-mail-again', ({ actor, path, body }) => ({ actor, rid: path.id, mailId: body.mailId })),
  previewMail: ask('preview-mail', ({ actor, query }) => ({ language: null, saleId: null, ...query, actor })),
  sendTestMail: ask('send-test-mail', ({ actor, body }) => ({ language: null, saleId: null, ...body, actor })),

  listPictures: ask('list-pictures', ({ actor, query }) => ({ actor, ...pageQuery(query) })),
  getShop: ask('get-shop', ({ actor }) => ({ actor })),
  saveShop: ask('save-shop', ({ actor, body }) => ({ actor, input: body })),
  getSaleDefaults: ask('get-sale-defaults', ({ actor }) => ({ actor })),
  saveSaleDefaults: ask('save-sale-defaults', ({ actor, body }) => ({ actor, input: body })),
  listAuditLog: ask('list-audit-log', ({ query }) => ({
    ...pageQuery(query),
    ...filtersIn(query, 'accountId', 'subject'),
  })),
  resetUnpaidReservations: ask('forgive-unpaid', ({ actor, path, body }) => ({
    ...body,
    actor,
    accountId: path.accountId,
  })),
  getBlockedAccount: ask('get-block', ({ path }) => ({ accountId: path.accountId })),
  listSwitches: ask('list-switches', ({ query }) => pageQuery(query)),
  getSwitch: ask('get-switch', ({ path }) => ({ name: path.name })),
};

const timeIn = (text: string | undefined): number | null => (text === undefined ? null : Date.parse(text));

function saleIn({ actor, path, nowMs }: Pick<Timed<'getAdminSale'>, 'actor' | 'path' | 'nowMs'>) {
  return { actor, saleId: path.id, nowMs };
}

function moveSale(action: SaleAction): Forwarding<Timed<`${SaleAction}Sale` & OperationName>> {
  return ask('move-sale', (call) => ({
    ...saleIn(call),
    ...seenIn(call.query),
    action,
    reason: action === 'reject' ? (call.body?.reason ?? null) : null,
  }));
}

function activityIn({ actor, path, nowMs }: Pick<Timed<'getActivity'>, 'actor' | 'path' | 'nowMs'>) {
  return { actor, activityId: path.id, nowMs };
}

/** A webhook or a partner of a merchant. */
function namedIn({ actor, path, query }: Pick<Call<'removeWebhook' | 'removePartner'>, 'actor' | 'path' | 'query'>) {
  return { actor, merchantId: query.merchantId ?? null, name: path.name };
}

function ask<N extends Forwardable, C>(name: N, bodyOf: (call: C) => Ask<N>): Forwarding<C> {
  return { name, bodyOf };
}
