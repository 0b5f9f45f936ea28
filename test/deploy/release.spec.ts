import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { root } from './manifests.js';

const load = (name: string): Promise<any> => import(name);
const { isHigher, notesOf } = await load(path.join(root, 'deploy/release.mjs'));

describe('the command that makes a release', () => {
  it('writes notes from what users notice', () => {
    const subjects = [
      'fix(order): a late payment is refunded',
      'docs: the day of a sale',
      'feat(client)!: one press reserves several items',
      'Merge branch main',
      'feat: two languages',
      'perf(gateway): a refusal costs half',
    ];
    expect(notesOf(subjects)).toBe(`New:
- client: one press reserves several items
- two languages

Corrected:
- order: a late payment is refunded

Faster:
- gateway: a refusal costs half`);
  });

  it.each([
    ['0.10.0', '0.9.9', true],
    ['1.0.0', '0.9.9', true],
    ['0.9.9', '0.10.0', false],
    ['0.2.0', '0.2.0', false],
  ])('takes %s after %s: %s', (version, last, response) => expect(isHigher(version, last)).toBe(response));
});
