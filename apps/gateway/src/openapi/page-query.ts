export const pageQuery = ({ limit, cursor }: { limit: number; cursor?: string }) => ({ limit, cursor: cursor ?? null });

/** The version of the sale that the caller has seen. */
export const seenIn = ({ version }: { version?: number }): { seenVersion?: number } =>
  version === undefined ? {} : { seenVersion: version };
