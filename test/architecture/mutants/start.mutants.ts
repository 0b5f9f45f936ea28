import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const build = 'tools/bootstrap-build.mjs';
const buildTest = 'test/integration/bootstrap/build.int-spec.ts';
const folder = 'tools/local-platform/src';

/** Mutants of the build before each command, and of the start of a platform. */
export const startMutants: readonly Mutant[] = [
  {
    name: 'damaged-dist-counts-as-built',
    guard: 'a command builds again if a built file is missing or incomplete',
    file: build,
    find: 'outputHash(root, folder) === hash',
    replace: 'true',
    test: { path: buildTest, name: 'follows each change of a source or of dist' },
  },
  {
    name: 'two-builds-at-once',
    guard: 'only one command builds at a time',
    file: build,
    find: 'if (holder === undefined)',
    replace: 'if (true)',
    test: { path: buildTest, name: 'runs once for two commands at the same time' },
  },
  {
    name: 'other-program-counts-as-ready',
    guard: 'an answer of another program on a server’s port does not count as the server’s',
    file: `${folder}/process/supervised-process.ts`,
    find: 'return hasForeignListener(this.pid, port);',
    replace: 'return false;',
    test: { path: `${folder}/supervisor/taken-ports.int-spec.ts`, name: 'a platform starts on another port' },
  },
  {
    name: 'two-platforms-choose-one-port',
    guard: 'a platform does not choose a port that another one has chosen, but not opened yet',
    file: `${folder}/process/kept-ports.ts`,
    find: '!(await this.claim(port)) || ',
    replace: '',
    test: { path: `${folder}/process/kept-ports.int-spec.ts`, name: 'that starts at the same time' },
  },
  {
    name: 'slow-start-counts-as-stuck',
    guard: 'the time in which a server waits for a CPU does not count towards the limit of its start',
    file: `${folder}/process/start-progress.ts`,
    find: '!sample.isRunnable && ',
    replace: '',
    test: { path: `${folder}/process/start-progress.spec.ts`, name: 'goes on beyond its limit while the server' },
  },
  {
    name: 'idle-job-ignores-changes',
    guard: 'a change of its tables returns an idle job to its interval',
    file: 'libs/platform/src/jobs/repeated-job.ts',
    find: 'Math.max(this.busyAtMs, lastChangeMs(watches))',
    replace: 'this.busyAtMs',
    test: { path: 'libs/platform/src/jobs/jobs.spec.ts', name: 'becomes idle without changes' },
  },
  {
    name: 'warm-up-tally-throws',
    guard: 'the fake of the warm-up answers the tally of its attempts',
    file: 'apps/gateway/src/warm-up/warm-up-gateway.ts',
    find: "name === 'reserve' ?",
    replace: 'name ?',
    test: { path: 'apps/gateway/src/warm-up/warm-up-gateway.int-spec.ts', name: 'leaves no trace' },
  },
];
