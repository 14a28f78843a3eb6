language: de
made_by: model
texts:
  - en: Restart a cluster step by step
    de: Ein Cluster Schritt für Schritt neu starten
  - en: Restart all Alertmanagers while alerts are firing, without a false notification
    de: Alle Alertmanager neu starten, während Alarme feuern, ohne eine falsche Benachrichtigung
  - en: Know what a restarted Alertmanager still has, and what Prometheus has to send again
    de: Wissen, was ein neu gestarteter Alertmanager noch hat und was Prometheus noch einmal senden muss
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: both Prometheus servers scrape both apps
    de: beide Prometheus-Server scrapen beide Apps
  - en: Break the first app
    de: Die erste App fällt aus
  - en: The webhook is notified of AppDown
    de: Der Webhook wird über AppDown benachrichtigt
  - en: '{{from}} sent the notification {{elapsed}} after the stop.'
    de: '{{from}} hat die Benachrichtigung {{elapsed}} nach dem Stopp gesendet.'
  - en: You stopped app-2. This step needs app-1. Start app-2 again, then stop app-1.
    de: Du hast app-2 gestoppt. Hier geht es um app-1. Starte app-2 wieder und stoppe dann app-1.
  - en: No notification about AppDown arrived. {{do again}}.
    de: Es kam keine Benachrichtigung über AppDown. {{do again}}.
  - en: Both Alertmanagers hold back PageSlow
    de: Beide Alertmanager halten PageSlow zurück
  - en: PageSlow is firing, but nobody is notified. One notification is enough for one problem.
    de: PageSlow feuert, aber niemand wird benachrichtigt. Für ein Problem reicht eine Benachrichtigung.
  - en: PageSlow is not suppressed on both Alertmanagers. {{do again}}.
    de: PageSlow ist nicht auf beiden Alertmanagern unterdrückt. {{do again}}.
  - en: What will the webhook receive?
    de: Was bekommt der Webhook?
  - en: Tonight both Alertmanagers get a new version. You restart them one after the other, so one is always running. **app-1** is still down.
    de: Heute Nacht bekommen beide Alertmanager eine neue Version. Du startest sie nacheinander neu, also läuft immer einer. **app-1** ist noch ausgefallen.
  - en: Your prediction
    de: Deine Vorhersage
  - en: Which notification will the webhook receive?
    de: Welche Benachrichtigung bekommt der Webhook?
  - en: 'None'
    de: Keine
  - en: AppDown once more
    de: Noch einmal AppDown
  - en: PageSlow
    de: PageSlow
  - en: Noted. Let's try it.
    de: Notiert. Probieren wir es aus.
  - en: See how often AppDown arrives
    de: Wie oft kommt AppDown?
  - en: AppDown arrives at alertmanager-2
    de: AppDown kommt bei alertmanager-2 an
  - en: AppDown did not arrive. {{do again}}.
    de: AppDown ist nicht angekommen. {{do again}}.
  - en: Restart alertmanager-2
    de: alertmanager-2 neu starten
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: '{{from}} sent PageSlow after its start. It was ready to notify, but had not received AppDown again.'
    de: '{{from}} hat PageSlow nach seinem Start gesendet. Er durfte schon benachrichtigen, hatte AppDown aber noch nicht wieder erhalten.'
  - en: No Alertmanager is running, so nobody can notify. {{do again}}, and restart only alertmanager-2.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}} und starte nur alertmanager-2 neu.
  - en: app-1 is running again, so there is no alert. {{do again}}.
    de: app-1 läuft wieder, also gibt es keinen Alarm. {{do again}}.
  - en: You changed the file of an Alertmanager, but this step needs only a restart. {{do again}}, and restart alertmanager-2 during the pause.
    de: Du hast die Datei eines Alertmanagers geändert, aber dieser Schritt braucht nur einen Neustart. {{do again}}, und starte alertmanager-2 während der Pause neu.
  - en: You restarted alertmanager-1. {{do again}}, and restart alertmanager-2.
    de: Du hast alertmanager-1 neu gestartet. {{do again}}, und nimm alertmanager-2.
  - en: You restarted alertmanager-1 as well, so it may have sent PageSlow first. {{do again}}, and restart only alertmanager-2.
    de: Du hast auch alertmanager-1 neu gestartet. Vielleicht hat er PageSlow zuerst gesendet. {{do again}}, und starte nur alertmanager-2 neu.
  - en: alertmanager-2 sent no PageSlow in time. It sends one only if it is ready before AppDown arrives again. {{do again}}, and restart it during the pause.
    de: alertmanager-2 hat PageSlow nicht rechtzeitig gesendet. Das tut er nur, wenn er bereit ist, bevor AppDown wieder ankommt. {{do again}} und starte ihn während der Pause neu.
  - en: AppDown has just arrived and comes again in {{slow}}. {{do restart alertmanager-2}} now, then {{do continue}}.
    de: "AppDown ist gerade angekommen und kommt in {{slow}} wieder. Jetzt ist der Moment: {{do restart alertmanager-2}}. Dann {{do continue}}."
  - en: After a restart, Alertmanager waits {{settling}} before it notifies. AppDown must not arrive in that time.
    de: Nach einem Neustart wartet Alertmanager {{settling}}, bevor er benachrichtigt. In dieser Zeit darf AppDown nicht ankommen.
  - en: You restarted only **alertmanager-2**. Its peer, **alertmanager-1**, kept running.
    de: Du hast nur **alertmanager-2** neu gestartet. Sein Peer **alertmanager-1** lief weiter.
  - en: The healthy Alertmanager
    de: Der andere Alertmanager
  - en: Why did alertmanager-1 not prevent the notification?
    de: Warum hat alertmanager-1 die Benachrichtigung nicht verhindert?
  - en: It sent AppDown to its peer too late
    de: Er schickte AppDown zu spät an seinen Peer
  - en: It lost AppDown when its peer left
    de: Er verlor AppDown, als sein Peer ging
  - en: Alertmanagers gossip silences and sent notifications, but never alerts. Faster gossip would change nothing.
    de: Per Gossip teilen Alertmanager Silences und gesendete Benachrichtigungen, aber nie Alarme. Schnelleres Gossip würde nichts ändern.
  - en: alertmanager-1 still has AppDown. {{do alerts alertmanager-1}} to see it.
    de: alertmanager-1 hat AppDown noch. {{do alerts alertmanager-1}}, um es zu sehen.
  - en: Yes. alertmanager-1 sent nothing, so the notification log had no entry for PageSlow. alertmanager-2 found no entry and notified.
    de: Ja. alertmanager-1 hat nichts gesendet, also stand PageSlow nicht im Benachrichtigungsprotokoll. alertmanager-2 fand keinen Eintrag und benachrichtigte.
  - en: Break the second app
    de: Die zweite App fällt aus
  - en: 'PageSlow for app-1 is in the notification log now, so it is not sent again soon. Use the other app for the next try: {{do stop app-2}}. Wait until both Alertmanagers hold back its PageSlow.'
    de: 'PageSlow für app-1 steht jetzt im Benachrichtigungsprotokoll und wird so bald nicht wieder gesendet. Nimm für den nächsten Versuch die andere App: {{do stop app-2}}. Warte, bis beide Alertmanager ihr PageSlow zurückhalten.'
  - en: The situation is the same as before the first restart.
    de: Jetzt ist es wieder so wie vor dem ersten Neustart.
  - en: PageSlow for app-2 is not suppressed on both Alertmanagers. {{do again}}.
    de: PageSlow für app-2 ist nicht auf beiden Alertmanagern unterdrückt. {{do again}}.
  - en: Restart alertmanager-2 safely
    de: alertmanager-2 sicher neu starten
  - en: alertmanager-2 waits long enough
    de: alertmanager-2 wartet lange genug
  - en: The Alertmanager notifies only after every rule has sent its alerts again.
    de: Der Alertmanager benachrichtigt erst, wenn die Alarme aller Regeln wieder da sind.
  - en: The flag is set, but alertmanager-2 is still running without it. {{do restart alertmanager-2}}.
    de: Das Flag ist gesetzt, aber alertmanager-2 läuft noch ohne. {{do restart alertmanager-2}}.
  - en: The delay is too short. AppDown comes only every {{slow}}, so the delay has to be longer.
    de: Die Wartezeit ist zu kurz. AppDown kommt nur alle {{slow}}, sie muss also länger sein.
  - en: You set the flag on alertmanager-1. Set it on alertmanager-2 first. The other one follows in the next step.
    de: Du hast das Flag bei alertmanager-1 gesetzt. Beginne mit alertmanager-2. Der andere folgt im nächsten Schritt.
  - en: alertmanager-2 started without --dispatch.start-delay. Add the flag, then restart it once more.
    de: alertmanager-2 ist ohne --dispatch.start-delay gestartet. Füge das Flag hinzu und starte ihn noch einmal neu.
  - en: alertmanager-2 does not have the flag --dispatch.start-delay yet.
    de: alertmanager-2 hat das Flag --dispatch.start-delay noch nicht.
  - en: The start delay prevents a false notification
    de: Die Startverzögerung verhindert eine falsche Benachrichtigung
  - en: Without a delay that is long enough, this does not count. Set the flag first, then restart alertmanager-2.
    de: Ohne eine ausreichend lange Wartezeit zählt das nicht. Setze zuerst das Flag, dann starte alertmanager-2 neu.
  - en: An app is running again, so its alerts are resolved. {{do again}}, and leave both apps stopped.
    de: Eine App läuft wieder, also sind ihre Alarme vorbei. {{do again}}, und lass beide Apps gestoppt.
  - en: The webhook received a notification. {{do again}}.
    de: Der Webhook hat eine Benachrichtigung erhalten. {{do again}}.
  - en: Add a new flag, and keep the others. Alertmanager reads its flags only when it starts.
    de: Füge ein neues Flag hinzu und behalte die anderen. Alertmanager liest seine Flags nur beim Start.
  - en: Restart alertmanager-1 safely
    de: alertmanager-1 sicher neu starten
  - en: alertmanager-1 waits long enough
    de: alertmanager-1 wartet lange genug
  - en: The flag is set, but alertmanager-1 is still running without it. {{do restart alertmanager-1}}.
    de: Das Flag ist gesetzt, aber alertmanager-1 läuft noch ohne. {{do restart alertmanager-1}}.
  - en: alertmanager-1 started without --dispatch.start-delay. Add the flag, then restart it once more.
    de: alertmanager-1 ist ohne --dispatch.start-delay gestartet. Füge das Flag hinzu und starte ihn noch einmal neu.
  - en: alertmanager-1 does not have the flag --dispatch.start-delay yet.
    de: alertmanager-1 hat das Flag --dispatch.start-delay noch nicht.
  - en: With the start delay, this restart sent no false notification, although two apps were down.
    de: Mit der Startverzögerung löste dieser Neustart keine falsche Benachrichtigung aus, obwohl zwei Apps ausgefallen waren.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}, and restart only alertmanager-1.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}} und starte nur alertmanager-1 neu.
  - en: Without a delay that is long enough, this does not count. Set the flag first, then restart alertmanager-1.
    de: Ohne eine ausreichend lange Wartezeit zählt das nicht. Setze zuerst das Flag, dann starte alertmanager-1 neu.
  - en: What does the flag cost?
    de: Was kostet das Flag?
  - en: An alert during the delay
    de: Ein Alarm während der Wartezeit
  - en: Who sends the notification?
    de: Wer sendet die Benachrichtigung?
  - en: The other Alertmanager, during the delay
    de: Der andere Alertmanager, während der Verzögerung
  - en: The other Alertmanager
    de: Der andere Alertmanager
  - en: The other Alertmanager, after the delay
    de: Der andere Alertmanager, nach der Verzögerung
  - en: The restarted Alertmanager, after the delay
    de: Der neu gestartete Alertmanager, nach der Verzögerung
  - en: Only the restarted Alertmanager is quiet. That is why you restart them one after the other.
    de: Nur der neu gestartete Alertmanager ist still. Deshalb startest du sie nacheinander neu.
  - en: Prometheus sends every alert to both Alertmanagers, whether they notify or not.
    de: Prometheus sendet jeden Alarm an beide Alertmanager, ob sie benachrichtigen oder nicht.
  - en: Yes. But if you restart both at the same time, nobody notifies until the delay is over.
    de: Ja. Startest du aber beide gleichzeitig neu, benachrichtigt niemand, bis die Wartezeit vorbei ist.
  - en: Both Alertmanagers are stopped, so nobody can notify. Start both, then restart only alertmanager-2.
    de: Beide Alertmanager sind gestoppt, also kann niemand benachrichtigen. Starte beide und dann nur alertmanager-2 neu.
  - en: alertmanager-2 is not running, so this proves nothing. Start it, and leave it running.
    de: alertmanager-2 läuft nicht, also beweist das nichts. Starte ihn und lass ihn laufen.
  - en: alertmanager-1 is not running, so this proves nothing. Start it, and leave it running.
    de: alertmanager-1 läuft nicht, also beweist das nichts. Starte ihn und lass ihn laufen.
  - en: AppDown came back during the start delay, so alertmanager-2 holds back PageSlow.
    de: AppDown kam während der Startverzögerung zurück, also hält alertmanager-2 PageSlow zurück.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever Alertmanager was killed.
    de: Jeder Alarm kam einmal an, egal welcher Alertmanager abgeschossen wurde.
  - en: Both Alertmanagers now run with the flag.
    de: Beide Alertmanager laufen jetzt mit dem Flag.
  - en: This check begins again when the Alertmanager has restarted with the new flag.
    de: Diese Prüfung beginnt neu, sobald der Alertmanager mit dem neuen Flag gestartet ist.
  - en: alertmanager-2 is down and cannot notify. Restart alertmanager-1 only while alertmanager-2 is running and its start delay is over.
    de: alertmanager-2 läuft nicht und kann nicht benachrichtigen. Starte alertmanager-1 erst neu, wenn alertmanager-2 läuft und seine Startverzögerung vorbei ist.
  - en: alertmanager-2 is in its start delay and cannot notify. Wait until that delay is over, then restart alertmanager-1.
    de: alertmanager-2 ist in seiner Startverzögerung und kann nicht benachrichtigen. Warte sie ab und starte dann alertmanager-1 neu.
  - en: alertmanager-1 runs with the flag, but its last restart does not count for this step. Restart it once more.
    de: alertmanager-1 läuft mit dem Flag, aber sein letzter Neustart zählt für diesen Schritt nicht. Starte ihn noch einmal neu.
  - en: |-
      Restart **alertmanager-1** only when the start delay of **alertmanager-2** is over, and the two see each other again.

      1. Add the flag `--dispatch.start-delay` with the value `{{delay}}`: {{do flag alertmanager-1 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-1}}.
    de: |-
      Starte **alertmanager-1** erst neu, wenn die Startverzögerung von **alertmanager-2** vorbei ist und die beiden einander wieder sehen.

      1. Füge das Flag `--dispatch.start-delay` mit dem Wert `{{delay}}` hinzu: {{do flag alertmanager-1 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-1}}.
  - en: During its start delay, an Alertmanager sends no notifications. Suppose that you restart one of the two, and a third app fails during that delay.
    de: Während seiner Startverzögerung sendet ein Alertmanager keine Benachrichtigungen. Nimm an, du startest einen der zwei neu, und in dieser Zeit fällt eine dritte App aus.
  - en: alertmanager-1 started with its silences and its notification log, but without any alerts.
    de: alertmanager-1 ist mit seinen Silences und seinem Benachrichtigungsprotokoll gestartet, aber ohne Alarme.
  - en: alertmanager-2 started with its silences and its notification log, but without any alerts.
    de: alertmanager-2 ist mit seinen Silences und seinem Benachrichtigungsprotokoll gestartet, aber ohne Alarme.
  - en: "{{do stop app-1}}. Two rules watch this app: **AppDown** (critical) is evaluated only every {{slow}}, **PageSlow** (warning) more often. While AppDown is firing, the Alertmanagers hold back PageSlow for the same app. This is called *inhibition*."
    de: "{{do stop app-1}}. Zwei Regeln überwachen diese App: **AppDown** (kritisch) wird nur alle {{slow}} ausgewertet, **PageSlow** (Warnung) öfter. Solange AppDown feuert, halten die Alertmanager PageSlow für dieselbe App zurück. Das heißt *Inhibition*."
  - en: Seconds since the last evaluation
    de: Sekunden seit der letzten Auswertung
  - en: "Prometheus evaluates AppDown every {{slow}}, and sends it then. Each tooth of the sawtooth line is one such wait. In between, only PageSlow arrives."
    de: "Prometheus wertet AppDown alle {{slow}} aus und schickt den Alarm dann. Jeder Zahn der Sägezahnlinie ist eine solche Wartezeit. Dazwischen kommt nur PageSlow."
  - en: |-
      Restart **alertmanager-2** at the worst moment: right after AppDown has arrived.

      1. Wait until the next AppDown arrives. The lab pauses there by itself.
      2. {{do restart alertmanager-2}}.
      3. {{do continue}}, and watch the webhook.
    de: |-
      Starte **alertmanager-2** im ungünstigsten Moment neu: gleich nachdem AppDown angekommen ist.

      1. Warte, bis das nächste AppDown ankommt. Das Lab hält dort von selbst an.
      2. {{do restart alertmanager-2}}.
      3. {{do continue}} und beobachte den Webhook.
  - en: It never sends AppDown to its peer
    de: Er schickt AppDown nie an seinen Peer
  - en: Inhibition holds back the symptom while its cause is firing.
    de: Inhibition hält das Symptom zurück, solange seine Ursache feuert.
  - en: Prometheus resends an alert only when it evaluates the rule.
    de: Prometheus sendet einen Alarm nur dann erneut, wenn es die Regel auswertet.
  - en: A restart can let an inhibited alert through.
    de: Ein Neustart kann einen unterdrückten Alarm durchlassen.
  - en: Gossip shares silences and the notification log, but never alerts.
    de: Gossip verteilt Silences und das Benachrichtigungsprotokoll, aber nie Alarme.
  - en: Each app's AppDown inhibits the PageSlow of that same app.
    de: Das AppDown jeder App unterdrückt das PageSlow derselben App.
  - en: A start delay gives Prometheus time to resend every alert.
    de: Eine Startverzögerung gibt Prometheus Zeit, jeden Alarm erneut zu senden.
  - en: In a safe rolling restart, each start delay ends before the next restart.
    de: Bei einem sicheren schrittweisen Neustart endet jede Startverzögerung vor dem nächsten Neustart.
  - en: During a start delay, only the other Alertmanager can notify.
    de: Während einer Startverzögerung kann nur der andere Alertmanager benachrichtigen.
  - en: |-
      A restarted Alertmanager has no alerts, so an inhibited one can get through.

      Make the start delay longer than the resend delay plus the longest rule interval. Both are 1 minute by default, so use `135s`.

      Restart one Alertmanager. Wait until both see 2 members and the delay is over, then restart the next one. Different versions may run side by side meanwhile.

      Alertmanager before 0.30 does not have `--dispatch.start-delay`. Restart it right *before* Prometheus sends the slow alert again. With the defaults, that happens every 2 minutes.
    de: |-
      Ein neu gestarteter Alertmanager hat keine Alarme, also kann ein unterdrückter Alarm durchkommen.

      Wähle die Startverzögerung länger als das Resend-Delay plus das längste Regelintervall. Beide sind standardmäßig 1 Minute, nimm also `135s`.

      Starte einen Alertmanager neu. Warte, bis beide 2 Mitglieder sehen und die Verzögerung vorbei ist. Dann kommt der nächste. Verschiedene Versionen dürfen so lange nebeneinander laufen.

      Alertmanager vor 0.30 hat kein `--dispatch.start-delay`. Starte ihn neu, kurz *bevor* Prometheus den langsamen Alarm wieder sendet. Mit den Standardwerten geschieht das alle 2 Minuten.
  - en: A restarted Alertmanager has no alerts. A start delay keeps it quiet until Prometheus has resent them.
    de: Ein neu gestarteter Alertmanager hat keine Alarme. Eine Startverzögerung hält ihn still, bis Prometheus sie erneut gesendet hat.
  - en: alertmanager-2 will be restarted while app-1 is still down.
    de: alertmanager-2 wird neu gestartet, während app-1 noch ausgefallen ist.
  - en: This lists the alerts of alertmanager-2 that are not inhibited. Run it a few times right after the restart, and look for `PageSlow`.
    de: Das listet die Alarme von alertmanager-2, die nicht unterdrückt sind. Führe es gleich nach dem Neustart ein paar Mal aus und achte auf `PageSlow`.
  - en: |-
      After a restart, **alertmanager-2** must stay quiet until AppDown has arrived again. That takes up to {{slow}}, so give it a longer start delay.

      1. Add the flag `--dispatch.start-delay` with the value `{{delay}}`: {{do flag alertmanager-2 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-2}}.

      No notification may arrive for {{quiet}}. The delay must also be short enough to report a new failure in time.
    de: |-
      Nach einem Neustart muss **alertmanager-2** still bleiben, bis AppDown wieder angekommen ist. Das dauert bis zu {{slow}}, gib ihm also eine längere Startverzögerung.

      1. Füge das Flag `--dispatch.start-delay` mit dem Wert `{{delay}}` hinzu: {{do flag alertmanager-2 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-2}}.

      In den nächsten {{quiet}} darf keine Benachrichtigung kommen. Die Verzögerung muss auch kurz genug sein, um einen neuen Ausfall rechtzeitig zu melden.
  - en: "You update Alertmanager.\nYour colleague's phone rings."
    de: "Du aktualisierst Alertmanager.\nDas Telefon deiner Kollegin klingelt."
  - en: Nothing new has failed. Why does a restart notify anybody?
    de: Nichts Neues ist ausgefallen. Warum löst ein Neustart eine Benachrichtigung aus?
  - en: Ask how the room updates its Alertmanagers. Most people believe that one at a time is enough.
    de: Frag, wie die Gruppe ihre Alertmanager aktualisiert. Die meisten glauben, einer nach dem anderen genüge.
  - en: A critical alert inhibits the warnings about the same instance.
    de: Ein kritischer Alarm unterdrückt die Warnungen zur selben Instanz.
  - en: Here AppDown is critical, and PageSlow is a warning. Unlike a silence, an inhibition is neither stored nor shared.
    de: Hier ist AppDown kritisch und PageSlow eine Warnung. Anders als eine Silence wird eine Inhibition weder gespeichert noch geteilt.
  - en: The flag exists since Alertmanager 0.30. Longer is not safer, because you depend on the peer during the delay.
    de: Das Flag gibt es seit Alertmanager 0.30. Länger ist nicht sicherer, denn während der Verzögerung hängt alles am Peer.
  - en: Both Prometheus servers send to both Alertmanagers. We will stop app-1.
    de: Beide Prometheus-Server senden an beide Alertmanager. Wir werden app-1 stoppen.
  - en: People test updates on a quiet cluster. In production, some alert is nearly always firing.
    de: Updates werden gern an einem ruhigen Cluster getestet. In Produktion feuert fast immer irgendein Alarm.
  - en: Two alerts fire, but PageSlow is inhibited. The webhook gets one notification.
    de: Zwei Alarme feuern, aber PageSlow ist unterdrückt. Der Webhook bekommt eine Benachrichtigung.
  - en: One problem causes one notification. Inhibited does not mean gone, because Prometheus keeps sending PageSlow.
    de: Ein Problem ergibt eine Benachrichtigung. Unterdrückt heißt nicht weg, denn Prometheus sendet PageSlow weiter.
  - en: What if one Alertmanager restarts now?
    de: Was, wenn jetzt ein Alertmanager neu startet?
  - en: Let the room vote. Many expect AppDown again, but the notification log survives the restart.
    de: Lass abstimmen. Viele erwarten noch einmal AppDown, aber das Benachrichtigungsprotokoll übersteht den Neustart.
  - en: Prometheus evaluates AppDown only every {{slow}}, and PageSlow much more often.
    de: Prometheus wertet AppDown nur alle {{slow}} aus, PageSlow viel öfter.
  - en: An alert is resent only after an evaluation. Many assume that Alertmanager can ask for alerts, but it has to wait.
    de: Ein Alarm wird nur nach einer Auswertung erneut gesendet. Viele meinen, Alertmanager könne Alarme abfragen, aber er muss warten.
  - en: alertmanager-2 has both alerts. We will restart it.
    de: alertmanager-2 hat beide Alarme. Wir werden ihn neu starten.
  - en: AppDown has just arrived, so this is the worst moment. A persistent volume does not help, because alerts are only in memory.
    de: AppDown kam gerade an, also ist das der schlechteste Moment. Ein persistentes Volume hilft nicht, denn Alarme liegen nur im Speicher.
  - en: Now alertmanager-2 has only PageSlow, so nothing inhibits it there.
    de: Jetzt hat alertmanager-2 nur PageSlow, also wird es dort nicht unterdrückt.
  - en: Ask why alertmanager-1 does not help. Many believe that gossip carries alerts, but it carries only silences and the notification log.
    de: Frag, warum alertmanager-1 nicht hilft. Viele glauben, Gossip übertrage Alarme, aber es sind nur Silences und das Benachrichtigungsprotokoll.
  - en: alertmanager-2 has sent PageSlow, which its peer still inhibits.
    de: alertmanager-2 hat PageSlow gesendet, das sein Peer weiter unterdrückt.
  - en: Deduplication has not failed. Nobody had sent PageSlow, so the notification log had no entry for it.
    de: Die Deduplizierung hat nicht versagt. Niemand hatte PageSlow gesendet, also fehlte der Eintrag im Benachrichtigungsprotokoll.
  - en: After the restart, it waited its turn, found no log entry and notified.
    de: Nach dem Neustart wartete er, fand keinen Protokolleintrag und benachrichtigte.
  - en: All this happened before AppDown arrived again. People rely on `group_wait`, but here it is much shorter than the interval of AppDown.
    de: All das geschah, bevor AppDown wieder ankam. Viele verlassen sich auf `group_wait`, aber das ist hier viel kürzer als das Intervall von AppDown.
  - en: For a second try, we will stop app-2.
    de: Für einen zweiten Versuch werden wir app-2 stoppen.
  - en: Repeating the test with app-1 would prove nothing. Its PageSlow is now in the notification log.
    de: Den Test mit app-1 zu wiederholen, bewiese nichts. Ihr PageSlow steht jetzt im Benachrichtigungsprotokoll.
  - en: PageSlow is inhibited again. We will add a flag to alertmanager-2.
    de: PageSlow ist wieder unterdrückt. Wir werden alertmanager-2 ein Flag hinzufügen.
  - en: Ask what it should wait for after a start. People say its peer, but it needs Prometheus.
    de: Frag, worauf er nach dem Start warten soll. Viele sagen auf seinen Peer, aber er braucht Prometheus.
  - en: We will restart alertmanager-2 with this start delay.
    de: Wir werden alertmanager-2 mit dieser Startverzögerung neu starten.
  - en: It must cover the resend delay plus the longest rule interval. Do not copy the lab's value. With the defaults, use `135s`.
    de: Sie muss das Resend-Delay plus das längste Regelintervall abdecken. Übernimm nicht den Wert des Labs. Nimm mit den Standardwerten `135s`.
  - en: This time, AppDown is back while the start delay still runs.
    de: Diesmal ist AppDown zurück, während die Startverzögerung noch läuft.
  - en: The flag does not make AppDown come sooner. It only postpones the decision until both alerts are there.
    de: Das Flag lässt AppDown nicht früher kommen. Es verschiebt nur die Entscheidung, bis beide Alarme da sind.
  - en: When the start delay ends, the warnings are inhibited. The webhook receives nothing.
    de: Am Ende der Startverzögerung sind die Warnungen unterdrückt. Der Webhook bekommt nichts.
  - en: People fear that alerts are lost during the delay. Alertmanager accepts them, and its peer can still notify.
    de: Viele fürchten, dass während der Verzögerung Alarme verloren gehen. Alertmanager nimmt sie an, und sein Peer kann weiter benachrichtigen.
  - en: Both see 2 members. We will restart alertmanager-1 with the same flag.
    de: Beide sehen 2 Mitglieder. Wir werden alertmanager-1 mit demselben Flag neu starten.
  - en: The first delay is over. Readiness alone is not enough, because nobody notifies while two delays overlap.
    de: Die erste Verzögerung ist vorbei. Bereit zu sein genügt nicht, denn solange sich zwei Verzögerungen überlappen, benachrichtigt niemand.
  - en: Both still inhibit PageSlow, and no new notification has arrived.
    de: Beide unterdrücken PageSlow weiter, und es kam keine neue Benachrichtigung.
  - en: The update is done, with two apps down. The flag is not only for updates, because a crash loses the alerts, too.
    de: Das Update ist fertig, trotz zweier ausgefallener Apps. Das Flag ist nicht nur für Updates, denn auch ein Absturz verliert die Alarme.
  - en: "Prometheus sends a firing alert again and again. {{do chart}}: AppDown is the sawtooth line. Answer the question, then wait until AppDown arrives at **alertmanager-2**."
    de: "Prometheus sendet einen feuernden Alarm immer wieder. {{do chart}}: AppDown ist die Sägezahnlinie. Beantworte die Frage und warte dann, bis AppDown bei **alertmanager-2** ankommt."
  - en: "The next AppDown"
    de: "Das nächste AppDown"
  - en: "When does Prometheus send AppDown again?"
    de: "Wann sendet Prometheus AppDown erneut?"
  - en: "After the next evaluation of its rule"
    de: "Nach der nächsten Auswertung seiner Regel"
  - en: "After the next failed scrape of app-1"
    de: "Nach dem nächsten erfolglosen Scrape von app-1"
  - en: "After the next request by Alertmanager"
    de: "Nach der nächsten Anfrage von Alertmanager"
  - en: "A scrape only stores samples. An alert comes from the rule that reads them."
    de: "Ein Scrape speichert nur Messwerte. Ein Alarm kommt von der Regel, die sie liest."
  - en: "Alertmanager never asks for alerts. It has to wait until Prometheus sends them."
    de: "Alertmanager fragt nie nach Alarmen. Er muss warten, bis Prometheus sie sendet."
  - en: "Yes. That is when the sawtooth line drops."
    de: "Ja. In diesem Moment fällt die Sägezahnlinie."
  - en: A silence hides the alerts of this app, so you cannot see the inhibition. Expire that silence. Then {{do again}}.
    de: Eine Silence verbirgt die Alarme dieser App, darum siehst du die Inhibition nicht. Beende diese Silence. Dann {{do again}}.
