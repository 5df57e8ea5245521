"""Rules about a polled cluster: its rows, quorum, membership, space, clients and events."""
