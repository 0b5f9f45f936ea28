import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/fulfilment/src/recipient/recipient.int-spec.ts';

/** Mutants of the code that keeps names and addresses no longer, and changes them no later, than it may. */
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
];
