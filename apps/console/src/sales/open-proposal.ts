import type { Schemas } from '@floodgate/client';

type Sale = Pick<Schemas['SaleSummary'], 'state' | 'proposal' | 'waitlistUntil'>;

/** Whether a change can still be approved. After the close, only a new winners' window can, for as long as the waitlist runs. */
export function hasOpenProposal(sale: Sale): boolean {
  if (!sale.proposal || sale.state === 'WITHDRAWN') return false;
  if (sale.state !== 'ENDED') return true;
  return Boolean(sale.waitlistUntil) && sale.proposal.changes.every(({ field }) => field === 'winnersWindowSeconds');
}
