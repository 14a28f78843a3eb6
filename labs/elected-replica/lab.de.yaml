language: de
made_by: model
texts:
  - en: The store elects one replica
    de: Der Speicher wählt ein Replikat
  - en: Measure what a store like Mimir loses at a failover
    de: Messen, was ein Speicher wie Mimir bei einem Failover verliert
  - en: Find a failure that causes no failover
    de: Einen Fehler finden, der keinen Failover auslöst
  - en: both servers can scrape the app, and the store receives samples
    de: beide Server können die App scrapen, und der Speicher empfängt Messwerte
  - en: Find the elected server
    de: Den gewählten Server finden
  - en: The elected server
    de: Der gewählte Server
  - en: Whose samples does the store keep now?
    de: Wessen Messwerte behält der Speicher jetzt?
  - en: That server sends, but it is not elected. Only the store knows. Read the newest election in its log.
    de: Dieser Server sendet, ist aber nicht gewählt. Das weiß nur der Speicher. Lies die neueste Wahl in seinem Log.
  - en: Right. The store elects the first server that sends. Neither server knows about the election.
    de: Richtig. Der Speicher wählt den Server, der zuerst sendet. Keiner der Server weiß von der Wahl.
  - en: The servers do not know, and the series have no replica label. {{do log store}}.
    de: Die Server wissen es nicht, und die Zeitreihen haben kein Replica-Label. {{do log store}}.
  - en: Predict
    de: Vorhersage
  - en: Soon the elected server will crash. The other server keeps scraping the app, and keeps sending its samples.
    de: Gleich stürzt der gewählte Server ab. Der andere Server scrapt die App weiter und sendet weiter seine Messwerte.
  - en: After the crash
    de: Nach dem Absturz
  - en: What will the store have for the 10 seconds after the crash?
    de: Was hat der Speicher für die 10 Sekunden nach dem Absturz?
  - en: The samples of the other server, at once
    de: Die Messwerte des anderen Servers, sofort
  - en: The samples of the other server, but late
    de: Die Messwerte des anderen Servers, aber verspätet
  - en: "Nothing: a permanent gap"
    de: "Nichts: eine dauerhafte Lücke"
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: Cause a failover
    de: Einen Failover auslösen
  - en: |-
      Crash the elected server, and measure what the store loses.

      1. Kill the elected server: {{do kill NODE}}.
      2. Wait until the store elects the other server.
      3. {{do chart}}. The chart shows how old the newest sample was at each moment. A peak above 2 seconds means a gap.
    de: |-
      Lass den gewählten Server abstürzen und miss, was der Speicher verliert.

      1. Schieß den gewählten Server ab. {{do kill NODE}}.
      2. Warte, bis der Speicher den anderen Server wählt.
      3. {{do chart}}. Die Grafik zeigt, wie alt der neueste Messwert zu jedem Zeitpunkt war. Eine Spitze über 2 Sekunden bedeutet eine Lücke.
  - en: Age of the newest sample
    de: Alter des neuesten Messwerts
  - en: The store changes to the other server
    de: Der Speicher wechselt zum anderen Server
  - en: The store has no samples for about {{result}} seconds. It waited for its failover timeout of 15 seconds, and dropped what the other server sent meanwhile.
    de: Dem Speicher fehlen etwa {{result}} Sekunden lang die Messwerte. Er hat sein Failover-Timeout von 15 Sekunden abgewartet und verworfen, was der andere Server inzwischen gesendet hat.
  - en: Both servers are down, so the store has nobody to elect. Start the one that was not elected.
    de: Beide Server sind ausgefallen, also kann der Speicher niemanden wählen. Starte den, der nicht gewählt war.
  - en: That server was not elected, so the store misses nothing. Start it again, then kill {{elected}}.
    de: Dieser Server war nicht gewählt, also fehlt dem Speicher nichts. Starte ihn wieder und schieß dann {{elected}} ab.
  - en: The store has not changed to the other server in time. {{do again}}.
    de: Der Speicher hat nicht rechtzeitig zum anderen Server gewechselt. {{do again}}.
  - en: The elected server is **{{elected}}**. {{do kill $elected}}.
    de: Der gewählte Server ist **{{elected}}**. {{do kill $elected}}.
  - en: Explain the gap
    de: Die Lücke erklären
  - en: |-
      The store has a gap, although the other server has samples from that time. Find out why the store lacks them.

      1. {{do samples}}, and compare the rows of **{{survivor}}** and **store**.
      2. {{do log $survivor}}.
      3. Check whether it logged any remote-write error during the gap.
    de: |-
      Der Speicher hat eine Lücke, obwohl der andere Server Messwerte aus dieser Zeit hat. Finde heraus, warum sie dem Speicher fehlen.

      1. {{do samples}} und vergleiche die Zeilen von **{{survivor}}** und **store**.
      2. {{do log $survivor}}.
      3. Prüfe, ob dort während der Lücke ein Remote-Write-Fehler steht.
  - en: The missing samples
    de: Die fehlenden Messwerte
  - en: Why does the surviving server not fill the gap now?
    de: Warum füllt der verbliebene Server die Lücke jetzt nicht?
  - en: It sent those samples, and the store reported success
    de: Er hat die Messwerte gesendet, und der Speicher meldete Erfolg
  - en: It sent those samples, got an error, and gave up
    de: Er hat die Messwerte gesendet, bekam einen Fehler und gab auf
  - en: It sends only the samples that it scrapes while it is elected
    de: Er sendet nur Messwerte, die er als gewählter Server scrapt
  - en: Prometheus logs each refusal. Do you find one in its log?
    de: Prometheus schreibt jede Ablehnung ins Log. Findest du dort eine?
  - en: Prometheus knows nothing of the election. Both servers send all the time.
    de: Prometheus weiß nichts von der Wahl. Beide Server senden die ganze Zeit.
  - en: Right. The store answers “202 Accepted” and drops the samples. For Prometheus they are delivered.
    de: Richtig. Der Speicher antwortet „202 Accepted“ und verwirft die Messwerte. Für Prometheus sind sie zugestellt.
  - en: Prometheus repeats a request only if it has failed. What does a log without errors tell you?
    de: Prometheus wiederholt eine Anfrage nur, wenn sie fehlgeschlagen ist. Was sagt dir ein Log ohne Fehler?
  - en: Bring the server back
    de: Den Server zurückholen
  - en: "{{do start $stopped}}. Does the store go back to it?"
    de: "{{do start $stopped}}. Kehrt der Speicher zu ihm zurück?"
  - en: The restarted server sends samples again
    de: Der neu gestartete Server sendet wieder Messwerte
  - en: The store drops the samples of the server that came back. The other one stays elected as long as it sends.
    de: Der Speicher verwirft die Messwerte des zurückgekehrten Servers. Der andere bleibt gewählt, solange er sendet.
  - en: "{{survivor}} is down, too. Both servers have to run."
    de: "{{survivor}} ist auch ausgefallen. Beide Server müssen laufen."
  - en: The store has elected {{stopped}}, because the other server was silent. {{do again}}.
    de: Der Speicher hat {{stopped}} gewählt, weil der andere Server still war. {{do again}}.
  - en: The store has not dropped any samples of this server. {{do again}}.
    de: Der Speicher hat keine Messwerte dieses Servers verworfen. {{do again}}.
  - en: Fool the election
    de: Die Wahl überlisten
  - en: |-
      Make the store report the healthy app as down. Cut just one link, and leave all nodes running.

      1. {{do log store}} to see which server is elected now.
      2. Decide which link to cut. One server must still be able to scrape the app.
      3. {{do partition NODE NODE}}.

      The step passes when the series `up` in the store has been 0 for 25 seconds. That is longer than the failover timeout.
    de: |-
      Bring den Speicher dazu, die gesunde App als ausgefallen zu melden. Trenne nur eine Verbindung und lass alle Knoten laufen.

      1. {{do log store}}, um zu sehen, welcher Server jetzt gewählt ist.
      2. Entscheide, welche Verbindung du trennst. Ein Server muss die App weiter scrapen können.
      3. {{do partition NODE NODE}}.

      Der Schritt ist bestanden, wenn die Zeitreihe `up` im Speicher 25 Sekunden lang 0 war. Das ist länger als das Failover-Timeout.
  - en: The app as the store sees it
    de: Die App aus Sicht des Speichers
  - en: The store says “down” for 25 seconds
    de: Der Speicher meldet 25 Sekunden lang „ausgefallen“
  - en: No failover came. {{elected}} keeps sending “up is 0”, and the store only checks that something arrives. It drops the good samples of the other server.
    de: Es kam kein Failover. {{elected}} sendet weiter „up ist 0“, und der Speicher prüft nur, ob etwas ankommt. Die guten Messwerte des anderen Servers verwirft er.
  - en: The app is really down now. Start it.
    de: Die App ist jetzt wirklich ausgefallen. Starte sie.
  - en: Neither server can scrape the app. One of them has to, so restore a link.
    de: Kein Server kann die App scrapen. Einer muss es können, also stell eine Verbindung wieder her.
  - en: The elected server cannot scrape the app. Wait, and see whether a failover comes.
    de: Der gewählte Server kann die App nicht scrapen. Warte ab, ob ein Failover kommt.
  - en: The store drops the samples of that server anyway. Restore the link, and cut another one.
    de: Die Messwerte dieses Servers verwirft der Speicher ohnehin. Stell die Verbindung wieder her und trenne eine andere.
  - en: A server that cannot reach the store reports nothing, so it cannot stay elected. Restore that link, and cut another one.
    de: Ein Server, der den Speicher nicht erreicht, meldet nichts und kann nicht gewählt bleiben. Stell diese Verbindung wieder her, und trenne eine andere.
  - en: The store has not said “down” for 25 seconds. {{do again}}.
    de: Der Speicher hat nicht 25 Sekunden lang „ausgefallen“ gemeldet. {{do again}}.
  - en: The store holds a new election only when the elected server is silent. How can a server send, and still be wrong?
    de: Der Speicher wählt nur neu, wenn der gewählte Server still ist. Wie kann ein Server senden und sich trotzdem irren?
  - en: Get the true values back
    de: Die wahren Werte zurückholen
  - en: You are on call, and the link cannot be repaired tonight. The dashboards show a healthy app as down.
    de: Du hast Bereitschaft, und die Verbindung lässt sich heute Nacht nicht reparieren. Die Dashboards zeigen eine gesunde App als ausgefallen.
  - en: Ways out
    de: Auswege
  - en: Which actions make the store accept the other server?
    de: Durch welche Aktionen nimmt der Speicher den anderen Server an?
  - en: Stop the server that is elected
    de: Den gewählten Server stoppen
  - en: Cut the elected server off from the store
    de: Den gewählten Server vom Speicher trennen
  - en: Halve the timeout for the elected server
    de: Den Timeout für den gewählten Server halbieren
  - en: Restart the store to force a new election
    de: Den Speicher neu starten, um eine Neuwahl zu erzwingen
  - en: The store remembers the election, and the elected server still sends.
    de: Der Speicher merkt sich die Wahl, und der gewählte Server sendet weiter.
  - en: What was different in the step in which a failover came?
    de: Was war in dem Schritt anders, in dem ein Failover kam?
  - en: |-
      Both servers send all their samples to **store**. Like Grafana Mimir, this store elects one of them and keeps only its samples. It tells them apart by the label `__replica__`, which it then removes.

      Find out which server is elected. The store writes each election into its log. {{do log store}}.
    de: |-
      Beide Server senden alle Messwerte an **store**. Wie Grafana Mimir wählt dieser Speicher einen von ihnen und behält nur dessen Messwerte. Er unterscheidet sie am Label `__replica__`, das er danach entfernt.

      Finde heraus, welcher Server gewählt ist. Der Speicher schreibt jede Wahl in sein Log. {{do log store}}.
  - en: The timeout counts the time without samples, and the elected server sends every 2 seconds.
    de: Das Timeout misst die Zeit ohne Messwerte, und der gewählte Server sendet alle 2 Sekunden.
  - en: Right. A failover comes only when the elected server stops sending.
    de: Richtig. Ein Failover gibt es nur, wenn der gewählte Server nicht mehr sendet.
  - en: "A store that elects loses samples at each failover. Mimir waits 30 seconds by default. And it never asks whether the elected server sees its targets, so alert on `up` in each Prometheus.\n\nMimir needs both labels, `cluster` and `__replica__`. If one is missing, it accepts both servers.\n\nMimir shows the elected replica at `/distributor/ha_tracker`. This store imitates Mimir, and was not compared with it."
    de: "Ein Speicher, der wählt, verliert bei jedem Failover Messwerte. Mimir wartet standardmäßig 30 Sekunden. Und es fragt nie, ob der gewählte Server seine Targets sieht. Alarmiere deshalb in jedem Prometheus auf `up`.\n\nMimir braucht beide Labels, `cluster` und `__replica__`. Fehlt eines, nimmt es beide Server an.\n\nMimir zeigt das gewählte Replikat unter `/distributor/ha_tracker`. Dieser Speicher ahmt Mimir nach und wurde nicht damit verglichen."
  - en: The store keeps the samples of only one replica at a time.
    de: Der Speicher behält immer nur die Messwerte eines Replikats.
  - en: A failover takes time, and leaves a gap in the store.
    de: Ein Failover braucht Zeit und hinterlässt eine Lücke im Speicher.
  - en: Prometheus does not resend samples that the store has acknowledged.
    de: Prometheus sendet Messwerte nicht erneut, die der Speicher bestätigt hat.
  - en: The store does not switch back just because the old replica returns.
    de: Der Speicher wechselt nicht zurück, nur weil das alte Replikat wieder da ist.
  - en: A replica can stay elected even while its scrapes fail.
    de: Ein Replikat kann gewählt bleiben, obwohl seine Scrapes fehlschlagen.
  - en: The store fails over only when the elected replica's samples stop arriving.
    de: Der Store wechselt erst, wenn die Samples des gewählten Replikats ausbleiben.
  - en: Two servers send the same samples to one store. Like Grafana Mimir, it elects one of them.
    de: Zwei Server senden dieselben Samples an einen Store. Wie Grafana Mimir wählt er einen von ihnen.
  - en: A store that elects a replica has a gap at each failover, and trusts that replica even when it is blind.
    de: Ein Store, der ein Replikat wählt, hat bei jedem Failover eine Lücke und traut diesem Replikat auch, wenn es blind ist.
  - en: The elected server will crash. The other one keeps scraping and sending.
    de: Der gewählte Server wird abstürzen. Der andere scrapt und sendet weiter.
  - en: The link cannot be repaired tonight, and the dashboards show a healthy app as down.
    de: Die Verbindung lässt sich heute Nacht nicht reparieren, und die Dashboards zeigen eine gesunde App als ausgefallen.
  - en: Each line is what one server says about the app. With `"down"` on one and `"up"` on the other, the app is healthy, whatever the store says.
    de: Jede Zeile zeigt, was ein Server über die App sagt. Bei einmal `"down"` und einmal `"up"` ist die App gesund, was auch immer der Speicher sagt.
  - en: The store has a gap, although the other server has samples from that time.
    de: Der Speicher hat eine Lücke, obwohl der andere Server Messwerte aus dieser Zeit hat.
