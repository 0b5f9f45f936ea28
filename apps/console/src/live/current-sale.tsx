import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me, PageProps } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useQuery } from '../parts/use-query.js';
import { useLiveTexts } from './live-texts.js';
import { WallPage } from './wall.js';

/** Opens the sale that is running, or else the next one. As a wall, it moves on from sale to sale. */
export function CurrentSale({ me, place }: PageProps): JSX.Element | null {
  const t = useLiveTexts();
  const { saleId, isKnown, failed } = useCurrentSale(me);
  const isWall = place.query['view'] === 'wall';
  useEffect(() => {
    if (isKnown && !isWall) location.replace(addressOf('sales', saleId ? [saleId] : []));
  }, [isKnown, isWall, saleId]);
  if (!isKnown) return <ErrorMessage error={failed?.error ?? null} onRetry={failed?.reload} />;
  if (!isWall) return null;
  if (saleId) return <WallPage key={saleId} saleId={saleId} />;
  return (
    <Empty isPage next={t.noSaleNext}>
      {t.noSale}
    </Empty>
  );
}

function useCurrentSale(me: Me) {
  const listOf = (state: Schemas['SaleState']) =>
    useQuery('listAdminSales', { query: { brief: true, state, limit: 100 } }, { everyMs: 10_000 });
  const responses = [listOf('OPEN'), listOf('PAUSED'), listOf('ARMED'), listOf('APPROVED')];
  // The list may have sales that this person cannot follow.
  const [open = [], paused = [], ...planned] = responses.map(({ value }) =>
    (value?.items ?? []).filter((sale) => may(me, 'streamLiveSale', sale)),
  );
  const next = planned.flat().toSorted((a, b) => Date.parse(a.opensAt) - Date.parse(b.opensAt));
  return {
    saleId: [...open, ...paused, ...next][0]?.id,
    isKnown: responses.every(({ value }) => value !== null),
    failed: responses.find(({ error }) => error),
  };
}
