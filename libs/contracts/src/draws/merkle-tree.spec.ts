import { hash } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { merkleLeaf, MerkleTree } from './merkle-tree.js';

const sha256 = (...parts: Buffer[]): Buffer => hash('sha256', Buffer.concat(parts), 'buffer');
const splitOf = (size: number): number => 2 ** Math.ceil(Math.log2(size) - 1);

/** MTH of RFC 9162, section 2.1.1, word for word. */
function rootOf(lines: string[]): Buffer {
  if (lines.length === 0) return sha256();
  if (lines.length === 1) return sha256(Buffer.of(0), Buffer.from(lines[0]!));
  const k = splitOf(lines.length);
  return sha256(Buffer.of(1), rootOf(lines.slice(0, k)), rootOf(lines.slice(k)));
}

/** PATH of section 2.1.3.1. */
function pathOf(m: number, lines: string[]): Buffer[] {
  if (lines.length === 1) return [];
  const k = splitOf(lines.length);
  const left = lines.slice(0, k);
  const right = lines.slice(k);
  return m < k ? [...pathOf(m, left), rootOf(right)] : [...pathOf(m - k, right), rootOf(left)];
}

describe('a Merkle tree', () => {
  it('has the root and the paths of RFC 9162, for each size up to 20', () => {
    for (let size = 0; size <= 20; size++) {
      const lines = Array.from({ length: size }, (_, at) => `line ${at}\n`);
      const tree = new MerkleTree(lines.map(merkleLeaf));
      expect(tree.root).toEqual(rootOf(lines));
      expect(lines.map((_, at) => tree.path(at))).toEqual(lines.map((_, at) => pathOf(at, lines)));
    }
  });
});
