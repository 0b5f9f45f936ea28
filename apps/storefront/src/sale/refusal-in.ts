import { refusalText, type Refusal, type Sale } from '@floodgate/client';
import type { Words } from '../texts/words.js';

/** Why this sale has refused a press. The usual text for a buyer who is not invited offers a code, which not every sale accepts. */
export const refusalIn = ({ acceptsCodes }: Sale, refusal: Refusal, { t, language }: Words): string =>
  refusal.code === 'NOT_ELIGIBLE' && !acceptsCodes ? t.membersOnly : refusalText(refusal, language);
