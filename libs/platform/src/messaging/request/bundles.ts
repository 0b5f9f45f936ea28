import type { ReplyBody } from './reply.js';

/**
 * The content type of a message with several requests of one name, or with several responses. The broker and both clients spend more on
 * a message than on what a small request asks for. Each response is sent when it is ready, so a slow request delays no other.
 */
export const bundleType = 'application/vnd.floodgate.bundle+json';

export type BundledRequest = [id: string, headers: Record<string, string>, body: string];
export type BundledReply = [id: string, reply: ReplyBody];

/** Keeps a message small, and the turn that serves it short. */
const partsMax = 128;

/** Collects the parts that one event-loop turn makes for each address, and sends them together at its end. */
export class Bundles<Part> {
  private readonly open = new Map<string, Part[]>();

  constructor(private readonly send: (parts: Part[]) => void) {}

  add(address: string, part: Part): void {
    if (this.open.size === 0) setImmediate(() => this.flush());
    const parts = this.open.getOrInsert(address, []);
    if (parts.push(part) === partsMax) this.send(parts.splice(0));
  }

  flush(): void {
    const all = [...this.open.values()];
    this.open.clear();
    for (const parts of all) if (parts.length > 0) this.send(parts);
  }
}

/** The parts of a bundle. A damaged bundle has none, so its requests time out. */
export function partsOf<Part extends BundledRequest | BundledReply>(content: Buffer): Part[] {
  try {
    const parts: unknown = JSON.parse(content.toString('utf8'));
    return Array.isArray(parts) && parts.every((part) => Array.isArray(part)) ? (parts as Part[]) : [];
  } catch {
    return [];
  }
}
