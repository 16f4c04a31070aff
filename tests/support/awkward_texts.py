"""Keys and values that look like the product's own words, or like syntax."""

KEYS = (
    "leader", "node", "log", "entry", "Entry", "index", "term", "entry 5", "the leader", "an entry", "a=b",
    "user:log", "shard.", "{node}", "עלה", '"', "__proto__", "none", "हिन्दी",
)  # fmt: skip
VALUES = (
    "leader", "follower", "Followers", "nodes", "the leader of term 3", "a log entry", "(term 2)", "index 7",
    'say "leader"', "log\\", "x=leader", "nothing", "the rewind tool", "{noun} \\1", "قائد log", "🙂 node",
    "client 1", "Client 1 gets its OK", "x at 1 s", "$&", "\ue000",
)  # fmt: skip
