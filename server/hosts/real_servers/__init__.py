"""Real servers on this machine: starts them, breaks them with our own commands, and leaves nothing behind.

`drivers.driver` is the way in. `cluster` has what all systems share, and each system's driver has a
module of its own. `scratch` and `guard` look after folders and processes, `links` carries the traffic between
nodes, and `clients` writes and reads. `fidelity` compares the simulator with them.

All of this blocks and uses real threads, so it needs a process of its own: the web server loads no driver.
"""
