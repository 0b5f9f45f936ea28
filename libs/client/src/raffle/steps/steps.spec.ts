import { hash as digest } from 'node:crypto';
import { merkleLeaf, MerkleTree, personKey } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import type { Hash } from './bytes.js';
import { GrowingTree, rootOfPath } from './merkle.js';
import { personOf } from './person.js';

const hash: Hash = async (data) => digest('sha256', data, 'hex');

it("gets the root of the platform's tree from all lines, and from each path, for each size up to 33", async () => {
  for (let size = 0; size <= 33; size++) {
    const lines = Array.from({ length: size }, (_, at) => `line ${at}\n`);
    const tree = new MerkleTree(lines.map(merkleLeaf));
    const grown = new GrowingTree(hash);
    const roots: (string | null)[] = [];
    for (const [index, line] of lines.entries()) {
      await grown.add(line);
      roots.push(
        await rootOfPath(hash, line, { index, path: tree.path(index).map((one) => one.toString('hex')) }, size),
      );
    }
    expect(new Set([...roots, await grown.root()])).toEqual(new Set([tree.root.toString('hex')]));
  }
});

it('refuses a path that is too long or too short, and an index outside of the list', async () => {
  const path = ['ab'.repeat(32)];
  const rootAt = (index: number, size: number) => rootOfPath(hash, 'line\n', { index, path }, size);
  expect(await Promise.all([rootAt(0, 1), rootAt(0, 3), rootAt(3, 2), rootAt(-1, 2)])).toEqual([
    null,
    null,
    null,
    null,
  ]);
});

it('knows the same person behind an account as the platform', async () => {
  const part = fc.string({ unit: fc.constantFrom(...'aB1.+|_-:@ '.split('')), maxLength: 5 });
  const domain = fc.constantFrom('@gmail.com', '@GoogleMail.com', '@Shop.example', '@ims', '@a.1', '');
  const accounts = fc.oneof(
    fc.emailAddress(),
    fc.tuple(part, domain).map((parts) => parts.join('')),
  );
  await fc.assert(
    fc.property(accounts, (account) => personOf(account) === personKey(account)),
    { seed: 1, numRuns: 3_000 },
  );
});
