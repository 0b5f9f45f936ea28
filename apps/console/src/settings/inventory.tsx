import type { UrlInputOf } from '@floodgate/contracts/api';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Facts } from '../parts/facts.js';
import { Input } from '../parts/field.js';
import { Filters } from '../sections/filters.js';
import { useSettingsTexts } from './settings-texts.js';

/** The real stock of one SKU. */
export function Inventory({ place }: PageProps): JSX.Element {
  const t = useSettingsTexts();
  const { sku = '', merchant = '' } = place.query;
  const of = { path: { skuId: sku }, query: { merchantId: merchant || undefined } };
  const { value: stock, error, reload } = useQuery('getInventory', sku !== '' && of);
  const filters = [
    { name: 'sku', label: 'SKU', required: true },
    { name: 'merchant', label: `${t.merchant} (${t.merchantHint})` },
  ];
  const count = (units: number | undefined): string | null => (units === undefined ? null : units.toLocaleString());
  return (
    <>
      <Filters rows={filters} place={place} />
      <ErrorMessage error={error} onRetry={reload} />
      {stock && !error && (
        <>
          <Facts
            rows={[
              [t.onShelf, count(stock.onShelf)],
              [t.setAside, count(stock.setAside)],
              [t.free, count(stock.free)],
              [t.counted, count(stock.units)],
              [t.taken, count(stock.taken)],
              [t.short, stock.short ? <span class="chip bad">{count(stock.short)}</span> : null],
            ]}
          />
          <Count key={JSON.stringify(of)} of={of} onShelf={stock.onShelf ?? stock.units} />
        </>
      )}
    </>
  );
}

function Count({ of, onShelf }: { of: UrlInputOf<'setInventory'>; onShelf: number }): JSX.Element {
  const t = useSettingsTexts();
  const { run } = useAction();
  const [units, setUnits] = useState(String(onShelf));
  const count = () => run('setInventory', { ...of, body: { units: Number(units) } });
  return (
    <Confirm title={t.countTitle(of.path.skuId)} action={t.count} onConfirm={count}>
      <p>{t.countEffect}</p>
      <Input label={t.units} type="number" min={0} value={units} onText={setUnits} />
    </Confirm>
  );
}
