import openapiTypes, { astToString, type OpenAPI3 } from 'openapi-typescript';
import {
  operationsIn,
  type JsonSchema,
  type OpenApiDocument,
  type Operation,
  type Parameter,
} from '../../../apps/gateway/src/openapi/openapi-document.js';

const heading = '// Generated from the OpenAPI document by `npm run docs`.\n';

/** The source files that follow from the OpenAPI document, by their paths. */
export async function codeOf(document: OpenApiDocument): Promise<Record<string, string>> {
  const operations = [...operationsIn(document).values()];
  const { schemas, calls } = await contractTypes(document, operations);
  return {
    // The client is published without dependencies, so it has its own copy of the schemas.
    'libs/client/src/api.generated.ts': heading + (await typesOf(document)),
    'libs/client/src/server/operations.generated.ts': heading + (await serverCode(document, operations)),
    'libs/contracts/src/api/types.generated.ts': heading + schemas + calls,
    'libs/contracts/src/api/operations.generated.ts': heading + tables(operations),
  };
}

async function typesOf({ info, components: { schemas } }: OpenApiDocument, $defs?: object): Promise<string> {
  const source = { openapi: '3.1.0', info, paths: {}, components: { schemas }, $defs } as OpenAPI3;
  // A caller may leave out a field that has a default. An object without listed fields may have any.
  return astToString(await openapiTypes(source, { defaultNonNullable: false, emptyObjectsUnknown: true }));
}

/** The generator's own types for paths are ten times as long, so each operation is given to it as a schema. */
async function contractTypes(
  document: OpenApiDocument,
  operations: readonly Operation[],
): Promise<Record<'schemas' | 'calls', string>> {
  const members = operations.map((one) => ({ name: one.id, required: true, schema: schemaOf(one) }));
  const text = (await typesOf(document, objectOf(members))).replaceAll('components["schemas"]', 'Schemas');
  const [, schemas = ''] = /^ {4}schemas: \{\n(.*?)^ {4}\};/ms.exec(text) ?? [];
  const [, calls = ''] = /^export interface \$defs \{\n(.*?)^\}/ms.exec(text) ?? [];
  return {
    schemas: `export interface Schemas {\n${schemas.replaceAll(/^ {4}/gm, '')}}\n`,
    calls: `export interface Operations {\n${calls.replaceAll('input: Record<string, unknown>', 'input: Record<string, never>')}}\n`,
  };
}

/** The operations of `@floodgate/client/server`: those for staff and keys, and public reads, unless they move files or streams. */
async function serverCode(document: OpenApiDocument, all: readonly Operation[]): Promise<string> {
  const isForServers = ({ path, rights, method, authentication }: Operation): boolean =>
    path.startsWith('/v1/admin/') || rights.length > 0 || (method === 'GET' && authentication !== 'required');
  const speaksJson = ({ path, method, status, body, bodyTypes }: Operation): boolean => {
    const { content } = document.paths[path]![method.toLowerCase()]!.responses[status]!;
    return (body !== null || bodyTypes.length === 0) && (!content || 'application/json' in content);
  };
  const operations = all.filter((one) => one.path.startsWith('/v1/') && isForServers(one) && speaksJson(one));
  const routes = operations.map(({ id, method, path }) => `  ${id}: ${JSON.stringify([method, path])},\n`);
  const keyed = operations.filter(({ parameters }) => parameters.some(({ name }) => name === 'idempotency-key'));
  return [
    "import type { Schemas } from '../types.js';\n",
    (await contractTypes(document, operations)).calls,
    `export const routes = {\n${routes.join('')}} as const;\n`,
    `export const idempotencyKeyed: readonly (keyof Operations)[] = ${JSON.stringify(keyed.map(({ id }) => id))};\n`,
  ].join('\n');
}

function schemaOf({ parameters, body, answer }: Operation): JsonSchema {
  const group = (place: Parameter['in']): Member[] => {
    const members = parameters.filter((one) => one.in === place);
    const required = members.some((one) => one.required);
    return members.length === 0 ? [] : [{ name: place, required, schema: objectOf(members) }];
  };
  const defaulted = parameters.filter(({ schema }) => 'default' in schema).map(({ name }) => name);
  const responseName = /\w+$/.exec(typeof answer?.['$ref'] === 'string' ? answer['$ref'] : '')?.[0];
  const input = objectOf([...group('path'), ...group('query'), ...(body ? [{ name: 'body', ...body }] : [])]);
  return objectOf([
    { name: 'input', required: true, schema: input },
    ...(answer ? [{ name: 'answer', required: true, schema: answer }] : []),
    ...(responseName ? [{ name: 'answerName', required: true, schema: { const: responseName } }] : []),
    ...(defaulted.length > 0 ? [{ name: 'defaulted', required: true, schema: { enum: defaulted } }] : []),
  ]);
}

type Member = Omit<Parameter, 'in'>;

const objectOf = (members: readonly Member[]): JsonSchema => ({
  type: 'object',
  properties: Object.fromEntries(members.map(({ name, schema }) => [name, schema])),
  required: members.filter(({ required }) => required).map(({ name }) => name),
});

/** Separate tables, so that a bundle for the browser contains only those that it reads. */
function tables(operations: readonly Operation[]): string {
  const table = (name: string, comment: string, valueOf: (operation: Operation) => string | readonly string[]) => {
    const rows = operations.filter((one) => valueOf(one).length > 0);
    const lines = rows.map((one) => `  ${one.id}: ${JSON.stringify(valueOf(one))},\n`);
    return `/** ${comment} */\nexport const ${name} = {\n${lines.join('')}} as const;\n`;
  };
  return [
    table('operationRoutes', 'The method and path of each operation.', ({ method, path }) => `${method} ${path}`),
    table('operationRoles', 'A person needs one of these roles. Public operations have no row.', ({ roles }) => roles),
    table('operationRights', 'A key needs one of these rights. No row: closed to keys.', ({ rights }) => rights),
    table('forwardedOperations', 'The service that gets the call (`x-forward`).', ({ forward }) => forward?.to ?? ''),
  ].join('\n');
}
