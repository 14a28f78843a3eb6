language: fr
made_by: model
texts:
  - en: Build a highly available pair
    fr: Construire une paire à haute disponibilité
  - en: Turn two separate machines into a pair that survives the loss of any one program
    fr: Faire de deux machines séparées une paire qui survit à la perte de n'importe quel programme
  - en: Prove it with a drill, and say what is still a single point of failure
    fr: Le prouver par un test de pannes, et dire quel point unique de panne reste
  - en: 25 minutes
    fr: 25 minutes
  - en: 3 minutes
    fr: 3 minutes
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers sont prêts
  - en: both Prometheus servers scrape the app
    fr: les deux serveurs Prometheus collectent les métriques de l'app
  - en: The two Alertmanagers are one cluster now. They share silences and the notification log.
    fr: Les deux Alertmanagers forment maintenant un cluster. Ils partagent les silences et le journal des notifications.
  - en: This is the last round. All four programs are running, but no packet gets from one machine to the other.
    fr: C'est le dernier tour. Les quatre programmes tournent, mais aucun paquet ne passe d'une machine à l'autre.
  - en: Two machines, not a pair yet
    fr: Deux machines, pas encore une paire
  - en: '- Machine **a** has prometheus-1 and alertmanager-1. - Machine **b** has prometheus-2 and alertmanager-2. Each Prometheus scrapes the app and sends alerts to the Alertmanager on its own machine. Both Alertmanagers notify the same webhook. In a moment the app fails.'
    fr: |-
      - La machine **a** a prometheus-1 et alertmanager-1.
      - La machine **b** a prometheus-2 et alertmanager-2.

      Chaque Prometheus collecte les métriques de l'app et envoie ses alertes à l'Alertmanager de sa propre machine. Les deux Alertmanagers notifient le même webhook. Dans un instant, l'app tombe en panne.
  - en: Firing notifications
    fr: Notifications « firing »
  - en: Noted. Let's try it.
    fr: C'est noté. Essayons.
  - en: See what happens today
    fr: Voir ce qui se passe aujourd'hui
  - en: "{{do play today}}. It stops **app** and starts it again. Watch the webhook."
    fr: "{{do play today}}. Cela arrête **app** et la redémarre. Observez le webhook."
  - en: Two separate copies are not a pair. They notify you twice.
    fr: Deux copies séparées ne font pas une paire. Elles vous notifient deux fois.
  - en: Play an outage
    fr: Jouer une panne
  - en: How often “firing” arrives
    fr: Combien de fois « firing » arrive
  - en: Two notifications came, {{apart}} apart. The Alertmanagers do not know each other, so each sent its own.
    fr: Deux notifications sont arrivées, à {{apart}} d'intervalle. Les Alertmanagers ne se connaissent pas, chacun a donc envoyé la sienne.
  - en: You have already changed the configuration. {{do again}}, and only watch this time.
    fr: Vous avez déjà changé la configuration. {{do again}} et, cette fois, observez seulement.
  - en: "Notifications that arrived: {{count}}, instead of 2. Wait for “resolved”, and play the outage again."
    fr: "Notifications arrivées : {{count}} au lieu de 2. Attendez « resolved » et rejouez la panne."
  - en: The webhook receives “resolved”
    fr: Le webhook reçoit « resolved »
  - en: Each Alertmanager that notified also sends “resolved”.
    fr: Chaque Alertmanager qui a notifié envoie aussi « resolved ».
  - en: The app is still stopped.
    fr: L'app est encore arrêtée.
  - en: No “resolved” has arrived yet.
    fr: Aucun « resolved » n'est encore arrivé.
  - en: Make it a pair
    fr: En faire une paire
  - en: |-
      Any one of the four programs may fail. Change the configuration so that two things are true even then:

      - The webhook receives exactly one notification about the app.
      - Another alert reports the program that is down.

      To change a node's file, {{do edit NODE FILE}}. Then {{do reload NODE}}. For a flag, {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.

      The linter shows what is still missing. There is more than one good solution.
    fr: |-
      N'importe lequel des quatre programmes peut tomber en panne. Changez la configuration pour que, même alors, deux choses soient vraies :

      - Le webhook reçoit exactement une notification sur l'app.
      - Une autre alerte signale le programme en panne.

      Pour modifier le fichier d'un nœud, {{do edit NODE FILE}}. Puis {{do reload NODE}}. Pour une option, {{do flag NODE NAME=VALUE}}. Puis {{do restart NODE}}.

      Le linter montre ce qui manque encore. Il y a plus d'une bonne solution.
  - en: A pair receives the same alerts, shares its notification log and monitors itself.
    fr: Une paire reçoit les mêmes alertes, partage son journal des notifications et se surveille.
  - en: The linter finds nothing
    fr: Le linter ne trouve rien
  - en: Port 9094 is for gossip between Alertmanagers. Alerts that are sent there are lost.
    fr: Le port 9094 sert au gossip entre Alertmanagers. Les alertes envoyées là sont perdues.
  - en: Each Prometheus needs the addresses of both Alertmanagers. Otherwise one failure on each machine can leave two programs that do not know each other.
    fr: Chaque Prometheus a besoin des adresses des deux Alertmanagers. Sinon, une panne sur chaque machine peut laisser deux programmes qui ne se connaissent pas.
  - en: The cluster has 2 members
    fr: Le cluster a 2 membres
  - en: The Alertmanagers see each other and are ready.
    fr: Les Alertmanagers se voient et sont prêts.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    fr: Le port 9093 sert à la page web et aux alertes. Entre eux, les Alertmanagers utilisent le port 9094.
  - en: You changed the flag, but the Alertmanager is still running with the old ones. Restart it.
    fr: Vous avez changé l'option, mais l'Alertmanager tourne encore avec les anciennes. Redémarrez-le.
  - en: Each finding of the linter names a node and a place. For the Alertmanagers, ask which address and port each one needs to reach the other.
    fr: Chaque constat du linter nomme un nœud et un endroit. De quelle adresse et de quel port chaque Alertmanager a-t-il besoin pour joindre l'autre ?
  - en: Which Alertmanagers do the Prometheus servers send alerts to? And which label makes two different alerts out of one?
    fr: À quels Alertmanagers les serveurs Prometheus envoient-ils des alertes ? Et quel label fait d'une alerte deux alertes différentes ?
  - en: 'Both Alertmanagers need `--cluster.peer`. Both Prometheus servers need both addresses under `alerting`, and `alert_relabel_configs` with `action: labeldrop`. They also need a job that scrapes all four programs, and an alert on its `up`.'
    fr: 'Les deux Alertmanagers ont besoin de `--cluster.peer`. Les deux serveurs Prometheus ont besoin des deux adresses sous `alerting`, et d''`alert_relabel_configs` avec `action: labeldrop`. Il leur faut aussi un job qui collecte les quatre programmes, et une alerte sur son `up`.'
  - en: Test the pair
    fr: Tester la paire
  - en: Start the drill
    fr: Lancer le test de pannes
  - en: network between the machines cut
    fr: réseau entre les machines coupé
  - en: one notification
    fr: une notification
  - en: '{{from}} sent it {{elapsed}} after the failure.'
    fr: '{{from}} l''a envoyée {{elapsed}} après la panne.'
  - en: You changed the configuration after the linter had found nothing. Repair what it finds now, and start the drill again.
    fr: Vous avez changé la configuration après que le linter n'avait plus rien trouvé. Réparez ce qu'il trouve maintenant et relancez le test de pannes.
  - en: The webhook received {{count}} notifications in this round instead of 1. Which Alertmanagers had the alert?
    fr: Le webhook a reçu {{count}} notifications à ce tour au lieu de 1. Quels Alertmanagers avaient l'alerte ?
  - en: “resolved” arrives
    fr: « resolved » arrive
  - en: The webhook also received “resolved”.
    fr: Le webhook a aussi reçu « resolved ».
  - en: No “resolved” arrived in this round.
    fr: Aucun « resolved » n'est arrivé à ce tour.
  - en: at least one notification
    fr: au moins une notification
  - en: Each machine sent its own notification. A duplicate is annoying, but a lost notification would be dangerous.
    fr: Chaque machine a envoyé sa propre notification. Un doublon est gênant, mais une notification perdue serait dangereuse.
  - en: While the machines could not reach each other, nobody was notified. Each machine must be able to notify alone.
    fr: Pendant que les machines ne pouvaient pas se joindre, personne n'a été notifié. Chaque machine doit pouvoir notifier seule.
  - en: "{{do events}}, and go back to a failed round. Which Alertmanager had the alert, and why did it not notify?"
    fr: "{{do events}} et remontez jusqu'à un tour manqué. Quel Alertmanager avait l'alerte, et pourquoi n'a-t-il pas notifié ?"
  - en: What is left?
    fr: Que reste-t-il ?
  - en: Now any one of the four programs may fail. But some things still exist only once.
    fr: N'importe lequel des quatre programmes peut maintenant tomber en panne. Mais certaines choses n'existent encore qu'une fois.
  - en: Even a perfect pair depends on its receiver and the network to it.
    fr: Même une paire parfaite dépend de son destinataire et du réseau qui y mène.
  - en: The single point of failure
    fr: Le point unique de panne
  - en: Which failure still means that nobody is notified?
    fr: Après quelle panne personne n'est-il toujours notifié ?
  - en: The network to the webhook
    fr: Le réseau vers le webhook
  - en: The power of machine a
    fr: L'alimentation de la machine a
  - en: The network between the machines
    fr: Le réseau entre les machines
  - en: This was the first round. alertmanager-2 sent the notification.
    fr: C'était le premier tour. alertmanager-2 a envoyé la notification.
  - en: Then prometheus-2 and alertmanager-2 are left, and they know each other. Stop both programs of machine a to try it.
    fr: Il reste alors prometheus-2 et alertmanager-2, et ils se connaissent. Arrêtez les deux programmes de la machine a pour l'essayer.
  - en: This was the last round. Each machine sent its own notification.
    fr: C'était le dernier tour. Chaque machine a envoyé sa propre notification.
  - en: Yes. Your pair cannot report this failure through the same webhook. A heartbeat reveals it only if the heartbeat takes that way, too. Otherwise you need a second receiver.
    fr: Oui. Votre paire ne peut pas signaler cette panne par le même webhook. Un signal de vie ne la révèle que s'il prend aussi ce chemin. Sinon, il vous faut un second destinataire.
  - en: |-
      A pair survives a failure when every alert reaches both Alertmanagers with the same labels, and these form one cluster.

      {{do export TARGET FOLDER}} to get your pair as files for compose, systemd or Kubernetes. Read what the export adds or changes, and why.

      Then repeat the drill on your own machines: stop each program once while something is down, and count the notifications. Send a heartbeat to an outside service, over the same path as your notifications.
    fr: |-
      Une paire survit à une panne quand chaque alerte atteint les deux Alertmanagers avec les mêmes labels, et que ceux-ci forment un cluster.

      {{do export TARGET FOLDER}} pour obtenir votre paire sous forme de fichiers pour Compose, systemd ou Kubernetes. Lisez ce que l'export ajoute ou modifie, et pourquoi.

      Refaites ensuite le test de pannes sur vos propres machines : arrêtez chaque programme une fois pendant que quelque chose est en panne, et comptez les notifications. Envoyez un signal de vie à un service extérieur, par le même chemin que vos notifications.
  - en: The webhook received {{count}} notifications about the app in this round. Another alert is in the same group, so each change of the group notifies again. Give the alert about the four programs a name of its own.
    fr: Le webhook a reçu {{count}} notifications sur l'app à ce tour. Une autre alerte est dans le même groupe, donc chaque changement du groupe notifie de nouveau. Donnez un nom propre à l'alerte sur les quatre programmes.
  - en: How many “firing” notifications about the app will arrive?
    fr: Combien de notifications « firing » sur l'app vont arriver ?
  - en: The nodes use your files and flags, and the linter finds no mistake in them.
    fr: Les nœuds utilisent vos fichiers et vos options, et le linter n'y trouve aucune erreur.
  - en: The linter finds nothing, but not all changes are in use. A changed file needs a reload. A changed flag needs a restart.
    fr: Le linter ne trouve rien, mais certaines modifications ne sont pas appliquées. Un fichier changé demande un rechargement. Une option changée demande un redémarrage.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, and another alert reported each failure.
    fr: Chaque alerte est arrivée une fois, et une autre alerte a signalé chaque panne.
  - en: |-
      The drill restarts both Prometheus servers, and has five rounds. In each one, **app** fails and comes back while something else is missing.

      - In four rounds one program is missing. Exactly one notification must arrive.
      - In the last round the network between the machines is cut. The Alertmanagers cannot share their logs then, so two notifications are fine.

      {{do play trial}}, and just watch. At normal speed, it takes {{trial}}.
    fr: |-
      Le test de pannes redémarre les deux serveurs Prometheus et a cinq tours. À chacun, **app** tombe en panne et revient pendant qu'autre chose manque.

      - Dans quatre tours, un programme manque. Une seule notification doit arriver.
      - Dans le dernier tour, le réseau entre les machines est coupé. Les Alertmanagers ne peuvent alors pas partager leurs journaux, deux notifications sont donc acceptables.

      {{do play trial}} et regardez seulement. À vitesse normale, il dure {{trial}}.
  - en: You know that a pair works only after you have tested each failure.
    fr: On ne sait qu'une paire fonctionne qu'après avoir testé chaque panne.
  - en: Two machines each run a Prometheus and an Alertmanager. The two copies know nothing of each other.
    fr: Deux machines font tourner chacune un Prometheus et un Alertmanager. Les deux copies s'ignorent.
  - en: Two copies become a pair when they share alerts and gossip, and have been tested with each failure.
    fr: Deux copies deviennent une paire quand elles partagent alertes et gossip, et ont été testées avec chaque panne.
  - en: Any one of the four programs may fail now. But some things still exist only once.
    fr: Chacun des quatre programmes peut maintenant tomber. Mais certaines choses n'existent qu'une fois.
  - en: Each line comes from one Alertmanager. `alertmanager_cluster_members 1` means that it does not know the other one.
    fr: Chaque ligne vient d'un Alertmanager. `alertmanager_cluster_members 1` signifie qu'il ne connaît pas l'autre.
  - en: The first of the Alertmanagers
    fr: Le premier des Alertmanagers
  - en: "You copied your monitoring\nto a second machine."
    fr: "Vous avez copié votre supervision\nsur une seconde machine."
  - en: Is it highly available now?
    fr: Est-elle hautement disponible pour autant ?
  - en: Our goal is one notification, whichever program fails. Many believe that two of everything is enough.
    fr: Notre but est une seule notification, quel que soit le programme en panne. Beaucoup croient qu’il suffit de tout doubler.
  - en: Follow each path from the app to the webhook. Alertmanagers do not find each other, even in the same network.
    fr: Suivez chaque chemin de l’app au webhook. Les Alertmanagers ne se trouvent pas seuls, même sur un même réseau.
  - en: Ask everybody to repeat these five rounds on their own machines. Once is not enough, because configurations change.
    fr: Invitez chacun à refaire ces cinq tours sur ses machines. Une fois ne suffit pas, car les configurations changent.
  - en: We will stop the app.
    fr: Nous allons arrêter l’app.
  - en: Take a show of hands. Some say 1, because they expect Alertmanager to remove every duplicate.
    fr: Faites voter. Certains disent 1, car ils pensent qu’Alertmanager élimine tous les doublons.
  - en: Each machine has sent its own notification. We will start the app again.
    fr: Chaque machine a envoyé sa notification. Nous allons relancer l’app.
  - en: Neither knows what the other has sent. Duplicates are not the only cost, because you also need every silence twice.
    fr: Aucune ne sait ce que l’autre a envoyé. Les doublons ne sont pas le seul coût, car il faut aussi créer chaque silence deux fois.
  - en: "“Firing” came twice, and so did “resolved”."
    fr: "« Firing » est arrivé deux fois, et « resolved » aussi."
  - en: Ask what has to change. Most people name gossip, which is only one of four changes.
    fr: Demandez ce qu’il faut changer. La plupart citent le gossip, qui n’est qu’un changement sur quatre.
  - en: Change 1 of 4
    fr: Changement 1 sur 4
  - en: We will restart each Alertmanager with the address of its peer.
    fr: Nous allons redémarrer chaque Alertmanager avec l’adresse de son pair.
  - en: They will share silences and the notification log. People often open port 9094 only for TCP, but gossip needs UDP, too.
    fr: Ils partageront les silences et le journal des notifications. On n’ouvre souvent le port 9094 qu’en TCP, mais le gossip exige aussi UDP.
  - en: Change 2 of 4
    fr: Changement 2 sur 4
  - en: Each Prometheus will send its alerts to both Alertmanagers.
    fr: Chaque Prometheus enverra ses alertes aux deux Alertmanagers.
  - en: Somebody will suggest a load balancer. But gossip carries no alerts, so each Alertmanager needs its own copy.
    fr: Quelqu’un proposera un répartiteur de charge. Mais le gossip ne transporte pas d’alertes, donc chaque Alertmanager a besoin de sa copie.
  - en: Change 3 of 4
    fr: Changement 3 sur 4
  - en: Both will drop the label “machine” from their alerts.
    fr: Les deux retireront le label « machine » de leurs alertes.
  - en: This external label is a on one server, and b on the other. The same name is not enough, because all labels identify an alert.
    fr: Ce label externe vaut a sur un serveur et b sur l’autre. Le même nom ne suffit pas, car tous les labels identifient une alerte.
  - en: Change 4 of 4
    fr: Changement 4 sur 4
  - en: A new job and a rule report a program that is down. We will reload both servers.
    fr: Un nouveau job et une règle signalent un programme en panne. Nous allons recharger les deux serveurs.
  - en: The job scrapes all four programs. It seems optional, but without it a pair hides its first failure.
    fr: Le job collecte les quatre programmes. Il semble facultatif, mais sans lui une paire cache sa première panne.
  - en: The pair is connected.
    fr: La paire est reliée.
  - en: We will stop each program in turn, and the app each time. alertmanager-1 is first.
    fr: Nous allons arrêter chaque programme à tour de rôle, et l’app à chaque fois. D’abord alertmanager-1.
  - en: Everything starts again between the rounds. People stop at a clean linter run, but only a failure tests the pair.
    fr: Tout redémarre entre les tours. On se contente souvent du linter, mais seule une panne teste la paire.
  - en: Round 1 of 5
    fr: Tour 1 sur 5
  - en: Without alertmanager-1, its peer sends the notification.
    fr: Sans alertmanager-1, son pair envoie la notification.
  - en: Nothing was handed over. alertmanager-2 got the alert directly from Prometheus.
    fr: Il n’y a eu aucun transfert. alertmanager-2 a reçu l’alerte directement de Prometheus.
  - en: Round 2 of 5
    fr: Tour 2 sur 5
  - en: Without prometheus-1, both Alertmanagers still get the alert. Only one notifies.
    fr: Sans prometheus-1, les deux Alertmanagers reçoivent quand même l’alerte. Un seul notifie.
  - en: The alert crosses from machine b to machine a. prometheus-2 is no standby, because it evaluates the rules all the time.
    fr: L’alerte passe de la machine b à la machine a. prometheus-2 n’est pas en veille, car il évalue les règles en permanence.
  - en: Round 3 of 5
    fr: Tour 3 sur 5
  - en: Without alertmanager-2, there is one notification, too.
    fr: Sans alertmanager-2 aussi, une seule notification arrive.
  - en: People skip this round, because it mirrors the first. But a wrong address often affects only one side.
    fr: On saute ce tour, car il reflète le premier. Mais une mauvaise adresse ne touche souvent qu’un côté.
  - en: Round 4 of 5
    fr: Tour 4 sur 5
  - en: Without prometheus-2, again one notification. Next, we will cut the network between the machines.
    fr: Sans prometheus-2, encore une seule notification. Nous allons ensuite couper le réseau entre les machines.
  - en: Ask how many notifications the cut will cause. After four rounds, many expect exactly one.
    fr: Demandez combien de notifications la coupure donnera. Après quatre tours, beaucoup en attendent une seule.
  - en: Round 5 of 5
    fr: Tour 5 sur 5
  - en: With the network cut, each machine notifies on its own.
    fr: Le réseau coupé, chaque machine notifie de son côté.
  - en: This is no failed test. Alertmanager prefers a duplicate to a lost notification.
    fr: Ce test n’est pas un échec. Alertmanager préfère un doublon à une notification perdue.
  - en: Let the room vote. Many choose the power of machine a, but machine b has a complete path.
    fr: Faites voter la salle. Beaucoup choisissent l’alimentation de la machine a, mais la machine b a un chemin complet.
  - en: Both paths end at the same webhook.
    fr: Les deux chemins mènent au même webhook.
  - en: A third Alertmanager would not help. You need a second receiver, or a heartbeat over the same path.
    fr: Un troisième Alertmanager n’aiderait pas. Il faut un second destinataire, ou un signal de vie sur le même chemin.
  - en: "alertmanager-1 stopped"
    fr: "alertmanager-1 arrêté"
  - en: "Any one of the four programs may fail. Even then, the webhook must receive exactly one notification about the app, and another alert must report the failed program.\n\nTo change a file, {{do edit NODE FILE}}. Then {{do reload NODE}}. For a flag, {{do flag NODE NAME=VALUE}}. Then {{do restart NODE}}.\n\nThe linter shows what is still missing. {{do play goal}} when it finds nothing."
    fr: "N'importe lequel des quatre programmes peut tomber en panne. Même alors, le webhook doit recevoir exactement une notification sur l'app, et une autre alerte doit signaler le programme en panne.\n\nPour modifier un fichier, {{do edit NODE FILE}}. Puis {{do reload NODE}}. Pour une option, {{do flag NODE NAME=VALUE}}. Puis {{do restart NODE}}.\n\nLe linter montre ce qui manque encore. {{do play goal}} quand il ne trouve plus rien."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "What the webhook receives"
    fr: "Ce que reçoit le webhook"
  - en: "One notification arrived, {{elapsed}} after the failure."
    fr: "Une notification est arrivée, {{elapsed}} après la panne."
  - en: "The webhook received {{count}} notifications about the app. Repair what the linter finds, and test again."
    fr: "Le webhook a reçu {{count}} notifications sur l'app. Réparez ce que trouve le linter, puis testez de nouveau."
  - en: "Before"
    fr: "Avant"
  - en: "After your repair"
    fr: "Après votre réparation"
