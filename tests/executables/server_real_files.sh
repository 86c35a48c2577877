#!/bin/sh
# server_real_files.sh RAFTSIM - raftsim finds the user's Python and its libraries, and names a real file that it hides, skips or finds changed.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3
python=$(python3 -c 'import os, sys; print(os.path.realpath(sys._base_executable))')
library=lib/$("$python" -c 'import sys; print("python%d.%d" % sys.version_info[:2])')/site-packages

# ---- the PATH ----

mkdir shims binaries && cp probe binaries/server && printf '#!/bin/sh\nexit 1\n' >shims/server && chmod +x shims/server
describe 'server wait'
command_exits 0 env PATH="$work/shims:$work/binaries:$PATH" "$raftsim" replay wait.scn --node test.server
prints "the shell would run $work/shims/server, which is a script, so raftsim runs $work/binaries/server"
command_exits 0 env PATH="binaries:$work/shims:$PATH" "$raftsim" replay wait.scn --node test.server
equal "$(cat err)" '' 'the warnings if the binary comes first'

# ---- Python ----

template project client.py '/^from __future__/a import mydb'
printf '%s\n' 'cluster 1' 'run 3s' 'put n1 k1 v1' 'expect result n1 k1 ok within 1s' >put.scn
# replay_with CODE VARIABLE=VALUE...
replay_with() {
    code=$1
    shift
    command_exits "$code" env "$@" "$raftsim" replay put.scn --node project/sample.server
}

# Like uv, the last two name their installation by a link.
ln -s "${python%/bin/*}" installation
while read -r environment program copies; do
    # shellcheck disable=SC2086 # The option may be absent.
    command_exits 0 "$program" -m venv --without-pip $copies "$environment"
    [ "$program" = "$python" ] || sed -i "s|^home = .*|home = $work/installation/bin|" "$environment/pyvenv.cfg"
    touch "$environment/$library/mydb.py"
    replay_with 0 PATH="$work/$environment/bin:$PATH"
done <<END
plain $python
project/.venv installation/bin/${python##*/}
copied installation/bin/${python##*/} --copies
END

# An editable installation and the user's own directory are hidden.
mkdir sources && mv "plain/$library/mydb.py" sources && echo "$work/sources" >"plain/$library/mydb.pth"
replay_with 2 PATH="$work/plain/bin:$PATH"
prints ModuleNotFoundError "the real directory $work/sources"
mkdir -p "h/.local/$library" system && cp sources/mydb.py "h/.local/$library" && ln -s "$python" system/python3
replay_with 2 HOME="$work/h" PATH="$work/system:$PATH"
prints ModuleNotFoundError "the real directory $work/h/.local/lib"
printf '%s\n' '[files]' "/.local = $work/h/.local" >>project/sample.server
replay_with 0 HOME="$work/h" PATH="$work/system:$PATH"

# ---- a replay ----

# This server dies after a time that depends on a real file and on a real directory.
mkdir changing && cd changing || exit 1
cat >server.py <<'END'
import os, time
time.sleep(2 + int(open("/project/delay").read()) + len(os.listdir("/project/notes")))
os.abort()
END
mkdir notes && echo 1 >delay && cp ../probe .
describe 'python3 -S /project/server.py'
cd .. || exit 1
exits 1 run --node changing/test.server --nodes 1 --seed 1 --no-shrink
set -- replay raftsim-out/*.run --node changing/test.server
expect 1 'reproduced the finding' "$@"
echo 4 >changing/delay && expect 3 "$work/changing/delay has other contents" "$@"
equal "$(grep -c 'rdrand\|nondeterminism\|notes' err)" 0 'the lines that blame anything else'
echo 1 >changing/delay && touch changing/notes/1 changing/notes/2 changing/notes/3
expect 3 "$work/changing/notes has gained or lost a name" "$@"

# The files of a project that has moved are the same.
rm changing/notes/* && echo 4 >changing/delay && mv changing moved
expect 3 "$work/changing/delay can no longer be read" replay raftsim-out/*.run --node moved/test.server
equal "$(grep -c 'can no longer be read' err)" 1 'the files that are named'
finish
