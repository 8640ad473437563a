"""Each module gets a secured cluster of each release. `KAFKA_RELEASES` selects the releases."""

import os
from contextlib import closing

import pytest
from release import NEWEST, Release

FIRST, *OTHERS = os.environ.get("KAFKA_RELEASES", f"{NEWEST}-kraft 3.6.2-kraft").split()


@pytest.fixture(scope="module", params=[FIRST, *(pytest.param(name, marks=pytest.mark.slow) for name in OTHERS)])
def kafka(request, tmp_path_factory, classes):
    with closing(Release(*request.param.split("-"), tmp_path_factory.mktemp("kafka"), classes)) as release:
        release.start()
        yield release
