import type { Socket } from 'node:dgram';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

import { z } from 'zod';

import { claimPort, isFree, randomPort } from '@floodgate/platform/ports';
import { writeFileAtomically } from './atomic-file.js';
import { folderIdentitySchema, identifyFolder, isCopyOf } from './folder-identity.js';

const schema = z.object({ folder: folderIdentitySchema, ports: z.record(z.string(), z.int().min(1).max(65_535)) });

/**
 * The ports of a platform. They are stored with its data and stay the same, because pages of open payments contain them, and other
 * programs may have stored them. A copied folder gets ports of its own, so that it can run beside the original.
 */
export class KeptPorts {
  private readonly file: string;
  private readonly ports: Record<string, number>;
  /** Null after `release`. */
  private claims: Map<number, Socket> | null = new Map();

  constructor(
    private readonly stateDir: string,
    private readonly note: (line: string) => void,
  ) {
    mkdirSync(stateDir, { recursive: true, mode: 0o700 });
    this.file = path.join(stateDir, 'ports.json');
    this.ports = this.read();
    if (Object.keys(this.ports).length > 0) this.write(); // Update the stored path, because a copy of the folder is recognized by it.
  }

  /**
   * The stored port of a server, or `preferred`, or any free one. If the first choice is in use, prints a message and chooses another
   * port.
   */
  async of(server: string, preferred?: number): Promise<number> {
    const first = this.ports[server] ?? preferred;
    let port = first ?? randomPort();
    while (!(await this.claim(port)) || !(await isFree(port)) || this.isOfAnother(server, port)) port = randomPort();
    if (first !== undefined && port !== first)
      this.note(`port ${first} is in use by another program: ${server} uses ${port} from now on`);
    if (this.ports[server] !== port) {
      this.ports[server] = port;
      this.write();
    }
    return port;
  }

  /** Lets other platforms choose these ports. */
  async release(): Promise<void> {
    const sockets = [...(this.claims?.values() ?? [])];
    this.claims = null;
    await Promise.all(sockets.map((socket) => socket[Symbol.asyncDispose]()));
  }

  /** The claims keep only other platforms away, and a server of this one may not listen yet. */
  private isOfAnother(server: string, port: number): boolean {
    return Object.entries(this.ports).some(([name, kept]) => kept === port && name !== server);
  }

  private async claim(port: number): Promise<boolean> {
    if (this.claims?.has(port)) return true;
    const socket = await claimPort(port);
    if (socket && this.claims) this.claims.set(port, socket);
    else socket?.close();
    return socket !== null;
  }

  private write(): void {
    const content = { folder: identifyFolder(this.stateDir), ports: this.ports };
    writeFileAtomically(this.file, `${JSON.stringify(content, null, 2)}\n`);
  }

  private read(): Record<string, number> {
    let stored: z.infer<typeof schema>;
    try {
      stored = schema.parse(JSON.parse(readFileSync(this.file, 'utf8')));
    } catch {
      return {}; // The first start, or a damaged file: then new ports are chosen.
    }
    if (!isCopyOf(this.stateDir, stored.folder)) return stored.ports;
    this.note(`this is a copy of ${stored.folder.path}: it gets ports of its own`);
    return {};
  }
}
