package backtrace

import (
	"runtime"
	"testing"
)

func TestPanicThroughLoggerIsNamedAfterItsCaller(t *testing.T) {
	kind, _ := DescribePanic("failed to open", []runtime.Frame{
		{Function: "go.uber.org/zap/zapcore.CheckWriteAction.OnWrite"},
		{Function: "go.uber.org/zap.(*Logger).Fatal"},
		{Function: "go.uber.org/zapper.(*backend).open"},
	})
	if kind != "backend.open: failed to open" {
		t.Error(kind)
	}
}
