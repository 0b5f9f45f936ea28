import type { Writable } from 'node:stream';

/**
 * Makes a socket send everything that one callback writes in one system call. amqplib writes each message by itself, and a large one in
 * several parts. A system call costs more than encoding a message, and the broker wakes up for each. No message waits for a later one.
 */
export function joinWrites(socket: Writable): void {
  const write = socket.write.bind(socket);
  socket.write = (chunk: Buffer): boolean => {
    if (socket.writableCorked === 0) {
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    return write(chunk);
  };
}
