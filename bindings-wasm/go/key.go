package podstripe

import (
	"encoding/json"
	"unicode/utf8"
)

// A Key is a record key in bytes: Key("order-1"). It is nil for a keyless record.
type Key []byte

// MarshalJSON encodes valid UTF-8 as a string and other keys as numbers. The base64 of [encoding/json] would change the
// key.
func (key Key) MarshalJSON() ([]byte, error) {
	if key == nil {
		return []byte("null"), nil
	}
	if utf8.Valid(key) {
		return json.Marshal(string(key))
	}
	numbers := make([]int, len(key))
	for at, one := range key {
		numbers[at] = int(one)
	}
	return json.Marshal(numbers)
}
