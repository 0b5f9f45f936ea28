#!/usr/bin/env node
// The command that npx and a shell start. It runs a platform on this machine, or talks to a running one.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { fileURLToPath } from 'node:url';

import { dataFolder } from './bootstrap-rules.mjs';

/** Commands that install and build first if necessary, and then start or stop the platform. */
const platformCommands = {
  start: `start [--once] [--scenario NAME] [--seed N] [--report FILE] [--observe]
  Plays a sale with virtual buyers on a platform with fresh data, and prints the verdict. --once: then ends.`,
  up: `up [--detach] [--observe]
  Runs a platform on this machine. --detach: in the background.`,
  down: `down
  Stops it. The data stays.`,
};
const [command = '', ...args] = process.argv.slice(2);
const usage = Object.hasOwn(platformCommands, command) ? platformCommands[command] : null;
const built = new URL('../dist/cli/main.js', import.meta.url);

if (usage !== null && args.some((arg) => arg === '--help' || arg === '-h'))
  process.stdout.write(`Usage: floodgate ${usage}\n`);
else if (usage !== null) await import('./bootstrap.mjs');
else if (existsSync(built)) {
  // In this folder, the command finds the platform that runs on this machine.
  const root = fileURLToPath(new URL('..', import.meta.url)).replace(/\/$/, '');
  const isClone = existsSync(`${root}/package-lock.json`);
  process.env.FLOODGATE_DATA = dataFolder({ root, isClone, home: process.env.HOME || homedir(), env: process.env });
  await import(built.href);
} else {
  process.stderr.write('floodgate: not built yet: run `npm ci` and `npm run build` in the clone first\n');
  process.exitCode = 2;
}
