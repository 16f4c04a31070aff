/** The facts that `server/hosts/web/site/pages.py` gives a page of the built site. */
interface SitePage {
  /** The site's root, relative to the page. */
  root: string;
  /** The page's path on a server, without a slash in front. */
  path: string;
  /** The page's own script and the worker's, from the root. */
  program: string | null;
  worker: string;
  /** The engine's files: where each is, and its size in bytes. */
  files: Record<string, [path: string, bytes: number]>;
  /** Patterns of the paths that the engine answers. */
  handled: string[];
  languages: string[];
  /** The files that hold this page for different queries, the most specific first. */
  variants: [query: Record<string, string>, path: string][];
  /** Which of them this is. */
  file: string;
  /** The step that replaces each of the lesson's former steps. */
  moved: Record<string, string>;
  /** The recording of the page's first seconds, by the later step that its address names; `""` if it names none. */
  preludes: Record<string, string | undefined>;
}

/** A page's request, if there was one, and the events that followed, each with its delay. */
interface PreludePart {
  request: [name: string, payload: object] | null;
  events: [ms: number, name: "keyframe" | "frame", payload: any][];
}

/** A message to or from `server/hosts/in_browser/`. */
interface EngineMessage {
  type: string;
  socket?: string;
  id?: string;
  [field: string]: any;
}

/** The stand-in for the server on a built site. */
declare var site:
  | {
      address(path: string): string;
      request(path: string, options?: RequestInit): Promise<Response>;
      openSocket(namespace: string, auth: any): Promise<any>;
      /** True in a SCORM package, which has no other pages, and whose learners may share a browser. */
      isCourse: boolean;
    }
  | undefined;

/** The report of `server/hosts/in_browser/attempts.py` on a learner, for their course platform. */
interface CourseReport {
  step: string;
  is_complete: boolean;
  /** From 0 to 100; null until something that counts has been tried. */
  score: number | null;
  /** All that the engine needs to resume. */
  saved: string;
}

/** A lesson of a package, as `server/hosts/web/site/scorm.py` describes it to `course.js`. */
interface PackedLesson {
  id: string;
  title: string;
  /** The address of its embed, relative to the launched page. */
  frame: string;
  /** The length of its longest step id. */
  step_characters_max: number;
}

/** The object that `course.js` offers the lesson in its frame. */
interface Course {
  lesson: string;
  saved: string;
  /** How long `saved` may get, if there's a limit besides SCORM's own. */
  characters_max: number | undefined;
  report(report: CourseReport): void;
}
declare var course: Course | undefined;
