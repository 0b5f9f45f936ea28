import { isRaffle, type SalePhase, type SaleSummary } from '@floodgate/client';

export const isOver = ({ state }: SaleSummary): boolean => state === 'ENDED' || state === 'WITHDRAWN';
export const isOpen = ({ state }: SaleSummary): boolean => state === 'OPEN' || state === 'PAUSED';

export const phaseOf = (sale: SaleSummary): Exclude<SalePhase, 'loading'> => {
  if (isOver(sale)) return 'ended';
  if (sale.state === 'PAUSED') return 'paused';
  return isOpen(sale) ? (sale.soldOut && !isRaffle(sale) ? 'sold-out' : 'open') : 'upcoming';
};
