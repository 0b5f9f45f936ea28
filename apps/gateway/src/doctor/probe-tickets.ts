import { Keyring } from '../identity/keyring.js';

const lifeMs = 600_000;

/** A ticket opens the probe without a token. Only the gateways of this installation accept it, so it also proves where an address leads. */
export class ProbeTickets {
  private readonly keys: Keyring;

  constructor(secrets: readonly string[]) {
    this.keys = new Keyring(secrets, 'probe ticket');
  }

  issue(nowMs: number): string {
    const untilMs = String(nowMs + lifeMs);
    return [this.keys.currentId, untilMs, this.keys.sign(untilMs)].join('.');
  }

  isValid(ticket: string, nowMs: number): boolean {
    const [keyId = '', untilMs = '', signature = ''] = ticket.split('.');
    return Number(untilMs) > nowMs && this.keys.hasSigned(keyId, untilMs, signature);
  }
}
