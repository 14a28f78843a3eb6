language: de
made_by: model
texts:
  - en: A silence on the wrong side
    de: Eine Silence auf der falschen Seite
  - en: Predict what a silence does while the cluster is split, and after that
    de: Vorhersagen, was eine Silence tut, während der Cluster getrennt ist und danach
  - en: Know what a silence does when its alert is resolved
    de: Wissen, was eine Silence tut, wenn ihr Alarm resolved ist
  - en: two minutes
    de: zwei Minuten
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: prometheus-1 can scrape the app
    de: prometheus-1 kann die App scrapen
  - en: alertmanager-1 has received the silence from its peer.
    de: alertmanager-1 hat die Silence von seinem Peer bekommen.
  - en: Both Alertmanagers have noticed the split after {{elapsed}}.
    de: Beide Alertmanager haben die Trennung nach {{elapsed}} bemerkt.
  - en: The Alertmanagers still see each other. Cut the link between them in both directions.
    de: Die Alertmanager sehen einander noch. Trenne die Verbindung zwischen ihnen in beiden Richtungen.
  - en: Predict
    de: Vorhersage
  - en: Which one notifies?
    de: Welcher benachrichtigt?
  - en: Which Alertmanager will notify the webhook?
    de: Welcher Alertmanager wird den Webhook benachrichtigen?
  - en: Neither of them
    de: Keiner von beiden
  - en: Only alertmanager-1
    de: Nur alertmanager-1
  - en: Only alertmanager-2
    de: Nur alertmanager-2
  - en: Both of them
    de: Beide
  - en: Saved. Now try it.
    de: Gespeichert. Jetzt probiere es aus.
  - en: What alertmanager-1 does
    de: Was alertmanager-1 tut
  - en: alertmanager-1 notified the webhook {{elapsed}} after the app stopped. It does not know about the silence.
    de: alertmanager-1 hat den Webhook {{elapsed}} nach dem Stopp der App benachrichtigt. Er weiß nichts von der Silence.
  - en: alertmanager-1 has a silence for AppDown. {{do again}}, and create the silence on alertmanager-2 only.
    de: alertmanager-1 hat eine Silence für AppDown. {{do again}} und lege die Silence nur auf alertmanager-2 an.
  - en: alertmanager-1 sent no notification about the app.
    de: alertmanager-1 hat keine Benachrichtigung über die App gesendet.
  - en: Only alertmanager-2 should have the silence.
    de: Nur alertmanager-2 soll die Silence haben.
  - en: '{{do silence alertmanager-2 alertname=AppDown 2h}}. The matcher is `alertname="AppDown"`.'
    de: '{{do silence alertmanager-2 alertname=AppDown 2h}}. Der Matcher ist `alertname="AppDown"`.'
  - en: Restore the link
    de: Die Verbindung wiederherstellen
  - en: The silence is on one side, and the other side has already notified. {{do heal alertmanager-1 alertmanager-2}}. Watch the silences of both Alertmanagers, and the webhook.
    de: Die Silence ist auf der einen Seite, und die andere hat schon benachrichtigt. {{do heal alertmanager-1 alertmanager-2}}. Beobachte die Silences beider Alertmanager und den Webhook.
  - en: Once the link is back, the silence reaches the other side by itself.
    de: Ist die Verbindung zurück, erreicht die Silence die andere Seite von selbst.
  - en: What alertmanager-1 learns
    de: Was alertmanager-1 erfährt
  - en: alertmanager-1 received the silence {{elapsed}} after you restored the link. It has the same ID on both sides. On a real network it can arrive seconds later, because TCP waits before it tries again.
    de: alertmanager-1 bekam die Silence {{elapsed}} nach dem Wiederherstellen der Verbindung. Sie hat auf beiden Seiten dieselbe ID. In einem echten Netz kann sie Sekunden später ankommen, weil TCP vor dem nächsten Versuch wartet.
  - en: alertmanager-1 has not received the silence. Restore the link in both directions.
    de: alertmanager-1 hat die Silence nicht bekommen. Stelle die Verbindung in beiden Richtungen wieder her.
  - en: Whether “resolved” arrives now
    de: Ob „resolved“ jetzt ankommt
  - en: Whether “resolved” arrives
    de: Ob „resolved“ ankommt
  - en: Whether the webhook is notified again
    de: Ob der Webhook noch einmal benachrichtigt wird
  - en: The notification that was sent is neither repeated nor taken back.
    de: Die gesendete Benachrichtigung wird weder wiederholt noch zurückgenommen.
  - en: The webhook received another notification.
    de: Der Webhook hat eine weitere Benachrichtigung bekommen.
  - en: Start the app again
    de: Die App wieder starten
  - en: "{{do start app}}. Watch the webhook for {{two_ticks}}. Does it learn that the app is back?"
    de: "{{do start app}}. Beobachte den Webhook {{two_ticks}} lang. Erfährt er, dass die App wieder da ist?"
  - en: While the silence lasts, the webhook does not learn that the app is back.
    de: Solange die Silence gilt, erfährt der Webhook nicht, dass die App zurück ist.
  - en: Nothing came. A silence also holds back the “resolved” notification.
    de: Es kam nichts. Eine Silence hält auch die Benachrichtigung „resolved“ zurück.
  - en: The webhook received “resolved”, because the silence had already ended. {{do again}}, and leave the silence as it is.
    de: Der Webhook bekam „resolved“, weil die Silence schon beendet war. {{do again}} und lass die Silence, wie sie ist.
  - en: The webhook received “resolved”. {{do again}}, and only start app.
    de: Der Webhook hat „resolved“ bekommen. {{do again}} und starte nur app.
  - en: Expire the silence
    de: Die Silence beenden
  - en: |-
      Prometheus resends a resolved alert for 15 minutes, even when it has no firing alerts.

      1. End the silence on either Alertmanager: {{do expire NODE}}.
      2. Watch the webhook.
    de: |-
      Prometheus schickt einen beendeten Alarm 15 Minuten lang weiter, auch wenn bei ihm kein Alarm feuert.

      1. Beende die Silence auf einem der beiden Alertmanager. {{do expire NODE}}.
      2. Beobachte den Webhook.
  - en: If the silence ends soon enough, “resolved” still arrives.
    de: Endet die Silence früh genug, kommt „resolved“ doch noch an.
  - en: “Resolved” came {{elapsed}} after the silence ended. Prometheus resends a resolved alert for 15 minutes, so it was still in time.
    de: „Resolved“ kam {{elapsed}} nach dem Ende der Silence. Prometheus sendet einen beendeten Alarm 15 Minuten lang immer wieder, das hat noch gereicht.
  - en: The app is stopped, so its alert is still firing. Start it.
    de: Die App ist gestoppt, also feuert ihr Alarm noch. Starte sie.
  - en: The open incident
    de: Der offene Vorfall
  - en: Imagine the next incident. The on-call engineer is notified. Then somebody silences the alert for two hours. The app is back after ten minutes. Prometheus resends a resolved alert for 15 minutes only.
    de: Stell dir den nächsten Vorfall vor. Die Bereitschaft wird benachrichtigt. Danach schaltet jemand den Alarm zwei Stunden lang stumm. Die App ist nach zehn Minuten wieder da. Prometheus schickt einen beendeten Alarm nur 15 Minuten lang weiter.
  - en: If a silence lasts much longer than its alert, “resolved” never arrives.
    de: Dauert eine Silence viel länger als ihr Alarm, kommt „resolved“ nie an.
  - en: Who closes it?
    de: Wer schließt ihn?
  - en: The incident is still shown as open. Who closes it?
    de: Der Vorfall wird noch als offen angezeigt. Wer schließt ihn?
  - en: The engineer, because no “resolved” ever arrives
    de: Die Bereitschaft, weil nie ein „resolved“ ankommt
  - en: The “resolved” notification, once the silence ends
    de: Die Benachrichtigung „resolved“, sobald die Silence endet
  - en: The Alertmanagers, when they compare their logs
    de: Die Alertmanager, wenn sie ihre Protokolle vergleichen
  - en: Prometheus resends a resolved alert for 15 minutes only. The silence lasts much longer.
    de: Prometheus sendet einen beendeten Alarm nur 15 Minuten lang. Die Silence dauert viel länger.
  - en: Their notification logs agree already. They do not send “resolved” because of that.
    de: Ihre Benachrichtigungsprotokolle stimmen schon überein. Deswegen senden sie kein „resolved“.
  - en: Right. If you silence an alert after its notification was sent, close the incident yourself.
    de: Richtig. Wenn du einen schon gemeldeten Alarm stummschaltest, schließe den Vorfall selbst.
  - en: |-
      A silence that is created during a split exists on one side only, so the other side still notifies. When the link is restored, both sides have the silence.

      A silence also holds back “resolved”. If it ends more than 15 minutes after the alert has ended, “resolved” never arrives. Close such an incident yourself.
    de: |-
      Eine Silence, die während einer Trennung angelegt wird, gibt es nur auf einer Seite. Die andere Seite benachrichtigt also weiter. Ist die Verbindung wieder da, haben beide Seiten die Silence.

      Eine Silence hält auch „resolved“ zurück. Endet sie mehr als 15 Minuten nach dem Ende des Alarms, kommt „resolved“ nie an. Schließe so einen Vorfall selbst.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: alertmanager-2 is not running, so its silence makes no difference. {{do again}}.
    de: alertmanager-2 läuft nicht, also ändert seine Silence nichts. {{do again}}.
  - en: alertmanager-2 has the alert, too
    de: alertmanager-2 hat den Alarm auch
  - en: prometheus-1 sends its alerts to both Alertmanagers.
    de: prometheus-1 schickt seine Alarme an beide Alertmanager.
  - en: alertmanager-2 has not received the alert. {{do again}}, and check that its link to prometheus-1 is not cut.
    de: alertmanager-2 hat den Alarm nicht bekommen. {{do again}} und prüfe, dass seine Verbindung zu prometheus-1 nicht getrennt ist.
  - en: What alertmanager-2 does
    de: Was alertmanager-2 tut
  - en: alertmanager-2 sent nothing, because it has the silence. The silence could not cross the cut link, so it does not hold back alertmanager-1.
    de: alertmanager-2 hat nichts gesendet, weil er die Silence hat. Sie kam nicht über die getrennte Verbindung, also hält sie alertmanager-1 nicht zurück.
  - en: “Resolved” came too late, because the app was stopped. {{do again}} and leave the app running.
    de: „Resolved“ kam zu spät, weil die App gestoppt war. {{do again}} und lass die App laufen.
  - en: No “resolved” notification came. It comes only if all silences for AppDown end within 15 minutes after the alert. {{do again}}.
    de: Es kam kein „resolved“. Es kommt nur, wenn alle Silences für AppDown binnen 15 Minuten nach dem Alarm enden. {{do again}}.
  - en: alertmanager-1 has not received the alert. {{do again}}. If its link to prometheus-1 is cut, restore it before you stop app.
    de: alertmanager-1 hat den Alarm nicht bekommen. {{do again}}. Ist seine Verbindung zu prometheus-1 getrennt, stelle sie wieder her, bevor du app stoppst.
  - en: The app is running again, but the next step needs it stopped. {{do again}}, and only restore the link.
    de: Die App läuft wieder, aber der nächste Schritt braucht sie gestoppt. {{do again}} und stelle nur die Verbindung wieder her.
  - en: The app is not running, so its alert is not resolved. Start it, and leave it running.
    de: Die App läuft nicht, also wird ihr Alarm nicht „resolved“. Starte sie und lass sie laufen.
  - en: Gossip uses the link between the two Alertmanagers. {{do faults}} to see how to cut it.
    de: Gossip nutzt die Verbindung zwischen den beiden Alertmanagern. {{do faults}}, um zu sehen, wie du sie trennst.
  - en: Stop the app
    de: Die App stoppen
  - en: Create a silence during a split
    de: Eine Silence während einer Trennung
  - en: |-
      The network between the Alertmanagers fails, just as you begin to work on the app.

      1. {{do partition alertmanager-1 alertmanager-2}}. The lab pauses.
      2. Silence `alertname="AppDown"` on one side: {{do silence alertmanager-2 alertname=AppDown 2h}}.
      3. {{do continue}}, and watch the link.
    de: |-
      Das Netz zwischen den Alertmanagern fällt aus, gerade als du an der App zu arbeiten beginnst.

      1. {{do partition alertmanager-1 alertmanager-2}}. Das Lab hält an.
      2. Schalte `alertname="AppDown"` auf einer Seite stumm. {{do silence alertmanager-2 alertname=AppDown 2h}}.
      3. {{do continue}} und beobachte die Verbindung.
  - en: The cut drops only packets. alertmanager-2 keeps the silence, but cannot share it.
    de: Verloren gehen nur Pakete. alertmanager-2 behält die Silence, kann sie aber nicht weitergeben.
  - en: The link is cut, and neither Alertmanager has noticed yet. Create the silence on alertmanager-2 now, then {{do continue}}.
    de: Die Verbindung ist getrennt, und noch hat es kein Alertmanager bemerkt. Leg jetzt die Silence auf alertmanager-2 an und {{do continue}}.
  - en: Where the silence arrives
    de: Wo die Silence ankommt
  - en: Only alertmanager-2 has the silence. The cut drops the gossip packets that would copy it.
    de: Nur alertmanager-2 hat die Silence. Die Trennung verwirft die Gossip-Pakete, die sie kopieren würden.
  - en: Both Alertmanagers have a silence for AppDown. {{do again}}, and cut the link before you create it.
    de: Beide Alertmanager haben eine Silence für AppDown. {{do again}} und trenne die Verbindung, bevor du sie anlegst.
  - en: alertmanager-2 has a silence, but it does not match the alert about app. Create one for alertname="AppDown".
    de: alertmanager-2 hat eine Silence, aber sie passt nicht zum Alarm über app. Leg eine für alertname="AppDown" an.
  - en: The Alertmanagers notice the split
    de: Die Alertmanager bemerken die Trennung
  - en: The link is still cut, and only **alertmanager-2** has the silence. Next, the app goes down. Both Alertmanagers receive the alert from **prometheus-1**.
    de: Die Verbindung ist noch getrennt, und nur **alertmanager-2** hat die Silence. Als Nächstes fällt die App aus. Beide Alertmanager bekommen den Alarm von **prometheus-1**.
  - en: "{{do stop app}}. Watch both Alertmanagers and **webhook**."
    de: "{{do stop app}}. Beobachte beide Alertmanager und **webhook**."
  - en: A silence works only on the Alertmanagers that have it.
    de: Eine Silence wirkt nur auf den Alertmanagern, die sie haben.
  - en: alertmanager-1 has a silence for AppDown, too. {{do again}}, and only stop the app.
    de: Auch alertmanager-1 hat eine Silence für AppDown. {{do again}} und stopp nur die App.
  - en: alertmanager-2 has no active silence for AppDown. {{do again}}, and leave the silence as it is.
    de: alertmanager-2 hat keine aktive Silence für AppDown. {{do again}} und lass die Silence, wie sie ist.
  - en: alertmanager-2 notified, or did not have the silence all the time. {{do again}}, and only stop the app.
    de: alertmanager-2 hat benachrichtigt oder hatte die Silence nicht die ganze Zeit. {{do again}} und stopp nur die App.
  - en: "Compare two times: when Prometheus stops sending “resolved”, and when the silence ends."
    de: "Vergleiche zwei Zeiten: wann Prometheus aufhört, „resolved“ zu schicken, und wann die Silence endet."
  - en: A silence for AppDown is still active. Expire it.
    de: Eine Silence für AppDown ist noch aktiv. Beende sie.
  - en: A silence works only where it has arrived, and it holds back “resolved”, too.
    de: Eine Silence wirkt nur dort, wo sie angekommen ist, und sie hält auch „resolved“ zurück.
  - en: The app is about to fail, and both Alertmanagers will receive its alert.
    de: Gleich fällt die App aus, und beide Alertmanager werden ihren Alarm erhalten.
  - en: Suppose that an alert is silenced for two hours, and the app is back after ten minutes.
    de: Angenommen, ein Alarm ist für zwei Stunden stummgeschaltet, und die App ist nach zehn Minuten zurück.
  - en: The same alert is `active` on alertmanager-1 and `suppressed` on alertmanager-2. Only that one has the silence.
    de: Derselbe Alarm ist auf alertmanager-1 `active` und auf alertmanager-2 `suppressed`. Nur dieser hat die Silence.
  - en: "You silenced the alert.\nThe phone rings anyway."
    de: "Du hast eine Silence angelegt.\nDas Telefon klingelt trotzdem."
  - en: Why did the silence not work?
    de: Warum hat die Silence nicht gewirkt?
  - en: Ask who has been paged during planned work. People suspect a typo in the matcher, but here it is correct.
    de: Frag, wer schon bei geplanten Arbeiten alarmiert wurde. Viele vermuten einen Tippfehler im Matcher, aber hier stimmt er.
  - en: Two Alertmanagers name each other as peers, on port 9094.
    de: Zwei Alertmanager nennen einander als Peer, auf Port 9094.
  - en: Silences travel between these ports by gossip. Many imagine a shared database, but each Alertmanager has its own copy.
    de: Silences reisen per Gossip zwischen diesen Ports. Viele denken an eine gemeinsame Datenbank, aber jeder Alertmanager hat seine eigene Kopie.
  - en: Before planned work, check the silence on every Alertmanager. Letting it run out seems harmless, but can leave an incident open.
    de: Prüfe die Silence vor geplanten Arbeiten auf jedem Alertmanager. Sie auslaufen zu lassen wirkt harmlos, kann aber einen Vorfall offen lassen.
  - en: We will cut their link, and then silence AppDown on alertmanager-2.
    de: Wir werden ihre Verbindung trennen und dann auf alertmanager-2 eine Silence für AppDown anlegen.
  - en: Ask whether the request will fail. People expect an error, but Alertmanager does not wait for its peers.
    de: Frag, ob die Anfrage scheitern wird. Viele erwarten einen Fehler, aber Alertmanager wartet nicht auf seine Peers.
  - en: Only alertmanager-2 has the silence. It could not cross the cut link.
    de: Nur alertmanager-2 hat die Silence. Sie kam nicht über die getrennte Verbindung.
  - en: Its web page shows the silence as active. People take that for the state of the whole cluster.
    de: Seine Webseite zeigt die Silence als aktiv. Viele halten das für den Zustand des ganzen Clusters.
  - en: "Only alertmanager-2 has the silence.\nIs that enough?"
    de: "Nur alertmanager-2 hat die Silence.\nGenügt das?"
  - en: Let the room vote. Some say neither, because they take a silence for a veto.
    de: Lass abstimmen. Manche sagen keiner, weil sie eine Silence für ein Veto halten.
  - en: We will stop the app for our planned work.
    de: Wir werden die App für unsere geplante Arbeit stoppen.
  - en: Many think that a silence keeps the rule from firing. Prometheus knows nothing about silences.
    de: Viele glauben, eine Silence hindere die Regel am Feuern. Prometheus weiß nichts von Silences.
  - en: The alert fires, and both Alertmanagers have it.
    de: Der Alarm feuert, und beide Alertmanager haben ihn.
  - en: A silence does not refuse an alert. Each Alertmanager checks its own silences before it notifies.
    de: Eine Silence weist keinen Alarm ab. Jeder Alertmanager prüft seine eigenen Silences, bevor er benachrichtigt.
  - en: The alert is silenced on alertmanager-2, but alertmanager-1 has notified.
    de: Auf alertmanager-2 ist der Alarm stummgeschaltet, aber alertmanager-1 hat benachrichtigt.
  - en: Somebody will say that we chose the wrong Alertmanager. With the silence on alertmanager-1, the other one would have notified.
    de: Jemand wird sagen, wir hätten den falschen Alertmanager gewählt. Mit der Silence auf alertmanager-1 hätte der andere benachrichtigt.
  - en: We will restore the link.
    de: Wir werden die Verbindung wiederherstellen.
  - en: Ask which side wins. Some fear that the side without the silence deletes it.
    de: Frag, welche Seite gewinnt. Manche fürchten, dass die Seite ohne Silence sie löscht.
  - en: The peers merge their silences. That does not take back the notification, so the incident stays open.
    de: Die Peers führen ihre Silences zusammen. Das nimmt die Benachrichtigung nicht zurück, der Vorfall bleibt also offen.
  - en: Both now silence the alert. We will start the app again.
    de: Jetzt schalten beide den Alarm stumm. Wir werden die App wieder starten.
  - en: Ask whether “resolved” will arrive. Most people say yes, because “firing” did.
    de: Frag, ob „resolved“ ankommen wird. Die meisten sagen ja, weil „firing“ ankam.
  - en: A silence holds back “resolved”, too. People blame the split, but a healthy cluster does the same.
    de: Eine Silence hält auch „resolved“ zurück. Viele geben der Trennung die Schuld, aber ein gesunder Cluster tut dasselbe.
  - en: We will end the silence on alertmanager-1.
    de: Wir werden die Silence auf alertmanager-1 beenden.
  - en: We created it on the other one. A silence does not belong to one Alertmanager, so any peer can end it.
    de: Angelegt haben wir sie auf dem anderen. Eine Silence gehört keinem Alertmanager, also kann jeder Peer sie beenden.
  - en: "“Resolved” was silenced at first. It arrives only now, long after the app started."
    de: "„Resolved“ war zuerst stummgeschaltet. Es kommt erst jetzt an, lange nach dem Start der App."
  - en: It looks as if Alertmanager had queued the notification. In fact, Prometheus resends a resolved alert for 15 minutes.
    de: Es sieht aus, als hätte Alertmanager die Benachrichtigung aufgehoben. Tatsächlich wiederholt Prometheus einen beendeten Alarm 15 Minuten lang.
  - en: What if the silence lasts longer?
    de: Was, wenn die Silence länger dauert?
  - en: Let the room vote. After the last timeline, most people expect “resolved” when the silence ends.
    de: Lass abstimmen. Nach der letzten Zeitleiste erwarten die meisten „resolved“ am Ende der Silence.
  - en: Prometheus resends “resolved” for only 15 minutes.
    de: Prometheus wiederholt „resolved“ nur 15 Minuten lang.
  - en: After two hours, nothing is left to send. People check `send_resolved`, but that setting cannot help.
    de: Nach zwei Stunden gibt es nichts mehr zu senden. Viele prüfen `send_resolved`, aber diese Einstellung hilft nicht.
  - en: A silence hides other alerts than AppDown, too. Expire it, and silence only alertname="AppDown".
    de: Eine Silence verbirgt auch andere Alarme als AppDown. Beende sie und schalte nur alertname="AppDown" stumm.
