/** Everyday words for one thing. The field's terms have their synonyms in `lessons/glossary.yaml`. */
export const SYNONYMS = [
  ["crash", "kill", "die", "dies", "died", "dead", "goes down", "went down", "go down", "going down"],
  ["fail", "failure", "crash", "down", "unavailable", "offline", "shut down", "shutdown"],
  ["fresh", "up to date", "latest"],
  ["slow", "slower", "slow down"],
  ["guarantee", "ensure", "make sure"],
  ["random", "randomized"],
  ["add", "adding", "added"],
  ["prevent", "avoid"],
  ["see", "seen", "visible"],
  ["immediately", "right away", "instantly"],
  ["repair", "fix", "troubleshoot"],
  ["test", "practise", "rehearse"],
  ["restart", "reboot"],
  ["choose", "chosen", "pick", "select", "decide"],
  ["advantage", "benefit", "pros"],
  ["disadvantage", "drawback", "downside", "cons"],
  ["automatic", "automatically", "auto"],
  ["route", "direct", "send"],
  ["comes back", "came back", "coming back", "rejoin"],
  ["old", "former", "previous", "original"],
  ["commit", "committed"],
  ["uncommitted", "not committed"],
  ["vanish", "disappear", "gone", "missing"],
  ["hang", "stuck", "block"],
  ["twice", "duplicate", "double"],
  ["write", "written", "insert"],
  ["database", "db"],
  ["postgresql", "postgres", "pg", "postgre sql"],
  ["mysql", "oracle mysql", "mysql server"],
  ["mariadb", "maria db", "mariadb server"],
  ["kafka", "apache kafka"],
  ["cassandra", "apache cassandra"],
  ["zookeeper", "apache zookeeper"],
  ["spanner", "google spanner", "cloud spanner", "google cloud spanner"],
  ["aurora", "amazon aurora", "aws aurora"],
  ["mongodb", "mongo", "mongo db"],
  ["rds", "aws", "amazon", "amazon rds", "amazon web services", "relational database service"],
  ["configuration", "config", "conf"],
  ["lecture", "slides", "presentation"],
  ["homework", "assignment", "class results", "gradebook"],
];

/** The names of each product. An entry about one counts less when a query names another. */
export const PRODUCTS = [
  "postgresql postgres pg patroni",
  "mysql mariadb",
  "kafka",
  "redis sentinel",
  "raft etcd",
  "mongodb mongo",
  "rds aws aurora",
];

/** Words that questions are made of, whatever their subject. They count for little. */
export const FILLERS = `able achieve across actually after all already also always another any anyone app
  application approach architecture based basic because before best better both brief case caused certain
  common compared comparison computing concept confused considered context correct database deal define definition describe
  difference different discuss distributed doing during each either environment even every exactly example
  existing explain explanation get getting give given good handle help implement important instead issue keep
  least like main make matter mechanism method might more much multi multiple must necessary need no not occur
  often once only other over overview per possible practice problem proper provide purpose question really
  reason recommended regarding required right role same scenario seem setup significance simple since someone
  something still strategy such sure syndrome system technique tell thing too type typically under understand
  understanding until up use using very via want way whether while within without work`;
