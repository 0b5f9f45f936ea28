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

/** For a module that is loaded later and is part of a group, the bundler writes a file that only renames an export. Its request is saved. */
const noFacades = {
  name: 'no-facades',
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter(({ type }) => type === 'chunk');
    for (const { code, fileName } of chunks) {
      const [, inner, name, file] = /^export\{([\w$]+) as (\w+)\}from("[^"]+");\s*$/.exec(code) ?? [];
      if (!file) continue;
      const direct = `import(${file}).then(module=>({${name}:module.${inner}}))`;
      for (const chunk of chunks)
        chunk.code = chunk.code.replaceAll(`import(\`./${fileName.replace('assets/', '')}\`)`, () => direct);
    }
  },
};

/** The folders whose modules all pages need, except those that only a sale needs, and those that load `later`. */
const common =
  /preact|libs.client.src|libs.pages.src|storefront.src.(texts|login|look|shipping|sale.outdated|terms.terms-note|pages.(route|storefront|shop-frame))/;
const ofSale =
  /libs.client.src.(session.(?!sale-view)|reserve|line.(?!place)|entry|follow|reminders)|storefront.src.(sale.(?!outdated)|remind|look.linked)/;
const later = [
  /libs.client.src.(entry.puzzle|session.blocked|order[/\\]|languages.(?!list))/,
  /libs.client.src.(texts.(state-texts|english|chinese|built-in)|recipient|receipt|logout|mail-login|raffle|wishes|buyer-withdrawal)/,
  /libs.pages.src.(login.(openid|mail-login|use-mail-login|login-(form|sheet|texts))|look.login-sheet)/,
  /storefront.src.sale.(choice-bar|line-card|chime|call-buyer|codes|code-form|wish-card|waitlist|raffle|product.zoom)/,
  /storefront.src.sale.(reservation-|pay-bar|order-|use-order-facts|incl-tax)/,
  /storefront.src.(texts.(english|chinese)|login.shop-login|look.(calendar|login-dialog|sessions|sale.(waiting-line|choice|reservation|dock)))/,
];
const isLater = (id) => later.some((pattern) => pattern.test(id));

export default defineConfig(({ mode }) =>
  mergeConfig(pagesConfig('storefront', mode), {
    plugins: [languages, regions, plainImports, noFacades, preview],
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
          codeSplitting: {
            groups: [
              { name: 'common', test: (id) => common.test(id) && !ofSale.test(id) && !isLater(id) },
              { name: 'sale-element', test: (id) => ofSale.test(id) && !isLater(id) },
            ],
          },
        },
      },
    },
  }),
);
