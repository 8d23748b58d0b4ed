----------------------------- MODULE LogServers -----------------------------
\* The life of a batch whose values are on log servers.
\*
\*     proxy         store, basis 3 ... all have synced ... propose
\*     log           3 | 4 | 5 names the batch, unless trimmed past 3 | 6 | 7 trim to 5
\*     log servers   sync ............................................... sealed = 5: delete
\*
\* Batch n has the values n. Storage servers may need any entry of the tail (rule 10), so the model
\* checks that each can be fetched; Fetch.tla covers the rest. Sessions make a duplicate write nothing.
\* Modeled: stores and proposals that are delayed, duplicated or lost; the fallback with values; any
\* choice of log servers; an outdated basis or `sealed`; proxy restarts; log servers that crash, lose
\* their disks or are removed.
\* Not modeled: disk space; offline recovery; liveness.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config LogServers.cfg LogServers
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "response before sync",
\* "one response is missing", "ID is reused", "no fence", "basis is renewed", "sealed ignores the tail",
\* "sealed ignores the trim", "sealed itself is deleted", "named server is removed",
\* "removed server is named".
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Server, Copies, MaxBatches, MaxLog, Losses, Removals, Bug
VARIABLES now, trim,
          tail,      \* the entries that name log servers: [version, n, basis]
          decided,   \* the batches whose commits have been decided
          sealed,    \* the highest `sealed` so far; a log server may know any lower one
          removed,
          nextId,    \* the proxy's next ID: <<version of its `open`, counter>>
          batches,   \* the batches sent to log servers: [id, basis, on]
          stored,    \* per batch: the log servers that have responded
          cache, disk,   \* per log server: its unsynced and synced batches
          gone       \* log servers whose disk is lost
vars == <<now, trim, tail, decided, sealed, removed, nextId, batches, stored, cache, disk, gone>>
coordinator == <<now, trim, tail, decided, sealed, removed>>
proxy == <<nextId, batches, stored>>
servers == <<cache, disk, gone>>
First(S) == CHOOSE x \in S : \A y \in S : x <= y
Running == Server \ (gone \cup removed)

Init == /\ now = 0 /\ trim = 0 /\ tail = {} /\ decided = {} /\ sealed = 0 /\ removed = {}
        /\ nextId = <<0, 0>> /\ batches = <<>> /\ stored = <<>>
        /\ cache = [s \in Server |-> {}] /\ disk = [s \in Server |-> {}] /\ gone = {}

Tick == now < MaxLog /\ now' = now + 1
Other == Tick /\ UNCHANGED <<trim, tail, decided, sealed, removed, proxy, servers>>
\* The proxy restarts and proposes `open`. Its earlier messages remain in flight.
Restart == /\ Len(batches) \in 1 .. MaxBatches - 1 /\ Tick
           /\ nextId' = <<IF Bug = "ID is reused" THEN nextId[1] ELSE now', 0>>
           /\ UNCHANGED <<trim, tail, decided, sealed, removed, batches, stored, servers>>
Send == /\ Len(batches) < MaxBatches /\ nextId' = [nextId EXCEPT ![2] = @ + 1] /\ stored' = Append(stored, {})
        /\ \E basis \in 0..now, on \in SUBSET Server :
              Cardinality(on) = Copies /\ batches' = Append(batches, [id |-> nextId, basis |-> basis, on |-> on])
        /\ UNCHANGED <<coordinator, servers>>

Respond(s, B) == stored' = [n \in DOMAIN stored |-> IF n \in B THEN stored[n] \cup {s} ELSE stored[n]]
Store(s, n) == /\ s \in batches[n].on /\ n \notin disk[s] /\ cache' = [cache EXCEPT ![s] = @ \cup {n}]
               /\ Respond(s, IF Bug = "response before sync" THEN {n} ELSE {})
               /\ UNCHANGED <<coordinator, nextId, batches, disk, gone>>
Sync(s) == /\ cache[s] # {} /\ disk' = [disk EXCEPT ![s] = @ \cup cache[s]] /\ cache' = [cache EXCEPT ![s] = {}]
           /\ Respond(s, cache[s]) /\ UNCHANGED <<coordinator, nextId, batches, gone>>
Crash(s) == cache[s] # {} /\ cache' = [cache EXCEPT ![s] = {}] /\ UNCHANGED <<coordinator, proxy, disk, gone>>
Wipe(s) == cache' = [cache EXCEPT ![s] = {}] /\ disk' = [disk EXCEPT ![s] = {}]
Lose(s) == Cardinality(gone) < Losses /\ gone' = gone \cup {s} /\ Wipe(s) /\ UNCHANGED <<coordinator, proxy>>

\* A proposal without values takes effect, at any time after the responses. One that is fenced or is a
\* duplicate only takes a version, like Other.
Order(n) == LET basis == IF Bug = "basis is renewed" THEN now ELSE batches[n].basis IN
            /\ Cardinality(batches[n].on \ stored[n]) <= (IF Bug = "one response is missing" THEN 1 ELSE 0)
            /\ basis >= trim \/ Bug = "no fence"
            /\ batches[n].on \cap removed = {} \/ Bug = "removed server is named"
            /\ n \notin decided /\ decided' = decided \cup {n}
            /\ Tick /\ tail' = tail \cup {[version |-> now', n |-> n, basis |-> basis]}
            /\ UNCHANGED <<trim, sealed, removed, proxy, servers>>
\* A proposal with values needs no log server, and may overtake the one without.
Fallback(n) == /\ n \notin decided /\ decided' = decided \cup {n} /\ Tick
               /\ UNCHANGED <<trim, tail, sealed, removed, proxy, servers>>

Trim == /\ trim' \in trim + 1 .. now /\ tail' = {e \in tail : e.version > trim'}
        /\ UNCHANGED <<now, decided, sealed, removed, proxy, servers>>
Seal == /\ sealed' = First({IF Bug = "sealed ignores the trim" THEN now ELSE trim}
                           \cup (IF Bug = "sealed ignores the tail" THEN {} ELSE {e.basis : e \in tail}))
        /\ sealed' > sealed /\ UNCHANGED <<now, trim, tail, decided, removed, proxy, servers>>
Delete(s, n) == /\ n \in disk[s] /\ batches[n].basis < sealed + (IF Bug = "sealed itself is deleted" THEN 1 ELSE 0)
                /\ disk' = [disk EXCEPT ![s] = @ \ {n}] /\ UNCHANGED <<coordinator, proxy, cache, gone>>
\* The tail is checked when the removal is applied. The operator may then discard the server's disk.
Remove(s) == /\ Cardinality(removed) < Removals /\ removed' = removed \cup {s} /\ Wipe(s)
             /\ (\A e \in tail : s \notin batches[e.n].on) \/ Bug = "named server is removed"
             /\ UNCHANGED <<now, trim, tail, decided, sealed, proxy, gone>>

Next == \/ Other \/ Restart \/ Send \/ Trim \/ Seal
        \/ \E n \in DOMAIN batches : Order(n) \/ Fallback(n) \/ \E s \in Running : Store(s, n) \/ Delete(s, n)
        \/ \E s \in Running : Sync(s) \/ Crash(s) \/ Lose(s) \/ Remove(s)
Interchangeable == Permutations(Server)
Spec == Init /\ [][Next]_vars

\* Every batch in the tail is on one of the log servers that its entry names.
NothingIsLost == \A e \in tail : \E s \in batches[e.n].on : e.n \in cache[s] \cup disk[s]
\* None of those log servers has other values under the batch's ID.
ValuesAreRight == \A e \in tail : \A s \in batches[e.n].on : \A n \in cache[s] \cup disk[s] :
    batches[n].id = batches[e.n].id => n = e.n
=============================================================================
