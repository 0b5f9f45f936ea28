// The entry point of every command: plain JavaScript with only node: imports, because it may run before anything is
// installed. It installs, builds what changed, and runs dist/tools/main.js. In the npm package everything is built, so
// there it only runs.
import { spawn, spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync, statfsSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

import { build, isBuilt, withLock } from './bootstrap-build.mjs';
import { dataFolder, lacks, launchersOf, projectsToBuild } from './bootstrap-rules.mjs';

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const inRoot = (...parts) => path.join(root, ...parts);
/** npm packs no package-lock.json. */
const isClone = existsSync(inRoot('package-lock.json'));
const packaged = ['start', 'up', 'down'];
const commands = [
  'start',
  'test',
  'drills',
  'unit',
  'up',
  'dev',
  'down',
  'audit',
  'payments',
  'reconcile',
  'docs',
  'codes',
  'infra',
  'test-servers',
  'mutants',
  'model',
  'walk',
  'chaos',
  'bench',
  'release-check',
  'build',
  'package',
  'prepare',
];
const setpriv =
  process.platform === 'linux' ? ['/usr/bin/setpriv', '/bin/setpriv'].find((file) => existsSync(file)) : undefined;
const launchers = launchersOf({
  pid: process.pid,
  parent: process.ppid,
  underNpm: process.env.npm_lifecycle_event !== undefined,
  look: processOf,
});
const [command = '', ...given] = process.argv.slice(2);
const args = given[0] === '--' ? given.slice(1) : given; // npm removes `--`, a direct call keeps it.

/** An error that the user can correct, such as a wrong argument or a full disk. Only its message is printed, without a stack trace. */
class Impossible extends Error {}

/** With less free space, a failed installation or build is due to the disk. */
const diskMegabytesMin = 50;

let child = null;
let interrupted = false;
/**
 * During an installation, npm is killed if the user stops the command. Otherwise it would spend many seconds on removing packages,
 * although the next start repeats the installation anyway.
 */
let isInstalling = false;
const interrupt = (signal) => {
  interrupted = true;
  child?.kill(isInstalling ? 'SIGKILL' : signal);
};
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, interrupt);
// A killed npm sends no signal, so watch it. While the supervisor runs, it watches too, and stops in order.
const watch = setInterval(() => {
  if (launchers.every(({ pid, startedAt }) => processOf(pid)?.startedAt === startedAt)) return;
  clearInterval(watch);
  interrupt('SIGTERM');
}, 250);
watch.unref();

try {
  process.exitCode = await main();
} catch (error) {
  // A test run that could not start counts as one failure. Programs read this last line.
  if (error instanceof Impossible) console.error(`floodgate: ${error.message}`);
  else console.error(error);
  if (command === 'test' || command === 'drills') console.log('0 passed, 1 failed');
  process.exitCode = interrupted ? 130 : 1;
}

async function main() {
  const nodeMin = Number(readJson(inRoot('package.json')).engines.node.replace('>=', ''));
  if (Number.parseInt(process.versions.node) < nodeMin)
    throw new Impossible(`Node ${process.versions.node} is too old: ${nodeMin} or newer is needed`);
  const known = isClone ? commands : packaged;
  if (!known.includes(command))
    throw new Impossible(`there is no command "${command}": choose one of ${known.join(', ')}`);
  if (command === 'package' && args.some((arg, index) => index > 0 || arg !== 'client'))
    throw new Impossible(`package takes no argument, or "client", not "${args.join(' ')}"`);
  if (command === 'build' && args.length > 0) throw new Impossible(`build takes no argument, not "${args.join(' ')}"`);
  if (isClone) await installAndBuild();
  if (command === 'build' || command === 'prepare') return 0; // After `prepare`, npm itself packs the project from its git address.
  if (command === 'package') {
    const { stagePackage } = await import('./npm-package.mjs'); // Only clones have it.
    const destination = `--pack-destination=${process.env.INIT_CWD ?? process.cwd()}`;
    const folders = args[0] === 'client' ? ['./libs/client'] : [stagePackage(root), './libs/client'];
    return await runNpm(['pack', ...folders, '--ignore-scripts', '--loglevel=error', destination]);
  }
  return await run(process.execPath, [inRoot('dist', 'tools', 'main.js'), command, ...args], {
    stdio: 'inherit',
    deathSignal: 'TERM',
    env: {
      FLOODGATE_DATA: dataFolder({ root, isClone, home: homeOrRoot(), env: process.env }),
      FLOODGATE_CALL: isClone ? 'npm run' : 'npx floodgate',
    },
    cwd: process.cwd(), // File names in the arguments are relative to it.
  });
}

/** Does nothing, and writes nothing, if packages and sources are unchanged. */
async function installAndBuild() {
  const projects = projectsToBuild(command, args);
  if (!reasonToInstall() && isBuilt(root, projects)) return;
  let hasWaited = false;
  const onWait = (pid) => {
    if (interrupted) throw new Impossible('interrupted while waiting for another build');
    if (!hasWaited) console.log(`waiting for another command (process ${pid}), which installs or builds`);
    hasWaited = true;
  };
  await withLock(root, { startOf: (pid) => processOf(pid)?.startedAt, onWait }, async () => {
    await installPackages();
    if (isBuilt(root, projects)) return;
    const startedAt = Date.now();
    await build(root, projects, () => runNx(projects));
    console.log(`built in ${((Date.now() - startedAt) / 1000).toFixed(1)} s`);
  });
}

function reasonToInstall() {
  // If the project is installed from a git address, npm has installed the packages before it runs `prepare`.
  if (command === 'prepare' && existsSync(inRoot('node_modules', 'nx'))) return null;
  return lacks(readJson(inRoot('package-lock.json')), readJson(inRoot('node_modules', '.package-lock.json')));
}

async function installPackages() {
  const reason = reasonToInstall();
  if (!reason) return;
  console.log(`installing packages with npm ci (${reason})`);
  isInstalling = true;
  const code = await runNpm(['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error']);
  isInstalling = false;
  if (interrupted) throw new Impossible('interrupted while installing packages; the next start installs them again');
  if (code !== 0) throw new Impossible(`npm ci failed (exit ${code})${fullDisk()}`);
}

function runNpm(npmArgs) {
  const npm = process.env.npm_execpath;
  const [program, programArgs] = npm && /\.c?js$/.test(npm) ? [process.execPath, [npm, ...npmArgs]] : ['npm', npmArgs];
  return run(program, programArgs, { stdio: ['ignore', 2, 2], deathSignal: 'KILL', env: npmCache() });
}

/** A folder for npm's cache if the usual one cannot be written, as for a container's user without a home. */
function npmCache() {
  const usual = process.env.npm_config_cache ?? path.join(process.env.HOME || homeOrRoot(), '.npm');
  let existing = usual;
  while (!existsSync(existing)) existing = path.dirname(existing);
  try {
    accessSync(existing, constants.W_OK);
    return {};
  } catch {
    return { npm_config_cache: inRoot('.nx', 'npm-cache') };
  }
}

function homeOrRoot() {
  try {
    return homedir();
  } catch {
    return '/'; // The user id has no entry in /etc/passwd.
  }
}

function fullDisk() {
  const { bavail, bsize } = statfsSync(root);
  const free = Math.floor((bavail * bsize) / 2 ** 20);
  return free < diskMegabytesMin ? `: the disk is full, ${free} MB are free in ${root}` : '';
}

async function runNx(projects) {
  const nx = inRoot('node_modules', 'nx', readJson(inRoot('node_modules', 'nx', 'package.json')).bin.nx);
  const selection = projects === 'all' ? [] : ['--projects', projects.join(',')];
  const chunks = [];
  const task = ['run-many', '--target', 'build', '--configuration', 'staged', '--outputStyle', 'static'];
  const code = await run(process.execPath, [nx, ...task, ...selection], {
    stdio: ['ignore', 'pipe', 'pipe'],
    deathSignal: 'TERM',
    onOutput: (chunk) => chunks.push(chunk),
    env: {
      NX_DAEMON: 'false',
      NX_TUI: 'false',
      NX_NO_CLOUD: 'true',
      NX_SKIP_VSCODE_EXTENSION_INSTALL: 'true',
      NX_INTERACTIVE: 'false',
      CI: 'true',
    },
  });
  const output = Buffer.concat(chunks).toString('utf8');
  if (code !== 0) {
    if (!interrupted) console.error(output);
    throw new Impossible(interrupted ? 'interrupted while building' : `the build failed (exit ${code})${fullDisk()}`);
  }
}

/** Runs a program that ends together with this process, even if this process is killed. Resolves with its exit code. */
function run(program, programArgs, { stdio, deathSignal, env = {}, onOutput, cwd = root }) {
  if (interrupted) throw new Impossible('interrupted');
  const own = [path.join(root, 'node_modules', '.bin'), ...(path.isAbsolute(program) ? [path.dirname(program)] : [])];
  const environment = {
    ...process.env,
    ...env,
    PATH: [...own, process.env.PATH].join(path.delimiter),
    FLOODGATE_LAUNCHERS: launchers.map(({ pid, startedAt }) => `${pid}:${startedAt}`).join(','),
  };
  const [file, fileArgs] = setpriv
    ? [setpriv, ['--pdeathsig', deathSignal, program, ...programArgs]]
    : [program, programArgs];
  return new Promise((resolve, reject) => {
    child = spawn(file, fileArgs, { stdio, env: environment, cwd });
    child.stdout?.on('data', onOutput);
    child.stderr?.on('data', onOutput);
    child.once('error', reject);
    child.once('close', (code, signal) => {
      child = null;
      resolve(code ?? 128 + (signal === 'SIGINT' ? 2 : signal === 'SIGKILL' ? 9 : 15));
    });
  });
}

function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null; // Absent, or incomplete after an interrupted installation: install again.
  }
}

/** The parent, name and start time of a process; null if it has ended. */
function processOf(pid) {
  if (process.platform === 'linux') {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
      const end = stat.lastIndexOf(')');
      const fields = stat.slice(end + 2).split(' ');
      return fields[0] === 'Z'
        ? null
        : { pid, name: stat.slice(stat.indexOf('(') + 1, end), parent: Number(fields[1]), startedAt: fields[19] };
    } catch {
      return null; // No such process.
    }
  }
  const ps = spawnSync('ps', ['-o', 'ppid=,lstart=,comm=', '-p', String(pid)], { encoding: 'utf8' });
  const match = /^\s*(\d+)\s+(.{24})\s+(.*)$/m.exec(ps.stdout ?? '');
  return match ? { pid, parent: Number(match[1]), startedAt: match[2].trim(), name: match[3] } : null;
}
