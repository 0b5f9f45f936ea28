export const pageQuery = ({ limit, cursor }: { limit: number; cursor?: string }) => ({ limit, cursor: cursor ?? null });

/** Returns the filters with these names that the request contains. */
export const filtersIn = <Query, Name extends keyof Query>(query: Query, ...names: Name[]) =>
  Object.fromEntries(names.flatMap((name) => (query[name] === undefined ? [] : [[name, query[name]]]))) as Pick<
    Query,
    Name
  >;

/** The version of the sale that the caller has seen. */
export const seenIn = ({ version }: { version?: number }): { seenVersion?: number } =>
  version === undefined ? {} : { seenVersion: version };
