type Rows = readonly Record<string, unknown>[];

/**
 * A change of a service's schema. It runs once, in a transaction of its own, and is never reverted. The setting `floodgate.is_upgrade`
 * tells it whether the schema existed before this start.
 */
export interface Migration {
  /** Stored in the table `migrations`, so it never changes. Its last 13 digits decide the order of the migrations. */
  readonly name: string;
  /** One or more statements. A function makes its statement from the rows that the previous one has returned. */
  readonly sql: string | readonly (string | ((previous: Rows) => string))[];
}

/** Sends the statements of a migration, one after another. */
export async function runStatements({ sql }: Migration, target: { query(text: string): Promise<Rows> }): Promise<void> {
  let rows: Rows = [];
  for (const statement of typeof sql === 'string' ? [sql] : sql) {
    rows = await target.query(typeof statement === 'string' ? statement : statement(rows));
  }
}
