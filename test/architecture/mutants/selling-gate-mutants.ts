import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'test/integration/gate/selling-gate.int-spec.ts';

/** Every way of selling passes the checks of its row in `sellingGate`. */
export const sellingGateMutants: readonly Mutant[] = [
  {
    name: 'stop-misses-raffles',
    guard: 'a stopped raffle places no orders',
    file: 'apps/order/src/raffle/place-winners-orders.ts',
    find: "if (this.gate.holdOf('raffle')) return 'stopped';",
    replace: '',
    test: { path, name: 'that outlasts a raffle' },
  },
  {
    name: 'stop-misses-queues',
    guard: 'a stopped queue allocates no units',
    file: 'apps/order/src/queue/state/queue-settings.ts',
    find: '!hold && ',
    replace: "hold !== 'unknown' && ",
    test: { path, name: 'keeps the ranks of a queue' },
  },
  {
    name: 'stop-misses-partners',
    guard: 'a partner gets no new unit during a stop',
    file: 'apps/order/src/delivery/partner/order/voucher-reserver.ts',
    find: "verdict ? 'not-eligible' : admitted",
    replace: 'admitted',
    test: { path, name: 'delays a partner' },
  },
  {
    name: 'late-payment-skips-block-list',
    guard: "a blocked buyer's late payment buys nothing",
    file: 'libs/contracts/src/sales/selling-gate.ts',
    find: "'block-list': ['allocation'],",
    replace: "'block-list': { exempt: '' },",
    test: { path, name: 'refunds a blocked buyer' },
  },
  {
    name: 'outsider-takes-a-number',
    guard: 'only buyers who may buy get a place in the queue',
    file: 'apps/gateway/src/admission/issue-entry-token.ts',
    find: "!this.eligibility.check('entry-token', document, actor.accountId)",
    replace: '!notReady',
    test: { path, name: 'gives an outsider no place' },
  },
  {
    name: 'new-gateway-misses-a-stop',
    guard: 'a gateway sells nothing before it has read the switches',
    file: 'apps/gateway/src/admission/eligibility.ts',
    find: ' || !this.switches.isLoaded',
    replace: '',
    test: { path, name: 'a new gateway sells nothing' },
  },
  {
    name: 'order-service-misses-a-stop',
    guard: 'an outage of promotion does not begin with an old value of the switch',
    file: 'apps/order/src/purchase/gate/selling-gate.ts',
    find: '[this.readSwitches(), this.readBlocks()]',
    replace: '[this.readBlocks()]',
    test: { path: 'apps/order/src/purchase/gate/selling-gate.spec.ts', name: 'keeps what it last polled' },
  },
  {
    name: 'restore-sells-on-an-old-switch',
    guard: 'a restored database sells nothing before its switch has been read',
    file: 'apps/order/src/purchase/gate/selling-gate.ts',
    find: '!(await this.database.reachable())',
    replace: 'false',
    test: { path: 'apps/order/src/purchase/gate/selling-gate.spec.ts', name: 'after an outage of Postgres' },
  },
  {
    name: 'new-order-instance-misses-blocks',
    guard: 'a queue allocates nothing before the block list has been read',
    file: 'apps/order/src/queue/state/queue-settings.ts',
    find: 'this.gate.knowsBlocks && ',
    replace: '',
    test: { path: 'apps/order/src/purchase/gate/selling-gate.spec.ts', name: 'sells nothing until' },
  },
];
