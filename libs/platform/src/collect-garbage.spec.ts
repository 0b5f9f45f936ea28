import { expect, it } from '@jest/globals';
import { collectGarbage } from './collect-garbage.js';

it('frees unused objects at once', async () => {
  const used = { name: 'used' };
  const kept = new WeakRef(used);
  const lost = new WeakRef({ name: 'unused' });
  await collectGarbage();
  expect([kept.deref(), lost.deref()]).toEqual([used, undefined]);
});
