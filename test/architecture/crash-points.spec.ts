import { describe, expect, it } from '@jest/globals';
import { crashPoints, type CrashPointRow } from '@floodgate/platform';
import { exists, files, findAll, isTest, type SourceFile } from './source.js';

const production = files('{apps,libs}/*/src/**/*.ts').filter((file) => !isTest(file));
const folders = { any: 'libs/platform/', order: 'apps/order/', seckill: 'apps/seckill/' };

describe.each(Object.entries<CrashPointRow>(crashPoints))('crash point %s', (point, { service, hitBy }) => {
  it('is called only in its own service', () => {
    expect(errors(production, point, folders[service])).toEqual([]);
  });

  it('names a test that exists', () => {
    expect(hitBy === undefined || exists(hitBy)).toBe(true);
  });
});

it('every crash point in the code is in the table', () => {
  expect(crashPointCalls(production).filter(({ found }) => !Object.hasOwn(crashPoints, found))).toEqual([]);
});

function crashPointCalls(sources: readonly SourceFile[]): { path: string; found: string }[] {
  return findAll(sources, /\bcrashPoint\('([^']+)'\)/g);
}

function errors(sources: readonly SourceFile[], point: string, home: string): string[] {
  const places = crashPointCalls(sources)
    .filter(({ found }) => found === point)
    .map(({ path }) => path);
  return places.length === 0
    ? ['not in the code']
    : places.filter((place) => !place.startsWith(home)).map((place) => `${place} is in the wrong service`);
}
