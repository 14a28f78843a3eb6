language: fr
made_by: model
texts:
  - en: Who watches the watchers?
    fr: Qui surveille les surveillants ?
  - en: Write four rules that notice a broken pair
    fr: Écrire quatre règles qui détectent une paire cassée
  - en: Know which metric reveals which fault
    fr: Savoir quelle métrique révèle quelle panne
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: both Prometheus servers can scrape all four programs
    fr: les deux serveurs Prometheus peuvent collecter les quatre programmes
  - en: All four programs still answer. Only the two Alertmanagers cannot reach each other.
    fr: Les quatre programmes répondent encore. Seuls les deux Alertmanagers ne peuvent pas se joindre.
  - en: Each Alertmanager publishes how many members it sees. The alert fired because this number was too small.
    fr: Chaque Alertmanager publie le nombre de membres qu'il voit. L'alerte s'est déclenchée parce que ce nombre était trop petit.
  - en: Write four rules
    fr: Écrire quatre règles
  - en: Four expressions
    fr: Quatre expressions
  - en: prometheus-1 uses your four expressions.
    fr: prometheus-1 utilise vos quatre expressions.
  - en: prometheus-1 rejected the file and still uses the old one. Its log names the line with the mistake.
    fr: prometheus-1 a refusé le fichier et utilise toujours l'ancien. Son journal indique la ligne de l'erreur.
  - en: This number stays above 0 for six hours after you remove a member properly. Look for the number of members instead.
    fr: Ce nombre reste au-dessus de 0 pendant six heures après le retrait normal d'un membre. Cherchez plutôt le nombre de membres.
  - en: absent(up) is true only if there is no “up” series at all. For a stopped program there is one, and its value is 0.
    fr: absent(up) n'est vrai que s'il n'y a aucune série « up ». Pour un programme arrêté, il y en a une, et sa valeur est 0.
  - en: A rule names a metric or a label for which there is no series. Query each metric with its labels to find the typing error.
    fr: Une règle nomme une métrique ou un label pour lequel il n'existe aucune série. Interrogez chaque métrique avec ses labels pour trouver la faute de frappe.
  - en: At least one rule still has the old expression.
    fr: Au moins une règle a encore l'ancienne expression.
  - en: prometheus-1 has not read the new rules yet. {{do reload prometheus-1}}.
    fr: prometheus-1 n'a pas encore lu les nouvelles règles. {{do reload prometheus-1}}.
  - en: prometheus-1 read the rules when it started. {{do reload prometheus-1}}, so that they are checked.
    fr: prometheus-1 a lu les règles à son démarrage. {{do reload prometheus-1}} pour qu'elles soient vérifiées.
  - en: Wait until prometheus-1 has evaluated the new rules.
    fr: Attendez que prometheus-1 ait évalué les nouvelles règles.
  - en: No alert is firing
    fr: Aucune alerte « firing »
  - en: No rule has started to fire since the reload.
    fr: Aucune règle ne s'est déclenchée depuis le rechargement.
  - en: An alert is firing for app, which is not part of the monitoring. It ends soon after you reload a rule that is limited to job="ha".
    fr: Une alerte se déclenche pour app, qui ne fait pas partie de la surveillance. Elle cesse peu après le rechargement d'une règle limitée à job="ha".
  - en: A rule fires although nothing is broken. {{do alerts prometheus-1}} to see which one. Check its comparison, and reload.
    fr: Une règle se déclenche alors que rien n'est en panne. {{do alerts prometheus-1}} pour voir laquelle. Vérifiez sa comparaison et rechargez.
  - en: At least one rule still has the old expression. Complete it, and reload.
    fr: Au moins une règle a encore l'ancienne expression. Remplacez-la et rechargez.
  - en: A rule fired although nothing is broken. Check its expression, and reload.
    fr: Une règle s'est déclenchée alors que rien n'est en panne. Vérifiez son expression et rechargez.
  - en: Every program describes its state on `/metrics`. For an Alertmanager, look for `cluster` and `config`. For a Prometheus, look for `notifications`. The query `group by (__name__) ({__name__=~"alertmanager_cluster.*"})` lists such names.
    fr: Chaque programme décrit son état sous `/metrics`. Pour un Alertmanager, cherchez `cluster` et `config`. Pour un Prometheus, cherchez `notifications`. La requête `group by (__name__) ({__name__=~"alertmanager_cluster.*"})` liste de tels noms.
  - en: "Try your expressions first: {{do query prometheus-1 EXPR}}. `alertmanager_cluster_members` returns one number for each Alertmanager."
    fr: "Essayez d'abord vos expressions : {{do query prometheus-1 EXPR}}. `alertmanager_cluster_members` donne un nombre pour chaque Alertmanager."
  - en: Copy them to the other server
    fr: Les copier sur l'autre serveur
  - en: |-
      1. {{do show prometheus-1 rules.yml}}. Copy all of `rules.yml`.
      2. {{do edit prometheus-2 rules.yml}}. Replace its `rules.yml` with your copy.
      3. {{do reload prometheus-2}}.
    fr: |-
      1. {{do show prometheus-1 rules.yml}}. Copiez tout `rules.yml`.
      2. {{do edit prometheus-2 rules.yml}}. Remplacez son `rules.yml` par votre copie.
      3. {{do reload prometheus-2}}.
  - en: prometheus-2 has the rules
    fr: prometheus-2 a les règles
  - en: prometheus-2 uses your four expressions.
    fr: prometheus-2 utilise vos quatre expressions.
  - en: prometheus-2 rejected the file and still uses the old one. Its log names the line with the mistake.
    fr: prometheus-2 a refusé le fichier et utilise toujours l'ancien. Son journal indique la ligne de l'erreur.
  - en: At least one rule of prometheus-2 still has the old expression.
    fr: Au moins une règle de prometheus-2 a encore l'ancienne expression.
  - en: prometheus-2 read the rules when it started. {{do reload prometheus-2}}, so that they are checked.
    fr: prometheus-2 a lu les règles à son démarrage. {{do reload prometheus-2}} pour qu'elles soient vérifiées.
  - en: prometheus-2 has not read the new rules yet. {{do reload prometheus-2}}.
    fr: prometheus-2 n'a pas encore lu les nouvelles règles. {{do reload prometheus-2}}.
  - en: A program crashes
    fr: Un programme plante
  - en: Start with the simplest fault. {{do kill alertmanager-2}}.
    fr: Commencez par la panne la plus simple. {{do kill alertmanager-2}}.
  - en: ProgramDown is firing
    fr: ProgramDown est « firing »
  - en: The alert is firing on both servers after {{elapsed}}.
    fr: L'alerte est « firing » sur les deux serveurs après {{elapsed}}.
  - en: A “for” is good practice, but it makes you wait here. Remove it, reload both servers, start the Alertmanager, and kill it again.
    fr: Un « for » est une bonne pratique, mais ici il vous fait attendre. Retirez-le, rechargez les deux serveurs, démarrez l'Alertmanager et tuez-le de nouveau.
  - en: A Prometheus is not running. Start it, and kill alertmanager-2 instead.
    fr: Un Prometheus ne fonctionne pas. Démarrez-le, et tuez plutôt alertmanager-2.
  - en: ProgramDown is not firing on both servers. Correct the rule on both, start the Alertmanager, and kill it again.
    fr: ProgramDown n'est pas « firing » sur les deux serveurs. Corrigez la règle sur les deux, démarrez l'Alertmanager et tuez-le de nouveau.
  - en: '`up` is 0 when a program does not answer a scrape.'
    fr: '`up` vaut 0 quand un programme ne répond pas à une collecte.'
  - en: Repair it
    fr: Réparer
  - en: "Start the Alertmanager that you stopped: {{do start NODE}}. Wait until no alert is firing."
    fr: "Démarrez l'Alertmanager que vous avez arrêté : {{do start NODE}}. Attendez qu'aucune alerte ne soit « firing »."
  - en: All four programs are running, and no rule fires.
    fr: Les quatre programmes fonctionnent, et aucune règle ne se déclenche.
  - en: An alert is still firing, or the Alertmanagers do not see each other.
    fr: Une alerte est encore « firing », ou les Alertmanagers ne se voient pas.
  - en: Predict
    fr: Prédire
  - en: Next, you cut the link between the two Alertmanagers. All four programs keep running, and both Prometheus servers can still scrape them.
    fr: Ensuite, vous coupez la liaison entre les deux Alertmanagers. Les quatre programmes restent en marche, et les deux serveurs Prometheus peuvent toujours les collecter.
  - en: Which rule fires?
    fr: Quelle règle se déclenche ?
  - en: Which of your rules will fire?
    fr: Laquelle de vos règles se déclenchera ?
  - en: ProgramDown
    fr: ProgramDown
  - en: ClusterTooSmall
    fr: ClusterTooSmall
  - en: Both of them
    fr: Les deux
  - en: Neither of them
    fr: Aucune des deux
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: The cluster is split
    fr: Le cluster est coupé en deux
  - en: "{{do partition alertmanager-1 alertmanager-2}}. Watch the alerts of both Prometheus servers: {{do alerts NODE}}."
    fr: "{{do partition alertmanager-1 alertmanager-2}}. Observez les alertes des deux serveurs Prometheus : {{do alerts NODE}}."
  - en: What ProgramDown does
    fr: Ce que fait ProgramDown
  - en: It does not fire. All four programs answer, so their “up” is 1 and cannot reveal a split cluster.
    fr: Elle ne se déclenche pas. Les quatre programmes répondent, donc leur « up » vaut 1 et ne peut pas révéler un cluster coupé.
  - en: ProgramDown is firing. Start all programs and restore all links. Then cut only the link between the Alertmanagers.
    fr: ProgramDown est « firing ». Démarrez tous les programmes et rétablissez toutes les liaisons. Coupez ensuite seulement celle entre les Alertmanagers.
  - en: What ClusterTooSmall does
    fr: Ce que fait ClusterTooSmall
  - en: ClusterTooSmall is firing on both servers, {{elapsed}} after the cut. Each Alertmanager still answers, but no longer sees its peer.
    fr: ClusterTooSmall est firing sur les deux serveurs, {{elapsed}} après la coupure. Chaque Alertmanager répond encore, mais ne voit plus son pair.
  - en: You cut another link. Restore it, and cut the one between the two Alertmanagers.
    fr: Vous avez coupé une autre liaison. Rétablissez-la et coupez celle entre les deux Alertmanagers.
  - en: ClusterTooSmall is not firing on both servers. Correct the rule on both, restore the link, and cut it again.
    fr: ClusterTooSmall n'est pas « firing » sur les deux serveurs. Corrigez la règle sur les deux, rétablissez la liaison et coupez-la de nouveau.
  - en: '`alertmanager_cluster_members` is the number of members that an Alertmanager sees, including itself.'
    fr: '`alertmanager_cluster_members` est le nombre de membres qu''un Alertmanager voit, lui-même compris.'
  - en: Different configurations
    fr: Des configurations différentes
  - en: |-
      First {{do heal alertmanager-1 alertmanager-2}}.

      Now play a colleague who updates **alertmanager-2** and forgets the other Alertmanager. Your goal: `ConfigsDiffer` fires on both Prometheus servers.
    fr: |-
      D'abord, {{do heal alertmanager-1 alertmanager-2}}.

      Jouez maintenant un collègue qui modifie **alertmanager-2** et oublie l'autre Alertmanager. Votre objectif : `ConfigsDiffer` se déclenche sur les deux serveurs Prometheus.
  - en: ConfigsDiffer is firing
    fr: ConfigsDiffer est « firing »
  - en: The alert is firing on both servers, {{elapsed}} after the reload. Neither Alertmanager notices this by itself.
    fr: L'alerte est « firing » sur les deux serveurs, {{elapsed}} après le rechargement. Aucun Alertmanager ne le remarque de lui-même.
  - en: You changed the file of alertmanager-1. Undo this, reload, and change the file of alertmanager-2.
    fr: Vous avez modifié le fichier d'alertmanager-1. Annulez cela, rechargez et modifiez le fichier d'alertmanager-2.
  - en: alertmanager-2 rejected the file and still uses the old one. Its log names the line with the mistake.
    fr: alertmanager-2 a refusé le fichier et utilise toujours l'ancien. Son journal indique la ligne de l'erreur.
  - en: alertmanager-2 has read the same file as before. Change a value, and reload it again.
    fr: alertmanager-2 a lu le même fichier qu'avant. Modifiez une valeur et rechargez-le.
  - en: alertmanager-2 read its file when it started. {{do reload alertmanager-2}}, so that the alert is checked.
    fr: alertmanager-2 a lu son fichier à son démarrage. {{do reload alertmanager-2}} pour que l'alerte soit vérifiée.
  - en: ConfigsDiffer is not firing on both servers. Correct the rule on both, and reload alertmanager-2 again.
    fr: ConfigsDiffer n'est pas « firing » sur les deux serveurs. Corrigez la règle sur les deux et rechargez encore alertmanager-2.
  - en: The cluster is complete
    fr: Le cluster est complet
  - en: Both Alertmanagers see each other again.
    fr: Les deux Alertmanagers se voient de nouveau.
  - en: The Alertmanagers do not see each other yet. If their link is still cut, {{do heal alertmanager-1 alertmanager-2}}.
    fr: Les Alertmanagers ne se voient pas encore. Si leur liaison est coupée, {{do heal alertmanager-1 alertmanager-2}}.
  - en: The Alertmanagers do not see each other.
    fr: Les Alertmanagers ne se voient pas.
  - en: '`count_values("hash", alertmanager_config_hash)` returns one element for each different configuration. Count them.'
    fr: '`count_values("hash", alertmanager_config_hash)` donne un élément pour chaque configuration différente. Comptez-les.'
  - en: A missing address
    fr: Une adresse manquante
  - en: |-
      The last fault is a missing address. Your goal: **prometheus-1** sends its alerts to only one Alertmanager, but still scrapes both. Does `TooFewAddresses` fire?

      You can leave the file of alertmanager-2 as it is.
    fr: |-
      La dernière panne est une adresse manquante. Votre objectif : **prometheus-1** n'envoie ses alertes qu'à un seul Alertmanager, mais collecte toujours les deux. `TooFewAddresses` se déclenche-t-elle ?

      Vous pouvez laisser le fichier d'alertmanager-2 tel quel.
  - en: TooFewAddresses is firing
    fr: TooFewAddresses est « firing »
  - en: The alert is firing on both servers. If its only Alertmanager failed now, the alerts of prometheus-1 would reach nobody.
    fr: L'alerte est « firing » sur les deux serveurs. Si son seul Alertmanager tombait maintenant, les alertes de prometheus-1 n'atteindraient personne.
  - en: prometheus-1 still has both addresses. Delete one below alerting, not those below scrape_configs, and reload.
    fr: prometheus-1 a encore les deux adresses. Supprimez-en une sous alerting, pas celles sous scrape_configs, et rechargez.
  - en: prometheus-1 read its file when it started. {{do reload prometheus-1}}, so that the alert is checked.
    fr: prometheus-1 a lu son fichier à son démarrage. {{do reload prometheus-1}} pour que l'alerte soit vérifiée.
  - en: TooFewAddresses is not firing on both servers. Correct the rule on both, and reload prometheus-1 again.
    fr: TooFewAddresses n'est pas « firing » sur les deux serveurs. Corrigez la règle sur les deux et rechargez encore prometheus-1.
  - en: '`prometheus_notifications_alertmanagers_discovered` is the number of Alertmanagers that a Prometheus sends its alerts to.'
    fr: '`prometheus_notifications_alertmanagers_discovered` est le nombre d''Alertmanagers auxquels un Prometheus envoie ses alertes.'
  - en: The rules on both servers
    fr: Les règles sur les deux serveurs
  - en: Both servers have the same four rules. Alertmanager combines their alerts, so you are notified only once.
    fr: Les deux serveurs ont les mêmes quatre règles. Alertmanager regroupe leurs alertes, vous n'êtes donc notifié qu'une fois.
  - en: Why both need them
    fr: Pourquoi les deux en ont besoin
  - en: Why is it not enough to have these rules on one server?
    fr: Pourquoi ne suffit-il pas d'avoir ces règles sur un seul serveur ?
  - en: A server cannot report its own failure
    fr: Un serveur ne peut pas signaler sa propre panne
  - en: A server cannot scrape its own metrics
    fr: Un serveur ne peut pas collecter ses propres métriques
  - en: An alert only counts when two servers send it
    fr: Une alerte ne compte que si deux serveurs l'envoient
  - en: It can, as long as it runs. What happens to these rules when this server stops?
    fr: Il le peut, tant qu'il tourne. Que deviennent ces règles quand ce serveur s'arrête ?
  - en: One server is enough. Alertmanager does not ask for a second opinion.
    fr: Un serveur suffit. Alertmanager ne demande pas de deuxième avis.
  - en: Right. If both servers fail, nobody can send an alert any more. A heartbeat to an outside service reveals this.
    fr: Exact. Si les deux serveurs tombent, personne ne peut plus envoyer d'alerte. Un battement vers un service extérieur le révèle.
  - en: |-
      `up` shows that a program does not answer. A split cluster, different configurations, and a missing address each have a metric of their own.

      In production, add `for: 5m` to each rule, so that a restart does not cause a notification.
    fr: |-
      `up` montre qu'un programme ne répond pas. Un cluster coupé, des configurations différentes et une adresse manquante ont chacun leur propre métrique.

      En production, ajoutez `for: 5m` à chaque règle, pour qu'un redémarrage ne provoque pas de notification.
  - en: prometheus-1 is stopped, so no rule is evaluated. Start it, and {{do again}}.
    fr: prometheus-1 est arrêté, donc aucune règle n’est évaluée. Démarrez-le et {{do again}}.
  - en: You restored the link before the Alertmanagers had noticed the cut. Cut it again, and leave it cut.
    fr: Vous avez rétabli la liaison avant que les Alertmanagers remarquent la coupure. Coupez-la de nouveau et laissez-la coupée.
  - en: No new alert fires
    fr: Aucune nouvelle alerte
  - en: |-
      When one half of a pair fails, the other keeps working, so nobody notices. Four rules can detect that.

      1. {{do edit prometheus-1 rules.yml}}.
      2. In `rules.yml`, replace each `vector(0) == 1` with an expression that matches the rule's summary.
      3. {{do reload prometheus-1}}. The lab then tests your rules by simulating faults.

      Useful metrics start with `up`, `alertmanager_cluster`, `alertmanager_config` or `prometheus_notifications`. To explore them, {{do query prometheus-1 EXPR}}.

      **app** is stopped on purpose. Your rules must not fire for it.
    fr: |-
      Quand une moitié d'une paire tombe en panne, l'autre continue, personne ne le remarque donc. Quatre règles peuvent le détecter.

      1. {{do edit prometheus-1 rules.yml}}.
      2. Dans `rules.yml`, remplacez chaque `vector(0) == 1` par une expression qui correspond au résumé de la règle.
      3. {{do reload prometheus-1}}. Le labo teste alors vos règles en simulant des pannes.

      Les métriques utiles commencent par `up`, `alertmanager_cluster`, `alertmanager_config` ou `prometheus_notifications`. Pour les explorer, {{do query prometheus-1 EXPR}}.

      **app** est arrêtée exprès. Vos règles ne doivent pas se déclencher pour elle.
  - en: A rule has fired although nothing is broken. {{do alerts prometheus-1}}. If it is still firing, correct it and reload.
    fr: Une règle s'est déclenchée alors que rien n'est en panne. {{do alerts prometheus-1}}. Si elle est encore active, corrigez-la et rechargez.
  - en: Your rules report failures in a copy of the cluster
    fr: Vos règles signalent les pannes dans une copie du cluster
  - en: Your rules reported each fault, and ignored the correct update.
    fr: Vos règles ont signalé chaque panne et ignoré la mise à jour correcte.
  - en: prometheus-2 reported the loss of its peer.
    fr: prometheus-2 a signalé la perte de son pair.
  - en: TooFewAddresses must also fire when a Prometheus knows no Alertmanager at all.
    fr: TooFewAddresses doit aussi se déclencher quand un Prometheus ne connaît aucun Alertmanager.
  - en: alertmanager-2 alone loads a new file
    fr: Seul alertmanager-2 charge un nouveau fichier
  - en: ConfigsDiffer did not fire.
    fr: ConfigsDiffer ne s'est pas déclenchée.
  - en: Both Alertmanagers load the same new file
    fr: Les deux Alertmanagers chargent le même nouveau fichier
  - en: ConfigsDiffer was active although both files were equal. Count the different hashes, not their changes.
    fr: ConfigsDiffer était active alors que les deux fichiers étaient identiques. Comptez les hachages différents, pas leurs changements.
  - en: A Prometheus loses one address
    fr: Un Prometheus perd une adresse
  - en: TooFewAddresses must keep firing while a Prometheus knows only one Alertmanager.
    fr: TooFewAddresses doit rester active tant qu'un Prometheus ne connaît qu'un Alertmanager.
  - en: Prometheus and Alertmanager publish metrics about themselves. You can alert on them.
    fr: Prometheus et Alertmanager publient des métriques sur eux-mêmes. Vous pouvez en tirer des alertes.
  - en: Prometheus servers do not share their rules. Each loads its own file.
    fr: Les serveurs Prometheus ne partagent pas leurs règles. Chacun charge son propre fichier.
  - en: When a program is down, its scrape fails and “up” becomes 0.
    fr: Quand un programme est en panne, sa collecte échoue et « up » passe à 0.
  - en: Once you repair the cause, the alerts resolve by themselves.
    fr: Une fois la cause réparée, les alertes se résolvent d'elles-mêmes.
  - en: The number of members that each Alertmanager sees reveals a split cluster.
    fr: Le nombre de membres que voit chaque Alertmanager révèle un cluster scindé.
  - en: Alertmanagers do not compare their configurations. Your rule has to do that.
    fr: Les Alertmanagers ne comparent pas leurs configurations. C'est à votre règle de le faire.
  - en: A Prometheus can look healthy while it knows only one Alertmanager.
    fr: Un Prometheus peut sembler sain alors qu'il ne connaît qu'un Alertmanager.
  - en: A Prometheus that is down evaluates no rules. The other must report it.
    fr: Un Prometheus en panne n'évalue aucune règle. L'autre doit le signaler.
  - en: alertmanager-1 is killed
    fr: alertmanager-1 est tué
  - en: alertmanager-2 is killed
    fr: alertmanager-2 est tué
  - en: ProgramDown fired, but did not name the program that is down. Keep the label “instance”.
    fr: ProgramDown s'est déclenchée, mais sans nommer le programme en panne. Gardez le label « instance ».
  - en: ProgramDown did not fire. It has to cover the Alertmanagers, too.
    fr: ProgramDown ne s'est pas déclenchée. Elle doit aussi couvrir les Alertmanagers.
  - en: "{{do edit alertmanager-2}}. Set `repeat_interval` to `3h`, then {{do reload alertmanager-2}}."
    fr: "{{do edit alertmanager-2}}. Mettez `repeat_interval` à `3h`, puis {{do reload alertmanager-2}}."
  - en: "{{do edit prometheus-1 prometheus.yml}}. In `prometheus.yml`, delete the line with `alertmanager-2:9093` below `alerting`. Then {{do reload prometheus-1}}."
    fr: "{{do edit prometheus-1 prometheus.yml}}. Dans `prometheus.yml`, supprimez la ligne avec `alertmanager-2:9093` sous `alerting`. Puis {{do reload prometheus-1}}."
  - en: The file of prometheus-1 has no Alertmanager left. Keep one address below alerting, and reload.
    fr: Le fichier de prometheus-1 n'a plus aucun Alertmanager. Gardez une adresse sous alerting et rechargez.
  - en: Half of a pair can fail without anybody noticing. Four rules make the pair watch itself.
    fr: La moitié d'une paire peut tomber sans que personne le remarque. Quatre règles font que la paire se surveille elle-même.
  - en: A pair stays redundant only if rules on both servers report each failure of its parts.
    fr: Une paire ne reste redondante que si des règles sur les deux serveurs signalent chaque panne de ses éléments.
  - en: The link between the Alertmanagers will be cut. All four programs keep running.
    fr: La liaison entre les Alertmanagers va être coupée. Les quatre programmes continuent de tourner.
  - en: We restored the link, and changed repeat_interval on alertmanager-2 only.
    fr: Nous avons rétabli la liaison et changé repeat_interval sur alertmanager-2 seulement.
  - en: We removed one Alertmanager from the configuration of prometheus-1.
    fr: Nous avons retiré un Alertmanager de la configuration de prometheus-1.
  - en: Each line comes from one Alertmanager. `alertmanager_cluster_members 1` means that it answers, but sees only itself.
    fr: Chaque ligne vient d'un Alertmanager. `alertmanager_cluster_members 1` signifie qu'il répond, mais ne voit que lui-même.
  - en: Each line comes from one Prometheus. `discovered 1` means that it sends its alerts to only one Alertmanager.
    fr: Chaque ligne vient d'un Prometheus. `discovered 1` signifie qu'il n'envoie ses alertes qu'à un seul Alertmanager.
  - en: We will copy the four rules to prometheus-2.
    fr: Nous allons copier les quatre règles sur prometheus-2.
  - en: Many expect a pair to synchronize its files. The two servers only scrape each other.
    fr: Beaucoup pensent qu’une paire synchronise ses fichiers. Chaque serveur ne fait que collecter les métriques de l’autre.
  - en: We gave prometheus-1 four rules, and tested them in a copy of the cluster.
    fr: Nous avons donné quatre règles à prometheus-1, et les avons testées dans une copie du cluster.
  - en: Alertmanagers that each server knows
    fr: Alertmanagers connus de chaque serveur
  - en: Both servers have the same four rules.
    fr: Les deux serveurs ont les quatre mêmes règles.
  - en: "ClusterTooSmall did not fire. It has to watch both Alertmanagers."
    fr: "ClusterTooSmall ne s’est pas déclenchée. Elle doit surveiller les deux Alertmanagers."
  - en: "prometheus-1 loses both addresses"
    fr: "prometheus-1 perd les deux adresses"
