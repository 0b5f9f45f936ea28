import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { repairs } from '@floodgate/contracts';
import { document } from '../../../apps/gateway/src/openapi/openapi-document.js';
import { driftKinds } from '../../../apps/order/src/records/reconcile/compare.js';

const page = readFileSync(new URL('../../../docs/runbooks/procedures/repair-differences.md', import.meta.url), 'utf8');

it('the runbook describes every kind of difference and every repair', () => {
  const rows = [...page.matchAll(/^\| `([a-z-]+)` +\|/gm)].map(([, name]) => name);
  expect(rows).toEqual(expect.arrayContaining([...driftKinds, ...Object.keys(repairs)]));
  expect(rows).toHaveLength(driftKinds.length + Object.keys(repairs).length);
});

it('the OpenAPI document has the same kinds and repairs', () => {
  expect(document.components.schemas['Difference']).toMatchObject({
    properties: { kind: { enum: driftKinds }, mend: { enum: Object.keys(repairs) } },
  });
});
