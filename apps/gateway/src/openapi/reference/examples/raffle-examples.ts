// The same drop, run as a raffle.
import type { Examples } from './example.js';
import { at, itemId, orderId, pageOf, price, pseudonym, receipt, saleId } from './story.js';

const entriesCloseAt = at('10:30:00');
const entered = {
  saleId,
  itemId,
  pseudonym,
  enteredAt: at('10:04:12'),
  state: 'ENTERED',
  number: null,
  ahead: null,
  outReason: null,
  reservationId: null,
  receipt,
};
const won = { ...entered, state: 'WON', number: 117, reservationId: orderId };
const line = {
  pseudonym,
  itemId,
  index: 2,
  path: [
    '6e2b90d4c7a1483f95d0e3b8a7c6f1240b9d5e83a1c74f6029e8d3b5c0a7f914',
    'd18f3a6c0e5b4792a4c1f07e9b3d6285f7a0c4e19d2b8563e0f9a7c1b4d3e628',
  ],
};

export const raffleExamples: Examples = {
  getRaffle: {
    response: {
      saleId,
      state: 'OPEN',
      entriesCloseAt,
      entries: 1_840,
      seedHash: 'a47c0e92d15b4f83b6e0917c2d5f8a30c9e14b76f0d3a85e2b6c7f1094d8e35a',
      closedAt: null,
      digest: null,
      round: null,
      drawnAt: null,
      seed: null,
      beacon: null,
      pages: null,
      items: [itemId, `${saleId}-2`].map((id) => ({
        itemId: id,
        units: 250,
        entries: 920,
        unpaid: 0,
        paid: 0,
        lastNumber: null,
      })),
    },
  },
  enterRaffle: { request: { itemId, maxTotal: price }, response: entered },
  getRaffleEntry: { response: won },
  withdrawRaffleEntry: {},
  listMyRaffleEntries: { response: pageOf(won) },
  getRaffleList: { response: { page: 1, pages: 1, entries: [[pseudonym, itemId]] } },
  getRaffleProof: {
    response: {
      saleId,
      closing: { timeToPaySeconds: 600, units: [itemId, `${saleId}-2`].map((id) => ({ itemId: id, units: 250 })) },
      stamp: null,
      steering: { blocked: 0, erased: 0, withdrawn: 3, cancelled: 0, shortTime: 0 },
    },
  },
  getRaffleWinners: { response: { itemId, page: 1, pages: 1, winners: [line] } },
  getRaffleEntryPath: { response: line },
};
