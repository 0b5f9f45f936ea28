const readsMax = 16;

/** Reads several payments at the same time, but not so many that buyers have to wait. Leaves out results that are null. */
export async function* inTurn<T, R>(all: readonly T[], read: (one: T) => Promise<R | null>): AsyncIterable<R> {
  for (let at = 0; at < all.length; at += readsMax)
    for (const found of await Promise.all(all.slice(at, at + readsMax).map(read))) if (found !== null) yield found;
}
