import { Injectable } from '@nestjs/common';
import { mailboxOf, personOf, type Block } from '@floodgate/contracts';

interface Entry {
  version: number;
  blocked: boolean;
  untilMs: number;
}

/** People who may not buy, by `personOf` their accounts. Changes may arrive twice and out of order, so each entry has a version. */
@Injectable()
export class BlockList {
  /** All changes up to this version are known. Null before the first listing. */
  version: number | null = null;
  private readonly entries = new Map<string, Entry>();
  /** The people among the entries whose address has a `+tag`, by their mailbox. */
  private readonly tagged = new Map<string, Set<string>>();

  apply(entries: readonly Block[]): void {
    for (const { accountId, version, blocked, untilMs } of entries) {
      const person = personOf(accountId);
      const known = this.entries.get(person);
      if (!known || version > known.version)
        this.entries.set(person, { version, blocked, untilMs: untilMs ?? Infinity });
      const mailbox = mailboxOf(person);
      if (mailbox !== person) this.tagged.set(mailbox, (this.tagged.get(mailbox) ?? new Set<string>()).add(person));
    }
  }

  /** @param nowMs by the platform's clock */
  isBlocked(accountId: string, nowMs: number): boolean {
    const entry = this.entries.get(personOf(accountId));
    return entry !== undefined && entry.blocked && nowMs < entry.untilMs;
  }

  /** Whether any spelling of the account's mailbox is blocked. They share one entry in a raffle. */
  isMailboxBlocked(accountId: string, nowMs: number): boolean {
    const mailbox = mailboxOf(accountId);
    return [mailbox, ...(this.tagged.get(mailbox) ?? [])].some((person) => this.isBlocked(person, nowMs));
  }

  /** Drops expired and lifted blocks, up to {@link version} only: otherwise a late message could restore one. */
  forgetPast(nowMs: number): void {
    if (this.version === null) return;
    for (const [person, { version, blocked, untilMs }] of this.entries) {
      if (version <= this.version && (!blocked || untilMs < nowMs - keptAfterEndMs)) this.entries.delete(person);
    }
    for (const [mailbox, people] of this.tagged)
      if (!people.values().some((person) => this.entries.has(person))) this.tagged.delete(mailbox);
  }
}

/** Expired blocks are kept for this long, which is longer than a message can take to reach a gateway. */
const keptAfterEndMs = 10 * 60_000;
