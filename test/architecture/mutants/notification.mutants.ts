import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the code that sends messages to buyers and to the team. */
export const notificationMutants: readonly Mutant[] = [
  {
    name: 'shutdown-forgets-jobs',
    guard: 'the database stays open until the jobs under way have ended',
    file: 'libs/platform/src/jobs/jobs.ts',
    find: "shutdown.onDrain('jobs', () => this.stop());",
    replace: '',
    test: {
      path: 'apps/notification/src/deploy.int-spec.ts',
      name: 'does not send it twice, neither to a buyer nor to the team',
    },
  },
  {
    name: 'mails-out-of-order',
    guard: 'a buyer gets the news of an order one after another',
    file: 'apps/notification/src/tell-buyer/buyer-message.store.ts',
    find: 'older.version < due.version',
    replace: 'older.version < 0',
    test: {
      path: 'apps/notification/src/delivery/delivery.int-spec.ts',
      name: 'later news of its order follow it',
    },
  },
  {
    name: 'refused-mail-is-repeated',
    guard: 'a message that the receiver refuses for good is not sent again',
    file: 'apps/notification/src/delivery/retry-policy.ts',
    find: "problem === 'recipient-refused'",
    replace: 'false',
    test: { path: 'apps/notification/src/delivery/retry-policy.spec.ts', name: 'recipient-refused' },
  },
  {
    name: 'delivery-reads-all-waiting',
    guard: 'a message is found by its key, however many wait',
    file: 'apps/notification/src/tell-buyer/buyer-message.store.ts',
    find: "const isPending = stateIs('state', 'pending');",
    replace: 'const isPending = "state = \'pending\'";',
    test: {
      path: 'apps/notification/src/tell-buyer/backlog.int-spec.ts',
      name: 'a delivery does not read the messages that wait, although Postgres expects none',
    },
  },
  {
    name: 'old-stock-wins',
    guard: 'a message about an earlier change of the stock does not replace the later one',
    file: 'apps/notification/src/sale/sale.store.ts',
    find: '(stored?.stockVersion ?? 0) > (item.stockVersion ?? 0)',
    replace: 'false',
    test: {
      path: 'apps/notification/src/digest/digest.int-spec.ts',
      name: 'gets a digest when its stock changed',
    },
  },
  {
    name: 'failing-channel-counts',
    guard: 'a channel that refuses messages does not count as a way for alerts',
    file: 'apps/notification/src/alerts/delivery.controller.ts',
    find: 'bool_and(last_error IS NOT NULL)',
    replace: 'false',
    test: {
      path: 'apps/notification/src/alerts/alerts.int-spec.ts',
      name: 'shows whether an alert would reach a channel',
    },
  },
  {
    name: 'checks-green-without-alerts',
    guard: 'the checks before a sale warn if alerts reach no channel',
    file: 'apps/promotion/src/sale/preflight/alerts-row.ts',
    find: "delivery === 'works'",
    replace: 'delivery !== null',
    test: { path: 'apps/promotion/src/sale/preflight/alerts-row.spec.ts', name: 'pass with a warning' },
  },
  {
    name: 'blocked-port-unnoticed',
    guard: 'an address on a blocked port is saved with a warning',
    file: 'libs/platform/src/outbound/outbound.client.ts',
    find: 'openPorts.includes(used)',
    replace: 'openPorts.length > 0',
    test: { path: 'libs/platform/src/outbound/outbound.config.spec.ts', name: 'with the open ports' },
  },
  {
    name: 'scaled-down-before-sale',
    guard: 'autoscalers do not remove the instances that were added for a sale',
    file: 'k8s/components/pre-scaling/pre-scale.mjs',
    find: "mayScaleDown ? 'Max' : 'Disabled'",
    replace: "'Max'",
    test: { path: 'test/deploy/pre-scale.int-spec.ts', name: 'are raised half an hour before a sale' },
  },
];
