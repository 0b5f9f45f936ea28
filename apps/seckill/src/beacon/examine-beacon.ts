import { findingsOf, roundFrom, type Finding } from '@floodgate/contracts';
import type { BeaconClient } from './beacon.client.js';

const { ok, warning, failed } = findingsOf('beacon');
/** Every server has a round of this age, unless it is out of date. */
const roundAgeMs = 30_000;

/** Asks each server of the beacon for a recent round. */
export async function examineBeacon(beacon: BeaconClient, nowMs: number): Promise<Finding> {
  if (!beacon.isOn) return warning('No beacon is set up, so no draw can be proven.', 'For raffles, set BEACON_URLS.');
  const servers = await beacon.tryEach(roundFrom(beacon.chain, nowMs - roundAgeMs).round);
  const errors = servers.flatMap(({ host, error }) => (error === null ? [] : [`${host} (${error})`]));
  if (errors.length === 0) return ok('Every beacon server returned a recent, correctly signed round.');
  const found = errors.length < servers.length ? warning : failed;
  return found(
    `No valid round came from ${errors.join(', ')}.`,
    "Check BEACON_URLS and BEACON_CHAIN, and let seckill's network reach these servers.",
  );
}
