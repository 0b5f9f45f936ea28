import { Injectable } from '@nestjs/common';
import { accountKeyOf, letterCaseKey, personKey, type Block } from '@floodgate/contracts';

interface Entry {
  version: number;
  blocked: boolean;
  untilMs: number;
}

/** People who may not buy. Changes may arrive twice and out of order, so each entry has a version. */
@Injectable()
export class BlockList {
  /** All changes up to this version are known. Null before the first listing. */
  version: number | null = null;
  /**
   * By the key of the person (with the merchant, if the block has one), and then by the address. Earlier releases have blocked and unblocked each `+tag` by itself, so a lifted block
   * of one address must not replace the block of another.
   */
  private readonly people = new Map<string, Map<string, Entry>>();
  private revision = 0;
  private nextExpiryMs = Infinity;

  apply(entries: readonly Block[]): void {
    for (const { accountId, merchantId, version, blocked, untilMs } of entries) {
      const person = accountKeyOf(personKey(accountId), merchantId);
      const addresses = this.people.getOrInsertComputed(person, () => new Map<string, Entry>());
      const address = letterCaseKey(accountId);
      const known = addresses.get(address);
      if (known && version <= known.version) continue;
      addresses.set(address, { version, blocked, untilMs: untilMs ?? Infinity });
      this.revision++;
      this.nextExpiryMs = Math.min(this.nextExpiryMs, untilMs ?? Infinity);
    }
  }

  /** A number that grows whenever a block is added, lifted or expires. */
  revisionAt(nowMs: number): number {
    if (nowMs < this.nextExpiryMs) return this.revision;
    this.nextExpiryMs = this.people
      .values()
      .flatMap((addresses) => addresses.values())
      .reduce((next, { untilMs }) => (untilMs > nowMs ? Math.min(next, untilMs) : next), Infinity);
    return ++this.revision;
  }

  /**
   * Whether any spelling of the account is blocked, either everywhere or for the merchant.
   * @param nowMs by the platform's clock
   */
  isBlocked(accountId: string, nowMs: number, merchantId?: string): boolean {
    if (this.people.size === 0) return false;
    const person = personKey(accountId);
    return this.hasBlock(person, nowMs) || this.hasBlock(accountKeyOf(person, merchantId), nowMs);
  }

  private hasBlock(key: string, nowMs: number): boolean {
    const addresses = this.people.get(key);
    return addresses !== undefined && addresses.values().some(({ blocked, untilMs }) => blocked && nowMs < untilMs);
  }

  /** Drops expired and lifted blocks, up to {@link version} only: otherwise a late message could restore one. */
  forgetPast(nowMs: number): void {
    if (this.version === null) return;
    for (const [person, addresses] of this.people) {
      for (const [address, { version, blocked, untilMs }] of addresses)
        if (version <= this.version && (!blocked || untilMs < nowMs - keptAfterEndMs)) addresses.delete(address);
      if (addresses.size === 0) this.people.delete(person);
    }
  }
}

/** Expired blocks are kept for this long, which is longer than a message can take to reach a gateway. */
const keptAfterEndMs = 10 * 60_000;
