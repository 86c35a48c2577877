#!/bin/sh
# rotation.sh FILE NUMBER - copies the names of tests from its input, without those that the commit with this number omits.
# FILE has the format of .ci/rotation. tests/conftest.py selects the cases of its topics.
set -eu
awk -v number="$2" '
    FILENAME != "-" {
        if (/^#/ || NF == 0) next
        is_topic = $2 ~ /^[0-9]+$/
        for (i = 1; i <= (is_topic ? 1 : NF); i++) runs[$i] = is_topic || i - 1 == number % NF
        next
    }
    { exists[$0] = 1 }
    !($0 in runs) || runs[$0]
    END {
        for (name in runs) if (!(name in exists)) { print "rotation.sh: there is no long test " name >"/dev/stderr"; status = 1 }
        exit status
    }' "$1" -
