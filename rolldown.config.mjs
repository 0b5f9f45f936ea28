import { cpSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isBuiltin, stripTypeScriptTypes } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { fileOf, packages } from './rolldown.packages.config.mjs';

const app = process.env.APP;
if (!app) throw new Error('set APP to the name of an app, or use: npm run build');
const root = app === 'tools' ? 'tools/commands' : `apps/${app}`;
const dir = process.env.BUILD_DIR ?? `dist/${app}`;
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const bundled = /^(@floodgate\/|@oxc-project\/runtime|\0)/;

/**
 * Lua, SQL, workers and other assets are found through import.meta.url, so they are copied next to main.js. Node runs no TypeScript
 * inside node_modules, where the package is installed, so workers become JavaScript.
 */
const copyAssets = {
  name: 'copy-assets',
  async writeBundle() {
    mkdirSync(dir, { recursive: true });
    for (const file of globSync(`${root}/src/**/*.{lua,sql,html}`)) {
      const folder = path.basename(path.dirname(file)) === 'includes' ? 'includes' : '';
      cpSync(file, path.join(dir, folder, path.basename(file)));
    }
    if (app === 'gateway') {
      const { joinDocument } = await import(pathToFileURL(`${root}/src/openapi/openapi-files.ts`).href);
      writeFileSync(path.join(dir, 'openapi.json'), JSON.stringify(joinDocument()));
    }
    for (const file of globSync(`${root}/src/**/*-worker.ts`)) {
      const source = readFileSync(file, 'utf8');
      if (/ from '(?:node:worker_threads|sharp)'/.test(source))
        writeFileSync(
          path.join(dir, `${path.basename(file, '.ts')}.js`),
          stripTypeScriptTypes(source).replaceAll(/(?<= from ')[^'.][^']*/g, placeOfWorkersImport),
        );
    }
  },
};

/** Where a program finds a package: in dist/packages, which all programs share. */
function placeOf(id) {
  if (isBuiltin(id)) return id;
  if (!packages.includes(id)) throw new Error(`${app} imports ${id}: add it to rolldown.packages.config.mjs`);
  return `../packages/${fileOf(id)}`;
}

/** sharp is native, and cannot be bundled. Only the process that decodes pictures may import it, from node_modules. */
const placeOfWorkersImport = (id) => (id === 'sharp' && app === 'promotion' ? id : placeOf(id));

export default {
  input: existsSync(`${root}/src/main.ts`) ? `${root}/src/main.ts` : undefined,
  platform: 'node',
  tsconfig: 'tsconfig.base.json',
  resolve: { conditionNames: ['@floodgate/source', 'node', 'import', 'default'] },
  external: (id) => !id.startsWith('.') && !path.isAbsolute(id) && !bundled.test(id),
  // Removes the import of a package that the app does not use, although a shared library imports it.
  treeshake: { moduleSideEffects: (id, isExternal) => !isExternal || id === 'reflect-metadata' },
  transform: { define: { FLOODGATE_VERSION: JSON.stringify(version) } },
  plugins: [copyAssets],
  output: {
    dir,
    paths: placeOf,
    format: 'esm',
    sourcemap: true,
    // They would be 0.5 MB of the npm package.
    comments: { legal: true, annotation: false, jsdoc: false },
    keepNames: true,
    entryFileNames: 'main.js',
  },
};
