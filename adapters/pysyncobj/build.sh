#!/bin/sh
# build.sh OUTPUT - installs PySyncObj from PyPI, the SDK and the adapter into OUTPUT.d. OUTPUT becomes a link to the adapter, because
# Python finds modules next to the target of a link.
# output: program
set -eu
here=$(dirname "$(realpath "$0")")
rm -rf "$1.d"
python3 -m pip install --quiet --disable-pip-version-check --no-deps --require-hashes --target "$1.d" -r "$here/requirements.txt"
cp -r "$here/adapter.py" "$here/../../sdk/python/raftsim" "$1.d"
ln -sf "$(basename "$1").d/adapter.py" "$1"
