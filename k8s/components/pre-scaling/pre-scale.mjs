// Keeps enough instances for the next sale: a crowd that arrives within a second is faster than any autoscaler.
// Reads from the gateway's metrics when the next sale opens, scales the Deployments up, and stops their autoscalers from scaling down.
// It writes only fields that the manifests leave out. So `minReplicas` holds without this job, and an apply, Argo CD or Flux undo nothing.
// Exit code 0: done, 1: failed.
import { readFileSync } from 'node:fs';

const account = process.env.ACCOUNT_DIR ?? '/var/run/secrets/kubernetes.io/serviceaccount';
const cluster =
  process.env.CLUSTER_URL ?? `https://${process.env.KUBERNETES_SERVICE_HOST}:${process.env.KUBERNETES_SERVICE_PORT}`;
const minutesBefore = Number(process.env.MINUTES_BEFORE ?? 30);
/** The autoscalers remove one pod a minute, and this job runs every five minutes. */
const removedUntilNextRunMax = 6;
const sizes = process.env.SIZES.split(',').map(
  (entry) => /^([a-z-]+)=(\d+):(\d+)$/.exec(entry.trim())?.slice(1) ?? fail(`SIZES: ${entry} is not name=quiet:sale`),
);

try {
  const minutes = (await secondsToNextSale()) / 60;
  const isNear = minutes <= minutesBefore;
  const namespace = readFileSync(`${account}/namespace`, 'utf8').trim();
  for (const [name, quiet, loud] of sizes) await keepAtLeast(namespace, name, Number(isNear ? loud : quiet));
  console.log(isNear ? `sized for a sale that opens in ${Math.round(minutes)} minutes` : 'no sale is near');
} catch (error) {
  fail(error.message);
}

/**
 * 0 while a sale is open, Infinity without a sale. A response without this metric is an error, never "no sale": that would shrink the
 * platform in the middle of one.
 */
async function secondsToNextSale() {
  const text = await request(`${process.env.GATEWAY_URL}/metrics`);
  const value = /^floodgate_next_sale_seconds(?:\{.*\})? (\S+)$/m.exec(text)?.[1];
  const seconds = value === '+Inf' ? Infinity : Number(value);
  if (Number.isNaN(seconds)) throw new Error('the gateway does not say when the next sale opens');
  return seconds;
}

async function keepAtLeast(namespace, name, size) {
  const autoscalerPath = `autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}`;
  const scalePath = `apps/v1/namespaces/${namespace}/deployments/${name}/scale`;
  const { minReplicas } = (await callCluster(autoscalerPath)).spec;
  const { metadata, spec } = await callCluster(scalePath);
  const { replicas = 0 } = spec;
  const mayScaleDown = size <= minReplicas || replicas - removedUntilNextRunMax >= size;
  const scaleDown = { selectPolicy: mayScaleDown ? 'Max' : 'Disabled' };
  await callCluster(autoscalerPath, { spec: { behavior: { scaleDown } } });
  // At 0, an operator has stopped the service on purpose.
  if (replicas === 0 || replicas >= size) return;
  // With the version, the cluster refuses the change if the autoscaler has added instances meanwhile.
  await callCluster(scalePath, { metadata: { resourceVersion: metadata.resourceVersion }, spec: { replicas: size } });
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
  const response = await fetch(url, { ...options, signal: AbortSignal.timeout(10_000) });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return await response.text();
}

function fail(message) {
  console.error(`pre-scale: ${message}; nothing more was changed`);
  process.exit(1);
}
