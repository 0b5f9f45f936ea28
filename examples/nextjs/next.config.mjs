const { FLOODGATE_URL = '', FLOODGATE_SALE = '' } = process.env;
if (!FLOODGATE_URL !== !FLOODGATE_SALE) throw new Error('Set both FLOODGATE_URL and FLOODGATE_SALE, or neither.');

/** @type {import('next').NextConfig} */
export default {
  env: { FLOODGATE_URL, FLOODGATE_SALE },
  // Otherwise Next.js would take the surrounding repository for the project.
  turbopack: { root: import.meta.dirname },
};
