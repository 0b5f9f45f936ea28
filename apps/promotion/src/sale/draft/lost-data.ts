import { Injectable } from '@nestjs/common';
import type { SaleWarning } from '@floodgate/contracts';
import { AudienceMembers } from '../../audience/audience.members.js';
import { placeOf } from '../preflight/item-names.js';
import { idOfItem, type Sale } from '../sale.js';
import { DraftCodes } from './draft-codes.js';

/**
 * Warns merchants if a change of their draft removes data that the sale's fields do not show, or if a copy does not have it: imported codes,
 * and uploaded audiences.
 */
@Injectable()
export class LostData {
  constructor(
    private readonly draftCodes: DraftCodes,
    private readonly members: AudienceMembers,
  ) {}

  async warnings(before: Sale, after: Sale): Promise<SaleWarning[]> {
    const lost = await Promise.all([this.codes(before, after), this.audience(before, after)]);
    return lost.flat().map((detail) => ({ check: 'lost-data', detail }));
  }

  /** Uploaded accounts and codes are stored only as hashes with the secret of their sale, so a copy of the sale does not have them. */
  async notCopied({ id, audience }: Sale): Promise<SaleWarning[]> {
    if (!audience) return [];
    const { accounts, codes } = await this.members.count(id);
    const uploaded = accounts - new Set(audience.accounts).size;
    if (uploaded <= 0 && codes === 0) return [];
    const detail = `Upload the audience again: ${Math.max(0, uploaded)} uploaded accounts and ${codes} presale codes are not copied.`;
    return [{ check: 'lost-data', detail }];
  }

  private async codes(before: Sale, after: Sale): Promise<string[]> {
    const kept = new Set(after.items.map(({ number }) => number));
    const removed = before.items.filter(({ number }) => !kept.has(number));
    if (removed.length === 0) return [];
    const counts = await this.draftCodes.count(before);
    if (!counts) return ['Imported codes of the removed items cannot be counted: the order service does not answer.'];
    return removed.flatMap((item) => {
      const codes = counts.get(idOfItem(before, item)) ?? 0;
      const name = placeOf(before, item);
      return codes === 0
        ? []
        : [`${name} is removed, with ${codes} imported codes. If you add this SKU again, it has them again.`];
    });
  }

  private async audience(before: Sale, after: Sale): Promise<string[]> {
    if (!before.audience || after.audience) return [];
    const { accounts, codes } = await this.members.count(before.id);
    if (accounts + codes === 0) return [];
    return [`The audience is removed, with ${accounts} accounts and ${codes} presale codes. Everybody may buy.`];
  }
}
