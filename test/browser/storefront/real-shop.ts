import type { Schemas } from '@floodgate/client';
import { shop } from '../../../tools/scenario/src/plan/presentation.js';
import { shoeSale } from '../../../tools/scenario/src/plan/shoe-sale.js';
import { scene, type Scene } from './scenes.js';

/**
 * Turns a scene into the demo's shop, with everything on: a shoe in eight sizes and two colours, shipping, tax, terms and login by mail.
 * Its items have ids such as `S1-Ember-42`. Size 45 is sold out. For a guest, pass a scene with `account: null`.
 */
export function realShop<Made extends Scene = Scene>(made = scene() as Made): Made {
  const { title, limits, recipient, sizeGuideUrl, shipping, items } = shoeSale(
    { merchantId: 'hearth', currency: 'EUR' },
    0,
    0,
  );
  const described = items.map((item) => {
    const values = item.options!.map(({ value }) => value);
    return { ...item, id: `S1-${values.join('-')}`, title: `${item.product} (${values.join(', ')})`, perAccount: null };
  }) as Schemas['DescribedItem'][];
  const { description: _description, imageUrls: _imageUrls, ...rest } = made.sale;
  made.sale = Object.assign(rest, { title, limits, recipient, sizeGuideUrl, shipping, shop, items: described });
  const { remaining, unpaid } = made.stock.items[0]!;
  made.stock.items = described.map(({ id, quota }) => ({ id, remaining: remaining && quota, unpaid: quota && unpaid }));
  made.login = { kind: 'none', mail: true };
  return made;
}
