/** How a cell names several values: `S, M, L`, `S/M`, or `40-44`. The last two can also be one size. */
export type ListKind = 'list' | 'pair' | 'range';

export interface ValueList {
  kind: ListKind;
  values: string[];
  /** The units of each value, if the cell has them: `S:5, M:8`. */
  units?: string[];
}

const letters = ['XXS', 'XS', 'S', 'M', 'L', 'XL', 'XXL', '3XL', '4XL', '5XL'];
const size = /^(?:(?:EU|US|UK) ?)?(?:X{0,4}[SL]|M|[2-6]X[SL]|\d{1,3}(?:[.,]5| ?½| [12]\/3)?|one ?size|OS|均码)码?$/i;
const withUnits = /^(.+?)\s*[:：=(（]\s*(\d+)[)）]?$/;
/** No product has a longer run of sizes. */
const rangeMax = 20;

export const isSize = (text: string): boolean => size.test(text);

/** The sizes in a cell, if it has several. */
export function sizesIn(text: string): ValueList | null {
  if (isSize(text)) return null;
  const listed = valuesIn(text);
  if (listed) return listed;
  const parts = text.split(/\s*\/\s*|\s+/);
  if (parts.length > 1 && parts.every(isSize)) return { kind: parts.length > 2 ? 'list' : 'pair', values: parts };
  const [, from = '', to = ''] = /^(\w+)\s*(?:[-–~]|to|bis|至)\s*(\w+)$/i.exec(text) ?? [];
  const values = rangeOf(from.toUpperCase(), to.toUpperCase());
  return values.length > 1 ? { kind: 'range', values } : null;
}

/** The values of a list with commas or the like. The comma in `42,5` is a decimal mark. */
export function valuesIn(text: string, separator = /[;；，、|\n]|(?<!\d),|,(?!\d(?!\d))/): ValueList | null {
  const parts = text.split(/^\d(?:,\d+){2,}$/.test(text) ? ',' : separator);
  const values = parts.map((part) => part.trim()).filter(Boolean);
  if (values.length < 2) return null;
  const pairs = values.map((value) => withUnits.exec(value));
  if (!pairs.every((pair) => pair !== null)) return { kind: 'list', values };
  return { kind: 'list', values: pairs.map((pair) => pair[1]!), units: pairs.map((pair) => pair[2]!) };
}

function rangeOf(from: string, to: string): string[] {
  if (letters.includes(from)) return letters.slice(letters.indexOf(from), letters.indexOf(to.replace('2X', 'XX')) + 1);
  const length = Number(to) - Number(from) + 1;
  return from !== '' && length <= rangeMax ? Array.from({ length }, (_, at) => String(Number(from) + at)) : [];
}

/** The options in a cell that names them: `颜色分类:黑色;鞋码:41`, `size=S,color=Grey`, or `Name=Size|Value=S`. */
export function pairsIn(text: string): { name: string; value: string }[] {
  if (!/[:：=]/.test(text)) return [];
  const parts = text
    .replaceAll(/(?:Type=[^|]*\|)?Name=([^|]*)\|Value=([^|:]*)[^|]*/g, '$1=$2')
    .split(/[;；|，,](?=[^;；|，,:：=]+[:：=])/);
  const pairs = parts.map((part) => /^\s*([^:：=]+?)\s*[:：=]\s*(.*?)[;；]?$/s.exec(part));
  if (!pairs.every((pair) => pair !== null) || isSize(pairs[0]![1]!)) return [];
  return pairs.map(([, name = '', value = '']) => ({ name, value }));
}
