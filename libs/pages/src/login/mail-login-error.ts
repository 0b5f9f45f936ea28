import type { useMailLoginTexts } from './mail-login-texts.js';
import type { LoginError } from './use-mail-login.js';

/** Why a step of the login has failed, in the form and on the page of a link. */
export function errorText({ step, refusal }: LoginError, t: ReturnType<typeof useMailLoginTexts>): string {
  if (refusal.code === 'INVALID_REQUEST') return step === 'send' ? t.emailFault : t.codeFault;
  if (refusal.code === 'UNAUTHENTICATED') return refusal.triesLeft ? t.wrongCode(refusal.triesLeft) : t.spentCode;
  if (refusal.code === 'RATE_LIMITED' && refusal.hasLink) return t.useLink;
  if (refusal.code === 'RATE_LIMITED') return t.tooOften(Math.ceil((refusal.retryAfterMs ?? 1) / 60_000));
  if (refusal.code === 'CHALLENGE_FAILED') return t.noPuzzle;
  if (refusal.code === 'FORBIDDEN') return t.notListed;
  if (refusal.code === 'UNAVAILABLE' && step === 'send') return t.mailIsDown;
  if (refusal.code === 'OVERLOADED') return t.silences.slow;
  return refusal.code === 'NO_ANSWER' ? t.silences[refusal.silence ?? 'unreachable'] : t.unavailable;
}
