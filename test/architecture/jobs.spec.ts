import { expect, it } from '@jest/globals';
import { files, isTest } from './source.js';

// A misspelled table would never change, so its job would always be five seconds late.
it('jobs watch only tables that their service creates', () => {
  const watched = files('apps/*/src/**/*.ts')
    .filter((file) => !isTest(file))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/watches: \[([^\]]+)\]/g)].flatMap(([, list]) =>
        list!.match(/\w+/g)!.map((table) => ({ app: path.split('/')[1]!, table })),
      ),
    );
  const isCreated = ({ app, table }: (typeof watched)[number]): boolean =>
    files(`apps/${app}/schema.sql`).some(({ text }) => text.includes(`CREATE TABLE ${table} (`));
  expect(watched).not.toEqual([]);
  expect(watched.filter((one) => !isCreated(one))).toEqual([]);
});
