import { accept, refuse, type SaleDocument } from '@floodgate/contracts';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { Switches } from '../switches/switches.js';
import { callOperation, type Got } from '../testing/contract.js';
import { aSale, bearer, startBuyersGateway } from '../testing/gateway-fixture.js';
import { buyer, ReservationFixture } from '../testing/reservation-fixture.js';
import { solve } from '../testing/solve.js';

let fixture: ReservationFixture;
let sale: SaleDocument;
let sales = 0;
beforeAll(async () => {
  fixture = await ReservationFixture.start(startBuyersGateway);
  fixture.gateway.app.get(Switches).apply({ version: 1, values: { 'challenge.tries-easiest': 2 } });
});
afterAll(() => fixture.gateway.close());
beforeEach(() => {
  sale = fixture.publish(aSale({ saleId: `List${++sales}`, returns: 'list', challenge: 'proof-of-work' }));
  const solvers = new Set<string | undefined>();
  fixture.client
    .on('make-wish', ({ isVerified }) =>
      isVerified ? refuse('SALE_ENDED', 'sale-ended') : refuse('CHALLENGE_FAILED', 'solution-needed'),
    )
    .on('use-challenges', ({ challenges }) => {
      for (const { solver } of challenges) solvers.add(solver?.pseudonym);
      return accept({ fresh: challenges.map(() => true) });
    })
    .on('has-solved-challenge', ({ pseudonym }) => accept(solvers.has(pseudonym)));
});

const call = (operation: string, body?: object, accountId = buyer): Promise<Got> =>
  callOperation(fixture.gateway.app, operation, {
    path: { saleId: sale.saleId },
    headers: bearer(accountId, 'buyer'),
    body,
  });

/** @returns `verified`, or the code of the refusal */
async function wish(entryToken?: string, accountId = buyer): Promise<string> {
  const items = [{ itemId: `${sale.saleId}-1`, quantity: 100 }];
  const { json } = await call('createWish', { entryToken, items }, accountId);
  return json.code === 'SALE_ENDED' ? 'verified' : json.code;
}

describe('a wish in a sale with a challenge', () => {
  it("is verified by the buyer's own token, even an expired one", async () => {
    expect(await wish(fixture.entryToken(sale.saleId, -1_000))).toBe('verified');
    const others = [undefined, 'other', fixture.entryToken(sale.saleId, 60_000, 'eve'), fixture.entryToken('Other')];
    for (const token of others) expect(await wish(token)).toBe('NOT_ELIGIBLE');
  });

  it('needs no token from a buyer who has solved a puzzle for one, as released clients do', async () => {
    await call('createEntryToken', { solution: await solve((await call('createChallenge')).json.puzzle) });
    expect([await wish(), await wish(undefined, 'eve')]).toEqual(['verified', 'NOT_ELIGIBLE']);
  });

  it('can be retried if seckill cannot say who has solved one', async () => {
    fixture.client.fail('has-solved-challenge', 'TIMEOUT');
    expect(await wish()).toBe('UNAVAILABLE');
  });
});
