language: fr
made_by: model
texts:
  - en: Keep a replica label on stored samples, but not on alerts
    fr: Garder un label de réplique sur les échantillons stockés, mais pas sur les alertes
  - en: Know when two alerts are the same for Alertmanager
    fr: Savoir quand deux alertes sont la même pour Alertmanager
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: both Prometheus servers have scraped the app
    fr: les deux serveurs Prometheus aient collecté l'application
  - en: This exercise compares two Prometheus servers. Start the one that is not running.
    fr: Cet exercice compare deux serveurs Prometheus. Démarrez celui qui ne tourne pas.
  - en: alertmanager-1 has received an alert from prometheus-1.
    fr: alertmanager-1 a reçu une alerte de prometheus-1.
  - en: alertmanager-1 has received an alert from prometheus-2.
    fr: alertmanager-1 a reçu une alerte de prometheus-2.
  - en: Predict
    fr: Prédire
  - en: Alerts
    fr: Alertes
  - en: How many alerts will an Alertmanager have?
    fr: Combien d'alertes un Alertmanager aura-t-il ?
  - en: One alert
    fr: Une alerte
  - en: Two alerts
    fr: Deux alertes
  - en: Four alerts
    fr: Quatre alertes
  - en: Noted.
    fr: Noté.
  - en: Notifications
    fr: Notifications
  - en: How many notifications will the webhook receive?
    fr: Combien de notifications le webhook recevra-t-il ?
  - en: Stop the app
    fr: Arrêter l'application
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: replica
    fr: replica
  - en: instance
    fr: instance
  - en: severity
    fr: severity
  - en: Both alerts name the same app. Compare their labels one by one.
    fr: Les deux alertes nomment la même application. Comparez leurs labels un par un.
  - en: The rule sets it, and both servers have the same rule. Compare the labels one by one.
    fr: C'est la règle qui le met, et les deux serveurs ont la même règle. Comparez les labels un par un.
  - en: Yes. For Alertmanager two alerts are the same only if all their labels are equal.
    fr: Oui. Pour Alertmanager, deux alertes sont la même seulement si tous leurs labels sont égaux.
  - en: After relabeling, the alerts of both servers have the same labels.
    fr: Après le relabeling, les alertes des deux serveurs ont les mêmes labels.
  - en: prometheus-1 could not read the file and still uses the old one. {{do log prometheus-1}} to find the line.
    fr: prometheus-1 n'a pas pu lire le fichier et utilise encore l'ancien. {{do log prometheus-1}} pour trouver la ligne.
  - en: prometheus-2 could not read the file and still uses the old one. {{do log prometheus-2}} to find the line.
    fr: prometheus-2 n'a pas pu lire le fichier et utilise encore l'ancien. {{do log prometheus-2}} pour trouver la ligne.
  - en: A rule below “scrape_configs” is too early, because Prometheus adds this label only when it sends. Put it below “alerting”.
    fr: Une règle sous « scrape_configs » agit trop tôt, car Prometheus n'ajoute ce label qu'au moment d'envoyer. Mettez-la sous « alerting ».
  - en: Both files have a rule, but the servers have not read it. {{do reload prometheus-1 prometheus-2}}.
    fr: Les deux fichiers ont une règle, mais les serveurs ne l'ont pas lue. {{do reload prometheus-1 prometheus-2}}.
  - en: Both files need “alert_relabel_configs” below “alerting”.
    fr: Les deux fichiers ont besoin de « alert_relabel_configs » sous « alerting ».
  - en: Samples keep the label
    fr: Les échantillons gardent le label
  - en: The app is back, and its alerts are resolved
    fr: L'application est revenue, et ses alertes sont resolved
  - en: No Alertmanager has an alert about the app any more.
    fr: Plus aucun Alertmanager n'a d'alerte sur l'application.
  - en: The app is still stopped. Start it, because the next step stops it again.
    fr: L'application est encore arrêtée. Démarrez-la, car l'étape suivante l'arrête à nouveau.
  - en: 'One line is enough: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Write it below `alerting`, indented like `alertmanagers`.'
    fr: 'Une ligne suffit : `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Écrivez-la sous `alerting`, avec le même retrait que `alertmanagers`.'
  - en: The alerts in the Alertmanagers
    fr: Les alertes dans les Alertmanagers
  - en: Both servers reported the failure, and it stayed one alert.
    fr: Les deux serveurs ont signalé la panne, et il n'y a eu qu'une alerte.
  - en: A single Prometheus sends a single alert, so this proves nothing. {{do again}} and leave both running.
    fr: Un seul Prometheus envoie une seule alerte, cela ne prouve donc rien. {{do again}} et laissez tourner les deux.
  - en: The alert of prometheus-1 still carries the label. Check the rule below “alerting”, {{do reload prometheus-1}}, and stop the app once more.
    fr: L'alerte de prometheus-1 porte encore le label. Vérifiez la règle sous « alerting », {{do reload prometheus-1}} et arrêtez encore une fois l'application.
  - en: The alert of prometheus-2 still carries the label. Check the rule below “alerting”, {{do reload prometheus-2}}, and stop the app once more.
    fr: L'alerte de prometheus-2 porte encore le label. Vérifiez la règle sous « alerting », {{do reload prometheus-2}} et arrêtez encore une fois l'application.
  - en: An Alertmanager had two alerts about the app. {{do again}}.
    fr: Un Alertmanager avait deux alertes sur l'application. {{do again}}.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: Two servers report one failure
    fr: Deux serveurs signalent une panne
  - en: The server has read its configuration again.
    fr: Le serveur a relu sa configuration.
  - en: |-
      Two Prometheus servers watch the same app with the same rule. Both send their alerts to both Alertmanagers. Here each alert gets a notification of its own.

      Yesterday a colleague changed the files of both servers, so that they send their samples to **store**. You may read them first: {{do show prometheus-1 prometheus.yml}}.

      Soon the app fails. What will happen?
    fr: |-
      Deux serveurs Prometheus surveillent la même application avec la même règle. Les deux envoient leurs alertes aux deux Alertmanagers. Ici, chaque alerte a sa propre notification.

      Hier, un collègue a modifié les fichiers des deux serveurs, pour qu'ils envoient leurs échantillons à **store**. Vous pouvez d'abord les lire : {{do show prometheus-1 prometheus.yml}}.

      L'application va bientôt tomber en panne. Que va-t-il se passer ?
  - en: "{{do stop app}}. Watch **webhook**, which stands for the person on call."
    fr: "{{do stop app}}. Observez **webhook**, qui représente la personne d'astreinte."
  - en: Two Prometheus servers can turn one failure into two notifications.
    fr: Deux serveurs Prometheus peuvent produire deux notifications pour une seule panne.
  - en: One app has failed, and each Alertmanager has two alerts about it.
    fr: Une application est en panne, et chaque Alertmanager a deux alertes à son sujet.
  - en: You have already changed the alerts of a server. That comes later. {{do again}}.
    fr: Vous avez déjà modifié les alertes d'un serveur. Cela vient plus tard. {{do again}}.
  - en: The Alertmanagers do not have an alert from each server. {{do again}}, and stop only the app.
    fr: Les Alertmanagers n'ont pas une alerte de chaque serveur. {{do again}} et n'arrêtez que l'application.
  - en: The webhook received two notifications for one failure. Alertmanager treated the alerts of the two servers as different alerts.
    fr: Le webhook a reçu deux notifications pour une seule panne. Alertmanager a traité les alertes des deux serveurs comme des alertes différentes.
  - en: "Notifications about the app: {{count}}. {{do again}}, and stop only the app."
    fr: "Notifications sur l'application : {{count}}. {{do again}} et n'arrêtez que l'application."
  - en: Find the cause
    fr: Trouver la cause
  - en: |-
      Both servers have the same rule and watch the same app. Still, Alertmanager does not take their alerts for the same. Find out why.

      - To compare the alerts, {{do alerts alertmanager-1}}.
      - To read the file of a Prometheus, {{do show NODE prometheus.yml}}.
    fr: |-
      Les deux serveurs ont la même règle et surveillent la même application. Pourtant, Alertmanager ne prend pas leurs alertes pour la même. Trouvez pourquoi.

      - Pour comparer les alertes, {{do alerts alertmanager-1}}.
      - Pour lire le fichier d'un Prometheus, {{do show NODE prometheus.yml}}.
  - en: One external label that differs turns one alert into two.
    fr: Un seul label externe différent transforme une alerte en deux.
  - en: The difference
    fr: La différence
  - en: In which label do the two alerts differ?
    fr: Par quel label les deux alertes diffèrent-elles ?
  - en: Where it comes from
    fr: D'où il vient
  - en: Where is that label set?
    fr: Où ce label est-il défini ?
  - en: In prometheus.yml, below global
    fr: Dans prometheus.yml, sous global
  - en: In prometheus.yml, below scrape_configs
    fr: Dans prometheus.yml, sous scrape_configs
  - en: In prometheus.yml, below alerting
    fr: Dans prometheus.yml, sous alerting
  - en: That part is the same on both servers. Look for a line in which their files differ.
    fr: Cette partie est la même sur les deux serveurs. Cherchez une ligne où leurs fichiers diffèrent.
  - en: Yes. Prometheus adds its external labels to everything that it sends, so also to alerts.
    fr: Oui. Prometheus ajoute ses labels externes à tout ce qu'il envoie, donc aussi aux alertes.
  - en: "{{do alerts alertmanager-1}}, and compare the labels of the two alerts. Then read the first lines of `prometheus.yml` on both servers."
    fr: "{{do alerts alertmanager-1}}, et comparez les labels des deux alertes. Lisez ensuite les premières lignes de `prometheus.yml` sur les deux serveurs."
  - en: Make the alerts equal
    fr: Rendre les alertes égales
  - en: |-
      Your goal: both servers send equal alerts. **store** still needs the external label on samples, to tell the servers apart.

      1. {{do start app}}, so that its alerts end.
      2. Decide which servers need the rule below, which changes outgoing alerts. For each, {{do edit NODE prometheus.yml}}.
      3. The file has `alerting` already. Add the rule there, with that label's name for `LABEL`.
      4. On each server that you changed, {{do reload NODE}}.

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: LABEL
      ```
    fr: |-
      Votre but : les deux serveurs envoient des alertes égales. **store** a toujours besoin du label externe sur les échantillons, pour distinguer les serveurs.

      1. {{do start app}}, pour que ses alertes se terminent.
      2. Décidez quels serveurs ont besoin de la règle suivante, qui modifie les alertes à l'envoi. Pour chacun, {{do edit NODE prometheus.yml}}.
      3. Le fichier contient déjà `alerting`. Ajoutez-y la règle, avec le nom de ce label pour `LABEL`.
      4. Pour chaque serveur modifié, {{do reload NODE}}.

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: LABEL
      ```
  - en: The replica label belongs on samples, but not on alerts.
    fr: Le label de réplique va sur les échantillons, pas sur les alertes.
  - en: The servers will send equal alerts
    fr: Les serveurs enverront des alertes égales
  - en: Only prometheus-1 uses a new rule. The alerts of prometheus-2 still have the label, so the two still differ.
    fr: Seul prometheus-1 utilise une nouvelle règle. Les alertes de prometheus-2 ont encore le label, les deux diffèrent donc encore.
  - en: Only prometheus-2 uses a new rule. The alerts of prometheus-1 still have the label, so the two still differ.
    fr: Seul prometheus-2 utilise une nouvelle règle. Les alertes de prometheus-1 ont encore le label, les deux diffèrent donc encore.
  - en: Both servers use a rule, but at least one of the rules does not drop the label “replica”.
    fr: Les deux serveurs utilisent une règle, mais au moins l'une d'elles ne retire pas le label « replica ».
  - en: The external labels are still there, and the store has a series from each server. To see both, {{do query store up}}.
    fr: Les labels externes sont toujours là, et le stockage a une série de chaque serveur. Pour voir les deux, {{do query store up}}.
  - en: Without “external_labels” a long-term store cannot tell the two servers apart. Put the label back, and drop it from alerts only.
    fr: Sans « external_labels », un stockage à long terme ne peut pas distinguer les deux serveurs. Remettez le label et ne le retirez que des alertes.
  - en: Test your repair
    fr: Tester votre réparation
  - en: "{{do stop app}}. How many notifications arrive this time?"
    fr: "{{do stop app}}. Combien de notifications arrivent cette fois ?"
  - en: Alerts with equal labels are one alert, whichever server sends them.
    fr: Des alertes aux labels égaux n'en font qu'une, quel que soit le serveur.
  - en: One app has failed, and one notification arrived.
    fr: Une application est en panne, et une seule notification est arrivée.
  - en: |-
      Alertmanager merges the alerts of a pair only if all their labels are equal. So keep a replica label on samples, and drop it from alerts.

      On Kubernetes, the Prometheus operator drops its label `prometheus_replica` from alerts automatically. In your own files you have to do it yourself.
    fr: |-
      Alertmanager ne fusionne les alertes d'une paire que si tous leurs labels sont égaux. Gardez donc un label de réplique sur les échantillons, et retirez-le des alertes.

      Sur Kubernetes, l'opérateur Prometheus retire automatiquement son label `prometheus_replica` des alertes. Dans vos propres fichiers, vous devez le faire vous-même.
  - en: The label stays, and the Alertmanagers group by alert name
    fr: Le label reste, et les Alertmanagers groupent par nom d'alerte
  - en: How many notifications arrive, and how many alerts do they list?
    fr: Combien de notifications arrivent, et combien d'alertes listent-elles ?
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever server was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit le serveur tué.
  - en: The alert keeps its other labels
    fr: L'alerte garde ses autres labels
  - en: Routes and silences can still use job and severity.
    fr: Les routes et les silences peuvent encore utiliser job et severity.
  - en: Both servers have the same external labels, so the store mixes up their samples. Give each its own value again.
    fr: Les deux serveurs ont les mêmes labels externes, le stockage mélange donc leurs échantillons. Redonnez à chacun sa propre valeur.
  - en: The alert no longer names the app, because your rule also drops instance. Drop only replica, and reload both servers. Then start the app, and stop it once its alerts have ended.
    fr: L'alerte ne nomme plus l'app, car votre règle retire aussi instance. Retirez seulement replica, et rechargez les deux serveurs. Démarrez ensuite l'app, et arrêtez-la une fois ses alertes terminées.
  - en: Alertmanager merges the alerts of two servers only if all their labels are equal.
    fr: Alertmanager ne fusionne les alertes de deux serveurs que si tous leurs labels sont égaux.
  - en: The external label “replica” is “a” on one server and “b” on the other.
    fr: Le label externe « replica » vaut « a » sur un serveur et « b » sur l'autre.
  - en: One failure has two rows with `alertname="AppDown"`. Compare their labels.
    fr: Une seule panne a deux lignes avec `alertname="AppDown"`. Comparez leurs labels.
  - en: "Yesterday, you added a store.\nTonight, an app fails."
    fr: "Hier, vous avez ajouté un stockage.\nCette nuit, une application tombe."
  - en: Can long-term storage change how often you are paged?
    fr: Un stockage à long terme peut-il changer le nombre de vos notifications ?
  - en: Ask who uses Thanos or Mimir. Most people assume that a change for storage cannot affect alerts.
    fr: Demandez qui utilise Thanos ou Mimir. La plupart supposent qu’un changement pour le stockage ne touche pas les alertes.
  - en: Two Prometheus servers watch one app. Both send to the Alertmanagers and to a store.
    fr: Deux serveurs Prometheus surveillent une application. Tous deux envoient aux Alertmanagers et à un stockage.
  - en: Both have the same rule. People think that the two agree on who alerts, but each sends its own alert.
    fr: Les deux ont la même règle. On croit qu’ils se concertent, mais chacun envoie sa propre alerte.
  - en: The Prometheus operator drops `prometheus_replica` from alerts for you. Many take that for a feature of Prometheus, but your own files need the rule.
    fr: L’opérateur Prometheus retire `prometheus_replica` des alertes pour vous. Beaucoup y voient une fonction de Prometheus, mais vos propres fichiers ont besoin de la règle.
  - en: We will stop the app. Here each alert gets a notification of its own.
    fr: Nous allons arrêter l’application. Ici, chaque alerte a sa propre notification.
  - en: Take a show of hands for 1, 2 and 4. Most say 1, because Alertmanager removes duplicates.
    fr: Faites voter pour 1, 2 et 4. La plupart disent 1, car Alertmanager élimine les doublons.
  - en: Both servers fire, and each Alertmanager has two alerts.
    fr: Les deux serveurs alertent, et chaque Alertmanager a deux alertes.
  - en: The two should have become one. People think that the name identifies an alert, but all its labels do.
    fr: Les deux auraient dû n’en faire qu’une. On croit que le nom identifie une alerte, mais tous ses labels comptent.
  - en: One app has failed, and two notifications have arrived.
    fr: Une application est tombée, et deux notifications sont arrivées.
  - en: Ask where the room would look first. Most suspect the gossip between the Alertmanagers.
    fr: Demandez où la salle chercherait d’abord. La plupart soupçonnent le gossip entre les Alertmanagers.
  - en: alertmanager-1 sent both notifications. Its peer sent none.
    fr: alertmanager-1 a envoyé les deux notifications. Son pair n’en a envoyé aucune.
  - en: So gossip is not to blame. In a split cluster, the duplicate would come from the other Alertmanager.
    fr: Le gossip n’est donc pas en cause. Dans un cluster coupé, le doublon viendrait de l’autre Alertmanager.
  - en: The store needs this label to tell the servers apart. Many overlook that Prometheus adds external labels to alerts, too.
    fr: Le stockage a besoin de ce label pour distinguer les serveurs. Beaucoup oublient que Prometheus ajoute aussi les labels externes aux alertes.
  - en: We will start the app, and then change the files of both servers.
    fr: Nous allons démarrer l’application, puis modifier les fichiers des deux serveurs.
  - en: Ask for a repair. Somebody will suggest grouping by alert name. That only puts two alerts into one notification.
    fr: Demandez une réparation. Quelqu’un proposera de grouper par nom d’alerte. Cela ne fait que mettre deux alertes dans une notification.
  - en: We started the app and changed both files.
    fr: Nous avons démarré l’application et modifié les deux fichiers.
  - en: Three lines drop the label from alerts. We will reload both servers.
    fr: Trois lignes retirent le label des alertes. Nous allons recharger les deux serveurs.
  - en: Both servers need the rule. People put it below `scrape_configs`, but the external label does not exist there yet.
    fr: Les deux serveurs ont besoin de la règle. On la place souvent sous `scrape_configs`, mais le label externe n’y existe pas encore.
  - en: We will stop the app again. How many notifications will arrive now?
    fr: Nous allons de nouveau arrêter l’application. Combien de notifications arriveront ?
  - en: The old alerts have resolved. Some still expect two, because both servers still send.
    fr: Les anciennes alertes sont résolues. Certains en attendent encore deux, car les deux serveurs envoient toujours.
  - en: Both servers fire, but it is one alert, with one “firing” notification.
    fr: Les deux serveurs alertent, mais c’est une seule alerte, avec une notification « firing ».
  - en: Equal labels make one alert. People think that Alertmanager picks a server, but each copy updates the same alert.
    fr: Des labels égaux font une seule alerte. On croit qu’Alertmanager choisit un serveur, mais chaque copie met à jour la même alerte.
  - en: "“up” of the app, in the store"
    fr: "« up » de l’application, dans le stockage"
  - en: The store still has one series for each replica.
    fr: Le stockage a toujours une série pour chaque réplique.
  - en: The rule changes only alerts. Deleting the external label looks simpler, but both servers would then write into the same series.
    fr: La règle ne change que les alertes. Supprimer le label externe paraît plus simple, mais les deux serveurs écriraient alors dans la même série.
  - en: "Your rule also drops instance, job or severity. Drop only replica, and reload both servers."
    fr: "Votre règle supprime aussi instance, job ou severity. Ne supprimez que replica, puis rechargez les deux serveurs."
  - en: "Get one notification"
    fr: "Obtenir une seule notification"
  - en: "Make one failure cause one notification. Both servers must keep alerting, and **store** must still tell their samples apart.\n\nFirst find out how the two alerts differ: {{do alerts alertmanager-1}}. This rule removes a label from outgoing alerts:\n\n```yaml\nalerting:\n  alert_relabel_configs:\n  - action: labeldrop\n    regex: LABEL\n```\n\nTo change a file, {{do edit NODE prometheus.yml}}. Then {{do reload NODE}}. {{do play goal}} when you are ready."
    fr: "Faites en sorte qu'une panne provoque une seule notification. Les deux serveurs doivent continuer à alerter, et **store** doit toujours distinguer leurs échantillons.\n\nTrouvez d'abord en quoi les deux alertes diffèrent : {{do alerts alertmanager-1}}. Cette règle retire un label des alertes sortantes :\n\n```yaml\nalerting:\n  alert_relabel_configs:\n  - action: labeldrop\n    regex: LABEL\n```\n\nPour modifier un fichier, {{do edit NODE prometheus.yml}}. Puis {{do reload NODE}}. {{do play goal}} quand vous êtes prêt."
  - en: "Play the test"
    fr: "Jouer le test"
  - en: "A server has not read its changed file yet. {{do reload NODE}}."
    fr: "Un serveur n'a pas encore lu son fichier modifié. {{do reload NODE}}."
  - en: "The webhook received {{count}} notifications about the app. Compare the labels of the alerts from both servers."
    fr: "Le webhook a reçu {{count}} notifications sur l'app. Comparez les labels des alertes des deux serveurs."
  - en: "The store can still tell the two servers apart."
    fr: "Le stockage peut toujours distinguer les deux serveurs."
  - en: "The store needs an external label that differs between the servers. Keep it, and remove it only from alerts."
    fr: "Le stockage a besoin d'un label externe qui diffère entre les serveurs. Gardez-le, et retirez-le seulement des alertes."
  - en: "The file already has the key `alerting`. Add the rule below it, on both servers."
    fr: "Le fichier contient déjà la clé `alerting`. Ajoutez la règle dessous, sur les deux serveurs."
  - en: "The alerts differ in the label `replica`."
    fr: "Les alertes diffèrent par le label `replica`."
  - en: "Before"
    fr: "Avant"
  - en: "After your repair"
    fr: "Après votre réparation"
