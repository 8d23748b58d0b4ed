-------------------------------- MODULE Holds --------------------------------
\* Holds, which keep a version readable after it has left the servers' read window.
\*
\*     log        1 tx   2 server 1 joins   3 it serves, server 2 leaves   4 tx
\*     server 2   1 ---- 2 ---------------- 3 ---------------------------- 4 drops its replica and 1 to 3
\*                       \__ held by a client that reads at 2, one range after another __________________>
\*
\* Storage.tla shows that reads are correct within the read window. This model covers longer reads (rule
\* 16). Each range is one key with one replica.
\* Modeled: servers that lag, drop versions at any time, and discard data that neither the window nor a
\* hold can see; ranges that move away, are deleted and return; restarts that keep the disk but lose the
\* holds; a client that sends repeated hold requests in any order, whose holds may expire at any time,
\* and which may disappear with requests still in flight.
\* Not modeled: expiring values; writes lost in a crash (they are pulled again); a client that keeps
\* renewing a hold that it no longer needs.
\*
\* Run: java -cp tla2tools.jar tlc2.TLC -deadlock -config Holds.cfg Holds
\* "Bug" removes one part of the rule; each of these breaks a property (README.md): "map is believed",
\* "snapshot is ignored", "copy is deleted at once", "newest is read", "copy had left",
\* "copy came later", "no lapse".
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Server,   \* 1, 2 and so on; at first, each serves the key of its number
          Key,      \* 1, 2 and so on, in the order in which they are read
          Moved,    \* keys that move
          MaxLog, MaxTx, Bug
VARIABLES log,      \* in order: <<"tx">>, or <<"joins" or "serves", server, key>>; a version is an index
          applied,  \* how far each server has followed the log
          from, until,   \* per server and key: the replica serves the versions in [from, until)
          data,     \* per server and key: <<version, value>>, as they are on the disk
          held,     \* per server: the keys for which it holds the client's version
          version, next, heard,   \* the client's read version, its next key, and the holds reported to it
          lost,     \* a server has lost a hold that the client still needed
          late      \* servers that a delayed request may still reach after the client is gone
servers == <<log, applied, from, until, data>>
client == <<version, next, heard, late>>
vars == <<servers, client, held, lost>>
NONE == 99
Gone == Cardinality(Key) + 1   \* `next` once the client is gone or has finished; 0 before it starts reading
Now == Len(log)
Last(S) == CHOOSE x \in S : \A y \in S : y <= x

\* Every transaction adds its version to every key, and every key has an initial value.
Truth(v) == {0} \cup {i \in 1..v : log[i][1] = "tx"}
Nothing == {}
\* The store: the newest value at or before v. A second write at the same version replaces the first.
At(D, v) == LET E == {d \in D : d[1] <= v} IN
            IF E = {} THEN Nothing ELSE (CHOOSE d \in E : \A e \in E : e[1] <= d[1])[2]
Put(D, v, value) == {d \in D : d[1] # v} \cup {<<v, value>>}

\* The range map: the entries about a key up to version v, and the server that serves it.
About(k, v) == {i \in 1..v : log[i][1] # "tx" /\ log[i][3] = k}
Joining(s, k, v) == About(k, v) # {} /\ log[Last(About(k, v))] = <<"joins", s, k>>
Serving(k, v) == LET V == {i \in About(k, v) : log[i][1] = "serves"} IN IF V = {} THEN k ELSE log[Last(V)][2]

Init == /\ log = <<>> /\ applied = [s \in Server |-> 0]
        /\ from = [s \in Server |-> [k \in Key |-> IF s = k THEN 0 ELSE NONE]]
        /\ until = [s \in Server |-> [k \in Key |-> NONE]]
        /\ data = [s \in Server |-> [k \in Key |-> {<<0, IF s = k THEN {0} ELSE Nothing>>}]]
        /\ held = [s \in Server |-> {}] /\ heard = [s \in Server |-> {}]
        /\ version = NONE /\ next = 0 /\ lost = FALSE /\ late = Server

\* The log.
Enter(e) == Now < MaxLog /\ log' = Append(log, e) /\ UNCHANGED <<applied, from, until, data, client, held, lost>>
Tx == Cardinality({i \in 1..Now : log[i] = <<"tx">>}) < MaxTx /\ Enter(<<"tx">>)
Joins(s, k) == s # Serving(k, Now) /\ (\A o \in Server : ~Joining(o, k, Now)) /\ Enter(<<"joins", s, k>>)
Serves(s, k) == /\ Joining(s, k, Now) /\ applied[s] >= Last(About(k, Now)) /\ from[s][k] # NONE
                /\ Enter(<<"serves", s, k>>)

\* A replica can serve v if the server has applied v, still retains v, and had the replica at v.
Answers(s, k, v) == v <= applied[s] /\ from[s][k] <= v /\ (v < until[s][k] \/ Bug = "copy had left")

\* Applies one entry. A joining server discards its old data; a replaced one still serves earlier
\* versions.
Pull(s) ==
    /\ applied[s] < Now
    /\ LET v == applied[s] + 1  e == log[v]
           joins(k) == e = <<"joins", s, k>>
           leaves(k) == e[1] = "serves" /\ e[3] = k /\ s = Serving(k, v - 1) IN
       /\ applied' = [applied EXCEPT ![s] = v]
       /\ from' = [from EXCEPT ![s] = [k \in Key |-> IF joins(k) THEN NONE ELSE @[k]]]
       /\ until' = [until EXCEPT ![s] = [k \in Key |-> IF joins(k) THEN NONE ELSE IF leaves(k) THEN v ELSE @[k]]]
       /\ data' = [data EXCEPT ![s] = [k \in Key |->
             IF joins(k) THEN Put(@[k], v, Nothing)
             ELSE IF e # <<"tx">> \/ from[s][k] = NONE \/ until[s][k] # NONE THEN @[k]
             ELSE Put(@[k], v, At(@[k], v) \cup {v})]]
    /\ UNCHANGED <<log, client, held, lost>>
Copy(s, k) ==
    /\ Joining(s, k, applied[s]) /\ from[s][k] = NONE
    /\ \E o \in Server \ {s} : /\ Answers(o, k, applied[s])
                               /\ data' = [data EXCEPT ![s][k] = Put(@, applied[s], At(data[o][k], applied[s]))]
    /\ from' = [from EXCEPT ![s][k] = IF Bug = "copy came later" THEN 0 ELSE applied[s]]
    /\ UNCHANGED <<log, applied, until, client, held, lost>>

\* The window advances to the newest version. Replicas that left before it are deleted, and compaction
\* keeps only the entries that are visible at the newest version or at a held one.
Shrink(s, isHeld) ==
    LET isOut(k) == until[s][k] < applied[s]
        seen == {applied[s]} \cup (IF isHeld /\ Bug # "snapshot is ignored" THEN {version} ELSE {})
        merged(D) == {d \in D : \E v \in seen : d[1] <= v /\ \A e \in D : e[1] <= v => e[1] <= d[1]} IN
    /\ from' = [from EXCEPT ![s] = [k \in Key |-> IF @[k] = NONE \/ isOut(k) THEN NONE ELSE applied[s]]]
    /\ until' = [until EXCEPT ![s] = [k \in Key |-> IF isOut(k) THEN NONE ELSE @[k]]]
    /\ data' = [data EXCEPT ![s] = [k \in Key |->
          IF ~isOut(k) THEN merged(@[k])
          ELSE IF Bug = "copy is deleted at once" THEN {<<0, Nothing>>}
          ELSE merged(Put(@[k], applied[s], Nothing))]]
    /\ UNCHANGED <<log, applied, client>>
Forget(s) == Shrink(s, held[s] # {}) /\ UNCHANGED <<held, lost>>
Lose(s) == held' = [held EXCEPT ![s] = {}] /\ lost' = (lost \/ (held[s] # {} /\ next # Gone))
\* A restarted server keeps its disk, but can serve only its newest version.
Restart(s) == Shrink(s, FALSE) /\ Lose(s)

\* The client requests the hold repeatedly. A server that has no hold yet takes a snapshot.
Begin == version = NONE /\ version' = Now /\ UNCHANGED <<servers, next, heard, late, held, lost>>
Hold(s) == /\ version <= applied[s] /\ (next # Gone \/ s \in late)
           /\ late' = IF next = Gone THEN late \ {s} ELSE late
           /\ held' = [held EXCEPT ![s] = IF @ # {} THEN @ ELSE {k \in Key : Answers(s, k, version)}]
           /\ heard' = [heard EXCEPT ![s] = held'[s]]
           /\ UNCHANGED <<servers, version, next, lost>>
\* The hold expires or is released.
Lapse(s) == held[s] # {} /\ (Bug # "no lapse" \/ next # Gone) /\ Lose(s) /\ UNCHANGED <<servers, client>>

\* Reading starts once the servers' responses cover every key, and proceeds one range at a time.
IsHeld(k) == IF Bug = "map is believed" THEN heard[Serving(k, Now)] # {} ELSE \E s \in Server : k \in heard[s]
Start == /\ version # NONE /\ next = 0 /\ (\A k \in Key : IsHeld(k)) /\ next' = 1
         /\ UNCHANGED <<servers, version, heard, late, held, lost>>
CanRead(s, k) == Answers(s, k, version) \/ k \in held[s] \/ Bug = "newest is read"
Page(s, k) == At(data[s][k], IF Answers(s, k, version) \/ k \in held[s] THEN version ELSE applied[s])
Read(s) == /\ next \in Key /\ next \in heard[s]
           /\ IF CanRead(s, next) THEN next' = next + 1 /\ UNCHANGED heard
              ELSE heard' = [heard EXCEPT ![s] = {}] /\ UNCHANGED next
           /\ UNCHANGED <<servers, version, late, held, lost>>
\* The client finishes, restarts with another version, or dies.
Leave == /\ version # NONE /\ next # Gone /\ next' = Gone
         /\ UNCHANGED <<servers, version, heard, late, held, lost>>

Next == \/ Tx \/ Begin \/ Start \/ Leave
        \/ \E s \in Server : Pull(s) \/ Forget(s) \/ Restart(s) \/ Hold(s) \/ Lapse(s) \/ Read(s)
        \/ \E s \in Server, k \in Moved : Joins(s, k) \/ Serves(s, k) \/ Copy(s, k)
IsThere == next # Gone   \* the invariants concern only these states
Spec == Init /\ [][Next]_vars /\ \A s \in Server : WF_vars(Lapse(s))

\* Every page matches the log at the client's version.
PagesAreRight == next \in Key => \A s \in Server :
    next \in heard[s] /\ CanRead(s, next) => Page(s, next) = Truth(version)
\* While the client reads, every remaining key is held by some server, unless a hold was lost.
AllIsHeld == next \in Key /\ ~lost => \A k \in next..Cardinality(Key) : \E s \in Server : k \in held[s]
\* After the client is gone, all of its holds eventually end.
NothingStays == next = Gone ~> \A s \in Server : held[s] = {}
=============================================================================
