"""`enforce`: a loop over `audit`, `isolate` and the driver of `apply`, which makes every change.

`loop` decides when to check the cluster, and `enforcer` performs one check. `budget` and `holds` are all that is
remembered between checks, and only in memory: the journal of `apply` is the only stored state.
"""
