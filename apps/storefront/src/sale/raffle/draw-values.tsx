import type { Raffle } from '@floodgate/client';
import type { JSX } from 'preact';
import { useRaffleTexts } from './raffle-texts.js';

interface Props {
  raffle: Raffle;
  pseudonym: string | undefined;
  /** Before the draw the values are shown, because noting them then is what binds the platform. */
  isOpen: boolean;
}

/** What the platform has published about the draw. */
export function DrawValues({ raffle, pseudonym, isOpen }: Props): JSX.Element {
  const t = useRaffleTexts();
  const values = [
    [t.digest, raffle.digest],
    [t.round, raffle.round?.round],
    [t.randomness, raffle.beacon?.randomness],
    [t.seedHash, raffle.seedHash],
    [t.seed, raffle.seed],
    [t.pseudonym, pseudonym],
  ] as const;
  return (
    <details class="draw-values" open={isOpen}>
      <summary>{t.values}</summary>
      <dl>
        {values.map(
          ([name, value]) =>
            value && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ),
        )}
      </dl>
    </details>
  );
}
