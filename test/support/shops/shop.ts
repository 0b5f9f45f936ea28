import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { repositoryRoot } from '../../../tools/local-platform/src/config.js';

const run = promisify(execFile);

export interface Shop {
  /** `127.0.0.1:PORT` */
  readonly host: string;
  /** The built files by their path. */
  readonly files: ReadonlyMap<string, Buffer>;
  close(): void;
}

/** Mounts the component of docs/build/client.md, after the page's own lines that create `client` and `onLogin`. */
const mount = `
import { createClient } from '@floodgate/client';
import { createRoot } from 'react-dom/client';
const query = new URLSearchParams(location.search);
createRoot(document.body).render(<Drop client={client} saleId={query.get('sale')} onLogin={onLogin} />);
`;

/**
 * Builds the example pages of docs/build/client.md as a shop would: in a folder outside of the repository, with Vite and the npm package of
 * the client. Then serves them. The React page is under `/react/`.
 */
export async function buildShop(): Promise<Shop> {
  const root = repositoryRoot();
  const folder = mkdtempSync(path.join(tmpdir(), 'shop-'));
  try {
    const manual = readFileSync(path.join(root, 'docs/build/client.md'), 'utf8');
    const example = (language: string): string => manual.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;
    mkdirSync(path.join(folder, 'react'));
    for (const [name, text] of Object.entries({
      'package.json': '{ "private": true, "type": "module" }',
      'index.html': example('html'),
      'react/index.html': '<!doctype html><script type="module" src="main.jsx"></script>',
      'react/main.jsx': example('jsx') + example('js') + mount,
    }))
      writeFileSync(path.join(folder, name), text);
    await installClient(folder);
    linkReact(folder);
    const vite = async (...args: string[]): Promise<unknown> =>
      run(process.execPath, [path.join(root, 'node_modules/vite/bin/vite.js'), 'build', ...args], { cwd: folder });
    await vite();
    await vite('react', '--base', '/react/', '--outDir', '../dist/react');
    return await serve(readAll(path.join(folder, 'dist')));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Packs what `npm run build` has made of the client. */
export async function installClient(folder: string): Promise<void> {
  const root = repositoryRoot();
  await run('npm', ['pack', '--workspace', '@floodgate/client', '--pack-destination', folder], { cwd: root });
  const file = readdirSync(folder).find((name) => name.endsWith('.tgz'))!;
  await run('npm', ['install', `./${file}`, '--offline', '--no-audit', '--no-fund'], { cwd: folder });
}

export function linkReact(folder: string): void {
  const modules = path.join(repositoryRoot(), 'node_modules');
  for (const name of ['react', 'react-dom', 'scheduler'])
    symlinkSync(path.join(modules, name), path.join(folder, 'node_modules', name));
}

/** Reads every file below a folder. Returns the contents by the path in the URL. */
export function readAll(folder: string): Map<string, Buffer> {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return new Map(
    names.map((entry) => {
      const file = path.join(entry.parentPath, entry.name);
      return [`/${path.relative(folder, file)}`, readFileSync(file)];
    }),
  );
}

export async function serve(files: ReadonlyMap<string, Buffer>): Promise<Shop> {
  const server = createServer((request, response) => {
    const name = new URL(request.url ?? '/', 'http://shop').pathname.replace(/\/$/, '/index.html');
    response.writeHead(files.has(name) ? 200 : 404, {
      'content-type': name.endsWith('.js') ? 'text/javascript' : 'text/html; charset=utf-8',
    });
    response.end(files.get(name));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    host: `127.0.0.1:${port}`,
    files,
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}
