language: fr
made_by: model
texts:
  - en: One label too many
    fr: Un label de trop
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
  - en: Prometheus has read its configuration. Its next alert follows the new rules.
    fr: Prometheus a lu sa configuration. Sa prochaine alerte suit les nouvelles règles.
  - en: Predict
    fr: Prédire
  - en: |-
      Two Prometheus servers watch the same app with the same rule. Each adds a label to everything that it sends: prometheus-1 adds `replica: a`, prometheus-2 adds `replica: b`. A long-term store needs this to tell their samples apart. That store is not part of this lab.

      Both send their alerts to both Alertmanagers, which put alerts with the same name into one group. Soon the app fails. What will arrive?
    fr: |-
      Deux serveurs Prometheus surveillent la même application avec la même règle. Chacun ajoute un label à tout ce qu'il envoie : prometheus-1 ajoute `replica: a`, prometheus-2 ajoute `replica: b`. Un stockage à long terme en a besoin pour distinguer leurs échantillons. Ce stockage ne fait pas partie de ce lab.

      Les deux envoient leurs alertes aux deux Alertmanagers, qui mettent les alertes de même nom dans un même groupe. L'application va bientôt tomber en panne. Que va-t-il arriver ?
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
  - en: Click **app**, then **Stop**. Then click **webhook**, and read what arrives. How many alerts are in it?
    fr: Cliquez sur **app**, puis sur **Arrêter**. Cliquez ensuite sur **webhook** et lisez ce qui arrive. Combien d'alertes y a-t-il dedans ?
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: One notification arrived, {{elapsed}} after the stop. Alertmanager sends one notification for a whole group.
    fr: Une notification est arrivée, {{elapsed}} après l'arrêt. Alertmanager envoie une notification pour tout un groupe.
  - en: The webhook received {{count}} notifications. There should be exactly one.
    fr: Le webhook a reçu {{count}} notifications. Il en faudrait exactement une.
  - en: The alerts that it is notified about
    fr: Les alertes qui lui sont notifiées
  - en: One app has failed, and there are two alerts about it. Alertmanager keeps the alert of each server, because the two are not equal.
    fr: Une application est en panne, et il y a deux alertes à son sujet. Alertmanager garde l'alerte de chaque serveur, car les deux ne sont pas égales.
  - en: A server already removes the label from its alerts. That comes later. Press “Try this step again”.
    fr: Un serveur retire déjà le label de ses alertes. Cela vient plus tard. Cliquez sur « Recommencer cette étape ».
  - en: No notification with two alerts has arrived. Press “Try this step again”.
    fr: Aucune notification avec deux alertes n'est arrivée. Cliquez sur « Recommencer cette étape ».
  - en: Compare the labels
    fr: Comparer les labels
  - en: |-
      Click **alertmanager-1** and open *Alerts*. Both alerts come from the same rule and are about the same app.

      Compare their labels. Why does Alertmanager keep both?
    fr: |-
      Cliquez sur **alertmanager-1** et ouvrez *Alertes*. Les deux alertes viennent de la même règle et concernent la même application.

      Comparez leurs labels. Pourquoi Alertmanager garde-t-il les deux ?
  - en: The label that differs
    fr: Le label qui diffère
  - en: Which label differs?
    fr: Quel label diffère ?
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
  - en: Remove the label from alerts
    fr: Retirer le label des alertes
  - en: |-
      The store needs the label, but Alertmanager does not. So remove it only from alerts.

      Start **app**. Then open *Configuration* of **prometheus-1**. Add three lines below `alerting`, with these spaces and this dash:

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: replica
      ```

      Click *Reload*, and do the same on **prometheus-2**. Do not change `external_labels`.
    fr: |-
      Le stockage a besoin du label, mais pas Alertmanager. Retirez-le donc seulement des alertes.

      Démarrez **app**. Ouvrez ensuite *Configuration* de **prometheus-1**. Ajoutez trois lignes sous `alerting`, avec ces espaces et ce tiret :

      ```yaml
      alerting:
        alert_relabel_configs:
        - action: labeldrop
          regex: replica
      ```

      Cliquez sur *Recharger*, et faites de même sur **prometheus-2**. Ne modifiez pas `external_labels`.
  - en: Both servers drop the label from alerts
    fr: Les deux serveurs retirent le label des alertes
  - en: Both servers use the new rule.
    fr: Les deux serveurs utilisent la nouvelle règle.
  - en: prometheus-1 could not read the file and still uses the old one. Its page “Log” names the line.
    fr: prometheus-1 n'a pas pu lire le fichier et utilise encore l'ancien. Sa page « Journal » indique la ligne.
  - en: prometheus-2 could not read the file and still uses the old one. Its page “Log” names the line.
    fr: prometheus-2 n'a pas pu lire le fichier et utilise encore l'ancien. Sa page « Journal » indique la ligne.
  - en: A rule below “scrape_configs” is too early, because Prometheus adds this label only when it sends. Put it below “alerting”.
    fr: Une règle sous « scrape_configs » agit trop tôt, car Prometheus n'ajoute ce label qu'au moment d'envoyer. Mettez-la sous « alerting ».
  - en: prometheus-1 uses a new rule. Do the same on prometheus-2, or there will still be two alerts.
    fr: prometheus-1 utilise une nouvelle règle. Faites de même sur prometheus-2, sinon il y aura encore deux alertes.
  - en: prometheus-2 uses a new rule. Do the same on prometheus-1, or there will still be two alerts.
    fr: prometheus-2 utilise une nouvelle règle. Faites de même sur prometheus-1, sinon il y aura encore deux alertes.
  - en: Both files have a rule, but the servers have not read it. Press “Reload” on both.
    fr: Les deux fichiers ont une règle, mais les serveurs ne l'ont pas lue. Cliquez sur « Recharger » pour les deux.
  - en: Both servers use a rule, but it does not drop the label “replica”.
    fr: Les deux serveurs utilisent une règle, mais elle ne supprime pas le label « replica ».
  - en: Both files need “alert_relabel_configs” below “alerting”.
    fr: Les deux fichiers ont besoin de « alert_relabel_configs » sous « alerting ».
  - en: Samples keep the label
    fr: Les échantillons gardent le label
  - en: The store still knows where each sample comes from.
    fr: Le stockage sait toujours d'où vient chaque échantillon.
  - en: Without “external_labels” the common store cannot tell the two servers apart. Put the label back, and drop it from alerts only.
    fr: Sans « external_labels », le stockage commun ne peut pas distinguer les deux serveurs. Remettez le label, et ne le retirez que des alertes.
  - en: The app is back, and its alerts are resolved
    fr: L'application est revenue, et ses alertes sont resolved
  - en: No Alertmanager has an alert about the app any more.
    fr: Plus aucun Alertmanager n'a d'alerte sur l'application.
  - en: The app is still stopped. Start it, because the next step stops it again.
    fr: L'application est encore arrêtée. Démarrez-la, car l'étape suivante l'arrête à nouveau.
  - en: 'One line is enough: `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Write it below `alerting`, indented like `alertmanagers`.'
    fr: 'Une ligne suffit : `alert_relabel_configs: [{action: labeldrop, regex: replica}]`. Écrivez-la sous `alerting`, avec le même retrait que `alertmanagers`.'
  - en: Stop the app again
    fr: Arrêter encore l'application
  - en: Click **app**, then **Stop**. How many alerts do the Alertmanagers have this time?
    fr: Cliquez sur **app**, puis sur **Arrêter**. Combien d'alertes les Alertmanagers ont-ils cette fois ?
  - en: The alerts in the Alertmanagers
    fr: Les alertes dans les Alertmanagers
  - en: Both servers reported the failure, and it stayed one alert.
    fr: Les deux serveurs ont signalé la panne, et il n'y a eu qu'une alerte.
  - en: A single Prometheus sends a single alert, so this proves nothing. Press “Try this step again” and leave both running.
    fr: Un seul Prometheus envoie une seule alerte, cela ne prouve donc rien. Cliquez sur « Recommencer cette étape » et laissez tourner les deux.
  - en: The alert of prometheus-1 still carries the label. Check the rule below “alerting”, press “Reload”, and stop the app once more.
    fr: L'alerte de prometheus-1 porte encore le label. Vérifiez la règle sous « alerting », cliquez sur « Recharger » et arrêtez encore une fois l'application.
  - en: The alert of prometheus-2 still carries the label. Check the rule below “alerting”, press “Reload”, and stop the app once more.
    fr: L'alerte de prometheus-2 porte encore le label. Vérifiez la règle sous « alerting », cliquez sur « Recharger » et arrêtez encore une fois l'application.
  - en: An Alertmanager had two alerts about the app. Press “Try this step again”.
    fr: Un Alertmanager avait deux alertes sur l'application. Cliquez sur « Recommencer cette étape ».
  - en: One app has failed, and there is one alert about it.
    fr: Une application est en panne, et il y a une alerte à son sujet.
  - en: No notification with a single alert has arrived. Press “Try this step again”.
    fr: Aucune notification avec une seule alerte n'est arrivée. Cliquez sur « Recommencer cette étape ».
  - en: |-
      Here both alerts shared one notification, because of `group_by: [alertname]`. That hides the duplicate, but only as long as nobody groups by the label.

      On Kubernetes, the Prometheus operator drops its label `prometheus_replica` from alerts automatically. In your own files you have to do it yourself.
    fr: |-
      Ici, les deux alertes ont partagé une notification, grâce à `group_by: [alertname]`. Cela cache le doublon, mais seulement tant que personne ne groupe par ce label.

      Sur Kubernetes, l'opérateur Prometheus retire automatiquement son label `prometheus_replica` des alertes. Dans vos propres fichiers, c'est à vous de le faire.
  - en: The Alertmanagers group by all labels
    fr: Les Alertmanagers groupent par tous les labels
  - en: How many notifications does the webhook receive this time?
    fr: Combien de notifications le webhook reçoit-il cette fois ?
  - en: No Alertmanager is running, so nobody can notify. Press “Try this step again”.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. Cliquez sur « Recommencer cette étape ».
