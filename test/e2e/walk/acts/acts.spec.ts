import { expect, it } from '@jest/globals';
import { operations } from '../../../../apps/gateway/src/openapi/openapi-document.js';
import { acts, noActs } from './acts.js';

it('each operation that changes something is sent by an act of the walk, or is listed with a reason', () => {
  const changing = [...operations.values()].filter(({ method }) => method !== 'GET').map(({ id }) => id);
  const sent = new Set(acts.flatMap(({ sends }) => sends));
  expect([...sent, ...Object.values(noActs).flat()].toSorted()).toEqual(changing.toSorted());
});
