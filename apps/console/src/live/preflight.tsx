import type { JSX } from 'preact';
import type { Me } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { useQuery } from '../parts/use-query.js';
import { CheckList } from '../sales/check-list.js';
import { shownChecks } from '../sales/shown-checks.js';
import { useLiveTexts } from './live-texts.js';

/** The checks of a sale that has not opened: what would prevent the opening, and warnings, otherwise one line. */
export function Preflight({ me, saleId }: { me: Me; saleId: string }): JSX.Element | null {
  const t = useLiveTexts();
  const { value } = useQuery('getPreflight', { path: { id: saleId } }, { everyMs: 15_000 });
  if (!value) return null;
  const rows = shownChecks(me, value.rows);
  const failed = rows.filter(({ ok }) => !ok);
  const warned = rows.filter(({ warning }) => warning);
  const shown = [...failed, ...warned];
  return (
    <section class="card live-preflight">
      {failed.length > 0 && <h2 class="fault">{t.notReady(failed.length)}</h2>}
      {failed.length === 0 && warned.length > 0 && <h2 class="warned">{t.readyWith(warned.length)}</h2>}
      {shown.length === 0 && <h2 class="fine">{t.ready(rows.length)}</h2>}
      {shown.length > 0 && <CheckList rows={shown} />}
      {failed.length > 0 && (
        <p class="terms">
          {t.notAgain} <a href={addressOf('sales', [saleId])}>{t.toSale}</a>
        </p>
      )}
    </section>
  );
}
