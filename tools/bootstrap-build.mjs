// Keeps `dist` in line with the sources. Like bootstrap.mjs, it runs before anything is installed.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

/** Everything that a build reads. Nx knows which project reads what, but needs seconds to start. */
const isSource = /^(apps|libs|tools|nx\.json|package(-lock)?\.json|tsconfig\.base\.json|rolldown\..*mjs)$/;
const isNeverBuilt = /^(node_modules|dist|\.floodgate)$|[.-]spec\.ts$|\.tsbuildinfo$|\.log$/;
/** With the configuration `staged` of nx.json, each project is built into a folder with this ending, beside its real one. */
const staged = '.next';
const recordFile = path.join('dist', 'built.json');

/** Whether these projects were built from the present sources, and their files are still as the build left them. */
export function isBuilt(root, projects) {
  const built = validRecord(root, sourcesHash(root))?.projects;
  if (built === undefined) return false;
  return built === 'all' || (projects !== 'all' && projects.every((name) => built.includes(name)));
}

/**
 * Calls `stage`, which builds the projects into their staging folders, and then moves only the changed files into `dist`. So a program that
 * starts meanwhile never finds a missing or half-written file, and a failed build changes nothing. The caller must hold the lock.
 */
export async function build(root, projects, stage) {
  const sources = sourcesHash(root);
  const before = validRecord(root, sources) ?? { projects: [], outputs: {} };
  for (const folder of stagedOutputs(root)) rmSync(path.join(root, folder + staged), { recursive: true });
  await stage();
  const folders = stagedOutputs(root);
  publish(folders.map((folder) => path.join(root, folder)));
  if (sourcesHash(root) !== sources) return; // A source changed during the build, so the next command builds again.
  const record = {
    sources,
    projects: [projects, before.projects].includes('all') ? 'all' : [...before.projects, ...projects],
    outputs: { ...before.outputs, ...Object.fromEntries(folders.map((one) => [one, outputHash(root, one)])) },
  };
  mkdirSync(path.join(root, 'dist'), { recursive: true });
  writeFileSync(path.join(root, recordFile), `${JSON.stringify(record, null, 2)}\n`);
}

/**
 * Runs `work` while no other command installs or builds in this clone. A command adds a file with its own name, and has the lock if it then
 * sees no other file. Names are never used twice, so every command may remove the file of a killed one.
 * @param startOf the start time of a process; undefined if it has ended
 * @param onWait called with the other command's pid before each pause; it may throw to give up
 */
export async function withLock(root, { startOf, onWait }, work) {
  const folder = path.join(root, '.nx', 'build-lock');
  mkdirSync(folder, { recursive: true });
  // With the inode, a copy of the clone does not wait for a command of the original.
  const nameOf = (pid) => `${pid}-${encodeURIComponent(startOf(pid))}-${statSync(folder).ino}`;
  const own = nameOf(process.pid);
  for (;;) {
    writeFileSync(path.join(folder, own), '');
    const others = readdirSync(folder).filter((name) => name !== own);
    const holder = others.find((name) => name === nameOf(Number.parseInt(name, 10)));
    try {
      if (holder === undefined) {
        for (const name of others) rmSync(path.join(folder, name), { force: true });
        return await work();
      }
    } finally {
      rmSync(path.join(folder, own), { force: true });
    }
    onWait(Number.parseInt(holder, 10));
    await delay(50 + Math.random() * 150); // Random, so that two commands do not meet again.
  }
}

/** The record of the last builds; null if a source or an output has changed since. */
function validRecord(root, sources) {
  try {
    const record = JSON.parse(readFileSync(path.join(root, recordFile), 'utf8'));
    const isIntact = ([folder, hash]) => outputHash(root, folder) === hash;
    return record.sources === sources && Object.entries(record.outputs).every(isIntact) ? record : null;
  } catch {
    return null; // Absent or incomplete.
  }
}

/** Adds new files first and removes old ones last, because the replaced files import them. */
function publish(folders) {
  const added = [];
  const changed = [];
  const removed = [];
  for (const folder of folders) {
    const old = new Set(filesIn(folder));
    for (const file of filesIn(folder + staged)) {
      const from = path.join(folder + staged, file);
      const to = path.join(folder, file);
      if (!old.delete(file)) added.push([from, to]);
      else if (!readFileSync(from).equals(readFileSync(to))) changed.push([from, to]);
    }
    removed.push(...[...old].map((file) => path.join(folder, file)));
  }
  for (const [from, to] of [...added, ...changed]) {
    mkdirSync(path.dirname(to), { recursive: true });
    renameSync(from, to);
  }
  for (const file of [...removed, ...folders.map((folder) => folder + staged)]) rmSync(file, { recursive: true });
}

/** The output folders that have a staging folder, relative to the root. */
function stagedOutputs(root) {
  const parents = ['dist', ...entriesOf(path.join(root, 'libs')).map(({ name }) => path.join('libs', name, 'dist'))];
  return parents.flatMap((parent) =>
    entriesOf(path.join(root, parent))
      .filter(({ name }) => name.endsWith(staged))
      .map(({ name }) => path.join(parent, name.slice(0, -staged.length))),
  );
}

function sourcesHash(root) {
  const isWanted = (name, parent) => (parent === '' ? isSource.test(name) : !isNeverBuilt.test(name));
  return hashOf(root, filesIn(root, isWanted));
}

function outputHash(root, folder) {
  return hashOf(path.join(root, folder), filesIn(path.join(root, folder)));
}

/** Hashes names and contents, not times: Git and `cp` change the times of equal files, and may keep those of changed ones. */
function hashOf(folder, files) {
  const hash = createHash('sha1');
  for (const file of files.sort()) {
    hash.update(`\0${file}\0`);
    try {
      hash.update(readFileSync(path.join(folder, file)));
    } catch {
      hash.update('unreadable'); // For example a file that has just been deleted, or an editor's link to nowhere.
    }
  }
  return hash.digest('hex');
}

function filesIn(folder, isWanted = () => true, parent = '') {
  return entriesOf(path.join(folder, parent))
    .filter(({ name }) => isWanted(name, parent))
    .flatMap((entry) => {
      const file = path.join(parent, entry.name);
      return entry.isDirectory() ? filesIn(folder, isWanted, file) : [file];
    });
}

function entriesOf(folder) {
  return existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
}
