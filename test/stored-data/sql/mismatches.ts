import type pg from 'pg';
import ts from 'typescript';
import { membersOf } from './source-values.js';
import { checker, type Variant } from './statements.js';

interface Description {
  parameters: number[];
  columns: pg.FieldDef[];
}

/** What `Database` returns for each Postgres type. Any other type arrives as a string, including `numeric`. */
const parsedAs: [RegExp, string][] = [
  [/^(int[248]|float[48]|oid)$/, 'number'],
  [/^_(int[24]|float[48]|numeric)$/, 'number[]'],
  [/^bool$/, 'boolean'],
  [/^_bool$/, 'boolean[]'],
  [/^(timestamp|timestamptz|date)$/, 'Date'],
  [/^_(timestamp|timestamptz|date)$/, 'Date[]'],
  [/^bytea$/, 'Buffer'],
  [/^_bytea$/, 'Buffer[]'],
  [/^_/, 'string[]'],
];

/** Compares Postgres's description of a statement with its TypeScript types. `typeNames` maps OIDs to names. */
export async function mismatchesOf(
  client: pg.Client,
  typeNames: Map<number, string>,
  variant: Variant,
): Promise<string[]> {
  const described = await describe(client, variant.text);
  if (typeof described === 'string') return [described];
  const parameters = described.parameters.map((oid) => typeNames.get(oid)!);
  const columns = new Map(described.columns.map(({ name, dataTypeID }) => [name, typeNames.get(dataTypeID)!]));
  return [...parameterMismatches(variant, parameters), ...(variant.row ? rowMismatches(variant.row, columns) : [])];
}

function* parameterMismatches({ parameters }: Variant, expected: string[]): Generator<string> {
  if (!parameters.includes('more') && parameters.length !== expected.length)
    return yield `the statement has ${expected.length} parameters, but gets ${parameters.length}`;
  for (const [index, sqlType] of expected.entries()) {
    const type = parameters[index];
    if (type === 'more') return;
    // Arrays (see sql-array.ts), times and large numbers are also sent as text.
    const also = /^(_|int8|numeric|xid8|timestamp|date)/.test(sqlType) ? ['string'] : [];
    if (sqlType === 'numeric') also.push('number');
    if (sqlType === '_int8') also.push('number[]');
    if (type && !fits(type, sqlType, also)) yield `$${index + 1} is ${sqlType}, but gets ${checker.typeToString(type)}`;
  }
}

function* rowMismatches(row: ts.Type, columns: Map<string, string>): Generator<string> {
  const properties = membersOf(row).flatMap((member) => member.getProperties());
  for (const property of properties) {
    const type = checker.getTypeOfSymbol(property);
    const sqlType = columns.get(property.name);
    const isRequired = row.getProperty(property.name) && !(property.flags & ts.SymbolFlags.Optional);
    if (!sqlType && isRequired) yield `the result has no column "${property.name}"`;
    if (sqlType && !fits(type, sqlType))
      yield `"${property.name}" is ${sqlType}, but is typed as ${checker.typeToString(type)}`;
  }
  for (const name of columns.keys())
    if (!properties.some((one) => one.name === name)) yield `the row type has no "${name}"`;
}

function fits(type: ts.Type, sqlType: string, also: string[] = []): boolean {
  const parsed = parsedAs.find(([pattern]) => pattern.test(sqlType))?.[1] ?? 'string';
  return sqlType.includes('json') || kindsOf(type).every((kind) => kind === parsed || also.includes(kind));
}

/** The run-time types of a type's values other than null, as `parsedAs` names them. */
function kindsOf(type: ts.Type): string[] {
  return membersOf(checker.getBaseConstraintOfType(type) ?? type).flatMap((member) => {
    if (member.flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined | ts.TypeFlags.Unknown | ts.TypeFlags.Never))
      return [];
    if (checker.isArrayLikeType(member) && member.getNumberIndexType())
      return kindsOf(member.getNumberIndexType()!).map((kind) => `${kind}[]`);
    return member.getSymbol()?.name ?? checker.typeToString(checker.getBaseTypeOfLiteralType(member));
  });
}

/** Sends Parse and Describe, so the statement never runs. Returns the error message if Postgres rejects it. */
function describe(client: pg.Client, text: string): Promise<Description | string> {
  const described: Description = { parameters: [], columns: [] };
  return new Promise((resolve) => {
    client.query({
      submit(connection: pg.Connection): void {
        connection.removeAllListeners('parameterDescription');
        connection.on('parameterDescription', ({ dataTypeIDs }) => (described.parameters = dataTypeIDs));
        connection.parse({ name: '', text, types: [] }, true);
        connection.describe({ type: 'S' }, true);
        connection.sync();
      },
      handleRowDescription: ({ fields }: pg.QueryResult) => (described.columns = fields),
      handleError: (error: Error) => resolve(error.message),
      handleReadyForQuery: () => resolve(described),
    });
  });
}
