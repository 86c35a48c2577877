#!/bin/sh
# released_interface.sh RAFTSIM - every command, option, JSON field and listed name of each release still exists.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
released=$root/tests/compat/released

# Each line of a file `options` has a command and its options.
for file in "$released"/*/options; do
    while read -r command options; do
        exits 0 help "$command"
        for option in $options; do
            grep -q -e "--$option " out && continue
            # A renamed option is not listed. It is followed by the help, or rejects "--help" as its value.
            "$raftsim" "$command" "--$option" --help >renamed 2>&1
            grep -q -e "^usage" -e "'--help'" -i renamed || fail "raftsim $command has no option --$option"
        done
    done <"$file"
done

# A file in `lists` is the output of `raftsim list` for that topic. Each row begins with a name.
names() { awk '{ print $1 }' "$1" | sort -u; }
for file in "$released"/*/lists/*; do
    exits 0 list "${file##*/}"
    names out >current
    equal "$(names "$file" | comm -23 - current | xargs)" "" "the missing names of raftsim list ${file##*/}"
done

# A finding lists only the events of its own run, which differs between versions. This error lists all of them.
echo 'panic/* | A reason | | when no-such-event' >known.txt
exits 2 run --known known.txt
events=$(sed 's/.* crash,/crash,/; s/ //g' err)

# later_seeds COMMAND ROUND - prints the option that replaces the seeds of the command, after round 0.
later_seeds() {
    case $2:$1 in
    0:*) ;;
    *--seeds*) echo "--seeds $(($2 * 50 + 1))..$(($2 * 50 + 50))" ;;
    *) echo "--seed $(($2 + 1))" ;;
    esac
}

# A file `json` has pairs of lines: a command, and the names of the fields that it printed. The members of `exemptions`, `exempted_cases`
# and `rule_cases` are not among them, because they depend on the runs. Most releases have the same commands, and each runs only once.
cp "$released"/f9b74b4/P01.scn .
for file in "$released"/*/json; do
    while read -r command && read -r names; do
        missing="(\"$names\" | split(\",\")) - (\"$events\" | split(\",\"))"
        # The members of `set` are the overridden settings. Up to 0.6.0, --base implied this one.
        case $command in run*--base*) command="$command --set warm-up=0" ;; esac
        # Some fields occur only in some runs, so a campaign continues with further seeds while any is missing.
        for round in $(seq 0 30); do
            output=$(echo "$command" | cksum | tr ' ' -)-$round.json
            # shellcheck disable=SC2046,SC2086 # The command and the option are lists of words.
            [ -f "$output" ] || "$raftsim" $command $(later_seeds "$command" "$round") --format json >"$output" 2>err </dev/null
            missing=$(query "$missing - [.. | objects | keys[]]" "$output")
            if [ "$missing" = "[]" ] || [ "${command%% *}" != run ]; then break; fi
        done
        equal "$missing" "[]" "the missing fields of raftsim $command"
    done <"$file"
done
finish
