// Writes the page that draws a dashboard, with Grafana's font and icons, to the directory of the first argument.
import fs from 'node:fs';
import { build } from 'esbuild';

const out = process.argv[2];

// Grafana's own graphs keep the names of their lines when they join them, and a colour can depend on the name. The copy on npm lacks that option.
const keepNames = {
  name: 'keep-names',
  setup: bundler => bundler.onLoad({ filter: /graveyard.GraphNG.utils\.mjs$/ }, ({ path }) => ({
    contents: fs.readFileSync(path, 'utf8').replace('keepOriginIndices: true', '$&, keepDisplayNames: true'),
  })),
};

await build({
  entryPoints: ['page.jsx', 'variables.cjs'],
  outdir: out,
  bundle: true,
  jsx: 'automatic',
  define: { 'process.env.NODE_ENV': '"production"' },
  loader: { '.ttf': 'empty' },
  plugins: [keepNames],
  logLevel: 'error',
});
fs.cpSync('page.html', `${out}/page.html`);
fs.cpSync('node_modules/@grafana/ui/dist/public/img/icons', `${out}/public/build/img/icons`, { recursive: true });
for (const [weight, name] of [[400, 'Regular'], [500, 'Medium']]) {
  fs.cpSync(`node_modules/@fontsource/inter/files/inter-latin-${weight}-normal.woff2`, `${out}/public/fonts/inter/Inter-${name}.woff2`);
}
