import type { OfferedItem } from './stock-rules.js';

/** The pictures in `apps/storefront/public/pictures`, and the words in a title for which each is shown. The first match counts. */
const pictures: readonly (readonly [name: string, words: RegExp])[] = [
  ['lantern', /lantern|lamp/],
  ['candle', /candle|t-light|incense|holder/],
  ['star', /star\b|light|snow/],
  ['mug', /mug|cup|tea|coffee|jug|bowl|pot\b|bottle|jar/],
  ['cake', /cake|bak|cookie|biscuit|food|lunch|plate/],
  ['clock', /clock|watch/],
  ['bag', /bag|purse|apron|umbrella/],
  ['cushion', /cushion|cover|blanket|hottie|warmer|towel|mat\b/],
  ['heart', /heart|love|sign/],
  ['bauble', /christmas|decoration|garland|tree|bead|necklace/],
  ['card', /card|paper|notebook|wrap|sticker|pen|tissue|tape|frame|magnet/],
];

/** The fields of a sale's item that buyers see. */
export const lookOf = ({ title, variant }: OfferedItem) =>
  variant
    ? { product: title, options: [{ name: 'Size', value: variant.size }], imageUrl: `/pictures/${variant.picture}.svg` }
    : { title: shopTitle(title), imageUrl: pictureOf(title) };

/** The title of the data, which is in capitals, as a shop writes it. */
const shopTitle = (title: string): string =>
  title === title.toUpperCase() ? title.charAt(0) + title.slice(1).toLowerCase() : title;

/** A picture that fits the title. The gateway serves it with the storefront. */
function pictureOf(title: string): string {
  const [name] = pictures.find(([, words]) => words.test(title.toLowerCase())) ?? ['gift'];
  return `/pictures/${name}.svg`;
}

/** The demo's shop. Tests of the storefront's look and size use it, too. */
export const shop = {
  name: 'Hearth & Home',
  accentColor: '#1f6a55',
  corners: 'soft',
  listPriceLabel: 'rrp',
  imprintUrl: 'https://hearth.example/imprint',
  privacyUrl: 'https://hearth.example/privacy',
  returnsUrl: 'https://hearth.example/returns',
  termsUrl: 'https://hearth.example/terms',
} as const;
