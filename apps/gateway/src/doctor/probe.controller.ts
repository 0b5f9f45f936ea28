import { refuse, type View } from '@floodgate/contracts';
import { isPublicAddress } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { EventStream } from '../http/event-stream.js';
import { clientAddress, ClientAddresses } from '../limits/client-address.js';
import { Operation, writtenByHandler, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { ProbeTickets } from './probe-tickets.js';

/** Long enough that a busy client still reads the first event before the last one is sent. */
const openMs = 3_000;

/** Shows `floodgate doctor` how its request has passed the proxies. */
@Controller()
export class ProbeController {
  constructor(
    private readonly tickets: ProbeTickets,
    private readonly addresses: ClientAddresses,
  ) {}

  @Operation('streamProbe')
  streamProbe({ path, request, reply }: Call<'streamProbe'>): OperationResult | typeof writtenByHandler {
    if (!this.tickets.isValid(path.ticket, Date.now())) return refuse('NOT_FOUND', 'probe-ticket-invalid');
    const address = this.addresses.of(request);
    const forwardedFor = [request.headers['x-forwarded-for'] ?? []].flat().flatMap((header) => header.split(','));
    new ProbeStream().open(reply, {
      address,
      isPublic: isPublicAddress(address),
      peer: clientAddress(request.socket.remoteAddress ?? '', undefined, () => false),
      forwardedFor: forwardedFor.map((hop) => hop.trim()),
    });
    return writtenByHandler;
  }
}

/** It has the headers of the buyers' streams, so proxies treat it in the same way. */
class ProbeStream extends EventStream {
  open(reply: FastifyReply, probe: View.Schema<'Probe'>): void {
    this.startResponse(reply);
    this.write(`event: probe\ndata: ${JSON.stringify(probe)}\n\n`);
    const timer = setTimeout(() => {
      this.write('event: end\ndata: {}\n\n');
      this.end();
    }, openMs);
    this.onEnd = () => clearTimeout(timer);
  }
}
