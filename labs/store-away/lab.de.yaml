language: de
made_by: model
texts:
  - en: The store is away
    de: Der Speicher ist weg
  - en: See where samples wait while the store is down
    de: Sehen, wo Messwerte warten, solange der Speicher ausgefallen ist
  - en: Find the action that loses them
    de: Die Aktion finden, durch die sie verloren gehen
  - en: both servers can scrape the app, and the store receives samples
    de: beide Server können die App scrapen, und der Speicher empfängt Messwerte
  - en: Before it ends, Prometheus tries for up to a minute to send what is waiting. If you kill it, it ends at once.
    de: Bevor Prometheus endet, versucht es bis zu eine Minute lang, das Wartende zu senden. Schießt du es ab, endet es sofort.
  - en: Predict
    de: Vorhersage
  - en: |-
      Both servers send their samples to **store**, which keeps a series for each: `replica="a"` and `replica="b"`.

      Soon the store will be down for a while. Then it starts again.
    de: |-
      Beide Server senden ihre Messwerte an **store**, der für jeden eine Zeitreihe führt: `replica="a"` und `replica="b"`.

      Gleich fällt der Speicher für eine Weile aus. Dann startet er wieder.
  - en: After the outage
    de: Nach dem Ausfall
  - en: What will the store have for the time in which it was down?
    de: Was hat der Speicher für die Zeit, in der er ausgefallen war?
  - en: No samples
    de: Keine Messwerte
  - en: Only the last sample of each series
    de: Nur den letzten Messwert jeder Zeitreihe
  - en: All samples
    de: Alle Messwerte
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: Stop the store
    de: Den Speicher stoppen
  - en: "{{do stop store}}, and leave it stopped. {{do samples}}. Do the servers keep scraping?"
    de: "{{do stop store}} und lass ihn gestoppt. {{do samples}}. Scrapen die Server weiter?"
  - en: The servers without their store
    de: Die Server ohne ihren Speicher
  - en: Both keep scraping, and both keep trying to send.
    de: Beide scrapen weiter, und beide versuchen weiter zu senden.
  - en: The servers have not missed the store yet. {{do again}}.
    de: Die Server haben den Speicher noch nicht vermisst. {{do again}}.
  - en: Choose an alert
    de: Einen Alarm wählen
  - en: Failed samples
    de: Fehlgeschlagene Messwerte
  - en: Queued samples
    de: Wartende Messwerte
  - en: The metric
    de: Die Metrik
  - en: Read its chart. A sample counts as failed only when Prometheus gives up, and it is still trying.
    de: Lies ihre Grafik. Ein Messwert gilt erst als fehlgeschlagen, wenn Prometheus aufgibt, und es versucht es noch.
  - en: Start the store
    de: Den Speicher starten
  - en: "{{do start store}}, and wait until both servers reach it again."
    de: "{{do start store}} und warte, bis beide Server ihn wieder erreichen."
  - en: New samples of both servers arrive
    de: Neue Messwerte beider Server kommen an
  - en: They arrived {{elapsed}} after the start.
    de: Sie kamen {{elapsed}} nach dem Start an.
  - en: A server is down, so it sends nothing. Start it.
    de: Ein Server ist ausgefallen und sendet deshalb nichts. Starte ihn.
  - en: The store does not receive samples of both servers. {{do again}}.
    de: Der Speicher empfängt nicht von beiden Servern Messwerte. {{do again}}.
  - en: Count what is missing
    de: Zählen, was fehlt
  - en: A recording rule on each server counts its own samples of the app. {{do chart}}. The chart subtracts the number that the store has.
    de: Auf jedem Server zählt eine Recording Rule seine eigenen Messwerte der App. {{do chart}}. Die Grafik zieht davon die Zahl ab, die der Speicher hat.
  - en: Samples that the store lacks
    de: Messwerte, die dem Speicher fehlen
  - en: Missing samples
    de: Fehlende Messwerte
  - en: How many samples does the store lack now?
    de: Wie viele Messwerte fehlen dem Speicher jetzt?
  - en: None
    de: Keiner
  - en: One or more
    de: Einer oder mehr
  - en: The chart shows something else. {{do chart}}, and read the right end of its lines.
    de: Die Grafik zeigt etwas anderes. {{do chart}} und lies das rechte Ende ihrer Linien ab.
  - en: A server that keeps running repeats its request until the store answers. Then it sends what has waited, with the original times.
    de: Ein Server, der weiterläuft, wiederholt seine Anfrage, bis der Speicher antwortet. Dann sendet er alles Wartende, mit den ursprünglichen Zeiten.
  - en: Lose samples
    de: Messwerte verlieren
  - en: |-
      Your goal: the store permanently lacks at least 5 samples, although **prometheus-1** has them on its disk.

      You may only stop, kill and start nodes. To kill one, {{do kill NODE}}. In the end, all nodes have to run again.
    de: |-
      Dein Ziel: Dem Speicher fehlen dauerhaft mindestens 5 Messwerte, obwohl **prometheus-1** sie auf seiner Platte hat.

      Du darfst Knoten nur stoppen, abschießen und starten. Um einen abzuschießen, {{do kill NODE}}. Am Ende müssen alle Knoten wieder laufen.
  - en: Samples that only prometheus-1 has
    de: Messwerte, die nur prometheus-1 hat
  - en: Wiping a disk does not count. {{do again}}.
    de: Eine Platte zu löschen zählt nicht. {{do again}}.
  - en: prometheus-1 kept running, so it sends all that has waited. Something more has to happen while the store is down.
    de: prometheus-1 lief weiter und sendet deshalb alles, was gewartet hat. Während der Speicher weg ist, muss noch etwas passieren.
  - en: The store has all samples of prometheus-1. {{do again}}.
    de: Der Speicher hat alle Messwerte von prometheus-1. {{do again}}.
  - en: Samples wait only while the store is down. What could make the server forget that they are waiting?
    de: Messwerte warten nur, solange der Speicher weg ist. Wodurch könnte der Server vergessen, dass sie warten?
  - en: Stop **store** and wait 15 seconds. Then kill **prometheus-1**, and start both again.
    de: Stoppe **store** und warte 15 Sekunden. Schieß dann **prometheus-1** ab und starte beide wieder.
  - en: Explain the loss
    de: Den Verlust erklären
  - en: "{{do chart}}. Compare what **prometheus-1** and the store have for the time before the server ended. Then {{do log store}} to look for errors."
    de: "{{do chart}}. Vergleiche, was **prometheus-1** und der Speicher für die Zeit vor dem Ende des Servers haben. {{do log store}}, um nach Fehlern zu suchen."
  - en: Age on prometheus-1
    de: Alter auf prometheus-1
  - en: Age in the store
    de: Alter im Speicher
  - en: The lost samples
    de: Die verlorenen Messwerte
  - en: Why does the store not get these samples?
    de: Warum bekommt der Speicher diese Messwerte nicht?
  - en: Prometheus sends only samples that are newer than its start
    de: Prometheus sendet nur Messwerte, die neuer sind als sein Start
  - en: They were only in memory, so Prometheus has lost them
    de: Sie waren nur im Arbeitsspeicher, also hat Prometheus sie verloren
  - en: The store refuses samples that are older than a few seconds
    de: Der Speicher lehnt Messwerte ab, die älter als wenige Sekunden sind
  - en: prometheus-1 still has them. Its own gap is shorter than the gap in the store.
    de: prometheus-1 hat sie noch. Seine eigene Lücke ist kürzer als die im Speicher.
  - en: The store accepted old samples after the first outage, and its log has no refusal.
    de: Nach dem ersten Ausfall hat der Speicher alte Messwerte angenommen, und in seinem Log steht keine Ablehnung.
  - en: Right. The samples are in its write-ahead log (WAL). But Prometheus does not save how far it has sent.
    de: Richtig. Die Messwerte stehen in seinem Write-Ahead-Log (WAL). Aber Prometheus speichert nicht, wie weit es gesendet hat.
  - en: Which of the two charts has the higher peak? So who still has the samples?
    de: Welche der beiden Grafiken hat die höhere Spitze? Wer hat die Messwerte also noch?
  - en: Plan an upgrade
    de: Ein Upgrade planen
  - en: The store has been down for ten minutes, and needs another hour. Today you wanted to upgrade both servers.
    de: Der Speicher ist seit zehn Minuten ausgefallen und braucht noch eine Stunde. Heute sollten beide Server ein Upgrade bekommen.
  - en: The plan
    de: Der Plan
  - en: With which plan do these ten minutes reach the store?
    de: Mit welchem Plan erreichen diese zehn Minuten den Speicher?
  - en: Restart one server, and the other one five minutes later
    de: Einen Server neu starten, den anderen fünf Minuten später
  - en: Restart both now, with a normal stop instead of a kill
    de: Beide jetzt neu starten, mit normalem Stopp statt Abschießen
  - en: Each server forgets all that has waited since the outage began. So both lose the same ten minutes.
    de: Jeder Server vergisst alles, was seit Beginn des Ausfalls gewartet hat. Also verlieren beide dieselben zehn Minuten.
  - en: At a normal stop, Prometheus tries to send for one more minute. The store needs an hour.
    de: Bei einem normalen Stopp versucht Prometheus noch eine Minute lang zu senden. Der Speicher braucht eine Stunde.
  - en: Right. A pair does not help if both servers restart during the same outage.
    de: Richtig. Ein Paar hilft nicht, wenn beide Server während desselben Ausfalls neu starten.
  - en: For each plan, ask which server still has these ten minutes waiting when the store comes back.
    de: Frag bei jedem Plan, auf welchem Server diese zehn Minuten noch warten, wenn der Speicher zurückkommt.
  - en: |-
      Nobody has noticed the outage, so you want an alert. Each server also scrapes its own metrics. {{do chart}}, and compare all three charts of **prometheus-1**.

      - Failed samples are those that it could not send and will not retry.
      - Queued samples are those in its send queue.
      - The lag is the time of its newest sample minus that of the newest sample it has sent.
    de: |-
      Niemand hat den Ausfall bemerkt, also willst du einen Alarm. Jeder Server scrapt auch seine eigenen Metriken. {{do chart}} und vergleiche alle drei Diagramme von **prometheus-1**.

      - Fehlgeschlagene Messwerte konnte er nicht senden, und er versucht es nicht erneut.
      - Wartende Messwerte stehen in seiner Warteschlange.
      - Der Rückstand ist die Zeit seines neuesten Messwerts minus die des neuesten gesendeten.
  - en: Which one keeps growing during an outage of an hour?
    de: Welche wächst bei einem Ausfall von einer Stunde immer weiter?
  - en: Lag in seconds
    de: Rückstand in Sekunden
  - en: It grows only until the queue is full. And on a busy server it is high even while the store works.
    de: Der Wert wächst nur, bis die Warteschlange voll ist. Auf einem ausgelasteten Server ist er auch hoch, wenn der Speicher läuft.
  - en: Right. The lag grows for as long as the outage lasts, so alert when it stays above 120 seconds for 5 minutes. An alert on failed samples would miss this outage.
    de: Richtig. Der Rückstand wächst, solange der Ausfall dauert. Alarmiere also, wenn er 5 Minuten lang über 120 Sekunden liegt. Ein Alarm auf fehlgeschlagene Messwerte würde diesen Ausfall verpassen.
  - en: The store lacks samples that prometheus-1 has. They were waiting when the server ended.
    de: Dem Speicher fehlen Messwerte, die prometheus-1 hat. Sie warteten, als der Server endete.
  - en: The store lacks fewer than 5 samples of prometheus-1 (replica a). Only unsent samples can be lost, and a stopping server still tries to send them. Five scrapes take 10 seconds.
    de: Dem Speicher fehlen weniger als 5 Messwerte von prometheus-1 (Replikat a). Nur ungesendete Messwerte können verloren gehen, und beim Stoppen versucht ein Server noch, sie zu senden. Fünf Scrapes dauern 10 Sekunden.
  - en: Restart them in turn, after the store has caught up
    de: Beide nacheinander neu starten, nachdem der Speicher aufgeholt hat
  - en: |-
      While the store is down, samples wait in the WAL of each Prometheus. If the server restarts, they are never sent. So alert on the remote-write lag, and do not restart a server that is behind.

      The documentation of Prometheus names another limit: after about two hours, samples that were not sent are lost. The lab does not show that.
    de: |-
      Solange der Speicher ausgefallen ist, warten die Messwerte im WAL jedes Prometheus. Startet der Server neu, werden sie nie gesendet. Alarmiere also auf den Remote-Write-Rückstand, und starte keinen Server neu, der im Rückstand ist.

      Die Dokumentation von Prometheus nennt eine weitere Grenze: Nach etwa zwei Stunden sind nicht gesendete Messwerte verloren. Das zeigt das Labor nicht.
  - en: An outage of the store does not stop Prometheus from scraping.
    de: Ein Ausfall des Speichers hält Prometheus nicht vom Scrapen ab.
  - en: The remote-write lag reveals an outage that the count of failed samples misses.
    de: Der Remote-Write-Rückstand zeigt einen Ausfall, den die Zahl fehlgeschlagener Messwerte nicht zeigt.
  - en: Remote write resumes by itself when the store is back.
    de: Remote Write läuft von selbst weiter, wenn der Speicher zurück ist.
  - en: A server that keeps running catches up after a short outage of the store.
    de: Ein Server, der weiterläuft, holt nach einem kurzen Ausfall des Speichers auf.
  - en: Restarting a server that is behind can leave a permanent gap in the store.
    de: Der Neustart eines Servers im Rückstand kann eine dauerhafte Lücke im Speicher hinterlassen.
  - en: After a restart, remote write skips the older samples in the WAL.
    de: Nach einem Neustart überspringt Remote Write die älteren Messwerte im WAL.
  - en: A restart is safe for the store only after remote write has caught up.
    de: Ein Neustart ist für den Store erst sicher, wenn Remote Write aufgeholt hat.
  - en: Two Prometheus servers send their samples to a store by remote write. The store is about to fail.
    de: Zwei Prometheus-Server senden ihre Samples per Remote Write an einen Store. Gleich fällt der Store aus.
  - en: Remote write catches up after an outage of the store, unless Prometheus restarts in between.
    de: Remote Write holt nach einem Ausfall des Stores auf, außer Prometheus startet dazwischen neu.
  - en: Nobody has noticed the outage. An alert needs one of these three metrics.
    de: Niemand hat den Ausfall bemerkt. Ein Alarm braucht eine dieser drei Metriken.
  - en: The store lacks the samples from before the restart of prometheus-1.
    de: Dem Store fehlen die Samples aus der Zeit vor dem Neustart von prometheus-1.
  - en: Suppose that the store has been down for ten minutes, and needs another hour. Both servers are due for an upgrade.
    de: Angenommen, der Store ist seit zehn Minuten ausgefallen und braucht noch eine Stunde. Für beide Server steht ein Upgrade an.
  - en: "The line with `samples_retried_total` appears once a request has failed. Run it twice: the number grows, because Prometheus keeps trying."
    de: "Die Zeile mit `samples_retried_total` erscheint, sobald eine Anfrage gescheitert ist. Führe den Befehl zweimal aus: Die Zahl wächst, weil Prometheus es weiter versucht."
  - en: The result is empty until the store lacks 5 samples of a server. Then it has `"replica":"a"`, and the last number says how many are missing.
    de: Das Ergebnis ist leer, bis dem Speicher 5 Messwerte eines Servers fehlen. Dann enthält es `"replica":"a"`, und die letzte Zahl sagt, wie viele fehlen.
  - en: Which line is still rising at its right end?
    de: Welche Linie steigt an ihrem rechten Ende noch?
