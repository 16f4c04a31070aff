/**
 * Puts the parts that we use of CodeMirror, D3 and the writers of files into static/vendor/, with their licences.
 *
 * PptxGenJS and jsPDF would also install packages for Node.js, and for features that we don't use. package.json
 * overrides those as it does pdf.js's canvas.
 */
import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import * as esbuild from "esbuild";

const TARGET = path.join(import.meta.dirname, "../static/vendor");
const EDITOR = `
export { EditorState, StateEffect, StateField } from "@codemirror/state";
export { Decoration, EditorView, drawSelection, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
export { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
export { HighlightStyle, bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
export { pythonLanguage } from "@codemirror/lang-python";
export { tags } from "@lezer/highlight";
`;

/** `inside` names the packages that a library's own bundle contains. */
async function vendor(name, contents, { banner = "", inside = [] } = {}) {
  const { metafile } = await esbuild.build({
    stdin: { contents, resolveDir: import.meta.dirname },
    absWorkingDir: import.meta.dirname,
    bundle: true,
    minify: true,
    format: "esm",
    metafile: true,
    external: ["canvg", "dompurify", "html2canvas"],
    banner: { js: banner },
    outfile: path.join(TARGET, `${name}.js`),
  });
  const packages = new Set(
    Object.keys(metafile.inputs).flatMap(
      (file) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? [],
    ),
  );
  const notice = async (each) => {
    const folder = path.join(import.meta.dirname, "node_modules", each);
    const file = (await readdir(folder)).find((name) => /^licen[sc]e/i.test(name));
    return `${"=".repeat(80)}\n${each}\n\n${await readFile(path.join(folder, file), "utf8")}`;
  };
  const notices = await Promise.all([...new Set([...packages, ...inside])].sort().map(notice));
  await writeFile(path.join(TARGET, `${name}.LICENSES.txt`), notices.join("\n"));
}

await vendor("lab/codemirror", EDITOR);
// Our modules import this one directly, so the type checker reads it too.
await vendor("d3-scale", `export { scaleLinear, scaleLog } from "d3-scale";`, { banner: "// @ts-nocheck" });
await vendor("gifenc", `export { GIFEncoder } from "gifenc/src/index.js";`);
await vendor("sortable", `export { default as Sortable } from "sortablejs";`);
await vendor("slides/png", `export { encode } from "fast-png";`);
await vendor("slides/jspdf", `export { jsPDF } from "jspdf";`);
await vendor(
  "slides/pptxgenjs",
  `export { default as PptxGenJS } from "pptxgenjs"; export { default as JSZip } from "jszip";`,
  { inside: ["immediate", "lie", "pako", "setimmediate"] },
);
