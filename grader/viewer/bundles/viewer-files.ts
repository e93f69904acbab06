/**
 * Builds the pages of the viewer: one HTML file each, which needs no other file and no network.
 *
 * In a clone of the kit, a page is bundled from its sources when it is first needed. The students' folder (the handout)
 * has no sources, so it contains the built pages as compressed files.
 */
import { existsSync, readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Flight } from '../recorder/flight.ts';
import { browserBundle } from './browser-bundle.ts';
import { htmlPage, integrityOf } from './html-page.ts';

/** The scripts of the viewer: pages, the worker of the playground, and the script of the class report. */
export const VIEWER_FILES = [
  'grader/viewer/recorder/recorder.tsx',
  'grader/viewer/playground/playground.tsx',
  'grader/viewer/cluster/cluster.tsx',
  'grader/viewer/playground/playground-worker.ts',
  'grader/class/report/table-script.ts',
] as const;
type ViewerFile = (typeof VIEWER_FILES)[number];

/** The opening tag of the element that holds a page's data. It is empty until {@link recorderPage} fills it. */
const DATA = '<script type="text/plain" id="flight">';

const cache = new Map<ViewerFile, Promise<string>>();

/** The page of a failed run. It holds data, and runs no code of the submission. */
export async function recorderPage(flight: Flight): Promise<string> {
  const page = await viewerFile('grader/viewer/recorder/recorder.tsx');
  return page.replace(DATA, (tag) => `${tag}${packed(flight)}`);
}

/**
 * Converts the report and the traces of a run to JSON (a `FlightData`), compresses it, and encodes it as Base64. In the
 * browser, `recorder.tsx` unpacks it.
 */
export function packed({ traces, ...about }: Flight): string {
  // The lines of a trace are JSON. Joining them into an array lets the page parse everything in one pass.
  const listOf = (trace: string | null): string =>
    trace === null ? 'null' : `[${trace.trimEnd().replaceAll('\n', ',')}]`;
  const data = `{"about":${JSON.stringify(about)},"shortest":${listOf(traces.shortest)},"whole":${listOf(traces.whole)}}`;
  return gzipSync(data).toString('base64');
}

/** Returns a page or a script. Builds it once, or reads the prebuilt file in a handout. */
export function viewerFile(source: ViewerFile): Promise<string> {
  const cached = cache.get(source);
  if (cached !== undefined) return cached;
  const prebuilt = fileURLToPath(new URL(viewerFileName(source), import.meta.url));
  const text = existsSync(prebuilt)
    ? Promise.resolve(gunzipSync(readFileSync(prebuilt)).toString())
    : buildViewerFiles([source]).then((built) => built.textOf(source));
  cache.set(source, text);
  return text;
}

/** The name of a built and compressed file in a handout: `grader-viewer-recorder.html.gz`. */
export function viewerFileName(source: ViewerFile): string {
  return source
    .replaceAll('/', '-')
    .replace(/\.tsx$/, '.html.gz')
    .replace(/\.ts$/, '.js.gz');
}

interface BuiltViewerFiles {
  /** Returns a script, or for a page the HTML with its script and the style. */
  readonly textOf: (source: ViewerFile) => string;
  /** The source files of all of them. */
  readonly inputs: readonly string[];
}

/** Bundles several scripts in one go, so that their common sources are parsed once. */
export async function buildViewerFiles(sources: readonly ViewerFile[]): Promise<BuiltViewerFiles> {
  const { files, inputs } = await browserBundle({
    entryPoints: [...sources, 'grader/viewer/style.css'],
  });
  const output = (name: string): string => files.get(name)?.trim() ?? '';
  const textOf = (source: ViewerFile): string => {
    const script = output(`${parse(source).name}.js`);
    return source.endsWith('.tsx') ? htmlOf(script, output('style.css')) : script;
  };
  return { textOf, inputs };
}

/**
 * Wraps a script and a style in a page. Its content security policy allows only this script and this style, and
 * requests to the page's own server.
 */
function htmlOf(script: string, style: string): string {
  const policy = [
    "default-src 'none'",
    `script-src '${integrityOf(script)}'`,
    `style-src '${integrityOf(style)}'`,
    "connect-src 'self'",
    "worker-src 'self'",
  ].join('; ');
  const body = [`${DATA}</script>`, `<script type="module">${script}</script>`];
  return htmlPage({ title: 'Raft', policy, head: [`<style>${style}</style>`], body });
}
