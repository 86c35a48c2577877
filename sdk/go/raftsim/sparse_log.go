package raftsim

import "sort"

// SparseLog holds entries by their index, for the storage interface of a library. It may have gaps, as a
// log does that a library keeps below a snapshot. It is a slice in the order of the indexes, so any
// encoder can store it.
type SparseLog[T any] []Indexed[T]

// Indexed is an element of a [SparseLog].
type Indexed[T any] struct {
	Index uint64
	Entry T
}

// First returns the lowest index, or 0 if the log is empty.
func (l SparseLog[T]) First() uint64 {
	if len(l) == 0 {
		return 0
	}
	return l[0].Index
}

// Last returns the highest index, or 0 if the log is empty.
func (l SparseLog[T]) Last() uint64 {
	if len(l) == 0 {
		return 0
	}
	return l[len(l)-1].Index
}

// Get returns an entry, which is valid until the log changes, or nil.
func (l SparseLog[T]) Get(index uint64) *T {
	if i := l.position(index); i < len(l) && l[i].Index == index {
		return &l[i].Entry
	}
	return nil
}

// Put adds or replaces one entry, and keeps those after it.
func (l *SparseLog[T]) Put(index uint64, entry T) {
	i := l.position(index)
	if i == len(*l) || (*l)[i].Index != index {
		*l = append(*l, Indexed[T]{})
		copy((*l)[i+1:], (*l)[i:])
	}
	(*l)[i] = Indexed[T]{index, entry}
}

// Delete removes the entries from..to, including both.
func (l *SparseLog[T]) Delete(from, to uint64) {
	first := l.position(from)
	end := first
	for end < len(*l) && (*l)[end].Index <= to {
		end++
	}
	if end > first {
		*l = append((*l)[:first], (*l)[end:]...)
	}
}

// position returns the number of entries below the index. Most calls are for an entry after the last
// gap, which needs no search.
func (l SparseLog[T]) position(index uint64) int {
	if back := l.Last() - index; back < uint64(len(l)) && l[len(l)-1-int(back)].Index == index {
		return len(l) - 1 - int(back)
	}
	return sort.Search(len(l), func(i int) bool { return l[i].Index >= index })
}
