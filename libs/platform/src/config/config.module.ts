import { Global, Module, type DynamicModule, type ValueProvider } from '@nestjs/common';

/** The token of a service's parsed configuration. */
export const configToken = Symbol('config');

/** Global. Provides a service's configuration to all of its modules, so that these need no arguments. */
@Global()
@Module({})
export class ConfigModule {
  static forRoot(...values: ValueProvider[]): DynamicModule {
    return { module: ConfigModule, providers: values, exports: values };
  }
}
