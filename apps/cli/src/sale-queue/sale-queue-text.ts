import { overviewSentence, type SaleOverview, type SaleQueuesView, type QueueStatusView } from '@floodgate/contracts';
import type { OperationResponse } from '@floodgate/contracts/api';
import { pairs, table, type Cell } from '../output/table.js';

type UsedField =
  | 'saleId'
  | 'at'
  | 'state'
  | 'drawAt'
  | 'opensAt'
  | 'joined'
  | 'counter'
  | 'last'
  | 'perSecond'
  | 'unitsLeft';

export type SaleQueueLook = Pick<OperationResponse<'getSaleLine'>, UsedField> &
  Pick<QueueStatusView, 'waiting' | 'stillSince'> &
  Partial<Pick<QueueStatusView, 'items'>> &
  Omit<SaleQueuesView, 'items'> & { overview?: SaleOverview | undefined };

type Summarised = Pick<SaleQueueLook, 'state' | 'overview'>;

/** The API's `calling` only means that the queue is drawn and has stock. The overview knows whether anyone is being served. */
export const stateOf = ({ state, overview }: Summarised): string =>
  state === 'calling' && overview && overview.status !== 'serving' ? overview.status : state;

/** Only entry-token clients are called by number. */
export const callsNumbers = ({ overview }: Summarised): boolean => !overview?.total.entered || overview.undeclared > 0;

const hasPace = (line: SaleQueueLook): boolean => callsNumbers(line) || line.limitedBy !== 'demand' || !line.calling;

const limits: Record<NonNullable<SaleQueuesView['limitedBy']>, string> = {
  demand: 'for entry-token clients; entries are served at full speed',
  gateways: 'limited by the gateways, where called buyers are backing up',
  postgres: 'limited by Postgres, where reservations are backing up',
  operator: 'set manually',
};

/** The pace of all lines in a sentence. */
export function paceText({ reservationsPerSecond, limitedBy, calling }: Omit<SaleQueuesView, 'items'>): string {
  const pace =
    reservationsPerSecond === null || limitedBy === null
      ? 'no pace yet'
      : `${Math.round(reservationsPerSecond)} reservations per second, ${limits[limitedBy]}`;
  return calling ? pace : `${pace}; stopped by an operator`;
}

/** The state of a queue, followed by the demand for each item. */
export function detailsOf(line: SaleQueueLook): string[] {
  const state = pairs(rowsOf(line));
  const items: readonly Partial<SaleOverview['items'][number]>[] =
    line.overview?.items.filter(({ entered }) => entered > 0) ?? line.items ?? [];
  if (items.length === 0) return state;
  const ranks = new Map(line.items?.map(({ itemId, servedUpToRank }) => [itemId, servedUpToRank]));
  const figures = line.overview ? (['title', 'entered', 'awaitingPayment', 'paid', 'expired', 'left'] as const) : [];
  const demand = table(
    [
      { head: 'item', cell: (item) => item.itemId },
      { head: 'waiting', cell: (item) => item.waiting },
      { head: 'served up to rank', cell: (item) => ranks.get(item.itemId!) },
      ...figures.map((name) => ({
        head: name === 'awaitingPayment' ? 'awaiting payment' : name,
        cell: (item: (typeof items)[number]) => item[name],
      })),
    ],
    items,
  );
  return [...state, '', ...demand];
}

const rowsOf = (line: SaleQueueLook): (readonly [name: string, value: Cell])[] => [
  ['sale', line.saleId],
  ['state', stateOf(line)],
  ['status', line.overview ? overviewSentence(line.overview) : 'unavailable'],
  ['draw', line.drawAt],
  ['opens', line.opensAt],
  ['in the draw', line.joined],
  ['numbers given', line.last],
  ['called up to', callsNumbers(line) ? line.counter : null],
  ['numbers a second', line.perSecond === null || !callsNumbers(line) ? null : Math.round(line.perSecond)],
  ['waiting', line.waiting],
  ['stands still since', line.stillSince],
  ['units left', line.unitsLeft],
  ['pace', hasPace(line) ? paceText(line) : 'not limited'],
];

/** The state of a waiting line as one line of a log. */
export const saleQueueText = (line: SaleQueueLook): string =>
  [
    `${line.at} ${stateOf(line)}`,
    ...(callsNumbers(line) ? [`called ${line.counter} of ${line.last}`] : []),
    `waiting ${line.waiting}`,
    `units left ${line.unitsLeft}`,
    ...(line.stillSince ? [`stands still since ${line.stillSince}`] : []),
    ...(hasPace(line) ? [paceText(line)] : []),
  ].join('  ');
