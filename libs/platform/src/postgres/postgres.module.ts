import {
  Global,
  Injectable,
  Module,
  Optional,
  type DynamicModule,
  type OnApplicationShutdown,
  type OnModuleInit,
} from '@nestjs/common';
import { DataSource } from 'typeorm';
import { ConsumerProbes } from '../messaging/consume/consumer-probes.js';
import { Readiness } from '../shutdown/readiness.js';
import { ServiceModule } from '../shutdown/service.module.js';
import { Database, type DatabaseOptions } from './database.js';
import { migrate, type MigrationOptions } from './migrations.js';
import { waitForPostgres } from './wait-for-postgres.js';

export type PostgresOptions = DatabaseOptions & MigrationOptions;
/** The token of the module's {@link PostgresOptions}. */
export const postgresOptions = Symbol('postgres options');

@Injectable()
class PostgresLifecycle implements OnModuleInit, OnApplicationShutdown {
  constructor(
    private readonly database: Database,
    private readonly readiness: Readiness,
    @Optional() private readonly probes?: ConsumerProbes,
  ) {}

  onModuleInit(): void {
    this.readiness.register('postgres', () => this.database.reachable());
    // Paused consumers call this to see whether the database is back. Trying with a message instead would count as a delivery, and some
    // brokers limit the deliveries of a message.
    this.probes?.registerForAll(() => this.database.reachable());
  }

  async onApplicationShutdown(): Promise<void> {
    await this.database.close();
  }
}

async function openDatabase(options: PostgresOptions): Promise<Database> {
  await migrate(options);
  const database = new Database(options);
  try {
    await waitForPostgres(options.schema, () => database.open());
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

/**
 * Global. Migrates the schema first (and waits for the server if necessary), then provides Database, and the DataSource that
 * `TypeOrmModule.forFeature` needs. The start fails if the schema or a time-out is not in force.
 */
@Global()
@Module({})
export class PostgresModule {
  static forRoot(options: PostgresOptions): DynamicModule {
    return {
      module: PostgresModule,
      imports: [ServiceModule],
      providers: [
        { provide: postgresOptions, useValue: options },
        { provide: Database, useFactory: openDatabase, inject: [postgresOptions] },
        { provide: DataSource, useFactory: ({ dataSource }: Database) => dataSource, inject: [Database] },
        PostgresLifecycle,
      ],
      exports: [Database, DataSource],
    };
  }
}
