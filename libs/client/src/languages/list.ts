/** The languages that are one file each, by their tags. English and Chinese stand in the tables of texts instead. */
export const languageFiles = {
  de: { name: 'Deutsch', load: () => import('./de.js') },
};
