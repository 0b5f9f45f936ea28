import { Injectable } from '@nestjs/common';
import { entryCodeText } from '@floodgate/contracts';
import QuickLRU from 'quick-lru';

/** The most different wrong codes that count as typing errors. Only a program tries more. */
export const mistypedMax = 20;
/** Wrong codes are remembered for this long, which is longer than promotion counts abuse. */
const keptMs = 15 * 60_000;
/** The remembered accounts take about 50 MB if each has the maximum of wrong codes. */
const accountsMax = 20_000;

/** Distinguishes accounts that mistype an entry code from those that guess codes. */
@Injectable()
export class WrongCodes {
  private readonly tried = new QuickLRU<string, Set<string>>({ maxSize: accountsMax, maxAge: keptMs });

  /** Notes a wrong code. Returns true if the account has tried too many different codes in this sale. */
  isGuess(saleId: string, accountId: string, code: string): boolean {
    const key = `${accountId} ${saleId}`;
    const tried = this.tried.get(key) ?? new Set();
    const text = entryCodeText(code);
    if (tried.has(text)) return false;
    if (tried.size >= mistypedMax) return true;
    this.tried.set(key, tried.add(text));
    return false;
  }
}
