import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const controller = 'apps/promotion/src/activity/activity.controller.ts';
const lastingTest = 'apps/promotion/src/activity/lasting-activity.int-spec.ts';

/** Activities that keep getting sessions, and what they show in public. */
export const channelMutants: readonly Mutant[] = [
  {
    name: 'added-sessions-multiply-a-shared-stock',
    guard: 'copies that are added to a shared stock bring no units',
    file: controller,
    find: "units === 'left' && startsActivity &&",
    replace: "units === 'left' &&",
    test: { path: lastingTest, name: 'brings no new units' },
  },
  {
    name: 'sessions-join-another-merchant',
    guard: 'only its merchant adds sessions to an activity',
    file: controller,
    find: ' || !isOwner(latest, actor)',
    replace: '',
    test: { path: lastingTest, name: 'refused for another merchant' },
  },
  {
    name: 'channel-shows-private-sessions',
    guard: 'only members see a session with an audience',
    file: 'apps/gateway/src/sale/sale-list.ts',
    find: '(!sale.audience || own.has(sale))',
    replace: 'true',
    test: { path: 'apps/gateway/src/sale/channel.spec.ts', name: 'private sessions' },
  },
  {
    name: 'past-sales-leave-the-stock',
    guard: "a SKU's stock counts the units that its past sales have sold",
    file: 'apps/order/src/stock/inventory/stock-position.store.ts',
    find: 't.gone + past.gone',
    replace: 't.gone',
    test: { path: 'apps/order/src/stock/inventory/total-stock.int-spec.ts', name: 'totals change no' },
  },
];
