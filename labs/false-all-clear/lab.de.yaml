language: de
made_by: model
texts:
  - en: Restart Prometheus during an outage
    de: Prometheus während eines Ausfalls neu starten
  - en: Explain what a restart of Prometheus does to a firing alert
    de: Erklären, was ein Neustart von Prometheus mit einem feuernden Alarm macht
  - en: See what a second Prometheus changes
    de: Sehen, was ein zweiter Prometheus ändert
  - en: a minute
    de: eine Minute
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: prometheus-1 can scrape the app
    de: prometheus-1 kann die App scrapen
  - en: This exercise is about Prometheus. Keep both Alertmanagers running and connected.
    de: In dieser Übung geht es um Prometheus. Lass beide Alertmanager laufen und miteinander verbunden.
  - en: prometheus-1 has started again. Watch its alert and the webhook.
    de: prometheus-1 ist wieder gestartet. Beobachte seinen Alarm und den Webhook.
  - en: The webhook receives “resolved”, but the app is still down.
    de: Der Webhook bekommt „resolved“, aber die App ist noch weg.
  - en: Stop the app
    de: Die App stoppen
  - en: "**prometheus-2** is switched off for now. {{do stop app}}, and wait for the notification. The alert fires after the app has been down for {{hold}}."
    de: "**prometheus-2** ist im Moment ausgeschaltet. {{do stop app}} und warte auf die Benachrichtigung. Der Alarm feuert, nachdem die App {{hold}} lang weg war."
  - en: The webhook receives “firing”
    de: Der Webhook bekommt „firing“
  - en: The notification came {{elapsed}} after the app stopped.
    de: Die Benachrichtigung kam {{elapsed}} nach dem Stopp der App.
  - en: The app is running again. Stop it, and leave it stopped.
    de: Die App läuft wieder. Stoppe sie und lass sie gestoppt.
  - en: No notification came in time. {{do again}}.
    de: Es kam nicht rechtzeitig eine Benachrichtigung. {{do again}}.
  - en: Predict
    de: Vorhersage
  - en: |-
      The app is still down. Next, you restart **prometheus-1**, for example to update it.

      - The alert fires after the app has been down for {{hold}}.
      - Alertmanager treats an alert as resolved {{life}} after it last received it.
    de: |-
      Die App ist noch weg. Als Nächstes startest du **prometheus-1** neu, zum Beispiel für ein Update.

      - Der Alarm feuert, nachdem die App {{hold}} lang weg war.
      - Für den Alertmanager endet ein Alarm {{life}}, nachdem er ihn zuletzt bekommen hat.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: What will the webhook receive after the restart?
    de: Was bekommt der Webhook nach dem Neustart?
  - en: Nothing
    de: Nichts
  - en: “Firing” once more
    de: Noch einmal „firing“
  - en: “Resolved”, and later “firing” again
    de: „Resolved“ und später wieder „firing“
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: Restart prometheus-1
    de: prometheus-1 neu starten
  - en: "{{do restart prometheus-1}}. Leave the app stopped, and watch the webhook."
    de: "{{do restart prometheus-1}}. Lass die App gestoppt und beobachte den Webhook."
  - en: The webhook, soon after the restart
    de: Der Webhook, kurz nach dem Neustart
  - en: “Resolved” came {{elapsed}} after the start, although the app is down.
    de: „Resolved“ kam {{elapsed}} nach dem Start, obwohl die App weg ist.
  - en: The app is running again, so “resolved” would be true. {{do again}}, and leave the app stopped.
    de: Die App läuft wieder, „resolved“ wäre also wahr. {{do again}} und lass die App gestoppt.
  - en: prometheus-2 is running and keeps sending the alert. {{do again}}, stop prometheus-2, and then restart prometheus-1.
    de: prometheus-2 läuft und sendet den Alarm weiter. {{do again}}, stoppe prometheus-2 und starte dann prometheus-1 neu.
  - en: No “resolved” came in time after the start. {{do again}}, then {{do restart prometheus-1}}.
    de: Nach dem Start kam nicht rechtzeitig ein „resolved“. {{do again}}. Dann {{do restart prometheus-1}}.
  - en: The webhook, a while later
    de: Der Webhook, etwas später
  - en: “Firing” came again {{elapsed}} after the start. For a while the restarted Prometheus had not sent the alert, so it had counted as resolved.
    de: „Firing“ kam {{elapsed}} nach dem Start wieder. Eine Weile hatte der neu gestartete Prometheus den Alarm nicht gesendet, also galt er als resolved.
  - en: After the start, the webhook did not receive “resolved” and then “firing”.
    de: Nach dem Start bekam der Webhook nicht erst „resolved“ und dann „firing“.
  - en: Find the cause
    de: Die Ursache finden
  - en: The app was down all the time, and the restart took only a moment. Still, the webhook received “resolved”.
    de: Die App war die ganze Zeit weg, und der Neustart hat nur einen Augenblick gedauert. Trotzdem hat der Webhook „resolved“ bekommen.
  - en: The cause
    de: Die Ursache
  - en: Why did Alertmanager treat the alert as resolved?
    de: Warum galt der Alarm für den Alertmanager als beendet?
  - en: The alert was pending for longer than Alertmanager waits
    de: Der Alarm war länger pending, als der Alertmanager wartet
  - en: The first scrape after the restart came too late
    de: Der erste Scrape nach dem Neustart kam zu spät
  - en: The Alertmanagers did not tell each other about the alert
    de: Die Alertmanager haben einander nichts vom Alarm gesagt
  - en: The first scrape came within seconds. What was the state of the alert after it?
    de: Der erste Scrape kam nach wenigen Sekunden. In welchem Zustand war der Alarm danach?
  - en: Alertmanagers do not exchange alerts. Each gets them from Prometheus.
    de: Alertmanager tauschen keine Alarme aus. Jeder bekommt sie von Prometheus.
  - en: Right. Prometheus does not send pending alerts. If a firing alert is not sent again in time (4 minutes by default), Alertmanager treats it as resolved.
    de: Richtig. Prometheus sendet keine Alarme, die pending sind. Kommt ein feuernder Alarm nicht rechtzeitig erneut (standardmäßig in 4 Minuten), gilt er für den Alertmanager als beendet.
  - en: 'Prometheus resends a firing alert every {{resend}}. Alertmanager waits four times as long, which is {{life}}. Compare this with the `for` of the rule: {{hold}}.'
    de: 'Prometheus sendet einen feuernden Alarm alle {{resend}} erneut. Der Alertmanager wartet viermal so lange, also {{life}}. Vergleiche das mit dem `for` der Regel: {{hold}}.'
  - en: Start the second server
    de: Den zweiten Server starten
  - en: "{{do start prometheus-2}}, and wait until its alert is firing, too."
    de: "{{do start prometheus-2}} und warte, bis auch sein Alarm feuert."
  - en: Its alert is firing
    de: Sein Alarm feuert
  - en: The alert of prometheus-2 fired after {{elapsed}}. It has the same labels, so it is the same alert for the Alertmanagers.
    de: Der Alarm von prometheus-2 feuerte nach {{elapsed}}. Er hat dieselben Labels, also ist es für die Alertmanager derselbe Alarm.
  - en: The app is running again. Stop it, wait for the notification, and restart prometheus-2.
    de: Die App läuft wieder. Stoppe sie, warte auf die Benachrichtigung und starte prometheus-2 neu.
  - en: The alert of prometheus-2 is not firing yet.
    de: Der Alarm von prometheus-2 feuert noch nicht.
  - en: Restart prometheus-1 again
    de: prometheus-1 noch einmal neu starten
  - en: "{{do restart prometheus-1}} once more. **prometheus-2** keeps running this time. Watch the webhook."
    de: "Noch einmal: {{do restart prometheus-1}}. Diesmal läuft **prometheus-2** weiter. Beobachte den Webhook."
  - en: Nothing came, because prometheus-2 kept sending the alert.
    de: Es kam nichts, weil prometheus-2 den Alarm weiter gesendet hat.
  - en: prometheus-2 is stopped. Start it, wait until its alert is firing, and restart prometheus-1 again.
    de: prometheus-2 ist gestoppt. Starte ihn, warte, bis sein Alarm feuert, und starte prometheus-1 noch einmal neu.
  - en: The app is running, so there is no alert. Stop it, wait until both servers have noticed, and restart prometheus-1 again.
    de: Die App läuft, also gibt es keinen Alarm. Stoppe sie, warte, bis beide Server es bemerkt haben, und starte prometheus-1 noch einmal neu.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: prometheus-1 is not running. Start it, and leave it running.
    de: prometheus-1 läuft nicht. Starte ihn und lass ihn laufen.
  - en: A notification arrived. Restart prometheus-1 again while the alert of prometheus-2 is firing.
    de: Es kam eine Benachrichtigung. Starte prometheus-1 noch einmal neu, während der Alarm von prometheus-2 firing ist.
  - en: The alert of prometheus-2 was not firing all the time. Restart prometheus-1 again while it is firing.
    de: Der Alarm von prometheus-2 war nicht die ganze Zeit firing. Starte prometheus-1 noch einmal neu, während er firing ist.
  - en: |-
      Restarting a single Prometheus can cause a false “resolved”. A second Prometheus prevents it. Restart one server after the other. In between, wait until the alerts of the first one fire again.

      With the default settings, this affects alerts with a `for` from about 3 to 9 minutes. From 10 minutes on, Prometheus restores the state of the alert. Before Prometheus 3.11, that fails for a rule with a template in its labels.
    de: |-
      Der Neustart eines einzelnen Prometheus kann ein falsches „resolved“ auslösen. Ein zweiter Prometheus verhindert das. Starte einen Server nach dem anderen neu. Warte dazwischen, bis die Alarme des ersten wieder feuern.

      Mit den Standardwerten betrifft das Alarme mit einem `for` von etwa 3 bis 9 Minuten. Ab 10 Minuten stellt Prometheus den Zustand des Alarms wieder her. Vor Prometheus 3.11 misslingt das bei einer Regel mit einem Template in ihren Labels.
  - en: An alert fires only after the “for” of its rule has passed.
    de: Ein Alarm feuert erst, wenn das „for“ seiner Regel verstrichen ist.
  - en: Restarting your only Prometheus can cause a false “resolved”.
    de: Ein Neustart deines einzigen Prometheus kann ein falsches „resolved“ auslösen.
  - en: The restart made the alert pending again, so it expired in Alertmanager.
    de: Nach dem Neustart war der Alarm wieder pending, also lief er im Alertmanager ab.
  - en: Two servers can send the same alert. Alertmanager counts it once.
    de: Zwei Server können denselben Alarm senden. Der Alertmanager zählt ihn einmal.
  - en: With two servers, one keeps the alert firing while the other restarts.
    de: Bei zwei Servern hält einer den Alarm aktiv, während der andere neu startet.
  - en: A restart of the only Prometheus can end an alert falsely. A second server prevents that.
    de: Ein Neustart des einzigen Prometheus kann einen Alarm fälschlich beenden. Ein zweiter Server verhindert das.
  - en: prometheus-1 will restart. Its rule waits {{hold}}, and Alertmanager keeps an alert for {{life}}.
    de: prometheus-1 wird neu starten. Seine Regel wartet {{hold}}, und Alertmanager behält einen Alarm {{life}}.
  - en: This counts how often prometheus-1 began the alert's waiting time again. It is `"1"` after one restart, although the app was down all the time.
    de: Das zählt, wie oft prometheus-1 die Wartezeit des Alarms neu begonnen hat. Nach einem Neustart steht dort `"1"`, obwohl die App die ganze Zeit weg war.
  - en: "Your phone says “resolved”.\nThe shop is still down."
    de: "Dein Telefon meldet „resolved“.\nDer Shop ist noch ausgefallen."
  - en: What ended the alert?
    de: Was hat den Alarm beendet?
  - en: Ask who would go back to sleep. Most people take “resolved” as proof of a recovery.
    de: Frag, wer weiterschlafen würde. Die meisten halten „resolved“ für den Beweis, dass alles wieder läuft.
  - en: This rule fires after the app has been down for {{hold}}.
    de: Diese Regel feuert, wenn die App {{hold}} lang ausgefallen ist.
  - en: Until then, the alert is pending. Many think that `for` looks at stored samples, but it is a timer in memory.
    de: Bis dahin ist der Alarm pending. Viele glauben, `for` schaue auf gespeicherte Messwerte, aber es ist ein Timer im Speicher.
  - en: An alert that Prometheus stops sending counts as resolved.
    de: Ein Alarm, den Prometheus nicht mehr sendet, gilt als beendet.
  - en: This is not caused by the lab's short times. With the defaults, it affects a `for` of about 3 to 9 minutes.
    de: Das liegt nicht an den kurzen Zeiten des Labs. Mit den Standardwerten betrifft es ein `for` von etwa 3 bis 9 Minuten.
  - en: Only one Prometheus is running. We will stop the app.
    de: Nur ein Prometheus läuft. Wir werden die App stoppen.
  - en: The app stays down until the end. Two Alertmanagers look safe, but both depend on this one Prometheus.
    de: Die App bleibt bis zum Ende gestoppt. Zwei Alertmanager wirken sicher, aber beide hängen an diesem einen Prometheus.
  - en: The alert fires, and the webhook is notified.
    de: Der Alarm feuert, und der Webhook wird benachrichtigt.
  - en: Many think that Prometheus sends an alert once. It keeps resending it, and each copy is valid for {{life}}.
    de: Viele glauben, Prometheus sende einen Alarm nur einmal. Er wiederholt ihn laufend, und jede Kopie gilt {{life}}.
  - en: What if Prometheus restarts now?
    de: Was, wenn Prometheus jetzt neu startet?
  - en: Let the room vote. Most people expect nothing, because the restart is so short.
    de: Lass abstimmen. Die meisten erwarten nichts, weil der Neustart so kurz ist.
  - en: We will restart prometheus-1. The app stays down.
    de: Wir werden prometheus-1 neu starten. Die App bleibt gestoppt.
  - en: An update or a moved pod does this. A reload is different, because it keeps the state of alerts.
    de: Das passiert bei einem Update oder einem verschobenen Pod. Neu laden ist etwas anderes, denn dabei bleibt der Zustand der Alarme erhalten.
  - en: prometheus-1 is back, but its alert is only pending.
    de: prometheus-1 ist zurück, aber sein Alarm ist nur pending.
  - en: Prometheus does not send pending alerts. Many expect it to restore the state, but by default that needs a `for` of at least 10 minutes.
    de: Solange ein Alarm pending ist, sendet Prometheus ihn nicht. Viele erwarten den alten Zustand zurück, aber das braucht standardmäßig ein `for` ab 10 Minuten.
  - en: The alert has expired in Alertmanager. People suspect that Prometheus sent “resolved”, but it sent nothing.
    de: Der Alarm ist im Alertmanager abgelaufen. Viele vermuten, Prometheus habe „resolved“ gesendet, aber er hat nichts gesendet.
  - en: The alert fires again, and “firing” follows “resolved”.
    de: Der Alarm feuert wieder, und auf „resolved“ folgt „firing“.
  - en: Return to the vote. On call, this looks like a flapping app, although the app never came back.
    de: Komm auf die Abstimmung zurück. In der Bereitschaft wirkt das wie eine instabile App, obwohl sie nie zurückkam.
  - en: The restart made the alert pending again. The false “resolved” came during that wait.
    de: Nach dem Neustart war der Alarm wieder pending. In dieser Wartezeit kam das falsche „resolved“.
  - en: The rule waits {{hold}}, but the last copy was valid for only {{life}}. A longer `resolve_timeout` does not help, because Prometheus sets the end time.
    de: Die Regel wartet {{hold}}, aber die letzte Kopie galt nur {{life}}. Ein längeres `resolve_timeout` hilft nicht, denn Prometheus setzt die Endzeit.
  - en: As the repair, we will start prometheus-2.
    de: Zur Reparatur werden wir prometheus-2 starten.
  - en: It has the same files. It does not protect us at once, because its own alert is pending first.
    de: Er hat dieselben Dateien. Er schützt uns nicht sofort, denn auch sein Alarm ist zuerst pending.
  - en: Now the alert fires on both servers. We will restart prometheus-1 again.
    de: Jetzt feuert der Alarm auf beiden Servern. Wir werden prometheus-1 noch einmal neu starten.
  - en: People fear a duplicate from the second server. The labels are equal, so Alertmanager sees one alert.
    de: Viele fürchten ein Duplikat vom zweiten Server. Die Labels sind gleich, also sieht Alertmanager einen Alarm.
  - en: The alert is pending on prometheus-1, but still firing on prometheus-2.
    de: Auf prometheus-1 ist der Alarm pending, aber auf prometheus-2 feuert er weiter.
  - en: Each copy from prometheus-2 extends the alert. This is no failover, because prometheus-2 knows nothing of the restart.
    de: Jede Kopie von prometheus-2 verlängert den Alarm. Das ist kein Failover, denn prometheus-2 weiß nichts vom Neustart.
  - en: This time, the webhook receives no “resolved”.
    de: Diesmal bekommt der Webhook kein „resolved“.
  - en: Only now may prometheus-2 restart. Many rollouts wait just for readiness, which comes while the alert is still pending.
    de: Erst jetzt darf prometheus-2 neu starten. Viele Rollouts warten nur, bis der Server bereit ist, aber dann ist der Alarm noch pending.
  - en: "Between their restarts, wait for the longest “for” below 10 minutes."
    de: "Warte zwischen ihren Neustarts das längste „for“ unter 10 Minuten ab."
  - en: "Restart without a false “resolved”"
    de: "Ohne falsches „resolved“ neu starten"
  - en: "The app is still down, and **prometheus-1** will be restarted again. This time, the Alertmanagers must keep the alert firing, so that the webhook receives nothing.\n\nYou may start servers, and change their files and flags. {{do play goal}} to wait a little and then restart prometheus-1."
    de: "Die App ist noch ausgefallen, und **prometheus-1** wird wieder neu gestartet. Diesmal müssen die Alertmanager den Alarm aktiv halten, sodass der Webhook nichts bekommt.\n\nDu darfst Server starten und ihre Dateien und Flags ändern. {{do play goal}}, um kurz zu warten und dann prometheus-1 neu zu starten."
  - en: "An alert survives a restart if it arrives again before it expires."
    de: "Ein Alarm übersteht einen Neustart, wenn er wieder ankommt, bevor er abläuft."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "**You started the second server.** It kept sending the same alert while prometheus-1 began again."
    de: "**Du hast den zweiten Server gestartet.** Er hat denselben Alarm weiter geschickt, während prometheus-1 von vorn begann."
  - en: "**You changed the times.** The alert fired again before the Alertmanagers let it expire."
    de: "**Du hast die Zeiten geändert.** Der Alarm hat wieder gefeuert, bevor die Alertmanager ihn ablaufen ließen."
  - en: "Nothing came. The alert kept firing in both Alertmanagers."
    de: "Nichts kam an. Der Alarm blieb in beiden Alertmanagern aktiv."
  - en: "The alert expired in the Alertmanagers, because no server sent it again in time."
    de: "Der Alarm ist in den Alertmanagern abgelaufen, weil kein Server ihn rechtzeitig wieder geschickt hat."
  - en: "After a restart, prometheus-1 needs {{hold}} until the alert fires again. Who could send it meanwhile?"
    de: "Nach einem Neustart braucht prometheus-1 {{hold}}, bis der Alarm wieder feuert. Wer könnte ihn solange schicken?"
  - en: "In both runs, the app is down, and prometheus-1 restarts."
    de: "In beiden Läufen ist die App ausgefallen, und prometheus-1 startet neu."
  - en: "Before"
    de: "Vorher"
  - en: "After your repair"
    de: "Nach deiner Reparatur"
