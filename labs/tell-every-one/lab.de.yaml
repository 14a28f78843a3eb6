language: de
made_by: model
texts:
  - en: Send alerts to every Alertmanager
    de: Alarme an jeden Alertmanager schicken
  - en: Find a load balancer between Prometheus and the Alertmanagers, and remove it
    de: Einen Load Balancer zwischen Prometheus und den Alertmanagern finden und entfernen
  - en: Know what Alertmanagers share with each other, and what they do not
    de: Wissen, was Alertmanager miteinander teilen und was nicht
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: prometheus-1 has scraped all three apps
    de: prometheus-1 hat alle drei Apps gescrapt
  - en: The load balancer has passed the alert to one Alertmanager. The other one has not received it.
    de: Der Load Balancer hat den Alarm an einen Alertmanager weitergegeben. Der andere hat ihn nicht bekommen.
  - en: prometheus-1 has read its configuration. It now sends each alert to every address in its list.
    de: prometheus-1 hat seine Konfiguration gelesen. Jetzt schickt er jeden Alarm an jede Adresse in seiner Liste.
  - en: Predict
    de: Vorhersagen
  - en: |-
      Somebody has put a load balancer in front of the two Alertmanagers, so that one of them always answers.

      prometheus-1 sends its alerts to **balancer**. The balancer passes each request to one Alertmanager, and takes turns. Now an app fails. How many Alertmanagers receive the alert right away?
    de: |-
      Jemand hat einen Load Balancer vor die beiden Alertmanager gestellt, damit immer einer antwortet.

      prometheus-1 schickt seine Alarme an **balancer**. Der gibt jede Anfrage an einen Alertmanager weiter, immer abwechselnd. Jetzt fällt eine App aus. Wie viele Alertmanager bekommen den Alarm sofort?
  - en: Alertmanagers with the alert
    de: Alertmanager mit dem Alarm
  - en: Alertmanagers that receive the alert
    de: Alertmanager, die den Alarm bekommen
  - en: Noted.
    de: Notiert.
  - en: Stop the first app
    de: Die erste App stoppen
  - en: |-
      {{do stop app-1}}.

      Watch where the alert goes. Then wait for the notification.
    de: |-
      {{do stop app-1}}.

      Beobachte, wohin der Alarm geht. Warte dann auf die Benachrichtigung.
  - en: A load balancer passes an alert to only one Alertmanager at a time.
    de: Ein Load Balancer gibt einen Alarm jeweils nur an einen Alertmanager weiter.
  - en: Where the alert arrives
    de: Wo der Alarm ankommt
  - en: One Alertmanager received the alert, {{elapsed}} after the stop. The other one did not, because Alertmanagers do not pass alerts on.
    de: Ein Alertmanager bekam den Alarm, {{elapsed}} nach dem Stopp. Der andere nicht, denn Alertmanager geben Alarme nicht weiter.
  - en: You stopped another app, and a later step needs it. {{do again}} and stop app-1.
    de: Du hast eine andere App gestoppt, und ein späterer Schritt braucht sie. {{do again}} und stopp app-1.
  - en: prometheus-1 already sends its alerts directly to an Alertmanager. That comes later. {{do again}}.
    de: prometheus-1 schickt seine Alarme schon direkt an einen Alertmanager. Das kommt erst später. {{do again}}.
  - en: Exactly one Alertmanager should have received the alert. {{do again}}.
    de: Genau ein Alertmanager hätte den Alarm bekommen sollen. {{do again}}.
  - en: The webhook receives a notification
    de: Der Webhook bekommt eine Benachrichtigung
  - en: alertmanager-2 sent it {{elapsed}} after the stop.
    de: alertmanager-2 hat sie {{elapsed}} nach dem Stopp geschickt.
  - en: The balancer passed the alert to alertmanager-1, and this lesson starts with alertmanager-2. {{do again}}.
    de: Der Load Balancer gab den Alarm an alertmanager-1, und diese Übung beginnt mit alertmanager-2. {{do again}}.
  - en: The webhook received no notification in time. {{do again}}.
    de: Der Webhook bekam nicht rechtzeitig eine Benachrichtigung. {{do again}}.
  - en: Later than necessary
    de: Später als nötig
  - en: Where the time went
    de: Wo die Zeit blieb
  - en: Why did it take another {{turn}}?
    de: Warum hat es noch einmal {{turn}} gedauert?
  - en: The sender waited for its peer to notify first
    de: Der Absender ließ seinem Peer den Vortritt
  - en: The sender waited for the balancer's next turn
    de: Der Absender wartete auf die nächste Runde des Balancers
  - en: The sender waited for its peer to confirm the alert
    de: Der Absender wartete, dass sein Peer den Alarm bestätigt
  - en: The load balancer passed the alert on within a millisecond. Look at the position of the Alertmanager that received it.
    de: Der Load Balancer hat den Alarm innerhalb einer Millisekunde weitergegeben. Welche Position hat der Alertmanager, der ihn bekam?
  - en: They do not discuss it. Each Alertmanager knows its position. At which one is alertmanager-2?
    de: Sie besprechen das nicht. Jeder Alertmanager kennt seine Position. Auf welcher steht alertmanager-2?
  - en: Yes. But alertmanager-1, at position 0, did not have the alert at that time. So it sent nothing.
    de: Ja. Aber alertmanager-1 auf Position 0 hatte den Alarm zu dieser Zeit nicht. Also hat er nichts geschickt.
  - en: Stop the second app
    de: Die zweite App stoppen
  - en: |-
      First raise an alert. In the next step, you kill the Alertmanager that receives it. {{do stop app-2}}.

      Watch where the new alert goes. The older alert about app-1 does not matter any more.
    de: |-
      Löse zuerst einen Alarm aus. Im nächsten Schritt schießt du den Alertmanager ab, der ihn erhält. {{do stop app-2}}.

      Beobachte, wohin der neue Alarm geht. Der ältere Alarm über app-1 spielt keine Rolle mehr.
  - en: Gossip does not copy alerts from one Alertmanager to the other.
    de: Gossip kopiert keine Alarme von einem Alertmanager zum anderen.
  - en: Where the new alert arrives
    de: Wo der neue Alarm ankommt
  - en: Only {{holder}} has the alert about app-2.
    de: Nur {{holder}} hat den Alarm über app-2.
  - en: You stopped app-3, and a later step needs it. {{do again}} and stop app-2.
    de: Du hast app-3 gestoppt, und ein späterer Schritt braucht sie. {{do again}} und stopp app-2.
  - en: Kill an Alertmanager
    de: Einen Alertmanager abschießen
  - en: |-
      {{do kill $holder}}, before it notifies the webhook. It has the new alert about app-2. The other Alertmanager has at most the older alert about app-1.

      Does the webhook still learn about app-2?
    de: |-
      {{do kill $holder}}, bevor er den Webhook benachrichtigt. Er hat den neuen Alarm über app-2. Der andere Alertmanager hat höchstens den älteren Alarm über app-1.

      Erfährt der Webhook trotzdem von app-2?
  - en: If an alert's only copy is lost, the notification waits for a resend.
    de: Geht die einzige Kopie eines Alarms verloren, muss Prometheus ihn erst neu schicken.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: You took away the Alertmanager without the alert. {{do again}}, and kill the one that the step then names.
    de: Du hast den Alertmanager ohne den Alarm weggenommen. {{do again}} und schieß den ab, den der Schritt dann nennt.
  - en: "{{holder}} had already notified the webhook. {{do again}} and kill it before it does."
    de: "{{holder}} hatte den Webhook schon benachrichtigt. {{do again}} und schieß ihn vorher ab."
  - en: Only {{holder}} has the new alert about app-2, and it has not notified yet. Kill {{holder}} now, then {{do continue}}.
    de: Nur {{holder}} hat den neuen Alarm über app-2, und er hat noch nicht benachrichtigt. Schieß {{holder}} jetzt ab und {{do continue}}.
  - en: Give Prometheus both addresses
    de: Prometheus beide Adressen geben
  - en: |-
      Alertmanagers share their silences and their notification logs, but not their alerts. So Prometheus has to send each alert to both.

      1. {{do edit prometheus-1 prometheus.yml}}.
      2. In `prometheus.yml`, look below `alerting`. Replace `balancer` by the two Alertmanagers, one on each line. The port stays the same.
      3. {{do reload prometheus-1}}.
    de: |-
      Alertmanager teilen ihre Silences und ihre Benachrichtigungsprotokolle, aber nicht ihre Alarme. Darum muss Prometheus jeden Alarm an beide schicken.

      1. {{do edit prometheus-1 prometheus.yml}}.
      2. Such in `prometheus.yml` unter `alerting`. Ersetze `balancer` durch die beiden Alertmanager, jeder in einer eigenen Zeile. Der Port bleibt gleich.
      3. {{do reload prometheus-1}}.
  - en: Prometheus must send every alert directly to every Alertmanager.
    de: Prometheus muss jeden Alarm direkt an jeden Alertmanager schicken.
  - en: Prometheus knows both Alertmanagers
    de: Prometheus kennt beide Alertmanager
  - en: prometheus-1 now sends its alerts to both, and no longer to the balancer.
    de: prometheus-1 schickt seine Alarme jetzt an beide und nicht mehr an den Load Balancer.
  - en: Port 9094 is for gossip. Alerts that are sent there are lost. Use the web port, 9093.
    de: Port 9094 ist für Gossip. Alarme, die dorthin gehen, sind verloren. Nimm den Web-Port, 9093.
  - en: The balancer is still in the list. Remove it, because nobody can tell which Alertmanager it passes an alert to.
    de: Der Load Balancer steht noch in der Liste. Entferne ihn, denn niemand kann sagen, an welchen Alertmanager er einen Alarm weitergibt.
  - en: prometheus-1 could not read the file and still uses the old one. {{do log prometheus-1}} to find the line.
    de: prometheus-1 konnte die Datei nicht lesen und benutzt noch die alte. {{do log prometheus-1}}, um die Zeile zu finden.
  - en: prometheus-1 reads only one address in the list. Give each Alertmanager a line of its own.
    de: prometheus-1 liest in der Liste nur eine Adresse. Gib jedem Alertmanager eine eigene Zeile.
  - en: The list does not have both alertmanager-1:9093 and alertmanager-2:9093. Compare it letter by letter, then {{do reload prometheus-1}}.
    de: In der Liste stehen nicht beide, alertmanager-1:9093 und alertmanager-2:9093. Vergleiche sie Buchstabe für Buchstabe und {{do reload prometheus-1}}.
  - en: "The list has to contain alertmanager-1:9093 and alertmanager-2:9093, and nothing else. Then {{do reload prometheus-1}}."
    de: "In der Liste müssen alertmanager-1:9093 und alertmanager-2:9093 stehen und sonst nichts. {{do reload prometheus-1}}, wenn sie stimmt."
  - en: 'The list is called `targets`. It has one line for each address. The first one is `- alertmanager-1:9093`.'
    de: 'Die Liste heißt `targets`. Sie hat für jede Adresse eine Zeile. Die erste ist `- alertmanager-1:9093`.'
  - en: Stop the third app
    de: Die dritte App stoppen
  - en: |-
      Now test the new list, and compare with the first app.

      1. {{do start $holder}}.
      2. Wait until it is no longer “settling”. {{do status}} to check.
      3. {{do stop app-3}}.
    de: |-
      Teste jetzt die neue Liste und vergleiche mit der ersten App.

      1. {{do start $holder}}.
      2. Warte, bis bei ihm nicht mehr „noch nicht bereit“ steht. {{do status}}, um das zu prüfen.
      3. {{do stop app-3}}.
  - en: When both Alertmanagers have the alert, position 0 notifies without extra delay.
    de: Haben beide Alertmanager den Alarm, benachrichtigt Position 0 ohne weitere Verzögerung.
  - en: Both Alertmanagers receive the alert
    de: Beide Alertmanager bekommen den Alarm
  - en: Both Alertmanagers received the alert at the same time. Now either of them may fail.
    de: Beide Alertmanager bekamen den Alarm gleichzeitig. Jetzt darf jeder von ihnen ausfallen.
  - en: One Alertmanager was not running when you stopped app-3. {{do again}} and start it first.
    de: Ein Alertmanager lief nicht, als du app-3 gestoppt hast. {{do again}} und starte ihn zuerst.
  - en: The two Alertmanagers did not receive the alert at the same time. {{do again}}, and stop app-3 only when both are ready.
    de: Die beiden Alertmanager haben den Alarm nicht gleichzeitig bekommen. {{do again}} und stopp app-3 erst, wenn beide bereit sind.
  - en: The notification arrives on time
    de: Die Benachrichtigung kommt pünktlich
  - en: alertmanager-1 sent it {{elapsed}} after the stop. The extra {{turn}} are gone.
    de: alertmanager-1 hat sie {{elapsed}} nach dem Stopp geschickt. Die zusätzlichen {{turn}} sind weg.
  - en: alertmanager-1 is at position 0 and should have sent the notification by now. {{do again}}.
    de: alertmanager-1 steht auf Position 0 und hätte die Benachrichtigung inzwischen schicken sollen. {{do again}}.
  - en: A load balancer for people
    de: Ein Load Balancer für Menschen
  - en: People should reach the web pages of the Alertmanagers under one address, even when one of the two is down.
    de: Menschen sollen die Webseiten der Alertmanager unter einer einzigen Adresse erreichen, auch wenn einer der beiden ausfällt.
  - en: A load balancer is fine for silences, because gossip shares them.
    de: Für Silences ist ein Load Balancer in Ordnung, denn Gossip verteilt sie.
  - en: A silence through the balancer
    de: Eine Silence über den Balancer
  - en: Somebody creates a silence through a load balancer. Where does it take effect?
    de: Jemand legt über einen Load Balancer eine Silence an. Wo wirkt sie?
  - en: On both, whichever of them gets the request
    de: Auf beiden, egal wer die Anfrage bekommt
  - en: Only on the one that gets the request
    de: Nur auf dem, der die Anfrage bekommt
  - en: On both, but only if position 0 gets the request
    de: Auf beiden, aber nur wenn Position 0 die Anfrage bekommt
  - en: Gossip copies each silence to the other Alertmanager within a moment. You saw it in the first exercise.
    de: Gossip kopiert jede Silence sofort zum anderen Alertmanager. Das hast du in der ersten Übung gesehen.
  - en: The position only decides who notifies first. Any Alertmanager can create a silence.
    de: Die Position bestimmt nur, wer zuerst benachrichtigt. Jeder Alertmanager kann eine Silence anlegen.
  - en: Yes. People may use a load balancer. Alerts may not.
    de: Ja. Menschen dürfen einen Load Balancer benutzen. Alarme nicht.
  - en: |-
      Give Prometheus the address of every Alertmanager. On Kubernetes that means a headless service, because any other service is a load balancer, too.

      To check a running Prometheus, open `/api/v1/alertmanagers`. It lists every Alertmanager that receives the alerts.
    de: |-
      Gib Prometheus die Adresse jedes Alertmanagers. In Kubernetes heißt das: ein Headless Service, denn jeder andere Service ist auch ein Load Balancer.

      Willst du einen laufenden Prometheus prüfen, öffne `/api/v1/alertmanagers`. Dort steht jeder Alertmanager, der die Alarme bekommt.
  - en: alertmanager-1 is not running, and this lesson compares the two. {{do again}} and stop only app-1.
    de: alertmanager-1 läuft nicht, aber diese Übung vergleicht die beiden. {{do again}} und stopp nur app-1.
  - en: You changed the file, but prometheus-1 has not read it yet. {{do reload prometheus-1}}.
    de: Du hast die Datei geändert, aber prometheus-1 hat sie noch nicht gelesen. {{do reload prometheus-1}}.
  - en: "{{do status}} to see each Alertmanager's position. Which of the two had the alert?"
    de: "{{do status}}, um die Position jedes Alertmanagers zu sehen. Welcher der beiden hatte den Alarm?"
  - en: On these pages people create silences. Does it matter which Alertmanager gets one?
    de: Auf diesen Seiten legt man Silences an. Spielt es eine Rolle, welcher Alertmanager eine bekommt?
  - en: In this lab, a new group waits {{group_wait}} for further alerts (`group_wait`). This time the webhook had to wait another {{turn}}.
    de: In diesem Lab wartet eine neue Gruppe {{group_wait}} auf weitere Alarme (`group_wait`). Diesmal musste der Webhook noch einmal {{turn}} warten.
  - en: Position 1 waits for position 0, even if that one lacks the alert.
    de: Position 1 wartet auf Position 0, auch wenn dort der Alarm fehlt.
  - en: "{{from}} notified {{elapsed}} after the crash. It had to wait until prometheus-1 sent the alert again, at least {{repeated}} after the first time. The alert was older than group_wait by then, so that wait was skipped."
    de: "{{from}} benachrichtigte {{elapsed}} nach dem Absturz. Er musste warten, bis prometheus-1 den Alarm noch einmal schickte, mindestens {{repeated}} nach dem ersten Mal. Da war der Alarm älter als group_wait, also entfiel diese Wartezeit."
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever Alertmanager was killed.
    de: Jeder Alarm kam einmal an, egal welcher Alertmanager abgeschossen wurde.
  - en: Alerts must reach every Alertmanager directly, never through a load balancer.
    de: Alarme müssen jeden Alertmanager direkt erreichen, nie über einen Load Balancer.
  - en: These are the addresses to which Prometheus sends each alert. With only `balancer:9093` here, it sends a single copy.
    de: An diese Adressen schickt Prometheus jeden Alarm. Steht hier nur `balancer:9093`, schickt er eine einzige Kopie.
  - en: On separate machines, 127.0.0.1 and localhost lead to Prometheus itself. Use alertmanager-1:9093 and alertmanager-2:9093.
    de: Auf getrennten Maschinen führen 127.0.0.1 und localhost zu Prometheus selbst. Verwende alertmanager-1:9093 und alertmanager-2:9093.
  - en: "You add a load balancer.\nNow you are paged later."
    de: "Du baust einen Load Balancer ein.\nJetzt wirst du später alarmiert."
  - en: Why does it help web servers, but harm Alertmanagers?
    de: Warum hilft er Webservern, schadet aber Alertmanagern?
  - en: Ask who has one address for all Alertmanagers. Many do not realize that an ordinary Kubernetes service is a load balancer, too.
    de: Frag, wer eine Adresse für alle Alertmanager hat. Vielen ist nicht klar, dass auch ein normaler Kubernetes-Service ein Load Balancer ist.
  - en: A load balancer stands between Prometheus and the two Alertmanagers.
    de: Zwischen Prometheus und den beiden Alertmanagern steht ein Load Balancer.
  - en: It passes each request to one Alertmanager, and takes turns. This looks safe, because one of them always answers.
    de: Er gibt jede Anfrage abwechselnd an einen Alertmanager weiter. Das wirkt sicher, weil immer einer antwortet.
  - en: A test notification does not prove that the setup is right. Check that `/api/v1/alertmanagers` on Prometheus lists every Alertmanager.
    de: Eine Testbenachrichtigung beweist nicht, dass der Aufbau stimmt. Prüfe, ob `/api/v1/alertmanagers` auf Prometheus jeden Alertmanager nennt.
  - en: We will stop app-1.
    de: Wir werden app-1 stoppen.
  - en: How many Alertmanagers will have its alert right away?
    de: Wie viele Alertmanager haben den Alarm sofort?
  - en: Take a show of hands for 1 and 2. Many say 2, because they expect gossip to copy the alert.
    de: Lass für 1 und 2 abstimmen. Viele sagen 2, weil sie erwarten, dass Gossip den Alarm kopiert.
  - en: The alert fires, but only alertmanager-2 has it.
    de: Der Alarm feuert, aber nur alertmanager-2 hat ihn.
  - en: People suspect the gossip link, but it is healthy. It carries silences and log entries, and never alerts.
    de: Viele verdächtigen die Gossip-Verbindung, aber sie ist intakt. Sie trägt Silences und Log-Einträge, aber nie Alarme.
  - en: alertmanager-2 waits its turn, although alertmanager-1 has nothing to send.
    de: alertmanager-2 wartet, bis er dran ist, obwohl alertmanager-1 nichts zu senden hat.
  - en: Position 1 always lets position 0 go first. Many think that the two confer, but neither knows which alerts the other has.
    de: Position 1 lässt Position 0 immer den Vortritt. Viele glauben an eine Absprache, aber keiner kennt die Alarme des anderen.
  - en: That wait delays the notification by {{turn}}.
    de: Dieses Warten verzögert die Benachrichtigung um {{turn}}.
  - en: The notification still arrives, so the mistake often goes unnoticed. People blame a slow balancer, but it passed the alert on at once.
    de: Die Benachrichtigung kommt trotzdem, daher fällt der Fehler oft nicht auf. Viele halten den Balancer für langsam, aber er gab den Alarm sofort weiter.
  - en: We will stop app-2 to raise a second alert.
    de: Wir werden app-2 stoppen, um einen zweiten Alarm auszulösen.
  - en: So far, both Alertmanagers were healthy. People accept the delay, because they believe that the balancer helps in a crash.
    de: Bisher liefen beide Alertmanager. Viele nehmen die Verzögerung hin, weil sie glauben, dass der Balancer bei einem Absturz hilft.
  - en: Only {{holder}} has the new alert. We will kill it before it notifies.
    de: Nur {{holder}} hat den neuen Alarm. Wir lassen ihn abstürzen, bevor er benachrichtigt.
  - en: Ask whether the webhook will learn about app-2. Most expect the peer to take over at once.
    de: Frag, ob der Webhook von app-2 erfährt. Die meisten erwarten, dass der Peer sofort übernimmt.
  - en: The alert about app-2 still fires, but no Alertmanager has it.
    de: Der Alarm zu app-2 feuert noch, aber kein Alertmanager hat ihn.
  - en: The only copy was in memory. People expect a retry from the balancer, but that request had succeeded.
    de: Die einzige Kopie lag im Arbeitsspeicher. Viele erwarten einen neuen Versuch des Balancers, aber die Anfrage war ja erfolgreich.
  - en: The notification comes only when Prometheus sends the alert again.
    de: Die Benachrichtigung kommt erst, als Prometheus den Alarm erneut sendet.
  - en: The alert is not lost for good, as many fear. Prometheus resends it after at least {{repeated}}. By then it is older than `group_wait`, so that wait is skipped.
    de: Der Alarm ist nicht für immer verloren, wie viele fürchten. Prometheus sendet ihn nach frühestens {{repeated}} erneut. Dann ist er älter als `group_wait`, also entfällt diese Wartezeit.
  - en: We will make Prometheus bypass the balancer.
    de: Wir werden Prometheus am Balancer vorbei senden lassen.
  - en: Ask for a repair first. Somebody will suggest health checks on the balancer, but each request would still reach only one Alertmanager.
    de: Frag zuerst nach einer Reparatur. Jemand wird Health Checks im Balancer vorschlagen, aber jede Anfrage erreichte weiter nur einen Alertmanager.
  - en: Both Alertmanagers replace the balancer in the list. We will reload Prometheus.
    de: Beide Alertmanager ersetzen den Balancer in der Liste. Wir werden Prometheus neu laden.
  - en: People read this as a failover list, but Prometheus sends every alert to every entry. The port is 9093, not the gossip port.
    de: Viele lesen das als Failover-Liste, aber Prometheus sendet jeden Alarm an jeden Eintrag. Der Port ist 9093, nicht der Gossip-Port.
  - en: To test the repair, we will start {{holder}} and stop app-3.
    de: Um die Reparatur zu testen, werden wir {{holder}} starten und app-3 stoppen.
  - en: Ask how many notifications will arrive. Many fear that two copies of an alert mean two notifications.
    de: Frag, wie viele Benachrichtigungen kommen. Viele fürchten, dass zwei Kopien eines Alarms zwei Benachrichtigungen bedeuten.
  - en: This time, both Alertmanagers have the alert.
    de: Diesmal haben beide Alertmanager den Alarm.
  - en: The second copy looks like waste, but it is the redundancy. Now either Alertmanager may fail.
    de: Die zweite Kopie wirkt wie Verschwendung, ist aber die Redundanz. Jetzt darf einer der beiden ausfallen.
  - en: alertmanager-1 notifies as soon as the group's wait ends.
    de: alertmanager-1 benachrichtigt, sobald die Wartezeit der Gruppe endet.
  - en: The extra {{turn}} are gone. The feared duplicate does not come, because the log entry keeps alertmanager-2 quiet.
    de: Die zusätzlichen {{turn}} sind weg. Das befürchtete Duplikat bleibt aus, weil der Log-Eintrag alertmanager-2 still hält.
  - en: May people use a load balancer?
    de: Dürfen Menschen einen Load Balancer nutzen?
  - en: People want one address for the web pages. After this demo, many reject every load balancer.
    de: Menschen wollen eine Adresse für die Webseiten. Nach dieser Demo lehnen viele jeden Load Balancer ab.
  - en: "Gossip copies silences.\nIt does not copy alerts."
    de: "Gossip kopiert Silences.\nAlarme kopiert er nicht."
  - en: Recall the first exercise. Some think that only position 0 accepts a silence, but any Alertmanager does.
    de: Erinnere an die erste Übung. Manche glauben, nur Position 0 nehme eine Silence an, aber das tut jeder Alertmanager.
  - en: "prometheus-1 could not deliver its alerts to a running Alertmanager. {{do log prometheus-1}} to find the error."
    de: "prometheus-1 konnte seine Alarme einem laufenden Alertmanager nicht zustellen. {{do log prometheus-1}}, um den Fehler zu finden."
  - en: "No alert has arrived yet. A relabeling rule can drop alerts, and this step needs none."
    de: "Noch ist kein Alarm angekommen. Eine Relabeling-Regel kann Alarme verwerfen, und dieser Schritt braucht keine."
  - en: "The list is right. Wait until prometheus-1 sends its alerts again, which it does about every {{repeated}}."
    de: "Die Liste stimmt. Warte, bis prometheus-1 seine Alarme erneut sendet. Das geschieht etwa alle {{repeated}}."
  - en: "Survive the crash without a delay"
    de: "Den Absturz ohne Verzögerung überstehen"
  - en: "Make sure that either Alertmanager can crash, and the other one still has every alert.\n\nYou may change the file of Prometheus: {{do edit prometheus-1 prometheus.yml}}. Then {{do reload prometheus-1}}.\n\n{{do play goal}} to send an alert and crash alertmanager-1."
    de: "Sorge dafür, dass jeder Alertmanager abstürzen darf und der andere trotzdem jeden Alarm hat.\n\nDu darfst die Datei von Prometheus ändern: {{do edit prometheus-1 prometheus.yml}}. Dann {{do reload prometheus-1}}.\n\n{{do play goal}}, um einen Alarm zu schicken und alertmanager-1 abstürzen zu lassen."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "Both Alertmanagers had the alert"
    de: "Beide Alertmanager hatten den Alarm"
  - en: "Each of them had its own copy before the crash."
    de: "Jeder hatte vor dem Absturz seine eigene Kopie."
  - en: "The alert did not reach both Alertmanagers before the crash. Where does prometheus-1 send its alerts?"
    de: "Der Alarm hat vor dem Absturz nicht beide Alertmanager erreicht. Wohin schickt prometheus-1 seine Alarme?"
  - en: "{{from}} notified {{elapsed}} after the crash. It did not have to wait for a resend."
    de: "{{from}} hat {{elapsed}} nach dem Absturz benachrichtigt. Er musste nicht auf ein erneutes Senden warten."
  - en: "No notification arrived in time."
    de: "Keine Benachrichtigung kam rechtzeitig an."
  - en: "Below `alerting`, the list `targets` says where alerts go. Prometheus sends each alert to every address in it."
    de: "Unter `alerting` sagt die Liste `targets`, wohin Alarme gehen. Prometheus schickt jeden Alarm an jede Adresse darin."
  - en: "Replace the balancer by `alertmanager-1:9093` and `alertmanager-2:9093`, one on each line."
    de: "Ersetze den Balancer durch `alertmanager-1:9093` und `alertmanager-2:9093`, je eine Adresse pro Zeile."
  - en: "A load balancer in front of Alertmanager leaves each alert with only one copy."
    de: "Ein Load Balancer vor Alertmanager lässt jedem Alarm nur eine Kopie."
  - en: "In both runs, an alert fires, and then an Alertmanager crashes."
    de: "In beiden Läufen feuert ein Alarm, und dann stürzt ein Alertmanager ab."
  - en: "Before"
    de: "Vorher"
  - en: "After your repair"
    de: "Nach deiner Reparatur"
  - en: "Between the servers, port 9094 is for gossip, and every Alertmanager takes alerts on port 9093. The addresses with 127.0.0.1 are only for your browser."
    de: "Zwischen den Servern ist Port 9094 für Gossip, und jeder Alertmanager nimmt Alarme auf Port 9093 an. Die Adressen mit 127.0.0.1 sind nur für deinen Browser."
