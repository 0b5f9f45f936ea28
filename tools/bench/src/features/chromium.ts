import { createRequire } from 'node:module';
import type { Browser } from 'playwright-core';

import { chromiumOptions } from '@floodgate/local-platform/infra/chromium.js';

/** Starts when the first page needs it. */
export class Chromium {
  private browser: Promise<Browser> | undefined;

  get(): Promise<Browser> {
    // Playwright finds its own files by their paths, so it can't be bundled.
    const { chromium } = createRequire(import.meta.url)('playwright-core') as typeof import('playwright-core');
    const ownSignals = { handleSIGINT: false, handleSIGTERM: false, handleSIGHUP: false };
    return (this.browser ??= chromiumOptions().then((options) => chromium.launch({ ...options, ...ownSignals })));
  }

  async stop(): Promise<void> {
    await (await this.browser?.catch(() => undefined))?.close();
  }
}
