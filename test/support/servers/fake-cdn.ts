import type { EdgeResponse } from './edge-client.js';

interface Rules {
  /** The directives of `Cache-Control` that keep a response out of the cache. */
  readonly obeys: readonly string[];
  /** For a response without `max-age`. */
  readonly defaultSeconds: number;
}

/** What their documentation says, for a rule that caches all paths. CloudFront has a minimum TTL of 0. */
export const cdnRules = {
  Cloudflare: { obeys: ['private', 'no-store', 'no-cache'], defaultSeconds: 7_200 },
  CloudFront: { obeys: ['private', 'no-store', 'no-cache'], defaultSeconds: 86_400 },
  Fastly: { obeys: ['private'], defaultSeconds: 3_600 },
} as const satisfies Record<string, Rules>;

/** A shared cache. It assumes the worst for all three: its key is only the URL, whatever `Authorization` and `Vary` say. */
export class FakeCdn {
  private readonly copies = new Map<string, { response: EdgeResponse; untilMs: number }>();

  constructor(
    private readonly originUrl: string,
    private readonly rules: Rules,
  ) {}

  async get(path: string, sent: Record<string, string>): Promise<EdgeResponse> {
    const copy = this.copies.get(path);
    if (copy && Date.now() < copy.untilMs) return copy.response;
    const fetched = await fetch(this.originUrl + path, { headers: sent });
    const response = {
      status: fetched.status,
      headers: Object.fromEntries(fetched.headers),
      body: await fetched.text(),
    };
    const control = response.headers['cache-control'] ?? '';
    const seconds = Number(/max-age=(\d+)/.exec(control)?.[1] ?? this.rules.defaultSeconds);
    if (!this.rules.obeys.some((directive) => control.includes(directive)))
      this.copies.set(path, { response, untilMs: Date.now() + seconds * 1_000 });
    return response;
  }
}
