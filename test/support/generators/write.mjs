// The program of `npm run docs`. It reads tables in the sources, so it runs with --conditions=@floodgate/source.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from '@swc/core';

// Node's own type stripping knows no decorators, and does not find `a.ts` for `./a.js`.
registerHooks({
  resolve(specifier, context, next) {
    const isOwnImport = context.parentURL?.endsWith('.ts') && specifier.startsWith('.');
    return next(isOwnImport ? specifier.replace(/\.js$/, '.ts') : specifier, context);
  },
  load(url, context, next) {
    if (!url.endsWith('.ts')) return next(url, context);
    const { code } = transformSync(readFileSync(fileURLToPath(url), 'utf8'), {
      swcrc: false,
      jsc: {
        target: 'es2024',
        parser: { syntax: 'typescript', decorators: true },
        transform: { legacyDecorator: true, useDefineForClassFields: false },
      },
    });
    return { format: 'module', source: code, shortCircuit: true };
  },
});

/** @returns whether the file has changed */
function write(name, text) {
  const file = new URL(`../../../${name}`, import.meta.url);
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return false;
  writeFileSync(file, text);
  console.log(`wrote ${name}`);
  return true;
}

const { generatedCode } = await import('./generated-code.ts');
if (Object.entries(generatedCode).filter(([name, text]) => write(name, text)).length > 0) {
  // Other files follow from the new code, and this process has loaded the old one.
  process.exitCode =
    spawnSync(process.execPath, [...process.execArgv, import.meta.filename], { stdio: 'inherit' }).status ?? 1;
} else {
  const { generatedPages } = await import('./generated-pages.ts');
  for (const [name, render] of Object.entries(generatedPages)) write(name, render());
  const { schemaFiles, withSchemas } = await import('./schema-files.ts');
  for (const [name, text] of await withSchemas(schemaFiles)) write(name, text);
  console.log('exploring the model');
  const { modelPage } = await import('./model-page.ts');
  write('docs/reference/model.md', modelPage());
  console.log('all generated files are current');
}
