package podstripe

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// An Error describes a failed call. Match on its code, and show its message to the user.
type Error struct {
	Code ErrorCode `json:"code"`
	// The Kafka protocol error code, if any.
	KafkaCode *int   `json:"kafkaCode,omitempty"`
	Message   string `json:"message"`
	// The path of the offending request field, such as topics[0].partitions.
	Field string `json:"field,omitempty"`
	// The offending value, as JSON.
	Value string   `json:"value,omitempty"`
	Topic string   `json:"topic,omitempty"`
	Pods  []string `json:"pods,omitempty"`
	// The numbers involved, by name: replicationFactor, brokers, partition, line and others.
	Numbers map[string]int64 `json:"-"`

	text  []byte
	cause error
}

func (err *Error) Error() string {
	return err.Message
}

// Unwrap returns the WebAssembly runtime's error, if the engine stopped.
func (err *Error) Unwrap() error {
	return err.cause
}

// MarshalJSON returns the core's JSON for the error, identical across languages.
func (err *Error) MarshalJSON() ([]byte, error) {
	if err.text != nil {
		return err.text, nil
	}
	type fields Error
	return json.Marshal((*fields)(err))
}

// UnmarshalJSON decodes the core's JSON, in which the numbers are top-level fields.
func (err *Error) UnmarshalJSON(text []byte) error {
	err.text = bytes.Clone(text)
	type fields Error
	if cause := json.Unmarshal(text, (*fields)(err)); cause != nil {
		return cause
	}
	var all map[string]any
	if cause := json.Unmarshal(text, &all); cause != nil {
		return cause
	}
	delete(all, "kafkaCode")
	for name, value := range all {
		if number, ok := value.(float64); ok {
			if err.Numbers == nil {
				err.Numbers = map[string]int64{}
			}
			err.Numbers[name] = int64(number)
		}
	}
	return nil
}

// stopped is the error of an engine that ended in the middle of a call, which is a bug or a lack of memory.
func stopped(cause error) *Error {
	return &Error{
		Code:      ErrorInternalError,
		KafkaCode: new(-1),
		Message:   fmt.Sprintf("a bug in podstripe, please report it: the engine stopped (%v)", cause),
		cause:     cause,
	}
}
