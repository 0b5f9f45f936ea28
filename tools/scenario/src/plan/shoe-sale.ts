import type { InputOf } from '@floodgate/contracts/api';

const colours = ['Ember', 'Ocean'];
/** Units of each colour by size. One size is sold out and one nearly, so that the page shows these states. */
const unitsBySize = { 38: 8, 39: 12, 40: 20, 41: 20, 42: 3, 43: 20, 44: 12, 45: 0 };

/** The demo's product with variants. It has a sale of its own, in which no virtual buyer buys and which the verdict does not read. */
export function shoeSale(
  { merchantId, currency }: { merchantId: string; currency: string },
  opensAtMs: number,
  closesAtMs: number,
): InputOf<'createSale'>['body'] {
  const items = colours.flatMap((colour) => {
    const picture = (view: string): string => `/pictures/shoe-${colour.toLowerCase()}-${view}.svg`;
    return Object.entries(unitsBySize).map(([size, quota]) => ({
      // Each run sells new SKUs, because warehouse stock outlives a sale.
      skuId: `RUNNER-${colour.toUpperCase()}-${size}.${opensAtMs.toString(36)}`,
      product: 'Trail Runner',
      options: [
        { name: 'Colour', value: colour },
        { name: 'Size', value: size },
      ],
      description: 'A lightweight running shoe with a knit upper and plenty of grip on wet trails. Fits true to size.',
      deliveryNote: 'Ships within 3 days. Free returns for 30 days.',
      imageUrl: picture('side'),
      moreImageUrls: [picture('top'), picture('sole')],
      kind: 'goods' as const,
      price: { amount: 7_900, currency },
      listPrice: { amount: 12_900, currency },
      taxRate: 19,
      quota,
    }));
  });
  return {
    title: 'Trail Runner launch',
    merchantId,
    mode: 'race',
    opensAt: new Date(opensAtMs).toISOString(),
    closesAt: new Date(closesAtMs).toISOString(),
    paymentWindowSeconds: 300,
    limits: { perAccount: 2 },
    challenge: 'none',
    recipient: 'address',
    sizeGuideUrl: 'https://hearth.example/size-guide',
    shipping: {
      fee: { amount: 490, currency },
      freeFrom: { amount: 15_000, currency },
      countries: ['DE', 'AT', 'GB', 'US', 'CN'],
    },
    items,
  };
}
