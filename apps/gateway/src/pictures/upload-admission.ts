import { Socket } from 'node:net';
import { Injectable } from '@nestjs/common';
import { merchantOf, refuse } from '@floodgate/contracts';
import type { FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { sendProblem } from '../http/problem.js';

/** The uploads whose bodies are in memory, with up to 5 MB each. A merchant has only a part, so that a slow line delays no other shop. */
export const reading = { all: 4, perMerchant: 2 };
/** The uploads that wait unread. Each needs only the buffer of its socket. */
const waiting = { all: 64, perMerchant: 32 };
/** An upload that has not ended by then loses its connection. 5 MB need this long at 240 kbit/s. */
const readingMsMax = 180_000;

interface Upload {
  merchantId: string;
  read: () => void;
}

/** Decides when the body of an upload is read. So unfinished uploads need little memory, however many there are. */
@Injectable()
export class UploadAdmission {
  private readonly reading = new Set<Upload>();
  /** In the order of arrival. */
  private readonly waiting = new Set<Upload>();

  /** Adds hooks to the route of uploads. The decision comes after the caller's role was checked, and before the body is read. */
  apply(route: RouteOptions): void {
    if (route.config?.route?.operation.id !== 'uploadPicture') return;
    const admit = (request: FastifyRequest, reply: FastifyReply, _payload: unknown, done: () => void): void =>
      this.admit(request, reply, done);
    route.onRequest = [stopReading, ...[route.onRequest ?? []].flat()];
    route.preParsing = [...[route.preParsing ?? []].flat(), admit];
  }

  private admit({ actor, raw }: FastifyRequest, reply: FastifyReply, done: () => void): void {
    if (raw.socket.destroyed) return; // Disconnected during authentication: `close` was already emitted.
    let deadline: NodeJS.Timeout | undefined;
    const upload: Upload = {
      merchantId: merchantOf(actor),
      read: () => {
        deadline = setTimeout(() => raw.destroy(), readingMsMax).unref();
        done();
      },
    };
    if (!hasRoom(this.reading, reading, upload) && !hasRoom(this.waiting, waiting, upload)) {
      // Node would read the rest of the body to keep the connection, and free those buffers only much later.
      reply.header('connection', 'close').raw.once('finish', () => raw.destroy());
      sendProblem(reply, refuse('OVERLOADED', 'too-many-uploads'));
      return;
    }
    reply.raw.once('close', () => {
      clearTimeout(deadline);
      this.waiting.delete(upload);
      if (this.reading.delete(upload)) this.readNext();
    });
    this.waiting.add(upload);
    this.readNext();
  }

  private readNext(): void {
    for (const upload of this.waiting) {
      if (!hasRoom(this.reading, reading, upload)) continue;
      this.waiting.delete(upload);
      this.reading.add(upload);
      upload.read();
    }
  }
}

/** Node reads ahead of a body that nothing reads yet. It resumes the socket by itself when the body is read. */
function stopReading({ raw }: FastifyRequest, _reply: FastifyReply, done: () => void): void {
  if (!raw.complete && raw.socket instanceof Socket) raw.socket.pause();
  done();
}

function hasRoom(uploads: ReadonlySet<Upload>, most: typeof reading, { merchantId }: Upload): boolean {
  if (uploads.size >= most.all) return false;
  return [...uploads].filter((one) => one.merchantId === merchantId).length < most.perMerchant;
}
