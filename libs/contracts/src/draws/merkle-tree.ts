import { hash } from 'node:crypto';

const nodePrefix = Buffer.of(1);

/** The hash of a leaf with this text. */
export const merkleLeaf = (text: string): Buffer => hash('sha256', `\0${text}`, 'buffer');

const merkleNode = (left: Buffer, right: Buffer): Buffer =>
  hash('sha256', Buffer.concat([nodePrefix, left, right]), 'buffer');

/**
 * The Merkle tree of RFC 9162, section 2.1. A large one can be built in blocks whose size is a power of two: the tree over their roots has
 * the same root, and a leaf's path is that in its block, followed by that of its block.
 */
export class MerkleTree {
  readonly root: Buffer;
  /** From the leaves upwards. A last node without a sibling moves up unchanged. */
  private readonly levels: (readonly Buffer[])[] = [];

  constructor(leaves: readonly Buffer[]) {
    let level = leaves;
    while (level.length > 1) {
      this.levels.push(level);
      const above: Buffer[] = [];
      for (let at = 0; at < level.length; at += 2)
        above.push(at + 1 < level.length ? merkleNode(level[at]!, level[at + 1]!) : level[at]!);
      level = above;
    }
    this.root = level[0] ?? hash('sha256', '', 'buffer');
  }

  /** The inclusion proof of a leaf, from the leaf upwards. */
  path(index: number): Buffer[] {
    return this.levels.map((level, height) => level[(index >> height) ^ 1]).filter((sibling) => sibling !== undefined);
  }
}
