/** Cuts the two typefaces down to the characters and weights that pages use, and puts them into static/vendor/. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import subset from "subset-font";

const range = (first, last) =>
  String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, index) => first + index));

/** Latin alphabets, punctuation and our symbols. Browsers take everything else from the system's fonts. */
const CHARACTERS = range(0x20, 0x17f) + range(0x2010, 0x203a) + "ȘșȚț€←↑→↓↔↩↺↻−∅∞≈≠≤≥⊖⊘■▲▶▼◀○●♥⚠✓✗";
/** Without ligatures: they would draw `->` and `!=` as signs that nobody can type. */
const FEATURES = ["ccmp", "kern", "locl", "mark", "tnum"];
const WEIGHTS = { min: 400, max: 700 };
/** Each face's source in node_modules, and its axes. */
const FACES = {
  inter: ["inter-ui/variable/InterVariable.woff2", { wght: WEIGHTS, opsz: 14 }],
  "jetbrains-mono": [
    "@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2",
    { wght: WEIGHTS },
  ],
};

/** A PDF can't use a variable face, so it gets one file for each of these weights. */
const PDF_WEIGHTS = [400, 700];
const TARGET = new URL("../static/vendor/", import.meta.url);

await mkdir(new URL("slides", TARGET), { recursive: true });
for (const [name, [source, variationAxes]] of Object.entries(FACES)) {
  const whole = await readFile(new URL(`node_modules/${source}`, import.meta.url));
  const options = { targetFormat: "woff2", keepFeatures: FEATURES, variationAxes };
  await writeFile(new URL(`${name}.woff2`, TARGET), await subset(whole, CHARACTERS, options));
  for (const wght of PDF_WEIGHTS) {
    const fixed = { targetFormat: "sfnt", keepFeatures: [], variationAxes: { ...variationAxes, wght } };
    await writeFile(new URL(`slides/${name}-${wght}.ttf`, TARGET), await subset(whole, CHARACTERS, fixed));
  }
}
