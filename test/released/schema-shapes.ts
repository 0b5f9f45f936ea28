/** A node of an OpenAPI document. */
export type Node = Record<string, any>;

/** Keywords that must stay equal, because code cannot decide which of two patterns is narrower. */
export const exactKeywords = ['pattern', 'format', 'multipleOf', 'prefixItems'] as const;
export const lowerLimits = ['minimum', 'exclusiveMinimum', 'minLength', 'minItems', 'minProperties'] as const;
export const upperLimits = ['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems', 'maxProperties'] as const;
const ownKeywords = new Set<string>([
  ...[
    'type',
    'enum',
    'const',
    'properties',
    'required',
    'additionalProperties',
    'propertyNames',
    'items',
    'uniqueItems',
  ],
  ...[...exactKeywords, ...lowerLimits, ...upperLimits],
]);
const annotations = new Set(['readOnly', 'description', 'title', 'default', 'example', 'examples', 'deprecated']);

/**
 * The allowed values of one type. A schema becomes a list of shapes, and a value must match one of them. So `oneOf`, `anyOf`,
 * `allOf`, `$ref` and nullable types are all compared in the same way.
 */
export interface Shape {
  /** `any`: the schema names no type. */
  readonly type: string;
  /** The allowed values; null: not limited to a list. */
  readonly values: readonly unknown[] | null;
  readonly limits: Readonly<Record<string, number>>;
  readonly exact: Readonly<Record<string, readonly (string | number)[]>>;
  readonly uniqueItems: boolean;
  readonly properties: Readonly<Record<string, Node>>;
  readonly required: readonly string[];
  /** False: other fields are refused. Null: not specified. */
  readonly otherFields: Node | false | null;
  readonly fieldNames: Node | null;
  readonly items: Node | null;
}

/** Converts a schema to shapes. Throws on an unknown keyword, because its changes would be ignored. */
export function shapesOf(schema: Node | boolean, document: Node): Shape[] {
  if (typeof schema === 'boolean') return schema ? ownShapes({}) : [];
  const { $ref, allOf = [], oneOf, anyOf, ...own } = schema;
  for (const keyword of Object.keys(own)) {
    if (!ownKeywords.has(keyword) && !annotations.has(keyword) && !keyword.startsWith('x-'))
      throw new Error(`the comparison does not know the schema keyword ${keyword}`);
  }
  const parts: Shape[][] = [
    ownShapes(own),
    ...($ref === undefined ? [] : [shapesOf(resolve({ $ref }, document), document)]),
    ...allOf.map((part: Node) => shapesOf(part, document)),
    ...[oneOf, anyOf].filter(Boolean).map((list: Node[]) => list.flatMap((part) => shapesOf(part, document))),
  ];
  return joinValues(parts.reduce((all, part) => all.flatMap((one) => part.flatMap((other) => intersect(one, other)))));
}

/** Follows a `$ref`, or returns the node itself. */
export function resolve(node: Node, document: Node): Node {
  if (typeof node['$ref'] !== 'string') return node;
  const found = node['$ref']
    .slice('#/'.length)
    .split('/')
    .reduce<Node | undefined>((at, name) => at?.[name], document);
  if (!found) throw new Error(`the document has no ${node['$ref']}`);
  return resolve(found, document);
}

export const typeOf = (value: unknown): string =>
  value === null ? 'null' : Array.isArray(value) ? 'array' : Number.isInteger(value) ? 'integer' : typeof value;

/** Whether every value of `type` is also a value of `other`. */
export const isWithin = (type: string, other: string): boolean =>
  type === other || other === 'any' || (type === 'integer' && other === 'number');

function ownShapes(own: Node): Shape[] {
  const values: unknown[] | null = 'const' in own ? [own['const']] : (own['enum'] ?? null);
  const implied = own['properties'] || own['required'] ? ['object'] : ['any'];
  const types: string[] = own['type'] ? [own['type']].flat() : values ? [...new Set(values.map(typeOf))] : implied;
  const pick = (names: readonly string[]) => names.filter((name) => own[name] !== undefined);
  return types.map((type) => ({
    type,
    values: values && values.filter((value) => isWithin(typeOf(value), type)),
    limits: Object.fromEntries(pick([...lowerLimits, ...upperLimits]).map((name) => [name, own[name]])),
    exact: Object.fromEntries(
      pick(exactKeywords).map((name) => [
        name,
        [typeof own[name] === 'object' ? JSON.stringify(own[name]) : own[name]],
      ]),
    ),
    uniqueItems: own['uniqueItems'] ?? false,
    properties: (type !== 'null' && own['properties']) || {},
    required: (type !== 'null' && own['required']) || [],
    otherFields: own['additionalProperties'] === true ? {} : (own['additionalProperties'] ?? null),
    fieldNames: own['propertyNames'] ?? null,
    items: own['items'] ?? null,
  }));
}

/** Combines two shapes for values that match both. Empty if no value can. */
function intersect(one: Shape, other: Shape): Shape[] {
  const type = isWithin(one.type, other.type) ? one.type : isWithin(other.type, one.type) ? other.type : null;
  if (type === null) return [];
  const values = one.values && other.values ? one.values.filter((value) => other.values?.includes(value)) : null;
  if (values?.length === 0) return [];
  const merged = (a: Node | null, b: Node | null): Node | null => (a && b ? { allOf: [a, b] } : (a ?? b));
  const names = Object.keys({ ...one.properties, ...other.properties });
  const exact = exactKeywords.map(
    (name) => [name, [...(one.exact[name] ?? []), ...(other.exact[name] ?? [])]] as const,
  );
  return [
    {
      type,
      values: values ?? one.values ?? other.values,
      limits: narrowest(one.limits, other.limits),
      exact: Object.fromEntries(exact.filter(([, list]) => list.length > 0)),
      uniqueItems: one.uniqueItems || other.uniqueItems,
      properties: Object.fromEntries(
        names.map((name) => [name, merged(one.properties[name] ?? null, other.properties[name] ?? null) ?? {}]),
      ),
      required: [...new Set([...one.required, ...other.required])],
      otherFields:
        one.otherFields === false || other.otherFields === false ? false : merged(one.otherFields, other.otherFields),
      fieldNames: merged(one.fieldNames, other.fieldNames),
      items: merged(one.items, other.items),
    },
  ];
}

function narrowest(one: Shape['limits'], other: Shape['limits']): Shape['limits'] {
  const limits = { ...one, ...other };
  for (const name of Object.keys(limits)) {
    const intersect = [one[name], other[name]].filter((limit) => limit !== undefined);
    limits[name] = (lowerLimits as readonly string[]).includes(name) ? Math.max(...intersect) : Math.min(...intersect);
  }
  return limits;
}

/** Merges value lists of shapes that are otherwise equal, because `oneOf` may split one list into several. */
function joinValues(shapes: Shape[]): Shape[] {
  const joined = new Map<string, Shape>();
  for (const shape of shapes) {
    const key = JSON.stringify({ ...shape, values: shape.values && 'listed' });
    const same = joined.get(key);
    joined.set(key, same?.values && shape.values ? { ...same, values: [...same.values, ...shape.values] } : shape);
  }
  return [...joined.values()];
}
