import { type ColumnProfile, columnName, LineSplitter, rowCharactersMax } from '@floodgate/contracts/tables';
import { JSONParser } from '@streamparser/json';
import QuickLRU from 'quick-lru';
import { candidatesFor, ColumnMap } from './column-map.js';
import type { ListReader, ListRow, ListShape } from './list-reader.js';

const tooLong = `is longer than ${rowCharactersMax} characters: if it has a list inside, upload only that list`;
const listInside = 'has a list inside: upload only that list, from `[` to `]`';

/** Reads a list of JSON objects, whose members are the columns: one on each line, or an array. */
export class JsonReader implements ListReader {
  readonly error = null;
  readonly ignored = new Map<string, ColumnProfile>();
  private source: JsonLines | JsonArray | null = null;
  /** By the names of an object's members, which are the same in most lines. */
  private readonly maps = new QuickLRU<string, ColumnMap | string>({ maxSize: 64 });
  private readonly lines = new JsonLines();

  constructor(private readonly list: ListShape) {}

  push(text: string, isLast: boolean): ListRow[] {
    if (text.trim() !== '') this.source ??= text.trimStart().startsWith('[') ? new JsonArray() : this.lines;
    const values = (this.source ?? this.lines).push(text, isLast);
    return values.map((one) => ('error' in one ? one : this.read(one)));
  }

  private read({ line, value }: { line: number; value: unknown }): ListRow {
    const { columns } = this.list;
    // An array of strings is a list with one column.
    if (typeof value === 'string') return { line, cells: columns.map((_, at) => (at === 0 ? value : '')) };
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      return { line, error: 'is not a JSON object' };
    const map = this.mapOf(Object.keys(value));
    if (typeof map === 'string') return { line, error: map };
    const members: (string | number | boolean | object | null)[] = Object.values(value);
    for (const [index, { name, integer }] of columns.entries()) {
      const member = members[map.positions[index]!] ?? null;
      if (Array.isArray(member) || (member === null && index === 0 && members.some(Array.isArray)))
        return { line, error: listInside };
      if (member !== null && (integer ? !Number.isSafeInteger(member) : typeof member !== 'string'))
        return { line, error: `the ${name} must be ${integer ? 'an integer' : 'a string in double quotes'}` };
    }
    const read = map.read(members.map((member) => (typeof member === 'object' ? '' : String(member))));
    return Array.isArray(read) ? { line, cells: read } : { line, error: read };
  }

  /** @returns what the members are for, or why that is unclear */
  private mapOf(members: readonly string[]): ColumnMap | string {
    const key = members.join('\n');
    const map = this.maps.get(key) ?? this.ambiguityOf(members) ?? new ColumnMap(this.list, members, this.ignored);
    if (!this.maps.has(key)) this.maps.set(key, map);
    return map;
  }

  private ambiguityOf(members: readonly string[]): string | null {
    const [main] = this.list.columns;
    const names = candidatesFor(main, members).map((at) => columnName(members[at]!));
    const isClear = main.hasSynonyms ?? names[0] === main.name;
    return names.slice(1).some((name) => !isClear || name.includes(main.name))
      ? `has two fields that could be the ${main.name}: choose one with the \`column\` option`
      : null;
  }
}

type JsonValue = { line: number; value: unknown } | { line: number; error: string };

/** One value on each line. */
class JsonLines {
  private readonly lines = new LineSplitter();
  private line = 0;

  push(text: string, isLast: boolean): JsonValue[] {
    const values: JsonValue[] = [];
    for (const json of this.lines.push(text, isLast)) {
      const line = ++this.line;
      if (json.length > rowCharactersMax) values.push({ line, error: tooLong });
      else if (json.trim() !== '') values.push(parsed(line, json));
    }
    return values;
  }
}

function parsed(line: number, json: string): JsonValue {
  try {
    return { line, value: JSON.parse(json) };
  } catch {
    // The parser's message is not used, because it quotes the line.
    return { line, error: 'is not valid JSON: write one object on each line, or an array' };
  }
}

/** The elements of an array. Their positions stand in for line numbers. */
class JsonArray {
  private readonly parser = new JSONParser({ paths: ['$.*'], keepStack: false });
  private readonly values: JsonValue[] = [];
  private position = 0;
  /** The characters received since the last complete element. */
  private pending = 0;
  private isBroken = false;

  constructor() {
    this.parser.onValue = ({ value }) => {
      this.values.push({ line: ++this.position, value });
      this.pending = 0;
    };
  }

  push(text: string, isLast: boolean): JsonValue[] {
    if (this.isBroken) return [];
    this.pending += text.length;
    try {
      this.parser.write(text);
      if (isLast && !this.parser.isEnded) this.parser.end();
      if (this.pending > rowCharactersMax) this.stop(tooLong);
    } catch {
      this.stop('is not valid JSON, or the file is cut off: the rest was skipped');
    }
    return this.values.splice(0);
  }

  private stop(error: string): void {
    this.isBroken = true;
    this.values.push({ line: this.position + 1, error });
  }
}
