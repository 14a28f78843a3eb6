language: de
made_by: model
texts:
  - en: Two servers, two opinions
    de: Zwei Server, zwei Meinungen
  - en: Recognise the notifications of two servers that disagree
    de: Die Benachrichtigungen zweier uneiniger Server erkennen
  - en: Find out which server sees what
    de: Herausfinden, welcher Server was sieht
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: both Prometheus servers can scrape the app
    de: beide Prometheus-Server können die App scrapen
  - en: prometheus-1 reports that the app is up again. prometheus-2 still reports that it is down.
    de: prometheus-1 meldet, dass die App wieder da ist. prometheus-2 meldet weiter, dass sie weg ist.
  - en: An Alertmanager believes the latest report about an alert, no matter which server sent it.
    de: Ein Alertmanager glaubt der neuesten Meldung über einen Alarm, egal welcher Server sie gesendet hat.
  - en: Cut the first link
    de: Die erste Verbindung trennen
  - en: The app keeps running during the whole exercise. {{do partition prometheus-1 app}}.
    de: Die App läuft während der ganzen Übung. {{do partition prometheus-1 app}}.
  - en: prometheus-1 sees the app down
    de: prometheus-1 sieht die App als down
  - en: The next scrape of prometheus-1 failed.
    de: Der nächste Scrape von prometheus-1 schlug fehl.
  - en: The app is not running. Start it, and cut its link to prometheus-1 instead.
    de: Die App läuft nicht. Starte sie und trenne stattdessen ihre Verbindung zu prometheus-1.
  - en: You cut the link of prometheus-2. Now cut the link between prometheus-1 and app, too.
    de: Du hast die Verbindung von prometheus-2 getrennt. Trenne jetzt auch die Verbindung zwischen prometheus-1 und app.
  - en: prometheus-1 can still reach the app. Cut the link in both directions.
    de: prometheus-1 erreicht die App noch. Trenne die Verbindung in beiden Richtungen.
  - en: Cut only the link of **prometheus-1**. {{do faults}} to see what you can do.
    de: Trenne nur die Verbindung von **prometheus-1**. {{do faults}}, um deine Möglichkeiten zu sehen.
  - en: Cut the second link
    de: Die zweite Verbindung trennen
  - en: "Now cut the other link, too: {{do partition prometheus-2 app}}. Both servers then agree that the app is down."
    de: "Trenne jetzt auch die andere Verbindung: {{do partition prometheus-2 app}}. Dann sind sich beide Server einig, dass die App weg ist."
  - en: The webhook receives “firing”
    de: Der Webhook bekommt „firing“
  - en: The alert has been reported.
    de: Der Alarm wurde gemeldet.
  - en: The webhook received no notification. {{do again}}.
    de: Der Webhook hat keine Benachrichtigung bekommen. {{do again}}.
  - en: Both alerts are firing
    de: Beide Alarme feuern
  - en: Both servers send the alert with the same labels, so it is one alert for Alertmanager.
    de: Beide Server senden den Alarm mit denselben Labels, also ist es für den Alertmanager ein Alarm.
  - en: The alert is not firing on both servers yet. Both links to the app have to be cut.
    de: Der Alarm feuert noch nicht auf beiden Servern. Beide Verbindungen zur App müssen getrennt sein.
  - en: Predict
    de: Vorhersage
  - en: Next, you restore the link of **prometheus-1**. The link of **prometheus-2** stays cut.
    de: Als Nächstes stellst du die Verbindung von **prometheus-1** wieder her. Die von **prometheus-2** bleibt getrennt.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Nothing
    de: Nichts
  - en: “Resolved”
    de: „Resolved“
  - en: Only another “firing”
    de: Nur ein weiteres „firing“
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: Restore one link
    de: Eine Verbindung wiederherstellen
  - en: "{{do heal prometheus-1 app}}. Leave the other link cut, so that prometheus-2 still reports the app as down. Watch **webhook**."
    de: "{{do heal prometheus-1 app}}. Lass die andere Verbindung getrennt, damit prometheus-2 die App weiter als ausgefallen meldet. Beobachte **webhook**."
  - en: “Resolved” came {{elapsed}} after the alert ended on prometheus-1, although the alert of prometheus-2 is firing. Alertmanager believes the latest report, and that came from prometheus-1.
    de: „Resolved“ kam {{elapsed}} nach dem Ende des Alarms auf prometheus-1, obwohl der Alarm von prometheus-2 firing ist. Alertmanager glaubt der neuesten Meldung, und die kam von prometheus-1.
  - en: You restored the link of prometheus-2. {{do again}}, and restore only the link of prometheus-1.
    de: Du hast die Verbindung von prometheus-2 wiederhergestellt. {{do again}} und stelle nur die Verbindung von prometheus-1 wieder her.
  - en: prometheus-2 can reach the app too, so the servers agree. {{do again}}, and restore only the link of prometheus-1.
    de: prometheus-2 erreicht die App auch, also sind sich die Server einig. {{do again}} und stelle nur die Verbindung von prometheus-1 wieder her.
  - en: The webhook did not receive “resolved”.
    de: Der Webhook hat kein „resolved“ bekommen.
  - en: The alert of prometheus-2
    de: Der Alarm von prometheus-2
  - en: prometheus-2 reported all the time that the app is down.
    de: prometheus-2 hat die ganze Zeit gemeldet, dass die App weg ist.
  - en: prometheus-2 can reach the app again. Its link has to stay cut.
    de: prometheus-2 erreicht die App wieder. Seine Verbindung muss getrennt bleiben.
  - en: The alert of prometheus-2 is not firing.
    de: Der Alarm von prometheus-2 feuert nicht.
  - en: Ask both servers
    de: Beide Server fragen
  - en: |-
      1. {{do query prometheus-1 up}}.
      2. Do the same on **prometheus-2**.
    de: |-
      1. {{do query prometheus-1 up}}.
      2. Tu dasselbe bei **prometheus-2**.
  - en: Answer of prometheus-1
    de: Antwort von prometheus-1
  - en: What does prometheus-1 answer?
    de: Was antwortet prometheus-1?
  - en: prometheus-1 gives another answer. {{do query prometheus-1 up}}.
    de: prometheus-1 gibt eine andere Antwort. {{do query prometheus-1 up}}.
  - en: Right. 1 means that its last scrape of the app worked, and 0 that it failed.
    de: Richtig. 1 heißt, dass sein letzter Scrape der App geklappt hat, und 0, dass er fehlschlug.
  - en: Answer of prometheus-2
    de: Antwort von prometheus-2
  - en: What does prometheus-2 answer?
    de: Was antwortet prometheus-2?
  - en: prometheus-2 gives another answer. {{do query prometheus-2 up}}.
    de: prometheus-2 gibt eine andere Antwort. {{do query prometheus-2 up}}.
  - en: Right. Each server reports correctly what it sees over its own link.
    de: Richtig. Jeder Server meldet korrekt, was er über seine eigene Verbindung sieht.
  - en: Make them agree
    de: Den Widerspruch beheben
  - en: Now repair the cause, so that both servers see the app again. Do not stop a server, and do not silence the alert.
    de: Behebe jetzt die Ursache, damit beide Server die App wieder sehen. Stoppe keinen Server und schalte den Alarm nicht stumm.
  - en: Both servers see the app
    de: Beide Server sehen die App
  - en: prometheus-2 is stopped, so you have only one server left. Start it, and restore its link to the app.
    de: prometheus-2 ist gestoppt, du hast also nur noch einen Server. Starte ihn und stelle seine Verbindung zur App wieder her.
  - en: The servers do not agree yet. Both links to the app have to work.
    de: Die Server sind sich noch nicht einig. Beide Verbindungen zur App müssen funktionieren.
  - en: The alert is resolved
    de: Der Alarm ist beendet
  - en: The false alert is gone.
    de: Der falsche Alarm ist weg.
  - en: A silence hides the alert, also when the app really fails. Expire it, then cut and restore the link of prometheus-2 once more.
    de: Eine Silence verbirgt den Alarm auch dann, wenn die App wirklich ausfällt. Beende sie, trenne die Verbindung von prometheus-2 noch einmal und stelle sie wieder her.
  - en: The alert was not resolved in time. Cut and restore the link of prometheus-2 once more.
    de: Der Alarm wurde nicht rechtzeitig beendet. Trenne die Verbindung von prometheus-2 noch einmal und stelle sie wieder her.
  - en: The link between **prometheus-2** and **app** is still cut. {{do heal prometheus-2 app}}.
    de: Die Verbindung zwischen **prometheus-2** und **app** ist noch getrennt. {{do heal prometheus-2 app}}.
  - en: Next time
    de: Nächstes Mal
  - en: Imagine that you are on call. You receive “firing”, “resolved”, and “firing” again, although nothing has changed.
    de: Stell dir vor, du hast Bereitschaft. Du bekommst „firing“, „resolved“ und wieder „firing“, obwohl sich nichts geändert hat.
  - en: The sign
    de: Das Zeichen
  - en: How do you recognise that two Prometheus servers disagree?
    de: Woran erkennst du, dass zwei Prometheus-Server sich nicht einig sind?
  - en: The alerts of the two servers differ
    de: Die Alarme der beiden Server sind verschieden
  - en: Each Alertmanager sees only one member
    de: Jeder Alertmanager sieht nur ein Mitglied
  - en: The notifications come from two Alertmanagers
    de: Die Benachrichtigungen kommen von zwei Alertmanagern
  - en: The Alertmanagers saw each other all the time. They received different reports from the Prometheus servers.
    de: Die Alertmanager haben einander die ganze Zeit gesehen. Die Prometheus-Server haben ihnen Verschiedenes gemeldet.
  - en: That also happens when the Alertmanagers cannot reach each other. So it does not point to the Prometheus servers.
    de: Das passiert auch, wenn die Alertmanager einander nicht erreichen. Es weist also nicht auf die Prometheus-Server hin.
  - en: Right. Compare the alerts of both servers before you look for a fault in the app.
    de: Richtig. Vergleiche die Alarme beider Server, bevor du in der App nach einem Fehler suchst.
  - en: |-
      Both servers send the same alert with the same labels, and Alertmanager believes the latest report.

      It flaps only if both have fired. The server that recovers then resends “resolved” for 15 minutes. These are typical causes:

      - One server is in another network.
      - The certificate of one server has expired.
      - The servers have different rule files.
    de: |-
      Beide Server senden denselben Alarm mit denselben Labels, und der Alertmanager glaubt der neuesten Meldung.

      Er flattert nur, wenn beide gefeuert haben. Der Server, der sich erholt, sendet dann 15 Minuten lang „resolved“. Typische Ursachen sind:

      - Ein Server steht in einem anderen Netz.
      - Das Zertifikat eines Servers ist abgelaufen.
      - Die Server haben verschiedene Regeldateien.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: prometheus-1 can reach the app again. Its link has to stay cut.
    de: prometheus-1 erreicht die App wieder. Seine Verbindung muss getrennt bleiben.
  - en: You stopped the app and started it again. {{do again}}, and only cut the link.
    de: Du hast die App gestoppt und wieder gestartet. {{do again}} und trenne nur die Verbindung.
  - en: You stopped the app. {{do again}}, and cut its link to prometheus-2 instead.
    de: Du hast die App gestoppt. {{do again}} und trenne stattdessen ihre Verbindung zu prometheus-2.
  - en: What will the webhook receive next?
    de: Was bekommt der Webhook als Nächstes?
  - en: A scrape can fail although the app is running.
    de: Ein Scrape kann fehlschlagen, obwohl die App läuft.
  - en: Two servers can agree on an alert and still both be wrong.
    de: Zwei Server können sich über einen Alarm einig sein und sich beide irren.
  - en: When two servers disagree, their alert can flap between “firing” and “resolved”.
    de: Sind zwei Server uneins, kann ihr Alarm zwischen „firing“ und „resolved“ flattern.
  - en: The metric “up” shows only whether this server can scrape the app.
    de: Die Metrik „up“ zeigt nur, ob dieser Server die App scrapen kann.
  - en: The flapping ends when both servers agree again.
    de: Das Flattern endet, wenn sich beide Server wieder einig sind.
  - en: A flapping alert can mean that your Prometheus servers disagree.
    de: Ein flatternder Alarm kann heißen, dass deine Prometheus-Server uneins sind.
  - en: The webhook, a while later
    de: Der Webhook, etwas später
  - en: The webhook did not receive “resolved” and then “firing”.
    de: Der Webhook bekam nicht erst „resolved“ und dann „firing“.
  - en: “Firing” came again, because prometheus-2 resent its alert. prometheus-1 resends “resolved” for 15 minutes, so the two can keep alternating.
    de: „Firing“ kam wieder, weil prometheus-2 seinen Alarm erneut gesendet hat. prometheus-1 wiederholt „resolved“ 15 Minuten lang, also kann beides immer wieder wechseln.
  - en: Two Prometheus servers watch one app. Each reaches it over a link of its own.
    de: Zwei Prometheus-Server überwachen eine App. Jeder erreicht sie über eine eigene Verbindung.
  - en: Alertmanager believes the latest report, so two servers that disagree make an alert flap.
    de: Alertmanager glaubt der neuesten Meldung, darum lassen zwei uneinige Server einen Alarm flattern.
  - en: The link of prometheus-1 will be restored. That of prometheus-2 stays cut.
    de: Die Verbindung von prometheus-1 wird wiederhergestellt. Die von prometheus-2 bleibt getrennt.
  - en: An alert keeps changing between “firing” and “resolved”, although nothing else changes.
    de: Ein Alarm wechselt ständig zwischen „firing“ und „resolved“, obwohl sich sonst nichts ändert.
  - en: Each line is what one server sees of the app. With `"health":"up"` on one and `"health":"down"` on the other, they send opposite reports.
    de: Jede Zeile zeigt, was ein Server von der App sieht. Mit `"health":"up"` auf dem einen und `"health":"down"` auf dem anderen senden sie gegensätzliche Meldungen.
  - en: "Both servers agree again."
    de: "Beide Server sind sich wieder einig."
