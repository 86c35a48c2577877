package goroutines

import "raftsim/internal/scheduler"

func init() { scheduler.BeforeEffect = writeBackMappings }

// writeBackMappings hands the stores to the running node's mappings to its disk. Status and Entry must not
// change the disk, so their stores wait for the next event.
func writeBackMappings() {
	if current == nil || current.process.reports != nil {
		return
	}
	if err := current.kernel.WriteBack(); err != nil {
		current.process.fail("mapping exceeds a limit", "the disk cannot take the stores to a mapping")
	}
}
