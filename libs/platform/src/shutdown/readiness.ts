import { Injectable } from '@nestjs/common';

export type Check = () => boolean | Promise<boolean>;

/** The results of `/readyz` and `/livez`. Readiness: can this instance do its job now? Liveness: false if only a restart would help. */
@Injectable()
export class Readiness {
  private readonly checks = new Map<string, Check>();
  private readonly liveChecks = new Map<string, Check>();
  private stopping = false;

  /** Adds a readiness check. A check that throws or takes more than a second counts as false. */
  register(name: string, check: Check): void {
    this.checks.set(name, check);
  }

  /**
   * Adds a readiness check for a server that all instances share. It must hold once after the start. If the server
   * fails later, the instance stays ready: all instances have the same fault, and without a ready one even requests
   * that do not need the server would fail.
   */
  registerStart(name: string, check: Check): void {
    let held = false;
    this.checks.set(name, async () => (held ||= await check()));
  }

  /** Adds a liveness check. It must not depend on another server: an outage would then restart every instance again and again. */
  registerLive(name: string, check: Check): void {
    this.liveChecks.set(name, check);
  }

  /** Makes the instance not ready, for good. This is the first step of a shutdown. */
  stop(): void {
    this.stopping = true;
  }

  /** @returns the names of the readiness checks that fail now */
  async failing(): Promise<string[]> {
    return this.stopping ? ['stopping'] : failingOf(this.checks);
  }

  /** @returns the names of the liveness checks that fail now */
  async dead(): Promise<string[]> {
    return failingOf(this.liveChecks);
  }
}

const checkTimeoutMs = 1_000;

async function failingOf(checks: Map<string, Check>): Promise<string[]> {
  const results = await Promise.all([...checks].map(async ([name, check]) => ((await holds(check)) ? null : name)));
  return results.filter((name) => name !== null);
}

async function holds(check: Check): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<false>((resolve) => {
    timer = setTimeout(() => resolve(false), checkTimeoutMs);
  });
  try {
    return await Promise.race([check(), timeout]);
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
  }
}
