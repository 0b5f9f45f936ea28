/** Another program took a server's port between the choice of the port and the start of the server. */
export class PortTakenError extends Error {
  constructor(server: string, port: number) {
    super(`${server} cannot listen on port ${port}, which another program uses`);
  }
}

const portAttemptsMax = 5;

/** Repeats `start`, which chooses ports and starts servers, if a port was taken meanwhile. `undo` stops what the failed attempt started. */
export async function retryTakenPorts<T>(start: () => Promise<T>, undo?: () => Promise<void>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await start();
    } catch (error) {
      if (!(error instanceof PortTakenError) || attempt === portAttemptsMax) throw error;
      await undo?.();
    }
  }
}
