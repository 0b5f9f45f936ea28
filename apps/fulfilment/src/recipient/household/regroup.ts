/** A paid order in a sale that allows one per household. */
export interface Member {
  rid: string;
  paidAtMs: number;
  getsGoods: boolean;
  /** The hashes of its home and phone numbers, and those in `cleared`. */
  hashes: string[];
  /**
   * Every hash that it has had since its payment. They outlast an address change, because a warehouse may have shipped to the old
   * address, and because a buyer could otherwise end a review by adding a flat number.
   */
  cleared: string[];
  /** The hashes that a person has allowed it to share. */
  released: string[];
  /** The first order of its group, or null if it shares nothing. */
  groupId: string | null;
  /** It shares a hash that hasn't been released. */
  isFlagged: boolean;
}

/**
 * Groups the orders that share a hash, directly or through others, and flags those that need a review.
 * @param members includes every order that shares a hash with one of them
 */
export function regroup(members: readonly Member[]): Member[] {
  const counted = members
    .filter(({ getsGoods }) => getsGoods)
    .sort((one, other) => one.paidAtMs - other.paidAtMs || (one.rid < other.rid ? -1 : 1));
  const owners = new Map<string, Member[]>();
  for (const member of counted) for (const hash of member.hashes) owners.getOrInsert(hash, []).push(member);

  const groupIds = new Map<Member, string>();
  for (const first of counted) {
    if (groupIds.has(first)) continue;
    // Iterating over a set also visits what is added along the way.
    const reached = new Set(first.hashes);
    for (const hash of reached)
      for (const member of owners.get(hash)!) {
        if (groupIds.has(member)) continue;
        groupIds.set(member, first.rid);
        for (const next of member.hashes) reached.add(next);
      }
  }

  return members.map((member) => {
    const shared = member.getsGoods ? member.hashes.filter((hash) => owners.get(hash)!.length > 1) : [];
    const isFlagged = shared.some((hash) => !member.released.includes(hash));
    const groupId = shared.length > 0 ? groupIds.get(member)! : null;
    return { ...member, groupId, isFlagged, cleared: member.hashes };
  });
}
