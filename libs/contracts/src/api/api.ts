// The operations of the HTTP API by name. Browsers import this file, so it imports neither zod nor modules of Node.
import type { ExactResponses } from './exact-responses.js';
import { operationRoutes } from './operations.generated.js';
import type { Operations } from './types.generated.js';

export { forwardedOperations, operationRights, operationRoles, operationRoutes } from './operations.generated.js';
export type { Operations, Schemas } from './types.generated.js';

/** An `operationId` of the OpenAPI document. */
export type OperationName = keyof Operations;
export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** What a caller gives: `path`, `query` and the JSON `body`, as far as the operation has them. */
export type InputOf<N extends OperationName> = Given<Operations[N]['input']>;
export type PathOf<N extends OperationName> = PartOf<Operations[N]['input'], 'path'>;
export type QueryOf<N extends OperationName> = NonNullable<PartOf<Operations[N]['input'], 'query'>>;
/** The query after the gateway's validation, which adds the defaults. */
export type ValidatedQueryOf<N extends OperationName> = Operations[N] extends {
  defaulted: infer Name extends keyof QueryOf<N>;
}
  ? QueryOf<N> & Required<Pick<QueryOf<N>, Name>>
  : QueryOf<N>;
export type BodyOf<N extends OperationName> = PartOf<Operations[N]['input'], 'body'>;
/** The JSON of a success, or of each event of a stream. Undefined for files, and if there is no content. */
export type OperationResponse<N extends OperationName> = N extends unknown
  ? Operations[N] extends { answerName: infer Name extends keyof ExactResponses }
    ? ExactResponses[Name]
    : PartOf<Operations[N], 'answer'>
  : never;

/** The input as the last argument of a function. It may be left out if the operation requires nothing. */
export type InputArgument<N extends OperationName> =
  Record<string, never> extends InputOf<N> ? [input?: InputOf<N>] : [input: InputOf<N>];

/** The part of an input that goes into the URL. */
export type UrlInputOf<N extends OperationName> = Omit<InputOf<N>, 'body'>;

/** The same type, but lists may be read-only, and optional fields may be undefined. */
export type Given<T> = T extends readonly (infer Item)[]
  ? readonly Given<Item>[]
  : T extends object
    ? { readonly [K in keyof T]: Given<T[K]> | (Record<string, never> extends Pick<T, K> ? undefined : never) }
    : T;

type PartOf<T, K extends string> = T extends Record<string, never> ? undefined : K extends keyof T ? T[K] : undefined;

/** The method of an operation, and its URL from `/v1` on. Undefined query values are left out; lists are joined by commas. */
export function requestOf<N extends OperationName>(name: N, input: UrlInputOf<N>): { method: Method; url: string };
export function requestOf(name: OperationName, { path = {}, query = {} }: UrlParts): { method: string; url: string } {
  const [method = '', pattern = ''] = operationRoutes[name].split(' ');
  const place = pattern.replaceAll(/\{(\w+)\}/g, (_, key: string) => encoded(path[key]));
  const pairs = Object.entries(query).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}=${encoded(value)}`,
  );
  return { method, url: pairs.length > 0 ? `${place}?${pairs.join('&')}` : place };
}

type UrlParts = Partial<Record<'path' | 'query', Record<string, unknown>>>;

const encoded = (value: unknown): string => [value].flat().map(String).map(encodeURIComponent).join(',');
