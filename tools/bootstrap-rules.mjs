// The decisions of bootstrap.mjs, free of I/O so that they can be tested.

/**
 * The reason why the installed packages do not satisfy the lockfile; null if they do. npm writes its own lockfile into node_modules at
 * the end of an installation, so an interrupted installation counts as none.
 */
export function lacks(lockfile, installed) {
  if (!installed?.packages) return 'nothing is installed';
  // npm marks even a direct dependency as optional if another package depends on it optionally.
  const { dependencies = {}, devDependencies = {} } = lockfile.packages[''] ?? {};
  const own = new Set(Object.keys({ ...dependencies, ...devDependencies }).map((name) => `node_modules/${name}`));
  for (const [place, wanted] of Object.entries(lockfile.packages)) {
    const isPackage = place.startsWith('node_modules/') || place.includes('/node_modules/');
    if (!isPackage) continue; // The root and the workspaces are not installed packages.
    const found = installed.packages[place];
    const mayBeAbsent = !own.has(place) && (wanted.optional || wanted.devOptional || wanted.peer); // For example binaries for other platforms.
    if (!found && mayBeAbsent) continue;
    if (!found || found.version !== wanted.version || found.integrity !== wanted.integrity)
      return `${place.replace(/^node_modules\//, '')} changed`;
  }
  return null;
}

/**
 * The folder for the platform's data: in a clone `.floodgate`, otherwise one of the user's own, because npm deletes `node_modules`.
 */
export function dataFolder({ root, isClone, home, env }) {
  if (env.FLOODGATE_DATA) return env.FLOODGATE_DATA;
  return isClone ? `${root}/.floodgate` : `${env.XDG_DATA_HOME || `${home}/.local/share`}/floodgate`;
}

const needAllProjects = [
  'start',
  'up',
  'dev',
  'drills',
  'walk',
  'chaos',
  'bench',
  'release-check',
  'build',
  'package',
  'prepare',
];

/**
 * The projects that a command needs. Commands that only stop or query a platform need only the tools, and so do unit and
 * integration tests.
 */
export function projectsToBuild(command, args) {
  if (command === 'package' && args[0] === 'client') return ['client'];
  if (needAllProjects.includes(command)) return 'all';
  if (command === 'test' && (args.length === 0 || !args.every((arg) => /(?:\.|int-)spec/.test(arg)))) return 'all';
  return ['tools'];
}

/** npm is at most this many processes above this one: npm → sh → node, or npm → node if the shell replaced itself. */
const generationsMax = 3;

/**
 * The processes whose end stops the command: this process, and if npm started it, those up to npm. The end of other processes above has
 * no effect. For example, a script may start the command in the background and end.
 */
export function launchersOf({ pid, parent, underNpm, look }) {
  const self = look(pid);
  const above = [];
  if (underNpm) {
    for (let next = look(parent); next && above.length < generationsMax; next = look(next.parent)) {
      above.push(next);
      if (/^npm\b/.test(next.name)) return [self, ...above];
    }
  }
  return self ? [self] : [];
}
