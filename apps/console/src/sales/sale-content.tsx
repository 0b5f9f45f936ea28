import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Facts, type FactRow } from '../parts/facts.js';
import { useLanguage } from '../parts/values.js';
import { smallSizeOf } from '../pictures/thumbnail.js';
import './outlook.css';
import { useOutlookTexts } from './outlook-texts.js';
import { fieldNames, hasField } from './terms/sale-form.js';
import { shippingText } from './terms/shipping-field.js';
import { formFields, kindOf, typeOf } from './terms/terms.js';
import { useTermTexts } from './terms/terms-texts.js';

type Sale = Schemas['Sale'];

/** What buyers read and see, and the settings that the main facts leave out. They are unfolded while the sale waits for approval. */
export function SaleContent({ sale }: { sale: Sale }): JSX.Element {
  const t = useOutlookTexts();
  const { fields } = useTermTexts();
  const { description, imageUrls = [], sizeGuideUrl } = sale;
  const isOpen = sale.state === 'SUBMITTED';
  return (
    <div class="card sale-content">
      <details open={isOpen}>
        <summary>{t.about}</summary>
        <p class="written" dir="auto">
          {description ?? t.noDescription}
        </p>
        <Pictures urls={imageUrls} />
        {sizeGuideUrl && (
          <p class="written">
            <b>{fields.sizeGuideUrl}</b> {sizeGuideUrl}
          </p>
        )}
      </details>
      <details open={isOpen}>
        <summary>{t.allSettings}</summary>
        <Facts rows={useSettings(sale)} />
      </details>
    </div>
  );
}

/** Each count and switch of the form that is not among the main facts, so that a new one appears here by itself. */
function useSettings(sale: Sale): FactRow[] {
  const t = useOutlookTexts();
  const { form, facts, fields } = useTermTexts();
  const language = useLanguage();
  const type = { mode: typeOf(sale), kind: kindOf(sale) };
  const rows = fieldNames.flatMap((name): FactRow[] => {
    const { input, fact, read } = formFields[name];
    if (fact || !hasField(type, name)) return [];
    const value = read(sale);
    if (typeof value === 'boolean') return [[form[name].label, value ? t.yes : t.no]];
    return input === 'count' && typeof value === 'string' ? [[form[name].label, value || facts.noLimit]] : [];
  });
  return [
    [t.payment, t.payments[sale.payment ?? 'online']],
    [fields.shipping, sale.shipping ? shippingText(sale.shipping, language) : null],
    ...rows,
  ];
}

export function Pictures({ urls }: { urls: readonly string[] }): JSX.Element | null {
  const t = useOutlookTexts();
  if (urls.length === 0) return null;
  return (
    <div class="sale-pictures">
      {urls.map((url, at) => (
        <img
          key={`${at} ${url}`}
          srcset={smallSizeOf(url)}
          src={url}
          alt={t.picture(at + 1)}
          loading="lazy"
          width="112"
          height="112"
        />
      ))}
    </div>
  );
}

/** The variant of a product, and on request its texts and pictures. */
export function ItemContent({ item, isOpen }: { item: Schemas['SaleItem']; isOpen: boolean }): JSX.Element {
  const t = useOutlookTexts();
  const { fields } = useTermTexts();
  const { product, options = [], description, deliveryNote, imageUrl, moreImageUrls = [] } = item;
  const variant = [product, ...options.map(({ name, value }) => `${name}: ${value}`)].filter(Boolean).join(' · ');
  // The editor writes the options into the title. A title that a program has set may hide them.
  const isInTitle = item.title === `${product} (${options.map(({ value }) => value).join(', ')})`;
  return (
    <>
      {variant && !isInTitle && <small dir="auto">{variant}</small>}
      {(description || deliveryNote || moreImageUrls.length > 0) && (
        <details class="item-content" open={isOpen}>
          <summary>{t.details}</summary>
          {description && (
            <p class="written" dir="auto">
              {description}
            </p>
          )}
          {deliveryNote && (
            <p class="written">
              <b>{fields.deliveryNote}</b> <span dir="auto">{deliveryNote}</span>
            </p>
          )}
          <Pictures urls={imageUrl ? [imageUrl, ...moreImageUrls] : moreImageUrls} />
        </details>
      )}
    </>
  );
}
