import { expect, it } from '@jest/globals';
import path from 'node:path';
import { functions } from './functions.js';
import { files, findAll, isTest, withoutComments, type SourceFile } from './source.js';

const code = files('{apps,libs,tools,test}/**/*.{ts,tsx,mjs}').filter(
  (file) => !/\.(d|generated)\.ts$/.test(file.path),
);
// Files that a compiler writes next to the source if it runs without the project's settings.
const strays = files('{apps,libs,tools,test}/**/*.{js,d.ts,map}');
const scripts = files('apps/*/src/**/*.{lua,sql}');
const apps = new Set(code.flatMap((file) => /^apps\/([^/]+)\//.exec(file.path)?.[1] ?? []));
const linesOf = (text: string): number => text.split('\n').length - 1;
/** A statement, or a call that runs one. */
const sql =
  /(\b(?:SELECT |INSERT INTO |UPDATE \w+ (?:\w+ )?SET |DELETE FROM |deleteRows\()|\b(?:database|tx)\.(?:query|page)\b)/g;

/** Each rule returns its violations. */
const rules: Record<string, (file: SourceFile) => string[]> = {
  // Exempt are the verifier, which auditors copy as one file, and a language, which a translator gets as one file.
  'no file is longer than 400 lines': (file) =>
    linesOf(file.text) > 400 && !/^(?:tools\/verify\.mjs$|libs\/client\/src\/languages\/)/.test(file.path)
      ? [`${file.path}: ${linesOf(file.text)} lines`]
      : [],
  // RDS Proxy ties a connection to one session for good when it sees this function.
  'SQL changes settings with SET LOCAL, not with set_config': (file) =>
    !isTest(file) && file.text.includes('set_config(') ? [file.path] : [],
  // Only the installation knows how much memory Postgres has, and each sort in a statement may use all of work_mem.
  "SQL leaves Postgres's memory settings alone": (file) =>
    isTest(file) ? [] : found(file, /(work_mem|temp_buffers|hash_mem_multiplier)/g),
  // Consumers are controllers too. Both may open a transaction, and pass it to stores.
  'SQL is in stores, not in controllers': (file) =>
    file.path.startsWith('apps/') && !isTest(file) && file.text.includes('@Controller(')
      ? found(file, sql).slice(0, 1)
      : [],
  'no function is longer than 70 lines': (file) =>
    isTest(file) || linesOf(file.text) < 70
      ? []
      : functions(file)
          .filter(({ lines }) => lines > 70)
          .map(({ line, name, lines }) => `${file.path}:${line} ${name}: ${lines} lines`),
  'no barrel inside an app': (file) => (/^apps\/.*\/index\.ts$/.test(file.path) ? [file.path] : []),
  'only config.ts reads the environment': (file) =>
    isTest(file) || /^tools\/|^apps\/[^/]+\/src\/config\.ts$|^libs\/platform\/src\/config\//.test(file.path)
      ? []
      : found(file, /(process\.env)\b/g),
  'only isRaffle asks whether a sale is a raffle': (file) =>
    isTest(file) || !/^(apps|libs)\//.test(file.path) || file.text.includes('export const isRaffle')
      ? []
      : found(file, /([=!]== '(?:race|lottery)'|entriesCloseAt(?:Ms)? [=!]== (?:null|undefined))/g),
  'apps never import apps': (file) =>
    imports(file)
      .filter((target) => foreignApp(file.path, target))
      .map((target) => `${file.path}: ${target}`),
  'libs never import apps': (file) =>
    file.path.startsWith('libs/')
      ? imports(file)
          .filter((target) => foreignApp(file.path, target))
          .map((target) => `${file.path}: ${target}`)
      : [],
  // The shutdown does not wait for other timers, and would close the database while they run.
  'repeated work is declared with @Job': (file) => found(file, /(@(?:Interval|Timeout)\()/g),
  'a @Cron method has a time zone, and only wakes a job': (file) =>
    found(file, /(@Cron\((?!.*, cronOptions\(.*\n.*\n\s*this\.jobs\.wake\(.*\n\s*\}))/g),
  // Its few libraries only validate, parse and decode.
  'contracts imports no framework': (file) =>
    file.path.startsWith('libs/contracts/src/') && !isTest(file)
      ? imports(file)
          .filter((target) => !/^(\.{1,2}\/|node:|@exodus\/bytes\/|(zod|papaparse|jschardet)$)/.test(target))
          .map((target) => `${file.path}: ${target}`)
      : [],
  // Only these entries of its package import a peer, and no other file imports them.
  'the client has no dependencies': (file) => {
    const entry = /\/(?:react|cryptography|time-stamp|server)\.[jt]s$|\/server\//;
    return file.path.startsWith('libs/client/src/') && !isTest(file)
      ? imports(file)
          .filter((target) =>
            entry.test(file.path)
              ? !/^(?:\.|react$|pkijs$|jose$|standardwebhooks$|@noble\/)/.test(target)
              : !target.startsWith('.') || entry.test(target),
          )
          .map((target) => `${file.path}: ${target}`)
      : [];
  },
  'only apps/seckill/src/stock names a stock key': (file) =>
    !file.path.startsWith('apps/') || isTest(file) || file.path.startsWith('apps/seckill/src/stock/')
      ? []
      : found(file, /([}'"`]:(?:sale|stock|resv|buyer|ip|relay|admitted)\b)/g),
  // Imported codes are stored under an item's id, so it must not change when the merchant sorts the list.
  "only a sale's own file makes the ids of its items": (file) =>
    isTest(file) || file.path === 'apps/promotion/src/sale/sale.ts'
      ? []
      : found(file, /import (?:type )?\{[^}]*\b(itemId)\b[^}]*\} from '@floodgate\/contracts'/g),
  'no test is skipped or focused': (file) =>
    isTest(file)
      ? found(
          file,
          /\b((?:it|test|describe)(?:\.each)?\.(?:skip|only|todo)|xit|xtest|xdescribe|fit|fdescribe)\b\s*[(.]/g,
        )
      : [],
  // Without a seed, each run tries other cases, so the same commit can pass once and fail the next time.
  'every run of fast-check has a seed': (file) =>
    file.text.includes("'fast-check'")
      ? withoutComments(file)
          .split(/\bfc\s*\.(?:assert|check|sample)\(/)
          .slice(1)
          .filter((run) => !/\bseed\s*[:,}]/.test(run))
          .map(() => file.path)
      : [],
  // Jest would load them instead of the source.
  // The types of a package that has none are written by hand.
  'no compiled file is next to the source': (file) =>
    /\.(js|d\.ts|map)$/.test(file.path) && !/^declare module '/m.test(file.text) ? [file.path] : [],
  // 'XXX' in quotes is allowed: it is the ISO 4217 code for "no currency".
  'no comment marks unfinished work': (file) =>
    [...file.text.matchAll(/(?<!')\b(TODO|FIXME|XXX|HACK)\b/g)].map((match) => `${file.path}: ${match[1]}`),
};

// The rules and the mutants in this folder quote what is forbidden.
const checked = [...code, ...scripts, ...strays].filter((file) => !file.path.startsWith('test/architecture/'));

it.each(Object.entries(rules))('%s', (_rule, check) => {
  expect(checked.flatMap(check)).toEqual([]);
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
