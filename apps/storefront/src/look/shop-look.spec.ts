import { contrast } from '@floodgate/contracts/colours';
import { expect, it } from '@jest/globals';
import { coloursOf, schemeOn } from './shop-look.js';

const steps = ['00', '33', '77', 'cc', 'ff'];
const colours = steps.flatMap((red) => steps.flatMap((green) => steps.map((blue) => `#${red}${green}${blue}`)));
/** The page and its cards, from tokens.css. */
const backgrounds = { light: ['#f6f5f3', '#ffffff'], dark: ['#141210', '#201d1a'] };

it.each(['light', 'dark'] as const)("every shop's colour can be read as text and on a button: %s", (scheme) => {
  const unreadable = colours.filter((accentColor) => {
    const { fill, text, 'on-fill': onFill } = coloursOf({ accentColor }, scheme);
    return Math.min(contrast(onFill, fill), ...backgrounds[scheme].map((behind) => contrast(text, behind))) < 4.5;
  });
  expect(unreadable).toEqual([]);
});

it('a dark button stands out from a dark page, and keeps its exact colour on a light one', () => {
  expect(contrast(coloursOf({ accentColor: '#000000' }, 'dark').fill, '#201d1a')).toBeGreaterThanOrEqual(3);
  expect(coloursOf({ accentColor: '#ffcc00' }, 'light').fill).toBe('#ffcc00');
});

it("prices and muted text can be read on every shop's own background, also if it is the shop's colour", () => {
  const unreadable = colours.filter((colour) => {
    const { text, muted } = coloursOf({ accentColor: colour, backgroundColor: colour }, schemeOn(colour));
    return Math.min(contrast(text, colour), contrast(muted, colour)) < 4.5;
  });
  expect(unreadable).toEqual([]);
});
