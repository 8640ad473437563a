package podstripe

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// Rows that every language answers alike. Their READMEs say what is in them.
const (
	answers  = "../../tests/answers/table.jsonl"
	badInput = "../../tests/bad-input/table.json"
	examples = "../../examples/data/"
)

type row struct {
	Name      string
	Call      string
	Arguments []json.RawMessage
	Answer    json.RawMessage
	Error     json.RawMessage
}

func rows(t *testing.T) []row {
	t.Helper()
	file, err := os.Open(answers)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var rows []row
	lines := json.NewDecoder(bufio.NewReader(file))
	for lines.More() {
		var next row
		if err := lines.Decode(&next); err != nil {
			t.Fatal(err)
		}
		rows = append(rows, next)
	}
	return rows
}

func TestAnswersAreThoseOfEveryLanguage(t *testing.T) {
	engine := ready(t)
	for _, row := range rows(t) {
		var answer json.RawMessage
		err := engine.Call(t.Context(), &answer, row.Call, anyOf(row.Arguments)...)
		if refused := new(Error); errors.As(err, &refused) {
			expected := new(Error)
			if err := json.Unmarshal(row.Error, expected); err != nil || !reflect.DeepEqual(refused, expected) {
				t.Errorf("%s: %#v is not %s", row.Name, refused, row.Error)
			}
		} else if err != nil {
			t.Errorf("%s: %v", row.Name, err)
		} else if !bytes.Equal(answer, row.Answer) {
			t.Errorf("%s:\n%s is not\n%s", row.Name, answer, row.Answer)
		}
	}
}

// Each answer of a call with a method fits its type, which has every field and gives back what it has read.
func TestTypesHaveEveryField(t *testing.T) {
	engine := reflect.TypeFor[*Engine]()
	seen := map[string]bool{}
	for _, row := range rows(t) {
		method, ok := engine.MethodByName(strings.ToUpper(row.Call[:1]) + row.Call[1:])
		if !ok || row.Answer == nil {
			continue
		}
		seen[row.Call] = true
		strict := json.NewDecoder(bytes.NewReader(row.Answer))
		strict.DisallowUnknownFields()
		answer := reflect.New(method.Type.Out(0)).Interface()
		if err := strict.Decode(answer); err != nil {
			t.Errorf("%s: %s: %v", row.Name, row.Call, err)
		} else if again := plain(t, answer); !reflect.DeepEqual(again, plain(t, row.Answer)) {
			t.Errorf("%s: %s: %v is not %s", row.Name, row.Call, again, row.Answer)
		}
	}
	if len(seen) < 15 {
		t.Errorf("only %v", seen)
	}
}

// Each request has the fields that the core knows, and no other.
func TestRequestsHaveTheFieldsOfTheCore(t *testing.T) {
	engine := reflect.TypeFor[*Engine]()
	for at := range engine.NumMethod() {
		method := engine.Method(at)
		if method.Type.NumIn() != 3 || method.Type.In(2).Kind() != reflect.Struct {
			continue
		}
		var own []string
		for _, field := range reflect.VisibleFields(method.Type.In(2)) {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			own = append(own, name)
		}
		// PlaceFlat takes the request of Place.
		call := strings.ToLower(method.Name[:1]) + strings.TrimSuffix(method.Name[1:], "Flat")
		// An error names them all.
		err := ready(t).Call(t.Context(), new(any), call, map[string]bool{"?": true})
		_, known, _ := strings.Cut(fmt.Sprint(err), "unknown field; ")
		_, known, _ = strings.Cut(known, " has ")
		fields := strings.Split(known, ", ")
		slices.Sort(own)
		slices.Sort(fields)
		if !slices.Equal(own, fields) {
			t.Errorf("%s: the type has %v, the core %v", call, own, fields)
		}
	}
}

// plain gives data as JSON has it, without the order of fields. Of a broker's pod, null says no more than a field that is not there.
func plain(t *testing.T, data any) any {
	t.Helper()
	text, err := json.Marshal(data)
	if err != nil {
		t.Fatal(err)
	}
	var read any
	if err := json.Unmarshal(bytes.ReplaceAll(text, []byte(`"pod":null,`), nil), &read); err != nil {
		t.Fatal(err)
	}
	return read
}

// What Parse reads of a text says all that the text does.
func TestTopicsThatWereParsedAreTheText(t *testing.T) {
	engine := ready(t)
	brokers, err := os.ReadFile(examples + "kafka-4.4/list-endpoints.txt")
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob(examples + "*/*")
	if err != nil {
		t.Fatal(err)
	}
	audited := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		document, err := engine.Parse(t.Context(), ParseRequest{Text: string(text)})
		if err != nil || len(document.Topics) == 0 || document.Topics[0].Partitions[0].Leader == (Leader{}) {
			continue
		}
		audited++
		audit := func(current any) *Audit {
			request := AuditRequest{Brokers: string(brokers), Current: current}
			if document.LogDirs != nil {
				// Sizes and disk capacities are not part of the topics.
				request.LogDirs = string(text)
			}
			answer, err := engine.Audit(t.Context(), request)
			if err != nil {
				t.Fatalf("%s: %v", file, err)
			}
			// How a text was read.
			answer.Notes = nil
			return answer
		}
		if of, expected := audit(document.Topics), audit(string(text)); !reflect.DeepEqual(of, expected) {
			t.Errorf("%s: %v is not %v", file, plain(t, of), plain(t, expected))
		}
	}
	if audited < 5 {
		t.Errorf("only %d texts show leaders", audited)
	}
}

func TestWrongInputsAreRefused(t *testing.T) {
	engine := ready(t)
	text, err := os.ReadFile(badInput)
	if err != nil {
		t.Fatal(err)
	}
	var rows []struct {
		Name, Call, Message string
		Request             json.RawMessage
		Code                ErrorCode
		Field, Value        string
	}
	if err := json.Unmarshal(text, &rows); err != nil {
		t.Fatal(err)
	}
	for _, row := range rows {
		// The host draws one.
		if row.Field == "seed" && row.Value == "null" {
			continue
		}
		var refused *Error
		arguments := argumentsOf(t, row.Call, row.Request)
		if err := engine.Call(t.Context(), new(json.RawMessage), row.Call, arguments...); !errors.As(err, &refused) {
			t.Errorf("%s: %v", row.Name, err)
		} else if refused.Code != row.Code || refused.Field != row.Field || refused.Value != row.Value || refused.Message != row.Message {
			t.Errorf("%s: %#v", row.Name, refused)
		}
	}
}

// argumentsOf takes apart what a row names: some calls take more than a request.
func argumentsOf(t *testing.T, call string, request json.RawMessage) []any {
	t.Helper()
	names := map[string][]string{
		"readMetadata":        {"text"},
		"toReassignmentJson":  {"placement"},
		"toReplicaAssignment": {"placement", "topic"},
		"toClientCall":        {"placement", "client", "call"},
	}[call]
	if names == nil && call != "readBrokers" {
		return []any{request}
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(request, &fields); err != nil {
		t.Fatal(err)
	}
	if call == "readBrokers" {
		text := fields["brokers"]
		delete(fields, "brokers")
		return []any{text, fields}
	}
	arguments := make([]any, len(names))
	for at, name := range names {
		arguments[at] = fields[name]
	}
	return arguments
}

func anyOf(arguments []json.RawMessage) []any {
	all := make([]any, len(arguments))
	for at, argument := range arguments {
		all[at] = argument
	}
	return all
}
