import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { openSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '@floodgate/platform/ports';
import { provideProgram, type Program } from '../../../tools/local-platform/src/infra/conda-programs.js';
import { eventually } from '../../support/eventually.js';
import { makeCertificate } from '../../support/servers/tls-front.js';

/** A real API server of Kubernetes with its etcd, on loopback. It has no controllers and no nodes, so it starts no pod. */
export class ApiServer {
  private readonly processes: ChildProcess[] = [];

  /** @param folder for data, keys and logs */
  constructor(private readonly folder: string) {}

  async start(): Promise<void> {
    const etcdUrl = await this.startEtcd();
    const port = await freePort();
    const token = randomBytes(24).toString('hex');
    const certificate = makeCertificate(this.folder);
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
    writeFileSync(this.inside('accounts.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }));
    writeFileSync(this.inside('tls.key'), certificate.key);
    writeFileSync(this.inside('tokens.csv'), `${token},admin,admin,system:masters\n`);
    const kubeconfig = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        { name: 'drill', cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority': certificate.file } },
      ],
      users: [{ name: 'admin', user: { token } }],
      contexts: [{ name: 'drill', context: { cluster: 'drill', user: 'admin' } }],
      'current-context': 'drill',
    };
    writeFileSync(this.inside('kubeconfig'), JSON.stringify(kubeconfig), { mode: 0o600 });
    this.launch('kube-apiserver', {
      'etcd-servers': etcdUrl,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none', // The others refuse a loopback address.
      'secure-port': port,
      'tls-cert-file': certificate.file,
      'tls-private-key-file': this.inside('tls.key'),
      'token-auth-file': this.inside('tokens.csv'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': 'https://127.0.0.1',
      'service-account-key-file': this.inside('accounts.key'),
      'service-account-signing-key-file': this.inside('accounts.key'),
      'service-cluster-ip-range': '10.96.0.0/24',
    });
    try {
      await eventually(() => this.run('kubectl', ['get', '--raw', '/readyz']), { timeoutMs: 120_000 });
    } catch (error) {
      const log = readFileSync(this.inside('kube-apiserver.log'), 'utf8').slice(-2_000);
      throw new Error(`the API server is not ready:\n${log}`, { cause: error });
    }
  }

  /** Runs a client. Its only kubeconfig is that of this server, so it cannot reach a cluster of the user. */
  run(program: 'helm' | 'kubectl', args: readonly string[], input?: string): Promise<string> {
    const env = { PATH: process.env['PATH'], HOME: this.folder, KUBECONFIG: this.inside('kubeconfig') };
    return new Promise((resolve, reject) => {
      const child = execFile(provideProgram(program), args, { env, maxBuffer: 2 ** 24 }, (error, stdout, stderr) => {
        if (error) reject(new Error(`${program} ${args[0]} failed: ${stderr}`, { cause: error }));
        else resolve(stdout);
      });
      child.stdin!.end(input);
    });
  }

  async stop(): Promise<void> {
    const running = this.processes.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
    const ends = running.map((child) => once(child, 'exit'));
    for (const child of running) child.kill('SIGKILL');
    await Promise.all(ends);
  }

  private async startEtcd(): Promise<string> {
    const clientUrl = `http://127.0.0.1:${await freePort()}`;
    const peerUrl = `http://127.0.0.1:${await freePort()}`;
    this.launch('etcd', {
      'data-dir': this.inside('etcd'),
      'listen-client-urls': clientUrl,
      'advertise-client-urls': clientUrl,
      'listen-peer-urls': peerUrl,
      'initial-advertise-peer-urls': peerUrl,
      'initial-cluster': `default=${peerUrl}`,
    });
    await eventually(async () => (await fetch(`${clientUrl}/health`)).text());
    return clientUrl;
  }

  private launch(program: Program, flags: Record<string, string | number>): void {
    const log = openSync(this.inside(`${program}.log`), 'w');
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    this.processes.push(spawn(provideProgram(program), args, { env: {}, stdio: ['ignore', log, log] }));
  }

  private inside(name: string): string {
    return path.join(this.folder, name);
  }
}
