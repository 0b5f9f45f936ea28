/**
 * The storefront's build splits the file of each language in two (vite-languages.mjs). The part for the first view adds
 * a function here that loads the other part.
 */
export const laterTexts = { isNeeded: false, loaders: [] as (() => Promise<unknown>)[] };

/** Loads the texts that the first view does not need. If that fails, they are English. */
export function loadLaterTexts(): Promise<unknown> {
  laterTexts.isNeeded = true;
  return Promise.allSettled(laterTexts.loaders.map((load) => load()));
}
