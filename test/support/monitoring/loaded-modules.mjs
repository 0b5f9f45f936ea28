/** A service preloads this file (`NODE_OPTIONS=--import=…`). It writes the name of each loaded OpenTelemetry module to LOADED_MODULES. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

writeFileSync(process.env.LOADED_MODULES, '');
registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    // A bundle has a comment with the name of each module that it contains.
    const bundled = String(loaded.source ?? '').match(/^\/\/ node_modules\/@opentelemetry\/.*$/gm) ?? [];
    for (const name of url.includes('/@opentelemetry/') ? [url, ...bundled] : bundled)
      appendFileSync(process.env.LOADED_MODULES, `${name}\n`);
    return loaded;
  },
});
