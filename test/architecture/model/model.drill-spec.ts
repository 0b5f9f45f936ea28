/**
 * @seconds 15
 */
import { expect, it } from '@jest/globals';
import { modelPage } from '../../support/generators/model-page.js';
import { files } from '../source.js';
import { guardCases, worldCases } from './cases.js';

/** `npm run model` uses the large bounds. */
const size = process.env['MODEL_BOUNDS'] === 'large' ? 'large' : 'small';

it.each(worldCases)(
  'the protocol keeps every promise: $world',
  (one) => {
    const { states, settled, broken } = one[size]();
    if (size === 'large') process.stdout.write(`${one.world}: ${states} states, ${settled} settled\n`);
    expect(broken).toBeNull();
    expect(settled).toBeGreaterThan(0);
  },
  3_600_000,
);

it.each(guardCases)('a promise breaks without the guard $guard ($world)', ({ explored, breaks }) => {
  expect(explored().broken?.promise).toBe(breaks);
});

it('docs/reference/model.md is current (npm run docs)', () => {
  expect(files('docs/reference/model.md').map(({ text }) => text)).toEqual([modelPage()]);
});
