import { expect, it } from '@jest/globals';
import { availabilityCells } from '../drills/faults/availability.js';
import { files } from './source.js';

it('docs/operate/operations.md has the table of outages that the drill tries', () => {
  const lines = files('docs/operate/operations.md')[0]!.text.split('\n');
  const from = lines.slice(lines.findIndex((line) => line.startsWith('| what is down ')));
  const cells = from
    .slice(0, from.indexOf(''))
    .toSpliced(1, 1)
    .map((line) => line.split(/ *\| */).slice(1, -1));
  expect(cells).toEqual(availabilityCells());
});
