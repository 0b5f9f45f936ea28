// Jest loads and links every module anew for every test file. These packages have thousands of modules, which cost more than most
// tests, so each is bundled into one file, once per installation.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';

import { entries, entryOf, oneTypeOrm } from '../../../rolldown.packages.config.mjs';

const packages = [
  '@nestjs/common',
  '@nestjs/core',
  '@nestjs/microservices',
  '@nestjs/platform-fastify',
  '@nestjs/schedule',
  '@nestjs/testing',
  '@nestjs/typeorm',
  'ajv/dist/2020.js',
  'ajv-formats',
  'alipay-sdk',
  'alipay-sdk/dist/esm/util.js',
  'amqplib',
  'fastify',
  'ioredis',
  'jose',
  'libphonenumber-js/max',
  'light-my-request',
  'pg',
  'prom-client',
  'reflect-metadata',
  'rxjs',
  'typeorm',
  'typeorm/driver/postgres/PostgresQueryRunner.js',
  'undici',
  'yaml',
  'zod',
];
const fileOf = (name) => `${name.replaceAll(/[@/]/g, '_')}.mjs`;

/** Returns the folder with the bundles. Its name changes when the installed packages change. */
export function packagesFolder(root) {
  const installed = readFileSync(path.join(root, 'node_modules', '.package-lock.json'));
  const version = createHash('sha256')
    .update(installed)
    .update(readFileSync(import.meta.filename))
    .update(readFileSync(path.join(root, 'rolldown.packages.config.mjs')))
    .digest('hex');
  return path.join(root, 'node_modules', '.cache', `test-packages-${version.slice(0, 16)}`);
}

/** Returns Jest's `moduleNameMapper` for the bundled packages. Creates the bundles if they are missing. */
export function bundledPackages(root) {
  const folder = packagesFolder(root);
  // In a process of its own, because bundling imports every package. One of them changes `Socket.prototype`, and tests
  // may run in this process.
  if (!existsSync(folder))
    execFileSync(process.execPath, [import.meta.filename, folder], { cwd: root, stdio: 'inherit' });
  return Object.fromEntries(packages.map((name) => [`^${name}$`, path.join(folder, fileOf(name))]));
}

async function bundle(cache, folder) {
  const { rolldown } = await import('rolldown');
  const bundled = await rolldown({
    input: Object.fromEntries(packages.map((name) => [fileOf(name), entryOf(name)])),
    platform: 'node',
    plugins: [entries, oneTypeOrm],
    onLog: () => undefined, // Ignore warnings about optional packages that are not installed.
  });
  mkdirSync(cache, { recursive: true });
  const unfinished = mkdtempSync(`${folder}-`);
  await bundled.write({
    dir: unfinished,
    format: 'esm',
    keepNames: true,
    entryFileNames: '[name]',
    chunkFileNames: '[name]-[hash].mjs',
  });
  try {
    renameSync(unfinished, folder);
  } catch {
    rmSync(unfinished, { recursive: true }); // Another Jest process has created the folder meanwhile.
  }
}

// Without `await`, because Jest loads this file with `require`.
if (import.meta.main) void bundle(path.dirname(process.argv[2]), process.argv[2]);
