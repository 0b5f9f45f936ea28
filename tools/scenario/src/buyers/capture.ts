import type { Stage } from '../stage.js';
import type { Responded } from './http-client.js';
import { persist } from './persist.js';

/** Pays on a page of the sandbox provider. @returns its response; null if there was none in time */
export function capture(stage: Stage, redirectUrl: string, withinMs: number): Promise<Responded | null> {
  const { origin, pathname, search } = new URL(redirectUrl);
  const call = { method: 'POST', path: pathname + search, body: { outcome: 'capture' } } as const;
  return persist(() => stage.providerAt(origin).call(call), { pauses: stage.pauses, untilMs: Date.now() + withinMs });
}
