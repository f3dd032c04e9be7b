package labgob

import (
	"encoding/gob"
	"io"
)

func NewEncoder(w io.Writer) *gob.Encoder { return gob.NewEncoder(w) }

func NewDecoder(r io.Reader) *gob.Decoder { return gob.NewDecoder(r) }
