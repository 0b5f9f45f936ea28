import { isRaffle } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { addressOf } from '../frame/place.js';
import { useLanguage } from '../parts/values.js';
import { useShortage } from '../sales/code-shortage.js';
import { useOutlookTexts } from '../sales/outlook-texts.js';
import { stageOf, type Raffle, type Stage } from '../sales/raffle/raffle-stage.js';
import { useRaffleTexts } from '../sales/raffle/raffle-texts.js';
import { useStageText } from '../sales/raffle/use-raffle.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';
import { sentences, type ConditionName } from './sentence-texts.js';

type Tone = 'good' | 'warn' | 'bad' | 'calm';

/** Colours also differ in their sign, for people who cannot tell them apart. */
const signs = {
  good: 'M7 4.5v15l12-7.5z',
  warn: 'M7.5 5v14M16.5 5v14',
  bad: 'M12 4.5 21 19.5H3zM12 10v4.5M12 17h.01',
  calm: 'm5 12.5 4.5 4.5L19 7.5',
  clock: 'M12 3.5a8.5 8.5 0 1 1 0 17 8.5 8.5 0 0 1 0-17M12 7.5v5l3 2',
  away: 'M4 4l16 16M8.5 14.5a5 5 0 0 1 7 0M5 11a10 10 0 0 1 5-2.7M14 8.3a10 10 0 0 1 5 2.7M12 18h.01',
};

const nameOf = ({ condition: { is, why } }: LiveSale): ConditionName =>
  (why === null ? is : `${is} ${why}`) as ConditionName;

function toneOf({ condition: { is, why } }: LiveSale): Tone {
  if (is === 'selling') return why === null ? 'good' : why === 'quiet' ? 'calm' : 'warn';
  if (is === 'still') return 'bad';
  return is === 'over' || why === 'opening' || why === 'sold-out' ? 'calm' : 'warn';
}

/** The other conditions are about reservations, which a raffle does not have. */
const trueOfRaffles: readonly ConditionName[] = [
  'waiting opening',
  'still not-armed',
  'still no-news',
  'over ended',
  'over withdrawn',
];
const stageTones: Partial<Record<Stage, Tone>> = { open: 'good', drawn: 'good', paused: 'warn', late: 'bad' };

/** From this age on, the page says how old its numbers are. */
const oldMs = 2_500;

/** How old the numbers are. 0 while the connection works. @param heardMs when the last event came */
export function useAge(heardMs: number): number {
  const [nowMs, setNow] = useState(heardMs);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  return nowMs - heardMs < oldMs ? 0 : nowMs - heardMs;
}

interface Props {
  sale: LiveSale;
  /** Null in a race, and while it cannot be read. */
  raffle: Raffle | null;
  ageMs: number;
}

/** Says in one sentence whether the sale sells, and why not; or that this is not known, because the connection is lost. */
export function Sentence({ sale, raffle, ageMs }: Props): JSX.Element {
  const t = useLiveTexts();
  const language = useLanguage();
  const outlook = useOutlookTexts();
  const words = useRaffleTexts();
  const stageText = useStageText();
  const { is, why } = sale.condition;
  const { value: shortage, error } = useShortage(is === 'over' ? null : sale.saleId);
  const missing = shortage?.items[0]?.missing;
  const isPlain = is === 'selling' && (why === null || why === 'quiet');
  const isOfRaffle = isRaffle(sale) && !trueOfRaffles.includes(nameOf(sale));
  const stage = raffle && stageOf(raffle, sale.state, sale.atMs);
  const said = (): [tone: Tone, what: string, reason: string] => {
    if (ageMs > 0) return ['warn', t.lost, t.old(ageMs)];
    if (isOfRaffle && !stage) return ['calm', words.title, words.unknown];
    if (isOfRaffle && stage)
      return [missing ? 'bad' : (stageTones[stage] ?? 'calm'), ...stageText(stage, raffle, sale)];
    if (isPlain && missing) return ['bad', outlook.sellingShort, ''];
    // The page cannot say that all is well before it knows that the codes are there.
    if (nameOf(sale) === 'selling' && !shortage) return ['calm', outlook.selling, error ? outlook.unchecked : ''];
    return [missing && toneOf(sale) === 'calm' ? 'warn' : toneOf(sale), ...sentences[language][nameOf(sale)](sale)];
  };
  const [tone, what, reason] = said();
  const isWaiting = isOfRaffle ? tone === 'calm' : why === 'opening' || why === 'quiet';
  const sign = ageMs > 0 ? 'away' : tone !== 'bad' && isWaiting ? 'clock' : tone;
  return (
    <div class={`live-sentence ${tone}`}>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={signs[sign]} />
      </svg>
      <div>
        {/* Screen readers say when the sentence changes, but not each second of a countdown. */}
        <strong aria-live={why === 'opening' ? 'off' : 'polite'}>{what}</strong>
        {reason && (
          <p>
            {reason} {isOfRaffle && <a href={addressOf('sales', [sale.saleId])}>{words.live.more}</a>}
          </p>
        )}
        {missing && (
          <p>
            <b>{outlook.missing(missing)}</b> · {outlook.consequence}{' '}
            <a href={addressOf('sales', [sale.saleId])}>{outlook.toSale}</a>
          </p>
        )}
      </div>
    </div>
  );
}
