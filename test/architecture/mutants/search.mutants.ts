import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'test/integration/fulfilment/search.int-spec.ts';
const amongOthers = { path, name: 'more orders of another merchant or sale' };

/** Mutants of the search for orders, and of the calls to and from other companies' servers. */
export const searchMutants: readonly Mutant[] = [
  {
    name: 'search-limits-before-merchant',
    guard: "other merchants' orders do not count towards the limit of a search",
    file: 'apps/fulfilment/src/sold-orders/search-scope.ts',
    find: 'AND m.merchant_id <> $1',
    replace: 'AND false',
    test: amongOthers,
  },
  {
    name: 'account-search-limits-before-merchant',
    guard: "a buyer's orders at other merchants do not count towards the limit of a search",
    file: 'apps/order/src/records/documents/sold-orders.controller.ts',
    find: 'OR s.merchant_id = $4',
    replace: 'OR true',
    test: amongOthers,
  },
  {
    name: 'phone-search-finds-strangers',
    guard: 'a phone number is compared as a whole, not only by its end',
    file: 'apps/fulfilment/src/recipient/recipient.finder.ts',
    find: 'hasPhone(this.cipher.open(row.rid, row), text)',
    replace: 'row',
    test: { path, name: 'no stranger with another area code' },
  },
  {
    name: 'released-hashes-stay',
    guard: 'recipients of earlier releases get the current hashes',
    file: 'apps/fulfilment/src/recipient/rehash-recipients.job.ts',
    find: 'SET hashes = n.hashes::bigint[]',
    replace: 'SET hashes = r.hashes',
    test: { path, name: 'with the hashes of a released version' },
  },
  {
    name: 'long-answer-refuses-event',
    guard: "the status of a webhook's answer decides, not its body",
    file: 'apps/fulfilment/src/webhooks/webhook.sender.ts',
    find: 'isStatusEnough: true',
    replace: 'isStatusEnough: false',
    test: { path: 'apps/fulfilment/src/webhooks/webhooks.int-spec.ts', name: 'with a whole web page' },
  },
  {
    name: 'slow-body-is-awaited',
    guard: 'a call that needs only the status does not wait for a slow body',
    file: 'libs/platform/src/outbound/outbound.client.ts',
    find: '() => body.destroy(), beginningMs',
    replace: '() => undefined, beginningMs',
    test: { path: 'libs/platform/src/outbound/outbound.client.int-spec.ts', name: 'that needs only the status' },
  },
  {
    name: 'slash-breaks-signature',
    guard: "a partner's signature is checked against the URL as it was sent",
    file: 'apps/gateway/src/partner/partner.controller.ts',
    find: 'originalUrl: url',
    replace: 'url',
    test: { path: 'apps/gateway/src/http/callback-url.spec.ts', name: 'with the URL that it has signed' },
  },
];
