import { createContext, runInContext, type Context } from 'node:vm';
import type { Project } from './project.js';

/** Stands in for the native networking module. Like it, `whatwg-fetch` on top cannot stream a response. */
class XMLHttpRequest {
  status = 0;
  responseText = '';
  onload?: () => void;
  onerror?: () => void;
  private url = '';
  private responseHeaders = '';
  private readonly aborted = new AbortController();
  private readonly init = { method: 'GET', headers: new Headers(), signal: this.aborted.signal };

  open(method: string, url: string): void {
    [this.init.method, this.url] = [method, url];
  }

  setRequestHeader(name: string, value: string): void {
    this.init.headers.set(name, value);
  }

  getAllResponseHeaders(): string {
    return this.responseHeaders;
  }

  abort(): void {
    this.aborted.abort();
  }

  send(body: string | null): void {
    void this.load(body).then(this.onload, this.onerror);
  }

  private async load(body: string | null): Promise<void> {
    const response = await fetch(this.url, { ...this.init, body });
    this.status = response.status;
    this.responseHeaders = [...response.headers].map((pair) => pair.join(': ')).join('\r\n');
    this.responseText = await response.text();
  }
}

/** An empty JavaScript realm with the two libraries that give React Native its `fetch` and `AbortController`. */
export function reactNativeRealm(project: Project, appPolyfills: object): Context {
  const timers = { setTimeout, clearTimeout, setInterval, clearInterval, performance };
  const realm = createContext({ ...timers, XMLHttpRequest, URLSearchParams, atob, btoa, ...appPolyfills });
  runInContext(
    'var window = globalThis, self = globalThis; delete Intl.PluralRules; delete Array.prototype.toSorted',
    realm,
  );
  for (const file of ['abort-controller/dist/abort-controller.umd.js', 'whatwg-fetch/dist/fetch.umd.js'])
    runInContext(project.read(`node_modules/${file}`), realm);
  return realm;
}
