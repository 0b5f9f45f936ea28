import { idEndIn, moneyText, orderNumber, type OrderLineView, type OrderRefundView } from '@floodgate/contracts';
import { usageFailure } from '../failure.js';
import { command, type Call, type Command, type Parameter } from '../command/command.js';
import { auditReason, limitOption } from '../command/options.js';
import { pagedTable } from '../output/list.js';
import { pairs } from '../output/table.js';
import { withActs } from '../persons/order-acts.js';
import { timelineLines } from '../persons/timeline-lines.js';
import { chargePairs, paymentPairs } from './money-pairs.js';
import { taxPairs } from './tax-pairs.js';
import { filterOptions, filtersIn } from './order-filters.js';
import { refundOrderCommand } from './refund-command.js';
import { reviewCommands } from './review-commands.js';
import { buyerWithdrawalCommands, buyerWithdrawalPair } from './buyer-withdrawal-commands.js';

const orderId: Parameter = {
  name: 'order-id',
  about: 'the order ID; find it with `orders list --search NUMBER`',
};
const idOrNumber: Parameter = { name: 'order-id', about: 'the order ID, or the order number the buyer sees' };

export const orderCommands: readonly Command[] = [
  command({
    name: 'orders list',
    about: 'list paid orders, most recently paid first; --search also finds unpaid ones',
    operation: 'listSoldOrders',
    options: [
      ...filterOptions,
      { flags: '--all', about: 'include orders that are awaiting payment or ended unpaid' },
      { flags: '--review <review-id>', about: 'only the orders in this household review' },
      limitOption,
    ],
    run: (call) =>
      pagedTable(
        call,
        'listSoldOrders',
        { query: { ...filtersIn(call.options), unpaid: call.options.all, review: call.options.review } },
        [
          { head: 'order', cell: (order) => order.id },
          { head: 'paid', cell: (order) => order.paidAt },
          { head: 'state', cell: ({ state, refunding }) => (refunding ? 'REFUNDING' : state) },
          { head: 'amount', cell: (order) => moneyText(order.amount) },
          {
            head: 'items',
            cell: ({ items }) => items.map(({ quantity, title }) => `${quantity} x ${title}`).join(', '),
          },
          { head: 'buyer', cell: (order) => order.accountId, widthMax: 40 },
          { head: 'reference', cell: (order) => order.shopOrderNumber ?? order.reference, widthMax: 30 },
          { head: 'number', cell: (order) => orderNumber(order.id) },
          {
            head: 'withdrawal',
            cell: ({ buyerWithdrawals: all = [] }) => (all.find(({ state }) => state === 'open') ?? all.at(-1))?.state,
          },
          { head: 'hold', cell: (order) => order.hold },
        ],
      ),
  }),
  command({
    name: 'orders show',
    about: "show an order's state, items and refund",
    operation: 'getStaffOrder',
    parameters: [idOrNumber],
    async run({ gateway, args: [text] }) {
      const id = await idOf(gateway, text);
      const order = await gateway.call('getStaffOrder', { path: { id } });
      const lines = pairs([
        ['order', order.id],
        ['number', orderNumber(order.id)],
        ...(order.shopOrderNumber ? [["shop's number", order.shopOrderNumber] as const] : []),
        ['sale', order.saleId],
        ['buyer', order.accountId ?? ''],
        ['state', order.reason === null ? order.state : `${order.state} (${order.reason})`],
        ...(order.cause && order.cause !== order.reason ? [['cause', order.cause] as const] : []),
        ...(order.hold ? [['hold', order.hold] as const] : []),
        ['amount', moneyText(order.amount)],
        ...chargePairs(order),
        ...(order.money && order.paidAt ? paymentPairs(order.money) : []),
        ...order.items.map(({ itemId, quantity, title }) => ['item', `${quantity} x ${title} (${itemId})`] as const),
        ...taxPairs(order.tax, order.amount.currency),
        ...(order.lines ?? []).filter(({ out, dropped }) => out + dropped > 0).map(linePair),
        ['ordered', order.createdAt],
        ...(order.terms ? [['terms', [order.terms.url, order.terms.version].join(' ').trim()] as const] : []),
        ...(order.buyerWithdrawals ?? []).map(buyerWithdrawalPair),
        ...(order.refund ? [refundPair(order.refund)] : []),
      ]);
      return { value: order, lines };
    },
  }),
  command({
    name: 'orders explain',
    about: 'explain what happened to an order, from queue to refund',
    operation: 'explainReservation',
    parameters: [idOrNumber],
    async run({ gateway, args: [text] }) {
      const id = await idOf(gateway, text);
      const timeline = await gateway.call('explainReservation', { path: { id } });
      return {
        value: timeline,
        lines: timelineLines({ ...timeline, events: await withActs(gateway, timeline.events ?? []) }),
      };
    },
  }),
  refundOrderCommand,
  command({
    name: 'orders cancel',
    about: "cancel an unpaid order on the buyer's behalf",
    operation: 'cancelBuyersOrder',
    parameters: [orderId],
    options: [auditReason],
    confirm: ([id]) => `Cancel order ${id}?`,
    async run({ gateway, args: [id], options: { reason } }) {
      const cancelled = await gateway.call('cancelBuyersOrder', { path: { id }, body: { reason } });
      return { value: cancelled, lines: [`${cancelled.id} is cancelled`] };
    },
  }),
  command({
    name: 'orders extend',
    about: 'give an unpaid order a later deadline, and email it to the buyer',
    operation: 'extendOrder',
    parameters: [idOrNumber, { name: 'pay-by', about: 'the new deadline, such as 2027-03-02T18:00:00+01:00' }],
    options: [auditReason],
    confirm: ([id, payBy]) => `Hold order ${id} until ${payBy}? A deadline can't be shortened again.`,
    async run({ gateway, args: [text, payBy], options: { reason } }) {
      const id = await idOf(gateway, text);
      const order = await gateway.call('extendOrder', { path: { id }, body: { payBy, reason } });
      return { value: order, lines: [`${order.id} can be paid until ${order.payBy}`] };
    },
  }),
  ...buyerWithdrawalCommands,
  ...reviewCommands,
];

/**
 * The id of the order that has this number. Any other text is an id. Commands that change an order take only ids: a
 * number can be misheard.
 */
async function idOf(gateway: Call['gateway'], text: string): Promise<string> {
  if (!/^\d{3}-?\d{3}-?\d{3}$/.test(text)) return text;
  const { items } = await gateway.call('listSoldOrders', { query: { search: text, limit: 100 } });
  const isMeant = (id: string): boolean => idEndIn(orderNumber(id)) === idEndIn(text);
  const [id, ...others] = items.map((order) => order.id).filter(isMeant);
  if (id === undefined) throw usageFailure(`no order has the number ${text}`);
  if (others.length > 0) throw usageFailure(`several orders have the number ${text}: ${[id, ...others].join(', ')}`);
  return id;
}

const linePair = ({ itemId, kind, out, dropped, owed }: OrderLineView) =>
  ['units', `${itemId}: ${out} ${kind === 'voucher' ? 'redeemed' : 'out'}, ${dropped} dropped, ${owed} owed`] as const;

const refundPair = ({ isPart, amount, madeAt }: OrderRefundView) =>
  [isPart ? 'partial refund' : 'refund', `${moneyText(amount)}, ${madeAt ?? 'not made yet'}`] as const;
