# The filters that the commands of golden files use.
# shellcheck shell=sh

# paragraph PATTERN - prints each line that matches the extended regular expression, with the lines that are indented below it.
# If no line matches, its status is 9, which raftsim never has.
paragraph() {
    PATTERN=$1 awk '
        { indent = match($0, /[^ ]/) }
        indent <= head { head = 0 }
        !head && $0 ~ ENVIRON["PATTERN"] { head = indent; found = 1 }
        head
        END { exit found ? 0 : 9 }'
}

# mask [TEXT] - replaces each number and the id of each node with #, except within TEXT. It drops the padding of the numbers too.
mask() {
    # A line break stands for TEXT in the meantime.
    sed -E -e "${1:+s/\\b$1\\b/\\n/g}" -e 's/0x[0-9a-f]+|[0-9]+([.,][0-9]+)*[kM]?/#/g; s/ +#/ #/g' -e "s/\\n/${1-}/g"
}
