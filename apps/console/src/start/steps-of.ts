import type { Schemas } from '@floodgate/client';
import { addressOf } from '../frame/place.js';

export interface Step {
  /** `submit`, `wait` and `publish` stand for `share` until a sale is approved. */
  name: 'shop' | 'sale' | 'preview' | 'submit' | 'wait' | 'publish' | 'share';
  isDone: boolean;
  /** Null while an earlier step is in the way. */
  link: string | null;
}

interface Progress {
  hasShop: boolean;
  sales: readonly Pick<Schemas['Sale'], 'id' | 'state'>[];
  hasPreviewed: boolean;
  hasShared: boolean;
  /** The merchant needs no second person. */
  isAlone?: boolean;
}

/** The states that lead to buyers, the nearest first. */
const nearest = ['OPEN', 'PAUSED', 'ARMED', 'APPROVED', 'SUBMITTED', 'REJECTED', 'DRAFT'] as const;

/** The first steps of a merchant. They are about the sale that has come furthest. */
export function stepsOf({ hasShop, sales, hasPreviewed, hasShared, isAlone }: Progress): Step[] {
  const [sale] = nearest.flatMap((state) => sales.filter((one) => one.state === state));
  const page = (...parts: string[]): string | null => (sale ? addressOf('sales', [sale.id, ...parts]) : null);
  const isDraft = sale?.state === 'DRAFT' || sale?.state === 'REJECTED';
  const withApprover = isDraft ? 'submit' : sale?.state === 'SUBMITTED' ? 'wait' : 'share';
  const last = isAlone && (!sale || withApprover !== 'share') ? 'publish' : withApprover;
  return [
    { name: 'shop', isDone: hasShop, link: addressOf('shop') },
    { name: 'sale', isDone: sale !== undefined, link: page() ?? addressOf('sales', ['new']) },
    { name: 'preview', isDone: sale !== undefined && hasPreviewed, link: page('preview') },
    { name: last, isDone: sale !== undefined && last === 'share' && hasShared, link: page() },
  ];
}
