import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/fulfilment/src/recipient/recipient.int-spec.ts';
const requests = 'apps/fulfilment/src/recipient/request-addresses.int-spec.ts';
const gateway = 'apps/gateway/src/order/recipient.controller.spec.ts';
const ready = 'test/browser/storefront/ready.int-spec.ts';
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
    file: 'apps/storefront/src/recipient/before-paying.ts',
    find: 'askFirst ? askFirst(pay) : pay()',
    replace: 'pay()',
    test: { path: 'test/browser/storefront/address.int-spec.ts', name: 'asks a buyer without an address' },
  },
  {
    name: 'next-account-sees-address',
    guard: 'an address that a device keeps is shown only to the account that typed it',
    file: 'apps/storefront/src/recipient/kept-recipient.ts',
    find: 'own?.account === account && own.typed',
    replace: 'own?.typed',
    test: { path: ready, name: 'no other account sees it' },
  },
  {
    name: 'unfinished-address-is-sent',
    guard: 'an order does not take an address that its buyer was still typing',
    file: 'apps/storefront/src/recipient/recipient-form.tsx',
    find: ' && !isUnfinished',
    replace: '',
    test: { path: ready, name: 'is not given to an order while it is unfinished' },
  },
  {
    name: 'address-outlives-the-logout',
    guard: 'the next user of a device finds no address of the buyer who has logged out',
    file: 'apps/storefront/src/login/log-out.ts',
    find: 'localStorage.removeItem(key)',
    replace: 'localStorage.getItem(key)',
    test: { path: ready, name: 'a logout removes it' },
  },
  {
    name: 'stripe-gets-any-mail-address',
    guard: 'a rare mail address does not keep its buyer from paying at Stripe',
    file: 'libs/payment-providers/src/stripe/stripe.texts.ts',
    find: ' && plainMail.test(mail)',
    replace: '',
    test: { path: 'apps/order/src/payment/provider/stripe.provider.int-spec.ts', name: 'only what Stripe takes' },
  },
  {
    name: 'tracking-number-extends-link',
    guard: "a tracking number cannot add parameters to the carrier's address",
    file: 'libs/client/src/order/tracking-url.ts',
    find: '.test(number) ?',
    replace: ' ?',
    test: { path: 'libs/client/src/order/describe-order.spec.ts', name: 'links the parcel' },
  },
];
