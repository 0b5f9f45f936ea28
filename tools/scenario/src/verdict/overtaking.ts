/** A buyer who asks within this time of the call must not be overtaken. */
export const answerWithinMs = 3_000;

/** The public counter of a waiting line at one moment. */
export interface CounterLook {
  readonly atMs: number;
  readonly counter: number;
}

/** What a buyer saw who may have one unit of an item, and wants it. */
export interface Contender {
  /** `Infinity` for a buyer without a number. */
  readonly number: number;
  readonly itemId: string;
  /** When the buyer sent the first attempt of the turn; `Infinity` if there was none. */
  readonly askedAtMs: number;
  readonly hasUnit: boolean;
}

/** When the counter first reached a number; `Infinity` if it never did. @param looks oldest first */
export const calledAtMs = (looks: readonly CounterLook[], number: number): number =>
  looks.find(({ counter }) => counter >= number)?.atMs ?? Infinity;

/**
 * Finds the buyers without a unit whose item went to a higher number. The `late` ones did not ask in time after their call. The others
 * are `overtaken`, which breaks the promise of the line.
 */
export function passedBuyers<T extends Contender>(
  buyers: readonly T[],
  looks: readonly CounterLook[],
): { overtaken: T[]; late: T[] } {
  const lastWinner = new Map<string, number>();
  for (const { itemId, number, hasUnit } of buyers)
    if (hasUnit) lastWinner.set(itemId, Math.max(number, lastWinner.get(itemId) ?? 0));
  const passed = buyers.filter(({ itemId, number, hasUnit }) => !hasUnit && number < (lastWinner.get(itemId) ?? 0));
  const isLate = ({ number, askedAtMs }: T): boolean => askedAtMs > calledAtMs(looks, number) + answerWithinMs;
  return { overtaken: passed.filter((buyer) => !isLate(buyer)), late: passed.filter(isLate) };
}
