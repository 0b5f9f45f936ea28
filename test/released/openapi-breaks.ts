import { schemaBreaks, type Direction, type Place } from './schema-breaks.js';
import { resolve, type Node } from './schema-shapes.js';

/** The default limit for request bodies, if the document has none. */
const bodyBytesDefault = 65_536;

/**
 * Lists all changes that break programs written for the released document.
 * Own code, because openapi-diff supports only OpenAPI 3.0, api-smart-diff accepts some new values in answers,
 * oasdiff is a Go program,
 * and none supports `x-roles` and `x-codes`.
 */
export function openapiBreaks(released: Node, today: Node): string[] {
  const now = new Map(operationsOf(today).map((operation) => [operation.key, operation]));
  return [
    ...operationsOf(released).flatMap((was) => {
      const is = now.get(was.key);
      const breaks = is ? operationBreaks(was.node, is.node, { released, today }) : ['is gone'];
      return breaks.map((text) => `${was.name}: ${text}`);
    }),
    ...Object.keys(released['x-outside'] ?? {})
      .filter((path) => !(path in (today['x-outside'] ?? {})))
      .map((path) => `GET ${path}: is gone`),
    ...responseBreaks(released['x-any-path'] ?? {}, today['x-any-path'] ?? {}, { released, today }).map(
      (text) => `any path: ${text}`,
    ),
  ];
}

type Documents = Omit<Place, 'direction'>;

interface NamedOperation {
  /** Method and path without the names of path parameters, which callers do not see. */
  key: string;
  name: string;
  node: Node;
}

function operationsOf(document: Node): NamedOperation[] {
  return Object.entries(document['paths'] as Record<string, Node>).flatMap(([path, item]) =>
    Object.entries(item).map(([method, node]) => {
      const name = `${method.toUpperCase()} ${path}`;
      const pathNames = [...path.matchAll(/\{(\w+)\}/g)].map(([, parameter]) => parameter);
      const parameters = (node.parameters ?? []).map((one: Node) => resolve(one, document));
      const byKey = Object.fromEntries(
        parameters.map((one: Node) => [
          one['in'] === 'path' ? `path parameter ${pathNames.indexOf(one['name']) + 1}` : parameterName(one),
          one,
        ]),
      );
      const security = node.security ?? document['security'] ?? [];
      return { key: name.replaceAll(/\{\w+\}/g, '{}'), name, node: { ...node, security, parameters: byKey } };
    }),
  );
}

const parameterName = ({ in: where, name }: Node): string =>
  where === 'header' ? `header ${name.toLowerCase()}` : `${where} parameter ${name}`;

function operationBreaks(was: Node, is: Node, documents: Documents): string[] {
  return [
    ...accessBreaks(was, is),
    ...parameterBreaks(was['parameters'], is['parameters'], documents),
    ...bodyBreaks(was['requestBody'], is['requestBody'], documents),
    ...responseBreaks(was['responses'], is['responses'], documents),
  ];
}

/** A caller needs one of the roles and one of the authentication schemes. `{}` allows calls without a token. */
function accessBreaks(was: Node, is: Node): string[] {
  const rolesWere: string[] = was['x-roles'] ?? [];
  const roles: string[] = is['x-roles'] ?? [];
  const refused = roles.length === 0 ? [] : rolesWere.filter((role) => !roles.includes(role));
  const waysOf = ({ security }: Node): string[][] => (security.length === 0 ? [[]] : security.map(Object.keys));
  const lost = waysOf(was).filter((way) => !waysOf(is).some((now) => now.every((scheme) => way.includes(scheme))));
  return [
    ...(rolesWere.length === 0 && roles.length > 0 ? [`needs the role ${roles.join(' or ')} now`] : []),
    ...refused.map((role) => `no longer takes the role ${role}`),
    ...lost.map((way) => `no longer takes calls ${way.length === 0 ? 'without a token' : `with ${way.join(' and ')}`}`),
  ];
}

function parameterBreaks(was: Record<string, Node>, is: Record<string, Node>, documents: Documents): string[] {
  const place = { ...documents, direction: 'request' as const };
  return [
    ...Object.entries(was).flatMap(([name, parameter]) => {
      const now = is[name];
      if (!now) return [`${name} is gone`];
      return schemaBreaks(parameter['schema'], now['schema'], place).map((text) => `${name}: ${text}`);
    }),
    ...Object.entries(is)
      .filter(([name, parameter]) => parameter['required'] && !was[name]?.['required'])
      .map(([name]) => `${name} is required now`),
  ];
}

function bodyBreaks(was: Node | undefined, is: Node | undefined, documents: Documents): string[] {
  if (!is) return was ? ['takes no body any more'] : [];
  const [bytesWere, bytes] = [was, is].map((body) => body?.['x-max-bytes'] ?? bodyBytesDefault);
  return [
    ...(is['required'] && !was?.['required'] ? ['needs a body now'] : []),
    ...(was && bytes < bytesWere ? [`takes bodies of ${bytes} bytes now, took ${bytesWere}`] : []),
    ...contentBreaks(was?.['content'] ?? {}, is['content'], 'request', documents).map((text) => `body ${text}`),
  ];
}

function contentBreaks(was: Node, is: Node = {}, direction: Direction, documents: Documents): string[] {
  return Object.entries(was).flatMap(([type, { schema = {} }]) => {
    if (!is[type]) return [`${type} is gone`];
    return schemaBreaks(schema, is[type].schema ?? {}, { ...documents, direction });
  });
}

function responseBreaks(was: Record<string, Node>, is: Record<string, Node>, documents: Documents): string[] {
  const isSuccess = (status: string) => Number(status) < 400;
  return [
    ...Object.entries(was).flatMap(([status, response]) => {
      if (!is[status]) return [`answer ${status} is gone`];
      const breaks = oneResponseBreaks(
        resolve(response, documents.released),
        resolve(is[status], documents.today),
        documents,
      );
      return breaks.map((text) => `answer ${status}: ${text}`);
    }),
    // Programs can handle unknown error statuses by their class, but not an unknown success status.
    ...Object.keys(is)
      .filter((status) => isSuccess(status) && !(status in was))
      .map((status) => `may answer ${status} now`),
  ];
}

function oneResponseBreaks(was: Node, is: Node, documents: Documents): string[] {
  const codes: string[] = was['x-codes'] ?? [];
  const [eventWas, event] = [was, is].map(
    (response) => response['x-sse'] && [response['x-sse'].event, response['x-sse'].id],
  );
  return [
    ...codes.filter((code) => !is['x-codes']?.includes(code)).map((code) => `the code ${code} is gone`),
    ...headerBreaks(was['headers'] ?? {}, is['headers'] ?? {}, documents),
    ...(String(eventWas) === String(event) ? [] : [`events were ${eventWas}, are ${event} now`]),
    ...contentBreaks(was['content'] ?? {}, is['content'], 'answer', documents),
  ];
}

function headerBreaks(was: Record<string, Node>, is: Record<string, Node>, documents: Documents): string[] {
  const now = new Map(
    Object.entries(is).map(([name, header]) => [name.toLowerCase(), resolve(header, documents.today)]),
  );
  return Object.entries(was).flatMap(([name, node]) => {
    const header = resolve(node, documents.released);
    const other = now.get(name.toLowerCase());
    if (!other) return [`the header ${name} is gone`];
    const absent = header['required'] && !other['required'] ? [`the header ${name} may be absent now`] : [];
    const place = { ...documents, direction: 'answer' as const };
    const changed = schemaBreaks(header['schema'], other['schema'], place).map((text) => `the header ${name}: ${text}`);
    return [...absent, ...changed];
  });
}
