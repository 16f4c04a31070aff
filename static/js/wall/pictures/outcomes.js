/** The heading of a "what if", and its last stop: the end of the slide's own run beside the live one. */
import { make, setText } from "../../core/dom.js";
import { sentenceOf } from "../../diagram/wording.js";
import { ClusterScene } from "./cluster.js";
import { recordingOf } from "./recordings.js";

export class Outcomes {
  #heading = make("h2.what-if-heading");
  /** @type {{ root: HTMLElement, scene: ClusterScene, run: number } | null} */
  #original = null;

  /** @param {import("./live.js").LiveScene} live */
  constructor(live) {
    this.live = live;
    live.sheet.prepend(this.#heading);
    live.store.subscribe(() => {
      setText(this.#heading, live.store.script?.about || "What if…");
      if (this.isShown && (live.store.isPlaying || live.store.run !== this.#original?.run)) this.hide();
    });
  }

  get isShown() {
    return this.#original !== null;
  }

  /**
   * Put the slide's outcome beside the live one. Return false if the speaker has tried nothing, or it can't be loaded.
   * @param {SlidePicture} ending
   */
  async show(ending) {
    const { sheet, store, stage, moments, isSpaceTime } = this.live;
    if (!moments.isTouched && !store.script?.about) return false;
    const root = make("section.original", make("h2.what-if-heading", "On the slide"));
    const picture = { ...ending, is_space_time: isSpaceTime, topics: [...stage.look.topics] };
    const scene = await recordingOf(ending.recording)
      .then((recording) => ClusterScene.of(root, recording, picture, { redraw: () => stage.redraw() }))
      .catch(() => null);
    if (scene === null) return false;
    const [{ summary }] = scene.states;
    root.append(make("p.picture-caption", summary ? sentenceOf(summary) : ""));
    // A figure is drawn to show its outcome. One sentence under both would suggest that nothing has changed.
    root.toggleAttribute(
      "data-hides-captions",
      ending.is_moment || summary?.text === store.whole?.summary?.text,
    );
    sheet.prepend(root);
    sheet.toggleAttribute("data-has-original", true);
    this.#original = { root, scene, run: store.run };
    stage.redraw();
    return true;
  }

  draw() {
    const scene = this.#original?.scene;
    scene?.layOut();
    scene?.draw(scene.endUs);
  }

  hide() {
    this.#original?.scene.close();
    this.#original?.root.remove();
    this.#original = null;
    this.live.sheet.removeAttribute("data-has-original");
    this.live.stage.redraw();
  }
}
