// The health check of a container: node health.mjs livez|readyz. Exit code 0: the app answers that it is alive, or ready. A script is
// needed because the images have no curl.
const [what = 'livez'] = process.argv.slice(2);
try {
  const response = await fetch(`http://127.0.0.1:${process.env.INTERNAL_PORT}/${what}`, {
    signal: AbortSignal.timeout(2_000),
  });
  console.log(await response.text());
  process.exitCode = response.ok ? 0 : 1;
} catch (error) {
  console.log(error.cause?.message ?? error.message);
  process.exitCode = 1;
}
