import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';

import { freePort } from '@floodgate/platform/ports';
import { KeptPorts } from './kept-ports.js';

let parent: string;
let dir: string;
const notes: string[] = [];
const keptPorts = (folder: string): KeptPorts => new KeptPorts(folder, (line) => void notes.push(line));
/** The ports of a platform that starts, chooses one, and stops. */
const ports = (folder = dir): Pick<KeptPorts, 'of'> => ({
  of: (server, preferred) => {
    const kept = keptPorts(folder);
    return kept.of(server, preferred).finally(() => kept.release());
  },
});
beforeEach(() => {
  parent = mkdtempSync(path.join(tmpdir(), 'floodgate-ports-'));
  dir = path.join(parent, 'data');
  notes.length = 0;
});
afterEach(() => rmSync(parent, { recursive: true, force: true }));

/** Listens on a port while `use` runs. */
async function occupied(use: (port: number) => Promise<void>): Promise<void> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    await use((server.address() as AddressInfo).port);
  } finally {
    await new Promise((resolve) => server.close(resolve));
  }
}

describe('the ports of a platform', () => {
  it('stay the same after a restart, and after the folder was renamed', async () => {
    const port = await ports().of('redis');
    expect(await ports().of('redis')).toBe(port);
    renameSync(dir, path.join(parent, 'renamed'));
    expect(await ports(path.join(parent, 'renamed')).of('redis')).toBe(port);
    expect(notes).toEqual([]);
  });

  it('are replaced, with a message, if another program uses them', async () => {
    await occupied(async (port) => {
      const other = await ports().of('gateway', port);
      expect(other).not.toBe(port);
      expect(notes).toEqual([`port ${port} is in use by another program: gateway uses ${other} from now on`]);
      expect(await ports().of('gateway', port)).toBe(other);
    });
  });

  it('differ from those of a platform that starts at the same time, and whose server does not listen yet', async () => {
    const first = keptPorts(dir);
    const second = keptPorts(path.join(parent, 'other'));
    try {
      const preferred = await first.of('gateway');
      expect(await second.of('gateway', preferred)).not.toBe(preferred);
      expect(await first.of('gateway', preferred)).toBe(preferred);
    } finally {
      await Promise.all([first.release(), second.release()]);
    }
  });

  it('differ from each other, although no server listens yet', async () => {
    const kept = keptPorts(dir);
    try {
      const chosen = await kept.of('gateway');
      expect(await kept.of('order', chosen)).not.toBe(chosen);
    } finally {
      await kept.release();
    }
  });

  it('differ from a port that a test has chosen, and whose server does not listen yet', async () => {
    const chosen = await freePort();
    expect(await ports().of('gateway', chosen)).not.toBe(chosen);
  });

  it('are others in a copy of the folder', async () => {
    const port = await ports().of('redis');
    const copy = path.join(parent, 'copy');
    cpSync(dir, copy, { recursive: true });
    const own = await ports(copy).of('redis');
    expect([own === port, notes]).toEqual([false, [`this is a copy of ${dir}: it gets ports of its own`]]);
    expect([await ports(copy).of('redis'), await ports().of('redis')]).toEqual([own, port]);
  });

  it('differ in a copy of a renamed folder', async () => {
    const renamed = path.join(parent, 'renamed');
    const copy = path.join(parent, 'copy');
    const port = await ports().of('redis');
    renameSync(dir, renamed);
    await ports(renamed).of('redis');
    cpSync(renamed, copy, { recursive: true });
    expect(await ports(copy).of('redis')).not.toBe(port);
  });

  it('are chosen again if their file is damaged', async () => {
    await ports().of('redis');
    writeFileSync(path.join(dir, 'ports.json'), '{"ports": {"redis": "x"}}');
    expect(await ports().of('redis')).toBeGreaterThan(0);
  });
});
