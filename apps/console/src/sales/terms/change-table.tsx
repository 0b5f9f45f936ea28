import { formatMoney, type Language, type Money, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { List } from '../../parts/list.js';
import { timeText, useLanguage } from '../../parts/values.js';
import { useOutlookTexts } from '../outlook-texts.js';
import { useExtrasTexts } from '../products/extras-texts.js';
import { useProductTexts } from '../products/products-texts.js';
import { Pictures } from '../sale-content.js';
import { useSalesTexts } from '../sales-texts.js';
import { lengthText } from './length-text.js';
import { shippingText } from './shipping-field.js';
import { shownAs } from './terms.js';
import { useTermTexts, wordFor, type TermTexts } from './terms-texts.js';

type Change = Schemas['FieldChange'];

const pictureFields = ['imageUrls', 'imageUrl', 'moreImageUrls'];

/** The value of a field in words. */
function valueText(field: string, value: unknown, words: TermTexts, language: Language): string {
  if (value === null || value === undefined || value === '') return words.none;
  const kind = shownAs[field];
  if (kind === 'time') return timeText(value as string, language);
  if (kind === 'money') return formatMoney(value as Money, language);
  if (kind === 'shipping') return shippingText(value as Schemas['Shipping'], language);
  if (kind === 'audience') {
    const { accounts } = value as { accounts: number | string[] };
    return words.accounts(Array.isArray(accounts) ? accounts.length : accounts);
  }
  if (kind === 'waves')
    return (value as { at: string; units: number }[])
      .map(({ at, units }) => `${units}: ${timeText(at, language)}`)
      .join(', ');
  if (kind === 'options')
    return (value as Schemas['ItemOption'][]).map((option) => `${option.name}: ${option.value}`).join(', ');
  if (Array.isArray(value)) return value.join(', ') || words.none;
  if (typeof value === 'object')
    return (
      Object.entries(value)
        .filter(([, one]) => one !== null)
        .map(([name, one]) => `${wordFor(words.fields, name)}: ${String(one)}`)
        .join(', ') || words.none
    );
  const text = `${value as string | number}`;
  return kind === 'text' ? text : wordFor(words.values, text);
}

interface Props {
  changes: readonly Change[];
  /** With them, the table names titles instead of SKUs. */
  items?: Schemas['Sale']['items'];
}

/** Changed fields with their values before and after. */
export function ChangeTable({ changes, items = [] }: Props): JSX.Element {
  const t = useSalesTexts();
  const words = useTermTexts();
  const language = useLanguage();
  const { variantCount } = useProductTexts();
  const { yes, no } = useExtrasTexts();
  const shown = ({ field }: Change, value: unknown, isAfter: boolean): string | JSX.Element => {
    const urls = pictureFields.includes(field) ? [value].flat().filter((url) => typeof url === 'string') : [];
    if (urls.length > 0) return <Pictures urls={urls} />;
    if (field === 'extra') return value ? yes : no;
    if (field !== 'skuId') return valueText(field, value, words, language);
    if (value) return isAfter ? words.added : words.none;
    return isAfter ? words.removed : words.none;
  };
  return (
    <List
      title={t.changes}
      rows={rowsOf(changes, items, variantCount)}
      idOf={({ field, skuId }) => `${skuId ?? ''} ${field}`}
      columns={[
        {
          title: t.field,
          show: (change) => (
            <>
              <b>{wordFor(words.fields, change.field)}</b> {change.skuId && <small>{change.name}</small>}
            </>
          ),
        },
        { title: t.before, show: (change) => <span class="old">{shown(change, change.from, false)}</span> },
        {
          title: t.after,
          show: (change) => (
            <div>
              {shown(change, change.to, true)} <MovedBy change={change} />
              {change.isLarge && <Percent from={change.from as Money} to={change.to as Money} />}
            </div>
          ),
        },
      ]}
    />
  );
}

/** Variants of one product that change alike share a row. */
function rowsOf(
  changes: readonly Change[],
  items: Schemas['Sale']['items'],
  variantCount: (count: number) => string,
): (Change & { name: string })[] {
  const bySku = new Map(items.map((item) => [item.skuId, item]));
  const rows = new Map<string, Change & { name: string; count: number }>();
  for (const change of changes) {
    const { field, from, to, skuId = '' } = change;
    const { product, title = skuId } = bySku.get(skuId) ?? {};
    const key = JSON.stringify([field, from, to, product ?? [skuId]]);
    const count = (rows.get(key)?.count ?? 0) + 1;
    rows.set(key, { ...change, count, name: count > 1 ? `${product} · ${variantCount(count)}` : title });
  }
  return [...rows.values()];
}

/** How far a time moves, because two dates are easy to mistake for each other. */
function MovedBy({ change: { field, from, to } }: { change: Change }): JSX.Element | null {
  const t = useOutlookTexts();
  const language = useLanguage();
  if (shownAs[field] !== 'time' || typeof from !== 'string' || typeof to !== 'string') return null;
  const movedMs = Date.parse(to) - Date.parse(from);
  const length = lengthText(Math.abs(movedMs), language);
  return length ? <b class="moved-by">{movedMs > 0 ? t.later(length) : t.earlier(length)}</b> : null;
}

function Percent({ from, to }: { from: Money; to: Money }): JSX.Element | null {
  const format = new Intl.NumberFormat(useLanguage(), {
    style: 'percent',
    signDisplay: 'always',
    roundingMode: 'trunc',
  });
  return from.amount > 0 ? <b class="moved-by">{format.format((to.amount - from.amount) / from.amount)}</b> : null;
}
