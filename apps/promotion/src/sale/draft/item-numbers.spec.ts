import { describe, expect, it } from '@jest/globals';
import { draftSale } from '../../support/sale-samples.js';
import { numberItems } from './item-numbers.js';

const item = (skuId: string) => ({ ...draftSale().items[0]!, skuId });
/** The items' numbers after each change of the item list. In a list such as "abc", each letter is a SKU. */
function numbersOf(...lists: string[]): string[] {
  let sale = numberItems([]);
  return lists.map((skus) => {
    sale = numberItems(skus.split('').map(item), sale);
    return sale.items.map(({ skuId, number }) => skuId + number).join(' ');
  });
}

describe('the number of an item', () => {
  it.each([
    ['counts from 1 in a new sale', ['abc'], ['a1 b2 c3']],
    ['stays with its SKU in another order', ['abc', 'cab'], ['a1 b2 c3', 'c3 a1 b2']],
    ['stays when an earlier item is removed', ['abc', 'bc'], ['a1 b2 c3', 'b2 c3']],
    ['is never given to another SKU', ['ab', 'a', 'ac', 'c', 'cd'], ['a1 b2', 'a1', 'a1 c3', 'c3', 'c3 d4']],
    ['comes back with a SKU that is added again', ['ab', 'c', 'cba'], ['a1 b2', 'c3', 'c3 b2 a1']],
  ])('%s', (_, lists, numbers) => {
    expect(numbersOf(...lists)).toEqual(numbers);
  });

  it('is assigned even if the SKU looks like a property of JavaScript objects', () => {
    expect(numberItems([item('__proto__'), item('1')]).items.map(({ number }) => number)).toEqual([1, 2]);
  });
});
