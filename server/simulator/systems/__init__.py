"""Presets: real systems as data. Each is one TOML file in this folder; `loader` describes the format.

The cluster never learns which system it imitates. A preset chooses its settings, translates the system's
own *parameters* into them and back, and supplies the system's words.
"""

from server.simulator.systems.loader import (
    PARAMETERS,
    SYSTEMS,
    TEXTBOOK,
    system_named,
    system_of,
)
from server.simulator.systems.system import System

__all__ = ["PARAMETERS", "SYSTEMS", "TEXTBOOK", "System", "system_named", "system_of"]
