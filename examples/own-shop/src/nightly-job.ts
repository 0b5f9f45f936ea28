// Publishes tomorrow's sessions. It keeps no state, so you can run it as often as you like.
import { parseArgs } from 'node:util';
import { createServerClient } from '@floodgate/client/server';
import { z } from 'zod';
import { localDay, sessionsOn } from './daily-sessions.js';

/** The key needs the right `publish-sales`. */
const env = z.object({ FLOODGATE_URL: z.url(), FLOODGATE_KEY: z.string() }).parse(process.env);
const { values } = parseArgs({
  options: {
    day: { type: 'string', default: localDay(1) },
    'dry-run': { type: 'boolean', default: false },
    'force-drop': { type: 'boolean', default: false },
  },
});

const floodgate = createServerClient({ url: env.FLOODGATE_URL, key: env.FLOODGATE_KEY, timeoutMs: 60_000 });
const result = await floodgate.call('applySales', {
  query: { dryRun: values['dry-run'], forceDrop: values['force-drop'] },
  body: sessionsOn(z.iso.date().parse(values.day)),
});
if (!result.ok) {
  console.error('Floodgate did not apply the sessions:', result);
  process.exit(1);
}
for (const { reference, outcome, opensAt, itemCount, changes, quotas, warnings } of result.value.sales) {
  console.log(`${reference}: ${outcome}, opens at ${opensAt} with ${itemCount} products`);
  for (const { field, skuId = 'session', from, to } of changes)
    console.log(`  ${skuId} ${field}: ${JSON.stringify(from)} -> ${JSON.stringify(to)}`);
  for (const { skuId, quota, limitedBy } of quotas) console.log(`  ${skuId} has ${quota} units (${limitedBy})`);
  for (const { detail } of warnings) console.log(`  warning: ${detail}`);
}
