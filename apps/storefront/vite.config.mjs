import path from 'node:path';
import { defineConfig, mergeConfig, minifySync } from 'vite';
import { pagesConfig } from '../../libs/pages/vite-pages.mjs';
import { regions } from '../../libs/pages/vite-regions.mjs';
import { languages } from './vite-languages.mjs';
import { preview } from './vite-preview.mjs';

/** Vite wraps each `import()` in a helper that loads styles too. Our scripts have none, so the helper hands over our loader instead. */
const repeatableImports = {
  name: 'repeatable-imports',
  enforce: 'pre',
  load: (id) =>
    id.includes('vite/preload-helper')
      ? `import { importScript } from ${JSON.stringify(`${import.meta.dirname}/src/scripts/import-script.ts`)};
         export const __vitePreload = (load) => load(importScript);`
      : null,
  renderChunk: (code) => ({
    code: code
      .replaceAll(/(__vitePreload\((?:async )?)\(\)([^(]*)\bimport\("/g, '$1(importScript)$2importScript("')
      .replaceAll(/,\s*__VITE_PRELOAD__\w*,\s*import\.meta\.url\)/g, ')'),
    map: null,
  }),
  // A failed script is asked for again under another address, but not the scripts that it imports.
  generateBundle(_options, bundle) {
    for (const { name, imports } of Object.values(bundle))
      if (name?.endsWith('-script') && imports.some((file) => !file.includes('/first-script-')))
        this.error(`${name} must import only the first script, and imports ${imports.join(', ')}`);
  },
};

/** Modules that two later scripts share: a raffle's page and the check of its draw, and the lists of sales and of orders. */
const shared = ['../../libs/client/src/raffle/raffle.ts', 'src/pages/poll-list.ts'].map((file) =>
  path.resolve(import.meta.dirname, file),
);
const puzzle = path.resolve(import.meta.dirname, '../../libs/client/src/entry/puzzle.ts');
const estimate = path.resolve(import.meta.dirname, '../../libs/client/src/queue/estimate.ts');
const stream = path.resolve(import.meta.dirname, '../../libs/client/src/follow/reservation-stream.ts');
const scripts = path.resolve(import.meta.dirname, 'src/scripts/scripts.ts');

/** Puts small parts of the client into the first and second script. They would otherwise be scripts of their own. */
const smallParts = {
  name: 'small-parts',
  transform(code, id) {
    if (shared.includes(id)) return { code, map: null, moduleSideEffects: 'no-treeshake' };
    if (id.endsWith('/scripts/scripts.ts'))
      return { code: [code, ...shared.map((file) => `import ${JSON.stringify(file)};`)].join('\n'), map: null };
    // The client loads the puzzle solver, the estimate of a position and the event stream on demand, which would be at the busiest moment.
    if (id.endsWith('/pages/second-script.ts'))
      return {
        code: `${code}\nexport { solvePuzzle } from ${JSON.stringify(puzzle)};\nexport * from ${JSON.stringify(estimate)};\nexport * from ${JSON.stringify(stream)};`,
        map: null,
      };
    const [call] = /\bimport\(["'][\w./]+\/(?:puzzle|estimate|reservation-stream)\.js["']\)/.exec(code) ?? [];
    const loader = `import { loadSecondScript } from ${JSON.stringify(scripts)};`;
    return call ? { code: `${code.replace(call, 'loadSecondScript()')}\n${loader}`, map: null } : null;
  },
};

/** The page's entry only calls a function of the first script, so index.html does that itself. The preview allows no inline script. */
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
      const start = `const file="./assets/${file}";import(file).then(module=>module.${name}(),failed)`;
      // Loading again cannot help a browser that is unable to run the script.
      const script = [
        '<script>{const tooOld=()=>{const note=document.getElementById("too-old");note.hidden=false;',
        'note.style.cssText="max-width:26em;margin:20vh auto;padding:1em;font:18px/1.5 sans-serif"},',
        'failed=error=>error instanceof SyntaxError||error instanceof ReferenceError?tooOld():loadAgain();',
        `if("adoptedStyleSheets" in document){${start}}else tooOld()}</script>`,
      ].join('');
      const page = bundle['index.html'];
      // Vite leaves classic inline scripts as they are.
      page.source = page.source.replace(
        /(?<=<script>).*?(?=<\/script>)/s,
        (inline) => minifySync('inline.js', inline).code,
      );
      page.source = page.source.replace(/<script type="module".*\n/, '').replace('</body>', () => `${script}</body>`);
    },
  },
};

/** Only a shop's own page runs these, so they stay in `floodgate-sale.js`. */
const elementOnly = /(shop-login\.ts|shop-tokens\.ts|embedded-login\.ts|embedded-(account|activity)\.tsx)$/;

export default defineConfig(({ mode }) =>
  mergeConfig(pagesConfig('storefront', mode), {
    plugins: [languages, regions, smallParts, repeatableImports, preview, inlineEntry],
    build: {
      rolldownOptions: {
        input: { index: 'index.html', 'floodgate-sale': 'src/floodgate-sale.ts', preview: 'src/preview/preview.ts' },
        preserveEntrySignatures: 'allow-extension',
        output: {
          // Shops write the element's name into their pages, so it has no hash. The file is small, and imports the rest from one whose
          // name has a hash.
          entryFileNames: ({ name }) => (name === 'floodgate-sale' ? '[name].js' : 'assets/[name]-[hash].js'),
          chunkFileNames: 'assets/[name]-[hash].js',
          assetFileNames: 'assets/[name]-[hash][extname]',
          codeSplitting: {
            groups: [
              {
                name: 'first-script',
                tags: ['$initial'],
                test: (id) =>
                  !/(index\.html|start-page\.ts|floodgate-sale\.ts|preview\.ts)$/.test(id) && !elementOnly.test(id),
              },
            ],
          },
        },
      },
    },
  }),
);
