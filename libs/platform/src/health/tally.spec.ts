import { expect, it } from '@jest/globals';
import { Tally } from './tally.js';

function aTally() {
  let nowMs = 0;
  const tally = new Tally(() => nowMs);
  /** Lets one new buyer come every second. `outcomes` repeats: `x` is a failure, `.` a success, and a space nobody. */
  const during = (seconds: number, outcomes: string) => {
    for (let at = 0; at < seconds; at++) {
      nowMs += 1_000;
      const outcome = outcomes[at % outcomes.length];
      if (outcome === '.') tally.served();
      if (outcome === 'x') tally.failed({ buyer: `${nowMs}`, error: at === 0 ? 'rare' : 'common', saleId: 'Sale' });
    }
    return tally.read();
  };
  return { tally, during };
}

it('reports an outage undiluted by the successes before it, with its commonest error', () => {
  const { during } = aTally();
  during(30, '.');
  expect(during(10, 'x')).toMatchObject({
    served: 0,
    failures: { count: 10, seconds: 9, secondsAgo: 0, error: 'common', saleIds: ['Sale'] },
  });
});

it('counts a buyer who retries once per second, and names them once', () => {
  const { tally, during } = aTally();
  for (let attempt = 0; attempt < 300; attempt++) {
    if (attempt % 100 === 0) during(1, ' ');
    tally.failed({ buyer: 'eve', error: 'no' });
  }
  expect(tally.read().failures).toMatchObject({ count: 3, buyers: [expect.any(Number)] });
});

it('needs more successes to believe that rare failures are over than that an outage is', () => {
  const [outage, rare] = [aTally(), aTally()];
  outage.during(20, 'x');
  rare.during(20, '....x');
  expect([outage.during(10, '.').failures, rare.during(10, '.').failures?.count]).toEqual([null, 4]);
  expect(rare.during(20, '.').failures).toBeNull();
});

it('does not take silence for a repair, but forgets failures after a minute', () => {
  const { during } = aTally();
  during(5, 'x');
  expect([during(50, ' ').failures?.count, during(10, ' ').failures]).toEqual([5, null]);
});
