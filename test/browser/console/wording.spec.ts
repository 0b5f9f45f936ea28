import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { parcelPhrases } from '../../../apps/console/src/orders/parcel.texts.js';
import { reworded } from '../../../apps/console/src/parts/words.js';
import { productsIn } from '../../../apps/console/src/sales/check-facts.js';
import { checks } from '../../../apps/promotion/src/sale/preflight/preflight.checks.js';
import { named } from '../../../apps/promotion/src/sale/preflight/item-names.js';
import { draftSale } from '../../../apps/promotion/src/support/sale.samples.js';
import { englishSentences, technicalWords } from './wording.js';

const root = path.join(import.meta.dirname, '../../../apps/console/src');
const sourceOf = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const files = globSync('**/*.texts.ts', { cwd: root });
/** Only operators and auditors open these. */
const isForEngineers = (file: string): boolean => /^(?:queues|settings|records)\//.test(file);

/** The sentences and labels in a file of texts, without comments, patterns, keys and the values that are filled in. */
function textsIn(source: string): string[] {
  let code = source.replace(/^\s*(?:\/\*\*|\*|\/\/).*$|(?<=\[\s*)\/.+?\/i?,/gm, '');
  for (let depth = 0; depth < 3; depth++) code = code.replace(/\$\{[^{}]*\}/g, '…');
  const strings = [...code.matchAll(/(?:'([^'\n]*)'|`([^`]*)`)(:?)/g)].filter(([, , , colon]) => !colon);
  return strings.map(([, plain, template]) => plain ?? template!).filter((text) => /[ \p{Script=Han}]/u.test(text));
}

describe('the words of the console', () => {
  it.each([
    'Will be armed at once.',
    'Refund started: out-of-inventory',
    '/items/3/title is too long',
    'must be after opensAt',
    'Opens at 2026-11-27T10:00:00.000Z.',
    'INVALID_TRANSITION',
  ])('counts as technical: %s', (text) => expect(technicalWords(text)).not.toEqual([]));

  it('has no technical word in a text for merchants, also where no scene shows it', () => {
    const texts = files.filter((file) => !isForEngineers(file)).flatMap((file) => textsIn(sourceOf(file)));
    expect(texts.length).toBeGreaterThan(1_000);
    expect(texts.flatMap(technicalWords)).toEqual([]);
  });

  it('has no English sentence in a Chinese text', () => {
    const chinese = files.flatMap((file) => {
      const source = sourceOf(file);
      const tables = source.match(/^ {2}'zh-CN': \{\n[^]*?^ {2}\}|^const (?:zh|chinese)\b.*\{\n[^]*?^\}/gm) ?? [];
      return [...tables.flatMap(textsIn), ...textsIn(source).filter((text) => /\p{Script=Han}/u.test(text))];
    });
    expect(chinese.flatMap(englishSentences)).toEqual([]);
    expect(englishSentences('第 3 行：is no code')).toHaveLength(1);
  });

  it('has sentences for each check of the preflight', () => {
    const source = sourceOf('sales/checks.texts.ts');
    const counts = checks.map(({ check }) => [check, source.split(new RegExp(`^ +'?${check}'?: \\[`, 'm')).length - 1]);
    expect(counts.filter(([, count]) => count !== 2)).toEqual([]);
  });

  it('finds the products that a check names', () => {
    const sale = draftSale();
    const items = ['GIFT, large', 'B-2'].map((skuId) => ({ ...sale.items[0]!, skuId }));
    const detail = named({ ...sale, items }, items, 'too dear (stripe: 0.30 GBP to 9.00 GBP)', () => '3 of 20');
    expect(productsIn(detail!)).toEqual([
      { sku: 'GIFT, large', row: 1, short: { has: 3, needs: 20 } },
      { sku: 'B-2', row: 2, short: { has: 3, needs: 20 } },
    ]);
  });

  it('keeps the values of a message in its own sentence, and guesses nothing', () => {
    expect(reworded(parcelPhrases, 'The order $1 has no address yet.', 'zh-CN')).toBe('订单 $1 尚无收货地址。');
    expect(reworded(parcelPhrases, 'is on the moon', 'en')).toBeNull();
  });
});
