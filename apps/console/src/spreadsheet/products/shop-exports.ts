import { columnName } from '@floodgate/contracts/tables';
import type { Cell, Sheet, SheetRow } from '../sheet.js';
import { plainText } from './plain-text.js';
import { fields, optionFields, type Field } from './product-columns.js';
import { textOf } from './product-rows.js';
import type { VariantOption } from './variants.js';

/** A row of an export. It returns the first of these columns that has a value. */
type ExportRow = ((...headings: string[]) => string) & { source: SheetRow };

/** Something that buyers can buy: a product without variants, or one variant. */
interface Item {
  row: ExportRow;
  /** The same for all variants of a product. */
  key: string;
  options: VariantOption[];
  values: Partial<Record<Field, string>>;
}

interface Shop {
  name: string;
  /** An export has one heading of each of these groups. */
  marks: readonly (readonly string[])[];
  /** The documented headings of each field. Shopify has renamed its columns, and both kinds of files are in use. */
  headings: Readonly<Record<Field, readonly string[]>>;
  /** Further columns that the items are made of. */
  used: RegExp;
  items: (rows: readonly ExportRow[]) => Item[];
}

const shopify: Shop = {
  name: 'Shopify',
  marks: [
    ['Handle', 'URL handle'],
    ['Title'],
    ['Variant Price', 'Price'],
    ['Option1 Value', 'Variant SKU', 'URL handle'],
  ],
  headings: {
    ...{
      skuId: ['Variant SKU', 'SKU'],
      title: ['Title'],
      price: ['Variant Price', 'Price'],
      perAccount: [],
      taxRate: [],
    },
    ...{ option1: ['Option1 Value'], option2: ['Option2 Value'], option3: ['Option3 Value'] },
    listPrice: ['Variant Compare At Price', 'Compare-at price'],
    quota: ['Variant Inventory Qty', 'Inventory quantity'],
    imageUrl: ['Image Src', 'Product image URL'],
    description: ['Body (HTML)', 'Description'],
  },
  used: /handle$|^option\dname$|^variantimage|^imageposition$/,
  items: shopifyItems,
};

/** The rows of a product have the same handle. The first has title and names of options, and further ones may only add a picture. */
function shopifyItems(rows: readonly ExportRow[]): Item[] {
  const { skuId, price, listPrice, quota, imageUrl, description } = shopify.headings;
  const products = new Map<string, ExportRow[]>();
  for (const row of rows) {
    const key = row('Handle', 'URL handle') || `row-${row.source.number}`;
    products.set(key, [...(products.get(key) ?? []), row]);
  }
  return [...products].flatMap(([key, own]) => {
    const shared = (...headings: string[]): string => own.map((row) => row(...headings)).find(Boolean) ?? '';
    const placeOf = (row: ExportRow): number => Number(row('Image Position')) || own.length + 1;
    const pictures = own.toSorted((a, b) => placeOf(a) - placeOf(b)).map((row) => row(...imageUrl));
    const names = [1, 2, 3].map((at) => shared(`Option${at} Name`));
    const [title, text] = [shared('Title'), shared(...description)];
    const variants = own.filter(
      (row, at) => row(...skuId, ...price, ...quota, 'Option1 Value') || (at === 0 && own.length === 1),
    );
    return (variants.length > 0 ? variants : own.slice(0, 1)).map((row): Item => {
      const options = names
        .map((name, at) => ({ name, value: row(`Option${at + 1} Value`) }))
        .filter(({ value }) => value !== '' && value !== 'Default Title');
      const values = {
        ...{ title, description: text, price: row(...price), listPrice: row(...listPrice), quota: row(...quota) },
        skuId: row(...skuId) || [key, ...options.map(({ value }) => value)].join('-'),
        imageUrl: [row('Variant Image', 'Variant image URL'), ...pictures].filter(Boolean).join(', '),
      };
      return { row, key, options, values };
    });
  });
}

const wooCommerce: Shop = {
  name: 'WooCommerce',
  marks: [
    ['Type'],
    ['Name'],
    ['Regular price'],
    ['Published', 'Is featured?', 'Visibility in catalog', 'In stock?', 'Parent'],
  ],
  headings: {
    ...{ skuId: ['SKU'], title: ['Name'], price: ['Sale price'], listPrice: ['Regular price'], quota: ['Stock'] },
    ...{ option1: ['Attribute 1 value(s)'], option2: ['Attribute 2 value(s)'], option3: ['Attribute 3 value(s)'] },
    ...{ perAccount: [], taxRate: [], imageUrl: ['Images'], description: ['Description', 'Short description'] },
  },
  used: /^(?:id|type|parent|attribute\d+(?:name|value\(s\)))$/,
  items: wooCommerceItems,
};

const attributesMax = 10;

/** A `variable` row is a product, and its `variation` rows name it by its SKU, or as `id:12`. */
function wooCommerceItems(rows: readonly ExportRow[]): Item[] {
  const isA = (type: string, row: ExportRow): boolean => row('Type').split(/\W+/).includes(type);
  const keysOf = (row: ExportRow): string[] => [row('SKU'), `id:${row('ID')}`].filter(Boolean);
  const parents = new Map(
    rows.filter((row) => isA('variable', row)).flatMap((row) => keysOf(row).map((key) => [key, row])),
  );
  const withVariants = new Set(rows.map((row) => parents.get(row('Parent'))));
  return rows
    .filter((row) => !withVariants.has(row))
    .map((row) => {
      const parent = isA('variation', row) ? parents.get(row('Parent')) : undefined;
      const options = Array.from({ length: parent ? attributesMax : 0 }, (_, at) => ({
        name: row(`Attribute ${at + 1} name`),
        value: row(`Attribute ${at + 1} value(s)`).replaceAll('\\,', ','),
      })).filter(({ name }) => name !== '');
      const { description } = wooCommerce.headings;
      const values = {
        skuId: row('SKU') || (row('ID') && `id-${row('ID')}`),
        title: plainText((parent ?? row)('Name')),
        price: row('Sale price', 'Regular price'),
        listPrice: row('Sale price') && row('Regular price'),
        quota: row('Stock'),
        imageUrl: [row('Images'), parent?.('Images')].filter(Boolean).join(', '),
        // The export writes a line break as the two characters \n.
        description: (parent?.(...description) || row(...description)).replaceAll('\\n', '\n'),
      };
      return { row, key: String((parent ?? row).source.number), options, values };
    });
}

/** Turns the export of a shop system into a sheet with one complete row for each item. Other sheets stay as they are. */
export function fromShop(sheet: Sheet): Sheet {
  const [header, ...below] = sheet.rows;
  const names = header?.cells.map((cell) => columnName(String(cell))) ?? [];
  const places = new Map<string, number>();
  const placeOf = (heading: string): number =>
    places.get(heading) ?? places.set(heading, names.indexOf(columnName(heading))).get(heading) ?? -1;
  const has = (heading: string): boolean => placeOf(heading) >= 0;
  const shop = [shopify, wooCommerce].find(({ marks }) => marks.every((group) => group.some(has)));
  if (!header || !shop) return sheet;
  const rows = below.map((source) => {
    const read = (...headings: string[]): string =>
      headings.map((one) => textOf(source.cells[placeOf(one)])).find(Boolean) ?? '';
    return Object.assign(read, { source });
  });
  const items = withOwnTitles(shop.items(rows)).toSorted((a, b) => a.row.source.number - b.row.source.number);
  const cellOf = ({ values, options }: Item, field: Field): Cell =>
    values[field] ?? threeOf(options)[optionFields.findIndex((one) => one === field)]?.value ?? '';
  const filled = fields.filter((field) => items.some((item) => cellOf(item, field) !== ''));
  const read = new Set(fields.flatMap((field) => shop.headings[field].map(placeOf)));
  const others = names.flatMap((name, at) => (read.has(at) || shop.used.test(name) ? [] : [at]));
  const restOf = ({ cells }: SheetRow): Cell[] => others.map((at) => cells[at] ?? '');
  const heads = filled.map((field) => shop.headings[field].find(has) ?? shop.headings[field][0] ?? '');
  return {
    ...sheet,
    known: { shop: shop.name, columns: Object.fromEntries(filled.map((field, at) => [field, at])) },
    rows: [
      { number: header.number, cells: [...heads, ...restOf(header)] },
      ...items.map((item) => ({
        number: item.row.source.number,
        cells: [...filled.map((field) => cellOf(item, field)), ...restOf(item.row.source)],
        optionNames: threeOf(item.options).map(({ name }) => name),
      })),
    ],
  };
}

/** An item has at most three options, so the third takes all further ones. */
function threeOf(options: readonly VariantOption[]): readonly VariantOption[] {
  const joined = (part: keyof VariantOption): string =>
    options
      .slice(2)
      .map((one) => one[part])
      .join(' / ');
  return options.length <= 3 ? options : [...options.slice(0, 2), { name: joined('name'), value: joined('value') }];
}

/** The title joins the variants of a product. So a second product with the same title gets a number. */
function withOwnTitles(items: readonly Item[]): Item[] {
  const varied = new Set(items.flatMap(({ options, values }) => (options.length > 0 ? [values.title] : [])));
  const keys = new Map<string, string[]>();
  return items.map((item) => {
    const { title = '' } = item.values;
    if (!varied.has(title)) return item;
    const known = [...new Set([...(keys.get(title) ?? []), item.key])];
    keys.set(title, known);
    const at = known.indexOf(item.key);
    return at === 0 ? item : { ...item, values: { ...item.values, title: `${title} (${at + 1})` } };
  });
}
