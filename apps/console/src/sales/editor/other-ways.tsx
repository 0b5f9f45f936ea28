import type { JSX } from 'preact';
import type { PageProps } from '../../frame/page.js';
import { useAnswer } from '../../parts/answer.js';
import { Time } from '../../parts/values.js';
import { CopySale } from '../copy-sale.js';
import { useEditorTexts } from './editor.texts.js';

/** For merchants without a spreadsheet. */
export function OtherWays({ me, place }: PageProps): JSX.Element {
  const t = useEditorTexts();
  const { value } = useAnswer('listAdminSales', { query: { brief: true, limit: 5, merchantId: me.merchantId } });
  return (
    <section class="others" aria-label={t.others}>
      <h2>{t.others}</h2>
      <ul>
        <li class="card">
          <div>
            <b>{t.byHand}</b>
            <small>{t.byHandHint}</small>
          </div>
          <a class="button" href={place.link(['new', 'typed'])}>
            {t.byHand}
          </a>
        </li>
        {value && value.items.length > 0 && (
          <li class="card earlier">
            <div>
              <b>{t.earlier}</b>
              <small>{t.earlierHint}</small>
            </div>
            <ul aria-label={t.earlierSales}>
              {value.items.map((sale) => (
                <li key={sale.id}>
                  <span>
                    {sale.title} <small>{<Time iso={sale.opensAt} />}</small>
                  </span>
                  <CopySale {...{ sale, place }} />
                </li>
              ))}
            </ul>
          </li>
        )}
      </ul>
    </section>
  );
}
