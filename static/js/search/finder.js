/**
 * Finds the entries of `server/web/search_index.py`. MiniSearch scores each word and knows which are spelt alike;
 * this module decides what a word may stand for, and adds the scores up.
 */
import { SYNONYMS } from "./synonyms.js";

const BOOST = { title: 4, names: 4, symptoms: 3, label: 1, within: 1, text: 1, words: 1 };
/** Each kind's label, and its weight. @type {Record<string, [string, number]>} */
export const KINDS = {
  lesson: ["Lesson", 1.5],
  interview: ["Interview question", 1.3],
  case: ["Design case", 1.3],
  outage: ["Outage", 1.3],
  page: ["Page", 1.3],
  term: ["Glossary", 1],
  challenge: ["Challenge", 0.9],
  experiment: ["Experiment", 0.9],
  lecture: ["Lecture", 0.9],
  story: ["Same failure", 0.8],
  manual: ["Manual", 0.9],
  setting: ["Setting", 0.7],
  error: ["Error message", 0.6],
  command: ["Command", 0.6],
  practice: ["Practice", 0.7],
  step: ["Step", 0.7],
  scenario: ["Scenario", 0.6],
  lacking: ["Setting", 0.4],
};
const SYNONYM_WEIGHT = 0.75;
const BEGUN_WEIGHT = 0.6;
/** The least weight of an entry whose title is the query or a synonym of it. */
const EXACT_WEIGHT = 2.5;
/** The weight of a setting whose name is typed with all its signs, such as `synchronous_commit`. */
const PASTED_WEIGHT = 10;
const GUESSES_MAX = 8;
const QUERY_WORDS_MAX = 12;
/** A whole question has words that its answer doesn't, so this many are enough. */
const ENOUGH_PARTS = 3;
const RESULTS_MAX = 20;
/** Lessons and pages of the manual have many parts, which would crowd out everything else. */
const PER_PAGE_MAX = 2;
const NEAREST_MAX = 5;
const CODE_WORDS = ["error", "errno", "code", "warning", "mysql", "mariadb"];
const STOP_WORDS = new Set(
  `about an and are as at be between by can do does for from how in is it me my of on or should that the this to
  versus vs what when where which who why with you your
  am been but could did didn doesn don had happen happened happens has have if into isn its just mean means our
  please so some than their them then there they us was we were will would`.split(/\s+/),
);

/** Return a text's words in lower case, without accents, and with -ise spelt -ize. @param {string} text */
const wordsOf = (text) =>
  text
    .toLowerCase()
    .normalize("NFKD")
    .replace(/\p{M}|['’](re|ll|ve)\b/gu, "")
    .replace(/(?<=[a-z]{3})is(?=(e[ds]?|ing|ations?|able|ability)\b)/g, "iz")
    .match(/[\p{L}\p{N}]{2,}/gu) ?? [];

/** @param {string} text */
const keywordsOf = (text) => wordsOf(text).filter((word) => !STOP_WORDS.has(word));

/** Load the libraries, and index the entries in small portions. @param {Promise<SearchEntry[]> | SearchEntry[]} coming */
export async function makeFinder(coming) {
  // Import by URL, so that the type checker doesn't read the libraries' code.
  const [{ default: MiniSearch }, { stemmer }, entries] = await Promise.all([
    import(new URL("../../vendor/minisearch.js", import.meta.url).href),
    import(new URL("../../vendor/stemmer.js", import.meta.url).href),
    coming,
  ]);
  const finder = new Finder(MiniSearch, stemmer, entries);
  await finder.ready;
  return finder;
}

/** One way to read a part of the query: all of its stems must be found. @typedef {{ stems: string[], weight: number, needsName?: boolean }} Reading */

/** @typedef {{ id: number, score: number, isNamed: boolean }} Hit */

export class Finder {
  /** The stem of each word of the entries. @type {Map<string, string>} */
  #stems = new Map();
  /** The synonyms of a phrase, all as stems. @type {Map<string, string[][]>} */
  #synonyms = new Map();
  /** The entries that have some stems. Most keys leave the earlier words as they were. @type {Map<string, Hit[]>} */
  #known = new Map();

  /** @param {new (options: object) => WordIndex} MiniSearch @param {(word: string) => string} stemmer @param {SearchEntry[]} entries */
  constructor(MiniSearch, stemmer, entries) {
    this.entries = entries;
    this.stemmer = stemmer;
    const learn = (/** @type {string} */ word) => {
      if (!this.#stems.has(word)) this.#stems.set(word, stemmer(word));
      return /** @type {string} */ (this.#stems.get(word));
    };
    for (const group of SYNONYMS) {
      const phrases = group.map((phrase) => keywordsOf(phrase).map(learn));
      for (const phrase of phrases) this.#synonyms.set(phrase.join(" "), phrases);
    }
    const asGiven = { tokenize: (/** @type {string} */ text) => text.split(" "), processTerm: String };
    const searchOptions = { ...asGiven, boost: BOOST, combineWith: "AND" };
    this.index = new MiniSearch({
      fields: Object.keys(BOOST),
      tokenize: keywordsOf,
      processTerm: learn,
      searchOptions,
    });
    // A typo or half a word has the wrong stem, so those are looked up among the whole words.
    this.spellings = new MiniSearch({ fields: ["words"], ...asGiven });
    this.ready = this.index
      .addAllAsync(
        entries.map((entry, id) => ({ ...entry, id, label: KINDS[entry.kind][0] })),
        { chunkSize: 40 },
      )
      .then(() => this.spellings.add({ id: 0, words: [...this.#stems.keys()].join(" ") }));
  }

  /** Return the best entries, best first. @param {string} query @returns {Findings | null} null if it has no words yet */
  find(query) {
    const keywords = keywordsOf(query).slice(0, QUERY_WORDS_MAX);
    const words = keywords.length > 0 ? keywords : wordsOf(query).slice(-1);
    if (words.length === 0) return null;
    const isOpen = /[\p{L}\p{N}]$/u.test(query) && wordsOf(query).at(-1) === words.at(-1);
    const parts = this.#parts(words, isOpen);
    /** @type {Map<number, { score: number, parts: number, named: number }>} */
    const sums = new Map();
    for (const readings of parts)
      for (const [id, { score, isNamed }] of this.#best(readings)) {
        const sum = sums.get(id) ?? { score: 0, parts: 0, named: 0 };
        sums.set(id, { score: sum.score + score, parts: sum.parts + 1, named: sum.named + Number(isNamed) });
      }
    const meant = parts.length === 1 ? parts[0].filter(({ weight }) => weight !== BEGUN_WEIGHT) : [];
    const phrases = [parts.flatMap(([first]) => first.stems), ...meant.map(({ stems }) => stems)].map(String);
    const ranked = [...sums]
      .filter(([, sum]) => sum.parts > parts.length / 2 || sum.parts >= ENOUGH_PARTS)
      .map(([id, sum]) => {
        const entry = this.entries[id];
        const isNamed = sum.named === parts.length;
        const isExact = isNamed && phrases.includes(String(keywordsOf(entry.title).map(this.#stem)));
        const isPasted = isExact && /[_.]/.test(entry.title) && entry.title === query.trim().toLowerCase();
        const [, usual] = KINDS[entry.kind];
        const weight = isPasted ? PASTED_WEIGHT : isExact ? EXACT_WEIGHT * Math.max(1, usual) : usual;
        return { entry, isNamed, score: sum.score * weight * (sum.parts / parts.length) ** 2 };
      })
      .sort((one, other) => other.score - one.score);
    const errors = this.#errorsIn(query);
    const all = [
      ...errors.map((entry) => ({ entry, isNamed: true })),
      ...ranked.filter(({ entry }) => !errors.some(({ address }) => address === entry.address)),
    ];
    const shown = varied(all).slice(0, RESULTS_MAX);
    const stems = new Set(parts.flat().flatMap((each) => (each.needsName ? [] : each.stems)));
    return {
      entries: shown.map(({ entry }) => entry),
      isCut: shown.length < all.length,
      isNamed: shown[0]?.isNamed ?? false,
      isMatch: (word) => keywordsOf(word).some((each) => stems.has(this.#stem(each))),
    };
  }

  /** Return the terms and settings that look most like a query. Each of them has results. @param {string} query */
  nearest(query) {
    const wanted = keywordsOf(query).slice(0, QUERY_WORDS_MAX);
    const names = this.entries.filter(({ kind }) => kind === "term" || kind === "setting");
    const known = wanted.length > 1 ? wanted.filter((word) => this.#stems.has(word)) : [];
    const alike = names
      .map(({ title }) => ({ title, share: likeness(wanted.join(" "), wordsOf(title).join(" ")) }))
      .filter(({ share }) => share > 0)
      .sort((one, other) => other.share - one.share);
    return [...new Set([...known, ...alike.map(({ title }) => title)])].slice(0, NEAREST_MAX);
  }

  /** Return the error messages that a pasted line contains, however long it is. @param {string} query */
  #errorsIn(query) {
    const spaced = (/** @type {string} */ text) => ` ${wordsOf(text).join(" ")} `;
    const line = spaced(query);
    // A number alone may be a process or a port, so in a longer line it needs a word that makes it a code.
    const forms = (/** @type {string} */ sign) =>
      /^\d+$/.test(sign) && line !== spaced(sign) ? CODE_WORDS.map((word) => `${word} ${sign}`) : [sign];
    return this.entries.filter(({ signs }) =>
      signs?.flatMap(forms).some((sign) => line.includes(spaced(sign))),
    );
  }

  #stem = (/** @type {string} */ word) => this.#stems.get(word) ?? this.stemmer(word);

  /**
   * Split a query into words and known phrases, each with its readings.
   * @param {string[]} words @param {boolean} isOpen true if the last word may be unfinished
   */
  #parts(words, isOpen) {
    const guesses = words.map((word, place) => this.#guesses(word, isOpen && place === words.length - 1));
    /** @type {Reading[][]} */
    const parts = [];
    for (let start = 0, end; start < words.length; start = end) {
      const phrase = (/** @type {number} */ to) => guesses.slice(start, to).map(([first]) => first.stems[0]);
      end = words.length;
      while (end > start + 1 && !this.#synonyms.has(phrase(end).join(" "))) end -= 1;
      const own = end > start + 1 ? [{ stems: phrase(end), weight: 1 }] : guesses[start];
      const synonyms = this.#synonyms.get(phrase(end).join(" ")) ?? [];
      // A phrase scores for each of its words, but here it only stands for what was typed.
      const weightOf = (/** @type {string[]} */ { length }) =>
        SYNONYM_WEIGHT * Math.min(1, (end - start) / length);
      // In a long text, a phrase's words may be far apart, so it only counts in a title or a name.
      const others = synonyms.map((stems) => ({
        stems,
        weight: weightOf(stems),
        needsName: stems.length > 1,
      }));
      parts.push([...own, ...others]);
    }
    return parts;
  }

  /** Return what a word may be, likeliest first. @param {string} word @param {boolean} isOpen @returns {Reading[]} */
  #guesses(word, isOpen) {
    const spelt = (/** @type {object} */ how) => this.spellings.search(word, how)[0]?.terms ?? [];
    const own = this.#stem(word);
    const isKnown = this.#stems.has(word) || this.#hits([own]).length > 0;
    let others = isOpen ? spelt({ prefix: true }).sort((one, other) => one.length - other.length) : [];
    // The manual quotes some typos, such as "leeder", and that doesn't make them words.
    const hits = this.#hits([own]);
    const isQuoted = hits.length === 1 && this.entries[hits[0].id].kind === "manual" && !hits[0].isNamed;
    const isNew = !isKnown && others.length === 0;
    if ((isNew || isQuoted) && word.length >= 4 && !/\d/.test(word)) {
      others = [...others, ...swaps(word).filter((each) => this.#stems.has(each)), ...spelt({ fuzzy: 1 })];
      if (others.length === 0 && word.length >= 8) others = spelt({ fuzzy: 2 });
    }
    const stems = new Set([...(isKnown || others.length === 0 ? [own] : []), ...others.map(this.#stem)]);
    return [...stems]
      .slice(0, GUESSES_MAX)
      .map((stem) => ({ stems: [stem], weight: isKnown && stem !== own ? BEGUN_WEIGHT : 1 }));
  }

  /** Return each entry's best score for any of the readings. @param {Reading[]} readings */
  #best(readings) {
    /** @type {Map<number, { score: number, isNamed: boolean }>} */
    const best = new Map();
    const found = readings.map(({ stems, needsName }) =>
      this.#hits(stems).filter(({ isNamed }) => isNamed || !needsName),
    );
    // Rare words score higher, but a rare synonym mustn't beat the word that was typed.
    const top = found.find((hits) => hits.length > 0)?.[0].score ?? 0;
    for (const [place, hits] of found.entries()) {
      const factor = readings[place].weight * Math.min(1, top / (hits[0]?.score ?? 1));
      for (const { id, score, isNamed } of hits)
        if (score * factor > (best.get(id)?.score ?? 0)) best.set(id, { score: score * factor, isNamed });
    }
    return best;
  }

  /** Return the entries that have all of these stems, best first. @param {string[]} stems */
  #hits(stems) {
    const key = stems.join(" ");
    const hits =
      this.#known.get(key) ??
      this.index.search(key).map(({ id, score, match }) => ({
        id,
        score: score / stems.length, // MiniSearch multiplies it by the number of words.
        isNamed: Object.values(match).every((fields) => fields.includes("title") || fields.includes("names")),
      }));
    this.#known.set(key, hits);
    return hits;
  }
}

/** Return a word with each pair of neighbouring letters swapped. @param {string} word */
const swaps = (word) =>
  Array.from(
    { length: word.length - 1 },
    (_, at) => word.slice(0, at) + word[at + 1] + word[at] + word.slice(at + 2),
  );

/** Return the share of letter pairs that two texts have in common (Dice's coefficient). @param {...string} texts */
function likeness(...texts) {
  const [one, other] = texts.map(
    (text) => new Set([...text].map((letter, at) => (text[at - 1] ?? " ") + letter)),
  );
  return (2 * [...one].filter((pair) => other.has(pair)).length) / (one.size + other.size);
}

/** Leave out the further parts of a page that's already listed. @template {{ entry: SearchEntry }} T @param {T[]} ranked */
function varied(ranked) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  return ranked.filter(({ entry: { kind, address } }) => {
    if (!["step", "manual"].includes(kind)) return true;
    const page = address.split(/\?|#|\/read#/)[0];
    counts.set(page, (counts.get(page) ?? 0) + 1);
    return Number(counts.get(page)) <= PER_PAGE_MAX;
  });
}
