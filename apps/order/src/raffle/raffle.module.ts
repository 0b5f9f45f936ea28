import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import { DueRafflesJob } from './due-raffles.job.js';
import { EnterRaffle } from './enter-raffle.js';
import { PlaceWinnersOrders } from './place-winners-orders.js';
import { NotifyLosers } from './notify-losers.js';
import { ExamineWitnessController } from './proof/examine-witness.controller.js';
import { RaffleProofController } from './proof/proof.controller.js';
import { RaffleWitness } from './proof/raffle-witness.js';
import { RaffleDraw } from './raffle-draw.js';
import { RaffleEntryController } from './raffle-entry.controller.js';
import { RaffleController } from './raffle.controller.js';
import { RaffleJob } from './raffle.job.js';
import { WithdrawRaffleEntry } from './withdraw-raffle-entry.js';
import { DrawSettings, type DrawConfig } from './proof/draw-settings.js';

export type RaffleConfig = DrawConfig;

/** Stores raffle entries, draws them verifiably, and places the winners' orders through the purchase module. */
@Module({
  controllers: [ExamineWitnessController, RaffleProofController, RaffleEntryController, RaffleController],
  providers: [
    DueRafflesJob,
    EnterRaffle,
    PlaceWinnersOrders,
    NotifyLosers,
    RaffleWitness,
    RaffleDraw,
    RaffleJob,
    WithdrawRaffleEntry,
    AdminActs,
  ],
})
export class RaffleModule {
  static with(imports: DynamicModule[], config: RaffleConfig): DynamicModule {
    const drawSettings = { provide: DrawSettings, useValue: new DrawSettings(config) };
    return { module: RaffleModule, imports, providers: [drawSettings] };
  }
}
