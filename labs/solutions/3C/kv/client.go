package main

// sessionID is 0 until the client has registered, and again after an eviction.
type Client struct {
	env *contract.ClientEnvironment
	// nil while no operation is open.
	operation                  *contract.Operation
	number, sessionID, guesses int
	leaderID                   contract.ServerID
}

func (c *Client) attempt() {
	if c.operation == nil {
		return
	}
	server := c.leaderID
	if server == "" {
		server = c.env.Servers[c.guesses%len(c.env.Servers)]
		c.guesses++
	}
	c.leaderID = ""
	request := Body{kind: "request", client: c.env.ID, number: c.number, sessionID: c.sessionID, operation: *c.operation}
	if c.sessionID == 0 {
		request = Body{kind: "register", client: c.env.ID, number: c.number}
	}
	c.env.Send(server, request)
	c.env.SetTimer(retryMs)
}

// An operation stays in the session in which it was first sent. In a second session, its retry would be executed again.
// So the client ignores a further "registered", and gives up after "expired".
func (c *Client) Receive(from contract.ServerID, body contract.JSON) {
	reply := contract.Decode[Body](body)
	if c.operation == nil || reply.number != c.number {
		return
	}
	switch reply.kind {
	case "done":
		c.leaderID, c.operation = from, nil
		c.env.Return(reply.output)
	case "notLeader":
		c.leaderID = reply.leaderID
		c.env.SetTimer(pauseMs)
	case "registered":
		if c.sessionID == 0 {
			c.leaderID, c.sessionID = from, reply.sessionID
			c.attempt()
		}
	case "expired":
		c.leaderID, c.operation, c.sessionID = from, nil, 0
		c.env.GiveUp()
	}
}
