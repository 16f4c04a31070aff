"""Stored links have a `send-delay` of 3 s. It must hide neither the write nor the real cause."""

import re

import pytest

from server import Cluster

OK = "write x 2; wait until last_write.ok"
LATE_APPLY = (
    'set synchronous_standby_names "FIRST 2 (b, c)"; set synchronous_commit remote_apply; set apply 9s on C'
)


@pytest.mark.smoke
@pytest.mark.parametrize(
    ("system", "script", "says"),
    [
        ("textbook", f"{OK}; kill A; wait 2s", "said OK to x=2 .* so no follower has it"),
        (
            "textbook",
            f"{OK}; kill A; wait 15s; read x from B; wait 2s",
            "waiting to leave A.* read found x=1",
        ),
        ("textbook", f"{OK}; pause A; wait 10s", r"waiting to leave A\. Then A froze"),
        ("textbook", f"{OK}; shutdown A; wait 1s; kill A; wait 15s", r"^You shut A down\. .*x=2 survived"),
        ("raft", f"{OK}; kill A; wait 5s", "A majority had x=2 and wouldn't vote for a log without it"),
        ("raft", "write x 2; wait 2s; pause A; wait 8s", "A had logged x=2, but froze"),
        ("postgresql", f"cut A B; {OK}; read x from B; wait 1s", "^B didn't have x=2, because the link"),
        ("postgresql", f"{LATE_APPLY}; write x 2; wait 4s; read x by 2 from C; wait 1s", "C hadn't applied"),
        ("mariadb", "switchover B; wait 10s; kill B; wait 5s; kill A; wait 2s", "^You [^.]*killed B"),
        ("kafka", f"set acks 1; {OK}; read x; wait 1s", "only see up to the high watermark"),
        ("kafka", "shutdown A; wait 5s", "A asked the controller to replace it"),
        ("redis", f"{OK}; kill A; wait 45s", "before any replica had it.* took over without it"),
        ("redis", "kill A; wait 40s; kill B; wait 1s; restart B; wait 15s", "C had x=1 too.* full resync"),
    ],
)
def test_why_tells_the_real_cause(system, script, says):
    cluster = Cluster(system, seed=1, **{"send-delay": "3s"}).do("write x 1", "wait 5660ms")
    assert re.search(says, cluster.do(script.split("; ")).why().says)


def test_the_answer_about_a_failover_has_the_write_that_it_decided():
    assert Cluster().do("wait 1s", "write x 1", "wait 2s", "kill A", "wait 15s").why().operation == 1
