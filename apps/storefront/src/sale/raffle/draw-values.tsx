import { getRaffleProof, plannedRound, type Client, type Raffle, type RaffleSteering } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useCheckTexts } from './check-texts.js';
import { Steering } from './steering.js';

interface Props {
  client: Client;
  raffle: Raffle;
  pseudonym: string | undefined;
  /** Before the draw the values are shown, because only noting them then binds the platform to one list. */
  isOpen: boolean;
}

/** What the platform has published about the draw. */
export function DrawValues({ client, raffle, pseudonym, isOpen }: Props): JSX.Element {
  const t = useCheckTexts();
  const [isAsked, setAsked] = useState(false);
  const [steering, setSteering] = useState<RaffleSteering | null>(null);
  useEffect(() => {
    if (isAsked)
      void getRaffleProof(client, raffle.saleId).then((proof) => proof.ok && setSteering(proof.value.steering));
  }, [isAsked]);
  const values = [
    [t.round, plannedRound(raffle)?.round],
    [t.pseudonym, pseudonym],
    [t.digest, raffle.root ?? raffle.digest],
    [t.randomness, raffle.beacon?.randomness],
    [t.seedHash, raffle.seedHash],
    [t.seed, raffle.seed],
  ] as const;
  return (
    <details
      class="draw-values"
      open={isOpen}
      onToggle={({ currentTarget }) => setAsked(currentTarget.open && !!raffle.drawnAt)}
    >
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
      {steering && <Steering counts={steering} />}
    </details>
  );
}
