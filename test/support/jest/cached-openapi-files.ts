// jest.config.mjs loads this module in place of openapi-files.ts, because parsing the YAML would cost every test file
// of the gateway a second. Only text is cached, so each file still gets its own document.
import { hash, randomUUID } from 'node:crypto';
import { existsSync, globSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { joinDocument as join } from '../../../apps/gateway/src/openapi/openapi-files.js';

const root = path.resolve(import.meta.dirname, '../../..');
const inputs = ['package.json', 'apps/gateway/src/openapi/{openapi-files.ts,**/*.yaml}'];

export const joinDocument: typeof join = (read) => {
  if (read) return join(read);
  const version = inputsHash();
  const file = path.join(root, 'node_modules', '.cache', `openapi-${version}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
  const text = JSON.stringify(join());
  // In watch mode, an input may have been saved in the meantime.
  if (inputsHash() === version) {
    const unfinished = `${file}.${randomUUID()}`;
    writeFileSync(unfinished, text);
    renameSync(unfinished, file);
  }
  return JSON.parse(text);
};

function inputsHash(): string {
  const names = globSync(inputs, { cwd: root }).sort();
  return hash('sha256', names.map((name) => `${name} ${hash('sha256', readFileSync(path.join(root, name)))}`).join());
}
