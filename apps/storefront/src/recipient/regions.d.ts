/** Made by `vite.regions.mjs`. */
declare module 'virtual:regions' {
  /** A state or province. `latin`: its name in Latin letters, if the country has others. */
  export interface Region {
    code: string;
    name: string;
    latin?: string;
  }

  /** For each country with a list of regions: loads that list. */
  export const regionLoaders: Readonly<Record<string, () => Promise<{ default: Region[] }>>>;
}
