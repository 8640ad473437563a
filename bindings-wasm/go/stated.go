package podstripe

import (
	"bytes"
	"encoding/json"
)

// stated is what a field has of which three things may be said: a value, that there is none, or nothing. JSON has the value, null,
// or no field: the zero value is left out by the tag of its field.
type stated[T comparable] struct {
	isSaid, isThere bool
	value           T
}

func none[T comparable]() stated[T] {
	return stated[T]{isSaid: true}
}

func some[T comparable](value T) stated[T] {
	return stated[T]{isSaid: true, isThere: true, value: value}
}

// MarshalJSON writes the value, or null.
func (it stated[T]) MarshalJSON() ([]byte, error) {
	if !it.isThere {
		return []byte("null"), nil
	}
	return json.Marshal(it.value)
}

// UnmarshalJSON reads the value, or null.
func (it *stated[T]) UnmarshalJSON(text []byte) error {
	if bytes.Equal(text, []byte("null")) {
		*it = none[T]()
		return nil
	}
	*it = some(it.value)
	return json.Unmarshal(text, &it.value)
}

// A Rack is a broker's rack. The zero value means unknown, which differs from [NoRack]. Racks are comparable.
type Rack struct{ stated[string] }

// NoRack marks a broker without a rack.
var NoRack = Rack{none[string]()}

// InRack returns the named rack. As in Kafka, "" is a valid name.
func InRack(name string) Rack {
	return Rack{some(name)}
}

// Name returns the rack name, if any.
func (rack Rack) Name() (string, bool) {
	return rack.value, rack.isThere
}

// A Leader is a partition's leader. The zero value means unknown, which differs from [NoLeader]. Leaders are
// comparable.
type Leader struct{ stated[int] }

// NoLeader marks an offline partition.
var NoLeader = Leader{none[int]()}

// LedBy returns the leader with this broker id.
func LedBy(id int) Leader {
	return Leader{some(id)}
}

// ID returns the broker id, if any.
func (leader Leader) ID() (int, bool) {
	return leader.value, leader.isThere
}
