language: de
made_by: model
texts:
  - en: A heartbeat for your monitoring
    de: Ein Heartbeat für dein Monitoring
  - en: Know how long it takes to notice that the monitoring has failed
    de: Wissen, wie lange es dauert, bis ein Ausfall des Monitorings auffällt
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: both Alertmanagers have the alert Watchdog
    de: beide Alertmanager haben den Alarm Watchdog
  - en: The webhook has received “resolved” instead of a heartbeat.
    de: Der Webhook hat „resolved“ statt eines Heartbeats bekommen.
  - en: Predict
    de: Vorhersagen
  - en: Noted.
    de: Notiert.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: A Prometheus is still running and sends the alert. Stop it, too.
    de: Ein Prometheus läuft noch und schickt den Alarm. Stopp ihn auch.
  - en: The webhook received no “resolved” notification. {{do again}}.
    de: Der Webhook bekam keine Benachrichtigung „resolved“. {{do again}}.
  - en: What “resolved” means here
    de: Was „resolved“ hier bedeutet
  - en: The meaning
    de: Die Bedeutung
  - en: What does that mean?
    de: Was bedeutet das?
  - en: Prometheus ended it as it stopped
    de: Prometheus hat ihn beim Stoppen beendet
  - en: Nobody sends the alert any more
    de: Niemand schickt den Alarm mehr
  - en: An Alertmanager has lost its data
    de: Ein Alertmanager hat seine Daten verloren
  - en: Prometheus resolves no alerts when it stops. The heartbeat even went on for a while.
    de: Prometheus beendet beim Stoppen keine Alarme. Der Heartbeat lief sogar eine Weile weiter.
  - en: Yes. An alert counts as resolved when Prometheus has not sent it for four resend delays, here four times {{resend}}.
    de: Ja. Ein Alarm gilt als resolved, wenn Prometheus ihn vier Resend-Delays lang nicht geschickt hat, hier viermal {{resend}}.
  - en: The heartbeat is back
    de: Der Heartbeat ist wieder da
  - en: No heartbeat has arrived. {{do again}}.
    de: Kein Heartbeat ist angekommen. {{do again}}.
  - en: You stopped both Alertmanagers. {{do again}} and kill only one.
    de: Du hast beide Alertmanager gestoppt. {{do again}} und schieß nur einen ab.
  - en: The heartbeat has stopped. {{do again}}.
    de: Der Heartbeat hat aufgehört. {{do again}}.
  - en: An Alertmanager is still running. Stop both.
    de: Ein Alertmanager läuft noch. Stopp beide.
  - en: The webhook has received a notification. {{do again}}.
    de: Der Webhook hat eine Benachrichtigung bekommen. {{do again}}.
  - en: Choose the limit
    de: Die Grenze wählen
  - en: A good limit
    de: Eine gute Grenze
  - en: Which is the shortest limit that raises no alarm at this crash?
    de: Welche ist die kürzeste Grenze, die bei diesem Absturz keinen Alarm auslöst?
  - en: 1.5 intervals
    de: 1,5 Abstände
  - en: 5 intervals
    de: 5 Abstände
  - en: The gap at the crash is longer. Subtract the times of the heartbeats before and after it.
    de: Die Lücke beim Absturz ist länger. Ziehe die Zeiten der Heartbeats davor und danach voneinander ab.
  - en: A shorter limit covers the gap, too, and reports a real failure sooner.
    de: Eine kürzere Grenze deckt die Lücke auch ab und meldet einen echten Ausfall früher.
  - en: |-
      If no notification arrives, either everything works, or nobody is left to notify you. One rule, one route and one service outside tell you which one it is.

      Expect a delay. By default the resend delay is one minute, so the heartbeat continues for up to four minutes after all Prometheus servers have failed.
    de: |-
      Kommt keine Benachrichtigung, dann funktioniert entweder alles, oder niemand ist mehr da, der dich benachrichtigt. Eine Regel, eine Route und ein Dienst von außen sagen dir, was davon stimmt.

      Rechne mit einer Verzögerung. Das Resend-Delay ist normalerweise eine Minute. Darum geht der Heartbeat noch bis zu vier Minuten weiter, nachdem alle Prometheus-Server ausgefallen sind.
  - en: One Prometheus is still stopped. Start it, too.
    de: Ein Prometheus ist noch gestoppt. Starte auch ihn.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: Know what a heartbeat alert proves, and how it ends
    de: Wissen, was ein Heartbeat-Alarm beweist und wie er endet
  - en: A heartbeat has arrived.
    de: Ein Heartbeat ist da.
  - en: Find the rhythm
    de: Den Takt finden
  - en: |-
      If your monitoring fails, it cannot tell you. So it sends a *heartbeat* while it works: the alert `Watchdog` always fires, and is reported again and again.

      1. {{do notifications webhook}}. How far apart are the heartbeats?
      2. {{do show alertmanager-1 config.yml}}.
      3. Find that time in the file.
    de: |-
      Wenn dein Monitoring ausfällt, kann es dir das nicht sagen. Darum schickt es einen *Heartbeat*, solange es läuft: Der Alarm `Watchdog` feuert immer und wird immer wieder gemeldet.

      1. {{do notifications webhook}}. Wie weit liegen die Heartbeats auseinander?
      2. {{do show alertmanager-1 config.yml}}.
      3. Such diese Zeit in der Datei.
  - en: A heartbeat is an alert that always fires. Here group_interval sets its rhythm.
    de: Ein Heartbeat ist ein Alarm, der immer feuert. Hier gibt group_interval den Takt vor.
  - en: The setting
    de: Die Einstellung
  - en: Which setting equals the time between two heartbeats?
    de: Welche Einstellung ist gleich der Zeit zwischen zwei Heartbeats?
  - en: group_wait
    de: group_wait
  - en: group_interval
    de: group_interval
  - en: repeat_interval
    de: repeat_interval
  - en: That is the wait before the very first notification. Compare the times of the heartbeats with the file.
    de: Das ist die Wartezeit vor der allerersten Benachrichtigung. Vergleiche die Zeiten der Heartbeats mit der Datei.
  - en: A reminder is due after that time, but it is not sent at once. Compare the times of the heartbeats with the file.
    de: Nach dieser Zeit ist eine Erinnerung fällig, aber sie geht nicht sofort raus. Vergleiche die Zeiten der Heartbeats mit der Datei.
  - en: Yes. A reminder waits for the next flush, so there is one heartbeat every {{beat}}.
    de: Ja. Eine Erinnerung wartet auf den nächsten Flush, also kommt alle {{beat}} ein Heartbeat.
  - en: Each notification has its time. Subtract two of them, and look for the result below `route`.
    de: Jede Benachrichtigung hat ihre Zeit. Zieh zwei voneinander ab und such das Ergebnis unter `route`.
  - en: Without Prometheus
    de: Ohne Prometheus
  - en: Both Prometheus servers fail. What arrives?
    de: Beide Prometheus-Server fallen aus. Was kommt an?
  - en: Nothing more
    de: Nichts mehr
  - en: Heartbeats, as before
    de: Heartbeats wie bisher
  - en: The last notification
    de: Die letzte Benachrichtigung
  - en: Seconds from the failure of both Prometheus servers to the last notification
    de: Sekunden vom Ausfall beider Prometheus-Server bis zur letzten Benachrichtigung
  - en: Without Alertmanager
    de: Ohne Alertmanager
  - en: Both Alertmanagers fail. What arrives?
    de: Beide Alertmanager fallen aus. Was kommt an?
  - en: How much can fail?
    de: Wie viel darf ausfallen?
  - en: |-
      Your goal: stop as many of the four servers as you can, and keep the heartbeat going.

      You choose which ones. For each, {{do stop NODE}}. Leave the webhook running.
    de: |-
      Dein Ziel: Stopp möglichst viele der vier Server, ohne dass der Heartbeat aufhört.

      Du wählst, welche. Für jeden davon: {{do stop NODE}}. Lass den Webhook laufen.
  - en: The heartbeat goes on even when half of the monitoring is down.
    de: Der Heartbeat geht weiter, auch wenn das halbe Monitoring ausgefallen ist.
  - en: The heartbeat goes on
    de: Der Heartbeat geht weiter
  - en: No further server can be spared
    de: Kein weiterer Server ist entbehrlich
  - en: One server is stopped. You can stop more.
    de: Ein Server ist gestoppt. Du kannst mehr stoppen.
  - en: A heartbeat needs a server that evaluates the rule, and a server that notifies.
    de: Ein Heartbeat braucht einen Server, der die Regel auswertet, und einen, der benachrichtigt.
  - en: Stop the last Prometheus
    de: Den letzten Prometheus stoppen
  - en: "Stop the Prometheus that is still running: {{do stop NODE}}. Watch **webhook**: how does the heartbeat end?"
    de: "Stopp den Prometheus, der noch läuft. {{do stop NODE}}. Beobachte **webhook**: Wie endet der Heartbeat?"
  - en: This failure shows only after a delay. The heartbeat ends with “resolved”.
    de: Dieser Ausfall zeigt sich erst verzögert. Der Heartbeat endet mit „resolved“.
  - en: "“Resolved” came {{elapsed}} after the stop. The alert expired {{life}} after Prometheus last sent it, which was before the stop. The next flush reported that."
    de: "„Resolved“ kam {{elapsed}} nach dem Stopp. Der Alarm lief {{life}} nach dem letzten Senden ab, und das war vor dem Stopp. Der nächste Flush meldete das."
  - en: The last notification says that the alert `Watchdog` is resolved.
    de: Die letzte Benachrichtigung sagt, dass der Alarm `Watchdog` resolved ist.
  - en: "For a heartbeat, “resolved” is bad news: the alert no longer arrives."
    de: "Bei einem Heartbeat ist „resolved“ eine schlechte Nachricht: Der Alarm kommt nicht mehr an."
  - en: The Alertmanager that is running still has its data. Which program did you stop last?
    de: Der laufende Alertmanager hat seine Daten noch. Welches Programm hast du zuletzt gestoppt?
  - en: The rule `vector(1)` is always true. Which server is left to evaluate it?
    de: Die Regel `vector(1)` ist immer wahr. Welcher Server ist noch da, um sie auszuwerten?
  - en: Repair the monitoring
    de: Das Monitoring reparieren
  - en: "Start each stopped server: {{do start NODE}}. How long does it take until the heartbeat is back?"
    de: Starte jeden gestoppten Server. {{do start NODE}}. Wie lange dauert es, bis der Heartbeat wieder da ist?
  - en: The heartbeat returns once the whole path from rule to webhook works again.
    de: Der Heartbeat kehrt zurück, sobald der ganze Weg von der Regel zum Webhook funktioniert.
  - en: All four servers are ready
    de: Alle vier Server sind bereit
  - en: Both Alertmanagers have the alert again.
    de: Beide Alertmanager haben den Alarm wieder.
  - en: One Alertmanager is still stopped. Start it, too.
    de: Ein Alertmanager ist noch gestoppt. Starte auch ihn.
  - en: Measure a harmless gap
    de: Eine harmlose Lücke messen
  - en: |-
      A service outside raises an alarm when a heartbeat is late. But the crash of one Alertmanager should not wake anybody. How late can that make a heartbeat?

      1. {{do notifications webhook}} to see who sends the heartbeats.
      2. Kill either Alertmanager: {{do kill NODE}}. The sender is the better test.
      3. Compare the times of the next heartbeats.
    de: |-
      Ein Dienst von außen schlägt Alarm, wenn ein Heartbeat zu spät kommt. Aber der Absturz eines Alertmanagers soll niemanden wecken. Wie sehr kann er einen Heartbeat verspäten?

      1. {{do notifications webhook}}, um zu sehen, wer die Heartbeats sendet.
      2. Schieß einen der beiden Alertmanager ab. {{do kill NODE}}. Der Absender ist der bessere Test.
      3. Vergleiche die Zeiten der nächsten Heartbeats.
  - en: The heartbeat survives the crash of one Alertmanager, but it can be late.
    de: Der Heartbeat übersteht den Absturz eines Alertmanagers, kann sich aber verspäten.
  - en: Stop the last Alertmanager
    de: Den letzten Alertmanager stoppen
  - en: "Stop the Alertmanager that is still running: {{do stop NODE}}. Watch **webhook**: how does the heartbeat end this time?"
    de: "Stopp den Alertmanager, der noch läuft. {{do stop NODE}}. Beobachte **webhook**: Wie endet der Heartbeat diesmal?"
  - en: Without an Alertmanager, nothing reports the failure. The heartbeat just stops.
    de: Ohne Alertmanager meldet nichts den Ausfall. Der Heartbeat hört einfach auf.
  - en: Nothing arrived, not even “resolved”, because no Alertmanager was left to send it. Only a service outside can notice that.
    de: Nichts kam an, nicht einmal „resolved“, denn kein Alertmanager war mehr da, um es zu schicken. Das kann nur ein Dienst von außen bemerken.
  - en: |-
      The service outside raises an alarm when no heartbeat has arrived for some time. Measure how long it must wait. One interval is {{beat}}.

      1. {{do play limit}}. The lab starts both Alertmanagers, and reloads them at different moments. Then it kills the sender.
      2. {{do notifications webhook}}. How long is the gap at the crash?
    de: |-
      Der Dienst draußen schlägt Alarm, wenn eine Zeit lang kein Heartbeat kam. Miss, wie lange er warten muss. Ein Abstand beträgt {{beat}}.

      1. {{do play limit}}. Das Labor startet beide Alertmanager und lädt sie zeitversetzt neu. Dann lässt es den Absender abstürzen.
      2. {{do notifications webhook}}. Wie lang ist die Lücke beim Absturz?
  - en: A limit of about three intervals tolerates one crash and still warns early.
    de: Eine Grenze von etwa drei Intervallen verträgt einen Absturz und warnt trotzdem früh.
  - en: 3 intervals
    de: 3 Abstände
  - en: The limit has to be longer than the gap after the crash, and short enough to be of use.
    de: Die Grenze muss länger sein als die Lücke nach dem Absturz, und kurz genug, um zu nützen.
  - en: Yes. After the crash of one Alertmanager, the gap can be a little more than two intervals. Three leave a margin.
    de: Ja. Nach dem Absturz eines Alertmanagers kann die Lücke etwas länger als zwei Abstände sein. Drei lassen eine Reserve.
  - en: "Heartbeats, then “resolved”"
    de: "Heartbeats, dann „resolved“"
  - en: |-
      You will break this monitoring in two ways. What does the webhook receive then?

      - Prometheus resends a firing alert at the first evaluation after a delay of {{resend}}. This is the *resend delay*.
      - Alertmanager keeps an alert firing for {{life}} after it last arrived. That is four resend delays.
      - Alertmanager flushes the group every {{beat}}. It reports a change at the next flush.
    de: |-
      Du wirst dieses Monitoring auf zwei Arten kaputt machen. Was bekommt der Webhook dann?

      - Prometheus schickt einen feuernden Alarm bei der ersten Auswertung nach {{resend}} noch einmal. Das ist das *Resend-Delay*.
      - Alertmanager hält einen Alarm noch {{life}} lang für firing, nachdem er zuletzt ankam. Das sind vier Resend-Delays.
      - Alertmanager flusht die Gruppe alle {{beat}}. Eine Änderung meldet er beim nächsten Flush.
  - en: Heartbeats keep arriving. The other Prometheus has the same rule, so one is enough.
    de: Die Heartbeats kommen weiter an. Der andere Prometheus hat dieselbe Regel, also genügt einer.
  - en: You stopped both Prometheus servers, so nobody sends the alert. Start one of them.
    de: Du hast beide Prometheus-Server gestoppt, also schickt niemand den Alarm. Starte einen von ihnen.
  - en: You stopped both Alertmanagers, so nobody notifies. Start one of them.
    de: Du hast beide Alertmanager gestoppt, also benachrichtigt niemand. Starte einen von ihnen.
  - en: Half of the monitoring is down, and the heartbeat cannot show that. It proves only that one server of each kind works.
    de: Das halbe Monitoring ist weg, und der Heartbeat kann das nicht zeigen. Er beweist nur, dass von jeder Art ein Server läuft.
  - en: "The heartbeat came back after {{elapsed}}. Before release 3.12, a starting Prometheus needs 5 s to discover its Alertmanagers. An alert that fires sooner has to wait for a resend."
    de: "Der Heartbeat kam nach {{elapsed}} zurück. Vor Version 3.12 braucht ein startender Prometheus 5 s, um seine Alertmanager zu finden. Ein Alarm, der früher feuert, muss auf das erneute Senden warten."
  - en: "{{from}} sent the next heartbeat {{elapsed}} after the crash. It waited for a flush at which a reminder was due. At position 1, an Alertmanager also waits one peer timeout, until it has noticed the crash."
    de: "{{from}} schickte den nächsten Heartbeat {{elapsed}} nach dem Absturz. Er wartete auf einen Flush, bei dem eine Erinnerung fällig war. Auf Position 1 wartet ein Alertmanager zudem einen Peer-Timeout, bis er den Absturz bemerkt hat."
  - en: An Alertmanager that stops normally tells its peer, so that is no crash. {{do again}}, and kill it instead.
    de: Ein Alertmanager, der normal stoppt, sagt es seinem Peer, also ist das kein Absturz. {{do again}} und schieß ihn stattdessen ab.
  - en: A heartbeat survives single failures. When it stops or is resolved, the monitoring is down.
    de: Ein Heartbeat übersteht einzelne Ausfälle. Bleibt er aus oder wird er „resolved“, ist das Monitoring ausgefallen.
  - en: A heartbeat is due every {{beat}}.
    de: Alle {{beat}} ist ein Heartbeat fällig.
  - en: Alertmanager keeps an alert firing for {{life}} after it last arrived.
    de: Alertmanager hält einen Alarm noch {{life}} nach seinem letzten Eintreffen aktiv.
  - en: When `Watchdog` is back, run this twice. Each resend moves `endsAt` ahead, and without Prometheus the alert ends at that time.
    de: Wenn `Watchdog` wieder da ist, führe das zweimal aus. Jedes Senden verschiebt `endsAt`, und ohne Prometheus endet der Alarm zu dieser Zeit.
  - en: Play an unlucky crash
    de: Ungünstigen Absturz abspielen
  - en: The first heartbeat after the crash
    de: Der erste Heartbeat nach dem Absturz
  - en: alertmanager-2 has taken over. It had to wait for a flush at which a reminder was due.
    de: alertmanager-2 hat übernommen. Er musste auf einen Flush warten, bei dem eine Erinnerung fällig war.
  - en: 10 intervals
    de: 10 Abstände
  - en: Your phone was quiet all night.
    de: Dein Telefon war die ganze Nacht still.
  - en: Is everything fine, or is the monitoring down?
    de: Ist alles in Ordnung, oder ist das Monitoring ausgefallen?
  - en: Ask how the room would find out. People suggest an alert about Prometheus, but that needs working monitoring, too.
    de: Frag, wie die Gruppe das herausfände. Viele schlagen einen Alarm über Prometheus vor, aber auch der braucht ein laufendes Monitoring.
  - en: This alert always fires, and is repeated every {{beat}}. That is the heartbeat.
    de: Dieser Alarm feuert immer und wird alle {{beat}} wiederholt. Das ist der Heartbeat.
  - en: Many expect `repeat_interval` to set the rhythm. But a reminder waits for the next flush, so here `group_interval` does.
    de: Viele erwarten, dass `repeat_interval` den Takt bestimmt. Aber eine Erinnerung wartet auf den nächsten Flush, also zählt hier `group_interval`.
  - en: The heartbeat travels from Prometheus through Alertmanager to the webhook.
    de: Der Heartbeat läuft von Prometheus über Alertmanager zum Webhook.
  - en: The webhook stands for a service outside. It wakes nobody for a heartbeat, only for a missing one.
    de: Der Webhook steht für einen externen Dienst. Er weckt niemanden wegen eines Heartbeats, nur wegen eines fehlenden.
  - en: You need one rule, one route and one service outside. A service in the same cluster would fail together with the monitoring.
    de: Du brauchst eine Regel, eine Route und einen externen Dienst. Ein Dienst im selben Cluster fiele zusammen mit dem Monitoring aus.
  - en: What happens without Prometheus?
    de: Was passiert ohne Prometheus?
  - en: Let the room vote. Most people expect the heartbeat to stop at once.
    de: Lass abstimmen. Die meisten erwarten, dass der Heartbeat sofort aufhört.
  - en: And without Alertmanager?
    de: Und ohne Alertmanager?
  - en: Both Prometheus servers keep running.
    de: Beide Prometheus-Server laufen weiter.
  - en: Vote again. Some expect a last notification when Alertmanager shuts down.
    de: Lass wieder abstimmen. Manche erwarten eine letzte Benachrichtigung, wenn Alertmanager herunterfährt.
  - en: First, we will stop one server of each kind.
    de: Zuerst werden wir einen Server jeder Art stoppen.
  - en: Ask whether the service outside will notice. Many expect half as many heartbeats.
    de: Frag, ob der externe Dienst das bemerkt. Viele erwarten halb so viele Heartbeats.
  - en: A heartbeat proves one working path, and not a healthy pair. You still need alerts about each server.
    de: Ein Heartbeat beweist einen funktionierenden Weg, kein gesundes Paar. Du brauchst weiter Alarme über jeden Server.
  - en: We will stop the last Prometheus.
    de: Wir werden den letzten Prometheus stoppen.
  - en: This tests the first vote. Many think that Prometheus resolves its alerts as it stops, but it does not.
    de: Das prüft die erste Abstimmung. Viele glauben, Prometheus beende beim Stoppen seine Alarme, aber das tut er nicht.
  - en: No Prometheus is running, but Alertmanager still has the alert.
    de: Kein Prometheus läuft, aber Alertmanager hat den Alarm noch.
  - en: Until the alert expires, each flush sends another heartbeat. People assume that each heartbeat comes fresh from Prometheus.
    de: Bis der Alarm abläuft, sendet jeder Flush einen weiteren Heartbeat. Viele nehmen an, jeder Heartbeat komme frisch von Prometheus.
  - en: Alertmanager kept the alert until it expired, which takes up to 4 minutes by default. “Resolved” sounds good, but here it means that nobody sends the alert.
    de: Alertmanager behielt den Alarm, bis er ablief, standardmäßig bis zu 4 Minuten. „Resolved“ klingt gut, heißt hier aber, dass niemand den Alarm sendet.
  - en: We will start all three servers again.
    de: Wir werden alle drei Server wieder starten.
  - en: The heartbeat does not return at once. Prometheus must first find its Alertmanagers and evaluate the rule.
    de: Der Heartbeat kommt nicht sofort zurück. Prometheus muss erst seine Alertmanager finden und die Regel auswerten.
  - en: Watchdog is firing again. We will kill alertmanager-1.
    de: Watchdog feuert wieder. Wir werden alertmanager-1 abschießen.
  - en: A crash is not the same as a stop. The peer is not told, so it still waits its turn.
    de: Ein Absturz ist nicht dasselbe wie ein Stopp. Der Peer erfährt nichts und wartet weiter, bis er an der Reihe ist.
  - en: alertmanager-2 has sent the next heartbeat.
    de: alertmanager-2 hat den nächsten Heartbeat gesendet.
  - en: There was no election. Its notification log simply showed that a reminder was due.
    de: Es gab keine Wahl. Sein Benachrichtigungsprotokoll zeigte einfach, dass eine Erinnerung fällig war.
  - en: We will stop the last Alertmanager.
    de: Wir werden den letzten Alertmanager stoppen.
  - en: This tests the second vote. Prometheus will notice the failure, but it cannot notify anybody itself.
    de: Das prüft die zweite Abstimmung. Prometheus wird den Ausfall bemerken, kann aber selbst niemanden benachrichtigen.
  - en: Waiting for “resolved” would miss this failure. The service outside needs a time limit.
    de: Wer auf „resolved“ wartet, verpasst diesen Ausfall. Der externe Dienst braucht ein Zeitlimit.
  - en: We will start and reload both, and then kill alertmanager-1 at an unlucky moment.
    de: Wir werden beide starten und neu laden, dann alertmanager-1 im ungünstigen Moment abschießen.
  - en: We want to know how late a heartbeat can be. Peers do not flush in step, and the reloads move their flushes apart.
    de: Wir wollen wissen, wie spät ein Heartbeat kommen kann. Peers haben keinen gemeinsamen Takt, und das Neuladen verschiebt ihre Flushes.
  - en: After the crash, the gap between two heartbeats is about twice as long.
    de: Nach dem Absturz ist die Lücke zwischen zwei Heartbeats etwa doppelt so lang.
  - en: Ask which limit the service outside should have. Many choose 1.5 intervals, which would wake somebody here. Three leave a margin.
    de: Frag, welches Limit der externe Dienst haben soll. Viele wählen 1,5 Intervalle, was hier jemanden wecken würde. Drei lassen Spielraum.
  - en: "If your monitoring fails, it cannot tell you. So it sends a *heartbeat* while it works: the alert `Watchdog` always fires, and reaches the webhook every {{beat}}.\n\nYou will stop the servers one by one."
    de: "Wenn dein Monitoring ausfällt, kann es dir das nicht sagen. Darum schickt es einen *Heartbeat*, solange es läuft: Der Alarm `Watchdog` feuert immer und erreicht den Webhook alle {{beat}}.\n\nDu wirst die Server nacheinander stoppen."
  - en: "End the heartbeat without a word"
    de: "Den Heartbeat ohne ein Wort beenden"
  - en: "All servers are running again. Without Prometheus, the heartbeat ended with “resolved”. Now make it end without any notification at all.\n\nLeave the Prometheus servers and the webhook alone. {{do faults}} to see what you can do. {{do play goal}} to listen for three heartbeats."
    de: "Alle Server laufen wieder. Ohne Prometheus endete der Heartbeat mit „resolved“. Lass ihn jetzt ganz ohne Benachrichtigung enden.\n\nLass die Prometheus-Server und den Webhook in Ruhe. {{do faults}}, um zu sehen, was du tun kannst. {{do play goal}}, um drei Heartbeats lang zu lauschen."
  - en: "A heartbeat can simply stop. Only a service outside notices that."
    de: "Ein Heartbeat kann einfach aufhören. Das bemerkt nur ein Dienst außerhalb."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "**You silenced the heartbeat.** A silence that is too wide does that by accident, so the service outside reports it, too."
    de: "**Du hast den Heartbeat stummgeschaltet.** Eine zu weite Silence tut das aus Versehen, also meldet der Dienst außerhalb auch sie."
  - en: "**You took away both Alertmanagers.** Nothing was left to report that."
    de: "**Du hast beide Alertmanager weggenommen.** Nichts war mehr da, um das zu melden."
  - en: "Nothing arrived, not even “resolved”."
    de: "Nichts kam an, nicht einmal „resolved“."
  - en: "The webhook still receives notifications. Either Alertmanager can send them alone."
    de: "Der Webhook bekommt noch Benachrichtigungen. Jeder Alertmanager kann sie allein schicken."
  - en: "“Resolved” came from an Alertmanager. What keeps both of them from sending?"
    de: "„Resolved“ kam von einem Alertmanager. Was hält beide vom Senden ab?"
  - en: "Dead monitoring cannot report itself, so a service outside must wait for its heartbeat."
    de: "Totes Monitoring kann sich nicht selbst melden, also muss ein Dienst außerhalb auf seinen Heartbeat warten."
  - en: "After your action"
    de: "Nach deiner Aktion"
