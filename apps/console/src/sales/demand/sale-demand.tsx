import { isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { useQuery } from '../../parts/use-query.js';
import { isOver } from '../code-shortage.js';
import { DemandTable, refreshed } from './demand-table.js';
import { useDemandTexts } from './demand-texts.js';
import { OldPriceNotice } from './old-price-notice.js';

/** Who is waiting for what, from the first entry until after the sale. */
export function SaleDemand({ sale, me }: { sale: Schemas['Sale']; me: Me }): JSX.Element {
  const t = useDemandTexts();
  const mayHaveQueue = !isRaffle(sale) && !sale.purgedAt && !['DRAFT', 'SUBMITTED', 'REJECTED'].includes(sale.state);
  const input = mayHaveQueue && may(me, 'getSaleUnits', sale) && { path: { id: sale.id } };
  const { value: demand, error, reload } = useQuery('getSaleDemand', input, refreshed);
  const failure = <ErrorMessage error={error?.status === 404 ? null : error} onRetry={reload} />;
  if (!demand?.waiting) return failure;
  const { waiting, askedToAccept, atOldPrice } = demand;
  return (
    <section class="card sale-demand">
      <h2>{t.title}</h2>
      <p>
        {isOver(sale) ? t.unserved(waiting) : t.inQueue(waiting)}{' '}
        {!isOver(sale) && askedToAccept > 0 && t.undecided(askedToAccept)}
      </p>
      {!isOver(sale) && <OldPriceNotice saleId={sale.id} buyers={atOldPrice} />}
      {failure}
      <DemandTable sale={sale} demand={demand} />
    </section>
  );
}
