language: de
made_by: model
texts:
  - en: The store merges both replicas
    de: Der Speicher vereint beide Replikate
  - en: Label a pair for Thanos, and for VictoriaMetrics
    de: Ein Paar für Thanos und für VictoriaMetrics mit Labels versehen
  - en: both servers can scrape the app, and the store receives samples
    de: beide Server können die App scrapen, und der Speicher empfängt Messwerte
  - en: Predict
    de: Vorhersage
  - en: |-
      This **store** keeps the samples of both servers, with the labels `replica="a"` and `replica="b"`. Like Thanos, it merges the two series into one when you query.

      Soon both servers are upgraded, one after the other. At each moment at least one of them scrapes the app every 2 seconds.
    de: |-
      Dieser **store** behält die Messwerte beider Server, mit den Labels `replica="a"` und `replica="b"`. Wie Thanos vereint er die beiden Zeitreihen bei der Abfrage zu einer.

      Gleich bekommen beide Server nacheinander ein Upgrade. Zu jedem Zeitpunkt scrapt mindestens einer von ihnen die App alle 2 Sekunden.
  - en: The merged series
    de: Die vereinte Zeitreihe
  - en: Always 1 second, because two servers scrape
    de: Immer 1 Sekunde, weil zwei Server scrapen
  - en: Never more than 2 seconds
    de: Nie mehr als 2 Sekunden
  - en: Sometimes more than 2 seconds
    de: Manchmal mehr als 2 Sekunden
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: Upgrade the pair
    de: Upgrade des Paars
  - en: |-
      {{do play upgrade}}, and wait for the result.

      Then {{do chart}}. The chart shows how old the newest sample was at each moment. A peak above 2 seconds means a gap.
    de: |-
      {{do play upgrade}} und warte auf das Ergebnis.

      {{do chart}}. Die Grafik zeigt, wie alt der neueste Messwert zu jedem Zeitpunkt war. Eine Spitze über 2 Sekunden bedeutet eine Lücke.
  - en: Age in the merged series
    de: Alter in der vereinten Zeitreihe
  - en: Play the upgrade
    de: Upgrade abspielen
  - en: The longest distance between two samples
    de: Der größte Abstand zwischen zwei Messwerten
  - en: The merged series has a gap of about {{result}} seconds. The chart is drawn in steps, so it can miss the peak.
    de: Die vereinte Zeitreihe hat eine Lücke von etwa {{result}} Sekunden. Das Diagramm wird in Schritten gezeichnet und kann die Spitze verfehlen.
  - en: The store has not received the samples of an upgrade. {{do again}}.
    de: Der Speicher hat die Messwerte eines Upgrades nicht erhalten. {{do again}}.
  - en: Explain the gap
    de: Die Lücke erklären
  - en: Did the missing samples ever reach the store? A query for one replica shows its samples without any merging. {{do chart}}, and compare all three charts.
    de: Haben die fehlenden Messwerte den Speicher je erreicht? Eine Abfrage nach einem Replikat zeigt dessen Messwerte ohne Vereinen. {{do chart}} und vergleiche alle drei Grafiken.
  - en: Age in replica a alone
    de: Alter in Replikat a allein
  - en: Age in replica b alone
    de: Alter in Replikat b allein
  - en: The missing samples
    de: Die fehlenden Messwerte
  - en: Why does the merged series have a gap when one server restarts?
    de: Warum hat die vereinte Zeitreihe eine Lücke, wenn ein Server neu startet?
  - en: The query has skipped the other server's samples
    de: Die Abfrage hat die Messwerte des anderen übersprungen
  - en: The store has dropped the other server's samples
    de: Der Speicher hat die Messwerte des anderen verworfen
  - en: The other server has taken over the scrapes too late
    de: Der andere Server hat die Abfragen zu spät übernommen
  - en: A store that elects does that. Here, read the chart of each replica at the time of the other one's restart.
    de: Das tut ein Speicher, der wählt. Lies hier die Grafik jedes Replikats für die Zeit, in der das andere neu startete.
  - en: The other server was scraping all that time. Its own chart has no peak there.
    de: Der andere Server hat die ganze Zeit gescrapt. Seine eigene Grafik hat dort keine Spitze.
  - en: Right. The merge follows one replica. It takes the other one only after two scrape intervals without a sample, so that no series gets twice the samples.
    de: Richtig. Der Speicher folgt einem Replikat. Das andere nimmt er erst nach zwei Scrape-Intervallen ohne Messwert, damit keine Zeitreihe doppelt so viele Messwerte bekommt.
  - en: Note the time of a peak in the merged series. Do both replicas have a peak at that time?
    de: Merk dir die Zeit einer Spitze in der vereinten Zeitreihe. Haben dort beide Replikate eine Spitze?
  - en: Another upgrade
    de: Noch ein Upgrade
  - en: |-
      The app answers 10 requests a second, day and night. It counts them in `app_requests_total`.

      A week later the pair is upgraded again. This time something is wrong with one machine. {{do play spike}}, and wait for the result. Then {{do chart}}.
    de: |-
      Die App beantwortet 10 Anfragen pro Sekunde, Tag und Nacht. Sie zählt sie in `app_requests_total`.

      Eine Woche später bekommt das Paar wieder ein Upgrade. Diesmal stimmt mit einem Rechner etwas nicht. {{do play spike}} und warte auf das Ergebnis. {{do chart}}.
  - en: Requests a second
    de: Anfragen pro Sekunde
  - en: Find the cause
    de: Die Ursache finden
  - en: The merged counter
    de: Der vereinte Zähler
  - en: Replica a minus replica b
    de: Replikat a minus Replikat b
  - en: The cause
    de: Die Ursache
  - en: Why does replica b have lower values than replica a?
    de: Warum hat Replikat b niedrigere Werte als Replikat a?
  - en: The clock of its server is ahead
    de: Die Uhr seines Servers geht vor
  - en: The clock of its server is behind
    de: Die Uhr seines Servers geht nach
  - en: Its server missed some requests
    de: Sein Server hat Anfragen verpasst
  - en: Its server saw the app restart
    de: Sein Server sah einen Neustart der App
  - en: Then b would store each value under an earlier time, and it would be higher than a.
    de: Dann würde b jeden Wert unter einer früheren Zeit speichern und wäre höher als a.
  - en: The app counts the requests, and Prometheus only reads the total. After the first upgrade, both replicas agreed again.
    de: Die App zählt die Anfragen, und Prometheus liest nur die Summe. Nach dem ersten Upgrade stimmten beide Replikate wieder überein.
  - en: Then both replicas would fall to 0, and agree afterwards.
    de: Dann würden beide Replikate auf 0 fallen und danach übereinstimmen.
  - en: Right. prometheus-2 stores each value under a time that is 10 seconds too late. So replica b seems to be 100 requests behind.
    de: Richtig. prometheus-2 speichert jeden Wert unter einer Zeit, die 10 Sekunden zu spät ist. So scheint Replikat b 100 Anfragen zurückzuliegen.
  - en: The difference stays near 100 requests. How long does the app need for so many? Who gives a sample its time?
    de: Der Unterschied bleibt bei etwa 100 Anfragen. Wie lange braucht die App dafür? Wer gibt einem Messwert seine Zeit?
  - en: The store no longer merges. Set --replicas to merge, and restart it.
    de: Der Speicher vereint nicht mehr. Setz --replicas auf merge und starte ihn neu.
  - en: Move to VictoriaMetrics
    de: Zu VictoriaMetrics wechseln
  - en: |-
      VictoriaMetrics keeps one sample per series and interval, here 2 seconds. The store imitates it with a flag.

      1. Set `--replicas` to `dedup`: {{do flag store replicas=dedup}}.
      2. {{do restart store}}.
      3. {{do query store up}}. How many series are there, and why?
      4. Set the wrong clock back to an offset of 0: {{do skew prometheus-2 0s}}.

      Your goal: both servers keep sending, and new samples form a single series. To change a server, {{do edit NODE}}. Afterwards, {{do reload NODE}}.
    de: |-
      VictoriaMetrics behält einen Messwert pro Zeitreihe und Intervall, hier 2 Sekunden. Der Speicher ahmt das mit einem Flag nach.

      1. Setze `--replicas` auf `dedup`: {{do flag store replicas=dedup}}.
      2. {{do restart store}}.
      3. {{do query store up}}. Wie viele Zeitreihen gibt es, und warum?
      4. Stell die falsche Uhr wieder auf eine Abweichung von 0: {{do skew prometheus-2 0s}}.

      Dein Ziel: Beide Server senden weiter, und neue Messwerte bilden eine einzige Zeitreihe. Um einen Server zu ändern, {{do edit NODE}}. {{do reload NODE}}, wenn du fertig bist.
  - en: Series with new samples
    de: Zeitreihen mit neuen Messwerten
  - en: One series from both servers
    de: Eine Zeitreihe von beiden Servern
  - en: Both servers write the same series, and the store shows one sample every 2 seconds. VictoriaMetrics needs equal labels, and Thanos needs different ones.
    de: Beide Server schreiben dieselbe Zeitreihe, und der Speicher zeigt alle 2 Sekunden einen Messwert. VictoriaMetrics braucht gleiche Labels, Thanos verschiedene.
  - en: The store does not imitate VictoriaMetrics yet. Change its flag --replicas to dedup.
    de: Der Speicher ahmt VictoriaMetrics noch nicht nach. Ändere sein Flag --replicas auf dedup.
  - en: The interval of the store has to be the scrape interval. Set --dedup.minScrapeInterval to 2s.
    de: Das Intervall des Speichers muss das Scrape-Intervall sein. Setz --dedup.minScrapeInterval auf 2s.
  - en: The store makes a series of its own for each server. {{do query store up}} to see what tells them apart.
    de: Der Speicher bildet für jeden Server eine eigene Zeitreihe. {{do query store up}}. Worin unterscheiden sie sich?
  - en: An old series leaves the chart about 20 seconds after a reload. If two series remain, their labels still differ.
    de: Eine alte Zeitreihe endet in der Grafik etwa 20 Sekunden nach dem Neuladen. Bleiben zwei Zeitreihen, unterscheiden sich ihre Labels noch.
  - en: The store does not show a single series yet. {{do again}}.
    de: Der Speicher zeigt noch keine einzelne Zeitreihe. {{do again}}.
  - en: The store removes samples only within a series. What makes two series of the two servers' samples?
    de: Der Speicher entfernt Messwerte nur innerhalb einer Zeitreihe. Was macht aus den Messwerten der beiden Server zwei Zeitreihen?
  - en: "{{do edit prometheus-2}}. Give `replica` the value that **prometheus-1** has. Then {{do reload prometheus-2}}."
    de: "{{do edit prometheus-2}}. Gib `replica` den Wert, den **prometheus-1** hat. {{do reload prometheus-2}}."
  - en: Explain a gap and a dip that only the merged series has
    de: Eine Lücke und einen Einbruch erklären, die nur die vereinte Zeitreihe hat
  - en: How far apart will the samples of the merged series be during the upgrade?
    de: Welchen Abstand haben die Messwerte der vereinten Zeitreihe während des Upgrades?
  - en: The lowest rate in the store
    de: Die niedrigste Rate im Speicher
  - en: This time the rate in the store is too low for many seconds after the restart. The app always had 10 requests a second.
    de: Diesmal bleibt die Rate im Speicher nach dem Neustart viele Sekunden lang zu niedrig. Die App hatte immer 10 Anfragen pro Sekunde.
  - en: The store shows no dip. {{do again}}.
    de: Der Speicher zeigt keinen Einbruch. {{do again}}.
  - en: |-
      The merged counter fell when the store changed from replica a to replica b. Like Thanos, the store does not take that for a reset. But the drop makes `rate` too low.

      1. {{do chart}}, and compare the replicas.
      2. {{do query store time() - timestamp(up{replica="a"} offset -1m)}}. This is the age of the last sample of replica a. With `offset -1m`, the query also finds samples that are dated up to a minute in the future.
      3. Repeat the query for replica b.
    de: |-
      Der vereinte Zähler fiel, als der Speicher von Replikat a zu Replikat b wechselte. Wie Thanos hält der Speicher das nicht für einen Reset. Aber durch den Abfall ist `rate` zu niedrig.

      1. {{do chart}} und vergleiche die Replikate.
      2. {{do query store time() - timestamp(up{replica="a"} offset -1m)}}. Das ist das Alter des letzten Messwerts von Replikat a. Mit `offset -1m` findet die Abfrage auch Messwerte, deren Zeit bis zu einer Minute in der Zukunft liegt.
      3. Wiederhole die Abfrage für Replikat b.
  - en: Predict a wrong label
    de: "Vorhersage: ein falsches Label"
  - en: |-
      Thanos merges series that differ only in the label that its flag `--query.replica-label` names. This store calls the flag `--replica-label`.

      A colleague copies `prometheus_replica` into that flag, from another cluster. Your servers still use the label `replica`.
    de: |-
      Thanos vereint Zeitreihen, die sich nur in dem Label unterscheiden, das sein Flag `--query.replica-label` nennt. Bei diesem Speicher heißt das Flag `--replica-label`.

      Ein Kollege kopiert `prometheus_replica` aus einem anderen Cluster in dieses Flag. Deine Server nutzen weiter das Label `replica`.
  - en: The total of the past
    de: Die Summe der Vergangenheit
  - en: What will a dashboard with the total request rate show for the past?
    de: Was zeigt ein Dashboard mit der gesamten Anfragerate für die Vergangenheit?
  - en: The same as before, because the merged series is stored
    de: Dasselbe wie vorher, weil die vereinte Zeitreihe gespeichert ist
  - en: Twice as much, because nothing is merged any more
    de: Das Doppelte, weil nichts mehr vereint wird
  - en: Name the wrong label
    de: Das falsche Label eintragen
  - en: |-
      Repeat your colleague's mistake.

      1. Set the flag `--replica-label` to `prometheus_replica`: {{do flag store replica-label=prometheus_replica}}.
      2. {{do restart store}}.
      3. {{do chart}}.
    de: |-
      Wiederhole den Fehler deines Kollegen.

      1. Setze das Flag `--replica-label` auf `prometheus_replica`: {{do flag store replica-label=prometheus_replica}}.
      2. {{do restart store}}.
      3. {{do chart}}.
  - en: The total rate in the store
    de: Die Gesamtrate im Speicher
  - en: The total now reaches {{result}}, in the past too. The store merges at each query, so the right label repairs the past as well. Thanos accepts the flag several times.
    de: Die Summe erreicht jetzt {{result}}, auch in der Vergangenheit. Der Speicher vereint bei jeder Abfrage, also repariert das richtige Label auch die Vergangenheit. Thanos nimmt das Flag mehrfach an.
  - en: The flag --replica-label still names replica. Change it, and restart the store.
    de: Das Flag --replica-label nennt noch replica. Ändere es und starte den Speicher neu.
  - en: The store still merges the two series. {{do again}}.
    de: Der Speicher vereint die zwei Zeitreihen noch. {{do again}}.
  - en: Total requests a second
    de: Anfragen pro Sekunde, gesamt
  - en: |-
      A merge follows one replica, and each switch to the other one leaves a short gap. Keep the clocks in step, and give `rate` a range of several scrape intervals.

      - Thanos needs a label that differs between the replicas, named in `--query.replica-label`.
      - VictoriaMetrics needs equal labels, and the scrape interval in `-dedup.minScrapeInterval`.

      This store imitates Thanos, and was not compared with it.
    de: |-
      Beim Vereinen folgt der Speicher einem Replikat, und jeder Wechsel hinterlässt eine kurze Lücke. Halte die Uhren gleich und gib `rate` einen Zeitraum von mehreren Scrape-Intervallen.

      - Thanos braucht ein Label, das sich zwischen den Replikaten unterscheidet und in `--query.replica-label` steht.
      - VictoriaMetrics braucht gleiche Labels und das Scrape-Intervall in `-dedup.minScrapeInterval`.

      Dieser Speicher ahmt Thanos nach und wurde nicht damit verglichen.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: prometheus-1 is killed (only up is read)
    de: prometheus-1 wird abgeschossen (nur up wird gelesen)
  - en: Then app failed, and the store did not learn of it. Each server has to send its samples.
    de: Dann fiel app aus, und der Speicher erfuhr nichts davon. Jeder Server muss seine Messwerte senden.
  - en: prometheus-2 is killed (only up is read)
    de: prometheus-2 wird abgeschossen (nur up wird gelesen)
  - en: The store kept receiving `up`, whichever server was killed. The drill reads no rates, so it cannot show a wrong clock.
    de: Der Speicher bekam weiter `up`, egal welcher Server abgeschossen wurde. Der Ausfalltest liest keine Raten und kann eine falsche Uhr daher nicht zeigen.
  - en: Even a merged series can have a gap during a rolling restart.
    de: Auch eine vereinte Zeitreihe kann bei einem rollierenden Neustart eine Lücke haben.
  - en: The merge can skip stored samples when it switches to the other replica.
    de: Beim Wechsel zum anderen Replikat kann die Abfrage gespeicherte Messwerte überspringen.
  - en: The rate of a merged counter can dip although the traffic is steady.
    de: Die Rate eines vereinten Zählers kann einbrechen, obwohl die Last gleich bleibt.
  - en: Replicas need synchronized clocks, or a merged counter can go backwards.
    de: Replikate brauchen synchrone Uhren, sonst kann ein vereinter Zähler rückwärts laufen.
  - en: Merging happens at query time, so a wrong replica label also doubles past totals.
    de: Vereint wird bei der Abfrage. Ein falsches Replica-Label verdoppelt also auch frühere Summen.
  - en: VictoriaMetrics deduplicates a pair only if both replicas send identical labels.
    de: VictoriaMetrics dedupliziert ein Paar nur, wenn beide Replikate gleiche Labels senden.
  - en: Merging replicas hides most outages, but it needs equal clocks and the right replica label.
    de: Das Zusammenführen von Replikaten verbirgt die meisten Ausfälle, braucht aber gleiche Uhren und das richtige Replikat-Label.
  - en: Both servers will restart, one after the other. One of them always scrapes every 2 seconds.
    de: Beide Server starten nacheinander neu. Einer von ihnen scrapt immer alle 2 Sekunden.
  - en: The store will be told that the replica label is “prometheus_replica”. The servers use “replica”.
    de: Dem Store wird „prometheus_replica“ als Replikat-Label genannt. Die Server verwenden „replica“.
  - en: We made the store deduplicate like VictoriaMetrics, and gave both servers the same labels.
    de: Wir lassen den Store wie VictoriaMetrics deduplizieren und haben beiden Servern dieselben Labels gegeben.
  - en: Each server adds its own timestamp to a sample. What does a negative age say about that timestamp?
    de: Jeder Server gibt einem Messwert seinen eigenen Zeitstempel. Was sagt ein negatives Alter über diesen Zeitstempel?
  - en: With the wrong label, the store lists `replica="a"` and `replica="b"` as two series, and a sum counts both. Before, it listed one.
    de: Mit dem falschen Label listet der Speicher `replica="a"` und `replica="b"` als zwei Zeitreihen, und eine Summe zählt beide. Vorher war es eine.
  - en: The line is under `external_labels`, at the top of `prometheus.yml` of **prometheus-2**.
    de: Die Zeile steht unter `external_labels`, oben in der `prometheus.yml` von **prometheus-2**.
  - en: "The clocks agree"
    de: "Die Uhren stimmen überein"
  - en: "Both servers now store a value under the same time."
    de: "Beide Server speichern einen Wert jetzt unter derselben Zeit."
  - en: "A clock is still wrong. In a single series, the counter can then fall, and its rate jumps."
    de: "Eine Uhr geht noch falsch. In einer einzigen Zeitreihe kann der Zähler dann fallen, und seine Rate springt."
  - en: Like Thanos, this store accepts the samples of both servers. How well can a query merge them?
    de: Wie Thanos nimmt dieser Speicher die Messwerte beider Server an. Wie gut kann eine Abfrage sie vereinen?
  - en: We restarted one server after the other. An age above 2 seconds means a gap.
    de: Wir haben die Server nacheinander neu gestartet. Ein Alter über 2 Sekunden bedeutet eine Lücke.
  - en: During the gap, one replica alone has newer samples than the merged series.
    de: Während der Lücke hat ein Replikat allein neuere Messwerte als die vereinte Zeitreihe.
  - en: Age of the newest sample, in seconds
    de: Alter des neuesten Messwerts in Sekunden
  - en: We will restart both servers again, this time with a hidden fault on one machine.
    de: Wir werden beide Server erneut neu starten, diesmal mit einem versteckten Fehler auf einer Maschine.
  - en: The traffic of the app never changes. Most people expect only another short gap.
    de: Die Last der App ändert sich nie. Die meisten erwarten nur eine weitere kurze Lücke.
  - en: We restarted both servers. The app still answers 10 requests a second.
    de: Wir haben beide Server neu gestartet. Die App beantwortet weiter 10 Anfragen pro Sekunde.
  - en: On a dashboard, this looks like a problem of the app. It comes from the switch to the other replica.
    de: Auf einem Dashboard sieht das wie ein Problem der App aus. Es kommt vom Wechsel zum anderen Replikat.
  - en: The merged counter fell when the store changed from replica a to replica b.
    de: Der vereinte Zähler fiel, als der Speicher von Replikat a zu Replikat b wechselte.
  - en: The request counter
    de: Der Anfragezähler
  - en: We restarted the store with the wrong replica label. The true rate was always 10.
    de: Wir haben den Speicher mit dem falschen Replikat-Label neu gestartet. Die wahre Rate war immer 10.
  - en: We will make the store deduplicate like VictoriaMetrics, and correct the clock and the label of prometheus-2.
    de: Wir werden den Speicher wie VictoriaMetrics deduplizieren lassen und Uhr und Label von prometheus-2 korrigieren.
  - en: VictoriaMetrics keeps one sample per series and interval. Many expect it to ignore a replica label, as Thanos does.
    de: VictoriaMetrics behält einen Messwert je Zeitreihe und Intervall. Viele erwarten, dass es wie Thanos ein Replikat-Label ignoriert.
  - en: The store deduplicates, and prometheus-2 now sends replica="a", too.
    de: Der Speicher dedupliziert, und auch prometheus-2 sendet jetzt replica="a".
  - en: The real flag is `-dedup.minScrapeInterval`. The flag alone is not enough, because different labels make different series.
    de: Das echte Flag heißt `-dedup.minScrapeInterval`. Es genügt allein nicht, denn verschiedene Labels ergeben verschiedene Zeitreihen.
  - en: With identical labels, the two series become one.
    de: Mit gleichen Labels wird aus zwei Zeitreihen eine.
  - en: No server has stopped sending. The old series ends a little late, because its last samples were dated in the future.
    de: Kein Server hat aufgehört zu senden. Die alte Zeitreihe endet etwas später, weil ihre letzten Messwerte in die Zukunft datiert waren.
