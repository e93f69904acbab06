/**
 * Chapter 2: the bodies of all packets (dissertation Figure 6.1).
 *
 * You design this protocol, and the grader never looks inside a body. The network loses, duplicates, delays and
 * reorders packets.
 *
 * @module
 */
import type { Json } from '../contract/index.ts';
import type { Operation } from '../contract/service.ts';

/**
 * From a client to a server.
 *
 * Lab 3A: add the fields by which a server recognizes a retry.
 * Lab 3C: a client asks for a session.
 */
export type Request = { readonly type: 'request'; readonly operation: Operation };

/**
 * From a server to a client.
 *
 * Lab 3A: add the field by which a client recognizes a late reply.
 * Lab 3B: a server says that it is not the leader.
 * Lab 3C: a session is open, or has expired.
 */
export type Reply = { readonly type: 'done'; readonly output: Json };

/**
 * Everything that a server receives.
 *
 * Lab 3D: servers send packets to each other.
 */
export type ToServer = Request;

/** The body of any packet. */
export type Body = ToServer | Reply;
