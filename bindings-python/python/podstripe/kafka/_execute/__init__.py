"""The drivers of `apply` and `deploy`: the only code that changes a cluster or runs a user's command.

The core decides each step. `cluster` reads and acts, `journal` stores the state between steps, and `commands` runs the
commands of a deployment.
"""
