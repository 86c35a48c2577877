// Package profile holds what the builder and the two libraries of a solution tell each other.
package profile

import "time"

// Marker precedes each profile in the output of the trial run, because a node has no access to real
// files. The last profile counts.
const Marker = "\nraftsim-lab-profile: "

// Profile is the result of the trial run.
type Profile struct {
	Rules
	GetStateWaits                       bool   // It needs an answer from another goroutine.
	Part                                Part   // The last part of the lab that is tested.
	WhyLastPart                         string // Why the next part was not detected, if that is known.
	ElectionMin, ElectionMax, Heartbeat time.Duration
	Level                               int
	Fields                              map[string]string // The path of each of FieldNames that was identified.
	Log                                 LogLayout
	BaseOffset                          int      // It is 1 if the field for the base holds the first index after it.
	LeaderRPCs                          []string // The methods that only a leader calls. It is empty if the RPCs do not show votes.
	VoteDoubt                           string   // Why the votes are read from the RPCs instead of a field, if they are.
	Persister                           string   // The path of the course's file that the build replaces.
	Doubt                               string   // Why the level is below 2.
	Failure                             string   // What the solution failed to do in the trial run, if anything.
	Symptom                             string   // What it did instead, if that is known.
	Error                               string   // Why the solution cannot be run, or an option cannot be obeyed.
}

// Rules are the differences between the testers of the editions.
type Rules struct {
	// Until 2020, the tester has no snapshots, so a solution's own code for them stays unused. It also reads
	// applyCh while Make runs, and an empty persister returns nil.
	IsBeforeSnapshots bool
	// Until 2022, the service installs a snapshot of applyCh only if CondInstallSnapshot agrees.
	AsksToInstall bool
	// Until 2021, the service ignores a command at or below the last index that it has applied or installed.
	IgnoresOldCommands bool
	// In 2021, the tester never reads the persister's snapshot, so a solution may save it in a format of its own.
	AllowsWrappedSnapshots bool
}

// Part is a part of the lab, which includes the earlier ones.
type Part string

// The parts.
const (
	Elections   Part = "A"
	Replication Part = "B"
	Persistence Part = "C"
	Snapshots   Part = "D"
)

// FieldNames are the roles of the fields that the driver reads. The base is the last index that the
// snapshot covers.
var FieldNames = []string{"vote", "log", "commit", "base", "base-term"}

// LogLayout describes the slice of entries.
type LogLayout struct {
	Term, Command int // The positions of these fields in an entry.
	// The number of placeholders, 0 or 1, before the entry base+1: without a snapshot, and with one.
	Placeholders [2]int
	// If the slice keeps deleted entries, End is the path of the field that says where the log ends. It
	// holds the last index, or the last position in the slice, plus EndOffset.
	End           string
	EndIsPosition bool
	EndOffset     int
}

// Choices are the user's options, which replace the results of the trial run, and the rules of the edition.
type Choices struct {
	Rules
	Part   Part              // May be empty.
	Fields map[string]string // A path, or "none".
}
