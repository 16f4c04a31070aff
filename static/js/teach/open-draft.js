/** The draft that an editor has open. It never writes over what another tab has stored. */
import { copyOf, emptyDraft, textOf } from "./draft.js";
import { freshId, storeDraft, versionsOf } from "./stored.js";

/** @import { Draft } from "./draft.js" */

export class OpenDraft {
  /** The stored draft's text when this tab last read or wrote it. */
  #known;

  /** @param {string} id */
  constructor(id) {
    this.id = id;
    /** @type {Draft} */
    this.draft = this.stored ?? emptyDraft();
    this.#known = textOf(this.draft);
  }

  get stored() {
    return versionsOf(this.id).at(-1);
  }

  /** True if it has changes that aren't stored. */
  get isUnsaved() {
    return textOf(this.draft) !== this.#known;
  }

  /** True if another tab has changed it. */
  get isStale() {
    const { stored } = this;
    return stored !== undefined && textOf(stored) !== this.#known;
  }

  /** Store any changes. If another tab has made others, ours go into a copy. @param {boolean} [keepsLast] */
  save(keepsLast) {
    const { draft, stored, isStale } = this;
    // The server's words about an item arrive after the edit.
    const isDescribed =
      stored && !isStale && JSON.stringify(stored.entries) !== JSON.stringify(draft.entries);
    if (!this.isUnsaved && !isDescribed) return;
    const [id, next] = isStale ? [freshId(), copyOf(draft)] : [this.id, draft];
    if (!storeDraft(id, next, keepsLast)) return;
    Object.assign(draft.head, next.head);
    [this.id, this.#known] = [id, textOf(draft)];
  }
}
