import { isRehearsal, wholePictureUrl, type SaleDocument } from '@floodgate/contracts';
import escapeHtml from 'escape-html';
import { offerOf } from '../sale/public-sale.js';

/** Chat apps and search engines show no more of a description. */
const descriptionLengthMax = 200;

/** Whether everybody may know of the sale. A rehearsal has no audience, but it has the texts of a sale that may have one. */
export const hasPreview = ({ audience, saleId }: SaleDocument): boolean => !audience && !isRehearsal(saleId);

/**
 * The storefront's HTML with the title, description and picture of a sale (Open Graph).
 * @param publicUrl the base of absolute addresses. The header `Host` cannot be that base: a cache would give one caller's host to all
 */
export function withPreview(html: string, sale: SaleDocument, publicUrl: string | undefined): string {
  const { imageUrl } = offerOf(sale);
  const description = shortened(sale.description ?? aboutItems(sale));
  const properties = {
    type: 'website',
    title: sale.title,
    description,
    site_name: sale.shop?.name,
    url: URL.parse(`/sale/${sale.saleId}`, publicUrl)?.href,
    image: imageUrl === null ? undefined : wholePictureUrl(imageUrl, 'share.jpg', publicUrl),
  };
  const tags = [
    `<title>${escapeHtml([sale.title, sale.shop?.name].filter(Boolean).join(' · '))}</title>`,
    `<meta name="description" content="${escapeHtml(description)}">`,
    ...Object.entries(properties).flatMap(([name, text]) =>
      text ? [`<meta property="og:${name}" content="${escapeHtml(text)}">`] : [],
    ),
    `<meta name="twitter:card" content="${properties.image ? 'summary_large_image' : 'summary'}">`,
  ];
  // A function, because `$&` has a meaning in a text that replaces.
  return html.replace(/<title>[^<]*<\/title>/, () => tags.join('\n'));
}

/** The description of the only product, or else the names of the products. */
function aboutItems({ items }: SaleDocument): string {
  const names = new Set(items.map(({ product, title }) => product ?? title));
  return (names.size === 1 ? items[0]?.description : undefined) ?? [...names].slice(0, 50).join(', ');
}

function shortened(text: string): string {
  const characters = Array.from(text.replaceAll(/\s+/g, ' ').trim());
  return characters.length > descriptionLengthMax
    ? `${characters.slice(0, descriptionLengthMax - 1).join('')}…`
    : characters.join('');
}
