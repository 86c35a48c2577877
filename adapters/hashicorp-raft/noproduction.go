//go:build !production

package main

import (
	"github.com/hashicorp/raft"
	"raftsim"
)

var omittedOptions map[string]bool

func adapt(d raftsim.Declaration) raftsim.Declaration { return d }

// recover reads the store. It bootstraps a new voter in memory, which makes that one atomic write.
func (n *node) recover(settings *raft.Config) parts {
	p := parts{n, n, n, n}
	disk, records, err := raftsim.OpenRecordLog(n.host.Host, "wal")
	raftsim.Must(err)
	for _, data := range records {
		n.add(*decode(data, &record{}))
	}
	if len(records) == 0 && n.config.Voters.Has(n.config.ID) {
		n.bootstrap(settings, p)
		raftsim.Must(disk.Append(encode(&n.record)))
	}
	n.disk, n.appended = disk, len(records)
	return p
}
