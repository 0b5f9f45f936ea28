import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

@Injectable()
export class DoctorStore {
  constructor(private readonly database: Database) {}

  /** Rejects if the connections that do the service's work cannot reach Postgres. */
  async ping(): Promise<void> {
    await this.database.query('SELECT 1');
  }
}
