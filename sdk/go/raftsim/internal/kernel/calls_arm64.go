package kernel

import "syscall"

const (
	sysFstatat       = syscall.SYS_FSTATAT
	sysRenameat2     = syscall.SYS_RENAMEAT2
	sysGetrandom     = syscall.SYS_GETRANDOM
	sysMemfdCreate   = 279
	sysCopyFileRange = 285
	sysStatx         = 291
)

type linkCount = uint32

func (caller) serveLegacy(*Call) (int64, error) { return 0, notSimulated }
