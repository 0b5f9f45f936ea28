import { Inject, Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import type { Repository } from 'typeorm';
import {
  isSwitchName,
  switchDefault,
  switchValues,
  type SwitchName,
  type SwitchState,
  type SwitchValues,
} from '@floodgate/contracts';
import { Database, serverTime, type Transaction } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { SwitchEntity } from './switch.entity.js';

/** Injection token of a boolean: whether switches have their defaults for production. */
export const productionToken = Symbol('production');

interface Change {
  name: SwitchName;
  before: boolean | number;
  value: boolean | number;
  version: number;
  accountId: string;
  reason: string | null;
}

/** Stores the switches. A change and its audit log entry are written in one transaction. */
@Injectable()
export class SwitchStore {
  constructor(
    private readonly database: Database,
    @InjectRepository(SwitchEntity) private readonly switches: Repository<SwitchEntity>,
    private readonly auditLog: AuditLogStore,
    @Inject(productionToken) readonly production: boolean,
  ) {}

  all(): Promise<SwitchEntity[]> {
    return this.switches.find();
  }

  /** The value of every switch, as this transaction sees it. */
  async valuesIn(tx: Transaction): Promise<SwitchValues> {
    return switchValues(this.production, stateOf(await tx.with(this.switches).find()).values);
  }

  /**
   * Sets a switch, unless it already has this value.
   * @returns the state of all switches, or null if nothing has changed
   */
  set(name: SwitchName, value: boolean | number, accountId: string): Promise<SwitchState | null> {
    return this.database.transaction(async (tx) => {
      const rows = await this.lock(tx);
      const before = rows.find((row) => row.name === name)?.value ?? switchDefault(name, this.production);
      if (before === value) return null;
      // The version contains the time, so that versions still increase after a backup was restored.
      const version = Math.max(stateOf(rows).version + 1, Math.floor(Date.now() / 1_000));
      await this.write(tx, { name, before, value, version, accountId, reason: null });
      return { version, values: { ...stateOf(rows).values, [name]: value } };
    });
  }

  /** Stores the newer state of a gateway after a backup was restored. @returns the state of all switches */
  takeBack(known: SwitchState): Promise<SwitchState> {
    return this.database.transaction(async (tx) => {
      const rows = await this.lock(tx);
      const stored = stateOf(rows);
      // Another gateway was first, or an operator has set a switch since.
      if (known.version <= stored.version) return stored;
      const accountId = 'gateway';
      const reason = 'a backup of the database was restored';
      let { version } = known;
      for (const [name, value] of Object.entries(known.values)) {
        if (!isSwitchName(name) || stored.values[name] === value) continue;
        const before = stored.values[name] ?? switchDefault(name, this.production);
        await this.write(tx, { name, before, value, version: ++version, accountId, reason });
      }
      return { version, values: { ...stored.values, ...known.values } };
    });
  }

  /** Allows one change at a time, which is enough because changes are rare. */
  private async lock(tx: Transaction): Promise<SwitchEntity[]> {
    await tx.query('LOCK TABLE switch IN SHARE ROW EXCLUSIVE MODE');
    return tx.with(this.switches).find();
  }

  private async write(tx: Transaction, { name, before, value, version, accountId, reason }: Change): Promise<void> {
    await tx
      .with(this.switches)
      .upsert({ name, value, version, changedBy: accountId, changedAt: serverTime }, ['name']);
    await this.auditLog.add(tx, {
      accountId,
      action: 'set-switch',
      subject: name,
      reason,
      before: { value: before },
      after: { value },
    });
  }
}

/** The highest version and the values, which gateways need. */
export const stateOf = (rows: readonly SwitchEntity[]): SwitchState => ({
  version: Math.max(0, ...rows.map((row) => row.version)),
  values: Object.fromEntries(rows.map((row) => [row.name, row.value])),
});
