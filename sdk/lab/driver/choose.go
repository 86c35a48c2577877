package driver

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftsimlab/profile"
)

// names has the patterns for the path of each field, in lower case, from the most specific one.
var names = map[string][]string{
	"vote":      {`voted?_?(for|to)$`, `voted?_?(for|to)|(^|\.)voted?$`},
	"log":       {`(^|\.)(logs?|(log)?entries)$`, `log|entr`},
	"commit":    {`(^|\.)commit_?index$`, `commit`},
	"base":      {`^[^.]*lastinclude[^.]*$`, `^[^[]*(includ|snap|base|offset|first|start|compact)[^[]*$`, `\[0\]\.\w*(index|idx)$`},
	"base-term": {`^[^.]*lastinclude[^.]*term$`, `^[^[]*(includ|snap|base|offset|first|start|compact)[^[]*term$`, `\[0\]\.\w*term$`},
	"vote-term": {`vote[^.]*term$|term[^.]*vote[^.]*$`},
	"end":       {`(^|\.)last_?(log_?)?(index|idx)$`, `^[^[]*(last|len|size|count|end|tail|next)[^[]*$`},
}

// logShape is the only form of a log that reflection can read.
const logShape = "one slice of structs, each with an integer field whose name contains 'term', " +
	"and a command of type interface{}"

// meanings says what a field must hold.
var meanings = map[string]string{
	"vote":      "the number of the peer that got the vote, from 0",
	"log":       "the entries",
	"commit":    "the commit index",
	"base":      "the last index that the snapshot covers",
	"base-term": "the term of the last entry that the snapshot covers",
}

// bestNamed returns the paths with the most specific of the plausible names. Of those it keeps the least
// nested ones, because a nested field of the same name is usually a copy, such as the last saved state.
func bestNamed(name string, paths []string) []string {
	depth := func(path string) int { return strings.Count(path, ".") }
	for _, pattern := range names[name] {
		pattern := regexp.MustCompile(pattern)
		matching := slices.DeleteFunc(slices.Clone(paths), func(path string) bool {
			path = strings.ToLower(path)
			return !pattern.MatchString(path) || name == "base" && strings.HasSuffix(path, "term")
		})
		if len(matching) > 0 {
			least := depth(slices.MinFunc(matching, func(a, b string) int { return cmp.Compare(depth(a), depth(b)) }))
			return slices.Compact(slices.DeleteFunc(matching, func(path string) bool { return depth(path) > least }))
		}
	}
	return nil
}

// check returns an error message if the user has named a field that cannot have its role.
func (id *identifier) check(chosen map[string]string) string {
	for _, name := range profile.FieldNames {
		path := chosen[name]
		if f, ok := findField(id.fields, path); path == "" || path == "none" || ok && (f.typ.Kind() == reflect.Slice) == (name == "log") {
			continue
		}
		var paths []string
		for _, f := range id.fields {
			if (f.typ.Kind() == reflect.Slice) == (name == "log") {
				paths = append(paths, f.path)
			}
		}
		if name == "log" && len(paths) == 0 {
			return fmt.Sprintf("--field log=%s: raftsim can read only %s, and no field is one", path, logShape)
		}
		return fmt.Sprintf("--field %s=%s: expected one of: %s", name, path, strings.Join(append(paths, "none"), ", "))
	}
	return ""
}

// identify sets the fields and the level of the profile, whose LeaderRPCs must be set. `leaders` are the
// peers that have led.
func (id *identifier) identify(p *profile.Profile, needed []string, chosen map[string]string, leaders map[int]bool) {
	p.Fields, p.Level, p.Doubt, p.VoteDoubt = map[string]string{}, 0, "", ""
	for _, name := range needed {
		var path, doubt string
		switch given := chosen[name]; {
		case given == "none":
			doubt = fmt.Sprintf("--field %s=none was given", name)
		case name == "vote":
			path, doubt = id.chooseVote(given, leaders)
		case name == "log":
			path, p.Log, doubt = id.chooseLog(given)
		default:
			path, doubt = id.chooseNumber(name, given)
		}
		switch {
		case path != "":
			p.Fields[name] = path
		case name == "vote" && len(p.LeaderRPCs) > 0:
			p.VoteDoubt = doubt
		case name == "vote":
			p.Doubt = "the RPCs do not show the votes, and " + doubt
			return
		default:
			p.Doubt = doubt
			for _, unused := range profile.FieldNames[1:] {
				delete(p.Fields, unused)
			}
			return
		}
		p.Level = 1
	}
	p.Level, p.BaseOffset = 2, 0
	for _, c := range id.numbers["base"] {
		if c.path == p.Fields["base"] && c.flaw == "" {
			p.BaseOffset = c.offset
			break
		}
	}
}

func (id *identifier) chooseVote(given string, leaders map[int]bool) (path, doubt string) {
	var all, right []string
	flaws := map[string]string{}
	for _, c := range id.votes {
		all = append(all, c.path)
		if flaws[c.path] = c.flaw(leaders); flaws[c.path] == "" {
			right = append(right, c.path)
		}
	}
	best := bestNamed("vote", right)
	// A solution that records the term of its vote need not clear the vote in a new term.
	if terms := bestNamed("vote-term", all); given == "" && len(best) == 1 && len(terms) > 0 {
		return "", fmt.Sprintf("%[1]s may hold the vote of an earlier term, as %[2]s suggests; if each new term clears it, "+
			"name it with --field vote=%[1]s", best[0], terms[0])
	}
	return id.chooseInteger("vote", given, best, flaws)
}

// chooseNumber uses a field with an offset only if none holds the value itself.
func (id *identifier) chooseNumber(name, given string) (path, doubt string) {
	var right [2][]string
	flaws := map[string]string{}
	for _, c := range id.numbers[name] {
		if c.flaw == "" {
			right[c.offset] = append(right[c.offset], c.path)
		} else if c.offset == 0 {
			flaws[c.path] = c.flaw
		}
	}
	best := bestNamed(name, right[0])
	if len(best) == 0 {
		best = bestNamed(name, right[1])
	}
	return id.chooseInteger(name, given, best, flaws)
}

// chooseInteger returns a path, or else the reason why there is none. The user's choice is trusted, because
// its value may be wrong by the very bug that a campaign should find.
func (id *identifier) chooseInteger(name, given string, best []string, flaws map[string]string) (path, doubt string) {
	advice := fmt.Sprintf("holds %s, name it with --field %s=FIELD", meanings[name], name)
	switch {
	case given != "":
		return given, ""
	case len(best) == 1:
		return best[0], ""
	case len(best) > 1:
		return "", fmt.Sprintf("'%s' may be %s; if one of them %s", name, strings.Join(best, " or "), advice)
	}
	if rejected := bestNamed(name, slices.Sorted(maps.Keys(flaws))); len(rejected) > 0 {
		return "", fmt.Sprintf("%s %s in the trial run; if that is a bug, or another field %s", rejected[0], flaws[rejected[0]], advice)
	}
	return "", fmt.Sprintf("no field is named like '%s'; if an integer field %s", name, advice)
}

// chooseLog accepts the user's choice only if the trial run has confirmed it, because its layout is unknown
// otherwise.
func (id *identifier) chooseLog(given string) (path string, layout profile.LogLayout, doubt string) {
	var paths []string
	for _, c := range id.logs {
		paths = append(paths, c.path)
	}
	best := bestNamed("log", paths)
	switch {
	case given != "" && !slices.Contains(paths, given):
		return "", layout, fmt.Sprintf("%s does not hold the entries at their indexes", given)
	case given != "":
		path = given
	case len(best) == 1:
		path = best[0]
	case len(paths) > 0:
		// Only the log can hold the right entries, so these are plausible under any name.
		if len(best) == 0 {
			best = slices.Compact(paths)
		}
		return "", layout, fmt.Sprintf("'log' may be %s; if that holds %s, name it with --field log=FIELD", strings.Join(best, " or "), meanings["log"])
	default:
		return "", layout, "no field behaves like 'log'; " + id.explainNoLog()
	}
	layout, isRight := id.chooseLayout(path)
	if !isRight && given == "" {
		return "", layout, fmt.Sprintf("%[1]s kept the entries after a conflict in the trial run, and no single field says where the log ends; "+
			"if the whole slice is the log, that is a bug, which --field log=%[1]s finds", path)
	}
	return path, layout, ""
}

// chooseLayout prefers the whole slice to a field for its end. If neither was right, it returns the whole slice.
func (id *identifier) chooseLayout(path string) (layout profile.LogLayout, isRight bool) {
	candidates := slices.DeleteFunc(slices.Clone(id.logs), func(c *logCandidate) bool { return c.path != path })
	var ends []string
	for _, c := range candidates {
		if c.layout.End == "" && !c.isTooLong {
			return c.layout, true
		}
		ends = append(ends, c.layout.End)
	}
	if best := bestNamed("end", ends); len(best) == 1 {
		return candidates[slices.Index(ends, best[0])].layout, true
	}
	layout = candidates[0].layout
	layout.End, layout.EndIsPosition, layout.EndOffset = "", false, 0
	return layout, false
}

func (id *identifier) explainNoLog() string {
	var paths []string
	for _, f := range id.fields {
		if f.typ.Kind() == reflect.Slice && len(layouts(pointee(f.typ.Elem()))) > 0 {
			paths = append(paths, f.path)
		}
	}
	if len(paths) == 0 {
		return "raftsim can read only " + logShape
	}
	return "in the trial run, the entries were not at their indexes in " + strings.Join(paths, " or ")
}
