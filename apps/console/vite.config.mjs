import { readFileSync } from 'node:fs';
import { defineConfig, mergeConfig } from 'vite';
import { pagesConfig } from '../../libs/pages/vite-pages.mjs';
import { regions } from '../../libs/pages/vite-regions.mjs';
import { unusedCharsets } from '../../rolldown.packages.config.mjs';

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

export default defineConfig(({ mode }) =>
  mergeConfig(pagesConfig('console', mode), {
    define: { FLOODGATE_VERSION: JSON.stringify(version) },
    plugins: [regions],
    worker: { plugins: () => [unusedCharsets] },
    build: {
      rolldownOptions: {
        output: {
          // One script has the first page and what every page uses. Each other area loads when somebody opens it.
          advancedChunks: {
            groups: [
              {
                name: 'frame',
                test: /preact|libs.client.src(?!.raffle)|libs.pages.src(?!.login.openid)|console.src.(frame|parts|start.start-page)/,
              },
            ],
          },
        },
      },
    },
  }),
);
