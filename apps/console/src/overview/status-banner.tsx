import type { SaleOverview } from '@floodgate/contracts/overview';
import type { ComponentChildren, JSX } from 'preact';
import { useHealthTexts } from '../health/health-texts.js';
import { useHealth } from '../health/use-health.js';
import { timeText, useLanguage } from '../parts/values.js';
import { withHealth, type Status } from './status.js';
import { useOverviewTexts } from './overview-texts.js';
import './overview.css';

/** Colours also differ in their sign, for people who cannot tell them apart. */
const signs: Record<Status['sign'], string> = {
  good: 'M7 4.5v15l12-7.5z',
  warn: 'M7.5 5v14M16.5 5v14',
  bad: 'M12 4.5 21 19.5H3zM12 10v4.5M12 17h.01',
  calm: 'm5 12.5 4.5 4.5L19 7.5',
  clock: 'M12 3.5a8.5 8.5 0 1 1 0 17 8.5 8.5 0 0 1 0-17M12 7.5v5l3 2',
  unknown: 'M7.5 8.5a4.5 4.5 0 1 1 4.5 4.5v2M12 19.5h.01',
  recovering: 'M20 12a8 8 0 1 1-2.7-6M18 2.5v4h-4',
  away: 'M4 4l16 16M8.5 14.5a5 5 0 0 1 7 0M5 11a10 10 0 0 1 5-2.7M14 8.3a10 10 0 0 1 5 2.7M12 18h.01',
};

const tones: Partial<Record<Status['sign'], string>> = {
  clock: 'calm',
  away: 'warn',
  unknown: 'calm',
  recovering: 'warn',
};

/** Amber and red mean that somebody can or must act. */
const statusSigns: Record<SaleOverview['status'], Status['sign']> = {
  upcoming: 'clock',
  joining: 'clock',
  drawing: 'clock',
  'draw-late': 'bad',
  paused: 'warn',
  stopped: 'warn',
  stalled: 'bad',
  'other-session': 'clock',
  serving: 'good',
  'price-changed': 'warn',
  'no-inventory': 'bad',
  skipped: 'warn',
  'awaiting-payment': 'good',
  'next-wave': 'clock',
  'needs-stock': 'calm',
  selling: 'good',
  'all-served': 'calm',
  'sold-out': 'calm',
  waitlist: 'clock',
  ended: 'calm',
  cancelled: 'calm',
};

/** An overview's status, which is good only if the health verdict agrees. */
export function useStatus(overview: SaleOverview | null): Status | null {
  const status = useOverviewStatus(overview);
  const t = useHealthTexts();
  const health = useHealth();
  return status?.sign === 'good' ? withHealth(status, health?.buyers, t) : status;
}

/** An overview's status in words. Null if it comes from a later release. */
export function useOverviewStatus(overview: SaleOverview | null): Status | null {
  const { statuses } = useOverviewTexts();
  const language = useLanguage();
  if (!overview || !(overview.status in statuses)) return null;
  const [headline, detail] = statuses[overview.status](overview, (iso) => timeText(iso, language));
  return { sign: statusSigns[overview.status], headline, detail };
}

interface Props {
  status: Status;
  /** Screen readers announce a new headline, but not each second of a countdown. */
  isCountdown?: boolean;
  children?: ComponentChildren;
}

export function StatusBanner({
  status: { sign, headline, detail, health },
  isCountdown,
  children,
}: Props): JSX.Element {
  return (
    <div class={`live-sentence ${tones[sign] ?? sign}`}>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={signs[sign]} />
      </svg>
      <div>
        <strong aria-live={isCountdown ? 'off' : 'polite'}>{headline}</strong>
        {detail && <p>{detail}</p>}
        {health && (
          <p>
            <b>{health}</b>
          </p>
        )}
        {children}
      </div>
    </div>
  );
}
