package main

// The driver's calls of the API.

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"raftsim/server"
)

func post(ctx context.Context, path string, body any) (*http.Response, error) {
	content := bytes.NewReader(get(json.Marshal(body)))
	return http.DefaultClient.Do(get(http.NewRequestWithContext(ctx, "POST", "http://localhost"+path, content)))
}

func request(ctx context.Context, c Command) (r Result, err error) {
	if hasVariant("short-values") && len(c.Value) > shortValueMax {
		panic("the value is too long")
	}
	response, err := post(ctx, "/commands", c)
	if err != nil {
		return r, err
	}
	defer response.Body.Close()
	switch err = json.NewDecoder(response.Body).Decode(&r); {
	case r.Error == noLeader && !hasVariant("plain"):
		err = fmt.Errorf("%w: %s", server.ErrRefused, r.Error)
	case r.Error != "":
		err = errors.New(r.Error)
	case !hasVariant("plain"):
		server.ReportRevisions(ctx, r.Revision, r.StoreRevision)
	}
	return r, err
}

func put(ctx context.Context, _ *Server, key, value string) error {
	_, err := request(ctx, Command{Type: "put", Key: key, Value: value})
	return err
}

func lookUp(isLocal bool) func(context.Context, *Server, string) (string, error) {
	return func(ctx context.Context, _ *Server, key string) (string, error) {
		r, err := request(ctx, Command{Type: "get", Key: key, IsLocal: isLocal})
		return r.Value, err
	}
}

func remove(ctx context.Context, s *Server, key string) error { return put(ctx, s, key, "") }

func swap(ctx context.Context, _ *Server, key, expected, value string) (bool, error) {
	r, err := request(ctx, Command{Type: "swap", Key: key, Expected: expected, Value: value})
	return !r.IsMismatch, err
}

func watch(ctx context.Context, _ *Server, _ string, from uint64, report func(server.Event)) error {
	response, err := post(ctx, "/watch", from)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	for events := json.NewDecoder(response.Body); ; {
		var e server.Event
		if err := events.Decode(&e); err != nil {
			return err
		}
		report(e)
	}
}

func write(ctx context.Context, s *Server, value string) error { return put(ctx, s, "log", value) }

func read(isLocal bool) func(context.Context, *Server, uint64) ([]server.Record, error) {
	return func(ctx context.Context, _ *Server, _ uint64) (records []server.Record, err error) {
		r, err := request(ctx, Command{Type: "list", IsLocal: isLocal})
		if bug == "empty-read" && !isLocal {
			r.Changes = nil
		}
		for i, change := range r.Changes {
			records = append(records, server.Record{Position: uint64(i + 1), Value: change.Value})
		}
		return records, err
	}
}
