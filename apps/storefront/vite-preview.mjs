/**
 * Writes preview.html, which the console shows in a frame: index.html with src/preview/preview.ts instead of the script that requests the
 * page's data.
 */
export const preview = {
  name: 'preview',
  enforce: 'post',
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const { fileName } = Object.values(bundle).find(({ isEntry, name }) => isEntry && name === 'preview');
      const script = `<script type="module" src="./${fileName}"></script>`;
      const source = bundle['index.html'].source.replace(/<script>[^]*?<\/script>/, script);
      this.emitFile({ type: 'asset', fileName: 'preview.html', source });
    },
  },
};
