package main

// A server gets several round trips for its reply. The pause follows "not the leader", which all say in an election.
const retryMs, pauseMs = 200, 25

type Client struct {
	env *contract.ClientEnvironment
	// nil while no operation is open.
	operation       *contract.Operation
	number, guesses int
	leaderID        contract.ServerID
}

// leaderID is good for one attempt, because a partitioned leader never answers. The guesses have a counter of their
// own, so that a follower of that leader cannot send the client in a circle.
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
	c.env.Send(server, Body{kind: "request", client: c.env.ID, number: c.number, operation: *c.operation})
	c.env.SetTimer(retryMs)
}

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
	}
}
