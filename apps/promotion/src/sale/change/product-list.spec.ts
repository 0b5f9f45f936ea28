import type { Actor } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { draftSale } from '../../support/sale-samples.js';
import { editSale } from '../draft/edit-sale.js';
import type { Sale } from '../sale.js';
import { saleView } from '../sale-view.js';
import { approveProposal } from './change-sale.js';

const merchant: Actor = { accountId: 'merchant-1', roles: ['merchant'] };
const approver: Actor = { accountId: 'approver-1', roles: ['approver'] };
const sale = draftSale({ state: 'APPROVED' });
const nowMs = sale.opensAtMs - 3_600_000;
const [first, second] = sale.items.map(({ number: _, ...item }) => item);
const mug = { skuId: 'MUG', title: 'Mug', kind: 'goods', price: { amount: 450, currency: 'GBP' }, quota: 7 };

function proposed(before: Sale, items: unknown[]): Sale {
  const outcome = editSale(before, { items }, merchant, nowMs);
  if (!outcome.ok) throw new Error(outcome.detail);
  return { ...before, ...outcome.value };
}

function approved(before: Sale, items: unknown[]): Sale {
  const waiting = proposed(before, items);
  const outcome = approveProposal(waiting, approver, nowMs, nowMs);
  if (!outcome.ok) throw new Error(outcome.detail);
  return { ...waiting, ...outcome.value };
}

const numbersOf = ({ items }: Sale): string[] => items.map(({ skuId, number }) => `${skuId} ${number}`);

describe('the products of an approved sale', () => {
  it('stay as they are until a second person has seen the terms of the new one', () => {
    const waiting = proposed(sale, [first, mug]);
    expect(waiting.items).toEqual(sale.items);
    expect(saleView(waiting, nowMs).proposal?.changes).toEqual(
      expect.arrayContaining([
        { field: 'skuId', skuId: second!.skuId, from: second!.skuId, to: null },
        { field: 'skuId', skuId: 'MUG', from: null, to: 'MUG' },
        { field: 'price', skuId: 'MUG', from: null, to: mug.price },
        { field: 'quota', skuId: 'MUG', from: null, to: 7 },
      ]),
    );
  });

  it('never pass a number on to another product', () => {
    const dropped = approved(sale, [first]);
    const added = approved(dropped, [mug, first]);
    expect(numbersOf(added)).toEqual(['MUG 3', `${first!.skuId} 1`]);
    expect(numbersOf(approved(added, [mug, first, second])).at(-1)).toBe(`${second!.skuId} 2`);
  });

  it('cannot change once the arming was requested, even if that was proposed before', () => {
    const arming = { ...proposed(sale, [first, second, mug]), isCopied: true };
    expect(approveProposal(arming, approver, nowMs, nowMs)).toMatchObject({ reason: 'field-fixed' });
  });

  it('can get another size of a product with a limit', () => {
    const size = (value: string) => ({
      ...mug,
      skuId: value,
      title: `Mug (${value})`,
      product: 'Mug',
      options: [{ name: 'Size', value }],
      productLimit: 1,
    });
    const small = approved(sale, [first, size('S')]);
    expect(approved(small, [first, size('S'), size('M')]).items).toHaveLength(3);
  });

  it('return the shared stock of a dropped one', () => {
    const takenStock = sale.items.map(({ skuId }) => ({ skuId, units: 5, sourceLeft: 5 }));
    expect(approved({ ...sale, takenStock }, [first]).takenStock?.map(({ units }) => units)).toEqual([5, 0]);
  });
});
