import { defineConfig, mergeConfig } from 'vite';
import { pagesConfig } from '../../libs/pages/vite-pages.mjs';
import { regions } from '../../libs/pages/vite-regions.mjs';
import { languages } from './vite-languages.mjs';
import { preview } from './vite-preview.mjs';

/** Vite's code for loading a script later also loads its styles. Ours have none, and each page would load this code first. */
const plainImports = {
  name: 'plain-imports',
  enforce: 'pre',
  load: (id) => (id.includes('vite/preload-helper') ? 'export const __vitePreload = (load) => load();' : null),
  renderChunk: (code) => ({ code: code.replaceAll(/,\s*__VITE_PRELOAD__\w*,\s*import\.meta\.url\)/g, ')'), map: null }),
};

/** For a module that is loaded later and is part of a group, the bundler writes a file that only renames exports. Its request is saved. */
const noFacades = {
  name: 'no-facades',
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter(({ type }) => type === 'chunk');
    for (const { code, fileName } of chunks) {
      const [, names, file] = /^export\{([^}]+)\}from("[^"]+");\s*$/.exec(code) ?? [];
      if (!file) continue;
      const members = names.replaceAll(/([\w$]+) as (\w+)/g, '$2:module.$1');
      const direct = `import(${file}).then(module=>({${members}}))`;
      for (const chunk of chunks)
        chunk.code = chunk.code.replaceAll(`import(\`./${fileName.replace('assets/', '')}\`)`, () => direct);
    }
  },
};

/** The page's entry only calls a function of the common script, so index.html does that itself. The preview allows no inline script. */
const inlineEntry = {
  name: 'inline-entry',
  enforce: 'post',
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const { code } = Object.values(bundle).find(({ isEntry, name }) => isEntry && name === 'index');
      const [, name, file] = /^import\{([\w$]+)(?: as [\w$]+)?\}from"\.\/([^"]+)";[\w$]+\(\);\s*$/.exec(code) ?? [];
      if (!file) this.error(`src/start-page.ts must only call one function, and is built as: ${code}`);
      // The gateway makes a path absolute if it follows `="`.
      const script = `<script>{const file="./assets/${file}";import(file).then(module=>module.${name}())}</script>`;
      const page = bundle['index.html'];
      page.source = page.source.replace(/<script type="module".*\n/, '').replace('</body>', () => `${script}</body>`);
    },
  },
};

/** The folders whose modules all pages need, except those that only a sale needs, and those that load `later`. */
const common =
  /preact|libs.client.src|libs.pages.src|storefront.src.(texts|login|look|shipping|sale.outdated|terms.terms-note|pages.(start|route|storefront|shop-frame))/;
const ofSale =
  /libs.client.src.(session.(?!sale-view)|reserve|waiting-line.(?!place)|entry|follow|reminders)|storefront.src.(sale.(?!outdated)|remind|look.linked)/;
const later = [
  /libs.client.src.(entry.puzzle|session.blocked|order[/\\]|languages.(?!list))/,
  /libs.client.src.(texts.(state-texts|english|chinese|built-in)|recipient|receipt|logout|mail-login|raffle|waitlist|buyer-withdrawal)/,
  /libs.pages.src.(login.(openid|mail-login|use-mail-login|login-(form|sheet|texts))|look.login-sheet)/,
  /storefront.src.sale.(choice-bar|waiting-line-card|chime|call-buyer|codes|code-form|waitlist-card|waitlist|raffle|product.zoom)/,
  /storefront.src.sale.(reservation-|price-change|pay-bar|order-|use-order-facts|incl-tax)/,
  /storefront.src.(texts.(english|chinese)|login.shop-login|look.(while-visible|calendar|login-dialog|sessions|sale.(waiting-line|choice|reservation|dock)))/,
];
const isLater = (id) => later.some((pattern) => pattern.test(id));

/**
 * What a buyer loads between the first view and the paid order, as a few files. Without a cache, each file is a request of each waiting
 * buyer. The page of the orders shares the first two groups, and the payment page the last.
 */
const laterGroups = {
  order: [
    /libs.client.src.order[/\\]/,
    /storefront.src.(money|sale.(order-|use-order-facts|incl-tax)|checkout.(open-provider|pay-button|total-texts)|look.while-visible)/,
    /storefront.src.(terms.terms-links|recipient.before-paying|receipt.receipt-(button|texts))|libs.contracts.*shipping/,
  ],
  recipient: [/storefront.src.recipient.(?!get-ready)/],
  purchase: [/storefront.src.sale.(choice-bar|waiting-line-card|reservation-|price-change|pay-bar)/],
  providers: [/storefront.src.checkout.provider-/],
};

export default defineConfig(({ mode }) =>
  mergeConfig(pagesConfig('storefront', mode), {
    plugins: [languages, regions, plainImports, noFacades, preview, inlineEntry],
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
              ...Object.entries(laterGroups).map(([name, patterns]) => ({
                name,
                test: (id) => patterns.some((pattern) => pattern.test(id)),
              })),
            ],
          },
        },
      },
    },
  }),
);
