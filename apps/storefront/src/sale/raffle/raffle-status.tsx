import type { Client, Sale, SalePhase } from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown } from '../../look/countdown.js';
import { Picture } from '../../look/picture.js';
import { useShipping } from '../../shipping/use-shipping.js';
import { useWords } from '../../texts/words.js';
import { isOneProduct, nameOf } from '../product/products.js';
import { useRaffleTexts } from './raffle-texts.js';
import { takesEntries, type Stage } from './stage.js';

interface Props {
  sale: Sale;
  stage: Stage;
  phase: SalePhase;
  client: Client;
  /** A buyer with an entry needs no explanation. */
  hasEntry: boolean;
  hasNoBeacon: boolean;
}

/** The raffle's title, its stage, and the time until entries open or close. */
export function RaffleStatus({ sale, stage, phase, client, hasEntry, hasNoBeacon }: Props): JSX.Element {
  const t = useRaffleTexts();
  const { t: usual, time, duration } = useWords();
  const shipping = useShipping(sale.shipping);
  const { clock } = client;
  const { opensAt, entriesCloseAt = sale.closesAt } = sale;
  // A product page has the pictures and the description itself, and often the same title.
  const isPage = isOneProduct(sale.items);
  const isRepeated = isPage && sale.items[0] && nameOf(sale.items[0]) === sale.title;
  const picture = !isPage && sale.imageUrls?.[0];
  const terms = [t.oneEntry, t.closesAt(time(entriesCloseAt))];
  if (sale.payment !== 'at-pickup') terms.push(t.winnersPay(duration(sale.paymentWindowSeconds)));
  const remind = async (): Promise<void> =>
    (await import('../../look/calendar.js')).saveOpening({ ...sale, closesAt: entriesCloseAt });
  return (
    <header class={`status ${takesEntries(stage) ? stage : ''}`}>
      <div class="band">
        {picture && <Picture url={picture} title={sale.title} base={client.url} />}
        <div>
          <p class="chip" role="status">
            {t.stages[stage]}
          </p>
          <h1 dir="auto" class={isRepeated ? 'unseen' : ''}>
            {sale.title}
          </h1>
        </div>
        {stage === 'upcoming' && <Countdown clock={clock} label={usual.opensAt(time(opensAt))} time={opensAt} />}
        {stage === 'open' && <Countdown clock={clock} label={t.closesIn} time={entriesCloseAt} />}
      </div>
      {takesEntries(stage) && (
        <div class="facts">
          {sale.description && !isPage && <p dir="auto">{sale.description}</p>}
          <p class="terms">
            {terms.join(' · ')}
            {stage === 'upcoming' && (
              <button class="link" onClick={() => void remind()}>
                {usual.remind}
              </button>
            )}
          </p>
        </div>
      )}
      {shipping && takesEntries(stage) && <shipping.ShippingTerms sale={sale} />}
      {takesEntries(stage) && !hasEntry && <p class="notice">{sale.payment === 'at-pickup' ? t.howAtPickup : t.how}</p>}
      {hasNoBeacon && (takesEntries(stage) || stage === 'closed') && <p class="notice no-proof">{t.noProof}</p>}
      {stage === 'drawn' && phase === 'paused' && <p class="notice">{t.paused}</p>}
      {sale.state === 'WITHDRAWN' && <p class="notice">{usual.withdrawn}</p>}
    </header>
  );
}
