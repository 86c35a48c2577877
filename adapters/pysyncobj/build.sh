#!/bin/sh
# build.sh OUTPUT [--version VERSION | --path DIR] - installs PySyncObj, the SDK and the adapter into OUTPUT.d. OUTPUT becomes a link to
# the adapter, because Python finds modules next to the target of a link.
# output: program
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))' || unsupported "the adapter of PySyncObj needs Python 3.15 or later"
if [ -n "$version" ] && ! printf '%s\n' 0.3.11 "$version" | sort -C -V; then
    unsupported "PySyncObj $version is not supported: the adapter needs 0.3.11 or later"
fi

copy_project sdk/python/raftsim
mkdir node
if [ -n "$path" ]; then
    [ -f "$path/pysyncobj/syncobj.py" ] || unsupported "$path is not a checkout of PySyncObj: it has no pysyncobj/syncobj.py"
    copy_files "$path" node pysyncobj
else
    if [ -n "$version" ]; then set -- "pysyncobj==$version"; else set -- --require-hashes -r requirements.txt; fi
    if ! python3 -m pip install --quiet --disable-pip-version-check --no-deps --no-compile --target node "$@" >log 2>&1; then
        # Without a connection to the index, pip lists no versions at all.
        if [ -n "$version" ] && grep -qE 'requirement pysyncobj==.*from versions: [0-9]|Invalid requirement' log; then
            unsupported "PySyncObj $version is not a release on PyPI"
        fi
        cat log >&2
        exit 1
    fi
fi
cp -R adapter.py ../../sdk/python/raftsim node
rm -rf "$output.d"
mv node "$output.d"
ln -sf "${output##*/}.d/adapter.py" "$output"
