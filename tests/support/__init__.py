"""What the cases share. tests/conftest.py connects it to pytest, and tests/README.md describes the files."""

import os
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DATA = ROOT / "tests/data"
IS_FULL = bool(os.environ.get("FULL"))
