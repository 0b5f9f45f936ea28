import { contrast } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { buttonColours, palettes } from './colours.js';

const steps = ['00', '33', '66', '77', '99', 'cc', 'ff'];
const colours = steps.flatMap((red) => steps.flatMap((green) => steps.map((blue) => `#${red}${green}${blue}`)));

it('contrast has the figures of WCAG', () => {
  expect(contrast('#000000', '#ffffff')).toBe(21);
  expect(contrast('#ffffff', '#767676')).toBeCloseTo(4.54);
});

it.each(['light', 'dark'] as const)('a button in any colour can be read, and stands out from a %s card', (scheme) => {
  const weak = colours.filter((accent) => {
    const { fill, text, edge } = buttonColours(accent, scheme);
    return contrast(fill, text) < 4.5 || contrast(edge, palettes[scheme].card) < 3;
  });
  expect(weak).toEqual([]);
});
