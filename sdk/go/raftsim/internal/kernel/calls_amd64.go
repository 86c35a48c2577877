package kernel

import (
	"syscall"
	"time"
)

const (
	sysFstatat       = syscall.SYS_NEWFSTATAT
	sysRenameat2     = 316
	sysGetrandom     = 318
	sysMemfdCreate   = 319
	sysCopyFileRange = 326
	sysStatx         = 332
)

type linkCount = uint64

// serveLegacy has the older forms of calls, which later processors lack.
func (p caller) serveLegacy(c *Call) (int64, error) {
	switch c.Number {
	case syscall.SYS_OPEN:
		return p.open(c.name(0), c.Int(1))
	case syscall.SYS_CREAT:
		return p.open(c.name(0), syscall.O_WRONLY|syscall.O_CREAT|syscall.O_TRUNC)
	case syscall.SYS_DUP2:
		return p.duplicateTo(c.Int(0), c.Int(1))
	case syscall.SYS_MKDIR:
		return 0, p.mkdir(c.name(0))
	case syscall.SYS_UNLINK, syscall.SYS_RMDIR:
		return 0, p.remove(c.name(0), c.Number == syscall.SYS_RMDIR)
	case syscall.SYS_RENAME:
		return 0, p.rename(c.name(0), c.name(1), 0)
	case syscall.SYS_LINK:
		return 0, p.link(c.name(0), c.name(1))
	case syscall.SYS_SYMLINK:
		return 0, p.symlink()
	case syscall.SYS_READLINK:
		return p.readLink(c.name(0), c.Bytes(1))
	case syscall.SYS_STAT, syscall.SYS_LSTAT:
		return 0, p.stat(c.name(0), 0, (*syscall.Stat_t)(c.Pointer(1)))
	case syscall.SYS_ACCESS:
		return 0, p.access(c.name(0), c.Int(1))
	case syscall.SYS_CHMOD, syscall.SYS_CHOWN, syscall.SYS_LCHOWN, syscall.SYS_UTIME, syscall.SYS_UTIMES:
		return 0, p.setAttributes(c.name(0))
	case syscall.SYS_FUTIMESAT:
		return 0, p.setAttributes(c.at(0))
	case syscall.SYS_TIME:
		seconds := time.Now().Unix()
		if out := (*int64)(c.Pointer(0)); out != nil {
			*out = seconds
		}
		return seconds, nil
	}
	return 0, notSimulated
}
