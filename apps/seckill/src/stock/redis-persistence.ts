/** What the operator expects of Redis after a restart. */
export class RedisPersistence {
  /** @param aofRequired false if the operator accepts a Redis without an append-only file */
  constructor(readonly aofRequired: boolean) {}
}
