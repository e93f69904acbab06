package main

const retryMs = 200

type Client struct {
	env *contract.ClientEnvironment
	// nil while no operation is open.
	operation *contract.Operation
	number    int
}

// Only a call raises the number. With a new number, a retry would look like a new operation.
func (c *Client) Call(operation contract.Operation) {
	c.operation = &operation
	c.number++
	c.attempt()
}

// Lab 3B: any server may be down or partitioned.
func (c *Client) Timeout() { c.attempt() }

// attempt sends the request for the open operation. Every attempt arms the timer, because a retry can be lost too.
func (c *Client) attempt() {
	if c.operation == nil {
		return
	}
	c.env.Send(c.env.Servers[0], Body{kind: "request", client: c.env.ID, number: c.number, operation: *c.operation})
	c.env.SetTimer(retryMs)
}

// The number must match. Otherwise the second copy of a reply would become the output of the next operation.
//
// Lab 3B: follow a server's hint at the leader, after a pause.
// Lab 3C: register before the first write, and call c.env.GiveUp if the session has expired.
func (c *Client) Receive(from contract.ServerID, body contract.JSON) {
	if reply := contract.Decode[Body](body); c.operation != nil && reply.number == c.number {
		c.operation = nil
		c.env.Return(reply.output)
	}
}
