// Merkle trees of RFC 9162, section 2.1. All hashes are in hex.
import { fromHex, type Hash } from './bytes.js';

const leafHash = (hash: Hash, line: string): Promise<string> => hash(`\0${line}`);
const nodeHash = (hash: Hash, left: string, right: string): Promise<string> => hash(fromHex(`01${left}${right}`));

/** The root that the path of a line leads to. Null if it is no path of that index in a tree of this size. */
export async function rootOfPath(
  hash: Hash,
  line: string,
  { index, path }: { index: number; path: readonly string[] },
  size: number,
): Promise<string | null> {
  if (!(index >= 0 && index < size)) return null;
  let node = await leafHash(hash, line);
  let used = 0;
  for (let at = index, last = size - 1; last > 0; at >>>= 1, last >>>= 1) {
    if (at % 2 === 1) node = await nodeHash(hash, path[used++] ?? '', node);
    // The last node of a level may have no sibling, and then moves up unchanged.
    else if (at < last) node = await nodeHash(hash, node, path[used++] ?? '');
  }
  return used === path.length ? node : null;
}

/** Computes the root line by line, and keeps only one hash for each level. */
export class GrowingTree {
  size = 0;
  private readonly peaks: string[] = [];

  constructor(private readonly hash: Hash) {}

  async add(line: string): Promise<void> {
    let node = await leafHash(this.hash, line);
    for (let size = this.size++; size % 2 === 1; size >>>= 1) node = await nodeHash(this.hash, this.peaks.pop()!, node);
    this.peaks.push(node);
  }

  async root(): Promise<string> {
    let node = this.peaks.at(-1) ?? (await this.hash(''));
    for (const left of this.peaks.slice(0, -1).reverse()) node = await nodeHash(this.hash, left, node);
    return node;
  }
}
