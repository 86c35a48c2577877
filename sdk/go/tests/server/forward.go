package main

// A follower forwards commands to its leader, over connections that it keeps for later commands.

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"
)

type connection struct {
	net.Conn
	replies *bufio.Reader
}

// forward tries again only if the leader cannot have got the command.
func (s *Server) forward(command Command) Result {
	command.IsForwarded = true
	failure := noLeader
	for range 2 {
		to := s.raft.State().Leader
		c := s.connect(to)
		if c == nil {
			continue
		}
		result, err := c.exchange(command)
		if s.release(to, c, err); err == nil && result.Error != noLeader {
			return result
		} else if err != nil {
			if failure = err.Error(); bug != "repeated-forward" {
				break
			}
		}
	}
	return Result{Error: failure}
}

func (s *Server) connect(to uint64) *connection {
	if to == 0 {
		return nil
	}
	select {
	case c := <-s.idle[to]:
		return c
	default:
	}
	c, err := net.DialTimeout("tcp", fmt.Sprintf("n%d:80", to), election)
	if err != nil {
		return nil
	}
	return &connection{c, bufio.NewReader(c)}
}

func (c *connection) exchange(command Command) (result Result, err error) {
	c.SetDeadline(time.Now().Add(2 * election))
	request := get(http.NewRequest("POST", "http://leader/commands", bytes.NewReader(get(json.Marshal(command)))))
	if err = request.Write(c); err != nil {
		return result, err
	}
	response, err := http.ReadResponse(c.replies, request)
	if err != nil {
		return result, err
	}
	err = errors.Join(json.NewDecoder(response.Body).Decode(&result), response.Body.Close())
	return result, err
}

// release closes a connection after a timeout, because the next command would get the late reply.
func (s *Server) release(to uint64, c *connection, err error) {
	if err == nil || bug == "late-reply" && errors.Is(err, os.ErrDeadlineExceeded) {
		select {
		case s.idle[to] <- c:
			return
		default:
		}
	}
	c.Close()
}
