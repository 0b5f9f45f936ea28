import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from '@jest/globals';
import { freePort } from '@floodgate/platform/testing';
import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { signalIfRunning, spawnOwned } from '../../../tools/local-platform/src/process/owned-process.js';
import { eventually } from '../../support/eventually.js';
import { engines, type Engine } from './engines.js';

const patiently = { timeoutMs: 30_000 };
const noDesktop = { NO_AT_BRIDGE: '1', GSETTINGS_BACKEND: 'memory', DBUS_SESSION_BUS_ADDRESS: 'disabled:' };

/** Runs `visit` in a fresh profile that reaches only this machine, then quits the browser. */
export async function inFreshBrowser(engine: Engine, visit: (tab: Tab) => Promise<void>): Promise<void> {
  const home = mkdtempSync(path.join(tmpdir(), 'floodgate-browser-'));
  const children: ChildProcess[] = [];
  const start = (command: string, args: string[], more = {}): string => {
    const logFile = path.join(home, `${path.basename(command)}.log`);
    const env = { PATH: loadToolsConfig().PATH, HOME: home, TMPDIR: home, TZ: 'Europe/Berlin', ...noDesktop, ...more };
    children.unshift(spawnOwned({ command, args, env, logFile }));
    return logFile;
  };
  const deadEnd = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  try {
    await once(deadEnd, 'listening');
    const httpProxy = `127.0.0.1:${(deadEnd.address() as AddressInfo).port}`;
    const proxy = { proxyType: 'manual', httpProxy, sslProxy: httpProxy, noProxy: ['127.0.0.1'] };
    const port = await freePort();
    const alwaysMatch = { ...(await engines[engine]({ home, port, start })), proxy };
    const driver = `http://127.0.0.1:${port}`;
    await eventually(async () => void (await send('GET', `${driver}/status`)), patiently);
    const { sessionId } = await send<{ sessionId: string }>('POST', `${driver}/session`, {
      capabilities: { alwaysMatch },
    });
    const session = `${driver}/session/${sessionId}`;
    await send('POST', `${session}/window/rect`, { width: 500, height: 900 });
    await visit(new Tab(session));
    await send('DELETE', session);
  } finally {
    for (const { pid = 0 } of children) signalIfRunning(-pid, 'SIGTERM');
    deadEnd.close();
    await rm(home, { recursive: true, force: true, maxRetries: 10 });
  }
}

const inPage = `const within = (root) => [...root.querySelectorAll('*')].flatMap((one) => [one, ...(one.shadowRoot ? within(one.shadowRoot) : [])]);
  const shown = (root) => within(root).filter((one) => one.getClientRects().length > 0);`;
const textScript = `return shown(document).filter((one) => one === document.body || one.parentNode.host).map((one) => one.innerText).join(' ')`;
const findScript = `const [selector, name] = arguments;
  const nameOf = (one) => (one.getAttribute('aria-label') ?? (one.labels?.[0] ?? one).innerText).trim();
  const element = shown(shown(document).find((one) => one.matches('dialog:modal')) ?? document)
    .find((one) => one.matches(selector) && new RegExp(name).test(nameOf(one)));
  if (!element) return null;
  element.scrollIntoView({ block: 'center', behavior: 'instant' });
  const box = element.getBoundingClientRect();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
  return element.contains(element.getRootNode().elementFromPoint(x, y)) ? { element, x, y } : null;`;
const framesScript = 'requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(arguments[0])))';

interface Found {
  element: Record<string, string>;
  x: number;
  y: number;
}

/** A tab under W3C WebDriver, because Playwright drives only its own patched builds of WebKit and Firefox. It sees into shadow roots. */
export class Tab {
  constructor(private readonly session: string) {}

  goto(url: string): Promise<void> {
    return send('POST', `${this.session}/url`, { url });
  }

  url(): Promise<string> {
    return this.run('return location.href');
  }

  text(): Promise<string> {
    return this.run(textScript);
  }

  shows(text: string | RegExp): Promise<void> {
    return eventually(async () => expect(await this.text()).toMatch(text), patiently);
  }

  async tap(name: RegExp): Promise<void> {
    const { x, y } = await this.find('button, a', name);
    const actions = [
      { type: 'pointerMove', x, y },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ];
    await send('POST', `${this.session}/actions`, { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  async type(label: RegExp, text: string): Promise<void> {
    const { element } = await this.find('input, textarea', label);
    await send('POST', `${this.session}/element/${Object.values(element)[0]}/value`, { text });
  }

  /** Waits until the element is uncovered and has stopped moving. */
  private async find(selector: string, name: RegExp): Promise<Found> {
    let found: Found | null = null;
    await eventually(async () => {
      const before = found;
      // The page reacts to scrolling only after a frame, for example by removing the checkout bar.
      if (before) await send('POST', `${this.session}/execute/async`, { script: framesScript, args: [] });
      found = await this.run(findScript, selector, name.source);
      if (!found) throw new Error(`no ${selector} named ${String(name)} in: ${await this.text()}`);
      expect(found).toEqual(before);
    }, patiently);
    return found!;
  }

  private run<T>(script: string, ...args: string[]): Promise<T> {
    return send('POST', `${this.session}/execute/sync`, { script: inPage + script, args });
  }
}

async function send<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body && { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(90_000),
  }).catch((cause: unknown) => {
    throw new Error(`${method} ${url} got no answer`, { cause });
  });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}
