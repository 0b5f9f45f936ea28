// The same as the main entry, for pages that count bytes: these three functions have only the texts that `addTexts` gives them.
export * from './index.js';
export { saleText } from './texts/state-texts.js';
export { placeText, refusalText } from './texts/texts.js';
