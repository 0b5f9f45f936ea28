import { countdownMarks, formatCountdown, formatDuration, type ServerClock } from '@floodgate/client';
import { Fragment, type ComponentChildren, type JSX } from 'preact';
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

/** The days in words, and hours, minutes and seconds as tiles. */
export function Countdown({ clock, label, time }: Props): JSX.Element {
  const { language } = useWords();
  const leftMs = useCountdown(clock, Date.parse(time));
  const [, days, hours = '0', minutes, seconds] = /^(.+ )?(?:(\d+):)?(\d+):(\d+)$/.exec(
    formatDuration(leftMs ?? 0, language),
  )!;
  return (
    <div class="countdown">
      <span class="countdown-label">{label}</span>
      <Timer leftMs={leftMs}>
        <span class="countdown-tiles" aria-hidden="true">
          {days}
          {[hours, minutes!, seconds!].map((value, at) => (
            <Fragment key={at}>
              <b class="tile">{leftMs === null ? '––' : value.padStart(2, '0')}</b>
              <i>{countdownMarks(language)[at]}</i>
            </Fragment>
          ))}
        </span>
      </Timer>
    </div>
  );
}

/** The countdown as one line of text. */
export function ShortCountdown({ clock, label, time }: Props): JSX.Element {
  return (
    <p class="terms">
      {label} <Timer leftMs={useCountdown(clock, Date.parse(time))} />
    </p>
  );
}

interface TimerProps {
  leftMs: number | null;
  label?: string;
  /** Replaces the plain digits. */
  children?: ComponentChildren;
}

/** Screen readers get the time in words, because they read 8:18 as a time of day. They do not announce a timer's ticks. */
export function Timer({ leftMs, label, children }: TimerProps): JSX.Element {
  const { language, duration } = useWords();
  const seconds = Math.ceil((leftMs ?? 0) / 1_000);
  const ofHour = seconds % 3_600;
  const parts = seconds < 60 ? [seconds] : [seconds - ofHour, ofHour - (seconds % 60)];
  const digits = leftMs !== null && formatCountdown(leftMs, language);
  return (
    <span role="timer" aria-label={label}>
      <span class="unseen">{parts.filter(Boolean).map(duration).join(' ') || digits}</span>
      {children ?? <b aria-hidden="true">{digits}</b>}
    </span>
  );
}
