import { refuse, type Refusal } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { PlatformClock } from '../../board/platform-clock.js';
import { ChallengeDifficulty } from '../challenge/challenge-difficulty.js';
import { Challenges } from '../challenge/challenge.js';
import { SolutionCheck } from '../challenge/solution-check.js';

/** Stands in the place of a sale's id. No sale has it, so a puzzle for a login does not open a sale. */
const scope = 'login';

/** The puzzles of sales, for requests of login codes. Each is for one mail address, and they get harder with the requests of a client. */
@Injectable()
export class LoginPuzzles {
  constructor(
    private readonly challenges: Challenges,
    private readonly difficulty: ChallengeDifficulty,
    private readonly solutions: SolutionCheck,
    private readonly clock: PlatformClock,
  ) {}

  /** The refusal that has a new puzzle. */
  async demand(mail: string, client: string): Promise<Refusal> {
    const nowMs = this.clock.nowOrLocalMs();
    const { puzzle } = await this.challenges.create(
      scope,
      mail,
      this.difficulty.ask(`${scope}\n${client}`, nowMs),
      nowMs,
    );
    return refuse('CHALLENGE_FAILED', 'Solve `puzzle`, and send the request again with its `solution`.', { puzzle });
  }

  /** @returns null if the solution is accepted; it cannot be used again then */
  refusal(solution: string, mail: string): Promise<Refusal | null> {
    return this.solutions.refusal(solution, scope, mail, this.clock.nowOrLocalMs());
  }
}
