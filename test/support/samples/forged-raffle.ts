// Steps of a forger who changes the export of a raffle of format 2 with two items.
import {
  drawKey,
  merkleLeaf,
  MerkleTree,
  raffleDigest,
  raffleLine,
  raffleStatement,
  raffleTicket,
  roundOfRaffle,
  shownRound,
  type ListedRaffleEntry,
} from '@floodgate/contracts';
import type { Export, Row } from '../../../apps/order/src/support/sale-export-harness.js';
import { signedRound, testChain } from '../../../apps/seckill/src/support/beacon-server.js';

export const chain = { hash: testChain.hash, genesis_time: testChain.genesis_time, period: testChain.period };

export const listOf = (entries: Row[]): ListedRaffleEntry[] =>
  entries.map((entry) => ({ pseudonym: entry['account'], itemId: entry['itemId'] }));
export const treeOf = (entries: Row[]): MerkleTree =>
  new MerkleTree(listOf(entries).map((entry) => merkleLeaf(raffleLine(entry))));
export const statementOf = ({ saleId, raffle: stated }: Row): string =>
  raffleStatement({
    ...stated,
    saleId,
    entriesCloseAtMs: Date.parse(stated.entriesCloseAt),
    delaySeconds: stated.roundDelaySeconds,
  });

export const raffleOf = ({ certificate }: Export): Row => certificate['raffle'];
const itemOf = ({ certificate }: Export, item: number): string => `${certificate['saleId']}-${item}`;
/** The entries for an item that are not out, lowest number first. */
export const queueOf = (made: Export, item = 1): Row[] =>
  made.entries
    .filter((e) => e['itemId'] === itemOf(made, item) && !e['out'])
    .toSorted((a, b) => a['number'] - b['number']);

/** Gives the orders of each item to these entries, in the order in which they were made. */
export function serve(made: Export, winnersFor: (item: number) => Row[] = (item) => queueOf(made, item)): void {
  for (const entry of made.entries) entry['orderId'] = null;
  for (const item of [1, 2]) {
    const holds = made.ledger.filter(({ entry, itemId }) => entry === 'HOLD' && itemId === itemOf(made, item));
    for (const [turn, { operationId }] of holds.entries()) {
      const winner = Object.assign(winnersFor(item)[turn]!, { orderId: operationId });
      made.orders.find(({ id }) => id === operationId)!['account'] = winner['account'];
    }
  }
}

/** Computes all that follows from list, seed and beacon again, as a careful forger does. */
export function drawAgain(made: Export): void {
  const { entries } = made;
  entries.sort((a, b) => (a['account'] < b['account'] ? -1 : 1));
  const digest = raffleDigest(listOf(entries));
  const root = treeOf(entries).root.toString('hex');
  const { seed, beacon } = raffleOf(made);
  const key = drawKey(seed, { digest, beacon });
  Object.assign(raffleOf(made), { entries: entries.length, digest, root, key });
  const tickets = listOf(entries).map(({ pseudonym }) => raffleTicket(key, pseudonym));
  const sorted = tickets.toSorted();
  for (const [index, entry] of entries.entries()) entry['number'] = sorted.indexOf(tickets[index]!) + 1;
  serve(made);
}

export function useRound(made: Export, round: number, changes: Row = {}): void {
  const beacon = { chain: chain.hash, ...signedRound(round), ...changes };
  const named = shownRound({ ...beacon, atMs: (chain.genesis_time + round - 1) * 1_000 });
  Object.assign(raffleOf(made), { round: named, beacon });
  drawAgain(made);
}

/** Changes the terms, and takes the round that follows from them. */
export function useTerms(made: Export, entriesCloseAt: string, roundDelaySeconds: number): void {
  Object.assign(raffleOf(made), { entriesCloseAt, roundDelaySeconds });
  useRound(made, roundOfRaffle({ chain, delaySeconds: roundDelaySeconds }, Date.parse(entriesCloseAt))!.round);
}

export const addFriend = (made: Export, account = 'f'.repeat(64)): void => {
  made.entries.push({ account, itemId: itemOf(made, 1), number: null, orderId: null, out: null });
  drawAgain(made);
};

export function callExpired({ orders }: Export): void {
  const cancelled = orders.find(({ cause }) => cause === 'cancelled-by-staff')!;
  Object.assign(cancelled, { reason: 'payment-timeout', cause: undefined });
}
