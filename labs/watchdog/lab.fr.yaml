language: fr
made_by: model
texts:
  - en: A heartbeat for your monitoring
    fr: Un signal de vie pour votre supervision
  - en: Know how long it takes to notice that the monitoring has failed
    fr: Savoir combien de temps il faut pour remarquer que la supervision est en panne
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: both Alertmanagers have the alert Watchdog
    fr: les deux Alertmanagers aient l'alerte Watchdog
  - en: The webhook has received “resolved” instead of a heartbeat.
    fr: Le webhook a reçu « resolved » au lieu d'un signal de vie.
  - en: Predict
    fr: Prédire
  - en: Noted.
    fr: Noté.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: A Prometheus is still running and sends the alert. Stop it, too.
    fr: Un Prometheus tourne encore et envoie l'alerte. Arrêtez-le aussi.
  - en: The webhook received no “resolved” notification. {{do again}}.
    fr: Le webhook n'a pas reçu de notification « resolved ». {{do again}}.
  - en: What “resolved” means here
    fr: Ce que « resolved » veut dire ici
  - en: The meaning
    fr: La signification
  - en: What does that mean?
    fr: Qu'est-ce que cela veut dire ?
  - en: Prometheus ended it as it stopped
    fr: Prometheus l'a terminée en s'arrêtant
  - en: Nobody sends the alert any more
    fr: Plus personne n'envoie l'alerte
  - en: An Alertmanager has lost its data
    fr: Un Alertmanager a perdu ses données
  - en: Prometheus resolves no alerts when it stops. The heartbeat even went on for a while.
    fr: Prometheus ne résout aucune alerte en s'arrêtant. Le signal a même continué un moment.
  - en: Yes. An alert counts as resolved when Prometheus has not sent it for four resend delays, here four times {{resend}}.
    fr: Oui. Une alerte est resolved quand Prometheus ne l'a pas envoyée pendant quatre délais de renvoi, ici quatre fois {{resend}}.
  - en: The heartbeat is back
    fr: Le signal de vie est revenu
  - en: No heartbeat has arrived. {{do again}}.
    fr: Aucun signal de vie n'est arrivé. {{do again}}.
  - en: You stopped both Alertmanagers. {{do again}} and kill only one.
    fr: Vous avez arrêté les deux Alertmanagers. {{do again}} et n'en tuez qu'un.
  - en: The heartbeat has stopped. {{do again}}.
    fr: Le signal de vie s'est arrêté. {{do again}}.
  - en: An Alertmanager is still running. Stop both.
    fr: Un Alertmanager tourne encore. Arrêtez les deux.
  - en: The webhook has received a notification. {{do again}}.
    fr: Le webhook a reçu une notification. {{do again}}.
  - en: Choose the limit
    fr: Choisir la limite
  - en: A good limit
    fr: Une bonne limite
  - en: Which is the shortest limit that raises no alarm at this crash?
    fr: Quelle est la limite la plus courte qui ne donne pas l'alarme lors de ce plantage ?
  - en: 1.5 intervals
    fr: 1,5 intervalle
  - en: 5 intervals
    fr: 5 intervalles
  - en: The gap at the crash is longer. Subtract the times of the heartbeats before and after it.
    fr: Le trou lors du plantage est plus long. Soustrayez les heures des signaux qui l'entourent.
  - en: A shorter limit covers the gap, too, and reports a real failure sooner.
    fr: Une limite plus courte couvre aussi le trou, et signale plus tôt une vraie panne.
  - en: |-
      If no notification arrives, either everything works, or nobody is left to notify you. One rule, one route and one service outside tell you which one it is.

      Expect a delay. By default the resend delay is one minute, so the heartbeat continues for up to four minutes after all Prometheus servers have failed.
    fr: |-
      Si aucune notification n'arrive, soit tout fonctionne, soit plus personne ne peut vous notifier. Une règle, une route et un service extérieur vous disent ce qu'il en est.

      Attendez-vous à un délai. Par défaut, le délai de renvoi est d'une minute. Le signal de vie continue donc jusqu'à quatre minutes après la panne de tous les serveurs Prometheus.
  - en: One Prometheus is still stopped. Start it, too.
    fr: Un Prometheus est encore arrêté. Démarrez-le aussi.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: Know what a heartbeat alert proves, and how it ends
    fr: Savoir ce que prouve un signal de vie, et comment il se termine
  - en: A heartbeat has arrived.
    fr: Un signal de vie est arrivé.
  - en: Find the rhythm
    fr: Trouver le rythme
  - en: |-
      If your monitoring fails, it cannot tell you. So it sends a *heartbeat* while it works: the alert `Watchdog` always fires, and is reported again and again.

      1. {{do notifications webhook}}. How far apart are the heartbeats?
      2. {{do show alertmanager-1 config.yml}}.
      3. Find that time in the file.
    fr: |-
      Si votre supervision tombe en panne, elle ne peut pas vous le dire. Elle envoie donc un *signal de vie* tant qu'elle marche : l'alerte `Watchdog` est toujours active, et signalée sans cesse.

      1. {{do notifications webhook}}. Quel est l'écart entre les signaux ?
      2. {{do show alertmanager-1 config.yml}}.
      3. Cherchez cette durée dans le fichier.
  - en: A heartbeat is an alert that always fires. Here group_interval sets its rhythm.
    fr: Un signal de vie est une alerte toujours active. Ici, group_interval fixe son rythme.
  - en: The setting
    fr: Le réglage
  - en: Which setting equals the time between two heartbeats?
    fr: Quel réglage est égal au temps entre deux signaux de vie ?
  - en: group_wait
    fr: group_wait
  - en: group_interval
    fr: group_interval
  - en: repeat_interval
    fr: repeat_interval
  - en: That is the wait before the very first notification. Compare the times of the heartbeats with the file.
    fr: C'est l'attente avant la toute première notification. Comparez les heures des signaux avec le fichier.
  - en: A reminder is due after that time, but it is not sent at once. Compare the times of the heartbeats with the file.
    fr: Un rappel est dû après ce délai, mais il ne part pas tout de suite. Comparez les heures des signaux avec le fichier.
  - en: Yes. A reminder waits for the next flush, so there is one heartbeat every {{beat}}.
    fr: Oui. Un rappel attend le prochain flush, il y a donc un signal de vie toutes les {{beat}}.
  - en: Each notification has its time. Subtract two of them, and look for the result below `route`.
    fr: Chaque notification a son heure. Faites la différence entre deux, et cherchez le résultat sous `route`.
  - en: Without Prometheus
    fr: Sans Prometheus
  - en: Both Prometheus servers fail. What arrives?
    fr: Les deux serveurs Prometheus tombent. Qu'arrive-t-il ?
  - en: Nothing more
    fr: Plus rien
  - en: Heartbeats, as before
    fr: Des signaux de vie, comme avant
  - en: The last notification
    fr: La dernière notification
  - en: Seconds from the failure of both Prometheus servers to the last notification
    fr: Secondes entre la panne des deux Prometheus et la dernière notification
  - en: Without Alertmanager
    fr: Sans Alertmanager
  - en: Both Alertmanagers fail. What arrives?
    fr: Les deux Alertmanagers tombent. Qu'arrive-t-il ?
  - en: How much can fail?
    fr: Combien peuvent tomber ?
  - en: |-
      Your goal: stop as many of the four servers as you can, and keep the heartbeat going.

      You choose which ones. For each, {{do stop NODE}}. Leave the webhook running.
    fr: |-
      Votre but : arrêter le plus possible des quatre serveurs, sans que le signal de vie cesse.

      À vous de choisir lesquels. Pour chacun, {{do stop NODE}}. Laissez le webhook en marche.
  - en: The heartbeat goes on even when half of the monitoring is down.
    fr: Le signal de vie continue même si la moitié de la supervision est en panne.
  - en: The heartbeat goes on
    fr: Le signal de vie continue
  - en: No further server can be spared
    fr: Aucun autre serveur n'est superflu
  - en: One server is stopped. You can stop more.
    fr: Un serveur est arrêté. Vous pouvez en arrêter plus.
  - en: A heartbeat needs a server that evaluates the rule, and a server that notifies.
    fr: Un signal de vie a besoin d'un serveur qui évalue la règle, et d'un serveur qui notifie.
  - en: Stop the last Prometheus
    fr: Arrêter le dernier Prometheus
  - en: "Stop the Prometheus that is still running: {{do stop NODE}}. Watch **webhook**: how does the heartbeat end?"
    fr: "Arrêtez le Prometheus encore en marche : {{do stop NODE}}. Observez **webhook** : comment le signal de vie se termine-t-il ?"
  - en: This failure shows only after a delay. The heartbeat ends with “resolved”.
    fr: Cette panne ne se voit qu'après un délai. Le signal de vie finit par « resolved ».
  - en: "“Resolved” came {{elapsed}} after the stop. The alert expired {{life}} after Prometheus last sent it, which was before the stop. The next flush reported that."
    fr: "« Resolved » est arrivé {{elapsed}} après l'arrêt. L'alerte a expiré {{life}} après son dernier envoi, qui a précédé l'arrêt. Le flush suivant l'a signalé."
  - en: The last notification says that the alert `Watchdog` is resolved.
    fr: La dernière notification dit que l'alerte `Watchdog` est résolue.
  - en: "For a heartbeat, “resolved” is bad news: the alert no longer arrives."
    fr: "Pour un signal de vie, « resolved » est une mauvaise nouvelle : l'alerte n'arrive plus."
  - en: The Alertmanager that is running still has its data. Which program did you stop last?
    fr: L'Alertmanager en marche a toujours ses données. Quel programme avez-vous arrêté en dernier ?
  - en: The rule `vector(1)` is always true. Which server is left to evaluate it?
    fr: La règle `vector(1)` est toujours vraie. Quel serveur reste-t-il pour l'évaluer ?
  - en: Repair the monitoring
    fr: Réparer la supervision
  - en: "Start each stopped server: {{do start NODE}}. How long does it take until the heartbeat is back?"
    fr: "Démarrez chaque serveur arrêté : {{do start NODE}}. Combien de temps faut-il pour que le signal de vie revienne ?"
  - en: The heartbeat returns once the whole path from rule to webhook works again.
    fr: Le signal de vie revient dès que tout le chemin de la règle au webhook fonctionne.
  - en: All four servers are ready
    fr: Les quatre serveurs sont prêts
  - en: Both Alertmanagers have the alert again.
    fr: Les deux Alertmanagers ont de nouveau l'alerte.
  - en: One Alertmanager is still stopped. Start it, too.
    fr: Un Alertmanager est encore arrêté. Démarrez-le aussi.
  - en: Measure a harmless gap
    fr: Mesurer un écart sans gravité
  - en: |-
      A service outside raises an alarm when a heartbeat is late. But the crash of one Alertmanager should not wake anybody. How late can that make a heartbeat?

      1. {{do notifications webhook}} to see who sends the heartbeats.
      2. Kill either Alertmanager: {{do kill NODE}}. The sender is the better test.
      3. Compare the times of the next heartbeats.
    fr: |-
      Un service extérieur donne l'alarme quand un signal de vie est en retard. Mais le plantage d'un seul Alertmanager ne doit réveiller personne. De combien peut-il retarder un signal ?

      1. {{do notifications webhook}} pour voir qui envoie les signaux.
      2. Tuez l'un des deux Alertmanagers : {{do kill NODE}}. L'expéditeur est le meilleur test.
      3. Comparez les heures des signaux suivants.
  - en: The heartbeat survives the crash of one Alertmanager, but it can be late.
    fr: Le signal de vie survit au plantage d'un Alertmanager, mais il peut être en retard.
  - en: Stop the last Alertmanager
    fr: Arrêter le dernier Alertmanager
  - en: "Stop the Alertmanager that is still running: {{do stop NODE}}. Watch **webhook**: how does the heartbeat end this time?"
    fr: "Arrêtez l'Alertmanager encore en marche : {{do stop NODE}}. Observez **webhook** : comment le signal de vie se termine-t-il cette fois ?"
  - en: Without an Alertmanager, nothing reports the failure. The heartbeat just stops.
    fr: Sans Alertmanager, rien ne signale la panne. Le signal de vie s'arrête, c'est tout.
  - en: Nothing arrived, not even “resolved”, because no Alertmanager was left to send it. Only a service outside can notice that.
    fr: Rien n'est arrivé, pas même « resolved », car il ne restait aucun Alertmanager pour l'envoyer. Seul un service extérieur peut le remarquer.
  - en: |-
      The service outside raises an alarm when no heartbeat has arrived for some time. Measure how long it must wait. One interval is {{beat}}.

      1. {{do play limit}}. The lab starts both Alertmanagers, and reloads them at different moments. Then it kills the sender.
      2. {{do notifications webhook}}. How long is the gap at the crash?
    fr: |-
      Le service extérieur donne l'alarme quand aucun signal n'arrive pendant un certain temps. Mesurez combien il doit attendre. Un intervalle dure {{beat}}.

      1. {{do play limit}}. Le labo démarre les deux Alertmanagers et les recharge à des moments différents. Puis il tue l'expéditeur.
      2. {{do notifications webhook}}. Combien de temps dure le trou lors du plantage ?
  - en: A limit of about three intervals tolerates one crash and still warns early.
    fr: Une limite d'environ trois intervalles tolère un plantage et avertit encore tôt.
  - en: 3 intervals
    fr: 3 intervalles
  - en: The limit has to be longer than the gap after the crash, and short enough to be of use.
    fr: La limite doit dépasser l'écart après le plantage, et rester assez courte pour être utile.
  - en: Yes. After the crash of one Alertmanager, the gap can be a little more than two intervals. Three leave a margin.
    fr: Oui. Après le plantage d'un Alertmanager, l'écart peut dépasser un peu deux intervalles. Trois laissent une marge.
  - en: "Heartbeats, then “resolved”"
    fr: "Des signaux de vie, puis « resolved »"
  - en: |-
      You will break this monitoring in two ways. What does the webhook receive then?

      - Prometheus resends a firing alert at the first evaluation after a delay of {{resend}}. This is the *resend delay*.
      - Alertmanager keeps an alert firing for {{life}} after it last arrived. That is four resend delays.
      - Alertmanager flushes the group every {{beat}}. It reports a change at the next flush.
    fr: |-
      Vous allez casser cette supervision de deux façons. Que reçoit alors le webhook ?

      - Prometheus renvoie une alerte active à la première évaluation après {{resend}}. C'est le *délai de renvoi*.
      - Alertmanager garde une alerte active pendant {{life}} après sa dernière arrivée. Cela fait quatre délais de renvoi.
      - Alertmanager fait un flush du groupe toutes les {{beat}}. Il signale un changement au flush suivant.
  - en: Heartbeats keep arriving. The other Prometheus has the same rule, so one is enough.
    fr: Le signal de vie continue d'arriver. L'autre Prometheus a la même règle, un seul suffit donc.
  - en: You stopped both Prometheus servers, so nobody sends the alert. Start one of them.
    fr: Vous avez arrêté les deux serveurs Prometheus, personne n'envoie donc l'alerte. Démarrez l'un d'eux.
  - en: You stopped both Alertmanagers, so nobody notifies. Start one of them.
    fr: Vous avez arrêté les deux Alertmanagers, personne ne notifie donc. Démarrez l'un d'eux.
  - en: Half of the monitoring is down, and the heartbeat cannot show that. It proves only that one server of each kind works.
    fr: La moitié de la supervision est arrêtée, et le signal de vie ne peut pas le montrer. Il prouve seulement qu'un serveur de chaque sorte marche.
  - en: "The heartbeat came back after {{elapsed}}. Before release 3.12, a starting Prometheus needs 5 s to discover its Alertmanagers. An alert that fires sooner has to wait for a resend."
    fr: "Le signal de vie est revenu après {{elapsed}}. Avant la version 3.12, un Prometheus qui démarre met 5 s à découvrir ses Alertmanagers. Une alerte déclenchée plus tôt doit attendre un renvoi."
  - en: "{{from}} sent the next heartbeat {{elapsed}} after the crash. It waited for a flush at which a reminder was due. At position 1, an Alertmanager also waits one peer timeout, until it has noticed the crash."
    fr: "{{from}} a envoyé le signal suivant {{elapsed}} après le plantage. Il a attendu un flush où un rappel était dû. En position 1, un Alertmanager attend en plus un peer timeout, tant qu'il n'a pas remarqué le plantage."
  - en: An Alertmanager that stops normally tells its peer, so that is no crash. {{do again}}, and kill it instead.
    fr: Un Alertmanager qui s'arrête normalement prévient son pair, ce n'est donc pas un plantage. {{do again}} et tuez-le plutôt.
  - en: A heartbeat survives single failures. When it stops or is resolved, the monitoring is down.
    fr: Un battement survit aux pannes isolées. S'il s'arrête ou est résolu, la supervision est en panne.
  - en: A heartbeat is due every {{beat}}.
    fr: Un battement est attendu toutes les {{beat}}.
  - en: Alertmanager keeps an alert firing for {{life}} after it last arrived.
    fr: Alertmanager garde une alerte active pendant {{life}} après sa dernière arrivée.
  - en: When `Watchdog` is back, run this twice. Each resend moves `endsAt` ahead, and without Prometheus the alert ends at that time.
    fr: Quand `Watchdog` est de retour, lancez ceci deux fois. Chaque renvoi repousse `endsAt`, et sans Prometheus l'alerte finit à cette heure.
  - en: Play an unlucky crash
    fr: Jouer un plantage malchanceux
  - en: The first heartbeat after the crash
    fr: Le premier signal après le plantage
  - en: alertmanager-2 has taken over. It had to wait for a flush at which a reminder was due.
    fr: alertmanager-2 a pris le relais. Il a dû attendre un flush où un rappel était dû.
  - en: 10 intervals
    fr: 10 intervalles
  - en: Your phone was quiet all night.
    fr: Votre téléphone n’a pas sonné de la nuit.
  - en: Is everything fine, or is the monitoring down?
    fr: Tout va bien, ou la supervision est-elle en panne ?
  - en: Ask how the room would find out. People suggest an alert about Prometheus, but that needs working monitoring, too.
    fr: Demandez comment la salle le saurait. On propose une alerte sur Prometheus, mais elle exige aussi une supervision en marche.
  - en: This alert always fires, and is repeated every {{beat}}. That is the heartbeat.
    fr: Cette alerte est toujours firing, et répétée toutes les {{beat}}. C’est le signal de vie.
  - en: Many expect `repeat_interval` to set the rhythm. But a reminder waits for the next flush, so here `group_interval` does.
    fr: Beaucoup pensent que `repeat_interval` fixe le rythme. Mais un rappel attend le prochain flush, donc c’est ici `group_interval`.
  - en: The heartbeat travels from Prometheus through Alertmanager to the webhook.
    fr: Le signal de vie va de Prometheus au webhook en passant par Alertmanager.
  - en: The webhook stands for a service outside. It wakes nobody for a heartbeat, only for a missing one.
    fr: Le webhook représente un service externe. Il ne réveille personne pour un signal de vie, seulement pour son absence.
  - en: You need one rule, one route and one service outside. A service in the same cluster would fail together with the monitoring.
    fr: Il faut une règle, une route et un service externe. Un service dans le même cluster tomberait avec la supervision.
  - en: What happens without Prometheus?
    fr: Que se passe-t-il sans Prometheus ?
  - en: Let the room vote. Most people expect the heartbeat to stop at once.
    fr: Faites voter la salle. La plupart pensent que le signal de vie cesse aussitôt.
  - en: And without Alertmanager?
    fr: Et sans Alertmanager ?
  - en: Both Prometheus servers keep running.
    fr: Les deux serveurs Prometheus continuent de tourner.
  - en: Vote again. Some expect a last notification when Alertmanager shuts down.
    fr: Refaites voter. Certains attendent une dernière notification à l’arrêt d’Alertmanager.
  - en: First, we will stop one server of each kind.
    fr: Nous allons d’abord arrêter un serveur de chaque type.
  - en: Ask whether the service outside will notice. Many expect half as many heartbeats.
    fr: Demandez si le service externe le remarquera. Beaucoup attendent deux fois moins de signaux.
  - en: A heartbeat proves one working path, and not a healthy pair. You still need alerts about each server.
    fr: Un signal de vie prouve qu’un chemin fonctionne, pas que la paire est saine. Il faut toujours des alertes sur chaque serveur.
  - en: We will stop the last Prometheus.
    fr: Nous allons arrêter le dernier Prometheus.
  - en: This tests the first vote. Many think that Prometheus resolves its alerts as it stops, but it does not.
    fr: Cela teste le premier vote. Beaucoup croient que Prometheus résout ses alertes en s’arrêtant, mais c’est faux.
  - en: No Prometheus is running, but Alertmanager still has the alert.
    fr: Aucun Prometheus ne tourne, mais Alertmanager a encore l’alerte.
  - en: Until the alert expires, each flush sends another heartbeat. People assume that each heartbeat comes fresh from Prometheus.
    fr: Tant que l’alerte n’a pas expiré, chaque flush envoie un signal de vie. On suppose que chacun vient directement de Prometheus.
  - en: Alertmanager kept the alert until it expired, which takes up to 4 minutes by default. “Resolved” sounds good, but here it means that nobody sends the alert.
    fr: Alertmanager a gardé l’alerte jusqu’à son expiration, soit jusqu’à 4 minutes par défaut. « Resolved » rassure, mais signifie ici que personne n’envoie l’alerte.
  - en: We will start all three servers again.
    fr: Nous allons relancer les trois serveurs.
  - en: The heartbeat does not return at once. Prometheus must first find its Alertmanagers and evaluate the rule.
    fr: Le signal de vie ne revient pas aussitôt. Prometheus doit d’abord trouver ses Alertmanagers et évaluer la règle.
  - en: Watchdog is firing again. We will kill alertmanager-1.
    fr: Watchdog est de nouveau firing. Nous allons tuer alertmanager-1.
  - en: A crash is not the same as a stop. The peer is not told, so it still waits its turn.
    fr: Un plantage n’est pas un arrêt. Le pair n’est pas prévenu et attend donc toujours son tour.
  - en: alertmanager-2 has sent the next heartbeat.
    fr: alertmanager-2 a envoyé le signal de vie suivant.
  - en: There was no election. Its notification log simply showed that a reminder was due.
    fr: Il n’y a pas eu d’élection. Son journal des notifications montrait simplement qu’un rappel était dû.
  - en: We will stop the last Alertmanager.
    fr: Nous allons arrêter le dernier Alertmanager.
  - en: This tests the second vote. Prometheus will notice the failure, but it cannot notify anybody itself.
    fr: Cela teste le second vote. Prometheus remarquera la panne, mais ne peut notifier personne lui-même.
  - en: Waiting for “resolved” would miss this failure. The service outside needs a time limit.
    fr: Attendre « resolved » ferait manquer cette panne. Le service externe a besoin d’une limite de temps.
  - en: We will start and reload both, and then kill alertmanager-1 at an unlucky moment.
    fr: Nous allons démarrer et recharger les deux, puis tuer alertmanager-1 au mauvais moment.
  - en: We want to know how late a heartbeat can be. Peers do not flush in step, and the reloads move their flushes apart.
    fr: Nous cherchons le retard possible d’un signal de vie. Les pairs ne sont pas synchronisés, et les rechargements décalent leurs flushs.
  - en: After the crash, the gap between two heartbeats is about twice as long.
    fr: Après le plantage, l’écart entre deux signaux de vie a environ doublé.
  - en: Ask which limit the service outside should have. Many choose 1.5 intervals, which would wake somebody here. Three leave a margin.
    fr: Demandez quelle limite donner au service externe. Beaucoup choisissent 1,5 intervalle, ce qui réveillerait quelqu’un ici. Trois laissent une marge.
  - en: "If your monitoring fails, it cannot tell you. So it sends a *heartbeat* while it works: the alert `Watchdog` always fires, and reaches the webhook every {{beat}}.\n\nYou will stop the servers one by one."
    fr: "Si votre supervision tombe en panne, elle ne peut pas vous le dire. Elle envoie donc un *signal de vie* tant qu'elle fonctionne : l'alerte `Watchdog` est toujours déclenchée, et atteint le webhook toutes les {{beat}}.\n\nVous allez arrêter les serveurs un par un."
  - en: "End the heartbeat without a word"
    fr: "Arrêter le signal de vie sans un mot"
  - en: "All servers are running again. Without Prometheus, the heartbeat ended with “resolved”. Now make it end without any notification at all.\n\nLeave the Prometheus servers and the webhook alone. {{do faults}} to see what you can do. {{do play goal}} to listen for three heartbeats."
    fr: "Tous les serveurs fonctionnent de nouveau. Sans Prometheus, le signal de vie s'est terminé par « resolved ». Faites-le maintenant cesser sans aucune notification.\n\nNe touchez ni aux serveurs Prometheus ni au webhook. {{do faults}} pour voir ce que vous pouvez faire. {{do play goal}} pour écouter pendant trois signaux."
  - en: "A heartbeat can simply stop. Only a service outside notices that."
    fr: "Un signal de vie peut simplement cesser. Seul un service extérieur le remarque."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "**You silenced the heartbeat.** A silence that is too wide does that by accident, so the service outside reports it, too."
    fr: "**Vous avez fait taire le signal de vie.** Un silence trop large le fait par accident, et le service extérieur le signale donc aussi."
  - en: "**You took away both Alertmanagers.** Nothing was left to report that."
    fr: "**Vous avez retiré les deux Alertmanagers.** Il ne restait rien pour le signaler."
  - en: "Nothing arrived, not even “resolved”."
    fr: "Rien n'est arrivé, pas même « resolved »."
  - en: "The webhook still receives notifications. Either Alertmanager can send them alone."
    fr: "Le webhook reçoit encore des notifications. Chaque Alertmanager peut les envoyer seul."
  - en: "“Resolved” came from an Alertmanager. What keeps both of them from sending?"
    fr: "« Resolved » venait d'un Alertmanager. Qu'est-ce qui empêche les deux d'envoyer ?"
  - en: "Dead monitoring cannot report itself, so a service outside must wait for its heartbeat."
    fr: "Une supervision en panne ne peut pas se signaler, donc un service extérieur doit attendre son signal de vie."
  - en: "After your action"
    fr: "Après votre action"
