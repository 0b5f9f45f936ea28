import type { WaitingLinesView, WaitingLineStatusView } from '@floodgate/contracts';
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

export type WaitingLineLook = Pick<OperationResponse<'getSaleLine'>, UsedField> &
  Pick<WaitingLineStatusView, 'waiting' | 'stillSince'> &
  Partial<Pick<WaitingLineStatusView, 'items'>> &
  Omit<WaitingLinesView, 'items'>;

const limits: Record<NonNullable<WaitingLinesView['limitedBy']>, string> = {
  demand: 'for entry-token clients; entries are served at full speed',
  gateways: 'limited by the gateways, where called buyers are backing up',
  postgres: 'limited by Postgres, where reservations are backing up',
  operator: 'set manually',
};

/** The pace of all lines in a sentence. */
export function paceText({ reservationsPerSecond, limitedBy, calling }: Omit<WaitingLinesView, 'items'>): string {
  const pace =
    reservationsPerSecond === null || limitedBy === null
      ? 'no pace yet'
      : `${Math.round(reservationsPerSecond)} reservations per second, ${limits[limitedBy]}`;
  return calling ? pace : `${pace}; stopped by an operator`;
}

/** The state of a queue, followed by the demand for each item. */
export function detailsOf(line: WaitingLineLook): string[] {
  const state = pairs(rowsOf(line));
  if (!line.items?.length) return state;
  const demand = table(
    [
      { head: 'item', cell: (item) => item.itemId },
      { head: 'waiting', cell: (item) => item.waiting },
      { head: 'served up to rank', cell: (item) => item.servedUpToRank },
    ],
    line.items,
  );
  return [...state, '', ...demand];
}

const rowsOf = (line: WaitingLineLook): (readonly [name: string, value: Cell])[] => [
  ['sale', line.saleId],
  ['state', line.state],
  ['draw', line.drawAt],
  ['opens', line.opensAt],
  ['in the draw', line.joined],
  ['numbers given', line.last],
  ['called up to', line.counter],
  ['numbers a second', line.perSecond === null ? null : Math.round(line.perSecond)],
  ['waiting', line.waiting],
  ['stands still since', line.stillSince],
  ['units left', line.unitsLeft],
  ['pace', paceText(line)],
];

/** The state of a waiting line as one line of a log. */
export const waitingLineText = (line: WaitingLineLook): string =>
  [
    `${line.at} ${line.state}`,
    `called ${line.counter} of ${line.last}`,
    `waiting ${line.waiting}`,
    `units left ${line.unitsLeft}`,
    ...(line.stillSince ? [`stands still since ${line.stillSince}`] : []),
    paceText(line),
  ].join('  ');
