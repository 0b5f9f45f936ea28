import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import {
  codeSchema,
  codeWithPin,
  importChunkMax,
  type RequestOf,
  type CodePlace,
  type ImportedCode,
  type Refusal,
} from '@floodgate/contracts';
import { isRefusal, Services } from '../../services.js';
import { codeLayout } from '@floodgate/contracts/tables';
import type { Column } from '../uploads/list-reader.js';
import type { Chunk, Read, UploadedList } from '../uploads/upload.js';

export type ImportTarget = Omit<RequestOf<'import-codes'>, 'importId' | 'chunk' | 'codes'>;

/** A chunk without a response is sent again with the same number, for about as long as a service needs to restart. */
const retryDelaysMs = [250, 500, 1_000, 2_000, 4_000, 4_000, 4_000, 4_000, 4_000, 4_000];
/** Matches most codes, and is much faster than the schema, which accepts them too. */
const plainCode = /^[\w-]{1,200}$/;

/** Codes of the file that the merchant has already stored for one item, which may be this one. */
export interface RepeatedCodes extends Omit<CodePlace, 'first'> {
  /** The line of the first of these codes in the file. */
  line: number;
}

const placesMax = 100;

/** Voucher codes for one item, stored by the order service. */
export class CodeImport implements UploadedList<ImportedCode> {
  readonly columns: readonly [Column, ...Column[]];
  readonly states = codeLayout.others;
  readonly chunkMax = importChunkMax;
  readonly inFlightMax = 2;
  readonly wantsCodes = true;
  /** The items that already have codes of this file. */
  readonly places: RepeatedCodes[] = [];
  private readonly importId = randomUUID();

  constructor(
    private readonly services: Services,
    private readonly target: ImportTarget,
    /** The names of columns in the file, if the merchant gives them. */
    { column, pin }: { column?: string | undefined; pin?: string | undefined } = {},
    private readonly delaysMs = retryDelaysMs,
  ) {
    const { rules } = codeLayout;
    this.columns = [
      { name: 'code', rule: rules.code, title: column, holdsCodes: true },
      pin === undefined
        ? { name: 'pin', rule: rules.pin, option: 'pin', optional: true, mayBeEmpty: 'all' }
        : { name: 'pin', rule: rules.pin, title: pin },
    ];
  }

  read([code = '', pin = '']: readonly string[]): Read<ImportedCode> {
    if (!plainCode.test(code) && !codeSchema.safeParse(code).success) return { error: 'code-invalid' };
    if (pin === '') return { value: code };
    return codeSchema.safeParse(codeWithPin(code, pin)).success ? { value: { code, pin } } : { error: 'pin-invalid' };
  }

  async store({ number, items, lines }: Chunk<ImportedCode>): Promise<{ added: number; duplicates: number } | Refusal> {
    for (let attempt = 0; ; attempt++) {
      const response = await this.services.request('import-codes', {
        ...this.target,
        importId: this.importId,
        chunk: number,
        codes: [...items],
      });
      if (!isRefusal(response)) {
        for (const { first, ...place } of response.places ?? []) this.addPlace({ ...place, line: lines[first] ?? 0 });
        return response;
      }
      const delayMs = this.delaysMs[attempt];
      if (delayMs === undefined) return response;
      await wait(delayMs);
    }
  }

  private addPlace(place: RepeatedCodes): void {
    const known = this.places.find(({ itemId }) => itemId === place.itemId);
    if (!known) {
      if (this.places.length < placesMax) this.places.push(place);
      return;
    }
    known.codes += place.codes;
    known.line = Math.min(known.line, place.line);
  }
}
