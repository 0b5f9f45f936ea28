import { defineConfig, mergeConfig } from 'vite';
import { pagesConfig } from '../../libs/pages/vite.pages.mjs';
import { regions } from '../../libs/pages/vite.regions.mjs';
import { languages } from './vite.languages.mjs';
import { preview } from './vite.preview.mjs';

/** Vite's code for loading a script later also loads its styles. Ours have none, and each page would load this code first. */
const plainImports = {
  name: 'plain-imports',
  enforce: 'pre',
  load: (id) => (id.includes('vite/preload-helper') ? 'export const __vitePreload = (load) => load();' : null),
  renderChunk: (code) => ({ code: code.replaceAll(/,\s*__VITE_PRELOAD__\w*,\s*import\.meta\.url\)/g, ')'), map: null }),
};

/** The folders whose modules the first view of a sale needs, except those that load `later`. */
const firstView = /preact|libs.client.src|libs.pages.src|storefront.src.(sale|texts|login|look|shipping|pages.route)/;
const later = [
  /libs.client.src.(entry.puzzle|session.blocked|order.(?!order-number)|languages.(?!list))/,
  /libs.client.src.(texts.(state-texts|english|chinese|built-in)|recipient|receipt|logout|mail-login|reminders|raffle|buyer-withdrawal)/,
  /libs.pages.src.(login.(openid|mail-login|use-mail-login|login-(form|sheet|texts))|look.login-sheet)/,
  /storefront.src.sale.(choice-bar|line-card|chime|call-buyer|codes|code-form|wish-card|raffle|product.zoom)/,
  /storefront.src.sale.(reservation-|pay-bar|order-|use-order-facts|incl-tax)/,
  /storefront.src.(texts.(english|chinese)|look.(calendar|login-dialog|page.css|sale.(waiting-line|choice|reservation)))/,
];

export default defineConfig(({ mode }) =>
  mergeConfig(pagesConfig('storefront', mode), {
    plugins: [languages, regions, plainImports, preview],
    build: {
      rolldownOptions: {
        input: { index: 'index.html', 'floodgate-sale': 'src/floodgate-sale.ts', preview: 'src/preview/preview.ts' },
        preserveEntrySignatures: 'allow-extension',
        output: {
          // Shops write the element's name into their pages, so it has no hash. The file is small and only imports another one, whose name
          // has a hash.
          entryFileNames: ({ name }) => (name === 'floodgate-sale' ? '[name].js' : 'assets/[name]-[hash].js'),
          chunkFileNames: 'assets/[name]-[hash].js',
          assetFileNames: 'assets/[name]-[hash][extname]',
          // Without this, the modules that a later script also needs would get files of their own, which compress worse.
          advancedChunks: {
            groups: [
              {
                name: 'sale-element',
                test: (id) => firstView.test(id) && !later.some((pattern) => pattern.test(id)),
              },
            ],
          },
        },
      },
    },
  }),
);
