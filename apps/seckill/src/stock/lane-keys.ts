/** The keys of one lane, all in one hash slot. Only this folder uses their names and contents. */
export interface LaneKeys {
  /** Hash: epoch, selling, state, version, window, limits, the last number given, the current load, the decided numbers, the queue's mark. */
  readonly sale: string;
  /**
   * Hash: item → free units, item|unsettled → reserved units that may return, item|moving → the part of these that is in transfer to
   * another lane, item|limit → units per account. If a product has a limit, also item|product → its first variant, and for that variant
   * item|variants → `limit|item,item,…`.
   */
  readonly stock: string;
  /** Hash: item → `version|units`: the lane's allotment, and the version that Postgres gave it. */
  readonly allotment: string;
  /** Hash: rid → record (lane-record.ts). */
  readonly resv: string;
  /** Hash: rid → its note (lane-record.ts), if it has one. */
  readonly notes: string;
  /**
   * Hash: account and account|item → units held or paid. With a limit of unpaid reservations also account|#unpaid → their number, and
   * |rid → 1 while this reservation is among them, then 0.
   */
  readonly buyer: string;
  /** Hash: hashed address → units held or paid. */
  readonly ip: string;
  /**
   * Stream: one entry with the reservation ids of each request, until the broker has confirmed their message. Never
   * trimmed, because every entry must be published.
   */
  readonly relay: string;
  /** List: the accounts that got a reservation, in order. */
  readonly admitted: string;
}

export function keysOf(saleId: string, lane: number): LaneKeys {
  const tag = `{${saleId}:${lane}}`;
  return {
    sale: `${tag}:sale`,
    stock: `${tag}:stock`,
    allotment: `${tag}:allotment`,
    resv: `${tag}:resv`,
    notes: `${tag}:max-totals`,
    buyer: `${tag}:buyer`,
    ip: `${tag}:ip`,
    relay: `${tag}:relay`,
    admitted: `${tag}:admitted`,
  };
}
