import { expect, it } from '@jest/globals';
import { files, findAll, type SourceFile } from './source.js';

/** Programs that call the operations of the API by name. */
const callers = ['apps/console', 'apps/cli'];

const pathsIn = (sources: readonly SourceFile[]): object[] => findAll(sources, /(\/v1\/[\w/-]*)/g);

it.each(callers)('%s writes no path of the API', (folder) => {
  const sources = files(`${folder}/src/**/*.{ts,tsx}`).filter(({ path }) => !/spec\.ts$|\/testing\//.test(path));
  expect(sources.length).toBeGreaterThan(10);
  expect(pathsIn(sources)).toEqual([]);
});
