import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import JestRunner from 'jest-runner';

const root = path.resolve(import.meta.dirname, '../../..');
const bootstrap = path.join(root, 'tools', 'bootstrap.mjs');
/** The process that holds the servers. In watch mode, it serves all runs. */
let servers = null;

/**
 * Prepares what the chosen files need: the build, and Redis, RabbitMQ and Postgres. Jest's `globalSetup` cannot do this,
 * because it does not learn which files will run.
 */
export default class extends JestRunner {
  async runTests(tests, watcher, { serial }) {
    const isWatching = this._globalConfig.watch || this._globalConfig.watchAll;
    const files = tests.map((test) => path.relative(root, test.path));
    // The commands, such as `npm test`, prepare their runs themselves.
    if (process.env.TEST_PREPARED) return await super.runTests(tests, watcher, { serial });
    // A debugger sees only this process, so a single file gets no worker. Files that start platforms need the whole machine.
    const isAlone = (files.length === 1 && !isWatching) || files.some((file) => /\.(?:e2e|drill)-spec\.ts$/.test(file));
    try {
      await prepare(files);
      await super.runTests(tests, watcher, { serial: serial || isAlone });
    } finally {
      if (!isWatching) await stopServers();
    }
  }
}

async function prepare(files) {
  const withServers = files.filter((file) => !file.endsWith('.spec.ts'));
  if (withServers.length === 0) return;
  // The tests of apps and libraries load their sources. The others may start built services, or open built pages.
  if (withServers.some((file) => !/^(?:apps|libs)\//.test(file))) await build();
  const { TEST_REDIS_URL, TEST_AMQP_URL, TEST_DATABASE_URL } = process.env;
  if (!(TEST_REDIS_URL && TEST_AMQP_URL && TEST_DATABASE_URL)) Object.assign(process.env, await startServers());
}

async function build() {
  const [code] = await once(start('build', ['ignore', 2, 2]), 'exit');
  if (code !== 0) throw new Error('the build has failed: see its output above');
}

/** Returns the variables with the servers' addresses. The servers stop when the input of their process closes. */
async function startServers() {
  servers = start('test-servers', ['pipe', 'pipe', 2]);
  for await (const line of createInterface({ input: servers.stdout })) {
    if (line.startsWith('{')) return JSON.parse(line);
    process.stderr.write(`${line}\n`);
  }
  servers = null;
  throw new Error('the servers did not start: see the reason above');
}

async function stopServers() {
  if (servers?.exitCode !== null || servers.signalCode !== null) return;
  servers.stdin.end();
  servers.stdout.resume();
  await once(servers, 'exit');
}

/** Without NODE_OPTIONS, because an IDE's debugger would attach to each process of the build. */
const start = (command, stdio) =>
  spawn(process.execPath, [bootstrap, command], { stdio, env: { ...process.env, NODE_OPTIONS: '' } });
