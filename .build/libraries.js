/** Puts the parts of CodeMirror and D3 that we use into static/vendor/, with their licences. */
import { readFile, writeFile } from "node:fs/promises";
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

async function vendor(name, contents, banner = "") {
  const { metafile } = await esbuild.build({
    stdin: { contents, resolveDir: import.meta.dirname },
    absWorkingDir: import.meta.dirname,
    bundle: true,
    minify: true,
    format: "esm",
    metafile: true,
    banner: { js: banner },
    outfile: path.join(TARGET, `${name}.js`),
  });
  const packages = new Set(
    Object.keys(metafile.inputs).flatMap((file) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? []),
  );
  const notice = async (each) =>
    `${"=".repeat(80)}\n${each}\n\n${await readFile(path.join(import.meta.dirname, "node_modules", each, "LICENSE"), "utf8")}`;
  const notices = await Promise.all([...packages].sort().map(notice));
  await writeFile(path.join(TARGET, `${name}.LICENSES.txt`), notices.join("\n"));
}

await vendor("lab/codemirror", EDITOR);
// Our modules import this one directly, so the type checker reads it too.
await vendor("d3-scale", `export { scaleLinear, scaleLog } from "d3-scale";`, "// @ts-nocheck");
