import { formatMoney, isRaffle, type Client, type SaleSummary } from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown, ShortCountdown } from '../look/countdown.js';
import { Picture } from '../look/picture.js';
import { useWords } from '../texts/words.js';
import { useRaffleScript } from '../scripts/scripts.js';
import { linkTo } from './route.js';
import { phaseOf } from './sale-phase.js';

interface Props {
  sale: SaleSummary;
  client: Client;
  isHero: boolean;
}

/** A sale with its picture, its state and its lowest price. The whole card is a link. */
export function SaleLink({ sale, client, isHero }: Props): JSX.Element {
  const { t, time, more, language } = useWords();
  const phase = phaseOf(sale);
  const { clock } = client;
  const raffle = useRaffleScript(isRaffle(sale));
  const {
    chip,
    left,
    opensAt = t.opensAt,
  } = isRaffle(sale)
    ? (raffle?.raffleSummary(sale, phase, clock, language) ?? {})
    : {
        chip:
          phase === 'sold-out' && sale.nextUnitsAt
            ? more(sale.nextUnitsAt, new Date(clock.now()).toISOString())
            : t.phases[phase],
        opensAt: t.opensAt,
        left: (phase === 'open' || phase === 'sold-out') && { label: t.endsIn, time: sale.closesAt },
      };
  const offer = [
    sale.priceFrom && t.fromPrice(formatMoney(sale.priceFrom, language)),
    sale.inclTax && t.inclTax,
    sale.itemCount !== undefined && t.found(sale.productCount ?? sale.itemCount),
  ].filter(Boolean);
  return (
    <li class={`card ${phase} ${isHero ? 'hero' : ''}`}>
      <Picture url={sale.imageUrl} title={sale.title} base={client.url} isFirst={isHero} />
      <div class="about-sale">
        <p class="chip">{chip}</p>
        <h2 dir="auto">
          <a href={linkTo.sale(sale.id)}>{sale.title}</a>
        </h2>
        {offer.length > 0 && <p class="offer">{offer.join(' · ')}</p>}
        {phase === 'upcoming' &&
          (isHero ? (
            <Countdown clock={clock} label={opensAt(time(sale.opensAt))} time={sale.opensAt} />
          ) : (
            <ShortCountdown clock={clock} label={t.opensIn} time={sale.opensAt} />
          ))}
        {left && <ShortCountdown clock={clock} {...left} />}
        {phase === 'ended' && <p class="terms">{t.endedAt(time(sale.endedAt ?? sale.closesAt))}</p>}
      </div>
    </li>
  );
}
