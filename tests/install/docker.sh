#!/bin/sh
# docker.sh [DIR] - carries out the Dockerfile for the last commit in chroots, without a container engine. In the result, the command of
# docs/guide/1-install.md passes a correct solution of the lab and fails a wrong one, without downloading anything.
set -eu
# shellcheck source=tests/install/debian_root.sh
. "$(dirname "$0")/debian_root.sh"

# The shell's `read` joins the lines that end with a backslash, as Docker does. The test is about the steps, so it does not wait for
# the optimizer.
# shellcheck disable=SC2162
while read instruction first second third <&3; do
    case "$instruction $first" in
    'FROM debian:'*) stage=${third:-image} && fresh "$stage" "${first#debian:}" ;;
    'RUN '*) inside "$stage" "export CFLAGS='-O0 -fno-lto'; $first $second $third" ;;
    'COPY .') clone_into "$work/$stage$second" && rm -rf "$work/$stage$second/.git" ;;
    'COPY --from='*) cp -aT "$work/${first#--from=}$second" "$work/$stage$third" ;;
    'ENV '*) environment="export $first;" ;;
    'WORKDIR '*) directory=$first && mkdir "$work/$stage$directory" ;;
    '# '* | ' ') ;;
    *) echo "docker.sh cannot carry out: $instruction $first" && exit 1 ;;
    esac
done 3<Dockerfile

command=$(sed -n "s|^docker run .* -v \"\$PWD:$directory\" .* raftsim \\(raftsim lab .*\\)|\\1|p" docs/guide/1-install.md)
# lab STATUS SEEDS [BUG] - assembles a solution in the mounted directory, and tests it.
lab() {
    expected=$1 seeds=$2 status=0
    shift 2
    rm -rf "$work/image$directory/src"
    sdk/lab/tests/assemble.sh "$work/image$directory" 2025 "$@"
    inside image "$environment cd $directory && GOPROXY=off ${command:?} --seeds $seeds" || status=$?
    [ $status -eq "$expected" ]
}
inside image "${environment:?} /opt/finding.sh raftsim"
lab 0 1..20
lab 1 1..1000 stale
for language in c go python; do inside image "$environment cd $directory && raftsim new-node $language $language >/dev/null"; done
inside image "$environment cd $directory && make -s -C c test && (cd go && go test) && (cd python && pytest -q)"
echo passed
