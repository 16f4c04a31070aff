/**
 * The shapes that cross the wire, and the few that this page's modules share.
 *
 * Times end in `_us`: whole microseconds of the run's virtual clock. Nodes are letters and clients are
 * digits, so either works as an address. Everything in a `ClusterState` is read-only by convention: the
 * store copies the objects that a patch changes and leaves older documents alone.
 */

type SettingValue = string | number | boolean;
type LessonAnswer = string | string[] | number;
type Tone = "info" | "good" | "bad" | "vote";

type MessageKind = MessageState["kind"];

/** Identifies an entry: two logs hold the same one if index and term match. */
interface LogPlace {
  index: number;
  term: number;
}

type Path = (string | number)[];
/** One change: set, delete, append, keep the first n, or drop the first n. */
type Patch =
  ["=", Path, unknown] | ["-", Path] | ["+", Path, unknown] | ["<", Path, number] | [">", Path, number];

/** A response whose JSON has the type that the server declares for its path. */
interface ResponseTo<P extends string> extends Response {
  json(): Promise<AnswerTo<P>>;
}

type MarkKind = "election" | "leader" | "crash" | "ok" | "loss" | "stale" | "violation";

/** A timeline mark: a moment worth going to. */
interface Mark {
  kind: MarkKind;
  at_us: number;
  sequence: number;
}

type ConnectionStatus = "connecting" | "loading" | "open" | "lost" | "closed";

/** `follow` slows down at key moments, `steady` doesn't; `skip` leaves out idle time, `dwell` doesn't. */
type PlaybackAction =
  "play" | "pause" | "step" | "speed" | "skip" | "dwell" | "follow" | "steady" | "hurry" | "ahead";

/** The page's handlers for the server's messages. */
interface ConnectionListener {
  keyframe(keyframe: RunKeyframe): void;
  frame(frame: Frame): void;
  status(status: ConnectionStatus, says: string): void;
}

/** The only way to talk to the server. */
interface PressOptions {
  at_us?: number | null;
  settings?: OfferState["settings"];
  /** True if a paused run plays on. */
  plays?: boolean;
  /** True if time may stand still for the repair of a hanging write. */
  awaits_repairs?: boolean;
}

interface Connection {
  /** Give a button's commands at one instant, all or none: now, on a branch from `at_us`, or in a new run with `settings`. */
  press(commands: string[], options?: PressOptions): Promise<Answer>;
  playback(action: PlaybackAction, speed?: number): Promise<Answer>;
  restart(options: StartOptions): Promise<Answer>;
  complete(text: string): Promise<Answer>;
  resync(): void;
  /** Leave the room for good. */
  close(): void;
  ledger(): Promise<Answer>;
  evidence(promise: string): Promise<Answer>;
  why(sequence: number | null, operation?: number): Promise<Answer>;
  /** An action of the learner in a lesson. */
  lesson(request: LessonRequest): Promise<Answer>;
  /** Show a part of a design case. */
  case(request: CaseRequest): Promise<Answer>;
  /** Start the run that a link describes. */
  open(link: string, options?: { as_branch: boolean }): Promise<Answer>;
  /** Ask for a link to the current run, or to a moment of it. */
  share(look_us?: number): Promise<Answer>;
  /** Continue from a past moment on a new branch. With a command, the run plays on. */
  branch(at_us: number, text?: string): Promise<Answer>;
  /** Switch to another branch. */
  enter(branch: number): Promise<Answer>;
  /** Take back the last thing that the visitor did. */
  undo(): Promise<Answer>;
  history(): Promise<RunHistory | null>;
  /** The history around a moment that's older than `history` reaches. */
  excerpt?(atUs: number): Promise<RunHistory | Refused | null>;
  /** Find the setting that prevents a result. Return null if the server doesn't answer. A recording can't. */
  cure?(result: number): Promise<Cure | { error: Refusal } | null>;
  /** Play the run's commands again under that setting. */
  retry?(result: number): Promise<Answer>;
  /** Find who can win an election: at a moment of the past, or now. */
  winners?(atUs: number | null): Promise<Winners | { error: Refusal } | null>;
  mode?(position: number): Promise<ModeFrame | { error: Refusal } | null>;
  /** Find what caused an event, or what became of an operation, as of a moment. */
  cause?(
    sequence: number | null,
    operation: number | undefined,
    atUs: number,
  ): Promise<Cause | { error: Refusal } | null>;
  /** Play the run again without the commands at these positions. */
  without?(omitted: number[], untilUs: number, operation: number | null): Promise<Answer>;
  /** Try the run with a dragged command at another time. */
  moved?(query: Move): Promise<MovedRun | { error: Refusal } | null>;
  /** Make such a try the room's run. */
  move?(request: Move & { until_us: number }): Promise<Answer>;
  /** Replay a write under each replication policy. */
  track(operation: number): Promise<Answer & { track?: WriteTrack }>;
}

/** A command that's dragged from `at_us` to `to_us`, or left out. The run is the same up to `from_us`. */
interface Move {
  handle: import("../diagram/spacetime/dragged.js").Handle;
  /** The node or client, to tell commands of one moment apart. */
  lane?: string;
  from_us: number;
  at_us: number;
  to_us: number | null;
}

/** Anything on the diagram that can be clicked. */
type Target =
  | { kind: "node"; id: string }
  | { kind: "shard"; id: number }
  | { kind: "client"; id: string }
  | { kind: "actor"; id: string }
  | { kind: "region"; id: string; action: string | null }
  | { kind: "link"; source: string; target: string }
  | { kind: "message"; id: number };

/** A place on the diagram that a text can point at. */
type Spot =
  /** A node, or the entries of its log from `index` to `last`. */
  | { node: string; index?: number; last?: number }
  | { client: string }
  /** A row in the overview of all shards. */
  | { shard: number }
  /** The lane of a leader or candidate; with `to`, the place on it where that node's copy or vote is ticked. */
  | { lane: string; to?: string }
  /** The frame around the writes that were lost after their OK. Only logs drawn as rows have it. */
  | { lost: true };

interface Point {
  x: number;
  y: number;
}

/** The interface between the page and its widgets. Widgets know the page but never each other. */
interface Page {
  /** Show a moment of the past, or the latest one for null. */
  seek(us: number | null): void;
  /** Go to the next or previous moment with narration. */
  stepBy(direction: 1 | -1): void;
  /** Load the past, and pause at the moment that `find` picks. Resolves to false if none is shown. */
  jump(find: () => number | undefined): Promise<boolean>;
  /** Load the events from before this page connected, if the server still has them. */
  recall(): Promise<void>;
  /** Play the latest key moment or another span again, and return to what was shown before. */
  replayMoment(span?: { fromUs: number; untilUs: number }): Promise<void>;
  /** Play from the moment shown: first the recording, then live. */
  play(): void;
  pause(): void;
  /** True while time advances, recorded or live. */
  readonly isPlaying: boolean;
  /** The item highlighted everywhere, or null. */
  highlighted: Lit | null;
  highlight(what: Lit | null): void;
  /** Explain why an event happened, or what became of a write. */
  why(sequence: number | null, operation?: number): void;
  stage: import("../diagram/stage.js").Stage;
  /** A moment of another run, which the stage shows in place of the room's. */
  still: import("../diagram/stage.js").View | null;
  /** Show a write step by step. */
  track(operation: number): void;
  store: import("./store.js").Store;
  clock: import("./playback.js").Clock;
  /** Send commands one after another. On a refusal, show it and stop. */
  send(...texts: string[]): Promise<boolean>;
  /** The same, with what else the button needs. */
  press(texts: string[], options?: PressOptions): Promise<boolean>;
  /** Send one command at the moment shown. The caller shows any refusal. */
  command(text: string): Promise<Answer>;
  playback(action: PlaybackAction, speed?: number): void;
  restart(options: StartOptions): Promise<boolean>;
  /** Take back the last press. */
  undo(): void;
  /** Return to a calm cluster of the same system. */
  startOver(): void;
  connection: Connection;
  /** The `set` commands that only prepared for the last command. The narrator leaves them out. */
  preparations: string[];
  /** Return the node that panels describe: the selected one, or else the leader. */
  subject(): string | null;
  /** The selected node. */
  selected: string | null;
  select(node: string | null): void;
  say(sentence: string, tone?: Tone): void;
  /** Show a refusal, if it is one. Return whether the request was accepted. */
  report(answer: Answer): boolean;
  /** Return whether this command is available. A lesson step may lock some. */
  offers(text: string): boolean;
  /** Return whether a command can help reach this step's goal. */
  allows(text: string): boolean;
  open(what: "palette" | "help" | "table"): void;
  /** Return the actions available for a node in its current state. */
  nodeActions(node: string): Action[];
  /** Open a menu at an element or at a point in the window. */
  menu(title: string, actions: Action[], at: Element | Point): void;
}

/** An action for a menu or a button. */
interface Action {
  label: string;
  /** Its effect on a node, for code that picks or describes actions: `promote`, `rewind-and-restart`. */
  kind?: string;
  /** The commands it sends. */
  commands?: string[];
  /** A submenu, instead of commands. */
  more?: Action[];
  /** A callback, instead of commands. */
  run?(): void;
  tone?: "danger";
  /** True if it's shown, but can't be used yet. */
  isEarly?: boolean;
  /** A second line in smaller type. */
  about?: string;
}

/** An item that is highlighted wherever it appears. */
interface Lit {
  operation?: number;
  sequence?: number;
  node?: string;
  /** The nodes to mark, without selecting one. */
  nodes?: string[];
}

interface KeyHelp {
  keys: string;
  says: string;
}

/** The part of the Socket.IO client that this page uses. */
interface ClientSocket {
  /** True while it is connected, or reconnecting by itself. */
  active: boolean;
  id?: string;
  io: {
    opts: {
      transports: string[];
      tryAllTransports: boolean;
      upgrade: boolean;
      query: { route?: string; replaces?: string };
    };
    engine: {
      transport: { name: string };
      on(event: "packet", hear: (packet: { type: string }) => void): void;
    };
    timeout(ms: number): void;
    on(event: "open" | "ping" | "packet" | "close", listener: () => void): ClientSocket["io"];
  };
  once(event: "keyframe" | "document", listener: (payload: any) => void): this;
  on(event: "route", listener: (correction: { key: string }) => void): this;
  on(event: "connect", listener: () => void): this;
  on(event: "connect_error", listener: (problem: Error) => void): this;
  on(event: "outdated", listener: (server: { version: string }) => void): this;
  on(event: "disconnect", listener: (reason: string) => void): this;
  on(event: "keyframe", listener: (keyframe: RunKeyframe) => void): this;
  on(event: "frame", listener: (frame: Frame) => void): this;
  on(event: "document" | "own", listener: (payload: any) => void): this;
  on(
    event: "room.closed" | "closed" | "room.interrupted" | "room.loading" | "interrupted",
    listener: (closing: { says: string }) => void,
  ): this;
  timeout(ms: number): { emitWithAck(event: string, payload: unknown): Promise<unknown> };
  connect(): this;
  disconnect(): this;
  connected: boolean;
}
