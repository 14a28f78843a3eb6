language: fr
made_by: model
texts:
  - en: A cluster in two halves
    fr: Un cluster en deux moitiés
  - en: Tell from the notifications whether a split was noticed
    fr: Reconnaître aux notifications si une coupure a été remarquée
  - en: Explain what a third Alertmanager would change
    fr: Expliquer ce qu'un troisième Alertmanager changerait
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: prometheus-1 can scrape both apps
    fr: prometheus-1 peut collecter les deux apps
  - en: The link is cut. Each Alertmanager still believes that its peer is there.
    fr: La liaison est coupée. Chaque Alertmanager croit encore que son pair est là.
  - en: An Alertmanager has given up on its peer.
    fr: Un Alertmanager a renoncé à son pair.
  - en: The Alertmanagers have found each other again. They exchange their silences and notification logs.
    fr: Les Alertmanagers se sont retrouvés. Ils échangent leurs silences et leurs journaux des notifications.
  - en: Predict
    fr: Prédire
  - en: |-
      Both Alertmanagers receive every alert. The one at position 0 notifies first. The other one waits {{turn}} and notifies only if its peer has not.

      In the next step you cut the link between them and stop an app right away. What will the webhook receive?
    fr: |-
      Les deux Alertmanagers reçoivent chaque alerte. Celui en position 0 notifie en premier. L'autre attend {{turn}} et ne notifie que si son pair ne l'a pas fait.

      À l'étape suivante, vous coupez la liaison entre eux et arrêtez aussitôt une app. Que recevra le webhook ?
  - en: Number of notifications
    fr: Nombre de notifications
  - en: How many notifications about the app will arrive?
    fr: Combien de notifications sur l'app arriveront ?
  - en: Saved. The next step shows the result.
    fr: Enregistré. L'étape suivante montre le résultat.
  - en: Time between them
    fr: Temps entre elles
  - en: How many seconds apart will the first and the last arrive?
    fr: Combien de secondes sépareront la première de la dernière ?
  - en: Cut the link, then stop an app
    fr: Couper la liaison, puis arrêter une app
  - en: |-
      1. {{do partition alertmanager-1 alertmanager-2}}. The lab pauses, so that you can act before the Alertmanagers notice.
      2. {{do stop app-1}}.
      3. {{do continue}}, and watch the webhook.
    fr: |-
      1. {{do partition alertmanager-1 alertmanager-2}}. Le lab se met en pause, pour que vous puissiez agir avant que les Alertmanagers le remarquent.
      2. {{do stop app-1}}.
      3. {{do continue}}, et observez le webhook.
  - en: Before the split is noticed, the duplicate comes one peer timeout later.
    fr: Tant que la coupure passe inaperçue, le doublon arrive un « peer timeout » plus tard.
  - en: The second notification came {{apart}} after the first. Its sender had waited {{turn}} and found no entry from its peer in the notification log.
    fr: La seconde notification est arrivée {{apart}} après la première. Son expéditeur avait attendu {{turn}} sans trouver d'entrée de son pair dans le journal des notifications.
  - en: The link between the Alertmanagers is not cut, so only one of them notifies. {{do again}} and cut the link first.
    fr: La liaison entre les Alertmanagers n'est pas coupée, un seul notifie donc. {{do again}} et coupez d'abord la liaison.
  - en: Both Alertmanagers have already noticed the cut, so neither waits for the other. {{do again}}, and stop app-1 while the lab is paused.
    fr: Les deux Alertmanagers ont déjà remarqué la coupure, aucun n'attend donc l'autre. {{do again}} et arrêtez app-1 pendant que le lab est en pause.
  - en: 2 notifications about app-1 were expected, and the webhook received {{count}}. {{do again}}.
    fr: 2 notifications sur app-1 étaient attendues, le webhook en a reçu {{count}}. {{do again}}.
  - en: Gossip uses the link between the two Alertmanagers. {{do faults}} to see how to cut it.
    fr: Le gossip passe par la liaison entre les deux Alertmanagers. {{do faults}} pour voir comment la couper.
  - en: The link is cut, and neither Alertmanager has noticed yet. Stop app-1 now, then {{do continue}}.
    fr: La liaison est coupée et aucun Alertmanager ne l'a encore remarqué. Arrêtez app-1 maintenant, puis {{do continue}}.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Wait until they notice
    fr: Attendre qu'ils le remarquent
  - en: "Leave everything as it is. The Alertmanagers keep checking on each other. Wait until each of them sees only one member: itself. {{do peers alertmanager-1}} to check."
    fr: "Laissez tout en l'état. Les Alertmanagers vérifient sans cesse si l'autre est là. Attendez que chacun ne voie plus qu'un membre : lui-même. {{do peers alertmanager-1}} pour vérifier."
  - en: An Alertmanager cannot tell a cut link from a crashed peer.
    fr: Un Alertmanager ne distingue pas une liaison coupée d'un pair planté.
  - en: Each sees only itself
    fr: Chacun ne voit que lui-même
  - en: Each Alertmanager has given up on its peer.
    fr: Chaque Alertmanager a renoncé à son pair.
  - en: The Alertmanagers still see each other. {{do again}}.
    fr: Les Alertmanagers se voient encore. {{do again}}.
  - en: The link between the two Alertmanagers has to stay cut, and both have to run.
    fr: La liaison entre les deux Alertmanagers doit rester coupée, et les deux doivent fonctionner.
  - en: Stop the other app
    fr: Arrêter l'autre app
  - en: The link is still cut, but now each Alertmanager considers its peer dead. {{do stop app-2}}. Compare when the notifications arrive.
    fr: La liaison est toujours coupée, mais chaque Alertmanager croit maintenant son pair mort. {{do stop app-2}}. Comparez l'heure d'arrivée des notifications.
  - en: Once the split is noticed, both Alertmanagers notify at the same time.
    fr: Une fois la coupure remarquée, les deux Alertmanagers notifient en même temps.
  - en: 2 notifications about app-2 were expected, and the webhook received {{count}}. {{do again}}.
    fr: 2 notifications sur app-2 étaient attendues, le webhook en a reçu {{count}}. {{do again}}.
  - en: Restore the link
    fr: Rétablir la liaison
  - en: "{{do heal alertmanager-1 alertmanager-2}}. Does the webhook receive anything because of it?"
    fr: "{{do heal alertmanager-1 alertmanager-2}}. Le webhook reçoit-il quelque chose à cause de cela ?"
  - en: The Alertmanagers reconnect by themselves, and do not repeat their notifications.
    fr: Les Alertmanagers se reconnectent seuls, et ne répètent pas leurs notifications.
  - en: They see each other again
    fr: Ils se voient de nouveau
  - en: Both Alertmanagers see two members again, {{elapsed}} after you restored the link. On a real network this can take seconds longer, because TCP waits before it tries again.
    fr: Les deux Alertmanagers voient de nouveau deux membres, {{elapsed}} après le rétablissement de la liaison. Sur un vrai réseau, cela peut prendre quelques secondes de plus, car TCP attend avant de réessayer.
  - en: The Alertmanagers do not see each other yet. Restore the link in both directions.
    fr: Les Alertmanagers ne se voient pas encore. Rétablissez la liaison dans les deux sens.
  - en: Nothing came, because these alerts have already been reported.
    fr: Rien n'est arrivé, car ces alertes ont déjà été notifiées.
  - en: The webhook received another notification.
    fr: Le webhook a reçu une autre notification.
  - en: A third Alertmanager?
    fr: Un troisième Alertmanager ?
  - en: |-
      A colleague suggests adding a third Alertmanager, so that one side of a split always has a majority.

      {{do play third}}. The lab adds **alertmanager-3** to a copy of your cluster, splits it in two ways, and sends one alert to all three.
    fr: |-
      Un collègue propose un troisième Alertmanager, pour qu'un côté d'une coupure ait toujours la majorité.

      {{do play third}}. Le labo ajoute **alertmanager-3** à une copie de votre cluster, la coupe de deux façons et envoie une alerte aux trois.
  - en: Alertmanagers need no majority. Even one that is alone notifies.
    fr: Les Alertmanagers n'ont pas besoin de majorité. Même isolé, chacun notifie.
  - en: A larger cluster
    fr: Un cluster plus grand
  - en: Five Alertmanagers split into groups of three and two. How many notifications does one alert cause?
    fr: Cinq Alertmanagers se séparent en groupes de trois et de deux. Combien de notifications une alerte cause-t-elle ?
  - en: 1 notification
    fr: 1 notification
  - en: 2 notifications
    fr: 2 notifications
  - en: 3 notifications
    fr: 3 notifications
  - en: That works where the members elect a leader. Alertmanagers do not vote.
    fr: Cela marche quand les membres élisent un chef. Les Alertmanagers ne votent pas.
  - en: The two in the smaller group still share their notification log, so one of them stays quiet.
    fr: Les deux du petit groupe partagent encore leur journal des notifications, donc l'un d'eux se tait.
  - en: Right. Alertmanagers do not vote. Each part of a split cluster notifies, because a duplicate does less harm than a missed alert.
    fr: Exact. Les Alertmanagers ne votent pas. Chaque partie d'un cluster coupé notifie, car un doublon est moins grave qu'une alerte manquée.
  - en: |-
      When two Alertmanagers cannot reach each other, both notify. Notifications one `--cluster.peer-timeout` apart mean that the second sender had not noticed the split yet. Notifications at the same moment mean that it had.

      Run each Alertmanager where it can reach your receivers, and set an alert on `alertmanager_cluster_members`.
    fr: |-
      Quand deux Alertmanagers ne peuvent pas se joindre, les deux notifient. Un écart d'un `--cluster.peer-timeout` signifie que le second expéditeur n'avait pas encore remarqué la coupure. Des notifications simultanées signifient qu'il l'avait remarquée.

      Placez chaque Alertmanager là où il peut joindre vos destinataires, et créez une alerte sur `alertmanager_cluster_members`.
  - en: Only one direction is cut
    fr: Un seul sens est coupé
  - en: How many notifications does the webhook receive this time?
    fr: Combien de notifications le webhook reçoit-il cette fois ?
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: You cut another link, or only one direction. {{do again}}. Then {{do partition alertmanager-1 alertmanager-2}}.
    fr: Vous avez coupé une autre liaison, ou une seule direction. {{do again}}. Ensuite, {{do partition alertmanager-1 alertmanager-2}}.
  - en: You stopped a node, which can cause a notification, too. {{do again}} and only restore the link.
    fr: Vous avez arrêté un nœud, ce qui peut aussi provoquer une notification. {{do again}} et rétablissez seulement la liaison.
  - en: One Alertmanager had learned from the other that the webhook was notified. {{do again}}, and cut the link before you stop app-1.
    fr: Un Alertmanager savait déjà par l'autre que le webhook avait reçu la notification. {{do again}} et coupez la liaison avant d'arrêter app-1.
  - en: Each Alertmanager notified when it was alone. Did it ask anybody first?
    fr: Chaque Alertmanager a notifié quand il était seul. A-t-il d'abord demandé à quelqu'un ?
  - en: Does a longer peer timeout help?
    fr: Un délai des pairs plus long aide-t-il ?
  - en: This time they arrived {{apart}} apart. Each Alertmanager considered itself alone, so neither waited.
    fr: Cette fois, leur écart était de {{apart}}. Chaque Alertmanager se croyait seul, aucun n'a donc attendu.
  - en: In a network split, each side notifies. Alertmanager prefers a duplicate to a lost alert.
    fr: Lors d'une coupure du réseau, chaque côté notifie. Alertmanager préfère un doublon à une alerte perdue.
  - en: Both answer, but each reports `alertmanager_cluster_members 1` once it notices the split. A healthy pair reports 2.
    fr: Les deux répondent, mais chacun indique `alertmanager_cluster_members 1` dès qu'il remarque la coupure. Une paire saine indique 2.
  - en: With one of three cut off, the webhook received 2 notifications. With all links cut, it received 3.
    fr: Avec un des trois isolé, le webhook a reçu 2 notifications. Avec toutes les liaisons coupées, il en a reçu 3.
  - en: Split a cluster of three
    fr: Couper un cluster de trois
  - en: One of three is cut off
    fr: Un des trois est isolé
  - en: All three are cut off
    fr: Les trois sont isolés
  - en: What the copy's webhook receives
    fr: Ce que reçoit le webhook de la copie
  - en: "Notifications in the copy: {{count}}. Take back your changes to files and flags."
    fr: "Notifications dans la copie : {{count}}. Annulez vos modifications des fichiers et des options."
  - en: "03:12. The shop is down.\nYour phone rings twice."
    fr: "03:12. La boutique est en panne.\nVotre téléphone sonne deux fois."
  - en: Why did one failure page you twice?
    fr: Pourquoi une seule panne vous a-t-elle alerté deux fois ?
  - en: Ask who has had the same page twice. Most people blame the rule or the second Prometheus. Here there is only one of each.
    fr: Demandez qui a déjà reçu deux fois la même alerte. On accuse souvent la règle ou le second Prometheus. Ici, il n’y en a qu’un de chaque.
  - en: Prometheus sends to both Alertmanagers. They gossip over this link.
    fr: Prometheus envoie aux deux Alertmanagers. Leur gossip passe par ce lien.
  - en: Position 0 notifies first and tells its peer. Many take it for a leader, but the position only sets a delay.
    fr: La position 0 notifie en premier et prévient son pair. Beaucoup y voient un leader, mais la position ne fixe qu’un délai.
  - en: The time between two duplicates tells you their cause. No setting prevents them in a split, so alert on `alertmanager_cluster_members` and repair the network.
    fr: L’écart entre deux doublons révèle leur cause. Aucun réglage ne les évite lors d’une coupure. Surveillez donc `alertmanager_cluster_members` et réparez le réseau.
  - en: Suppose that this link breaks, and then an app fails.
    fr: Supposons que ce lien tombe, puis qu’une application tombe en panne.
  - en: Take a show of hands for 0, 1 and 2. People who know etcd often say 0, because neither side has a majority.
    fr: Faites voter pour 0, 1 et 2. Ceux qui connaissent etcd disent souvent 0, car aucun côté n’a la majorité.
  - en: We will cut this link, and then stop app-1.
    fr: Nous allons couper ce lien, puis arrêter app-1.
  - en: A firewall rule on port 9094 does this in real life. It is not an outage, because both Alertmanagers keep running.
    fr: En pratique, une règle de pare-feu sur le port 9094 suffit. Ce n’est pas une panne, car les deux Alertmanagers tournent toujours.
  - en: The alert fires, and both Alertmanagers have it.
    fr: L’alerte se déclenche, et les deux Alertmanagers l’ont.
  - en: The cut changes nothing so far. Many believe that alerts travel by gossip, but each copy came from Prometheus.
    fr: Jusqu’ici, la coupure ne change rien. Beaucoup croient que les alertes passent par le gossip, mais chaque copie vient de Prometheus.
  - en: alertmanager-1 has notified. alertmanager-2 waits its turn behind the cut link.
    fr: alertmanager-1 a notifié. alertmanager-2 attend son tour derrière le lien coupé.
  - en: It waits {{turn}}, and then looks into its own notification log. It does not ask its peer, as people often assume.
    fr: Il attend {{turn}}, puis consulte son propre journal des notifications. Contrairement à une idée répandue, il n’interroge pas son pair.
  - en: alertmanager-2 has notified, too. That is the duplicate.
    fr: alertmanager-2 a notifié lui aussi. Voilà le doublon.
  - en: This is no bug. For all it knows, its peer has crashed and nobody has been told.
    fr: Ce n’est pas un bug. Pour lui, son pair a peut-être planté sans prévenir personne.
  - en: The log entry was lost, so the duplicate came one peer timeout later.
    fr: L’entrée du journal s’est perdue, donc le doublon est arrivé un délai de pair plus tard.
  - en: Follow the row of alertmanager-2. Somebody will suggest a longer timeout. That only delays the duplicate.
    fr: Suivez la ligne de alertmanager-2. Quelqu’un proposera un délai plus long. Cela ne fait que retarder le doublon.
  - en: By now, each Alertmanager sees only itself. We will stop app-2.
    fr: Désormais, chaque Alertmanager ne voit que lui-même. Nous allons arrêter app-2.
  - en: Ask who waits this time. Many expect the old order, but each one now has position 0.
    fr: Demandez qui attend cette fois. Beaucoup s’attendent à l’ancien ordre, mais chacun a maintenant la position 0.
  - en: The wait of the previous timeline is gone. Noticing the split does not cure it, because a cut link looks like a crashed peer.
    fr: L’attente de la frise précédente a disparu. Remarquer la coupure ne la corrige pas, car elle ressemble à un pair planté.
  - en: We will restore the link, and change nothing else.
    fr: Nous allons rétablir le lien, sans rien changer d’autre.
  - en: The repair is in the network, and not in a file. People expect that a restart is needed.
    fr: La réparation se fait dans le réseau, pas dans un fichier. On croit souvent qu’il faut redémarrer.
  - en: They merge their notification logs. The feared burst of old notifications does not come.
    fr: Ils fusionnent leurs journaux de notifications. La rafale redoutée d’anciennes notifications ne vient pas.
  - en: Would more Alertmanagers help?
    fr: Davantage d’Alertmanagers aideraient-ils ?
  - en: Let the room vote. The usual answer is one notification, from the larger group.
    fr: Faites voter la salle. La réponse habituelle est une notification, envoyée par le plus grand groupe.
  - en: One notification for each part of the cluster.
    fr: Une notification par partie du cluster.
  - en: The lab has just tried three in a copy. Two parts sent 2 notifications, and three parts sent 3. An odd number gains nothing.
    fr: Le lab vient d’en essayer trois dans une copie. Deux parties ont envoyé 2 notifications, et trois parties 3. Un nombre impair n’apporte rien.
  - en: "One notification during a split"
    fr: "Une seule notification pendant une séparation"
  - en: "The network team will cut this link again tonight. Make sure that an alert causes exactly one notification during that time. What does that cost you?\n\nYou have **one action**. {{do faults}} to see what you can do. {{do play goal}} to cut the link and send an alert."
    fr: "L'équipe réseau coupera de nouveau ce lien cette nuit. Faites en sorte qu'une alerte provoque exactement une notification pendant ce temps. Qu'est-ce que cela vous coûte ?\n\nVous avez **une action**. {{do faults}} pour voir ce que vous pouvez faire. {{do play goal}} pour couper le lien et envoyer une alerte."
  - en: "During a split, you can avoid duplicates only by giving up redundancy."
    fr: "Pendant une séparation, on n'évite les doublons qu'en renonçant à la redondance."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "**You cut one Alertmanager out of the alert's path.** If the other one fails now, nobody is notified."
    fr: "**Vous avez coupé un Alertmanager du chemin de l'alerte.** Si l'autre tombe en panne maintenant, personne n'est notifié."
  - en: "**You took one Alertmanager away.** If the other one fails now, nobody is notified."
    fr: "**Vous avez retiré un Alertmanager.** Si l'autre tombe en panne maintenant, personne n'est notifié."
  - en: "One notification arrived. Only {{from}} could send it."
    fr: "Une notification est arrivée. Seul {{from}} pouvait l'envoyer."
  - en: "The webhook received {{count}} notifications. Each Alertmanager that has the alert and reaches the webhook sends one."
    fr: "Le webhook a reçu {{count}} notifications. Chaque Alertmanager qui a l'alerte et atteint le webhook en envoie une."
  - en: "Without the link, they cannot agree on a sender. So only one of them may be able to send."
    fr: "Sans le lien, ils ne peuvent pas s'accorder sur un expéditeur. Un seul doit donc pouvoir envoyer."
  - en: "In a split, both Alertmanagers notify, because a duplicate is better than silence."
    fr: "Lors d'une séparation, les deux Alertmanagers notifient, car un doublon vaut mieux que le silence."
  - en: "Before"
    fr: "Avant"
  - en: "After your action"
    fr: "Après votre action"
