export const pageQuery = (query: Record<string, unknown>): { limit: number; cursor: string | null } => ({
  limit: Number(query['limit'] ?? 20),
  cursor: (query['cursor'] as string | undefined) ?? null,
});

/** Returns the filters with these names that the request contains. */
export const filtersIn = <N extends string>(query: Record<string, unknown>, ...names: N[]): Partial<Record<N, never>> =>
  Object.fromEntries(names.flatMap((name) => (query[name] === undefined ? [] : [[name, query[name]]]))) as Partial<
    Record<N, never>
  >;

/** The version of the sale that the caller has seen. */
export const seenIn = (query: Record<string, unknown>): { seenVersion?: number } =>
  query['version'] === undefined ? {} : { seenVersion: Number(query['version']) };
