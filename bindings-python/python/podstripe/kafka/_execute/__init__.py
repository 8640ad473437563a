"""The drivers of `apply`, `deploy` and `probe`: the only code that changes a cluster or runs a user's command.

The core decides each step. `cluster` reads and acts, `journal` stores the state between steps, `commands` runs the
commands of a deployment, `prober` collects samples, and `watch` the applications' offsets.
"""
