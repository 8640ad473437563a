"""The `podstripe` command: reads the input, calls the library and prints the result.

Each layer imports only from those to its right. `framework` and `reports` do not import each other.

    app ──> commands ──> framework | reports ──> io ──> layout ──> errors

Placement, defaults and validation belong to the core. Only the command depends on `typer` and `rich`.
"""
