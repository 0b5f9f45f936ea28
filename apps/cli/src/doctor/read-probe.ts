import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { TLSSocket } from 'node:tls';
import type { View } from '@floodgate/contracts';
import { requestOf } from '@floodgate/contracts/api';

/** An address for documentation (RFC 5737). The probe claims it, as a bot would that wants to evade limits. */
export const claimedAddress = '192.0.2.1';
/** The gateway ends its stream after 3 s. */
const responseMs = 20_000;

export interface ProbeResponse {
  status: number;
  /** Null unless a gateway of this installation has answered. */
  probe: View.Schema<'Probe'> | null;
  /** Whether the first event came only with the end of the stream. */
  isBuffered: boolean;
  /** Null without TLS. */
  certificate: { fromMs: number; untilMs: number } | null;
  /** The address of this machine. */
  localAddress: string;
}

/** With a trailing slash, so that relative URLs keep its path. */
export const baseUrl = (publicUrl: string): URL => new URL(publicUrl.replace(/\/?$/, '/'));

export const probeUrl = (publicUrl: string, ticket: string): URL =>
  new URL(requestOf('streamProbe', { path: { ticket } }).url.slice(1), baseUrl(publicUrl));

/** Reads the gateway's probe until its first event. Not `fetch`, which shows no certificate. @throws the error of the connection */
export async function readProbe(url: URL, stop: AbortSignal): Promise<ProbeResponse> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const headers = { accept: 'text/event-stream', 'x-forwarded-for': claimedAddress };
    const signal = AbortSignal.any([stop, AbortSignal.timeout(responseMs)]);
    (url.protocol === 'https:' ? https : http).get(url, { headers, signal, agent: false }, resolve).on('error', reject);
  });
  const { socket, statusCode: status = 0 } = response;
  const peer = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  const certificate = peer ? { fromMs: Date.parse(peer.validFrom), untilMs: Date.parse(peer.validTo) } : null;
  const result = { status, certificate, localAddress: socket.localAddress ?? '', probe: null, isBuffered: false };
  try {
    if (status !== 200 || !response.headers['content-type']?.startsWith('text/event-stream')) return result;
    let text = '';
    for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
      text += chunk;
      const data = /^event: probe\ndata: (.+)\n\n/m.exec(text)?.[1];
      if (data) return { ...result, probe: JSON.parse(data), isBuffered: text.includes('event: end') };
    }
    return result;
  } finally {
    response.destroy();
  }
}
