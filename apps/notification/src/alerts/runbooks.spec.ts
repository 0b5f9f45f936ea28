import { expect, it } from '@jest/globals';
import { Runbooks } from './runbooks.js';

it.each([
  ['https://git.example/blob/main/{page}', 'runbook: https://git.example/blob/main/docs/runbooks/redis.md'],
  [
    'https://wiki.example/open?page={page}#repair',
    'runbook: https://wiki.example/open?page=docs/runbooks/redis.md#repair',
  ],
  [null, 'runbook: docs/runbooks/redis.md'],
])('with the link %s, a message has the line "%s"', (link, line) => {
  expect(new Runbooks(link).lineFor('docs/runbooks/redis.md')).toBe(line);
});
