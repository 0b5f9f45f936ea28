/** Whether the connection broke. A kept-alive one may belong to a server of the provider that has restarted since. */
export const isBrokenConnection = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && ['UND_ERR_SOCKET', 'ECONNRESET', 'EPIPE'].includes(String(error.code));
