import { existsSync } from 'node:fs';
import path from 'node:path';

import { Client } from 'pg';

import { Platform, type PlatformOptions } from '@floodgate/local-platform/supervisor/platform.js';
import { serviceNames } from '@floodgate/local-platform/supervisor/services.js';
import type { Arena } from './comparisons/comparison.js';
import { FloodgateSubject } from './subjects/floodgate.subject.js';
import type { Subject } from './subjects/subject.js';

/** The other version's namespace in RabbitMQ, and its database in Postgres. */
const place = 'other';
/** The other version's database number in Redis, because keys have no namespace. This version uses 0. */
const redisDatabase = '1';

export interface OtherVersionOptions extends Pick<PlatformOptions, 'overrides' | 'note'> {
  /** The arena's folder. The other version gets a subfolder. */
  readonly stateDir: string;
  /** The folder of its built services. */
  readonly distDir: string;
  /** Returns the servers that both versions use. A server that was started again has another process id. */
  readonly servers: () => Arena['servers'];
  /** The bare HTTP server, which is the same for both versions. */
  readonly floor: Subject;
}

/** The platform of another checkout. It uses the same servers, with its own databases. */
export class OtherVersion implements Arena {
  /** Exists after the start. */
  floodgate!: FloodgateSubject;
  private readonly platform: Platform;
  private readonly database: Client;

  constructor(private readonly options: OtherVersionOptions) {
    const { stateDir, distDir, overrides, note } = options;
    const { redis, rabbitmq, postgres } = this.servers;
    this.platform = new Platform({
      stateDir: path.join(stateDir, place),
      logDir: path.join(stateDir, 'logs', place),
      namespace: place,
      mode: 'test',
      externalUrls: { redis: redis.url, rabbitmq: rabbitmq.url, postgres: postgres.url },
      distDir,
      // An earlier version may have fewer services.
      without: serviceNames.filter((name) => !existsSync(path.join(distDir, name, 'main.js'))),
      ...(overrides ? { overrides } : {}),
      note: (line) => note(`other version: ${line}`),
    });
    this.database = new Client({ connectionString: postgres.url });
  }

  get servers(): Arena['servers'] {
    const { redis, rabbitmq, postgres } = this.options.servers();
    return {
      redis: { ...redis, url: new URL(`/${redisDatabase}`, redis.url).href },
      rabbitmq,
      postgres: { ...postgres, url: new URL(`/${place}`, postgres.url).href },
    };
  }

  /** @param administrator connected to the database of the version under test */
  async start(administrator: Client): Promise<void> {
    await administrator.query(`CREATE DATABASE ${place}`);
    await this.platform.start();
    await this.database.connect();
    this.floodgate = new FloodgateSubject(this.platform, this.database, () => ({
      ...this.platform.run,
      ...this.servers,
    }));
  }

  /** The floor or the platform, because the other version has no peers. */
  subject(name: string): Subject {
    if (name === 'floor') return this.options.floor;
    if (!this.floodgate) throw new Error('the other version has not started');
    return this.floodgate;
  }

  killNow(): void {
    this.platform.killNow();
  }

  async stop(): Promise<void> {
    await this.floodgate?.close();
    if (this.floodgate) await this.database.end();
    await this.platform.stop();
  }
}
