import type { SaleType } from '../terms/form-field.js';

const hasRanks: Record<SaleType, boolean> = { race: true, 'first-come': false, lottery: false };

/** Extras protect a rank in the queue, and only a buyer with several products needs that. */
export const canHaveExtras = (type: SaleType, products: number): boolean => hasRanks[type] && products > 1;
