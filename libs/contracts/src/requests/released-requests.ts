// Only for a rolling update from release 986c9e1 or earlier, in which a forwarded operation was a request with another
// name and flat fields. Never add a row. Delete this file, and what imports it, when such updates end.
import type { ForwardedName, UntypedCall } from './forwarded-requests.js';

/** Where a field of a released request is in the call. */
interface Field {
  read(call: UntypedCall, name: string): unknown;
  write(call: UntypedCall, name: string, value: unknown): void;
}

type Members = Record<string, unknown>;

/** A member of one part of the call. Without `key`, it has the name of the field. */
const memberOf = (part: 'path' | 'query' | 'headers' | 'body', key?: string): Field => ({
  read: (call, name) => (call[part] as Members | undefined)?.[key ?? name],
  write: (call, name, value) => {
    const members = (call[part] ??= {}) as Members;
    if (value !== undefined) members[key ?? name] = value;
  },
});

/** A property of the call itself. */
const propertyOf = (key: 'actor' | 'nowMs' | 'body'): Field => ({
  read: (call) => call[key],
  write: (call, _name, value) => void Object.assign(call, { [key]: value }),
});

/** The released request has this value if the call has none. */
const withDefault = (field: Field, absent: string | null): Field => ({
  read: (call, name) => field.read(call, name) ?? absent,
  write: (call, name, value) => field.write(call, name, value === absent ? undefined : value),
});
const orNull = (field: Field): Field => withDefault(field, null);

/** The call has a text, and the released request has epoch milliseconds. */
const inMs = (field: Field): Field => ({
  read: (call, name) => {
    const text = field.read(call, name);
    return typeof text === 'string' ? Date.parse(text) : undefined;
  },
  write: (call, name, ms) => field.write(call, name, typeof ms === 'number' ? new Date(ms).toISOString() : undefined),
});

/** Requests of buyers had only the account, so the actor has no roles. */
const buyer: Field = {
  read: (call) => call.actor.accountId,
  write: (call, _name, accountId) => void Object.assign(call, { actor: { accountId, roles: [] } }),
};

const actor = propertyOf('actor');
const nowMs = propertyOf('nowMs');
const path = memberOf('path');
const pathId = memberOf('path', 'id');
const query = memberOf('query');
const body = memberOf('body');

const page = { limit: query, cursor: orNull(query) };
const ofSale = { actor, saleId: pathId };
const ofOrder = { actor, rid: pathId };
const ofMerchant = { actor, merchantId: orNull(query) };
const named = { ...ofMerchant, name: path };
const letterGroup = { actor, queue: body, error: body };

const orderFilters = (part: 'query' | 'body'): Record<string, Field> => ({
  saleId: memberOf(part),
  state: memberOf(part),
  delivery: memberOf(part),
  itemId: memberOf(part),
  recipient: memberOf(part),
  buyerWithdrawal: memberOf(part),
  refund: memberOf(part),
  search: memberOf(part),
  paidFromMs: orNull(inMs(memberOf(part, 'paidFrom'))),
  paidUntilMs: orNull(inMs(memberOf(part, 'paidUntil'))),
});

type Row = [releasedName: string, fields: Record<string, Field>];

const rows: { [N in ForwardedName]?: Row } = {
  getReceipt: ['get-receipt', { rid: pathId, accountId: buyer }],
  setMessageSettings: ['set-message-settings', { accountId: buyer, language: body, translation: body, timeZone: body }],
  getUnpaidReservations: ['count-unpaid', { saleId: path, accountId: buyer }],
  declareBuyerWithdrawal: [
    'declare-buyer-withdrawal',
    {
      rid: pathId,
      accountId: buyer,
      key: memberOf('headers', 'idempotency-key'),
      items: orNull(body),
      reason: orNull(body),
    },
  ],
  deleteWish: ['remove-wish', { saleId: path, accountId: buyer }],
  getReminder: ['get-reminder', { saleId: path, accountId: buyer }],
  deleteReminder: ['remove-reminder', { saleId: path, accountId: buyer }],

  listAdminSales: [
    'list-sales',
    {
      actor,
      nowMs,
      ...page,
      state: query,
      merchantId: query,
      proposal: query,
      brief: query,
      opensFromMs: inMs(memberOf('query', 'opensFrom')),
      opensUntilMs: inMs(memberOf('query', 'opensUntil')),
    },
  ],
  getPreflight: ['preflight-sale', { ...ofSale, nowMs }],
  getChangeRules: ['get-change-rules', { ...ofSale, nowMs }],
  listCodeShortages: ['list-code-shortages', { actor, nowMs, saleId: orNull(query) }],
  deleteSale: ['delete-sale', { ...ofSale, nowMs }],
  getActivity: ['get-activity', { actor, activityId: pathId, nowMs }],
  getSaleChanges: ['compare-sale', ofSale],
  getAudience: ['count-audience', ofSale],
  listPictures: ['list-pictures', { actor, ...page }],
  getShop: ['get-shop', { actor }],
  saveShop: ['save-shop', { actor, input: propertyOf('body') }],
  listApiKeys: ['list-api-keys', { ...ofMerchant, ...page }],
  listAuditLog: ['list-audit-log', { ...page, accountId: query, subject: query }],
  getBlockedAccount: ['get-block', { accountId: path }],
  listSwitches: ['list-switches', page],
  getSwitch: ['get-switch', { name: path }],

  auditSale: ['audit-sale', { saleId: pathId }],
  exportSale: ['export-sale', { saleId: pathId, cursor: orNull(query) }],
  purgeSale: ['purge-sale', { ...ofSale, proof: orNull(propertyOf('body')), unfinished: query }],
  getSaleResult: ['get-sale-result', ofSale],
  listSaleTotals: ['list-sale-totals', { actor, saleIds: query }],
  listSagas: ['list-stuck-sagas', page],
  getInventory: ['get-inventory', { skuId: path, merchantId: orNull(query) }],
  setInventory: ['set-inventory', { ...ofMerchant, skuId: path, units: body }],
  resetUnpaidReservations: ['forgive-unpaid', { actor, accountId: path, saleId: body, reason: body }],
  checkPaymentProvider: ['check-provider', { actor, provider: path }],
  compareSettlement: ['compare-settlement', { provider: path, day: orNull(query) }],
  getSettlement: ['get-settlement', { provider: path, id: path, ...page }],
  handOverOrder: ['hand-over-order', { ...ofOrder, reference: body, missing: body }],
  answerBuyerWithdrawal: ['answer-buyer-withdrawal', { ...ofOrder, number: body }],
  reportMoney: ['report-money', { ...ofOrder, state: body, reference: body, paid: body, refundId: body }],
  settleRefund: ['settle-refund', { actor, paymentId: pathId, by: body, reason: body }],

  listPartners: ['list-partners', ofMerchant],
  savePartner: [
    'save-partner',
    {
      ...named,
      dialect: withDefault(body, 'floodgate'),
      skuIds: body,
      callbackUrl: orNull(body),
      clientKey: orNull(body),
      // Null removes the store, and no value keeps it.
      storeId: body,
      secret: orNull(body),
    },
  ],
  removePartner: ['remove-partner', named],
  changePartnerSecret: ['change-partner-secret', { ...named, secret: orNull(body) }],

  listQueues: ['list-queues', {}],
  listDeadLetterGroups: ['list-dead-letter-groups', page],
  replayDeadLetterGroup: ['replay-dead-letter-group', letterGroup],
  discardDeadLetterGroup: ['discard-dead-letter-group', { ...letterGroup, reason: body }],
  prolongDeadLetterGroup: ['prolong-dead-letter-group', { ...letterGroup, minutes: body }],
  getDeadLetterRun: ['get-dead-letter-run', { id: path }],
  listDeadLetters: ['list-dead-letters', { ...page, state: query, queue: query, error: query }],
  getDeadLetter: ['get-dead-letter', { id: path }],
  replayDeadLetter: ['replay-dead-letter', { actor, id: path, dryRun: query }],
  discardDeadLetter: ['discard-dead-letter', { actor, id: path, reason: body }],

  listSoldOrders: [
    'list-sold-orders',
    { actor, ...page, ...orderFilters('query'), isCounted: memberOf('query', 'total') },
  ],
  countSoldItems: ['count-sold-items', ofSale],
  startOrderExport: ['start-order-export', { actor, format: body, since: body, ...orderFilters('body') }],
  getOrderExport: ['get-order-export', { actor, id: path }],
  listOrderExports: ['list-order-exports', { actor, ...page }],
  listEvents: ['list-events', { ...ofMerchant, after: orNull(query), limit: query }],
  listWebhooks: ['list-webhooks', ofMerchant],
  saveWebhook: ['save-webhook', { ...named, url: body, types: orNull(body) }],
  removeWebhook: ['remove-webhook', named],
  testWebhook: ['test-webhook', named],
  changeWebhookSecret: ['change-webhook-secret', named],
  listWebhookFailures: ['list-webhook-failures', named],
  sendEventsAgain: [
    'send-events-again',
    { ...named, after: orNull(body), sinceMs: orNull(inMs(memberOf('body', 'since'))) },
  ],

  listChannels: ['list-channels', page],
  saveChannel: ['save-channel', { actor, name: path, kind: body, url: body, secret: orNull(body), hears: body }],
  removeChannel: ['remove-channel', { actor, name: path }],
  testChannel: ['test-channel', { actor, name: path }],
};

const byOperation = new Map(Object.entries(rows));
const byReleasedName = new Map(
  Object.entries(rows).map(([operation, [name, fields]]) => [name, { operation: operation as ForwardedName, fields }]),
);

/** A request as it travels. */
export interface WireRequest {
  name: string;
  json: string;
}

/** For a service of an earlier release. Null: the request has no other form. */
export function toReleasedRequest({ name: operation, json }: WireRequest): WireRequest | null {
  const row = byOperation.get(operation);
  if (!row) return null;
  const [name, fields] = row;
  const call = JSON.parse(json) as UntypedCall;
  const members = Object.entries(fields).map(([key, field]) => [key, field.read(call, key)]);
  return { name, json: JSON.stringify(Object.fromEntries(members)) };
}

/** The operation that a gateway of an earlier release means by this name. Null: it is no released name. */
export const operationOfReleased = (name: string): ForwardedName | null => byReleasedName.get(name)?.operation ?? null;

/** Makes the call from the request of a gateway of an earlier release. Handlers do not read what that request lacks. */
export function callOfReleased(name: string, request: unknown): UntypedCall {
  const call: UntypedCall = { actor: { accountId: 'unknown', roles: [] }, nowMs: 0, path: {}, query: {}, headers: {} };
  const fields = byReleasedName.get(name)?.fields ?? {};
  for (const [key, field] of Object.entries(fields)) field.write(call, key, (request as Members)[key]);
  return call;
}
