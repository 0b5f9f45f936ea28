import { describe, expect, it } from '@jest/globals';
import { firstStates, orderTransitions } from '../../../apps/order/src/purchase/order/order-transitions.js';
import { files } from '../source.js';

const { text: page } = files('docs/understand/architecture.md')[0]!;

describe('the diagram of the states of an order', () => {
  const inCode = Object.entries<readonly string[]>({ '[*]': firstStates, ...orderTransitions })
    .flatMap(([from, targets]) => targets.map((to) => `${from} --> ${to}`))
    .toSorted();

  it('has exactly the transitions of the code', () => expect(transitionsIn(page)).toEqual(inCode));
});

it('the diagram of the saga has the steps of the code, in their order', () => {
  const saga = files('apps/order/src/purchase/place-order/purchase.saga.ts')[0]!.text;
  const steps = [...saga.matchAll(/\{ name: '([^']+)'/g)].map((match) => match[1]);
  expect(steps.length).toBeGreaterThan(0);
  expect([...diagram(page, 'flowchart TB').matchAll(/\[([^\]]+)\]/g)].map((match) => match[1])).toEqual(steps);
});

function transitionsIn(text: string): string[] {
  return [...diagram(text, 'stateDiagram-v2').matchAll(/\S+ --> [^\s:]+/g)].map(([arrow]) => arrow).toSorted();
}

/** The first diagram that begins with this line. */
function diagram(text: string, kind: string): string {
  const start = text.indexOf(kind);
  return text.slice(start, text.indexOf('```', start));
}
