import type { ServerClock } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { Timer, useCountdown } from '../look/countdown.js';
import { useWords } from '../texts/words.js';
import { useCheckoutTexts } from './checkout-texts.js';

/** The first warning leaves time to enter an address, and the last one to pay. */
const firstWarningMs = 120_000;
const lastWarningMs = 30_000;

export interface DeadlineProps {
  clock: ServerClock;
  payBy: string;
}

/** The deadline of an unpaid order, with its countdown and warnings. Show it once per order. */
export function PayDeadline({ clock, payBy }: DeadlineProps): JSX.Element {
  const { t, time } = useWords();
  const { left } = useCheckoutTexts();
  const leftMs = useCountdown(clock, Date.parse(payBy));
  return (
    <p class="pay-by">
      <DeadlineWarning leftMs={leftMs}>
        <span>{t.payBy(time(payBy))}</span>
      </DeadlineWarning>
      <span class="time-left">
        <Timer leftMs={leftMs} label={t.payIn} /> <small aria-hidden="true">{left}</small>
      </span>
    </p>
  );
}

/** Repeats the countdown where the deadline has scrolled out of view. */
export function TimeToPay({ clock, payBy }: DeadlineProps): JSX.Element {
  const { t } = useWords();
  return (
    <span class="time-to-pay">
      <small>{t.payIn}</small> <Timer leftMs={useCountdown(clock, Date.parse(payBy))} />
    </span>
  );
}

/** Replaces its children when time is running out. Screen readers announce each warning once. */
export function DeadlineWarning({
  leftMs,
  children,
}: {
  leftMs: number | null;
  children?: ComponentChildren;
}): JSX.Element {
  const t = useCheckoutTexts();
  const { duration } = useWords();
  const longestMs = useRef(0);
  longestMs.current = Math.max(longestMs.current, leftMs ?? 0);
  // In a short payment window, the first warning would interrupt the good news.
  const limitsMs = longestMs.current > firstWarningMs ? [0, lastWarningMs, firstWarningMs] : [0, lastWarningMs];
  const limitMs = limitsMs.find((ms) => leftMs !== null && leftMs <= ms);
  if (limitMs === undefined) return <>{children}</>;
  return (
    <span key={limitMs} role="alert">
      {limitMs === 0 ? t.timeUp : t.hurry(duration(limitMs / 1_000))}
    </span>
  );
}
