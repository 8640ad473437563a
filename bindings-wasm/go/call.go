package podstripe

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
)

// Call invokes a function by name with JSON-encodable arguments and decodes the result into answer, as [json.Unmarshal]
// does. Most functions also have a typed method.
//
// On failure, it returns an [*Error] or the context's error.
func (engine *Engine) Call(ctx context.Context, answer any, name string, arguments ...any) error {
	text, err := engine.send(ctx, "call", append([]any{name}, arguments...))
	if err != nil {
		return err
	}
	return decode(text, answer)
}

// send passes values to an export of the module as a JSON array, and returns the response.
func (engine *Engine) send(ctx context.Context, export string, values []any) ([]byte, error) {
	request, err := json.Marshal(values)
	if err != nil {
		return nil, fmt.Errorf("podstripe: %w", err)
	}
	return engine.answer(ctx, export, request)
}

// decode reads a JSON response into answer, or returns its [*Error].
func decode(text []byte, answer any) error {
	// An object of one field, written without spaces: what is in it need not be looked for.
	text = bytes.TrimSuffix(text, []byte("}"))
	if text, ok := bytes.CutPrefix(text, []byte(`{"answer":`)); ok {
		return json.Unmarshal(text, answer)
	}
	refused := new(Error)
	if err := json.Unmarshal(bytes.TrimPrefix(text, []byte(`{"error":`)), refused); err != nil {
		return fmt.Errorf("podstripe: %w", err)
	}
	return refused
}

// answerOf is Call for a method.
func answerOf[Answer any](ctx context.Context, engine *Engine, name string, arguments ...any) (*Answer, error) {
	answer := new(Answer)
	if err := engine.Call(ctx, answer, name, arguments...); err != nil {
		return nil, err
	}
	return answer, nil
}

// ReadBrokers parses brokers in any supported format. Racks and pods may be given as separate JSON maps: {"canary": [4,
// 5, 6]}.
func (engine *Engine) ReadBrokers(ctx context.Context, text string, maps BrokerMaps) (*BrokersText, error) {
	return answerOf[BrokersText](ctx, engine, "readBrokers", text, maps)
}

// BrokerMaps has the racks and the pods of brokers, each as JSON text or empty.
type BrokerMaps struct {
	Racks string `json:"racks,omitempty"`
	Pods  string `json:"pods,omitempty"`
}

// ExportOptions has the options of the methods that export a result.
type ExportOptions struct {
	// AllowErrors exports a result although it has an error, or although the format leaves out its configs.
	AllowErrors bool `json:"allowErrors,omitzero"`
}

// ToReassignmentJSON converts a [Placement], a [Plan], or its JSON to a kafka-reassign-partitions file. It fails with
// [ErrorExportRefused] if the result has an error.
func (engine *Engine) ToReassignmentJSON(ctx context.Context, placement any) (string, error) {
	return engine.ToReassignmentJSONWith(ctx, placement, ExportOptions{})
}

// ToReassignmentJSONWith is like [Engine.ToReassignmentJSON], but takes options.
func (engine *Engine) ToReassignmentJSONWith(ctx context.Context, placement any, options ExportOptions) (string, error) {
	return text(answerOf[string](ctx, engine, "toReassignmentJson", placement, options))
}

// ToReplicaAssignment returns one topic of a [Placement] or [Plan] as the --replica-assignment argument of
// kafka-topics. The topic may be empty if there is only one. It fails with [ErrorExportRefused] if the result has an
// error.
func (engine *Engine) ToReplicaAssignment(ctx context.Context, placement any, topic string) (string, error) {
	return engine.ToReplicaAssignmentWith(ctx, placement, topic, ExportOptions{})
}

// ToReplicaAssignmentWith is like [Engine.ToReplicaAssignment], but takes options.
func (engine *Engine) ToReplicaAssignmentWith(ctx context.Context, placement any, topic string, options ExportOptions) (string, error) {
	var named *string
	if topic != "" {
		named = &topic
	}
	return text(answerOf[string](ctx, engine, "toReplicaAssignment", placement, named, options))
}

func text(answer *string, err error) (string, error) {
	if err != nil {
		return "", err
	}
	return *answer, nil
}
