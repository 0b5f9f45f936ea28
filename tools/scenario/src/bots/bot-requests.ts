import { randomUUID } from 'node:crypto';

/**
 * Kinds of bots. They try to reserve without a valid entry token. Only `hoarder` has a valid token, and tries to get more units than the
 * limit.
 */
export const botKinds = [
  'hammer',
  'no-work',
  'forged-entry',
  'stolen-entry',
  'forged-jwt',
  'stolen-key',
  'hoarder',
] as const;
export type BotKind = (typeof botKinds)[number];

export interface BotRequest {
  kind: BotKind;
  account: string;
  path: string;
  token: string;
  from: string;
  key?: string;
  body: object;
}

/** The data that bots know: everything that buyers send, and the bots' own accounts. */
export interface BotScene {
  gatewayUrl: string;
  saleId: string;
  itemId: string;
  /** Part of each account name, so that sales do not share accounts. */
  crowd: string;
  /** Valid bearer tokens of the bots and of the hoarders, one per account. */
  tokens: { bots: readonly string[]; hoarders: readonly string[] };
  /** Each attempt of a buyer, with the buyer's token and address. */
  victims: readonly { buyer: string; key: string; token: string; from: string }[];
}

export const botName = (sale: string, nth: number): string => `bot-${sale}-${nth}`;
export const hoarderName = (sale: string, nth: number): string => `hoarder-${sale}-${nth}`;

/** Half of the hoarders share one /64 (an IPv6 network) and change their address within it; the others use another /64 for each request. */
export const sharesNetwork = (nth: number): boolean => nth % 2 === 0;

/** Generates the bots' requests. Kinds and accounts take turns, and the address changes each time. */
export class BotRequests {
  private made = 0;
  private readonly path: string;

  /** @param entryTokens of buyers and hoarders, by account; none before the opening */
  constructor(
    private readonly scene: BotScene,
    private readonly entryTokens: ReadonlyMap<string, string>,
  ) {
    this.path = `/v1/sales/${scene.saleId}`;
  }

  next(): BotRequest {
    const n = this.made++;
    const { tokens, victims, crowd } = this.scene;
    const nthHoarder = n % tokens.hoarders.length;
    const nthBot = n % tokens.bots.length;
    const hoarder = hoarderName(crowd, nthHoarder);
    const kind = this.kindOf(n, hoarder);
    const [account, token] =
      kind === 'hoarder' ? [hoarder, tokens.hoarders[nthHoarder]!] : [botName(crowd, nthBot), tokens.bots[nthBot]!];
    const victim = victims[n % victims.length]!;
    const common = {
      kind,
      account,
      token,
      from: this.addressOf(kind, n, victim.from),
      path: `${this.path}/reservations`,
      key: randomUUID() as string,
    };
    const stolen = this.entryTokens.get(victim.buyer) ?? 'none';
    switch (kind) {
      case 'hammer':
        return n % 4 === 0 ? this.requesting(common, {}) : { ...common, body: this.body('none') };
      case 'no-work':
        return this.requesting(common, { solution: Buffer.from(`{"solution":{"counter":${n}}}`).toString('base64') });
      case 'forged-entry':
        return { ...common, body: this.body(forged(stolen, n)) };
      case 'stolen-entry':
        return { ...common, body: this.body(stolen) };
      case 'forged-jwt':
        return { ...common, key: victim.key, token: forgedJwt(victim.token, n), body: this.body(stolen) };
      case 'stolen-key':
        return { ...common, key: victim.key, body: this.body(stolen) };
      case 'hoarder':
        return { ...common, body: this.body(this.entryTokens.get(account) ?? 'none') };
    }
  }

  /** Before the opening no entry tokens exist, so bots use the kinds that need none. */
  private kindOf(n: number, hoarder: string): BotKind {
    const kind = botKinds[n % botKinds.length]!;
    const ready = kind === 'hoarder' ? this.entryTokens.has(hoarder) : this.entryTokens.size > 0;
    return ready ? kind : n % 2 === 0 ? 'hammer' : 'forged-jwt';
  }

  private requesting({ key: _, ...common }: Omit<BotRequest, 'body'>, body: object): BotRequest {
    return { ...common, path: `${this.path}/entry-token`, body };
  }

  private body(entryToken: string): object {
    return { entryToken, items: [{ itemId: this.scene.itemId, quantity: 1 }] };
  }

  /**
   * The value of X-Forwarded-For. The proxy appends the true address; a bot can forge the part before it, here with a buyer's
   * address.
   */
  private addressOf(kind: BotKind, n: number, victimAddress: string): string {
    const shared = kind === 'hoarder' ? sharesNetwork(n % this.scene.tokens.hoarders.length) : n % 3 === 0;
    // Other bots must not use up the rate limit of the hoarders' network.
    const own = shared
      ? `2001:db8:1:${kind === 'hoarder' ? 1 : 2}::${(n % 65_536).toString(16)}`
      : `2001:db8:2:${(n % 65_536).toString(16)}::1`;
    return n % 2 === 0 ? own : `${victimAddress}, ${own}`;
  }
}

/** A valid token with one changed character in its signature, or an invented one. */
function forged(token: string, n: number): string {
  if (n % 2 === 0) return `et2.0.${Buffer.from(String(n)).toString('base64url')}.${'A'.repeat(43)}`;
  return token.slice(0, -2) + (token.at(-2) === 'A' ? 'B' : 'A') + token.slice(-1);
}

/** A buyer's token with a wrong signature, or with the algorithm `none`. */
function forgedJwt(token: string, n: number): string {
  const [, payload = '', signature = ''] = token.split('.');
  if (n % 4 < 2)
    return `${token.slice(0, -signature.length)}${signature.startsWith('A') ? 'B' : 'A'}${signature.slice(1)}`;
  return `${Buffer.from('{"alg":"none","typ":"JWT"}').toString('base64url')}.${payload}.${signature}`;
}
