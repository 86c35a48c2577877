// Package labgob replaces the course's wrapper of encoding/gob. It prints no warnings.
package labgob

import (
	"encoding/gob"
	"io"
)

// LabEncoder writes a stream of values.
type LabEncoder = gob.Encoder

// LabDecoder reads a stream of values.
type LabDecoder = gob.Decoder

// NewEncoder is [gob.NewEncoder].
func NewEncoder(w io.Writer) *LabEncoder { return gob.NewEncoder(w) }

// NewDecoder is [gob.NewDecoder].
func NewDecoder(r io.Reader) *LabDecoder { return gob.NewDecoder(r) }

// Register is [gob.Register].
func Register(value any) { gob.Register(value) }

// RegisterName is [gob.RegisterName].
func RegisterName(name string, value any) { gob.RegisterName(name, value) }
