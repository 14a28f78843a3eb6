language: de
made_by: model
texts:
  - en: Two servers, two histories
    de: Zwei Server, zwei Verläufe
  - en: Find out what a graph shows after a server was stopped
    de: Herausfinden, was ein Graph zeigt, nachdem ein Server gestoppt war
  - en: Know what a second Prometheus gives you, and what it does not
    de: Wissen, was dir ein zweiter Prometheus bringt und was nicht
  - en: 15 seconds
    de: 15 Sekunden
  - en: second
    de: einer Sekunde
  - en: both Prometheus servers can scrape the app
    de: beide Prometheus-Server können die App scrapen
  - en: prometheus-2 records that the app is down.
    de: prometheus-2 zeichnet auf, dass die App weg ist.
  - en: prometheus-1 loads the samples that it had stored.
    de: prometheus-1 lädt die Messwerte, die er gespeichert hatte.
  - en: Count the scrapes
    de: Die Scrapes zählen
  - en: Load on the app
    de: Last für die App
  - en: How often is the app scraped, compared with a single Prometheus?
    de: Wie oft wird die App gescrapt, verglichen mit einem einzelnen Prometheus?
  - en: Just as often
    de: Genauso oft
  - en: Twice as often
    de: Doppelt so oft
  - en: Half as often
    de: Halb so oft
  - en: The servers do not take turns. Neither knows about the other.
    de: Die Server wechseln sich nicht ab. Keiner weiß vom anderen.
  - en: Right. Each server scrapes every target itself. This is the price of a second history.
    de: Richtig. Jeder Server scrapt jedes Target selbst. Das ist der Preis für einen zweiten Verlauf.
  - en: Its next scrape failed {{elapsed}} after the app stopped.
    de: Sein nächster Scrape schlug {{elapsed}} nach dem Stopp der App fehl.
  - en: The app was back before the next scrape. Stop it again, and wait until prometheus-2 has noticed.
    de: Die App war vor dem nächsten Scrape wieder da. Stoppe sie noch einmal und warte, bis prometheus-2 es bemerkt hat.
  - en: No scrape of prometheus-2 has failed in time. {{do again}}.
    de: Kein Scrape von prometheus-2 ist rechtzeitig fehlgeschlagen. {{do again}}.
  - en: prometheus-1 was started too early and may have seen the failure. {{do again}}, and leave prometheus-1 stopped.
    de: prometheus-1 wurde zu früh gestartet und hat den Ausfall vielleicht gesehen. {{do again}} und lass prometheus-1 gestoppt.
  - en: Start the server again
    de: Den Server wieder starten
  - en: The app is stopped. Start it.
    de: Die App ist gestoppt. Starte sie.
  - en: prometheus-1 has not scraped the app yet.
    de: prometheus-1 hat die App noch nicht gescrapt.
  - en: Predict
    de: Vorhersage
  - en: You need one chart from each server. For the second one, {{do plot prometheus-2 up}}.
    de: "Du brauchst von jedem Server eine Grafik. Die zweite bekommst du so: {{do plot prometheus-2 up}}."
  - en: Source of the value
    de: Herkunft des Werts
  - en: From the last sample before the gap
    de: Vom letzten Messwert vor der Lücke
  - en: From the samples that prometheus-2 took
    de: Aus den Messwerten von prometheus-2
  - en: From the average of the samples around the gap
    de: Aus dem Mittelwert der Messwerte um die Lücke
  - en: The two servers do not exchange any data. Each has only what it scraped itself.
    de: Die beiden Server tauschen keine Daten aus. Jeder hat nur, was er selbst gescrapt hat.
  - en: Prometheus does not calculate values between samples. It returns one that it has stored.
    de: Prometheus berechnet keine Werte zwischen Messwerten. Er liefert einen, den er gespeichert hat.
  - en: Right. Prometheus returns the newest sample of the last 5 minutes. So graphs hide gaps that are shorter than that.
    de: Richtig. Prometheus liefert den neuesten Messwert der letzten 5 Minuten. Graphen verstecken also Lücken, die kürzer sind.
  - en: One dashboard for both
    de: Ein Dashboard für beide
  - en: A colleague puts a load balancer in front of both servers. It sends each query to the next server in turn. A dashboard uses its address.
    de: Ein Kollege stellt einen Load Balancer vor beide Server. Er schickt jede Abfrage abwechselnd an einen der Server. Ein Dashboard benutzt seine Adresse.
  - en: What the dashboard shows
    de: Was das Dashboard zeigt
  - en: What does the dashboard show?
    de: Was zeigt das Dashboard?
  - en: Both histories, merged into one graph
    de: Beide Verläufe, zu einem Graphen vereint
  - en: One history or the other, as it happens
    de: Mal den einen Verlauf, mal den anderen
  - en: The history that has the most samples
    de: Den Verlauf mit den meisten Messwerten
  - en: A load balancer does not merge answers. It passes each query to one of the servers.
    de: Ein Load Balancer vereint keine Antworten. Er gibt jede Abfrage an einen der Server weiter.
  - en: A load balancer does not compare answers. It asks only one server for each query.
    de: Ein Load Balancer vergleicht keine Antworten. Er fragt bei jeder Abfrage nur einen Server.
  - en: Right. Query one server, or use a tool that merges the data of replicas.
    de: Richtig. Frage einen Server, oder nimm ein Werkzeug, das die Daten von Replikaten vereint.
  - en: prometheus-2 was not running when the app failed. Start app, then stop it again.
    de: prometheus-2 lief nicht, als die App ausfiel. Starte app und stoppe sie dann noch einmal.
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: "Both Prometheus servers have the same configuration: scrape the app every {{scrape}}. Do they share the work? {{do samples}}, and compare the two servers."
    de: "Beide Prometheus-Server haben dieselbe Konfiguration: die App im Abstand von {{scrape}} scrapen. Teilen sie sich die Arbeit? {{do samples}} und vergleiche die beiden Server."
  - en: Each server scrapes on its own schedule. Compare the samples of the two servers.
    de: Jeder Server scrapt nach seinem eigenen Takt. Vergleiche die Messwerte der beiden Server.
  - en: |-
      A server stores a sample at each scrape.

      Soon **prometheus-1** will be stopped for a while, and **prometheus-2** will keep scraping. Then prometheus-1 starts again.
    de: |-
      Ein Server speichert bei jedem Scrape einen Messwert.

      Gleich wird **prometheus-1** für eine Weile gestoppt, und **prometheus-2** scrapt weiter. Dann startet prometheus-1 wieder.
  - en: The samples of prometheus-1
    de: Die Messwerte von prometheus-1
  - en: What will prometheus-1 have for the time in which it was stopped?
    de: Was wird prometheus-1 für die Zeit haben, in der er gestoppt war?
  - en: The samples of prometheus-2
    de: Die Messwerte von prometheus-2
  - en: No samples
    de: Keine Messwerte
  - en: Samples that say “the app is down”
    de: "Messwerte, die sagen: „Die App ist weg“"
  - en: Hide a failure from one server
    de: Einen Ausfall vor einem Server verbergen
  - en: |-
      Your goal: the app fails for a few seconds and comes back. **prometheus-2** records the failure, and **prometheus-1** misses all of it.

      You only need to stop and start nodes, but in which order?

      - To stop a node, {{do stop NODE}}.
      - To start it, {{do start NODE}}.
    de: |-
      Dein Ziel: Die App fällt für ein paar Sekunden aus und kommt zurück. **prometheus-2** zeichnet den Ausfall auf, und **prometheus-1** verpasst ihn ganz.

      Du musst nur Knoten stoppen und starten, aber in welcher Reihenfolge?

      - So stoppst du einen Knoten: {{do stop NODE}}.
      - So startest du ihn: {{do start NODE}}.
  - en: prometheus-2 records the failure
    de: prometheus-2 zeichnet den Ausfall auf
  - en: prometheus-2 is stopped, so it cannot record the failure. {{do again}}.
    de: prometheus-2 ist gestoppt, also kann er den Ausfall nicht aufzeichnen. {{do again}}.
  - en: prometheus-1 was running and has recorded a failed scrape. {{do again}}, and choose another order.
    de: prometheus-1 lief und hat einen gescheiterten Scrape aufgezeichnet. {{do again}} und wähle eine andere Reihenfolge.
  - en: A server that is stopped scrapes nothing. Stop **prometheus-1**, then stop **app**, and start **app** again a few seconds later.
    de: Ein gestoppter Server scrapt nichts. Stopp **prometheus-1**, dann **app**, und starte **app** ein paar Sekunden später wieder.
  - en: "{{do start prometheus-1}}. Does it catch up with prometheus-2? {{do samples}} to compare them."
    de: "{{do start prometheus-1}}. Holt er prometheus-2 ein? {{do samples}}, um beide zu vergleichen."
  - en: What prometheus-1 has
    de: Was prometheus-1 hat
  - en: prometheus-1 scraped again {{elapsed}} after the start, and the hole in its samples stays. Prometheus servers do not exchange samples.
    de: prometheus-1 scrapte {{elapsed}} nach dem Start wieder, und das Loch in seinen Messwerten bleibt. Prometheus-Server tauschen keine Messwerte aus.
  - en: Predict the chart
    de: Die Grafik vorhersagen
  - en: The chart of prometheus-1
    de: Die Grafik von prometheus-1
  - en: What will the chart show right after prometheus-1 stopped?
    de: Was wird die Grafik gleich nach dem Stopp von prometheus-1 zeigen?
  - en: A gap
    de: Eine Lücke
  - en: A line at 0
    de: Eine Linie bei 0
  - en: A line at 1
    de: Eine Linie bei 1
  - en: Draw both histories
    de: Beide Verläufe zeichnen
  - en: What does the chart of prometheus-1 show right after it stopped?
    de: Was zeigt die Grafik von prometheus-1 gleich nach seinem Stopp?
  - en: A gap opens only 5 minutes after the last sample. Look at the time right after the stop.
    de: Eine Lücke beginnt erst 5 Minuten nach dem letzten Messwert. Sieh dir die Zeit gleich nach dem Stopp an.
  - en: The chart of prometheus-1 shows something else there. Check the server and the range, and draw it again.
    de: Die Grafik von prometheus-1 zeigt dort etwas anderes. Prüfe Server und Zeitraum und zeichne sie noch einmal.
  - en: The chart of prometheus-2
    de: Die Grafik von prometheus-2
  - en: What is the lowest value of “up” on prometheus-2?
    de: Was ist der niedrigste Wert von „up“ auf prometheus-2?
  - en: prometheus-2 has another lowest value. A chart can miss a short failure. {{do query prometheus-2 min_over_time(up[$range])}}.
    de: prometheus-2 hat einen anderen niedrigsten Wert. Eine Grafik kann einen kurzen Ausfall übersehen. {{do query prometheus-2 min_over_time(up[$range])}}.
  - en: Right. Each server answers from its own samples only.
    de: Richtig. Jeder Server antwortet nur aus seinen eigenen Messwerten.
  - en: Make the hole visible
    de: Das Loch sichtbar machen
  - en: |-
      The samples of **prometheus-1** have a hole. Find a chart that shows where it is. {{do plot prometheus-1 EXPR}}. Try these expressions:

      - `up == 0`
      - `min_over_time(up[5m])`
      - `count_over_time(up[{{short}}])`
    de: |-
      Die Messwerte von **prometheus-1** haben ein Loch. Finde eine Grafik, die zeigt, wo es ist. {{do plot prometheus-1 EXPR}}. Probiere diese Ausdrücke:

      - `up == 0`
      - `min_over_time(up[5m])`
      - `count_over_time(up[{{short}}])`
  - en: The expression
    de: Der Ausdruck
  - en: Which one shows when samples are missing?
    de: Welcher zeigt, wann Messwerte fehlen?
  - en: up == 0
    de: up == 0
  - en: min_over_time
    de: min_over_time
  - en: count_over_time
    de: count_over_time
  - en: That finds failed scrapes. A server that is stopped makes no scrapes, so none of them fails.
    de: Das findet gescheiterte Scrapes. Ein gestoppter Server macht keine Scrapes, also scheitert auch keiner.
  - en: That gives the lowest of the samples that are there. It does not say whether some are missing.
    de: Das liefert den niedrigsten der vorhandenen Messwerte. Es sagt nicht, ob welche fehlen.
  - en: Right. It counts the samples in a short window, so its line breaks where there are none.
    de: Richtig. Er zählt die Messwerte in einem kurzen Fenster, also reißt seine Linie ab, wo keine sind.
  - en: Draw a chart of each expression. Look for a line that is interrupted.
    de: Zeichne für jeden Ausdruck eine Grafik. Such eine Linie, die unterbrochen ist.
  - en: Explain the line
    de: Die Linie erklären
  - en: prometheus-1 has no samples for the time in which it was stopped. Still, the chart of `up` goes on there.
    de: prometheus-1 hat keine Messwerte für die Zeit, in der er gestoppt war. Trotzdem geht die Grafik von `up` dort weiter.
  - en: Where does its value come from?
    de: Woher kommt ihr Wert?
  - en: Compare the line with the samples of both servers. Could its value have come from prometheus-2?
    de: Vergleiche die Linie mit den Messwerten beider Server. Kann ihr Wert von prometheus-2 gekommen sein?
  - en: You have drawn the same chart on both servers. Each query gets one of these two answers.
    de: Du hast dieselbe Grafik auf beiden Servern gezeichnet. Jede Abfrage bekommt eine dieser beiden Antworten.
  - en: |-
      Two Prometheus servers have two separate histories, and each history has its own gaps. Graphs draw a line across gaps of less than 5 minutes. `count_over_time` reveals them.

      If you need one complete history, send the samples of both servers to a store that can merge them.

      The second server doubles the scrapes.
    de: |-
      Zwei Prometheus-Server haben zwei getrennte Verläufe, und jeder hat seine eigenen Lücken. Graphen ziehen eine Linie über Lücken von weniger als 5 Minuten. `count_over_time` deckt sie auf.

      Wenn du einen vollständigen Verlauf brauchst, schick die Messwerte beider Server an einen Speicher, der sie vereinen kann.

      Der zweite Server verdoppelt die Scrapes.
  - en: prometheus-1 does not record it
    de: prometheus-1 zeichnet ihn nicht auf
  - en: The app is back
    de: Die App ist zurück
  - en: prometheus-2 has stored a sample for each failed scrape, too.
    de: prometheus-2 hat auch für jeden gescheiterten Scrape einen Messwert gespeichert.
  - en: A chart shows what a query answers for each moment. That need not be a sample of that moment.
    de: Eine Grafik zeigt, was eine Abfrage für jeden Moment antwortet. Das muss kein Messwert dieses Moments sein.
  - en: It did not record this failure.
    de: Er hat diesen Ausfall nicht aufgezeichnet.
  - en: |-
      On call you see charts, not single samples. The metric `up` is 1 if a scrape worked, and 0 if it failed.

      Next, you draw the metric `up` from the samples of **prometheus-1**.
    de: |-
      In der Bereitschaft siehst du Grafiken, keine einzelnen Messwerte. Die Metrik `up` ist 1, wenn ein Scrape gelang, und 0, wenn er scheiterte.

      Als Nächstes zeichnest du die Metrik `up` aus den Messwerten von **prometheus-1**.
  - en: |-
      1. {{do plot prometheus-1 up}}.
      2. Draw the same chart on **prometheus-2**.

      Each chart has to reach back to the stop. A range of `{{range}}` is enough.
    de: |-
      1. {{do plot prometheus-1 up}}.
      2. Zeichne dieselbe Grafik auf **prometheus-2**.

      Jede Grafik muss bis zum Stopp zurückreichen. Ein Zeitraum von `{{range}}` genügt.
  - en: Two Prometheus servers do not share the work. They double the scrapes.
    de: Zwei Prometheus-Server teilen sich die Arbeit nicht. Sie verdoppeln die Scrapes.
  - en: A Prometheus records a failure only if it is running at the time.
    de: Ein Prometheus zeichnet einen Ausfall nur auf, wenn er gerade läuft.
  - en: A restarted Prometheus does not catch up. Missed samples stay missing.
    de: Ein neu gestarteter Prometheus holt nichts nach. Verpasste Messwerte fehlen weiter.
  - en: A chart can look healthy although its server missed an outage.
    de: Ein Diagramm kann gut aussehen, obwohl sein Server einen Ausfall verpasst hat.
  - en: The number of samples reveals a gap that their values hide.
    de: Die Zahl der Samples zeigt eine Lücke, die ihre Werte verbergen.
  - en: By default, a query looks back up to 5 minutes for a sample.
    de: Standardmäßig sucht eine Abfrage bis zu 5 Minuten zurück nach einem Messwert.
  - en: A load balancer switches between the two histories. It does not merge them.
    de: Ein Load Balancer wechselt zwischen den beiden Verläufen. Er vereint sie nicht.
  - en: Each Prometheus has a history of its own, and never fills its gaps from the other.
    de: Jeder Prometheus hat seine eigene Geschichte und füllt seine Lücken nie aus dem anderen.
  - en: prometheus-1 will be stopped for a while, and then start again.
    de: prometheus-1 wird eine Weile gestoppt und startet dann wieder.
  - en: Next, we draw the metric “up” from the samples of prometheus-1.
    de: Als Nächstes zeichnen wir die Metrik „up“ aus den Samples von prometheus-1.
  - en: “up” of the app on prometheus-2
    de: „up“ der App auf prometheus-2
  - en: “up” of the app on prometheus-1
    de: „up“ der App auf prometheus-1
  - en: A dashboard uses a load balancer, which sends each query to the next server.
    de: Ein Dashboard nutzt einen Load Balancer, der jede Abfrage an den nächsten Server schickt.
  - en: Each line is the lowest value that one server has stored. It is `"1"` on prometheus-1, which missed the failure, and `"0"` on prometheus-2.
    de: Jede Zeile ist der niedrigste Wert, den ein Server gespeichert hat. Er ist `"1"` auf prometheus-1, der den Ausfall verpasst hat, und `"0"` auf prometheus-2.
  - en: "Your chart shows an outage.\nYour colleague's does not."
    de: "Dein Diagramm zeigt einen Ausfall.\nDas deiner Kollegin nicht."
  - en: How can two identical servers disagree?
    de: Wie können sich zwei gleiche Server widersprechen?
  - en: Ask who has seen a dashboard change on reload. People usually blame a cache.
    de: Frag, wer schon gesehen hat, wie sich ein Dashboard beim Neuladen ändert. Meist wird ein Cache verdächtigt.
  - en: Two Prometheus servers scrape one app. There is no link between them.
    de: Zwei Prometheus-Server scrapen eine App. Zwischen ihnen gibt es keine Verbindung.
  - en: This is a complete Prometheus pair. Many expect replication, as in a database.
    de: Das ist ein vollständiges Prometheus-Paar. Viele erwarten Replikation wie bei einer Datenbank.
  - en: Both have the same target and the same interval.
    de: Beide haben dasselbe Target und dasselbe Intervall.
  - en: No line names the other server. People look for a cluster setting, but Prometheus has none.
    de: Keine Zeile nennt den anderen Server. Viele suchen eine Cluster-Einstellung, aber Prometheus hat keine.
  - en: A second server keeps alerts working, but it is no backup. For one complete history, you need a tool that merges replicas, such as Thanos.
    de: Ein zweiter Server hält die Alarmierung am Laufen, ist aber kein Backup. Für einen vollständigen Verlauf brauchst du ein Werkzeug wie Thanos, das Replikate vereint.
  - en: Each mark is one scrape. The servers may seem to take turns, but each follows its own schedule.
    de: Jede Marke ist ein Scrape. Die Server scheinen sich abzuwechseln, aber jeder folgt seinem eigenen Takt.
  - en: Let the room vote. Many expect it to copy the missing samples from its partner.
    de: Lass abstimmen. Viele erwarten, dass er die fehlenden Messwerte vom Partner kopiert.
  - en: We will stop prometheus-1, and then the app.
    de: Wir werden prometheus-1 stoppen und dann die App.
  - en: Think of a night of updates. Two failures at once seem unlikely, but they often share a cause.
    de: Denk an eine Nacht mit Updates. Zwei Ausfälle zugleich wirken unwahrscheinlich, haben aber oft dieselbe Ursache.
  - en: Only prometheus-2 sees the scrape fail. We will start the app again.
    de: Nur prometheus-2 sieht den Scrape scheitern. Wir werden die App wieder starten.
  - en: prometheus-2 stores 0 for the metric `up`. Many think that the app reports this metric, but Prometheus writes it.
    de: prometheus-2 speichert 0 für die Metrik `up`. Viele glauben, die App liefere diese Metrik, aber Prometheus schreibt sie.
  - en: Point at the crosses, and at the gap above them. The two are often confused, but only a failed scrape leaves a sample.
    de: Zeig auf die Kreuze und die Lücke darüber. Beides wird oft verwechselt, aber nur ein fehlgeschlagener Scrape hinterlässt einen Messwert.
  - en: We will start prometheus-1 again.
    de: Wir werden prometheus-1 wieder starten.
  - en: It replays its write-ahead log. That sounds like catching up, but restores only its own samples.
    de: Er liest sein Write-Ahead-Log ein. Das klingt nach Aufholen, stellt aber nur seine eigenen Messwerte wieder her.
  - en: Return to the vote. The app cannot fill the gap either, because it exposes only current values.
    de: Komm auf die Abstimmung zurück. Auch die App kann die Lücke nicht füllen, denn sie liefert nur aktuelle Werte.
  - en: On prometheus-2, the chart of “up” drops to 0 during the outage.
    de: Auf prometheus-2 fällt das Diagramm von „up“ während des Ausfalls auf 0.
  - en: On call, you see charts. People take their points for samples, but each is the result of a query.
    de: In der Bereitschaft siehst du Diagramme. Viele halten die Punkte für Messwerte, aber jeder ist das Ergebnis einer Abfrage.
  - en: Let the room vote. Most people expect the gap that they see here.
    de: Lass abstimmen. Die meisten erwarten die Lücke, die sie hier sehen.
  - en: On prometheus-1, the line stays at 1. It shows neither the outage nor the gap.
    de: Auf prometheus-1 bleibt die Linie bei 1. Sie zeigt weder den Ausfall noch die Lücke.
  - en: A query takes the newest sample of the last 5 minutes. This is no interpolation, and nothing came from prometheus-2.
    de: Eine Abfrage nimmt den neuesten Messwert der letzten 5 Minuten. Das ist keine Interpolation, und nichts kam von prometheus-2.
  - en: Age of the newest sample on prometheus-1, in seconds
    de: Alter des neuesten Messwerts auf prometheus-1, in Sekunden
  - en: The query is time() - timestamp(up).
    de: Die Abfrage ist time() - timestamp(up).
  - en: "This chart reveals the gap: the newest sample gets older and older."
    de: "Dieses Diagramm zeigt die Lücke: Der neueste Messwert wird immer älter."
  - en: This query reveals the gap, and so does `count_over_time(up[{{short}}])`. People try `up == 0`, but a stopped server has no failed scrapes.
    de: Diese Abfrage zeigt die Lücke, ebenso `count_over_time(up[{{short}}])`. Viele versuchen `up == 0`, aber ein gestoppter Server hat keine fehlgeschlagenen Scrapes.
  - en: Would a load balancer help?
    de: Würde ein Load Balancer helfen?
  - en: Let the room vote. One address makes many people expect one set of data.
    de: Lass abstimmen. Bei einer Adresse erwarten viele auch einen Datenbestand.
  - en: "There are still two histories: one with a gap, and one with the outage."
    de: "Es bleiben zwei Verläufe: einer mit Lücke und einer mit dem Ausfall."
  - en: Each query gets one of these rows, which explains the opening. Sticky sessions stop the switching, but fill no gap.
    de: Jede Abfrage bekommt eine dieser Zeilen, und das erklärt den Anfang. Sticky Sessions beenden das Wechseln, füllen aber keine Lücke.
  - en: "prometheus-1 has already recorded a failure of the app, and keeps it. {{do again}}, and choose another order."
    de: "prometheus-1 hat schon einen Ausfall der App aufgezeichnet und behält ihn. {{do again}} und wähle eine andere Reihenfolge."
  - en: "Restart both without a blind spot"
    de: "Beide ohne blinden Fleck neu starten"
  - en: "Both servers need a restart for an update. Restart them so that at every moment at least one of them scrapes the app.\n\nFor each, {{do restart NODE}}. {{do samples}} to see who is scraping."
    de: "Beide Server brauchen für ein Update einen Neustart. Starte sie so neu, dass in jedem Moment mindestens einer die App scrapt.\n\nFür jeden: {{do restart NODE}}. {{do samples}}, um zu sehen, wer scrapt."
  - en: "The second server may restart only when the first one scrapes again."
    de: "Der zweite Server darf erst neu starten, wenn der erste wieder scrapt."
  - en: "For a moment, neither server scraped the app. A server that has just started needs a few seconds before its first scrape."
    de: "Einen Moment lang hat kein Server die App gescrapt. Ein gerade gestarteter Server braucht ein paar Sekunden bis zum ersten Scrape."
  - en: "Both have restarted and scrape again"
    de: "Beide sind neu gestartet und scrapen wieder"
  - en: "Each history has a hole, but not at the same time. Together, they have missed nothing."
    de: "Jede Historie hat ein Loch, aber nicht zur selben Zeit. Zusammen haben sie nichts verpasst."
  - en: "Restart one server, and wait until its row has new samples. Then restart the other one."
    de: "Starte einen Server neu und warte, bis seine Zeile neue Samples hat. Starte dann den anderen neu."
  - en: "Each Prometheus has its own history, and never fills its holes from the other."
    de: "Jeder Prometheus hat seine eigene Historie und füllt ihre Löcher nie aus der anderen."
  - en: "One server misses a failure"
    de: "Ein Server verpasst einen Ausfall"
  - en: "Your two restarts"
    de: "Deine zwei Neustarts"
