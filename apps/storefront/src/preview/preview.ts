/**
 * Runs before the storefront in the console's frame, and stands in for the gateway and for the browser's storage. So the unchanged
 * storefront shows a draft, sends no request, and leaves nothing behind. It imports only types: shared code would split the scripts that
 * buyers load.
 */
import type { Preview, PreviewEvent } from '@floodgate/pages';

const emit = (event: PreviewEvent): void => parent.postMessage(event, location.origin);

const given = new Promise<Preview & { sinceMs: number }>((resolve) =>
  addEventListener('message', ({ source, origin, data }: MessageEvent<Preview>) => {
    // Other sites must not make this host show their content.
    if (source === parent && origin === location.origin && data.description)
      resolve({ ...data, sinceMs: performance.now() });
  }),
);

const refusal = (status: number, code: string): Response =>
  Response.json({ type: `urn:floodgate:problem:${code}`, title: code, status, code }, { status });

let refusedAtMs = -Infinity;

async function respond(url: string, method: string): Promise<Response> {
  const { description, stock, login, nowMs, sinceMs } = await given;
  if (method !== 'GET' && method !== 'HEAD') {
    // One press can cause several requests.
    if (performance.now() - refusedAtMs > 3_000) emit('refused');
    refusedAtMs = performance.now();
    return refusal(403, 'FORBIDDEN');
  }
  const responses: Record<string, object> = {
    time: { now: new Date(nowMs + performance.now() - sinceMs).toISOString() },
    login,
    description,
    stock,
  };
  const found = responses[new URL(url, location.href).pathname.split('/').at(-1) ?? ''];
  return found ? Response.json(found) : refusal(404, 'NOT_FOUND');
}

function memory(): Storage {
  const values = new Map<string, string>();
  return {
    get length() {
      return values.size;
    },
    key: (at) => [...values.keys()][at] ?? null,
    getItem: (key) => values.get(key) ?? null,
    setItem: (key, value) => void values.set(key, value),
    removeItem: (key) => void values.delete(key),
    clear: () => values.clear(),
  };
}

/** The frame stays on the sale and its products. The shop's own pages open in another tab. */
function follow(event: MouseEvent): void {
  const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
  if (!link || link.download || link.href.split('?product=')[0] === location.href.split('?product=')[0]) return;
  if (link.origin === location.origin) event.preventDefault();
  else link.target = '_blank';
}

globalThis.fetch = (url, init) => respond(url instanceof Request ? url.url : String(url), init?.method ?? 'GET');
for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(globalThis, name, { value: memory() });
addEventListener('click', follow, { capture: true });
emit('ready');
