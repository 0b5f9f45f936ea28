import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { nodeFlags } from '../../tools/local-platform/src/supervisor/services.js';
import { root } from './manifests.js';

const load = (name: string): Promise<any> => import(name);
const { parseDockerfile } = await load(path.join(root, 'deploy/dockerfile.mjs'));
const { isIgnored } = await load(path.join(root, 'deploy/follow.mjs'));

const text = readFileSync(path.join(root, 'deploy/Dockerfile'), 'utf8');
const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const sharp = JSON.parse(readFileSync(path.join(root, 'node_modules/sharp/package.json'), 'utf8'));
/** The first folder of each workspace. */
const workspaces = [...new Set((manifest.workspaces as string[]).map((pattern) => pattern.split('/')[0]!))];

interface Step {
  word: string;
  flags: Record<string, string>;
  text: string;
  args: string[];
}
interface Stage {
  name: string;
  from: string;
  steps: Step[];
}

/** Rules that deploy/Dockerfile must follow. `node deploy/follow.mjs APP` executes its steps without a container engine. */
const rules: Record<string, (globals: Record<string, string>, stages: Stage[]) => string[]> = {
  'runs on a pinned release of the required Node': (globals) =>
    /^node:(\d+)\.\d+\.\d+-bookworm-slim$/.exec(globals['NODE'] ?? '')?.[1] === manifest.engines.node.replace('>=', '')
      ? []
      : [globals['NODE'] ?? 'no Node'],
  'runs as a numeric user without privileges': (_globals, stages) =>
    lastOf(stages, 'USER')?.text === '1000:1000' ? [] : ['the user is root or a name'],
  'has a health check': (_globals, stages) => {
    const command = lastOf(stages, 'HEALTHCHECK')?.args ?? [];
    return command.join(' ') === 'node health.mjs livez' && copied(stages).includes('deploy/health.mjs')
      ? []
      : ['no health check, or none that is there'];
  },
  'starts Node directly, so that it gets arguments and signals': (_globals, stages) =>
    JSON.stringify(lastOf(stages, 'ENTRYPOINT')?.args) === JSON.stringify(['node', ...nodeFlags, 'main.js'])
      ? []
      : ['the entrance is no program'],
  'downloads packages only with one npm ci': (_globals, stages) => {
    const commands = stages.flatMap(({ steps }) => steps.filter(({ word }) => word === 'RUN').map((step) => step.text));
    const known = [
      /^find \. -type f ! -name package\.json -delete$/,
      /^if \[ -f (\/run\/secrets\/ca\.pem) \]; then export NODE_EXTRA_CA_CERTS=\1; fi; npm ci --omit=dev --ignore-scripts [-\w ]+ --cache \/tmp\/npm && rm -rf \/tmp\/npm$/,
      /^node_modules\/\.bin\/rolldown -c rolldown\.packages\.config\.mjs$/,
      /^APP=\$\{APP\} node_modules\/\.bin\/rolldown -c rolldown\.config\.mjs && mkdir -p data native dist\/storefront dist\/console$/,
      /^if \[ \$\{APP\} = promotion \]; then cd node_modules && cp -R [-@\w ]+ \.\.\/native\/; fi$/,
      /^if \[ \$\{APP\} = gateway \]; then node_modules\/\.bin\/vite build apps\/storefront && node_modules\/\.bin\/vite build apps\/console; fi$/,
    ];
    return commands
      .filter((command) => !known.some((one) => one.test(command)) || /:\/\/|curl|wget|registry/.test(command))
      .concat(commands.filter((command) => command.includes('npm ci ')).length === 1 ? [] : ['not once']);
  },
  'contains only the packages that programs use, which the build bundles': (_globals, stages) =>
    stages
      .at(-1)!
      .steps.filter(
        ({ word, args }) => word === 'COPY' && args.slice(0, -1).some((arg) => arg.includes('node_modules')),
      )
      .map((step) => step.text),
  'gives promotion sharp, and each package that sharp needs': (_globals, stages) => {
    const commands = stages.flatMap(({ steps }) => steps.map((step) => step.text)).join('\n');
    const folders = /cp -R (.+) \.\.\/native/.exec(commands)?.[1]!.split(' ') ?? [];
    return ['sharp', ...Object.keys(sharp.dependencies)].filter((name) => !folders.includes(name.split('/')[0]!));
  },
  'copies every workspace before it installs packages': (_globals, stages) =>
    workspaces.filter(
      (name) => !stages[0]!.steps.some(({ word, args }) => word === 'COPY' && args[0] === name && args[1] === name),
    ),
  'copies only files that exist in the build context': (_globals, stages) =>
    copied(stages).filter((name) => !existsSync(path.join(root, name)) || isIgnored(name)),
};

const lastOf = (stages: Stage[], word: string): Step | undefined =>
  stages.at(-1)!.steps.findLast((step) => step.word === word);
const copied = (stages: Stage[]): string[] =>
  stages.flatMap(({ steps }) =>
    steps.filter(({ word, flags }) => word === 'COPY' && !flags['from']).flatMap(({ args }) => args.slice(0, -1)),
  );

const read = (source: string): [Record<string, string>, Stage[]] => {
  const { globals, stages } = parseDockerfile(source);
  return [globals, stages];
};

describe('the image', () => {
  it.each(Object.entries(rules))('%s', (_name, rule) => expect(rule(...read(text))).toEqual([]));
});

it('the build context contains no packages, builds, secrets or tests', () => {
  for (const name of [
    'node_modules',
    'apps/order/node_modules/x',
    '.git/config',
    'libs/platform/dist/index.js',
    'apps/order/.env',
    '.env.local',
    'libs/platform/src/x.spec.ts',
    '.floodgate/run.json',
  ])
    expect([name, isIgnored(name)]).toEqual([name, true]);
  for (const name of ['apps/order/src/main.ts', 'apps/seckill/src/stock/reserve.lua', 'package-lock.json'])
    expect([name, isIgnored(name)]).toEqual([name, false]);
});

it('refuses an unknown instruction', () => {
  expect(() => parseDockerfile('FROM x\nADD https://example.com/x /x')).toThrow('not understood');
});
