import { describe, expect, it, jest } from '@jest/globals';
import { createChallenge, verifySolution } from 'altcha-lib';
import { deriveKey } from 'altcha-lib/algorithms/pbkdf2';
import { problem, scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';
import { entryToken, prepareEntry } from './entry-token.js';
import { solvePuzzle } from './puzzle.js';

it('a puzzle of ALTCHA is solved', async () => {
  const secrets = { hmacSignatureSecret: 'a', hmacKeySignatureSecret: 'b' };
  const challenge = await createChallenge({
    algorithm: 'PBKDF2/SHA-256',
    deriveKey,
    cost: 10,
    counter: 21,
    ...secrets,
  });
  const solved = JSON.parse(atob(await solvePuzzle(challenge)));
  expect(solved.challenge).toEqual(challenge);
  expect(await verifySolution({ ...solved, deriveKey, ...secrets })).toMatchObject({ verified: true });
});

describe('an entry token', () => {
  const paths = (sent: Sent[]): string[] => sent.map(({ path }) => path.slice(path.lastIndexOf('/') + 1));

  it('is requested once for concurrent callers, and again only if it was refused', async () => {
    let tokens = 0;
    const { client, sent } = scriptedClient(() => ({ token: `t${++tokens}` }));
    expect(await Promise.all([entryToken(client, 'S1'), entryToken(client, 'S1')])).toEqual([
      { ok: true, value: 't1' },
      { ok: true, value: 't1' },
    ]);
    expect(await Promise.all([entryToken(client, 'S1', 't1'), entryToken(client, 'S1', 't1')])).toEqual([
      { ok: true, value: 't2' },
      { ok: true, value: 't2' },
    ]);
    expect(await entryToken(client, 'S1', 't1')).toEqual({ ok: true, value: 't2' });
    expect(sent).toHaveLength(2);
  });

  it('is never that of the previous login', async () => {
    let account = 'ann';
    const { client } = scriptedClient(({ account: requester }) => ({ token: `for ${requester}` }), {
      token: () => tokenOf(account),
    });
    await entryToken(client, 'S1');
    account = 'bob';
    expect(await entryToken(client, 'S1')).toEqual({ ok: true, value: 'for bob' });
  });

  it('is not requested without a login', async () => {
    const { client, sent } = scriptedClient(() => ({}), { token: () => null });
    expect([await entryToken(client, 'S1'), sent]).toEqual([expect.objectContaining({ code: 'UNAUTHENTICATED' }), []]);
  });

  it('is requested with a solved puzzle if the sale has one, and with another puzzle if the first was already used', async () => {
    const responses: Record<string, unknown[]> = {
      'entry-token': [problem(403, 'CHALLENGE_FAILED'), problem(403, 'CHALLENGE_FAILED'), { token: 't' }],
      challenge: [{ puzzle: 1 }, { puzzle: 2 }],
    };
    const { client, sent } = scriptedClient(({ path }) => responses[path.slice(path.lastIndexOf('/') + 1)]!.shift(), {
      solve: async (puzzle) => `solved ${String(puzzle)}`,
    });
    expect(await entryToken(client, 'S1')).toEqual({ ok: true, value: 't' });
    expect(sent.filter(({ path }) => path.endsWith('token')).map(({ body }) => body?.solution)).toEqual([
      undefined,
      'solved 1',
      'solved 2',
    ]);
  });

  it('is prepared: the puzzle is solved before the opening, and the token is requested at the opening', async () => {
    jest.useFakeTimers();
    try {
      const opensAtMs = Date.now() + 300_000;
      let solvedAtMs = Infinity;
      const { client, sent } = scriptedClient(
        ({ path }) => (path === '/v1/time' ? { now: new Date().toISOString() } : { puzzle: 1, token: 't' }),
        { solve: async () => ((solvedAtMs = Date.now()), 'solved') },
      );
      prepareEntry(client, { id: 'S1', opensAt: new Date(opensAtMs).toISOString(), challenge: 'proof-of-work' });
      await jest.advanceTimersByTimeAsync(299_000);
      expect(paths(sent)).toEqual(['time', 'challenge']);
      expect(opensAtMs - solvedAtMs).toBeGreaterThan(15_000);
      expect(opensAtMs - solvedAtMs).toBeLessThan(125_000);
      await jest.advanceTimersByTimeAsync(1_100);
      expect(sent.at(-1)).toMatchObject({ path: '/v1/sales/S1/entry-token', body: { solution: 'solved' } });
    } finally {
      jest.useRealTimers();
    }
  });
});
