import { Injectable } from '@nestjs/common';
import {
  accept,
  because,
  refuse,
  type Cause,
  type Outcome,
  type Refusal,
  type SaleWarning,
} from '@floodgate/contracts';
import { AudienceMembers } from '../audience-members.js';
import { warningOf } from '../preflight/check-rows.js';
import { placeOf } from '../preflight/item-names.js';
import { idOfItem, type Sale } from '../sale.js';
import { DraftCodes } from './draft-codes.js';

/** Finds data that a sale's fields don't show, and that nobody can read back: imported codes and uploaded audiences. */
@Injectable()
export class LostData {
  constructor(
    private readonly draftCodes: DraftCodes,
    private readonly members: AudienceMembers,
  ) {}

  /** What a change of a sale removes. Refuses with `UNAVAILABLE` if the codes can't be counted. */
  async ofChange(before: Sale, after: Sale): Promise<Outcome<Cause[]>> {
    const kept = new Set(after.items.map(({ number }) => number));
    const removed = before.items.filter(({ number, kind }) => kind === 'voucher' && !kept.has(number));
    const counts = removed.length > 0 ? await this.draftCodes.count(before) : new Map<string, number>();
    if (!counts) return codesUncounted();
    const ofItems = removed.flatMap((item) => {
      const codes = counts.get(idOfItem(before, item)) ?? 0;
      return codes === 0 ? [] : [because('codes-removed', { ...placeOf(before, item), codes })];
    });
    const uploaded = after.audience ? null : await this.uploaded(before);
    return accept(uploaded ? [...ofItems, because('audience-removed', uploaded)] : ofItems);
  }

  /** Refuses with `INVALID_TRANSITION` and `state` if the deletion of a draft would lose such data, or with `UNAVAILABLE`. */
  async refuseDeletion(sale: Sale): Promise<Refusal | null> {
    const [counts, uploaded] = await Promise.all([this.draftCodes.count(sale), this.uploaded(sale)]);
    if (!counts) return codesUncounted();
    const codes = [...counts.values()].reduce((sum, count) => sum + count, uploaded?.codes ?? 0);
    const accounts = uploaded?.accounts ?? 0;
    if (codes + accounts === 0) return null;
    return refuse('INVALID_TRANSITION', because('draft-has-imports', { codes, accounts }), { state: sale.state });
  }

  /** Uploaded accounts and codes are stored only as hashes with the secret of their sale, so a copy of the sale does not have them. */
  async notCopied(sale: Sale): Promise<SaleWarning[]> {
    const uploaded = await this.uploaded(sale);
    return uploaded ? [warningOf('lost-data', because('audience-not-copied', uploaded))] : [];
  }

  /** The part of the audience that `audience.accounts` doesn't list, or null. */
  private async uploaded({ id, audience }: Sale): Promise<{ accounts: number; codes: number } | null> {
    if (!audience) return null;
    const { accounts: all, codes } = await this.members.count(id);
    const accounts = Math.max(0, all - new Set(audience.accounts).size);
    return accounts + codes > 0 ? { accounts, codes } : null;
  }
}

const codesUncounted = (): Refusal => refuse('UNAVAILABLE', 'codes-uncounted');
