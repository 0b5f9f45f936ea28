/** A UUID has 32 signs. */
const signsMax = 32;
/** Longer codes may have only two dashes in free places. So a text never has more than 4,000 spellings. */
const signsMaxWithThreeDashes = 20;
const groupSizes = [2, 3, 4, 5, 6, 8];
const uuidCuts = [8, 12, 16, 20];

/** A text without blanks and dashes, with them in the places where codes usually have them. */
export function layoutsOf(bare: string): string[] {
  const { length } = bare;
  if (length > signsMax) return [];
  const regular = groupSizes.flatMap((size) => regularCuts(length, size));
  const free = freeCuts(1, length, length > signsMaxWithThreeDashes ? 2 : 3);
  const dashed = [...free, ...regular, ...(length === signsMax ? [uuidCuts] : [])];
  return [...dashed.map((cuts) => joined(bare, cuts, '-')), ...regular.map((cuts) => joined(bare, cuts, ' '))];
}

/** Every choice of at most `countMax` places from `from` on. */
function freeCuts(from: number, length: number, countMax: number): number[][] {
  const all: number[][] = [[]];
  if (countMax > 0)
    for (let at = from; at < length; at++)
      all.push(...freeCuts(at + 1, length, countMax - 1).map((rest) => [at, ...rest]));
  return all;
}

/** Groups of one size, after a prefix of up to eight signs, as in `SUMMER-AB12-CD34`. */
const regularCuts = (length: number, size: number): number[][] =>
  Array.from({ length: 8 }, (_, less) => less + 1).map((prefix) =>
    Array.from({ length: Math.max(0, Math.ceil((length - prefix) / size)) }, (_, group) => prefix + group * size),
  );

const joined = (bare: string, cuts: readonly number[], separator: string): string =>
  [0, ...cuts].map((start, at) => bare.slice(start, cuts[at])).join(separator);
