// Executes the steps of a Dockerfile without a container engine, each stage in its own folder. Then runs the app as the image's
// user, who may not change the app's files.
//   node deploy/follow.mjs APP      builds and tests the app; needs the Node version of the image, and downloads packages
//   node deploy/follow.mjs APP --one-image      the same with deploy/image/Dockerfile, which has all apps
// It cannot test whether the base image exists, or how layers are cached.
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
} from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { pairOf, readDockerfile } from './dockerfile.mjs';

const root = path.resolve(import.meta.dirname, '..');
const ignored = readFileSync(path.join(root, 'deploy/Dockerfile.dockerignore'), 'utf8')
  .split('\n')
  .filter((line) => line !== '');

/** Whether the build context excludes this file. @param name relative to the root of the repository */
export const isIgnored = (name) =>
  ignored.some((pattern) => path.matchesGlob(name, pattern) || path.matchesGlob(name, `${pattern}/**`));

/**
 * Executes all stages of a Dockerfile.
 * @param buildArgs the values of its ARGs
 * @param built the root folders of earlier stages, by name. With them, only the last stage is executed
 * @returns the image: its root folder, user, environment, labels, commands, and a function that removes everything
 */
export function follow(file, buildArgs = {}, built = null) {
  const { globals, stages } = readDockerfile(path.join(root, file));
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-image-'));
  execFileSync('chmod', ['755', folder]);
  const remove = () => rmSync(folder, { recursive: true, force: true });
  const done = new Map(Object.entries(built ?? {}).map(([name, stageFolder]) => [name, { folder: stageFolder }]));
  try {
    for (const stage of built ? stages.slice(-1) : stages)
      done.set(stage.name, followStage(stage, { buildArgs, globals, done, folder: path.join(folder, stage.name) }));
    // In place of the base image. The image's user may not be allowed to enter the folder of this Node.
    const baseFolder = path.join(folder, 'base-image');
    cpSync(process.execPath, path.join(baseFolder, 'node'), { dereference: true });
    return { ...done.get(stages.at(-1).name), baseFolder, remove };
  } catch (error) {
    remove();
    throw error;
  }
}

function followStage({ name, from, steps }, { buildArgs, globals, done, folder }) {
  const base = done.get(from);
  // Hard links are sufficient: a stage adds files to its base or removes some, but never changes a file that is used again.
  if (base) execFileSync('cp', ['-al', base.folder, folder]);
  else mkdirSync(folder);
  const image = {
    name,
    folder,
    workdir: base?.workdir ?? '/',
    env: { ...base?.env },
    user: '0:0',
    args: {},
    labels: {},
    health: [],
    entrypoint: [],
  };
  const fill = (text) => text.replaceAll(/\$\{(\w+)\}/g, (_whole, key) => image.args[key] ?? globals[key] ?? '');
  const inside = (target) => path.join(folder, path.resolve(image.workdir, target));
  const take = {
    ARG: ({ text }) => Object.assign(image.args, text.includes('=') ? pairOf(text) : { [text]: buildArgs[text] }),
    LABEL: ({ text }) => Object.assign(image.labels, pairOf(fill(text).replaceAll('"', ''))),
    ENV: ({ text }) => Object.assign(image.env, pairOf(text)),
    WORKDIR: ({ text }) => {
      image.workdir = path.resolve(image.workdir, text);
      mkdirSync(inside('.'), { recursive: true });
    },
    COPY: ({ flags, args }) =>
      copy(args.map(fill), { inside, flags, source: flags.from ? done.get(flags.from).folder : null }),
    RUN: ({ text }) => run(fill(text), { cwd: inside('.'), env: image.env }),
    USER: ({ text }) => {
      image.user = text;
    },
    HEALTHCHECK: ({ args }) => {
      image.health = args;
    },
    ENTRYPOINT: ({ args }) => {
      image.entrypoint = args;
    },
  };
  for (const step of steps) take[step.word](step);
  return image;
}

function copy(args, { inside, flags, source }) {
  const target = args.at(-1);
  const intoFolder = target.endsWith('/') || args.length > 2;
  for (const one of args.slice(0, -1)) {
    const from = path.join(source ?? root, one);
    if (!existsSync(from)) throw new Error(`COPY: there is no ${one}`);
    // Like a container engine: copies the content of a source folder into the target, but a source file under its own name.
    const to =
      intoFolder && !statSync(from).isDirectory() ? path.join(inside(target), path.basename(one)) : inside(target);
    const wanted = (file) => source !== null || !isIgnored(path.relative(root, file));
    if (!wanted(from)) throw new Error(`COPY: ${one} is not in the build context`);
    // Copy between stages with `cp`, which is many times faster for node_modules.
    if (source && statSync(from).isDirectory())
      execFileSync('sh', ['-c', 'mkdir -p "$2" && cp -a "$1"/. "$2"', 'copy', from, to]);
    else cpSync(from, to, { recursive: true, verbatimSymlinks: true, filter: wanted });
    if (flags.chmod) chmodSync(to, flags.chmod);
    if (flags.chown) chownSync(to, ...flags.chown.split(':').map(Number));
  }
}

function run(command, { cwd, env }) {
  // Uses the Node and npm that run this script, and the machine's settings for npm. A container build gets these as a secret.
  const PATH = `${path.dirname(process.execPath)}:${process.env.PATH}`;
  const npm = Object.fromEntries(
    Object.entries(process.env).filter(
      ([key]) =>
        /^npm_config_(?!prefix|local_prefix|global)/i.test(key) || /_proxy$/i.test(key) || key.endsWith('CA_CERTS'),
    ),
  );
  return execFileSync('/bin/sh', ['-c', command], {
    cwd,
    env: { ...npm, HOME: process.env.HOME, ...env, PATH },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

/**
 * Starts a command in the image, as the image's user if this process is root. @returns the process, and `ended`, a promise of `{ code,
 * output }`
 */
export function start({ folder, baseFolder, workdir, env, user }, command, given = {}) {
  const [uid, gid] = user.split(':').map(Number);
  const [program, ...args] = command;
  const identity = process.getuid() === 0 ? { uid, gid } : {};
  const ownPath = (env.PATH ?? '').split(':').filter((entry) => path.isAbsolute(entry));
  const PATH = [...ownPath.map((entry) => path.join(folder, entry)), baseFolder, '/usr/bin', '/bin'].join(':');
  const child = spawn(path.isAbsolute(program) ? path.join(folder, program) : program, args, {
    cwd: path.join(folder, workdir),
    env: { ...env, PATH, ...given },
    stdio: ['ignore', 'pipe', 'pipe'],
    ...identity,
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      output += data;
    });
  const ended = new Promise((resolve, reject) =>
    child.once('error', reject).once('close', (code) => resolve({ code, output })),
  );
  return { child, ended };
}

/** A port on which no server listens. */
export function freePort() {
  return new Promise((resolve) => {
    const server = net.createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

/**
 * Starts the app without Redis, Postgres and RabbitMQ, waits until its health check passes, and ends it with SIGTERM. @throws with the
 * app's output if it ends early, or if the check does not pass in time
 */
export async function tryImage(image, env, limitMs = 60_000) {
  const given = { INTERNAL_PORT: String(await freePort()), ...env };
  const { child, ended } = start(image, image.entrypoint, given);
  let over = null;
  ended.then(
    (end) => {
      over = end;
    },
    (error) => {
      over = { code: -1, output: error.message };
    },
  );
  try {
    for (const until = Date.now() + limitMs; ;) {
      const { code, output } = await start(image, image.health, given).ended;
      if (over) throw new Error(`it ended with ${over.code}: ${over.output}`);
      if (code === 0) break;
      if (Date.now() > until) throw new Error(`its health check fails: ${output}`);
    }
    child.kill('SIGTERM');
    return await ended;
  } finally {
    child.kill('SIGKILL');
  }
}

/** A configuration that every app accepts. No server listens at its addresses. */
function configuration() {
  const random = () => randomBytes(32).toString('hex');
  const nobody = (scheme) => `${scheme}://app:${random()}@127.0.0.1:1`;
  return {
    PORT: '0',
    AMQP_URL: nobody('amqp'),
    REDIS_URL: nobody('redis'),
    DATABASE_URL: `${nobody('postgresql')}/app`,
    JWT_SECRET: random(),
    ENTRY_TOKEN_SECRET: random(),
    RECEIPT_SECRET: random(),
    CODE_KEYS: `k1:${random()}`,
    CODE_FINGERPRINT_KEY: random(),
    RECIPIENT_KEYS: `k1:${random()}`,
    SANDBOX_URL: 'http://127.0.0.1:1',
    SANDBOX_API_KEY: random(),
    SANDBOX_WEBHOOK_SECRET: random(),
    CALLBACK_URL: 'http://127.0.0.1:1',
    BOOK_FILE: '../data/book.sqlite',
  };
}

const attempt =
  "try { require('node:fs').writeFileSync(process.argv[1] + '/written', ''); console.log('written'); } catch (error) { console.log(error.code); }";

async function main(app, isOneImage) {
  const file = isOneImage ? 'deploy/image/Dockerfile' : 'deploy/Dockerfile';
  const { NODE } = readDockerfile(path.join(root, file)).globals;
  if (!NODE.startsWith(`node:${process.versions.node.split('.')[0]}.`))
    throw new Error(`run this with the Node of the image, ${NODE}`);
  const image = follow(file, { APP: app, TARGETARCH: process.arch });
  if (isOneImage) image.entrypoint.push(app);
  try {
    console.log(
      `${app}: followed; ${execFileSync('du', ['-sh', image.folder], { encoding: 'utf8' }).split('\t')[0]} beside the base image`,
    );
    for (const [folder, expected] of [
      ['.', 'EACCES'],
      [isOneImage ? 'dist/packages' : '../packages', 'EACCES'],
      ['../data', 'written'],
    ]) {
      const { output } = await start(image, ['node', '-e', attempt, folder]).ended;
      console.log(`user ${image.user} writes to ${path.resolve(image.workdir, folder)}: ${output.trim()}`);
      if (output.trim() !== expected && process.getuid() === 0) throw new Error(`${expected} was expected`);
    }
    if (app === 'promotion' || isOneImage) {
      const { code, output } = await start(image, ['node', '-p', "require('sharp').versions.vips"]).ended;
      if (code !== 0) throw new Error(`sharp cannot be loaded: ${output}`);
      console.log(`sharp loads libvips ${output.trim()}`);
    }
    const { code: refused, output } = await start(image, image.entrypoint).ended;
    console.log(`without a configuration: ends with ${refused}, ${output.split('\n')[0]}`);
    if (refused === 0) throw new Error('it started without a configuration');
    const { code } = await tryImage(
      image,
      app === 'sandbox-payment' ? { ...configuration(), PORT: String(await freePort()) } : configuration(),
    );
    console.log(`in production, without any server: its health check passes; ends with ${code} on SIGTERM`);
    if (code !== 0) throw new Error('it did not end by itself');
  } finally {
    image.remove();
  }
}

// The real path, because the script may be called through a symbolic link.
if (
  existsSync(process.argv[1] ?? '') &&
  realpathSync(process.argv[1]) === realpathSync(fileURLToPath(import.meta.url))
) {
  const app = process.argv[2];
  if (!app || !existsSync(path.join(root, 'apps', app, 'src/main.ts')))
    throw new Error('node deploy/follow.mjs APP: the name of a folder of apps');
  await main(app, process.argv[3] === '--one-image');
}
