import { formatDuration, type ServerClock } from '@floodgate/client';
import { Fragment, type JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';

/** Milliseconds until this time by the platform's clock; null until the platform's time is known. */
export function useCountdown(clock: ServerClock, timeMs: number | null): number | null {
  const [leftMs, setLeftMs] = useState<number | null>(null);
  useEffect(() => {
    setLeftMs(null);
    return timeMs === null ? undefined : clock.countdown(timeMs, setLeftMs);
  }, [clock, timeMs]);
  return leftMs;
}

interface Props {
  clock: ServerClock;
  /** What happens at this time. */
  label: string;
  time: string;
}

/**
 * The days in words, and hours, minutes and seconds as tiles. Screen readers read only the label and the time of the
 * event, not every second.
 */
export function Countdown({ clock, label, time }: Props): JSX.Element {
  const { language } = useWords();
  const leftMs = useCountdown(clock, Date.parse(time));
  const [, days, hours = '0', minutes, seconds] = /^(.+ )?(?:(\d+):)?(\d+):(\d+)$/.exec(
    formatDuration(leftMs ?? 0, language),
  )!;
  return (
    <div class="countdown">
      <span class="countdown-label">{label}</span>
      <span class="countdown-tiles" role="timer" aria-hidden="true">
        {days}
        {[hours, minutes!, seconds!].map((value, at) => (
          <Fragment key={at}>
            {at > 0 && ':'}
            <b class="tile">{leftMs === null ? '––' : value.padStart(2, '0')}</b>
          </Fragment>
        ))}
      </span>
    </div>
  );
}

/** The countdown as one line of text. */
export function ShortCountdown({ clock, label, time }: Props): JSX.Element {
  const { language } = useWords();
  const leftMs = useCountdown(clock, Date.parse(time));
  return (
    <p class="terms">
      {label} <b aria-hidden="true">{leftMs === null ? '' : formatDuration(leftMs, language)}</b>
    </p>
  );
}
