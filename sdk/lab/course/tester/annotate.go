package tester

import (
	"log"
	"time"
)

// The course draws annotations on a timeline. Here they are log lines, which traces show.

// Annotate logs an event.
func Annotate(tag, description, details string) { log.Printf("%s: %s (%s)", tag, description, details) }

// AnnotateInfo logs an event without a tag.
func AnnotateInfo(description, details string) { Annotate("info", description, details) }

// AnnotatePoint logs an event.
func AnnotatePoint(tag, description, details string) { Annotate(tag, description, details) }

// AnnotatePointColor logs an event.
func AnnotatePointColor(tag, description, details, _ string) { Annotate(tag, description, details) }

// AnnotateInterval logs the end of an interval.
func AnnotateInterval(tag string, _ int64, description, details string) {
	Annotate(tag, description, details)
}

// AnnotateContinuous logs the start of an interval.
func AnnotateContinuous(tag, description, details string) { Annotate(tag, description, details) }

// AnnotateContinuousEnd logs the end of an interval.
func AnnotateContinuousEnd(tag string) { log.Printf("%s: ended", tag) }

// GetAnnotateTimestamp returns the start of an interval.
func GetAnnotateTimestamp() int64 { return time.Now().UnixNano() }
