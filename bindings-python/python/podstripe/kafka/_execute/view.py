"""A deployment's view of the cluster, which a bad build can take away."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import ExitStack
from typing import Any

from ... import _native
from .._admin import AdminLike, Connect
from .._requests import words_of
from .cluster import Cluster
from .error import ExecutionError
from .observer import INSPECTED_CONFIGS
from .routing import avoiding


def unreadable(why: str) -> str:
    """Returns the snapshot of a cluster that cannot be read."""
    snapshot: str = _native.call("snapshot", {"unknown": [{"what": "brokers", "why": why[:300]}]})
    return snapshot


class View:
    """Reads through `admin`, or through the client that it returns if it is a function, until `stack` is closed."""

    def __init__(self, admin: AdminLike | Connect, timeout: float, stack: ExitStack) -> None:
        self._admin, self._timeout, self._stack = admin, timeout, stack
        self.cluster: Cluster | None = None
        self.deployed: Collection[int] = ()
        self.reads_rule = True
        """Whether the published rule is read, which an undo must not wait for."""
        self.error: ExecutionError | None = None
        """Why the last read failed, if it did."""

    def read(self) -> dict[str, Any]:
        """Returns the arguments of `deploy_step` that describe the cluster. A failure is one such description."""
        try:
            cluster = self.cluster or self._connect()
            cluster.reads_rule = self.reads_rule
            snapshot = cluster.observe(sizes=False)
        except ExecutionError as error:
            self.error = error
            return {"cluster": unreadable(str(error))}
        self.error = None
        return {"cluster": snapshot, **(cluster.observer.signs() if cluster.observer else {})}

    def _connect(self) -> Cluster:
        try:
            admin = self._admin() if callable(self._admin) else self._admin
        except Exception as error:
            raise ExecutionError(words_of(error)) from error
        self.cluster = cluster = Cluster(admin, self._timeout)
        cluster.wanted_configs = INSPECTED_CONFIGS

        def distrusted() -> Collection[int]:
            return {*self.deployed, *(cluster.observer.unreachable if cluster.observer else ())}

        self._stack.enter_context(
            avoiding(cluster.admin, distrusted, lambda: bool(cluster.observer and cluster.observer.is_kraft))
        )
        return cluster
