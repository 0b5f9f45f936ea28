import type { JSX } from 'preact';
import type { PageProps } from '../../frame/page.js';
import { useQuery } from '../../parts/use-query.js';
import { Time } from '../../parts/values.js';
import { CopySale } from '../copy-sale.js';
import { useEditorTexts } from './editor-texts.js';

/** The latest sales, for merchants who want to repeat one. */
export function EarlierSales({ me, place }: PageProps): JSX.Element | null {
  const t = useEditorTexts();
  const { value } = useQuery('listAdminSales', { query: { brief: true, limit: 3, merchantId: me.merchantId } });
  if (!value || value.items.length === 0) return null;
  return (
    <section class="card earlier" aria-label={t.earlier}>
      <div>
        <h2>{t.earlier}</h2>
        <small>{t.earlierHint}</small>
      </div>
      <ul>
        {value.items.map((sale) => (
          <li key={sale.id}>
            <span>
              {sale.title} <small>{<Time iso={sale.opensAt} />}</small>
            </span>
            <CopySale sale={sale} place={place} />
          </li>
        ))}
      </ul>
    </section>
  );
}
