/**
 * Ranks the entries of `server/hosts/web/search_index.py`. An entry scores for the rare words that it shares with the
 * query, for having most of them, and for a title or a symptom that asks the same thing.
 */
import { KINDS } from "./kinds.js";
import { StemIndex } from "./stem-index.js";
import { FILLERS, PRODUCTS } from "./synonyms.js";
import { Vocabulary } from "./vocabulary.js";
import { identifiersOf, keywordsOf, sentencesOf, wordsOf } from "./words.js";

/** @import { Reading } from "./vocabulary.js" */
/** @import { Hit } from "./stem-index.js" */

/** The weight of an entry whose title or symptom is the query, or a synonym of it. */
const EXACT_WEIGHT = 1.5;
/** The weight of a setting whose name is typed with all its signs, such as `synchronous_commit`. */
const PASTED_WEIGHT = 10;
/** The weight of the manual's pages for somebody who's reading it. */
const IN_MANUAL_WEIGHT = 1.4;
/** The least weight of an entry that was chosen as the answer to some symptoms. */
const CHOSEN_WEIGHT = 1.05;
/** A question wants an answer, so other entries count less. */
const FOR_QUESTIONS = { answer: 1, reference: 0.9, activity: 0.7 };
const OTHER_PRODUCT_WEIGHT = 0.55;
const UNASKED_PRODUCT_WEIGHT = 0.85;
const FILLER_RARITY = 0.4;
/** Most answers hold for any product, so its name says less than it seems to. */
const PRODUCT_WEIGHT = 0.6;
/** The bonus for a heading that asks exactly the same, as a multiple of the score. */
const HEADING_BONUS = 1.5;
/** No word counts for more than this, or one odd word would decide a long question. */
const RARITY_MAX = 5;
/** Words such as "leader" are everywhere here, and still say what a question is about. */
const COMMONNESS_OFFSET = 4;
/** A good match has nearly all of the query, or else most of it under a heading that's like it. */
const GOOD = { coverage: 0.9, mean: 0.53 };
const QUESTION = /^\W*(how|why|what|when|which|who|where|is|are|can|do|does|should|will)\s|\?/i;
/** The words around a name in "What is …?" and "What does … do?" */
const DEFINITION = /^\s*what(?:'s| is| does)\s|\s(?:do|mean)\s*\??\s*$|\?\s*$/g;
/** The name in "What is a …?" */
const WHAT_IS = /^\s*what(?:['’]?s| is| are)\s+(?:an? |the )?(.+)/i;
const QUESTION_PARTS = 4;
const QUERY_WORDS_MAX = 24;
const COMPARED_MAX = 80;
const RESULTS_MAX = 20;
const WEAK_RESULTS_MAX = 5;
/** Lessons, questions and pages of the manual have many parts, which would crowd out everything else. */
const PER_PAGE_MAX = 2;
const NEAREST_MAX = 5;
const ENTRIES_AT_ONCE = 100;
const CODE_WORDS = ["error", "errno", "code", "warning", "mysql", "mariadb"];

/** Load the libraries, and index the entries in small portions. @param {Promise<SearchEntry[]> | SearchEntry[]} coming */
export async function makeFinder(coming, isInManual = false) {
  // Import by URL, so that the type checker doesn't read the libraries' code.
  const [{ default: MiniSearch }, { stemmer }, entries] = await Promise.all([
    import(new URL("../../vendor/minisearch.js", import.meta.url).href),
    import(new URL("../../vendor/stemmer.js", import.meta.url).href),
    coming,
  ]);
  const terms = entries.flatMap(({ synonyms }) => (synonyms ? [synonyms] : []));
  const finder = new Finder(new Vocabulary(MiniSearch, stemmer, terms), entries, isInManual);
  await finder.ready;
  return finder;
}

/** A word or a phrase of the query. @typedef {{ readings: Reading[], hits: Map<number, Hit>, rarity: number, isFiller: boolean }} Part */
/** @typedef {{ id: number, entry: SearchEntry, score: number, coverage: number, likeness: number, isNamed: boolean }} Candidate */

export class Finder {
  /** Most keys leave the earlier words as they were. @type {Map<string, Map<number, Hit>>} */
  #known = new Map();
  /** The stems of each entry's title and symptoms, with their total rarity. @type {Map<number, { stems: Set<string>, rarity: number }[]>} */
  #headings = new Map();
  /** The products that each entry is about. @type {string[][]} */
  #subjects = [];
  /** @type {Map<string, number>} */
  #rarities = new Map();
  /** The stems of the words in earlier results, which mostly come back with the next key. @type {Map<string, string[]>} */
  #shownWords = new Map();

  /** @param {Vocabulary} vocabulary @param {SearchEntry[]} entries @param {boolean} isInManual */
  constructor(vocabulary, entries, isInManual) {
    this.vocabulary = vocabulary;
    this.entries = entries;
    this.isInManual = isInManual;
    this.fillers = new Set(vocabulary.learn(FILLERS));
    /** The product that a stem names. */
    this.products = new Map(
      PRODUCTS.flatMap((names) => vocabulary.learn(names).map((stem) => [stem, names])),
    );
    this.index = new StemIndex((text) => vocabulary.learn(text));
    this.ready = this.#addAll();
  }

  async #addAll() {
    for (const [id, entry] of this.entries.entries()) {
      this.index.add(id, { ...entry, label: KINDS[entry.kind][0] });
      // The glossary begins a product's own term with its name, as in "MongoDB's word for follower".
      const owner = entry.kind === "term" ? entry.text?.split(" ")[0] : entry.within;
      this.#subjects.push(this.#productsIn(`${entry.title} ${owner ?? ""}`));
      if (id % ENTRIES_AT_ONCE === 0) await new Promise((go) => setTimeout(go));
    }
    this.vocabulary.finish();
  }

  /** Return the best entries, best first. @param {string} query @returns {Findings | null} null if it has no words yet */
  find(query) {
    const keywords = keywordsOf(query).slice(0, QUERY_WORDS_MAX);
    const words = keywords.length > 0 ? keywords : wordsOf(query).slice(-1);
    // A digit only stands for a word beside other words: "x 1" is no search for "one".
    if (words.length === 0 || !/[\p{L}\p{N}]{2}|\p{L} ?\+/u.test(query)) return null;
    const isOpen = /[\p{L}\p{N}]$/u.test(query) && wordsOf(query).at(-1) === words.at(-1);
    const identifiers = identifiersOf(query).filter((name) => this.#hits(name).size > 0);
    const parts = [
      ...this.vocabulary.parts(words, isOpen, this.#standing),
      ...identifiers.slice(0, QUERY_WORDS_MAX).map((stem) => [{ stem, weight: 1 }]),
    ].map((readings) => this.#part(readings));
    const ranked = this.#candidates(parts, query).slice(0, COMPARED_MAX);
    for (const candidate of ranked) this.#compareHeadings(candidate, parts, query);
    ranked.sort(byScore);
    const leading = [...this.#errorsIn(query), ...this.#termAskedFor(query)];
    const all = [
      ...leading.map((entry) => ({ entry, isNamed: true })),
      ...ranked.filter(({ entry }) => !leading.some(({ address }) => address === entry.address)),
    ];
    // No word is rarer than one that we never use.
    const hasUnknown = parts.some(({ hits, isFiller }) => hits.size === 0 && !isFiller);
    const isWeak = leading.length === 0 && ranked.length > 0 && (hasUnknown || !isGood(ranked[0]));
    const shown = varied(all).slice(0, isWeak ? WEAK_RESULTS_MAX : RESULTS_MAX);
    // Pages for hosts and contributors go last only after the cut, so that a host still finds them.
    if (!this.isInManual) shown.sort((one, other) => isTechnical(one) - isTechnical(other));
    const marked = parts.filter(({ isFiller }) => !isFiller || parts.length === 1);
    const stems = new Set(
      marked.flatMap(({ readings }) => [...readings[0].stem.split(" "), ...readings.map(({ stem }) => stem)]),
    );
    return {
      entries: shown.map(({ entry }) => entry),
      isCut: shown.length < all.length,
      isNamed: shown[0]?.isNamed ?? false,
      isWeak,
      isMatch: (word) => this.#stemsOf(word).some((stem) => stems.has(stem)),
    };
  }

  /** Return the terms and settings that look most like a query. Each of them has results. @param {string} query */
  nearest(query) {
    const wanted = keywordsOf(query).slice(0, QUERY_WORDS_MAX);
    const names = this.entries.filter(({ kind }) => kind === "term" || kind === "setting");
    const isFound = (/** @type {string} */ word) => this.#hits(this.vocabulary.stem(word)).size > 0;
    const known = wanted.length > 1 ? wanted.filter(isFound) : [];
    const alike = names
      .map(({ title }) => ({ title, share: sharedPairs(wanted.join(" "), wordsOf(title).join(" ")) }))
      .filter(({ share }) => share > 0)
      .sort((one, other) => other.share - one.share);
    return [...new Set([...known, ...alike.map(({ title }) => title)])].slice(0, NEAREST_MAX);
  }

  /** Return the entries that have two parts of the query, or its only one, or define one, best first. @param {Part[]} parts @param {string} query */
  #candidates(parts, query) {
    const main = parts.every(({ isFiller }) => isFiller) ? parts : parts.filter(({ isFiller }) => !isFiller);
    /** @type {Map<number, { score: number, rarity: number, parts: number, named: number, isDefined: boolean }>} */
    const sums = new Map();
    for (const part of parts) {
      const isMain = main.includes(part);
      for (const [id, { strength, isNamed }] of part.hits) {
        const sum = sums.get(id) ?? { score: 0, rarity: 0, parts: 0, named: 0, isDefined: false };
        sum.score += part.rarity * strength;
        sum.rarity += part.rarity;
        sum.parts += Number(isMain);
        sum.named += Number(isNamed);
        sum.isDefined ||= isMain && isNamed && this.entries[id].kind === "term";
        sums.set(id, sum);
      }
    }
    const whole = totalRarity(parts);
    const isQuestion = QUESTION.test(query) || parts.length >= QUESTION_PARTS;
    const products = this.#productsIn(query);
    /** @type {Candidate[]} */
    const candidates = [];
    for (const [id, sum] of sums) {
      if (sum.parts < Math.min(2, main.length) && !sum.isDefined) continue;
      const [entry, coverage] = [this.entries[id], sum.rarity / whole];
      const weight = this.#kindWeight(entry, isQuestion) * this.#productWeight(id, products);
      const score = sum.score * Math.sqrt(coverage) * weight;
      candidates.push({ id, entry, score, coverage, likeness: 0, isNamed: sum.named === parts.length });
    }
    return candidates.sort(byScore);
  }

  /** @param {SearchEntry} entry @param {boolean} isQuestion */
  #kindWeight({ kind, symptoms }, isQuestion) {
    const [label, usual, use] = KINDS[kind];
    const weight = symptoms ? Math.max(usual, CHOSEN_WEIGHT) : usual;
    if (this.isInManual && label === "Manual") return IN_MANUAL_WEIGHT;
    return isQuestion ? weight * FOR_QUESTIONS[use] : weight;
  }

  /** An answer about Kafka is no answer to a question about MySQL. @param {number} id @param {string[]} asked */
  #productWeight(id, asked) {
    const subjects = this.#subjects[id];
    if (subjects.length === 0 || subjects.some((each) => asked.includes(each))) return 1;
    return asked.length > 0 ? OTHER_PRODUCT_WEIGHT : UNASKED_PRODUCT_WEIGHT;
  }

  /** @param {string} word */
  #stemsOf(word) {
    const stems = this.#shownWords.get(word) ?? keywordsOf(word).map(this.vocabulary.stem);
    this.#shownWords.set(word, stems);
    return stems;
  }

  /** @param {string} text */
  #productsIn(text) {
    return keywordsOf(text).flatMap((word) => this.products.get(this.vocabulary.stem(word)) ?? []);
  }

  /** Raise a candidate's score by how much its title, or one of its symptoms, is like the query. @param {Candidate} candidate @param {Part[]} parts @param {string} query */
  #compareHeadings(candidate, parts, query) {
    const whole = totalRarity(parts);
    for (const { stems, rarity } of this.#headingsOf(candidate.id)) {
      const isShared = (/** @type {Part} */ { readings }) =>
        readings.some(({ stem, isBegun }) => !isBegun && stems.has(stem));
      const shared = totalRarity(parts.filter(isShared));
      candidate.likeness = Math.max(
        candidate.likeness,
        shared / Math.sqrt(whole * Math.max(rarity, shared, 1)),
      );
    }
    const { title } = candidate.entry;
    const isPasted = /[_.]/.test(title) && title === query.toLowerCase().replace(DEFINITION, "").trim();
    const isExact = candidate.likeness > 0.99;
    candidate.isNamed ||= isExact;
    candidate.score *= 1 + HEADING_BONUS * candidate.likeness;
    candidate.score *= isPasted ? PASTED_WEIGHT : isExact ? EXACT_WEIGHT : 1;
  }

  /** @param {number} id */
  #headingsOf(id) {
    const { kind, title, symptoms, names = "" } = this.entries[id];
    const concepts = kind === "lesson" ? names.split(" ") : []; // A lesson's title tells a story.
    const asked = kind === "interview" ? title.split(/(?<=[.?]) |, and /) : []; // It may ask several things.
    const headings =
      this.#headings.get(id) ??
      [...new Set([title, ...asked, ...concepts, ...sentencesOf(symptoms)])].map((text) => {
        const parts = this.vocabulary.parts(keywordsOf(text), false, () => "known");
        const rarity = parts.reduce((sum, [{ stem }]) => sum + this.#rarity(stem), 0);
        return { stems: new Set(this.vocabulary.learn(text)), rarity };
      });
    this.#headings.set(id, headings);
    return headings;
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

  /** Return the glossary's entry for "What is X?", under its own name or else another, as a list of at most one. @param {string} query */
  #termAskedFor(query) {
    const stemmed = (/** @type {string} */ text) => wordsOf(text).map(this.vocabulary.stem).join(" ");
    const asked = stemmed(WHAT_IS.exec(query)?.[1] ?? "");
    const terms = asked === "" ? [] : this.entries.filter(({ kind }) => kind === "term");
    const names = [asked, ...this.vocabulary.synonymsOf(asked)];
    return names.flatMap((name) => terms.filter(({ title }) => stemmed(title) === name)).slice(0, 1);
  }

  /** The manual quotes some typos, such as "leeder", and that doesn't make them words. @param {string} stem */
  #standing = (stem) => {
    const hits = this.#hits(stem);
    if (hits.size !== 1) return hits.size === 0 ? "new" : "known";
    const [[id, { isNamed }]] = hits;
    return KINDS[this.entries[id].kind][0] === "Manual" && !isNamed ? "doubtful" : "known";
  };

  /** Return a part with each entry's best hit for any of its readings. @param {Reading[]} readings @returns {Part} */
  #part(readings) {
    /** @type {Map<number, Hit>} */
    const hits = new Map();
    for (const { stem, weight } of readings)
      for (const [id, { strength, isNamed }] of this.#hits(stem))
        if (strength * weight > (hits.get(id)?.strength ?? 0))
          hits.set(id, { strength: strength * weight, isNamed });
    const [{ stem }] = readings;
    return { readings, hits, rarity: this.#rarity(stem), isFiller: this.fillers.has(stem) };
  }

  /** Return how much a stem says: the fewer entries have it or a synonym, the more. @param {string} stem */
  #rarity(stem) {
    let rarity = this.#rarities.get(stem);
    if (rarity !== undefined) return rarity;
    const ids = new Set(
      [stem, ...this.vocabulary.synonymsOf(stem)].flatMap((each) => [...this.#hits(each).keys()]),
    );
    rarity = Math.min(RARITY_MAX, Math.log(COMMONNESS_OFFSET + this.entries.length / (ids.size + 1)));
    if (this.fillers.has(stem)) rarity = FILLER_RARITY;
    if (this.products.has(stem)) rarity *= PRODUCT_WEIGHT;
    this.#rarities.set(stem, rarity);
    return rarity;
  }

  /** @param {string} stem */
  #hits(stem) {
    const hits = this.#known.get(stem) ?? this.index.hits(stem);
    this.#known.set(stem, hits);
    return hits;
  }
}

/** @param {Candidate} one @param {Candidate} other */
const byScore = (one, other) => other.score - one.score;

/** @param {{ entry: SearchEntry }} result */
const isTechnical = ({ entry }) => Number(entry.kind === "technical");

/** @param {Part[]} parts */
const totalRarity = (parts) => parts.reduce((sum, { rarity }) => sum + rarity, 0);

/** @param {Candidate} candidate */
const isGood = ({ coverage, likeness }) =>
  (coverage >= GOOD.coverage && (likeness > 0 || coverage > 0.99)) ||
  (coverage > 0.5 && (coverage + likeness) / 2 >= GOOD.mean);

/** Return the share of letter pairs that two texts have in common (Dice's coefficient). @param {...string} texts */
function sharedPairs(...texts) {
  const [one, other] = texts.map(
    (text) => new Set([...text].map((letter, at) => (text[at - 1] ?? " ") + letter)),
  );
  return (2 * [...one].filter((pair) => other.has(pair)).length) / (one.size + other.size);
}

/** Leave out the further parts of a page or a question that's already listed. @template {{ entry: SearchEntry }} T @param {T[]} ranked */
function varied(ranked) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  return ranked.filter(({ entry: { kind, address, within } }) => {
    if (!["step", "section", "point", "manual", "technical"].includes(kind)) return true;
    const page = kind === "point" ? String(within) : address.split(/[?#]/)[0];
    counts.set(page, (counts.get(page) ?? 0) + 1);
    return Number(counts.get(page)) <= PER_PAGE_MAX;
  });
}
