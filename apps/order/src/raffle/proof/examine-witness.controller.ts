import { randomUUID } from 'node:crypto';
import { findingsOf, type ResponseOf, type Finding } from '@floodgate/contracts';
import { Answers, errorText } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DrawSettings } from './draw-settings.js';
import { requestStamp } from './time-stamp.client.js';

@Controller()
export class ExamineWitnessController {
  constructor(private readonly settings: DrawSettings) {}

  @Answers('examine-witness')
  async examine(): Promise<ResponseOf<'examine-witness'>> {
    return { findings: [await examineWitnesses(this.settings.witnessUrls)] };
  }
}

/** Has each witness stamp a random text. */
export async function examineWitnesses(urls: readonly string[]): Promise<Finding> {
  const { ok, warning, failed } = findingsOf('witness');
  if (urls.length === 0)
    return warning('No witness is set up, so no raffle can be proven.', 'For raffles, set WITNESS_URLS.');
  const errors = (await Promise.all(urls.map(errorOf))).filter((error) => error !== null);
  if (errors.length === 0) return ok('Each witness has signed a time stamp.');
  const found = errors.length < urls.length ? warning : failed;
  return found(
    `No valid time stamp came from ${errors.join(', ')}.`,
    "Check WITNESS_URLS, and let the order service's network reach these servers.",
  );
}

const errorOf = (url: string): Promise<string | null> =>
  requestStamp(url, randomUUID()).then(
    () => null,
    (error: unknown) => `${new URL(url).host} (${errorText(error)})`,
  );
