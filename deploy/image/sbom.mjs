// Prints the production packages of package-lock.json as CycloneDX.
// `npm sbom --omit=dev` would also leave out every package that a development tool depends on, such as amqplib.
import { execFileSync } from 'node:child_process';

const output = execFileSync('npm', ['sbom', '--package-lock-only', '--sbom-format=cyclonedx'], { maxBuffer: 2 ** 26 });
const all = JSON.parse(output.toString());
const components = all.components.filter(({ scope }) => scope === 'required');
const kept = new Set([all.metadata.component, ...components].map((component) => component['bom-ref']));
const dependencies = all.dependencies
  .filter(({ ref }) => kept.has(ref))
  .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter((one) => kept.has(one)) }));
console.log(JSON.stringify({ ...all, components, dependencies }));
