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
  - en: prometheus-1 has seen the app down, which this exercise does not ask for. You can go on, but its answers will differ from those that the exercise explains.
    de: prometheus-1 hat die App ausfallen sehen, was diese Übung nicht vorsieht. Du kannst weitermachen, aber seine Antworten werden andere sein, als die Übung erklärt.
  - en: prometheus-2 records that the app is down.
    de: prometheus-2 zeichnet auf, dass die App weg ist.
  - en: prometheus-1 loads the samples that it had stored.
    de: prometheus-1 lädt die Messwerte, die er gespeichert hatte.
  - en: Count the scrapes
    de: Die Scrapes zählen
  - en: "Both Prometheus servers have the same configuration: scrape the app every {{scrape}}. Watch the picture for a while. Do they share the work?"
    de: "Beide Prometheus-Server haben dieselbe Konfiguration: die App im Abstand von {{scrape}} scrapen. Beobachte eine Weile das Bild. Teilen sie sich die Arbeit?"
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
  - en: Each server scrapes on its own schedule. Count the arrows that reach the app.
    de: Jeder Server scrapt nach seinem eigenen Takt. Zähle die Pfeile, die bei der App ankommen.
  - en: The servers do not take turns. Neither knows about the other.
    de: Die Server wechseln sich nicht ab. Keiner weiß vom anderen.
  - en: Right. Each server scrapes every target itself. This is the price of a second history.
    de: Richtig. Jeder Server scrapt jedes Target selbst. Das ist der Preis für einen zweiten Verlauf.
  - en: Stop one server
    de: Einen Server stoppen
  - en: Stop **prometheus-1**. The other server keeps scraping.
    de: Stoppe **prometheus-1**. Der andere Server scrapt weiter.
  - en: prometheus-1 is stopped
    de: prometheus-1 ist gestoppt
  - en: Leave it stopped for now.
    de: Lass ihn vorerst gestoppt.
  - en: You stopped prometheus-2. Start it again, and stop prometheus-1.
    de: Du hast prometheus-2 gestoppt. Starte ihn wieder und stoppe prometheus-1.
  - en: Let the app fail
    de: Die App ausfallen lassen
  - en: Stop **app**. Wait until **prometheus-2** has noticed it, then start **app** again. Leave **prometheus-1** stopped for now.
    de: Stoppe **app**. Warte, bis **prometheus-2** es bemerkt hat, und starte **app** dann wieder. Lass **prometheus-1** vorerst gestoppt.
  - en: prometheus-2 sees the app down
    de: prometheus-2 sieht die App als down
  - en: Its next scrape failed {{elapsed}} after the app stopped.
    de: Sein nächster Scrape schlug {{elapsed}} nach dem Stopp der App fehl.
  - en: prometheus-2 is stopped too, so no server records the failure. Start prometheus-2 and app, then stop app again.
    de: prometheus-2 ist auch gestoppt, also zeichnet kein Server den Ausfall auf. Starte prometheus-2 und die App und stoppe die App dann noch einmal.
  - en: The app was back before the next scrape. Stop it again, and wait until prometheus-2 has noticed.
    de: Die App war vor dem nächsten Scrape wieder da. Stoppe sie noch einmal und warte, bis prometheus-2 es bemerkt hat.
  - en: No scrape of prometheus-2 has failed in time. Press “Try this step again”.
    de: Kein Scrape von prometheus-2 ist rechtzeitig fehlgeschlagen. Klick auf „Schritt wiederholen“.
  - en: prometheus-2 sees it up again
    de: prometheus-2 sieht sie wieder als up
  - en: The failure is over.
    de: Der Ausfall ist vorbei.
  - en: prometheus-1 was started too early and may have seen the failure. Try this step again, and leave prometheus-1 stopped.
    de: prometheus-1 wurde zu früh gestartet und hat den Ausfall vielleicht gesehen. Wiederhole den Schritt und lass prometheus-1 gestoppt.
  - en: Start the server again
    de: Den Server wieder starten
  - en: Start **prometheus-1** and wait for its first scrape.
    de: Starte **prometheus-1** und warte auf seinen ersten Scrape.
  - en: prometheus-1 scrapes again
    de: prometheus-1 scrapt wieder
  - en: The first scrape came {{elapsed}} after the start.
    de: Der erste Scrape kam {{elapsed}} nach dem Start.
  - en: The app is stopped. Start it.
    de: Die App ist gestoppt. Starte sie.
  - en: prometheus-1 has not scraped the app yet.
    de: prometheus-1 hat die App noch nicht gescrapt.
  - en: Predict
    de: Vorhersage
  - en: |-
      Next, you ask each server for the lowest value of `up` that it has recorded: `min_over_time(up{job="app"}[{{range}}])`.

      1 means that the app was always up. 0 means that at least one scrape failed.
    de: |-
      Als Nächstes fragst du jeden Server nach dem niedrigsten Wert von `up`, den er aufgezeichnet hat: `min_over_time(up{job="app"}[{{range}}])`.

      1 heißt, dass die App immer da war. 0 heißt, dass mindestens ein Scrape fehlschlug.
  - en: Who knows about the failure?
    de: Wer weiß vom Ausfall?
  - en: Which server has recorded the failure that you have just caused?
    de: Welcher Server hat den Ausfall aufgezeichnet, den du gerade verursacht hast?
  - en: Both servers
    de: Beide Server
  - en: Only prometheus-2
    de: Nur prometheus-2
  - en: Neither of them
    de: Keiner von beiden
  - en: Saved. Now ask them.
    de: Gespeichert. Jetzt frage sie.
  - en: Ask both servers
    de: Beide Server fragen
  - en: Select **prometheus-1**, open its page *Expression*, and enter `min_over_time(up{job="app"}[{{range}}])`. Do the same on **prometheus-2**.
    de: Wähle **prometheus-1** aus, öffne seine Seite *Ausdruck* und gib `min_over_time(up{job="app"}[{{range}}])` ein. Tu dasselbe bei **prometheus-2**.
  - en: Answer of prometheus-1
    de: Antwort von prometheus-1
  - en: What does prometheus-1 answer?
    de: Was antwortet prometheus-1?
  - en: prometheus-1 gives another answer. Select it, and enter the expression again.
    de: prometheus-1 gibt eine andere Antwort. Wähle ihn aus und gib den Ausdruck noch einmal ein.
  - en: Right. The answer covers only the scrapes that prometheus-1 made itself. It made none while it was stopped.
    de: Richtig. Die Antwort umfasst nur die Scrapes, die prometheus-1 selbst gemacht hat. Solange er gestoppt war, hat er keine gemacht.
  - en: Answer of prometheus-2
    de: Antwort von prometheus-2
  - en: What does prometheus-2 answer?
    de: Was antwortet prometheus-2?
  - en: prometheus-2 gives another answer. Select it, and enter the expression again.
    de: prometheus-2 gibt eine andere Antwort. Wähle ihn aus und gib den Ausdruck noch einmal ein.
  - en: prometheus-2 was running during that failure, and prometheus-1 was not. The two servers never exchange samples.
    de: prometheus-2 lief während dieses Ausfalls, prometheus-1 nicht. Die beiden Server tauschen nie Messwerte aus.
  - en: Click a Prometheus in the picture. *Expression* is one of its pages.
    de: Klicke im Bild auf einen Prometheus. *Ausdruck* ist eine seiner Seiten.
  - en: Ask about the past
    de: Nach der Vergangenheit fragen
  - en: |-
      Ask **prometheus-1** about a moment at which it was stopped.

      1. Find the time of the stop on its page *Log*. It is the time of the line “See you next time!”.
      2. On its page *Expression*, enter `up{job="app"}`. In the field *at*, write a time 5 seconds after the stop.
    de: |-
      Frage **prometheus-1** nach einem Zeitpunkt, zu dem er gestoppt war.

      1. Such die Zeit des Stopps auf seiner Seite *Log*. Es ist die Zeit der Zeile „See you next time!“.
      2. Gib auf seiner Seite *Ausdruck* `up{job="app"}` ein. Schreibe in das Feld *um* eine Zeit 5 Sekunden nach dem Stopp.
  - en: Answer for that moment
    de: Antwort für diesen Zeitpunkt
  - en: What does prometheus-1 answer for a moment shortly after you stopped it?
    de: Was antwortet prometheus-1 für einen Zeitpunkt kurz nach seinem Stopp?
  - en: No value
    de: Keinen Wert
  - en: You get no value for moments before its first sample, or more than 5 minutes after its last one. Choose a moment shortly after the stop.
    de: Keinen Wert gibt es vor dem ersten Messwert und mehr als 5 Minuten nach dem letzten. Wähle einen Zeitpunkt kurz nach dem Stopp.
  - en: prometheus-1 gives another answer for that moment. Check the server and the time, and ask again.
    de: prometheus-1 gibt für diesen Zeitpunkt eine andere Antwort. Prüfe den Server und die Zeit und frag noch einmal.
  - en: Right. That is its answer, although it scraped nothing at that moment.
    de: Richtig. Das ist seine Antwort, obwohl er zu diesem Zeitpunkt nichts gescrapt hat.
  - en: The log and the field *at* use the same clock. If the log says `00:52.6`, write `00:57`.
    de: Das Log und das Feld *um* benutzen dieselbe Uhr. Steht im Log `00:52.6`, schreibe `00:57`.
  - en: Explain the answer
    de: Die Antwort erklären
  - en: prometheus-1 has no sample for that moment. It answers anyway, and a graph shows a line without a gap.
    de: prometheus-1 hat keinen Messwert für diesen Zeitpunkt. Er antwortet trotzdem, und ein Graph zeigt eine Linie ohne Lücke.
  - en: Source of the value
    de: Herkunft des Werts
  - en: Where does this value come from?
    de: Woher kommt dieser Wert?
  - en: From the last sample before the gap
    de: Vom letzten Messwert vor der Lücke
  - en: From prometheus-2
    de: Von prometheus-2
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
  - en: Both histories, merged into one
    de: Beide Verläufe, zu einem vereint
  - en: Graphs that change from one refresh to the next
    de: Graphen, die sich bei jedem Aktualisieren ändern
  - en: An error message
    de: Eine Fehlermeldung
  - en: A load balancer does not merge answers. It passes each query to one of the servers.
    de: Ein Load Balancer vereint keine Antworten. Er gibt jede Abfrage an einen der Server weiter.
  - en: Both servers answer without an error, but their answers differ.
    de: Beide Server antworten ohne Fehler, aber ihre Antworten sind verschieden.
  - en: Right. Query one server, or use a tool that merges the data of replicas.
    de: Richtig. Frage einen Server, oder nimm ein Werkzeug, das die Daten von Replikaten vereint.
  - en: |-
      Two Prometheus servers have two separate histories, and each history has its own gaps. Graphs draw a line across gaps of less than 5 minutes. `count_over_time(up[5m])` reveals them.

      If you need one complete history, send the samples of both servers to a store that can merge them.
    de: |-
      Zwei Prometheus-Server haben zwei getrennte Verläufe, und jeder hat eigene Lücken. Graphen ziehen über Lücken von weniger als 5 Minuten eine Linie. `count_over_time(up[5m])` macht sie sichtbar.

      Wenn du einen vollständigen Verlauf brauchst, sende die Messwerte beider Server an einen Speicher, der sie vereinen kann.
  - en: prometheus-2 was not running when the app failed. Start app, then stop it again.
    de: prometheus-2 lief nicht, als die App ausfiel. Starte app und stoppe sie dann noch einmal.
