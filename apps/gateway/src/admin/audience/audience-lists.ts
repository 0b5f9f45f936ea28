import {
  accountSchema,
  accountsInValue,
  audienceChunkMax,
  because,
  isMailAddress,
  type Actor,
  type Outcome,
  type Refusal,
} from '@floodgate/contracts';
import type { Services } from '../../services.js';
import { accountLayout, invitationLayout, isWholeDomain } from '@floodgate/contracts/tables';
import type { Column } from '../uploads/list-reader.js';
import type { Chunk, Read, UploadedList } from '../uploads/upload.js';

export interface Added {
  added: number;
  duplicates: number;
}

/** The most entry codes in one request to promotion. */
const codesChunkMax = 1_000;
const usesMax = 1_000_000_000;

/** The accounts that may buy in a draft. Adding an account again changes nothing. */
export class AccountList implements UploadedList<string> {
  readonly columns: readonly [Column];
  readonly states = accountLayout.others;
  readonly chunkMax = audienceChunkMax;
  /** One chunk at a time, because each locks the sale. */
  readonly inFlightMax = 1;

  constructor(
    private readonly services: Services,
    private readonly target: { actor: Actor; saleId: string },
    /** The name of the main column in the file, if the merchant gives it. */
    title?: string,
  ) {
    this.columns = [{ name: 'account', rule: accountLayout.rules.account, title, unwrap: withoutNames }];
  }

  read([text = '']: readonly string[]): Read<string> {
    const values = accountsInValue(text);
    if (values === null) return { error: 'accounts-unreadable' };
    return values.every((account) => accountSchema.safeParse(account).success && !isWholeDomain(account))
      ? { values }
      : { error: 'account-invalid' };
  }

  async store({ items }: Pick<Chunk<string>, 'items'>): Promise<Added | Refusal> {
    return valueOf(await this.services.request('add-audience', { ...this.target, accounts: [...items] }));
  }
}

/** The names and quotes around an address could be taken for damage. */
function withoutNames(cell: string): string {
  const accounts = accountsInValue(cell);
  return accounts?.every((account) => isMailAddress(account)) ? accounts.join(',') : cell;
}

export interface EntryCode {
  code: string;
  uses: number;
}

/** Codes with which accounts can join the audience of a draft. */
export class EntryCodeList implements UploadedList<EntryCode> {
  readonly columns: readonly [Column, Column];
  readonly states = invitationLayout.others;
  readonly chunkMax = codesChunkMax;
  readonly inFlightMax = 1;

  constructor(
    private readonly services: Services,
    private readonly target: { actor: Actor; saleId: string },
    /** The name of the main column in the file, if the merchant gives it. */
    title?: string,
  ) {
    this.columns = [
      { name: 'code', rule: invitationLayout.rules.code, title, holdsCodes: true },
      { name: 'uses', rule: invitationLayout.rules.uses, optional: true, mayBeEmpty: 'any', integer: true },
    ];
  }

  read([code = '', uses = '']: readonly string[]): Read<EntryCode> {
    const count = uses === '' ? 1 : Number(uses);
    if (code.length < 8 || code.length > 100 || /\p{C}/u.test(code)) return { error: 'invitation-code-invalid' };
    if (count < 1 || count > usesMax) return { error: because('uses-out-of-range', { max: usesMax }) };
    return { value: { code, uses: count } };
  }

  async store({ items }: Pick<Chunk<EntryCode>, 'items'>): Promise<Added | Refusal> {
    return valueOf(await this.services.request('add-audience-codes', { ...this.target, codes: [...items] }));
  }
}

const valueOf = <T>(outcome: Outcome<T>): T | Refusal => (outcome.ok ? outcome.value : outcome);
