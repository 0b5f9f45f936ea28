// When crowds arrive, for scaling up in advance. Sales that only some buyers may see count too, because their crowds also need gateways.
import { isRaffle, laterWaves, type SaleDocument } from '@floodgate/contracts';

/** A raffle is open for days, and needs more gateways only for the crowd at its opening. */
const raffleCrowdMs = 3_600_000;

/** 0 while a sale is open, and Infinity without one. */
export const secondsToNextSale = (sales: SaleDocument[], nowMs: number): number =>
  least(
    notEnded(sales, nowMs)
      .filter((sale) => !isRaffle(sale) || nowMs < sale.opensAtMs + raffleCrowdMs)
      .map(({ opensAtMs }) => Math.max(0, opensAtMs - nowMs) / 1_000),
  );

export const secondsToNextOpening = (sales: SaleDocument[], nowMs: number): number =>
  least(openings(sales, nowMs).flatMap((atMs) => (atMs > nowMs ? (atMs - nowMs) / 1_000 : [])));

export const secondsSinceLastOpening = (sales: SaleDocument[], nowMs: number): number =>
  least(openings(sales, nowMs).flatMap((atMs) => (atMs <= nowMs ? (nowMs - atMs) / 1_000 : [])));

/** Each wave draws a crowd of its own, so it counts as an opening. */
const openings = (sales: SaleDocument[], nowMs: number): number[] =>
  notEnded(sales, nowMs).flatMap(({ opensAtMs, items }) => [
    opensAtMs,
    ...items.flatMap(({ waves }) => laterWaves(waves).map(({ afterMs }) => opensAtMs + afterMs)),
  ]);

const notEnded = (sales: SaleDocument[], nowMs: number): SaleDocument[] =>
  sales.filter(({ state, closesAtMs }) => state !== 'ENDED' && state !== 'WITHDRAWN' && nowMs < closesAtMs);

/** Avoids a spread, because thousands of items with waves would exceed the limit on arguments. */
const least = (seconds: number[]): number => seconds.reduce((a, b) => Math.min(a, b), Infinity);
