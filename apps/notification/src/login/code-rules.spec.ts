import { describe, expect, it } from '@jest/globals';
import { linkLifeMs, MailboxLimits, triesMax, type SentMail } from './code-rules.js';

const minute = 60_000;
const day = 1_440 * minute;

/** A mailbox on a fake clock. Every request has solved its puzzle. */
class Mailbox {
  nowMs = 0;
  readonly mails: { mail: string; client: string; atMs: number; code: string | null }[] = [];

  constructor(private readonly known: readonly string[] = []) {}

  /** @returns whether the request got a code */
  request(mail: string, client: string): boolean {
    const sent = this.mails.map(({ atMs, code, ...rest }): SentMail => {
      return { ...rest, ageMs: this.nowMs - atMs, hasCode: code !== null, hasLink: true, isUsed: false };
    });
    const limits = new MailboxLimits({ mail, client, hasSolvedPuzzle: true }, sent);
    const code = limits.waitMs === 0 ? '0'.repeat(limits.codeLength) : null;
    if (code !== null || limits.needsLink(this.known.includes(mail)))
      this.mails.push({ mail, client, atMs: this.nowMs, code });
    return code !== null;
  }

  /** For how much longer the link in the newest mail to this address works. */
  linkLeftMs(mail: string): number {
    return (this.mails.findLast((sent) => sent.mail === mail)?.atMs ?? -Infinity) + linkLifeMs - this.nowMs;
  }

  /** For one day, 20 clients take turns with a request each minute. */
  attack(spelling: (count: number) => string, meanwhile?: () => void): void {
    for (let count = 0; this.nowMs < day; count++) {
      this.request(spelling(count), `bot ${count % 20}`);
      if (count % 7 === 6) meanwhile?.();
      this.nowMs += minute;
    }
  }
}

/** Gmail ignores the dots, so each number gives another spelling of annabellelee@gmail.com. */
const dotted = (count: number): string =>
  `${Array.from('annabellelee', (letter, at) => (at < 11 && ((count + 2) >> at) & 1 ? `${letter}.` : letter)).join('')}@gmail.com`;
const tagged = (count: number): string => `annabellelee+${count}@gmail.com`;
const mixed = (count: number): string => (count % 2 ? tagged(count) : dotted(count));

describe('while 20 clients request codes for a mailbox all day', () => {
  it.each([
    ['her own address', 'annabelle.lee@gmail.com', () => 'annabelle.lee@gmail.com', false],
    ['tags', 'annabelle.lee@gmail.com', tagged, false],
    ['tags and dots', 'annabellelee@gmail.com', mixed, false],
    ['tags and dots', 'annabelle.lee+shop@gmail.com', mixed, true],
  ])('with %s, %s always gets a code or has a link that lasts', (_how, own, spelling, isKnown) => {
    const mailbox = new Mailbox(isKnown ? [own] : []);
    const leftMs: number[] = [];
    mailbox.attack(spelling, () => {
      mailbox.request(own, 'bot 0');
      leftMs.push(mailbox.linkLeftMs(own));
    });
    expect(Math.min(...leftMs)).toBeGreaterThanOrEqual(30 * minute);
  });

  it('with tags, the address without one gets a short code', () => {
    const mailbox = new Mailbox();
    mailbox.attack(tagged);
    expect(mailbox.request('annabelle.lee@gmail.com', 'bot 0')).toBe(true);
    expect(mailbox.mails.at(-1)?.code).toHaveLength(6);
  });

  it('invented spellings cannot flood it', () => {
    const mailbox = new Mailbox();
    mailbox.attack(mixed);
    expect(mailbox.mails.length).toBeLessThanOrEqual(2 * (8 + 2 * 48));
  });

  it('one spelling gets 56 mails at most, and guessing stays hopeless', () => {
    const mailbox = new Mailbox();
    mailbox.attack(() => 'ann@shop.example');
    expect(mailbox.mails.length).toBeLessThanOrEqual(56);
    const chance = mailbox.mails.reduce((sum, { code }) => sum + (code ? triesMax / 10 ** code.length : 0), 0);
    expect(chance).toBeLessThan(1 / 66_000);
  });
});
