import { Injectable, Logger } from '@nestjs/common';
import { errorText } from '../errors.js';

/** Hooks that run before the connections close, by phase. The hooks of a phase run at the same time. */
@Injectable()
export class Shutdown {
  private readonly logger = new Logger('Shutdown');
  private readonly hooks = { intake: [] as Hook[], drain: [] as Hook[] };
  private readonly stop = new AbortController();

  /** Aborted when the service begins to stop. Work that may take seconds then ends at its next safe point. */
  readonly stopping: AbortSignal = this.stop.signal;

  /** For hooks that refuse new work, such as closing event streams. They run before the HTTP server waits for its requests. */
  onIntake(name: string, run: () => void | Promise<void>): void {
    this.hooks.intake.push({ name, run });
  }

  /**
   * For hooks that finish work under way, such as the jobs. They run after the consumers have finished, while every
   * connection is still open.
   */
  onDrain(name: string, run: () => void | Promise<void>): void {
    this.hooks.drain.push({ name, run });
  }

  /** A hook that fails is logged and does not stop the others. */
  async run(phase: 'intake' | 'drain'): Promise<void> {
    this.stop.abort();
    await Promise.all(
      this.hooks[phase].map(async ({ name, run }) => {
        try {
          await run();
        } catch (error) {
          this.logger.error(`${name}: ${errorText(error)}`);
        }
      }),
    );
  }
}

interface Hook {
  name: string;
  run: () => void | Promise<void>;
}
