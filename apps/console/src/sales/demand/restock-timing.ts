import type { Schemas } from '@floodgate/client';

/** When added stock starts to sell. */
export type Timing = 'now' | 'at-opening' | 'at-resumption' | 'waitlist' | 'never';

const timings: Record<Schemas['Sale']['state'], Timing> = {
  DRAFT: 'at-opening',
  SUBMITTED: 'at-opening',
  REJECTED: 'at-opening',
  APPROVED: 'at-opening',
  ARMED: 'at-opening',
  OPEN: 'now',
  PAUSED: 'at-resumption',
  ENDED: 'never',
  WITHDRAWN: 'never',
};

export const timingOf = ({ state, waitlistUntil }: Schemas['Sale']): Timing =>
  state === 'ENDED' && waitlistUntil ? 'waitlist' : timings[state];
