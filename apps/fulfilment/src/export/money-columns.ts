import {
  amountText,
  chargeKinds,
  chargeName,
  decimalsOf,
  moneyText,
  type ChargeKind,
  type Money,
  type OrderDocumentView,
} from '@floodgate/contracts';
import type { Cell } from './format/file-format.js';

type Column = (row: { order: OrderDocumentView; isFirst: boolean }) => Cell;

export const moneyCell = (value: Money): Cell => ({ digits: amountText(value), decimals: decimalsOf(value.currency) });

/** Only the first row of an order has its sums. */
const sumColumn =
  (sumOf: (money: OrderDocumentView['money']) => Money | undefined): Column =>
  ({ order, isFirst }) => {
    const sum = isFirst ? sumOf(order.money) : undefined;
    if (!sum) return null;
    // As text, an amount in another currency can't be added to the others by mistake.
    return sum.currency === order.amount.currency ? moneyCell(sum) : moneyText(sum);
  };

export const figureColumn = (figure: Exclude<keyof OrderDocumentView['money'], 'charges' | 'tax'>): Column =>
  sumColumn((money) => money[figure]);

export const chargeColumn = (kind: ChargeKind): Column =>
  sumColumn(({ charges }) => charges.find((charge) => charge.kind === kind)?.amount);

/** A column for each charge. If a table has one of these names already, the column keeps its place there. */
export const chargeColumns = Object.fromEntries(chargeKinds.map((kind) => [chargeName(kind), chargeColumn(kind)]));
