// Starts a Vendure shop with the plugin, connected to the local Floodgate.
import {
  DefaultJobQueuePlugin,
  DefaultLogger,
  LogLevel,
  JobQueueService,
  TransactionalConnection,
  bootstrap,
} from '@vendure/core';
import express from 'express';
import { FloodgatePlugin } from '../plugin/floodgate.plugin.js';
import { connect } from './connect.js';
import { seed } from './seed.js';
import { testCard, TestCardPlugin } from './test-card.js';

process.env.VENDURE_DISABLE_TELEMETRY = 'true';
/** The local gateway allows the origin http://localhost:5173. */
const port = Number(process.env.PORT ?? 5173);

const { saleId, cookieSecret, mailboxUrl, ...floodgate } = await connect(port).catch((error: Error) => {
  console.error(`Can't connect to Floodgate. Is \`npm run up\` running in the repository's root?\n${error.message}`);
  process.exit(1);
});
const pages = express
  .Router()
  .get('/drop.json', (_request, response) => response.json({ saleId, gatewayUrl: floodgate.gatewayUrl }))
  .use(express.static('shop/pages', { extensions: ['html'] }));

const app = await bootstrap({
  apiOptions: {
    hostname: '127.0.0.1',
    port,
    cors: false,
    csrfPrevention: true,
    middleware: [{ route: '/', handler: pages, beforeListen: true }],
  },
  authOptions: { tokenMethod: ['cookie', 'bearer'], cookieOptions: { secret: cookieSecret } },
  dbConnectionOptions: { type: 'better-sqlite3', database: `.data/${saleId}.sqlite`, synchronize: true },
  paymentOptions: { paymentMethodHandlers: [testCard] },
  logger: new DefaultLogger({ level: LogLevel.Warn }),
  plugins: [
    DefaultJobQueuePlugin.init({ backoffStrategy: (_queue, attempts) => Math.min(attempts, 30) * 1000 }),
    FloodgatePlugin.init(floodgate),
    TestCardPlugin,
  ],
});
await seed(app);
// Vendure's SQL queue doesn't resume the jobs of a worker that crashed. This process is the only worker.
await app
  .get(TransactionalConnection)
  .rawConnection.query("UPDATE job_record SET state = 'PENDING' WHERE state = 'RUNNING'");
await app.get(JobQueueService).start();
console.log(`The shop is open at http://localhost:${port}`);
console.log(mailboxUrl ? `Emails arrive at ${mailboxUrl}` : 'To get emails too, start Floodgate with `npm run up`.');
