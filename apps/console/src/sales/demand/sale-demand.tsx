import { isRaffle, type Schemas } from '@floodgate/client';
import { queueLengthOf } from '@floodgate/contracts/overview';
import type { JSX } from 'preact';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { OverviewTable } from '../../overview/overview-table.js';
import { Rush } from '../../overview/rush.js';
import { StatusBanner, useStatus } from '../../overview/status-banner.js';
import { useOverview } from '../../overview/use-overview.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { useQuery } from '../../parts/use-query.js';
import { useResultColumns } from '../../result/result-columns.js';
import { ResultCharts, ResultFigures, useResult } from '../../result/sale-result.js';
import { isOver } from '../code-shortage.js';
import { SaleRaffle, useRaffleColumns, useSaleRaffle } from '../raffle/sale-raffle.js';
import { refreshed } from './demand-table.js';
import { useDemandTexts } from './demand-texts.js';
import { EndWaitlist } from './end-waitlist.js';
import { OldPriceNotice } from './old-price-notice.js';

interface Props {
  sale: Schemas['Sale'];
  me: Me;
  /** The page must not say that all is well then. */
  lacksCodes: boolean;
}

/** How a sale is going or how it went: its status, its result, and one table of its sizes. */
export function SaleDemand({ sale, me, lacksCodes }: Props): JSX.Element {
  const t = useDemandTexts();
  const isPublic = !sale.purgedAt && !['DRAFT', 'SUBMITTED', 'REJECTED'].includes(sale.state);
  const { value, error, reload } = useOverview(isPublic && may(me, 'getSaleOverview', sale) ? sale.id : null);
  const hasBegun = !['APPROVED', 'ARMED', 'WITHDRAWN'].includes(sale.state);
  const overview = value && (hasBegun || queueLengthOf(value) + value.total.entered > 0) ? value : null;
  const result = useResult(sale, me, value);
  const raffle = useSaleRaffle(sale);
  const columns = [
    ...useResultColumns(isRaffle(sale) ? null : result.value, overview),
    ...useRaffleColumns(raffle.value),
  ];
  // Until its draw, a raffle's own card says what is happening.
  const status = useStatus(error || (isRaffle(sale) && !raffle.value?.drawnAt) ? null : overview);
  const isQueueing = !isRaffle(sale) && !isOver(sale) && Boolean(overview?.total.waiting);
  const { value: demand } = useQuery('getSaleDemand', isQueueing && { path: { id: sale.id } }, refreshed);
  const skuIds = new Map(sale.items.map(({ id, skuId }) => [id, skuId]));
  const rows = overview?.items.map((item) => ({ ...item, skuId: skuIds.get(item.itemId) })) ?? [];
  return (
    <div class="sale-demand">
      {overview && status && !(lacksCodes && status.sign === 'good') && (
        <StatusBanner status={status}>
          <Rush overview={overview} />
          {overview.askedToAccept > 0 && overview.status !== 'price-changed' && (
            <p>{t.undecided(overview.askedToAccept)}</p>
          )}
        </StatusBanner>
      )}
      <OldPriceNotice saleId={sale.id} buyers={demand?.atOldPrice ?? 0} />
      {sale.state === 'ENDED' && overview?.waitlistUntil && <EndWaitlist sale={sale} me={me} />}
      <ErrorMessage error={error?.status === 404 ? null : error} onRetry={reload} />
      <ResultFigures sale={sale} query={result} />
      {isRaffle(sale) && <SaleRaffle sale={sale} me={me} query={raffle} />}
      <OverviewTable overview={overview} rows={rows} more={columns} />
      {!isRaffle(sale) && result.value && (
        <ResultCharts result={result.value} hasEntries={Boolean(value?.total.entered)} />
      )}
    </div>
  );
}
