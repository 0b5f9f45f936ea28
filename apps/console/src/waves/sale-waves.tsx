import { formatCount, isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { List } from '../parts/list.js';
import { Time } from '../parts/values.js';
import { EditWaves } from './edit-waves.js';
import { releasesOf } from './wave-plan.js';
import { useWaveTexts } from './waves-texts.js';

const titlesMax = 3;

/** When the units of a sale are released. */
export function SaleWaves({ sale, me }: { sale: Schemas['Sale']; me: Me }): JSX.Element | null {
  const t = useWaveTexts();
  const [isOpen, setOpen] = useState(false);
  const hasWaves = sale.items.some(({ waves }) => waves);
  const mayEdit = may(me, 'updateSale', sale) && ['DRAFT', 'REJECTED', 'APPROVED'].includes(sale.state);
  // Waves give late buyers a chance, which they have in a raffle anyway.
  if (!hasWaves && (!mayEdit || isRaffle(sale))) return null;
  const productsOf = (titles: readonly string[]): string => {
    if (titles.length === sale.items.length && titles.length > 1) return t.all;
    return titles.length > titlesMax ? t.some(titles.length) : titles.join(', ');
  };
  return (
    <section class="card sale-waves sale-part" aria-label={t.title}>
      <h2>{t.title}</h2>
      {hasWaves ? (
        <List
          title={t.title}
          rows={releasesOf(sale)}
          idOf={({ at }) => at}
          columns={[
            { title: t.time, show: ({ at }) => <Time iso={at} withSeconds={new Date(at).getSeconds() > 0} /> },
            { title: t.products, show: ({ titles }) => productsOf(titles) },
            { title: t.units, isNumber: true, show: ({ units }) => formatCount(units) },
          ]}
        />
      ) : (
        <p class="terms">{t.none}</p>
      )}
      {mayEdit && (
        <div class="row">
          <button onClick={() => setOpen(true)}>{hasWaves ? t.edit : t.plan}</button>
        </div>
      )}
      {isOpen && mayEdit && (
        <EditWaves sale={sale} isAlone={may(me, 'publishSale', sale)} onClose={() => setOpen(false)} />
      )}
    </section>
  );
}
