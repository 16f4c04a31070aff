# The texts of 30-mine.md: Deutsch. `base` is a digest of the English text in the
# comment above it. An empty text is shown in English.
lesson: mine
texts:

  # Mine
  title:
    base: "f57afb7d27"
    text: ""

  # After this you can say when a follower has what its leader has.
  goal:
    base: "cb82e30279"
    text: ""

  # A copy is always a little late.
  keep:
    base: "0fb8330c8c"
    text: ""

  # Watch an entry arrive
  step.look.title:
    base: "39cc11ad44"
    text: ""

  # A is the `leader`. Write something, and watch it reach each `follower`.
  #
  # This text is Markdown: at most 120 words in a step.
  step.look.prose.1:
    base: "f78f1295b5"
    text: ""

  # Both followers have a new entry
  do.look.goal.stored:
    base: "d3bf4e0a42"
    text: ""

  # A read changes nothing. Write something.
  do.look.nudge.reading:
    base: "9f61a30a78"
    text: ""

  # Press *Write*.
  do.look.hint.1:
    base: "93442883cc"
    text: ""

  # Make a prediction
  step.bet.title:
    base: "5040a2ebe7"
    text: ""

  # You're about to send `y=1` to A.
  step.bet.prose.1:
    base: "5cd014cc19"
    text: ""

  # When the leader appends a write, how many followers have it?
  question.bet.ask:
    base: "5eb0aaf149"
    text: ""

  # None yet
  question.bet.none.text:
    base: "adb85cf22b"
    text: ""

  # Both of them
  question.bet.both.text:
    base: "65995eafca"
    text: ""

  # The entry still has to travel to them.
  question.bet.both.why:
    base: "ae4cd08b22"
    text: ""

  # Why did that happen?
  step.bet.reflection.1.ask:
    base: "861d93bbb6"
    text: ""

  # A follower lags by as long as a message takes to arrive.
  step.bet.reflection.1.answer:
    base: "664b23fa53"
    text: ""

  # Check yourself
  step.recall.title:
    base: "9030f628eb"
    text: ""

  # When does a follower have a write?
  question.later.ask:
    base: "c923f79d01"
    text: ""

  # At the same moment as the leader
  question.later.at-once.text:
    base: "fc54d04490"
    text: ""

  # The entry has to travel first.
  question.later.at-once.why:
    base: "24e5cfe5c2"
    text: ""

  # One message later than the leader
  question.later.after.text:
    base: "4bbec2e2af"
    text: ""

  # That's what you saw.
  question.later.after.why:
    base: "34fb199bf8"
    text: ""

  # What you can do now
  step.keep.title:
    base: "fa0d0940dc"
    text: ""

  # - Say when a `follower` has a write: one message after its `leader`.
  step.keep.prose.1:
    base: "7929d892bf"
    text: ""
