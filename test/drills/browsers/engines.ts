import { globSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@jest/globals';
import { freePort } from '@floodgate/platform/testing';
import { provideFromDebian } from '../../../tools/local-platform/src/infra/apt.js';
import { provideProgram } from '../../../tools/local-platform/src/infra/conda-programs.js';
import { eventually } from '../../support/eventually.js';

interface Launch {
  /** An empty home folder. */
  home: string;
  /** Where the driver must listen. */
  port: number;
  /** Starts a process that ends with the browser, and returns its log file. */
  start: (command: string, args: string[], env?: Record<string, string>) => string;
}

/** Each installs and starts its WebDriver server, and returns the capabilities for a session. */
export const engines = {
  async WebKit({ home, port, start }) {
    const [xvfb, driver] = [
      await provideFromDebian('xvfb', 'Xvfb'),
      await provideFromDebian('webkit2gtk-driver', 'WebKitWebDriver'),
    ];
    // WebKitGTK has no headless mode.
    const log = start(xvfb, ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '800x1000x24']);
    const display = (): string | undefined => /^(\d+)\n/m.exec(readFileSync(log, 'utf8'))?.[1];
    await eventually(() => expect(display()).toBeDefined());
    // Without an installed locale, `navigator.language` is "C".
    const LANG = 'en_GB.UTF-8';
    symlinkSync('/usr/lib/locale/C.utf8', path.join(home, LANG));
    start(driver, [`--port=${port}`, '--host=127.0.0.1'], { DISPLAY: `:${display()}`, LOCPATH: home, LANG });
    const [binary] = globSync('/usr/lib/*/webkit2gtk-4.*/MiniBrowser');
    // ITP is Safari's tracking prevention, which restricts storage.
    return { 'webkitgtk:browserOptions': { binary, args: ['--automation', '--enable-itp'] } };
  },

  async Firefox({ home, port, start }) {
    const binary = await provideFromDebian('firefox-esr', 'firefox-esr', 'firefox');
    start(provideProgram('geckodriver'), [
      `--port=${port}`,
      `--websocket-port=${await freePort()}`,
      `--profile-root=${home}`,
    ]);
    const prefs = {
      'intl.accept_languages': 'en-GB',
      // Background services must not get around the proxy.
      'network.dns.disabled': true,
      'network.trr.mode': 5,
      'network.proxy.allow_bypass': false,
      'network.proxy.failover_direct': false,
      'network.captive-portal-service.enabled': false,
      'network.connectivity-service.enabled': false,
    };
    return { 'moz:firefoxOptions': { binary, args: ['-headless'], prefs } };
  },

  async Chromium({ home, port, start }) {
    start(await provideFromDebian('chromium-driver', 'chromedriver'), [`--port=${port}`]);
    const args = [
      '--headless',
      // Playwright's defaults, which a container's root user needs.
      '--no-sandbox',
      '--disable-dev-shm-usage',
      '--accept-lang=en-GB',
      `--user-data-dir=${home}/profile`,
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
      '--disable-background-networking',
      '--disable-component-update',
    ];
    return { 'goog:chromeOptions': { args } };
  },
} satisfies Record<string, (launch: Launch) => Promise<object>>;

export type Engine = keyof typeof engines;
