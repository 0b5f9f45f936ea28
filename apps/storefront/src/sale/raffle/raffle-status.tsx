import type { Sale, SalePhase, ServerClock } from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown } from '../../look/countdown.js';
import { useWords } from '../../texts/words.js';
import { SaleBand } from '../sale-band.js';
import { SaleFacts } from '../sale-facts.js';
import { useRaffleTexts } from './raffle-texts.js';
import { takesEntries, type Stage } from './stage.js';

interface Props {
  sale: Sale;
  stage: Stage;
}

/** The raffle's title, its stage, and the time until entries open or close. */
export function RaffleStatus({ sale, stage, clock }: Props & { clock: ServerClock }): JSX.Element {
  const t = useRaffleTexts();
  const { time } = useWords();
  const { opensAt, entriesCloseAt = sale.closesAt } = sale;
  return (
    <SaleBand sale={sale} state={t.stages[stage]} isLive={takesEntries(stage)}>
      {stage === 'upcoming' && <Countdown clock={clock} label={t.opensAt(time(opensAt))} time={opensAt} />}
      {stage === 'open' && <Countdown clock={clock} label={t.closesIn} time={entriesCloseAt} />}
    </SaleBand>
  );
}

export function RaffleTerms({ sale, stage }: Props): JSX.Element | null {
  const t = useRaffleTexts();
  const { t: usual, time, duration } = useWords();
  const terms = [
    t.oneEntry,
    sale.onePerHousehold && usual.oneHousehold,
    t.closesAt(time(sale.entriesCloseAt ?? sale.closesAt)),
    sale.payment !== 'at-pickup' && t.winnersPay(duration(sale.paymentWindowSeconds)),
  ];
  return takesEntries(stage) ? <SaleFacts sale={sale} terms={terms} /> : null;
}

interface HintProps extends Props {
  phase: SalePhase;
  /** A buyer with an entry needs no explanation. */
  hasEntry: boolean;
  hasNoBeacon: boolean;
}

/** How the raffle works, and what is unusual about it. */
export function RaffleHints({ sale, stage, phase, hasEntry, hasNoBeacon }: HintProps): JSX.Element {
  const t = useRaffleTexts();
  const { withdrawn } = useWords().t;
  return (
    <>
      {takesEntries(stage) && !hasEntry && <p class="notice">{sale.payment === 'at-pickup' ? t.howAtPickup : t.how}</p>}
      {hasNoBeacon && (takesEntries(stage) || stage === 'closed') && <p class="notice no-proof">{t.noProof}</p>}
      {stage === 'drawn' && phase === 'paused' && <p class="notice">{t.paused}</p>}
      {sale.state === 'WITHDRAWN' && <p class="notice">{withdrawn}</p>}
    </>
  );
}
