language: de
made_by: model
texts:
  - en: One store for two servers
    de: Ein Speicher für zwei Server
  - en: See what happens when two servers send their samples to one store
    de: Sehen, was passiert, wenn zwei Server ihre Messwerte an einen Speicher senden
  - en: Label a pair so that no samples are lost, and query it as one
    de: Ein Paar so benennen, dass nichts verloren geht, und es wie einen Server abfragen
  - en: both servers can scrape the app, and the store receives samples
    de: beide Server können die App scrapen, und der Speicher empfängt Messwerte
  - en: Ask the store
    de: Den Speicher fragen
  - en: |-
      Both Prometheus servers scrape the same app and send their samples to **store** by `remote_write`.

      {{do query store EXPR}}. Use the expression `count(up{job="app"})`.
    de: |-
      Beide Prometheus-Server scrapen dieselbe App und senden ihre Messwerte per `remote_write` an **store**.

      {{do query store EXPR}}. Nimm den Ausdruck `count(up{job="app"})`.
  - en: Number of series
    de: Zahl der Zeitreihen
  - en: How many series does the store have for this app?
    de: Wie viele Zeitreihen hat der Speicher für diese App?
  - en: The store gives another answer. Run the query on store again.
    de: Der Speicher gibt eine andere Antwort. Führe die Abfrage noch einmal auf store aus.
  - en: Right. The store makes one series of all samples that have the same labels, whichever server sends them.
    de: Richtig. Der Speicher macht eine Zeitreihe aus allen Messwerten mit denselben Labels, egal welcher Server sie sendet.
  - en: Find the error
    de: Den Fehler finden
  - en: |-
      One of the two servers keeps getting an error from the store.

      1. {{do log prometheus-1}}.
      2. Do the same on **prometheus-2**.
    de: |-
      Einer der beiden Server bekommt vom Speicher immer wieder einen Fehler.

      1. {{do log prometheus-1}}.
      2. Tu dasselbe bei **prometheus-2**.
  - en: Answer of the store
    de: Antwort des Speichers
  - en: Which error does the store return?
    de: Welchen Fehler meldet der Speicher?
  - en: out of order sample
    de: out of order sample
  - en: too many requests
    de: too many requests
  - en: label name is not unique
    de: label name is not unique
  - en: The store is not overloaded. Read the error of a rejected request.
    de: Der Speicher ist nicht überlastet. Lies den Fehler einer abgelehnten Anfrage.
  - en: No series has the same label twice. Read the logs of both servers.
    de: Keine Zeitreihe hat dasselbe Label zweimal. Lies die Logs beider Server.
  - en: Right. This store accepts a sample only if it is newer than the last one of its series. So it rejects the server that sends later, and Prometheus does not try again.
    de: Richtig. Dieser Speicher nimmt einen Messwert nur an, wenn er neuer ist als der letzte seiner Zeitreihe. Also weist er den Server ab, der später sendet, und Prometheus versucht es nicht noch einmal.
  - en: Look for a line with “non-recoverable error”, and read its end.
    de: Suche nach einer Zeile mit „non-recoverable error“ und lies ihr Ende.
  - en: Label each server
    de: Jedem Server ein Label geben
  - en: |-
      Your goal: the store keeps a separate series for each server, and rejects no samples.

      Use a label named `replica` in `global.external_labels`.

      1. {{do edit prometheus-1}}. Add the label.
      2. {{do reload prometheus-1}}.
      3. Do the same on **prometheus-2**.
    de: |-
      Dein Ziel: Der Speicher führt für jeden Server eine eigene Zeitreihe und lehnt keine Messwerte ab.

      Nimm dafür ein Label namens `replica` in `global.external_labels`.

      1. {{do edit prometheus-1}}. Füge das Label hinzu.
      2. {{do reload prometheus-1}}.
      3. Tu dasselbe bei **prometheus-2**.
  - en: Two complete series
    de: Zwei vollständige Zeitreihen
  - en: The store has one series for each server, and no longer refuses samples.
    de: Der Speicher hat für jeden Server eine Zeitreihe und lehnt keine Messwerte mehr ab.
  - en: The server rejected its new file and still uses the old one. Its log names the line with the mistake.
    de: Der Server hat seine neue Datei abgelehnt und benutzt weiter die alte. Sein Log nennt die Zeile mit dem Fehler.
  - en: Both servers now have their own label. The store needs a few seconds of samples from each.
    de: Beide Server haben jetzt ihr eigenes Label. Der Speicher braucht von jedem einige Sekunden lang Messwerte.
  - en: Both files have the same external labels, so the samples still end up in one series. Give them different values.
    de: Beide Dateien haben dieselben externen Labels, also landen die Messwerte weiter in einer Zeitreihe. Gib ihnen verschiedene Werte.
  - en: Both files have a label, but a server has not read its file yet. {{do reload prometheus-1 prometheus-2}}.
    de: Beide Dateien haben ein Label, aber ein Server hat seine Datei noch nicht gelesen. {{do reload prometheus-1 prometheus-2}}.
  - en: Only one file has external_labels below global. The other one needs them, too.
    de: Nur eine Datei hat external_labels unter global. Die andere braucht sie auch.
  - en: The store has not received two complete series. {{do again}}.
    de: Der Speicher hat keine zwei vollständigen Zeitreihen bekommen. {{do again}}.
  - en: A line for the dashboard
    de: Eine Linie fürs Dashboard
  - en: The expression
    de: Der Ausdruck
  - en: Which expression returns that line?
    de: Welcher Ausdruck liefert diese Linie?
  - en: max without (replica) (up{job="app"})
    de: max without (replica) (up{job="app"})
  - en: sum without (replica) (up{job="app"})
    de: sum without (replica) (up{job="app"})
  - en: up{job="app", replica="a"}
    de: up{job="app", replica="a"}
  - en: Both servers see the same app, so the sum counts it more than once.
    de: Beide Server sehen dieselbe App, also zählt die Summe sie mehrfach.
  - en: This line ends when the server with this label is down.
    de: Diese Linie endet, wenn der Server mit diesem Label ausfällt.
  - en: Right. It returns a value as long as one of the two servers sends samples. But the last 1 of a stopped server can hide an outage for five minutes.
    de: Richtig. Er liefert einen Wert, solange einer der beiden Server Messwerte sendet. Aber die letzte 1 eines gestoppten Servers kann einen Ausfall fünf Minuten lang verdecken.
  - en: Why both should send
    de: Warum beide senden sollen
  - en: A colleague suggests that only one of the two servers should send samples to the store. That would avoid the errors, too.
    de: Eine Kollegin schlägt vor, dass nur einer der beiden Server Messwerte an den Speicher sendet. Auch das würde die Fehler vermeiden.
  - en: A single sender
    de: Ein einziger Absender
  - en: What is the disadvantage?
    de: Was ist der Nachteil?
  - en: The store would have the same gaps as this server
    de: Der Speicher hätte dieselben Lücken wie dieser Server
  - en: The store would get only every second scrape interval
    de: Der Speicher bekäme nur jedes zweite Scrape-Intervall
  - en: The store could no longer merge their alerts
    de: Der Speicher könnte ihre Alarme nicht mehr vereinen
  - en: The servers do not take turns. Each one scrapes in every interval.
    de: Die Server wechseln sich nicht ab. Jeder fragt in jedem Intervall ab.
  - en: Alerts do not go through this store. Prometheus sends them to Alertmanager.
    de: Alarme gehen nicht durch diesen Speicher. Prometheus sendet sie an den Alertmanager.
  - en: Right. A sample that was never scraped cannot be sent later.
    de: Richtig. Ein Messwert, der nie gescrapt wurde, kann später nicht gesendet werden.
  - en: |-
      A shared store can only tell its senders apart by their labels.

      - Thanos keeps all series and merges them when you query (`--query.replica-label`).
      - Mimir and Cortex accept the samples of one server of each pair. They use the labels `cluster` and `__replica__` for this.

      Use the labels that your store expects. Remove only the replica label from alerts, or Alertmanager treats each alert as two. Keep `cluster`: it is the same on both servers.
    de: |-
      Ein gemeinsamer Speicher unterscheidet seine Absender nur an ihren Labels.

      - Thanos behält alle Zeitreihen und vereint sie bei der Abfrage (`--query.replica-label`).
      - Mimir und Cortex nehmen von jedem Paar nur die Messwerte eines Servers an. Dazu dienen die Labels `cluster` und `__replica__`.

      Benutze die Labels, die dein Speicher erwartet. Entferne nur das Replica-Label aus Alarmen, sonst sind es für den Alertmanager zwei verschiedene. Behalte `cluster`: Es ist auf beiden Servern gleich.
  - en: Name the label “replica” on both servers, so that one query can remove it.
    de: Nenne das Label auf beiden Servern „replica“, damit eine Abfrage es entfernen kann.
  - en: |-
      The store now receives one series from each server. The label `replica` tells them apart. The old series without it gets no more samples, but queries find it for five more minutes.

      A dashboard should show a single line (1 while the app is up), even while one of the servers is down.
    de: |-
      Der Speicher bekommt jetzt von jedem Server eine Zeitreihe. Das Label `replica` unterscheidet sie. Die alte Zeitreihe ohne dieses Label bekommt keine Messwerte mehr, aber Abfragen finden sie noch fünf Minuten lang.

      Ein Dashboard soll eine einzige Linie zeigen (1, solange die App läuft), auch wenn einer der Server ausgefallen ist.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: prometheus-1 is killed
    de: prometheus-1 wird abgeschossen
  - en: Then app failed, and the store did not learn of it. Each server has to send its samples.
    de: Dann fiel app aus, und der Speicher erfuhr nichts davon. Jeder Server muss seine Messwerte senden.
  - en: prometheus-2 is killed
    de: prometheus-2 wird abgeschossen
  - en: The store kept receiving samples, whichever server was killed.
    de: Der Speicher bekam weiter Messwerte, egal welcher Server abgeschossen wurde.
  - en: A store identifies a series by its labels, not by its sender.
    de: Ein Speicher erkennt eine Zeitreihe an ihren Labels, nicht an ihrem Absender.
  - en: When two servers write the same series, this store rejects samples.
    de: Schreiben zwei Server dieselbe Zeitreihe, lehnt dieser Speicher Messwerte ab.
  - en: A different replica label on each server keeps their series apart.
    de: Ein eigenes Replica-Label auf jedem Server hält ihre Zeitreihen auseinander.
  - en: For “up”, the maximum across the replicas gives one line.
    de: Bei „up“ ergibt das Maximum über die Replicas eine einzige Linie.
  - en: When both servers send their samples, each covers the gaps of the other.
    de: Senden beide Server ihre Messwerte, deckt jeder die Lücken des anderen ab.
  - en: Prometheus adds the labels in `global.external_labels` to every sample that it sends.
    de: Prometheus hängt die Labels aus `global.external_labels` an jeden Messwert, den er sendet.
  - en: "On **prometheus-1**, add the indented line `external_labels: {replica: a}` below `global`. Use `b` on **prometheus-2**. Reload both."
    de: "Füge bei **prometheus-1** unter `global` eingerückt die Zeile `external_labels: {replica: a}` ein. Nimm `b` bei **prometheus-2**. Lade beide neu."
  - en: Two Prometheus servers scrape the same app, and send their samples to one store by remote write.
    de: Zwei Prometheus-Server scrapen dieselbe App und senden ihre Samples per Remote Write an einen Store.
  - en: Two servers that write to one store need a label that tells them apart.
    de: Zwei Server, die in einen Store schreiben, brauchen ein Label, das sie unterscheidet.
  - en: Both servers send the same labels.
    de: Beide Server senden dieselben Labels.
  - en: One of the two servers keeps getting an error from the store.
    de: Einer der beiden Server bekommt vom Store immer wieder einen Fehler.
  - en: We gave the servers the external labels replica="a" and replica="b".
    de: Wir haben den Servern die externen Labels replica="a" und replica="b" gegeben.
  - en: The store now has one series from each server, but a dashboard should show one line.
    de: Der Store hat jetzt von jedem Server eine Zeitreihe, doch ein Dashboard soll eine Linie zeigen.
  - en: A colleague suggests that only one server should send its samples.
    de: Jemand aus dem Team schlägt vor, dass nur ein Server seine Samples sendet.
  - en: A `samples_failed_total` above 0 counts samples that the store did not get from a server. Run it again to see whether it grows.
    de: Ein `samples_failed_total` über 0 zählt Messwerte, die der Speicher von einem Server nicht bekommen hat. Führe es noch einmal aus, um zu sehen, ob es wächst.
  - en: Each line is one series of the store. The servers share a single one until each sends its own `replica=` label.
    de: Jede Zeile ist eine Zeitreihe des Speichers. Die Server teilen sich eine einzige, bis jeder sein eigenes Label `replica=` sendet.
  - en: The line for the dashboard
    de: Die Linie für das Dashboard
