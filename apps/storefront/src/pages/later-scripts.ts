import type { ScriptLoaders } from '../scripts/scripts.js';
import type * as products from './products-script.js';
import type * as raffle from './raffle-script.js';
import type * as sales from './sales-script.js';
import type * as second from './second-script.js';

declare module '../scripts/scripts.js' {
  interface ScriptLoaders {
    second: () => Promise<typeof second>;
    raffle: () => Promise<typeof raffle>;
    products: () => Promise<typeof products>;
    sales: () => Promise<typeof sales>;
  }
}

/** Each entry point passes these to `provideScripts` before it renders. */
export const laterScripts: ScriptLoaders = {
  second: () => import('./second-script.js'),
  raffle: () => import('./raffle-script.js'),
  products: () => import('./products-script.js'),
  sales: () => import('./sales-script.js'),
};
