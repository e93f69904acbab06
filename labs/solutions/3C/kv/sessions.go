package main

// id is the clock at the registration, so no other session ever has it. usedAt is the clock at the last use.
type Session struct {
	id, usedAt, number int
	output             any
}

// The clock counts registrations and operations. Unlike a real clock, it is the same on all servers.
type Replicated struct {
	store    map[string]string
	sessions map[contract.ServerID]Session
	clock    int
}

// An unknown session is an error, and not a new client: it may have executed this request before its eviction. The ids
// must match too, because a late copy of "register" can open a new session under the same name.
func (r *Replicated) execute(request Body, sessionsMax int) Body {
	session, exists := r.sessions[request.client]
	switch {
	case request.kind == "register":
		if !exists {
			if len(r.sessions) >= sessionsMax {
				r.evictOldest()
			}
			r.clock++
			session = Session{id: r.clock, usedAt: r.clock}
			r.sessions[request.client] = session
		}
		return Body{kind: "registered", number: request.number, sessionID: session.id}
	case session.id != request.sessionID:
		return Body{kind: "expired", number: request.number}
	case request.number < session.number:
		return Body{}
	case request.number > session.number:
		r.clock++
		session = Session{session.id, r.clock, request.number, r.perform(request.operation)}
		r.sessions[request.client] = session
	}
	return Body{kind: "done", number: request.number, output: session.output}
}

// evictOldest removes the least recently used session. No two have the same usedAt, so the order of the loop does not
// matter.
func (r *Replicated) evictOldest() {
	var oldest contract.ServerID
	for client, session := range r.sessions {
		if oldest == "" || session.usedAt < r.sessions[oldest].usedAt {
			oldest = client
		}
	}
	delete(r.sessions, oldest)
}
