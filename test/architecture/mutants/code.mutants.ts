import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const refunded = 'apps/order/src/delivery/codes/refunded-codes.int-spec.ts';

/** Mutants of the code that sells and refunds redemption codes. */
export const codeMutants: readonly Mutant[] = [
  {
    name: 'old-code-sold-twice',
    guard: 'a code that was imported for two items goes to one buyer',
    file: 'apps/order/src/purchase/codes/code-owner.store.ts',
    find: 'const dropped = new Set(await this.oldCodes.dropRepeated(tx, old));',
    replace: 'const dropped = new Set<number>();',
    test: {
      path: 'apps/order/src/stock/codes/import/merchant-codes.int-spec.ts',
      name: 'are issued to one buyer, although they are in two pools',
    },
  },
  {
    name: 'withdrawal-refunds-vouchers',
    guard: 'a withdrawal refunds no voucher that was handed over',
    file: 'apps/order/src/payment/closing/withdrawal/withdrawal.store.ts',
    find: ' AND NOT ${isKeptSql} ORDER BY',
    replace: ' ORDER BY',
    test: {
      path: refunded,
      name: 'refunds paid orders without codes, and leaves buyers the vouchers that they have, redeemed or not',
    },
  },
  {
    name: 'refunded-code-is-valid',
    guard: 'a code of a refunded order cannot be redeemed',
    file: 'apps/order/src/delivery/codes/manage-codes.ts',
    find: 'if (await this.owners.isPaidBack(tx, order))',
    replace: 'if (order.version < 0)',
    test: { path: refunded, name: 'cannot be redeemed, from the moment at which the refund is requested' },
  },
  {
    name: 'some-codes-of-a-till',
    guard: 'a till redeems all codes of a request, or none',
    file: 'apps/order/src/delivery/codes/redeem-at-till.controller.ts',
    find: "if ('ok' in found) return refusalAt(at, found);",
    replace: "if ('ok' in found) continue;",
    test: {
      path: 'apps/order/src/delivery/codes/redeem-at-till.int-spec.ts',
      name: 'redeems none if one of them is unknown',
    },
  },
  {
    name: 'moved-code-is-another',
    guard: 'a moved code keeps its fingerprint',
    file: 'apps/order/src/stock/codes/unsold/unsold-codes.ts',
    find: 'this.asImported(code)',
    replace: 'this.cipher.open(code.poolId, code)',
    test: { path: 'apps/order/src/stock/codes/unsold/unsold-codes.int-spec.ts', name: 'stay the same codes' },
  },
  {
    name: 'added-unit-without-code',
    guard: 'a sale with all codes gets no unit without one',
    file: 'apps/order/src/stock/stock-change/stock.booking.ts',
    find: 'if (missing > 0) throw',
    replace: 'if (missing < 0) throw',
    test: { path: 'apps/order/src/stock/codes/unsold/unsold-codes.int-spec.ts', name: 'gets no unit without one' },
  },
  {
    name: 'wave-without-code',
    guard: 'a refunded unit does not take the code of a later wave',
    file: 'apps/order/src/stock/codes/pool/missing-codes.store.ts',
    find: 'coalesce(sum(i.later_units), 0)',
    replace: '0 * count(*)',
    test: { path: 'apps/order/src/stock/codes/unsold/unsold-codes.int-spec.ts', name: 'the code of a later wave' },
  },
];
