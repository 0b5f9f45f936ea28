// Jest loads and links every module anew for every test file, which costs more CPU than most tests. Here a worker loads
// the bundled packages once. All its test files run in one vm context (shared-environment.mjs), so that the packages
// and the tests have the same `Error`.
import { globSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { SourceTextModule, SyntheticModule } from 'node:vm';
import JestRuntime from 'jest-runtime';
import { packagesFolder } from './bundled-packages.mjs';

const require = createRequire(import.meta.url);
const root = path.resolve(import.meta.dirname, '../../..');
// Jest knows modules by their real paths, and in the copy of `npm run mutants` this folder is a link.
const bundles = `${pathToFileURL(realpathSync(packagesFolder(root))).href}/`;
const packages = new Map();

/**
 * Source modules that a worker also loads only once. They have no state, and creating their large tables is slow, such as schemas and the
 * validators of the OpenAPI document. They may import only packages and each other; otherwise a class would exist twice.
 */
const stateless =
  /\/(?:libs\/contracts\/src\/.+|libs\/platform\/src\/messaging\/schema-check|apps\/gateway\/src\/(?:openapi\/(?:openapi-(?:document|files)|request-validator|error-messages|text-rules)|http\/(?:json-body|json-syntax|text-encoding|streamed-body)))\.ts$/;
const kept = new Map();
/** The kept modules have read the OpenAPI files in this version. */
let keptOpenApi = openApiVersion();

/**
 * The test files of one service share its modules and those of its libraries. Loading them takes longer than most tests, and code that has
 * run before is faster. Each service has its own set, because their metrics may have the same names. Test helpers are loaded for each file.
 *
 * Not the notification service: it imports languages on demand, so its mails would have only those that the first test file has loaded.
 */
const sharingProjects = /^(?:apps\/(?:fulfilment|gateway|order|promotion|seckill)|libs\/platform)(?=\/)/;
// Not the sandbox provider: it imports packages on demand, and such an import belongs to the test file that loaded the module first.
const sharedSource =
  /\/(?:apps\/(?!sandbox-payment)[^/]+|libs\/(?:platform|payment-providers))\/src\/(?!support\/|testing\/).+(?<!spec)\.ts$/;
/** Modules keep this state for the whole process. A test file that mentions it gets new modules, so it sees nothing of earlier files. */
const processState = /metric|gauge|\.get\(\)\)\.values|logger|logLevel|tracer|tracing|crash-?point/i;
const keptByProject = new Map();
/** Compiled CommonJS modules, mostly Jest's own. Each test file still runs them anew. */
const compiled = new Map();
/** The JavaScript of each source file with the time of its last change, and the files with their source maps. */
const transformed = new Map();
const sourceMaps = new Map();
let runStartedAtMs = Date.now();

export default class extends JestRuntime {
  constructor(config, environment, ...others) {
    super(config, environment, ...others);
    this.registries.esModuleRegistry = new Registry(environment, modulesSharedWith(environment.testPath));
    const compile = this.executor.compile.bind(this.executor);
    this.executor.compile = (source, file) => {
      if (compiled.has(file)) return compiled.get(file);
      const run = compile(source, file);
      // A dynamic import belongs to the test file for which it was compiled.
      if (run && file.includes('/node_modules/') && !/\bimport\(/.test(source)) compiled.set(file, run);
      return run;
    };
    const cache = this.transformCache;
    const transform = cache.transform.bind(cache);
    cache.sourceMaps = sourceMaps;
    cache.transform = (file, options) => {
      if (!file.endsWith('.ts')) return transform(file, options);
      if (!transformed.has(file)) {
        // If the file was saved during this run, Jest may have read its earlier text.
        const changedAtMs = changedAt(file) < runStartedAtMs ? changedAt(file) : null;
        transformed.set(file, { changedAtMs, code: transform(file, options) });
      }
      return transformed.get(file).code;
    };
  }
}

/** Lets the next test file see the changes of the sources. Modules read Lua files while they load, so all are loaded anew. */
export function forgetSources() {
  runStartedAtMs = Date.now();
  keptByProject.clear();
  for (const [file, { changedAtMs }] of transformed) {
    if (changedAt(file) === changedAtMs) continue;
    transformed.delete(file);
    if (stateless.test(file)) kept.clear();
  }
  const openApi = openApiVersion();
  if (openApi !== keptOpenApi) kept.clear();
  keptOpenApi = openApi;
}

function openApiVersion() {
  const files = globSync('apps/gateway/src/openapi/**/*.yaml', { cwd: root });
  return files.map((file) => `${file} ${changedAt(path.join(root, file))}`).join();
}

function changedAt(file) {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs;
}

/** The modules that this test file shares with others, or null if it shares none. */
function modulesSharedWith(testPath) {
  const [project] = sharingProjects.exec(path.relative(root, testPath)) ?? [];
  if (!project || processState.test(readFileSync(testPath, 'utf8'))) return null;
  if (!keptByProject.has(project)) keptByProject.set(project, new Map());
  return keptByProject.get(project);
}

/** Modules by URL: those of the current test file, and those that the worker keeps for all files. */
class Registry extends Map {
  constructor(environment, shared) {
    super();
    this.shared = shared;
    this.environment = environment;
  }

  get(url) {
    if (url.startsWith(bundles))
      return this.environment.keepGlobals(() => evaluatedPackage(url, this.environment.getVmContext()));
    const module = kept.get(url) ?? this.shared?.get(url);
    return module?.status === 'evaluated' ? module : super.get(url);
  }

  set(url, module) {
    if (stateless.test(url)) {
      checkImports(url, module);
      kept.set(url, module);
    } else if (sharedSource.test(url)) this.shared?.set(url, module);
    return super.set(url, module);
  }
}

function checkImports(url, { moduleRequests = [] }) {
  for (const { specifier } of moduleRequests) {
    const imported = new URL(specifier, url).href.replace(/\.js$/, '.ts');
    if (specifier.startsWith('.') && !stateless.test(imported))
      throw new Error(`${url} is kept for all tests, but imports ${specifier}, which is not (runtime.mjs)`);
  }
}

function evaluatedPackage(url, context) {
  // Nest's decorators need reflect-metadata, but Nest's bundles do not import it.
  if (packages.size === 0) evaluate(load(`${bundles}reflect-metadata.mjs`, context));
  const module = evaluate(load(url, context));
  // TypeORM creates its global list of entities on first use. The list must be kept as long as the shared modules that declare them.
  module.namespace.getMetadataArgsStorage?.();
  return module;
}

function evaluate(module) {
  if (module.status === 'unlinked') module.instantiate();
  if (module.status === 'linked') void module.evaluate();
  if (module.status === 'errored') throw module.error;
  return module;
}

function load(url, context) {
  const known = packages.get(url);
  if (known) return known;
  const module = isBuiltin(url) ? builtin(url, context) : bundle(url, context);
  packages.set(url, module);
  if (module instanceof SourceTextModule)
    module.linkRequests(module.moduleRequests.map(({ specifier }) => load(resolve(specifier, url), context)));
  return module;
}

const resolve = (specifier, from) => (specifier.startsWith('.') ? new URL(specifier, from).href : specifier);

function bundle(url, context) {
  const filename = fileURLToPath(url);
  return new SourceTextModule(readFileSync(filename, 'utf8'), {
    context,
    identifier: url,
    initializeImportMeta: (meta) => Object.assign(meta, { url, filename, dirname: path.dirname(filename) }),
    importModuleDynamically: (specifier) =>
      specifier.startsWith('.') ? evaluatedPackage(resolve(specifier, url), context) : import(specifier),
  });
}

function builtin(name, context) {
  const exported = require(name);
  const names = new Set([...Object.keys(exported), 'default']);
  return new SyntheticModule(
    [...names],
    function () {
      for (const one of names) this.setExport(one, one === 'default' ? exported : exported[one]);
    },
    { context, identifier: name },
  );
}
