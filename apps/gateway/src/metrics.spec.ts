import { refuse } from '@floodgate/contracts';
import { metrics } from '@floodgate/platform';
import { expect, it } from '@jest/globals';
import { countRefusal } from './metrics.js';

it('counts a wait for the payment provider separately from its outage', async () => {
  countRefusal(refuse('UNAVAILABLE', 'provider-unavailable'));
  countRefusal(refuse('UNAVAILABLE', 'too-many-payments'));
  const { values } = await metrics.getSingleMetric('floodgate_refusals_total')!.get();
  expect(values.filter(({ value }) => value > 0)).toMatchObject([
    { labels: { code: 'UNAVAILABLE', scope: '' }, value: 1 },
    { labels: { code: 'UNAVAILABLE', scope: 'provider' }, value: 1 },
  ]);
});
