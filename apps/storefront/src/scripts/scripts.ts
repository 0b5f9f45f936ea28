import { laterScript } from './later-script.js';

/** The loaders of the later scripts. Those contain parts of every layer, so `pages/later-scripts.ts` declares and provides them. */
export interface ScriptLoaders {}

let loaders: ScriptLoaders;

export function provideScripts(given: ScriptLoaders): void {
  loaders = given;
}

/** A sale's page asks for it as soon as it shows the sale, so that nothing has to load at the buyer's turn. */
export const { load: loadSecondScript, use: useSecondScript } = laterScript(() => loaders.second());

export const { use: useRaffleScript } = laterScript(() => loaders.raffle());

export const { use: useProductsScript } = laterScript(() => loaders.products());

export const { use: useSalesScript } = laterScript(() => loaders.sales());
