language: de
made_by: model
texts:
  - en: Lose one Prometheus
    de: Ein Prometheus fällt aus
  - en: See how two independent Prometheus servers watch each other
    de: Sehen, wie zwei unabhängige Prometheus-Server einander überwachen
  - en: Explain how two Alertmanagers decide which of them notifies
    de: Erklären, wie zwei Alertmanager entscheiden, wer benachrichtigt
  - en: prometheus-1 has scraped all four targets
    de: prometheus-1 hat alle vier Targets gescrapt
  - en: prometheus-2 has scraped all four targets
    de: prometheus-2 hat alle vier Targets gescrapt
  - en: no alert is firing
    de: kein Alarm ist firing
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
    de: Diese Übung braucht beide Alertmanager und die Verbindung zwischen ihnen. Starte jeden, der gestoppt ist, und stelle die Verbindung wieder her, falls sie getrennt ist.
  - en: A scrape has failed, so Prometheus sets “up” to 0. It has not sent an alert yet.
    de: Ein Scrape ist fehlgeschlagen, also setzt Prometheus „up“ auf 0. Einen Alarm hat er noch nicht geschickt.
  - en: The alert is pending. It fires if the target stays down for {{hold}}.
    de: Der Alarm ist pending. Bleibt das Target {{hold}} lang weg, wird er firing.
  - en: The alert is firing. Prometheus sends it to every running Alertmanager.
    de: Der Alarm ist firing. Prometheus schickt ihn an jeden Alertmanager, der läuft.
  - en: "{{from}} has notified the webhook. Watch the other Alertmanager."
    de: "{{from}} hat den Webhook benachrichtigt. Beobachte den anderen Alertmanager."
  - en: "{{not-sender}} sends nothing."
    de: "{{not-sender}} schickt nichts."
  - en: Predict
    de: Vorhersagen
  - en: Number of notifications
    de: Anzahl der Benachrichtigungen
  - en: How many notifications about the stopped server will arrive?
    de: Wie viele Benachrichtigungen über den gestoppten Server kommen an?
  - en: Noted. You will see.
    de: Notiert. Du wirst es sehen.
  - en: Time until the first one
    de: Zeit bis zur ersten
  - en: How many seconds after the stop will the first one arrive?
    de: Wie viele Sekunden nach dem Stopp kommt die erste an?
  - en: Stop one Prometheus
    de: Einen Prometheus stoppen
  - en: |-
      Stop one Prometheus. For example, {{do stop $victim}}.

      The other Prometheus notices it and alerts both Alertmanagers. Watch how many notifications the webhook receives.
    de: |-
      Stopp einen Prometheus, zum Beispiel diesen: {{do stop $victim}}.

      Der andere Prometheus bemerkt es und alarmiert beide Alertmanager. Beobachte, wie viele Benachrichtigungen der Webhook bekommt.
  - en: The other Prometheus notices
    de: Der andere Prometheus bemerkt es
  - en: '{{survivor}} could not scrape {{stopped}}, {{elapsed}} after the stop.'
    de: '{{survivor}} konnte {{stopped}} {{elapsed}} nach dem Stopp nicht scrapen.'
  - en: No scrape of the stopped server has failed. {{do again}}.
    de: Kein Scrape des gestoppten Servers ist fehlgeschlagen. {{do again}}.
  - en: The alert is pending
    de: Der Alarm ist pending
  - en: "The alert became pending {{elapsed}} after the stop."
    de: "Der Alarm wurde {{elapsed}} nach dem Stopp „pending“."
  - en: The alert did not become pending. Stop one Prometheus, and leave it stopped.
    de: Der Alarm wurde nicht pending. Stopp einen Prometheus und lass ihn gestoppt.
  - en: The alert is firing
    de: Der Alarm ist firing
  - en: It fired {{elapsed}} after the stop.
    de: Er wurde {{elapsed}} nach dem Stopp firing.
  - en: Both Prometheus servers are stopped, so no rule is evaluated. {{do again}} and stop only one.
    de: Beide Prometheus-Server sind gestoppt, also wertet niemand die Regeln aus. {{do again}} und stopp nur einen.
  - en: The alert did not fire in time. Stop one Prometheus, and leave it stopped.
    de: Der Alarm wurde nicht rechtzeitig firing. Stopp einen Prometheus und lass ihn gestoppt.
  - en: Both Alertmanagers have the alert
    de: Beide Alertmanager haben den Alarm
  - en: Both received it {{elapsed}} after the stop.
    de: Beide bekamen ihn {{elapsed}} nach dem Stopp.
  - en: Both Prometheus servers are stopped, so nobody sends alerts.
    de: Beide Prometheus-Server sind gestoppt, also schickt niemand Alarme.
  - en: An Alertmanager has not received the alert. {{do again}}.
    de: Ein Alertmanager hat den Alarm nicht bekommen. {{do again}}.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: One notification arrived, {{elapsed}} after the stop. {{from}} sent it, and no duplicate followed.
    de: Eine Benachrichtigung kam an, {{elapsed}} nach dem Stopp. {{from}} schickte sie, und es folgte kein Duplikat.
  - en: Both Prometheus servers are stopped, so nobody reports the failure. {{do again}} and stop only one.
    de: Beide Prometheus-Server sind gestoppt, also meldet niemand den Ausfall. {{do again}} und stopp nur einen.
  - en: The second notification is a reminder, because repeat_interval has passed. {{do again}}.
    de: Die zweite Benachrichtigung ist eine Erinnerung, weil repeat_interval vorbei ist. {{do again}}.
  - en: The webhook received {{count}} notifications about {{stopped}}. There should be exactly one.
    de: Der Webhook bekam {{count}} Benachrichtigungen über {{stopped}}. Es sollte genau eine sein.
  - en: '{{from}} is notifying the webhook. Will the other Alertmanager send a notification, too?'
    de: '{{from}} benachrichtigt gerade den Webhook. Schickt der andere Alertmanager auch eine Benachrichtigung?'
  - en: Either Prometheus will do. {{do stop $victim}}.
    de: Es ist egal, welcher Prometheus. {{do stop $victim}}.
  - en: 'Add up the times: up to {{scrape}} until a scrape fails, up to {{evaluation}} until the rules are evaluated, {{hold}} pending, and {{group_wait}} in Alertmanager.'
    de: 'Zähl die Zeiten zusammen: bis zu {{scrape}}, bis ein Scrape fehlschlägt, bis zu {{evaluation}} bis zur Auswertung der Regeln, {{hold}} pending und {{group_wait}} im Alertmanager.'
  - en: The other Alertmanager
    de: Der andere Alertmanager
  - en: The other Alertmanager decides not to send
    de: Der andere Alertmanager schickt bewusst nichts
  - en: '{{not-sender}} decided {{elapsed}} after the notification.'
    de: '{{not-sender}} entschied das {{elapsed}} nach der Benachrichtigung.'
  - en: "{{not-sender}} has not made this decision in time. {{do again}}."
    de: "{{not-sender}} hat diese Entscheidung nicht rechtzeitig getroffen. {{do again}}."
  - en: It has sent nothing
    de: Er hat nichts geschickt
  - en: The webhook has received nothing from it about this alert.
    de: Der Webhook hat von ihm nichts zu diesem Alarm erhalten.
  - en: It has sent a notification about this alert, too.
    de: Auch er hat eine Benachrichtigung zu diesem Alarm gesendet.
  - en: Yes. The sender writes each notification into its notification log, and gossip copies the entry to the other Alertmanager.
    de: Ja. Der Absender schreibt jede Benachrichtigung in sein Benachrichtigungsprotokoll, und Gossip kopiert den Eintrag zum anderen Alertmanager.
  - en: No second notification follows
    de: Keine zweite Benachrichtigung folgt
  - en: Both Alertmanagers have had their turn, and there is still only one notification.
    de: Beide Alertmanager waren an der Reihe, und es ist bei einer Benachrichtigung geblieben.
  - en: The webhook received a second notification about the same alert.
    de: Der Webhook bekam eine zweite Benachrichtigung über denselben Alarm.
  - en: '**{{not-sender}}** is the one that did not send. The reason is in its last decision.'
    de: '**{{not-sender}}** hat nichts geschickt. Der Grund steht in seiner letzten Entscheidung.'
  - en: Start it again
    de: Ihn wieder starten
  - en: |-
      {{do start $stopped}}.

      The next scrape succeeds, and the alert is resolved. Alertmanager reports such changes every {{group_interval}}, so the webhook learns of it a little later.
    de: |-
      {{do start $stopped}}.

      Der nächste Scrape gelingt, und der Alarm ist resolved. Alertmanager meldet solche Änderungen alle {{group_interval}}, also erfährt der Webhook es etwas später.
  - en: A “resolved” notification arrives
    de: Eine Benachrichtigung „resolved“ kommt an
  - en: The webhook received “resolved” {{elapsed}} after the start.
    de: Der Webhook bekam „resolved“ {{elapsed}} nach dem Start.
  - en: The webhook received no “resolved” notification about {{stopped}}. {{do again}}, start {{stopped}}, and stop nothing else.
    de: Der Webhook bekam keine Benachrichtigung „resolved“ über {{stopped}}. {{do again}}, starte {{stopped}} und stopp nichts anderes.
  - en: |-
      Prometheus and Alertmanager stay available in two different ways.

      - The **Prometheus servers** share nothing. Each watches everything on its own, so one is enough to raise the alert.
      - The **Alertmanagers** share a log of sent notifications. Each could have notified the webhook, and the log kept the second one from doing it again.
    de: |-
      Prometheus und Alertmanager bleiben auf zwei verschiedene Arten verfügbar.

      - Die **Prometheus-Server** teilen nichts. Jeder überwacht alles für sich, darum genügt einer, um Alarm zu schlagen.
      - Die **Alertmanager** teilen ein Protokoll der verschickten Benachrichtigungen. Jeder hätte den Webhook benachrichtigen können, und das Protokoll hielt den zweiten davon ab, es noch einmal zu tun.
  - en: The link between the Alertmanagers is cut
    de: Die Verbindung zwischen den Alertmanagern ist getrennt
  - en: How many notifications does the webhook receive this time?
    de: Wie viele Benachrichtigungen bekommt der Webhook diesmal?
  - en: The first Alertmanager crashes before it sends
    de: Der erste Alertmanager stürzt vor dem Senden ab
  - en: The second Alertmanager waits {{position_wait}} for the first. Is the webhook still notified, and when?
    de: Der zweite Alertmanager wartet {{position_wait}} auf den ersten. Wird der Webhook trotzdem benachrichtigt, und wann?
  - en: "{{not-sender}} is not running, so it cannot notify. {{do again}}."
    de: "{{not-sender}} läuft nicht, kann also nicht benachrichtigen. {{do again}}."
  - en: |-
      Both Alertmanagers had the alert, but one of them did not send a notification.

      The Alertmanager at position 0 acts first. The one at position 1 waits another {{position_wait}} and then decides. It looks into its *notification log*, a list of notifications that were sent. Here it found an entry, although it had sent nothing itself.

      Read the last decision of the Alertmanager that stayed quiet: {{do decisions $not-sender}}.
    de: |-
      Beide Alertmanager hatten den Alarm, aber einer von ihnen hat keine Benachrichtigung geschickt.

      Der Alertmanager auf Position 0 handelt zuerst. Der auf Position 1 wartet weitere {{position_wait}} und entscheidet dann. Er sieht in sein *Benachrichtigungsprotokoll*, eine Liste der gesendeten Benachrichtigungen. Hier fand er einen Eintrag, obwohl er selbst nichts gesendet hatte.

      Lies die letzte Entscheidung des Alertmanagers, der still blieb. {{do decisions $not-sender}}.
  - en: The entry in its log
    de: Der Eintrag in seinem Protokoll
  - en: How did the entry get into its notification log?
    de: Wie kam der Eintrag in sein Benachrichtigungsprotokoll?
  - en: The sender copied it there by gossip
    de: Der Absender hat ihn per Gossip dorthin kopiert
  - en: Prometheus sent it along with the alert
    de: Prometheus hat ihn mit dem Alarm geschickt
  - en: Both Alertmanagers read the same file
    de: Beide Alertmanager lesen dieselbe Datei
  - en: The webhook reported it
    de: Der Webhook hat ihn gemeldet
  - en: Prometheus sends only alerts. It never learns about notifications. {{do nflog $not-sender}} to see the entry.
    de: Prometheus schickt nur Alarme. Von Benachrichtigungen erfährt er nie. {{do nflog $not-sender}}, um den Eintrag zu sehen.
  - en: Each Alertmanager has its own disk. {{do nflog $not-sender}} to see the entry.
    de: Jeder Alertmanager hat seine eigene Platte. {{do nflog $not-sender}}, um den Eintrag zu sehen.
  - en: The webhook answers only the Alertmanager that has called it. {{do nflog $not-sender}} to see the entry.
    de: Der Webhook antwortet nur dem Alertmanager, der ihn aufgerufen hat. {{do nflog $not-sender}}, um den Eintrag zu sehen.
  - en: "Both Alertmanagers had the alert. Only one sent it."
    de: "Beide Alertmanager hatten den Alarm. Nur einer hat ihn gesendet."
  - en: "A gossiped log entry keeps the second Alertmanager quiet."
    de: "Ein Log-Eintrag per Gossip hält den zweiten Alertmanager still."
  - en: "The alert resolves by itself once a scrape succeeds again."
    de: "Der Alarm endet von selbst, sobald ein Scrape wieder gelingt."
  - en: Once the alert fires, each Alertmanager lists `InstanceDown`. Prometheus sends it to both.
    de: Sobald der Alarm feuert, listet jeder Alertmanager `InstanceDown` auf. Prometheus schickt ihn an beide.
  - en: Each line counts the notifications of one Alertmanager. The sender has `"webhook"} 1`, and the quiet one has `"webhook"} 0`.
    de: Jede Zeile zählt die Benachrichtigungen eines Alertmanagers. Der Absender hat `"webhook"} 1`, der stille hat `"webhook"} 0`.
  - en: |-
      Two Prometheus servers watch the same targets and each other, so each target is scraped twice. Both send their alerts to both Alertmanagers. In a moment you will stop one Prometheus. What will the webhook receive?

      - Prometheus scrapes every {{scrape}} and evaluates its rules every {{evaluation}}.
      - The alert fires when the server has been down for {{hold}}.
      - Alertmanager waits {{group_wait}} before it notifies.
    de: |-
      Zwei Prometheus-Server überwachen dieselben Ziele und einander, also wird jedes Ziel zweimal gescrapt. Beide schicken ihre Alarme an beide Alertmanager. Gleich stoppst du einen Prometheus. Was bekommt der Webhook?

      - Prometheus scrapt alle {{scrape}} und wertet seine Regeln alle {{evaluation}} aus.
      - Der Alarm wird firing, wenn der Server {{hold}} lang weg ist.
      - Alertmanager wartet {{group_wait}}, bevor er benachrichtigt.
  - en: "Prometheus watches everything.\nThen it fails."
    de: "Prometheus überwacht alles.\nDann fällt er aus."
  - en: Who tells you that your monitoring is down?
    de: Wer sagt dir, dass dein Monitoring ausgefallen ist?
  - en: A stopped Prometheus cannot report its own failure. People take a quiet phone for good news.
    de: Ein gestoppter Prometheus kann seinen eigenen Ausfall nicht melden. Viele halten ein stilles Telefon für ein gutes Zeichen.
  - en: With two Prometheus servers, each target is scraped twice.
    de: Mit zwei Prometheus-Servern wird jedes Target doppelt gescrapt.
  - en: Both do the same work, and they also scrape each other. Many take the second for a standby, but they share nothing.
    de: Beide tun dieselbe Arbeit und scrapen sich auch gegenseitig. Viele halten den zweiten für einen Standby, aber sie teilen nichts.
  - en: One Prometheus is enough to alert. One Alertmanager notifies.
    de: Ein Prometheus genügt für den Alarm. Ein Alertmanager benachrichtigt.
  - en: Prometheus servers share nothing. Each one can raise the alert.
    de: Prometheus-Server teilen nichts. Jeder kann den Alarm auslösen.
  - en: Let somebody explain why only one notification arrived. Do not promise exactly one. If the log entry is lost, both Alertmanagers notify.
    de: Lass jemanden erklären, warum nur eine Benachrichtigung kam. Versprich nicht genau eine. Geht der Log-Eintrag verloren, benachrichtigen beide Alertmanager.
  - en: One server will stop. Both have this rule.
    de: Ein Server wird stoppen. Beide haben diese Regel.
  - en: Ask for a show of hands for each number, and write the counts down. Most people say two, because there are two Alertmanagers.
    de: Lass für jede Zahl abstimmen und schreib die Stimmen auf. Die meisten sagen zwei, weil es zwei Alertmanager gibt.
  - en: We will stop {{victim}}.
    de: Wir werden {{victim}} stoppen.
  - en: Let the room guess how long the notification will take. Most count only `for`, and forget the scrape, the evaluation and `group_wait`.
    de: Lass schätzen, wie lange die Benachrichtigung braucht. Die meisten zählen nur `for` und vergessen Scrape, Auswertung und `group_wait`.
  - en: A scrape has failed. There is no alert yet.
    de: Ein Scrape ist fehlgeschlagen. Noch gibt es keinen Alarm.
  - en: Point at the server that is still running. People expect a failover signal, but nobody told it. It scraped, got no answer, and set `up` to 0.
    de: Zeig auf den Server, der noch läuft. Viele erwarten ein Failover-Signal, aber niemand hat ihm Bescheid gesagt. Er hat gescrapt, keine Antwort bekommen und `up` auf 0 gesetzt.
  - en: The alert is pending. No Alertmanager has it yet.
    de: Der Alarm ist pending. Noch hat ihn kein Alertmanager.
  - en: It fires if the target stays down for {{hold}}. People look for pending alerts in Alertmanager, but Prometheus does not send them.
    de: Er feuert, wenn das Target {{hold}} lang weg bleibt. Viele suchen solche Alarme im Alertmanager, aber Prometheus sendet sie nicht.
  - en: The alert is firing. Prometheus sends it to both Alertmanagers.
    de: Der Alarm ist firing. Prometheus sendet ihn an beide Alertmanager.
  - en: Ask whether one or both will notify. Somebody will suggest a load balancer. But Alertmanagers do not pass alerts on, so each needs its own copy to take over.
    de: Frag, ob einer oder beide benachrichtigen. Jemand wird einen Load Balancer vorschlagen. Aber Alertmanager geben Alarme nicht weiter, also braucht jeder zum Einspringen seine Kopie.
  - en: "{{sender}} has notified the webhook. Will its peer notify, too?"
    de: "{{sender}} hat den Webhook benachrichtigt. Tut sein Peer das auch?"
  - en: The peer waits {{position_wait}} for its turn. Count the seconds aloud. Many take the sender for a leader, but it only has the shorter wait.
    de: Der Peer wartet {{position_wait}}, bis er dran ist. Zähl die Sekunden laut mit. Viele halten den Sender für einen Leader, aber er wartet nur kürzer.
  - en: Compare the result with the votes. People credit the webhook with dropping a duplicate, but none was sent.
    de: Vergleiche das Ergebnis mit der Abstimmung. Viele glauben, der Webhook habe ein Duplikat verworfen, aber es wurde keines gesendet.
  - en: The entry arrives while the second one waits. Many think that it asks its peer, but it only reads its own notification log.
    de: Der Eintrag kommt an, während der zweite wartet. Viele glauben, dass er seinen Peer fragt, aber er liest nur sein eigenes Benachrichtigungsprotokoll.
  - en: We will start {{stopped}} again.
    de: Wir werden {{stopped}} wieder starten.
  - en: Ask who has to close the alert. Many expect a manual step, but a successful scrape and the next evaluation are enough.
    de: Frag, wer den Alarm schließen muss. Viele erwarten Handarbeit, aber ein gelungener Scrape und die nächste Auswertung genügen.
  - en: The alert has resolved, and the webhook is notified of that.
    de: Der Alarm ist beendet, und der Webhook erfährt davon.
  - en: This notification waits up to {{group_interval}} for the next flush. People expect the server to catch up from the other one, but the gap in its samples stays.
    de: Diese Benachrichtigung wartet bis zu {{group_interval}} auf den nächsten Flush. Viele erwarten, dass der Server Daten vom anderen nachholt, aber seine Lücke bleibt.
  - en: "You can watch in a browser, as in the workshop. Each page links to the other nodes."
    de: "Du kannst im Browser zusehen, wie im Workshop. Jede Seite verlinkt die anderen Knoten."
  - en: "In a browser, the webhook lists what it has received."
    de: "Im Browser listet der Webhook auf, was er bekommen hat."
  - en: "Let a failure go unnoticed"
    de: "Einen Ausfall unbemerkt lassen"
  - en: "In the test, **prometheus-2** fails. Make sure that nobody is notified about that.\n\nYou may take away **one server**. {{do play goal}} to test your choice."
    de: "Im Test fällt **prometheus-2** aus. Sorge dafür, dass niemand darüber benachrichtigt wird.\n\nDu darfst **einen Server** wegnehmen. {{do play goal}}, um deine Wahl zu testen."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "Nobody reported the failure. The last Prometheus has no peer that watches it."
    de: "Niemand hat den Ausfall gemeldet. Der letzte Prometheus hat keinen Partner, der ihn überwacht."
  - en: "The webhook was notified. Which server noticed the failure?"
    de: "Der Webhook wurde benachrichtigt. Welcher Server hat den Ausfall bemerkt?"
  - en: "Either Alertmanager can notify alone. But only one server can raise this alert."
    de: "Jeder Alertmanager kann allein benachrichtigen. Aber nur ein Server kann diesen Alarm auslösen."
  - en: "You stopped one Prometheus"
    de: "Du hast einen Prometheus gestoppt"
  - en: "You started it again"
    de: "Du hast ihn wieder gestartet"
