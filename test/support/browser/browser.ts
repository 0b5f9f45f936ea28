import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { AxeBuilder } from '@axe-core/playwright';
import { chromium, type Browser, type Page } from 'playwright-core';

import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { canInstall, install } from '../../../tools/local-platform/src/infra/apt.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';
import { floodgateDir } from '../../../tools/local-platform/src/supervisor/clone-platform.js';

/**
 * Starts Chromium without a window. It reaches only this machine.
 * @param hosts addresses by the host that a page names, such as `{ 'localhost:5173': '127.0.0.1:40123' }`
 */
export async function startBrowser(hosts: Readonly<Record<string, string>> = {}): Promise<Browser> {
  const rules = Object.entries(hosts).map(([host, address]) => `MAP ${host} ${address}`);
  return chromium.launch({
    executablePath: await provideChromium(),
    args: [
      `--host-resolver-rules=${[...rules, 'MAP * ~NOTFOUND', 'EXCLUDE 127.0.0.1'].join(', ')}`,
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
}

/**
 * What axe finds wrong on a page. It needs a quarter of its usual time, because it lists only faults, and opens no
 * other page for its work.
 */
export async function accessibilityErrors(page: Page): Promise<string[]> {
  const axe = new AxeBuilder({ page }).options({ resultTypes: ['violations'] }).setLegacyMode();
  const { violations } = await axe.analyze();
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id} ${target.join(' ')} ${failureSummary}`),
  );
}

/**
 * Finds Chromium, and installs it if possible. Otherwise throws an error that says what is missing. The headless shell is Chromium without
 * windows: it needs a quarter of the CPU time to open a page.
 */
async function provideChromium(): Promise<string> {
  const find = (): string | undefined =>
    findBinary(loadToolsConfig().PATH, 'chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome');
  const found = find();
  if (found) return found;
  if (!canInstall())
    throw new Error('missing on this machine: chromium; install it, or run as root on Debian or Ubuntu');
  const folder = path.join(floodgateDir(), 'logs');
  mkdirSync(folder, { recursive: true });
  const logName = path.join(folder, 'apt.log');
  await install(['chromium-headless-shell'], logName);
  const installed = find();
  if (!installed) throw new Error('chromium is still missing, though apt-get installed its package');
  return installed;
}
