import {
  accept,
  because,
  keyOf,
  refuse,
  refuseField,
  whyOf,
  type Cause,
  type Outcome,
  type Refusal,
  type UploadView,
  type Why,
} from '@floodgate/contracts';
import { isRefusal } from '../../services.js';
import type { StreamedBody } from '../../http/streamed-body.js';
import { JsonReader } from './json-reader.js';
import type { ListReader, ListShape } from './list-reader.js';
import { TableReader } from './table-reader.js';
import { UploadedText } from './uploaded-text.js';
import { ValueReader, type ReadRow } from './value-reader.js';

/** The item or items in a row, or why it is refused. */
export type Read<Item> = { value: Item } | { values: readonly Item[] } | { error: Cause };

export interface Chunk<Item> {
  /** Counts from 0. */
  readonly number: number;
  readonly items: readonly Item[];
  /** The line of each item. */
  readonly lines: readonly number[];
}

/** What became of a chunk. `errors`: items that the service refused, which count as invalid. */
export interface Stored {
  added: number;
  duplicates: number;
  errors?: UploadView['errors'];
}

/** A kind of list that merchants upload. */
export interface UploadedList<Item> extends ListShape {
  /** Whether an ignored column of unique codes could be one that this list needs. */
  readonly wantsCodes?: boolean;
  /** What the merchant should know at the end. */
  warnings?(): Why[];
  /** Makes an item of the columns' values. */
  read(values: readonly string[]): Read<Item>;
  readonly chunkMax: number;
  /** How many chunks may be stored at the same time, while the next one is read. */
  readonly inFlightMax: number;
  store(chunk: Chunk<Item>): Promise<Stored | Refusal>;
}

/** Room for a million rows of 1,000 bytes. A gateway runs few uploads at a time, so none may go on without end. */
export const uploadBytesMax = 1024 ** 3;
export const uploadTooLarge = refuse('PAYLOAD_TOO_LARGE', because('body-too-large', { maxBytes: uploadBytesMax }));

/** The most errors that a response lists. */
const errorsMax = 100;
/** The most characters of an ignored column's name. */
const nameMax = 100;

/** Reads an uploaded list, and stores it in chunks. Memory holds only a few chunks, however long the list is. */
export class Upload<Item> {
  private readonly view: UploadView = { received: 0, added: 0, duplicates: 0, invalid: 0, errors: [] };
  private readonly text: UploadedText;
  private readonly reader: ListReader;
  private readonly values: ValueReader;
  private readonly items: Item[] = [];
  private readonly lines: number[] = [];
  private chunks = 0;
  private failure: Refusal | null = null;
  private readonly inFlight = new Set<Promise<void>>();

  constructor(
    private readonly list: UploadedList<Item>,
    { type, encoding }: Pick<StreamedBody, 'type' | 'encoding'>,
  ) {
    this.text = new UploadedText(encoding);
    this.reader = type === 'text/csv' ? new TableReader(list) : new JsonReader(list);
    this.values = new ValueReader(list.columns);
  }

  /**
   * Reads the stream to its end, as fast as chunks are stored. After a refusal, stored items stay; the whole file can be
   * sent again.
   */
  async run(stream: AsyncIterable<Buffer>): Promise<Outcome<UploadView>> {
    let receivedBytes = 0;
    for await (const bytes of stream) {
      receivedBytes += bytes.length;
      if (receivedBytes > uploadBytesMax) this.failure ??= uploadTooLarge;
      else await this.take(bytes, false);
      if (this.failure) break;
    }
    if (!this.failure) await this.take(Buffer.alloc(0), true);
    await this.store(1);
    await Promise.all(this.inFlight);
    const ignored = [...this.reader.ignored.keys()].map((name) => name.slice(0, nameMax));
    const warnings = [...(this.list.warnings?.() ?? []), ...this.ignoredValueWarnings()];
    this.view.errors.sort((a, b) => a.line - b.line);
    if (this.failure) return this.failure;
    return accept({ ...this.view, ...(ignored.length > 0 && { ignored }), ...warningMembers(warnings) });
  }

  /** Points out ignored columns whose values look significant. */
  private ignoredValueWarnings(): Why[] {
    return [...this.reader.ignored].flatMap(([name, profile]): Why[] => {
      const column = name.slice(0, nameMax);
      if (profile.hasMixedFlags) return [because('flag-column-ignored', { column })];
      const hasCodes = this.list.wantsCodes && profile.hasUniqueCodes && !profile.isReference;
      return hasCodes ? [because('code-column-ignored', { column })] : [];
    });
  }

  private async take(bytes: Buffer, isLast: boolean): Promise<void> {
    const text = this.text.decode(bytes, isLast);
    const entries = this.text.error === null ? this.reader.push(text, isLast) : [];
    for (const entry of this.values.push(entries, isLast)) {
      this.add(entry);
      while (this.items.length >= this.list.chunkMax && !this.failure) await this.store(this.list.chunkMax);
      if (this.failure) return;
    }
    const error = this.text.error ?? this.reader.error;
    if (error !== null) this.failure = refuseField('', because('file-unreadable', { problem: error }));
  }

  private add(entry: ReadRow): void {
    const read = 'error' in entry ? { error: causeOf(entry.error) } : this.list.read(entry.values);
    if (!('error' in read)) {
      for (const item of 'value' in read ? [read.value] : read.values) {
        this.view.received++;
        this.items.push(item);
        this.lines.push(entry.line);
      }
      return;
    }
    this.view.received++;
    this.view.invalid++;
    if (this.view.errors.length < errorsMax)
      this.view.errors.push({ line: entry.line, message: whyOf(read.error).message, ...keyOf(read.error) });
  }

  /**
   * Stores the next chunk of items, if there are at least `atLeast`. Waits first while the allowed number of chunks is in
   * flight.
   */
  private async store(atLeast: number): Promise<void> {
    if (this.items.length < atLeast || this.failure) return;
    const { chunkMax } = this.list;
    const chunk = {
      number: this.chunks++,
      items: this.items.splice(0, chunkMax),
      lines: this.lines.splice(0, chunkMax),
    };
    while (this.inFlight.size >= this.list.inFlightMax) await Promise.race(this.inFlight);
    const storing = this.storeChunk(chunk);
    this.inFlight.add(storing);
    // A chunk that has thrown stays in the set, so that the next wait for it fails the upload.
    storing.then(
      () => this.inFlight.delete(storing),
      () => undefined,
    );
  }

  private async storeChunk(chunk: Chunk<Item>): Promise<void> {
    const stored = await this.list.store(chunk);
    if (isRefusal(stored)) this.failure ??= stored;
    else count(this.view, stored);
  }
}

const causeOf = (error: string | Why): Why =>
  typeof error === 'string' ? because('row-unreadable', { problem: error }) : error;

/** The sentences, and their keys in the same order. */
const warningMembers = (warnings: readonly Why[]): Pick<UploadView, 'warnings' | 'warningReasons'> =>
  warnings.length === 0
    ? {}
    : { warnings: warnings.map(({ detail }) => detail), warningReasons: warnings.map((why) => keyOf(why)) };

/** Stores a list that came as JSON, one chunk after the other. The lines of its items are their positions. */
export async function storeAll<Item>(list: UploadedList<Item>, all: readonly Item[]): Promise<Outcome<UploadView>> {
  const view: UploadView = { received: all.length, added: 0, duplicates: 0, invalid: 0, errors: [] };
  for (let at = 0, number = 0; at < all.length; at += list.chunkMax, number++) {
    const items = all.slice(at, at + list.chunkMax);
    const stored = await list.store({ number, items, lines: items.map((_, index) => at + index + 1) });
    if (isRefusal(stored)) return stored;
    count(view, stored);
  }
  return accept({ ...view, ...warningMembers(list.warnings?.() ?? []) });
}

function count(view: UploadView, { added, duplicates, errors = [] }: Stored): void {
  view.added += added;
  view.duplicates += duplicates;
  view.invalid += errors.length;
  view.errors.push(...errors.slice(0, errorsMax - view.errors.length));
}
