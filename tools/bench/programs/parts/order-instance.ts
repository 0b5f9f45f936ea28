import 'reflect-metadata';
import { once } from 'node:events';

import { setLogLevel } from '@floodgate/platform';
import { serveTasks } from './program.js';
import { startOrder, type SharedSettings } from './start-order.js';

// A further instance for order-service.ts, which starts it and sends it the settings. It takes its share of the reservations.

setLogLevel('fatal');
const [shared] = (await once(process, 'message')) as [SharedSettings];
const service = await startOrder(shared);
serveTasks({}, () => service.close());
