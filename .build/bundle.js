/**
 * Joins and minifies the scripts and styles of the static folder that it's given, and prints the result as
 * JSON. server/bundle.py runs it and describes the fields.
 *
 * Rolldown does the scripts, because it lets us say which modules share a file. esbuild does the styles.
 */
import { globSync } from "node:fs";
import path from "node:path";
import * as esbuild from "esbuild";
import * as rolldown from "rolldown";

const STATIC = path.resolve(process.argv[2]);
/** The modules that templates start with. */
const ENTRIES = [
  "js/pages/start/configuration.js",
  "js/pages/start/embed.js",
  "js/pages/start/home.js",
  "js/pages/start/lesson.js",
  "js/pages/start/play.js",
  "js/pages/start/practice.js",
  "js/pages/start/question.js",
  "js/pages/start/real.js",
  "js/pages/compare/compare.js",
  "js/pages/experiments/experiment.js",
  "js/pages/manual.js",
  "js/systems/story.js",
  "js/systems/vocabulary.js",
  "js/interview/case/page.js",
  "js/interview/drill.js",
  "js/interview/plan-box.js",
  "js/interview/sheet.js",
  "js/lab/page.js",
  "js/lessons/glossary.js",
  "js/lessons/index.js",
  "js/lessons/article.js",
  "js/lessons/practice-list.js",
  "js/header/header.js",
  "js/wall/page.js",
  "js/hall/console/page.js",
  "js/hall/phone/page.js",
  "js/hall/framed.js",
  "js/homework/item.js",
  "js/homework/lab.js",
  "js/homework/results.js",
  "js/homework/set.js",
  "js/homework/student.js",
  "js/teach/editor.js",
  "js/teach/handout.js",
  "js/teach/list.js",
  "js/wall/pictures/embed.js",
  "js/site/course.js",
  "js/site/main.js",
  "js/site/worker.js",
];
const OWN_ADDRESS = /new URL\("([^"]+)", import\.meta\.url\)/g;
const AWAITS_STYLES = /^await(?= (Promise\.all\(\[\s*)?loadStyles\()/gm;
/** An `import()` in code. One in a type is followed by the type's name. */
const ON_DEMAND = /\bimport\("[^"]+"\)(?!\.[A-Z])/g;

const nameOf = (file) => path.relative(STATIC, file).replaceAll(path.sep, "/");
const fileOf = (name) => path.join(STATIC, name);

/** Return everything that can be reached from `start`, itself first. */
function reached(start, next) {
  const found = new Set([start]);
  for (const each of found) for (const other of next(each)) found.add(other);
  return found;
}

/** A plugin that replaces the addresses that modules give relative to themselves, because modules move. */
const addresses = (replacement) => ({
  name: "addresses",
  transform: (code, file) => ({
    code: code.replace(OWN_ADDRESS, (_, to) => replacement(nameOf(path.resolve(file, "..", to)), file)),
    map: null,
  }),
});

/**
 * A plugin that moves the wait for a module's styles to the `import()` that loads it. If a module is still in a
 * top-level `await`, Safari hands it to a second importer with its exports undefined (WebKit bug 242740).
 */
const stylesAtImport = {
  name: "styles-at-import",
  transform(source) {
    const code = source.replace(ON_DEMAND, "$&.then(afterImport)");
    const helper = `import { whenStyled as afterImport } from ${JSON.stringify(fileOf("js/core/dom.js"))};`;
    return { code: code.replace(AWAITS_STYLES, "void ") + (code === source ? "" : helper), map: null };
  },
};

/** Put all that the cluster's page imports into three files: other pages need only the first, or the first two. */
function sharedFile(file, context) {
  const [, ...importers] = reached(file, (each) => context.getModuleInfo(each)?.importers ?? []);
  if (!importers.includes(fileOf("js/pages/page.js"))) return null;
  const entries = ENTRIES.filter((entry) => importers.includes(fileOf(entry)));
  if (entries.every((entry) => /pages\/(start|compare)/.test(entry))) return "page-parts";
  return /^js\/(core|header)\//.test(nameOf(file)) ? "core" : "stage";
}

function scripts(input, plugins, output) {
  // A warning such as an import that leads nowhere means a broken page.
  const onLog = (level, log, handle) => log.code === "UNRESOLVED_IMPORT" && handle("error", log);
  const options = { dir: fileOf("built"), minify: true, ...output };
  return rolldown.build({ input: input.map(fileOf), plugins, onLog, write: false, output: options });
}

async function styles(options) {
  const common = { absWorkingDir: STATIC, bundle: true, minify: true, charset: "utf8", write: false };
  // The target adds the prefixes that Safari still needs.
  return (await esbuild.build({ ...common, target: "safari17.4", ...options })).outputFiles;
}

async function pages() {
  const libraries = new Map();
  const moved = addresses((name, file) => {
    if (name.endsWith(".js")) libraries.set(file, name);
    return `new URL("../${name}", import.meta.url)`;
  });
  const { output } = await scripts(ENTRIES, [moved, stylesAtImport], {
    chunkFileNames: "[name].js",
    codeSplitting: { groups: [{ name: sharedFile }], includeDependenciesRecursively: false },
    sourcemap: true,
    sourcemapExcludeSources: true,
  });
  const sheets = await styles({
    entryPoints: globSync("css/**/*.css", { cwd: STATIC }),
    external: ["*.woff2"],
    outbase: "css",
    outdir: "css",
    allowOverwrite: true,
    sourcemap: true,
  });
  const chunks = new Map(output.filter(({ code }) => code !== undefined).map((one) => [one.fileName, one]));
  const needs = (chunk) =>
    [...reached(chunk, ({ imports }) => imports.map((name) => chunks.get(name)))].flatMap((each) => [
      `built/${each.fileName}`,
      ...each.moduleIds.flatMap((file) => libraries.get(file) ?? []),
    ]);
  return {
    files: Object.fromEntries([
      ...output.map((each) => [`built/${each.fileName}`, each.code ?? each.source]),
      ...sheets.map((each) => [nameOf(each.path), each.text]),
      ...Object.entries(await labWorker()),
      ["built/pdf-worker.js", PDF_WORKER],
    ]),
    modules: Object.fromEntries(
      [...chunks.values()].flatMap((chunk) =>
        chunk.facadeModuleId ? [[nameOf(chunk.facadeModuleId), needs(chunk)]] : [],
      ),
    ),
  };
}

async function replayPage() {
  const sheets = new Set();
  const inlined = addresses((name) => {
    sheets.add(name);
    return `new URL("data:text/css,/*${name}*/")`;
  });
  const offline = {
    name: "offline",
    resolveId(to, from, { kind }) {
      const name = nameOf(path.resolve(from ?? STATIC, "..", to));
      if (name === "js/core/connection.js") return fileOf("js/core/replay-connection.js");
      return kind === "dynamic-import" ? { id: name, external: true } : null;
    },
  };
  const { output } = await scripts(["js/pages/start/replay.js"], [offline, inlined], {
    codeSplitting: false,
  });
  const names = new Set(["css/core/page.css", "css/links/embed.css", "css/panels/panels.css"]);
  const contents = [...names].map((name) => `@import "./${name}";`).join("");
  const [sheet] = await styles({
    stdin: { contents, loader: "css", resolveDir: STATIC },
    loader: { ".woff2": "dataurl" },
  });
  return { replay_script: output[0].code, replay_styles: sheet.text };
}

/** pdf.js loads an image decoder on first use, and remembers a failure. This worker starts with both. */
const PDF_WORKER = `import "../vendor/pdf/decoders/jbig2_nowasm_fallback.js";
import "../vendor/pdf/decoders/openjpeg_nowasm_fallback.js";
export * from "../vendor/pdf/worker.js";
`;

/** The lab's worker can't load anything, so its script is in one piece. */
async function labWorker() {
  const options = { codeSplitting: false, entryFileNames: "lab-worker.js", sourcemap: "hidden" };
  const { output } = await scripts(["js/lab/worker.js"], [], { ...options, sourcemapExcludeSources: true });
  return Object.fromEntries(output.map((each) => [`built/${each.fileName}`, each.code ?? each.source]));
}

const parts = await Promise.all([pages(), replayPage()]).catch((problem) => {
  console.error(problem.message);
  process.exit(1);
});
process.stdout.write(JSON.stringify(Object.assign(...parts)));
