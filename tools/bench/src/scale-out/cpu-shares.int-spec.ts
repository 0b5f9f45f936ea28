import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, globSync, readFileSync } from 'node:fs';

import { expect, it } from '@jest/globals';

import { startMeter } from '../measurement.js';
import { withCpuShares } from './cpu-shares.js';

/** It takes root, and most containers mount cgroups read-only. */
const mayLimit = ['/sys/fs/cgroup/cpu/cgroup.procs', '/sys/fs/cgroup/cgroup.procs'].some((file) => {
  try {
    accessSync(file, constants.W_OK);
    return true;
  } catch {
    return false;
  }
});

/** Computes for one second after its first input, and then says so. */
const spinner = `process.stdin.on('data', () => { for (const end = Date.now() + 1000; Date.now() < end; ); console.log() })`;

(mayLimit ? it : it.skip)('limits a process to its share, and removes the cgroup even after a failure', async () => {
  const child = spawn(process.execPath, ['-e', spinner]);
  try {
    await once(child, 'spawn');
    const roots = { spinner: child.pid! };
    const cgroups = (): string => readFileSync(`/proc/${child.pid}/cgroup`, 'utf8');
    const before = cgroups();
    let cores = NaN;
    const measured = withCpuShares(roots, { spinner: 0.1 }, async () => {
      const used = startMeter(roots);
      child.stdin.write('\n');
      await once(child.stdout, 'data');
      const { cpuUs, seconds } = used();
      cores = cpuUs['spinner']! / seconds / 1e6;
      throw new Error('the load failed');
    });
    await expect(measured).rejects.toThrow('the load failed');
    expect(cores).toBeLessThan(0.15);
    expect(cgroups()).toBe(before);
    expect(globSync(`/sys/fs/cgroup/{.,cpu/**}/floodgate-bench-${process.pid}-*`)).toEqual([]);
  } finally {
    child.kill();
  }
});
