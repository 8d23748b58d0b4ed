------------------------------- MODULE Storage -------------------------------
\* Storage servers that follow one log, and ranges that move between them.
\*
\*     log      1 tx   2 tx   3 joins s2   4 tx   5 serves s2, out s1   6 tx
\*     s1       1 ---- 2 ---- 3 ---------- 4 ---- 5   serves versions 0 to 4
\*     s2       1 ---- 2 ---- 3 copies the range at 3 -- 4 --- 5 ----- 6   serves from 3 on
\*
\* The committed log is given, with transactions and range map changes in one order. Each range is one
\* key. Splits and merges are omitted, because they change only the map and move no data.
\* Modeled: servers that lag, crash and lose unsynced writes, drop old versions at any time, leave and
\* rejoin, or lose their disks permanently; lagging or deposed leaders that propose to trim the log;
\* delayed and duplicated `serve` proposals and `trimmed` responses.
\* Not modeled: Raft among the coordinators; liveness.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Storage.cfg Storage
\* "Bug" removes one rule; each of these breaks an invariant (README.md): "no waiting", "no floor",
\* "no map", "old data kept", "fetch anything", "claim before sync", "old claim", "out too early",
\* "lost disk counts", "joining not counted", "trim before sync", "trim beyond applied", "old refusal",
\* "trim without eviction", "lagging leader responds".
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Server, Home, Key, Moved, MaxLog, MaxTx, MaxMoves, Crashes, Trims, Forgets,
          Losses,   \* how many disks may be lost: 0 or 1
          Bug
VARIABLES log,      \* the committed entries in order; a version is an index:
                    \* <<"tx">> or <<"joins", "serves" or "out", server, key, server that leaves>>
          trim,     \* the coordinator has trimmed the writes up to this version
          plan,     \* the version up to which a leader has proposed to trim
          claims,   \* `serve` proposals: <<server, key, version of its join>>
          applied, durable,   \* per server: the newest applied version, and the newest that survives a crash
          from,     \* per server and key: the oldest version that it can serve
          data,     \* per server and key: <<version, value>>; a value is the list of its changes
          gone      \* servers whose disk is lost
vars == <<log, trim, plan, claims, applied, durable, from, data, gone>>
NONE == 99
Now == Len(log)
Last(S) == CHOOSE x \in S : \A y \in S : y <= x
First(S) == CHOOSE x \in S : \A y \in S : x <= y

\* The range map at version v. An entry that names a second server removes that server from the range:
\* <<"serves", s2, k, s1>>. If no server leaves, both are the same.
About(s, k, v) == {i \in 1..v : log[i][1] # "tx" /\ log[i][3] = k /\ (log[i][2] = s \/ log[i][4] = s)}
Role(s, k, v) == IF About(s, k, v) = {} THEN IF s \in Home THEN "serves" ELSE "out"
                 ELSE LET e == log[Last(About(s, k, v))] IN IF e[2] = s THEN e[1] ELSE "out"
Count(kinds) == Cardinality({i \in 1..Now : log[i][1] \in kinds})
\* Every transaction appends its version to every key, so a lost, repeated or reordered write is visible.
Truth(v) == SelectSeq([i \in 1..v |-> IF log[i][1] = "tx" THEN i ELSE 0], LAMBDA i : i > 0)
Held(s, k, v) == LET V == {d \in data[s][k] : d[1] <= v} IN
                 IF V = {} THEN <<>> ELSE (CHOOSE d \in V : \A e \in V : e[1] <= d[1])[2]

Init == /\ log = <<>> /\ trim = 0 /\ plan = 0 /\ claims = {}
        /\ applied = [s \in Server |-> 0] /\ durable = [s \in Server |-> 0]
        /\ from = [s \in Server |-> [k \in Key |-> IF s \in Home THEN 0 ELSE NONE]]
        /\ data = [s \in Server |-> [k \in Key |-> {}]] /\ gone = {}

Tx == /\ Now < MaxLog /\ Count({"tx"}) < MaxTx /\ log' = Append(log, <<"tx">>)
      /\ UNCHANGED <<trim, plan, claims, applied, durable, from, data, gone>>

\* The condition for every read, by a client or by a joining server: the server has applied v, still has
\* the data at v, and is listed in the range map of version v.
CanRead(s, k, v) ==
    /\ from[s][k] # NONE
    /\ applied[s] >= v \/ Bug = "no waiting"
    /\ from[s][k] <= v \/ Bug = "no floor"
    /\ Role(s, k, IF v <= applied[s] THEN v ELSE applied[s]) # "out" \/ Bug = "no map"

Pull(s) ==
    /\ s \notin gone /\ applied[s] < Now /\ applied[s] >= trim
    /\ LET v == applied[s] + 1  e == log[v] IN
       /\ applied' = [applied EXCEPT ![s] = v]
       /\ data' = [data EXCEPT ![s] = [k \in Key |->
             IF e = <<"joins", s, k, s>> /\ Bug # "old data kept" THEN {}
             ELSE IF e = <<"tx">> /\ Role(s, k, v) # "out" /\ from[s][k] # NONE
             THEN @[k] \cup {<<v, Append(Held(s, k, v), v)>>} ELSE @[k]]]
       /\ from' = [from EXCEPT ![s] = [k \in Key |->
             IF e = <<"joins", s, k, s>> /\ Bug # "old data kept" THEN NONE ELSE @[k]]]
    /\ UNCHANGED <<log, trim, plan, claims, durable, gone>>

\* A new leader may have applied less of the log than a storage server. If it responded to the pull, the
\* server would adopt the older version number and keep the newer data.
Rewind(s) == /\ Bug = "lagging leader responds" /\ applied[s] > durable[s]
             /\ applied' = [applied EXCEPT ![s] = @ - 1]
             /\ data' = [data EXCEPT ![s] = [k \in Key |-> {<<applied[s] - 1, Held(s, k, applied[s])>>}]]
             /\ UNCHANGED <<log, trim, plan, claims, durable, from, gone>>

Sync(s) == /\ s \notin gone /\ (Crashes \/ Trims \/ Forgets) /\ durable[s] < applied[s]
           /\ durable' = [durable EXCEPT ![s] = applied[s]]
           /\ UNCHANGED <<log, trim, plan, claims, applied, from, data, gone>>
Crash(s) == /\ Crashes /\ s \notin gone /\ durable[s] < applied[s] /\ applied' = [applied EXCEPT ![s] = durable[s]]
            /\ data' = [data EXCEPT ![s] = [k \in Key |-> {d \in @[k] : d[1] <= durable[s]}]]
            /\ from' = [from EXCEPT ![s] = [k \in Key |-> IF @[k] > durable[s] THEN NONE ELSE @[k]]]
            /\ UNCHANGED <<log, trim, plan, claims, durable, gone>>
Lose(s) == /\ Cardinality(gone) < Losses /\ s \notin gone /\ gone' = gone \cup {s}
           /\ data' = [data EXCEPT ![s] = [k \in Key |-> {}]] /\ from' = [from EXCEPT ![s] = [k \in Key |-> NONE]]
           /\ UNCHANGED <<log, trim, plan, claims, applied, durable>>
\* Garbage collection, which each server runs independently at any time.
Forget(s) == /\ Forgets /\ \E k \in Key : from[s][k] < durable[s]
             /\ LET f == durable[s] IN
                /\ from' = [from EXCEPT ![s] = [k \in Key |-> IF @[k] < f THEN f ELSE @[k]]]
                /\ data' = [data EXCEPT ![s] = [k \in Key |-> IF from[s][k] < f
                       THEN {<<f, Held(s, k, f)>>} \cup {d \in @[k] : d[1] > f} ELSE @[k]]]
             /\ UNCHANGED <<log, trim, plan, claims, applied, durable, gone>>

\* Moving a range: the new server joins, copies the data, and then serves, possibly replacing another.
Enter(what, s, k, o) == /\ Now < MaxLog /\ log' = Append(log, <<what, s, k, o>>)
                        /\ UNCHANGED <<trim, plan, claims, applied, durable, from, data, gone>>
Joins(s, k) == Count({"joins", "out"}) < MaxMoves /\ Role(s, k, Now) = "out" /\ Enter("joins", s, k, s)
Fetch(s, k) ==
    /\ s \notin gone /\ Role(s, k, applied[s]) = "joins" /\ from[s][k] = NONE
    /\ \E o \in Server \ {s} : \E v \in (IF Bug = "fetch anything" THEN 0..Now ELSE {applied[s]}) :
          /\ CanRead(o, k, v) /\ data' = [data EXCEPT ![s][k] = {<<applied[s], Held(o, k, v)>>}]
    /\ from' = [from EXCEPT ![s][k] = applied[s]]
    /\ durable' = [durable EXCEPT ![s] = IF Bug = "claim before sync" THEN @ ELSE applied[s]]
    /\ claims' = claims \cup {<<s, k, Last(About(s, k, applied[s]))>>}
    /\ UNCHANGED <<log, trim, plan, applied, gone>>
Serves(s, k) == /\ Role(s, k, Now) = "joins"
                /\ \E c \in claims : c[1] = s /\ c[2] = k /\ (c[3] = Last(About(s, k, Now)) \/ Bug = "old claim")
                /\ \E o \in Server : (o = s \/ Role(o, k, Now) # "out") /\ Enter("serves", s, k, o)
\* A serving replica is removed only if enough others remain, because one may have lost its disk
\* undetected.
Out(s, k) == /\ Count({"joins", "out"}) < MaxMoves /\ Role(s, k, Now) # "out"
             /\ LET others == Cardinality({o \in Server \ {s} : Role(o, k, Now) = "serves"}) IN
                \/ Role(s, k, Now) = "joins" \/ Bug = "out too early"
                \/ others > (IF Bug = "lost disk counts" THEN 0 ELSE Losses)
             /\ Enter("out", s, k, s)

\* The coordinator trims what every listed server has persisted. The leader that proposes the trim knows
\* the map only up to its applied version a, and the proposal may be delayed.
\* Eviction is Out followed by Plan and Trim; an evicted server returns through Reset and Joins. Out may
\* pick any server at any time, so safety does not depend on the leader detecting failures correctly.
Listed(s, a) == /\ \E k \in Key : Role(s, k, a) # "out" /\ (Bug # "joining not counted" \/ Role(s, k, a) = "serves")
                /\ Bug # "trim without eviction" \/ \A o \in Server : durable[o] <= durable[s]
Done(s, a) == IF ~Listed(s, a) THEN Now ELSE IF Bug = "trim before sync" THEN applied[s] ELSE durable[s]
Plan == /\ Trims /\ \E a \in 0..Now :
              LET x == First({Done(s, a) : s \in Server} \cup (IF Bug = "trim beyond applied" THEN {} ELSE {a})) IN
              x > plan /\ plan' = x
        /\ UNCHANGED <<log, trim, claims, applied, durable, from, data, gone>>
Trim == trim < plan /\ trim' = plan /\ UNCHANGED <<log, plan, claims, applied, durable, from, data, gone>>
\* `trimmed`: a server that was off the map for too long restarts empty at v. It must ignore a delayed
\* `trimmed` response to an earlier pull.
Reset(s) == /\ s \notin gone /\ (applied[s] < trim \/ (Bug = "old refusal" /\ trim > 0))
            /\ \E v \in trim..Now : applied' = [applied EXCEPT ![s] = v] /\ durable' = [durable EXCEPT ![s] = v]
            /\ from' = [from EXCEPT ![s] = [k \in Key |-> NONE]] /\ data' = [data EXCEPT ![s] = [k \in Key |-> {}]]
            /\ UNCHANGED <<log, trim, plan, claims, gone>>

Next == \/ Tx \/ Plan \/ Trim
        \/ \E s \in Server : Pull(s) \/ Rewind(s) \/ Sync(s) \/ Crash(s) \/ Forget(s) \/ Reset(s) \/ Lose(s)
        \/ \E s \in Server, k \in Moved : Joins(s, k) \/ Fetch(s, k) \/ Serves(s, k) \/ Out(s, k)
Interchangeable == Permutations(Home)
Spec == Init /\ [][Next]_vars

\* Every permitted read at v returns the result of replaying the log up to v.
AnswersAreRight == \A s \in Server, k \in Key, v \in 0..Now : CanRead(s, k, v) => Held(s, k, v) = Truth(v)
\* Every key has a serving replica that has the data and can catch up from its durable state.
NothingIsLost == \A k \in Key : \E s \in Server :
    s \notin gone /\ Role(s, k, Now) = "serves" /\ durable[s] >= trim /\ from[s][k] <= durable[s]
\* The log is never trimmed past a serving replica.
NobodyIsCutOff == \A s \in Server \ gone, k \in Key : Role(s, k, Now) = "serves" => durable[s] >= trim
=============================================================================
