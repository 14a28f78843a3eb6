language: de
made_by: model
texts:
  - en: A short alert, three Alertmanagers
    de: Ein kurzer Alarm, drei Alertmanager
  - en: Choose the group interval and the peer timeout for the size of your cluster
    de: Gruppenintervall und Peer-Timeout passend zur Größe deines Clusters wählen
  - en: Explain the notifications that a short alert causes
    de: Die Benachrichtigungen erklären, die ein kurzer Alarm auslöst
  - en: half a minute
    de: eine halbe Minute
  - en: the three Alertmanagers see each other and are ready
    de: die drei Alertmanager sehen einander und sind bereit
  - en: alertmanager-3 starts to wait.
    de: alertmanager-3 beginnt zu warten.
  - en: The webhook learns that the alert is over.
    de: Der Webhook erfährt, dass der Alarm vorbei ist.
  - en: Predict
    de: Vorhersage
  - en: |-
      Three Alertmanagers run here, and no Prometheus. You will send one alert to all three. It ends after a few seconds.

      The Alertmanager at position 0 notifies at once. Each further one waits {{turn}} longer, and notifies only if the others have not. The group is flushed every {{interval}}.
    de: |-
      Hier laufen drei Alertmanager und kein Prometheus. Du wirst allen dreien denselben Alarm senden. Er endet nach ein paar Sekunden.

      Der Alertmanager an Position 0 benachrichtigt sofort. Jeder weitere wartet {{turn}} länger und benachrichtigt nur, wenn es die anderen nicht getan haben. Die Gruppe wird alle {{interval}} verarbeitet.
  - en: Number of notifications
    de: Zahl der Benachrichtigungen
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: Send a short alert
    de: Einen kurzen Alarm senden
  - en: "{{do play play}} to send the alert, and watch what the webhook receives. All three Alertmanagers get the same alert."
    de: "{{do play play}}, um den Alarm zu senden, und beobachte, was der Webhook bekommt. Alle drei Alertmanager bekommen denselben Alarm."
  - en: Even a healthy cluster can send “firing” after an alert has ended.
    de: Auch ein gesunder Cluster kann „firing“ senden, wenn der Alarm schon vorbei ist.
  - en: Play the alert
    de: Alarm abspielen
  - en: How often “firing” arrives
    de: Wie oft „firing“ kommt
  - en: “Firing” arrived twice, {{apart}} apart. When the second one was sent, the alert was already over.
    de: „Firing“ kam zweimal, im Abstand von {{apart}}. Als das zweite gesendet wurde, war der Alarm schon vorbei.
  - en: One Alertmanager is not running. With two of them, the last one does not wait long enough. Start it, and play the alert again.
    de: Ein Alertmanager läuft nicht. Bei nur zweien wartet der letzte nicht lange genug. Starte ihn und spiele den Alarm noch einmal ab.
  - en: Since you last played the alert, the webhook has received “firing” {{count}}× instead of 2×. Wait 10 seconds, then play the alert once.
    de: Seit du den Alarm zuletzt abgespielt hast, hat der Webhook „firing“ {{count}}× statt 2× bekommen. Warte 10 Sekunden und spiele den Alarm dann einmal ab.
  - en: How often “resolved” arrives
    de: Wie oft „resolved“ kommt
  - en: “Resolved” arrived twice. An Alertmanager had sent “firing” after the alert was over, so “resolved” had to follow once more.
    de: „Resolved“ kam zweimal. Ein Alertmanager hatte „firing“ gesendet, als der Alarm schon vorbei war, also musste noch ein „resolved“ folgen.
  - en: Since you last played the alert, the webhook has received “resolved” {{count}}× instead of 2×.
    de: Seit du den Alarm zuletzt abgespielt hast, hat der Webhook „resolved“ {{count}}× statt 2× bekommen.
  - en: The lab sends the alert for you. {{do play play}}.
    de: Das Lab sendet den Alarm für dich. {{do play play}}.
  - en: Where did it come from?
    de: Woher kam sie?
  - en: The sender
    de: Der Absender
  - en: Which Alertmanager sent the third notification?
    de: Welcher Alertmanager hat die dritte Benachrichtigung gesendet?
  - en: The one at position 0
    de: Der an Position 0
  - en: The one at position 2
    de: Der an Position 2
  - en: The one at position 1
    de: Der an Position 1
  - en: That one had already sent the first “firing” and the first “resolved”.
    de: Der hatte schon das erste „firing“ und das erste „resolved“ gesendet.
  - en: That one had finished waiting before the first “resolved”. Look for the sender's name next to the notification.
    de: Dessen Wartezeit endete vor dem ersten „resolved“. Suche den Namen des Absenders neben der Benachrichtigung.
  - en: Right. It waits {{last}} after each flush, because two others come before it.
    de: Richtig. Er wartet nach jeder Verarbeitung {{last}}, weil zwei andere vor ihm kommen.
  - en: What it knew
    de: Was er wusste
  - en: Which state of the alert did it report?
    de: Welchen Zustand des Alarms hat er gemeldet?
  - en: The state when it started to wait
    de: Den Zustand zu Beginn seiner Wartezeit
  - en: The state when it sent the notification
    de: Den Zustand beim Senden der Benachrichtigung
  - en: The state that its peers had reported
    de: Den Zustand, den seine Peers gemeldet hatten
  - en: By then the alert was over, so it would have sent “resolved”.
    de: Da war der Alarm schon vorbei, also hätte er „resolved“ gesendet.
  - en: Its peers had reported “resolved”. It sent the opposite.
    de: Seine Peers hatten „resolved“ gemeldet. Er hat das Gegenteil gesendet.
  - en: Right. It started to wait while the alert was firing. The notification log then said “resolved”, so it took its old “firing” for news.
    de: Richtig. Als er zu warten begann, feuerte der Alarm. Dann fand er „resolved“ im Benachrichtigungsprotokoll und hielt sein altes „firing“ deshalb für neu.
  - en: Fix the settings
    de: Die Einstellungen korrigieren
  - en: One “firing” notification
    de: Ein „firing“
  - en: The alert was reported once.
    de: Der Alarm wurde einmal gemeldet.
  - en: Nothing was sent, because the alert was over before the group was flushed. This happens soon after a restart. Wait {{quiet}}, then play the alert again.
    de: Es wurde nichts gesendet, weil der Alarm vorbei war, bevor die Gruppe verarbeitet wurde. Das passiert kurz nach einem Neustart. Warte {{quiet}} und spiele den Alarm dann noch einmal ab.
  - en: The last notification says “resolved”
    de: Die letzte Benachrichtigung sagt „resolved“
  - en: The webhook knows that the alert is over.
    de: Der Webhook weiß, dass der Alarm vorbei ist.
  - en: “Resolved” comes one group_interval after “firing”. Check the settings, and play the alert again.
    de: „Resolved“ kommt ein group_interval nach „firing“. Prüfe die Einstellungen und spiele den Alarm noch einmal ab.
  - en: All three are running
    de: Alle drei laufen
  - en: All three Alertmanagers see each other.
    de: Alle drei Alertmanager sehen einander.
  - en: All three Alertmanagers have to run. With fewer of them, the ghost is only hidden.
    de: Alle drei Alertmanager müssen laufen. Mit weniger ist der Geist nur versteckt.
  - en: Compare two times. The group is flushed again after `group_interval`. The last Alertmanager may notify {{last}} after a flush.
    de: Vergleiche zwei Zeiten. Die Gruppe wird nach `group_interval` wieder verarbeitet. Der letzte Alertmanager darf {{last}} nach einer Verarbeitung benachrichtigen.
  - en: "For each Alertmanager, {{do edit NODE}}. Set `group_interval: 15s`, and {{do reload NODE}}."
    de: "Für jeden Alertmanager: {{do edit NODE}}. Setze `group_interval: 15s` und {{do reload NODE}}."
  - en: The rule
    de: Die Regel
  - en: Now find a rule that holds for any number n of Alertmanagers.
    de: Finde jetzt eine Regel, die für jede Zahl n von Alertmanagern gilt.
  - en: The wait of the last Alertmanager must be shorter than group_interval.
    de: Die Wartezeit des letzten Alertmanagers muss kürzer sein als group_interval.
  - en: For n Alertmanagers
    de: Für n Alertmanager
  - en: Which condition prevents the ghost?
    de: Welche Bedingung verhindert den Geist?
  - en: (n − 1) × peer-timeout < group_interval
    de: (n − 1) × peer-timeout < group_interval
  - en: (n − 1) × group_wait < group_interval
    de: (n − 1) × group_wait < group_interval
  - en: (n − 1) × peer-timeout < repeat_interval
    de: (n − 1) × peer-timeout < repeat_interval
  - en: A longer group_wait delays all notifications by the same time. Their order stays.
    de: Ein längeres group_wait verzögert alle Benachrichtigungen um dieselbe Zeit. Ihre Reihenfolge bleibt.
  - en: "That was already true when the ghost came: repeat_interval is 4 hours here."
    de: "Das galt schon, als der Geist kam: repeat_interval beträgt hier 4 Stunden."
  - en: Right. The last Alertmanager has to be done before the group is flushed again.
    de: Richtig. Der letzte Alertmanager muss fertig sein, bevor die Gruppe wieder verarbeitet wird.
  - en: All three have safe settings
    de: Alle drei haben sichere Einstellungen
  - en: On all three, the wait for the others now ends before the next flush.
    de: Bei allen dreien endet das Warten auf die anderen jetzt vor dem nächsten Flush.
  - en: The webhook lists the sender of each notification. {{do events}} to see when that sender's wait begins.
    de: Der Webhook nennt den Absender jeder Benachrichtigung. {{do events}}, um zu sehen, wann dessen Warten beginnt.
  - en: With three Alertmanagers, the last one waits two peer timeouts. What did you compare that time with?
    de: Bei drei Alertmanagern wartet der letzte zwei Peer-Timeouts. Womit hast du diese Zeit verglichen?
  - en: Which group interval prevents the ghost?
    de: Welches Gruppenintervall verhindert den Geist?
  - en: How many notifications will arrive, “firing” and “resolved” together?
    de: Wie viele Benachrichtigungen kommen an, „firing“ und „resolved“ zusammen?
  - en: |-
      The webhook received “firing”, “resolved”, “firing” and “resolved”. The third notification is false, because the alert was already over. It is out of date. We call it a ghost, and the test alert is named after it.

      {{do notifications webhook}} to see who sent it. To see how it happened, {{do why webhook}}.
    de: |-
      Der Webhook bekam „firing“, „resolved“, „firing“ und „resolved“. Die dritte Benachrichtigung ist falsch, denn der Alarm war schon vorbei. Sie ist veraltet. Wir nennen sie einen Geist, und der Testalarm ist danach benannt.

      {{do notifications webhook}}, um zu sehen, wer sie gesendet hat. Um zu sehen, wie es dazu kam, {{do why webhook}}.
  - en: An Alertmanager reports what it knew when it started to wait.
    de: Ein Alertmanager meldet, was er zu Beginn seiner Wartezeit wusste.
  - en: |-
      A short alert should lead to one “firing” and one “resolved” notification.

      1. To test values first, {{do slider VALUE}}.
      2. Change one setting on each Alertmanager. Values below 20 seconds keep the test short.
      3. Either {{do edit NODE}}, raise `group_interval` in the file, and {{do reload NODE}}. Or {{do flag NODE cluster.peer-timeout=VALUE}}, lower `--cluster.peer-timeout`, and {{do restart NODE}}.
      4. {{do play repair}} to send the alert again.
    de: |-
      Ein kurzer Alarm soll zu einem „firing“ und einem „resolved“ führen.

      1. Um Werte erst zu testen, {{do slider VALUE}}.
      2. Ändere eine Einstellung auf jedem Alertmanager. Mit Werten unter 20 Sekunden bleibt der Test kurz.
      3. Entweder: {{do edit NODE}}, erhöhe `group_interval` in der Datei, und {{do reload NODE}}. Oder: {{do flag NODE cluster.peer-timeout=VALUE}}, verkürze `--cluster.peer-timeout`, und {{do restart NODE}}.
      4. {{do play repair}}, um den Alarm noch einmal zu senden.
  - en: The ghost is a matter of timing. One setting can prevent it.
    de: Der Geist ist eine Frage der Zeiten. Eine Einstellung kann ihn verhindern.
  - en: With a peer timeout of 0 s, no Alertmanager waits for the others, so all three may notify. Choose a longer time. Alertmanager 0.34 refuses to start with 0 s.
    de: Mit einem Peer-Timeout von 0 s wartet kein Alertmanager auf die anderen, also können alle drei benachrichtigen. Wähle eine längere Zeit. Alertmanager 0.34 verweigert mit 0 s den Start.
  - en: When the alert was played, at least one Alertmanager had settings that can cause a ghost or a duplicate. Compare all three, then play the alert again.
    de: Als der Alarm abgespielt wurde, hatte mindestens ein Alertmanager Einstellungen, die einen Geist oder ein Duplikat auslösen können. Vergleiche alle drei und spiele den Alarm dann noch einmal ab.
  - en: "Each Alertmanager reports what it knew when it started to wait, and the last one waits longest.\n\nWith the defaults (`--cluster.peer-timeout` 15 seconds, `group_interval` 5 minutes), up to 20 Alertmanagers are safe. Three Alertmanagers with a `group_interval` of 25 seconds are not.\n\nThe rule holds while all flush at the same moments. After a reload or a restart of one, they may not."
    de: "Jeder Alertmanager meldet, was er zu Beginn seiner Wartezeit wusste, und der letzte wartet am längsten.\n\nMit den Standardwerten (`--cluster.peer-timeout` 15 Sekunden, `group_interval` 5 Minuten) sind bis zu 20 Alertmanager sicher. Drei Alertmanager mit einem `group_interval` von 25 Sekunden sind es nicht.\n\nDie Regel gilt, solange alle zur selben Zeit flushen. Wird einer neu geladen oder neu gestartet, kann das anders sein."
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: alertmanager-1 is killed
    de: alertmanager-1 wird abgeschossen
  - en: The webhook received {{count}} notifications instead of one.
    de: Der Webhook hat {{count}} Benachrichtigungen statt einer empfangen.
  - en: Only alertmanager-3 is left
    de: Nur alertmanager-3 ist übrig
  - en: Each drill ended with one notification.
    de: Jeder Ausfalltest endete mit einer Benachrichtigung.
  - en: "Three Alertmanagers take turns: each waits {{turn}} longer than the one before it."
    de: "Drei Alertmanager wechseln sich ab: Jeder wartet {{turn}} länger als der vor ihm."
  - en: If the last Alertmanager waits longer than group_interval, it can report an alert that has ended.
    de: Wartet der letzte Alertmanager länger als group_interval, kann er einen schon beendeten Alarm melden.
  - en: All three will get one alert that ends after a few seconds. group_interval is {{interval}}.
    de: Alle drei erhalten einen Alarm, der nach wenigen Sekunden endet. group_interval ist {{interval}}.
  - en: The webhook got “firing”, “resolved”, “firing” and “resolved”. The third one was out of date.
    de: Der Webhook erhielt „firing“, „resolved“, „firing“ und „resolved“. Die dritte war veraltet.
  - en: We raised group_interval to 13s on all three, and sent the short alert again.
    de: Wir haben group_interval auf allen dreien auf 13s erhöht und den kurzen Alarm erneut gesendet.
  - en: A cluster has n Alertmanagers. The late “firing” is called a ghost.
    de: Ein Cluster hat n Alertmanager. Das verspätete „firing“ heißt Geist.
  - en: Each Alertmanager reports its notifications, then its position. Only one should notify, but others have `"webhook"} 1`.
    de: Jeder Alertmanager meldet seine Benachrichtigungen, dann seine Position. Nur einer sollte benachrichtigen, aber andere haben `"webhook"} 1`.
  - en: The webhook received “firing” {{count}}× instead of once. The group_interval must be longer than the wait of the last Alertmanager, on all three. Correct it, and play the alert again.
    de: Der Webhook hat „firing“ {{count}}× statt einmal bekommen. Das group_interval muss auf allen drei länger sein als die Wartezeit des letzten Alertmanagers. Korrigiere es und spiele den Alarm erneut ab.
