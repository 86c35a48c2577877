#!/bin/sh
# server_descriptions.sh RAFTSIM - a description becomes commands and files, and each mistake in it or in its programs gets a clear error.
# suite: all
# also: sanitizers
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"

printf '%s\n' 'cluster 3' 'run 1s' >three.scn
describe "./probe words {id}/{count} 'a b' \"c\\\"\" d\\ e {each:n#} {others :-j#} {each;:{x:#}} {size} k{v=1}" '[options]' 'size = 7, 8' \
    '[n2]' 'server = ./probe words' '# A comment.' '    second'
simulate three.scn
for word in 1/3 3/3 'a b' 'c"' 'd e' n1,n2,n3 -j2 '{x:1};{x:2};{x:3}' 7 'k{v=1}' second; do has simulated "<$word>"; done
lacks simulated '<2/3>'

printf '%s\n' "server = ./probe words '>a' \\\$B" '  size=1 [a]' 'client = ./probe wait' 'election-timeout = 500 ms' >test.server
simulate wait.scn
for word in '>a' \$B size=1 '[a]'; do has simulated "<$word>"; done

echo 'id {id} {other}' >pattern
describe './probe cat /etc/a /etc/b' '[files]' '/etc/a = pattern' '[templates]' '/etc/b = pattern'
simulate wait.scn
equal "$(grep . simulated)" "$(printf 'id {id} {other}\nid 1 {other}')" 'the files'

# The setup runs once, and its files survive a power loss.
printf '%s\n' 'cluster 1' 'run 1s' 'crash n1' 'restart n1' 'run 1s' >restart.scn
describe './probe cat f' 'setup = ./probe append'
simulate restart.scn
equal "$(cat simulated)" "$(printf '<set up>\n<set up>')" 'the file of the setup'

mkdir 'my project' && cp probe 'my project/my probe'
printf '\357\273\277server = "./my probe" words\r\n  last\r\nclient = ../probe wait\r\nelection-timeout = 1s\r\n' >'my project/my test.server'
expect 0 '<last>' replay wait.scn --node 'my project/my test.server' --trace

printf '%s\n' 'node test.server' 'cluster 1' 'run 1s' >named.scn
expect 2 'which a file cannot start' replay named.scn
exits 0 replay named.scn --node test.server

echo '#!/bin/sh' >script
while IFS='|' read -r command first second message; do
    describe "$command" "$first" "$second"
    rejects "$message" run --node test.server
done <<'END'
./absent|||line 1: cannot find the program './absent'
./script|||line 1: './script' is no binary
A=1|||line 1: the command names no program
./probe 'a|||line 1: a quote is not closed
./probe {ids}|||line 1: {ids} is no placeholder or option
./probe|words||line 4: expected KEY = VALUE
./probe|colour = red||line 4: unknown key 'colour'
./probe|message = a.py||line 4: unknown key 'message'; did you mean 'messages'?
./probe|restart_after = 1||did you mean 'restart-after'?
./probe|[options]|nodes = 3|line 5: 'nodes' belongs before the first section
./probe|[files]|voters = 3|line 5: 'voters' belongs before the first section
./probe|[n1]|allows = early-faults|line 5: 'allows' belongs before the first section
./probe|[n1]|colour = red|line 5: a node's section has only server
./probe|[files]|a = probe|line 5: expected an absolute path
./probe|client = ./probe||line 4: 'client' is given twice
./probe|operations = scan||line 4: 'scan' is none of put get
./probe|allows = repeated-writes|operations = cas|cas has no reliable result
./probe|own-operations = get||line 4: 'get' belongs under operations
./probe|own-operations = a b c d e f g h i||line 4: there may be 8 operations
./probe|voters = 0||line 4: expected a number from 1 to 63
./probe|[n64]||line 4: expected [options]
./probe|[options]|size = 1|line 5: expected 2 to 8 numbers
./probe|[options]|size = 10,000 4|line 5: '10,000 4' has a comma between digits
./probe|[options]|size = 10 000 4|line 5: '10 000 4' has a number with a leading zero
./probe|setup = ./probe|  requires = no-crashes|line 5: 'requires = no-crashes' is indented
./probe|setup = ./probe|  requires=no-crashes|would continue the value of 'setup'
./probe|setup = ./probe|  requires: no-crashes|would continue the value of 'setup'
./probe|setup = ./probe|  require = no-crashes|would continue the value of 'setup'
./probe|setup = ./probe|  [options]|line 5: '[options]' is indented
./probe|setup = ./probe \|  words|line 4: remove the final backslash
./probe >log|||line 1: no shell runs the command, so the program would get '>log'
./probe “a b”|||line 1: U+201C only looks like
./probe 2>&1|||the program would get '2>&1'
./probe --home=$HOME|||the program would get '$HOME'
./probe|own-operations = compact # rarely||line 4: '# rarely' is part of the value of 'own-operations'
./probe|own-operations = compact ; rarely||line 4: ';' is no name
./probe|[files]|/a = absent|line 5: cannot read absent
./probe|[templates]|/a = probe|line 5: a template is less than 64 KiB of text
END
describe ./probe 'nodes = 3 # mine'
expect 2 "line 4: '# mine' is part of the value of 'nodes'" run --node test.server
describe './probe wait # mine'
expect 0 "line 1: '# mine' is part of the value of 'server'" replay wait.scn --node test.server
describe "./probe wait a#b ' # c'"
exits 0 replay wait.scn --node test.server
lacks err 'a comment'
: >empty.server && head -c 100 probe >binary.server && head -c 65537 /dev/zero | tr '\0' '#' >large.server && mkdir directory.server
rejects "it lacks the line 'server = ...'" run --node empty.server
rejects 'line 1 is not text in UTF-8' run --node binary.server
rejects 'larger than 64 KiB' run --node large.server
rejects 'Is a directory' run --node directory.server
rejects 'No such file' run --node absent.server

head -c 2000 probe >truncated
while IFS='|' read -r line message; do
    describe './probe wait' '[n1]' "$line"
    expect 2 "$message" run --node test.server --nodes 1 -j 1
done <<'END'
server = ./truncated|cannot load /project/truncated
client = ./probe words hello|the client prints '<hello>', which answers no request
client = ./probe fail 0|the client exits with status 3
setup = ./probe fail 0|the setup exits with status 3
server = ./probe fail 0|the server exits with status 3
END
prints '| last words'
expect 2 '| last words' replay wait.scn --node test.server
finish
