language: de
made_by: model
texts:
  - en: Three ways to lose an Alertmanager
    de: Drei Arten, einen Alertmanager zu verlieren
  - en: Tell from its notifications whether an Alertmanager was stopped, killed or paused
    de: An den Benachrichtigungen erkennen, ob ein Alertmanager gestoppt, abgeschossen oder angehalten wurde
  - en: Know what each of the three does to a notification that is due
    de: Wissen, was jeder der drei Fälle mit einer fälligen Benachrichtigung macht
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: prometheus-1 has scraped all three apps
    de: prometheus-1 hat alle drei Apps gescrapt
  - en: "You are too late: alertmanager-1 has already notified the webhook. {{do again}}, and act while the lab is paused."
    de: "Du bist zu spät: alertmanager-1 hat den Webhook schon benachrichtigt. {{do again}} und handle, solange das Lab steht."
  - en: alertmanager-1 has left the cluster properly. alertmanager-2 moves to position 0 at once.
    de: alertmanager-1 hat den Cluster ordentlich verlassen. alertmanager-2 rückt sofort auf Position 0 vor.
  - en: alertmanager-1 has crashed. Watch alertmanager-2.
    de: alertmanager-1 ist abgestürzt. Beobachte alertmanager-2.
  - en: alertmanager-1 is frozen. Watch alertmanager-2.
    de: alertmanager-1 ist eingefroren. Beobachte alertmanager-2.
  - en: alertmanager-2 has noticed that alertmanager-1 does not answer. It moves to position 0.
    de: alertmanager-2 hat bemerkt, dass alertmanager-1 nicht antwortet. Er rückt auf Position 0 vor.
  - en: alertmanager-1 continues where it stopped. It does not know yet that the webhook has been notified.
    de: alertmanager-1 macht da weiter, wo er aufgehört hat. Er weiß noch nicht, dass der Webhook schon benachrichtigt ist.
  - en: Both Alertmanagers have notified the webhook about app-3.
    de: Beide Alertmanager haben den Webhook über app-3 benachrichtigt.
  - en: alertmanager-1 is ready again.
    de: alertmanager-1 ist wieder bereit.
  - en: Predict
    de: Vorhersagen
  - en: |-
      Imagine that both Alertmanagers have received an alert. **alertmanager-1** is at position 0, so it will notify the webhook first. But then you take it away in one of three ways:

      - **Stop** shuts it down properly.
      - **Kill** makes it crash.
      - **Pause** freezes it, and later it continues.

      How many notifications will the webhook receive each time?
    de: |-
      Stell dir vor, beide Alertmanager haben einen Alarm bekommen. **alertmanager-1** steht auf Position 0, also benachrichtigt er den Webhook zuerst. Doch dann nimmst du ihn weg, auf eine von drei Arten:

      - **Stoppen** fährt ihn ordentlich herunter.
      - **Abschießen** lässt ihn abstürzen.
      - **Anhalten** friert ihn ein, und später läuft er weiter.

      Wie viele Benachrichtigungen bekommt der Webhook jeweils?
  - en: After a proper stop
    de: Nach einem ordentlichen Stopp
  - en: Notifications after a proper stop
    de: Benachrichtigungen nach einem ordentlichen Stopp
  - en: Noted.
    de: Notiert.
  - en: After a crash
    de: Nach einem Absturz
  - en: Notifications after a crash
    de: Benachrichtigungen nach einem Absturz
  - en: After a pause
    de: Nach einer Pause
  - en: Notifications when it freezes, and continues later
    de: Benachrichtigungen, wenn er einfriert und später weiterläuft
  - en: Stop the first app
    de: Die erste App stoppen
  - en: |-
      {{do stop app-1}}.

      Wait until both Alertmanagers have received the alert about it. They do not notify at once: each waits {{group_wait}} for further alerts.
    de: |-
      {{do stop app-1}}.

      Warte, bis beide Alertmanager den Alarm darüber haben. Sie benachrichtigen nicht sofort: Jeder wartet {{group_wait}} auf weitere Alarme.
  - en: Each Alertmanager gets its own copy of the alert from Prometheus.
    de: Jeder Alertmanager bekommt von Prometheus seine eigene Kopie des Alarms.
  - en: Both Alertmanagers have the alert
    de: Beide Alertmanager haben den Alarm
  - en: Both Alertmanagers had the alert {{elapsed}} after the stop.
    de: Beide Alertmanager hatten den Alarm {{elapsed}} nach dem Stopp.
  - en: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
    de: Du hast eine andere App gestoppt, und ein späterer Schritt braucht sie. {{do again}} und stopp app-1.
  - en: An Alertmanager has not received the alert. {{do again}}.
    de: Ein Alertmanager hat den Alarm nicht bekommen. {{do again}}.
  - en: Stop alertmanager-1
    de: alertmanager-1 stoppen
  - en: |-
      Stop alertmanager-1 before it notifies the webhook. During a proper stop, it tells its peer that it leaves.

      1. {{do stop alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch who sends the notification, and when.
    de: |-
      Stopp alertmanager-1, bevor er den Webhook benachrichtigt. Bei einem ordentlichen Stopp sagt er seinem Peer, dass er geht.

      1. {{do stop alertmanager-1}}.
      2. Steht die Zeit, {{do continue}}.
      3. Beobachte, wer die Benachrichtigung schickt und wann.
  - en: After a proper stop, the peer takes over without delay.
    de: Nach einem ordentlichen Stopp übernimmt der Peer ohne Verzögerung.
  - en: How many notifications about app-2 arrive
    de: Wie viele Benachrichtigungen über app-2 ankommen
  - en: How many notifications about app-1 arrive
    de: Wie viele Benachrichtigungen über app-1 ankommen
  - en: One notification arrived, {{elapsed}} after the stop. alertmanager-2 had the alert, too, and sent it as soon as its {{group_wait}} were over.
    de: Eine Benachrichtigung kam an, {{elapsed}} nach dem Stopp. alertmanager-2 hatte den Alarm auch und schickte sie, sobald seine {{group_wait}} um waren.
  - en: You killed alertmanager-1, and this step needs a proper stop. {{do again}}. Then {{do stop alertmanager-1}}.
    de: Du hast alertmanager-1 abgeschossen, und dieser Schritt braucht einen ordentlichen Stopp. {{do again}}. {{do stop alertmanager-1}}.
  - en: You stopped alertmanager-2. It is at position 1, so nothing depended on it. {{do again}}.
    de: Du hast alertmanager-2 gestoppt. Er steht auf Position 1, also hing nichts von ihm ab. {{do again}}.
  - en: alertmanager-1 had already notified the webhook. {{do again}} and stop it before it does.
    de: alertmanager-1 hatte den Webhook schon benachrichtigt. {{do again}} und stopp ihn vorher.
  - en: The webhook received no notification in time. {{do again}}.
    de: Der Webhook bekam nicht rechtzeitig eine Benachrichtigung. {{do again}}.
  - en: Both Alertmanagers have the alert, and neither has sent it yet. Stop alertmanager-1 now, then {{do continue}}.
    de: Beide Alertmanager haben den Alarm, und keiner hat ihn schon gemeldet. Stopp jetzt alertmanager-1 und {{do continue}}.
  - en: This step needs a proper stop, not a kill or a pause. {{do stop alertmanager-1}}.
    de: Dieser Schritt braucht einen ordentlichen Stopp, keinen Absturz und keine Pause. {{do stop alertmanager-1}}.
  - en: Both Alertmanagers have the second alert
    de: Beide Alertmanager haben den zweiten Alarm
  - en: alertmanager-1 is still stopped. {{do start alertmanager-1}}.
    de: alertmanager-1 ist noch gestoppt. {{do start alertmanager-1}}.
  - en: alertmanager-1 was not ready when you stopped app-2. {{do again}} and start it first.
    de: alertmanager-1 war nicht bereit, als du app-2 gestoppt hast. {{do again}} und starte ihn zuerst.
  - en: An Alertmanager has not received the alert about app-2. {{do again}}.
    de: Ein Alertmanager hat den Alarm über app-2 nicht bekommen. {{do again}}.
  - en: You stopped app-3, and a later step needs it. {{do again}} and stop app-2.
    de: Du hast app-3 gestoppt, und ein späterer Schritt braucht sie. {{do again}} und stopp app-2.
  - en: Kill alertmanager-1
    de: alertmanager-1 abschießen
  - en: |-
      Kill alertmanager-1 before it notifies the webhook. This time it cannot tell its peer.

      1. {{do kill alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch when the notification arrives.
    de: |-
      Schieß alertmanager-1 ab, bevor er den Webhook benachrichtigt. Diesmal kann er seinem Peer nichts sagen.

      1. {{do kill alertmanager-1}}.
      2. Steht die Zeit, {{do continue}}.
      3. Beobachte, wann die Benachrichtigung ankommt.
  - en: A crash can delay the notification, but the peer still sends it.
    de: Ein Absturz kann die Benachrichtigung verzögern, aber der Peer schickt sie.
  - en: One notification arrived, {{elapsed}} after the crash. alertmanager-2 sent it, because alertmanager-1 had not.
    de: Eine Benachrichtigung kam an, {{elapsed}} nach dem Absturz. alertmanager-2 schickte sie, weil alertmanager-1 es nicht getan hatte.
  - en: You killed alertmanager-2. It is at position 1, so nothing depended on it. {{do again}}.
    de: Du hast alertmanager-2 abgeschossen. Er steht auf Position 1, also hing nichts von ihm ab. {{do again}}.
  - en: You stopped alertmanager-1, so it told its peer that it leaves. {{do again}}. Then {{do kill alertmanager-1}}.
    de: Du hast alertmanager-1 gestoppt, also hat er sich bei seinem Peer abgemeldet. {{do again}}. {{do kill alertmanager-1}}.
  - en: alertmanager-1 had already notified the webhook. {{do again}} and kill it before it does.
    de: alertmanager-1 hatte den Webhook schon benachrichtigt. {{do again}} und schieß ihn vorher ab.
  - en: Both Alertmanagers have the alert about app-2. Kill alertmanager-1 now, then {{do continue}}.
    de: Beide Alertmanager haben den Alarm über app-2. Schieß jetzt alertmanager-1 ab und {{do continue}}.
  - en: Both Alertmanagers have the third alert
    de: Beide Alertmanager haben den dritten Alarm
  - en: alertmanager-1 is still down. {{do start alertmanager-1}}.
    de: alertmanager-1 läuft noch nicht. {{do start alertmanager-1}}.
  - en: alertmanager-1 was not ready when you stopped app-3. {{do again}} and start it first.
    de: alertmanager-1 war nicht bereit, als du app-3 gestoppt hast. {{do again}} und starte ihn zuerst.
  - en: An Alertmanager has not received the alert about app-3. {{do again}}.
    de: Ein Alertmanager hat den Alarm über app-3 nicht bekommen. {{do again}}.
  - en: Pause alertmanager-1
    de: alertmanager-1 anhalten
  - en: |-
      Freeze alertmanager-1 before it notifies the webhook. In production, this happens when a host suspends a virtual machine.

      1. {{do pause alertmanager-1}}. Pause the node, not the lab's time.
      2. If time is paused, {{do continue}}.
      3. Leave alertmanager-1 frozen, and wait until **alertmanager-2** notifies the webhook.
    de: |-
      Frier alertmanager-1 ein, bevor er den Webhook benachrichtigt. In der Praxis passiert das, wenn ein Host eine virtuelle Maschine anhält.

      1. {{do pause alertmanager-1}}. Halte den Knoten an, nicht die Zeit.
      2. Steht die Zeit, {{do continue}}.
      3. Lass alertmanager-1 eingefroren und warte, bis **alertmanager-2** den Webhook benachrichtigt.
  - en: To its peer, a frozen Alertmanager looks like a crashed one.
    de: Für seinen Peer sieht ein eingefrorener Alertmanager aus wie ein abgestürzter.
  - en: alertmanager-2 notifies
    de: alertmanager-2 benachrichtigt
  - en: alertmanager-2 notified the webhook {{elapsed}} after the pause, about as late as after a crash.
    de: alertmanager-2 benachrichtigte den Webhook {{elapsed}} nach dem Anhalten, etwa so spät wie nach einem Absturz.
  - en: alertmanager-1 notified the webhook itself. {{do again}}, and leave it paused until alertmanager-2 has notified.
    de: alertmanager-1 hat den Webhook selbst benachrichtigt. {{do again}} und lass ihn angehalten, bis alertmanager-2 benachrichtigt hat.
  - en: You paused alertmanager-2. {{do again}} and pause alertmanager-1.
    de: Du hast alertmanager-2 angehalten. {{do again}} und halte alertmanager-1 an.
  - en: This step needs a paused alertmanager-1, not a stopped one. {{do again}}. Then {{do pause alertmanager-1}}.
    de: Dieser Schritt braucht einen angehaltenen alertmanager-1, keinen gestoppten. {{do again}}. {{do pause alertmanager-1}}.
  - en: Both Alertmanagers have the alert about app-3. Pause alertmanager-1 now, then {{do continue}}.
    de: Beide Alertmanager haben den Alarm über app-3. Halte jetzt alertmanager-1 an und {{do continue}}.
  - en: Resume alertmanager-1
    de: alertmanager-1 fortsetzen
  - en: |-
      1. {{do resume alertmanager-1}}.
      2. If time is paused, {{do continue}}.
      3. Watch the webhook.
    de: |-
      1. {{do resume alertmanager-1}}.
      2. Steht die Zeit, {{do continue}}.
      3. Beobachte den Webhook.
  - en: A frozen Alertmanager can send a duplicate when it continues.
    de: Ein eingefrorener Alertmanager kann ein Duplikat schicken, wenn er weiterläuft.
  - en: alertmanager-2 has notified the webhook. Resume alertmanager-1 now, then {{do continue}}.
    de: alertmanager-2 hat den Webhook benachrichtigt. Setz alertmanager-1 jetzt fort und {{do continue}}.
  - en: Where the time went
    de: Wo die Zeit blieb
  - en: What did alertmanager-2 wait for after the crash?
    de: Worauf hat alertmanager-2 nach dem Absturz gewartet?
  - en: For alertmanager-1 to notify first, as always
    de: Wie immer darauf, dass alertmanager-1 zuerst benachrichtigt
  - en: For a sign that alertmanager-1 had crashed
    de: Auf ein Zeichen, dass alertmanager-1 abgestürzt ist
  - en: For the cluster to be ready again
    de: Darauf, dass der Cluster wieder bereit ist
  - en: Nobody had noticed the crash by then. Look at the position of alertmanager-2 at that moment.
    de: Bis dahin hatte niemand den Absturz bemerkt. Welche Position hatte alertmanager-2 in diesem Moment?
  - en: Only an Alertmanager that has just started waits for that. alertmanager-2 had been running all the time.
    de: Darauf wartet nur ein Alertmanager, der gerade gestartet ist. alertmanager-2 lief die ganze Zeit.
  - en: Yes. alertmanager-2 did not know of the crash yet. So it waited {{turn}} for alertmanager-1 to notify, and only then sent the notification itself.
    de: Ja. alertmanager-2 wusste noch nichts vom Absturz. Also wartete er {{turn}} darauf, dass alertmanager-1 benachrichtigt, und schickte die Benachrichtigung erst dann selbst.
  - en: Which position did alertmanager-2 have after the stop, and which right after the crash?
    de: Welche Position hatte alertmanager-2 nach dem Stopp, und welche gleich nach dem Absturz?
  - en: Compare the stop and the crash
    de: Stopp und Absturz vergleichen
  - en: |-
      Both times, alertmanager-2 first waited {{group_wait}} for further alerts.

      - After the stop, it then notified at once.
      - After the crash, it waited another {{turn}}.
    de: |-
      Beide Male wartete alertmanager-2 zuerst {{group_wait}} auf weitere Alarme.

      - Nach dem Stopp benachrichtigte er dann sofort.
      - Nach dem Absturz wartete er weitere {{turn}}.
  - en: Until the peer notices a crash, it still lets position 0 go first.
    de: Bis der Peer einen Absturz bemerkt, lässt er Position 0 den Vortritt.
  - en: Prepare the crash
    de: Absturz vorbereiten
  - en: "The next test is a crash. {{do play break-2}}: the lab starts **alertmanager-1**, gives it time to get ready, and stops **app-2**."
    de: "Als Nächstes kommt ein Absturz. {{do play break-2}}: Das Lab startet **alertmanager-1**, lässt ihn bereit werden und stoppt **app-2**."
  - en: Once an Alertmanager is back, Prometheus sends it alerts again.
    de: Sobald ein Alertmanager zurück ist, schickt Prometheus ihm wieder Alarme.
  - en: Prepare the pause
    de: Anhalten vorbereiten
  - en: "The last test is a frozen Alertmanager. {{do play break-3}}: the lab starts **alertmanager-1**, gives it time to get ready, and stops **app-3**."
    de: "Zuletzt kommt ein eingefrorener Alertmanager. {{do play break-3}}: Das Lab startet **alertmanager-1**, lässt ihn bereit werden und stoppt **app-3**."
  - en: A start is enough to bring a crashed Alertmanager back.
    de: Ein Start genügt, um einen abgestürzten Alertmanager zurückzuholen.
  - en: "Duplicates from alertmanager-1: {{count}}. {{do again}}."
    de: "Duplikate von alertmanager-1: {{count}}. {{do again}}."
  - en: alertmanager-1 decides about the alert
    de: alertmanager-1 entscheidet über den Alarm
  - en: It has caught up with what was due during the pause.
    de: Er hat nachgeholt, was während des Anhaltens fällig war.
  - en: alertmanager-1 neither notified nor found the entry in time. {{do again}} and resume it sooner.
    de: alertmanager-1 hat weder benachrichtigt noch rechtzeitig den Eintrag gefunden. {{do again}} und setz ihn früher fort.
  - en: alertmanager-1 sent a false “resolved”, because an alert had run out during the long pause. {{do again}} and resume it sooner.
    de: alertmanager-1 schickte ein falsches „resolved“, weil ein Alarm während der langen Pause abgelaufen war. {{do again}} und setz ihn früher fort.
  - en: "Duplicates from alertmanager-1: {{count}}. Its wait ran out while it was frozen, so it usually sends before it reads its peer's log entry. If it reads the entry first, it sends nothing."
    de: "Duplikate von alertmanager-1: {{count}}. Seine Wartezeit lief ab, während er eingefroren war. Meist sendet er also, bevor er den Protokolleintrag seines Peers liest. Liest er zuerst den Eintrag, schickt er nichts."
  - en: |-
      The peer takes over in all three cases, but a notification can come late or twice:

      - **Stopped**, for example by an upgrade: one notification, on time.
      - **Crashed**, for example when memory runs out: one notification, {{turn}} late.
      - **Frozen**, for example with its virtual machine: one late notification, and mostly a duplicate when it continues.

      This lab slows down failure detection. By default, the peer notices a crash after about 6 seconds. Only a notification that is due in that time comes late.
    de: |-
      Der Peer übernimmt in allen drei Fällen, aber eine Benachrichtigung kann spät oder doppelt kommen:

      - **Gestoppt**, etwa bei einem Upgrade: eine Benachrichtigung, pünktlich.
      - **Abgestürzt**, etwa wenn der Speicher ausgeht: eine Benachrichtigung, {{turn}} zu spät.
      - **Eingefroren**, etwa mit der virtuellen Maschine: eine späte Benachrichtigung und meist ein Duplikat, sobald er weiterläuft.

      Dieses Lab verlangsamt die Ausfallerkennung. Standardmäßig bemerkt der Peer einen Absturz nach etwa 6 Sekunden. Nur eine Benachrichtigung, die in dieser Zeit fällig ist, kommt zu spät.
  - en: What alertmanager-1 sends
    de: Was alertmanager-1 sendet
  - en: A lost Alertmanager can delay or duplicate a notification, but its peer still sends it.
    de: Ein ausgefallener Alertmanager kann eine Benachrichtigung verzögern oder verdoppeln, doch sein Peer sendet sie.
  - en: Right after the stop, alertmanager-2 reports `cluster_members 1` and `peer_position 0`. Run it after the crash, too, and compare.
    de: Gleich nach dem Stopp meldet alertmanager-2 `cluster_members 1` und `peer_position 0`. Führe es auch nach dem Absturz aus und vergleiche.
  - en: "A notification is due.\nIts Alertmanager disappears."
    de: "Eine Benachrichtigung ist fällig.\nIhr Alertmanager verschwindet."
  - en: Are you still paged after a stop, a crash or a freeze?
    de: Wirst du nach einem Stopp, Absturz oder Einfrieren noch alarmiert?
  - en: Examples are an upgrade, a lack of memory and a suspended virtual machine. Most teams test only the stop, and assume that the others are the same.
    de: Beispiele sind ein Upgrade, Speichermangel und eine angehaltene virtuelle Maschine. Die meisten Teams testen nur den Stopp und halten den Rest für dasselbe.
  - en: Prometheus watches three apps and sends to both Alertmanagers. alertmanager-1 has position 0.
    de: Prometheus überwacht drei Apps und sendet an beide Alertmanager. alertmanager-1 hat Position 0.
  - en: Position 0 notifies first, and position 1 waits another {{turn}}. People expect an election, but the order comes from the sorted peer names.
    de: Position 0 benachrichtigt zuerst, Position 1 wartet weitere {{turn}}. Viele erwarten eine Wahl, aber die Reihenfolge folgt den sortierten Peer-Namen.
  - en: Not every notification after a crash is late. This lab slows down failure detection. By default, the peer notices after about 6 seconds, and then has position 0.
    de: Nicht jede Benachrichtigung nach einem Absturz kommt zu spät. Dieses Lab verlangsamt die Ausfallerkennung. Standardmäßig merkt es der Peer nach etwa 6 Sekunden und hat dann Position 0.
  - en: Just before it notifies, alertmanager-1 will stop, crash, or freeze for a while.
    de: Kurz vor dem Senden wird alertmanager-1 stoppen, abstürzen oder eine Weile einfrieren.
  - en: How many notifications will arrive in each case?
    de: Wie viele Benachrichtigungen kommen jeweils an?
  - en: Take three votes and write them down. Many expect that the crash loses the notification, and that the freeze is harmless.
    de: Lass dreimal abstimmen und schreib mit. Viele erwarten, dass der Absturz die Benachrichtigung verliert und das Einfrieren harmlos ist.
  - en: We will stop app-1 to raise the first alert.
    de: Wir werden app-1 stoppen, um den ersten Alarm auszulösen.
  - en: Each test uses its own app and its own group. People expect an instant notification, but a new group waits {{group_wait}}.
    de: Jeder Test hat seine eigene App und Gruppe. Viele erwarten sofort eine Benachrichtigung, aber eine neue Gruppe wartet {{group_wait}}.
  - en: Both have the alert, and neither has sent it. We will stop alertmanager-1 properly.
    de: Beide haben den Alarm, keiner hat ihn gesendet. Wir werden alertmanager-1 ordentlich stoppen.
  - en: This is SIGTERM, as in an upgrade. Many think that it hands over its alerts, but the peer has its own copy from Prometheus.
    de: Das ist SIGTERM, wie bei einem Upgrade. Viele glauben, dass er seine Alarme übergibt, aber der Peer hat seine eigene Kopie von Prometheus.
  - en: alertmanager-2 already knows that it is alone.
    de: alertmanager-2 weiß schon, dass er allein ist.
  - en: Its peer announced that it leaves, so it has position 0 now. People expect a timeout here, but none is needed.
    de: Sein Peer hat sich abgemeldet, also hat er jetzt Position 0. Viele erwarten hier ein Timeout, aber es braucht keines.
  - en: After the stop, alertmanager-2 notifies as soon as the group's wait ends.
    de: Nach dem Stopp benachrichtigt alertmanager-2, sobald die Wartezeit der Gruppe endet.
  - en: One notification arrives on time. The bar is easily mistaken for a failover delay, but it is the normal `group_wait`.
    de: Eine Benachrichtigung kommt pünktlich. Der Balken sieht nach Failover-Zeit aus, ist aber das normale `group_wait`.
  - en: To test a crash, we will start alertmanager-1 again and stop app-2.
    de: Für den Absturztest werden wir alertmanager-1 wieder starten und app-2 stoppen.
  - en: Its fixed peer name gives it position 0 again. That is not the default. Without `--cluster.peer-name`, each start generates a new name.
    de: Sein fester Peer-Name gibt ihm wieder Position 0. Das ist nicht der Standard. Ohne `--cluster.peer-name` erzeugt jeder Start einen neuen Namen.
  - en: Both have the alert about app-2. We will kill alertmanager-1.
    de: Beide haben den Alarm zu app-2. Wir werden alertmanager-1 abstürzen lassen.
  - en: This is SIGKILL, so it cannot tell its peer. Many expect that the peer notices at once anyway.
    de: Das ist SIGKILL, also kann er sich nicht abmelden. Viele erwarten, dass der Peer es trotzdem sofort merkt.
  - en: alertmanager-1 is down, but alertmanager-2 still waits its turn.
    de: alertmanager-1 ist weg, aber alertmanager-2 wartet trotzdem, bis er dran ist.
  - en: Ask what it waits for. Most say for proof of the crash. But it still has position 1, and lets position 0 go first, as always.
    de: Frag, worauf er wartet. Die meisten sagen, auf einen Beweis für den Absturz. Aber er hat noch Position 1 und lässt wie immer Position 0 den Vortritt.
  - en: After the crash, alertmanager-2 waits another {{turn}} before it notifies.
    de: Nach dem Absturz wartet alertmanager-2 weitere {{turn}}, bevor er benachrichtigt.
  - en: The second bar is new. People take it for failure detection, but a missing log entry is all that the peer needs to send.
    de: Der zweite Balken ist neu. Viele halten ihn für die Ausfallerkennung, aber zum Senden genügt dem Peer ein fehlender Log-Eintrag.
  - en: To test a freeze, we will start alertmanager-1 again and stop app-3.
    de: Um das Einfrieren zu testen, werden wir alertmanager-1 wieder starten und app-3 stoppen.
  - en: A start is enough after a crash. People fear repeated notifications, but it gets the notification log from its peer.
    de: Nach einem Absturz genügt ein Start. Viele fürchten Wiederholungen, aber er bekommt das Benachrichtigungsprotokoll von seinem Peer.
  - en: Both have the alert about app-3. We will freeze alertmanager-1.
    de: Beide haben den Alarm zu app-3. Wir werden alertmanager-1 einfrieren.
  - en: This is SIGSTOP. It looks like a crash, but the process keeps its alert and its timers.
    de: Das ist SIGSTOP. Es sieht aus wie ein Absturz, aber der Prozess behält seinen Alarm und seine Timer.
  - en: alertmanager-2 has notified. We will now resume alertmanager-1.
    de: alertmanager-2 hat benachrichtigt. Jetzt lassen wir alertmanager-1 weiterlaufen.
  - en: Ask what alertmanager-1 does first. Most expect it to catch up on gossip, but its own flush is overdue, too.
    de: Frag, was alertmanager-1 zuerst tut. Die meisten erwarten, dass er den Gossip nachholt, aber auch sein eigener Flush ist überfällig.
  - en: alertmanager-1 has sent the same notification. That is a duplicate.
    de: alertmanager-1 hat dieselbe Benachrichtigung gesendet. Das ist ein Duplikat.
  - en: It flushed before it read its peer's log entry. This is a race, not a rule. If it reads the entry first, it sends nothing.
    de: Sein Flush kam, bevor er den Log-Eintrag des Peers las. Das ist ein Wettlauf, keine Regel. Liest er den Eintrag zuerst, sendet er nichts.
  - en: Compare the three results with the votes. People call the duplicate a bug, but Alertmanager prefers it to a lost notification.
    de: Vergleiche die drei Ergebnisse mit der Abstimmung. Viele nennen das Duplikat einen Fehler, aber Alertmanager zieht es einem Verlust vor.
  - en: The probe interval sets how often each Alertmanager checks on its peer.
    de: Das Probe-Intervall bestimmt, wie oft jeder Alertmanager seinen Peer prüft.
  - en: Probes detect the crash. Until then, position 1 waits for `--cluster.peer-timeout`, 15 seconds by default. Shorter is not always better, because a late log entry then causes a duplicate.
    de: Probes erkennen den Absturz. Bis dahin wartet Position 1 `--cluster.peer-timeout` ab, standardmäßig 15 Sekunden. Kürzer ist nicht immer besser, denn ein später Log-Eintrag führt dann zum Duplikat.
  - en: "Make a crash cost less time"
    de: "Einen Absturz weniger Zeit kosten lassen"
  - en: "After a crash, alertmanager-2 waited {{turn}} for its peer before it notified. Your team finds that too long. Cut that wait at least in half, and cause no duplicates.\n\nYou may change flags: {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.\n\n{{do play goal}} to send an alert and crash alertmanager-1."
    de: "Nach einem Absturz hat alertmanager-2 {{turn}} auf seinen Peer gewartet, bevor er benachrichtigt hat. Deinem Team ist das zu lang. Halbiere diese Wartezeit mindestens, ohne Duplikate zu erzeugen.\n\nDu darfst Flags ändern: {{do flag NODE NAME=VALUE}}. Dann {{do restart NODE}}.\n\n{{do play goal}}, um einen Alarm zu schicken und alertmanager-1 abstürzen zu lassen."
  - en: "The peer timeout is the price of a crash that nobody has noticed yet."
    de: "Der Peer-Timeout ist der Preis für einen Absturz, den noch niemand bemerkt hat."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "What the webhook receives"
    de: "Was der Webhook bekommt"
  - en: "alertmanager-2 notified {{elapsed}} after the crash."
    de: "alertmanager-2 hat {{elapsed}} nach dem Absturz benachrichtigt."
  - en: "alertmanager-2 still waits too long for its peer. Remember that a changed flag needs a restart."
    de: "alertmanager-2 wartet noch zu lange auf seinen Peer. Denk daran, dass ein geändertes Flag einen Neustart braucht."
  - en: "A copy of your cluster survives failures"
    de: "Eine Kopie deines Clusters übersteht Ausfälle"
  - en: "While both Alertmanagers run, each alert still arrives once."
    de: "Solange beide Alertmanager laufen, kommt jeder Alarm weiter einmal an."
  - en: "The Alertmanager that waits is the one to change. Look for a flag whose value is {{turn}}."
    de: "Ändere den Alertmanager, der wartet. Suche ein Flag mit dem Wert {{turn}}."
  - en: "Lower `--cluster.peer-timeout` on alertmanager-2. Leave enough time for gossip, such as one second."
    de: "Verringere `--cluster.peer-timeout` auf alertmanager-2. Lass genug Zeit für Gossip, zum Beispiel eine Sekunde."
  - en: "The peer always takes over, but a crash makes it wait its turn first."
    de: "Der Peer übernimmt immer, aber nach einem Absturz wartet er erst, bis er dran ist."
  - en: "After your repair"
    de: "Nach deiner Reparatur"
