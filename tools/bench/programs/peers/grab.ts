/** The request of a buyer. It has no authentication, which makes the peers cheaper than in reality. */
export interface GrabRequest {
  userId: string;
  requestId: string;
  itemId: string;
}

export interface GrabResponse {
  word: 'reserved' | 'sold-out' | 'limit-reached';
}

/** A message to the peer's order service. */
export interface OrderCreate extends GrabRequest {
  createdAt: string;
}

/** Settings of a peer, which the bench passes as environment variables. */
export const settings = {
  port: Number(process.env['PORT'] ?? 0),
  amqpUrl: process.env['AMQP_URL'] ?? '',
  redisUrl: process.env['REDIS_URL'] ?? '',
  databaseUrl: process.env['DATABASE_URL'] ?? '',
  sandboxUrl: process.env['SANDBOX_URL'] ?? '',
  sandboxApiKey: process.env['SANDBOX_API_KEY'] ?? '',
  /** Prefix of its queues, keys and table, so that two peers can share the servers. */
  name: process.env['PEER'] ?? 'peer',
};

/** High enough for every round. */
export const perUserMax = 1_000_000;
