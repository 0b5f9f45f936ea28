/** The part of JSON Schema that the OpenAPI document uses. */
export interface Schema {
  $ref?: string;
  type?: string | string[];
  format?: string;
  description?: string;
  enum?: unknown[];
  const?: unknown;
  default?: unknown;
  readOnly?: boolean;
  pattern?: string;
  minimum?: number;
  maximum?: number;
  minLength?: number;
  maxLength?: number;
  maxItems?: number;
  items?: Schema;
  properties?: Record<string, Schema>;
  required?: string[];
  allOf?: Schema[];
  oneOf?: Schema[];
  anyOf?: Schema[];
  'x-open'?: boolean;
}

/** The conventions explain these types, so they need no link at each field. */
const plainWords: Readonly<Record<string, string>> = { Id: 'id', Timestamp: 'time', TimestampInput: 'time' };
/** An object with at most this many fields is shown in place, if it is used only once. */
const inPlaceFieldsMax = 8;
/** Larger bounds only protect the types of the database. */
const boundMax = 1_000_000;

export const nameOf = (ref: string): string => ref.slice(ref.lastIndexOf('/') + 1);
export const code = (value: unknown): string => `\`${String(value)}\``;
export const sentences = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' ');

/** Writes schemas as Markdown, and remembers the named ones that it has linked to. */
export class SchemaWriter {
  /** Grows while it is iterated, because the section of one object can link to further ones. */
  private readonly linked = new Set<string>();

  constructor(
    private readonly schemas: Readonly<Record<string, Schema>>,
    private readonly usesOf: (name: string) => number,
  ) {}

  /** A list item with the type and the description, and below it the fields that are shown in place. */
  item(label: string, given: Schema, about?: string): string[] {
    const schema = this.inPlace(given);
    const reported = new Set([about, ...this.descriptions(given)]);
    const text = sentences(`${this.type(schema)}.`, ...reported, schema['x-open'] && 'May change.');
    return [`- ${label}: ${text}`, ...this.fields(schema).map((line) => `  ${line}`)];
  }

  link(name: string): string {
    this.linked.add(name);
    return `[${name}](#${name.toLowerCase()})`;
  }

  /** A section for each linked schema, by name. */
  sections(): string[] {
    const sections = new Map<string, string[]>();
    for (const name of this.linked) {
      const schema = this.schemas[name]!;
      const type = this.type(schema);
      const head = sentences(
        type !== 'object' && `Type: ${type}.`,
        ...new Set(this.descriptions(schema)),
        schema['x-open'] && 'May change.',
      );
      const parts = [`### ${name}`, head, this.fields(schema).join('\n')];
      sections.set(name, parts.filter(Boolean));
    }
    return [...sections.keys()].toSorted().flatMap((name) => sections.get(name)!);
  }

  /** Replaces a reference with its schema, if a link would not help the reader. */
  private inPlace(schema: Schema): Schema {
    if (schema.$ref === undefined) return schema;
    const name = nameOf(schema.$ref);
    const target = this.schemas[name]!;
    if (name in plainWords || target.allOf) return schema;
    const size = Object.keys(target.properties ?? {}).length;
    const isTrivial = size === 0 && target.description === undefined && (target.enum?.length ?? 0) < 5;
    const isSingle = this.usesOf(name) === 1 && size <= inPlaceFieldsMax && !target.description?.includes('\n');
    return isTrivial || isSingle || pageOf(target) ? target : schema;
  }

  /** The descriptions of a schema, and of its parts that are shown in place. */
  private descriptions(given: Schema): (string | undefined)[] {
    const schema = this.inPlace(given);
    return [given.description, schema.description, ...partsOf(schema).flatMap((part) => this.descriptions(part))];
  }

  private type(given: Schema): string {
    const schema = this.inPlace(given);
    if (schema.$ref !== undefined) return plainWords[nameOf(schema.$ref)] ?? this.link(nameOf(schema.$ref));
    const rows = pageOf(schema);
    if (rows) return `page of ${this.type(rows)}`;
    const choices = schema.oneOf ?? schema.anyOf;
    if (choices) return choices.map((one) => this.type(one)).join(' or ');
    if (schema.allOf) return schema.allOf.map((one) => (one.$ref ? this.type(one) : 'these fields')).join(' and ');
    const types = [schema.type ?? 'any value'].flat().map((type) => {
      if (type === 'array') return `list of ${this.type(schema.items ?? {})}`;
      return schema.format === 'date-time' ? 'time' : type;
    });
    const values = schema.const === undefined ? schema.enum : [schema.const];
    return [values ? values.map(code).join(', ') : types.join(' or '), ...limitsOf(schema)].join(', ');
  }

  private fields(given: Schema): string[] {
    const schema = this.inPlace(given);
    const rows = pageOf(schema);
    if (rows) return this.fields(rows);
    const own = Object.entries(schema.properties ?? {})
      .filter(([, field]) => !(field.$ref === undefined ? field : this.schemas[nameOf(field.$ref)]!).readOnly)
      .flatMap(([name, field]) => this.item(code(schema.required?.includes(name) ? name : `${name}?`), field));
    return [...partsOf(schema).flatMap((part) => this.fields(part)), ...own];
  }
}

const partsOf = ({ allOf, oneOf, anyOf, items }: Schema): Schema[] => allOf ?? oneOf ?? anyOf ?? (items ? [items] : []);

/** The schema of the rows, if this is a plain page of a list. */
function pageOf({ properties = {} }: Schema): Schema | undefined {
  const rows = properties['items']?.items;
  return Object.keys(properties).join() === 'items,nextCursor' && rows?.$ref !== undefined ? rows : undefined;
}

function limitsOf({ minimum, maximum, minLength, maxLength, maxItems, pattern, default: byDefault }: Schema): string[] {
  const number = (value: number): string => value.toLocaleString('en-US');
  const hasMaximum = maximum !== undefined && maximum <= boundMax;
  return [
    hasMaximum && `${minimum ?? 0} to ${number(maximum)}`,
    !hasMaximum && minimum !== undefined && minimum > 0 && `at least ${minimum}`,
    maxLength !== undefined && `${(minLength ?? 0) > 1 ? minLength : 'up'} to ${number(maxLength)} characters`,
    maxItems !== undefined && `at most ${number(maxItems)} entries`,
    pattern !== undefined && `matching ${code(pattern)}`,
    byDefault !== undefined && byDefault !== false && `default ${code(byDefault)}`,
  ].filter((limit) => typeof limit === 'string');
}
