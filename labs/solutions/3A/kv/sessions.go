package main

// A Session has the last request of a client. One is enough, because a client has only one open operation.
type Session struct {
	number int
	output any
}

type Replicated struct {
	store    map[string]string
	sessions map[contract.ServerID]Session
}

// A retry gets the saved output, because the store may have changed since the first copy. An older request needs no
// reply: its client has moved on.
//
// Lab 3C: keep at most env.Limits.Sessions sessions. A request of an evicted session is never executed.
func (r *Replicated) execute(request Body) Body {
	session := r.sessions[request.client]
	if request.number < session.number {
		return Body{}
	}
	if request.number > session.number {
		session = Session{request.number, r.perform(request.operation)}
		r.sessions[request.client] = session
	}
	return Body{kind: "done", number: request.number, output: session.output}
}
