package podstripe

import (
	"errors"
	"testing"
)

func TestAResultWithAnErrorIsExportedOnlyOnRequest(t *testing.T) {
	engine, ctx, request := ready(t), t.Context(), small()
	request.Canary = &Canary{Pod: new("missing"), Interval: 10}
	placed, err := engine.Place(ctx, request)
	if err != nil {
		t.Fatal(err)
	}
	_, ofPlan := engine.ToReassignmentJSON(ctx, placed)
	_, ofArgument := engine.ToReplicaAssignment(ctx, placed, "")
	for _, err := range []error{ofPlan, ofArgument} {
		if refused := new(Error); !errors.As(err, &refused) || refused.Code != ErrorExportRefused {
			t.Errorf("%v is not a refused export", err)
		}
	}
	anyway := ExportOptions{AllowErrors: true}
	if plan, err := engine.ToReassignmentJSONWith(ctx, placed, anyway); err != nil || plan == "" {
		t.Errorf("no plan: %v", err)
	}
	if argument, err := engine.ToReplicaAssignmentWith(ctx, placed, "", anyway); err != nil || argument == "" {
		t.Errorf("no argument: %v", err)
	}
}
