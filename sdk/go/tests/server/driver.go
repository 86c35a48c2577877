// The driver of server.go.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"

	"raftsim/server"
)

func main() {}

func init() {
	driver := server.Driver[*Server]{
		Packages: []string{"main"}, ElectionTimeout: election,
		Start: start, Write: write, Read: read(""), ReadLinearizable: read("?linearizable=1"), Leader: findLeader,
		Maintenance: map[string]func(context.Context, *Server) error{
			"compact": func(_ context.Context, s *Server) error { s.Compact(); return nil },
		},
	}
	switch os.Getenv("DRIVER") {
	case "incomplete":
		driver.Write = nil
	case "operator": // The server has neither feature, so this is safe only without faults.
		driver.Leave = func(context.Context, *server.Node) error { return nil }
		driver.Transfer = func(_ context.Context, _ *Server, target string) error {
			fmt.Println("transfers to", target)
			return nil
		}
	}
	server.Register(driver)
}

func start(node *server.Node) (*Server, error) {
	var voters []uint64
	for i := range node.Nodes {
		voters = append(voters, uint64(i+1))
	}
	if node.Joins {
		fmt.Println("joins with", len(get(os.ReadDir(node.Dir))), "files")
	}
	switch bug {
	case "no-start":
		return nil, errors.New("no luck")
	case "exit":
		fmt.Fprintln(os.Stderr, "the last words")
		os.Exit(1)
	}
	return Start(uint64(slices.Index(node.Nodes, node.Name)+1), voters, node.Dir)
}

func request(ctx context.Context, method, query string, result any) error {
	response, err := http.DefaultClient.Do(get(http.NewRequestWithContext(ctx, method, "http://localhost/values"+query, nil)))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return errors.New(response.Status)
	} else if result == nil {
		return nil
	}
	return json.NewDecoder(response.Body).Decode(result)
}

func write(ctx context.Context, _ *Server, value string) error {
	return request(ctx, "POST", "?value="+value, nil)
}

func read(query string) func(context.Context, *Server, uint64) ([]server.Record, error) {
	return func(ctx context.Context, _ *Server, _ uint64) (records []server.Record, err error) {
		var values []string
		if err = request(ctx, "GET", query, &values); bug == "empty-read" && query != "" {
			values = nil
		}
		for i, value := range values {
			records = append(records, server.Record{Position: uint64(i + 1), Value: value})
		}
		return records, err
	}
}

func findLeader(_ context.Context, s *Server) (name string, term uint64) {
	state := s.raft.State()
	if bug == "all-lead" {
		state.Leader = s.id
	}
	return fmt.Sprint("n", state.Leader), state.Term
}
