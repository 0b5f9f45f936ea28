// Keeps enough instances for the next sale: a crowd that arrives within a second is faster than any autoscaler.
// Reads from the gateway's metrics when the next sale opens, scales the Deployments up, and stops their autoscalers from scaling down.
// It scales a Deployment without an autoscaler back down itself.
// It writes only fields that the manifests leave out. So `minReplicas` holds without this job, and an apply, Argo CD or Flux undo nothing.
// Exit code 0: done, 1: failed.
import { readFileSync } from 'node:fs';

const account = process.env.ACCOUNT_DIR ?? '/var/run/secrets/kubernetes.io/serviceaccount';
const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port } = process.env;
const cluster = process.env.CLUSTER_URL ?? `https://${host.includes(':') ? `[${host}]` : host}:${port}`;
const minutesBefore = Number(process.env.MINUTES_BEFORE);
const minutesAfter = Number(process.env.MINUTES_AFTER);
/** The autoscalers remove one pod a minute, and this job runs at least every five minutes. */
const removedUntilNextRunMax = 6;
const sizes = process.env.SIZES.split(',').map(
  (entry) => /^([a-z-]+)=(\d+):(\d+)$/.exec(entry.trim())?.slice(1) ?? fail(`SIZES: ${entry} is not name=quiet:sale`),
);

try {
  const sales = await readSales();
  const namespace = readFileSync(`${account}/namespace`, 'utf8').trim();
  for (const [name, quiet, loud] of sizes) await resize(namespace, name, Number(quiet), Number(loud), sales);
  console.log(sales.isNear ? 'sized for a sale' : 'no opening is near');
} catch (error) {
  fail(error.message);
}

/**
 * Whether an opening is near, and whether a sale is open. A response without the metric is an error, never "no sale": that would shrink
 * the platform in the middle of one.
 */
async function readSales() {
  const text = await request(`${process.env.GATEWAY_URL}/metrics`);
  const [toSale, toOpening, sinceOpening] = ['next_sale', 'next_opening', 'last_opening'].map((name) => {
    const value = new RegExp(`^floodgate_${name}_seconds(?:\\{.*\\})? (\\S+)$`, 'm').exec(text)?.[1];
    return value === '+Inf' ? Infinity : Number(value) / 60;
  });
  if (Number.isNaN(toSale + toOpening + sinceOpening))
    throw new Error('the gateway does not say when the next sale opens');
  const isNear = toOpening <= minutesBefore || sinceOpening <= minutesAfter;
  return { isNear, isOpen: toSale === 0 };
}

async function resize(namespace, name, quiet, loud, { isNear, isOpen }) {
  const size = isNear ? loud : quiet;
  const autoscalerPath = `autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}`;
  const scalePath = `apps/v1/namespaces/${namespace}/deployments/${name}/scale`;
  const autoscaler = await callCluster(autoscalerPath).catch((error) => {
    if (error.status !== 404) throw error;
  });
  const { metadata, spec } = await callCluster(scalePath);
  const { replicas = 0 } = spec;
  if (autoscaler) {
    const mayScaleDown = size <= autoscaler.spec.minReplicas || replicas - removedUntilNextRunMax >= size;
    const scaleDown = { selectPolicy: mayScaleDown ? 'Max' : 'Disabled' };
    await callCluster(autoscalerPath, { spec: { behavior: { scaleDown } } });
  }
  // At 0, an operator has stopped the service on purpose.
  if (replicas === 0 || replicas === size) return;
  // While a sale is open, any size but this job's own is an operator's response to the load.
  const mayLower = !autoscaler && !isNear && (!isOpen || replicas === loud);
  if (replicas > size && !mayLower) return;
  // With the version, the cluster refuses the change if the autoscaler has added instances meanwhile.
  await callCluster(scalePath, { metadata: { resourceVersion: metadata.resourceVersion }, spec: { replicas: size } });
  console.log(`scaled ${name} from ${replicas} to ${size}`);
}

/** Reads a resource, or changes it if there is a patch. */
async function callCluster(path, patch) {
  const headers = {
    authorization: `Bearer ${readFileSync(`${account}/token`, 'utf8').trim()}`,
    'content-type': 'application/merge-patch+json',
  };
  const change = patch ? { method: 'PATCH', body: JSON.stringify(patch) } : {};
  return JSON.parse(await request(`${cluster}/apis/${path}`, { headers, ...change }));
}

async function request(url, options) {
  const response = await fetch(url, { ...options, signal: AbortSignal.timeout(10_000) }).catch((error) => {
    throw new Error(`${url}: ${error.cause?.message ?? error.message}`);
  });
  if (!response.ok) throw Object.assign(new Error(`${url}: ${response.status}`), { status: response.status });
  return await response.text();
}

function fail(message) {
  console.error(`pre-scale: ${message}; nothing more was changed`);
  process.exit(1);
}
