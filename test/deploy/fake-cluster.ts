import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { ofKind, readManifests, root, workloads, type Manifest, type Overlay } from './manifests.js';
import { isSecretFile, variableOf } from './environment.js';
import type { Command } from './page-commands.js';

const load = (name: string): Promise<any> => import(name);
const { secretFiles } = await load(path.join(root, 'deploy/make-secrets.mjs'));

/** An operator by its namespace. Its resources are refused until its pods run, because they are checked by its webhook. */
interface Operator {
  /** A part of the address from which it is installed. */
  source: string;
  groups: string[];
  /** It asks cert-manager for certificates. */
  isCertified?: true;
}
const operators: Record<string, Operator[]> = {
  'cert-manager': [{ source: '/cert-manager/', groups: ['cert-manager.io'] }],
  'cnpg-system': [
    { source: '/cloudnative-pg/releases/', groups: ['postgresql.cnpg.io'] },
    { source: '/plugin-barman-cloud/', groups: ['barmancloud.cnpg.io'], isCertified: true },
  ],
  'rabbitmq-system': [{ source: '/cluster-operator/', groups: ['rabbitmq.com'], isCertified: true }],
  keda: [{ source: '/keda/', groups: ['keda.sh'] }],
  'envoy-gateway-system': [
    { source: '/envoyproxy/gateway/', groups: ['gateway.networking.k8s.io', 'gateway.envoyproxy.io'] },
  ],
  'external-secrets': [{ source: '/external-secrets', groups: ['external-secrets.io'] }],
  monitoring: [{ source: '/kube-prometheus-stack', groups: ['monitoring.coreos.com'] }],
};

/** A cluster and a secret store, as far as the commands of docs/operate/deploy.md change them. */
export class FakeCluster {
  readonly errors: string[] = [];
  private readonly installed = new Set<Operator>();
  private readonly ready = new Set<string>();
  private readonly namespaces = new Set<string>();
  private readonly applied: Manifest[] = [];
  /** The keys of each Secret that was created by hand: `namespace/name` */
  private readonly secrets = new Map<string, string[]>();
  /** The properties in the secret store: `floodgate/redis PASSWORD` */
  private readonly stored = new Set<string>();
  private isBuilt = false;

  run({ program, args, input }: Command): void {
    const call = args.join(' ');
    const namespace = /(?:^| )(?:-n|--namespace) (\S+)/.exec(call)?.[1] ?? '';
    if (program === 'helm' || call.startsWith('apply --server-side -f')) this.install(call);
    else if (program === 'aws') this.store(args);
    else if (program === 'npm' || program === 'npx') this.useClone(`${program} ${call}`);
    else if (program !== 'kubectl') return;
    else if (call.startsWith('apply -f -')) this.apply(parseAllDocuments(input).map((one) => one.toJS()));
    else if (call.startsWith('apply')) this.applyOverlay(path.basename(args.at(-1)!) as Overlay, call);
    else if (call.startsWith('create namespace')) this.namespaces.add(args.at(-1)!);
    else if (call.startsWith('wait') && call.includes('caBundle')) this.ready.add('certificates');
    else if (operators[namespace]) this.ready.add(namespace);
    else this.useNamespace(namespace, args);
  }

  private useClone(command: string): void {
    if (command === 'npm run build') this.isBuilt = true;
    if (command.startsWith('npx floodgate') && !this.isBuilt) this.errors.push('floodgate is not built yet');
  }

  private install(call: string): void {
    const [namespace, operator] =
      Object.entries(operators)
        .flatMap(([name, list]) => list.map((one) => [name, one] as const))
        .find(([, { source }]) => call.includes(source)) ?? [];
    if (!operator) return void this.errors.push(`unknown: ${call}`);
    if (operator.isCertified && !(this.ready.has('cert-manager') && this.ready.has('certificates')))
      this.errors.push(`${operator.source}: cert-manager refuses its certificates`);
    this.installed.add(operator);
    this.ready.delete(namespace!);
  }

  private store(args: string[]): void {
    const name = args[args.indexOf('--name') + 1]!;
    const json = args[args.indexOf('--secret-string') + 1]!;
    for (const [property, value] of Object.entries(JSON.parse(json) as Record<string, string>))
      if (value.length > 1) this.stored.add(`${name} ${property}`);
  }

  private useNamespace(namespace: string, args: string[]): void {
    if (!this.namespaces.has(namespace)) this.errors.push(`there is no namespace ${namespace}`);
    const [, , verb, what, kind, name] = args as [string, string, string, string, string, string];
    if (verb === 'create' && what === 'secret') {
      const files = args.flatMap((arg) => {
        const [, key, file] = /^--from-file=(?:(.+)=)?deploy\/secrets\/(.+)$/.exec(arg) ?? [];
        return file === undefined ? [] : [{ file, key: key ?? file }];
      });
      for (const { file } of files)
        if (!(file in secretFiles())) this.errors.push(`make-secrets.mjs writes no ${file}`);
      const literals = args.flatMap((arg) => /^--from-literal=(\w+)=./.exec(arg)?.[1] ?? []);
      const keys = [...files.map(({ key }) => key), ...literals];
      this.secrets.set(`${namespace}/${name}`, kind === 'generic' ? keys : []);
    }
    if (verb === 'port-forward') {
      const service = what.split('/')[1];
      const port = Number(kind.split(':')[1]);
      const found = ofKind(this.applied, 'Service').find(({ metadata }) => metadata.name === service);
      if (!found?.spec.ports.some((one: Manifest) => one.port === port))
        this.errors.push(`no ${what} with port ${port}`);
    }
  }

  private apply(manifests: Manifest[]): void {
    for (const { apiVersion, kind } of manifests) {
      const group = apiVersion.split('/')[0];
      const [namespace, list] =
        Object.entries(operators).find(([, all]) => all.some((one) => one.groups.includes(group))) ?? [];
      if (!namespace) continue;
      const isInstalled = list!.some((one) => one.groups.includes(group) && this.installed.has(one));
      if (!isInstalled || !this.ready.has(namespace)) this.errors.push(`${kind}: ${namespace} does not run`);
    }
    this.applied.push(...manifests);
  }

  private applyOverlay(overlay: Overlay, call: string): void {
    const manifests = readManifests(overlay);
    const namespace = ofKind(manifests, 'Namespace')[0].metadata.name;
    // A dry run does not create the namespace for the other resources.
    if (!this.namespaces.has(namespace)) this.errors.push(`there is no namespace ${namespace}`);
    this.apply(manifests);
    if (!call.includes('--dry-run')) this.errors.push(...this.missingSecrets(manifests, namespace));
  }

  private missingSecrets(manifests: Manifest[], namespace: string): string[] {
    const external = ofKind(manifests, 'ExternalSecret');
    const store = ofKind(this.applied, 'ClusterSecretStore').find(({ spec }) =>
      spec.conditions[0].namespaces.includes(namespace),
    );
    const made = [
      ...external.map(({ spec }) => spec.target.name),
      ...ofKind(manifests, 'Certificate').map(({ spec }) => spec.secretName),
      ...ofKind(manifests, 'RabbitmqCluster').map(({ metadata }) => `${metadata.name}-default-user`),
      ...ofKind(manifests, 'Cluster').map(({ metadata }) => `${metadata.name}-app`),
    ];
    const classes = ofKind(this.applied, 'GatewayClass').map(({ metadata }) => metadata.name);
    return [
      ...external.flatMap(({ spec }) => [
        ...(spec.secretStoreRef.name === store?.metadata.name ? [] : [`no store ${spec.secretStoreRef.name}`]),
        ...spec.data
          .map(({ remoteRef }: Manifest) => `${remoteRef.key} ${remoteRef.property}`)
          .filter((one: string) => !this.stored.has(one)),
      ]),
      ...ofKind(manifests, 'Gateway')
        .filter(({ spec }) => !classes.includes(spec.gatewayClassName))
        .map(() => 'no GatewayClass'),
      ...secretsOf(manifests).filter((name) => !made.includes(name) && !this.secrets.has(`${namespace}/${name}`)),
      ...workloads(manifests).flatMap(({ name, container, pod }) => {
        const mounted = (pod.volumes ?? []).flatMap(({ projected, secret }: Manifest) =>
          projected
            ? projected.sources.map((one: Manifest) => one.secret)
            : secret
              ? [{ name: secret.secretName }]
              : [],
        );
        const keys = mounted.flatMap(({ name: one, items }: Manifest) => {
          const created = this.secrets.get(`${namespace}/${one}`);
          if (!items) return created ?? [];
          return items.flatMap(({ key, path: file }: Manifest) => (created?.includes(key) === false ? [] : file));
        });
        return mounted.some(({ name: one }: Manifest) => made.includes(one) && external.length > 0)
          ? []
          : (container.env ?? [])
              .filter(
                (one: Manifest) =>
                  isSecretFile(one.name, one.value ?? '') && !keys.includes(variableOf(one.name, one.value)),
              )
              .map((one: Manifest) => `${name}: no ${one.name}`);
      }),
    ];
  }
}

/** The names of all Secrets that the manifests read. */
function secretsOf(manifests: Manifest[]): string[] {
  return [
    ...workloads(manifests).flatMap(({ pod }) =>
      (pod.volumes ?? []).flatMap(({ projected, secret }: Manifest) =>
        projected ? projected.sources.map((one: Manifest) => one.secret.name) : (secret?.secretName ?? []),
      ),
    ),
    ...ofKind(manifests, 'ServiceAccount').flatMap(({ imagePullSecrets = [] }) =>
      imagePullSecrets.map(({ name }: Manifest) => name),
    ),
    ...ofKind(manifests, 'Gateway').flatMap(({ spec }) =>
      spec.listeners.flatMap(({ tls }: Manifest) => tls.certificateRefs.map(({ name }: Manifest) => name)),
    ),
    ...ofKind(manifests, 'Ingress').flatMap(({ spec }) => spec.tls.map(({ secretName }: Manifest) => secretName)),
    ...ofKind(manifests, 'ObjectStore').map(({ spec }) => spec.configuration.s3Credentials.accessKeyId.name),
    ...ofKind(manifests, 'AlertmanagerConfig')
      .flatMap(({ spec }) => spec.receivers)
      .flatMap(({ webhookConfigs = [], slackConfigs = [] }: Manifest) => [
        ...webhookConfigs.map(({ httpConfig }: Manifest) => httpConfig.authorization.credentials.name),
        ...slackConfigs.map(({ apiURL }: Manifest) => apiURL.name),
      ]),
  ];
}
