"""Where tasks run: threads of this process, or a cluster of Dask or Ray, which schedules them and tries again when a
worker is lost."""

from __future__ import annotations

import os
from collections.abc import Callable, Collection
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from typing import Any, Protocol

from ._task import Done, Task

Job = Callable[[Task], Done]

TRIES = 5
"""How often a task may lose its worker."""


class Engine(Protocol):
    """A task executor. `submit` returns a handle to pass to `first_done` and `result`."""

    shares_files: bool
    """Whether workers can read this machine's files."""

    def slots(self) -> int:
        """Returns the number of tasks that can run concurrently."""

    def submit(self, job: Job, task: Task) -> Any:
        """Submits a task and returns its handle."""

    def first_done(self, running: Collection[Any]) -> Collection[Any]:
        """Waits for at least one task to finish, and returns the handles of the finished tasks."""

    def result(self, submitted: Any) -> Done:
        """Returns the rows of a task, or raises its error."""

    def close(self) -> None:
        """Releases the workers."""


class Threads:
    """Runs tasks on `count` local threads, by default one per core. The computation releases the GIL."""

    shares_files = True

    def __init__(self, count: int | None = None) -> None:
        self._count = count or _cores()
        self._pool = ThreadPoolExecutor(self._count, "podstripe")

    def slots(self) -> int:
        """Returns the number of threads."""
        return self._count

    def submit(self, job: Job, task: Task) -> Any:
        """Submits a task and returns its handle."""
        return self._pool.submit(job, task)

    def first_done(self, running: Collection[Any]) -> Collection[Any]:
        """Waits for at least one task to finish, and returns the handles of the finished tasks."""
        return wait(running, return_when=FIRST_COMPLETED).done

    def result(self, submitted: Any) -> Done:
        """Returns the rows of a task, or raises its error."""
        done: Done = submitted.result()
        return done

    def close(self) -> None:
        """Cancels pending tasks."""
        self._pool.shutdown(wait=False, cancel_futures=True)


class Dask:
    """Runs tasks on the Dask cluster whose scheduler is at `address`."""

    shares_files = False

    def __init__(self, address: str) -> None:
        self._dask = _package("distributed", "--dask")
        self._client = self._dask.Client(address, set_as_default=False)

    def slots(self) -> int:
        """Returns the total number of threads on the current workers."""
        return sum(self._client.nthreads().values()) or 1

    def submit(self, job: Job, task: Task) -> Any:
        """Submits a task and returns its handle."""
        return self._client.submit(job, task, pure=False, retries=TRIES)

    def first_done(self, running: Collection[Any]) -> Collection[Any]:
        """Waits for at least one task to finish, and returns the handles of the finished tasks."""
        with self._client.as_current():
            done: Collection[Any] = self._dask.wait(list(running), return_when="FIRST_COMPLETED").done
        return done

    def result(self, submitted: Any) -> Done:
        """Returns the rows of a task, or raises its error."""
        done: Done = submitted.result()
        return done

    def close(self) -> None:
        """Disconnects, leaving an existing cluster running."""
        self._client.close()


class Ray:
    """Runs tasks on the Ray cluster at `address`.

    Use "auto" for the cluster that this machine belongs to, or "local" to start a temporary one.
    """

    shares_files = False

    def __init__(self, address: str) -> None:
        self._ray = _package("ray", "--ray")
        self._is_mine = not self._ray.is_initialized()
        if self._is_mine:
            mine = {"include_dashboard": False, "_node_ip_address": "127.0.0.1"} if address == "local" else {}
            self._ray.init(address=address, log_to_driver=False, logging_level="ERROR", **mine)
        self._jobs: dict[Job, Any] = {}

    def slots(self) -> int:
        """Returns the number of CPUs in the cluster."""
        return int(self._ray.cluster_resources().get("CPU", 1)) or 1

    def submit(self, job: Job, task: Task) -> Any:
        """Submits a task and returns its handle."""
        if job not in self._jobs:
            self._jobs[job] = self._ray.remote(max_retries=TRIES)(job)
        return self._jobs[job].remote(task)

    def first_done(self, running: Collection[Any]) -> Collection[Any]:
        """Waits for at least one task to finish, and returns the handles of the finished tasks."""
        done: Collection[Any] = self._ray.wait(list(running), num_returns=1)[0]
        return done

    def result(self, submitted: Any) -> Done:
        """Returns the rows of a task, or raises its error."""
        done: Done = self._ray.get(submitted)
        return done

    def close(self) -> None:
        """Disconnects, leaving an existing cluster running."""
        if self._is_mine:
            self._ray.shutdown()


def _cores() -> int:
    """Those that this process may use, where the system says so."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def _package(name: str, option: str) -> Any:
    from importlib import import_module

    try:
        return import_module(name)
    except ModuleNotFoundError as missing:
        raise ModuleNotFoundError(f"{option} needs the package {missing.name}: pip install {name}") from missing
