import { formatCount, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Options } from '../parts/field.js';
import { List, type Column } from '../parts/list.js';
import { More } from '../parts/more.js';
import type { Names } from './item-names.js';
import { otherFates, type Fate } from './other-fates.js';
import { useResultTexts } from './result-texts.js';

type Item = Schemas['ResultItem'];

/** A longer list gets a search, a choice of sequence, and a button for more rows. */
const rowsAtFirst = 10;
/** Rows with a lower rank come first. */
const ranks = {
  sold: ({ sold }: Item) => -sold,
  missed: ({ missed }: Item) => -missed,
  soldOut: ({ soldOutAfterMs }: Item) => soldOutAfterMs ?? Number.MAX_SAFE_INTEGER,
  left: ({ left }: Item) => -left,
};
type Sort = keyof typeof ranks;
const isSort = (text: string): text is Sort => text in ranks;

const fateColumn = (title: string, fate: Fate): Column<Item> => ({
  title,
  isNumber: true,
  show: (item) => formatCount(item[fate] ?? 0),
});

/** The units of each product, and when it sold out. */
export function ResultItems({
  result: { items, attempts },
  names,
}: {
  result: Schemas['SaleResult'];
  names: Names;
}): JSX.Element {
  const t = useResultTexts();
  const [count, setCount] = useState(rowsAtFirst);
  const [search, setSearch] = useState('');
  const [sort, setSort] = useState<Sort>('sold');
  const rows = useMemo(() => {
    const wanted = search.trim().toLowerCase();
    const textOf = ({ itemId }: Item): string =>
      Object.values(names.get(itemId) ?? {})
        .join(' ')
        .toLowerCase();
    return items.filter((item) => textOf(item).includes(wanted)).sort((a, b) => ranks[sort](a) - ranks[sort](b));
  }, [items, names, search, sort]);
  return (
    <section class="result-items">
      <h2>{t.byProduct}</h2>
      {items.length > rowsAtFirst && (
        <div class="result-filters">
          <label>
            {t.find}
            <input type="search" value={search} onInput={({ currentTarget }) => setSearch(currentTarget.value)} />
          </label>
          <label>
            {t.sortBy}
            <select value={sort} onChange={({ currentTarget: { value } }) => isSort(value) && setSort(value)}>
              <Options of={Object.entries(t.sorts).filter(([name]) => attempts || name !== 'missed')} />
            </select>
          </label>
        </div>
      )}
      <List
        title={t.byProduct}
        rows={rows.slice(0, count)}
        empty={<p role="status">{t.noProduct}</p>}
        idOf={({ itemId }) => itemId}
        columns={[
          { title: t.product, show: ({ itemId }) => names.get(itemId)?.name ?? itemId },
          { title: t.sold, isNumber: true, show: ({ sold, units }) => `${formatCount(sold)} / ${formatCount(units)}` },
          ...otherFates(items).map((fate) => fateColumn(t.fates[fate], fate)),
          { title: t.left, isNumber: true, show: ({ left }) => formatCount(left) },
          {
            title: t.soldOutAfter,
            isNumber: true,
            show: ({ soldOutAfterMs: ms }) => (ms === null ? '–' : t.duration(ms)),
          },
          attempts !== null && { title: t.missed, isNumber: true, show: ({ missed }) => formatCount(missed) },
        ]}
      />
      {count < rows.length && <More onClick={() => setCount(count * 5)} />}
    </section>
  );
}
