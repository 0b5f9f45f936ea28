/** The keys of one sale's line, all in one hash slot. */
export interface LineKeys {
  /** Hash: the times, the draw, the counter and its calls. */
  readonly line: string;
  /** Hash: pseudonym → number, or 0 in the draw. */
  readonly numbers: string;
  /** Hash: pseudonym → the number of a person who has used a place and joined again. `numbers` stays as it was, to prove the draw. */
  readonly renewed: string;
  /** Hash: pseudonym → the attempt that waits or is being decided (claim.lua). */
  readonly claims: string;
  /** Sorted set: pseudonym → the last number with which the person got a reservation. */
  readonly used: string;
  /** Hash: rid → the pseudonym whose place the reservation has used, or '' if it has used none. */
  readonly uses: string;
  /**
   * Hash: item|recall → until when all called numbers may come for the item, or 0 while it has no units; item|place and item|rank → the
   * highest number and the highest rank that got a unit.
   */
  readonly items: string;
}

export function lineKeysOf(saleId: string): LineKeys {
  const tag = `{${saleId}:line}`;
  return {
    line: `${tag}:line`,
    numbers: `${tag}:numbers`,
    renewed: `${tag}:renewed`,
    claims: `${tag}:claims`,
    used: `${tag}:used`,
    uses: `${tag}:uses`,
    items: `${tag}:items`,
  };
}
