/** One array parameter for each of these properties, for a statement that makes rows of them with `unnest`. */
export declare const columnsOf: <Key extends string>(
  rows: readonly Record<NoInfer<Key>, string | number | boolean | null>[],
  ...keys: Key[]
) => string[];
//# sourceMappingURL=columns-of.d.ts.map
