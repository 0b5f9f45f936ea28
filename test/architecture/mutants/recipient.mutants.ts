import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/fulfilment/src/recipient/recipient.int-spec.ts';
const requests = 'apps/fulfilment/src/recipient/request-addresses.int-spec.ts';
const gateway = 'apps/gateway/src/order/recipient.controller.spec.ts';
const form = 'libs/contracts/src/address/address-form.spec.ts';

/** Mutants of the code that asks for names and addresses, checks them, and keeps them no longer than it may. */
export const recipientMutants: readonly Mutant[] = [
  {
    name: 'released-order-gets-recipient',
    guard: 'a late request stores no address for an order that was released',
    file: 'apps/fulfilment/src/recipient/recipient.store.ts',
    find: ' WHERE r.released_at IS NULL RETURNING rid',
    replace: ' RETURNING rid',
    test: { path, name: 'a late request cannot store it again' },
  },
  {
    name: 'packed-order-changes-recipient',
    guard: 'the recipient of a packed order cannot change',
    file: 'apps/fulfilment/src/recipient/recipient.controller.ts',
    find: "order.delivery !== 'open'",
    replace: "order.delivery === ''",
    test: { path, name: 'can change until the order is packed' },
  },
  {
    name: 'any-code-is-a-country',
    guard: 'codes that are no countries are refused',
    file: 'apps/gateway/src/openapi/text-rules.ts',
    find: 'accepts: isCountry',
    replace: 'accepts: () => true',
    test: { path: gateway, name: 'is refused with the country' },
  },
  {
    name: 'uk-is-stored',
    guard: 'UK is stored as GB',
    file: 'apps/gateway/src/order/recipient.controller.ts',
    find: 'withCorrectedCountry(body)',
    replace: 'body',
    test: { path: gateway, name: 'is stored with' },
  },
  {
    name: 'form-takes-any-text',
    guard: 'the form catches a wrong mail address, phone number or postal code',
    file: 'libs/contracts/src/address/address-form.ts',
    find: "faults[field] = 'invalid'",
    replace: 'continue',
    test: { path: form, name: 'catches the' },
  },
  {
    name: 'given-address-is-requested',
    guard: 'a buyer who has just given the address gets no mail about it',
    file: 'apps/fulfilment/src/recipient/request-addresses.job.ts',
    find: '!recipient && !refunding',
    replace: '!refunding',
    test: { path: requests, name: 'asks once for an address' },
  },
  {
    name: 'address-is-requested-twice',
    guard: 'two instances do not ask the same buyer for the address',
    file: 'apps/fulfilment/src/recipient/request-addresses.job.ts',
    find: 'if (moved.length === 0) return;',
    replace: '',
    test: { path: requests, name: 'also if two instances run' },
  },
  {
    name: 'pays-without-being-asked',
    guard: 'a buyer without an address is asked before paying',
    file: 'apps/storefront/src/sale/use-purchase.ts',
    find: 'askFirst ? askFirst(go) : go()',
    replace: 'go()',
    test: { path: 'test/browser/storefront/address.int-spec.ts', name: 'asks a buyer without an address' },
  },
];
