------------------------------ MODULE Bootstrap ------------------------------
\* The bootstrap of a cluster, while disks are wiped: rules 1 to 3 of ../identity/gate.ts, and
\* the change from gossiped rosters to committed ones.
\*
\*     founder a   disk 0   promises b: disk 0, c: disk 0     admitted
\*     founder b   disk 1   (disk 0 was wiped)                must not be admitted with a or c
\*
\* Raft is safe only if any two majorities share a disk. A wiped founder looks like one that starts for
\* the first time, so the gate has to decide from the hellos of its peers.
\*
\* Modeled: hellos that are lost or arrive in any order, one direction at a time; decisions based on the
\* outdated hellos that a founder has kept; wipes at any time. A crash only delays a founder, because it
\* persists its identity before it sends a hello. Raft is an atomic log, and only the first cluster has one.
\* Not modeled: incarnations, copied directories and joining servers (Roster.tla); refusals, which only
\* stop founders, so leaving them out allows more behaviors.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Bootstrap.cfg Bootstrap
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "promises are replaced",
\* "founding without promises", "founding without a known founder", "a new founder counts itself",
\* "a founder is listed like a joiner".
EXTENDS Naturals, FiniteSets, TLC
CONSTANTS Founder, Wipes, Bug
VARIABLES disk,      \* per founder: its current disk, numbered from 0
          promises,  \* per founder: the first disk that it has seen of each other founder
          members,   \* per founder: its roster, which lists the founder itself once it is admitted
          cached,    \* per founder: the newest committed roster that it has seen
          log,       \* the newest committed roster
          heard,     \* per founder: the latest hello that it accepted from each peer while waiting
          quorums,   \* history: every set of disks that could have elected a leader
          unaware    \* history: a disk was wiped while another founder had not yet met any peer
vars == <<disk, promises, members, cached, log, heard, quorums, unaware>>
None == 99
Empty == [f \in Founder |-> None]
Silence == [disk |-> None, promises |-> Empty, members |-> Empty]
Listed(table) == {f \in Founder : table[f] # None}
IsMajority(some, all) == 2 * Cardinality(some) > Cardinality(all)

Hello(f) == [disk |-> disk[f], promises |-> promises[f], members |-> members[f]]
IsAdmitted(f) == members[f][f] # None
Merge(own, other) == [f \in Founder |-> IF own[f] # None THEN own[f] ELSE other[f]]
\* Each committed roster lists more founders than the previous one, so its size serves as its version.
Version(table) == Cardinality(Listed(table))
WithOwnEntry(f, table) == [table EXCEPT ![f] = disk[f]]

Init == /\ disk = [f \in Founder |-> 0] /\ promises = [f \in Founder |-> Empty]
        /\ members = [f \in Founder |-> Empty] /\ heard = [f \in Founder |-> [g \in Founder |-> Silence]]
        /\ cached = [f \in Founder |-> Empty] /\ log = Empty /\ quorums = {} /\ unaware = FALSE

\* findMismatch in roster.ts: whether f accepts the hello of g.
Accepts(f, g) ==
    /\ \A m \in Listed(members[f]) \cap Listed(members[g]) : members[f][m] = members[g][m]
    /\ members[f][g] \in {None, disk[g]}
    /\ IsAdmitted(g) \/ promises[f][g] \in {None, disk[g]} \/ Bug = "promises are replaced"

\* Rule 1. A founder that finds its own disk in a peer's roster is admitted. Rosters are merged
\* only until the founder sees a committed one, which replaces everything except its own entry.
Receive(f, g) ==
    LET isMember == IsAdmitted(f) \/ members[g][f] = disk[f]
        newest == IF isMember /\ Version(cached[g]) > Version(cached[f]) THEN cached[g] ELSE cached[f]
        roster == IF newest # Empty THEN WithOwnEntry(f, newest)
                  ELSE IF isMember THEN Merge(members[f], members[g]) ELSE members[f] IN
    /\ f # g /\ Accepts(f, g)
    /\ promises' = [promises EXCEPT ![f][g] = IF @ = None \/ Bug = "promises are replaced" THEN disk[g] ELSE @]
    /\ members' = [members EXCEPT ![f] = roster] /\ cached' = [cached EXCEPT ![f] = newest]
    /\ heard' = [heard EXCEPT ![f] = [p \in Founder |-> IF roster[f] # None THEN Silence ELSE IF p = g THEN Hello(g) ELSE @[p]]]
    /\ UNCHANGED <<disk, log, quorums, unaware>>

Peers(f) == {g \in Founder : heard[f][g] # Silence}
View(f, g) == IF g = f THEN Hello(f) ELSE heard[f][g]
Admit(f, roster) == /\ members' = [members EXCEPT ![f] = roster]
                    /\ heard' = [heard EXCEPT ![f] = [g \in Founder |-> Silence]]
                    /\ UNCHANGED <<disk, promises, cached, log, quorums, unaware>>

\* Rule 2. After a restart, a founder may have heard from any subset of the peers that it has promised.
CanFoundWith(f, g, group) ==
    LET hello == View(f, g) IN
    /\ hello.members[g] = None
    /\ Listed(hello.promises) \subseteq group \/ Bug = "founding without a known founder"
    /\ (\A other \in group \ {g} : hello.promises[other] = View(f, other).disk) \/ Bug = "founding without promises"
Found(f) == \E peers \in SUBSET Peers(f) :
    LET group == peers \cup {f} IN
    /\ ~IsAdmitted(f) /\ IsMajority(group, Founder) /\ \A g \in group : CanFoundWith(f, g, group)
    /\ Admit(f, [g \in Founder |-> IF g \in group THEN View(f, g).disk ELSE None])

\* Rule 3.
Vouchers(f) == {g \in Peers(f) : heard[f][g].promises[f] = disk[f]}
HasEnoughPromises(f) == IF Bug = "a new founder counts itself" THEN IsMajority(Vouchers(f) \cup {f}, Founder)
                        ELSE IsMajority(Vouchers(f), Founder \ {f})
Recorded(f, m) == {heard[f][g].members[m] : g \in Peers(f)} \ {None}
Join(f) == /\ ~IsAdmitted(f) /\ HasEnoughPromises(f)
           /\ \E roster \in [Founder -> 0..Wipes \cup {None}] :
                /\ \A m \in Founder : roster[m] \in IF m = f THEN {disk[f]} ELSE IF Recorded(f, m) = {} THEN {None} ELSE Recorded(f, m)
                /\ Admit(f, roster)

\* Admitted founders that have exchanged hellos can elect a leader and acknowledge writes. A founder that
\* started late can vote before a committed roster lists it.
Knows(f, g) == members[f][g] = disk[g] \/ (cached[f] # Empty /\ promises[f][g] # None /\ Accepts(f, g))
CanLead(f, group) == /\ f \in group /\ Cardinality(group) = Cardinality(Founder) \div 2 + 1
                     /\ \A g \in group : IsAdmitted(g) /\ Knows(f, g) /\ Knows(g, f)
Elect(f, group) == /\ CanLead(f, group) /\ quorums' = quorums \cup {{<<g, disk[g]>> : g \in group}}
                   /\ UNCHANGED <<disk, promises, members, cached, log, heard, unaware>>

\* The first committed roster is the leader's own. A later one adds a founder that is already admitted.
CanList(f, g) == (IsAdmitted(g) /\ Accepts(f, g)) \/ Bug = "a founder is listed like a joiner"
Commit(f, group) ==
    /\ CanLead(f, group) /\ \A m \in Listed(log) : members[f][m] \in {None, log[m]}
    /\ log' \in IF log = Empty THEN {members[f]}
                ELSE {WithOwnEntry(g, log) : g \in {g \in Founder \ Listed(log) : CanList(f, g)}}
    /\ members' = [members EXCEPT ![f] = WithOwnEntry(f, log')] /\ cached' = [cached EXCEPT ![f] = log']
    /\ UNCHANGED <<disk, promises, heard, quorums, unaware>>

RECURSIVE Sum(_, _)
Sum(table, some) == IF some = {} THEN 0 ELSE LET f == CHOOSE f \in some : TRUE IN table[f] + Sum(table, some \ {f})
Wipe(f) == /\ Sum(disk, Founder) < Wipes /\ disk' = [disk EXCEPT ![f] = @ + 1]
           /\ promises' = [promises EXCEPT ![f] = Empty] /\ members' = [members EXCEPT ![f] = Empty]
           /\ heard' = [heard EXCEPT ![f] = [g \in Founder |-> Silence]]
           /\ unaware' = (unaware \/ \E g \in Founder \ {f} : promises[g] = Empty)
           /\ cached' = [cached EXCEPT ![f] = Empty] /\ UNCHANGED <<log, quorums>>

Next == \/ \E f \in Founder : Found(f) \/ Join(f) \/ Wipe(f) \/ \E g \in Founder : Receive(f, g)
        \/ \E f \in Founder, group \in SUBSET Founder : Elect(f, group) \/ Commit(f, group)
Spec == Init /\ [][Next]_vars
Interchangeable == Permutations(Founder)

\* Two founders that have both met no peer cannot be told from a new cluster. Otherwise majorities intersect.
QuorumsIntersect == unaware \/ \A p, q \in quorums : p \cap q # {}
\* Within one cluster, a founder votes with one disk only.
OneDiskPerFounder == \A p, q \in quorums : p \cap q # {} => \A x \in p, y \in q : x[1] = y[1] => x = y
=============================================================================
