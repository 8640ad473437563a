"""Displays results in terminals and notebooks. Every display is short, however large the cluster is.

`text` and `html` write the displays, and `preview` chooses the rows and columns that they show of a table. The
pictures are `broker_chart` and `diagram`. The latter draws with `grid`, as the command's `--plot` does.
"""
