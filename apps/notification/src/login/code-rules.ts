import { randomInt } from 'node:crypto';
import { refuse, type Refusal } from '@floodgate/contracts';

export const codeLifeMs = 600_000;
export const triesMax = 5;

/** The most unused codes that one mail address gets within {@link codeLifeMs}. */
const ofAddressMax = 12;
/** The part of them that one client may ask for. So a stranger cannot use up the codes of a buyer. */
const ofClientMax = 4;
/** After this many unused codes in a day, a request needs a puzzle, and its code is longer. */
const calmMax = 3;
/** So a guesser has 15 tries a day at six digits, and 8,640 at ten. That is a chance of 1 in 60,000, without locking the buyer out. */
const digits = { calm: 6, frequent: 10 };

/** The unused codes of a mail address. Codes that the owner has used do not count against the owner. */
export interface UnusedCodes {
  inDay: number;
  /** Those younger than {@link codeLifeMs}, the oldest first. */
  young: { client: string; ageMs: number }[];
}

/** Why the address gets no further code now; null if it gets one. */
export function refusalOf(
  { inDay, young }: UnusedCodes,
  { client, hasSolvedPuzzle }: { client: string; hasSolvedPuzzle: boolean },
): Refusal | null {
  const own = young.filter((code) => code.client === client);
  const blocking = own.at(-ofClientMax) ?? young.at(-ofAddressMax);
  if (blocking)
    return refuse('RATE_LIMITED', 'Too many codes were requested for this mail address.', {
      scope: 'account',
      retryAfterMs: Math.ceil(codeLifeMs - blocking.ageMs),
    });
  return inDay >= calmMax && !hasSolvedPuzzle ? refuse('CHALLENGE_FAILED', 'Solve a puzzle first.') : null;
}

export function newCode({ inDay }: UnusedCodes): string {
  const length = inDay < calmMax ? digits.calm : digits.frequent;
  return String(randomInt(10 ** length)).padStart(length, '0');
}
