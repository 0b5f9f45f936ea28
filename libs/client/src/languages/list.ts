/**
 * The languages that are one file each, by their tags. English and Chinese stand in the tables of texts instead. Readers of a language that
 * is not complete also load the English texts.
 */
export const languageFiles = {
  de: { name: 'Deutsch', isComplete: true, load: () => import('./de.js') },
};
