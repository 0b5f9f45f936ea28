import type { Schemas } from '@floodgate/client';
import { realShop } from './real-shop.js';
import { scene, scenes, type Scene } from './scenes.js';

type Stocked = Schemas['DescribedItem'] & { remaining: number };

const sizes = ['39', '40', '41', '42', '43', '44', '45', '46'];
/** The units left of each size. Null: the shoe is not made in this size and colour. */
const unitsLeft = { Ember: [0, 31, 24, 3, 12, 0, 40, 18], Ocean: [22, 9, 0, 35, 28, 14, 2, null] };

/** A shoe in two colours and eight sizes. Its items have ids such as `S1-Ember-42`. */
const shoe = (): Stocked[] =>
  Object.entries(unitsLeft).flatMap(([colour, units]) =>
    sizes.flatMap((size, at) => {
      const remaining = units[at] ?? null;
      const picture = (side: string): string => `/pictures/shoe-${colour.toLowerCase()}-${side}.svg`;
      if (remaining === null) return [];
      return {
        id: `S1-${colour}-${size}`,
        skuId: `R-${colour}-${size}`,
        title: `Runner One (${colour}, ${size})`,
        product: 'Runner One',
        options: [
          { name: 'Colour', value: colour },
          { name: 'Size', value: size },
        ],
        description: 'A light shoe for long runs, with a knitted upper and a soft sole. It fits true to size.',
        deliveryNote: 'Ships within 3 days. Free returns for 30 days.',
        imageUrl: picture('side'),
        moreImageUrls: [picture('top'), picture('sole')],
        kind: 'goods' as const,
        price: { amount: 11_900, currency: 'GBP' },
        listPrice: { amount: 17_900, currency: 'GBP' },
        quota: 40,
        perAccount: null,
        remaining,
      };
    }),
  );

/** Products without variants: copies of the usual scene's items. */
function gifts(count: number): Stocked[] {
  const { sale, stock } = scene();
  return Array.from({ length: count }, (_, index) => {
    const at = index % sale.items.length;
    const item = sale.items[at]!;
    const title = index === at ? item.title : `${item.title} No. ${index}`;
    return { ...item, id: `S1-${index + 1}`, title, remaining: stock.items[at]!.remaining };
  });
}

/** Puts other items into a scene. Before the opening all units are there, and in a sold-out scene none. */
function selling(made: Scene, items: Stocked[]): Scene {
  const [first] = made.stock.items;
  const left = ({ remaining, quota }: Stocked): number =>
    made.stock.state === 'ARMED' ? quota : first?.remaining === 0 ? 0 : remaining;
  made.sale.items = items.map(({ remaining: _, ...item }) => item);
  made.stock.items = items.map((item) => ({ id: item.id, remaining: left(item), unpaid: 0 }));
  return made;
}

/** A sale of only the shoe, with sizes that are sold out or not made. Tests of the look use `realShop`. */
export function shoeSale(made = scene()): Scene {
  Object.assign(made.sale, { title: 'The first drop', description: 'Our first shoe: 600 pairs, made once.' });
  made.sale.limits = { perAccount: 2 };
  return selling(made, shoe());
}

/** A sale of so many products, of which the shoe is the third. */
export const manyProducts = (made = scene(), count = 40): Scene =>
  selling(made, gifts(count - 1).toSpliced(2, 0, ...shoe()));

/** A drop of two shoes in five sizes each, and a bag. Its items have ids such as `S1-Ember-42`, and the bag is `S1-bag`. */
export function threeProducts<Made extends Scene = Scene>(made = scene() as Made): Made {
  const shoes = shoe()
    .filter(({ options }) => sizes.slice(1, 6).includes(options![1]!.value))
    .map((item) => {
      const [colour, size] = item.options!;
      const product = `Runner ${colour!.value}`;
      return { ...item, product, title: `${product} (${size!.value})`, options: [size!] };
    });
  selling(made, [...shoes, { ...gifts(5)[4]!, id: 'S1-bag', remaining: 31 }]);
  made.sale.title = 'Winter drop';
  return made;
}

const otherStates = ['sold-out', 'sold-out-with-list', 'paused', 'ended'];

/** The real shop and a sale of many products in every state, by name. first-screen.int-spec.ts has the real shop in the usual states. */
export const productScenes: Record<string, () => Scene> = Object.fromEntries([
  ...['open', ...otherStates].map((state) => [`shoe-${state}`, () => realShop(scenes[state]!())]),
  ...['before', 'waiting', 'open', 'logged-out', ...otherStates].map((state) => [
    `forty-${state}`,
    () => manyProducts(scenes[state]!()),
  ]),
  ['hundreds', () => manyProducts(scene(), 300)],
]);
