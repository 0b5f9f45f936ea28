/** The accounts that may buy in one sale: members as sorted 8-byte hashes, and guests who joined with a code. */
export class Audience {
  /** Guests are numbered in the order in which they joined. This is the last known number. */
  guestsTo = 0;
  private readonly guests = new Set<number>();
  private readonly removed = new Set<number>();

  constructor(private readonly members: Float64Array) {}

  get size(): number {
    return this.members.length + this.guests.size;
  }

  addGuests(hashes: readonly number[], last: number): void {
    for (const hash of hashes) {
      this.guests.add(hash);
      this.removed.delete(hash);
    }
    this.guestsTo = Math.max(this.guestsTo, last);
  }

  remove(hashes: readonly number[]): void {
    for (const hash of hashes) this.removed.add(hash);
  }

  /** @param hash see `audienceHash` */
  has(hash: number): boolean {
    if (this.removed.has(hash)) return false;
    if (this.guests.has(hash)) return true;
    let low = 0;
    let high = this.members.length - 1;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const member = this.members[middle]!;
      if (member === hash) return true;
      if (member < hash) low = middle + 1;
      else high = middle - 1;
    }
    return false;
  }
}
