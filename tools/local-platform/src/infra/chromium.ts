import { provideFromDebian } from './apt.js';

/**
 * Playwright's options for a Chromium without a window, which reaches only this machine. Installs it if necessary.
 * @param hosts addresses by the host that a page names, such as `{ 'localhost:5173': '127.0.0.1:40123' }`
 */
export async function chromiumOptions(
  hosts: Readonly<Record<string, string>> = {},
): Promise<{ executablePath: string; args: string[] }> {
  const rules = Object.entries(hosts).map(([host, address]) => `MAP ${host} ${address}`);
  return {
    executablePath: await provideChromium(),
    args: [
      `--host-resolver-rules=${[...rules, 'MAP * ~NOTFOUND', 'EXCLUDE 127.0.0.1'].join(', ')}`,
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  };
}

/** The headless shell is Chromium without windows: it needs a quarter of the CPU time to open a page. */
const provideChromium = (): Promise<string> =>
  provideFromDebian(
    'chromium-headless-shell',
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome',
  );
