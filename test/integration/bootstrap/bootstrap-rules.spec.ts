import { describe, expect, it } from '@jest/globals';

import { dataFolder, lacks, launchersOf, projectsToBuild, type ProcessView } from '../../../tools/bootstrap-rules.mjs';

describe('whether packages must be installed', () => {
  const lockfile = {
    packages: {
      '': { version: '1.0.0' },
      'libs/contracts': { version: '1.0.0' },
      'node_modules/a': { version: '1.0.0', integrity: 'sha512-a' },
      'node_modules/only-elsewhere': { version: '1.0.0', integrity: 'sha512-e', optional: true },
      'node_modules/@floodgate/contracts': { link: true },
    },
  };
  const installed = {
    packages: {
      'node_modules/a': { version: '1.0.0', integrity: 'sha512-a' },
      'node_modules/@floodgate/contracts': { link: true },
    },
  };

  it('no, if everything for this machine is installed', () => {
    expect(lacks(lockfile, installed)).toBeNull();
  });
  it('yes, if nothing is installed or an installation was interrupted', () => {
    expect(lacks(lockfile, null)).toBe('nothing is installed');
    expect(lacks(lockfile, {})).toBe('nothing is installed');
  });
  it('yes, if a direct dependency is missing, even if it is optional for other packages', () => {
    const ours = {
      packages: {
        ...lockfile.packages,
        '': { version: '1.0.0', devDependencies: { b: '1.0.0' } },
        'node_modules/b': { version: '1.0.0', integrity: 'sha512-b', devOptional: true },
      },
    };
    expect(lacks(ours, installed)).toBe('b changed');
  });
  it.each([
    ['a version', { version: '0.9.0', integrity: 'sha512-a' }],
    ['the content of a version', { version: '1.0.0', integrity: 'sha512-b' }],
  ])('yes, if %s differs', (_, other) => {
    expect(lacks(lockfile, { packages: { ...installed.packages, 'node_modules/a': other } })).toBe('a changed');
  });
  it('yes, if a new workspace is not linked yet', () => {
    expect(lacks(lockfile, { packages: { 'node_modules/a': installed.packages['node_modules/a'] } })).toBe(
      '@floodgate/contracts changed',
    );
  });
});

describe('the data folder', () => {
  it.each([
    [true, {}, '/clone/.floodgate'],
    [false, {}, '/home/me/.local/share/floodgate'],
    [false, { XDG_DATA_HOME: '/data' }, '/data/floodgate'],
    [true, { FLOODGATE_DATA: '/mine' }, '/mine'],
  ])('in a clone of the repository (%s) with the environment %j is %s', (isClone, env, folder) => {
    expect(dataFolder({ root: '/clone', isClone, home: '/home/me', env })).toBe(folder);
  });
});

describe('the projects that a command builds first', () => {
  it.each([
    ['start', [], 'all'],
    ['up', ['--detach'], 'all'],
    ['test', [], 'all'],
    ['drills', [], 'all'],
    ['drills', ['kills'], 'all'],
    ['test', ['kills.drill-spec'], 'all'],
    ['bench', [], 'all'],
    ['test', ['test/e2e/oversell'], 'all'],
    ['test', ['broker-cluster'], 'all'],
    ['test', ['tools/commands/src'], 'all'],
    ['test', ['fence.int-spec', 'codec.spec'], ['tools']],
    ['down', [], ['tools']],
    ['package', [], 'all'],
    ['package', ['client'], ['client']],
    ['audit', ['sale'], ['tools']],
  ])('%s %j: %j', (command, args, projects) => {
    expect(projectsToBuild(command, args)).toEqual(projects);
  });
});

describe('the processes whose end stops the platform', () => {
  const table = (...rows: [pid: number, parent: number, name: string][]) => {
    const views = new Map(
      rows.map(([pid, parent, name]): [number, ProcessView] => [pid, { pid, parent, name, startedAt: `t${pid}` }]),
    );
    return (pid: number) => views.get(pid) ?? null;
  };
  const pids = (views: ProcessView[]) => views.map(({ pid }) => pid);

  it('are npm, its shell and this process', () => {
    expect(
      pids(
        launchersOf({
          pid: 30,
          parent: 20,
          underNpm: true,
          look: table([30, 20, 'node'], [20, 10, 'sh'], [10, 5, 'npm run up'], [5, 1, 'bash']),
        }),
      ),
    ).toEqual([30, 20, 10]);
  });
  it('are npm and this process, if the shell replaced itself', () => {
    expect(
      pids(
        launchersOf({
          pid: 30,
          parent: 10,
          underNpm: true,
          look: table([30, 10, 'node'], [10, 5, 'npm start'], [5, 1, 'bash']),
        }),
      ),
    ).toEqual([30, 10]);
  });
  it('are only this process if it was started without npm, because its parent may end on purpose', () => {
    expect(
      pids(launchersOf({ pid: 30, parent: 20, underNpm: false, look: table([30, 20, 'node'], [20, 1, 'bash']) })),
    ).toEqual([30]);
  });
  it('are only this process if npm is a distant ancestor', () => {
    const look = table([30, 20, 'node'], [20, 19, 'a'], [19, 18, 'b'], [18, 17, 'c'], [17, 1, 'npm test']);
    expect(pids(launchersOf({ pid: 30, parent: 20, underNpm: true, look }))).toEqual([30]);
  });
});
