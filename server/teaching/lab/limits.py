"""The lab's clock, and the limits of a learner's code. Passing a limit ends the run with a sentence."""

from server.simulator.cluster.limits import MILLISECOND

TICK_US = 100 * MILLISECOND
LATENCY_US = 30 * MILLISECOND
CLIENT_LATENCY_US = 10 * MILLISECOND
SILENCE_US = 500 * MILLISECOND
"""How long the controller waits for a silent leader, or for a majority's reports."""

SOURCE_BYTES_MAX = 80 * 1024
LOG_ENTRIES_MAX = 1_000
EPOCH_MAX = 1_000_000
MESSAGE_ENTRIES_MAX = 8
MESSAGE_VALUES_MAX = 2_000
"""Values in a message or a report, however they're nested."""
NESTING_MAX = 20
TEXT_CHARACTERS_MAX = 1_000
"""The longest text in a message or an entry."""
HANDLER_STEPS_MAX = 50_000
"""Turns of loops and calls of functions in one handler."""
HANDLER_MESSAGES_MAX = 100
HANDLER_PRINTS_MAX = 200
SECOND_STEPS_MAX = 300_000
"""Steps of all nodes in one second of virtual time."""
SECOND_MESSAGES_MAX = 2_000
"""Messages of all nodes in one second of virtual time."""
VALUE_CHARACTERS_SHOWN = 2_000
VARIABLES_SHOWN = 100
STUCK_S = 10
"""Seconds of processor time for one run on the command line. Only a loop that counts no steps needs more."""
SILENT_S = 120
"""Real seconds for one run. A busy machine may need more, so then there's no verdict."""
