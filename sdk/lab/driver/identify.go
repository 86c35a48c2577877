package driver

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftsimlab/profile"
)

// identifier finds the fields that hold a peer's state. A wrong field would cause false positives, so
// a field must have a plausible name, and have held the right value at every observation of the trial
// run. If several do, it is used only if its name is the most specific one.
type identifier struct {
	fields  []field
	numbers map[string][]field // The remaining candidates for commit, base and base-term.
	votes   []*voteCandidate
	logs    []logCandidate
}

// truth is what a peer's state must be, judging by the calls and messages of its interface.
type truth struct {
	commit, base, last int
	entries            map[int]entry // The solution's own no-ops are missing.
}

type entry struct {
	term    int
	command uint64
}

type voteCandidate struct {
	field
	self     map[int]bool // The peers that have held their own number while sending a request.
	hasOther bool         // A peer has held the number of another.
	none     map[int]bool // The values that are not the number of a peer.
}

type logCandidate struct {
	field
	layout profile.LogLayout
}

// names has the patterns for the path of each field, in lower case, from the most specific one.
var names = map[string][]string{
	"vote":      {`voted?_?(for|to)$`, `voted?_?(for|to)|(^|\.)voted?$`},
	"log":       {`(^|\.)(logs?|(log)?entries)$`, `log|entr`},
	"commit":    {`(^|\.)commit_?index$`, `commit`},
	"base":      {`^[^.]*lastinclude[^.]*$`, `^[^[]*(includ|snap|base|offset|first|start|compact)[^[]*$`, `\[0\]\.\w*(index|idx)$`},
	"base-term": {`^[^.]*lastinclude[^.]*term$`, `^[^[]*(includ|snap|base|offset|first|start|compact)[^[]*term$`, `\[0\]\.\w*term$`},
}

func newIdentifier(root reflect.Type) *identifier {
	id := &identifier{fields: listFields(root), numbers: map[string][]field{}}
	for _, f := range id.fields {
		if f.typ.Kind() == reflect.Slice {
			for _, layout := range layouts(pointee(f.typ.Elem())) {
				id.logs = append(id.logs, logCandidate{f, layout})
			}
			continue
		}
		id.votes = append(id.votes, &voteCandidate{field: f, self: map[int]bool{}, none: map[int]bool{}})
		for _, name := range []string{"commit", "base", "base-term"} {
			id.numbers[name] = append(id.numbers[name], f)
		}
	}
	return id
}

// layouts returns every way in which a slice of this struct could be a log.
func layouts(entry reflect.Type) (all []profile.LogLayout) {
	for term := range entry.NumField() {
		_, isInteger := integer(reflect.Zero(entry.Field(term).Type))
		if !isInteger || !strings.Contains(strings.ToLower(entry.Field(term).Name), "term") {
			continue
		}
		for command := range entry.NumField() {
			if entry.Field(command).Type.Kind() != reflect.Interface {
				continue
			}
			for _, placeholders := range [][2]int{{0, 0}, {0, 1}, {1, 0}, {1, 1}} {
				all = append(all, profile.LogLayout{Term: term, Command: command, Placeholders: placeholders})
			}
		}
	}
	return all
}

// ---- observations ----

// observeVote is called when the peer sends a request, and when it has handled one.
func (id *identifier) observeVote(root reflect.Value, me int, isSending bool) {
	for _, c := range id.votes {
		switch vote := c.number(root); {
		case vote < 0 || vote >= trialPeers:
			c.none[vote] = true
		case vote != me:
			c.hasOther = true
		case isSending:
			c.self[me] = true
		}
	}
}

// observe is called when the peer is at rest.
func (id *identifier) observe(root reflect.Value, t truth) {
	keep := func(name string, value int) {
		id.numbers[name] = slices.DeleteFunc(id.numbers[name], func(f field) bool { return f.index(root) != value })
	}
	keep("commit", t.commit)
	keep("base", t.base)
	if t.base > 0 {
		keep("base-term", t.entries[t.base].term)
	}
	id.logs = slices.DeleteFunc(id.logs, func(c logCandidate) bool { return !t.matches(logView{c.layout, c.value(root), t.base}) })
}

func (t truth) matches(log logView) bool {
	if log.last() != t.last || !log.slice.IsValid() || log.slice.Len() < log.placeholders() {
		return false
	}
	for index := t.base + 1; index <= t.last; index++ {
		term, command := log.entry(index)
		if want, ok := t.entries[index]; command != want.command || ok && term != want.term {
			return false
		}
	}
	return true
}

// ---- the result ----

// candidates returns the paths whose values were right. `leaders` are the peers that have led.
func (id *identifier) candidates(name string, leaders map[int]bool) (paths []string) {
	switch name {
	case "vote":
		for _, c := range id.votes {
			// A field that counts peers from 1 reaches their number.
			isRight := len(leaders) > 1 && c.hasOther && len(c.none) <= 1 && !c.none[trialPeers]
			for leader := range leaders {
				isRight = isRight && c.self[leader]
			}
			if isRight {
				paths = append(paths, c.path)
			}
		}
	case "log":
		for _, c := range id.logs {
			paths = append(paths, c.path)
		}
	default:
		for _, f := range id.numbers[name] {
			paths = append(paths, f.path)
		}
	}
	return slices.Compact(paths)
}

// logShape is the only form of a log that reflection can read.
const logShape = "one slice of structs, each with an integer term and a command of type interface{}"

// meanings says what a field must hold.
var meanings = map[string]string{
	"vote":      "the number of the peer that got the vote, from 0",
	"log":       "the entries",
	"commit":    "the commit index",
	"base":      "the last index that the snapshot covers",
	"base-term": "the term of the last entry that the snapshot covers",
}

// logPaths returns the fields that have the shape of a log.
func (id *identifier) logPaths() (paths []string) {
	for _, f := range id.fields {
		if f.typ.Kind() == reflect.Slice && len(layouts(pointee(f.typ.Elem()))) > 0 {
			paths = append(paths, f.path)
		}
	}
	return paths
}

// advice is for a name without a candidate. --field cannot help with the log then, because identify
// accepts only a log that the trial run has confirmed.
func (id *identifier) advice(name string) string {
	switch paths := id.logPaths(); {
	case name != "log":
		return fmt.Sprintf("if an integer field holds %s, name it with --field %s=FIELD", meanings[name], name)
	case len(paths) == 0:
		return "raftsim can read only " + logShape
	default:
		return "in the trial run, the entries were not at their indexes in " + strings.Join(paths, " or ")
	}
}

// choose returns the path of a field, or else the reason why there is none.
func (id *identifier) choose(name string, candidates []string) (path, doubt string) {
	for _, pattern := range names[name] {
		pattern := regexp.MustCompile(pattern)
		matching := slices.DeleteFunc(slices.Clone(candidates), func(path string) bool { return !pattern.MatchString(strings.ToLower(path)) })
		if len(matching) == 1 {
			return matching[0], ""
		}
		if len(matching) > 1 {
			candidates = matching
			break
		}
	}
	if len(candidates) == 0 {
		return "", fmt.Sprintf("no field behaves like '%s'; %s", name, id.advice(name))
	}
	return "", fmt.Sprintf("'%[1]s' may be %[2]s; if that holds %[3]s, name it with --field %[1]s=FIELD", name, strings.Join(candidates, " or "), meanings[name])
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

// identify sets the fields and the level of the profile. The user's choice of an integer is trusted,
// because its value may be wrong by the very bug that a campaign should find. That of the log must have
// been confirmed, because its layout is unknown otherwise.
func (id *identifier) identify(p *profile.Profile, needed []string, chosen map[string]string, leaders map[int]bool) {
	p.Fields, p.Level, p.Doubt = map[string]string{}, 0, ""
	for _, name := range needed {
		candidates := id.candidates(name, leaders)
		path, doubt := id.choose(name, candidates)
		switch given := chosen[name]; {
		case given == "none":
			path, doubt = "", fmt.Sprintf("--field %s=none was given", name)
		case given != "" && name == "log" && !slices.Contains(candidates, given):
			path, doubt = "", fmt.Sprintf("%s does not hold the entries at their indexes", given)
		case given != "":
			path = given
		}
		if path == "" {
			p.Doubt = doubt
			for _, unused := range profile.FieldNames[1:] {
				delete(p.Fields, unused)
			}
			return
		}
		p.Fields[name], p.Level = path, 1
	}
	if i := slices.IndexFunc(id.logs, func(c logCandidate) bool { return c.path == p.Fields["log"] }); i >= 0 {
		p.Log = id.logs[i].layout
	}
	p.Level = 2
}
