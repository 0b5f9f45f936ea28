import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { BlockList, Shutdown } from '@floodgate/platform';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { EndedLogins } from '../identity/logout/ended-logins.js';
import { repeat } from '../repeat.js';
import { Services, isRefusal } from '../services.js';

/**
 * Time between requests for changes. Events report changes at once; these requests find missed ones within the promised
 * two seconds.
 */
const catchUpMs = 1_000;
const retryMs = 300;
const forgetEveryMs = 60_000;

/** Keeps the block list and the ended logins complete: loads all of both at the start, then the changes. */
@Injectable()
export class BlockListRefresher implements OnApplicationBootstrap {
  private forgottenMs = 0;

  constructor(
    private readonly services: Services,
    private readonly list: BlockList,
    private readonly endedLogins: EndedLogins,
    private readonly clock: PlatformClock,
    private readonly shutdown: Shutdown,
  ) {}

  onApplicationBootstrap(): void {
    repeat(this.shutdown, 'block list', () => this.follow());
  }

  /** Loads all changes since the last known one. @returns whether promotion answered */
  async catchUp(): Promise<boolean> {
    for (let after = this.list.version ?? 0; ;) {
      const response = await this.services.request('list-blocks', {
        after,
        endedLoginsAfter: this.endedLogins.version,
      });
      if (isRefusal(response)) return false;
      this.endedLogins.apply(response.endedLogins ?? []);
      this.endedLogins.isLoaded ||= !response.more;
      this.list.apply(response.entries);
      after = response.entries.at(-1)?.version ?? after;
      // The version stays null until the first listing is complete, so that a part of the list is not used as if it
      // were complete.
      if (this.list.version !== null || !response.more) this.list.version = after;
      if (!response.more) return true;
    }
  }

  private async follow(): Promise<{ pauseMs: number }> {
    const isCurrent = await this.catchUp();
    const nowMs = this.clock.localMs();
    if (nowMs - this.forgottenMs > forgetEveryMs) {
      this.forgottenMs = nowMs;
      this.list.forgetPast(this.clock.nowOrLocalMs());
      this.endedLogins.forgetPast(this.clock.nowOrLocalMs());
    }
    return { pauseMs: isCurrent ? catchUpMs : retryMs };
  }
}
