/** One simulated sale. Times are milliseconds after the opening. */
export interface Plan {
  seed: number;
  buyers: number;
  bots: number;
  /** The shares of the buyers who have left before their turn, who join after the draw, and who leave a reservation unpaid. */
  gone: number;
  late: number;
  unpaid: number;
  /** The share of the reservations that Postgres refuses for their price. */
  repriced: number;
  /** The units of each size at the opening, and its share of the demand. */
  sizes: { units: number; demand: number }[];
  limit: number;
  gateways: number;
  wave: { atMs: number; units: number } | null;
  pause: { atMs: number; ms: number } | null;
  redisLostAtMs: number | null;
  paymentWindowMs: number;
  lastsMs: number;
}

/** Random numbers that depend only on the seed (mulberry32). */
export function randomFrom(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b1);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Most crowds are small, because there single places matter, and a run is quick. Each 250th has 100,000 buyers. */
export function planOf(seed: number): Plan {
  const random = randomFrom(seed);
  const between = (min: number, max: number): number => Math.round(min + random() * (max - min));
  const buyers = seed % 250 === 0 ? 100_000 : Math.round(20 * 150 ** (random() ** 2));
  const units = Math.min(3_000, Math.max(2, buyers * (0.02 + random() * 0.3)));
  const count = random() < 0.4 ? 1 : 8;
  const redisLostAtMs = random() < 0.15 ? between(500, 30_000) : null;
  return {
    seed,
    buyers,
    bots: between(2, Math.min(30, buyers / 4)),
    gone: random() / 2,
    late: random() / 5,
    unpaid: random() / 3,
    // With Redis, the line forgets that such a reservation has not used its place.
    repriced: redisLostAtMs === null ? 0.05 : 0,
    sizes: Array.from({ length: count }, () => ({ units: Math.ceil(units / count), demand: 0.05 + random() ** 2 })),
    limit: random() < 0.7 ? 1 : between(2, 3),
    gateways: between(1, 3),
    wave: random() < 0.4 ? { atMs: between(20_000, 40_000), units: Math.ceil(units / count / 2) } : null,
    pause: random() < 0.25 ? { atMs: between(500, 30_000), ms: between(1_000, 10_000) } : null,
    redisLostAtMs,
    paymentWindowMs: between(15_000, 30_000),
    lastsMs: 65_000,
  };
}
