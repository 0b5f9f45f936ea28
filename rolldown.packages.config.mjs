// Bundles the packages that programs use into dist/packages, one file for each, shared by all programs. Loading them from
// node_modules means more than a thousand files, and takes longer than everything else that a service does until it is ready.
// So containers and the npm package need no node_modules.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { constants, deflateSync, inflateSync } from 'node:zlib';

/**
 * Development packages with which the fake wallets of the sandbox provider sign and verify, and the local mailbox's
 * server. The npm package has them. Container images are built without development packages, so a program may import
 * these only with `import()`.
 */
const ofFakes = ['alipay-sdk', 'alipay-sdk/dist/esm/util.js', 'smtp-server', 'wechatpay-axios-plugin'];
const isBundled = (name) => !ofFakes.includes(name) || existsSync(path.join('node_modules', name));

/**
 * The packages that programs import. A build fails if one is missing in this list, because a second copy of a package would be loaded
 * beside this one.
 */
export const packages = [
  '@exodus/bytes/encoding-lite.js',
  '@nestjs/common',
  '@nestjs/common/constants.js',
  '@nestjs/core',
  '@nestjs/microservices',
  '@nestjs/platform-fastify',
  '@nestjs/schedule',
  '@nestjs/typeorm',
  '@noble/curves/bls12-381.js',
  '@noble/hashes/sha2.js',
  '@opentelemetry/api',
  '@opentelemetry/core',
  '@opentelemetry/exporter-trace-otlp-http',
  '@opentelemetry/resources',
  '@opentelemetry/sdk-trace',
  '@prometheus-io/client',
  '@scalar/fastify-api-reference',
  '@streamparser/json',
  'ajv-formats',
  'ajv/dist/2020.js',
  'altcha-lib',
  'altcha-lib/algorithms/pbkdf2',
  'amqplib',
  'asn1js',
  'commander',
  'denque',
  'escape-html',
  'fast-string-width',
  'fastify',
  'hdr-histogram-js',
  'iconv-lite',
  'ioredis',
  'jose',
  'jschardet',
  'jsonc-parser',
  'libphonenumber-js/max',
  'nodemailer',
  'papaparse',
  'pg',
  'pino',
  'pkijs',
  'quick-lru',
  'reflect-metadata',
  'rxjs',
  'standardwebhooks',
  'stripe',
  'tldts',
  'typeorm',
  'typeorm/driver/postgres/PostgresQueryRunner.js',
  'undici',
  'uqr',
  'yaml',
  'zod',
  ...ofFakes,
];
/** @returns the package's file in dist/packages */
export const fileOf = (name) => `${name.replace(/\.js$/, '')}.mjs`;

/** Alipay's package does not export the file with its function for signatures, so that file is imported by its path. */
const sourceOf = (name) => (name.startsWith('alipay-sdk/') ? path.resolve('node_modules', name) : name);

/** Exports all names that a package has in Node. From a CommonJS package, the bundler alone would export only the default. */
export const entries = {
  name: 'entries',
  resolveId: (id) => (id.startsWith('\0entry:') ? id : null),
  async load(id) {
    if (!id.startsWith('\0entry:')) return null;
    const name = sourceOf(id.slice('\0entry:'.length));
    const names = Object.keys(await import(name)).filter((one) => /^[\w$]+$/.test(one));
    const values = names.map((one, at) => `const v${at} = all.${one}; export { v${at} as ${one} };`);
    return [`import * as all from ${JSON.stringify(name)};`, ...values].join('\n');
  },
};
export const entryOf = (name) => `\0entry:${name}`;

/** Writes the licences of all bundled packages into one file, because every copy of a package must contain its licence. */
const licences = {
  name: 'licences',
  writeBundle({ dir }, bundle) {
    const modules = Object.values(bundle).flatMap(({ moduleIds = [] }) => moduleIds);
    const folders = new Set(modules.flatMap((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id) ?? []));
    const texts = [...folders].sort().map((folder) => {
      const { name, version, license } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
      const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copying)/i.test(file));
      return [`${name} ${version}: ${license}`, ...files.map((file) => readFileSync(path.join(folder, file), 'utf8'))];
    });
    writeFileSync(
      path.join(dir, 'LICENSES.txt'),
      texts.map((text) => text.join('\n\n')).join(`\n\n${'-'.repeat(80)}\n\n`),
    );
  },
};

/** This package assigns to a property that has only a getter. CommonJS ignores that, but a bundle is in strict mode, and throws. */
const strictWechatPay = {
  name: 'strict-wechat-pay',
  transform: {
    filter: { id: /wechatpay-axios-plugin\/index\.js$/ },
    handler: (code) => code.replace('module.exports.default = module.exports;', ''),
  },
};

/** Replaces a part of a package that no program uses, but that the bundler can't tell is unused. */
const without = (name, id, handler) => ({ name: `without-${name}`, transform: { filter: { id }, handler } });

/** jschardet's names for the encodings of guess-encoding.ts that only statistics can tell apart. */
const guessedEncodings = ['cp1251', 'cp1252', 'cp932', 'gb18030'];

/**
 * jschardet has 350 statistical models, which take 0.7 MB to download and 23 MB of memory. The 25 for the encodings that
 * we guess are kept. The formats of the two tables are described in the package's `build/models/_format.js`.
 */
export const unusedCharsets = without(
  'unused-charsets',
  /jschardet\/(?:build\/models\/(?:models|langnorm)\.bin|dist\/jschardet\.esm\.min)\.js$/,
  (code) => {
    const [models, norms] = ['models', 'langnorm'].map((name) => {
      const source = readFileSync(new URL(`models/${name}.bin.js`, import.meta.resolve('jschardet')), 'utf8');
      return /const data = "(.+)"/.exec(source)[1];
    });
    const fewer = keepGuessedModels(inflateSync(Buffer.from(models, 'base64')), Buffer.from(norms, 'base64'));
    // The package's decoder for browsers knows only fixed Huffman codes.
    const deflated = deflateSync(fewer.models, { strategy: constants.Z_FIXED });
    return code.replace(models, deflated.toString('base64')).replace(norms, fewer.norms.toString('base64'));
  },
);

function keepGuessedModels(models, norms) {
  const [tableBytes, normBytes, normsHeaderBytes] = [65_536, 8, 36];
  let end = 8;
  const all = Array.from({ length: models.readUInt32BE(4) }, (_, index) => {
    const start = end;
    end += 4 + models.readUInt32BE(start) + normBytes;
    const [, encoding] = models.toString('utf8', start + 4, end - normBytes).split('/');
    return { index, encoding, entry: models.subarray(start, end) };
  });
  const kept = all.filter(({ encoding }) => guessedEncodings.includes(encoding));
  const recordsOf = (bytes, first, size) =>
    kept.map(({ index }) => bytes.subarray(first + index * size, first + (index + 1) * size));
  const header = Buffer.from(models.subarray(0, 8));
  header.writeUInt32BE(kept.length, 4);
  return {
    models: Buffer.concat([header, ...kept.map(({ entry }) => entry), ...recordsOf(models, end, tableBytes)]),
    norms: Buffer.concat([norms.subarray(0, normsHeaderBytes), ...recordsOf(norms, normsHeaderBytes, normBytes)]),
  };
}

const unusedParts = [
  unusedCharsets,
  // The fake wallets only sign and verify with their packages, so they need neither HTTP client.
  without(
    'urllib',
    /node_modules\/urllib\/dist\/esm\/index\.js$/,
    () => 'export class Agent {} export class ProxyAgent {} export default undefined;',
  ),
  without('axios', /wechatpay-axios-plugin\/lib\//, (code) => code.replace("require('axios')", '{}')),
  // Histograms are never compressed, and don't use WebAssembly.
  without('histogram-extras', /hdr-histogram-js\/dist\//, (code) =>
    code.replaceAll(/require\("(?:pako|\.\/generated-wasm)"\)/g, 'null'),
  ),
  // Programs only send plain requests, without undici's mocks, interceptors, caches or web APIs.
  without('undici-extras', /node_modules\/undici\/index\.js$/, (code) =>
    code
      .replaceAll(/require\('\.\/lib\/(?:mock|interceptor|cache|web)\/[^']+'\)/g, '{}')
      .replace('new CacheStorage(kConstruct)', 'undefined'),
  ),
  // The fake Alipay only writes GBK.
  without(
    'other-charsets',
    /iconv-lite\/dist\/encodings\/tables\/(?!cp936|gbk-added|gb18030)[^/]+\.js$/,
    () => 'export default [];',
  ),
  without('other-databases', /typeorm\/driver\/DriverFactory\.js$/, (code) =>
    code.replaceAll(/require\("\.\/(?!postgres\/)[^"]+"\)/g, '{}'),
  ),
  without('zod-translations', /zod\/v4\/locales\/index\.js$/, () => "export { default as en } from './en.js';"),
];

/** `@nestjs/typeorm` looks for two classes that TypeORM no longer has. For that it would load all of TypeORM again, from node_modules. */
export const oneTypeOrm = {
  name: 'one-typeorm',
  transform: {
    filter: { id: /@nestjs\/typeorm\/dist\/common\/typeorm-compat\.js$/ },
    handler: () => 'export const Connection = undefined, AbstractRepository = undefined;',
  },
};

export default {
  input: Object.fromEntries(packages.filter(isBundled).map((name) => [fileOf(name), entryOf(name)])),
  platform: 'node',
  // Nest loads this package only if a service has no other HTTP server. It is installed only for tests.
  external: ['@nestjs/platform-express'],
  // Bundlers cannot resolve the imports in the CommonJS build of this package.
  resolve: { alias: { 'jsonc-parser': path.resolve('node_modules/jsonc-parser/lib/esm/main.js') } },
  plugins: [entries, strictWechatPay, ...unusedParts, oneTypeOrm, licences],
  onLog: () => undefined, // Ignores warnings about optional drivers and transports that are not installed.
  output: {
    dir: process.env.BUILD_DIR ?? 'dist/packages',
    cleanDir: true,
    format: 'esm',
    strictExecutionOrder: true, // Nest's decorators need reflect-metadata before they run.
    keepNames: true,
    // Line breaks stay, because Node prints the whole line of an uncaught error.
    minify: { compress: true, mangle: true, codegen: { removeWhitespace: false } },
    comments: { legal: true, annotation: false, jsdoc: false },
    entryFileNames: '[name]',
    chunkFileNames: 'shared/[name]-[hash].mjs',
  },
};
