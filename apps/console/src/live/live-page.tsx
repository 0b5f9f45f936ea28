import { isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { may, mayForAll } from '../frame/may.js';
import type { Me, PageProps } from '../frame/page.js';
import { useOverview } from '../overview/use-overview.js';
import { useQuery } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Time } from '../parts/values.js';
import { SaleSteering } from '../sales/steering/sale-steering.js';
import { OpenShop } from '../staff/open-shop.js';
import { Cause } from './cause.js';
import { Clock } from './clock.js';
import { Controls } from './controls.js';
import { Curves } from './curves.js';
import { Figures } from './figures.js';
import { useLiveSale } from './follow-sale.js';
import { Items } from './items.js';
import { SaleQueuePanel } from './sale-queue.js';
import './live.css';
import './wall.css';
import { useLiveTexts } from './live-texts.js';
import { Preflight } from './preflight.js';
import { Refusals } from './refusals.js';
import { Sentence, useAge } from './sentence.js';
import { Wall } from './wall.js';

type Summary = Schemas['SaleSummary'];

/** The running sale, or the next one. */
export default function LivePage({ me, place }: PageProps): JSX.Element {
  const t = useLiveTexts();
  const { sales, error, isKnown, retry } = useSales(me);
  const saleId = place.parts[0] ?? sales[0]?.id;
  if (saleId) return <FollowedSale key={saleId} saleId={saleId} sales={sales} place={place} me={me} />;
  return (
    <>
      <ErrorMessage error={error} onRetry={retry} />
      {isKnown && <OpenShop me={me} />}
      {isKnown && (
        <Empty isPage next={t.noSaleNext}>
          {t.noSale}
        </Empty>
      )}
    </>
  );
}

/** The sales that are open or paused, then the next ones to open. The list may have sales that this person cannot follow. */
function useSales(me: Me) {
  const listOf = (state: Summary['state']) =>
    useQuery('listAdminSales', { query: { brief: true, state, limit: 100 } }, { everyMs: 10_000 });
  const responses = [listOf('OPEN'), listOf('PAUSED'), listOf('ARMED'), listOf('APPROVED')];
  const [open = [], paused = [], ...planned] = responses.map(({ value }) =>
    (value?.items ?? []).filter((sale) => may(me, 'streamLiveSale', sale)),
  );
  const next = planned.flat().toSorted((a, b) => Date.parse(a.opensAt) - Date.parse(b.opensAt));
  return {
    sales: [...open, ...paused, ...next.slice(0, 3)],
    error: responses.find((response) => response.error)?.error ?? null,
    isKnown: responses.every(({ value }) => value !== null),
    retry: () => responses.forEach(({ reload }) => reload()),
  };
}

interface FollowedProps extends PageProps {
  saleId: string;
  sales: readonly Summary[];
}

function FollowedSale({ saleId, sales, place, me }: FollowedProps): JSX.Element {
  const t = useLiveTexts();
  const { sale, error, heardMs } = useLiveSale(saleId);
  const ageMs = useAge(heardMs);
  const read = useOverview(saleId);
  const overview = read.error ? null : read.value;
  if (error) return <ErrorMessage error={error} onRetry={() => location.reload()} />;
  if (!sale) return <p role="status">{t.connecting}</p>;
  if (place.query['view'] === 'wall')
    return <Wall sale={sale} overview={overview} ageMs={ageMs} onLeave={() => place.go({ view: null })} />;
  const isOperator = mayForAll(me, 'closeSale');
  const listed = sales.find(({ id }) => id === saleId);
  const isBefore = sale.condition.why === 'opening';
  const hasAttempts = !overview?.total.entered || sale.refusals.length > 0;
  const isRacing = !isBefore && !isRaffle(sale);
  return (
    <div class={ageMs > 0 ? 'live old' : 'live'}>
      <div class="head">
        <h1>{sale.title}</h1>
        <Clock sale={sale} />
        <a class="button" href={place.link([saleId], { view: 'wall' })}>
          {t.wall}
        </a>
        {isOperator ? <Controls sale={sale} /> : listed && <SaleSteering sale={listed} me={me} />}
      </div>
      {sales.length > 1 && (
        <nav class="row live-sales" aria-label={t.sales}>
          {sales.map(({ id, title, opensAt }) => (
            <a key={id} href={place.link([id])} aria-current={id === saleId ? 'page' : undefined}>
              {title} <Time iso={opensAt} />
            </a>
          ))}
        </nav>
      )}
      <Sentence sale={sale} overview={overview} ageMs={ageMs} />
      <Cause sale={sale} />
      {isBefore && <Preflight me={me} saleId={saleId} />}
      {!isBefore && <Figures sale={sale} overview={overview} />}
      <Items sale={sale} overview={overview} isOperator={isOperator} />
      <div class="live-parts">
        <SaleQueuePanel sale={sale} isOperator={isOperator} />
        {isRacing && <Curves sale={sale} />}
        {isRacing && hasAttempts && <Refusals sale={sale} />}
      </div>
    </div>
  );
}
