import { describe, expect, it } from '@jest/globals';
import path from 'node:path';
import { functions } from './functions.js';
import { files, findAll, isTest, withoutComments, type SourceFile } from './source.js';

const code = files('{apps,libs,tools,test}/**/*.{ts,tsx,mjs}').filter(
  (file) => !/\.(d|generated)\.ts$/.test(file.path),
);
// Files that a compiler writes next to the source if it runs without the project's settings.
const strays = files('{apps,libs,tools,test}/**/*.{js,d.ts,map}');
const scripts = files('apps/**/*.{lua,sql}');
const apps = new Set(code.flatMap((file) => /^apps\/([^/]+)\//.exec(file.path)?.[1] ?? []));
const linesOf = (text: string): number => text.split('\n').length - 1;
/** A statement, or a call that runs one. */
const sql =
  /(\b(?:SELECT |INSERT INTO |UPDATE \w+ (?:\w+ )?SET |DELETE FROM |deleteRows\()|\b(?:database|tx)\.(?:query|page)\b)/g;

/** Each rule returns its violations. `broken` is an example that the rule must find, to prove that it can fail. */
const rules: Record<string, { broken: SourceFile; check: (file: SourceFile) => string[] }> = {
  // Exempt are the verifier, which auditors copy as one file, and a language, which a translator gets as one file.
  'no file is longer than 400 lines': {
    broken: { path: 'apps/a/src/long.ts', text: '\n'.repeat(401) },
    check: (file) =>
      linesOf(file.text) > 400 && !/^(?:tools\/verify\.mjs$|libs\/client\/src\/languages\/)/.test(file.path)
        ? [`${file.path}: ${linesOf(file.text)} lines`]
        : [],
  },
  // RDS Proxy ties a connection to one session for good when it sees this function.
  'SQL changes settings with SET LOCAL, not with set_config': {
    broken: { path: 'apps/a/src/a.ts', text: "query(`SELECT set_config('a', 'b', true)`);" },
    check: (file) => (!isTest(file) && file.text.includes('set_config(') ? [file.path] : []),
  },
  // Consumers are controllers too. Both may open a transaction, and pass it to stores.
  'SQL is in stores, not in controllers': {
    broken: { path: 'apps/a/src/b.ts', text: "@Controller()\nclass B { c = () => this.tx.query('SELECT 1'); }" },
    check: (file) =>
      file.path.startsWith('apps/') && !isTest(file) && file.text.includes('@Controller(')
        ? found(file, sql).slice(0, 1)
        : [],
  },
  'no function is longer than 70 lines': {
    broken: { path: 'apps/a/src/long.ts', text: `function long() {${'\n'.repeat(70)}}` },
    check: (file) =>
      isTest(file) || linesOf(file.text) < 70
        ? []
        : functions(file)
            .filter(({ lines }) => lines > 70)
            .map(({ line, name, lines }) => `${file.path}:${line} ${name}: ${lines} lines`),
  },
  'no constructor takes more than 5 parameters': {
    broken: { path: 'apps/a/src/wide.ts', text: 'class Wide { constructor(a, b, c, d, e, f) {} }' },
    check: (file) =>
      (isTest(file) || !/constructor\((?:[^)]*,){5}/.test(file.text) ? [] : functions(file))
        .filter((one) => one.constructorParams > 5)
        .map(({ line }) => `${file.path}:${line}`),
  },
  'no barrel inside an app': {
    broken: { path: 'apps/a/src/sale/index.ts', text: '' },
    check: (file) => (/^apps\/.*\/index\.ts$/.test(file.path) ? [file.path] : []),
  },
  'only config.ts reads the environment': {
    broken: { path: 'apps/a/src/sale/sale.store.ts', text: 'const url = process.env.URL;' },
    check: (file) =>
      isTest(file) || /^tools\/|^apps\/[^/]+\/src\/config\.ts$|^libs\/platform\/src\/config\//.test(file.path)
        ? []
        : found(file, /(process\.env)\b/g),
  },
  'only isRaffle asks whether a sale is a raffle': {
    broken: { path: 'apps/a/src/b.ts', text: "if (sale.mode === 'race') sell();" },
    check: (file) =>
      isTest(file) || !/^(apps|libs)\//.test(file.path) || file.text.includes('export const isRaffle')
        ? []
        : found(file, /([=!]== '(?:race|lottery)'|entriesCloseAt(?:Ms)? [=!]== (?:null|undefined))/g),
  },
  'apps never import apps': {
    broken: { path: 'apps/a/src/b.ts', text: "import { x } from '../../seckill/src/x.js';" },
    check: (file) =>
      imports(file)
        .filter((target) => foreignApp(file.path, target))
        .map((target) => `${file.path}: ${target}`),
  },
  'libs never import apps': {
    broken: { path: 'libs/platform/src/b.ts', text: "import { x } from '@floodgate/seckill';" },
    check: (file) =>
      file.path.startsWith('libs/')
        ? imports(file)
            .filter((target) => foreignApp(file.path, target))
            .map((target) => `${file.path}: ${target}`)
        : [],
  },
  // The shutdown does not wait for other timers, and would close the database while they run.
  'repeated work is declared with @Job': {
    broken: { path: 'apps/a/src/b.job.ts', text: '@Interval(1_000)' },
    check: (file) => found(file, /(@(?:Interval|Timeout)\()/g),
  },
  'a @Cron method has a time zone, and only wakes a job': {
    broken: { path: 'apps/a/src/b.job.ts', text: "@Cron('0 3 * * *', cronOptions('b'))\nrun() {\nthis.work();\n}" },
    check: (file) => found(file, /(@Cron\((?!.*, cronOptions\(.*\n.*\n\s*this\.jobs\.wake\(.*\n\s*\}))/g),
  },
  'contracts imports no framework': {
    broken: { path: 'libs/contracts/src/b.ts', text: "import { Injectable } from '@nestjs/common';" },
    check: (file) =>
      file.path.startsWith('libs/contracts/src/') && !isTest(file)
        ? imports(file)
            .filter((target) => !/^(\.{1,2}\/|node:|zod$)/.test(target))
            .map((target) => `${file.path}: ${target}`)
        : [],
  },
  'the client has no dependencies': {
    broken: { path: 'libs/client/src/b.ts', text: "import { problems } from '@floodgate/contracts';" },
    // Only these entries of its package import a peer, and no other file imports them.
    check: (file) => {
      const entry = /\/(?:react|cryptography|time-stamp)\.[jt]s$/;
      return file.path.startsWith('libs/client/src/') && !isTest(file)
        ? imports(file)
            .filter((target) =>
              entry.test(file.path)
                ? !/^(?:\.|react$|pkijs$|@noble\/)/.test(target)
                : !target.startsWith('.') || entry.test(target),
            )
            .map((target) => `${file.path}: ${target}`)
        : [];
    },
  },
  'only apps/seckill/src/stock names a stock key': {
    broken: { path: 'apps/seckill/src/board/b.ts', text: 'const key = `{${saleId}:${lane}}:stock`;' },
    check: (file) =>
      !file.path.startsWith('apps/') || isTest(file) || file.path.startsWith('apps/seckill/src/stock/')
        ? []
        : found(file, /([}'"`]:(?:sale|stock|resv|buyer|ip|relay|admitted)\b)/g),
  },
  // Imported codes are stored under an item's id, so it must not change when the merchant sorts the list.
  "only a sale's own file makes the ids of its items": {
    broken: { path: 'apps/a/src/b.ts', text: "import { itemId, refuse } from '@floodgate/contracts';" },
    check: (file) =>
      isTest(file) || file.path === 'apps/promotion/src/sale/sale.ts'
        ? []
        : found(file, /import (?:type )?\{[^}]*\b(itemId)\b[^}]*\} from '@floodgate\/contracts'/g),
  },
  'no test is skipped or focused': {
    broken: { path: 'apps/a/src/b.spec.ts', text: "it.only('works', () => {});" },
    check: (file) =>
      isTest(file)
        ? found(
            file,
            /\b((?:it|test|describe)(?:\.each)?\.(?:skip|only|todo)|xit|xtest|xdescribe|fit|fdescribe)\b\s*[(.]/g,
          )
        : [],
  },
  'no test sleeps': {
    broken: { path: 'apps/a/src/b.spec.ts', text: 'await sleep(100);' },
    check: (file) =>
      /spec\.ts$/.test(file.path)
        ? found(file, /\b(?:await|return) ((?:sleep|delay)\(|new Promise\(.{0,40}setTimeout)/g)
        : [],
  },
  // Jest would load them instead of the source.
  'no compiled file is next to the source': {
    broken: { path: 'tools/a/src/b.js', text: '' },
    // The types of a package that has none are written by hand.
    check: (file) => (/\.(js|d\.ts|map)$/.test(file.path) && !/^declare module '/m.test(file.text) ? [file.path] : []),
  },
  'no comment marks unfinished work': {
    broken: { path: 'apps/a/src/b.ts', text: '// TODO: later' },
    // 'XXX' in quotes is allowed: it is the ISO 4217 code for "no currency".
    check: (file) =>
      [...file.text.matchAll(/(?<!')\b(TODO|FIXME|XXX|HACK)\b/g)].map((match) => `${file.path}: ${match[1]}`),
  },
};

// This folder holds the fixtures, each of which breaks a rule.
const checked = [...code, ...scripts, ...strays].filter((file) => !file.path.startsWith('test/architecture/'));

describe.each(Object.entries(rules))('%s', (_rule, { broken, check }) => {
  it('has no violation', () => {
    expect(checked.flatMap(check)).toEqual([]);
  });

  it('finds its example', () => {
    expect(check(broken)).toHaveLength(1);
  });
});

it('the rules check every app and library', () => {
  expect([...apps].sort()).toEqual([
    'cli',
    'console',
    'fulfilment',
    'gateway',
    'notification',
    'order',
    'promotion',
    'sandbox-payment',
    'seckill',
    'storefront',
  ]);
  expect(checked.some((file) => file.path.startsWith('libs/platform/src/'))).toBe(true);
});

function found(file: SourceFile, pattern: RegExp): string[] {
  return findAll([file], pattern).map((one) => `${file.path}: ${one.found}`);
}

function imports(file: SourceFile): string[] {
  return [...withoutComments(file).matchAll(/(?:\bfrom|\bimport)\s*\(?\s*'([^']+)'/g)].map((match) => match[1]!);
}

function foreignApp(from: string, target: string): boolean {
  const own = /^apps\/([^/]+)\//.exec(from)?.[1];
  const named = target.startsWith('.')
    ? /^apps\/([^/]+)\//.exec(path.posix.join(path.posix.dirname(from), target))?.[1]
    : /^@floodgate\/([^/]+)/.exec(target)?.[1];
  // Tests and tools may import apps.
  return Boolean(named && apps.has(named) && named !== own && /^(apps|libs)\//.test(from));
}
