"""Live runs that are too long for CI. `make kafka-builds` prints what they record as a table."""


def pytest_terminal_summary(terminalreporter):
    reports = terminalreporter.stats.get("passed", ())
    rows = sorted(row for report in reports for name, row in report.user_properties if name == "row")
    if rows:
        header = ["| Bad build | Stopped after | Failure |", "|---|---|---|"]
        terminalreporter.write_line("\n".join([*header, *rows]))
