import { buyerStateOf, effectsOf, isFault, type Health } from '../health/health.js';
import type { useHealthTexts } from '../health/health-texts.js';

export interface Status {
  sign: 'good' | 'warn' | 'bad' | 'calm' | 'clock' | 'away' | 'unknown' | 'recovering';
  headline: string;
  detail: string;
  /** What the health verdict adds to a headline that it doesn't replace. */
  health?: string;
}

const signs = { recovering: 'recovering', unknown: 'unknown', degraded: 'warn', down: 'bad' } as const;

/**
 * Corrects a sale's status with the verdict, so that it never looks better than its buyers find it.
 * @param isRunning whether a fault explains the status better than its own headline, unlike a pause or a countdown
 */
export function withHealth(
  status: Status,
  buyers: Health['buyers'] | undefined,
  t: ReturnType<typeof useHealthTexts>,
  isRunning = false,
): Status {
  const state = buyers ? buyerStateOf(buyers) : 'ok';
  if (!buyers || state === 'ok') return status;
  const [headline = t.states[state], ...others] = effectsOf(buyers).map(({ step, state }) => t.effects[step][state]);
  const sign = status.sign === 'bad' ? 'bad' : signs[state];
  if (status.sign === 'good' || (isRunning && isFault(state) && sign === signs[state]))
    return { sign, headline, detail: others.join(' · ') };
  return { ...status, sign: isFault(state) ? sign : status.sign, health: [headline, ...others].join(' · ') };
}
