import { describe, expect, it } from '@jest/globals';
import type { LastProviderCheck } from '@floodgate/contracts';
import { draftSale } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';
import { armError, preflight, warnings } from './preflight.js';

const nowMs = Date.UTC(2026, 10, 26);
const checked = 'its check at 2026-11-26T00:00:00.000Z';
const last = (result: LastProviderCheck['result'], ...problems: string[]): LastProviderCheck[] => [
  { provider: 'alipay', result, problems, checkedAtMs: result === 'missing' ? null : nowMs },
];

function validated(providerChecks: LastProviderCheck[], sale = draftSale()) {
  const facts = soundFacts(sale, { stock: { ...soundFacts(sale).stock!, providerChecks } });
  return {
    row: preflight(sale, facts, nowMs).rows.find(({ check }) => check === 'payment-providers'),
    warnings: warnings(sale, facts, nowMs),
    armError: armError(sale, facts, nowMs, 'before'),
  };
}

describe('the last checks of the payment providers', () => {
  it.each([
    [last('missing'), 'alipay has not been checked with its current settings.'],
    [last('failed', 'keys', 'bill'), `alipay failed ${checked} (keys, bill), so payments or refunds may fail.`],
    [last('warning', 'bill'), `alipay passed ${checked}, with warnings (bill).`],
  ])('are a warning with the command, and the sale can be armed: %j', (providerChecks, detail) => {
    const warning = `${detail} Ask an operator to run \`floodgate payments check alipay\`.`;
    expect(validated(providerChecks)).toMatchObject({
      row: { check: 'payment-providers', ok: true, detail, warning, reason: 'providers-untested' },
      warnings: [{ check: 'payment-providers', detail: warning, reason: 'providers-untested' }],
      armError: null,
    });
  });

  const freeItems = draftSale().items.map((item) => ({ ...item, price: { ...item.price, amount: 0 } }));
  it.each([
    ['the provider has passed', last('ok'), {}, `alipay passed ${checked}.`],
    ['there is only the sandbox', [], {}, 'needs a check'],
    ['the shop takes the payment', last('missing'), { payment: 'shop' as const }, 'needs a check'],
    ['buyers pay when they collect the goods', last('missing'), { collectByMs: nowMs + 86_400_000 }, 'needs a check'],
    ['everything is free', last('missing'), { items: freeItems }, 'needs a check'],
  ])('are no warning if %s', (_, providerChecks, changes, detail) => {
    expect(validated(providerChecks, draftSale(changes))).toEqual({
      row: { check: 'payment-providers', ok: true, detail: expect.stringContaining(detail), reason: 'passed' },
      warnings: [],
      armError: null,
    });
  });
});
