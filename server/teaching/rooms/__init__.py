"""Rooms: which visitor watches which run, within which limits. Start at `room.py` and `dispatcher.py`.

Once two rooms have opened a lesson, they share its runs. In a `still` step, time is paused while the run
waits for the learner, so everybody gives the next line at the same virtual time. Each section from one stop
to the next is played once, and cached in `shared_runs.py`.

Such a room has no cluster until its learner explores, gives a command or asks for a link. Code that needs the
cluster calls `Room.own_run`, and then reads `Room.simulated`. Nothing from that run goes back into the cache.
"""
