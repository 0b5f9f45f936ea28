import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { Platform } from '@floodgate/local-platform/supervisor/platform.js';
import { sandboxName, serviceNames } from '@floodgate/local-platform/supervisor/services.js';
import { eventually } from '@floodgate/local-platform/support/eventually.js';
import { fakeApp } from '@floodgate/local-platform/support/fake-clone.js';
import { ServiceWatcher } from './service-watcher.js';

/** A fake order service that answers each request with its own word and that of a library. */
const orderSaying = (word: string): string => `
  import { createServer } from 'node:http';
  import { greeting } from '../../../libs/words/src/greeting.js';
  createServer((_, response) => response.end(greeting + ' ${word}')).listen(Number(process.env.INTERNAL_PORT), '127.0.0.1');
  process.on('SIGTERM', () => process.exit(0));`;

describe('a watched service', () => {
  const root = realpathSync(mkdtempSync(path.join(tmpdir(), 'floodgate-dev-')));
  const stop = new AbortController();
  const notes: string[] = [];
  let platform: Platform;
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), text);
  };
  const answer = async (): Promise<string> => (await fetch(platform.run.services[0]!.internalUrl)).text();

  beforeAll(async () => {
    for (const file of ['package.json', 'tsconfig.base.json', 'rolldown.config.mjs', 'rolldown.packages.config.mjs'])
      cpSync(path.join(repositoryRoot(), file), path.join(root, file));
    symlinkSync(path.join(repositoryRoot(), 'node_modules'), path.join(root, 'node_modules'));
    write('libs/words/src/greeting.ts', `export const greeting: string = 'hello';`);
    write('apps/order/src/main.ts', orderSaying('first'));
    for (const app of ['order', sandboxName]) write(`dist/${app}/main.js`, fakeApp);
    let isUp = false;
    const publish = (): void => void (isUp && write('run.json', JSON.stringify(platform.run)));
    platform = new Platform({
      stateDir: root,
      logDir: path.join(root, 'logs'),
      distDir: path.join(root, 'dist'),
      without: serviceNames.filter((name) => name !== 'order'),
      // The fake apps connect to no server.
      externalUrls: { redis: 'redis://127.0.0.1', rabbitmq: 'amqp://127.0.0.1', postgres: 'postgres://127.0.0.1' },
      note: () => undefined,
      onChange: publish,
    });
    await platform.start();
    isUp = true;
    publish();
    const runFile = path.join(root, 'run.json');
    new ServiceWatcher({
      root,
      runFile,
      names: ['order'],
      note: (line) => void notes.push(line),
      stop: stop.signal,
    }).start();
  });
  afterAll(async () => {
    stop.abort();
    await platform?.stop();
    rmSync(root, { recursive: true, force: true });
  });

  it('runs the new code after a change of its source, and after one of a library', async () => {
    write('apps/order/src/main.ts', orderSaying('second'));
    await eventually(async () => expect(await answer()).toBe('hello second'));
    write('libs/words/src/greeting.ts', `export const greeting: string = 'goodbye';`);
    await eventually(async () => expect(await answer()).toBe('goodbye second'));
    await eventually(() => expect(notes.at(-1)).toMatch(/^order runs the new code after/));
  });

  it('keeps running if its build fails, and follows the next change', async () => {
    const pid = platform.pidOf('order');
    write('apps/order/src/main.ts', 'const = ;');
    await eventually(() => expect(notes.join('\n')).toMatch(/main\.ts[^]*order does not build/));
    expect(platform.pidOf('order')).toBe(pid);
    write('apps/order/src/main.ts', orderSaying('third'));
    await eventually(async () => expect(await answer()).toMatch(/ third$/));
  });
});
