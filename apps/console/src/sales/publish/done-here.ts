import type { Me } from '../../frame/page.js';

/** First steps of which the platform learns nothing, so this browser remembers them. */
type Step = 'preview' | 'share' | 'hide';

const keyOf = ({ merchantId }: Me, step: Step): string => `floodgate first steps ${step} ${merchantId}`;

export const noteDone = (me: Me, step: Step): void => localStorage.setItem(keyOf(me, step), 'done');
export const isDoneHere = (me: Me, step: Step): boolean => localStorage.getItem(keyOf(me, step)) !== null;
