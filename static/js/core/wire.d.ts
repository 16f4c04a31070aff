/** Made from the server's types by `tests/support/wire_types.py`. */

/** The JSON at a path. */
type AnswerTo<T extends string> =
  T extends `scenarios.json` ? Scenario[] :
  T extends `systems.json` ? Preset[] :
  T extends `language.json` ? LanguageTables :
  T extends `search.json` ? SearchEntries :
  T extends `quizzes.json${string}` ? Quizzes :
  T extends `interview/sheet/pictures.json${string}` ? Record<string, AnswerPicture> :
  T extends `drags/${string}` ? DragRuns | Refused :
  T extends `compare/traffic.json` ? ModesPage | Refused :
  T extends `compare/tables/${string}` ? TablePage | Refused :
  T extends `recordings/${string}` ? SlideRecording & Film :
  T extends `history.json${string}` ? RunHistory | Refused :
  T extends `track.json${string}` ? WriteTrack | Refused :
  T extends `cure.json${string}` ? Cure | Refused :
  T extends `why.json${string}` ? Cause | Refused :
  T extends `winners.json${string}` ? Winners | Refused :
  T extends `mode.json${string}` ? ModeFrame | Refused :
  T extends `moved.json${string}` ? MovedRun | Refused :
  T extends `logs/read.json` ? TypedLogs | LogsPreview | Refused :
  T extends `scenario?${string}` ? Answer :
  T extends `experiments/${string}/results.json${string}` ? SweepReport | Refused :
  T extends `experiments/${string}/given.json` ? SweepGiven | Refused :
  T extends `configuration/read.json${string}` ? Setup | Refused :
  T extends `configuration/row.json${string}` ? FaultRow | Refused :
  T extends `configuration/change.json${string}` ? SetupAdvice | Refused :
  T extends `halls` ? StartedHall | Refused :
  T extends `hall/${string}/outline.json` ? HallOutline :
  T extends `embed/slides.json${string}` ? FramedSlides | Refused :
  T extends `teach/order.json` ? OpenedOrder | Refused :
  T extends `teach/demo.json` ? DemoOutline | Refused :
  T extends `teach/preview.json${string}` ? PreviewedSlides | Refused :
  T extends `teach/slides.json` ? DownloadedSlides | Refused :
  T extends `teach/new/print${string}` ? PrintedOrder | Refused :
  T extends `practice/${string}/print${string}` ? PrintedOrder | Refused :
  T extends `practice/${string}/steps.json${string}` ? PracticeSteps | Refused :
  T extends `progress` ? TransferCode | Refused :
  T extends `progress/fetch` ? TransferredProgress | Refused :
  T extends `real/${string}` ? RealAnswer :
  unknown;

type HomeworkAction = "create" | "change" | "preview" | "outline" | "results" | "csv" | "marks" | "merge" | "reissue" | "rename" | "choose" | "close" | "reopen" | "delete" | "remove" | "join" | "name" | "record" | "withdraw" | "report";

/** The fields that an action takes. */
type HomeworkRequestFor<T extends string> =
  T extends `create` ? NewHomework :
  T extends `change` ? HomeworkChange :
  T extends `preview` ? CheckPreviewRequest :
  T extends `outline` ? TeacherRequest :
  T extends `results` ? TeacherRequest :
  T extends `csv` ? TeacherRequest :
  T extends `marks` ? TeacherRequest :
  T extends `merge` ? TeacherRequest :
  T extends `reissue` ? TeacherRequest :
  T extends `rename` ? TeacherRequest :
  T extends `choose` ? TeacherRequest :
  T extends `close` ? TeacherRequest :
  T extends `reopen` ? TeacherRequest :
  T extends `delete` ? TeacherRequest :
  T extends `remove` ? TeacherRequest :
  T extends `join` ? StudentRequest :
  T extends `name` ? StudentRequest :
  T extends `record` ? StudentRequest :
  T extends `withdraw` ? StudentRequest :
  T extends `report` ? WorkReport :
  unknown;

/** The answer to an action. */
type HomeworkAnswerTo<T extends string> =
  T extends `create` ? CreatedHomework :
  T extends `results` ? TeacherAnswer :
  T extends `csv` ? HomeworkCsv :
  T extends `marks` ? HomeworkCsv :
  T extends `outline` ? HomeworkChoices :
  T extends `preview` ? HomeworkPreview :
  T extends `reissue` ? ReissuedCode :
  T extends `name` ? StudentAnswer :
  T extends `join` ? StudentAnswer :
  T extends `record` ? StudentAnswer :
  unknown;

/** The answer to any request that can't be carried out. */
interface Refused {
  ok: false;
  error: Refusal;
}

/** Something that a menu lists. */
interface Titled {
  id: string;
  title: string;
}

/** A scenario in the playground's menu. */
interface Scenario {
  id: string;
  title: string;
  about: string;
  /** Its heading in the menu. */
  topic: string | null;
  /** False if the menu leaves it out. */
  is_listed: boolean;
  /** How many checks its script contains. */
  expects: number;
  /** The safety switches that are off in it. */
  off: string[];
}

/** A real system's setting. */
interface PresetParameter {
  name: string;
  kind: string;
  default: string;
  /** The value that a run starts with. It's almost always the default. */
  initial: string;
  unit: string;
  says: string;
  source: string;
  examples: string[];
  /** The plain words for each value. `*` is any other value. */
  meanings: Record<string, string>;
  /** The control at the top of *More settings* that it fills, or empty. */
  plain_control: string;
  offers: Record<string, string>;
  /** The parameter that switches on the tool that this one belongs to, or empty if it's the system's own. */
  needs: string;
  per_node: boolean;
  is_fixed: boolean;
  is_main: boolean;
}

/** A real program, and how many cases were played on it. */
interface ComparedTool {
  version: string;
  cases: number;
}

/** The last comparison of a preset with its real server. */
interface ComparedServer {
  version: string;
  cases: number;
  date: string;
  not_driven?: number;
  defaults?: number;
  second_tries?: string[];
  tools?: Record<string, ComparedTool>;
}

/** A system. */
interface Preset {
  name: string;
  title: string;
  about: string;
  /** True if a run can start from given logs. */
  takes_logs: boolean;
  /** A new playground's settings, except for those that the system fixes or has a parameter for. */
  defaults: Record<string, string | number | boolean>;
  parameters: PresetParameter[];
  hidden_controls: string[];
  not_modelled: string[];
  sources: string[];
  compared: ComparedServer | null;
  /** Runs of real servers that play without them. */
  recordings: Titled[];
  cases: Titled[];
}

/** A command in the help. */
interface CommandRow {
  form: string;
  says: string;
  examples: string[];
}

/** A setting of the simulator. */
interface SettingRow {
  name: string;
  kind: string;
  says: string;
  defends: string;
  protocols: string[];
  choices: string[];
  /** The word for 0, if that means no limit. */
  zero: string;
  is_fixed: boolean;
  default: string | number | boolean;
}

/** An item of *Try this* in one system, and the settings that it changes. */
interface RecipeRow {
  title: string;
  settings: Record<string, string | number | boolean>;
}

/** All commands and settings. */
interface LanguageTables {
  commands: CommandRow[];
  settings: SettingRow[];
  /** By the name of its scenario. */
  recipes: Record<string, RecipeRow>;
}

/** Everything that the search box can find. */
interface SearchEntries {
  entries: SearchEntry[];
}

/** An answer to choose. */
interface QuizOption {
  id: string;
  text: string;
  why: string | null;
}

/** A question for a review. */
interface Quiz {
  ask: string;
  options: QuizOption[];
  correct: string;
  language: string;
  english: string[];
}

/** The step that replaced a former question. */
interface QuizSuccessor {
  title: string;
  path: string;
}

/** All quizzes, by `lesson#question`. */
interface Quizzes {
  quizzes: Record<string, Quiz>;
  successors: Record<string, QuizSuccessor>;
  /** The lessons whose files have errors right now. */
  unreadable: string[];
}

/** A sentence of a model answer, with the points that it covers. */
interface ModelSentence {
  id: string;
  say: string;
  /** The point of the outline that begins here; may be empty. */
  heading: string;
  covers: string[];
}

/** A point of an answer's checklist. */
interface RubricPoint {
  id: string;
  text: string;
  core: boolean;
  accepts: string[];
}

/** A question's model answer and checklist. */
interface ModelAnswer {
  id: string;
  checklist: Checklist;
  sentences: ModelSentence[];
  rubric: RubricPoint[];
  /** The terms that an interviewer listens for, each followed by its other names. */
  terms: string[][];
  synonyms: string[][];
  language: string | null;
  english: string[];
}

/** How the run of each of a slider's values ends. */
interface DragRuns {
  track: DragTrack;
  why: string;
  stills: SlideRecording[];
}

/** One value of an experiment, by metric. */
interface SweepPoint {
  measured: Record<string, Spread | null>;
  theory: Record<string, number>;
}

/** The first runs of an experiment. */
interface SweepReport {
  ok: true;
  runs: number;
  points: SweepPoint[];
  links: (string | null)[];
}

/** The point that a learner is given, or `None` until all its seeds have been played. */
interface SweepGiven {
  ok: true;
  given: Record<string, Spread | null> | null;
}

/** A hall that was started or resumed. */
interface StartedHall {
  ok: true;
  code: string;
  title: string;
  /** With `asks_first`: the change that was held back, in words. */
  change?: string;
  /** Its position in words, if it has begun and the request asked about that. */
  stopped_at?: string;
}

/** The slides of a vote in a frame. */
interface FramedVote {
  address: string;
  skipped: string[];
  slides: string[];
}

/** A frame's title and vote. */
interface FramedSlides {
  title: string;
  vote: FramedVote;
}

/** The title, length and problems of an item in a running order. */
interface DescribedItem {
  title: string;
  minutes: number;
  problem: string | null;
  warnings?: string[];
}

/** A running order for the editor. */
interface OpenedOrder {
  ok: true;
  fields: Record<string, any>;
  file: string;
  items: DescribedItem[];
}

/** All slides of a lecture, a lesson or a figure. */
interface DownloadedSlides {
  ok: true;
  title: string;
  parts: DownloadedPart[];
}

/** The wall's slides for one item. */
interface PreviewedSlides {
  ok: true;
  /** Empty if the request's time ran out. */
  slides: Slide[];
  /** The id of the slide that says most about it. */
  cover: string;
  /** How long its runs, words and votes take. */
  minutes: number;
}

/** A draft's handout or a practice sheet, on a site of plain files. */
interface PrintedOrder {
  ok: true;
  html: string;
}

/** Practice questions for a lesson's panel, on a site of plain files. */
interface PracticeSteps {
  ok: true;
  html: string;
  lesson: string;
  revision: string;
  plan: PagePlan;
}

/** The code under which progress is kept, and for how long. */
interface TransferCode {
  ok: true;
  code: string;
  days: number;
}

/** The progress behind a code. */
interface TransferredProgress {
  ok: true;
  progress: Record<string, unknown>;
}

/** The answer to a request about real servers, with the scenario that shows them. */
interface RealAnswer {
  ok: boolean;
  error?: Refusal;
  completions?: string[];
  hint?: string;
  fit?: "whole" | "begun" | "none";
  lines?: LifeLine[];
  link?: string;
  says?: string;
  item?: Record<string, string>;
  findings?: Finding[];
  chain?: Reason[];
  scenario?: string;
}

/** The verdict on a whole file. */
interface SetupHeadline {
  mood: string;
  says: string;
  note: string;
}

/** A sentence about one line. */
interface SetupRemark {
  line: number;
  name: string;
  says: string;
}

/** A line that the simulator takes a setting from. */
interface UsedLine {
  line: number;
  name: string;
  value: string;
  note: string;
}

/** A row of the table, before it has results. */
interface TriedFault {
  title: string;
  tried: string;
}

/** One step of a procedure. */
interface PrintedStep {
  place: string;
  says: string;
  code: string;
  shows: string[];
  /** The texts that the output must not have. */
  lacks: string[];
  /** The numbers of the file's lines. */
  replaces: number[];
}

/** A procedure, in this file's spelling. */
interface PrintedProcedure {
  name: string;
  title: string;
  promise: string;
  warning: string;
  source: string;
  note: string;
  versions: string;
  /** So many of the first steps are checks, which come before any change. */
  check_count: number;
  steps: PrintedStep[];
  /** The test of its effect. It causes an outage, so it's only for a copy of the cluster. */
  rehearsal: PrintedStep[];
  undo: PrintedStep[];
  costs: string[];
}

/** How a file was read. */
interface Setup {
  ok: true;
  title: string;
  system: string;
  used: UsedLine[];
  ignored: SetupRemark[];
  problems: SetupRemark[];
  cautions: SetupRemark[];
  ignored_count: number;
  assumed: string[];
  /** `None` if it takes a table. */
  headline: SetupHeadline | null;
  next: string | null;
  /** Empty if the simulator can't judge the file. */
  faults: TriedFault[];
  variants: string[];
  no_power_verdict: string;
  /** Each edit's line in this kind of file, by its key. */
  spellings: Record<string, string>;
  /** Those that the file lacks, in order. */
  procedures: PrintedProcedure[];
}

/** One thing that happens in a try. */
interface FaultStep {
  at_us: number;
  says: string;
  is_fault: boolean;
}

/** A run behind a cell. */
interface FaultTry {
  title: string;
  steps: FaultStep[];
  link: string;
  end_us: number;
}

/** One result in the table. */
interface FaultCell {
  mood: string;
  says: string;
  detail: string;
  run: FaultTry | null;
}

/** The results of one fault. The last row brings the headline. */
interface FaultRow {
  ok: true;
  number: number;
  cells: FaultCell[];
  headline: SetupHeadline | null;
  next: string | null;
}

/** A setting that a procedure changes. */
interface SetupEdit {
  key: string;
  name: string;
}

/** A procedure's effect on the table. */
interface SetupChange {
  procedure: string;
  edits: SetupEdit[];
  gains: string[];
  costs: string[];
  /** The request for the changed table's first row. */
  table: string;
}

/** The next change, or why there's none. */
interface SetupAdvice {
  ok: true;
  change: SetupChange | null;
  says?: string;
}

/** One metric at one point, over the runs in which it could be measured. */
interface Spread {
  mean: number;
  minimum: number;
  maximum: number;
  runs: number;
}

/** One possible result. */
interface SearchEntry {
  kind: string;
  /** Its path, without a slash in front. */
  address: string;
  title: string;
  /** The lesson, page or system that it belongs to. */
  within?: string;
  /** Its other names and its subjects. They count almost like the title, but aren't shown. */
  names?: string;
  /** Sentences that its excerpt is taken from. */
  text?: string;
  /** Further words, which aren't shown. */
  words?: string;
  /** The questions that it answers, in a beginner's words. They aren't shown. */
  symptoms?: string;
  /** The parts by which an error message is recognised in a pasted line. */
  signs?: string[];
  /** The words for a term. A search for any of them finds the others, a little lower. */
  synonyms?: string[];
  language?: string;
}

/** A stop of a demo. */
interface DemoStop {
  line: number;
  sentence: string;
  marks: string[];
  /** The question that's asked there, as JSON; empty if there's none. */
  prediction: string;
}

/** A question that can be asked at a stop. */
interface DemoOffer {
  prediction: string;
  answer_line: number;
}

/** A demo in the editor. */
interface DemoOutline {
  ok: true;
  file: string;
  /** Opens its run in the playground. */
  address: string | null;
  /** Empty if somebody wrote the script by hand. Writing it again would lose their comments. */
  stops: DemoStop[];
  offers: DemoOffer[];
}

/** The visible state at one moment. */
interface ClusterState {
  run: RunFacts;
  real?: RealState;
  /** In the twin of a real run, once there has been one. */
  differences?: DifferenceState[];
  settings: Record<string, string | number | boolean>;
  nodes: Record<string, NodeState>;
  leader_key?: LeaderKeyState;
  sentinels?: Record<string, SentinelState>;
  /** The newest entry whose write had a function. */
  computed?: ComputedState;
  /** Only in a run that starts from given logs. */
  given?: GivenLogsState;
  quorums?: QuorumGroups;
  search_index?: SearchIndexState;
  /** True during a rolling restart. */
  rolling?: boolean;
  /** By address. */
  actors: Record<string, ActorState>;
  /** The addresses of `actors`. */
  others: string[];
  /** By shard. */
  majorities: MajorityState[];
  /** By shard; empty if there's no controller. */
  assignments: AssignmentState[];
  /** The name of the next new node; `None` when all names are taken. No name is ever used twice. */
  next_node: string | null;
  /** By shard: the node that leads it. Another node with the role `leader` was replaced and hasn't noticed. */
  leaders: (string | null)[];
  /** By shard: the newest term that has had a leader, or 0. */
  led_terms: number[];
  /** The shards in use. Empty as long as the run has had only one. */
  shards: ShardState[];
  resharding: ReshardingState | null;
  /** By direction, `A>B`; only those that differ from the settings. */
  links: Record<string, LinkState>;
  /** The groups of a partitioned network. */
  groups: string[][] | null;
  /** In the order in which they were named. Only in a run that has any. */
  regions?: RegionState[];
  clients: Record<string, ClientState>;
  operations: Record<string, Operation>;
  /** How many requests have been refused or got no answer, once one has. It covers the whole run. */
  failed_count?: number;
  /** The same for stale reads. */
  stale_count?: number;
  messages: Record<string, MessageState>;
  /** `None` until there has been heavy traffic. */
  traffic: TrafficState | null;
  /** From the first request on. */
  costs?: CostsState;
  verdicts: Record<string, Verdict>;
  /** The last command. */
  command: string | null;
  result?: ResultState | null;
  /** Only in a playground. */
  wait?: WaitNotice | null;
  /** Only in a playground: the first write that doesn't belong to its set-up or to a scenario's story. */
  first_own_write?: number;
  recipe?: RecipeState | null;
  whiteboard?: WhiteboardState;
  /** Only in a lesson: the result that a later step shows beside the cluster. */
  earlier?: ClusterState;
  /** Only in a sentence that continues another. */
  past?: PastResults;
  /** Only in a lesson that has a gauge. */
  gauges?: GaugesState;
  /** Only in a run in real time, where it sets the speed of playback instead of `moment`. */
  pace?: PaceState;
  /** Only for a sentence of an interview answer, where it sets the speed instead of `pace` and `moment`. */
  timing?: PaceState;
  /** The newest key moment. It may already be over. */
  moment: MomentState | null;
  /** The narrator's sentence between key moments, from the first leader on. */
  summary?: SummaryState;
}

/** The outcomes that clients got in a tenth of a second. A count of 0 is left out. */
interface CostBin {
  /** When the first one came. */
  at_us: number;
  ok?: number;
  /** The longest that one of these writes waited for its OK. */
  wait_us?: number;
  /** How many of them were lost later. */
  lost?: number;
  /** Writes that were sent then, and were refused or timed out. */
  failed?: number;
  stale?: number;
}

/** The start of a long run, in at most 300 wider bins. Losses have bins of their own. */
interface MergedBins {
  width_us: number;
  bins: Record<string, CostBin>;
}

/** A stretch of over 2 s in which clients wanted an OK, and got none. It may still be growing. */
interface CostStop {
  from_us: number;
  until_us: number;
}

/** A stretch in which a node or the network had a fault. */
interface CostFault {
  from_us: number;
  until_us: number | null;
  kind: "down" | "network" | "slow";
  label: string;
}

/** The counts for the requests that were sent from some moment on. */
interface CostFigures {
  from_us: number;
  mode: string;
  ok: number;
  /** The median wait of the writes that got an OK, to within 1%. */
  wait_us: number | null;
  /** The median of all writes that were sent while there was no fault; `None` if most got no OK. */
  healthy_wait_us?: number | null;
  /** The same for the fault in which writes waited longest. Each is left out if it has no writes. */
  fault_wait_us?: number | null;
  /** How many writes of that fault got an OK, if most got none. */
  fault_ok?: number;
  mean_wait_us?: number;
  /** These two are of the healthy writes that got an OK or, without `healthy_wait_us`, of all that did. */
  p95_wait_us?: number;
  /** The OKs that a leader gave while it had fallen back to fewer copies. */
  fallback_ok?: number;
  /** How many of those it gave while no other node had the write. */
  uncopied?: number;
  failed: number;
  /** Writes that ask for no OK. */
  unasked: number;
  lost: number;
  stopped_us: number;
  reads: number;
  stale: number;
  failovers: number;
}

/** A stretch in which a leader settled for fewer copies, because some timed out or were out of sync. */
interface CostFallback {
  from_us: number;
  until_us: number | null;
  label: string;
}

/** A stretch of a long run that its rows leave out. Everything after it comes that much earlier. */
interface CostCut {
  at_us: number;
  length_us: number;
}

/** The outcomes of all requests, along time. */
interface CostsState {
  /** Up to 1,200 of the newest that aren't empty, by their tenth of a second. */
  bins: Record<string, CostBin>;
  merged?: MergedBins;
  stops: CostStop[];
  /** The traffic's present wait for an OK. Once the time is past `until_us`, it's a stop that goes on. */
  unanswered?: CostStop | null;
  /** From the first stop on: by how much a run's stops must outlast another's to count as longer. */
  longer_stop_us?: number;
  faults: CostFault[];
  /** One for each of the last changes of the replication mode, by `from_us`. */
  periods: Record<string, CostFigures>;
  total: CostFigures;
  fallbacks?: CostFallback[];
  /** True if the cluster has several replication modes to compare. */
  has_modes?: boolean;
  cuts?: CostCut[];
}

/** A leader's lease, from its last renewal to its end. */
interface LeaseState {
  from_us: number;
  until_us: number;
}

/** A shard's point on the ring of consistent hashing. */
interface RingPointState {
  /** From 0 to 1, clockwise. */
  position: number;
  shard: number;
}

/** A key on that ring, with the shard that logged it last. */
interface RingKeyState {
  position: number;
  shard: number;
  has_moved: boolean;
}

/** The load at one moment. Rates are requests a second. */
interface LoadPointState {
  at_us: number;
  offered: number;
  /** Averaged over the last 2.5 s. */
  served: number;
  /** The most requests that wait at any node. */
  queued: number;
}

/** The requests that were answered since the load last changed, from which `throughput` is worked out. */
interface AnsweredState {
  since_us: number;
  reads: number;
  writes: number;
}

/** The measurements that only lessons draw. */
interface GaugesState {
  leases: Record<string, LeaseState>;
  /** The first outage so far: when the leader failed, that was noticed, the next one started and said OK. */
  outage_us: number[];
  ring_points: RingPointState[];
  ring_keys: Record<string, RingKeyState>;
  /** Two points a second under heavy traffic, oldest first. */
  load: LoadPointState[];
  /** Only in a run that draws its load. */
  answered?: AnsweredState;
}

/** A path that was taken. Each end is a node, or `clients`. */
interface WhiteboardArrow {
  kind: "writes" | "copies" | "reads" | "votes" | "silence" | "lost";
  source: string;
  target: string;
}

/** A node at the end of the stretch that's drawn. */
interface WhiteboardNode {
  state: "up" | "dead" | "paused";
  is_fenced: boolean;
  is_leader: boolean;
  shards: number[];
  /** The same for nodes on one side of a partition. */
  side: number;
}

/** The picture to redraw, in a lesson or an interview answer that has one. */
interface WhiteboardState {
  nodes: Record<string, WhiteboardNode>;
  arrows: WhiteboardArrow[];
}

/** An actor's current view or activity, in a few words. */
interface ActorStatus {
  says: string;
  /** True if the cluster is waiting for it to act. */
  is_needed: boolean;
  /** For a box that `says` doesn't fit. */
  brief?: string;
  /** The nodes of which `says` is true. */
  marked?: string[];
  /** The nodes or clients that it talks to, unless that's every node. */
  ends?: string[];
  /** Its status in each shard, if it has one for each. The fields above are the first's. */
  by_shard?: ActorStatus[];
}

/** A command that only some actors take. */
interface ActorMenuItem {
  label: string;
  commands: string[];
  about: string;
}

/** An actor that is neither a node nor a client. `ActorProfile` explains all but the last two fields. */
interface ActorState {
  name: string;
  title: string;
  group: string;
  is_mortal: boolean;
  chooses_leaders: boolean;
  has_card: boolean;
  menu: ActorMenuItem[];
  kill_about: string;
  state: "up" | "dead";
  status: ActorStatus;
}

/** The number of a shard's voters, and how many of them are a majority. */
interface MajorityState {
  voters: number;
  needed: number;
}

/** One Sentinel. */
interface SentinelState {
  state: "up" | "dead";
  master: string;
  opinion: "ok" | "silent" | "sdown" | "odown";
  /** Its last step in a failover that it's running. */
  failover: "asks" | "elected" | "forced" | "selects" | null;
}

/** The countdown to the reset of a leader's machine, which its agent keeps starting again. */
interface WatchdogState {
  until_us: number;
  has_fired: boolean;
}

/** One machine. */
interface NodeState {
  state: "up" | "dead" | "paused";
  /** Set during and after a clean shutdown, and after the loss of its disk, until it starts again. */
  condition?: "stopping" | "stopped" | "wiped";
  /** Set while it counts down, and from a reset until the machine starts again. */
  watchdog?: WatchdogState;
  /** True if nobody accepts its messages. */
  fenced: boolean;
  /** Only the settings that differ from the cluster's. */
  settings: Record<string, string | number | boolean>;
  /** Messages that have arrived and wait because the machine is busy. */
  queue: number;
  /** How much of the last 2.5 s it was at work; 0 if its capacity has no limit. */
  busy_percent: number;
  /** The part of `busy_percent` that went into writes. The rest went into reads. */
  write_percent: number;
  /** Clients' requests in its queue when it was last measured. */
  requests_waiting: number;
  /** True if it's so busy that requests will soon have to wait long. */
  strained: boolean;
  /** Requests it has refused because too many were waiting. */
  refused: number;
  /** By shard; `None` for a shard that isn't placed on this machine. */
  replicas: (Replica | null)[];
}

/** One direction between two addresses. */
interface LinkState {
  cut: boolean;
  latency_us: number | null;
  loss_percent: number;
}

/** The one-way latency to another region. */
interface DistanceState {
  region: string;
  latency_us: number;
}

/** A named place. */
interface RegionState {
  name: string;
  /** The addresses of its nodes, clients and other actors. */
  members: string[];
  /** Only those that were set. To other regions, the settings apply. */
  latencies: DistanceState[];
  /** `dark` if it has nodes and all are dead; `paused` if none runs and some are paused. */
  state: "up" | "dark" | "paused";
  /** True if all its links to the other nodes are cut, unless it's a partition's last side. */
  is_cut_off: boolean;
}

/** Microseconds between two background operations; `None` while there are none. */
interface Load {
  write: number | null;
  read: number | null;
}

/** One client. */
interface ClientState {
  /** By shard: the node it believes to be the leader. */
  knows: (string | null)[];
  /** By shard: how long it took to find the newest leader; `None` until it has. */
  noticed_us: (number | null)[];
  /** By shard: when its last lookup of the leader's name expires. */
  cached_until_us: (number | null)[];
  load: Load;
  /** The kinds of its traffic that are too fast to draw request by request. */
  flows?: ("write" | "read")[];
  /** By kind: the command that last gave it steady background traffic. */
  load_commands: Record<string, string>;
  /** Its newest operation. */
  last: number | null;
}

/** The followers that a write still waits for. */
interface AwaitedFollowers {
  /** How many of them; greater than the number of `nodes` if the OK can never come. */
  more: number;
  /** The followers that may confirm it and haven't. */
  nodes: string[];
  /** Why some of `nodes` can't: `dead`, `paused`, `fenced`, `cut off` or `not replicating`. */
  troubles: Record<string, string>;
}

/** A client's write or read, and its outcome. */
interface Operation {
  id: number;
  shard: number;
  client: string;
  kind: "write" | "read" | "cas" | "delete";
  key: string;
  value: string | null;
  expected: string | null;
  target: string;
  attempts: number;
  called_us: number;
  returned_us: number | null;
  outcome: "pending" | "ok" | "failed" | "unknown";
  result: string | null;
  version: number;
  /** The node that answered. */
  node: string | null;
  index: number | null;
  term: number | null;
  /** When the OK was sent. It may never have reached the client. */
  acknowledged_us: number | null;
  lost: boolean;
  lost_because: string | null;
  stale: boolean | null;
  staleness: string | null;
  /** Its own acknowledge policy; `null` for the cluster's. */
  replication: string | null;
  /** True if it's background traffic and not the result of a single command. */
  background: boolean;
  /** The followers that keep its OK waiting; only set for the newest few pending writes. */
  waits_for: AwaitedFollowers | null;
  /** How its key chose one of several shards. Background traffic and reads from a killed node have none. */
  routing?: KeyRouting;
  /** The replication mode under which it got its OK, if the mode has been changed since. */
  ok_under?: string;
  /** The last node that sent its client on to the leader, unless it's background traffic. */
  redirected_by?: string;
  /** For the newest write, once the node that said OK has died: the new leader, which has it. */
  survived_on?: string;
  /** True if `value` names a function, such as `uuid()`. */
  is_call?: boolean;
  /** For such a write, once it's in a log: its entry's label. */
  logged?: string;
}

/** A message in flight, or just dropped. */
interface MessageState {
  id: number;
  shard: number;
  /** The lane of the leader or candidate that sent it, or that it answers, when it was sent. */
  lane: number | null;
  kind: "append" | "heartbeat" | "reply" | "vote-request" | "vote" | "hand-over" | "read-index" | "keys" | "fetch" | "records" | "alter" | "metadata" | "connect" | "close" | "lease" | "position" | "changes" | "error" | "write" | "read" | "cas" | "delete" | "cancel" | "ok" | "refused";
  source: string;
  target: string;
  sent_us: number;
  arrives_us: number;
  label: string;
  term: number | null;
  /** How many entries it brings that its target neither has nor is about to get. For an answer: how many it's the first to confirm. */
  count: number;
  operation: number | null;
  /** If it carries several entries: the first one's label. */
  first?: string;
  /** How many entries follow that one. */
  more?: number;
  /** If it carries entries to a node: the last one's index. */
  last_index?: number;
  /** If it's the first to confirm some entries to a leader: the last one's index. */
  confirms_index?: number;
  /** The writes that it carries, or is the first to confirm. A follower confirms its whole log to a new leader, so writes of earlier terms don't count as confirmed. */
  operations?: number[];
  /** If it refuses a client's request: the outcome, as `ClientReply` names it. */
  refusal?: string;
  /** True for the request and the answers of a pre-vote. */
  is_trial?: boolean;
  /** If it carries a snapshot: the last entry in it. */
  snapshot_index?: number;
  /** The value that an OK to a read brings. */
  value?: string;
  /** The index of the entry that set that value. */
  version?: number;
  /** For a read with a session token: the index of the entry that it waits for. */
  token?: number;
  /** For a message that only one protocol knows: true if an idle cluster sends it, too. */
  routine?: boolean;
  success: boolean | null;
  /** True if its link was already cut. It's then lost after half of its time. */
  is_sent_into_cut?: boolean;
  dropped_us: number | null;
  reason: "loss" | "cut" | "dead" | "fenced" | "asked" | "dark" | null;
}

/** The controller's record of one shard. */
interface AssignmentState {
  leader: string | null;
  term: number;
  /** In the order in which elections try them. */
  replicas: string[];
  in_sync: string[];
  /** Replicas that are out of sync but have every committed entry. */
  eligible: string[];
}

/** A broken promise or a near miss, as the playground's card shows it. */
interface ResultState {
  /** The event at which it happened. */
  id: number;
  kind: string;
  title: string;
  says: string;
  is_broken: boolean;
  /** When its story begins. */
  from_us: number;
  at_us: number;
  lesson: string;
  /** After a near miss: the recipe that doesn't miss. */
  recipe: string | null;
  /** The operations that it speaks of. */
  operations: number[];
  /** The kind of command whose timing decided it, if a visitor can drag that. */
  handle: "crash" | "split" | "read" | null;
}

/** The present step of an item under *Try this*. */
interface RecipeState {
  id: string;
  title: string;
  /** Counted from 1. */
  step: number;
  steps: number;
  says: string;
  /** The verb whose button is to be pressed now. */
  press: string | null;
  /** The verb, client and node of the next press. */
  aim: Record<string, string> | null;
  /** True if time stops until the press. */
  holds: boolean;
  /** True if the cluster is no longer set up for this step. */
  is_missed: boolean;
}

/** One node's answer to a candidate. */
interface VoteState {
  is_granted: boolean;
  /** A few words, with the candidate's side first: `last term 3 < 6`. */
  why: string;
}

/** The facts that stand beside whole logs. */
interface GivenLogsState {
  /** The node that last asked for votes. */
  candidate: string | null;
  /** True if that was a pre-vote. */
  is_trial: boolean;
  /** The answers to it so far, by voter. */
  votes: Record<string, VoteState>;
  /** The newest leader's next index for each follower. */
  next: Record<string, number>;
  /** How many of its given entries each node has never discarded. */
  kept: Record<string, number>;
}

/** The news that writes are slow or hang, or that their OKs mean less than they did. */
interface WaitNotice {
  /** A few words for the bar and the card, such as `Writes are slow`. */
  title: string;
  says: string;
  /** The card's sentence: the rule behind it, or its consequence. May be empty. */
  detail: string;
  /** The write that *Why?* explains. */
  operation: number | null;
  /** True if writes get no OK. */
  is_stopped: boolean;
}

/** The results of a run's earlier sentences, which the picture no longer marks. */
interface PastResults {
  reads: number[];
  losses: number[];
  /** As in the traffic's `lost`. */
  lost_by_node: Record<string, number>;
}

/** A real server's view of the cluster. */
interface BeliefState {
  says: string;
  /** The facts that it hasn't noticed; empty if it's right. */
  truth: string;
}

/** The real servers behind a run, and how much their watcher can see. */
interface RealState {
  server: string;
  /** True until the servers stop; false in a recording. */
  is_live: boolean;
  seen: string[];
  inferred: string[];
  unseen: string[];
  beliefs: Record<string, BeliefState>;
}

/** One question that real servers and their simulated twin answer differently. */
interface DifferenceState {
  about: string;
  real: string;
  simulated: string;
  actor: string | null;
  expectation: string | null;
}

/** The inside of an entry whose write had a function. */
interface ComputedState {
  operation: number;
  key: string;
  /** The function for a statement; otherwise, its result. */
  text: string;
  /** The form in which the log carries the write. */
  form: "statement" | "row" | "bytes";
  /** The input that travels with a statement, such as `time 12:00:03`; empty if none does. */
  carried: string;
}

/** One entry of a log. */
interface Entry {
  index: number;
  term: number;
  kind: "write" | "cas" | "delete" | "noop" | "members" | "import" | "evict" | "given";
  key: string | null;
  value: string | null;
  expected: string | null;
  operation: number | null;
  /** The few characters that fit a log cell: `x=1`. */
  label: string;
}

/** An entry that a replica has discarded. */
interface DiscardedEntry {
  index: number;
  term: number;
  kind: "write" | "cas" | "delete" | "noop" | "members" | "import" | "evict" | "given";
  key: string | null;
  value: string | null;
  expected: string | null;
  operation: number | null;
  label: string;
  reason: "conflict" | "crash" | "rewind" | "unapplied" | "rollback" | "wipe";
}

/** The value that a node had before its present one, in a run with a `program`. */
interface ReplacedValue {
  value: string;
  time_ms: number;
  operation: number;
}

/** The timestamp of a value in a run with a `program`, and how the node got it. */
interface ValueStamp {
  time_ms: number;
  operation: number;
  /** True if a read has brought it. */
  is_repair: boolean;
  before?: ReplacedValue;
}

/** The value of a key, and the entry that set it. */
interface StoredValue {
  value: string;
  index: number;
  term: number;
  stamp?: ValueStamp;
}

/** The replicas that have answered a node about its newest request, itself included. */
interface QuorumState {
  operation: number;
  heard: string[];
  needed: number;
}

/** The answers to the newest write, and to the newest read of its key since then. */
interface QuorumGroups {
  key: string;
  write?: QuorumState;
  read?: QuorumState;
}

/** A leader's view of one follower. */
interface Progress {
  /** The next entry to send. */
  next: number;
  /** The last entry up to which both logs are known to match. */
  match: number;
  /** The last entry that the leader knows this follower holds at the level that counts towards an OK. */
  held: number;
}

/** The key in the coordination store. The first two fields are `None` while it's free. */
interface LeaderKeyState {
  holder: string | null;
  until_us: number | null;
  /** When it was last taken, renewed or freed. */
  changed_us?: number;
  /** The standby that the store names as synchronous. */
  sync_standby?: string | null;
  /** The primary that goes on without the store. */
  failsafe?: string;
}

/** A write or delete that the search index has taken. */
interface IndexChange {
  /** Its place in the log or, with dual writes, in the order of arrival. */
  index: number;
  label: string;
  operation: number | null;
}

/** The search index. */
interface SearchIndexState {
  store: Record<string, string>;
  /** The newest ones since its snapshot. */
  changes: IndexChange[];
  /** The last entry that its snapshot includes, or 0. */
  snapshot_index: number;
  /** The last leader that answered its request for the log; `None` if clients write to it. */
  source: string | null;
  /** The reason why that leader refused. */
  problem: "no slot" | "slot lost" | null;
}

/** A streaming primary's view of one connected standby, with log indexes as positions. */
interface SenderState {
  state: "catchup" | "streaming";
  sync_state: "async" | "potential" | "sync" | "quorum";
  sent: number;
  write: number;
  flush: number;
  replay: number;
}

/** A node's global transaction IDs: sets such as `A:1-3,B:1`, or positions such as `0-2-4`. */
interface GtidState {
  /** The transactions in its log, applied or not. */
  retrieved: string;
  /** The transactions that it has applied, including errant ones. */
  executed: string;
}

/** The part of its log that a streaming server keeps. */
interface RetentionState {
  /** The entries up to here no longer take room on its disk. */
  recycled_index: number;
  /** By standby, the index after which its slot keeps the log; `None` if the slot is lost. */
  slots: Record<string, number | null>;
}

/** One node's replica of one shard. */
interface Replica {
  role: "leader" | "follower" | "candidate";
  term: number;
  leader: string | null;
  /** True if the leader counts it towards majorities. */
  voter: boolean;
  /** True from the leader's decision to remove it until that's certain. */
  leaving: boolean;
  /** The 2 of the label "Follower 2". A deposed leader takes the number of the follower that replaced it. `None` while a node has no number, as for the first leader. */
  follower_number: number | null;
  /** Its place on the diagram while it addresses all others, as a leader or candidate: 0 above the row of nodes, 1 below it, 2 above the first, and so on. */
  lane: number | null;
  /** The votes it has counted in its term, its own included. */
  votes: string[];
  /** The voters when it was last elected. A leader's `votes` say nothing about any other set of voters. */
  electorate: string[];
  /** How each voter has answered its request for a vote, whether it has heard the answer or not. */
  ballots: Record<string, boolean>;
  handing_over_to: string | null;
  /** Why it gave up leading by itself. It's there until it leads again. */
  resigned_because?: "no majority" | "lease expired" | "no store" | "no key";
  /** When the election timer fires. `None` if it isn't running. */
  election_at_us: number | null;
  /** When the election timer was last set. The ring around a node runs from here to `election_at_us`. */
  election_set_us: number | null;
  /** The newest entries; the first one's index may be greater than 1. */
  log: Entry[];
  flushed_index: number;
  commit_index: number;
  applied_index: number;
  store: Record<string, StoredValue>;
  /** True if the page was sent only a part of `store`. */
  has_more_keys?: boolean;
  /** The nodes whose stores decide what a read here finds; empty if it may be refused or left waiting. Without this field, the node answers from its own store while it's up. */
  read_sources?: string[];
  /** True if the leader's writes won't reach it until something is repaired. */
  is_stranded?: boolean;
  /** True if it has been promoted, but has to wait before it leads. */
  is_promoted?: boolean;
  discarded: DiscardedEntry[];
  /** The entries up to here have left its log, although `log` may still list them. Its store has their effect. */
  recycled_index?: number;
  /** The last entry in the newest snapshot that it got from another node. */
  snapshot_index?: number;
  /** True until an erased replica has copied its leader. */
  rebuilding?: boolean;
  /** This and the next two are only there in a run with `transaction-ids`. */
  gtids?: GtidState;
  /** The newest writes that it has applied outside its log. Their rows in `store` have index 0. */
  errant?: Entry[];
  /** The error that has stopped its applier (the first three) or its receiver. A streaming standby can have `purged`, too. */
  stopped?: "duplicate key" | "missing row" | "out of order" | "diverged" | "purged" | null;
  /** The leader's view of each follower. */
  progress: Record<string, Progress>;
  /** The in-sync set as it last knew it while leading, if followers fetch. */
  in_sync?: string[];
  /** Only in a run with a backlog. */
  info?: InfoState;
  /** The standbys that are connected to it, once it has streamed its log. */
  senders?: Record<string, SenderState>;
  /** Only there once it has had a slot, or has recycled entries under a `disk-size` or too soon. */
  retention?: RetentionState;
  /** Only there in a run without leaders, once it has had a request. */
  quorum?: QuorumState;
  /** The followers that this leader's semi-sync waits for, unless its settings say it. */
  semi_sync: ConditionState | null;
  /** Only there while this leader has writes whose copies wait for the `send-delay`. */
  unsent?: UnsentState;
}

/** The entries that a leader hasn't sent yet. */
interface UnsentState {
  first_index: number;
  last_index: number;
  /** When the first of them was queued. */
  since_us: number;
  /** When the first of them will be sent. */
  leaves_us: number;
  /** When the leader died with them. They're then shown until it restarts, or another node leads. */
  dropped_us: number | null;
  /** True if the wait is beyond the system's own scale, so that the picture must say that we added it. */
  is_long: boolean;
}

/** The part of Redis's `INFO` that's about replication. */
interface InfoState {
  /** A replica's link to its master; `sync` while it waits for a full copy. */
  link: "up" | "down" | "sync";
  connected: string[];
  /** The connected replicas that have reported lately. */
  good: string[];
  /** It refuses writes with fewer good ones. */
  needed: number;
  sync_full: number;
  sync_partial_ok: number;
}

/** The followers of which some must have a write before its leader answers OK. */
interface ConditionState {
  /** How many of them. */
  needed: number;
  nodes: string[];
}

/** The judges' verdict on one promise. */
interface Verdict {
  /** False if it was broken; `None` if nothing has happened yet that could break it. */
  held: boolean | null;
  title: string;
  says: string;
  /** If broken: a version of `says` short enough to fit next to the title. */
  brief: string;
  /** The promise in plain words, such as `Reads are fresh`. */
  label: string;
  /** If broken, and always for `durable`: a few words that stand alone, such as `1 write lost`. */
  headline: string;
}

/** The settings, in the terms of the system that the cluster imitates. */
interface ConfigurationState {
  /** By the parameter's real name. */
  values: Record<string, string | null>;
  /** The same as configuration files. */
  text: string;
}

/** The identity of a run. */
interface RunFacts {
  system: string;
  seed: number;
  /** How the page draws and labels this family of replication. */
  dialect: string;
  /** The safety switches that are off. */
  modified: string[];
  /** The names of the clients that have one: `Ann`, `the shop`, or `you` for the only one in use. */
  names?: Record<string, string>;
  /** True in our own lessons, which draw a real system's machinery only where it's the subject. */
  is_shipped?: boolean;
  /** Under a preset: the system's name, as people write it. */
  title?: string;
  /** Under a preset: the system's words, by the textbook word that each replaces. */
  words?: Record<string, string>;
  /** Under a preset: its names for actions, views and columns, by the key that its dialect looks up. */
  labels?: Record<string, string>;
  /** Under a preset: false if the system doesn't number its leaders. */
  has_terms?: boolean;
  /** Under a preset: the commands that the system doesn't have. */
  impossible?: string[];
  /** Under a preset: for `all` nodes, and for each node that has settings of its own. */
  configuration?: Record<string, ConfigurationState>;
}

/** A cue: the caption for one stretch of a key moment, and how fast time passes during it. */
interface MomentState {
  /** The event that it began with. */
  sequence: number;
  /** The shard that it's about; `None` if it's about a whole machine. */
  shard: number | null;
  text: string;
  /** The same with the clients' names instead of their numbers, if that differs. */
  named?: string;
  tone: "info" | "good" | "bad" | "vote";
  /** Nodes and clients: one for what happens there, two or more for the messages between them. */
  place: string[];
  /** The address of whoever acts in it, or of one of them; `None` if it's about nobody in particular. */
  actor: string | null;
  from_us: number;
  /** It's over then, even if nothing else happens. */
  until_us: number;
  /** Virtual seconds per real second, at normal speed. */
  rate: number;
  /** The cue that follows, if it's already known. */
  then: MomentState | null;
}

/** The last thing that a person or a script did, and what has come of it. */
interface SummaryState {
  /** The event that made it true. */
  sequence: number;
  /** The write that it's about. */
  operation: number | null;
  /** The newest of the lost writes that it speaks of, or else the operation whose progress it tells. */
  operations: number[];
  text: string;
  /** The same with the clients' names instead of their numbers, if that differs. */
  named?: string;
  tone: "info" | "good" | "bad" | "vote";
  /** True if the last command was neither an operation nor a fault, so news of heavy load matters more. */
  is_aside: boolean;
  /** True if it tells a measured result or a node's trouble, which a notice about waits mustn't hide. */
  is_result?: boolean;
}

/** A stretch of time that playback passes at one speed. */
interface PaceState {
  from_us: number;
  until_us: number;
  /** Virtual seconds per real second, at normal speed. */
  rate: number;
  then: PaceState | null;
}

/** The traffic and keys of one shard. Rates are operations a second, averaged over 2.5 s. */
interface ShardState {
  rate: number;
  /** The key that's asked for most. */
  top_key: string | null;
  top_rate: number;
  /** True if it gets clearly more than its share. */
  is_hot: boolean;
  /** In a hot shard, the `top_key` if it's clearly ahead of the shard's other keys. */
  hot_key?: string;
  /** How many keys have a value here. */
  keys: number;
  /** How many keys came from other shards in the latest resharding. */
  arrived: number;
  /** The start of its range, if keys are sharded by range. */
  first_key: string | null;
  /** A key that belongs here, for *Write*. A single shard has none. */
  example_key?: string;
}

/** The rule that was in force when an operation began. */
interface KeyRouting {
  sharding: string;
  shards: number;
  /** Its key's place on the ring, from 0 to 1. */
  position: number;
}

/** The keys that have gone from one shard to another. */
interface KeyMoves {
  source: number;
  target: number;
  count: number;
}

/** The latest change of the routing. */
interface ReshardingState {
  shards_before: number;
  /** How many keys have arrived in another shard. */
  moved: number;
  /** How many keys there were when it ended; 0 until then. */
  keys: number;
  is_done: boolean;
  moves?: KeyMoves[];
}

/** Operations of one kind per second, as their clients saw them over the last 2.5 s. A retry isn't a new operation. Those that were started and haven't ended add to `waiting`. */
interface OutcomeRates {
  started: number;
  answered: number;
  refused: number;
  /** Their clients gave up waiting. */
  unanswered: number;
  /** Writes that a leader has logged, and whose clients ask for no OK. */
  stored: number;
  /** How many have no outcome yet, whenever they were started. */
  waiting: number;
  /** How long the oldest of those has waited. */
  waiting_us: number;
  /** Half of the answered ones took at most this long; `None` if there were none. */
  p50_us: number | null;
  p99_us: number | null;
  /** How many were answered since the sample before, by the lower edge of their band of waiting times in microseconds. There are five bands for each power of ten. */
  bands: Record<string, number>;
}

/** The traffic at one moment. */
interface TrafficSample {
  at_us: number;
  /** How many were running. */
  nodes: number;
  write: OutcomeRates;
  read: OutcomeRates;
  /** Stale reads per second. */
  stale: number;
  /** Their share of the reads that were answered. It's rounded up, so 0 means none. */
  stale_percent: number;
  /** How far out of date the worst of them was. */
  staleness_us: number;
}

/** Requests from a client to a node, or entries from a leader to a follower. A request counts once, at the node that it was last sent to. */
interface FlowState {
  source: string;
  target: string;
  shard: number;
  kind: "write" | "read";
  /** Per second, over the last 2.5 s. */
  rate: number;
}

/** The requests a second that ended with a node's refusal over the last 2.5 s, and its usual reason. */
interface RefusalState {
  reason: string;
  rate: number;
}

/** A button that changes the cluster or its traffic. */
interface OfferState {
  label: string;
  commands: string[];
  /** The settings of a new run, if one has to start before the commands. */
  settings: Record<string, string | number | boolean> | null;
  /** Why it can't be done now; empty if it can. */
  refusal: string;
  /** How a real system would differ. */
  note?: string;
}

/** The card's words and main button: a cause and its remedy, or a step of a recipe. */
interface GuideState {
  says: string;
  action: OfferState | null;
  /** True if the next step only takes time. */
  is_waiting?: boolean;
  /** True at the end of a recipe. */
  is_last?: boolean;
}

/** One meter of the clients' bar, for their writes or their reads. */
interface MeterState {
  /** The longest wording comes first. */
  says: string[];
  /** The part that gets through, from 0 to 1. */
  share: number;
  is_short: boolean;
}

/** The writes that a leader has logged, and whose OK waits for its followers. */
interface UnconfirmedState {
  count: number;
  waits_for: AwaitedFollowers;
}

/** The background traffic that the clients were asked to send, and how much of it gets through. */
interface DemandState {
  /** The title of the recipe that this traffic belongs to. */
  story?: string;
  /** Requests a second. */
  offered: number;
  /** Requests a second that get through, as the `meters` count them; `None` just after a change. */
  served: number | null;
  /** For each kind that's sent, how many of the newest sample got through: `2 of 4 writes`. */
  shares: Record<string, string>;
  /** For each kind that's sent. */
  meters: Record<string, MeterState>;
  /** The kinds of request that are stopped, failing or piling up. */
  short: ("write" | "read")[];
  /** True if most of some client's traffic is meant for one key. */
  has_hot_key: boolean;
  /** Why the rate isn't reached, such as `capacity`, `hot-key`, `clients-wait` or `no-leader`. */
  cause: string | null;
  says: string;
  /** A few words if requests keep failing, such as `Writes are refused`; otherwise empty. */
  headline: string;
  remedy: OfferState | null;
  /** Other things to try: one more shard, and other keys. */
  offers: OfferState[];
  guide: GuideState | null;
}

/** Measurements of all operations, however many there are. */
interface TrafficState {
  /** When the traffic began, or began again after it had been stopped. */
  since_us: number;
  /** Two a second for the last 30 s, in no order: a new one takes the place of the oldest. */
  samples: Record<string, TrafficSample>;
  flows: FlowState[];
  /** By node. */
  refusals: Record<string, RefusalState>;
  /** By node and kind: the writes that it logged or applied and the reads that it answered, per second. */
  work: Record<string, Record<string, number>>;
  /** By leader, once one of its writes has waited for a second. */
  unconfirmed: Record<string, UnconfirmedState>;
  /** The acknowledged writes that were lost under traffic, by the node that said OK. */
  lost: Record<string, number>;
  /** `None` while there's no background traffic. */
  demand: DemandState | null;
  /** The commands that bring back the settings from before a command gave the nodes a capacity. */
  restore: string[];
}

/** One event and its changes to the visible state. In a sampled run, those since the step before. */
interface Step {
  sequence: number;
  at_us: number;
  name: string;
  cause: number | null;
  patches: Patch[];
  text: string | null;
  tone: Tone | null;
  /** The shard it happened in, if the run has several. */
  shard?: number;
  /** The run it happened in, for a comparison. */
  lane?: string;
}

/** One branch of the run. */
interface Branch {
  id: number;
  name: string;
  parent: number | null;
  at_us: number;
  now_us: number;
}

/** One event with a caption, without its changes. */
interface Telling {
  sequence: number;
  at_us: number;
  name: string;
  text: string;
  tone: Tone | null;
}

/** The seed, settings and scenario the run began with. */
interface StartFrame {
  seed: number;
  settings: Record<string, string | number | boolean>;
  scenario: string | null;
  /** The settings of each run, for a comparison. */
  lanes?: (Record<string, string | number | boolean>)[];
}

/** A move of a "what if". */
interface MoveFrame {
  /** The line that makes it. */
  command: string;
  /** Its commands, except for what the clients do. */
  faults: string[];
  /** The line that leaves it out, except for what the clients do in it. */
  skip?: string;
}

/** One line of the scenario being played. */
interface ScriptLine {
  text: string;
  done: boolean;
  /** Set if the line waits for a button, whose words are `text`. */
  move?: MoveFrame;
}

/** The scenario being played. */
interface Script {
  title: string;
  about: string;
  lines: ScriptLine[];
  /** The lines whose expectation failed, counted from 0. */
  broken: number[];
  /** In a "what if": the key that the slide is about. */
  key?: string;
}

/** The state of the *Undo* button. */
interface UndoFrame {
  /** The action it takes back, such as `“kill A”`; empty if there's nothing. */
  what: string;
  /** Why it can't be used; empty if it can. */
  why_not: string;
  /** True if the visitor has done something since this run began. */
  is_touched: boolean;
}

/** What a run that the visitor didn't make is about to show. It holds until they give a command. */
interface Preview {
  title: string;
  says: string;
  /** How the run differs from the visitor's own, in a few words. */
  label?: string;
  /** The moment to start watching. */
  from_us: number;
  /** The moment by which it has all happened. */
  until_us: number;
  /** The start and end of each stretch that playback skips. */
  idle: number[][];
}

/** A few real seconds in which virtual time stands still, so that a person can act right after an OK. */
interface HoldFrame {
  says: string;
  /** For a comparison: the runs whose OK it is. */
  lanes: string[];
  /** Real time until the run goes on. It doesn't pass during a pause. */
  left_ms: number;
  length_ms: number;
}

/** The changes since the previous frame. */
interface Frame {
  number: number;
  now_us: number;
  playing: boolean;
  speed: number;
  /** Virtual seconds per real second right now: `speed`, unless a key moment slows time down. */
  rate: number;
  /** True if time slows down at key moments. */
  follows: boolean;
  /** Only while a caption gets no time to be read, as on a repeat: when the pace may change next. */
  hurried_until_us?: number;
  hold?: HoldFrame;
  /** Only while time stands still for it: the repair that gets a person's hanging write its OK. */
  repair?: OfferState;
  steps: Step[];
  /** A message to the visitor about the room, such as why it's paused. */
  notice?: string;
  /** Only while `notice` says that the run is slowed: the fraction of `rate` that it reaches. */
  slowed?: number;
  /** How many lines of the scenario's script are done, once some are. */
  script_done?: number;
  /** The learner's progress in a lesson, when it changed. */
  lesson?: LessonState | null;
  /** The lines whose expectation failed, if any, counted from 0. */
  script_broken?: number[];
  /** Sent when it changed. */
  undo?: UndoFrame;
  /** The report of a design case, when it changed. */
  case?: CaseReport;
  /** Sent when it changed. */
  preview?: Preview | null;
}

/** The whole visible state, for a page that has just opened. */
interface RunKeyframe {
  number: number;
  now_us: number;
  playing: boolean;
  speed: number;
  /** Virtual seconds per real second right now: `speed`, unless a key moment slows time down. */
  rate: number;
  /** True if time slows down at key moments. */
  follows: boolean;
  /** Only while a caption gets no time to be read, as on a repeat: when the pace may change next. */
  hurried_until_us?: number;
  hold?: HoldFrame;
  /** Only while time stands still for it: the repair that gets a person's hanging write its OK. */
  repair?: OfferState;
  sequence: number;
  state: ClusterState;
  recent: Telling[];
  start: StartFrame;
  script: Script | null;
  /** The number of this run. It changes after a restart and on another branch. */
  run: number;
  branches: Branch[];
  branch: number;
  /** The learner's progress, when the room is in a lesson. */
  lesson: LessonState | null;
  /** Missing in a recording. */
  undo?: UndoFrame;
  /** The report, when the room is in a design case. */
  case?: CaseReport;
  preview?: Preview;
  notice?: string;
  /** Only while `notice` says that the run is slowed: the fraction of `rate` that it reaches. */
  slowed?: number;
}

/** One link in the causal chain behind an event. */
interface Reason {
  sequence: number;
  at_us: number;
  name: string;
  plain: string;
  precise: string;
  /** True for the event that was asked about. */
  asked: boolean;
  /** On that event: the cause of an operation's outcome, in one sentence, if it has a single one. */
  answer?: string;
}

/** A broken promise, and the operations that show it. */
interface Finding {
  says: string;
  operations: number[];
}

/** The steps from before a page connected, and the state that they start from. */
interface RunHistory {
  run: number;
  state: ClusterState;
  steps: Step[];
  /** If it's an excerpt around an older moment: the first and the last time that it covers. */
  span_us?: number[];
}

/** How a run goes on from a moment, with one command at another time. */
interface MovedRun {
  steps: Step[];
  until_us: number;
  /** A sentence about a command that was pushed along or left out. It's empty if there was none. */
  says: string;
}

/** One moment of a write, at which its track stops. */
interface TrackStop {
  /** The last event that has happened by then. */
  sequence: number;
  at_us: number;
  /** A few words for its label. The same step has the same name under each policy. */
  name: string;
  text: string;
  /** True if the leader says OK here. */
  is_ok: boolean;
}

/** One write under one replication policy. */
interface PolicyTrack {
  replication: string;
  /** When OK comes, or why it doesn't. */
  says: string;
  stops: TrackStop[];
  /** The stop on this track at which each policy says OK in its own run; `None` if it never does. */
  marks: Record<string, number | null>;
  /** The events since the client asked. */
  steps: Step[];
}

/** One write, step by step. */
interface WriteTrack {
  /** Its name, such as `x=1`. */
  write: string;
  /** The policy that was in force when the client asked. */
  replication: string;
  /** How far the run itself has come. Anything later is what will happen if nobody interferes. */
  now_us: number;
  /** The visible state when the client asked. Until then, the runs are the same. */
  state: ClusterState;
  policies: PolicyTrack[];
}

/** The write of a run that ended last. */
interface LastWrite {
  label: string;
  is_ok: boolean;
  /** If it got no OK, the followers that it needed and that couldn't answer. */
  waited_for: string[];
}

/** The costs and losses of one run of a comparison so far. */
interface Figures {
  /** Its name in a sentence, such as `Quorum` or `Kafka`. */
  title: string;
  acknowledged: number;
  lost: number;
  stale_reads: number;
  answered: number;
  ended: number;
  /** Writes that were refused or timed out. */
  unanswered_writes: number;
  unanswered_reads: number;
  write_median_us: number | null;
  /** Its `send-delay`, if a reader could take that for the system's own time. */
  added_wait_us?: number;
  /** The length of all periods without a running leader that are over. */
  leaderless_us: number;
  leaderless_since_us: number | null;
  messages: number;
  last_write: LastWrite | null;
  /** The dead followers, if its leader can't give an OK without them. */
  stopped_by?: string[];
}

/** The most important result of a comparison, and the rest. */
interface ComparisonVerdict {
  headline: string;
  detail: string;
  is_bad: boolean;
}

/** A few words on a picture, numbered like the point of an outline that they stand for. */
interface Callout {
  /** The place that it points at, such as `node:A` or `reads`. */
  at: string;
  text: string;
}

/** Something that a candidate ticks if they've said it. */
interface ChecklistPoint {
  text: string;
  /** The model answer's sentences under this heading. */
  says: string[];
  /** The name under which a score lists it as missed. */
  id: string;
  /** The ids of the rubric's points that it makes. Scores up to 0.11.0 list those. */
  covers: string[];
}

/** All that a candidate can tick for one answer. */
interface Checklist {
  points: ChecklistPoint[];
  /** True if the points are the outline's, and so have the numbers of the closing picture. */
  is_outline: boolean;
}

/** One command of what is being played. */
interface Line {
  text: string;
  done: boolean;
}

/** Commands that are being played for the learner. */
interface LessonPlaying {
  kind: "run" | "show" | "refute" | "sentence";
  id: string;
  lines: Line[];
}

/** One condition of a task's goal. */
interface LessonClause {
  id: string;
  text: string;
  held: boolean;
  broken: boolean;
  /** True if it's true from the start and only has to stay true. */
  keeps: boolean;
}

/** The state of a task's goal. */
interface LessonGoal {
  clauses: LessonClause[];
  held: number;
  of: number;
  reached: boolean;
  reached_us: number | null;
  late: boolean;
  /** True if the solution was played in this run. */
  shown: boolean;
}

/** A hint for a typical wrong turn. */
interface LessonNudge {
  id: string;
  says: string;
  misconception: string | null;
}

/** One option of a question, once the truth is known. */
interface LessonOption {
  matched: boolean;
  why: string | null;
  misconception: string | null;
  /** True if a run can show why it's wrong. */
  show: boolean;
}

/** The verdict on an answer. */
interface LessonResult {
  /** True if a run decided it; false for a quiz. */
  measured: boolean;
  /** The outcome, in the words of the options; `None` for a quiz, and if the run fits no option. */
  happened: string | null;
  /** A sentence with the measured values, if they say more than the option does. */
  detail: string | null;
  right: boolean | null;
  correct: string[];
  /** Why the learner was wrong, or right. */
  says: string | null;
  options: Record<string, LessonOption>;
  /** The misconception behind a wrong number. */
  misconception?: string | null;
}

/** A part of the current run. */
interface LessonReplay {
  start_us: number;
  end_us: number;
}

/** A question with the learner's answer. */
interface LessonQuestion {
  answer: LessonAnswer | null;
  open: boolean;
  result: LessonResult | null;
  /** The place on the diagram that shows what happened; `None` if the diagram shows another run. */
  proof: string | null;
  /** The parts of the current run that show why an option is wrong, by option. */
  replays: Record<string, LessonReplay>;
}

/** The result of playing a sentence. */
interface LessonItem {
  held: boolean;
  /** A text with the measured values in `backticks`. It continues `number`, if there is one. */
  says: string;
  /** The one value to show large, with its unit: `64 writes`. */
  number: string | null;
  /** The conclusion; `None` for the sentences of an interview answer. */
  why: string | null;
  /** True for a setting that does what its step asks. */
  solves: boolean;
}

/** The state of a challenge. */
interface ChallengeState {
  /** Commands used so far in this run. */
  commands: number;
  /** How many it took to reach the goal; `None` before that, and when the solution was played. */
  score: number | null;
  /** How many the author needed; `None` for a goal that can't be reached. */
  par: number | null;
  shown: boolean;
}

/** First words of commands: those that aren't offered, and the only ones that are. */
interface LessonOffers {
  lock: string[];
  only: string[] | null;
}

/** A learner's progress in a lesson, an interview question, a challenge or an outage. */
interface LessonState {
  id: string;
  kind: "lesson" | "interview" | "challenge" | "outage" | "practice";
  revision: string;
  step: string;
  goal: LessonGoal | null;
  nudge: LessonNudge | null;
  hints: string[];
  hints_left: number;
  playing: LessonPlaying | null;
  /** When the last thing that this step has played began. */
  played_us: number | null;
  stopped: string | null;
  /** The kind of run, if it isn't the step's own: `show:bet.none`, `run:crash`, `item:order`, `explore`. */
  place: string | null;
  /** True once the run has moved on from the step's opening scene. */
  has_played: boolean;
  challenge: ChallengeState | null;
  /** The controls that the step shows; `None`: all of them. */
  offers: LessonOffers | null;
  /** Commands that the task refuses even though their controls are shown; `None` if it allows all. */
  rules: LessonOffers | null;
  runs: Record<string, "locked" | "later" | "ready" | "playing" | "done">;
  questions: Record<string, LessonQuestion>;
  explains: boolean[];
  /** Sentences of an interview answer; `None` for one that wasn't played. */
  items: Record<string, LessonItem | null>;
  done: string[];
  /** The language it's translated into. */
  language: string | null;
  /** The texts of a translated lesson that are still English. */
  english: string[];
}

/** Something to do on a screen: give any answer or the right one, play something, or finish a step. */
interface ScreenNeed {
  kind: "answer" | "right" | "run" | "sentence" | "step";
  /** Any one of them is enough. */
  ids: string[];
}

/** A screen of an interview question. A `quiz` has no cluster until a run refutes an answer. */
interface QuestionScreen {
  kind: "start" | "ask" | "compare" | "sentence" | "sketch" | "follow-up" | "senior" | "quiz" | "cluster";
  step: string;
  /** Unique within its step. */
  id: string;
  /** Watch, Say it or Go deeper. */
  stage: string;
  /** Its part of that stage, such as Follow-ups. */
  topic: string;
  /** The parts of its step that it shows, by position. */
  parts: number[];
  needs: ScreenNeed[];
  /** Plays the run that it's about. */
  request: LessonRequest | null;
}

/** A step, as far as a page must know it before it's opened. */
interface PlannedStep {
  id: string;
  open: LessonRequest;
  has_task: boolean;
  /** The experiments below its task. */
  afterwards: string[];
  /** The position of the screen that its address leads to. */
  screen: number;
  /** The topics that have been introduced when it opens. */
  topics: string[];
}

/** The plan of a lesson, for its page. */
interface PagePlan {
  /** The first request if the address names no step. */
  open: LessonRequest;
  steps: PlannedStep[];
  /** Empty unless it's an interview question. */
  screens: QuestionScreen[];
  /** The practice questions with their kind's hard case: those on the page, then the next few. */
  hard_numbers: number[];
}

/** One option of a question. */
interface AssessmentOption {
  id: string;
  text: string;
}

/** A question without its answer. Backticks in its texts mark code. */
interface AssessmentQuestion {
  id: string;
  premise: string;
  ask: string;
  options: AssessmentOption[];
}

/** A form as a student gets it. */
interface AssessmentForm {
  id: string;
  /** Explains the words that the questions use. */
  introduction: string;
  questions: AssessmentQuestion[];
}

/** A few words, and the kind of news that they are. */
interface FilmLabel {
  text: string;
  mood: "plain" | "good" | "bad" | "risky" | "waiting" | "refused" | "odd";
}

/** A write in a node's log. */
interface FilmCell {
  label: string;
  term: number;
  is_readable: boolean;
  mark: "" | "lost" | "errant" | "removed";
}

/** A node, in its system's words. */
interface FilmNode {
  name: string;
  look: "leader" | "follower" | "candidate" | "dead";
  role: string;
  term: string;
  log: string;
  cells: FilmCell[];
}

/** A client, or whoever chooses the leader. */
interface FilmBox {
  address: string;
  name: string;
  says: FilmLabel;
  /** The node that it talks to. */
  node: string | null;
}

/** A link between two nodes. It points the way that requests go. */
interface FilmLink {
  source: string;
  target: string;
  look: "push" | "pull" | "silent" | "cut";
}

/** A small diagram of a cluster. */
interface FilmSketch {
  nodes: FilmNode[];
  boxes: FilmBox[];
  links: FilmLink[];
  /** The same in words. */
  says: string;
}

/** One system, from a moment until its next frame. */
interface FilmFrame {
  at_us: number;
  sketch: FilmSketch;
  verdict: FilmLabel | null;
  /** The run's answer to the story's question. */
  answer: string;
  /** The author's explanation. */
  note: string;
  /** Its cells in the table. */
  row: (FilmLabel | null)[];
}

/** A message that brings news. */
interface FilmFlight {
  source: string;
  target: string;
  label: string;
  kind: string;
  from_us: number;
  until_us: number;
  is_dropped: boolean;
}

/** A stretch of the timeline. */
interface FilmBar {
  /** Its line within the system's row, counted from 0. */
  line: number;
  from_us: number;
  until_us: number;
  during: FilmLabel;
  after: FilmLabel;
}

/** The run of one system. */
interface FilmPanel {
  system: string;
  title: string;
  /** The query that replays it in the playground. */
  link: string;
  frames: FilmFrame[];
  flights: FilmFlight[];
  bars: FilmBar[];
}

/** A moment that a visitor can jump to. */
interface FilmMoment {
  name: string;
  note: string;
  at_us: number;
  from_ms: number;
  /** The place to look at it: the messages that it caused have arrived. */
  rest_ms: number;
  /** True if the timeline marks it. */
  is_turn: boolean;
}

/** Ties a time to a position. Between two beats, time passes evenly. */
interface FilmBeat {
  at_us: number;
  position_ms: number;
}

/** All runs of a story, on one clock. */
interface Film {
  panels: FilmPanel[];
  moments: FilmMoment[];
  beats: FilmBeat[];
}

/** The reason a request was refused, and the invalid word if there is one. */
interface Refusal {
  says: string;
  word?: string | null;
  at?: number | null;
  fits?: string[];
  /** In a file. */
  line?: number | null;
  /** The sentence without the file and line, for a visitor who has only filled in a form. */
  without_place?: string;
}

/** The acknowledgement of every request. */
interface Answer {
  ok: boolean;
  error?: Refusal;
  completions?: string[];
  hint?: string;
  /** How much of a command the line is. */
  fit?: "whole" | "begun" | "none";
  /** The newest writes and their progress, newest first (`Ledger.line`). */
  lines?: LifeLine[];
  /** The query of a link to the run; absent if the run doesn't fit into one. */
  link?: string;
  /** A description of the link's contents, or the reason there's no link. */
  says?: string;
  /** The run as an item of a running order, if it's a scenario in which the visitor has done nothing. */
  item?: Record<string, string>;
  /** Violations of one guarantee. */
  findings?: Finding[];
  /** The causes of an event, from the command or timer behind it. `asked` marks the event itself. */
  chain?: Reason[];
}

/** The outcome of replaying a result under other settings. */
interface Cure {
  /** The setting that prevents it, or `None` if none was found. */
  label: string | null;
  says: string;
  /** True if that setting gives up a promise, so it mustn't be the main button. */
  is_trade_off?: boolean;
  /** For an outage that goes on: the commands that end it. */
  repair?: OfferState;
}

/** One of the six stages. */
interface CaseStage {
  id: string;
  title: string;
  minutes: number;
}

/** Something that the candidate can ask. */
interface CaseFact {
  id: string;
  ask: string;
  say: string;
  /** For the whiteboard; empty if the answer is of no use. */
  big: string;
  small: string;
  /** For the debrief, if it wasn't asked; may be empty. */
  missed: string;
}

/** One answer to a choice. */
interface CaseOption {
  id: string;
  text: string;
}

/** One decision of a design. */
interface CaseChoice {
  id: string;
  ask: string;
  /** A fact. If the candidate didn't ask for it, the interviewer says `unasked` instead of `ask`. */
  needs: string | null;
  unasked: string;
  default: string;
  /** The reason for the default option; may be empty. */
  why: string;
  /** True if it decides where the nodes stand. Until then, the page shows empty regions. */
  is_placement: boolean;
  options: CaseOption[];
}

/** A lesson or a question that trains a skill. */
interface CasePractice {
  kind: string;
  title: string;
  minutes: number;
  /** Its address below the site's root. */
  path: string;
}

/** One row of the debrief. */
interface CaseSkill {
  id: string;
  name: string;
  /** The stage in which the candidate speaks about it. */
  stage: string;
  practise: CasePractice[];
}

/** The question for the estimate, which is always a time. */
interface CaseEstimateQuestion {
  ask: string;
  label: string;
}

/** The words before the crash. */
interface CaseBreakQuestion {
  ask: string;
  hint: string;
  before: string;
}

/** The most that's acceptable, and the fact that says so. */
interface CaseLimit {
  fact: string | null;
  value: number;
  text: string;
}

/** The first trial of the search that broke a limit. */
interface CaseBreach {
  /** Its number, which the part `trial` takes. */
  trial: number;
  steps_count: number;
  /** The captions of its faults. */
  fault: string;
  /** The value that it measured. */
  text: string;
}

/** The result of the search for one limit. */
interface CaseFinding {
  /** How many trials measured it. */
  trials_count: number;
  /** The faults of those trials. */
  faults: string[];
  breach: CaseBreach | null;
}

/** A measured number. */
interface CaseResult {
  label: string;
  /** Its limit as a sentence. */
  requirement?: string;
  /** Empty if only the search measures it. */
  text: string;
  value: number;
  unit: "us" | "count";
  /** True if it's within its limit; null if it has none. */
  ok: boolean | null;
  limit: CaseLimit | null;
  /** `bar` for a time on a scale, `dots` for a count. */
  draw: string | null;
  note: string;
  /** Only in an outcome, and only if the search measured it. Everything else is about one run. */
  finding?: CaseFinding;
}

/** The measured answer to the estimate. */
interface CaseEstimate {
  value_us: number;
  text: string;
  caption: string;
  /** Pairs of a time in microseconds and how many operations took about that long. */
  histogram: number[][];
  limit: CaseLimit | null;
  /** The parts that add up to the time. */
  sum: CaseResult[];
  says: string;
}

/** The caption of one step of the break. */
interface CaseCaption {
  say: string;
  tone: "info" | "bad";
  /** The time since the first step ended. */
  since_us: number;
  since: string;
}

/** A follow-up question for this design. */
interface CaseProbe {
  id: string;
  skill: string;
  ask: string;
  hint: string;
  /** Empty if the probe has a run, because the answer depends on it. */
  answer: string;
  has_run: boolean;
}

/** Sample sentences about this design, at three levels. */
interface CaseSamples {
  id: string;
  junior: string;
  senior: string;
  staff: string;
}

/** The faults that the search tried. */
interface CaseTried {
  trials_count: number;
  faults: string[];
  /** Each fault was also tried after each of these. */
  before: string[];
  note: string;
}

/** The last stage. */
interface CaseDebrief {
  opening: string;
  results: CaseResult[];
  skills: CaseSamples[];
  /** Only if the case has a search. */
  tried?: CaseTried;
}

/** Everything that follows from the break. */
interface CaseOutcome {
  verdict: string;
  /** True if neither this run nor a trial of the search broke a limit. */
  holds: boolean;
  results: CaseResult[];
  probes: CaseProbe[];
  debrief: CaseDebrief;
}

/** The results of a probe's own run. */
interface CaseExperiment {
  probe: string;
  say: string;
  answer: string;
  note: string;
  results: CaseResult[];
}

/** Everything that the run of a design has shown so far. */
interface CaseReport {
  case: string;
  revision: string;
  design: Record<string, string>;
  part: "design" | "estimate" | "break" | "probe" | "trial" | "today";
  step: number;
  probe: string | null;
  trial: number | null;
  is_playing: boolean;
  /** The load and the speed of what's playing, in words. */
  scale: string;
  caption: string;
  /** The nodes that had the first leader's newest write when it was confirmed. */
  holders: string[];
  holders_label: string;
  steps_count: number;
  estimate: CaseEstimate | null;
  /** The captions of the break or, in the part `trial`, of that trial. */
  steps: CaseCaption[];
  outcome: CaseOutcome | null;
  experiment: CaseExperiment | null;
  /** Why the file's commands stopped early, if they did. */
  problem: string | null;
}

/** A case as its page gets it: everything that doesn't depend on a design. */
interface CaseDocument {
  break: CaseBreakQuestion;
  id: string;
  number: number;
  rev: number;
  title: string;
  minutes: number;
  about: string;
  revision: string;
  opening: string;
  first_turn: string;
  has_today: boolean;
  stages: CaseStage[];
  questions_max: number;
  facts: CaseFact[];
  choices: CaseChoice[];
  estimate: CaseEstimateQuestion;
  skills: CaseSkill[];
}

/** One part of a bar. */
interface WaitSegment {
  stage: string;
  label: string;
  time_us: number;
}

/** The client's wait, or a follower's progress meanwhile. All bars begin at the call. */
interface WaitBar {
  name: string;
  says: string;
  segments: WaitSegment[];
}

/** Ties a time of a run to a position of its playback. Between two beats, time passes evenly. */
interface SlideBeat {
  at_us: number;
  position_ms: number;
}

/** How far each running follower is behind its leader at one moment. */
interface SlideLag {
  at_us: number;
  /** The writes that it hasn't applied. */
  behind: Record<string, number>;
  /** The entries that it hasn't received. */
  missing: Record<string, number>;
}

/** A stretch of a run. A still has no steps, and one beat. */
interface SlideRecording {
  /** The visible state at the first beat; for a comparison, that of all its runs. */
  state: ClusterState;
  /** Their sequence numbers rise, with gaps. In a busy run, one step stands for many events. */
  steps: Step[];
  /** The pace of playback, with its slow motion and the time to read captions. */
  beats: SlideBeat[];
  /** True if that pace leaves no time to read captions, so none is shown. */
  is_brisk?: boolean;
  start: StartFrame;
  /** From the run's start to the last beat, if the step shows a chart of it. */
  lag?: SlideLag[];
  /** For a slider whose picture is a space-time figure. */
  figure?: DragFigure;
  /** For a run in every mode, from `from_us` to its beat. It has no other fields. */
  rows?: ModeRow[];
  from_us?: number;
}

/** How a lesson wants its diagram drawn: the fields of its `focus` block. */
interface SlideFocus {
  targets: string[];
  dim: boolean;
  logs: string;
  entries: number | null;
  gauge: string;
  shows: string[];
  values: string[];
}

/** An outcome that neighbouring values of a slider have in common. */
interface DragOutcome {
  text: string;
  is_good: boolean;
}

/** The run at one value of a slider. */
interface DragResult {
  /** The value in words. */
  label: string;
  says: string;
  /** Its place in `outcomes`; `None` if the run didn't go as the lesson claims. */
  outcome: number | null;
  bar: number;
}

/** One of the space-time figures of a slider. */
interface DragSide {
  title: string;
  /** The history of each value. */
  runs: SlideRecording[];
}

/** The space-time figures in which an event is dragged. */
interface DragFigure {
  handle: "crash" | "read";
  sides: DragSide[];
}

/** The track of a `drag` block. */
interface DragTrack {
  /** Any value in words, with `…` for the value. */
  label: string;
  /** A short name for each value. */
  ticks: string[];
  outcomes: DragOutcome[];
  /** The quantity that the bars show; empty if there are none. */
  bars: string;
  bar_max: number;
  /** The first values' runs. On a slide, the last of them is the one in the picture. */
  found: DragResult[];
  /** The place of the value that answers the question. A slide that has it shows that run instead. */
  answer?: number;
}

/** The picture on a slide. It plays on a `run` slide, and stands still on all others. */
interface SlidePicture {
  kind: "cluster" | "comparison" | "story" | "modes" | "table";
  /** For the table of modes: its cells so far. The recording has its three clusters. */
  table?: TableState;
  /** How many of the modes are shown. */
  rows?: number;
  /** The key of a `SlideRecording` or, for a story, of a `Film`. */
  recording: string;
  /** The key of a `SlideRecording` of one cluster's run from its start, for the space-time figure. */
  history?: string;
  /** When its run began to play, for a figure that leaves out what came before. */
  played_us?: number;
  /** The operation that its figure's headline is about. */
  operation?: number;
  /** True to show that figure instead of the cluster. */
  is_space_time?: boolean;
  /** True for the picture of a plain lesson. */
  is_plain?: boolean;
  /** The topics that have been introduced. Without any list, a mark appears when it matters in the run. */
  topics?: string[];
  focus?: SlideFocus;
  /** True before a prediction: the picture hides the marks that would give its answer away. */
  is_asked?: boolean;
  /** True if it's one of a run's key moments, which share one layout. `history` then goes on past it. */
  is_moment?: boolean;
  /** True if an earlier result of its run stands beside the cluster. */
  has_earlier?: boolean;
  /** True if nothing stands below the nodes, here or in the pictures just before and after. */
  has_only_nodes?: boolean;
  /** The settings that its "what if" offers. Each has its values as they're typed, and as they're stored. */
  offers?: Record<string, Record<string, string | number | boolean>>;
  /** The marks on the diagram, for a sentence of an interview answer. */
  marks?: string[];
  /** The numbered points of a picture to redraw. They're on a whiteboard, unless `is_space_time`. */
  callouts?: Callout[];
  /** How many of them have been drawn so far; without it, all. */
  callouts_shown?: number;
  /** The picture that goes under the diagram, for such a sentence. */
  below?: string;
  /** The place that shows what happened, such as `lost` or `log:B:6`. */
  proof?: string;
  /** Stands under the diagram, for a slider. */
  track?: DragTrack;
  /** The part of a story's film, or of a lesson's run, to show. A still has the same position twice. */
  from_ms?: number;
  until_ms?: number;
  /** The question that each frame of a story answers, such as `The client was told`. */
  question?: string;
  /** The titles of the cells in each frame's row. */
  columns?: string[];
}

/** A row of the table of modes, as its page plays it. */
interface PlayedRow {
  press: string;
  ask: string;
  says: string;
  recording: SlideRecording;
}

/** One system's table of modes with all its cells, and the words around it. */
interface TablePage {
  table: TableState;
  rows: Record<string, PlayedRow>;
  opening: string;
  scale: string;
  /** The question that `ending` answers. */
  advice: string;
  ending: string;
}

/** The rows of a scenario in every mode, outside its slides. */
interface ModesPage {
  title: string;
  says: string;
  note: string;
  rows: ModeRow[];
  from_us: number;
  until_us: number;
}

/** A PDF that the lecturer's browser keeps. */
interface PdfFile {
  name: string;
  digest: string;
}

/** A page of it, and the range of pages that its item shows. */
interface PdfPage {
  name: string;
  digest: string;
  page: number;
  first: number;
  last: number;
}

/** A question to the hall. It's the same on its `ask`, `run` and `result` slides. */
interface SlideQuestion {
  /** Unique within its item. */
  id: string;
  ask: string;
  /** The facts that decide its answer; may be empty. */
  premise: string;
  /** Numbered from 1. A question that asks for a number has none. */
  options: string[];
  /** True if the hall can vote on it, by choosing one option. */
  is_vote: boolean;
}

/** The answer to a question. */
interface SlideAnswer {
  /** The numbers of the right options; for an order, all of them as they happened. */
  right: number[];
  /** For each option, why it's right or wrong; may be empty. */
  why: string[];
}

/** One of the presenter's notes. */
interface SlideNote {
  /** Such as `Say`, `Ask` or `Watch for`. */
  label: string;
  lines: string[];
}

/** A press of the clicker. */
interface SlidePress {
  /** The id of the slide that it leads to. */
  to: string;
  /** Its effect in words, such as `Run it: Cut the power`. */
  says: string;
}

/** A run that a slide plays, or shows the result of. */
interface SlideRun {
  /** Unique within its item. It's the same on all slides of the run. */
  id: string;
  title: string;
  /** Opens the whole run in the playground; `None` if it has too many commands for a link. */
  link: string | null;
}

/** The part of a slide that only the speaker may see. */
interface SlideSpeaker {
  notes: SlideNote[];
  /** The numbers of the right options, from the `ask` slide on. */
  right: number[];
  /** `None` on an item's last slide. */
  next: SlidePress | null;
  /** The press that replaces `next` if the hall chose a wrong option, by that option's number. */
  detours: Record<string, SlidePress>;
  /** The id of the slide before it, leaving out runs and detours; `None` on an item's first slide. */
  back: string | null;
  runs: SlideRun[];
  /** The titles of the runs that the picture has side by side; empty if it has only one. */
  sides: string[];
  /** The end of each of the picture's runs, with which a "what if" is compared. */
  endings: SlidePicture[];
  /** Present while its step, or a later one of its item, has a question that hasn't been answered. */
  question_within?: "step" | "item";
}

/** The wall after one press. A `run` slide moves on by itself when its picture has played. */
interface Slide {
  /** Unique within its item, such as `bet/ask/bet`. It's made of the ids in the file. */
  id: string;
  kind: "poster" | "words" | "ask" | "run" | "result" | "playground" | "join" | "end" | "pdf";
  /** The title of its item, such as `Lag`; may be empty. */
  crumb: string;
  /** A short line above the title; may be empty. */
  kicker: string;
  /** The largest words: a heading, a question, a sentence of an answer, or what happened. */
  title: string;
  /** A measured value to show large, such as `2 records`; may be empty. `html` continues it. */
  number: string;
  /** The words below the title; may be empty. */
  html: string;
  language: string | null;
  question: SlideQuestion | null;
  /** The number of the option that is being tried or refuted. */
  chosen: number | null;
  /** `None` until the question's result. */
  answer: SlideAnswer | null;
  picture: SlidePicture | null;
  /** Opens this run in the playground, once it has played. Of several side by side, it's the first. */
  link: string | null;
  /** The recordings that the next presses need. */
  ahead: string[];
  /** The page that fills a `pdf` slide. */
  pdf?: PdfPage;
  /** Missing in what the wall and the phones get. */
  speaker?: SlideSpeaker;
}

/** A picture on the answer sheet, the run that leads to it, and the words for what that run measured. */
interface AnswerPicture {
  picture: SlidePicture | null;
  run: SlidePicture | null;
  number: string;
  html: string;
}

/** A vote, as the whole hall may see it. */
interface WallVote {
  id: number;
  round: number;
  answered: number;
  /** True while the wall asks for hands. */
  hands: boolean;
  picked: number | null;
  /** Phones and hands for each option: from the split on, if anybody has answered. */
  counts?: number[];
  /** The same for the first round, after a second one. */
  before?: number[];
}

/** A vote, with its counts from the first answer on. */
interface ConsoleVote {
  id: number;
  round: number;
  answered: number;
  hands: boolean;
  picked: number | null;
  counts?: number[];
  before?: number[];
  phones: number[];
  hand_counts: number[];
  advice: string;
}

/** The room that the wall shows instead of a recording. */
interface LiveRoom {
  page: string;
  what_if: boolean;
  /** The title of the run that it copies, if the slide has several side by side. */
  side: string;
  /** The end of the run that it copies. */
  ending: SlidePicture | null;
}

/** A run that the hall has seen: a recorded one, the playground's, or a "what if". */
interface ShownRun {
  /** The title of its item. */
  part: string;
  title: string;
  /** `None` if it has too many commands for a link. */
  link: string | null;
}

/** The fields of the action `go` that lead to a slide. */
interface HallPlace {
  item: number;
  slide: string;
}

/** A slide that the wall can go on to while the server is away, with its answer if it has one. */
interface SpareSlide {
  slide: Slide;
  go: HallPlace;
}

/** A page of the lecturer's own, or the slide that stands for a whole item of another kind. */
interface OutlineSlide {
  slide: Slide;
  go: HallPlace;
  is_page: boolean;
}

/** The slides that a screen can show without the server, from the start of a lecture to its end. */
interface HallOutline {
  slides: OutlineSlide[];
}

/** An item of a running order, for a file of its slides. */
interface DownloadedPart {
  title: string;
  notes: string;
  /** Those that the projector shows if nobody votes, in their order. */
  slides: Slide[];
  /** Why it has no slides. */
  problem: string | null;
}

/** The fields that the wall and the console have in common. */
interface SpeakerDocument {
  /** Rises when the picture changes. A press names it. */
  number: number;
  code: string;
  title: string;
  item: number;
  items: number;
  slide: Slide;
  /** The keys of the recordings that the next presses need. */
  ahead: string[];
  phase: "shown" | "open" | "split" | "run" | "told";
  /** How far the wall has played the slide's run. */
  played_ms: number;
  blank: boolean;
  join: boolean;
  ended: boolean;
  live: LiveRoom | null;
  here: number;
  /** The page that asks for the code; `None` if phones can't reach the server. */
  address: string | null;
  url: string | null;
  qr: string | null;
  /** The files that the lecture needs from the speaker's browser. */
  pdfs: PdfFile[];
  following: SpareSlide[];
  /** Rises when the running order is edited. */
  edition: number;
  /** True if the lecture has a PDF or slides of the lecturer's own, so that its outline is worth loading. */
  has_pages: boolean;
}

/** The wall's document. */
interface WallDocument {
  number: number;
  code: string;
  title: string;
  item: number;
  items: number;
  slide: Slide;
  ahead: string[];
  phase: "shown" | "open" | "split" | "run" | "told";
  played_ms: number;
  blank: boolean;
  join: boolean;
  ended: boolean;
  live: LiveRoom | null;
  here: number;
  address: string | null;
  url: string | null;
  qr: string | null;
  pdfs: PdfFile[];
  following: SpareSlide[];
  edition: number;
  has_pages: boolean;
  vote: WallVote | null;
}

/** A step of an item, and the id of its first slide. */
interface ConsoleStep {
  title: string;
  slide: string;
}

/** An item of the running order. */
interface ConsoleEntry {
  title: string;
  kind: string;
  minutes: number;
  notes: string;
  /** Empty until they're known. */
  steps: ConsoleStep[];
}

/** The lecture's time when the document was sent. */
interface ConsoleClock {
  seconds: number;
  running: boolean;
  /** When the current item should end. */
  planned_seconds: number;
  total_seconds: number;
}

/** The addresses for phones, and the result of the self-test. */
interface ConsoleReach {
  addresses: string[];
  problem: string | null;
  /** `websocket` or `polling`, once the self-test's phone has got through. */
  test: string | null;
  test_url: string | null;
  test_qr: string | null;
}

/** A vote that somebody has answered, or whose run has played. */
interface ConsoleResult {
  question: string;
  options: string[];
  rounds: number[][];
  right: number[];
  link: string | null;
  /** The number of its session, if the lecture has started over since. */
  earlier_session: number | null;
}

/** Replaces these fields on a console that the class can see, so that they don't give away an answer. */
interface ConsoleCover {
  slide: Slide;
  next: string | null;
  upcoming: Slide | null;
  order: ConsoleEntry[];
}

/** The console's document. */
interface ConsoleDocument {
  number: number;
  code: string;
  title: string;
  item: number;
  items: number;
  slide: Slide;
  ahead: string[];
  phase: "shown" | "open" | "split" | "run" | "told";
  played_ms: number;
  blank: boolean;
  join: boolean;
  ended: boolean;
  live: LiveRoom | null;
  here: number;
  address: string | null;
  url: string | null;
  qr: string | null;
  pdfs: PdfFile[];
  following: SpareSlide[];
  edition: number;
  has_pages: boolean;
  vote: ConsoleVote | null;
  /** The label of the next press; `None` on the last slide. */
  next: string | null;
  /** Those of the actions `again`, `skip`, `hands` and `leave` that are possible now. */
  can: string[];
  upcoming: Slide | null;
  order: ConsoleEntry[];
  clock: ConsoleClock;
  reach: ConsoleReach;
  results: ConsoleResult[];
  runs: ShownRun[];
  csv: string;
  covered: ConsoleCover | null;
}

/** A vote on a phone. The counts come with the split, and the rest with the result. */
interface PhoneVote {
  id: number;
  round: number;
  question: string;
  /** The facts that decide its answer; may be empty. */
  premise: string;
  options: string[];
  /** The question's picture. */
  picture: SlidePicture | null;
  counts?: number[];
  before?: number[];
  right?: number[];
  happened?: string;
  why?: string[];
  link?: string | null;
}

/** The document that every phone gets. */
interface PhoneDocument {
  number: number;
  code: string;
  title: string;
  phase: "waiting" | "open" | "split" | "run" | "told" | "ended";
  vote: PhoneVote | null;
  /** Comes when the lecture has ended. */
  runs?: ShownRun[];
}

/** A phone's answer to one round of a vote. */
interface OwnAnswer {
  vote: number;
  round: number;
  option: number;
}

/** A student's first answer. */
interface HomeworkAnswer {
  ask: string;
  chosen: string;
  /** `None` while a prediction can still be changed, and if the run fits no option. */
  right: boolean | null;
}

/** One thing to do. */
interface HomeworkItem {
  /** Its page's path, such as `lessons/lag`. */
  id: string;
  title: string;
  minutes: number;
  steps: number;
  due_at: number | null;
}

/** A student's work on one item. */
interface HomeworkWork {
  /** The number of steps. */
  done: number;
  /** The ids of the steps that they've done. */
  done_steps: string[];
  is_finished: boolean;
  is_late: boolean;
  next_step: string | null;
  answers: HomeworkAnswer[];
}

/** A homework, as anybody with its code may see it. */
interface HomeworkOutline {
  code: string;
  title: string;
  asks_names: boolean;
  /** Empty unless the teacher has labelled the field for a name. */
  name_label: string;
  has_check: boolean;
  is_closed: boolean;
  /** When it's deleted, unless somebody uses it again. In seconds since 1970, like all times here. */
  expires_at: number;
  items: HomeworkItem[];
  /** The items that were taken out. Their answers are kept. */
  removed: HomeworkItem[];
  edition: number;
}

/** A question of the check, with its answer. */
interface HomeworkCheckQuestion {
  premise: string;
  ask: string;
  options: string[];
  right: string;
}

/** A student's answer to the check. */
interface HomeworkCheckAnswer {
  phase: string;
  question: HomeworkCheckQuestion;
  chosen: string;
  is_right: boolean;
}

/** The questions about a topic. */
interface HomeworkPreviewTopic {
  title: string;
  /** The items that teach it. */
  items: string[];
  forms: HomeworkCheckQuestion[][];
}

/** The answer to `preview`. */
interface HomeworkPreview {
  topics: HomeworkPreviewTopic[];
  /** False if the homework keeps the ten written questions, whatever its items. */
  is_fitted: boolean;
}

/** The check that a student can take now. */
interface HomeworkDueCheck {
  phase: string;
  revision: string;
  form: AssessmentForm;
}

/** A student's own view of their record. */
interface HomeworkRecord {
  number: number;
  name: string;
  worked_at: number;
  /** When it's deleted, unless they work again. */
  expires_at: number;
  /** For each item, in order. */
  work: HomeworkWork[];
  /** The phases of the check that they've handed in at least once. */
  checks: string[];
  /** Only for the questions that they've answered both times. */
  check_answers: HomeworkCheckAnswer[];
  has_check_to_come: boolean;
  due: HomeworkDueCheck | null;
  /** The items that open once they've handed in that check. */
  locked: string[];
}

/** The steps by which an item is marked. After an edit, they may be those of an earlier version. */
interface MarkedSteps {
  done: number;
  total: number;
}

/** A student's row in the results. */
interface HomeworkStudent {
  number: number;
  name: string;
  worked_at: number;
  expires_at: number;
  /** The number of steps, for each item. */
  done: number[];
  marked_steps: MarkedSteps[];
  finished: boolean[];
  /** The positions of the items with a step that arrived after their due time. */
  late: number[];
  /** The mark for all items, including those that aren't due yet. */
  percent_done: number;
  /** The mark for the items whose due time has passed; `None` if there are none. */
  percent_so_far: number | null;
  /** For each of the results' `due_times`. */
  percent_by_due: number[];
  /** True for one record of each student: the teacher's choice, or else the best so far. */
  is_in_gradebook: boolean;
  is_chosen: boolean;
  /** True if a gradebook gets any of its marks. */
  gives_a_mark: boolean;
  answered: number;
  right: number;
  checks: string[];
}

/** An option, and how many students chose it first. */
interface HomeworkOption {
  text: string;
  count: number;
  is_right: boolean;
}

/** A misconception, and how many first answers it's behind. */
interface HomeworkBelief {
  belief: string;
  count: number;
}

/** The class's first answers to a question. */
interface HomeworkQuestion {
  item: string;
  step: string;
  ask: string;
  premise: string;
  /** True if its options or its right answer have been edited since, or it was removed. */
  is_earlier: boolean;
  options: HomeworkOption[];
  answered: number;
  missed: number;
  /** The commonest misconception, or those that tie. */
  beliefs: HomeworkBelief[];
}

/** The right answers to one question of the check. */
interface HomeworkTopic {
  topic: string;
  before: number;
  after: number;
}

/** All answers to one question of the first check. */
interface HomeworkFirstCheck {
  answered: number;
  right: number;
  /** The students who have answered it again since. */
  both: number;
}

/** The check's counts. Apart from `only_before` and `first`, they're of answers given both times. */
interface HomeworkCheck {
  both: number;
  only_before: number;
  higher: number;
  same: number;
  lower: number;
  topics: HomeworkTopic[];
  /** For each of `topics`. */
  first: HomeworkFirstCheck[];
}

/** Everything that the teacher sees. */
interface HomeworkResults {
  students: HomeworkStudent[];
  /** True if it was asked to stop after the first students, and there may be more. */
  is_partial: boolean;
  questions: HomeworkQuestion[];
  /** The numbers of the records that count as one student, for each student who has several. */
  namesakes: number[][];
  /** The numbers of the records with one name, for each name that different students have. */
  name_clashes: number[][];
  /** The items' different due times, in order. */
  due_times: number[];
  check: HomeworkCheck | null;
  /** The fields of a running order with the most missed questions; `None` if there are none. */
  opening: unknown;
}

/** The address that students open. */
interface HomeworkLink {
  url: string;
  /** True if only this computer can open it. */
  is_local: boolean;
}

/** The answer to `create`. */
interface CreatedHomework {
  homework: HomeworkOutline;
  secret: string;
}

/** The answer to `outline`. */
interface HomeworkChoices {
  homework: HomeworkOutline;
}

/** The answer to `reissue`. */
interface ReissuedCode {
  key: string;
}

/** The answer to `results`. */
interface TeacherAnswer {
  homework: HomeworkOutline;
  link: HomeworkLink;
  results: HomeworkResults;
}

/** The answer to `csv` and `marks`. */
interface HomeworkCsv {
  csv: string;
}

/** The answer to `join`, `name` and `record`. */
interface StudentAnswer {
  homework: HomeworkOutline;
  record: HomeworkRecord;
  room: string;
  route: string;
}

/** A known mechanism, as a page names it. */
interface MechanismFrame {
  id: string;
  name: string;
  /** The path of the page that teaches it. */
  lesson: string;
}

/** The answer for a page that shows the card too, without the sentences that the card has. */
interface BesideCard {
  /** The `id` of the card's result. */
  result: number;
  says: string;
}

/** The answer to *Why?*. */
interface Cause {
  says: string;
  causes: string[];
  is_proven: boolean;
  /** The positions of the commands that a replay without the cause leaves out; empty if none is offered. */
  omitted: number[];
  from_us: number;
  until_us: number;
  /** The read or write that the answer is about. */
  operation: number | null;
  mechanism: MechanismFrame | null;
  beside_card: BesideCard | null;
  /** The parts of the write's wait, if it was slow. */
  bars: WaitBar[];
  remedy: OfferState | null;
}

/** The settings for some rows that a person has typed. */
interface TypedLogs {
  logs: string;
  terms: string;
  /** The name of each node's row, unless that's its letter. */
  names: Record<string, string>;
}

/** How one line was read. */
interface TypedLine {
  /** Names the line in a choice. It stays the same while other lines are edited. */
  key: string;
  text: string;
  /** The person's choice for this row, or None until they decide. */
  choice: "node" | "skip" | null;
  /** Why it isn't a node, unless the person chose that; or what we made of its name. */
  note: string;
  /** Its node's letter. Empty if it's skipped, or the rows can't be read. */
  node: string;
  name: string;
  terms: number[];
}

/** Some typed logs as we read them. */
interface LogsPreview {
  lines: TypedLine[];
  /** True if the entries are pairs that could be either way round. */
  asks_order: boolean;
  /** The logs to start a run from, or None if it can't start yet. */
  read: TypedLogs | null;
  /** Why it can't start, or else whether Raft can produce the logs. */
  says: string;
  is_impossible: boolean;
  /** If the run can start: `says` in two parts, the verdict and the reasons for it. */
  verdict?: string[];
}

/** The outcome of one node's election. */
interface Chance {
  node: string;
  wins: boolean;
  says: string;
  /** One line for each other node, or why this one can't stand. */
  reasons: string[];
}

/** The answer to *Who can win?* */
interface Winners {
  says: string;
  chances: Chance[];
}

/** One node's copy of an entry. */
interface EntryCopy {
  received_us: number | null;
  flushed_us: number | null;
  applied_us: number | null;
  gone_us: number | null;
  gone_because: string | null;
}

/** A log entry that a write created. */
interface LifeEntry {
  index: number;
  term: number;
  created_by: string;
  created_us: number;
  committed_us: number | null;
  copies: Record<string, EntryCopy>;
}

/** The path of a write through the cluster, and its outcome. */
interface LifeLine {
  shard: number;
  operation: number;
  client: string;
  label: string;
  called_us: number;
  returned_us: number | null;
  outcome: Operation["outcome"];
  /** When the OK was sent. */
  confirmed_us: number | null;
  confirmed_by: string | null;
  /** More than one if a retry wasn't recognised. */
  entries: LifeEntry[];
  /** True if the authoritative log contains it. */
  is_present: boolean;
  lost_because: string | null;
  /** When it was found to be lost. */
  lost_us?: number;
  /** Evidence that an unanswered write took effect after all. */
  surprise: string | null;
}

/** A variable that a handler has changed. A value is null if the variable doesn't exist. */
interface LabChange {
  name: string;
  before: string | null;
  after: string | null;
}

/** The local variables of one of the learner's functions, when the code crashed. */
interface LabLocals {
  function: string;
  line: number;
  values: Record<string, string>;
}

/** Something wrong with the learner's code. */
interface LabProblem {
  says: string;
  line: number | null;
  node: string | null;
  /** After a crash, the innermost function first. */
  locals: LabLocals[];
}

/** One call of a handler. */
interface LabCall {
  /** The last step that belongs to it. */
  sequence: number;
  at_us: number;
  node: string;
  handler: string;
  arguments: string;
  line: number | null;
  /** True for a tick or a message that only repeats the one before. */
  routine: boolean;
  changes: LabChange[];
  /** All of the node's variables after it. A routine call leaves them out. */
  state: Record<string, string>;
  prints: string[];
  /** The answer of `on_ask` or `choose`. */
  returned: string | null;
  problem: LabProblem | null;
}

/** A message or an OK, and the line that sent it. */
interface LabMessage {
  line: number | null;
  kind: string;
  fields: string;
}

/** A message of the last exchange with a node that's stuck. */
interface LabExchanged {
  line: number | null;
  kind: string;
  fields: string;
  at_us: number;
  sender: string;
  target: string;
  arrived: boolean;
}

/** The line that put an entry into a log. */
interface LabEntry {
  sequence: number;
  node: string;
  index: number;
  line: number | null;
}

/** All that has happened in a run, or since its last frame. */
interface LabFrame {
  now_us: number;
  steps: Step[];
  calls: LabCall[];
  /** By their ids in the state. */
  messages: Record<string, LabMessage>;
  entries: LabEntry[];
}

/** A run from its start. */
interface LabStory {
  now_us: number;
  steps: Step[];
  calls: LabCall[];
  messages: Record<string, LabMessage>;
  entries: LabEntry[];
  title: string;
  start: StartFrame;
  /** From before the first step. */
  state: ClusterState;
  ledger: LifeLine[];
  /** A live run has none. */
  beats: FilmBeat[] | null;
}

/** The answer to *Play with it*. */
interface LabOpening {
  /** Null if the code can't be loaded. */
  story: LabStory | null;
  problem: LabProblem | null;
  /** A value above all that the run has written. */
  unused_value: number;
}

/** The answer to a command or to more time in a live run. */
interface LabNews {
  now_us: number;
  steps: Step[];
  calls: LabCall[];
  messages: Record<string, LabMessage>;
  entries: LabEntry[];
  problem: LabProblem | null;
  refusal: string | null;
}

/** How far a check is. */
interface LabProgress {
  phase: "scenarios" | "search" | "shrinking";
  stage: number;
  done: number;
  total: number;
}

/** The price of a write in a cluster without faults. */
interface WriteCost {
  messages_per_write: number;
  ok_ms: number;
}

/** The learner's price beside that of our solution. */
interface WriteCosts {
  yours: WriteCost;
  ours: WriteCost;
}

/** The result of a check. docs/lab.md describes its fields. */
interface LabVerdict {
  says: string;
  line: number | null;
  node: string | null;
  locals: LabLocals[];
  outcome: "passed" | "failed" | "unloadable" | "undecided";
  /** It may be an earlier stage than the one that was asked for. */
  stage: number | null;
  seed: number;
  runs: number;
  cause: string;
  promise: string | null;
  scenario: string | null;
  moves: string[];
  exchange: LabExchanged[];
  state: Record<string, string>;
  cost: WriteCosts | null;
  story: LabStory | null;
}

/** The outcome for clients in one mode. */
interface ModeRow {
  name: string;
  about: string;
  costs: CostsState;
  /** True for the run itself, with the figures that it showed. */
  is_own: boolean;
}

/** One row of a run in every mode. A link is empty if its run doesn't fit into one. */
interface ModeFrame {
  row: ModeRow;
  link: string;
  own_link: string;
  count: number;
  from_us: number;
  until_us: number;
  /** Empty until the last row. */
  says: string;
  note: string;
}

/** The heading of one cluster, and when to choose its mode. */
interface TableColumn {
  name: string;
  /** Its real setting or, for the textbook, whom it waits for. */
  about: string;
  short_about: string;
  is_setting: boolean;
  advice: string;
}

/** The result of one row in one cluster. */
interface TableCell {
  text: string;
  tone: "plain" | "good" | "bad";
  note: string;
  short_note: string;
  /** For a bar: how long the OK took. */
  wait_us: number | null;
  /** The moment at which its cluster stops. */
  stops_us: number;
}

/** One question. */
interface TableRow {
  id: string;
  title: string;
  short_title: string;
  /** Empty until it has been played. */
  cells: TableCell[];
}

/** The table at one moment. */
interface TableState {
  columns: TableColumn[];
  rows: TableRow[];
  /** The wait that fills a bar. One that ended in a timeout is off the scale. */
  longest_us: number;
  /** The row that the clusters show. */
  row: string | null;
  shows_advice: boolean;
}

/** Something a learner wants to do in a lesson. */
interface LessonRequest {
  action: "open" | "next" | "answer" | "run" | "hint" | "drag" | "show" | "refute" | "sentence" | "result" | "restore" | "explore" | "again" | "leave";
  lesson?: string | null;
  step?: string | null;
  question?: string | null;
  answer?: string | string[] | number | null;
  run?: string | null;
  option?: string | null;
  item?: string | null;
  /** The language to open the lesson in; `None` for English. */
  language?: string | null;
  /** True if time stops in the step until the learner's next command. */
  still?: boolean;
}

/** Start a new run in the same room. Defaults come from the scenario, if one is named. */
interface StartOptions {
  seed?: number | null;
  settings?: Record<string, string | number | boolean> | null;
  scenario?: string | null;
  /** The settings of each run in a comparison. */
  lanes?: (Record<string, string | number | boolean>)[] | null;
  /** The moment at which the new run is paused, or None to play it from the start. */
  look_us?: number | null;
  press?: number | null;
}

/** Show one part of a case for a design. The room continues its run if it can, or else starts another. */
interface CaseRequest {
  case: string;
  part: "design" | "estimate" | "break" | "probe" | "trial" | "today";
  /** The chosen options by choice. An open choice has its default. */
  design?: Record<string, string>;
  /** The step of the break or the trial. Without one, that's the first, or the last with `finish`. */
  step?: number | null;
  probe?: string | null;
  /** True to go to the end of the part without showing it. */
  finish?: boolean;
  /** The number of one of the search's trials. */
  trial?: number | null;
}

/** A teacher's choices. */
interface NewHomework {
  items: string[];
  title?: string;
  asks_names?: boolean;
  has_check?: boolean;
  /** Picks the check's generated questions. Without it, a new homework gets all ten written ones. */
  check_seed?: number | null;
  /** Due times by item, in seconds since 1970. */
  due?: Record<string, number>;
  /** The label of the field for a student's name, such as `Student number`. */
  name_label?: string;
}

/** New choices for a homework. */
interface HomeworkChange {
  code: string;
  secret: string;
  /** The edition that the teacher began from. */
  edition: number;
  choices: NewHomework;
}

/** A request for the questions that some items would get, in a new homework or a stored one. */
interface CheckPreviewRequest {
  items: string[];
  check_seed: number;
  code?: string;
  secret?: string;
}

/** A request that needs the secret of the results' link. */
interface TeacherRequest {
  code: string;
  secret: string;
  /** The number of the student to remove, rename, choose, merge or give a new code. */
  student?: number;
  /** Their new name. */
  name?: string;
  /** The mark for a gradebook. */
  mark?: number | "all" | "so_far";
  /** False takes back the choice of that record. */
  is_chosen?: boolean;
  /** True asks only for the results of the first students to join, which come quickly. */
  is_partial?: boolean;
}

/** A request with a student's personal code, which their browser makes up before it joins. */
interface StudentRequest {
  code: string;
  key: string;
  name?: string;
  /** True says that any other student with that name is somebody else. False asks for a refusal then. */
  may_share_name?: boolean;
}

/** News about one item, or a phase of the check. It's safe to send twice. */
interface WorkReport {
  code: string;
  key: string;
  item: string;
  /** The revision of the item's file that the student saw. */
  revision?: string;
  done?: string[];
  /** Answers by question. `None` is a prediction that was skipped. */
  answers?: Record<string, string | string[] | number | null>;
  /** The option of a `try` block that was played. */
  tried?: string | null;
  /** False for a prediction that can still be changed. */
  is_final?: boolean;
}
