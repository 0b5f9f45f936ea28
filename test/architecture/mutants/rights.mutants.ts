import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const rights = 'libs/contracts/src/requests/rights.ts';
const everyOperation = 'test/e2e/rights/rights.e2e-spec.ts';

/** Mutants of who may do what, and for whose sales. */
export const rightsMutants: readonly Mutant[] = [
  {
    name: 'every-role-gives-scope',
    guard: 'only the roles that permit an operation give its scope',
    file: 'apps/gateway/src/entry/admission.ts',
    find: 'request.actor = actor ?? { ...identity, roles: [] };',
    replace: 'request.actor = { ...identity, eachRolePermits: true };',
    test: { path: everyOperation, name: 'strangers see and change nothing of another merchant' },
  },
  {
    name: 'recipients-of-other-merchants',
    guard: 'a merchant who also approves reads only the recipients of their own orders',
    file: 'apps/gateway/src/admin/records.controller.ts',
    find: "may(actor, 'see-recipients', order.sale)",
    replace: "may(actor, 'see-recipients', { merchantId: actor.accountId })",
    test: {
      path: everyOperation,
      name: 'staff reach every merchant, and only operators and the support read recipients',
    },
  },
  {
    name: 'exports-of-operators',
    guard: 'a merchant gets no export that an operator has made',
    file: 'apps/fulfilment/src/export/order-export.controller.ts',
    find: 'operators: seesAllSales(actor),',
    replace: 'operators: true,',
    test: { path: everyOperation, name: 'an export of an operator is only for operators' },
  },
  {
    name: 'old-gateway-widens-scope',
    guard: 'roles that no gateway has narrowed give the narrowest scope',
    file: rights,
    find: "eachRolePermits ? 'all' : 'own'",
    replace: "eachRolePermits ? 'all' : 'all'",
    test: {
      path: 'libs/contracts/src/requests/rights.spec.ts',
      name: 'have the narrowest scope if a gateway of an earlier release sends all roles',
    },
  },
  {
    name: 'merchant-lifts-support-limit',
    guard: 'the role merchant lifts the limit of the support only in its own sales',
    file: rights,
    find: "'refund-freely': { merchant: 'own',",
    replace: "'refund-freely': { merchant: 'all',",
    test: {
      path: 'apps/order/src/payment/closing/refund/refund-order.int-spec.ts',
      name: 'limits a merchant who is also of the support only in the sales of other merchants',
    },
  },
];
