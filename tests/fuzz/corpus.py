"""The texts that fuzzing keeps: an archive a target, tests/fuzz/corpus/TARGET.tar.gz.

tests/fuzz/corpus.py unpack TARGET FOLDER    the archive's texts, into a folder of their own
tests/fuzz/corpus.py pack TARGET FOLDER      a folder's texts, into the archive

The same texts make the same archive: names are sorted, and no time or owner is kept.
"""

import gzip
import io
import sys
import tarfile
from pathlib import Path

CORPUS = Path(__file__).resolve().parent / "corpus"


def archive(target):
    """Where a target's texts are kept."""
    return CORPUS / f"{target}.tar.gz"


def tarred(folder):
    """The files of a folder as an archive that is not yet compressed."""
    written = io.BytesIO()
    with tarfile.open(fileobj=written, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        for file in sorted(Path(folder).iterdir()):
            content = file.read_bytes()
            entry = tarfile.TarInfo(file.name)
            entry.size = len(content)
            tar.addfile(entry, io.BytesIO(content))
    return written.getvalue()


def pack(target, folder):
    """Writes a target's archive, unless it holds just these texts."""
    path, tar = archive(target), tarred(folder)
    # Releases of zlib compress differently: the same texts leave the archive as it is.
    if path.exists() and gzip.decompress(path.read_bytes()) == tar:
        return
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(gzip.compress(tar, mtime=0))


def unpack(target, folder):
    """Writes a target's texts into a folder; of a target that is new there are none."""
    Path(folder).mkdir(parents=True, exist_ok=True)
    if archive(target).exists():
        with tarfile.open(archive(target)) as tar:
            tar.extractall(folder, filter="data")


if __name__ == "__main__":
    commands = {"pack": pack, "unpack": unpack}
    if len(sys.argv) != 4 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    commands[sys.argv[1]](*sys.argv[2:])
