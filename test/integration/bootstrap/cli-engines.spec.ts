import { expect, it } from '@jest/globals';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { supportsTools } from '../../../tools/bootstrap-rules.mjs';

const root = path.resolve(import.meta.dirname, '../../..');
const sources = globSync(['apps/cli/src/**/*.ts', 'libs/contracts/src/**/*.ts', 'libs/platform/src/load/*.ts'], {
  cwd: root,
}).filter((file) => !file.endsWith('spec.ts'));
const packages = new Set(
  sources.flatMap((file) =>
    [
      ...readFileSync(path.join(root, file), 'utf8').matchAll(/ from '(?!node:|\.|@floodgate)((?:@[^/]+\/)?[^'/]+)/g),
    ].map(([, name]) => name!),
  ),
);

it.each([...packages])('the package %s supports Node 20.19, because the command `floodgate` needs it', (name) => {
  const { engines } = JSON.parse(readFileSync(path.join(root, 'node_modules', name, 'package.json'), 'utf8')) as {
    engines?: { node?: string };
  };
  const least = /^(?:>= ?|\^(?=20\.))([\d.]+)(?: \|\||$)/.exec(engines?.node ?? '>=0')?.[1] ?? engines!.node!;
  expect([least, supportsTools('20.19.0', least)]).toEqual([least, true]);
});
