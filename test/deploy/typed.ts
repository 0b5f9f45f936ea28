import path from 'node:path';
import ts from 'typescript';
import { nameOf, root, type Manifest } from './manifests.js';
import { schemaOf } from './operators.js';

/** Packages with the types and schemas of each API group. Those of the core are in kubernetes-models. */
const packages: Record<string, string> = {
  'monitoring.coreos.com': '@kubernetes-models/prometheus-operator',
  'gateway.networking.k8s.io': '@kubernetes-models/gateway-api',
};

/** The module with the model of a manifest; null if an operator's schema checks it (operators.ts). */
export function moduleOf(manifest: Manifest): string | null {
  if (schemaOf(manifest)) return null;
  const { apiVersion, kind } = manifest;
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  return packages[group]
    ? `${packages[group]}/${group}/${version}/${kind}`
    : `kubernetes-models/${group ? `${group}/` : ''}${version}/${kind}`;
}

/**
 * Type-checks the manifests as literals. This finds unknown fields, which the schemas accept.
 * @returns `name: message`
 */
export function typeErrors(manifests: Manifest[]): string[] {
  const known = manifests.filter((manifest) => moduleOf(manifest) !== null);
  const lines = known.map(
    (manifest, at) =>
      `export const m${at}: import('${moduleOf(manifest)}').I${manifest.kind} = ${JSON.stringify(manifest)};`,
  );
  return errorsIn(lines).map(({ line, message }) => `${nameOf(known[line])}: ${message}`);
}

/** Type-checks these lines as one module, which can import the project's packages. */
export function errorsIn(lines: string[]): { line: number; message: string }[] {
  const file = path.join(root, 'test/deploy/rendered-as-literals.ts');
  const options: ts.CompilerOptions = {
    noEmit: true,
    strict: true,
    skipLibCheck: true,
    types: [],
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
  };
  const disk = ts.createCompilerHost(options);
  const host: ts.CompilerHost = {
    ...disk,
    fileExists: (name) => name === file || disk.fileExists(name),
    getSourceFile: (name, ...rest) =>
      name === file
        ? ts.createSourceFile(name, lines.join('\n'), ts.ScriptTarget.ES2022)
        : disk.getSourceFile(name, ...rest),
  };
  const program = ts.createProgram([file], options, host);
  return ts
    .getPreEmitDiagnostics(program, program.getSourceFile(file))
    .map(({ start = 0, file: source, messageText }) => {
      const line = source!.getLineAndCharacterOfPosition(start).line;
      return { line, message: ts.flattenDiagnosticMessageText(messageText, ' ') };
    });
}
