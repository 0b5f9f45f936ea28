/**
 * @seconds 360
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { startBrowser } from '../support/browser/browser.js';
import { takePicture, withPicturesOnFailure } from '../support/browser/picture.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { provideShellTools } from './on-call/terminal.js';
import { ReaderBrowser } from './tutorial/reader-browser.js';
import { ReaderShell } from './tutorial/reader-shell.js';
import { stepsOf, type Place, type Step } from './tutorial/tutorial-steps.js';

/** Both readers use one platform, so the second has a shop of another name. */
const readers = [
  { locale: 'en-GB', file: 'docs/start/first-sale.md', shop: 'my-shop' },
  { locale: 'zh-CN', file: 'docs/zh-CN/first-sale.md', shop: 'my-other-shop' },
];
/** The tutorial has the reader wait up to five minutes for its two openings, on top of a test's usual three. */
const readingMs = 8 * 60_000;

describe('promise: the tutorial works exactly as it is written, in the terminal and in the console', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-first-sale-'));
  let platform: Platform;
  let browser: Browser;
  beforeAll(async () => {
    // `npm run up` has a mailbox too, which changes the login page.
    [platform, browser] = await Promise.all([startPlatform({ mailbox: true }), startBrowser()]);
    await provideShellTools(platform.logDir);
    // With this file, `floodgate` finds the platform as it finds that of `npm run up`.
    writeFileSync(path.join(folder, 'run.json'), JSON.stringify(platform.run));
  });
  afterAll(async () => {
    await browser?.close();
    await platform?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it('has the same commands and outputs in both languages', () => {
    const [english, chinese] = readers.map(({ file }) => stepsOf(file).filter(({ kind }) => kind === 'run'));
    expect(chinese).toEqual(english);
  });

  // Both mostly wait, for the openings.
  it.concurrent.each(readers)('$file', follow, readingMs);

  async function follow({ locale, file, shop }: (typeof readers)[number]): Promise<void> {
    const context = await browser.newContext({ locale, viewport: { width: 1280, height: 900 } });
    const reader = new ReaderBrowser(await context.newPage());
    const shell = new ReaderShell(folder);
    const outputs = new Map<string, string>();
    const open: Record<Place, () => Promise<void>> = {
      order: async () => reader.openNewestOrder(await shell.run('echo "$order"\n')),
      storefront: () => reader.openStorefront(),
      console: () => reader.backToConsole(),
      account: () => reader.openAccountMenu(),
    };
    const play = async (step: Step): Promise<void> => {
      if (step.kind === 'use') return reader.use(step.name, step.value?.replace('my-shop', shop) ?? null);
      if (step.kind === 'schedule') return reader.schedule(step.name, step.minutes);
      if (step.kind === 'read') return reader.read(step.text);
      if (step.kind === 'open') return open[step.what]();
      const saleId = step.commands.includes('SALE_ID') ? await reader.endOfLink() : '';
      const typed = step.commands.replace('http://127.0.0.1:8080', platform.run.gatewayUrl).replace('my-shop', shop);
      const output = await shell.run(typed.replace('SALE_ID', saleId));
      for (const line of step.prints) expect(output).toMatch(patternOf(line));
      outputs.set(step.commands, output);
    };
    const playAll = async (): Promise<void> => {
      await reader.page.goto(`${platform.run.gatewayUrl}/console/`);
      for (const [at, step] of stepsOf(file).entries()) {
        await play(step);
        if (step.kind === 'read') await takePicture(reader.page, `tutorial-${locale}-${at}`);
      }
    };
    await withPicturesOnFailure(`tutorial-${locale}`, () => context.pages(), playAll).finally(() => shell.stop());
    const outputOf = (command: string) => [...outputs].find(([commands]) => commands.includes(command))?.[1];
    expect(outputOf('npm run up')).toBe('npm run up -- --detach');
    // The repeated request gets the same reservation.
    expect(outputOf('tap ann')).toMatch(/^(\S+)\n\1\nSOLD_OUT$/);
  }
});

/** Matches a whole line. `…` stands for any text, and a blank for any number of blanks. */
function patternOf(line: string): RegExp {
  const escaped = line.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('…', '.*').replaceAll(/ +/g, ' +')}$`, 'm');
}
