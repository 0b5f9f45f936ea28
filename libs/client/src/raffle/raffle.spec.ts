import { describe, expect, it } from '@jest/globals';
import { problem, scriptedClient } from '../testing/scripted-client.js';
import { enterRaffle } from './raffle.js';

describe('entering a raffle', () => {
  function gatewayThatWants(wanted: string | undefined) {
    let tokens = 0;
    return scriptedClient(({ path, body }) => {
      if (path.endsWith('/entry-token')) return { token: `token ${++tokens}` };
      return body.entryToken === wanted ? { itemId: body.itemId } : problem(403, 'ENTRY_TOKEN_INVALID');
    });
  }

  it.each([
    [undefined, 1],
    ['token 1', 3],
    ['token 2', 5],
  ])('gets an entry token only if the gateway asks for one: %s', async (wanted, requests) => {
    const { client, sent } = gatewayThatWants(wanted);
    expect(await enterRaffle(client, 'S1', 'I1')).toEqual({ ok: true, value: { itemId: 'I1' } });
    expect(sent).toHaveLength(requests);
  });

  it('gives up if no token helps', async () => {
    expect(await enterRaffle(gatewayThatWants('token 3').client, 'S1', 'I1')).toMatchObject({
      code: 'ENTRY_TOKEN_INVALID',
    });
  });
});
