import { expect, it } from '@jest/globals';
import type { SaleSummary } from '@floodgate/client';
import { linkedSessionId, nextSession } from './next-session.js';

const kinds = {
  ended: { state: 'ENDED' },
  cancelled: { state: 'WITHDRAWN' },
  open: { state: 'OPEN' },
  paused: { state: 'PAUSED' },
  'sold-out': { state: 'OPEN', soldOut: true },
  'before-a-wave': { state: 'OPEN', soldOut: true, nextUnitsAt: '2030-01-01T10:30:00Z' },
  upcoming: { state: 'ARMED' },
} satisfies Record<string, Partial<SaleSummary>>;
type Kind = keyof typeof kinds;

/** Each session's ID is its kind, and the gateway links to the first. */
const sessionsOf = (...ids: Kind[]): SaleSummary[] =>
  ids.map((id) => ({ id, mode: 'race', linkedSaleId: ids[0], ...kinds[id] }) as SaleSummary);

it.each<[Kind, Kind[], string]>([
  ['open', ['upcoming'], 'nothing'],
  ['paused', ['open'], 'nothing'],
  ['upcoming', ['open'], 'nothing'],
  ['ended', ['cancelled'], 'nothing'],
  ['ended', ['sold-out', 'open', 'upcoming'], 'a move to open'],
  ['ended', ['sold-out', 'upcoming'], 'a move to sold-out'],
  ['ended', ['cancelled', 'upcoming'], 'a move to upcoming'],
  ['sold-out', ['open'], 'a move to open'],
  ['sold-out', ['before-a-wave', 'upcoming'], 'a link to upcoming'],
  ['before-a-wave', ['open'], 'a link to open'],
  ['cancelled', ['open'], 'a link to open'],
])('a session that is %s, beside %j, gets %s', (shown, others, expected) => {
  const sessions = sessionsOf(shown, ...others);
  const next = nextSession(sessions, sessions[0]!);
  expect(next ? `a ${next.isDue ? 'move' : 'link'} to ${next.session.id}` : 'nothing').toBe(expected);
});

it("an activity's link leads where the gateway says, unless that session has closed and another follows", () => {
  const lists = [sessionsOf('sold-out', 'upcoming'), sessionsOf('ended', 'upcoming'), sessionsOf('ended'), []];
  expect(lists.map(linkedSessionId)).toEqual(['sold-out', 'upcoming', 'ended', undefined]);
});
