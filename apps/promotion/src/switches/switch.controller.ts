import { Controller, Logger } from '@nestjs/common';
import {
  accept,
  because,
  hasRight,
  isSwitchName,
  refuse,
  refuseCursor,
  refuseField,
  switchDefault,
  switches,
  switchError,
  switchNames,
  type ResponseOf,
  type RequestOf,
  type SwitchName,
  type SwitchRow,
  type SwitchState,
  type SwitchView,
} from '@floodgate/contracts';
import { Answers, Publisher, errorText, isoTime } from '@floodgate/platform';
import type { SwitchEntity } from './switch.entity.js';
import { SwitchStore, stateOf } from './switch.store.js';

const names = switchNames.toSorted();

/** Lists and sets the switches of the whole platform. `libs/contracts` defines which switches exist. */
@Controller()
export class SwitchController {
  private readonly logger = new Logger('Switches');

  constructor(
    private readonly store: SwitchStore,
    private readonly publisher: Publisher,
  ) {}

  /** Lists the switches by name. The cursor is the last name of the previous page. */
  @Answers('listSwitches')
  async list({ query }: RequestOf<'listSwitches'>): Promise<ResponseOf<'listSwitches'>> {
    const { limit, cursor = null } = query;
    if (cursor !== null && !isSwitchName(cursor)) {
      return refuseCursor();
    }
    const rest = names.filter((name) => cursor === null || name > cursor);
    const page = rest.slice(0, limit);
    const rows = await this.store.all();
    return accept({
      items: page.map((name) => this.view(name, rows)),
      nextCursor: rest.length > limit ? (page.at(-1) ?? null) : null,
    });
  }

  /** Returns one switch. Refuses an unknown name with `NOT_FOUND`. */
  @Answers('getSwitch')
  async get({ path: { name } }: RequestOf<'getSwitch'>): Promise<ResponseOf<'getSwitch'>> {
    return isSwitchName(name) ? accept(this.view(name, await this.store.all())) : notFound();
  }

  /**
   * Sets a switch. Refuses with `NOT_FOUND`, or with `INVALID_REQUEST` and the allowed values. Setting the current value changes nothing.
   */
  @Answers('set-switch')
  async set({ actor, name, value }: RequestOf<'set-switch'>): Promise<ResponseOf<'set-switch'>> {
    if (!hasRight(actor, 'operate')) return refuse('FORBIDDEN', 'switches-need-operator');
    if (!isSwitchName(name)) return notFound();
    const error = switchError(name, value);
    if (error !== null) return refuseField('/value', because('switch-value-invalid', { problem: error, name }));
    const state = await this.store.set(name, value as boolean | number, actor.accountId);
    if (state) this.announce(state);
    return accept(this.view(name, await this.store.all()));
  }

  /**
   * Returns the values that operators have set. Gateways read them. If a gateway knows newer ones, a backup was
   * restored: they stay in force, so that no sale starts again that was stopped for the restore.
   */
  @Answers('read-switches')
  async read({ known }: RequestOf<'read-switches'>): Promise<ResponseOf<'read-switches'>> {
    const stored = stateOf(await this.store.all());
    const isLost = ([name, value]: [string, boolean | number]): boolean => stored.values[name] !== value;
    return known && known.version > stored.version && Object.entries(known.values).some(isLost)
      ? this.store.takeBack(known)
      : stored;
  }

  /**
   * Informs the gateways of a change. The message does not go through the outbox, because without a running gateway there is no queue for
   * it. A gateway that misses the message reads the values within a second.
   */
  private announce(state: SwitchState): void {
    this.publisher.publish('switches.changed', state).catch((error: unknown) => this.logger.debug(errorText(error)));
  }

  private view(name: SwitchName, rows: readonly SwitchEntity[]): SwitchView {
    const row: SwitchRow = switches[name];
    const set = rows.find((one) => one.name === name);
    const byDefault = switchDefault(name, this.store.production);
    return {
      name,
      value: set?.value ?? byDefault,
      default: byDefault,
      type: row.type,
      ...(row.type === 'integer' ? { min: row.min, max: row.max } : {}),
      meaning: row.meaning,
      changedAt: set ? isoTime(set.changedAt.getTime()) : null,
      changedBy: set?.changedBy ?? null,
    };
  }
}

const notFound = () => refuse('NOT_FOUND', 'switch-not-found');
