import { formatMoney, type Language, type Money, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { List } from '../../parts/list.js';
import { timeText, useLanguage } from '../../parts/values.js';
import { useOutlookTexts } from '../outlook-texts.js';
import { Pictures } from '../sale-content.js';
import { useSalesTexts } from '../sales-texts.js';
import { lengthText } from './length-text.js';
import { shippingText } from './shipping-field.js';
import { shownAs } from './terms.js';
import { useTermTexts, wordFor, type TermTexts } from './terms-texts.js';

type Change = Schemas['SaleChanges']['changes'][number];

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

/** Changed fields with their values before and after. */
export function ChangeTable({ changes }: { changes: readonly Change[] }): JSX.Element {
  const t = useSalesTexts();
  const words = useTermTexts();
  const language = useLanguage();
  const shown = ({ field }: Change, value: unknown, isAfter: boolean): string | JSX.Element => {
    const urls = pictureFields.includes(field) ? [value].flat().filter((url) => typeof url === 'string') : [];
    if (urls.length > 0) return <Pictures urls={urls} />;
    if (field !== 'skuId') return valueText(field, value, words, language);
    if (value) return isAfter ? words.added : words.none;
    return isAfter ? words.removed : words.none;
  };
  return (
    <List
      title={t.changes}
      rows={changes}
      idOf={({ field, skuId }) => `${skuId ?? ''} ${field}`}
      columns={[
        {
          title: t.field,
          show: (change) => (
            <>
              <b>{wordFor(words.fields, change.field)}</b> {change.skuId && <small>{change.skuId}</small>}
            </>
          ),
        },
        { title: t.before, show: (change) => <span class="old">{shown(change, change.from, false)}</span> },
        {
          title: t.after,
          show: (change) => (
            <div>
              {shown(change, change.to, true)} <MovedBy change={change} />
            </div>
          ),
        },
      ]}
    />
  );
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
