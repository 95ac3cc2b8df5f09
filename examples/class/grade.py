"""Checks a folder of Python consensus algorithms, and writes one feedback file per student.

Usage: python grade.py SUBMISSIONS FEEDBACK

Submissions are NOT sandboxed. Run this in a container or a virtual machine.
"""

from __future__ import annotations

import csv
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

SIZES = [(3, 1), (4, 2)]  # (n, f), smallest first, because small counterexamples are clearer
LIMITS = "--timeout 5 --limit 1000000"
VERDICTS = {0: "proven", 1: "refuted", 2: "error", 3: "incomplete"}  # by exit code


def check(sameview: str, submission: Path) -> tuple[str, str]:
    """Returns the verdict and the report for the first size that fails, or for the last size."""
    # A private folder keeps a submission from shadowing a module that another one imports.
    with tempfile.TemporaryDirectory() as folder:
        shutil.copyfile(submission, Path(folder, "consensus.py"))
        for n, f in SIZES:
            # -r overrides rounds(n, f), so a submission cannot take extra rounds.
            arguments = f"refute consensus.py -n {n} -f {f} -r {f + 1} --exhaustive {LIMITS}"
            result = subprocess.run(
                [sameview, *arguments.split()],
                cwd=folder,
                capture_output=True,
                encoding="utf-8",
                errors="replace",
                check=False,
            )
            if result.returncode != 0:
                break
    return VERDICTS.get(result.returncode, "error"), result.stdout + result.stderr


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sameview = shutil.which("sameview")  # finds sameview.cmd on Windows
    if sameview is None:
        sys.exit("cannot find sameview on the PATH")
    submissions, feedback = sorted(Path(sys.argv[1]).glob("*.py")), Path(sys.argv[2])
    if not submissions:
        sys.exit(f"there are no .py files in {sys.argv[1]}")
    feedback.mkdir(parents=True, exist_ok=True)
    table = csv.writer(sys.stdout, lineterminator="\n")
    table.writerow(["submission", "verdict"])
    for submission in submissions:
        verdict, report = check(str(Path(sameview).absolute()), submission)
        (feedback / f"{submission.stem}.txt").write_text(report, encoding="utf-8")
        table.writerow([submission.stem, verdict])


if __name__ == "__main__":
    main()
