"""A `deploy --check` that fails once an application counts new errors: python check_errors.py URL COUNTER FILE

The URL serves metrics in Prometheus's text format. The first call saves the count in the file.
"""

import json
import sys
from pathlib import Path
from urllib.request import urlopen

from prometheus_client.parser import text_string_to_metric_families


def read_count(url: str, counter: str) -> float:
    """Returns the sum of a counter over all its labels."""
    with urlopen(url, timeout=10) as response:
        families = text_string_to_metric_families(response.read().decode())
    values = [sample.value for family in families for sample in family.samples if sample.name == counter]
    if not values:
        sys.exit(f"{url} has no counter {counter}")
    return sum(values)


def main(url: str, counter: str, file: str) -> None:
    """Exits with 1 if the count has changed. A lower one means that the application has restarted."""
    count, path = read_count(url, counter), Path(file)
    if not path.exists():
        path.write_text(json.dumps(count))
    before = json.loads(path.read_text())
    if count != before:
        sys.exit(f"{counter} went from {before:.0f} to {count:.0f}")


if __name__ == "__main__":
    main(*sys.argv[1:])
