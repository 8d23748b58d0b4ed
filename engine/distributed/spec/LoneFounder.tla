----------------------------- MODULE LoneFounder -----------------------------
\* A cluster that was bootstrapped by one server: rule 8 of ../identity/gate.ts.
\*
\*     founder, old directory ── grows ──> other members, which contact the founder's address
\*     founder, new directory              looks like the first start of a one-server cluster
\*
\* The founder has no peer to ask, so only contact from the other members can reveal the old cluster.
\*
\* Modeled: the founder restarts with either directory, as when a disk is wiped or not mounted; both
\* clusters grow and shrink; the other members are cut off at any time. A member that is not cut off is
\* assumed to make contact while the founder listens.
\* Not modeled: Raft; rosters, except for their number of voters; members that are not voters; clients.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config LoneFounder.cfg LoneFounder
\* "Bug" removes one rule; README.md lists the values and the invariants that they break.
EXTENDS Naturals
CONSTANTS MaxSize, Bug
VARIABLES state,      \* per cluster: its founder is "empty", "listening", "running", "stopped" or "refused"
          size,       \* per cluster: its number of voters
          grown,      \* the clusters that have ever had a second voter
          isCutOff,   \* the other members are down, or cannot reach the founder
          contacted,  \* history: the clusters that were contacted before they had grown
          unheard     \* history: the old cluster had no member in reach when the new founder stopped listening
vars == <<state, size, grown, isCutOff, contacted, unheard>>
Cluster == {"old", "new"}
Other(c) == IF c = "old" THEN "new" ELSE "old"
IsUp(c) == state[c] \in {"listening", "running"}
HasMemberInReach(c) == size[c] > 1 /\ ~isCutOff
Become(c, new) == state' = [state EXCEPT ![c] = new]

Init == /\ state = [old |-> "running", new |-> "empty"] /\ size = [c \in Cluster |-> 1]
        /\ grown = {} /\ isCutOff = FALSE /\ contacted = {} /\ unheard = FALSE

\* Both directories use the founder's address, so only one is up at a time.
Start(c) == /\ ~IsUp(c) /\ ~IsUp(Other(c)) /\ (state[c] # "refused" \/ Bug = "verdict is forgotten")
            /\ Become(c, IF state[c] = "empty" THEN "listening" ELSE "running")
            /\ UNCHANGED <<size, grown, isCutOff, contacted, unheard>>
Stop(c) == /\ IsUp(c) /\ Become(c, IF state[c] = "listening" THEN "empty" ELSE "stopped")
           /\ UNCHANGED <<size, grown, isCutOff, contacted, unheard>>
Found == /\ state["new"] = "listening" /\ (~HasMemberInReach("old") \/ Bug = "no listening")
         /\ Become("new", "running") /\ unheard' = ~HasMemberInReach("old")
         /\ UNCHANGED <<size, grown, isCutOff, contacted>>
Resize(c) == /\ state[c] = "running" /\ \E n \in 1..MaxSize : size' = [size EXCEPT ![c] = n]
             /\ grown' = IF size'[c] > 1 THEN grown \cup {c} ELSE grown
             /\ UNCHANGED <<state, isCutOff, contacted, unheard>>
ChangeNetwork == isCutOff' = ~isCutOff /\ UNCHANGED <<state, size, grown, contacted, unheard>>

\* A member of the other cluster greets the founder as one of its own.
Yields(c) == CASE Bug = "contact is ignored after founding" -> state[c] = "listening"
               [] Bug = "current size decides" -> size[c] = 1
               [] OTHER -> c \notin grown
Contact(c) == /\ IsUp(c) /\ HasMemberInReach(Other(c))
              /\ Become(c, IF Yields(c) THEN "refused" ELSE state[c])
              /\ contacted' = contacted \cup ({c} \ grown) /\ UNCHANGED <<size, grown, isCutOff, unheard>>

Next == Found \/ ChangeNetwork \/ \E c \in Cluster : Start(c) \/ Stop(c) \/ Resize(c) \/ Contact(c)
Spec == Init /\ [][Next]_vars

\* A second cluster is bootstrapped only if no member of the first can make contact.
NoSecondCluster == state["new"] = "running" => unheard
\* A cluster that is contacted before it has grown never runs again.
ContactIsFinal == \A c \in contacted : state[c] # "running"
\* Contact never stops a cluster that has grown.
GrownClusterStays == \A c \in grown : state[c] # "refused"
=============================================================================
