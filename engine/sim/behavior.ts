// Behavior versions for share links. A link holds only the actions of a run, and the servers
// recompute the rest, so each link records the version of the behavior that it depends on.
// tests/compatibility/README.md describes how to raise one.

/** The version of links to Raft clusters. Raise it when the same actions produce a different run. */
export const BEHAVIOR_VERSION = 2;

/** The version of links to the distributed database. Raise it also with `BEHAVIOR_VERSION`. */
export const DATABASE_BEHAVIOR_VERSION = 3;
