import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';

import { expect, it } from '@jest/globals';

import { coresIn, pinned } from './pinned.js';

const coresOf = (pid: number): number[] => coresIn(readFileSync(`/proc/${pid}/status`, 'latin1'));

it('measures with the load generator on one core and the platform on another, then allows both to use all cores', async () => {
  const child = spawn(process.execPath, ['-e', 'setInterval(() => undefined, 1000)'], { stdio: 'ignore' });
  try {
    await once(child, 'spawn');
    const pid = child.pid!;
    const all = coresOf(process.pid);
    const cores = await pinned({ platform: pid }, async () => [coresOf(process.pid), coresOf(pid)]);
    expect(cores).toEqual([[all[0]], [all[1]]]);
    expect([coresOf(process.pid), coresOf(pid)]).toEqual([all, all]);
  } finally {
    child.kill();
  }
});

it.each([
  ['0-1', [0, 1]],
  ['3', [3]],
  ['0,2-4', [0, 2, 3, 4]],
])('reads the cores %s', (list, cores) => {
  expect(coresIn(`Name:\tnode\nCpus_allowed_list:\t${list}\nMems_allowed_list:\t0\n`)).toEqual(cores);
});
