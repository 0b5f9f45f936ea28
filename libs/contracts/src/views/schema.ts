import type { Schemas } from '../api/types.generated.js';

/** A schema of the OpenAPI document, which also describes its fields. */
export type Schema<Name extends keyof Schemas> = Schemas[Name];

/** A schema with fields that it calls optional, but that the services of this release always send. */
export type Always<
  Name extends keyof Schemas,
  Field extends keyof Schemas[Name] = keyof Schemas[Name],
> = Schemas[Name] & Required<Pick<Schemas[Name], Field>>;
