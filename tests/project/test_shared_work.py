"""Work that several waiters share, and the bounded cache."""

from __future__ import annotations

import pytest

from server.work import BoundedCache, SharedWork, Work, finish


def counting(done: list[int], *, fails: bool = False) -> Work[str]:
    for number in range(3):
        done.append(number)
        yield
    if fails:
        raise ValueError("broken")
    return "result"


def test_shared_work_is_done_once_and_outlives_its_first_waiter() -> None:
    done: list[int] = []
    shared = SharedWork(counting(done))
    first, second = shared.result(), shared.result()
    next(first), next(second)
    first.close()
    assert done == [0, 1]
    assert finish(second) == finish(shared.result()) == "result"
    assert done == [0, 1, 2]


def test_every_waiter_gets_the_error() -> None:
    shared = SharedWork(counting([], fails=True))
    for waiter in (shared.result(), shared.result()):
        with pytest.raises(ValueError, match="broken"):
            finish(waiter)


def test_a_waiter_that_arrives_during_a_step_only_waits() -> None:
    """That happens when a step blocks, and another thread gets its turn."""

    def interrupted() -> Work[str]:
        next(late)
        yield
        return "result"

    shared = SharedWork(interrupted())
    late = shared.result()
    assert finish(shared.result()) == finish(late) == "result"


def test_the_cache_evicts_what_was_put_longest_ago() -> None:
    cache = BoundedCache[str, int](2)
    for number, key in enumerate("abac"):
        assert cache.put(key, number) == number
    assert dict(cache) == {"a": 2, "c": 3}


def test_the_cache_counts_sizes_and_always_keeps_the_newest() -> None:
    cache = BoundedCache[int, str](10, size_max=5, size_of=len)
    for key, value in [(1, "aaa"), (2, "bb"), (1, "a"), (3, "ccc")]:
        cache.put(key, value)
    assert (dict(cache), cache.size) == ({1: "a", 3: "ccc"}, 4)
    cache.put(4, "too large")
    assert (list(cache), cache.size) == ([4], 9)
