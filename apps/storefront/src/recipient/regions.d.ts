/** Made by `libs/pages/vite-regions.mjs`. */
declare module 'virtual:regions' {
  import type { Region } from '@floodgate/contracts/address';

  /** For each country with a list of regions: loads that list. */
  export const regionLoaders: Readonly<Record<string, () => Promise<{ default: Region[] }>>>;
}
