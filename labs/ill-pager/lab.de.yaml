language: de
made_by: model
texts:
  - en: A receiver that is down or slow
    de: Ein Empfänger, der ausfällt oder langsam ist
  - en: Explain what a receiver gets when it fails or answers late
    de: Erklären, was ein Empfänger bekommt, wenn er ausfällt oder spät antwortet
  - en: Choose a peer timeout, and know what it costs
    de: Einen Peer-Timeout wählen und wissen, was er kostet
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: prometheus-1 has scraped all three apps
    de: prometheus-1 hat alle drei Apps gescrapt
  - en: webhook does not answer. alertmanager-1 will try again.
    de: Der Webhook antwortet nicht. alertmanager-1 versucht es noch einmal.
  - en: alertmanager-2 has found no entry in the notification log, so it tries, too.
    de: alertmanager-2 hat im Benachrichtigungsprotokoll keinen Eintrag gefunden, also versucht er es auch.
  - en: The flag is saved. A program reads its flags only when it starts.
    de: Das Flag ist gespeichert. Ein Programm liest seine Flags nur beim Start.
  - en: Predict
    de: Vorhersagen
  - en: |-
      **webhook** receives all notifications. Soon it will be down when an alert is due, and start again a few seconds later. Both Alertmanagers are running and connected.

      How many notifications about this alert will it receive?
    de: |-
      **webhook** bekommt alle Benachrichtigungen. Gleich wird er ausgefallen sein, wenn ein Alarm fällig ist, und ein paar Sekunden später wieder starten. Beide Alertmanager laufen und sind verbunden.

      Wie viele Benachrichtigungen über diesen Alarm bekommt er?
  - en: Number of notifications
    de: Anzahl der Benachrichtigungen
  - en: Notifications about the alert
    de: Benachrichtigungen über den Alarm
  - en: Noted.
    de: Notiert.
  - en: A receiver that is down
    de: Ein Empfänger, der ausfällt
  - en: |-
      Let the webhook miss a notification.

      1. {{do stop webhook}}.
      2. {{do stop app-1}}.

      Wait until both Alertmanagers have tried to send a notification.
    de: |-
      Lass den Webhook eine Benachrichtigung verpassen.

      1. {{do stop webhook}}.
      2. {{do stop app-1}}.

      Warte, bis beide Alertmanager versucht haben, eine Benachrichtigung zu schicken.
  - en: If the first Alertmanager cannot deliver a notification, its peer tries, too.
    de: Kann der erste Alertmanager nicht zustellen, versucht es auch sein Peer.
  - en: Both Alertmanagers have tried
    de: Beide Alertmanager haben es versucht
  - en: Neither Alertmanager could deliver, and both will try again.
    de: Keiner der Alertmanager konnte zustellen, und beide versuchen es wieder.
  - en: webhook is running, so the notification can arrive. Stop webhook now.
    de: Der Webhook läuft, also kann die Benachrichtigung ankommen. Stopp jetzt den Webhook.
  - en: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
    de: Du hast eine andere App gestoppt, und ein späterer Schritt braucht sie. {{do again}} und stopp app-1.
  - en: An Alertmanager has not tried to send a notification. {{do again}}.
    de: Ein Alertmanager hat nicht versucht, eine Benachrichtigung zu schicken. {{do again}}.
  - en: The notification must not arrive. Stop webhook, then {{do continue}}.
    de: Die Benachrichtigung darf nicht ankommen. Stopp den Webhook und {{do continue}}.
  - en: Start the receiver again
    de: Den Empfänger wieder starten
  - en: |-
      1. {{do start webhook}}.
      2. If time is paused, {{do continue}}.
      3. Count the notifications that arrive.
    de: |-
      1. {{do start webhook}}.
      2. Steht die Zeit, {{do continue}}.
      3. Zähl die Benachrichtigungen, die ankommen.
  - en: A receiver that was down can get the same notification from both Alertmanagers.
    de: Nach einem Ausfall kann ein Empfänger dieselbe Benachrichtigung von beiden Alertmanagern bekommen.
  - en: What alertmanager-1 does
    de: Was alertmanager-1 tut
  - en: alertmanager-1 notified the webhook {{elapsed}} after the start.
    de: alertmanager-1 benachrichtigte den Webhook {{elapsed}} nach dem Start.
  - en: alertmanager-1 has sent no notification. {{do again}} and start webhook at once.
    de: alertmanager-1 hat keine Benachrichtigung geschickt. {{do again}} und starte den Webhook sofort.
  - en: What alertmanager-2 does
    de: Was alertmanager-2 tut
  - en: alertmanager-2 has sent no notification. That can happen when webhook is down for long. {{do again}} and start it at once.
    de: alertmanager-2 hat keine Benachrichtigung geschickt. Das kann passieren, wenn der Webhook lange weg ist. {{do again}} und starte ihn sofort.
  - en: Both Alertmanagers have tried, and both will try again. Start webhook now, then {{do continue}}.
    de: Beide Alertmanager haben es versucht, und beide versuchen es wieder. Starte jetzt den Webhook und {{do continue}}.
  - en: The notification log
    de: Das Benachrichtigungsprotokoll
  - en: A receiver that is slow
    de: Ein Empfänger, der langsam ist
  - en: |-
      Now make webhook slow: it will work, but take {{slow_time}} to answer. An Alertmanager at position 1 waits only {{turn_time}} for position 0.

      1. Set `--answer.delay` to `{{slow}}`: {{do flag webhook answer.delay=$slow}}.
      2. {{do restart webhook}}.
      3. {{do stop app-2}}.
    de: |-
      Mach jetzt den Webhook langsam: Er wird funktionieren, aber {{slow_time}} für seine Antwort brauchen. Ein Alertmanager auf Position 1 wartet nur {{turn_time}} auf Position 0.

      1. Setz `--answer.delay` auf `{{slow}}`. {{do flag webhook answer.delay=$slow}}.
      2. {{do restart webhook}}.
      3. {{do stop app-2}}.
  - en: A receiver that takes longer than the peer timeout gets a duplicate.
    de: Braucht ein Empfänger länger als der Peer-Timeout, bekommt er ein Duplikat.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Two notifications arrived, {{apart}} apart. webhook had not answered the first one when alertmanager-2 sent the second.
    de: Zwei Benachrichtigungen kamen an, im Abstand von {{apart}}. Der Webhook hatte die erste noch nicht beantwortet, als alertmanager-2 die zweite schickte.
  - en: webhook does not take {{slow_time}} to answer yet. {{do again}}, set answer.delay to {{slow}}, and restart webhook before you stop app-2.
    de: Der Webhook braucht noch keine {{slow_time}} für seine Antwort. {{do again}}, setz answer.delay auf {{slow}} und starte den Webhook neu, bevor du app-2 stoppst.
  - en: The webhook should receive two notifications about app-2, not {{count}}. {{do again}}.
    de: Der Webhook sollte zwei Benachrichtigungen über app-2 bekommen, nicht {{count}}. {{do again}}.
  - en: A receiver has no files, only flags. It reads them when it starts.
    de: Ein Empfänger hat keine Dateien, nur Flags. Er liest sie beim Start.
  - en: Let the Alertmanagers wait longer
    de: Die Alertmanager länger warten lassen
  - en: Both Alertmanagers wait long enough
    de: Beide Alertmanager warten lang genug
  - en: Position 1 now waits longer than the webhook takes to answer.
    de: Position 1 wartet jetzt länger, als der Webhook für seine Antwort braucht.
  - en: In production you often cannot make a receiver faster. Set answer.delay of webhook to {{slow}}, and change the Alertmanagers instead.
    de: Im Betrieb kannst du einen Empfänger oft nicht schneller machen. Setz answer.delay des Webhooks auf {{slow}} und ändere stattdessen die Alertmanager.
  - en: A reload reads files, but no flags. A changed flag needs a restart.
    de: Beim Neuladen werden Dateien gelesen, aber keine Flags. Ein geändertes Flag braucht einen Neustart.
  - en: If position 0 crashes, a peer timeout this long can delay a notification by a minute or more. Try {{enough}} on both, and restart them.
    de: Wenn Position 0 abstürzt, kann ein so langer Peer-Timeout eine Benachrichtigung um eine Minute oder mehr verzögern. Probiere {{enough}} auf beiden und starte sie neu.
  - en: alertmanager-2 still waits only {{turn_time}}. It is the one that sent the duplicate, so change it, too.
    de: alertmanager-2 wartet weiterhin nur {{turn_time}}. Von ihm kam das Duplikat, also ändere ihn auch.
  - en: alertmanager-1 still has {{turn_time}}. Positions can change, so give both the same value.
    de: alertmanager-1 hat noch {{turn_time}}. Positionen können wechseln, also gib beiden denselben Wert.
  - en: You changed the flag, but the program still runs with the old value. {{do restart NODE}}.
    de: Du hast das Flag geändert, aber das Programm läuft noch mit dem alten Wert. {{do restart NODE}}.
  - en: The Alertmanagers are not connected yet.
    de: Die Alertmanager sind noch nicht verbunden.
  - en: Restart the Alertmanagers instead of reloading them. A reload reads files, but no flags.
    de: Starte die Alertmanager neu, statt sie neu zu laden. Beim Neuladen werden Dateien gelesen, aber keine Flags.
  - en: Try it
    de: Es ausprobieren
  - en: "{{do stop app-3}}. Count the notifications."
    de: "{{do stop app-3}}. Zähl die Benachrichtigungen."
  - en: If the log entry arrives within the peer timeout, the peer stays quiet.
    de: Kommt der Protokolleintrag innerhalb des Peer-Timeouts an, bleibt der Peer still.
  - en: Exactly one notification arrived, {{elapsed}} after the stop.
    de: Genau eine Benachrichtigung kam an, {{elapsed}} nach dem Stopp.
  - en: webhook is stopped. {{do again}} and leave it running.
    de: Der Webhook ist gestoppt. {{do again}} und lass ihn laufen.
  - en: The webhook received {{count}} notifications, {{apart}} apart. The peer timeout has to be longer than webhook needs to answer. Compare the two, then {{do again}}.
    de: Der Webhook bekam {{count}} Benachrichtigungen im Abstand von {{apart}}. Der Peer-Timeout muss länger sein, als der Webhook für seine Antwort braucht. Vergleiche beide und {{do again}}.
  - en: "Notifications about app-3: {{count}}, instead of 1. {{do again}}, and stop only app-3."
    de: "Benachrichtigungen über app-3: {{count}} statt 1. {{do again}} und stopp nur app-3."
  - en: Both Alertmanagers are running
    de: Beide Alertmanager laufen
  - en: Both were running, so either of them could have notified.
    de: Beide liefen, also hätte jeder von ihnen benachrichtigen können.
  - en: A single Alertmanager never sends duplicates, so this proves nothing. {{do again}} and leave both running.
    de: Ein einzelner Alertmanager schickt nie Duplikate, das beweist also nichts. {{do again}} und lass beide laufen.
  - en: What it costs
    de: Was es kostet
  - en: A colleague suggests a peer timeout of a whole minute, to be safe.
    de: Eine Kollegin schlägt einen Peer-Timeout von einer ganzen Minute vor, um sicherzugehen.
  - en: A longer peer timeout means fewer duplicates, but more delay after a crash.
    de: Ein längerer Peer-Timeout heißt weniger Duplikate, aber mehr Verzögerung nach einem Absturz.
  - en: The disadvantage
    de: Der Nachteil
  - en: What is the disadvantage?
    de: Was ist der Nachteil?
  - en: A notification is late if position 0 crashes
    de: Eine Benachrichtigung kommt spät, wenn Position 0 abstürzt
  - en: A notification is late if position 1 crashes
    de: Eine Benachrichtigung kommt spät, wenn Position 1 abstürzt
  - en: A silence is late if it is created on position 1
    de: Eine Silence kommt spät, wenn sie auf Position 1 entsteht
  - en: Position 0 does not wait at all. Which position does, and when do you notice it?
    de: Position 0 wartet überhaupt nicht. Welche Position wartet, und wann merkst du es?
  - en: Gossip does not depend on the peer timeout. Which position waits for it, and when do you notice it?
    de: Gossip hängt nicht vom Peer-Timeout ab. Welche Position wartet ihn ab, und wann merkst du es?
  - en: Yes. So choose no more than your receiver needs. The default is 15 seconds.
    de: Ja. Wähle also nicht mehr, als dein Empfänger braucht. Der Standardwert ist 15 Sekunden.
  - en: webhook was running and received the notification. {{do again}} and stop webhook first.
    de: Der Webhook lief und hat die Benachrichtigung bekommen. {{do again}} und stopp zuerst den Webhook.
  - en: The peer timeout is how long position 1 waits for position 0. When does that wait matter?
    de: Das Peer-Timeout ist die Zeit, die Position 1 auf Position 0 wartet. Wann fällt dieses Warten auf?
  - en: Which peer timeout is long enough for the slow webhook?
    de: Welcher Peer-Timeout ist lang genug für den langsamen Webhook?
  - en: alertmanager-2 notified the webhook {{elapsed}} after the start. An Alertmanager reads the notification log only before its first attempt, so both kept trying.
    de: alertmanager-2 benachrichtigte den Webhook {{elapsed}} nach dem Start. Ein Alertmanager liest das Benachrichtigungsprotokoll nur vor seinem ersten Versuch, also versuchten es beide weiter.
  - en: |-
      Before an Alertmanager sends a notification, it looks into the notification log. This time both found nothing there, because an entry is written only when the receiver has accepted the notification.

      A colleague suggests writing the entry before sending. That would have prevented the duplicate.
    de: |-
      Bevor ein Alertmanager eine Benachrichtigung schickt, sieht er ins Benachrichtigungsprotokoll. Diesmal fanden beide dort nichts, denn ein Eintrag wird erst geschrieben, wenn der Empfänger die Benachrichtigung angenommen hat.

      Ein Kollege schlägt vor, den Eintrag vor dem Senden zu schreiben. Das hätte das Duplikat verhindert.
  - en: Alertmanager logs a notification only after delivery, so its peer can take over.
    de: Alertmanager protokolliert erst nach der Zustellung. So kann sein Peer übernehmen.
  - en: An earlier entry
    de: Ein früherer Eintrag
  - en: What could go wrong then?
    de: Was könnte dann schiefgehen?
  - en: A failed notification could be lost
    de: Eine gescheiterte Benachrichtigung könnte verloren gehen
  - en: The peer could miss the early entry
    de: Der Peer könnte den frühen Eintrag verpassen
  - en: Each notification could arrive later
    de: Jede Benachrichtigung könnte später ankommen
  - en: Gossip copies an entry whenever it is written. What does the peer do when it finds one?
    de: Gossip kopiert einen Eintrag, wann immer er geschrieben wird. Was tut der Peer, wenn er einen findet?
  - en: Writing an entry takes almost no time. What does the peer do when it finds one?
    de: Einen Eintrag zu schreiben kostet fast keine Zeit. Was tut der Peer, wenn er einen findet?
  - en: Yes. The peer would find the entry and stay quiet. Alertmanager prefers a duplicate to a lost notification.
    de: Ja. Der Peer fände den Eintrag und bliebe still. Alertmanager nimmt lieber ein Duplikat in Kauf als eine verlorene Benachrichtigung.
  - en: Imagine that alertmanager-1 writes the entry, and crashes before it has sent anything.
    de: Stell dir vor, alertmanager-1 schreibt den Eintrag und stürzt ab, bevor er etwas gesendet hat.
  - en: webhook has the first notification, but has not answered yet. The log has no entry about app-2 yet, so alertmanager-2 sends a second one.
    de: Der Webhook hat die erste Benachrichtigung, aber noch nicht geantwortet. Das Protokoll hat noch keinen Eintrag zu app-2, also schickt alertmanager-2 eine zweite.
  - en: The peer timeout must be longer than the receiver takes to answer.
    de: Der Peer-Timeout muss länger sein, als der Empfänger für die Antwort braucht.
  - en: alertmanager-1 needs a peer timeout of more than {{slow_time}}. Leave time for gossip, too. Try {{enough}}, and {{do restart alertmanager-1}}.
    de: alertmanager-1 braucht einen Peer-Timeout von mehr als {{slow_time}}. Lass auch Zeit für Gossip. Probiere {{enough}} und {{do restart alertmanager-1}}.
  - en: alertmanager-2 needs a peer timeout of more than {{slow_time}}. Leave time for gossip, too. Try {{enough}}, and {{do restart alertmanager-2}}.
    de: alertmanager-2 braucht einen Peer-Timeout von mehr als {{slow_time}}. Lass auch Zeit für Gossip. Probiere {{enough}} und {{do restart alertmanager-2}}.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever Alertmanager was killed.
    de: Jeder Alarm kam einmal an, egal welcher Alertmanager abgeschossen wurde.
  - en: "Alertmanager promises at least one notification, not exactly one.\n\nA longer peer timeout avoids duplicates when a receiver is slow, or down for much less than that time. But it delays the notification after a crash, and a receiver can always be down for longer. So a receiver should expect duplicates: they have the same `groupKey`."
    de: "Alertmanager verspricht mindestens eine Benachrichtigung, nicht genau eine.\n\nEin längerer Peer-Timeout vermeidet Duplikate, wenn ein Empfänger langsam ist oder viel kürzer als diese Zeit ausfällt. Aber er verzögert die Benachrichtigung nach einem Absturz, und ein Empfänger kann immer länger ausfallen. Ein Empfänger sollte also mit Duplikaten rechnen: Sie haben denselben `groupKey`."
  - en: A receiver that is down, or slower than the peer timeout, can get each notification twice.
    de: Ein Empfänger, der ausfällt oder langsamer als der Peer-Timeout ist, kann jede Benachrichtigung doppelt erhalten.
  - en: Suppose that an Alertmanager wrote its log entry before the delivery.
    de: Angenommen, ein Alertmanager schriebe seinen Protokolleintrag vor der Zustellung.
  - en: We made the webhook take {{slow_time}} to answer, and stopped app-2. The peer timeout is {{turn_time}}.
    de: Wir lassen den Webhook {{slow_time}} für die Antwort brauchen und haben app-2 gestoppt. Der Peer-Timeout ist {{turn_time}}.
  - en: The webhook has not answered the first notification yet, so alertmanager-2 sends a second one.
    de: Der Webhook hat die erste Benachrichtigung noch nicht beantwortet, also sendet alertmanager-2 eine zweite.
  - en: We restarted both Alertmanagers with --cluster.peer-timeout={{enough}}.
    de: Wir haben beide Alertmanager mit --cluster.peer-timeout={{enough}} neu gestartet.
  - en: A colleague suggests a peer timeout of a whole minute.
    de: Jemand aus dem Team schlägt einen Peer-Timeout von einer ganzen Minute vor.
  - en: An Alertmanager gets a line with `requests_failed_total` if it could not deliver. Two lines mean that both have tried.
    de: "Ein Alertmanager bekommt eine Zeile mit `requests_failed_total`, wenn er nicht zustellen konnte. Zwei Zeilen heißen: Beide haben es versucht."
  - en: |-
      You cannot make the receiver faster. But the Alertmanager at position 1 can wait longer. In production, a restart can swap the positions, so both need the new value. To test values first, {{do slider VALUE}}.

      1. Set `--cluster.peer-timeout` to clearly more than {{slow}}, so that gossip has time, too: {{do flag alertmanager-1 cluster.peer-timeout=VALUE}}.
      2. {{do restart alertmanager-1}}.
      3. When it is ready again, do the same on **alertmanager-2**.
    de: |-
      Du kannst den Empfänger nicht schneller machen. Aber der Alertmanager auf Position 1 kann länger warten. Im echten Betrieb kann ein Neustart die Positionen tauschen, also brauchen beide den neuen Wert. Um Werte erst zu testen, {{do slider VALUE}}.

      1. Setz `--cluster.peer-timeout` auf deutlich mehr als {{slow}}, damit auch der Gossip Zeit hat. {{do flag alertmanager-1 cluster.peer-timeout=VALUE}}.
      2. {{do restart alertmanager-1}}.
      3. Sobald er wieder bereit ist, mach dasselbe auf **alertmanager-2**.
  - en: Two healthy Alertmanagers notify one webhook. What if the webhook is down, or slow?
    de: Zwei gesunde Alertmanager benachrichtigen einen Webhook. Was, wenn er ausfällt oder langsam ist?
  - en: The webhook will be down when an alert is due, and start again soon after.
    de: Der Webhook wird ausgefallen sein, wenn ein Alarm fällig ist, und kurz danach wieder starten.
  - en: How many notifications about this alert will it receive?
    de: Wie viele Benachrichtigungen zu diesem Alarm wird er bekommen?
  - en: Take a show of hands for 0, 1 and 2. Many say 0, because they do not expect Alertmanager to retry.
    de: Lass für 0, 1 und 2 abstimmen. Viele sagen 0, weil sie keinen weiteren Versuch erwarten.
  - en: We will restart both Alertmanagers with a longer peer timeout.
    de: Wir werden beide Alertmanager mit einem längeren Peer-Timeout neu starten.
  - en: Many would change only the one that waits. But a restart can swap the positions.
    de: Viele würden nur den ändern, der wartet. Ein Neustart kann aber die Positionen tauschen.
  - en: Equal values are not enough. After the answer, the log entry still has to reach the peer.
    de: Gleiche Werte genügen nicht. Nach der Antwort muss der Protokolleintrag noch den Peer erreichen.
  - en: Point at the failed attempts. An early entry looks like a free cure for the duplicate, so ask what the peer would have done.
    de: Zeig auf die gescheiterten Versuche. Ein früher Eintrag scheint das Duplikat ohne Nachteil zu verhindern. Frag also, was der Peer getan hätte.
  - en: The failed attempt left no log entry, so the peer tried, too.
    de: Der gescheiterte Versuch hinterließ keinen Protokolleintrag, also versuchte es auch der Peer.
  - en: The entry is a receipt, and not the lock that many take it for. After an early entry and a crash, the peer would stay quiet.
    de: Der Eintrag ist eine Quittung und keine Sperre, wie viele glauben. Nach einem frühen Eintrag und einem Absturz bliebe der Peer still.
  - en: Many fear that every notification gets slower. But position 0 never waits for a peer.
    de: Viele fürchten, dass jede Benachrichtigung langsamer wird. Position 0 wartet aber nie auf einen Peer.
  - en: alertmanager-2 waits the whole peer timeout before it decides.
    de: alertmanager-2 wartet das ganze Peer-Timeout ab, bevor er entscheidet.
  - en: Had alertmanager-1 crashed, the notification would have left at the end of this wait. People expect a crash to shorten a running wait, but it does not.
    de: Wäre alertmanager-1 abgestürzt, käme die Benachrichtigung am Ende dieser Wartezeit. Anders als oft erwartet, verkürzt ein Absturz keine laufende Wartezeit.
