language: fr
made_by: model
texts:
  - en: Four mistakes in valid files
    fr: Quatre erreurs dans des fichiers valides
  - en: Know where each of them can be seen before something fails
    fr: Savoir où chacune se voit avant que quelque chose tombe en panne
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers sont prêts
  - en: both Prometheus servers scrape the app
    fr: les deux serveurs Prometheus collectent les métriques de l'app
  - en: the webhook has its first notification
    fr: le webhook a sa première notification
  - en: The two Alertmanagers are one cluster now. Each learns which notifications the other has sent.
    fr: Les deux Alertmanagers forment maintenant un cluster. Chacun apprend quelles notifications l'autre a envoyées.
  - en: Does this pair survive a failure?
    fr: Cette paire survit-elle à une panne ?
  - en: Two Prometheus servers and two Alertmanagers are running. No program refused its files, and each Prometheus lists two active Alertmanagers. In a moment you stop **alertmanager-1**, and then **app**.
    fr: Deux serveurs Prometheus et deux Alertmanagers tournent. Aucun programme n'a refusé ses fichiers, et chaque Prometheus affiche deux Alertmanagers actifs. Dans un instant, vous arrêtez **alertmanager-1**, puis **app**.
  - en: Notifications about the app
    fr: Notifications sur l'app
  - en: How many notifications about the app will arrive?
    fr: Combien de notifications sur l'app vont arriver ?
  - en: Noted. Let's try it.
    fr: C'est noté. Essayons.
  - en: Test the pair
    fr: Tester la paire
  - en: "{{do stop alertmanager-1}}. After that, {{do stop app}}. Watch the webhook."
    fr: "{{do stop alertmanager-1}}. Ensuite, {{do stop app}}. Regardez le webhook."
  - en: Two running Alertmanagers do not prove that a pair survives a failure.
    fr: Deux Alertmanagers en marche ne prouvent pas qu'une paire survit à une panne.
  - en: How often the webhook is notified about the app
    fr: Combien de fois le webhook est notifié pour l'app
  - en: The app is down, and nobody was notified, although alertmanager-2 is running. The notification at the webhook is an older one.
    fr: L'app est en panne et personne n'a été notifié, bien qu'alertmanager-2 tourne. La notification reçue par le webhook est plus ancienne.
  - en: alertmanager-1 is running, so it notified. {{do again}}, and stop alertmanager-1 before you stop app.
    fr: alertmanager-1 tourne, il a donc notifié. {{do again}} et arrêtez alertmanager-1 avant d'arrêter app.
  - en: An Alertmanager had the alert. {{do again}}, and stop alertmanager-1 before you stop app.
    fr: Un Alertmanager avait l'alerte. {{do again}} et arrêtez alertmanager-1 avant d'arrêter app.
  - en: You stopped app first, so alertmanager-1 was still running. {{do again}}, and stop alertmanager-1 first.
    fr: Vous avez d'abord arrêté app, alertmanager-1 tournait donc encore. {{do again}} et arrêtez alertmanager-1 en premier.
  - en: Everything else is running
    fr: Tout le reste tourne
  - en: A pair should survive the loss of one Alertmanager.
    fr: Une paire devrait survivre à la perte d'un Alertmanager.
  - en: This test needs all programs except alertmanager-1. {{do again}}, and stop only alertmanager-1 and app.
    fr: Ce test a besoin de tous les programmes sauf alertmanager-1. {{do again}} et arrêtez seulement alertmanager-1 et app.
  - en: Start everything again
    fr: Tout redémarrer
  - en: "{{do start app}}. {{do start alertmanager-1}}. After that, you look for the mistakes."
    fr: "{{do start app}}. {{do start alertmanager-1}}. Vous chercherez ensuite les erreurs."
  - en: Every node can be up and ready while the pair is still broken.
    fr: Tous les nœuds peuvent être prêts alors que la paire reste défectueuse.
  - en: Everything is running
    fr: Tout tourne
  - en: app is still stopped. Start it.
    fr: app est encore arrêtée. Démarrez-la.
  - en: Not all programs are running and ready yet.
    fr: Tous les programmes ne sont pas encore prêts.
  - en: Find the four mistakes
    fr: Trouver les quatre erreurs
  - en: |-
      Four of the nine parts below have a mistake. **app** is healthy, and alone on its machine. The Prometheus servers share a machine and its disk.

      Collect evidence, also from the second server of each pair:

      - {{do targets prometheus-1}}.
      - {{do log prometheus-1}}.
      - {{do flag prometheus-1}}.
      - {{do alerts alertmanager-1}}.
      - {{do peers alertmanager-1}}.

      Each wrong choice costs points.
    fr: |-
      Quatre des neuf parties ci-dessous ont une erreur. **app** est saine, et seule sur sa machine. Les serveurs Prometheus partagent une machine et son disque.

      Rassemblez des indices, aussi sur le second serveur de chaque paire :

      - {{do targets prometheus-1}}.
      - {{do log prometheus-1}}.
      - {{do flag prometheus-1}}.
      - {{do alerts alertmanager-1}}.
      - {{do peers alertmanager-1}}.

      Chaque mauvais choix coûte des points.
  - en: A setting can be valid and still be wrong for your cluster.
    fr: Un réglage peut être valide et pourtant faux pour votre cluster.
  - en: The four mistakes
    fr: Les quatre erreurs
  - en: Which parts have a mistake?
    fr: Quelles parties ont une erreur ?
  - en: How alerts reach alertmanager-1
    fr: Le chemin des alertes vers alertmanager-1
  - en: How alerts reach alertmanager-2
    fr: Le chemin des alertes vers alertmanager-2
  - en: Which rules Prometheus loads
    fr: Les règles que Prometheus charge
  - en: Which targets Prometheus scrapes
    fr: Les cibles que Prometheus collecte
  - en: Where Prometheus stores its data
    fr: Où Prometheus stocke ses données
  - en: How Alertmanager groups alerts
    fr: Comment Alertmanager groupe les alertes
  - en: How often Alertmanager sends reminders
    fr: La fréquence des rappels
  - en: How notifications reach the webhook
    fr: Le chemin des notifications vers le webhook
  - en: How the Alertmanagers find each other
    fr: Comment les Alertmanagers se trouvent
  - en: alertmanager-1 has the firing alert, so alerts do reach it.
    fr: "alertmanager-1 a l'alerte firing : les alertes l'atteignent donc bien."
  - en: Both Prometheus servers should have the same rules. Alertmanager makes one notification of their two alerts.
    fr: Les deux serveurs Prometheus doivent avoir les mêmes règles. De leurs deux alertes, Alertmanager fait une seule notification.
  - en: It sends one notification for each instance. That is fine, because both Alertmanagers group alike.
    fr: Il envoie une notification par instance. C'est correct, car les deux Alertmanagers groupent de la même façon.
  - en: A reminder every 4 hours is the default, and loses no alert.
    fr: Un rappel toutes les 4 heures est la valeur par défaut, et ne perd aucune alerte.
  - en: The webhook has received a notification, so that part works.
    fr: "Le webhook a reçu une notification : cette partie fonctionne donc."
  - en: The settings behind all four are valid, so Prometheus and Alertmanager accepted them.
    fr: "Les quatre réglages en cause sont valides : Prometheus et Alertmanager les ont donc acceptés."
  - en: Which address in the log of Prometheus keeps failing, and which one was meant? And which target has never answered?
    fr: Quelle adresse échoue sans cesse dans le journal de Prometheus, et laquelle était voulue ? Et quelle cible n'a jamais répondu ?
  - en: Both Prometheus servers have the same flags. Which flag must be different on one machine? And how does **alertmanager-2** find its peer?
    fr: Les deux serveurs Prometheus ont les mêmes options. Laquelle doit différer sur une même machine ? Et comment **alertmanager-2** trouve-t-il son pair ?
  - en: Where can you see them?
    fr: Où les voit-on ?
  - en: |-
      You can see each mistake before something fails. Which sign would you show a colleague?

      Prometheus normally locks its data directory, so that a second one cannot use it. These two behave like the package of Debian 12, which takes no lock.
    fr: |-
      Vous pouvez voir chaque erreur avant qu'une panne n'arrive. Quel signe montreriez-vous à un collègue ?

      Normalement, Prometheus verrouille son répertoire de données, pour qu'un second ne puisse pas l'utiliser. Ces deux-là se comportent comme le paquet de Debian 12, qui ne pose pas de verrou.
  - en: Each of these mistakes is visible before an outage, if you look.
    fr: Chacune de ces erreurs se voit avant une panne, si vous regardez.
  - en: The path of alerts
    fr: Le chemin des alertes
  - en: One address for alerts is wrong. Where do you see it?
    fr: Une adresse pour les alertes est fausse. Où le voyez-vous ?
  - en: alertmanager-2 has an empty list of alerts
    fr: alertmanager-2 a une liste d'alertes vide
  - en: Prometheus lists an Alertmanager as inactive
    fr: Prometheus affiche un Alertmanager comme inactif
  - en: promtool reports an error for the file
    fr: promtool signale une erreur dans le fichier
  - en: Prometheus lists both as active. Active means only that the address is in the list.
    fr: Prometheus affiche les deux comme actifs. Actif veut seulement dire que l'adresse est dans la liste.
  - en: For promtool, this is an address like any other. It does not check who answers there.
    fr: Pour promtool, c'est une adresse comme une autre. Il ne vérifie pas qui y répond.
  - en: Yes. An alert is firing right now, and alertmanager-2 does not have it.
    fr: Oui. Une alerte est firing en ce moment, et alertmanager-2 ne l'a pas.
  - en: The data
    fr: Les données
  - en: Two Prometheus servers write to the same directory. Where do you see it?
    fr: Deux serveurs Prometheus écrivent dans le même répertoire. Où le voyez-vous ?
  - en: In the flags of the two servers
    fr: Dans les options des deux serveurs
  - en: In a start error of the second one
    fr: Dans une erreur de démarrage du second
  - en: In the target list of one server
    fr: Dans la liste des cibles d'un serveur
  - en: That would happen with a lock on the directory. These two take none, and both are running.
    fr: Cela arriverait avec un verrou sur le répertoire. Ces deux-là n'en posent pas, et les deux tournent.
  - en: Both scrape their targets. They damage each other's data on the disk.
    fr: Les deux collectent leurs cibles. Sur le disque, ils abîment les données l'un de l'autre.
  - en: Yes. You see the damage only after a restart, when each one reads what the other has written.
    fr: Oui. Les dégâts ne se voient qu'après un redémarrage, quand chacun lit ce que l'autre a écrit.
  - en: The peers
    fr: Les pairs
  - en: The Alertmanagers do not know each other. Where do you see it?
    fr: Les Alertmanagers ne se connaissent pas. Où le voyez-vous ?
  - en: Each one sees only 1 member
    fr: Chacun ne voit que 1 membre
  - en: One of them never gets ready
    fr: L'un d'eux n'est jamais prêt
  - en: They refuse new silences
    fr: Ils refusent les nouveaux silences
  - en: An Alertmanager without peers gets ready, too.
    fr: Un Alertmanager sans pairs devient prêt, lui aussi.
  - en: They accept silences, but do not share them.
    fr: Ils acceptent les silences, mais ne les partagent pas.
  - en: Yes. The metric alertmanager_cluster_members is 1 on both.
    fr: Oui. La métrique alertmanager_cluster_members vaut 1 sur les deux.
  - en: The targets
    fr: Les cibles
  - en: Prometheus scrapes a program that nobody has installed. Where do you see it?
    fr: Prometheus collecte un programme que personne n'a installé. Où le voyez-vous ?
  - en: An alert is firing all the time
    fr: Une alerte est active en permanence
  - en: The rule is marked as broken
    fr: La règle est marquée comme cassée
  - en: Prometheus scrapes nothing
    fr: Prometheus ne collecte rien
  - en: The rule works. Its expression is true for port 9100, where nothing answers.
    fr: La règle fonctionne. Son expression est vraie pour le port 9100, où rien ne répond.
  - en: Prometheus scrapes two targets. Only one of them answers.
    fr: Prometheus collecte deux cibles. Une seule répond.
  - en: Yes. People who get used to one useless alert soon overlook a real one.
    fr: Oui. Qui s'habitue à une alerte inutile en manque bientôt une vraie.
  - en: Repair the files
    fr: Réparer les fichiers
  - en: |-
      Two mistakes are in `prometheus.yml`. Repair them:

      - Alerts must reach both Alertmanagers. The log names the address that fails.
      - Prometheus must stop scraping the target where nothing is installed. Remove only the target, and keep its job. If you delete the whole job, its alert fires for five more minutes.

      {{do edit prometheus-1 prometheus.yml}}. After your change, {{do reload prometheus-1}}. Repeat both for **prometheus-2**.
    fr: |-
      Deux erreurs sont dans `prometheus.yml`. Réparez-les :

      - Les alertes doivent atteindre les deux Alertmanagers. Le journal nomme l'adresse qui échoue.
      - Prometheus ne doit plus collecter la cible où rien n'est installé. Retirez seulement la cible et gardez son job. Si vous supprimez tout le job, son alerte reste firing encore cinq minutes.

      {{do edit prometheus-1 prometheus.yml}}. Après la modification, {{do reload prometheus-1}}. Refaites les deux pour **prometheus-2**.
  - en: A useless alert is best repaired at its cause, not hidden by the rule.
    fr: Une alerte inutile se répare à sa cause, au lieu d'être masquée dans la règle.
  - en: Both send alerts to both Alertmanagers
    fr: Les deux envoient aux deux Alertmanagers
  - en: Both Prometheus servers have the web ports of both Alertmanagers.
    fr: Les deux serveurs Prometheus ont les ports web des deux Alertmanagers.
  - en: A Prometheus refused its files and keeps the old configuration. Its log names the line with the mistake.
    fr: Un Prometheus a refusé ses fichiers et garde l'ancienne configuration. Son journal indique la ligne de l'erreur.
  - en: Port 9094 is for gossip between Alertmanagers. Alerts go to port 9093.
    fr: Le port 9094 sert au gossip entre Alertmanagers. Les alertes vont au port 9093.
  - en: Both files have the new address. Keep the address of alertmanager-1 as well, and {{do reload prometheus-1 prometheus-2}}.
    fr: Les deux fichiers ont la nouvelle adresse. Gardez aussi celle d'alertmanager-1 et {{do reload prometheus-1 prometheus-2}}.
  - en: Only one Prometheus has the right address. Repair the file of the other one, too.
    fr: Un seul Prometheus a la bonne adresse. Réparez aussi le fichier de l'autre.
  - en: No Prometheus sends alerts to alertmanager-2 yet.
    fr: Aucun Prometheus n'envoie encore d'alertes à alertmanager-2.
  - en: The dead target and its alert are gone
    fr: La cible morte et son alerte ont disparu
  - en: No alert is firing. Without the dead target, no rule has to ignore it.
    fr: Aucune alerte n'est firing. Sans la cible morte, aucune règle n'a besoin de l'ignorer.
  - en: Without the rule, nobody notices when the app is down. Put the rule back, and remove the target instead.
    fr: Sans la règle, personne ne remarque une panne de l'app. Remettez-la et retirez plutôt la cible.
  - en: No Prometheus has the right address of alertmanager-2 yet. Compare it with the address that works.
    fr: Aucun Prometheus n'a encore la bonne adresse d'alertmanager-2. Comparez-la à l'adresse qui fonctionne.
  - en: app is stopped, so its alert is right. Start it.
    fr: app est arrêtée, son alerte est donc justifiée. Démarrez-la.
  - en: A Prometheus still has the target app:9100. Remove it on both. The rule is right, so leave it as it is.
    fr: Un Prometheus a encore la cible app:9100. Retirez-la sur les deux. La règle est juste, laissez-la telle quelle.
  - en: The whole job is gone, so Prometheus still finds its last sample of “up” for five minutes. Wait, or {{do again}} and remove only the target.
    fr: Tout le job a disparu, donc Prometheus trouve encore son dernier échantillon de « up » pendant cinq minutes. Attendez, ou {{do again}} et retirez seulement la cible.
  - en: The target is gone. Its alert ends when Prometheus marks its series as stale, after a few scrape intervals.
    fr: La cible a disparu. Son alerte se termine quand Prometheus marque ses séries comme périmées, après quelques intervalles de collecte.
  - en: A Prometheus still has an alert, or has not loaded its changed files yet.
    fr: Un Prometheus a encore une alerte, ou n'a pas encore chargé ses fichiers modifiés.
  - en: Repair the flags
    fr: Réparer les options
  - en: |-
      The other two mistakes are in the flags. Repair them:

      - Each Prometheus needs its own data directory.
      - The two Alertmanagers must form one cluster.

      Choose the node to change. {{do flag NODE NAME=VALUE}}. After your change, {{do restart NODE}}.
    fr: |-
      Les deux autres erreurs sont dans les options. Réparez-les :

      - Chaque Prometheus a besoin de son propre répertoire de données.
      - Les deux Alertmanagers doivent former un cluster.

      Choisissez le nœud à modifier. {{do flag NODE NAME=VALUE}}. Après la modification, {{do restart NODE}}.
  - en: Prometheus servers must share no data directory. Alertmanagers must know each other.
    fr: Les serveurs Prometheus ne partagent pas de répertoire. Les Alertmanagers doivent se connaître.
  - en: Each Prometheus has its own directory
    fr: Chaque Prometheus a son propre répertoire
  - en: A Prometheus with a new directory starts without the old data.
    fr: Un Prometheus avec un nouveau répertoire démarre sans les anciennes données.
  - en: The flags are right, but a Prometheus is still running with the old one. {{do restart NODE}}.
    fr: Les options sont bonnes, mais un Prometheus tourne encore avec l'ancienne. {{do restart NODE}}.
  - en: That is still the directory of prometheus-1.
    fr: C'est encore le répertoire de prometheus-1.
  - en: Both still write to the same directory.
    fr: Les deux écrivent encore dans le même répertoire.
  - en: The cluster has 2 members
    fr: Le cluster a 2 membres
  - en: They are one cluster. In production, each Alertmanager should have the addresses of all its peers.
    fr: Ils forment un cluster. En production, chaque Alertmanager devrait avoir les adresses de tous ses pairs.
  - en: Port 9093 is for the web page and for alerts. Alertmanagers reach each other on port 9094.
    fr: Le port 9093 sert à la page web et aux alertes. Entre eux, les Alertmanagers utilisent le port 9094.
  - en: The flag is right. Restart this Alertmanager, and wait until it is ready.
    fr: L'option est bonne. Redémarrez cet Alertmanager et attendez qu'il soit prêt.
  - en: Each Alertmanager still sees only 1 member.
    fr: Chaque Alertmanager ne voit encore que 1 membre.
  - en: Repeat the test
    fr: Refaire le test
  - en: Repeat the first test. {{do stop alertmanager-1}}. After that, {{do stop app}}.
    fr: Refaites le premier test. {{do stop alertmanager-1}}. Ensuite, {{do stop app}}.
  - en: The test that revealed the problem also proves the repair.
    fr: Le test qui a révélé le problème prouve aussi la réparation.
  - en: One notification from alertmanager-2
    fr: Une notification d'alertmanager-2
  - en: alertmanager-2 sent one notification, {{elapsed}} after the stop. Now the pair survives the loss of one Alertmanager.
    fr: alertmanager-2 a envoyé une notification, {{elapsed}} après l'arrêt. La paire survit maintenant à la perte d'un Alertmanager.
  - en: alertmanager-1 is running, so it may notify first. {{do again}}, and stop alertmanager-1 before you stop app.
    fr: alertmanager-1 tourne et peut donc notifier le premier. {{do again}} et arrêtez alertmanager-1 avant d'arrêter app.
  - en: alertmanager-2 sent {{count}} notifications. {{do again}}.
    fr: alertmanager-2 a envoyé {{count}} notifications. {{do again}}.
  - en: |-
      Valid files can still make a broken pair, so test yours with a real failure.

      `promtool check config` and `amtool check-config` read one file at a time. They find none of the four mistakes, because each file is valid.

      `halab check` reads all files together and finds three of them. No program can know that nobody has installed a node_exporter.
    fr: |-
      Des fichiers valides peuvent donner une paire défectueuse : testez la vôtre avec une vraie panne.

      `promtool check config` et `amtool check-config` lisent un fichier à la fois. Ils ne trouvent aucune des quatre erreurs, car chaque fichier est valide.

      `halab check` lit tous les fichiers ensemble et en trouve trois. Qu'aucun node_exporter ne soit installé, aucun programme ne peut le savoir.
  - en: The new flag is in use. Wait until both Alertmanagers are ready.
    fr: La nouvelle option est utilisée. Attendez que les deux Alertmanagers soient prêts.
  - en: Your rules report failures in a copy of the cluster
    fr: Vos règles signalent les pannes dans une copie du cluster
  - en: Each Prometheus still reports a failed app.
    fr: Chaque Prometheus signale toujours une app en panne.
  - en: Under `alerting`, change `alertmanager-1:9094` to `alertmanager-2:9093`. Delete the line `- app:9100`. Do this on both Prometheus servers, then {{do reload prometheus-1 prometheus-2}}.
    fr: Sous `alerting`, changez `alertmanager-1:9094` en `alertmanager-2:9093`. Supprimez la ligne `- app:9100`. Faites-le sur les deux serveurs Prometheus, puis {{do reload prometheus-1 prometheus-2}}.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever server was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit le serveur tué.
  - en: On **prometheus-2**, set `--storage.tsdb.path=/data-2`. On **alertmanager-2**, add `--cluster.peer=alertmanager-1:9094`. {{do restart prometheus-2 alertmanager-2}}.
    fr: Sur **prometheus-2**, mettez `--storage.tsdb.path=/data-2`. Sur **alertmanager-2**, ajoutez `--cluster.peer=alertmanager-1:9094`. {{do restart prometheus-2 alertmanager-2}}.
  - en: All programs are running again. The mistakes are still there.
    fr: Tous les programmes tournent de nouveau. Les erreurs sont toujours là.
  - en: Valid files do not make a working pair. Only a test with a real failure shows that it works.
    fr: Des fichiers valides ne font pas une paire qui marche. Seul un test avec une vraie panne le montre.
  - en: alertmanager-1 will stop, and then the app will fail.
    fr: alertmanager-1 va s'arrêter, puis l'application va tomber.
  - en: Each `errors_total` line is an address to which prometheus-1 failed to send alerts. Are these the addresses that you expect?
    fr: Chaque ligne `errors_total` est une adresse à laquelle prometheus-1 n'a pas pu envoyer d'alertes. Est-ce que ce sont les adresses attendues ?
  - en: In `prometheus.yml`, the lines are the second target under `alerting`, and the target of the job `node`.
    fr: Dans `prometheus.yml`, ce sont la deuxième cible sous `alerting` et la cible du job `node`.
  - en: The flags are `--storage.tsdb.path` of **prometheus-2**, and `--cluster.peer`, which **alertmanager-2** lacks.
    fr: Les options sont `--storage.tsdb.path` de **prometheus-2**, et `--cluster.peer`, qui manque à **alertmanager-2**.
  - en: "A Prometheus could not deliver an alert after the last reload. Its log names the address and the error."
    fr: "Un Prometheus n'a pas pu livrer une alerte après le dernier rechargement. Son journal indique l'adresse et l'erreur."
  - en: "Both Prometheus servers use the new file. Wait until both have sent their alerts again."
    fr: "Les deux serveurs Prometheus utilisent le nouveau fichier. Attendez que les deux aient renvoyé leurs alertes."
  - en: "Every file is valid.\nEvery server is running."
    fr: "Chaque fichier est valide.\nChaque serveur tourne."
  - en: Does that mean that your phone will ring?
    fr: Votre téléphone sonnera-t-il pour autant ?
  - en: Ask who runs `promtool check config` in CI. People take that for a test of the cluster, but it checks one server's files.
    fr: Demandez qui lance `promtool check config` en CI. On y voit un test du cluster, mais il vérifie les fichiers d’un seul serveur.
  - en: We have two servers of each kind, and one notification has already arrived.
    fr: Nous avons deux serveurs de chaque type, et une notification est déjà arrivée.
  - en: We will return to this alert. It seems to prove that alerting works, but it proves only one path.
    fr: Nous reviendrons sur cette alerte. Elle semble prouver que tout fonctionne, mais ne prouve qu’un seul chemin.
  - en: Alerts must go to port 9093 of every Alertmanager.
    fr: Les alertes doivent aller au port 9093 de chaque Alertmanager.
  - en: "`promtool check config` finds none of the four. `halab check` reads all files together and finds three, but no linter replaces the test."
    fr: "`promtool check config` n’en trouve aucune. `halab check` lit tous les fichiers ensemble et en trouve trois, mais aucun linter ne remplace le test."
  - en: Take a show of hands for 0, 1 and 2. Most people say 1, because one Alertmanager is left.
    fr: Faites voter pour 0, 1 et 2. La plupart disent 1, car il reste un Alertmanager.
  - en: We will stop alertmanager-1, and then the app.
    fr: Nous allons arrêter alertmanager-1, puis l’app.
  - en: Many tests only stop a server. Without a new alert, that proves nothing.
    fr: Beaucoup de tests se contentent d’arrêter un serveur. Sans nouvelle alerte, cela ne prouve rien.
  - en: The alert fires, but it never reaches alertmanager-2. Nobody is notified of it.
    fr: L’alerte est firing, mais n’atteint jamais alertmanager-2. Personne n’en est notifié.
  - en: Each Prometheus lists two active Alertmanagers. People read that as reachable, but it means only that the address is known.
    fr: Chaque Prometheus liste deux Alertmanagers actifs. On comprend joignables, mais cela signifie seulement que l’adresse est connue.
  - en: We will start both again, and look for four mistakes.
    fr: Nous allons relancer les deux et chercher quatre erreurs.
  - en: Collect guesses. People suspect alertmanager-2, but it never got an alert to send.
    fr: Recueillez des hypothèses. On soupçonne alertmanager-2, mais il n’a jamais reçu d’alerte à envoyer.
  - en: Mistake 1
    fr: Erreur 1
  - en: Both addresses name alertmanager-1. alertmanager-2 is missing.
    fr: Les deux adresses désignent alertmanager-1. Il manque alertmanager-2.
  - en: This mistake lost our alert. Port 9094 looks like a second Alertmanager, but it is the gossip port of the first.
    fr: Cette erreur a perdu notre alerte. Le port 9094 ressemble à un second Alertmanager, mais c’est le port de gossip du premier.
  - en: "“up” of each target"
    fr: "« up » de chaque cible"
  - en: Mistake 2
    fr: Erreur 2
  - en: The target app:9100 has never answered. Its line stays at 0.
    fr: La cible app:9100 n’a jamais répondu. Sa ligne reste à 0.
  - en: Nobody installed node_exporter, which explains the first notification. Such an alert seems harmless, but teaches people to ignore alerts.
    fr: Personne n’a installé node_exporter, d’où la première notification. Une telle alerte paraît anodine, mais habitue à ignorer les alertes.
  - en: Mistake 3, on a shared disk
    fr: Erreur 3, sur un disque partagé
  - en: That gives damaged data, and not a shared history. A lock normally prevents it, but Debian 12's package takes none.
    fr: Cela donne des données abîmées, pas un historique commun. Un verrou l’empêche normalement, mais le paquet de Debian 12 n’en pose pas.
  - en: Mistake 4
    fr: Erreur 4
  - en: Each Alertmanager sees only itself. There is no gossip between them.
    fr: Chaque Alertmanager ne voit que lui-même. Il n’y a pas de gossip entre eux.
  - en: They do not find each other without `--cluster.peer`. If we repaired only the address, every notification would come twice.
    fr: Sans `--cluster.peer`, ils ne se trouvent pas. Si nous ne corrigions que l’adresse, chaque notification arriverait deux fois.
  - en: The repair of mistakes 1 and 2
    fr: La correction des erreurs 1 et 2
  - en: We will reload both servers with the right address, and without the dead target.
    fr: Nous allons recharger les deux serveurs avec la bonne adresse, sans la cible morte.
  - en: Alerts go to port 9093. People like to exclude a dead target in the rule, but the rule was right.
    fr: Les alertes vont au port 9093. On exclut volontiers une cible morte dans la règle, mais la règle était juste.
  - en: The repair of mistakes 3 and 4
    fr: La correction des erreurs 3 et 4
  - en: alertmanager-2 gets a peer, and prometheus-2 its own directory. We will restart both.
    fr: alertmanager-2 reçoit un pair, et prometheus-2 son propre répertoire. Nous allons les redémarrer.
  - en: Here port 9094 is right. A reload is not enough, because flags are read only at the start.
    fr: Ici, le port 9094 est le bon. Recharger ne suffit pas, car les options ne sont lues qu’au démarrage.
  - en: Now the Alertmanagers see each other. We will stop alertmanager-1 and the app again.
    fr: Les Alertmanagers se voient désormais. Nous allons de nouveau arrêter alertmanager-1 et l’app.
  - en: It is tempting to stop here. But two members do not prove that alerts reach both.
    fr: Il est tentant d’en rester là. Mais deux membres ne prouvent pas que les alertes atteignent les deux.
  - en: This time, the alert reaches alertmanager-2.
    fr: Cette fois, l’alerte atteint alertmanager-2.
  - en: The corrected address did this. People credit the new cluster, but gossip carries no alerts.
    fr: C’est grâce à l’adresse corrigée. On l’attribue au nouveau cluster, mais le gossip ne transporte pas d’alertes.
  - en: alertmanager-2 has notified, although alertmanager-1 is stopped.
    fr: alertmanager-2 a notifié, bien que alertmanager-1 soit arrêté.
  - en: The same test now passes. It covers only this server, so repeat it for the other three.
    fr: Le même test réussit maintenant. Il ne couvre que ce serveur, répétez-le donc pour les trois autres.
  - en: "Find mistakes in a pair that seems to work"
    fr: "Trouver les erreurs d’une paire qui semble fonctionner"
  - en: "Both write to one directory. A lock usually prevents that, but not in Debian 12 and 13."
    fr: "Les deux écrivent dans un répertoire. Un verrou l’empêche d’ordinaire, sauf sous Debian 12 et 13."
