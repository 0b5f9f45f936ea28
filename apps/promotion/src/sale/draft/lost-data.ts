import { Injectable } from '@nestjs/common';
import { because, type Cause, type SaleWarning } from '@floodgate/contracts';
import { AudienceMembers } from '../audience-members.js';
import { warningOf } from '../preflight/check-rows.js';
import { placeOf } from '../preflight/item-names.js';
import { idOfItem, type Sale } from '../sale.js';
import { DraftCodes } from './draft-codes.js';

/**
 * Warns merchants if a change of their draft removes data that the sale's fields do not show, or if a copy does not
 * have it: imported codes, and uploaded audiences.
 */
@Injectable()
export class LostData {
  constructor(
    private readonly draftCodes: DraftCodes,
    private readonly members: AudienceMembers,
  ) {}

  async warnings(before: Sale, after: Sale): Promise<SaleWarning[]> {
    const lost = await Promise.all([this.codes(before, after), this.audience(before, after)]);
    return lost.flat().map((cause) => warningOf('lost-data', cause));
  }

  /** Uploaded accounts and codes are stored only as hashes with the secret of their sale, so a copy of the sale does not have them. */
  async notCopied({ id, audience }: Sale): Promise<SaleWarning[]> {
    if (!audience) return [];
    const { accounts, codes } = await this.members.count(id);
    const uploaded = accounts - new Set(audience.accounts).size;
    if (uploaded <= 0 && codes === 0) return [];
    const why = because('audience-not-copied', { accounts: Math.max(0, uploaded), codes });
    return [warningOf('lost-data', why)];
  }

  private async codes(before: Sale, after: Sale): Promise<Cause[]> {
    const kept = new Set(after.items.map(({ number }) => number));
    const removed = before.items.filter(({ number }) => !kept.has(number));
    if (removed.length === 0) return [];
    const counts = await this.draftCodes.count(before);
    if (!counts) return ['removed-codes-uncounted'];
    return removed.flatMap((item) => {
      const codes = counts.get(idOfItem(before, item)) ?? 0;
      return codes === 0 ? [] : [because('codes-removed', { ...placeOf(before, item), codes })];
    });
  }

  private async audience(before: Sale, after: Sale): Promise<Cause[]> {
    if (!before.audience || after.audience) return [];
    const { accounts, codes } = await this.members.count(before.id);
    if (accounts + codes === 0) return [];
    return [because('audience-removed', { accounts, codes })];
  }
}
