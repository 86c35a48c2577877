# report.awk SOURCES RANGES - prints the line coverage of each file, and writes the unreached lines to the file $UNREACHED.
#
# counters.sh describes SOURCES. A line of RANGES has a file, a first line, a last line and a count. A line is reached if any of its
# ranges is. Comments, lines with only brackets, and generated files do not count.

FNR == NR {
    directory[$1] = $2
    label[$1] = $3
    next
}

{
    if (!($1 in is_listed)) files[++file_count] = $1
    is_listed[$1] = 1
    for (line = $2; line <= $3; line++) hits[$1, line] += $4 > 0
}

# Returns the longest prefix of SOURCES that the file has, or nothing.
function prefix_of(file) {
    while (sub(/\/[^\/]*$/, "", file))
        if (file in directory) return file
    return ""
}

# Fills `text`, and returns the number of lines, or 0 for a generated file.
function read_source(path,    count, status, is_generated) {
    while ((status = getline text[count + 1] <path) > 0)
        if (text[++count] ~ /^\/\/.*(Code generated .* DO NOT EDIT|@generated)/) is_generated = 1
    close(path)
    if (status < 0) print "raftsim: warning: cannot read " path ", so the report omits it" >"/dev/stderr"
    return is_generated ? 0 : count
}

function print_row(name, lines, missed) {
    printf "%7d %9d %6.1f %%  %s\n", lines, missed, 100 * (lines - missed) / lines, name
}

# As in the output of grep, a colon marks an unreached line, and a dash the line before it, which is usually its condition.
function report_file(file, name, count,    line, lines, missed, last) {
    for (line = 1; line <= count; line++) {
        if (!((file, line) in hits) || text[line] !~ /[A-Za-z0-9]/ || text[line] ~ /^[ \t]*\/\//) continue
        lines++
        if (hits[file, line] > 0) continue
        missed++
        if (line > last + 1) print name "-" line - 1 "-" text[line - 1] >unreached
        print name ":" line ":" text[line] >unreached
        last = line
    }
    if (lines > 0) print_row(name, lines, missed)
    all_lines += lines
    all_missed += missed
}

END {
    unreached = ENVIRON["UNREACHED"]
    printf "" >unreached
    printf "\n%7s %9s %8s  %s\n", "lines", "unreached", "reached", "file"
    for (i = 1; i <= file_count; i++) {
        prefix = prefix_of(files[i])
        rest = substr(files[i], length(prefix) + 1)
        if (prefix != "") report_file(files[i], label[prefix] rest, read_source(directory[prefix] rest))
    }
    if (all_lines > 0) print_row("total", all_lines, all_missed)
    print "the unreached lines are in " unreached
}
