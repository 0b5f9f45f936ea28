import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { loadEnv } from 'vite';

/** What the builds of storefront and console have in common. @param name the folder in `apps` and in `dist` */
export const pagesConfig = (name, mode) => {
  const folder = loadEnv(mode, '.', 'BUILD_DIR').BUILD_DIR ?? `dist/${name}`;
  const outDir = path.resolve(import.meta.dirname, '../..', folder);
  return {
    root: path.resolve(import.meta.dirname, '../../apps', name),
    // Relative, so that the files work in any folder of any host.
    base: './',
    resolve: { conditions: ['@floodgate/source', 'module', 'browser', 'import', 'default'] },
    // By default, `NODE_ENV` decides. A build that Jest starts would name the source file in every element, and Nx would cache it.
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact', development: false } },
    build: {
      outDir,
      emptyOutDir: true,
      target: 'es2022',
      // These browsers know `light-dark()`. For older ones, Vite would replace it with variables that a shop's page does not define.
      cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
      assetsInlineLimit: 0,
      reportCompressedSize: false,
      modulePreload: { polyfill: false },
    },
    plugins: [leanHtml, compressed(outDir)],
    // The API of a platform that `npm run up` started, for `npx vite apps/NAME`.
    server: {
      proxy: {
        '^/(?:v1|pictures/[0-9a-f]{64})': loadEnv(mode, '.', 'GATEWAY_URL').GATEWAY_URL ?? 'http://127.0.0.1:8080',
      },
    },
  };
};

/** Writes each text file also as .br and .gz, so that no server has to compress it again for each visitor. */
const compressed = (outDir) => ({
  name: 'compressed',
  apply: 'build',
  closeBundle() {
    for (const name of readdirSync(outDir, { recursive: true }))
      if (/\.(html|js|css|svg)$/.test(name)) {
        const file = path.join(outDir, name);
        const text = readFileSync(file);
        writeFileSync(`${file}.gz`, gzipSync(text, { level: 9 }));
        writeFileSync(
          `${file}.br`,
          brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY } }),
        );
      }
  },
});

/** Comments and indentation are for us, and each visitor would load them. */
const leanHtml = {
  name: 'lean-html',
  apply: 'build',
  transformIndexHtml: (html) => html.replaceAll(/^ *(?:\/\/.*|<!--.*-->)\n|^ +/gm, ''),
};
