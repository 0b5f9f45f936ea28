import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { BeaconClient } from './beacon.client.js';
import { examineBeacon } from './examine-beacon.js';

/** Gives the order service the beacon for its queues and raffles, so that the beacon is configured and checked in one place. */
@Controller()
export class BeaconController {
  constructor(private readonly beacon: BeaconClient) {}

  @Answers('get-beacon-chain')
  chain(): ResponseOf<'get-beacon-chain'> {
    const { hash, genesis_time, period } = this.beacon.chain;
    return { chain: { hash, genesis_time, period }, isOn: this.beacon.isOn };
  }

  @Answers('get-beacon-round')
  async round(named: RequestOf<'get-beacon-round'>): Promise<ResponseOf<'get-beacon-round'>> {
    return { beacon: await this.beacon.get(named) };
  }

  @Answers('examine-beacon')
  async examine(): Promise<ResponseOf<'examine-beacon'>> {
    return { findings: [await examineBeacon(this.beacon, Date.now())] };
  }
}
