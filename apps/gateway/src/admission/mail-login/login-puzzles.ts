import { refuse, type Refusal } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { ChallengeDifficulty } from '../challenge/challenge-difficulty.js';
import { Challenges } from '../challenge/challenge.js';
import { SolutionCheck } from '../challenge/solution-check.js';

/** Stands in the place of a sale's id. No sale has it, so a puzzle for a login does not open a sale. */
const scope = 'login';

/** The puzzles of sales, for requests of login codes. Each is for one mail address. */
@Injectable()
export class LoginPuzzles {
  constructor(
    private readonly challenges: Challenges,
    private readonly difficulty: ChallengeDifficulty,
    private readonly solutions: SolutionCheck,
    private readonly clock: PlatformClock,
  ) {}

  /** The refusal that has a new puzzle. @param factor how many times harder than usual it is */
  async demand(mail: string, factor: number): Promise<Refusal> {
    const nowMs = this.clock.nowOrLocalMs();
    const { puzzle } = await this.challenges.create(scope, mail, this.difficulty.scaled(factor, nowMs), nowMs);
    return refuse('CHALLENGE_FAILED', 'login-puzzle-needed', { puzzle });
  }

  /** @returns null if the solution is accepted; it cannot be used again then */
  refusal(solution: string, mail: string): Promise<Refusal | null> {
    return this.solutions.refusal(solution, scope, mail, this.clock.nowOrLocalMs());
  }
}
