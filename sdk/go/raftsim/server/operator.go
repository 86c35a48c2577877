package server

// This file makes the maintenance calls, and replaces a member.

import (
	"context"
	"os"
	"sort"
	"time"

	"raftsim"
	"raftsim/internal/scheduler"
)

// raftsim knows this name. It does not see who is a member, so in these runs it requires progress only with all nodes up.
const replaceOption = "replace-member"

// A replacement is in progress while only the first of these files exists. Each crash in that time starts
// it again, as an operator would with a new member that has not come up.
const replacementBegun, replacementDone = "/replacement-begun", "/replacement-done"

// startOperator follows Driver.Start, or in a setup phase the first value that the server stores or shows.
func (p *process[C]) startOperator() {
	if p.hasOperator {
		return
	}
	p.hasOperator = true
	var enabled []string
	for i, name := range p.driver.maintenanceNames() {
		if p.host.Option(name) != 0 {
			enabled = append(enabled, name)
			go p.maintain(name, i)
		}
	}
	// A long stall is a window in rare code, which the periodic calls would often miss. Some stalls get no call.
	p.host.AtLongStall(func(random uint64) {
		if i := int(random % uint64(len(enabled)+1)); i < len(enabled) {
			p.callMaintenance(enabled[i])
		}
	})
	if p.node.Joins {
		p.createDurably(replacementDone)
	} else if p.isReplaced() && !p.exists(replacementBegun) {
		go p.beginReplacement()
	}
}

func (d *Driver[C]) maintenanceNames() (names []string) {
	for name := range d.Maintenance {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

// maintain has a random stream for each call, so that shrinking can remove one without moving the others.
// The calls become rarer in a long run, because most of them copy all values.
func (p *process[C]) maintain(name string, stream int) {
	const valuesPerPause = 256
	for random := p.config.Seed + uint64(stream); ; {
		random = scheduler.Mix(random)
		time.Sleep(time.Duration(random%uint64(2*p.driver.ElectionTimeout)) * time.Duration(1+len(p.history.records)/valuesPerPause))
		p.callMaintenance(name)
	}
}

func (p *process[C]) callMaintenance(name string) {
	if p.isStopping || p.isMaintaining[name] {
		return
	}
	p.isMaintaining[name] = true
	defer delete(p.isMaintaining, name)
	p.host.Logf("%s begins", name)
	if p.call(name, func(ctx context.Context) error { return p.driver.Maintenance[name](ctx, p.client) }) {
		p.host.Logf("%s has ended", name)
	}
}

// isReplaced requires three nodes, so that the others are a majority whether or not this one is a member.
func (p *process[C]) isReplaced() bool {
	return p.driver.Leave != nil && p.host.Option(replaceOption) != 0 && p.config.ID == 1 && len(p.node.Nodes) >= 3
}

func (p *process[C]) beginReplacement() {
	time.Sleep(p.driver.ElectionTimeout) // Any setup phase has ended by then.
	p.createDurably(replacementBegun)
	p.leave()
	p.host.Exit()
}

// resumeReplacement returns true if the node is no member and has no files, and so must join.
func (p *process[C]) resumeReplacement() bool {
	if !p.exists(replacementBegun) || p.exists(replacementDone) {
		return false
	}
	p.leave()
	raftsim.Must(os.RemoveAll(p.node.Dir))
	raftsim.Must(p.host.SyncDir("."))
	return true
}

func (p *process[C]) leave() {
	for !p.call("Leave", func(ctx context.Context) error { return p.driver.Leave(ctx, &p.node) }) {
		time.Sleep(p.driver.ElectionTimeout / 2)
	}
	p.host.Logf("%s has left the cluster", p.node.Name)
}

// exists makes the file durable, because the process that created it may have been killed before its sync.
func (p *process[C]) exists(path string) bool {
	_, err := os.Stat(path)
	if err == nil {
		p.createDurably(path)
	}
	return err == nil
}

func (p *process[C]) createDurably(path string) {
	file := raftsim.Get(os.Create(path))
	defer file.Close()
	raftsim.Must(file.Sync())
	p.syncRoot()
}
