<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="fr" sourcelanguage="en">
<context>
    <name>Accessibility</name>
    <message>
        <source>&amp;Strong contrast</source>
        <translation>Contraste &amp;fort</translation>
    </message>
    <message>
        <source>Less &amp;motion</source>
        <translation>Moins de &amp;mouvement</translation>
    </message>
    <message>
        <source>&amp;Larger buttons</source>
        <translation>Boutons plus &amp;grands</translation>
    </message>
    <message>
        <source>A&amp;ccessibility</source>
        <translation>Accessi&amp;bilité</translation>
    </message>
    <message>
        <source>Use black, white and a few strong colours</source>
        <translation>Utiliser le noir, le blanc et quelques couleurs vives</translation>
    </message>
    <message>
        <source>Show packets without movement, and stop all spinning symbols</source>
        <translation>Afficher les paquets sans mouvement et ne faire tourner aucun symbole</translation>
    </message>
    <message>
        <source>Make all buttons at least 44 pixels high</source>
        <translation>Donner à tous les boutons au moins 44 pixels de haut</translation>
    </message>
    <message>
        <source>Announce only the s&amp;teps</source>
        <translation>Annoncer seulement les é&amp;tapes</translation>
    </message>
    <message>
        <source>Announce the main events, t&amp;oo</source>
        <translation>Annoncer aussi les é&amp;vénements principaux</translation>
    </message>
    <message>
        <source>Announce &amp;every packet</source>
        <translation>Annoncer cha&amp;que paquet</translation>
    </message>
    <message>
        <source>Screen reader</source>
        <translation>Lecteur d&apos;écran</translation>
    </message>
</context>
<context>
    <name>AlertForecast</name>
    <message>
        <source>by a silence</source>
        <translation>par un silence</translation>
    </message>
    <message>
        <source>by the silence “%1”</source>
        <translation>par le silence « %1 »</translation>
    </message>
    <message>
        <source>by %1, which is firing</source>
        <translation>par %1, qui est firing</translation>
    </message>
    <message>
        <source>%1, which notifies nobody</source>
        <translation>%1, qui n&apos;avertit personne</translation>
    </message>
    <message>
        <source>The configuration of %1 is not known yet.</source>
        <translation>La configuration de %1 n&apos;est pas encore connue.</translation>
    </message>
    <message>
        <source>{} (all alerts of this route)</source>
        <translation>{} (toutes les alertes de cette route)</translation>
    </message>
    <message>
        <source>with the group&apos;s next notification, within %1</source>
        <translation>avec la prochaine du groupe, d&apos;ici %1</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>après %1</translation>
    </message>
    <message>
        <source>Nobody would be notified: the alert reaches no running Alertmanager.</source>
        <translation>Personne ne serait notifié : l&apos;alerte n&apos;atteint aucun Alertmanager en marche.</translation>
    </message>
</context>
<context>
    <name>AlertTexts</name>
    <message>
        <source>an alert without a name</source>
        <translation>une alerte sans nom</translation>
    </message>
</context>
<context>
    <name>AlertWording</name>
    <message>
        <source>expires in %2</source>
        <translation>expire dans %2</translation>
    </message>
    <message>
        <source>checks its log</source>
        <translation>consulte son journal</translation>
    </message>
    <message>
        <source>flushes the group</source>
        <translation>flush du groupe</translation>
    </message>
    <message>
        <source>pending for %1</source>
        <translation>pending depuis %1</translation>
    </message>
    <message>
        <source>no longer firing</source>
        <translation>n&apos;est plus active</translation>
    </message>
    <message>
        <source>start delay, %2 left</source>
        <translation>délai de démarrage, reste %2</translation>
    </message>
    <message>
        <source>start delay</source>
        <translation>délai de démarrage</translation>
    </message>
    <message>
        <source>group waits %1, %2 left</source>
        <translation>le groupe attend %1, reste %2</translation>
    </message>
    <message>
        <source>group waits</source>
        <translation>le groupe attend</translation>
    </message>
    <message>
        <source>waits %1, %2 left</source>
        <translation>attend %1, reste %2</translation>
    </message>
    <message>
        <source>waits its turn</source>
        <translation>attend son tour</translation>
    </message>
    <message>
        <source>sending</source>
        <translation>envoi en cours</translation>
    </message>
    <message>
        <source>sending failed</source>
        <translation>échec de l&apos;envoi</translation>
    </message>
    <message>
        <source>notification sent</source>
        <translation>notification envoyée</translation>
    </message>
    <message>
        <source>has sent it</source>
        <translation>l&apos;a envoyée</translation>
    </message>
    <message>
        <source>sent, also by a peer</source>
        <translation>envoyée, par un pair aussi</translation>
    </message>
    <message>
        <source>stays quiet, already sent</source>
        <translation>déjà envoyée, rien à faire</translation>
    </message>
    <message>
        <source>stays quiet</source>
        <translation>n&apos;envoie rien</translation>
    </message>
    <message>
        <source>silenced</source>
        <translation>sous silence</translation>
    </message>
    <message>
        <source>inhibited</source>
        <translation>inhibée</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>non envoyé</translation>
    </message>
    <message>
        <source>waits for the next flush</source>
        <translation>attend le prochain flush</translation>
    </message>
    <message>
        <source>has the alert</source>
        <translation>a l&apos;alerte</translation>
    </message>
    <message>
        <source>reminder due, waits for a flush</source>
        <translation>rappel dû, attend un flush</translation>
    </message>
    <message>
        <source>reminder due in %2</source>
        <translation>rappel dû dans %2</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>expirée</translation>
    </message>
    <message>
        <source>expired after %1</source>
        <translation>expirée après %1</translation>
    </message>
    <message>
        <source>sends nothing more</source>
        <translation>n&apos;envoie plus rien</translation>
    </message>
    <message>
        <source>sent “resolved”</source>
        <translation>«&#xa0;resolved&#xa0;» envoyé</translation>
    </message>
    <message>
        <source>sent old “firing”</source>
        <translation>ancien «&#xa0;firing&#xa0;» envoyé</translation>
    </message>
    <message>
        <source>holds old “firing”</source>
        <translation>garde l’ancien «&#xa0;firing&#xa0;»</translation>
    </message>
</context>
<context>
    <name>AnnouncementBuilder</name>
    <message>
        <source>Yes: %1</source>
        <translation>Oui : %1</translation>
    </message>
    <message>
        <source>Not yet: %1</source>
        <translation>Pas encore : %1</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>Étape %1 sur %2 : %3</translation>
    </message>
    <message>
        <source>Waiting until: %1</source>
        <translation>Attend que : %1</translation>
    </message>
    <message>
        <source>Finished: %1 of %2 points.</source>
        <translation>Terminé : %1 points sur %2.</translation>
    </message>
</context>
<context>
    <name>AnswerCards</name>
    <message>
        <source>not yet</source>
        <translation>pas encore</translation>
    </message>
    <message>
        <source>since</source>
        <translation>depuis</translation>
    </message>
    <message>
        <source>ends, unless sent again</source>
        <translation>prend fin si elle n&apos;est pas renvoyée</translation>
    </message>
    <message>
        <source>receivers</source>
        <translation>destinataires</translation>
    </message>
    <message>
        <source>silenced by %1</source>
        <translation>mise sous silence par %1</translation>
    </message>
    <message>
        <source>inhibited by %1</source>
        <translation>inhibée par %1</translation>
    </message>
    <message>
        <source>from</source>
        <translation>à partir de</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>until</source>
        <translation>jusqu&apos;à</translation>
    </message>
    <message>
        <source>Expire</source>
        <translation>Terminer</translation>
    </message>
    <message>
        <source>Expire silence %1</source>
        <translation>Terminer le silence %1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>position %1</translation>
    </message>
    <message>
        <source>this node</source>
        <translation>ce nœud</translation>
    </message>
    <message>
        <source>name</source>
        <translation>nom</translation>
    </message>
    <message>
        <source>job %1, every %2</source>
        <translation>job %1, toutes les %2</translation>
    </message>
    <message>
        <source>last scrape</source>
        <translation>dernière collecte</translation>
    </message>
    <message>
        <source>group %1, every %2</source>
        <translation>groupe %1, toutes les %2</translation>
    </message>
    <message>
        <source>for</source>
        <translation>for</translation>
    </message>
    <message>
        <source>last evaluation</source>
        <translation>dernière évaluation</translation>
    </message>
    <message>
        <source>active since</source>
        <translation>active depuis</translation>
    </message>
    <message>
        <source>value</source>
        <translation>valeur</translation>
    </message>
    <message>
        <source>from %1 at %2</source>
        <translation>de %1 à %2</translation>
    </message>
    <message>
        <source>, for %1</source>
        <translation>, pour %1</translation>
    </message>
    <message>
        <source>before the lab started</source>
        <translation>avant le démarrage du lab</translation>
    </message>
    <message>
        <source>%1 on the node&apos;s clock</source>
        <translation>%1 à l&apos;horloge du nœud</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>created by</source>
        <translation>créé par</translation>
    </message>
    <message>
        <source>Alertmanagers in the cluster, as this node sees it: %1. Each one waits position × peer timeout before it sends.</source>
        <translation>Alertmanagers dans le cluster, vu par ce nœud : %1. Chacun attend position × peer timeout avant d&apos;envoyer.</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>durée</translation>
    </message>
    <message>
        <source>%1 notifications. Why?</source>
        <translation>%1 notifications. Pourquoi ?</translation>
    </message>
    <message>
        <source>Why were %1 notifications sent for %2?</source>
        <translation>Pourquoi %1 notifications ont-elles été envoyées pour %2 ?</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>gossip</translation>
    </message>
    <message>
        <source>%1 notifications in this list</source>
        <translation>%1 notifications dans cette liste</translation>
    </message>
    <message>
        <source>%1 firing, %2 resolved. A restart of this node empties the list.</source>
        <translation>%1 firing, %2 resolved. Un redémarrage de ce nœud vide la liste.</translation>
    </message>
    <message>
        <source>(in %1)</source>
        <translation>(dans %1)</translation>
    </message>
    <message>
        <source>%1 is still resolved</source>
        <translation>%1 est toujours resolved</translation>
    </message>
    <message>
        <source>%1 is resolved</source>
        <translation>%1 est resolved</translation>
    </message>
    <message>
        <source>%1 is firing again</source>
        <translation>%1 est de nouveau firing</translation>
    </message>
    <message>
        <source>%1 is still firing</source>
        <translation>%1 est toujours firing</translation>
    </message>
    <message>
        <source>%1 is firing</source>
        <translation>%1 est firing</translation>
    </message>
    <message>
        <source>%1 about this alert. Why?</source>
        <translation>%1 sur cette alerte. Pourquoi ?</translation>
    </message>
</context>
<context>
    <name>AnswerTexts</name>
    <message>
        <source>a scalar</source>
        <translation>un scalaire</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>un texte</translation>
    </message>
    <message>
        <source>1 series</source>
        <translation>1 série</translation>
    </message>
    <message>
        <source>%1 series</source>
        <translation>%1 séries</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>%1 in %2 from 1 sample</source>
        <translation>%1 en %2 à partir de 1 mesure</translation>
    </message>
    <message>
        <source>Evaluated in %1</source>
        <translation>Évalué en %1</translation>
    </message>
    <message>
        <source>No series</source>
        <translation>Aucune série</translation>
    </message>
    <message>
        <source>%1 has no metric named %2.</source>
        <translation>%1 n&apos;a pas de métrique nommée %2.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> et </translation>
    </message>
    <message>
        <source>ALERTS has series only while an alert is pending or firing.</source>
        <translation>ALERTS n&apos;a de séries que tant qu&apos;une alerte est pending ou firing.</translation>
    </message>
    <message>
        <source>%1 is paused and does not answer</source>
        <translation>%1 est suspendu et ne répond pas</translation>
    </message>
    <message>
        <source>%1 did not answer</source>
        <translation>%1 n&apos;a pas répondu</translation>
    </message>
    <message>
        <source>The evaluation took too long</source>
        <translation>L&apos;évaluation a pris trop de temps</translation>
    </message>
    <message>
        <source>The evaluation was cancelled</source>
        <translation>L&apos;évaluation a été annulée</translation>
    </message>
    <message>
        <source>The evaluation failed</source>
        <translation>L&apos;évaluation a échoué</translation>
    </message>
    <message>
        <source>%1 answered with an error</source>
        <translation>%1 a répondu par une erreur</translation>
    </message>
    <message>
        <source>Alerts that are pending or firing on this server</source>
        <translation>Alertes pending ou firing sur ce serveur</translation>
    </message>
    <message>
        <source>How many targets of each job are up</source>
        <translation>Combien de cibles de chaque job sont joignables</translation>
    </message>
    <message>
        <source>Notifications that each Alertmanager has sent</source>
        <translation>Notifications envoyées par chaque Alertmanager</translation>
    </message>
    <message>
        <source>Points in the result: %1</source>
        <translation>Points dans le résultat : %1</translation>
    </message>
    <message>
        <source>Samples read: %1</source>
        <translation>Mesures lues : %1</translation>
    </message>
    <message>
        <source>Most samples in memory at once: %1</source>
        <translation>Maximum en mémoire en même temps : %1</translation>
    </message>
    <message>
        <source>Total time: %1</source>
        <translation>Temps total : %1</translation>
    </message>
    <message>
        <source>It appears after the first scrape of a target that has this metric.</source>
        <translation>Elle apparaît après la première collecte d&apos;une cible qui a cette métrique.</translation>
    </message>
    <message>
        <source>The comparison is false for every series, so none is left. Write bool after the operator to get 0 or 1 instead.</source>
        <translation>La comparaison est fausse pour toutes les séries, il n&apos;en reste donc aucune. Écrivez bool après l&apos;opérateur pour obtenir 0 ou 1 à la place.</translation>
    </message>
    <message>
        <source>No series has enough samples in this range. Functions such as rate need at least two. Try a longer range in the square brackets.</source>
        <translation>Aucune série n&apos;a assez de mesures dans cet intervalle. Les fonctions comme rate en demandent au moins deux. Essayez un intervalle plus long entre les crochets.</translation>
    </message>
    <message>
        <source>No series on the left matches a series on the right. Two series match when all their labels except the name are the same. With on (…) or ignoring (…) you choose the labels to compare.</source>
        <translation>Aucune série de gauche ne correspond à une série de droite. Deux séries correspondent quand tous leurs labels sauf le nom sont identiques. Avec on (…) ou ignoring (…), vous choisissez les labels à comparer.</translation>
    </message>
    <message>
        <source>This is not an error. Either no series has these labels, or none had a sample in this time range.</source>
        <translation>Ce n&apos;est pas une erreur. Soit aucune série n&apos;a ces labels, soit aucune n&apos;avait de mesure dans cette période.</translation>
    </message>
    <message>
        <source>This is not an error. Either no series has these labels, or none had a sample in the 5 minutes before this time.</source>
        <translation>Ce n&apos;est pas une erreur. Soit aucune série n&apos;a ces labels, soit aucune n&apos;avait de mesure dans les 5 minutes précédentes.</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 ne tourne pas</translation>
    </message>
    <message>
        <source>Start it and try again.</source>
        <translation>Démarrez-le et réessayez.</translation>
    </message>
    <message>
        <source>Resume it and try again.</source>
        <translation>Reprenez-le et réessayez.</translation>
    </message>
    <message>
        <source>It is running now. Try again.</source>
        <translation>Il tourne maintenant. Réessayez.</translation>
    </message>
    <message>
        <source>Try again when it is running.</source>
        <translation>Réessayez quand il tournera.</translation>
    </message>
    <message>
        <source>This expression cannot be evaluated</source>
        <translation>Cette expression ne peut pas être évaluée</translation>
    </message>
    <message>
        <source>This time range is not valid</source>
        <translation>Cette période n&apos;est pas valide</translation>
    </message>
    <message>
        <source>This time is not valid</source>
        <translation>Cette heure n&apos;est pas valide</translation>
    </message>
    <message>
        <source>Whether each target could be scraped: 1 is yes, 0 is no</source>
        <translation>Si chaque cible a pu être collectée : 1 pour oui, 0 pour non</translation>
    </message>
    <message>
        <source>Requests per second to each Prometheus</source>
        <translation>Requêtes par seconde vers chaque Prometheus</translation>
    </message>
    <message>
        <source>How many Alertmanagers each one sees in the cluster</source>
        <translation>Combien d&apos;Alertmanagers chacun voit dans le cluster</translation>
    </message>
    <message>
        <source>How often each target went down or came back</source>
        <translation>Combien de fois chaque cible est tombée ou revenue</translation>
    </message>
    <message>
        <source>How many seconds each process has been running</source>
        <translation>Depuis combien de secondes chaque processus tourne</translation>
    </message>
    <message>
        <source>%1 in %2, %3 sample reads</source>
        <translation>%1 en %2, %3 lectures de mesures</translation>
    </message>
</context>
<context>
    <name>Boxes</name>
    <message>
        <source>Could not read %1: %2.</source>
        <translation>Impossible de lire %1 : %2.</translation>
    </message>
    <message>
        <source>Choose a font</source>
        <translation>Choisir une police</translation>
    </message>
    <message>
        <source>Fonts (*.ttf *.otf *.ttc)</source>
        <translation>Polices (*.ttf *.otf *.ttc)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>Seat %1, %2</source>
        <translation>Place %1, %2</translation>
    </message>
    <message>
        <source>The name of the course</source>
        <translation>Le nom du cours</translation>
    </message>
    <message>
        <source>The exercises</source>
        <translation>Les exercices</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>Et %1 de plus.</translation>
    </message>
    <message>
        <source>HA Lab has no font that can print them. Add a font file that has them, such as Noto Sans for this script, or Symbola for emoji. The names themselves are kept as they were typed.</source>
        <translation>HA Lab n&apos;a pas de police capable de les imprimer. Ajoutez un fichier de police qui les contient, par exemple Noto Sans pour cette écriture ou Symbola pour les émojis. Les noms eux-mêmes sont conservés tels qu&apos;ils ont été saisis.</translation>
    </message>
    <message>
        <source>These characters would be boxes or gaps in the PDF</source>
        <translation>Ces caractères seraient des cases ou des blancs dans le PDF</translation>
    </message>
    <message>
        <source>Add a font…</source>
        <translation>Ajouter une police…</translation>
    </message>
    <message>
        <source>Save anyway</source>
        <translation>Enregistrer quand même</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>it is not a TrueType or OpenType font</source>
        <translation>ce n&apos;est pas une police TrueType ou OpenType</translation>
    </message>
</context>
<context>
    <name>BrowserFiles</name>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>These files are too large for a browser. Choose at most %1 files with 256 MiB in all.</source>
        <translation>Ces fichiers sont trop volumineux pour un navigateur. Choisissez au plus %1 fichiers, 256 Mio en tout.</translation>
    </message>
</context>
<context>
    <name>BrowserWords</name>
    <message>
        <source>your files</source>
        <translation>vos fichiers</translation>
    </message>
    <message>
        <source>This page has no commands. They come with HA Lab for Linux.</source>
        <translation>Cette page n&apos;a pas de commandes. Elles sont fournies avec HA Lab pour Linux.</translation>
    </message>
</context>
<context>
    <name>CardText</name>
    <message>
        <source>position 0 · sends first</source>
        <translation>position 0 · envoie en premier</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>position %1 · waits %2</source>
        <translation>position %1 · attend %2</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>position %1</translation>
    </message>
    <message>
        <source>no alerts</source>
        <translation>aucune alerte</translation>
    </message>
    <message>
        <source>nothing received</source>
        <translation>rien reçu</translation>
    </message>
    <message>
        <source>acts as %1</source>
        <translation>remplace %1</translation>
    </message>
    <message>
        <source>nothing new</source>
        <translation>rien de nouveau</translation>
    </message>
    <message>
        <source>sent %1</source>
        <comment>notifications</comment>
        <translation>envoi : %1</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>tué</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pause</translation>
    </message>
    <message>
        <source>did not start</source>
        <translation>n&apos;a pas démarré</translation>
    </message>
    <message>
        <source>sees no peer · position %1</source>
        <translation>ne voit aucun pair · position %1</translation>
    </message>
    <message>
        <source>%1 of %2 members · position %3</source>
        <translation>%1 membres sur %2 · position %3</translation>
    </message>
</context>
<context>
    <name>Certificate</name>
    <message>
        <source>Certificate</source>
        <translation>Certificat</translation>
    </message>
    <message>
        <source>took part in the course</source>
        <translation>a participé au cours</translation>
    </message>
    <message>
        <source>In each exercise, the student works on a running cluster of Prometheus and Alertmanager servers. HA Lab checks the result and gives up to 100 points.</source>
        <translation>Chaque exercice se fait sur un cluster de serveurs Prometheus et Alertmanager en marche. HA Lab vérifie le résultat et donne jusqu’à 100 points.</translation>
    </message>
    <message>
        <source>Signature of the trainer</source>
        <translation>Signature du formateur</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 points</translation>
    </message>
    <message>
        <source>Completed exercises and new skills</source>
        <translation>Exercices terminés et nouvelles compétences</translation>
    </message>
    <message>
        <source>Also worked on: %1</source>
        <translation>A aussi travaillé sur : %1</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager, highly available</source>
        <translation>Prometheus et Alertmanager en haute disponibilité</translation>
    </message>
    <message>
        <source>d MMMM yyyy</source>
        <comment>a date, as QDate::toString has it</comment>
        <translation>d MMMM yyyy</translation>
    </message>
    <message>
        <source>Certificate for %1</source>
        <translation>Certificat de %1</translation>
    </message>
    <message>
        <source>Completed exercises</source>
        <translation>Exercices terminés</translation>
    </message>
    <message>
        <source>New skills of %1</source>
        <translation>Nouvelles compétences de %1</translation>
    </message>
</context>
<context>
    <name>ClassLabPackage</name>
    <message>
        <source>It needs real sockets or programs, and a browser has neither. To send it, add “simulated” to its runtimes.</source>
        <translation>Il a besoin de vrais sockets ou de vrais programmes, et un navigateur n’en a pas. Pour l’envoyer, ajoutez « simulated » à ses runtimes.</translation>
    </message>
    <message>
        <source>Its compressed files have %1 KiB. A class sends at most %2 KiB.</source>
        <translation>Ses fichiers compressés font %1 Kio. Une classe envoie au plus %2 Kio.</translation>
    </message>
    <message>
        <source>It holds what looks like a secret: %1. Every student could read it, and it travels unencrypted.</source>
        <translation>Il contient ce qui ressemble à un secret : %1. Chaque étudiant pourrait le lire, et il circule sans chiffrement.</translation>
    </message>
</context>
<context>
    <name>ClassPapers</name>
    <message>
        <source>Student</source>
        <translation>Étudiant</translation>
    </message>
    <message>
        <source>Report of the class</source>
        <translation>Rapport de la classe</translation>
    </message>
</context>
<context>
    <name>ClassReport</name>
    <message>
        <source>%1. Students: %2</source>
        <translation>%1. Étudiants : %2</translation>
    </message>
    <message>
        <source>What the class can do now</source>
        <translation>Ce que la classe sait faire maintenant</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>Exercices</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Exercice</translation>
    </message>
    <message>
        <source>Completed by</source>
        <translation>Terminé par</translation>
    </message>
    <message>
        <source>Points on average</source>
        <translation>Points en moyenne</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Students</source>
        <translation>Étudiants</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Exercises completed</source>
        <translation>Exercices terminés</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Points</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minutes</translation>
    </message>
    <message>
        <source>%1: %2 of %3 students</source>
        <translation>%1 : %2 étudiants sur %3</translation>
    </message>
</context>
<context>
    <name>ClassWorkbook</name>
    <message>
        <source>Results</source>
        <translation>Résultats</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Date</translation>
    </message>
    <message>
        <source>Seat</source>
        <translation>Place</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Exercice</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minutes</translation>
    </message>
    <message>
        <source>Steps done</source>
        <translation>Étapes terminées</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Points</translation>
    </message>
    <message>
        <source>Sum of points</source>
        <translation>Total des points</translation>
    </message>
    <message>
        <source>Hints used</source>
        <translation>Indices utilisés</translation>
    </message>
    <message>
        <source>Hints from the teacher</source>
        <translation>Indices de l’enseignant</translation>
    </message>
    <message>
        <source>Students</source>
        <translation>Étudiants</translation>
    </message>
    <message>
        <source>Exercises finished</source>
        <translation>Exercices terminés</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Réponses</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Question</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Réponse</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>Juste</translation>
    </message>
    <message>
        <source>Wrong answers before</source>
        <translation>Mauvaises réponses avant</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
</context>
<context>
    <name>ClusterStart</name>
    <message>
        <source>Built here</source>
        <translation>Construit ici</translation>
    </message>
</context>
<context>
    <name>ComparisonText</name>
    <message>
        <source>The first difference</source>
        <translation>La première différence</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>%1, after %2</source>
        <translation>%1, après %2</translation>
    </message>
    <message>
        <source>no more events</source>
        <translation>plus d&apos;événements</translation>
    </message>
    <message>
        <source>Total points</source>
        <translation>Total des points</translation>
    </message>
    <message>
        <source>The same events happened in both runs, in the same order.</source>
        <translation>Les mêmes événements se sont produits dans les deux exécutions, dans le même ordre.</translation>
    </message>
</context>
<context>
    <name>ContextHelp</name>
    <message>
        <source>The link from %1 to %2 is cut.</source>
        <translation>La liaison de %1 vers %2 est coupée.</translation>
    </message>
    <message>
        <source>The link from %1 to %2 is slow or unreliable.</source>
        <translation>La liaison de %1 vers %2 est lente ou peu fiable.</translation>
    </message>
    <message>
        <source>%1, step %2 of %3: %4</source>
        <translation>%1, étape %2 sur %3 : %4</translation>
    </message>
    <message>
        <source>%1 nodes:</source>
        <translation>%1 nœuds :</translation>
    </message>
    <message>
        <source>%1 is selected.</source>
        <translation>%1 est sélectionné.</translation>
    </message>
    <message>
        <source>The guide has the button “%1”.</source>
        <translation>Le guide a le bouton « %1 ».</translation>
    </message>
    <message>
        <source>F6 goes to the next pane. In the picture, the arrow keys select a node and M opens its menu.</source>
        <translation>F6 va au volet suivant. Dans l&apos;image, les flèches sélectionnent un nœud et M ouvre son menu.</translation>
    </message>
    <message>
        <source>The lab is paused. Ctrl+Space continues it.</source>
        <translation>Le lab est suspendu. Ctrl+Espace le reprend.</translation>
    </message>
    <message>
        <source>The lab is waiting until: %1</source>
        <translation>Le lab attend que : %1</translation>
    </message>
    <message>
        <source>The lab is running. It is not waiting for anything.</source>
        <translation>Le lab tourne. Il n&apos;attend rien.</translation>
    </message>
    <message>
        <source>The exercise is finished. Alt+Right opens the next one.</source>
        <translation>L&apos;exercice est terminé. Alt+Droite ouvre le suivant.</translation>
    </message>
    <message>
        <source>Stop a node and see how the others react.</source>
        <translation>Arrêtez un nœud et observez la réaction des autres.</translation>
    </message>
    <message>
        <source>Not done yet: %1</source>
        <translation>Pas encore fait : %1</translation>
    </message>
    <message>
        <source>The guide has hints. F9 lets the lab solve the step for you.</source>
        <translation>Le guide a des indices. Avec F9, le lab résout l&apos;étape pour vous.</translation>
    </message>
    <message>
        <source>Where you are</source>
        <translation>Où vous êtes</translation>
    </message>
    <message>
        <source>What is here</source>
        <translation>Ce qui est ici</translation>
    </message>
    <message>
        <source>What you can do</source>
        <translation>Ce que vous pouvez faire</translation>
    </message>
    <message>
        <source>What happens now</source>
        <translation>Ce qui se passe maintenant</translation>
    </message>
    <message>
        <source>What to try next</source>
        <translation>À essayer ensuite</translation>
    </message>
    <message>
        <source>All &amp;keyboard shortcuts</source>
        <translation>Tous les &amp;raccourcis clavier</translation>
    </message>
</context>
<context>
    <name>CourseSearch</name>
    <message>
        <source>No exercise text mentions “%1”. These exercises have it in a configuration file:</source>
        <translation>Aucun texte d&apos;exercice ne mentionne « %1 ». Ces exercices l&apos;ont dans un fichier de configuration :</translation>
    </message>
    <message>
        <source>There is no exercise for the level “%1” yet.</source>
        <translation>Il n&apos;y a pas encore d&apos;exercice pour le niveau « %1 ».</translation>
    </message>
    <message>
        <source>No exercise found for “%1”.</source>
        <translation>Aucun exercice trouvé pour « %1 ».</translation>
    </message>
    <message>
        <source>No exercise found for “%1” at the level “%2”.</source>
        <translation>Aucun exercice trouvé pour « %1 » au niveau « %2 ».</translation>
    </message>
    <message>
        <source>Best matches: %1</source>
        <translation>Meilleurs résultats : %1</translation>
    </message>
</context>
<context>
    <name>DesignText</name>
    <message>
        <source>Move to %1</source>
        <translation>Déplacer vers %1</translation>
    </message>
    <message>
        <source>Take out of its zone</source>
        <translation>Retirer de sa zone</translation>
    </message>
    <message>
        <source>Remove the machine</source>
        <translation>Retirer la machine</translation>
    </message>
    <message>
        <source>To remove it, move its nodes first</source>
        <translation>Pour la retirer, déplacez d&apos;abord ses nœuds</translation>
    </message>
    <message>
        <source>Move to</source>
        <translation>Déplacer vers</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 dans %2</translation>
    </message>
    <message>
        <source>A machine of its own in %1</source>
        <translation>Une machine à part dans %1</translation>
    </message>
    <message>
        <source>No machine</source>
        <translation>Aucune machine</translation>
    </message>
    <message>
        <source>Add a &amp;machine</source>
        <translation>Ajouter une &amp;machine</translation>
    </message>
    <message>
        <source>Add a &amp;zone</source>
        <translation>Ajouter une &amp;zone</translation>
    </message>
    <message>
        <source>Remove the zone, and keep its machines</source>
        <translation>Retirer la zone et garder ses machines</translation>
    </message>
    <message>
        <source>1 zone</source>
        <translation>1 zone</translation>
    </message>
    <message>
        <source>%1 zones</source>
        <translation>%1 zones</translation>
    </message>
    <message>
        <source>1 machine</source>
        <translation>1 machine</translation>
    </message>
    <message>
        <source>%1 machines</source>
        <translation>%1 machines</translation>
    </message>
    <message>
        <source>1 Prometheus</source>
        <translation>1 Prometheus</translation>
    </message>
    <message>
        <source>%1 Prometheus</source>
        <translation>%1 Prometheus</translation>
    </message>
    <message>
        <source>1 Alertmanager</source>
        <translation>1 Alertmanager</translation>
    </message>
    <message>
        <source>%1 Alertmanagers</source>
        <translation>%1 Alertmanagers</translation>
    </message>
    <message>
        <source>1 target</source>
        <translation>1 cible</translation>
    </message>
    <message>
        <source>%1 targets</source>
        <translation>%1 cibles</translation>
    </message>
    <message>
        <source>Rename the cluster…</source>
        <translation>Renommer le cluster…</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Renommer…</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Renommer</translation>
    </message>
    <message>
        <source>New name</source>
        <translation>Nouveau nom</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>Annuler&#xa0;: %1</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rétablir</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>Rétablir&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>EditText</name>
    <message>
        <source>Add the link “%1”</source>
        <translation>Ajouter la liaison «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>Take %1 out of the gossip</source>
        <translation>Sortir %1 du gossip</translation>
    </message>
    <message>
        <source>Delete the link “%1”</source>
        <translation>Supprimer la liaison «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>%1 scrapes %2</source>
        <translation>%1 collecte %2</translation>
    </message>
    <message>
        <source>%1 sends alerts to %2</source>
        <translation>%1 envoie ses alertes à %2</translation>
    </message>
    <message>
        <source>%1 gossips with %2</source>
        <translation>%1 échange le gossip avec %2</translation>
    </message>
    <message>
        <source>%1 notifies %2</source>
        <translation>%1 notifie %2</translation>
    </message>
    <message>
        <source>%1 writes its samples to %2</source>
        <translation>%1 écrit ses échantillons dans %2</translation>
    </message>
    <message>
        <source>Add a node: %1</source>
        <translation>Ajouter un nœud : %1</translation>
    </message>
    <message>
        <source>Let %1 stand by itself</source>
        <translation>Mettre %1 à part</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>Déplacer %1 vers %2</translation>
    </message>
    <message>
        <source>Rename the cluster to %1</source>
        <translation>Renommer le cluster en %1</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <translation>Renommer %1 en %2</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Retirer %1</translation>
    </message>
    <message>
        <source>Add a replica of %1</source>
        <translation>Ajouter un réplica de %1</translation>
    </message>
    <message>
        <source>Swap %1 and %2</source>
        <translation>Échanger %1 et %2</translation>
    </message>
    <message>
        <source>Move a replica away from %1</source>
        <translation>Déplacer un réplica hors de %1</translation>
    </message>
    <message>
        <source>Add a zone</source>
        <translation>Ajouter une zone</translation>
    </message>
    <message>
        <source>Add a machine</source>
        <translation>Ajouter une machine</translation>
    </message>
    <message>
        <source>Drag a card into %1 to move its node there.</source>
        <translation>Glissez une carte dans %1 pour y déplacer son nœud.</translation>
    </message>
    <message>
        <source>%1 has no links yet. Drag from the dot on its card to another card.</source>
        <translation>%1 n&apos;a pas encore de liaison. Glissez du point de sa carte vers une autre carte.</translation>
    </message>
    <message>
        <source>Change the settings of %1</source>
        <translation>Modifier les réglages de %1</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Ajouter %1</translation>
    </message>
    <message>
        <source>Change the flags of %1</source>
        <translation>Modifier les options de %1</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>Modifier %1 de %2</translation>
    </message>
    <message>
        <source>New machine</source>
        <translation>Nouvelle machine</translation>
    </message>
    <message>
        <source>New targets</source>
        <translation>Nouvelles cibles</translation>
    </message>
    <message>
        <source>Job: %1</source>
        <translation>Job&#xa0;: %1</translation>
    </message>
    <message>
        <source>New receiver</source>
        <translation>Nouveau destinataire</translation>
    </message>
    <message>
        <source>Receiver: %1</source>
        <translation>Destinataire&#xa0;: %1</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>Nouvelle règle</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <translation>Règle&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>FaultMenu</name>
    <message>
        <source>Delay by 500 ms</source>
        <translation>Retarder de 500 ms</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Couper</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Rétablir</translation>
    </message>
    <message>
        <source>Cut only what %1 sends</source>
        <translation>Couper seulement ce qu&apos;envoie %1</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>Actions pour %1</translation>
    </message>
    <message>
        <source>Actions for the link between %1 and %2</source>
        <translation>Actions pour la liaison entre %1 et %2</translation>
    </message>
    <message>
        <source>More faults</source>
        <translation>Autres pannes</translation>
    </message>
    <message>
        <source>Its machine: %1</source>
        <translation>Sa machine : %1</translation>
    </message>
    <message>
        <source>Its zone: %1</source>
        <translation>Sa zone : %1</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Appliquer</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Ce défi ne le permet pas.</translation>
    </message>
    <message>
        <source>Drop a third of the packets</source>
        <translation>Perdre un tiers des paquets</translation>
    </message>
    <message>
        <source>Send a third of the packets twice</source>
        <translation>Envoyer en double un tiers des paquets</translation>
    </message>
    <message>
        <source>Faults of its links</source>
        <translation>Pannes de ses liaisons</translation>
    </message>
</context>
<context>
    <name>FileCompletions</name>
    <message>
        <source>The address of %1.</source>
        <translation>L&apos;adresse de %1.</translation>
    </message>
</context>
<context>
    <name>Findings</name>
    <message>
        <source>This lab has no node called %1.</source>
        <translation>Ce lab n&apos;a pas de nœud nommé %1.</translation>
    </message>
    <message>
        <source>%1 is the gossip port. Alerts sent to it are lost.</source>
        <translation>%1 est le port de gossip. Les alertes qui y sont envoyées sont perdues.</translation>
    </message>
    <message>
        <source>At this place, this model of Kubernetes knows only: %1. Check the spelling and the indentation. A real cluster may accept more fields.</source>
        <translation>À cet endroit, ce modèle de Kubernetes ne connaît que : %1. Vérifiez l&apos;orthographe et l&apos;indentation. Un vrai cluster peut accepter plus de champs.</translation>
    </message>
</context>
<context>
    <name>FlagErrorText</name>
    <message>
        <source>One row holds two flags. Click “+ Flag” to give each flag its own row.</source>
        <translation>Une ligne contient deux options. Cliquez sur « + Option » pour donner à chacune sa propre ligne.</translation>
    </message>
    <message>
        <source>--%1 has a value in both fields. Delete one of them.</source>
        <translation>--%1 a une valeur dans les deux champs. Supprimez-en une.</translation>
    </message>
    <message>
        <source>A flag has a value, but no name. Write it as --name=value.</source>
        <translation>Une option a une valeur, mais pas de nom. Écrivez-la sous la forme --nom=valeur.</translation>
    </message>
    <message>
        <source>With --%1 the program only prints a text and exits. Remove this row.</source>
        <translation>Avec --%1, le programme affiche seulement un texte et s&apos;arrête. Supprimez cette ligne.</translation>
    </message>
</context>
<context>
    <name>FunctionHelp</name>
    <message>
        <source>seconds</source>
        <translation>secondes</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>minutes</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>heures</translation>
    </message>
    <message>
        <source>days</source>
        <translation>jours</translation>
    </message>
    <message>
        <source>weeks</source>
        <translation>semaines</translation>
    </message>
    <message>
        <source>years</source>
        <translation>années</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>millisecondes</translation>
    </message>
    <message>
        <source>1 if no series had a sample in the range, otherwise nothing.</source>
        <translation>1 si aucune série n&apos;a d&apos;échantillon dans la période, sinon rien.</translation>
    </message>
    <message>
        <source>Arc cosine of each value, in radians.</source>
        <translation>Arc cosinus de chaque valeur, en radians.</translation>
    </message>
    <message>
        <source>Inverse hyperbolic cosine of each value.</source>
        <translation>Argument cosinus hyperbolique de chaque valeur.</translation>
    </message>
    <message>
        <source>Arc sine of each value, in radians.</source>
        <translation>Arc sinus de chaque valeur, en radians.</translation>
    </message>
    <message>
        <source>Inverse hyperbolic sine of each value.</source>
        <translation>Argument sinus hyperbolique de chaque valeur.</translation>
    </message>
    <message>
        <source>Arc tangent of each value, in radians.</source>
        <translation>Arc tangente de chaque valeur, en radians.</translation>
    </message>
    <message>
        <source>Inverse hyperbolic tangent of each value.</source>
        <translation>Argument tangente hyperbolique de chaque valeur.</translation>
    </message>
    <message>
        <source>Each value rounded up to a whole number.</source>
        <translation>Chaque valeur arrondie à l&apos;entier supérieur.</translation>
    </message>
    <message>
        <source>Cosine of each value, in radians.</source>
        <translation>Cosinus de chaque valeur, en radians.</translation>
    </message>
    <message>
        <source>Hyperbolic cosine of each value.</source>
        <translation>Cosinus hyperbolique de chaque valeur.</translation>
    </message>
    <message>
        <source>How many samples each series has in the range.</source>
        <translation>Nombre d&apos;échantillons de chaque série sur la période.</translation>
    </message>
    <message>
        <source>e to the power of each value.</source>
        <translation>e à la puissance de chaque valeur.</translation>
    </message>
    <message>
        <source>Each value rounded down to a whole number.</source>
        <translation>Chaque valeur arrondie à l&apos;entier inférieur.</translation>
    </message>
    <message>
        <source>The newest sample of each series in the range.</source>
        <translation>L&apos;échantillon le plus récent de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The natural logarithm of each value.</source>
        <translation>Le logarithme naturel de chaque valeur.</translation>
    </message>
    <message>
        <source>The decimal logarithm of each value.</source>
        <translation>Le logarithme décimal de chaque valeur.</translation>
    </message>
    <message>
        <source>The binary logarithm of each value.</source>
        <translation>Le logarithme binaire de chaque valeur.</translation>
    </message>
    <message>
        <source>The number π.</source>
        <translation>Le nombre π.</translation>
    </message>
    <message>
        <source>1 for each series that has a sample in the range.</source>
        <translation>1 pour chaque série qui a un échantillon sur la période.</translation>
    </message>
    <message>
        <source>Sine of each value, in radians.</source>
        <translation>Sinus de chaque valeur, en radians.</translation>
    </message>
    <message>
        <source>Hyperbolic sine of each value.</source>
        <translation>Sinus hyperbolique de chaque valeur.</translation>
    </message>
    <message>
        <source>The square root of each value.</source>
        <translation>La racine carrée de chaque valeur.</translation>
    </message>
    <message>
        <source>Tangent of each value, in radians.</source>
        <translation>Tangente de chaque valeur, en radians.</translation>
    </message>
    <message>
        <source>Hyperbolic tangent of each value.</source>
        <translation>Tangente hyperbolique de chaque valeur.</translation>
    </message>
    <message>
        <source>The time of the evaluation, in seconds since 1970.</source>
        <translation>L&apos;heure de l&apos;évaluation, en secondes depuis 1970.</translation>
    </message>
    <message>
        <source>The time of each sample, in seconds since 1970.</source>
        <translation>L&apos;horodatage de chaque échantillon, en secondes depuis 1970.</translation>
    </message>
    <message>
        <source>The time of the newest sample in the range.</source>
        <translation>L&apos;horodatage de l&apos;échantillon le plus récent de la période.</translation>
    </message>
    <message>
        <source>The smallest value of each group.</source>
        <translation>La plus petite valeur de chaque groupe.</translation>
    </message>
    <message>
        <source>The largest value of each group.</source>
        <translation>La plus grande valeur de chaque groupe.</translation>
    </message>
    <message>
        <source>The standard deviation of each group.</source>
        <translation>L&apos;écart type de chaque groupe.</translation>
    </message>
    <message>
        <source>The variance of each group.</source>
        <translation>La variance de chaque groupe.</translation>
    </message>
    <message>
        <source>The angle of a point, in radians.</source>
        <translation>L&apos;angle d&apos;un point, en radians.</translation>
    </message>
    <message>
        <source>One group for each combination of these labels.</source>
        <translation>Un groupe pour chaque combinaison de ces labels.</translation>
    </message>
    <message>
        <source>10 seconds</source>
        <translation>10 secondes</translation>
    </message>
    <message>
        <source>30 seconds</source>
        <translation>30 secondes</translation>
    </message>
    <message>
        <source>1 minute</source>
        <translation>1 minute</translation>
    </message>
    <message>
        <source>2 minutes</source>
        <translation>2 minutes</translation>
    </message>
    <message>
        <source>5 minutes</source>
        <translation>5 minutes</translation>
    </message>
    <message>
        <source>15 minutes</source>
        <translation>15 minutes</translation>
    </message>
    <message>
        <source>30 minutes</source>
        <translation>30 minutes</translation>
    </message>
    <message>
        <source>1 hour</source>
        <translation>1 heure</translation>
    </message>
    <message>
        <source>6 hours</source>
        <translation>6 heures</translation>
    </message>
    <message>
        <source>1 day</source>
        <translation>1 jour</translation>
    </message>
    <message>
        <source>The absolute value of each sample.</source>
        <translation>La valeur absolue de chaque échantillon.</translation>
    </message>
    <message>
        <source>1 if no such series exists, otherwise nothing. Use it to alert on missing series.</source>
        <translation>1 si aucune série de ce type n&apos;existe, sinon rien. Utile pour les alertes sur des séries manquantes.</translation>
    </message>
    <message>
        <source>The average of each series over the range.</source>
        <translation>La moyenne de chaque série sur la période.</translation>
    </message>
    <message>
        <source>How often the value of each series changed in the range.</source>
        <translation>Nombre de changements de valeur de chaque série sur la période.</translation>
    </message>
    <message>
        <source>Each value, limited to the range from min to max.</source>
        <translation>Chaque valeur, limitée à l&apos;intervalle de min à max.</translation>
    </message>
    <message>
        <source>Each value, limited to at most max.</source>
        <translation>Chaque valeur, limitée à max au plus.</translation>
    </message>
    <message>
        <source>Each value, limited to at least min.</source>
        <translation>Chaque valeur, limitée à min au moins.</translation>
    </message>
    <message>
        <source>The day of the month (1 to 31) of each timestamp, in UTC. Default: now</source>
        <translation>Le jour du mois (1 à 31) de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The day of the week (0 is Sunday) of each timestamp, in UTC. Default: now</source>
        <translation>Le jour de la semaine (0 : dimanche) de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The day of the year (from 1) of each timestamp, in UTC. Default: now</source>
        <translation>Le jour de l&apos;année (à partir de 1) de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The number of days in the month of each timestamp, in UTC. Default: now</source>
        <translation>Le nombre de jours du mois de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>Converts radians to degrees.</source>
        <translation>Convertit des radians en degrés.</translation>
    </message>
    <message>
        <source>How much a gauge changed over the range, extrapolated to the ends of the range.</source>
        <translation>La variation d&apos;une jauge sur la période, extrapolée à ses bornes.</translation>
    </message>
    <message>
        <source>How fast a gauge changes per second, by linear regression.</source>
        <translation>La vitesse de variation d&apos;une jauge par seconde, par régression linéaire.</translation>
    </message>
    <message>
        <source>The smoothed value of each series, by double exponential smoothing.</source>
        <translation>La valeur lissée de chaque série, par double lissage exponentiel.</translation>
    </message>
    <message>
        <source>The average of native histograms. Other series are left out.</source>
        <translation>La moyenne des histogrammes natifs. Les autres séries sont écartées.</translation>
    </message>
    <message>
        <source>The number of observations in native histograms. Other series are left out.</source>
        <translation>Le nombre d&apos;observations des histogrammes natifs. Les autres séries sont écartées.</translation>
    </message>
    <message>
        <source>The share of observations between two values, in native histograms.</source>
        <translation>La part des observations entre deux valeurs, dans des histogrammes natifs.</translation>
    </message>
    <message>
        <source>The quantile of a histogram, computed from its buckets. They need the label le.</source>
        <translation>Le quantile d&apos;un histogramme, calculé d&apos;après ses buckets. Ils ont besoin du label le.</translation>
    </message>
    <message>
        <source>The standard deviation of native histograms. Other series are left out.</source>
        <translation>L&apos;écart type des histogrammes natifs. Les autres séries sont écartées.</translation>
    </message>
    <message>
        <source>The variance of native histograms. Other series are left out.</source>
        <translation>La variance des histogrammes natifs. Les autres séries sont écartées.</translation>
    </message>
    <message>
        <source>The sum of native histograms. Other series are left out.</source>
        <translation>La somme des histogrammes natifs. Les autres séries sont écartées.</translation>
    </message>
    <message>
        <source>The hour (0 to 23) of each timestamp, in UTC. Default: now</source>
        <translation>L&apos;heure (0 à 23) de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The difference between the last two samples in the range.</source>
        <translation>La différence entre les deux derniers échantillons de la période.</translation>
    </message>
    <message>
        <source>How much a counter grew over the range. Resets are taken into account.</source>
        <translation>La croissance d&apos;un compteur sur la période. Les remises à zéro sont prises en compte.</translation>
    </message>
    <message>
        <source>Adds the labels of the target&apos;s info metric to each series. This is target_info, or the metric in the braces.</source>
        <translation>Ajoute à chaque série les labels de la métrique d&apos;information de sa cible : target_info, ou celle entre accolades.</translation>
    </message>
    <message>
        <source>How fast a counter grew per second, between the last two samples in the range.</source>
        <translation>La croissance d&apos;un compteur par seconde, entre les deux derniers échantillons de la période.</translation>
    </message>
    <message>
        <source>Joins the values of several labels and writes them into one label.</source>
        <translation>Joint les valeurs de plusieurs labels et les écrit dans un seul.</translation>
    </message>
    <message>
        <source>If the source label matches the regex, writes the replacement ($1, $2, …) into the target label.</source>
        <translation>Si le label source correspond à l&apos;expression, écrit le remplacement ($1, $2, …) dans le label cible.</translation>
    </message>
    <message>
        <source>The median absolute deviation of each series over the range.</source>
        <translation>L&apos;écart absolu médian de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The largest sample of each series in the range.</source>
        <translation>Le plus grand échantillon de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The smallest sample of each series in the range.</source>
        <translation>Le plus petit échantillon de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The minute (0 to 59) of each timestamp, in UTC. Default: now</source>
        <translation>La minute (0 à 59) de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The month (1 to 12) of each timestamp, in UTC. Default: now</source>
        <translation>Le mois (1 à 12) de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The value that a gauge will have after the given number of seconds, by linear regression.</source>
        <translation>La valeur qu&apos;aura une jauge après ce nombre de secondes, par régression linéaire.</translation>
    </message>
    <message>
        <source>The quantile (0 to 1) of each series over the range.</source>
        <translation>Le quantile (0 à 1) de chaque série sur la période.</translation>
    </message>
    <message>
        <source>Converts degrees to radians.</source>
        <translation>Convertit des degrés en radians.</translation>
    </message>
    <message>
        <source>How fast a counter grew per second, on average over the range. Resets are taken into account.</source>
        <translation>La croissance moyenne d&apos;un compteur par seconde sur la période. Les remises à zéro sont prises en compte.</translation>
    </message>
    <message>
        <source>How often a counter was reset in the range.</source>
        <translation>Nombre de remises à zéro d&apos;un compteur sur la période.</translation>
    </message>
    <message>
        <source>Each value, rounded to a whole number or to a multiple of the second argument.</source>
        <translation>Chaque valeur, arrondie à un entier ou à un multiple du second argument.</translation>
    </message>
    <message>
        <source>The value of a single series, as a number. NaN if there are none or several.</source>
        <translation>La valeur d&apos;une série unique, sous forme de nombre. NaN s&apos;il n&apos;y en a aucune ou plusieurs.</translation>
    </message>
    <message>
        <source>The sign of each value: −1, 0 or 1.</source>
        <translation>Le signe de chaque valeur : −1, 0 ou 1.</translation>
    </message>
    <message>
        <source>Sorts the series by value, smallest first.</source>
        <translation>Trie les séries par valeur, la plus petite d&apos;abord.</translation>
    </message>
    <message>
        <source>Sorts the series by the given labels, then by all labels.</source>
        <translation>Trie les séries selon les labels donnés, puis selon tous les labels.</translation>
    </message>
    <message>
        <source>Sorts the series by the given labels, in reverse order.</source>
        <translation>Trie les séries selon les labels donnés, en ordre inverse.</translation>
    </message>
    <message>
        <source>Sorts the series by value, largest first.</source>
        <translation>Trie les séries par valeur, la plus grande d&apos;abord.</translation>
    </message>
    <message>
        <source>The standard deviation of each series over the range.</source>
        <translation>L&apos;écart type de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The variance of each series over the range.</source>
        <translation>La variance de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The sum of the samples of each series in the range.</source>
        <translation>La somme des échantillons de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The time of the largest sample in the range.</source>
        <translation>L&apos;horodatage du plus grand échantillon de la période.</translation>
    </message>
    <message>
        <source>The time of the smallest sample in the range.</source>
        <translation>L&apos;horodatage du plus petit échantillon de la période.</translation>
    </message>
    <message>
        <source>Turns a number into a series without labels.</source>
        <translation>Transforme un nombre en série sans labels.</translation>
    </message>
    <message>
        <source>The year of each timestamp, in UTC. Default: now</source>
        <translation>L&apos;année de chaque horodatage, en UTC. Par défaut : maintenant</translation>
    </message>
    <message>
        <source>The sum of the series in each group.</source>
        <translation>La somme des séries de chaque groupe.</translation>
    </message>
    <message>
        <source>The average of the series in each group.</source>
        <translation>La moyenne des séries de chaque groupe.</translation>
    </message>
    <message>
        <source>The number of series in each group.</source>
        <translation>Le nombre de séries de chaque groupe.</translation>
    </message>
    <message>
        <source>1 for each group.</source>
        <translation>1 pour chaque groupe.</translation>
    </message>
    <message>
        <source>The k series with the largest values in each group.</source>
        <translation>Les k séries aux plus grandes valeurs de chaque groupe.</translation>
    </message>
    <message>
        <source>The k series with the smallest values in each group.</source>
        <translation>Les k séries aux plus petites valeurs de chaque groupe.</translation>
    </message>
    <message>
        <source>The quantile (0 to 1) of the values in each group.</source>
        <translation>Le quantile (0 à 1) des valeurs de chaque groupe.</translation>
    </message>
    <message>
        <source>Counts the series that have the same value, and writes this value into the label.</source>
        <translation>Compte les séries qui ont la même valeur et écrit cette valeur dans le label.</translation>
    </message>
    <message>
        <source>The series on the left that match a series on the right.</source>
        <translation>Les séries de gauche qui correspondent à une série de droite.</translation>
    </message>
    <message>
        <source>All series on the left, and those on the right that match none of them.</source>
        <translation>Toutes les séries de gauche, et celles de droite qui ne correspondent à aucune.</translation>
    </message>
    <message>
        <source>The series on the left that match no series on the right.</source>
        <translation>Les séries de gauche qui ne correspondent à aucune série de droite.</translation>
    </message>
    <message>
        <source>The value at an earlier time.</source>
        <translation>La valeur à un moment antérieur.</translation>
    </message>
    <message>
        <source>One group for each combination of all other labels.</source>
        <translation>Un groupe pour chaque combinaison de tous les autres labels.</translation>
    </message>
    <message>
        <source>The comparison returns 0 or 1 instead of filtering series.</source>
        <translation>La comparaison renvoie 0 ou 1 au lieu de filtrer les séries.</translation>
    </message>
    <message>
        <source>Series match if these labels are equal.</source>
        <translation>Les séries correspondent si ces labels sont égaux.</translation>
    </message>
    <message>
        <source>Series match if all other labels are equal.</source>
        <translation>Les séries correspondent si tous les autres labels sont égaux.</translation>
    </message>
    <message>
        <source>Several series on the left may match the same one on the right. These labels are copied from it.</source>
        <translation>Plusieurs séries de gauche peuvent correspondre à une même série de droite. Ces labels en sont copiés.</translation>
    </message>
    <message>
        <source>Several series on the right may match the same one on the left. These labels are copied from it.</source>
        <translation>Plusieurs séries de droite peuvent correspondre à une même série de gauche. Ces labels en sont copiés.</translation>
    </message>
    <message>
        <source>At the start of the chart.</source>
        <translation>Au début du graphique.</translation>
    </message>
    <message>
        <source>At the end of the chart.</source>
        <translation>À la fin du graphique.</translation>
    </message>
    <message>
        <source>The oldest sample of each series in the range.</source>
        <translation>Le plus ancien échantillon de chaque série sur la période.</translation>
    </message>
    <message>
        <source>The time of the oldest sample in the range.</source>
        <translation>L&apos;heure du plus ancien échantillon sur la période.</translation>
    </message>
</context>
<context>
    <name>GroupCards</name>
    <message>
        <source>not flushed yet</source>
        <translation>pas encore de flush</translation>
    </message>
    <message>
        <source>flush at %1, decided at %2</source>
        <translation>flush à %1, décidé à %2</translation>
    </message>
    <message>
        <source>flush at %1, not decided yet</source>
        <translation>flush à %1, pas encore décidé</translation>
    </message>
    <message>
        <source>logged here at %1, after sending</source>
        <translation>inscrit ici à %1, après l&apos;envoi</translation>
    </message>
    <message>
        <source>own</source>
        <translation>propre</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>gossip</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>Attempt %1 failed: %2</source>
        <translation>L&apos;essai %1 a échoué : %2</translation>
    </message>
    <message>
        <source>Alert received from %1</source>
        <translation>Alerte reçue de %1</translation>
    </message>
    <message>
        <source>Grouped, waits %1 for more alerts</source>
        <translation>Groupée, attend %1 d&apos;autres alertes</translation>
    </message>
    <message>
        <source>Gossip did not settle in time</source>
        <translation>Le cluster n&apos;était pas prêt à temps</translation>
    </message>
    <message>
        <source>Gossip settled</source>
        <translation>Le cluster est prêt</translation>
    </message>
    <message>
        <source>Waits until gossip has settled</source>
        <translation>Attend que le cluster soit prêt</translation>
    </message>
    <message>
        <source>Not inhibited, not muted, not silenced</source>
        <translation>Ni inhibée, ni muette, ni sous silence</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Envoyer</translation>
    </message>
    <message>
        <source>Sent: %1</source>
        <translation>Envoyé : %1</translation>
    </message>
    <message>
        <source>Muted until %1</source>
        <translation>Muet jusqu&apos;à %1</translation>
    </message>
    <message>
        <source>Active again at %1</source>
        <translation>De nouveau actif à %1</translation>
    </message>
    <message>
        <source>Failed attempts before: %1</source>
        <translation>Essais échoués avant : %1</translation>
    </message>
    <message>
        <source>Attempt %1 is in progress</source>
        <translation>L&apos;essai %1 est en cours</translation>
    </message>
    <message>
        <source>Attempt %1 was accepted</source>
        <translation>L&apos;essai %1 a été accepté</translation>
    </message>
    <message>
        <source>Tries again soon, and waits longer each time</source>
        <translation>Réessaie bientôt, en attendant plus longtemps à chaque fois</translation>
    </message>
    <message>
        <source>Position %1: waits %2</source>
        <translation>Position %1 : attend %2</translation>
    </message>
    <message>
        <source>The log entry of %2 arrived at %3. At %1, this Alertmanager sends only if its alerts differ or a reminder is due.</source>
        <translation>L&apos;entrée de journal de %2 est arrivée à %3. À %1, cet Alertmanager n&apos;envoie que si ses alertes en diffèrent ou si un rappel est dû.</translation>
    </message>
    <message>
        <source>At %1 it checks its notification log. It sends if no peer has logged this notification by then.</source>
        <translation>À %1, il consulte son journal des notifications. Il envoie si aucun pair n&apos;y a inscrit cette notification d&apos;ici là.</translation>
    </message>
    <message>
        <source>Next: check the log entry of %1, which arrived at %2</source>
        <translation>Ensuite : vérifier l&apos;entrée de journal de %1, arrivée à %2</translation>
    </message>
    <message>
        <source>Next: check the notification log</source>
        <translation>Ensuite : vérifier le journal des notifications</translation>
    </message>
    <message>
        <source>Grouped, flush starts</source>
        <translation>Groupée, le flush commence</translation>
    </message>
    <message>
        <source>received by gossip from %1 at %2</source>
        <translation>reçu par gossip de %1 à %2</translation>
    </message>
    <message>
        <source>firing alerts</source>
        <translation>alertes firing</translation>
    </message>
    <message>
        <source>resolved alerts</source>
        <translation>alertes resolved</translation>
    </message>
    <message>
        <source>Does not wait for its peers</source>
        <translation>N&apos;attend pas ses pairs</translation>
    </message>
    <message>
        <source>The program ended before it decided</source>
        <translation>Le programme s&apos;est arrêté avant de décider</translation>
    </message>
</context>
<context>
    <name>I18n</name>
    <message>
        <source>What is different here, and which faults are kept:</source>
        <translation>Ce qui diffère ici, et les défauts qui sont conservés :</translation>
    </message>
    <message>
        <source>write labels as name=&quot;value&quot;</source>
        <translation>écrivez les labels sous la forme nom=&quot;valeur&quot;</translation>
    </message>
    <message>
        <source>a label needs one exact value: </source>
        <translation>un label prend une seule valeur exacte : </translation>
    </message>
    <message>
        <source>line %1: </source>
        <translation>ligne %1 : </translation>
    </message>
    <message>
        <source>an alert needs at least one label</source>
        <translation>une alerte a besoin d&apos;au moins un label</translation>
    </message>
    <message>
        <source>This zip has no lab.yaml.</source>
        <translation>Ce zip ne contient pas de lab.yaml.</translation>
    </message>
    <message>
        <source>A zip with a lab may have %1 files with %2 MiB. Unpack it, and open the lab&apos;s folder.</source>
        <translation>Un zip avec un lab peut contenir %1 fichiers pour %2 Mio. Décompressez-le, puis ouvrez le dossier du lab.</translation>
    </message>
    <message>
        <source>This zip has several labs. Unpack it, and open one of them.</source>
        <translation>Ce zip contient plusieurs labs. Décompressez-le, puis ouvrez l&apos;un d&apos;eux.</translation>
    </message>
    <message>
        <source>must be greater than zero</source>
        <translation>doit être supérieur à zéro</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a time. Write a lab time such as 01:48, or a Unix time</source>
        <translation>&quot;%1&quot; n&apos;est pas une heure. Écrivez un temps du lab comme 01:48, ou une heure Unix</translation>
    </message>
    <message>
        <source>this is not a file</source>
        <translation>ce n&apos;est pas un fichier</translation>
    </message>
    <message>
        <source>the file is larger than %1 MiB</source>
        <translation>le fichier dépasse %1 Mio</translation>
    </message>
    <message>
        <source>the file is larger than %1 kB</source>
        <translation>le fichier dépasse %1 ko</translation>
    </message>
    <message>
        <source>this is not a text file</source>
        <translation>ce n&apos;est pas un fichier texte</translation>
    </message>
    <message>
        <source>A newer HA Lab has saved it. Update HA Lab, and try again.</source>
        <translation>Un HA Lab plus récent l&apos;a enregistré. Mettez HA Lab à jour, puis réessayez.</translation>
    </message>
    <message>
        <source>It is no file of progress, or it is damaged.</source>
        <translation>Ce n&apos;est pas un fichier de progression, ou il est endommagé.</translation>
    </message>
    <message>
        <source>Its entry for %1 is damaged.</source>
        <translation>Son entrée pour %1 est endommagée.</translation>
    </message>
    <message numerus="yes">
        <source>%n file is missing: drop the whole folder.|%n files are missing: drop the whole folder.</source>
        <translation>
            <numerusform>Il manque %n fichier : déposez tout le dossier.</numerusform>
            <numerusform>Il manque %n fichiers : déposez tout le dossier.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has your progress in %n exercise.|%1 has your progress in %n exercises.</source>
        <translation>
            <numerusform>%1 contient votre progression dans %n exercice.</numerusform>
            <numerusform>%1 contient votre progression dans %n exercices.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The file has brought your progress in %n exercise.|The file has brought your progress in %n exercises.</source>
        <translation>
            <numerusform>Le fichier a apporté votre progression dans %n exercice.</numerusform>
            <numerusform>Le fichier a apporté votre progression dans %n exercices.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n exercise is not on the start page here. Its progress is kept for later.|%n exercises are not on the start page here. Their progress is kept for later.</source>
        <translation>
            <numerusform>%n exercice ne figure pas ici sur la page d&apos;accueil. Sa progression est gardée pour plus tard.</numerusform>
            <numerusform>%n exercices ne figurent pas ici sur la page d&apos;accueil. Leur progression est gardée pour plus tard.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %n other exercise, your result here is at least as good.|In %n other exercises, your result here is at least as good.</source>
        <translation>
            <numerusform>Dans %n autre exercice, votre résultat ici est au moins aussi bon.</numerusform>
            <numerusform>Dans %n autres exercices, votre résultat ici est au moins aussi bon.</numerusform>
        </translation>
    </message>
    <message>
        <source>%3 sent the last notification to %1 at %2.</source>
        <translation>%3 a envoyé la dernière notification à %1 à %2.</translation>
    </message>
    <message>
        <source>%1 received the last notification at %2.</source>
        <translation>%1 a reçu la dernière notification à %2.</translation>
    </message>
    <message>
        <source>%3 sent one notification to %1, at %2.</source>
        <translation>%3 a envoyé une notification à %1, à %2.</translation>
    </message>
    <message>
        <source>%1 received one notification, at %2.</source>
        <translation>%1 a reçu une notification, à %2.</translation>
    </message>
    <message>
        <source>A notification log keeps only the last notification of each group. To see more, add the log files.</source>
        <translation>Un journal des notifications ne garde que la dernière notification de chaque groupe. Pour en voir plus, ajoutez les fichiers de log.</translation>
    </message>
    <message>
        <source>There was no second notification.</source>
        <translation>Il n&apos;y a pas eu de deuxième notification.</translation>
    </message>
    <message>
        <source>%1 more problems are not shown. `halab explain --format=json` lists all.</source>
        <translation>%1 autres problèmes ne sont pas affichés. `halab explain --format=json` les liste tous.</translation>
    </message>
    <message numerus="yes">
        <source>sent %n notification|sent %n notifications</source>
        <translation>
            <numerusform>%n notification envoyée</numerusform>
            <numerusform>%n notifications envoyées</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert|%n alerts</source>
        <translation>
            <numerusform>%n alerte</numerusform>
            <numerusform>%n alertes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scraped %n time|scraped %n times</source>
        <translation>
            <numerusform>%n collecte</numerusform>
            <numerusform>%n collectes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n notification|%n notifications</source>
        <translation>
            <numerusform>%n notification</numerusform>
            <numerusform>%n notifications</numerusform>
        </translation>
    </message>
    <message>
        <source>The receiver %1 has no integrations, so nobody is notified. The flush still counts as successful.</source>
        <translation>Le destinataire %1 n&apos;a pas d&apos;intégrations, donc personne n&apos;est notifié. Le flush compte quand même comme réussi.</translation>
    </message>
    <message>
        <source>Not included: %1.</source>
        <translation>Non inclus : %1.</translation>
    </message>
    <message>
        <source>%1 already sent the same reminder %2 ago. This node waits for its turn longer than repeat_interval, so every reminder is sent twice</source>
        <translation>%1 a déjà envoyé le même rappel il y a %2. Ce nœud attend son tour plus longtemps que repeat_interval, donc chaque rappel est envoyé deux fois</translation>
    </message>
    <message>
        <source>a reminder, because repeat_interval (%1) has passed</source>
        <translation>un rappel, car repeat_interval (%1) est écoulé</translation>
    </message>
    <message>
        <source>All alerts are resolved, and the receiver was never notified that they were firing.</source>
        <translation>Toutes les alertes sont resolved, et le destinataire n&apos;a jamais été notifié qu&apos;elles étaient firing.</translation>
    </message>
    <message>
        <source>An Alertmanager</source>
        <translation>Un Alertmanager</translation>
    </message>
    <message>
        <source>This node</source>
        <translation>Ce nœud</translation>
    </message>
    <message>
        <source>%1 dealt with these alerts %2 ago. All of them are still resolved, so there is nothing to send.</source>
        <translation>%1 s&apos;est occupé de ces alertes il y a %2. Elles sont toutes encore resolved, il n&apos;y a donc rien à envoyer.</translation>
    </message>
    <message>
        <source>%1 notified the receiver about these alerts %2 ago. The next reminder is due in %3.</source>
        <translation>%1 a notifié le destinataire de ces alertes il y a %2. Le prochain rappel est prévu dans %3.</translation>
    </message>
    <message>
        <source>A reload or a shutdown stopped the flush.</source>
        <translation>Un rechargement ou un arrêt a interrompu le flush.</translation>
    </message>
    <message>
        <source>The flush reached its time limit before all alerts were checked.</source>
        <translation>Le flush a atteint sa limite de temps avant d&apos;avoir vérifié toutes les alertes.</translation>
    </message>
    <message>
        <source>The flush ended before the cluster had settled.</source>
        <translation>Le flush s&apos;est terminé avant que le cluster soit prêt.</translation>
    </message>
    <message numerus="yes">
        <source>The alert is %1|All %n alerts are %1</source>
        <comment>silenced by …</comment>
        <translation>
            <numerusform>L&apos;alerte est %1</numerusform>
            <numerusform>Les %n alertes sont toutes %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 UTC, in %2</source>
        <translation>%1 UTC, dans %2</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 et %2</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 et %2 autres</translation>
    </message>
    <message>
        <source>inhibited by the firing alert %1</source>
        <translation>inhibée par l&apos;alerte firing %1</translation>
    </message>
    <message>
        <source>inhibited by the firing alerts %1</source>
        <translation>inhibée par les alertes firing %1</translation>
    </message>
    <message>
        <source>%1 with the same %2</source>
        <comment>labels</comment>
        <translation>%1 avec le même %2</translation>
    </message>
    <message>
        <source>It is not inhibited, although %1 is firing. Of all alerts that can inhibit it, the rule remembers only the one with the latest end, and that one is resolved. Inhibition works again when Prometheus sends %1 again.</source>
        <translation>Elle n&apos;est pas inhibée, bien que %1 soit firing. De toutes les alertes qui peuvent l&apos;inhiber, la règle ne retient que celle qui finit le plus tard, et celle-là est resolved. L&apos;inhibition reprend quand Prometheus renvoie %1.</translation>
    </message>
    <message numerus="yes">
        <source>silenced by %n silence: %1|silenced by %n silences: %1</source>
        <translation>
            <numerusform>mise sous silence par %n silence : %1</numerusform>
            <numerusform>mise sous silence par %n silences : %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 silenced by %2</source>
        <translation>%1 sous silence à cause de %2</translation>
    </message>
    <message>
        <source>The route uses a time interval that does not exist.</source>
        <translation>La route utilise un intervalle de temps qui n&apos;existe pas.</translation>
    </message>
    <message>
        <source>The current time is outside the interval %1, so the route is muted until %2.</source>
        <translation>L&apos;heure actuelle est hors de l&apos;intervalle %1, donc la route est muette jusqu&apos;à %2.</translation>
    </message>
    <message>
        <source>The current time is outside the interval %1, so the route is muted.</source>
        <translation>L&apos;heure actuelle est hors de l&apos;intervalle %1, donc la route est muette.</translation>
    </message>
    <message>
        <source>The time interval %1 mutes the route until %2.</source>
        <translation>L&apos;intervalle de temps %1 rend la route muette jusqu&apos;à %2.</translation>
    </message>
    <message>
        <source>The time interval %1 mutes the route.</source>
        <translation>L&apos;intervalle de temps %1 rend la route muette.</translation>
    </message>
    <message numerus="yes">
        <source>The notification failed after %n attempt, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2|The notification failed after %n attempts, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2</source>
        <translation>
            <numerusform>La notification a échoué après %n essai, et Alertmanager ne réessaie pas après cette erreur. Le prochain flush réessaie, après group_interval (%1). L&apos;erreur : %2</numerusform>
            <numerusform>La notification a échoué après %n essais, et Alertmanager ne réessaie pas après cette erreur. Le prochain flush réessaie, après group_interval (%1). L&apos;erreur : %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A reload or a shutdown stopped the flush after %n attempt. The last error was: %1|A reload or a shutdown stopped the flush after %n attempts. The last error was: %1</source>
        <translation>
            <numerusform>Un rechargement ou un arrêt a interrompu le flush après %n essai. La dernière erreur : %1</numerusform>
            <numerusform>Un rechargement ou un arrêt a interrompu le flush après %n essais. La dernière erreur : %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The flush reached its time limit after %n attempt. The next flush tries again. The last error was: %1|The flush reached its time limit after %n attempts. The next flush tries again. The last error was: %1</source>
        <translation>
            <numerusform>Le flush a atteint sa limite de temps après %n essai. Le prochain flush réessaie. La dernière erreur : %1</numerusform>
            <numerusform>Le flush a atteint sa limite de temps après %n essais. Le prochain flush réessaie. La dernière erreur : %1</numerusform>
        </translation>
    </message>
    <message>
        <source>All alerts are resolved, and send_resolved is off for this integration.</source>
        <translation>Toutes les alertes sont resolved, et send_resolved est désactivé pour cette intégration.</translation>
    </message>
    <message numerus="yes">
        <source>Sent %n firing alert and %1 resolved: %2|Sent %n firing alerts and %1 resolved: %2</source>
        <translation>
            <numerusform>%n alerte firing et %1 resolved envoyées : %2</numerusform>
            <numerusform>%n alertes firing et %1 resolved envoyées : %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sent %n firing alert: %2|Sent %n firing alerts: %2</source>
        <translation>
            <numerusform>%n alerte firing envoyée : %2</numerusform>
            <numerusform>%n alertes firing envoyées : %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, on attempt %2</source>
        <translation>%1, à l&apos;essai %2</translation>
    </message>
    <message>
        <source>A reload or a shutdown stopped the flush while this node was waiting at position %1.</source>
        <translation>Un rechargement ou un arrêt a interrompu le flush pendant que ce nœud attendait en position %1.</translation>
    </message>
    <message>
        <source>The flush reached its time limit while this node was still waiting at position %1.</source>
        <translation>Le flush a atteint sa limite de temps pendant que ce nœud attendait encore en position %1.</translation>
    </message>
    <message>
        <source>At position %1 in the cluster, it waits %2 so that the peers before it can notify first.</source>
        <translation>En position %1 dans le cluster, il attend %2 pour que les pairs avant lui puissent notifier d&apos;abord.</translation>
    </message>
    <message>
        <source>Use the same file for all Alertmanagers.</source>
        <translation>Utilisez le même fichier pour tous les Alertmanagers.</translation>
    </message>
    <message>
        <source>Run this service on each machine, and let each Alertmanager use its own. Or run it away from the monitoring.</source>
        <translation>Faites tourner ce service sur chaque machine, et que chaque Alertmanager utilise le sien. Ou placez-le à l&apos;écart de la supervision.</translation>
    </message>
    <message>
        <source>%1 cannot notify the receiver %2: %3.</source>
        <translation>%1 ne peut pas notifier le destinataire %2 : %3.</translation>
    </message>
    <message>
        <source>%1 decided: %2</source>
        <translation>%1 a décidé : %2</translation>
    </message>
    <message>
        <source>Narrow the inhibition, so that it does not match this alert.</source>
        <translation>Restreignez l&apos;inhibition pour qu&apos;elle ne touche pas cette alerte.</translation>
    </message>
    <message>
        <source>%1 has the alert, but routes it to %2 and not to %3.</source>
        <translation>%1 a l&apos;alerte, mais la route vers %2 et non vers %3.</translation>
    </message>
    <message>
        <source>%1 fires, but its route leads to the receiver %2, which notifies nobody.</source>
        <translation>%1 se déclenche, mais sa route mène au destinataire %2, qui ne notifie personne.</translation>
    </message>
    <message>
        <source>Route the alert to a receiver that notifies somebody, or give it the labels of such a route.</source>
        <translation>Routez l&apos;alerte vers un destinataire qui notifie quelqu&apos;un, ou donnez-lui les labels d&apos;une telle route.</translation>
    </message>
    <message>
        <source>%1 waits %2 for the peers before it to notify first.</source>
        <translation>%1 attend %2 pour que les pairs qui le précèdent notifient d&apos;abord.</translation>
    </message>
    <message>
        <source>Use a shorter --cluster.peer-timeout. The default is 15s.</source>
        <translation>Raccourcissez --cluster.peer-timeout. La valeur par défaut est 15s.</translation>
    </message>
    <message>
        <source>%1 joins a group that has just notified, so it waits for group_interval (%2).</source>
        <translation>%1 rejoint un groupe qui vient de notifier, et attend donc group_interval (%2).</translation>
    </message>
    <message>
        <source>%1 notifies after its group_wait of %2. That of %3 is %4.</source>
        <translation>%1 notifie après son group_wait de %2. Celui de %3 est de %4.</translation>
    </message>
    <message>
        <source>%1 and %2 put the alert into different groups, so each notifies.</source>
        <translation>%1 et %2 placent l&apos;alerte dans des groupes différents, donc chacun notifie.</translation>
    </message>
    <message>
        <source>%1 waits only %2. By then it has not heard that %3 has notified.</source>
        <translation>%1 n&apos;attend que %2. Il ne sait pas encore que %3 a notifié.</translation>
    </message>
    <message>
        <source>Use a longer --cluster.peer-timeout. The default is 15s.</source>
        <translation>Allongez --cluster.peer-timeout. La valeur par défaut est 15s.</translation>
    </message>
    <message>
        <source>%1 gives up on the receiver %2 after %3, and sends the notification again. The receiver gets each attempt.</source>
        <translation>%1 cesse d&apos;attendre le destinataire %2 après %3 et renvoie la notification. Le destinataire reçoit chaque tentative.</translation>
    </message>
    <message>
        <source>Give the receiver more time with a longer timeout.</source>
        <translation>Laissez plus de temps au destinataire avec un timeout plus long.</translation>
    </message>
    <message>
        <source>Give the receiver more time with a longer group_interval.</source>
        <translation>Laissez plus de temps au destinataire avec un group_interval plus long.</translation>
    </message>
    <message>
        <source>%1 and %2 send the alert with different values of %3. For Alertmanager these are two alerts, which begin and end separately.</source>
        <translation>%1 et %2 envoient l&apos;alerte avec des valeurs différentes de %3. Pour Alertmanager, ce sont deux alertes, qui commencent et finissent séparément.</translation>
    </message>
    <message>
        <source>Let all replicas send the same labels.</source>
        <translation>Faites envoyer les mêmes labels par tous les réplicas.</translation>
    </message>
    <message>
        <source>%1 does not see all the other Alertmanagers, so it misses their notification log and their silences.</source>
        <translation>%1 ne voit pas tous les autres Alertmanagers. Il lui manque donc leur journal des notifications et leurs silences.</translation>
    </message>
    <message>
        <source>%1 sees its peers, but their gossip has not reached it in time.</source>
        <translation>%1 voit ses pairs, mais leur gossip ne lui est pas parvenu à temps.</translation>
    </message>
    <message>
        <source>Give each Alertmanager its peers with --cluster.peer, and open the gossip port for TCP and UDP.</source>
        <translation>Indiquez ses pairs à chaque Alertmanager avec --cluster.peer, et ouvrez le port de gossip en TCP et UDP.</translation>
    </message>
    <message>
        <source>Without a volume, the silences and the notification log of %1 are gone after the restart. No peer still has them.</source>
        <translation>Sans volume, les silences et le journal des notifications de %1 disparaissent au redémarrage. Aucun pair ne les a encore.</translation>
    </message>
    <message>
        <source>Without a volume, the samples of %1 are gone after the restart, and its alerts start from the beginning.</source>
        <translation>Sans volume, les mesures de %1 disparaissent au redémarrage, et les alertes repartent de zéro.</translation>
    </message>
    <message>
        <source>Keep the data on a volume that outlives the container. In Kubernetes, use volumeClaimTemplates.</source>
        <translation>Placez les données sur un volume qui survit au conteneur. Dans Kubernetes, utilisez volumeClaimTemplates.</translation>
    </message>
    <message>
        <source>%1 is the only %2, so none is left without it.</source>
        <translation>%1 est le seul %2. Sans lui, il n&apos;en reste aucun.</translation>
    </message>
    <message>
        <source>Run a second %1 on another machine.</source>
        <translation>Faites tourner un second %1 sur une autre machine.</translation>
    </message>
    <message>
        <source>%1 fail together, so no %2 is left.</source>
        <translation>%1 tombent en panne ensemble, il ne reste donc aucun %2.</translation>
    </message>
    <message>
        <source>Run them on different machines, and in different zones if you have some.</source>
        <translation>Placez-les sur des machines différentes, et dans des zones différentes si vous en avez.</translation>
    </message>
    <message>
        <source>After its restart, %1 does not fire %2 again in time. No other Prometheus sends the alert meanwhile.</source>
        <translation>Après son redémarrage, %1 ne redéclenche pas %2 à temps. Aucun autre Prometheus n&apos;envoie l&apos;alerte entre-temps.</translation>
    </message>
    <message>
        <source>Keep a second Prometheus running until the restarted one fires its alerts again.</source>
        <translation>Laissez tourner un second Prometheus jusqu&apos;à ce que celui qui a redémarré déclenche de nouveau ses alertes.</translation>
    </message>
    <message>
        <source>%1 has the rule %2, but does not scrape %3. Only %4 can fire the alert.</source>
        <translation>%1 a la règle %2, mais ne collecte pas %3. L&apos;alerte ne peut se déclencher que sur %4.</translation>
    </message>
    <message>
        <source>Give all replicas the same jobs and targets.</source>
        <translation>Donnez les mêmes jobs et cibles à tous les réplicas.</translation>
    </message>
    <message>
        <source>%1 does not have the rule %2. Only %3 can fire the alert.</source>
        <translation>%1 n&apos;a pas la règle %2. L&apos;alerte ne peut se déclencher que sur %3.</translation>
    </message>
    <message>
        <source>Give all replicas the same rules.</source>
        <translation>Donnez les mêmes règles à tous les réplicas.</translation>
    </message>
    <message>
        <source>%1 needs at least %2 to fire %3. Its intervals are longer than those of %4.</source>
        <translation>%1 met au moins %2 à déclencher %3. Ses intervalles sont plus longs que ceux de %4.</translation>
    </message>
    <message>
        <source>Give all replicas the same intervals, and their rules the same “for”.</source>
        <translation>Donnez les mêmes intervalles à tous les réplicas, et le même « for » à leurs règles.</translation>
    </message>
    <message>
        <source>%1 waits %2 for an answer from %3. Meanwhile it sends no alerts to the other Alertmanagers.</source>
        <translation>%1 attend %2 une réponse de %3. Pendant ce temps, il n&apos;envoie aucune alerte aux autres Alertmanagers.</translation>
    </message>
    <message>
        <source>Keep the timeout below alertmanagers at 10s.</source>
        <translation>Laissez timeout à 10s sous alertmanagers.</translation>
    </message>
    <message>
        <source>%1 sends its alerts to one address for all Alertmanagers. The alert does not reach %2.</source>
        <translation>%1 envoie ses alertes à une seule adresse pour tous les Alertmanagers. L&apos;alerte n&apos;atteint pas %2.</translation>
    </message>
    <message>
        <source>List each Alertmanager in prometheus.yml.</source>
        <translation>Listez chaque Alertmanager dans prometheus.yml.</translation>
    </message>
    <message>
        <source>%1 cannot deliver alerts to %2: %3.</source>
        <translation>%1 ne peut pas livrer d&apos;alertes à %2 : %3.</translation>
    </message>
    <message>
        <source>Let each Prometheus reach at least two Alertmanagers.</source>
        <translation>Faites en sorte que chaque Prometheus atteigne au moins deux Alertmanagers.</translation>
    </message>
    <message>
        <source>%1 fires the alert, but sends no alerts to %2.</source>
        <translation>%1 déclenche l&apos;alerte, mais n&apos;envoie aucune alerte à %2.</translation>
    </message>
    <message>
        <source>%1 fires %2, but its alert relabelling drops the alert.</source>
        <translation>%1 déclenche %2, mais son relabelling écarte l&apos;alerte.</translation>
    </message>
    <message>
        <source>Let every replica send all its alerts. Alertmanager merges equal ones.</source>
        <translation>Laissez chaque réplica envoyer toutes ses alertes. Alertmanager fusionne celles qui sont identiques.</translation>
    </message>
    <message>
        <source>no failure</source>
        <translation>aucune panne</translation>
    </message>
    <message>
        <source>Tried with this change (%1): it is not enough. %2</source>
        <translation>Essayé avec cette modification (%1) : elle ne suffit pas. %2</translation>
    </message>
    <message>
        <source>The drill ended before it had looked for all causes.</source>
        <translation>Le test de pannes s&apos;est terminé avant d&apos;avoir cherché toutes les causes.</translation>
    </message>
    <message>
        <source>An Alertmanager received the alert, and decided nothing about it.</source>
        <translation>Un Alertmanager a reçu l&apos;alerte et n&apos;a rien décidé à son sujet.</translation>
    </message>
    <message>
        <source>No Prometheus fired the alert.</source>
        <translation>Aucun Prometheus n&apos;a déclenché l&apos;alerte.</translation>
    </message>
    <message>
        <source>The alert fired, and no Alertmanager received it.</source>
        <translation>L&apos;alerte s&apos;est déclenchée, et aucun Alertmanager ne l&apos;a reçue.</translation>
    </message>
    <message>
        <source>The cause is not known.</source>
        <translation>La cause n&apos;est pas connue.</translation>
    </message>
    <message>
        <source>The heartbeat goes on meanwhile, so it hides the failure.</source>
        <translation>Le signal de vie continue pendant ce temps, et masque donc la panne.</translation>
    </message>
    <message>
        <source>No %1 was read. A drill needs both a Prometheus and an Alertmanager.</source>
        <translation>Aucun %1 n&apos;a été lu. Un test de pannes a besoin d&apos;un Prometheus et d&apos;un Alertmanager.</translation>
    </message>
    <message>
        <source>The configuration of %1 was not read. A drill needs that of each server.</source>
        <translation>La configuration de %1 n&apos;a pas été lue. Un test de pannes a besoin de celle de chaque serveur.</translation>
    </message>
    <message>
        <source>The lab has its files and flags from before the first step, with the timing %1.</source>
        <translation>Le labo a ses fichiers et ses options d&apos;avant la première étape, avec le rythme %1.</translation>
    </message>
    <message>
        <source>“docker compose down”, after which the data of %1 are gone.</source>
        <translation>« docker compose down », après quoi les données de %1 sont perdues.</translation>
    </message>
    <message>
        <source>No Prometheus is left, but the heartbeat goes on: an Alertmanager repeats an alert until it expires.</source>
        <translation>Il ne reste aucun Prometheus, mais le signal de vie continue&#xa0;: un Alertmanager répète une alerte jusqu&apos;à son expiration.</translation>
    </message>
    <message>
        <source>An alert expires after four times the interval of its group, or of --rules.alert.resend-delay if that is longer. Keep both at a minute for the heartbeat.</source>
        <translation>Une alerte expire après quatre fois l&apos;intervalle de son groupe, ou --rules.alert.resend-delay s&apos;il est plus long. Gardez les deux à une minute pour le signal de vie.</translation>
    </message>
    <message>
        <source>No server is left that could report the failure. No regular heartbeat arrived before, so nobody misses one.</source>
        <translation>Il ne reste aucun serveur pour signaler la panne. Aucun signal de vie régulier n&apos;arrivait avant, donc personne ne l&apos;attend.</translation>
    </message>
    <message>
        <source>Send an alert that always fires, every minute or so, to an outside service that expects it.</source>
        <translation>Envoyez une alerte toujours active, environ chaque minute, à un service externe qui l&apos;attend.</translation>
    </message>
    <message>
        <source>No running Prometheus scrapes %1, so no rule can see that it is gone.</source>
        <translation>Aucun Prometheus en marche ne collecte %1, donc aucune règle ne peut voir qu&apos;il manque.</translation>
    </message>
    <message>
        <source>Let each Prometheus scrape all servers by their own addresses, and alert on up == 0.</source>
        <translation>Faites collecter tous les serveurs à leur propre adresse par chaque Prometheus, et alertez sur up == 0.</translation>
    </message>
    <message>
        <source>%1 is pending after %2, and then waits for its “for” of %3.</source>
        <translation>%1 est en attente après %2, puis attend son « for » de %3.</translation>
    </message>
    <message>
        <source>%1 sees that its requests to %2 fail, but no rule fires for that.</source>
        <translation>%1 voit que ses requêtes vers %2 échouent, mais aucune règle ne se déclenche pour cela.</translation>
    </message>
    <message>
        <source>Scrape the servers, and add an alert with the expression %1.</source>
        <translation>Collectez les serveurs, et ajoutez une alerte avec l&apos;expression %1.</translation>
    </message>
    <message>
        <source>Fires here for lack of the real metrics.</source>
        <translation>Se déclenche ici faute des vraies métriques.</translation>
    </message>
    <message>
        <source>Each stand-in for a target has the series whose absence these alerts report, with the value 1: %1.</source>
        <translation>Chaque doublure d&apos;une cible a, avec la valeur 1, les séries dont ces alertes signalent l&apos;absence : %1.</translation>
    </message>
    <message>
        <source>These alerts fire here for lack of the real metrics, so they are silenced: %1. They can still delay other alerts of their group.</source>
        <translation>Ces alertes se déclenchent ici faute des vraies métriques, elles ont donc un silence : %1. Elles peuvent quand même retarder d&apos;autres alertes de leur groupe.</translation>
    </message>
    <message>
        <source>These alerts may fire here before the first scrape, so they are silenced at first: %1.</source>
        <translation>Ces alertes peuvent se déclencher ici avant la première collecte, elles ont donc d&apos;abord un silence : %1.</translation>
    </message>
    <message>
        <source>Without a volume: %1. Here each restart replaces the container, and loses its data.</source>
        <translation>Sans volume : %1. Ici, chaque redémarrage remplace le conteneur et perd ses données.</translation>
    </message>
    <message>
        <source>These may share a machine, because nothing requires separate ones: %1.</source>
        <translation>Ceux-ci peuvent partager une machine, car rien n&apos;exige des machines distinctes : %1.</translation>
    </message>
    <message>
        <source>A scheduler chooses the machines. HA Lab assumes %1, and lets servers share them where your files allow it.</source>
        <translation>Un ordonnanceur choisit les machines. HA Lab suppose %1, et y regroupe les serveurs quand vos fichiers le permettent.</translation>
    </message>
    <message>
        <source>Your files spread servers over zones, but name none. HA Lab assumes %1.</source>
        <translation>Vos fichiers répartissent les serveurs sur des zones, sans en nommer aucune. HA Lab suppose %1.</translation>
    </message>
    <message>
        <source>It is not known whether these are different machines: %1. Here they are.</source>
        <translation>On ne sait pas si ces machines sont distinctes : %1. Ici, elles le sont.</translation>
    </message>
    <message>
        <source>The machine is not known of %1. Here no other node fails with it.</source>
        <translation>La machine de %1 n&apos;est pas connue. Ici, aucun autre nœud ne tombe en panne avec elle.</translation>
    </message>
    <message>
        <source>It is not known whether the data of %1 outlast a restart. Here they do.</source>
        <translation>On ne sait pas si les données de %1 survivent à un redémarrage. Ici, elles sont conservées.</translation>
    </message>
    <message>
        <source>%1: The lab does not show this fault: %2</source>
        <translation>%1 : le lab ne montre pas ce défaut : %2</translation>
    </message>
    <message>
        <source>%1: HA Lab cannot tell which Alertmanagers this entry finds. Here it sends no alerts.</source>
        <translation>%1 : HA Lab ne peut pas dire quels Alertmanagers cette entrée trouve. Ici, elle n&apos;envoie aucune alerte.</translation>
    </message>
    <message>
        <source>%1: HA Lab cannot tell exactly where this entry sends which alerts. Here they go to: %2.</source>
        <translation>%1 : HA Lab ne peut pas dire exactement où cette entrée envoie quelles alertes. Ici, elles vont à : %2.</translation>
    </message>
    <message>
        <source>Kubernetes removes a deleted pod from the targets. A stopped node stays a target here, with up equal to 0.</source>
        <translation>Kubernetes retire des cibles un pod supprimé. Un nœud arrêté reste ici une cible, avec up égal à 0.</translation>
    </message>
    <message>
        <source>These jobs and monitors find their targets in Kubernetes, so they are left out: %1.</source>
        <translation>Ces jobs et moniteurs trouvent leurs cibles dans Kubernetes, ils sont donc omis : %1.</translation>
    </message>
    <message>
        <source>The rules cannot be loaded as they are written. Here the alerts have no annotations, and recording rules and rules with placeholders are left out.</source>
        <translation>Les règles ne peuvent pas être chargées telles quelles. Ici, les alertes n&apos;ont pas d&apos;annotations, et les règles d&apos;enregistrement et celles à variables sont omises.</translation>
    </message>
    <message>
        <source>Remote write and the Thanos sidecar are left out.</source>
        <translation>Le remote write et le sidecar Thanos sont omis.</translation>
    </message>
    <message>
        <source>%1 has no effect here, because the lab&apos;s program does not support it.</source>
        <translation>%1 n&apos;a pas d&apos;effet ici, car le programme du lab ne le prend pas en charge.</translation>
    </message>
    <message>
        <source>%1 runs as %2 here, because %3 refuses its files: %4</source>
        <translation>%1 tourne ici en %2, car %3 refuse ses fichiers : %4</translation>
    </message>
    <message>
        <source>The release of %1 is not known. Here it runs as %2.</source>
        <translation>La version de %1 n&apos;est pas connue. Ici, il tourne en %2.</translation>
    </message>
    <message>
        <source>You run %1 %2. Here it runs as %3.</source>
        <translation>Vous utilisez %1 %2. Ici, il tourne en %3.</translation>
    </message>
    <message>
        <source>The image %1 does not run here. The lab&apos;s own %2 takes its place.</source>
        <translation>L&apos;image %1 ne tourne pas ici. Le %2 du lab prend sa place.</translation>
    </message>
    <message>
        <source>The nodes use no TLS and no passwords, so --web.config.file has no effect.</source>
        <translation>Les nœuds n&apos;utilisent ni TLS ni mots de passe, --web.config.file n&apos;a donc pas d&apos;effet.</translation>
    </message>
    <message>
        <source>The flag --%1 is left out, because the lab&apos;s %2 does not accept it.</source>
        <translation>L&apos;option --%1 est omise, car le %2 du lab ne l&apos;accepte pas.</translation>
    </message>
    <message>
        <source>The variable %1 in the address of a receiver has no value here. It leads to a stand-in.</source>
        <translation>La variable %1 dans l&apos;adresse d&apos;un destinataire n&apos;a pas de valeur ici. Elle mène à une doublure.</translation>
    </message>
    <message>
        <source>This file is a template. Check the file that is made of it.</source>
        <translation>Ce fichier est un modèle. Vérifiez le fichier qui en est produit.</translation>
    </message>
    <message numerus="yes">
        <source>%n target|%n targets</source>
        <translation>
            <numerusform>%n cible</numerusform>
            <numerusform>%n cibles</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 stands in for %2. It accepts everything, and nothing leaves this machine.</source>
        <translation>%1 remplace %2. Il accepte tout, et rien ne quitte cette machine.</translation>
    </message>
    <message>
        <source>Stand-ins have no certificates, so nodes connect to them without TLS.</source>
        <translation>Les doublures n&apos;ont pas de certificats, les nœuds s&apos;y connectent donc sans TLS.</translation>
    </message>
    <message>
        <source>%1 of the job %2</source>
        <translation>%1 du job %2</translation>
    </message>
    <message>
        <source>%1 of other jobs</source>
        <translation>%1 d&apos;autres jobs</translation>
    </message>
    <message>
        <source>It is not known which server “%1” is. Here it leads to %2.</source>
        <translation>On ne sait pas quel serveur est « %1 ». Ici, cette adresse mène à %2.</translation>
    </message>
    <message>
        <source>%1 stands in for the load balancer at %2.</source>
        <translation>%1 remplace le répartiteur de charge à %2.</translation>
    </message>
    <message>
        <source>%1: Prometheus finds Alertmanagers by %2, which finds nobody here. To send alerts, list the Alertmanagers there.</source>
        <translation>%1 : Prometheus trouve les Alertmanagers par %2, qui ne trouve personne ici. Pour envoyer des alertes, listez-y les Alertmanagers.</translation>
    </message>
    <message>
        <source>The job %1 has %2 targets. Only the first %3 answer here.</source>
        <translation>Le job %1 a %2 cibles. Seules les %3 premières répondent ici.</translation>
    </message>
    <message>
        <source>Service discovery finds nothing here, so these jobs miss their targets: %1.</source>
        <translation>La découverte de services ne trouve rien ici, ces jobs n&apos;ont donc pas leurs cibles : %1.</translation>
    </message>
    <message>
        <source>%1 stores no samples here, so they wait in the queue of Prometheus.</source>
        <translation>%1 ne stocke pas d&apos;échantillons ici, ils attendent donc dans la file de Prometheus.</translation>
    </message>
    <message>
        <source>The peers of the Alertmanagers are not known. Here they form one cluster.</source>
        <translation>Les pairs des Alertmanagers ne sont pas connus. Ici, ils forment un seul cluster.</translation>
    </message>
    <message>
        <source>The peer %1 is left out, because it is not in your files.</source>
        <translation>Le pair %1 est omis, car il n&apos;est pas dans vos fichiers.</translation>
    </message>
    <message>
        <source>Nobody answers at the peer %1 in your deployment, so it is left out.</source>
        <translation>Personne ne répond au pair %1 dans votre déploiement, il est donc omis.</translation>
    </message>
    <message>
        <source>%1: Peers cannot reach the gossip port of %2, so their links to it are cut here.</source>
        <translation>%1 : les pairs n&apos;atteignent pas le port de gossip de %2, leurs liens vers lui sont donc coupés ici.</translation>
    </message>
    <message>
        <source>%1: The gossip port of %2 is closed for UDP, so links to it lose all UDP packets here.</source>
        <translation>%1 : le port de gossip de %2 est fermé pour UDP, les liens vers lui perdent donc ici tous les paquets UDP.</translation>
    </message>
    <message>
        <source>%1: Nobody answers at %2 in your deployment, and nobody does here.</source>
        <translation>%1 : personne ne répond à %2 dans votre déploiement, et ici non plus.</translation>
    </message>
    <message>
        <source>%1: Nobody answers at %2 in your deployment, but a node does here.</source>
        <translation>%1 : personne ne répond à %2 dans votre déploiement, mais un nœud y répond ici.</translation>
    </message>
    <message>
        <source>“%1” is not an address, so nobody answers there.</source>
        <translation>« %1 » n&apos;est pas une adresse, personne n&apos;y répond donc.</translation>
    </message>
    <message>
        <source>%1 Alertmanagers use %2, because your files do not say how many you have.</source>
        <translation>%1 Alertmanagers utilisent %2, car vos fichiers ne disent pas combien vous en avez.</translation>
    </message>
    <message>
        <source>%1 servers use %2, because your files name that many.</source>
        <translation>%1 serveurs utilisent %2, car vos fichiers en nomment autant.</translation>
    </message>
    <message>
        <source>%1 does not see all the others.</source>
        <translation>%1 ne voit pas tous les autres.</translation>
    </message>
    <message>
        <source>These targets are down: %1.</source>
        <translation>Ces cibles sont down : %1.</translation>
    </message>
    <message>
        <source>%1 does not scrape %2.</source>
        <translation>%1 ne collecte pas %2.</translation>
    </message>
    <message>
        <source>%1 goes to the receiver %2.</source>
        <translation>%1 va au destinataire %2.</translation>
    </message>
    <message>
        <source>No notification for %1 comes within %2.</source>
        <translation>Aucune notification pour %1 n&apos;arrive en %2.</translation>
    </message>
    <message>
        <source>No notification came before.</source>
        <translation>Aucune notification n&apos;est arrivée avant.</translation>
    </message>
    <message>
        <source>Look at send_resolved of the receiver %1.</source>
        <translation>Regardez send_resolved du destinataire %1.</translation>
    </message>
    <message>
        <source>It goes to the receiver %1, with pauses of up to %2.</source>
        <translation>Il va au destinataire %1, avec des pauses allant jusqu&apos;à %2.</translation>
    </message>
    <message>
        <source>It goes to the receiver %1. The next one does not come within %2.</source>
        <translation>Il va au destinataire %1. Le suivant n&apos;arrive pas en %2.</translation>
    </message>
    <message>
        <source>These files do not contain all the servers that it needs.</source>
        <translation>Ces fichiers ne contiennent pas tous les serveurs nécessaires.</translation>
    </message>
    <message>
        <source>A server does not start.</source>
        <translation>Un serveur ne démarre pas.</translation>
    </message>
    <message>
        <source>The trial was ended.</source>
        <translation>L&apos;essai a été interrompu.</translation>
    </message>
    <message>
        <source>The servers of HA Lab refuse a file: %1</source>
        <translation>Les serveurs de HA Lab refusent un fichier : %1</translation>
    </message>
    <message>
        <source>HA Lab finds %1 of the %2 servers when it reads these files back.</source>
        <translation>HA Lab trouve %1 des %2 serveurs en relisant ces fichiers.</translation>
    </message>
    <message>
        <source>The repair does not fit %1.</source>
        <translation>La correction ne s&apos;applique pas à %1.</translation>
    </message>
    <message>
        <source>This is no zip, or it is damaged or incomplete.</source>
        <translation>Ce n&apos;est pas un zip, ou il est endommagé ou incomplet.</translation>
    </message>
    <message>
        <source>Unpack it yourself, and open the folder.</source>
        <translation>Décompressez-le vous-même, puis ouvrez le dossier.</translation>
    </message>
    <message>
        <source>A name in this zip leads out of its folder, or has control characters.</source>
        <translation>Un nom de ce zip mène hors de son dossier, ou contient des caractères de contrôle.</translation>
    </message>
    <message>
        <source>This zip has more than %1 files.</source>
        <translation>Ce zip contient plus de %1 fichiers.</translation>
    </message>
    <message>
        <source>This zip is encrypted.</source>
        <translation>Ce zip est chiffré.</translation>
    </message>
    <message>
        <source>This zip is not compressed with deflate.</source>
        <translation>Ce zip n&apos;est pas compressé avec deflate.</translation>
    </message>
    <message>
        <source>The files in this zip are larger than %1 MiB.</source>
        <translation>Les fichiers de ce zip dépassent %1 Mio.</translation>
    </message>
    <message>
        <source>This zip has %1 twice.</source>
        <translation>Ce zip contient deux fois %1.</translation>
    </message>
    <message>
        <source>%2 does not fire if a target of the job %1 disappears from service discovery.</source>
        <translation>%2 ne se déclenche pas si une cible du job %1 disparaît de la découverte de services.</translation>
    </message>
    <message>
        <source>One missed scrape can make %1 fire. Its `for` is %2, and the scrape interval is %3.</source>
        <translation>Une seule collecte manquée peut déclencher %1. Son `for` est de %2, et l&apos;intervalle de collecte est de %3.</translation>
    </message>
    <message>
        <source>A single sample can make %1 fire. Its `for` is %2, and the scrape interval is %3.</source>
        <translation>Une seule mesure peut déclencher %1. Son `for` est de %2, et l&apos;intervalle de collecte est de %3.</translation>
    </message>
    <message>
        <source>The job %1 is scraped every %2. One missed scrape leaves a gap, because queries only look back %3.</source>
        <translation>Le job %1 est collecté toutes les %2. Une collecte manquée laisse un trou, car les requêtes ne remontent que de %3.</translation>
    </message>
    <message>
        <source>The rule file %1 does not exist, so its alerts never fire.</source>
        <translation>Le fichier de règles %1 n&apos;existe pas : ses alertes ne se déclenchent jamais.</translation>
    </message>
    <message>
        <source>No rule file matches %1, so Prometheus loads no alerts from there.</source>
        <translation>Aucun fichier de règles ne correspond à %1 : Prometheus n&apos;en charge aucune alerte.</translation>
    </message>
    <message>
        <source>The label %1 of %2 contains the alert&apos;s value. Each new value is a new alert, and replicas send different ones.</source>
        <translation>Le label %1 de %2 contient la valeur de l&apos;alerte. Chaque nouvelle valeur est une nouvelle alerte, et les réplicas en envoient de différentes.</translation>
    </message>
    <message>
        <source>List the expected targets in static_configs, or add an alert for missing ones: count(up{job=&quot;…&quot;}) &lt; 2 or absent(up{job=&quot;…&quot;}).</source>
        <translation>Listez les cibles attendues dans static_configs, ou ajoutez une alerte pour celles qui manquent : count(up{job=&quot;…&quot;}) &lt; 2 or absent(up{job=&quot;…&quot;}).</translation>
    </message>
    <message>
        <source>Set `for` to at least two scrape intervals. If an alert keeps coming and going, add keep_firing_for.</source>
        <translation>Réglez `for` sur au moins deux intervalles de collecte. Si une alerte va et vient sans cesse, ajoutez keep_firing_for.</translation>
    </message>
    <message>
        <source>Move the value to an annotation.</source>
        <translation>Déplacez la valeur dans une annotation.</translation>
    </message>
    <message>
        <source>Write the path relative to prometheus.yml, and check that the file is mounted.</source>
        <translation>Écrivez le chemin relatif à prometheus.yml, et vérifiez que le fichier est monté.</translation>
    </message>
    <message>
        <source>The image has no fixed release. HA Lab takes it for the newest one.</source>
        <translation>L&apos;image n&apos;a pas de version fixe. HA Lab suppose la plus récente.</translation>
    </message>
    <message>
        <source>The release is not known.</source>
        <translation>La version n&apos;est pas connue.</translation>
    </message>
    <message>
        <source>HA Lab does not know %1.</source>
        <translation>HA Lab ne connaît pas %1.</translation>
    </message>
    <message>
        <source>HA Lab reads the files of %1 as release %2 does.</source>
        <translation>HA Lab lit les fichiers de %1 comme la version %2.</translation>
    </message>
    <message>
        <source>It is not known where the data is kept.</source>
        <translation>L&apos;emplacement des données n&apos;est pas connu.</translation>
    </message>
    <message>
        <source>It is not known whether the pods are kept apart and protected from eviction.</source>
        <translation>On ne sait pas si les pods sont séparés et protégés contre l&apos;éviction.</translation>
    </message>
    <message>
        <source>No other server was taken for its replica, so it was compared with none.</source>
        <translation>Aucun autre serveur n&apos;a été pris pour son réplica, donc il n&apos;a été comparé à aucun.</translation>
    </message>
    <message>
        <source>It is not known which server answers at %1.</source>
        <translation>On ne sait pas quel serveur répond à %1.</translation>
    </message>
    <message>
        <source>A rule in alert_relabel_configs is not understood.</source>
        <translation>Une règle de alert_relabel_configs n&apos;a pas été comprise.</translation>
    </message>
    <message>
        <source>The value of an external label is not known.</source>
        <translation>La valeur d&apos;un label externe n&apos;est pas connue.</translation>
    </message>
    <message>
        <source>Service discovery or relabelling decides which Alertmanagers get the alerts.</source>
        <translation>La découverte de services ou le relabeling décide quels Alertmanagers reçoivent les alertes.</translation>
    </message>
    <message>
        <source>Service discovery decides which targets are scraped.</source>
        <translation>La découverte de services décide quelles cibles sont collectées.</translation>
    </message>
    <message>
        <source>The expression of %1 is not understood.</source>
        <translation>L&apos;expression de %1 n&apos;a pas été comprise.</translation>
    </message>
    <message>
        <source>The matchers of a route are not understood.</source>
        <translation>Les matchers d&apos;une route n&apos;ont pas été compris.</translation>
    </message>
    <message>
        <source>%1 were checked as replicas of each other.</source>
        <translation>%1 ont été vérifiés comme réplicas les uns des autres.</translation>
    </message>
    <message>
        <source>%1 were checked as one cluster.</source>
        <translation>%1 ont été vérifiés comme un seul cluster.</translation>
    </message>
    <message>
        <source>Rules that could not be applied in full: %1.</source>
        <translation>Règles qui n&apos;ont pas pu être appliquées entièrement : %1.</translation>
    </message>
    <message>
        <source>Opsgenie is switched off on 5 April 2027. From then on, notifications of the receiver %1 fail.</source>
        <translation>Opsgenie sera arrêté le 5 avril 2027. À partir de cette date, les notifications du récepteur %1 échoueront.</translation>
    </message>
    <message>
        <source>Microsoft has switched off the webhooks that msteams_configs uses. Notifications of the receiver %1 fail.</source>
        <translation>Microsoft a arrêté les webhooks qu&apos;utilise msteams_configs. Les notifications du récepteur %1 échouent.</translation>
    </message>
    <message>
        <source>In Jira Service Management, create a Prometheus integration. Then set its key as api_key, and api_url: https://api.atlassian.com/jsm/ops/integration/</source>
        <translation>Dans Jira Service Management, créez une intégration Prometheus. Indiquez ensuite sa clé dans api_key, et api_url: https://api.atlassian.com/jsm/ops/integration/</translation>
    </message>
    <message>
        <source>In Teams, create a workflow that posts webhook requests to a channel. Then use its address in msteamsv2_configs, which Alertmanager has since 0.28.</source>
        <translation>Dans Teams, créez un workflow qui publie les requêtes de webhook dans un canal. Indiquez ensuite son adresse dans msteamsv2_configs, disponible depuis Alertmanager 0.28.</translation>
    </message>
    <message>
        <source>Peers on other machines cannot reach %1, because its gossip port %2 is not published. Each side sends every notification.</source>
        <translation>Les pairs des autres machines ne peuvent pas joindre %1, car son port de gossip %2 n&apos;est pas publié. Chaque côté envoie toutes les notifications.</translation>
    </message>
    <message>
        <source>Publish the port for TCP and UDP: %1:%2 and %3:%4/udp.</source>
        <translation>Publiez le port en TCP et en UDP : %1:%2 et %3:%4/udp.</translation>
    </message>
    <message>
        <source>%1 and %2 are not connected, so each of them sends every notification.</source>
        <translation>%1 et %2 ne sont pas connectés, donc chacun envoie toutes les notifications.</translation>
    </message>
    <message>
        <source>Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:%1 for each of them.</source>
        <translation>Donnez à chaque Alertmanager la même liste de pairs, avec un --cluster.peer=NOM:%1 pour chacun.</translation>
    </message>
    <message>
        <source>%1 This NetworkPolicy does not let them reach each other on port %2.</source>
        <translation>%1 Cette NetworkPolicy les empêche de se joindre sur le port %2.</translation>
    </message>
    <message>
        <source>In the policy, allow port %1 for TCP and UDP between the Alertmanager pods.</source>
        <translation>Dans la policy, autorisez le port %1 en TCP et en UDP entre les pods Alertmanager.</translation>
    </message>
    <message>
        <source>%1 %3 finds no peer at %2.</source>
        <translation>%1 %3 ne trouve aucun pair à l&apos;adresse %2.</translation>
    </message>
    <message>
        <source>%2 cannot find its peer %1, because these files contain no such server.</source>
        <translation>%2 ne trouve pas son pair %1, car ces fichiers ne contiennent aucun serveur de ce nom.</translation>
    </message>
    <message>
        <source>The gossip port of %1 is open for %2 only. The cluster may look healthy, but notifications arrive twice.</source>
        <translation>Le port de gossip de %1 n&apos;est ouvert qu&apos;en %2. Le cluster peut sembler sain, mais les notifications arrivent deux fois.</translation>
    </message>
    <message>
        <source>Open port %1 for both TCP and UDP. With --cluster.tls-config, TCP is enough.</source>
        <translation>Ouvrez le port %1 en TCP et en UDP. Avec --cluster.tls-config, TCP suffit.</translation>
    </message>
    <message>
        <source>Gossip is switched off on %1, so notifications arrive twice.</source>
        <translation>Le gossip est désactivé sur %1, donc les notifications arrivent deux fois.</translation>
    </message>
    <message>
        <source>Only the last %1 takes effect, because a YAML map can contain each key only once.</source>
        <translation>Seul le dernier %1 est pris en compte, car une table YAML ne peut contenir chaque clé qu&apos;une fois.</translation>
    </message>
    <message>
        <source>Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:9094 for each of them.</source>
        <translation>Donnez à chaque Alertmanager la même liste de pairs, avec un --cluster.peer=NOM:9094 pour chacun.</translation>
    </message>
    <message>
        <source>Open port 9094 for both TCP and UDP. With --cluster.tls-config, TCP is enough.</source>
        <translation>Ouvrez le port 9094 en TCP et en UDP. Avec --cluster.tls-config, TCP suffit.</translation>
    </message>
    <message>
        <source>Remove the empty --cluster.listen-address.</source>
        <translation>Supprimez l&apos;option --cluster.listen-address vide.</translation>
    </message>
    <message>
        <source>Use the chart&apos;s own setting for replicas or peers, or a setting that takes a list.</source>
        <translation>Utilisez le réglage du chart pour les réplicas ou les pairs, ou un réglage qui accepte une liste.</translation>
    </message>
    <message>
        <source>Add the name to /etc/hosts, or use the IP address. In Kubernetes, use a headless Service with publishNotReadyAddresses.</source>
        <translation>Ajoutez le nom à /etc/hosts, ou utilisez l&apos;adresse IP. Dans Kubernetes, utilisez un Service headless avec publishNotReadyAddresses.</translation>
    </message>
    <message>
        <source>There is no heartbeat alert. If the whole monitoring fails, nobody is notified.</source>
        <translation>Il n&apos;y a pas d&apos;alerte de battement de cœur. Si toute la supervision tombe, personne n&apos;est prévenu.</translation>
    </message>
    <message>
        <source>The heartbeat alert %1 goes to the receiver %2, which notifies nobody.</source>
        <translation>L&apos;alerte de battement de cœur %1 va au destinataire %2, qui ne prévient personne.</translation>
    </message>
    <message>
        <source>The heartbeat alert %1 is only sent every %2. A failure would be noticed just as late.</source>
        <translation>L&apos;alerte de battement de cœur %1 n&apos;est envoyée que toutes les %2. Une panne serait remarquée tout aussi tard.</translation>
    </message>
    <message>
        <source>Add an alert called Watchdog with expr: vector(1). Send it to an external service that warns you when the notifications stop.</source>
        <translation>Ajoutez une alerte nommée Watchdog avec expr: vector(1). Envoyez-la à un service externe qui vous prévient quand les notifications s&apos;arrêtent.</translation>
    </message>
    <message>
        <source>Give the heartbeat alert its own route to a heartbeat service, with repeat_interval: 5m.</source>
        <translation>Donnez à cette alerte sa propre route vers un service de battement de cœur, avec repeat_interval: 5m.</translation>
    </message>
    <message>
        <source>In a Swarm, let a shell find the address: set entrypoint: [/bin/sh, -c], and add --cluster.advertise-address=$$(hostname -i):%1 to the command.</source>
        <translation>Dans un Swarm, laissez un shell trouver l&apos;adresse : mettez entrypoint: [/bin/sh, -c], et ajoutez à la commande --cluster.advertise-address=$$(hostname -i):%1.</translation>
    </message>
    <message>
        <source>Add --cluster.advertise-address=ADDRESS:%1, with an address that the peers can reach. In Kubernetes, use $(POD_IP).</source>
        <translation>Ajoutez --cluster.advertise-address=ADRESSE:%1, avec une adresse que les pairs peuvent joindre. Dans Kubernetes, utilisez $(POD_IP).</translation>
    </message>
    <message>
        <source>%1 does not advertise an address that its peers can use, so they lose contact with it.</source>
        <translation>%1 n&apos;annonce pas d&apos;adresse où ses pairs peuvent le joindre, donc ils perdent le contact.</translation>
    </message>
    <message>
        <source>%1 is a host name, but Alertmanager needs an IP address here. It will not start.</source>
        <translation>%1 est un nom d&apos;hôte, mais Alertmanager a besoin ici d&apos;une adresse IP. Il ne démarrera pas.</translation>
    </message>
    <message>
        <source>This is not the address of a machine.</source>
        <translation>Ce n&apos;est pas l&apos;adresse d&apos;une machine.</translation>
    </message>
    <message>
        <source>Each machine finds only itself there.</source>
        <translation>Chaque machine n&apos;y trouve qu&apos;elle-même.</translation>
    </message>
    <message>
        <source>This is its web port. It gossips on port %1.</source>
        <translation>C&apos;est son port web. Le gossip passe par le port %1.</translation>
    </message>
    <message>
        <source>It gossips on port %1.</source>
        <translation>Le gossip passe par le port %1.</translation>
    </message>
    <message>
        <source>%1 advertises %2, which only peers on the same computer can reach.</source>
        <translation>%1 annonce %2, que seuls les pairs du même ordinateur peuvent joindre.</translation>
    </message>
    <message>
        <source>%1 advertises %2 to its peers, but they cannot reach it there. %3</source>
        <translation>%1 annonce %2 à ses pairs, mais ils ne peuvent pas l&apos;y joindre. %3</translation>
    </message>
    <message>
        <source>This cluster tries to reconnect to lost pods for six hours, and another pod may get their IP address.</source>
        <translation>Ce cluster tente de joindre les pods perdus pendant six heures, et un autre pod peut recevoir leur adresse IP.</translation>
    </message>
    <message>
        <source>This cluster has no label that keeps others out.</source>
        <translation>Ce cluster n&apos;a pas de label qui tienne les autres à l&apos;écart.</translation>
    </message>
    <message>
        <source>Another team&apos;s Alertmanager may join this cluster by accident. %1</source>
        <translation>L&apos;Alertmanager d&apos;une autre équipe peut rejoindre ce cluster par accident. %1</translation>
    </message>
    <message>
        <source>Add --cluster.reconnect-timeout=5m.</source>
        <translation>Ajoutez --cluster.reconnect-timeout=5m.</translation>
    </message>
    <message>
        <source>%1 and %2 have different cluster labels, so they ignore each other and notifications arrive twice.</source>
        <translation>%1 et %2 ont des labels de cluster différents : ils s&apos;ignorent, et les notifications arrivent deux fois.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same peer name %3, so they do not connect and notifications arrive twice.</source>
        <translation>%1 et %2 ont le même nom de pair %3 : ils ne se connectent pas, et les notifications arrivent deux fois.</translation>
    </message>
    <message>
        <source>Add --cluster.advertise-address=ADDRESS:9094, with an address that the peers can reach. In Kubernetes, use $(POD_IP).</source>
        <translation>Ajoutez --cluster.advertise-address=ADRESSE:9094, avec une adresse que les pairs peuvent joindre. Dans Kubernetes, utilisez $(POD_IP).</translation>
    </message>
    <message>
        <source>Use the IP address.</source>
        <translation>Utilisez l&apos;adresse IP.</translation>
    </message>
    <message>
        <source>Advertise the IP address of the machine or pod, and the port of --cluster.listen-address. The default is 9094.</source>
        <translation>Annoncez l&apos;adresse IP de la machine ou du pod, et le port de --cluster.listen-address. Par défaut, c&apos;est 9094.</translation>
    </message>
    <message>
        <source>Add --cluster.label=NAMESPACE/NAME and --cluster.reconnect-timeout=5m.</source>
        <translation>Ajoutez --cluster.label=NAMESPACE/NOM et --cluster.reconnect-timeout=5m.</translation>
    </message>
    <message>
        <source>Give all Alertmanagers of the cluster the same --cluster.label, and change it on all of them at once.</source>
        <translation>Donnez à tous les Alertmanagers du cluster le même --cluster.label, et changez-le partout en même temps.</translation>
    </message>
    <message>
        <source>Use the name of the pod or machine, or remove --cluster.peer-name.</source>
        <translation>Utilisez le nom du pod ou de la machine, ou supprimez --cluster.peer-name.</translation>
    </message>
    <message>
        <source>This is not certain: %1</source>
        <translation>Ce n&apos;est pas certain : %1</translation>
    </message>
    <message>
        <source>%1 is %2 on %3 but %4 on %5. The time of a notification depends on which of them sends it.</source>
        <translation>%1 vaut %2 sur %3, mais %4 sur %5. L&apos;heure d&apos;une notification dépend de celui des deux qui l&apos;envoie.</translation>
    </message>
    <message>
        <source>%1 and %2 have different routes or receivers, so both send the same notifications.</source>
        <translation>%1 et %2 ont des routes ou des destinataires différents, donc tous deux envoient les mêmes notifications.</translation>
    </message>
    <message>
        <source>The repeat_interval is %1, but the notification repeats after %2. Alertmanager only remembers it that long.</source>
        <translation>Le repeat_interval est de %1, mais la notification se répète après %2. Alertmanager ne s&apos;en souvient pas plus longtemps.</translation>
    </message>
    <message>
        <source>A receiver that takes longer than %1 to answer gets the notification twice.</source>
        <translation>Un destinataire qui met plus de %1 à répondre reçoit la notification deux fois.</translation>
    </message>
    <message>
        <source>Use the same file for all Alertmanagers, and reload all of them after a change. This query detects differences: count(count_values(&quot;h&quot;, alertmanager_config_hash)) &gt; 1.</source>
        <translation>Utilisez le même fichier pour tous les Alertmanagers, et rechargez-les tous après un changement. Cette requête détecte les différences : count(count_values(&quot;h&quot;, alertmanager_config_hash)) &gt; 1.</translation>
    </message>
    <message>
        <source>Use a shorter repeat_interval or a longer --data.retention.</source>
        <translation>Utilisez un repeat_interval plus court ou un --data.retention plus long.</translation>
    </message>
    <message>
        <source>Keep --cluster.peer-timeout at 15s, or increase it for slow receivers. Receivers should accept duplicates: if one fails for longer, every Alertmanager notifies it.</source>
        <translation>Gardez --cluster.peer-timeout à 15s, ou augmentez-le pour les destinataires lents. Un destinataire doit accepter les doublons : s&apos;il reste en panne plus longtemps, chaque Alertmanager le notifie.</translation>
    </message>
    <message>
        <source>The alert %1 exists on %2 but not on %4. If %3 fails, the alert cannot fire.</source>
        <translation>L&apos;alerte %1 existe sur %2, mais pas sur %4. Si %3 tombe, elle ne peut pas se déclencher.</translation>
    </message>
    <message>
        <source>The alert %1 is different on %2 and %3. It may fire on only one of them.</source>
        <translation>L&apos;alerte %1 est différente sur %2 et %3. Elle peut ne se déclencher que sur l&apos;un des deux.</translation>
    </message>
    <message>
        <source>%1 have different scrape or evaluation intervals. Alerts may fire at different times.</source>
        <translation>%1 ont des intervalles de collecte ou d&apos;évaluation différents. Les alertes peuvent se déclencher à des moments différents.</translation>
    </message>
    <message>
        <source>%1 have different recording rules. Alerts that use them may fire on only one server.</source>
        <translation>%1 ont des règles d&apos;enregistrement différentes. Les alertes qui s&apos;en servent peuvent ne se déclencher que sur un serveur.</translation>
    </message>
    <message>
        <source>%1 differ in the scrape job %2. Some alerts may fire on only one server.</source>
        <translation>%1 diffèrent par le job de collecte %2. Certaines alertes peuvent ne se déclencher que sur un serveur.</translation>
    </message>
    <message>
        <source>%1 drops the alert %2 by alert_relabel_configs. If %3 fails, nobody is notified of it.</source>
        <translation>%1 écarte l&apos;alerte %2 par alert_relabel_configs. Si %3 tombe, personne n&apos;en est notifié.</translation>
    </message>
    <message>
        <source>No other server scrapes %1, so nobody would notice a failure there.</source>
        <translation>Aucun autre serveur ne collecte %1, donc personne n&apos;y remarquerait une panne.</translation>
    </message>
    <message>
        <source>If %1 stops, no alert fires.</source>
        <translation>Si %1 s&apos;arrête, aucune alerte ne se déclenche.</translation>
    </message>
    <message>
        <source>If one of %1 stops, no alert fires.</source>
        <translation>Si l&apos;un de %1 s&apos;arrête, aucune alerte ne se déclenche.</translation>
    </message>
    <message>
        <source>Use the same configuration and rule files on all of them.</source>
        <translation>Utilisez partout les mêmes fichiers de configuration et de règles.</translation>
    </message>
    <message>
        <source>Add all servers as targets to every Prometheus, with an alert on up == 0.</source>
        <translation>Ajoutez tous les serveurs comme cibles à chaque Prometheus, avec une alerte sur up == 0.</translation>
    </message>
    <message>
        <source>Add an alert on up == 0 for the job that scrapes these servers.</source>
        <translation>Ajoutez une alerte sur up == 0 pour le job qui collecte ces serveurs.</translation>
    </message>
    <message>
        <source>both %1</source>
        <translation>les deux %1</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>tous les %1</translation>
    </message>
    <message>
        <source>%1 run on the machine “%2”. If it fails, you lose all of them at once.</source>
        <translation>%1 tournent sur la machine « %2 ». Si elle tombe en panne, vous les perdez tous à la fois.</translation>
    </message>
    <message>
        <source>%1 run on this machine. If it fails, you lose all of them at once.</source>
        <translation>%1 tournent sur cette machine. Si elle tombe, vous les perdez tous à la fois.</translation>
    </message>
    <message>
        <source>%1 run in the zone “%2”. If it fails, you lose all of them at once.</source>
        <translation>%1 tournent dans la zone « %2 ». Si elle tombe en panne, vous les perdez tous à la fois.</translation>
    </message>
    <message>
        <source>The two %1 pods</source>
        <translation>Les deux pods %1</translation>
    </message>
    <message>
        <source>The %1 pods</source>
        <translation>Les pods %1</translation>
    </message>
    <message>
        <source>%1 may run on the same node, because separate nodes are preferred but not required.</source>
        <translation>%1 peuvent tourner sur le même nœud, car des nœuds séparés sont préférés, mais pas exigés.</translation>
    </message>
    <message>
        <source>%1 may run on the same node and fail together.</source>
        <translation>%1 peuvent tourner sur le même nœud et tomber ensemble.</translation>
    </message>
    <message>
        <source>There is only one Prometheus. When it is down, nothing is scraped and no alert fires.</source>
        <translation>Il n&apos;y a qu&apos;un seul Prometheus. S&apos;il s&apos;arrête, rien n&apos;est collecté et aucune alerte ne se déclenche.</translation>
    </message>
    <message>
        <source>There is only one Alertmanager. When it is down, nobody is notified.</source>
        <translation>Il n&apos;y a qu&apos;un seul Alertmanager. S&apos;il s&apos;arrête, personne n&apos;est prévenu.</translation>
    </message>
    <message>
        <source>Draining nodes may stop all %1 pods at the same time.</source>
        <translation>Le drainage des nœuds peut arrêter tous les pods %1 en même temps.</translation>
    </message>
    <message>
        <source>No %1 pod can be evicted, even if all are ready. A drain of their nodes never ends.</source>
        <translation>Aucun pod %1 ne peut être évincé, même si tous sont prêts. Le drainage de leurs nœuds ne finit jamais.</translation>
    </message>
    <message>
        <source>Kubernetes refuses this PodDisruptionBudget (%1).</source>
        <translation>Kubernetes refuse ce PodDisruptionBudget (%1).</translation>
    </message>
    <message>
        <source>The placement rules leave no node for %1 of the %2 pods.</source>
        <translation>Les règles de placement ne laissent aucun nœud pour %1 des pods %2.</translation>
    </message>
    <message>
        <source>Each refresh may query a different Prometheus, so graphs change slightly.</source>
        <translation>Chaque actualisation peut interroger un autre Prometheus, donc les graphiques changent un peu.</translation>
    </message>
    <message>
        <source>Run one of each on two machines. `halab export` can write this setup for compose and Debian.</source>
        <translation>Faites-en tourner un de chaque sur deux machines. `halab export` peut écrire cela pour compose et Debian.</translation>
    </message>
    <message>
        <source>Run at least one of each in another zone.</source>
        <translation>Faites tourner au moins un serveur de chaque type dans une autre zone.</translation>
    </message>
    <message>
        <source>Require separate nodes: in podAntiAffinity, use requiredDuringSchedulingIgnoredDuringExecution with topologyKey: kubernetes.io/hostname. In the chart, set podAntiAffinity: hard.</source>
        <translation>Exigez des nœuds séparés : dans podAntiAffinity, utilisez requiredDuringSchedulingIgnoredDuringExecution avec topologyKey: kubernetes.io/hostname. Dans le chart, mettez podAntiAffinity: hard.</translation>
    </message>
    <message>
        <source>Run two Prometheus servers, and two or three Alertmanagers.</source>
        <translation>Faites tourner deux serveurs Prometheus et deux ou trois Alertmanagers.</translation>
    </message>
    <message>
        <source>Add a PodDisruptionBudget with maxUnavailable: 1. In the chart, only set podDisruptionBudget.enabled: true.</source>
        <translation>Ajoutez un PodDisruptionBudget avec maxUnavailable: 1. Dans le chart, podDisruptionBudget.enabled: true suffit.</translation>
    </message>
    <message>
        <source>Use exactly one budget for these pods, and let it allow one of them to be unavailable.</source>
        <translation>Utilisez un seul budget pour ces pods, et autorisez-y l’indisponibilité de l’un d’eux.</translation>
    </message>
    <message>
        <source>Set either minAvailable or maxUnavailable, as a number or a percentage. In the chart, remove the default with minAvailable: null.</source>
        <translation>Indiquez soit minAvailable, soit maxUnavailable, en nombre ou en pourcentage. Dans le chart, minAvailable: null retire la valeur par défaut.</translation>
    </message>
    <message>
        <source>Allow a node or zone for each pod in nodeSelector or nodeAffinity.</source>
        <translation>Autorisez un nœud ou une zone pour chaque pod dans nodeSelector ou nodeAffinity.</translation>
    </message>
    <message>
        <source>Set sessionAffinity: ClientIP, send all queries to one preferred server, or use Thanos Query.</source>
        <translation>Mettez sessionAffinity: ClientIP, envoyez toutes les requêtes à un serveur préféré, ou utilisez Thanos Query.</translation>
    </message>
    <message>
        <source>Notifications still go to the lab&apos;s webhook, which does not exist here.</source>
        <translation>Les notifications vont encore au webhook du lab, qui n&apos;existe pas ici.</translation>
    </message>
    <message>
        <source>The receiver %1 has no integrations, so nobody is notified of these alerts.</source>
        <translation>Le destinataire %1 n&apos;a pas d&apos;intégrations, donc personne n&apos;est prévenu de ces alertes.</translation>
    </message>
    <message>
        <source>Configure your own receiver, for example e-mail, chat or an on-call service.</source>
        <translation>Configurez votre propre destinataire, par exemple un e-mail, un chat ou un service d&apos;astreinte.</translation>
    </message>
    <message>
        <source>Add an integration to the receiver. If nobody should be notified, add the comment &quot;# halab: allow nobody-is-told&quot;.</source>
        <translation>Ajoutez une intégration au destinataire. Si personne ne doit être prévenu, ajoutez le commentaire &quot;# halab: allow nobody-is-told&quot;.</translation>
    </message>
    <message>
        <source>This looks like a placeholder. If nothing fills it in, %1 refuses it: %2</source>
        <translation>Cela ressemble à une valeur à remplacer. Si rien ne la remplace, %1 la refuse : %2</translation>
    </message>
    <message>
        <source>Check the file after it is filled in. For a secret, use the key that ends in _file.</source>
        <translation>Vérifiez le fichier une fois rempli. Pour un secret, utilisez la clé qui se termine par _file.</translation>
    </message>
    <message>
        <source>%1 %2, the newest release that HA Lab knows, refuses this: %3</source>
        <translation>%1 %2, la version la plus récente que HA Lab connaît, refuse ceci : %3</translation>
    </message>
    <message>
        <source>Check the spelling. A later release may accept it.</source>
        <translation>Vérifiez l&apos;orthographe. Une version ultérieure l&apos;accepte peut-être.</translation>
    </message>
    <message>
        <source>Unless a script or further values change this file, %1 refuses it: %2</source>
        <translation>Si aucun script ni aucune autre valeur ne modifie ce fichier, %1 le refuse : %2</translation>
    </message>
    <message>
        <source>%1 gets none of the rules of this resource, because %2 refuses them: %3</source>
        <translation>%1 ne reçoit aucune règle de cette ressource, car %2 les refuse : %3</translation>
    </message>
    <message>
        <source>Add a receiver with name: &quot;null&quot;. Helm replaces the chart&apos;s list of receivers, but keeps its route for Watchdog.</source>
        <translation>Ajoutez un destinataire avec name: &quot;null&quot;. Helm remplace la liste des destinataires du chart, mais garde sa route pour Watchdog.</translation>
    </message>
    <message>
        <source>It was added in %1.</source>
        <translation>Ajout dans la version %1.</translation>
    </message>
    <message>
        <source>%1 does not start, because %2 no longer supports api_version: v1.</source>
        <translation>%1 ne démarre pas, car %2 ne prend plus en charge api_version: v1.</translation>
    </message>
    <message>
        <source>%1 refuses every alert of %2, because %3 has no API %4.</source>
        <translation>%1 refuse toutes les alertes de %2, car %3 n&apos;a pas d&apos;API %4.</translation>
    </message>
    <message>
        <source>Correct the key, or remove it.</source>
        <translation>Corrigez la clé, ou supprimez-la.</translation>
    </message>
    <message>
        <source>Correct the file. promtool check config and amtool check-config report the same.</source>
        <translation>Corrigez le fichier. promtool check config et amtool check-config signalent la même chose.</translation>
    </message>
    <message>
        <source>Remove api_version from prometheus.yml. If Alertmanager is older than 0.16, update it.</source>
        <translation>Supprimez api_version de prometheus.yml. Si Alertmanager est antérieur à 0.16, mettez-le à jour.</translation>
    </message>
    <message>
        <source>Flags begin with two dashes.</source>
        <translation>Les options commencent par deux tirets.</translation>
    </message>
    <message>
        <source>This is a flag of %1.</source>
        <translation>C&apos;est une option de %1.</translation>
    </message>
    <message>
        <source>There is no such flag.</source>
        <translation>Cette option n&apos;existe pas.</translation>
    </message>
    <message>
        <source>It was removed in %1.</source>
        <translation>Suppression dans la version %1.</translation>
    </message>
    <message>
        <source>Use %1.</source>
        <translation>Utilisez %1.</translation>
    </message>
    <message>
        <source>The alerts of %1 and %2 differ in the label %3, so Alertmanager keeps both. Whether they share a notification depends on group_by.</source>
        <translation>Les alertes de %1 et %2 diffèrent par le label %3, donc Alertmanager garde les deux. Selon group_by, elles partagent ou non une notification.</translation>
    </message>
    <message>
        <source>Remove the label from alerts. Below alerting, add alert_relabel_configs: [{regex: %1, action: labeldrop}].</source>
        <translation>Retirez le label des alertes. Sous alerting, ajoutez alert_relabel_configs: [{regex: %1, action: labeldrop}].</translation>
    </message>
    <message>
        <source>Their samples are stored together and collide.</source>
        <translation>Leurs mesures sont stockées ensemble et se mélangent.</translation>
    </message>
    <message>
        <source>Their samples will collide if you ever store them together.</source>
        <translation>Leurs mesures se mélangeront si vous les stockez un jour ensemble.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same external labels. %3</source>
        <translation>%1 et %2 ont les mêmes labels externes. %3</translation>
    </message>
    <message>
        <source>The variable %1 is not set for %2, so its label %3 is empty.</source>
        <translation>La variable %1 n&apos;est pas définie pour %2, donc son label %3 est vide.</translation>
    </message>
    <message>
        <source>Set %1 to a different value on each server: in `environment` of the compose file, in `env` of the pod, or in /etc/default/prometheus.</source>
        <translation>Donnez à %1 une valeur différente sur chaque serveur : dans `environment` du fichier compose, dans `env` du pod, ou dans /etc/default/prometheus.</translation>
    </message>
    <message>
        <source>%1 runs a version that does not expand the variable %2. Every server gets the text %3 as its label.</source>
        <translation>%1 tourne dans une version qui ne remplace pas la variable %2. Chaque serveur reçoit le texte %3 comme label.</translation>
    </message>
    <message>
        <source>Remove the label from alerts: add a rule with action: labeldrop to alerting.alert_relabel_configs.</source>
        <translation>Retirez le label des alertes : ajoutez une règle avec action: labeldrop à alerting.alert_relabel_configs.</translation>
    </message>
    <message>
        <source>Give each server its own value of an external label such as replica. Remove this label from alerts with action: labeldrop.</source>
        <translation>Donnez à chaque serveur sa propre valeur d&apos;un label externe comme replica. Retirez ce label des alertes avec action: labeldrop.</translation>
    </message>
    <message>
        <source>Set the variable to a different value on each server.</source>
        <translation>Donnez à la variable une valeur différente sur chaque serveur.</translation>
    </message>
    <message>
        <source>Start Prometheus with --enable-feature=expand-external-labels, or use 3.x, which always expands variables.</source>
        <translation>Démarrez Prometheus avec --enable-feature=expand-external-labels, ou utilisez 3.x, qui remplace toujours les variables.</translation>
    </message>
    <message>
        <source>%1 scrapes %2 at %3, but its metrics are at %4. The target is always down.</source>
        <translation>%1 collecte %2 à %3, mais ses métriques sont à %4. La cible est toujours down.</translation>
    </message>
    <message>
        <source>Give the job metrics_path: %1.</source>
        <translation>Ajoutez metrics_path: %1 au job.</translation>
    </message>
    <message>
        <source>Set metrics_path of the job to the path of the server, followed by /metrics.</source>
        <translation>Réglez metrics_path du job sur le chemin du serveur, suivi de /metrics.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> et </translation>
    </message>
    <message>
        <source>Prometheus servers</source>
        <translation>serveurs Prometheus</translation>
    </message>
    <message>
        <source>%1 and %2 use the same data folder. They damage each other&apos;s data, or one does not start.</source>
        <translation>%1 et %2 utilisent le même dossier de données. Ils abîment leurs données, ou l&apos;un d&apos;eux ne démarre pas.</translation>
    </message>
    <message>
        <source>its samples</source>
        <translation>ses mesures</translation>
    </message>
    <message>
        <source>its silences and notification log</source>
        <translation>ses silences et son journal des notifications</translation>
    </message>
    <message>
        <source>%1 keeps %2 in a volume without a name. After `docker compose down`, it starts without them.</source>
        <translation>%1 conserve %2 dans un volume sans nom. Après `docker compose down`, il démarre sans ces données.</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its container. They are lost when the container is replaced.</source>
        <translation>%1 garde %2 dans son conteneur. Tout est perdu quand le conteneur est remplacé.</translation>
    </message>
    <message>
        <source>%1 may keep reading the old %2 after an edit, because the file is mounted on its own.</source>
        <translation>%1 peut continuer à lire l&apos;ancien %2 après une modification, car le fichier est monté seul.</translation>
    </message>
    <message>
        <source>%1 stores its samples on a network file system, which can damage them.</source>
        <translation>%1 stocke ses mesures sur un système de fichiers réseau, ce qui peut les abîmer.</translation>
    </message>
    <message>
        <source>This %1 restarts a Prometheus that is not ready about %2 after its start. If replaying the write-ahead log takes longer, it never comes back.</source>
        <translation>Cette %1 redémarre un Prometheus qui n&apos;est pas prêt environ %2 après son démarrage. Si la relecture du journal d&apos;écriture (WAL) dure plus longtemps, il ne revient jamais.</translation>
    </message>
    <message>
        <source>Give each server its own volume. In Kubernetes, use volumeClaimTemplates.</source>
        <translation>Donnez à chaque serveur son propre volume. Dans Kubernetes, utilisez volumeClaimTemplates.</translation>
    </message>
    <message>
        <source>Store the data on a volume. With prometheus-operator, set storage in the resource.</source>
        <translation>Stockez les données sur un volume. Avec prometheus-operator, définissez storage dans la ressource.</translation>
    </message>
    <message>
        <source>Mount the folder that contains the file.</source>
        <translation>Montez le dossier qui contient le fichier.</translation>
    </message>
    <message>
        <source>Use a block device or a local disk.</source>
        <translation>Utilisez un périphérique bloc ou un disque local.</translation>
    </message>
    <message>
        <source>Let the livenessProbe ask /-/healthy, and give a startupProbe 15 minutes or more. With the operator, set maximumStartupDurationSeconds.</source>
        <translation>Faites interroger /-/healthy à la livenessProbe, et donnez 15 minutes ou plus à une startupProbe. Avec l&apos;opérateur, réglez maximumStartupDurationSeconds.</translation>
    </message>
    <message>
        <source>%1 has no namespace label, so this route never matches it.</source>
        <translation>%1 n&apos;a pas de label namespace, donc cette route ne lui correspond jamais.</translation>
    </message>
    <message>
        <source>An alert</source>
        <translation>Une alerte</translation>
    </message>
    <message>
        <source>The chart ignores %1 here and uses its default values.</source>
        <translation>Le chart ignore %1 ici et utilise ses valeurs par défaut.</translation>
    </message>
    <message>
        <source>port </source>
        <translation>le port </translation>
    </message>
    <message>
        <source>stop %1</source>
        <translation>arrêter %1</translation>
    </message>
    <message>
        <source>delete the samples of %1</source>
        <translation>supprimer les mesures de %1</translation>
    </message>
    <message>
        <source>Anyone who can reach %1 can %2.</source>
        <translation>Toute personne qui peut joindre %1 peut %2.</translation>
    </message>
    <message>
        <source>Set alertmanagerConfigMatcherStrategy.type: None, or provide the configuration as a Secret.</source>
        <translation>Mettez alertmanagerConfigMatcherStrategy.type: None, ou fournissez la configuration dans un Secret.</translation>
    </message>
    <message>
        <source>Put these values below alertmanager.config, alertmanager.alertmanagerSpec or prometheus.prometheusSpec.</source>
        <translation>Placez ces valeurs sous alertmanager.config, alertmanager.alertmanagerSpec ou prometheus.prometheusSpec.</translation>
    </message>
    <message>
        <source>Remove the flag, and reload Prometheus with SIGHUP.</source>
        <translation>Supprimez l&apos;option, et rechargez Prometheus avec SIGHUP.</translation>
    </message>
    <message>
        <source>%1 sends each alert to only one Alertmanager. The others miss it, so notifications may be wrong or arrive twice.</source>
        <translation>%1 n&apos;envoie chaque alerte qu&apos;à un seul Alertmanager. Les autres ne la reçoivent pas : des notifications peuvent être fausses ou arriver deux fois.</translation>
    </message>
    <message>
        <source>%1 has alerting rules, but sends its alerts to no Alertmanager.</source>
        <translation>%1 a des règles d&apos;alerte, mais n&apos;envoie ses alertes à aucun Alertmanager.</translation>
    </message>
    <message>
        <source>%1 sends no alerts to %2. If the other Alertmanagers fail, %3 cannot notify anyone.</source>
        <translation>%1 n&apos;envoie pas d&apos;alertes à %2. Si les autres Alertmanagers tombent, %3 ne peut prévenir personne.</translation>
    </message>
    <message>
        <source>%1 is the usual gossip port, and gossip is off. Alerts sent there are lost. The web port is %2.</source>
        <translation>%1 est le port de gossip habituel, et le gossip est désactivé. Les alertes envoyées là sont perdues. Le port web est %2.</translation>
    </message>
    <message>
        <source>%1 is a gossip port, so alerts sent there are lost. The web port is %2.</source>
        <translation>%1 est un port de gossip, donc les alertes envoyées là sont perdues. Le port web est %2.</translation>
    </message>
    <message>
        <source>%1 expects alerts below %2, but %3 sends them to %4. They are lost.</source>
        <translation>%1 attend les alertes sous %2, mais %3 les envoie à %4. Elles sont perdues.</translation>
    </message>
    <message>
        <source>Remove path_prefix from prometheus.yml, or start %1 with --web.route-prefix=%2.</source>
        <translation>Supprimez path_prefix de prometheus.yml, ou démarrez %1 avec --web.route-prefix=%2.</translation>
    </message>
    <message>
        <source>%1 sends alerts by HTTPS, but %2 has no TLS. They are lost.</source>
        <translation>%1 envoie les alertes en HTTPS, mais %2 n&apos;a pas de TLS. Elles sont perdues.</translation>
    </message>
    <message>
        <source>Compare scheme and target with --web.listen-address and --web.config.file of the Alertmanager.</source>
        <translation>Comparez scheme et la cible avec --web.listen-address et --web.config.file de l&apos;Alertmanager.</translation>
    </message>
    <message>
        <source>%1 points to the container of %2 itself, where no Alertmanager runs. Alerts sent there are lost.</source>
        <translation>%1 désigne le conteneur de %2 lui-même, où aucun Alertmanager ne tourne. Les alertes envoyées là sont perdues.</translation>
    </message>
    <message>
        <source>These files contain no server for %1. If it does not exist, alerts sent there are lost.</source>
        <translation>Ces fichiers ne contiennent aucun serveur pour %1. S&apos;il n&apos;existe pas, les alertes envoyées là sont perdues.</translation>
    </message>
    <message>
        <source>List every Alertmanager by its own name. Or use dns_sd_configs with type: A, and a headless Service or, in a Swarm, tasks.NAME.</source>
        <translation>Listez chaque Alertmanager par son propre nom. Ou utilisez dns_sd_configs avec type: A et un Service headless ou, dans un Swarm, tasks.NOM.</translation>
    </message>
    <message>
        <source>List every Alertmanager below alerting in every prometheus.yml.</source>
        <translation>Listez chaque Alertmanager sous alerting dans chaque prometheus.yml.</translation>
    </message>
    <message>
        <source>Use the web port. It is 9093 by default.</source>
        <translation>Utilisez le port web. Par défaut, c&apos;est 9093.</translation>
    </message>
    <message>
        <source>Set path_prefix below alertmanagers in prometheus.yml, or start Alertmanager with --web.route-prefix=/.</source>
        <translation>Définissez path_prefix sous alertmanagers dans prometheus.yml, ou démarrez Alertmanager avec --web.route-prefix=/.</translation>
    </message>
    <message>
        <source>Use the name and web port of an Alertmanager.</source>
        <translation>Utilisez le nom et le port web d&apos;un Alertmanager.</translation>
    </message>
    <message>
        <source>Concluded from its log: it sent nothing, and a peer had told it of a notification.</source>
        <translation>Déduit de son journal : il n’a rien envoyé, et un pair lui avait signalé une notification.</translation>
    </message>
    <message>
        <source>Concluded from its log: it sent nothing.</source>
        <translation>Déduit de son journal : il n’a rien envoyé.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrer</translation>
    </message>
    <message>
        <source>Starts the node with the data on its disk.</source>
        <translation>Démarre le nœud avec les données de son disque.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Arrêter</translation>
    </message>
    <message>
        <source>Shuts the node down: it leaves its cluster and saves its data.</source>
        <translation>Arrête le nœud : il quitte son cluster et enregistre ses données.</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Reprendre</translation>
    </message>
    <message>
        <source>Lets the node continue where it was paused.</source>
        <translation>Laisse le nœud continuer là où il a été suspendu.</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Suspendre</translation>
    </message>
    <message>
        <source>Freezes the node. Its connections stay open.</source>
        <translation>Fige le nœud. Ses connexions restent ouvertes.</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>Tuer</translation>
    </message>
    <message>
        <source>Ends the node at once, like a crash. It loses what it has not saved.</source>
        <translation>Termine le nœud aussitôt, comme un plantage. Il perd ce qu&apos;il n&apos;a pas enregistré.</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Redémarrer</translation>
    </message>
    <message>
        <source>Stops the node and starts it again.</source>
        <translation>Arrête le nœud et le redémarre.</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Recharger</translation>
    </message>
    <message>
        <source>Loads the configuration again. If it has errors, the node keeps the old one.</source>
        <translation>Recharge la configuration. Si elle a des erreurs, le nœud garde l&apos;ancienne.</translation>
    </message>
    <message>
        <source>Wipe disk</source>
        <translation>Effacer le disque</translation>
    </message>
    <message>
        <source>Deletes everything that the node has stored.</source>
        <translation>Supprime tout ce que le nœud a enregistré.</translation>
    </message>
    <message>
        <source>Restart with a new address</source>
        <translation>Redémarrer avec une nouvelle adresse</translation>
    </message>
    <message>
        <source>Restarts the node at another address. Its names follow, but addresses in files and flags do not.</source>
        <translation>Redémarre le nœud à une autre adresse. Ses noms suivent, mais pas les adresses écrites dans les fichiers et les options.</translation>
    </message>
    <message>
        <source>restarted {target} with a new address</source>
        <translation>redémarré {target} avec une nouvelle adresse</translation>
    </message>
    <message>
        <source>Restart slowly</source>
        <translation>Redémarrer lentement</translation>
    </message>
    <message>
        <source>Restarts the node. It refuses all connections until its start is over.</source>
        <translation>Redémarre le nœud. Il refuse toutes les connexions jusqu&apos;à la fin de son démarrage.</translation>
    </message>
    <message>
        <source>restarted {target} with a start that takes {value}</source>
        <translation>redémarré {target} avec un démarrage qui dure {value}</translation>
    </message>
    <message>
        <source>The start takes</source>
        <translation>Le démarrage dure</translation>
    </message>
    <message>
        <source>Answer slowly</source>
        <translation>Répondre lentement</translation>
    </message>
    <message>
        <source>The receiver takes each notification at once, but answers late.</source>
        <translation>Le destinataire prend chaque notification aussitôt, mais répond tard.</translation>
    </message>
    <message>
        <source>made {target} answer after {value}</source>
        <translation>fait répondre {target} après {value}</translation>
    </message>
    <message>
        <source>It answers after</source>
        <translation>Il répond après</translation>
    </message>
    <message>
        <source>Refuse notifications</source>
        <translation>Refuser les notifications</translation>
    </message>
    <message>
        <source>The receiver answers each notification with an error.</source>
        <translation>Le destinataire répond à chaque notification par une erreur.</translation>
    </message>
    <message>
        <source>made {target} answer with the status {value}</source>
        <translation>fait répondre {target} avec le statut {value}</translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation>Statut HTTP</translation>
    </message>
    <message>
        <source>Answer normally</source>
        <translation>Répondre normalement</translation>
    </message>
    <message>
        <source>The receiver accepts notifications and answers at once.</source>
        <translation>Le destinataire accepte les notifications et répond aussitôt.</translation>
    </message>
    <message>
        <source>made {target} answer normally</source>
        <translation>fait répondre {target} normalement</translation>
    </message>
    <message>
        <source>Set clock</source>
        <translation>Régler l&apos;horloge</translation>
    </message>
    <message>
        <source>Sets the node&apos;s clock forward or back.</source>
        <translation>Avance ou retarde l&apos;horloge du nœud.</translation>
    </message>
    <message>
        <source>The clock is ahead by</source>
        <translation>L&apos;horloge avance de</translation>
    </message>
    <message>
        <source>Change file</source>
        <translation>Changer un fichier</translation>
    </message>
    <message>
        <source>Changes a file of the node. A reload or a restart loads it.</source>
        <translation>Change un fichier du nœud. Un rechargement ou un redémarrage le charge.</translation>
    </message>
    <message>
        <source>Change flags</source>
        <translation>Changer les options</translation>
    </message>
    <message>
        <source>Changes the flags of the node. They apply after a restart.</source>
        <translation>Change les options du nœud. Elles s&apos;appliquent après un redémarrage.</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Couper</translation>
    </message>
    <message>
        <source>Blocks all traffic between two nodes.</source>
        <translation>Bloque tout le trafic entre deux nœuds.</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Rétablir</translation>
    </message>
    <message>
        <source>Restores the link between two nodes.</source>
        <translation>Rétablit la liaison entre deux nœuds.</translation>
    </message>
    <message>
        <source>Block UDP</source>
        <translation>Bloquer UDP</translation>
    </message>
    <message>
        <source>Drops all UDP packets between two nodes. TCP still passes.</source>
        <translation>Supprime tous les paquets UDP entre deux nœuds. TCP passe toujours.</translation>
    </message>
    <message>
        <source>Block a port</source>
        <translation>Bloquer un port</translation>
    </message>
    <message>
        <source>Drops TCP and UDP to one port of both nodes. Other ports stay open.</source>
        <translation>Supprime TCP et UDP vers un port des deux nœuds. Les autres ports restent ouverts.</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Degrade</source>
        <translation>Dégrader</translation>
    </message>
    <message>
        <source>Cuts the link in one direction, or delays, loses or duplicates its packets.</source>
        <translation>Coupe la liaison dans un sens, ou retarde, perd ou duplique ses paquets.</translation>
    </message>
    <message>
        <source>Switch off</source>
        <translation>Éteindre</translation>
    </message>
    <message>
        <source>Kills all its nodes at once, like a power failure. Their addresses answer nothing.</source>
        <translation>Tue tous ses nœuds d&apos;un coup, comme une panne de courant. Leurs adresses ne répondent plus.</translation>
    </message>
    <message>
        <source>switched off the machine {place}</source>
        <translation>éteint la machine {place}</translation>
    </message>
    <message>
        <source>Switch on</source>
        <translation>Allumer</translation>
    </message>
    <message>
        <source>Starts the nodes that were running when it was switched off.</source>
        <translation>Démarre les nœuds qui tournaient quand elle a été éteinte.</translation>
    </message>
    <message>
        <source>switched on the machine {place}</source>
        <translation>allumé la machine {place}</translation>
    </message>
    <message>
        <source>Cut off</source>
        <translation>Isoler</translation>
    </message>
    <message>
        <source>Its nodes keep running, but reach only each other.</source>
        <translation>Ses nœuds continuent de tourner, mais ne se joignent qu&apos;entre eux.</translation>
    </message>
    <message>
        <source>cut off the machine {place}</source>
        <translation>isolé la machine {place}</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>Reconnecter</translation>
    </message>
    <message>
        <source>Connects it to the rest of the network again.</source>
        <translation>La reconnecte au reste du réseau.</translation>
    </message>
    <message>
        <source>reconnected the machine {place}</source>
        <translation>reconnecté la machine {place}</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Drainer</translation>
    </message>
    <message>
        <source>Kubernetes places no more pods on it, and evicts those that it has.</source>
        <translation>Kubernetes n&apos;y place plus de pods, et évince ceux qu&apos;elle a.</translation>
    </message>
    <message>
        <source>began to drain the machine {place}</source>
        <translation>commencé à drainer la machine {place}</translation>
    </message>
    <message>
        <source>Uncordon</source>
        <translation>Rouvrir</translation>
    </message>
    <message>
        <source>Kubernetes may place pods on it again.</source>
        <translation>Kubernetes peut de nouveau y placer des pods.</translation>
    </message>
    <message>
        <source>uncordoned the machine {place}</source>
        <translation>rouvert la machine {place}</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Mettre à niveau</translation>
    </message>
    <message>
        <source>Drains it, and uncordons it 5 seconds after its last pod has gone. One machine at a time.</source>
        <translation>La draine, et la rouvre 5 secondes après le départ de son dernier pod. Une machine à la fois.</translation>
    </message>
    <message>
        <source>ordered an upgrade of the machine {place}</source>
        <translation>demandé une mise à niveau de la machine {place}</translation>
    </message>
    <message>
        <source>switched off the zone {place}</source>
        <translation>éteint la zone {place}</translation>
    </message>
    <message>
        <source>switched on the zone {place}</source>
        <translation>allumé la zone {place}</translation>
    </message>
    <message>
        <source>cut off the zone {place}</source>
        <translation>isolé la zone {place}</translation>
    </message>
    <message>
        <source>reconnected the zone {place}</source>
        <translation>reconnecté la zone {place}</translation>
    </message>
    <message>
        <source>The value must be a duration such as %1, of at most %2</source>
        <translation>La valeur doit être une durée comme %1, d&apos;au plus %2</translation>
    </message>
    <message>
        <source>The value must be a number such as %1, from %2 to %3</source>
        <translation>La valeur doit être un nombre comme %1, de %2 à %3</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>%1 pods prêts sur %2</translation>
    </message>
    <message>
        <source>drains %1</source>
        <translation>draine %1</translation>
    </message>
    <message>
        <source>rolling update</source>
        <translation>mise à jour</translation>
    </message>
    <message>
        <source>Pending: no machine</source>
        <translation>Pending : pas de machine</translation>
    </message>
    <message>
        <source>back-off, %1 s left</source>
        <translation>back-off, encore %1 s</translation>
    </message>
    <message>
        <source>startup failed %1/%2</source>
        <translation>échec startup %1/%2</translation>
    </message>
    <message>
        <source>liveness failed %1/%2</source>
        <translation>échec liveness %1/%2</translation>
    </message>
    <message>
        <source>eviction refused</source>
        <translation>éviction refusée</translation>
    </message>
    <message>
        <source>zone %1</source>
        <translation>zone %1</translation>
    </message>
    <message>
        <source>machine %1</source>
        <translation>machine %1</translation>
    </message>
    <message>
        <source>%1 · off</source>
        <comment>a machine or a zone</comment>
        <translation>%1 · éteinte</translation>
    </message>
    <message>
        <source>%1 · cordoned</source>
        <comment>a machine</comment>
        <translation>%1 · fermée</translation>
    </message>
    <message>
        <source>%1 · cut off</source>
        <comment>a machine or a zone</comment>
        <translation>%1 · isolée</translation>
    </message>
    <message>
        <source>stand-in</source>
        <translation>doublure</translation>
    </message>
    <message>
        <source>no volume</source>
        <translation>sans volume</translation>
    </message>
    <message>
        <source>may share a machine</source>
        <translation>machine peut-être partagée</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1 sur %2 en marche</translation>
    </message>
    <message>
        <source>job %1</source>
        <translation>job %1</translation>
    </message>
    <message>
        <source>targets</source>
        <translation>cibles</translation>
    </message>
    <message>
        <source>no link</source>
        <translation>pas de lien</translation>
    </message>
    <message>
        <source>scrapes</source>
        <translation>collectes</translation>
    </message>
    <message>
        <source>remote write</source>
        <translation>remote write</translation>
    </message>
    <message>
        <source>alerts</source>
        <translation>alertes</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>gossip</translation>
    </message>
    <message>
        <source>notifications</source>
        <translation>notifications</translation>
    </message>
    <message>
        <source>Links that all members share are drawn as one line.</source>
        <translation>Les liens communs à tous les membres sont dessinés d&apos;un seul trait.</translation>
    </message>
    <message>
        <source>This folder was not read. HA Lab looks %1 folders deep.</source>
        <translation>Ce dossier n&apos;a pas été lu. HA Lab descend sur %1 niveaux de dossiers.</translation>
    </message>
    <message>
        <source>The value of %1 is assumed.</source>
        <translation>La valeur de %1 est supposée.</translation>
    </message>
    <message>
        <source>The value of %1 is not known.</source>
        <translation>La valeur de %1 n&apos;est pas connue.</translation>
    </message>
    <message>
        <source>Not all flags are known.</source>
        <translation>Les options ne sont pas toutes connues.</translation>
    </message>
    <message>
        <source>The configuration was not read.</source>
        <translation>La configuration n&apos;a pas été lue.</translation>
    </message>
    <message>
        <source>Not all rule files were read.</source>
        <translation>Les fichiers de règles n&apos;ont pas tous été lus.</translation>
    </message>
    <message>
        <source>Not all scrape jobs were read.</source>
        <translation>Les jobs de collecte n&apos;ont pas tous été lus.</translation>
    </message>
    <message>
        <source>The number of replicas is not known.</source>
        <translation>Le nombre de réplicas n&apos;est pas connu.</translation>
    </message>
    <message>
        <source>Not all files that it names were read. HA Lab follows %1 names, %2 steps deep. Name the whole folder.</source>
        <translation>Les fichiers qu&apos;il nomme n&apos;ont pas tous été lus. HA Lab suit %1 noms, sur %2 niveaux. Indiquez le dossier entier.</translation>
    </message>
    <message>
        <source>This file has a placeholder.</source>
        <translation>Ce fichier contient une valeur à remplacer.</translation>
    </message>
    <message>
        <source>The value of %1 has a placeholder.</source>
        <translation>%1 contient une valeur à remplacer.</translation>
    </message>
    <message>
        <source>Further values with one: %1.</source>
        <translation>Autres valeurs à remplacer : %1.</translation>
    </message>
    <message>
        <source>%1 is not among the files that were read.</source>
        <translation>%1 ne fait pas partie des fichiers lus.</translation>
    </message>
    <message>
        <source>This file is not valid YAML.</source>
        <translation>Ce fichier n&apos;est pas du YAML valide.</translation>
    </message>
    <message>
        <source>Nothing is mounted at %1. The image&apos;s example file has no rules and no Alertmanagers.</source>
        <translation>Rien n&apos;est monté sur %1. Le fichier d&apos;exemple de l&apos;image n&apos;a ni règles ni Alertmanagers.</translation>
    </message>
    <message>
        <source>HA Lab reads only %1 files with variables for a project.</source>
        <translation>HA Lab ne lit que %1 fichiers de variables par projet.</translation>
    </message>
    <message>
        <source>There is no .env. HA Lab takes the values on which the other files with variables agree.</source>
        <translation>Il n&apos;y a pas de .env. HA Lab prend les valeurs communes aux autres fichiers de variables.</translation>
    </message>
    <message>
        <source>These changes were not applied, because no file says that they are used. To apply them, name this file together with %1.</source>
        <translation>Ces modifications ne sont pas appliquées, car aucun fichier ne dit qu&apos;elles servent. Pour les appliquer, indiquez ce fichier avec %1.</translation>
    </message>
    <message>
        <source>These included services were not read. HA Lab follows single files that are at hand, %1 steps deep.</source>
        <translation>Ces services inclus n&apos;ont pas été lus. HA Lab suit les fichiers isolés qui sont présents, sur %1 niveaux.</translation>
    </message>
    <message>
        <source>The service that it extends is not among the files, or more than %1 steps away.</source>
        <translation>Le service qu&apos;il étend n&apos;est pas dans les fichiers, ou se trouve à plus de %1 niveaux.</translation>
    </message>
    <message>
        <source>HA Lab does not follow volumes_from.</source>
        <translation>HA Lab ne suit pas volumes_from.</translation>
    </message>
    <message>
        <source>No file chooses a profile. HA Lab assumes that this service is started.</source>
        <translation>Aucun fichier ne choisit de profil. HA Lab suppose que ce service est lancé.</translation>
    </message>
    <message>
        <source>No file says how this is started. By `deploy` HA Lab assumes a Swarm.</source>
        <translation>Aucun fichier ne dit comment ceci est lancé. À cause de `deploy`, HA Lab suppose un Swarm.</translation>
    </message>
    <message>
        <source>HA Lab assumes that this file is started together with %1, on the same machine.</source>
        <translation>HA Lab suppose que ce fichier est lancé avec %1, sur la même machine.</translation>
    </message>
    <message>
        <source>Only a Swarm follows `mode: global`, and nothing shows one. HA Lab assumes one container.</source>
        <translation>Seul un Swarm applique `mode: global`, et rien n&apos;en indique un. HA Lab suppose un seul conteneur.</translation>
    </message>
    <message>
        <source>It runs on each node of the Swarm. HA Lab assumes 2 nodes.</source>
        <translation>Il tourne sur chaque nœud du Swarm. HA Lab suppose 2 nœuds.</translation>
    </message>
    <message>
        <source>The files do not give this number. HA Lab assumes %1.</source>
        <translation>Les fichiers ne donnent pas ce nombre. HA Lab suppose %1.</translation>
    </message>
    <message>
        <source>Of these %1 replicas HA Lab looks at %2.</source>
        <translation>Sur ces %1 réplicas, HA Lab en examine %2.</translation>
    </message>
    <message>
        <source>HA Lab reads only 8 MiB of this folder, and stopped at %1.</source>
        <translation>HA Lab ne lit que 8 Mio de ce dossier, et s&apos;est arrêté à %1.</translation>
    </message>
    <message>
        <source>%1 is not among the files. HA Lab assumes that it is a copy of %2.</source>
        <translation>%1 n&apos;est pas dans les fichiers. HA Lab suppose que c&apos;est une copie de %2.</translation>
    </message>
    <message>
        <source>The variables in %1 are not among the files.</source>
        <translation>Les variables de %1 ne sont pas dans les fichiers.</translation>
    </message>
    <message>
        <source>This port has no value here, or is a range of more than 100. HA Lab assumes that it is open.</source>
        <translation>Ce port n&apos;a pas de valeur ici, ou c&apos;est une plage de plus de 100. HA Lab suppose qu&apos;il est ouvert.</translation>
    </message>
    <message>
        <source>The command has no --config.file, so the program looks in its working folder, and may not start. HA Lab assumes that it finds %1.</source>
        <translation>La commande n&apos;a pas de --config.file : le programme cherche dans son dossier de travail, et peut ne pas démarrer. HA Lab suppose qu&apos;il trouve %1.</translation>
    </message>
    <message>
        <source>The files do not say how often this unit runs. HA Lab assumes once.</source>
        <translation>Les fichiers ne disent pas combien de fois cette unité tourne. HA Lab suppose une fois.</translation>
    </message>
    <message>
        <source>No hosts file says by which names others reach it.</source>
        <translation>Aucun fichier hosts ne dit sous quels noms les autres le joignent.</translation>
    </message>
    <message>
        <source>A container of this name is started here, too. HA Lab reads only the first.</source>
        <translation>Un conteneur de ce nom est aussi lancé ici. HA Lab ne lit que le premier.</translation>
    </message>
    <message>
        <source>HA Lab assumes that it runs on the same machine as what %1 starts.</source>
        <translation>HA Lab suppose qu&apos;il tourne sur la même machine que ce que lance %1.</translation>
    </message>
    <message>
        <source>HA Lab does not follow --volumes-from.</source>
        <translation>HA Lab ne suit pas --volumes-from.</translation>
    </message>
    <message>
        <source>A variable without a value gives this container more options.</source>
        <translation>Une variable sans valeur donne d&apos;autres options à ce conteneur.</translation>
    </message>
    <message>
        <source>This command may change the configuration, and HA Lab does not run it.</source>
        <translation>Cette commande peut modifier la configuration, et HA Lab ne l&apos;exécute pas.</translation>
    </message>
    <message>
        <source>HA Lab does not follow copies from other stages, or to relative paths.</source>
        <translation>HA Lab ne suit pas les copies depuis d&apos;autres étapes, ni vers des chemins relatifs.</translation>
    </message>
    <message>
        <source>Its image is built from %1, which is not among the files.</source>
        <translation>Son image est construite à partir de %1, qui n&apos;est pas dans les fichiers.</translation>
    </message>
    <message>
        <source>HA Lab takes the defaults of kube-prometheus-stack 88.5.3. Of the chart&apos;s own rules and scrape jobs it knows only the Watchdog alert, and that the servers are scraped.</source>
        <translation>HA Lab prend les valeurs par défaut de kube-prometheus-stack 88.5.3. Des règles et des jobs propres au chart, il ne connaît que l&apos;alerte Watchdog, et le scrape des serveurs.</translation>
    </message>
    <message>
        <source>HA Lab does not judge whether this policy lets Prometheus reach its targets and Alertmanagers.</source>
        <translation>HA Lab ne juge pas si cette politique laisse Prometheus joindre ses cibles et ses Alertmanagers.</translation>
    </message>
    <message>
        <source>By its values HA Lab takes this chart for kube-prometheus-stack.</source>
        <translation>D&apos;après ses valeurs, HA Lab prend ce chart pour kube-prometheus-stack.</translation>
    </message>
    <message>
        <source>This manifest is a template, which HA Lab does not render.</source>
        <translation>Ce manifeste est un modèle, dont HA Lab ne fait pas le rendu.</translation>
    </message>
    <message>
        <source>HA Lab does not know the chart %1. To check its Prometheus or Alertmanager, render it with helm template.</source>
        <translation>HA Lab ne connaît pas le chart %1. Pour vérifier son Prometheus ou son Alertmanager, générez-le avec helm template.</translation>
    </message>
    <message>
        <source>HA Lab does not render the templates of this chart. Check the output of helm template.</source>
        <translation>HA Lab ne fait pas le rendu des modèles de ce chart. Vérifiez la sortie de helm template.</translation>
    </message>
    <message>
        <source>The kustomization of this folder was not read.</source>
        <translation>La kustomization de ce dossier n&apos;a pas été lue.</translation>
    </message>
    <message>
        <source>This kustomization was not applied. HA Lab applies %1 of them, %2 deep, to %3 objects.</source>
        <translation>Cette kustomization n&apos;a pas été appliquée. HA Lab en applique %1, sur %2 niveaux, à %3 objets.</translation>
    </message>
    <message>
        <source>%1 is not among the files.</source>
        <translation>%1 n&apos;est pas dans les fichiers.</translation>
    </message>
    <message>
        <source>This patch is not among the files.</source>
        <translation>Ce patch n&apos;est pas dans les fichiers.</translation>
    </message>
    <message>
        <source>This patch is not YAML.</source>
        <translation>Ce patch n&apos;est pas du YAML.</translation>
    </message>
    <message>
        <source>HA Lab could not apply this patch to the %1 %2.</source>
        <translation>HA Lab n&apos;a pas pu appliquer ce patch à %1 %2.</translation>
    </message>
    <message>
        <source>The values in %1 are not among the files.</source>
        <translation>Les valeurs de %1 ne sont pas dans les fichiers.</translation>
    </message>
    <message>
        <source>The values in %1 are not YAML.</source>
        <translation>Les valeurs de %1 ne sont pas du YAML.</translation>
    </message>
    <message>
        <source>No file says how these values are installed. HA Lab assumes that they lie over %1, and does not judge that file by itself.</source>
        <translation>Aucun fichier ne dit comment ces valeurs sont installées. HA Lab suppose qu&apos;elles recouvrent %1, et ne juge pas ce fichier seul.</translation>
    </message>
    <message>
        <source>HA Lab takes these for the chart&apos;s own values, and does not judge them.</source>
        <translation>HA Lab les prend pour les valeurs propres du chart, et ne les juge pas.</translation>
    </message>
    <message>
        <source>No file says how these values are installed. HA Lab assumes the chart %1, and no other values.</source>
        <translation>Aucun fichier ne dit comment ces valeurs sont installées. HA Lab suppose le chart %1, sans autres valeurs.</translation>
    </message>
    <message>
        <source>No file says how these values of %1 are installed. The files beside them may set what they leave out.</source>
        <translation>Aucun fichier ne dit comment ces valeurs de %1 sont installées. Les fichiers voisins peuvent définir ce qui manque.</translation>
    </message>
    <message>
        <source>HA Lab cannot judge this setting, which may affect availability (%1).</source>
        <translation>HA Lab ne peut pas juger ce réglage, qui peut influer sur la disponibilité (%1).</translation>
    </message>
    <message>
        <source>Its configuration is in the Secret %1, which is not among the files, or is encrypted.</source>
        <translation>Sa configuration est dans le Secret %1, qui n&apos;est pas dans les fichiers ou qui est chiffré.</translation>
    </message>
    <message>
        <source>Its configuration is the AlertmanagerConfig %1, which is not among the files.</source>
        <translation>Sa configuration est l&apos;AlertmanagerConfig %1, qui n&apos;est pas dans les fichiers.</translation>
    </message>
    <message>
        <source>Alertmanager refuses what this AlertmanagerConfig says: %1</source>
        <translation>Alertmanager refuse le contenu de cette AlertmanagerConfig : %1</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out. The files do not show whether the selectors choose it.</source>
        <translation>Cette AlertmanagerConfig est omise. Les fichiers ne montrent pas si les sélecteurs la choisissent.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because the Alertmanager&apos;s selectors do not choose it.</source>
        <translation>Cette AlertmanagerConfig est omise, car les sélecteurs de l&apos;Alertmanager ne la choisissent pas.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because Alertmanager refuses what it says: %1</source>
        <translation>Cette AlertmanagerConfig est omise, car Alertmanager refuse son contenu : %1</translation>
    </message>
    <message>
        <source>It takes only alerts of its own namespace, which no file names. Here it takes all alerts.</source>
        <translation>Elle ne prend que les alertes de son namespace, qu&apos;aucun fichier ne nomme. Ici, elle prend toutes les alertes.</translation>
    </message>
    <message>
        <source>It takes only alerts of its own namespace, which it does not name. HA Lab assumes %1.</source>
        <translation>Elle ne prend que les alertes de son namespace, qu&apos;elle ne nomme pas. HA Lab suppose %1.</translation>
    </message>
    <message>
        <source>No file names the namespace. It is missing from the labels and names that the operator makes.</source>
        <translation>Aucun fichier ne nomme le namespace. Il manque dans les labels et les noms que crée l&apos;opérateur.</translation>
    </message>
    <message>
        <source>HA Lab does not apply this change to the operator&apos;s container.</source>
        <translation>HA Lab n&apos;applique pas cette modification du conteneur de l&apos;opérateur.</translation>
    </message>
    <message>
        <source>HA Lab does not apply %1.</source>
        <translation>HA Lab n&apos;applique pas %1.</translation>
    </message>
    <message>
        <source>The files do not name the release. HA Lab assumes %1, the default of %2.</source>
        <translation>Les fichiers n&apos;indiquent pas la version. HA Lab suppose %1, la valeur par défaut de %2.</translation>
    </message>
    <message>
        <source>Kubernetes restarts a Prometheus that is not ready %1 after its start. HA Lab runs no probes.</source>
        <translation>Kubernetes redémarre un Prometheus qui n&apos;est pas prêt %1 après son démarrage. HA Lab n&apos;exécute aucune sonde.</translation>
    </message>
    <message>
        <source>HA Lab does not read this kind of policy. It may block gossip or alerts.</source>
        <translation>HA Lab ne lit pas ce type de politique. Elle peut bloquer le gossip ou les alertes.</translation>
    </message>
    <message>
        <source>The files do not show whether this policy lets gossip, alerts and notifications through.</source>
        <translation>Les fichiers ne montrent pas si cette politique laisse passer le gossip, les alertes et les notifications.</translation>
    </message>
    <message>
        <source>A DaemonSet has a pod on each node, and the files do not count the nodes. HA Lab assumes %1.</source>
        <translation>Un DaemonSet a un pod sur chaque nœud, et les fichiers ne comptent pas les nœuds. HA Lab en suppose %1.</translation>
    </message>
    <message>
        <source>An autoscaler chooses the number of pods. HA Lab assumes %1.</source>
        <translation>Un autoscaler choisit le nombre de pods. HA Lab en suppose %1.</translation>
    </message>
    <message>
        <source>No file applies this %1 together with the servers. HA Lab assumes that all such resources are in their cluster.</source>
        <translation>Aucun fichier n&apos;applique cette ressource (%1) avec les serveurs. HA Lab suppose que toutes ces ressources sont dans leur cluster.</translation>
    </message>
    <message>
        <source>HA Lab does not read %1. Check the files that it writes on the machines (/etc/prometheus, /etc/systemd/system), or the running servers: %2</source>
        <translation>HA Lab ne lit pas %1. Vérifiez les fichiers qu&apos;il écrit sur les machines (/etc/prometheus, /etc/systemd/system), ou les serveurs en marche : %2</translation>
    </message>
    <message>
        <source>HA Lab does not read %1. Check the manifests, values, units or configuration files that it renders, or the running servers: %2</source>
        <translation>HA Lab ne lit pas %1. Vérifiez les manifestes, valeurs, unités ou fichiers de configuration qu&apos;il génère, ou les serveurs en marche : %2</translation>
    </message>
    <message>
        <source>This looks like the start of a server, in a form that HA Lab does not read. Check the running servers: %1</source>
        <translation>Ceci ressemble au lancement d&apos;un serveur, sous une forme que HA Lab ne lit pas. Vérifiez les serveurs en marche : %1</translation>
    </message>
    <message>
        <source>Only the configuration was read. Nothing that was read says how it is started, or by which names others reach it.</source>
        <translation>Seule la configuration a été lue. Rien de ce qui a été lu ne dit comment il est lancé, ni sous quels noms les autres le joignent.</translation>
    </message>
    <message>
        <source>Not all files beside it were read. HA Lab reads 64 MiB for all such configurations together.</source>
        <translation>Les fichiers voisins n&apos;ont pas tous été lus. HA Lab lit 64 Mio pour l&apos;ensemble de ces configurations.</translation>
    </message>
    <message>
        <source>The image %1 may add flags of its own.</source>
        <translation>L&apos;image %1 peut ajouter ses propres options.</translation>
    </message>
    <message>
        <source>A script starts the program, and may change its flags.</source>
        <translation>Un script lance le programme, et peut modifier ses options.</translation>
    </message>
    <message>
        <source>HA Lab assumes that the tag of %1 is the program&apos;s release.</source>
        <translation>HA Lab suppose que le tag de %1 est la version du programme.</translation>
    </message>
    <message>
        <source>The files do not name the release.</source>
        <translation>Les fichiers ne donnent pas la version.</translation>
    </message>
    <message>
        <source>The configuration of %1 is not among the files, so HA Lab does not know what stands behind it.</source>
        <translation>La configuration de %1 n&apos;est pas dans les fichiers, donc HA Lab ne sait pas ce qui se trouve derrière.</translation>
    </message>
    <message>
        <source>This is not valid YAML, so it was not read. If it is a template, check what is made of it.</source>
        <translation>Ce n&apos;est pas du YAML valide, il n&apos;a donc pas été lu. Si c&apos;est un modèle, vérifiez ce qui en est produit.</translation>
    </message>
    <message>
        <source>%1 was not judged. Neither its image nor its command shows that it is a Prometheus or an Alertmanager.</source>
        <translation>%1 n&apos;a pas été jugé. Ni son image ni sa commande ne montrent que c&apos;est un Prometheus ou un Alertmanager.</translation>
    </message>
    <message>
        <source>Some of its variables come from what is not among the files.</source>
        <translation>Certaines de ses variables viennent d&apos;une source qui n&apos;est pas dans les fichiers.</translation>
    </message>
    <message>
        <source>This script was not read to its end. HA Lab follows %1 commands, in blocks %2 deep.</source>
        <translation>Ce script n&apos;a pas été lu jusqu&apos;au bout. HA Lab suit %1 commandes, dans des blocs sur %2 niveaux.</translation>
    </message>
    <message>
        <source>HA Lab reads only the first %1 variables of this file.</source>
        <translation>HA Lab ne lit que les %1 premières variables de ce fichier.</translation>
    </message>
    <message>
        <source>This file could not be read: %1.</source>
        <translation>Ce fichier n&apos;a pas pu être lu : %1.</translation>
    </message>
    <message>
        <source>This file was not read. It is protected, binary, larger than 16 MiB, or behind a link that leads out of the folder.</source>
        <translation>Ce fichier n&apos;a pas été lu. Il est protégé, binaire, plus grand que 16 Mio, ou derrière un lien qui sort du dossier.</translation>
    </message>
    <message>
        <source>Further files that were not read: %1.</source>
        <translation>Autres fichiers non lus : %1.</translation>
    </message>
    <message>
        <source>Two failures at once.</source>
        <translation>Deux pannes à la fois.</translation>
    </message>
    <message>
        <source>Three failures at once. Pairs at other moments, and what follows their end. Pairs with a stop, with restarts in turn, or with a receiver that answers after 5 s.</source>
        <translation>Trois pannes à la fois. Les paires à d&apos;autres moments, et ce qui suit leur fin. Les paires avec un arrêt, des redémarrages à tour de rôle ou un destinataire qui répond après 5 s.</translation>
    </message>
    <message numerus="yes">
        <source>%n more pair of failures.|%n more pairs of failures.</source>
        <translation>
            <numerusform>%n autre paire de pannes.</numerusform>
            <numerusform>%n autres paires de pannes.</numerusform>
        </translation>
    </message>
    <message>
        <source>Other moments for each failure, and what follows its end.</source>
        <translation>D&apos;autres moments pour chaque panne, et ce qui suit sa fin.</translation>
    </message>
    <message>
        <source>Failures that were not asked for.</source>
        <translation>Les pannes qui n&apos;ont pas été demandées.</translation>
    </message>
    <message>
        <source>The failures of the other shards. This is shard %1 of %2.</source>
        <translation>Les pannes des autres shards. Ceci est le shard %1 sur %2.</translation>
    </message>
    <message>
        <source>Failures that could not be played: %1.</source>
        <translation>Les pannes qui n&apos;ont pas pu être jouées : %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n run, because the drill was ended early.|%n runs, because the drill was ended early.</source>
        <translation>
            <numerusform>%n exécution, car le test de pannes a été interrompu.</numerusform>
            <numerusform>%n exécutions, car le test de pannes a été interrompu.</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody</source>
        <comment>is notified</comment>
        <translation>personne</translation>
    </message>
    <message>
        <source>A failure lasts at least 11 minutes, and a restart takes 10 s. An alert that is 15 minutes late counts as lost, and so does the news of a failure.</source>
        <translation>Une panne dure au moins 11 minutes, et un redémarrage 10 s. Une alerte en retard de 15 minutes compte comme perdue, tout comme l&apos;annonce d&apos;une panne.</translation>
    </message>
    <message>
        <source>Only your rules can tell of a failure. Other monitoring and the metrics of real targets are missing.</source>
        <translation>Seules vos règles peuvent signaler une panne. Les autres supervisions et les métriques des vraies cibles manquent.</translation>
    </message>
    <message>
        <source>Somebody is notified when a heartbeat is 2 minutes overdue.</source>
        <translation>Quelqu&apos;un est prévenu quand un signal de vie a 2 minutes de retard.</translation>
    </message>
    <message>
        <source>Whether the targets of these jobs tell of a failure. Service discovery finds none here: %1.</source>
        <translation>Si les cibles de ces jobs signalent une panne. La découverte de services n&apos;en trouve aucune ici : %1.</translation>
    </message>
    <message>
        <source>Alerts that reach nobody even without a failure: %1.</source>
        <translation>Les alertes qui n&apos;atteignent personne, même sans panne : %1.</translation>
    </message>
    <message>
        <source>Failures of receivers that got no notification: %1.</source>
        <translation>Les pannes des destinataires qui n&apos;ont reçu aucune notification : %1.</translation>
    </message>
    <message>
        <source>The loss of the machines of these servers, which are not known: %1.</source>
        <translation>La perte des machines de ces serveurs, qui ne sont pas connues : %1.</translation>
    </message>
    <message>
        <source>Alerts whose relabelling drops the labels of the drill: %1.</source>
        <translation>Les alertes dont le relabeling supprime les labels du test de pannes : %1.</translation>
    </message>
    <message>
        <source>Alerts whose intervals add up to more than 30 minutes: %1.</source>
        <translation>Les alertes dont les intervalles dépassent 30 minutes au total : %1.</translation>
    </message>
    <message>
        <source>Alerts that your configuration sends to nobody: %1.</source>
        <translation>Les alertes que votre configuration n&apos;envoie à personne : %1.</translation>
    </message>
    <message>
        <source>Alerts that take further ways, beyond the first 12: %1.</source>
        <translation>Les alertes qui prennent d&apos;autres chemins que les 12 premiers : %1.</translation>
    </message>
    <message>
        <source>Copies of these rules were made to fire, on each server that has the rule and its target: %1. The copies inhibit nothing, and do not wait for each other in a group.</source>
        <translation>Des copies de ces règles ont été déclenchées, sur chaque serveur qui a la règle et sa cible : %1. Les copies n&apos;inhibent rien et ne s&apos;attendent pas dans un groupe.</translation>
    </message>
    <message>
        <source>These alerts take the same ways, so they were not made to fire: %1.</source>
        <translation>Ces alertes prennent les mêmes chemins et n&apos;ont donc pas été déclenchées : %1.</translation>
    </message>
    <message>
        <source>No target is known for these alerts, so all servers with the rule see their cause: %1.</source>
        <translation>Aucune cible n&apos;est connue pour ces alertes, donc tous les serveurs qui ont la règle voient leur cause : %1.</translation>
    </message>
    <message>
        <source>These alerts got labels that your routes ask for: %1.</source>
        <translation>Ces alertes ont reçu des labels que vos routes demandent : %1.</translation>
    </message>
    <message>
        <source>A drill needs a Prometheus and an Alertmanager.</source>
        <translation>Un test de pannes a besoin d&apos;un Prometheus et d&apos;un Alertmanager.</translation>
    </message>
    <message>
        <source>%1 looks for Alertmanagers by service discovery, which finds none here.</source>
        <translation>%1 cherche les Alertmanagers par la découverte de services, qui n&apos;en trouve aucun ici.</translation>
    </message>
    <message>
        <source>No Prometheus has an alerting rule that could be made to fire.</source>
        <translation>Aucun Prometheus n&apos;a de règle d&apos;alerte qui puisse être déclenchée.</translation>
    </message>
    <message>
        <source>No alert can be tried.</source>
        <translation>Aucune alerte ne peut être essayée.</translation>
    </message>
    <message>
        <source>without the failure, %2 is notified now</source>
        <translation>sans la panne, %2 est notifié maintenant</translation>
    </message>
    <message>
        <source>%2 has not been notified</source>
        <translation>%2 n&apos;a pas été notifié</translation>
    </message>
    <message>
        <source>The receiver %2 does not get the alert %1.</source>
        <translation>Le destinataire %2 ne reçoit pas l&apos;alerte %1.</translation>
    </message>
    <message>
        <source>%3 notifies %2, %5 late</source>
        <translation>%3 notifie %2, avec %5 de retard</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 %5 late.</source>
        <translation>Le destinataire %2 reçoit l&apos;alerte %1 avec %5 de retard.</translation>
    </message>
    <message>
        <source>%4 notifies %2</source>
        <translation>%4 notifie %2</translation>
    </message>
    <message>
        <source>%3 sends %2 the alert with different labels, as several alerts</source>
        <translation>%3 envoie à %2 l&apos;alerte avec des labels différents, comme plusieurs alertes</translation>
    </message>
    <message>
        <source>%3 notifies %2 again</source>
        <translation>%3 notifie %2 à nouveau</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 %6 times.</source>
        <translation>Le destinataire %2 reçoit l&apos;alerte %1 %6 fois.</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 as %6 alerts in one notification.</source>
        <translation>Le destinataire %2 reçoit l’alerte %1 sous forme de %6 alertes dans une seule notification.</translation>
    </message>
    <message>
        <source>%3 sends “resolved” to %2, but %1 is still true</source>
        <translation>%3 envoie « resolved » à %2, mais %1 est toujours vraie</translation>
    </message>
    <message>
        <source>The receiver %2 gets a false “resolved” for the alert %1.</source>
        <translation>Le destinataire %2 reçoit un faux « resolved » pour l&apos;alerte %1.</translation>
    </message>
    <message>
        <source>%3 notifies %2 in spite of the silence</source>
        <translation>%3 notifie %2 malgré le silence</translation>
    </message>
    <message>
        <source>The receiver %2 gets the silenced alert %1.</source>
        <translation>Le destinataire %2 reçoit l&apos;alerte %1, pourtant mise sous silence.</translation>
    </message>
    <message>
        <source>no alert has reported it, and no heartbeat was missed</source>
        <translation>aucune alerte ne l&apos;a signalé, et aucun signal de vie n&apos;a manqué</translation>
    </message>
    <message>
        <source>nobody has been notified, although these alerts fired: %1</source>
        <translation>personne n&apos;a été notifié, bien que ces alertes se soient déclenchées : %1</translation>
    </message>
    <message>
        <source>the failure ends</source>
        <translation>la panne prend fin</translation>
    </message>
    <message>
        <source>the condition of %1 becomes true</source>
        <translation>la condition de %1 devient vraie</translation>
    </message>
    <message>
        <source>%1 is silenced at %2</source>
        <translation>%1 est mise sous silence sur %2</translation>
    </message>
    <message>
        <source>A promise is broken even without a failure.</source>
        <translation>Une promesse est rompue même sans panne.</translation>
    </message>
    <message>
        <source>One failure is enough to lose the alert %1.</source>
        <translation>Une seule panne suffit pour perdre l&apos;alerte %1.</translation>
    </message>
    <message>
        <source>Two failures are enough to lose the alert %1.</source>
        <translation>Deux pannes suffisent pour perdre l&apos;alerte %1.</translation>
    </message>
    <message>
        <source>If %1:</source>
        <translation>Si %1 :</translation>
    </message>
    <message>
        <source>lost</source>
        <comment>an alert</comment>
        <translation>perdue</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1 fois</translation>
    </message>
    <message>
        <source>%1 alerts</source>
        <translation>%1 alertes</translation>
    </message>
    <message>
        <source>false</source>
        <comment>a notification</comment>
        <translation>fausse</translation>
    </message>
    <message>
        <source>notifies</source>
        <comment>a silenced alert</comment>
        <translation>notifie</translation>
    </message>
    <message>
        <source>Nobody is notified, even without a failure.</source>
        <translation>Personne n&apos;est notifié, même sans panne.</translation>
    </message>
    <message>
        <source>no receiver has been notified of it</source>
        <translation>aucun destinataire n&apos;en a été notifié</translation>
    </message>
    <message>
        <source>No failure has been judged.</source>
        <translation>Aucune panne n&apos;a été jugée.</translation>
    </message>
    <message>
        <source>No failure was tried, and no promise counts as kept.</source>
        <translation>Aucune panne n&apos;a été essayée, et aucune promesse ne compte comme tenue.</translation>
    </message>
    <message>
        <source>The worst delay found is %1.</source>
        <translation>Le pire retard trouvé est de %1.</translation>
    </message>
    <message>
        <source>The failure delays no alert by more than the limit.</source>
        <translation>La panne ne retarde aucune alerte au-delà de la limite.</translation>
    </message>
    <message>
        <source>Each alert arrives once.</source>
        <translation>Chaque alerte arrive une seule fois.</translation>
    </message>
    <message>
        <source>No “resolved” arrives while the alert is true.</source>
        <translation>Aucun « resolved » n&apos;arrive tant que l&apos;alerte est vraie.</translation>
    </message>
    <message>
        <source>Silenced alerts stay silent.</source>
        <translation>Les alertes mises sous silence restent silencieuses.</translation>
    </message>
    <message>
        <source>Somebody learns of the failure itself, by an alert or a missing heartbeat.</source>
        <translation>Quelqu&apos;un apprend la panne elle-même, par une alerte ou un signal de vie manquant.</translation>
    </message>
    <message>
        <source>Notified</source>
        <comment>promise</comment>
        <translation>Notifié</translation>
    </message>
    <message>
        <source>In time</source>
        <comment>promise</comment>
        <translation>À temps</translation>
    </message>
    <message>
        <source>Once</source>
        <comment>promise</comment>
        <translation>Une fois</translation>
    </message>
    <message>
        <source>Truthful</source>
        <comment>promise</comment>
        <translation>Véridique</translation>
    </message>
    <message>
        <source>Silenced</source>
        <comment>promise</comment>
        <translation>Silence</translation>
    </message>
    <message>
        <source>Noticed</source>
        <comment>promise</comment>
        <translation>Remarqué</translation>
    </message>
    <message>
        <source>All servers run there. Only a second machine helps.</source>
        <translation>Tous les serveurs y tournent. Seule une deuxième machine peut aider.</translation>
    </message>
    <message>
        <source>The two failures leave no way from a Prometheus to the receiver.</source>
        <translation>Les deux pannes ne laissent aucun chemin d&apos;un Prometheus au destinataire.</translation>
    </message>
    <message>
        <source>The two failures leave an Alertmanager without any Prometheus, so its alerts expire.</source>
        <translation>Les deux pannes laissent un Alertmanager sans Prometheus, donc ses alertes expirent.</translation>
    </message>
    <message>
        <source>A receiver that refuses notifications gets none.</source>
        <translation>Un destinataire qui refuse les notifications n&apos;en reçoit aucune.</translation>
    </message>
    <message>
        <source>No receiver is left that could be notified of the failure.</source>
        <translation>Il ne reste aucun destinataire qui puisse être notifié de la panne.</translation>
    </message>
    <message>
        <source>Alertmanagers that cannot gossip do not know each other&apos;s notifications and new silences. They would rather notify twice than not at all.</source>
        <translation>Sans gossip, les Alertmanagers ignorent les notifications et les nouveaux silences des autres. Ils préfèrent notifier deux fois que pas du tout.</translation>
    </message>
    <message>
        <source>The sender failed before it could tell its peers of the notification.</source>
        <translation>L&apos;expéditeur est tombé avant de pouvoir informer ses pairs de la notification.</translation>
    </message>
    <message>
        <source>Alertmanager saves silences and its notification log only now and then. If all are killed, the newest are lost.</source>
        <translation>Alertmanager n&apos;enregistre ses silences et son journal des notifications que de temps en temps. Si tous sont tués, les plus récents sont perdus.</translation>
    </message>
    <message>
        <source>Nothing was sent over the link, so nobody could see that it is cut.</source>
        <translation>Rien n&apos;a été envoyé sur la liaison, donc personne n&apos;a pu voir qu&apos;elle est coupée.</translation>
    </message>
    <message>
        <source>The Alertmanagers still reach each other by TCP, so the cluster looks whole.</source>
        <translation>Les Alertmanagers se joignent encore par TCP, donc le cluster semble complet.</translation>
    </message>
    <message>
        <source>When a pause, a cut or a receiver&apos;s failure ends, servers go on with what they knew before.</source>
        <translation>À la fin d&apos;une pause, d&apos;une coupure ou de la panne d&apos;un destinataire, les serveurs continuent avec ce qu&apos;ils savaient avant.</translation>
    </message>
    <message>
        <source>The Alertmanagers got the alert at different times, so their turns to send fell together.</source>
        <translation>Les Alertmanagers ont reçu l&apos;alerte à des moments différents, donc leurs tours d&apos;envoi ont coïncidé.</translation>
    </message>
    <message>
        <source>%1 is killed</source>
        <translation>%1 est tué</translation>
    </message>
    <message>
        <source>%1 is stopped</source>
        <translation>%1 est arrêté</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 est suspendu</translation>
    </message>
    <message>
        <source>%1 is restarted</source>
        <translation>%1 est redémarré</translation>
    </message>
    <message>
        <source>%4 are restarted in turn, %3 apart</source>
        <translation>%4 sont redémarrés à tour de rôle, à %3 d&apos;intervalle</translation>
    </message>
    <message>
        <source>the machine %1 goes down</source>
        <translation>la machine %1 tombe en panne</translation>
    </message>
    <message>
        <source>the zone %1 goes down</source>
        <translation>la zone %1 tombe en panne</translation>
    </message>
    <message>
        <source>the machines %1 and %2 lose contact</source>
        <translation>les machines %1 et %2 perdent le contact</translation>
    </message>
    <message>
        <source>the zones %1 and %2 lose contact</source>
        <translation>les zones %1 et %2 perdent le contact</translation>
    </message>
    <message>
        <source>%1 and %2 lose contact</source>
        <translation>%1 et %2 perdent le contact</translation>
    </message>
    <message>
        <source>UDP is blocked between the Alertmanagers</source>
        <translation>UDP est bloqué entre les Alertmanagers</translation>
    </message>
    <message>
        <source>%1 answers after %3</source>
        <translation>%1 répond après %3</translation>
    </message>
    <message>
        <source>%1 refuses notifications</source>
        <translation>%1 refuse les notifications</translation>
    </message>
    <message>
        <source>%1 goes down</source>
        <translation>%1 tombe en panne</translation>
    </message>
    <message>
        <source>nothing</source>
        <comment>fails</comment>
        <translation>rien</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1, et %2</translation>
    </message>
    <message>
        <source>Programs</source>
        <translation>Programmes</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Machines</translation>
    </message>
    <message>
        <source>Network and receivers</source>
        <translation>Réseau et destinataires</translation>
    </message>
    <message>
        <source>Two failures at once</source>
        <translation>Deux pannes à la fois</translation>
    </message>
    <message>
        <source>at least %1 by %2</source>
        <comment>2 attempts, a server</comment>
        <translation>au moins %1 par %2</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <comment>2 attempts, a server</comment>
        <translation>%1 par %2</translation>
    </message>
    <message>
        <source>the receiver</source>
        <translation>le destinataire</translation>
    </message>
    <message>
        <source>To see what arrived, look at the log of %1. It should accept a notification first and do its work afterwards.</source>
        <translation>Le journal de %1 montre ce qui est arrivé. Un destinataire devrait d&apos;abord accepter une notification, puis la traiter.</translation>
    </message>
    <message>
        <source>Not every attempt to notify %1 succeeded: %2 (%3).</source>
        <translation>Certains essais de notifier %1 ont échoué : %2 (%3).</translation>
    </message>
    <message>
        <source>%1 may have received %2, because Alertmanager tried again: %3.</source>
        <translation>%1 a peut-être reçu %2, car Alertmanager a réessayé : %3.</translation>
    </message>
    <message>
        <source>The logs do not say why the other attempts failed. They may have arrived all the same.</source>
        <translation>Les journaux ne disent pas pourquoi les autres essais ont échoué. Ils sont peut-être arrivés quand même.</translation>
    </message>
    <message>
        <source>%1 answered with an error: %2. It may have handled the notification all the same.</source>
        <translation>%1 a répondu par une erreur : %2. La notification a peut-être été traitée quand même.</translation>
    </message>
    <message>
        <source>%1 did not confirm the other attempts: %2. They may have arrived all the same.</source>
        <translation>%1 n&apos;a pas confirmé les autres essais : %2. Ils sont peut-être arrivés quand même.</translation>
    </message>
    <message>
        <source>%1 may have received %2: %3.</source>
        <translation>%1 a peut-être reçu %2 : %3.</translation>
    </message>
    <message>
        <source>An Alertmanager only notes a notification in its log once the receiver has confirmed it. Without this entry, the notification is sent again.</source>
        <translation>Un Alertmanager n’inscrit une notification dans son journal que lorsque le destinataire l’a confirmée. Sans cette entrée, elle est envoyée à nouveau.</translation>
    </message>
    <message>
        <source>may have notified %1</source>
        <translation>a peut-être notifié %1</translation>
    </message>
    <message>
        <source>%1 did not accept the notification, but answered with an error: %2.</source>
        <translation>%1 n&apos;a pas accepté la notification, mais a répondu par une erreur : %2.</translation>
    </message>
    <message>
        <source>No notification came because %1 could not be reached: %2.</source>
        <translation>Aucune notification n&apos;est arrivée, car %1 était injoignable : %2.</translation>
    </message>
    <message>
        <source>%1 did not confirm any notification, but these attempts may have arrived: %2.</source>
        <translation>%1 n’a confirmé aucune notification, mais ces essais sont peut-être arrivés : %2.</translation>
    </message>
    <message>
        <source>The attempts ended with: %1. This does not say whether they arrived.</source>
        <translation>Les essais se sont terminés par : %1. Cela ne dit pas s&apos;ils sont arrivés.</translation>
    </message>
    <message>
        <source>%1 came from %2, %3 after one from %4. HA Lab does not know why.</source>
        <translation>%1 est venue de %2, %3 après une notification de %4. HA Lab ne sait pas pourquoi.</translation>
    </message>
    <message>
        <source>None of the causes that it knows fits the events below.</source>
        <translation>Aucune des causes connues ne correspond aux événements ci-dessous.</translation>
    </message>
    <message>
        <source>The logs do not say why the %1 notification came.</source>
        <translation>Les journaux ne disent pas pourquoi la %1 notification est arrivée.</translation>
    </message>
    <message>
        <source>To find out, you need a log of %1 with --log.level=debug.</source>
        <translation>Pour le savoir, il faut un journal de %1 avec --log.level=debug.</translation>
    </message>
    <message>
        <source>To find out, you also need the log of the other Alertmanager.</source>
        <translation>Pour le savoir, il faut aussi le journal de l&apos;autre Alertmanager.</translation>
    </message>
    <message>
        <source>None of the known causes fits these logs. The receiver&apos;s log may say more.</source>
        <translation>Aucune des causes connues ne correspond à ces journaux. Celui du destinataire en dit peut-être plus.</translation>
    </message>
    <message>
        <source>The %1 notification</source>
        <translation>La %1 notification</translation>
    </message>
    <message>
        <source>Check the network between the Alertmanagers: the cluster port (9094 by default) must be open for UDP and TCP.</source>
        <translation>Vérifiez le réseau entre les Alertmanagers : le port du cluster (9094 par défaut) doit être ouvert pour UDP et TCP.</translation>
    </message>
    <message>
        <source>No setting rules this out. A receiver should expect duplicates: they have the same groupKey.</source>
        <translation>Aucun réglage ne l&apos;exclut. Un destinataire doit s&apos;attendre à des doublons : ils ont le même groupKey.</translation>
    </message>
    <message>
        <source>%1 failed to notify %2, but the log does not say for which group.</source>
        <translation>%1 n’a pas pu notifier %2, mais le journal ne dit pas pour quel groupe.</translation>
    </message>
    <message>
        <source>It may have been this group or %1. The error was: %2</source>
        <translation>C’était peut-être ce groupe ou %1. L’erreur était : %2</translation>
    </message>
    <message>
        <source>Update Alertmanager: from version 0.33 on, the log names the group of each failure.</source>
        <translation>Mettez Alertmanager à jour : à partir de la version 0.33, le journal nomme le groupe de chaque échec.</translation>
    </message>
    <message>
        <source>its sender is concluded</source>
        <translation>son expéditeur est déduit</translation>
    </message>
    <message>
        <source>its group is concluded</source>
        <translation>son groupe est déduit</translation>
    </message>
    <message>
        <source>concluded</source>
        <comment>an event that nobody saw</comment>
        <translation>déduit</translation>
    </message>
    <message>
        <source>the files have more than %1 events, without those that only repeat others. Read fewer hours with --since and --until</source>
        <translation>les fichiers contiennent plus de %1 événements, sans compter les simples répétitions. Lisez moins d&apos;heures avec --since et --until</translation>
    </message>
    <message>
        <source>this is not a log or a snapshot (nflog, silences) of an Alertmanager</source>
        <translation>ce n&apos;est ni un journal, ni un instantané (nflog, silences) d&apos;un Alertmanager</translation>
    </message>
    <message>
        <source>the files are too large: more than %1 MiB together, when unpacked. Keep only the hours that you need</source>
        <translation>les fichiers sont trop gros : plus de %1 Mio au total, une fois décompressés. Ne gardez que les heures utiles</translation>
    </message>
    <message>
        <source>more than 64 MiB from a pipe: save it as a file first</source>
        <translation>plus de 64 Mio depuis un tube : enregistrez d&apos;abord dans un fichier</translation>
    </message>
    <message>
        <source>%1 flushed the group, and crashed or was killed before the answer came</source>
        <translation>%1 a traité le groupe, puis a planté ou a été tué avant la réponse</translation>
    </message>
    <message>
        <source>the log of %1 ends %2 after it flushed the group</source>
        <translation>le journal de %1 s’arrête %2 après le traitement du groupe</translation>
    </message>
    <message>
        <source>%1 was stopped before the answer came</source>
        <translation>%1 a été arrêté avant la réponse</translation>
    </message>
    <message>
        <source>%1 reloaded its configuration before the answer came</source>
        <translation>%1 a rechargé sa configuration avant la réponse</translation>
    </message>
    <message>
        <source>%1 was stopped or reloaded before the answer came</source>
        <translation>%1 a été arrêté ou rechargé avant la réponse</translation>
    </message>
    <message>
        <source>flushed the group: %1%2</source>
        <translation>flush du groupe : %1%2</translation>
    </message>
    <message>
        <source>, %1 resolved</source>
        <translation>, %1 resolved</translation>
    </message>
    <message>
        <source>started</source>
        <comment>a program</comment>
        <translation>commencé</translation>
    </message>
    <message>
        <source>received the signal to stop</source>
        <translation>a reçu le signal d&apos;arrêt</translation>
    </message>
    <message>
        <source>was killed</source>
        <comment>a program</comment>
        <translation>a été tué</translation>
    </message>
    <message>
        <source>lost the data on its disk</source>
        <translation>a perdu les données de son disque</translation>
    </message>
    <message>
        <source>loaded its configuration</source>
        <translation>a chargé sa configuration</translation>
    </message>
    <message>
        <source>was suspended for %1</source>
        <translation>a été suspendu pendant %1</translation>
    </message>
    <message>
        <source>got %1 from %2, firing</source>
        <translation>a reçu %1 de %2, firing</translation>
    </message>
    <message>
        <source>got %1 from %2, resolved</source>
        <translation>a reçu %1 de %2, resolved</translation>
    </message>
    <message>
        <source>got %1, firing</source>
        <translation>a reçu %1, firing</translation>
    </message>
    <message>
        <source>got %1, resolved</source>
        <translation>a reçu %1, resolved</translation>
    </message>
    <message>
        <source>started to wait for its turn: %1</source>
        <translation>a commencé à attendre son tour : %1</translation>
    </message>
    <message>
        <source>sent nothing because of %1</source>
        <translation>n&apos;a rien envoyé ; cause : %1</translation>
    </message>
    <message>
        <source>%1 received the notification and has not answered yet</source>
        <translation>%1 a reçu la notification et n&apos;a pas encore répondu</translation>
    </message>
    <message>
        <source>%1 accepted the notification%2%3</source>
        <translation>%1 a accepté la notification%2%3</translation>
    </message>
    <message>
        <source>, after %1</source>
        <translation>, après %1</translation>
    </message>
    <message>
        <source>, on attempt %1</source>
        <translation>, à l&apos;essai %1</translation>
    </message>
    <message>
        <source>%1 received the notification, but no confirmation came back</source>
        <translation>%1 a reçu la notification, mais aucune confirmation n&apos;est revenue</translation>
    </message>
    <message>
        <source>an attempt to notify %1 failed: %2</source>
        <translation>un essai de notifier %1 a échoué : %2</translation>
    </message>
    <message>
        <source>gave up: %1</source>
        <translation>a renoncé : %1</translation>
    </message>
    <message>
        <source>got the log entry of %1</source>
        <translation>a reçu l&apos;entrée de %1</translation>
    </message>
    <message>
        <source>its notification log has a notification to %1</source>
        <translation>a une notification à %1 dans son journal de notifications</translation>
    </message>
    <message>
        <source>reached a peer over TCP, but not over UDP</source>
        <translation>a joint un pair en TCP, mais pas en UDP</translation>
    </message>
    <message>
        <source>firing</source>
        <translation>firing</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>resolved</translation>
    </message>
    <message>
        <source>reminder</source>
        <translation>rappel</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>signal de vie</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>doublon</translation>
    </message>
    <message>
        <source>out of date</source>
        <translation>périmée</translation>
    </message>
    <message>
        <source>false “resolved”</source>
        <translation>faux « resolved »</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échoué</translation>
    </message>
    <message>
        <source>Part %1 of %2: from %3 to %4 (UTC)</source>
        <translation>Partie %1 sur %2 : de %3 à %4 (UTC)</translation>
    </message>
    <message>
        <source>These logs have many events, so HA Lab explains them in parts that overlap a little. It compares notifications only within a part. To look across a border, use --since and --until.</source>
        <translation>Ces journaux contiennent beaucoup d&apos;événements. HA Lab les explique donc en parties qui se chevauchent un peu. Il ne compare les notifications qu&apos;au sein d&apos;une partie. Pour regarder au-delà d&apos;une limite, utilisez --since et --until.</translation>
    </message>
    <message>
        <source>Logged at %1 (UTC): %2</source>
        <translation>Journalisé à %1 (UTC) : %2</translation>
    </message>
    <message>
        <source>Logged %1 times from %2 to %3 (UTC), last in %4</source>
        <translation>Journalisé %1 fois de %2 à %3 (UTC), en dernier dans %4</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>Que faire : %1</translation>
    </message>
    <message>
        <source>Find out what ended %1, such as the memory limit of its container. In a cluster, the other Alertmanagers keep the notification log.</source>
        <translation>Cherchez ce qui a mis fin à %1, par exemple la limite de mémoire de son conteneur. Dans un cluster, les autres Alertmanagers conservent le journal de notifications.</translation>
    </message>
    <message>
        <source>Keep --storage.path on a disk that survives a restart of the process or its container.</source>
        <translation>Gardez --storage.path sur un disque qui survit au redémarrage du processus ou de son conteneur.</translation>
    </message>
    <message>
        <source>Without gossip, an Alertmanager does not know what the others have sent. So each one notifies every receiver.</source>
        <translation>Sans gossip, un Alertmanager ne sait pas ce que les autres ont envoyé. Chacun notifie donc tous les destinataires.</translation>
    </message>
    <message>
        <source>%1 came because the one before it had failed for %2, although it arrived: %3</source>
        <translation>%1 est arrivée parce que la précédente avait échoué pour %2, bien qu&apos;elle soit arrivée : %3</translation>
    </message>
    <message>
        <source>%1 came because %2 was killed before it got the answer to the one before.</source>
        <translation>%1 est arrivée parce que %2 a été tué avant de recevoir la réponse à la précédente.</translation>
    </message>
    <message>
        <source>%1 came because %2 was stopped or reloaded before it got the answer to the one before.</source>
        <translation>%1 est arrivée parce que %2 a été arrêté ou rechargé avant de recevoir la réponse à la précédente.</translation>
    </message>
    <message>
        <source>why %1 sent it again</source>
        <translation>pourquoi %1 l&apos;a envoyée de nouveau</translation>
    </message>
    <message>
        <source>%1 came because all Alertmanagers had restarted without their notification logs.</source>
        <translation>%1 est arrivée parce que tous les Alertmanagers avaient redémarré sans leur journal des notifications.</translation>
    </message>
    <message>
        <source>None of them knew what had already been sent.</source>
        <translation>Aucun ne savait plus ce qui avait déjà été envoyé.</translation>
    </message>
    <message>
        <source>%1 came because %2 had crashed or was killed, and started again.</source>
        <translation>%1 est arrivée parce que %2 avait planté ou avait été tué, puis avait redémarré.</translation>
    </message>
    <message>
        <source>%1 came because %2 had restarted without its notification log.</source>
        <translation>%1 est arrivée parce que %2 avait redémarré sans son journal des notifications.</translation>
    </message>
    <message>
        <source>It no longer knew what had been sent, and no peer told it in time.</source>
        <translation>Il ne savait plus ce qui avait été envoyé, et aucun pair ne le lui a dit à temps.</translation>
    </message>
    <message>
        <source>The two saw each other</source>
        <translation>Les deux se voyaient</translation>
    </message>
    <message>
        <source>%1 came because %2 was no longer running, and its log entry had not reached %3.</source>
        <translation>%1 est arrivée parce que %2 ne tournait plus, et que son entrée de journal n&apos;avait pas atteint %3.</translation>
    </message>
    <message>
        <source>Only a running Alertmanager can pass on what it has sent.</source>
        <translation>Seul un Alertmanager en marche peut transmettre ce qu&apos;il a envoyé.</translation>
    </message>
    <message>
        <source>whether the Alertmanagers saw each other</source>
        <translation>si les Alertmanagers se voyaient</translation>
    </message>
    <message>
        <source>%1 came because the link from %2 to %3 was cut.</source>
        <translation>%1 est arrivée parce que le lien de %2 vers %3 était coupé.</translation>
    </message>
    <message>
        <source>The link between them was cut.</source>
        <translation>La liaison entre eux était coupée.</translation>
    </message>
    <message>
        <source>%1 came because %2 had lost contact with %3 %4 earlier.</source>
        <translation>%1 est arrivée parce que %2 avait perdu le contact avec %3, %4 plus tôt.</translation>
    </message>
    <message>
        <source>%1 came because %2 did not see %3 in its cluster.</source>
        <translation>%1 est arrivée parce que %2 ne voyait pas %3 dans son cluster.</translation>
    </message>
    <message>
        <source>says that all alerts of the group are resolved.</source>
        <translation>dit que toutes les alertes du groupe sont resolved.</translation>
    </message>
    <message>
        <source>reports %1 firing again after “resolved”.</source>
        <translation>signale de nouveau %1 après « resolved ».</translation>
    </message>
    <message>
        <source>reports %1 in the group.</source>
        <translation>annonce %1 dans le groupe.</translation>
    </message>
    <message>
        <source>reports that some alerts of the group are resolved: %1.</source>
        <translation>annonce que des alertes du groupe sont resolved : %1.</translation>
    </message>
    <message>
        <source>reports new alerts in the group.</source>
        <translation>annonce de nouvelles alertes dans le groupe.</translation>
    </message>
    <message>
        <source>says that some alerts of the group are resolved.</source>
        <translation>dit que certaines alertes du groupe sont resolved.</translation>
    </message>
    <message>
        <source>whether both notifications say the same</source>
        <translation>si les deux notifications disent la même chose</translation>
    </message>
    <message>
        <source>Both notifications say the same: %1</source>
        <translation>Les deux notifications disent la même chose : %1</translation>
    </message>
    <message>
        <source>The later notification has nothing new</source>
        <translation>La notification suivante n&apos;apporte rien de nouveau</translation>
    </message>
    <message>
        <source>is a reminder: the alerts were still firing after repeat_interval%1.</source>
        <translation>est un rappel : les alertes étaient encore firing après repeat_interval%1.</translation>
    </message>
    <message>
        <source>Not a reminder: repeat_interval is %1</source>
        <translation>Pas un rappel : repeat_interval est de %1</translation>
    </message>
    <message>
        <source>Not a reminder: the second came %1 after the first</source>
        <translation>Pas un rappel : la deuxième est arrivée %1 après la première</translation>
    </message>
    <message>
        <source>whether repeat_interval had passed</source>
        <translation>si repeat_interval était écoulé</translation>
    </message>
    <message>
        <source>The link from %1 to %2 was cut.</source>
        <translation>Le lien de %1 vers %2 était coupé.</translation>
    </message>
    <message>
        <source>The link from %1 to %2 was degraded.</source>
        <translation>Le lien de %1 vers %2 était dégradé.</translation>
    </message>
    <message>
        <source>%1 was suspended in that time.</source>
        <translation>%1 était suspendu pendant ce temps.</translation>
    </message>
    <message>
        <source>%1 was stopped or killed in that time.</source>
        <translation>%1 a été arrêté ou tué pendant ce temps.</translation>
    </message>
    <message>
        <source>At that time they had lost contact: the network between them was down, or one of them was suspended.</source>
        <translation>À ce moment-là, ils avaient perdu le contact : le réseau entre eux était coupé, ou l&apos;un d&apos;eux était suspendu.</translation>
    </message>
    <message>
        <source>Gossip usually takes less than a second. HA Lab does not know what held it up.</source>
        <translation>Le gossip prend d&apos;habitude moins d&apos;une seconde. HA Lab ne sait pas ce qui l&apos;a retardé.</translation>
    </message>
    <message>
        <source>%1 came because gossip over UDP does not get through between %2 and %3.</source>
        <translation>%1 est arrivée car le gossip en UDP ne passe pas entre %2 et %3.</translation>
    </message>
    <message>
        <source>They see each other over TCP, but notification logs travel over UDP. %1 checked %2 after %3 had notified, and the log entry of %3 had not arrived.</source>
        <translation>Ils se voient en TCP, mais les journaux de notifications passent par UDP. %1 a vérifié %2 après la notification de %3, et l&apos;entrée de %3 n&apos;était pas arrivée.</translation>
    </message>
    <message>
        <source>Open the cluster port (9094 by default) between all Alertmanagers for UDP, not only for TCP.</source>
        <translation>Ouvrez le port du cluster (9094 par défaut) entre tous les Alertmanagers pour UDP, pas seulement pour TCP.</translation>
    </message>
    <message>
        <source>%1 came because the log entry of %2 had not reached %3 when %3 checked, %4 later.</source>
        <translation>%1 est arrivée car l&apos;entrée de %2 n&apos;était pas encore chez %3 quand %3 a vérifié, %4 plus tard.</translation>
    </message>
    <message>
        <source>If %1 only says which Prometheus sent the alert, remove it in Prometheus: alert_relabel_configs with action labeldrop.</source>
        <translation>Si %1 indique seulement quel Prometheus a envoyé l&apos;alerte, retirez-le dans Prometheus : alert_relabel_configs avec action labeldrop.</translation>
    </message>
    <message>
        <source>The alerts were sent again because %1 loaded a configuration in which their route leads to %2. Before, they had been sent to %3.</source>
        <translation>Les alertes ont été renvoyées parce que %1 a chargé une configuration où leur route mène à %2. Auparavant, elles avaient été envoyées à %3.</translation>
    </message>
    <message>
        <source>The notification log knows a receiver by its name, so a renamed receiver is a new one.</source>
        <translation>Le journal des notifications connaît un destinataire par son nom : un destinataire renommé est donc un nouveau.</translation>
    </message>
    <message>
        <source>Rename a receiver when few alerts are firing.</source>
        <translation>Renommez un destinataire quand peu d&apos;alertes sont firing.</translation>
    </message>
    <message>
        <source>Two notifications came because the receiver %1 has two integrations that both send to %2: %3 and %4.</source>
        <translation>Deux notifications sont arrivées parce que le destinataire %1 a deux intégrations qui envoient toutes deux à %2 : %3 et %4.</translation>
    </message>
    <message>
        <source>Each integration of a receiver sends its own notification.</source>
        <translation>Chaque intégration d&apos;un destinataire envoie sa propre notification.</translation>
    </message>
    <message>
        <source>Two notifications came because %1 and %2 have different configurations: %1 puts the alert into the group %3, %2 into the group %4.</source>
        <translation>Deux notifications sont arrivées parce que %1 et %2 ont des configurations différentes : %1 place l’alerte dans le groupe %3, %2 dans le groupe %4.</translation>
    </message>
    <message>
        <source>Alertmanagers recognise what the others have sent by the route and the labels of the group.</source>
        <translation>Les Alertmanagers reconnaissent ce que les autres ont envoyé à la route et aux labels du groupe.</translation>
    </message>
    <message>
        <source>Give all Alertmanagers the same configuration file, and reload each of them.</source>
        <translation>Donnez à tous les Alertmanagers le même fichier de configuration, puis rechargez chacun d’eux.</translation>
    </message>
    <message>
        <source>%1 came because %2 loaded a configuration that puts the alert into another group: %3 instead of %4.</source>
        <translation>%1 est arrivée parce que %2 a chargé une configuration qui met l&apos;alerte dans un autre groupe : %3 au lieu de %4.</translation>
    </message>
    <message>
        <source>The notification log knows a group by its route and its labels. It had no entry for this notification under the new ones.</source>
        <translation>Le journal des notifications reconnaît un groupe à sa route et à ses labels. Sous les nouveaux, il n&apos;avait pas d&apos;entrée pour cette notification.</translation>
    </message>
    <message>
        <source>Change group_by and the matchers of routes when few alerts are firing.</source>
        <translation>Modifiez group_by et les matchers des routes quand peu d&apos;alertes sont firing.</translation>
    </message>
    <message>
        <source>Not two alerts: both notifications are about %1</source>
        <translation>Pas deux alertes : les deux notifications concernent %1</translation>
    </message>
    <message>
        <source>Two notifications came because there are two alerts, which differ in %1: %2 and %3.</source>
        <translation>Deux notifications sont arrivées parce qu&apos;il y a deux alertes, qui diffèrent par %1 : %2 et %3.</translation>
    </message>
    <message>
        <source>For Alertmanager, alerts with different labels are different alerts, and group_by puts them into different groups.</source>
        <translation>Pour Alertmanager, des alertes aux labels différents sont des alertes différentes, et group_by les met dans des groupes différents.</translation>
    </message>
    <message>
        <source>Both came through the same route, %1</source>
        <translation>Les deux sont passées par la même route, %1</translation>
    </message>
    <message>
        <source>Two notifications came because two routes lead to %1: %2 and %3.</source>
        <translation>Deux notifications sont arrivées parce que deux routes mènent à %1 : %2 et %3.</translation>
    </message>
    <message>
        <source>Both routes match the alert. Each route has its own groups and notifies its receiver separately.</source>
        <translation>Les deux routes correspondent à l&apos;alerte. Chaque route a ses propres groupes et notifie son destinataire séparément.</translation>
    </message>
    <message>
        <source>`continue: true` in the first route also passes its alerts to the second one. Remove it, or make the matchers of one route stricter.</source>
        <translation>`continue: true` dans la première route transmet aussi ses alertes à la seconde. Retirez-le, ou rendez les matchers d&apos;une route plus stricts.</translation>
    </message>
    <message>
        <source>%1 waited %2 for its turn, but %3 flushed the group again after %4.</source>
        <translation>%1 a attendu son tour %2, mais %3 a refait le flush du groupe après %4.</translation>
    </message>
    <message>
        <source>Make group_interval longer than the last Alertmanager waits. It waits one --cluster.peer-timeout for each Alertmanager before it.</source>
        <translation>Rendez group_interval plus long que l&apos;attente du dernier Alertmanager. Il attend un --cluster.peer-timeout pour chaque Alertmanager avant lui.</translation>
    </message>
    <message>
        <source>The two flushed almost at the same moment, and the alert changed just then.</source>
        <translation>Les deux ont fait leur flush presque au même moment, et l&apos;alerte a changé juste à cet instant.</translation>
    </message>
    <message>
        <source>The two do not flush at the same time: %1 flushed %2 after %3, which waited %4 for its turn.</source>
        <translation>Les deux ne font pas leur flush en même temps : %1 l&apos;a fait %2 après %3, qui a attendu son tour %4.</translation>
    </message>
    <message>
        <source>Before that, %1 had loaded its configuration, which restarts the timers of its groups.</source>
        <translation>Avant cela, %1 avait chargé sa configuration, ce qui relance les minuteurs de ses groupes.</translation>
    </message>
    <message>
        <source>Reload all Alertmanagers at the same moment, so that their timers stay together.</source>
        <translation>Rechargez tous les Alertmanagers au même moment, pour que leurs minuteurs restent ensemble.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing, because %3 had not yet received that it was resolved.</source>
        <translation>%1 dit que %2 est firing, car %3 n&apos;avait pas encore appris que l&apos;alerte était resolved.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing, because %3 never received that it was resolved.</source>
        <translation>%1 dit que %2 est firing, car %3 n&apos;a jamais appris que l&apos;alerte était resolved.</translation>
    </message>
    <message>
        <source>%1 had received it, and sent “resolved”. Alertmanagers tell each other what they have sent, but not which alerts they have received.</source>
        <translation>%1 l&apos;avait appris et a envoyé « resolved ». Les Alertmanagers se disent ce qu&apos;ils ont envoyé, mais pas quelles alertes ils ont reçues.</translation>
    </message>
    <message>
        <source>Every Prometheus must reach all Alertmanagers. List each of them under alerting.alertmanagers, without a load balancer in between, and check the network.</source>
        <translation>Chaque Prometheus doit joindre tous les Alertmanagers. Listez chacun sous alerting.alertmanagers, sans répartiteur de charge entre eux, et vérifiez le réseau.</translation>
    </message>
    <message>
        <source>Before its notification arrived, %1 sent “%2”.</source>
        <translation>Avant l&apos;arrivée de sa notification, %1 a envoyé « %2 ».</translation>
    </message>
    <message>
        <source>While it waited for its turn, %1 sent “%2”.</source>
        <translation>Pendant son attente, %1 a envoyé « %2 ».</translation>
    </message>
    <message>
        <source>While it was still trying to notify, %1 sent “%2”.</source>
        <translation>Pendant qu&apos;il essayait encore de notifier, %1 a envoyé « %2 ».</translation>
    </message>
    <message>
        <source>%1 is out of date. %2 had flushed the group %3 earlier, before the alerts fired again.</source>
        <translation>%1 est dépassée. %2 avait fait le flush du groupe %3 plus tôt, avant que les alertes ne redeviennent firing.</translation>
    </message>
    <message>
        <source>%1 is out of date. %2 had flushed the group %3 earlier, when the alerts were still firing.</source>
        <translation>%1 est dépassée. %2 avait fait le flush du groupe %3 plus tôt, quand les alertes étaient encore firing.</translation>
    </message>
    <message>
        <source>A notification says what was true at its flush, however late it arrives.</source>
        <translation>Une notification dit ce qui était vrai à son flush, même si elle arrive tard.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing again, because two Prometheus servers disagree: %3 reported it as resolved, %4 as firing.</source>
        <translation>%1 dit que %2 est de nouveau firing, car deux serveurs Prometheus se contredisent : %3 a signalé l&apos;alerte comme resolved, %4 comme firing.</translation>
    </message>
    <message>
        <source>%1 says that %2 is resolved, because two Prometheus servers disagree: %3 reported it as resolved, %4 as firing.</source>
        <translation>%1 dit que %2 est resolved, car deux serveurs Prometheus se contredisent : %3 a signalé l&apos;alerte comme resolved, %4 comme firing.</translation>
    </message>
    <message>
        <source>Both send the alert with the same labels, and an Alertmanager believes the latest report. When %1 flushed the group, that was the report of %2.</source>
        <translation>Les deux envoient l&apos;alerte avec les mêmes labels, et un Alertmanager croit le dernier signalement. Au flush de %1, c&apos;était celui de %2.</translation>
    </message>
    <message>
        <source>Find out why the two servers see different things. Compare their targets, and run the expression of the alert on both.</source>
        <translation>Cherchez pourquoi les deux serveurs voient des choses différentes. Comparez leurs cibles, et exécutez l&apos;expression de l&apos;alerte sur les deux.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing again. The “resolved” before it only meant that the alert had run out on %3.</source>
        <translation>%1 dit que %2 est de nouveau firing. Le « resolved » précédent signifiait seulement que l&apos;alerte avait expiré sur %3.</translation>
    </message>
    <message>
        <source>An alert counts as resolved when it is not sent again in time. %1 last received it %2 before its flush, from %3.</source>
        <translation>Une alerte compte comme resolved si elle n&apos;est pas renvoyée à temps. %1 l&apos;a reçue pour la dernière fois %2 avant son flush, de %3.</translation>
    </message>
    <message>
        <source>Find out why %1 stopped sending the alert to %2. Check whether it was down, had restarted, or could not reach %2.</source>
        <translation>Cherchez pourquoi %1 a cessé d&apos;envoyer l&apos;alerte à %2. Vérifiez s&apos;il était arrêté, avait redémarré ou ne pouvait pas joindre %2.</translation>
    </message>
    <message>
        <source>did not wait</source>
        <translation>n&apos;a pas attendu</translation>
    </message>
    <message>
        <source>less than </source>
        <comment>a time</comment>
        <translation>moins de </translation>
    </message>
    <message>
        <source>waited only %1%2 for its turn</source>
        <translation>n&apos;a attendu son tour que %1%2</translation>
    </message>
    <message>
        <source>waited %1%2 for its turn</source>
        <translation>a attendu son tour %1%2</translation>
    </message>
    <message>
        <source>%1 accepted the notification of %2 only after %3, on attempt %4</source>
        <translation>%1 n&apos;a accepté la notification de %2 qu&apos;après %3, à l&apos;essai %4</translation>
    </message>
    <message>
        <source>an attempt of %1 to notify %2 failed</source>
        <translation>l&apos;essai de %1 de notifier %2 a échoué</translation>
    </message>
    <message>
        <source>%1 flushed the group %2 later</source>
        <translation>%1 a fait le flush du groupe %2 plus tard</translation>
    </message>
    <message>
        <source>the notification of %1 was not delivered yet</source>
        <translation>la notification de %1 n&apos;était pas encore livrée</translation>
    </message>
    <message>
        <source>%1 took %2 to answer %3</source>
        <translation>%1 a mis %2 à répondre à %3</translation>
    </message>
    <message>
        <source>%1 answered %2 only %3 after that flush</source>
        <translation>%1 n&apos;a répondu à %2 que %3 après ce flush</translation>
    </message>
    <message>
        <source>the log entry of %1 was still on its way</source>
        <translation>l&apos;entrée de journal de %1 était encore en route</translation>
    </message>
    <message>
        <source>Set %1 to more time than the receiver needs to answer.</source>
        <translation>Donnez à %1 plus de temps qu&apos;il n&apos;en faut au destinataire pour répondre.</translation>
    </message>
    <message>
        <source>Keep the default of %1, 15s, or use a longer time if your receivers are slow. %2 would then have checked its log %3 after the entry was written.</source>
        <translation>Gardez la valeur par défaut de %1, 15s, ou une durée plus longue si vos destinataires sont lents. %2 aurait alors consulté son journal %3 après l&apos;écriture de l&apos;entrée.</translation>
    </message>
    <message>
        <source>Raise %1, so that %2 waits clearly longer than %3. The entry was written that long after its flush.</source>
        <translation>Augmentez %1, pour que %2 attende nettement plus de %3. C&apos;est le temps entre son flush et l&apos;écriture de l&apos;entrée.</translation>
    </message>
    <message>
        <source>when %1 started to wait for its turn</source>
        <translation>quand %1 a commencé à attendre son tour</translation>
    </message>
    <message>
        <source>The log entry of %1 had arrived when %2 checked</source>
        <translation>L&apos;entrée de %1 était arrivée quand %2 a vérifié</translation>
    </message>
    <message>
        <source>whether the log entry of %1 had reached %2</source>
        <translation>si l&apos;entrée de %1 était arrivée chez %2</translation>
    </message>
    <message>
        <source>%1 came because %2 %3, and %4.</source>
        <translation>%1 est arrivée parce que %2 %3, et que %4.</translation>
    </message>
    <message>
        <source>Two notifications came because %2 %3, and %4.</source>
        <translation>Deux notifications sont arrivées parce que %2 %3, et que %4.</translation>
    </message>
    <message>
        <source>When %1 checked its notification log, the entry of %2 had not arrived yet. So %1 sent its own notification: two are better than none.</source>
        <translation>Quand %1 a consulté son journal des notifications, l&apos;entrée de %2 n&apos;était pas encore arrivée. %1 a donc envoyé sa propre notification : mieux vaut deux que pas du tout.</translation>
    </message>
    <message>
        <source>A receiver can be down for longer than any --cluster.peer-timeout.</source>
        <translation>Un destinataire peut être en panne plus longtemps que n&apos;importe quel --cluster.peer-timeout.</translation>
    </message>
    <message>
        <source>whether one of them was suspended</source>
        <translation>si l&apos;un d&apos;eux était suspendu</translation>
    </message>
    <message>
        <source>Two notifications came because %1 was suspended or overloaded when it had to notify, and finished later.</source>
        <translation>Deux notifications sont arrivées parce que %1 était suspendu ou surchargé au moment de notifier, et a terminé plus tard.</translation>
    </message>
    <message>
        <source>Meanwhile, %1 found no log entry and notified the receiver, too.</source>
        <translation>Entre-temps, %1 n’a trouvé aucune entrée dans son journal et a lui aussi notifié le destinataire.</translation>
    </message>
    <message>
        <source>Find out what stopped %1 for so long. Common causes are a virtual machine that was moved or saved, an overloaded processor, and a disk that did not answer.</source>
        <translation>Cherchez ce qui a arrêté %1 aussi longtemps. Les causes fréquentes sont une machine virtuelle déplacée ou sauvegardée, un processeur surchargé et un disque qui ne répond pas.</translation>
    </message>
    <message>
        <source>No notification came because of %1.</source>
        <translation>Aucune notification n&apos;est arrivée ; cause : %1.</translation>
    </message>
    <message>
        <source>No notification came because of a silence by %1: %2</source>
        <translation>Aucune notification n&apos;est arrivée à cause d&apos;un silence de %1 : %2</translation>
    </message>
    <message>
        <source>The silence ends at %1 on %2, unless somebody expires it earlier.</source>
        <translation>Le silence finit à %1 le %2, sauf si quelqu&apos;un l&apos;expire plus tôt.</translation>
    </message>
    <message>
        <source>No notification came because the alerts were resolved before the group was flushed.</source>
        <translation>Aucune notification n&apos;est arrivée parce que les alertes étaient resolved avant le flush du groupe.</translation>
    </message>
    <message>
        <source>The group is older than this time range, so the notification may have been sent before.</source>
        <translation>Le groupe est antérieur à cette période : la notification a pu être envoyée avant.</translation>
    </message>
    <message>
        <source>The alerts are older than these logs, so the notification may have been sent before.</source>
        <translation>Les alertes sont plus anciennes que ces journaux : la notification a donc pu être envoyée avant.</translation>
    </message>
    <message>
        <source>The log of %1 ends %2 after the flush, before a notification was sent.</source>
        <translation>Le journal de %1 finit %2 après le flush, avant l&apos;envoi d&apos;une notification.</translation>
    </message>
    <message>
        <source>The logs do not say why nobody was notified.</source>
        <translation>Les journaux ne disent pas pourquoi personne n&apos;a été notifié.</translation>
    </message>
    <message>
        <source>An inhibition rule, a silence, or a receiver without integrations would look like this. Up to version 0.27, logs do not mention silences, so add the file `silences`, too.</source>
        <translation>Une règle d&apos;inhibition, un silence ou un destinataire sans intégrations donnerait cela. Jusqu&apos;à la version 0.27, les journaux ne mentionnent pas les silences : ajoutez aussi le fichier `silences`.</translation>
    </message>
    <message>
        <source>what %1 sent: its log needs --log.level=debug</source>
        <translation>ce que %1 a envoyé : son journal a besoin de --log.level=debug</translation>
    </message>
    <message>
        <source>Another kind of server answers at %1, such as the web port of an Alertmanager. Put the cluster port into --cluster.peer: 9094 by default.</source>
        <translation>Un autre type de serveur répond sur %1, par exemple le port web d&apos;un Alertmanager. Indiquez le port du cluster dans --cluster.peer : 9094 par défaut.</translation>
    </message>
    <message>
        <source>The name in %1 does not resolve. Check its spelling in --cluster.peer, and DNS.</source>
        <translation>Le nom dans %1 n&apos;est pas résolu. Vérifiez son orthographe dans --cluster.peer, ainsi que le DNS.</translation>
    </message>
    <message>
        <source>Nothing listens at %1. Check that this Alertmanager is running, and its --cluster.listen-address.</source>
        <translation>Rien n&apos;écoute sur %1. Vérifiez que cet Alertmanager tourne, ainsi que son --cluster.listen-address.</translation>
    </message>
    <message>
        <source>TLS with %1 fails. Compare the files of --cluster.tls-config on both sides.</source>
        <translation>TLS échoue avec %1. Comparez les fichiers de --cluster.tls-config des deux côtés.</translation>
    </message>
    <message>
        <source>%1 closes the connection. Compare --cluster.label and --cluster.tls-config on both sides.</source>
        <translation>%1 ferme la connexion. Comparez --cluster.label et --cluster.tls-config des deux côtés.</translation>
    </message>
    <message>
        <source>Check the address %1, and that no firewall or NetworkPolicy blocks it for TCP or UDP.</source>
        <translation>Vérifiez l&apos;adresse %1, et qu&apos;aucun pare-feu ni NetworkPolicy ne la bloque en TCP ou en UDP.</translation>
    </message>
    <message>
        <source>%1 gave up notifying %2: %3</source>
        <translation>%1 a renoncé à notifier %2 : %3</translation>
    </message>
    <message>
        <source>%1 failed to notify %2: %3</source>
        <translation>%1 n&apos;a pas pu notifier %2 : %3</translation>
    </message>
    <message>
        <source>The log does not say about which group of alerts, nor whether a later attempt succeeded.</source>
        <translation>Le journal ne dit ni de quel groupe d&apos;alertes il s&apos;agit, ni si une tentative ultérieure a réussi.</translation>
    </message>
    <message>
        <source>Correct what the error names. From version 0.33 on, the log names the group of each failure.</source>
        <translation>Corrigez ce que l&apos;erreur indique. À partir de la version 0.33, le journal nomme le groupe de chaque échec.</translation>
    </message>
    <message>
        <source>All Alertmanagers share this queue. One that hangs holds it up, so the healthy ones miss these alerts, too.</source>
        <translation>Tous les Alertmanagers partagent cette file. Si l&apos;un est bloqué, il la retient, et les autres manquent aussi ces alertes.</translation>
    </message>
    <message>
        <source>This queue is only for %1. The other Alertmanagers have their own.</source>
        <translation>Cette file ne sert qu&apos;à %1. Les autres Alertmanagers ont la leur.</translation>
    </message>
    <message>
        <source>The Prometheus %1 dropped %2 that were still waiting in its queue.</source>
        <translation>Le Prometheus %1 a abandonné %2 encore en attente dans sa file.</translation>
    </message>
    <message>
        <source>The Prometheus %1 dropped %2, because its queue was full.</source>
        <translation>Le Prometheus %1 a abandonné %2, car sa file était pleine.</translation>
    </message>
    <message>
        <source>Remove --no-alertmanager.drain-notification-queue-on-shutdown.</source>
        <translation>Retirez --no-alertmanager.drain-notification-queue-on-shutdown.</translation>
    </message>
    <message>
        <source>Repair a slow Alertmanager, or shorten its timeout below `alerting`. If all are fast, raise --alertmanager.notification-queue-capacity.</source>
        <translation>Réparez un Alertmanager lent, ou réduisez son timeout sous `alerting`. Si tous sont rapides, augmentez --alertmanager.notification-queue-capacity.</translation>
    </message>
    <message>
        <source>%1 could not join the peer %2: %3</source>
        <translation>%1 n&apos;a pas pu rejoindre le pair %2 : %3</translation>
    </message>
    <message>
        <source>Alertmanagers that are not in one cluster each send every notification.</source>
        <translation>Des Alertmanagers qui ne forment pas un cluster envoient chacun toutes les notifications.</translation>
    </message>
    <message>
        <source>%1 refused gossip with the cluster label %2, which is not its own.</source>
        <translation>%1 a refusé du gossip portant le label de cluster %2, qui n&apos;est pas le sien.</translation>
    </message>
    <message>
        <source>If it came from an Alertmanager of another cluster, that is what the label is for.</source>
        <translation>S&apos;il venait d&apos;un Alertmanager d&apos;un autre cluster, le label a joué son rôle.</translation>
    </message>
    <message>
        <source>%1 could not save its silences or its notification log: %2</source>
        <translation>%1 n’a pas pu enregistrer ses silences ou son journal des notifications : %2</translation>
    </message>
    <message>
        <source>A restart loses what no peer still has. Silenced alerts then notify, and notifications are repeated.</source>
        <translation>Un redémarrage perd ce qu’aucun pair n’a plus. Les alertes sous silence notifient alors, et les notifications se répètent.</translation>
    </message>
    <message>
        <source>The Prometheus %1 could not send %2 to %3: %4</source>
        <translation>Le Prometheus %1 n&apos;a pas pu envoyer %2 à %3 : %4</translation>
    </message>
    <message>
        <source>Prometheus does not repeat a request. It sends firing alerts again at their next resend, after a minute by default.</source>
        <translation>Prometheus ne répète pas une requête. Il renvoie les alertes firing à leur prochain envoi, après une minute par défaut.</translation>
    </message>
    <message>
        <source>Check that this Alertmanager is running, and that Prometheus can reach it.</source>
        <translation>Vérifiez que cet Alertmanager tourne et que Prometheus peut le joindre.</translation>
    </message>
    <message>
        <source>Make --storage.path writable for Alertmanager, and keep free space there.</source>
        <translation>Rendez --storage.path accessible en écriture à Alertmanager, et gardez-y de la place.</translation>
    </message>
    <message>
        <source>Give all Alertmanagers of one cluster the same --cluster.label.</source>
        <translation>Donnez le même --cluster.label à tous les Alertmanagers d&apos;un cluster.</translation>
    </message>
    <message>
        <source>recorded as an event</source>
        <translation>enregistré comme événement</translation>
    </message>
    <message>
        <source>from its flush to its notification, minus %1 for the receiver&apos;s answer</source>
        <translation>de son flush à sa notification, moins %1 pour la réponse du destinataire</translation>
    </message>
    <message>
        <source>about </source>
        <comment>a time</comment>
        <translation>environ </translation>
    </message>
    <message>
        <source>%1 from its flush to its notification, minus %2 for the receiver&apos;s answer to the other one</source>
        <translation>%1 de son flush à sa notification, moins %2 pour la réponse à l&apos;autre</translation>
    </message>
    <message>
        <source>its notification was already on its way when the entry arrived</source>
        <translation>sa notification était déjà en route quand l&apos;entrée est arrivée</translation>
    </message>
    <message>
        <source>%1waited %2%3, found no log entry</source>
        <translation>%1a attendu %2%3, n&apos;a trouvé aucune entrée</translation>
    </message>
    <message>
        <source>position %1: </source>
        <translation>position %1 : </translation>
    </message>
    <message>
        <source>this file is packed in a way that cannot be read here. Unpack it first: %1</source>
        <translation>ce fichier est compressé dans un format qui ne peut pas être lu ici. Décompressez-le d&apos;abord : %1</translation>
    </message>
    <message>
        <source>this file is damaged: %1. To read what is left of it: %2 FILE &gt; part.log</source>
        <translation>ce fichier est endommagé : %1. Pour lire ce qu’il en reste : %2 FICHIER &gt; partie.log</translation>
    </message>
    <message>
        <source>unpacked, this file is over 1,000 times as large. No log is like that</source>
        <translation>décompressé, ce fichier est plus de 1000 fois plus grand. Aucun journal n&apos;est ainsi</translation>
    </message>
    <message>
        <source>January</source>
        <translation>janvier</translation>
    </message>
    <message>
        <source>February</source>
        <translation>février</translation>
    </message>
    <message>
        <source>March</source>
        <translation>mars</translation>
    </message>
    <message>
        <source>April</source>
        <translation>avril</translation>
    </message>
    <message>
        <source>May</source>
        <translation>mai</translation>
    </message>
    <message>
        <source>June</source>
        <translation>juin</translation>
    </message>
    <message>
        <source>July</source>
        <translation>juillet</translation>
    </message>
    <message>
        <source>August</source>
        <translation>août</translation>
    </message>
    <message>
        <source>September</source>
        <translation>septembre</translation>
    </message>
    <message>
        <source>October</source>
        <translation>octobre</translation>
    </message>
    <message>
        <source>November</source>
        <translation>novembre</translation>
    </message>
    <message>
        <source>December</source>
        <translation>décembre</translation>
    </message>
    <message>
        <source>%1 %2 %3</source>
        <comment>day, month, year</comment>
        <translation>%1 %2 %3</translation>
    </message>
    <message>
        <source>first</source>
        <translation>première</translation>
    </message>
    <message>
        <source>second</source>
        <translation>deuxième</translation>
    </message>
    <message>
        <source>third</source>
        <translation>troisième</translation>
    </message>
    <message>
        <source>fourth</source>
        <translation>quatrième</translation>
    </message>
    <message>
        <source>fifth</source>
        <translation>cinquième</translation>
    </message>
    <message>
        <source>sixth</source>
        <translation>sixième</translation>
    </message>
    <message>
        <source>seventh</source>
        <translation>septième</translation>
    </message>
    <message>
        <source>eighth</source>
        <translation>huitième</translation>
    </message>
    <message>
        <source>ninth</source>
        <translation>neuvième</translation>
    </message>
    <message>
        <source>tenth</source>
        <translation>dixième</translation>
    </message>
    <message numerus="yes">
        <source>%n more alert|%n more alerts</source>
        <translation>
            <numerusform>%n alerte de plus</numerusform>
            <numerusform>%n alertes de plus</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n group|%n groups</source>
        <translation>
            <numerusform>%n groupe</numerusform>
            <numerusform>%n groupes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n sample|%n samples</source>
        <translation>
            <numerusform>%n échantillon</numerusform>
            <numerusform>%n échantillons</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Alertmanager|%n Alertmanagers</source>
        <translation>
            <numerusform>%n Alertmanager</numerusform>
            <numerusform>%n Alertmanagers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more notification|%n more notifications</source>
        <translation>
            <numerusform>%n notification de plus</numerusform>
            <numerusform>%n notifications de plus</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n log line|%n log lines</source>
        <translation>
            <numerusform>%n ligne de journal</numerusform>
            <numerusform>%n lignes de journal</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n attempt|%n attempts</source>
        <translation>
            <numerusform>%n essai</numerusform>
            <numerusform>%n essais</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n event|%n events</source>
        <translation>
            <numerusform>%n événement</numerusform>
            <numerusform>%n événements</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n conclusion|%n conclusions</source>
        <translation>
            <numerusform>%n conclusion</numerusform>
            <numerusform>%n conclusions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more event|%n more events</source>
        <translation>
            <numerusform>%n événement de plus</numerusform>
            <numerusform>%n événements de plus</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more group|%n more groups</source>
        <translation>
            <numerusform>%n groupe de plus</numerusform>
            <numerusform>%n groupes de plus</numerusform>
        </translation>
    </message>
    <message>
        <source>another Alertmanager</source>
        <translation>un autre Alertmanager</translation>
    </message>
    <message>
        <source>The servers start with these files.</source>
        <translation>Les serveurs démarrent avec ces fichiers.</translation>
    </message>
    <message>
        <source>The Alertmanagers form one cluster.</source>
        <translation>Les Alertmanagers forment un seul cluster.</translation>
    </message>
    <message>
        <source>A test alert gives one notification.</source>
        <translation>Une alerte de test donne une notification.</translation>
    </message>
    <message>
        <source>When a Prometheus stops, you get one notification.</source>
        <translation>Quand un Prometheus s&apos;arrête, vous recevez une notification.</translation>
    </message>
    <message>
        <source>When it starts again, you get one notification that the alert is resolved.</source>
        <translation>Quand il redémarre, vous recevez une notification disant que l&apos;alerte est résolue.</translation>
    </message>
    <message>
        <source>When an Alertmanager stops, a test alert still gives one notification.</source>
        <translation>Quand un Alertmanager s&apos;arrête, une alerte de test donne toujours une notification.</translation>
    </message>
    <message>
        <source>DOES NOT HOLD: %1</source>
        <translation>NE TIENT PAS : %1</translation>
    </message>
    <message>
        <source>Not tried: %1</source>
        <translation>Non essayé : %1</translation>
    </message>
    <message>
        <source>Holds: %1</source>
        <translation>Tient : %1</translation>
    </message>
    <message>
        <source>Holds after %1: %2</source>
        <translation>Tient après %1 : %2</translation>
    </message>
    <message>
        <source>Without it, the Alertmanagers lose each other or do not start.</source>
        <translation>Sans cette ligne, les Alertmanagers se perdent de vue ou ne démarrent pas.</translation>
    </message>
    <message>
        <source>Each one knows all peers, so the last one to start finds the others.</source>
        <translation>Chacun connaît tous les pairs : le dernier démarré trouve donc les autres.</translation>
    </message>
    <message>
        <source>Without it, another team&apos;s Alertmanager could join by accident.</source>
        <translation>Sans cette ligne, l&apos;Alertmanager d&apos;une autre équipe pourrait rejoindre le cluster par accident.</translation>
    </message>
    <message>
        <source>Without it, Alertmanager keeps trying a dead address for six hours.</source>
        <translation>Sans cette ligne, Alertmanager essaie une adresse morte pendant six heures.</translation>
    </message>
    <message>
        <source>With TCP only, the cluster looks healthy but sends duplicate notifications.</source>
        <translation>Avec TCP seul, le cluster semble sain mais envoie des notifications en double.</translation>
    </message>
    <message>
        <source>Without it, recent silences can be lost at a stop.</source>
        <translation>Sans cette ligne, un arrêt peut perdre les silences récents.</translation>
    </message>
    <message>
        <source>Without it, the server may be killed. Its next start is then slow.</source>
        <translation>Sans cette ligne, le serveur risque d&apos;être tué. Le démarrage suivant est alors lent.</translation>
    </message>
    <message>
        <source>Without it, systemd does not restart the server after an error.</source>
        <translation>Sans cette ligne, systemd ne redémarre pas le serveur après une erreur.</translation>
    </message>
    <message>
        <source>Without it, remote write and Thanos cannot tell the two servers apart.</source>
        <translation>Sans cette ligne, remote write et Thanos ne distinguent pas les deux serveurs.</translation>
    </message>
    <message>
        <source>Set explicitly, so that you notice when someone changes it.</source>
        <translation>Fixé explicitement, pour qu&apos;une modification se remarque.</translation>
    </message>
    <message>
        <source>Without it, both could run on one node and fail together.</source>
        <translation>Sans cette ligne, les deux pourraient tourner sur un même nœud et tomber ensemble.</translation>
    </message>
    <message>
        <source>Without it, all could run in one zone and fail together.</source>
        <translation>Sans cela, tous pourraient tourner dans une même zone et tomber en panne ensemble.</translation>
    </message>
    <message>
        <source>Without it, draining nodes could stop all of them at once.</source>
        <translation>Sans cette ligne, vider des nœuds pourrait les arrêter tous en même temps.</translation>
    </message>
    <message>
        <source>Without it, the Alertmanagers cannot find each other at startup.</source>
        <translation>Sans cette ligne, les Alertmanagers ne se trouvent pas au démarrage.</translation>
    </message>
    <message>
        <source>Without it, graphs jump at each refresh.</source>
        <translation>Sans cette ligne, les graphiques sautent à chaque actualisation.</translation>
    </message>
    <message>
        <source>Without it, silences and samples are lost with the pod.</source>
        <translation>Sans cette ligne, les silences et les mesures disparaissent avec le pod.</translation>
    </message>
    <message>
        <source>Without it, silences are lost with the container.</source>
        <translation>Sans cette ligne, les silences disparaissent avec le conteneur.</translation>
    </message>
    <message>
        <source>With one file, the servers always have the same settings.</source>
        <translation>Avec un seul fichier, les serveurs ont toujours les mêmes réglages.</translation>
    </message>
    <message>
        <source>Without it, an alert may fire half a minute late.</source>
        <translation>Sans cette ligne, une alerte peut se déclencher une demi-minute trop tard.</translation>
    </message>
    <message>
        <source>Without it, nothing tells the data of the two servers apart, and both scrape at the same time.</source>
        <translation>Sans cette ligne, rien ne distingue les données des deux serveurs, et ils collectent en même temps.</translation>
    </message>
    <message>
        <source>After a single $, the server expects the name of a variable.</source>
        <translation>Après un seul $, le serveur attend le nom d&apos;une variable.</translation>
    </message>
    <message>
        <source>The export does not set this variable, so it writes its value.</source>
        <translation>L&apos;export ne définit pas cette variable, il écrit donc sa valeur.</translation>
    </message>
    <message>
        <source>Without it, Alertmanager sees two different alerts and sends three notifications instead of one.</source>
        <translation>Sans cette ligne, Alertmanager voit deux alertes différentes et envoie trois notifications au lieu d&apos;une.</translation>
    </message>
    <message>
        <source>Behind a load balancer, an Alertmanager misses updates. It then resolves alerts late, and notifies again after the recovery.</source>
        <translation>Derrière un répartiteur de charge, un Alertmanager manque des mises à jour. Il résout alors les alertes trop tard, et notifie encore après le rétablissement.</translation>
    </message>
    <message>
        <source>Without these rules, nobody notices when the pair no longer works.</source>
        <translation>Sans ces règles, personne ne remarque que la paire ne fonctionne plus.</translation>
    </message>
    <message>
        <source>Without it, nobody notices when one of the servers is down.</source>
        <translation>Sans cette ligne, personne ne remarque qu&apos;un des serveurs est tombé.</translation>
    </message>
    <message>
        <source>If it were shorter than two scrape intervals, one failed scrape would page you.</source>
        <translation>Si la durée était inférieure à deux intervalles de collecte, un seul échec vous réveillerait.</translation>
    </message>
    <message>
        <source>The lab uses a short value. This one groups the alerts of an outage into one notification.</source>
        <translation>Le lab utilise une valeur courte. Celle-ci regroupe les alertes d&apos;une panne dans une seule notification.</translation>
    </message>
    <message>
        <source>If it were shorter than the last Alertmanager waits, firing and resolved could arrive in the wrong order.</source>
        <translation>Si l&apos;intervalle était plus court que l&apos;attente du dernier Alertmanager, firing et resolved pourraient arriver dans le désordre.</translation>
    </message>
    <message>
        <source>The lab&apos;s value would send a reminder every few minutes.</source>
        <translation>Avec la valeur du lab, un rappel partirait toutes les quelques minutes.</translation>
    </message>
    <message>
        <source>Alertmanager forgets a notification after --data.retention, and then sends it again.</source>
        <translation>Alertmanager oublie une notification après --data.retention, puis l&apos;envoie de nouveau.</translation>
    </message>
    <message>
        <source>Without it, nobody notices when all servers are down.</source>
        <translation>Sans cette ligne, personne ne remarque que tous les serveurs sont tombés.</translation>
    </message>
    <message>
        <source>Current releases no longer accept the old one.</source>
        <translation>Les versions actuelles n&apos;acceptent plus l&apos;ancien.</translation>
    </message>
    <message>
        <source>new</source>
        <translation>nouveau</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>inchangé</translation>
    </message>
    <message>
        <source>%1 added</source>
        <translation>%1 ajoutées</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 modifiées</translation>
    </message>
    <message>
        <source>docker run commands</source>
        <translation>commandes docker run</translation>
    </message>
    <message>
        <source>one machine</source>
        <translation>une machine</translation>
    </message>
    <message>
        <source>packages and systemd</source>
        <translation>paquets et systemd</translation>
    </message>
    <message>
        <source>plain manifests</source>
        <translation>manifestes simples</translation>
    </message>
    <message>
        <source>%1 is taken by another program; not published</source>
        <translation>%1 est utilisé par un autre programme ; non publié</translation>
    </message>
    <message>
        <source>%1 is taken by another program; published on %2 instead</source>
        <translation>%1 est utilisé par un autre programme ; publié sur %2 à la place</translation>
    </message>
    <message>
        <source>port %1 is taken by another program on every address of this machine; %2 listens on %3 instead</source>
        <translation>le port %1 est utilisé par un autre programme sur toutes les adresses de cette machine ; %2 écoute sur %3 à la place</translation>
    </message>
    <message>
        <source>first notification</source>
        <translation>première notification</translation>
    </message>
    <message>
        <source>the first notification of this group</source>
        <translation>la première notification de ce groupe</translation>
    </message>
    <message>
        <source>new alerts in the group</source>
        <translation>nouvelles alertes dans le groupe</translation>
    </message>
    <message>
        <source>an alert fires that the receiver does not know about</source>
        <translation>le destinataire ne connaît pas encore l&apos;une des alertes firing</translation>
    </message>
    <message>
        <source>new resolved alerts in the group</source>
        <translation>d&apos;autres alertes du groupe sont resolved</translation>
    </message>
    <message>
        <source>an alert of the group is resolved</source>
        <translation>une alerte du groupe est resolved</translation>
    </message>
    <message>
        <source>all alerts resolved</source>
        <translation>toutes les alertes resolved</translation>
    </message>
    <message>
        <source>all alerts of the group are resolved</source>
        <translation>toutes les alertes du groupe sont resolved</translation>
    </message>
    <message>
        <source>repeat interval elapsed</source>
        <translation>repeat_interval écoulé</translation>
    </message>
    <message>
        <source>a reminder, because repeat_interval has passed</source>
        <translation>un rappel, car repeat_interval est écoulé</translation>
    </message>
    <message>
        <source>gossip not settled</source>
        <translation>cluster pas encore prêt</translation>
    </message>
    <message>
        <source>the cluster has not settled yet</source>
        <translation>le cluster n&apos;est pas encore prêt</translation>
    </message>
    <message>
        <source>a cluster that had not settled yet</source>
        <translation>un cluster pas encore prêt</translation>
    </message>
    <message>
        <source>inhibited</source>
        <translation>inhibée</translation>
    </message>
    <message>
        <source>inhibited by another alert</source>
        <translation>inhibée par une autre alerte</translation>
    </message>
    <message>
        <source>an inhibition rule</source>
        <translation>une règle d&apos;inhibition</translation>
    </message>
    <message>
        <source>muted by a time interval</source>
        <translation>muette à cause d&apos;un intervalle de temps</translation>
    </message>
    <message>
        <source>the route is muted at this time</source>
        <translation>la route est muette en ce moment</translation>
    </message>
    <message>
        <source>a time interval of its route</source>
        <translation>un intervalle de temps de sa route</translation>
    </message>
    <message>
        <source>outside the active time</source>
        <translation>hors de la période active</translation>
    </message>
    <message>
        <source>outside the active time of its route</source>
        <translation>hors de la période active de sa route</translation>
    </message>
    <message>
        <source>silenced</source>
        <translation>sous silence</translation>
    </message>
    <message>
        <source>a silence</source>
        <translation>un silence</translation>
    </message>
    <message>
        <source>still waiting for its turn</source>
        <translation>attend encore son tour</translation>
    </message>
    <message>
        <source>it was still waiting for its turn</source>
        <translation>il attendait encore son tour</translation>
    </message>
    <message>
        <source>already notified</source>
        <translation>déjà notifié</translation>
    </message>
    <message>
        <source>deduplicated, a peer has sent it</source>
        <translation>dédupliqué, un pair l&apos;a déjà envoyée</translation>
    </message>
    <message>
        <source>a peer&apos;s entry in the notification log</source>
        <translation>l&apos;entrée d&apos;un pair dans le journal des notifications</translation>
    </message>
    <message>
        <source>it has already notified the receiver</source>
        <translation>il a déjà notifié le destinataire</translation>
    </message>
    <message>
        <source>its own entry in the notification log</source>
        <translation>sa propre entrée dans le journal des notifications</translation>
    </message>
    <message>
        <source>nothing to send</source>
        <translation>rien à envoyer</translation>
    </message>
    <message>
        <source>alerts that were already resolved</source>
        <translation>des alertes déjà resolved</translation>
    </message>
    <message>
        <source>sending failed</source>
        <translation>échec de l&apos;envoi</translation>
    </message>
    <message>
        <source>the receiver did not accept it</source>
        <translation>le destinataire ne l&apos;a pas acceptée</translation>
    </message>
    <message>
        <source>queue full</source>
        <translation>file d&apos;attente pleine</translation>
    </message>
    <message>
        <source>the gossip queue is full</source>
        <translation>la file d&apos;attente du gossip est pleine</translation>
    </message>
    <message>
        <source>the receiver has no integrations</source>
        <translation>le destinataire n&apos;a pas d&apos;intégrations</translation>
    </message>
    <message>
        <source>a receiver without integrations</source>
        <translation>un destinataire sans intégrations</translation>
    </message>
    <message>
        <source>refused, the next flush tries again</source>
        <translation>refusée, le prochain flush réessaie</translation>
    </message>
    <message>
        <source>the receiver refused it, so the next flush tries again</source>
        <translation>le destinataire l&apos;a refusée, donc le prochain flush réessaie</translation>
    </message>
    <message>
        <source>no attempt succeeded in time</source>
        <translation>aucun essai n&apos;a réussi à temps</translation>
    </message>
    <message>
        <source>the flush&apos;s time ran out</source>
        <translation>le temps du flush était écoulé</translation>
    </message>
    <message>
        <source>canceled by a reload or a shutdown</source>
        <translation>annulé par un rechargement ou un arrêt</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>interrompu</translation>
    </message>
    <message>
        <source>%1, but this check needs it.</source>
        <comment>prometheus-1 is stopped</comment>
        <translation>%1, mais cette vérification en a besoin.</translation>
    </message>
    <message>
        <source>Not judged: this machine was too slow for %1 and fell %2 behind. Try again at %3.</source>
        <translation>Non jugé : cette machine était trop lente pour %1 et a pris %2 de retard. Réessayez à %3.</translation>
    </message>
    <message>
        <source>Not judged: this machine was too slow and fell %1 behind. Try again when it is less busy.</source>
        <translation>Non jugé : cette machine était trop lente et a pris %1 de retard. Réessayez quand elle sera moins occupée.</translation>
    </message>
    <message>
        <source>Cannot tell: the real programs do not say this.</source>
        <translation>Impossible à dire : les vrais programmes ne le révèlent pas.</translation>
    </message>
    <message>
        <source>%1 of %2 found.</source>
        <translation>%1 sur %2 trouvés.</translation>
    </message>
    <message>
        <source>It came too early, after %1. It was expected between %2 and %3.</source>
        <translation>C&apos;est arrivé trop tôt, après %1. C&apos;était attendu entre %2 et %3.</translation>
    </message>
    <message>
        <source>It came too late, after %1. It was expected between %2 and %3.</source>
        <translation>C&apos;est arrivé trop tard, après %1. C&apos;était attendu entre %2 et %3.</translation>
    </message>
    <message>
        <source>It came too late, after %1. It was expected within %3.</source>
        <translation>C&apos;est arrivé trop tard, après %1. C&apos;était attendu en moins de %3.</translation>
    </message>
    <message>
        <source>%1 so far.</source>
        <translation>%1 jusqu&apos;ici.</translation>
    </message>
    <message>
        <source>They came %1 apart. Expected: %2 to %3.</source>
        <translation>Elles sont arrivées à %1 d&apos;intervalle. Attendu : %2 à %3.</translation>
    </message>
    <message>
        <source>They came %1 apart. Expected: at most %3.</source>
        <translation>Elles sont arrivées à %1 d&apos;intervalle. Attendu : %3 au plus.</translation>
    </message>
    <message>
        <source>%1 did not start</source>
        <translation>%1 n&apos;a pas démarré</translation>
    </message>
    <message>
        <source>%1 was killed</source>
        <translation>%1 a été tué</translation>
    </message>
    <message>
        <source>%1 still runs with its old flags. A reload reads only files, so restart it.</source>
        <translation>%1 fonctionne encore avec ses anciennes options. Un rechargement ne lit que les fichiers : redémarrez-le.</translation>
    </message>
    <message>
        <source>The silence %1 keeps %2 from notifying. No step asks for that, so expire it on the page “Silences”.</source>
        <translation>Le silence %1 empêche %2 de notifier. Aucune étape ne le demande : terminez-le sur la page « Silences ».</translation>
    </message>
    <message>
        <source>an alert</source>
        <translation>une alerte</translation>
    </message>
    <message>
        <source>This exercise sets the clock of a server. The real programs use the clock of this machine.</source>
        <translation>Cet exercice règle l’horloge d’un serveur. Les vrais programmes utilisent l’horloge de cette machine.</translation>
    </message>
    <message>
        <source>killed by Kubernetes</source>
        <translation>tué par Kubernetes</translation>
    </message>
    <message>
        <source>stopped by Kubernetes</source>
        <translation>arrêté par Kubernetes</translation>
    </message>
    <message>
        <source>killed by you, %1</source>
        <translation>tué par vous, %1</translation>
    </message>
    <message>
        <source>killed by the lab, %1</source>
        <translation>tué par le lab, %1</translation>
    </message>
    <message>
        <source>paused by you, %1</source>
        <translation>suspendu par vous, %1</translation>
    </message>
    <message>
        <source>paused by the lab, %1</source>
        <translation>suspendu par le lab, %1</translation>
    </message>
    <message>
        <source>stopped by you, %1</source>
        <translation>arrêté par vous, %1</translation>
    </message>
    <message>
        <source>stopped by the lab, %1</source>
        <translation>arrêté par le lab, %1</translation>
    </message>
    <message>
        <source>answers after %1</source>
        <translation>répond après %1</translation>
    </message>
    <message>
        <source>answers %1</source>
        <translation>répond %1</translation>
    </message>
    <message>
        <source>answers %1 after %2</source>
        <translation>répond %1 après %2</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>coupée</translation>
    </message>
    <message>
        <source>degraded</source>
        <translation>dégradée</translation>
    </message>
    <message>
        <source>cut by you, %1</source>
        <translation>coupée par vous, %1</translation>
    </message>
    <message>
        <source>cut by the lab, %1</source>
        <translation>coupée par le lab, %1</translation>
    </message>
    <message>
        <source>degraded by you, %1</source>
        <translation>dégradée par vous, %1</translation>
    </message>
    <message>
        <source>degraded by the lab, %1</source>
        <translation>dégradée par le lab, %1</translation>
    </message>
    <message>
        <source>%1 is cut off</source>
        <translation>%1 est isolée</translation>
    </message>
    <message>
        <source>%1 blocked</source>
        <comment>UDP, port 9094</comment>
        <translation>%1 bloqué</translation>
    </message>
    <message>
        <source>its machine is off</source>
        <translation>sa machine est éteinte</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>démarre</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>s&apos;arrête</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>non démarré</translation>
    </message>
    <message>
        <source>did not start: %1</source>
        <translation>n&apos;a pas démarré : %1</translation>
    </message>
    <message>
        <source>simulated: not reachable from outside</source>
        <translation>simulé : inaccessible de l&apos;extérieur</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>prêt</translation>
    </message>
    <message numerus="yes">
        <source>ready, %1 of %n peer|ready, %1 of %n peers</source>
        <translation>
            <numerusform>prêt, %1 pair sur %n</numerusform>
            <numerusform>prêt, %1 pairs sur %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>settling, %1 of %n peer|settling, %1 of %n peers</source>
        <translation>
            <numerusform>pas encore prêt, %1 pair sur %n</numerusform>
            <numerusform>pas encore prêt, %1 pairs sur %n</numerusform>
        </translation>
    </message>
    <message>
        <source>not part of the lab</source>
        <translation>hors du lab</translation>
    </message>
    <message>
        <source>waits %1 s, %2 left</source>
        <translation>attend %1 s, encore %2</translation>
    </message>
    <message>
        <source>stays quiet</source>
        <translation>n&apos;envoie rien</translation>
    </message>
    <message>
        <source>sent %1, last “resolved”</source>
        <translation>envoi : %1, dernier « resolved »</translation>
    </message>
    <message numerus="yes">
        <source>%n silence|%n silences</source>
        <translation>
            <numerusform>%n silence</numerusform>
            <numerusform>%n silences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n target up|%1 of %n targets up</source>
        <translation>
            <numerusform>%1 cible sur %n joignable</numerusform>
            <numerusform>%1 cibles sur %n joignables</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert firing|%n alerts firing</source>
        <translation>
            <numerusform>%n alerte firing</numerusform>
            <numerusform>%n alertes firing</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert pending|%n alerts pending</source>
        <translation>
            <numerusform>%n alerte pending</numerusform>
            <numerusform>%n alertes pending</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pending for %1 s</source>
        <comment>alerts</comment>
        <translation>
            <numerusform>%n pending depuis %1 s</numerusform>
            <numerusform>%n pending depuis %1 s</numerusform>
        </translation>
    </message>
    <message>
        <source>received %1, last: %2</source>
        <translation>reçu : %1, dernier : %2</translation>
    </message>
    <message>
        <source>received %1, last “resolved”</source>
        <translation>reçu : %1, dernier « resolved »</translation>
    </message>
    <message numerus="yes">
        <source>received %n</source>
        <comment>notifications</comment>
        <translation>
            <numerusform>%n reçue</numerusform>
            <numerusform>%n reçues</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 sends a silence to %2</source>
        <translation>%1 envoie un silence à %2</translation>
    </message>
    <message>
        <source>%1 sends its notification log to %2</source>
        <translation>%1 envoie son journal des notifications à %2</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3</source>
        <translation>%1 envoie %2 à %3</translation>
    </message>
    <message>
        <source>%1 notifies %2</source>
        <translation>%1 notifie %2</translation>
    </message>
    <message>
        <source>%1: yes</source>
        <comment>a check</comment>
        <translation>%1 : oui</translation>
    </message>
    <message>
        <source>%1: no</source>
        <comment>a check</comment>
        <translation>%1 : non</translation>
    </message>
    <message>
        <source>The lab cannot start: %1</source>
        <translation>Le lab ne peut pas démarrer : %1</translation>
    </message>
    <message>
        <source>Something from an earlier step was in the way, so the lab has replayed the finished steps. You keep your points.</source>
        <translation>Quelque chose d&apos;une étape précédente gênait. Le lab a donc rejoué les étapes terminées. Vous gardez vos points.</translation>
    </message>
    <message>
        <source>The lab could not solve this step. The step starts again. %1</source>
        <translation>Le lab n&apos;a pas pu résoudre cette étape. L&apos;étape recommence. %1</translation>
    </message>
    <message>
        <source>The solution took too long.</source>
        <translation>La solution a pris trop de temps.</translation>
    </message>
    <message>
        <source>“resolved” after %1 from %2</source>
        <translation>« resolved » après %1 de %2</translation>
    </message>
    <message>
        <source>“firing” after %1 from %2</source>
        <translation>« firing » après %1 de %2</translation>
    </message>
    <message>
        <source>2 notifications, %1 apart</source>
        <translation>2 notifications, à %1 d&apos;intervalle</translation>
    </message>
    <message numerus="yes">
        <source>%n notification in %1|%n notifications in %1</source>
        <translation>
            <numerusform>%n notification en %1</numerusform>
            <numerusform>%n notifications en %1</numerusform>
        </translation>
    </message>
    <message>
        <source>You changed a file or a flag during the drill. Run it again.</source>
        <translation>Vous avez modifié un fichier ou une option pendant le test de pannes. Relancez-le.</translation>
    </message>
    <message>
        <source>The drill is trying the failures on a copy of your cluster.</source>
        <translation>Le test de pannes essaie les pannes sur une copie de votre cluster.</translation>
    </message>
    <message>
        <source>the recording</source>
        <translation>l’enregistrement</translation>
    </message>
    <message>
        <source>Nothing was written, because the lab depends on a secret. Without it, the recording would not open or would get another grade.</source>
        <translation>Rien n’a été écrit, car le labo dépend d’un secret. Sans lui, l’enregistrement ne s’ouvrirait pas ou aurait une autre note.</translation>
    </message>
    <message>
        <source>reloaded %1</source>
        <translation>rechargé %1</translation>
    </message>
    <message>
        <source>You %1.</source>
        <comment>started prometheus-1</comment>
        <translation>Vous avez %1.</translation>
    </message>
    <message>
        <source>Without any failure: %1</source>
        <translation>Sans aucune panne : %1</translation>
    </message>
    <message>
        <source>When %1: %2</source>
        <comment>prometheus-1 is killed</comment>
        <translation>Cas « %1 » : %2</translation>
    </message>
    <message>
        <source>%1, but this step does not ask for that.</source>
        <comment>app-2 is stopped</comment>
        <translation>%1, mais cette étape ne le demande pas.</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut</source>
        <translation>La liaison entre %1 et %2 est coupée</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is closed for %3</source>
        <translation>La liaison entre %1 et %2 est fermée pour %3</translation>
    </message>
    <message>
        <source>An alert that is sent by hand does not count in a challenge.</source>
        <translation>Une alerte envoyée à la main ne compte pas dans un défi.</translation>
    </message>
    <message>
        <source>A notification that is sent by hand does not count in a challenge.</source>
        <translation>Une notification envoyée à la main ne compte pas dans un défi.</translation>
    </message>
    <message>
        <source>Silence (%1)</source>
        <comment>a move</comment>
        <translation>Silence (%1)</translation>
    </message>
    <message>
        <source>“%1” is against the rules of this challenge.</source>
        <translation>« %1 » est contraire aux règles de ce défi.</translation>
    </message>
    <message>
        <source>Changed lines: %1. Fewest known: %2.</source>
        <translation>Lignes modifiées : %1. Minimum connu : %2.</translation>
    </message>
    <message>
        <source>Actions: %1. Fewest known: %2.</source>
        <translation>Actions : %1. Minimum connu : %2.</translation>
    </message>
    <message>
        <source>%1 found no entry from %2 in its notification log, so it notified, too.</source>
        <translation>%1 n&apos;a trouvé aucune entrée de %2 dans son journal des notifications : il a donc notifié aussi.</translation>
    </message>
    <message>
        <source>%1 found this notification in its notification log, so it sent none.</source>
        <translation>%1 a trouvé cette notification dans son journal des notifications : il n&apos;en a donc pas envoyé.</translation>
    </message>
    <message>
        <source>%1 sent at once, and %2 first waited %3 for its turn.</source>
        <translation>%1 a envoyé aussitôt, et %2 a d&apos;abord attendu son tour pendant %3.</translation>
    </message>
    <message>
        <source>The translation of this lab has a mistake, so you see the English text: %1</source>
        <translation>La traduction de ce lab a une erreur, vous voyez donc le texte anglais : %1</translation>
    </message>
    <message>
        <source>A language model has translated this lab.</source>
        <translation>Un modèle de langage a traduit ce lab.</translation>
    </message>
    <message>
        <source>Sent a test alert.</source>
        <translation>Alerte test envoyée.</translation>
    </message>
    <message>
        <source>Saved a copy of the silences.</source>
        <translation>Copie des silences enregistrée.</translation>
    </message>
    <message>
        <source>the first step begins</source>
        <comment>waits until</comment>
        <translation>la première étape commence</translation>
    </message>
    <message>
        <source>%1 answers</source>
        <comment>waits until</comment>
        <translation>%1 réponde</translation>
    </message>
    <message>
        <source>%1 (this takes longer than expected)</source>
        <comment>waits until</comment>
        <translation>%1 (c&apos;est plus long que prévu)</translation>
    </message>
    <message>
        <source>“%1” was never checked, because the event that starts it did not happen</source>
        <translation>« %1 » n&apos;a jamais été vérifié, car l&apos;événement qui lance la vérification n&apos;a pas eu lieu</translation>
    </message>
    <message>
        <source>until the lost alert is sent again</source>
        <translation>jusqu&apos;au renvoi de l&apos;alerte perdue</translation>
    </message>
    <message>
        <source>until the alert arrives</source>
        <translation>jusqu&apos;à l&apos;arrivée de l&apos;alerte</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>pending</translation>
    </message>
    <message>
        <source>evaluation</source>
        <translation>évaluation</translation>
    </message>
    <message>
        <source>scrape</source>
        <translation>collecte</translation>
    </message>
    <message>
        <source>until the start</source>
        <translation>avant le démarrage</translation>
    </message>
    <message>
        <source>until the stop</source>
        <translation>avant l&apos;arrêt</translation>
    </message>
    <message>
        <source>delivery</source>
        <translation>livraison</translation>
    </message>
    <message>
        <source>failed attempts</source>
        <translation>essais échoués</translation>
    </message>
    <message>
        <source>wait for the peer</source>
        <translation>attente du pair</translation>
    </message>
    <message>
        <source>from the flush to the receiver</source>
        <translation>du flush au destinataire</translation>
    </message>
    <message>
        <source>wait for the cluster</source>
        <translation>attente du cluster</translation>
    </message>
    <message>
        <source>while muted</source>
        <translation>en sourdine</translation>
    </message>
    <message>
        <source>group wait</source>
        <translation>attente du groupe</translation>
    </message>
    <message>
        <source>start delay</source>
        <translation>délai de démarrage</translation>
    </message>
    <message>
        <source>until the group is created</source>
        <translation>jusqu&apos;à la création du groupe</translation>
    </message>
    <message>
        <source>the clock starts</source>
        <translation>le chronomètre démarre</translation>
    </message>
    <message>
        <source>you</source>
        <comment>by whom</comment>
        <translation>vous</translation>
    </message>
    <message>
        <source>the lab</source>
        <comment>by whom</comment>
        <translation>le lab</translation>
    </message>
    <message>
        <source>position 0</source>
        <translation>position 0</translation>
    </message>
    <message>
        <source>positions 0 to %1</source>
        <translation>positions 0 à %1</translation>
    </message>
    <message>
        <source>sends</source>
        <comment>an Alertmanager</comment>
        <translation>envoie</translation>
    </message>
    <message>
        <source>could not send</source>
        <comment>an Alertmanager</comment>
        <translation>n&apos;a pas pu envoyer</translation>
    </message>
    <message>
        <source>does not send</source>
        <comment>an Alertmanager</comment>
        <translation>n&apos;envoie pas</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>rétablie</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>réussi</translation>
    </message>
    <message>
        <source>not decided yet</source>
        <translation>pas encore décidé</translation>
    </message>
    <message>
        <source>%1: this machine is too slow for %2</source>
        <translation>%1 : cette machine est trop lente pour %2</translation>
    </message>
    <message>
        <source>%1 again</source>
        <comment>a speed</comment>
        <translation>de nouveau %1</translation>
    </message>
    <message>
        <source>You %1</source>
        <translation>Vous avez %1</translation>
    </message>
    <message>
        <source>The lab %1</source>
        <translation>Le lab a %1</translation>
    </message>
    <message>
        <source>it has no volume</source>
        <translation>il n&apos;a pas de volume</translation>
    </message>
    <message>
        <source>closed for %1</source>
        <comment>a link, for UDP</comment>
        <translation>fermée pour %1</translation>
    </message>
    <message>
        <source>configuration reloaded</source>
        <translation>configuration rechargée</translation>
    </message>
    <message>
        <source>reload refused</source>
        <translation>rechargement refusé</translation>
    </message>
    <message>
        <source>learns that the silence has expired</source>
        <translation>apprend que le silence a expiré</translation>
    </message>
    <message>
        <source>receives the silence</source>
        <translation>reçoit le silence</translation>
    </message>
    <message>
        <source>blocked {blocked} on the link from {from} to {to}</source>
        <translation>bloqué {blocked} sur la liaison de {from} vers {to}</translation>
    </message>
    <message>
        <source>cut the link from {from} to {to}</source>
        <translation>coupé la liaison de {from} vers {to}</translation>
    </message>
    <message>
        <source>restored the link from {from} to {to}</source>
        <translation>rétabli la liaison de {from} vers {to}</translation>
    </message>
    <message>
        <source>degraded the link from {from} to {to}</source>
        <translation>dégradé la liaison de {from} vers {to}</translation>
    </message>
    <message>
        <source>is started[ by {by}]</source>
        <translation>est démarré[ par {by}]</translation>
    </message>
    <message>
        <source>started {node}</source>
        <translation>démarré {node}</translation>
    </message>
    <message>
        <source>started[ by {by}]</source>
        <translation>démarré[ par {by}]</translation>
    </message>
    <message>
        <source>is ready</source>
        <translation>est prêt</translation>
    </message>
    <message>
        <source>is being stopped[ by {by}]</source>
        <translation>est en cours d&apos;arrêt[ par {by}]</translation>
    </message>
    <message>
        <source>has stopped</source>
        <translation>s&apos;est arrêté</translation>
    </message>
    <message>
        <source>stopped {node}</source>
        <translation>arrêté {node}</translation>
    </message>
    <message>
        <source>stopped[ by {by}]</source>
        <translation>arrêté[ par {by}]</translation>
    </message>
    <message>
        <source>is killed[ by {by}]</source>
        <translation>est tué[ par {by}]</translation>
    </message>
    <message>
        <source>killed {node}</source>
        <translation>tué {node}</translation>
    </message>
    <message>
        <source>killed[ by {by}]</source>
        <translation>tué[ par {by}]</translation>
    </message>
    <message>
        <source>is paused[ by {by}]</source>
        <translation>est suspendu[ par {by}]</translation>
    </message>
    <message>
        <source>paused {node}</source>
        <translation>suspendu {node}</translation>
    </message>
    <message>
        <source>paused[ by {by}]</source>
        <translation>suspendu[ par {by}]</translation>
    </message>
    <message>
        <source>is resumed[ by {by}]</source>
        <translation>reprend[, relancé par {by}]</translation>
    </message>
    <message>
        <source>resumed {node}</source>
        <translation>fait reprendre {node}</translation>
    </message>
    <message>
        <source>resumed[ by {by}]</source>
        <translation>repris[ par {by}]</translation>
    </message>
    <message>
        <source>has its disk wiped[ by {by}][, because {no_volume}]</source>
        <translation>a un disque vide[, effacé par {by}][, car {no_volume}]</translation>
    </message>
    <message>
        <source>wiped the disk of {node}</source>
        <translation>effacé le disque de {node}</translation>
    </message>
    <message>
        <source>disk wiped[ by {by}]</source>
        <translation>disque effacé[ par {by}]</translation>
    </message>
    <message>
        <source>has a clock that is {by_seconds} s off[, set by {by}]</source>
        <translation>a une horloge décalée de {by_seconds} s[, réglée par {by}]</translation>
    </message>
    <message>
        <source>set the clock of {node}</source>
        <translation>réglé l&apos;horloge de {node}</translation>
    </message>
    <message>
        <source>clock {by_seconds} s off[ by {by}]</source>
        <translation>horloge décalée de {by_seconds} s[ par {by}]</translation>
    </message>
    <message>
        <source>did not start: {error}</source>
        <translation>n&apos;a pas démarré : {error}</translation>
    </message>
    <message>
        <source>did not start</source>
        <translation>n&apos;a pas démarré</translation>
    </message>
    <message>
        <source>does not answer[: {error}]</source>
        <translation>ne répond pas[ : {error}]</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>ne répond pas</translation>
    </message>
    <message>
        <source>answers again</source>
        <translation>répond de nouveau</translation>
    </message>
    <message>
        <source>the link from {from} to {to} is {state}[ by {by}]</source>
        <translation>la liaison de {from} vers {to} est {state}[ par {by}]</translation>
    </message>
    <message>
        <source>{state}[ by {by}]</source>
        <translation>{state}[ par {by}]</translation>
    </message>
    <message>
        <source>{level}: [{component}: ]{msg}[: {err}]</source>
        <translation>{level} : [{component} : ]{msg}[ : {err}]</translation>
    </message>
    <message>
        <source>reloads its configuration[: {error}]</source>
        <translation>recharge sa configuration[ : {error}]</translation>
    </message>
    <message>
        <source>{reload_result}</source>
        <translation>{reload_result}</translation>
    </message>
    <message>
        <source>joins the cluster[, added by {by}]</source>
        <translation>rejoint le cluster[, ajouté par {by}]</translation>
    </message>
    <message>
        <source>added {node}</source>
        <translation>ajouté {node}</translation>
    </message>
    <message>
        <source>added[ by {by}]</source>
        <translation>ajouté[ par {by}]</translation>
    </message>
    <message>
        <source>is removed from the cluster[ by {by}]</source>
        <translation>est retiré du cluster[ par {by}]</translation>
    </message>
    <message>
        <source>removed {node}</source>
        <translation>retiré {node}</translation>
    </message>
    <message>
        <source>removed[ by {by}]</source>
        <translation>retiré[ par {by}]</translation>
    </message>
    <message>
        <source>is moved to another machine[ by {by}]</source>
        <translation>est déplacé sur une autre machine[ par {by}]</translation>
    </message>
    <message>
        <source>moved {node}</source>
        <translation>{node} déplacé</translation>
    </message>
    <message>
        <source>moved[ by {by}]</source>
        <translation>déplacé[ par {by}]</translation>
    </message>
    <message>
        <source>is back in the cluster[, restored by {by}]</source>
        <translation>est de retour dans le cluster[, remis par {by}]</translation>
    </message>
    <message>
        <source>restored {node}</source>
        <translation>rétabli {node}</translation>
    </message>
    <message>
        <source>restored[ by {by}]</source>
        <translation>rétabli[ par {by}]</translation>
    </message>
    <message>
        <source>has a new {file}[ from {by}], not loaded yet</source>
        <translation>a un nouveau {file}[ de {by}], pas encore chargé</translation>
    </message>
    <message>
        <source>changed {file} of {node}</source>
        <translation>changé {file} de {node}</translation>
    </message>
    <message>
        <source>new {file}[ by {by}]</source>
        <translation>nouveau {file}[ par {by}]</translation>
    </message>
    <message>
        <source>has new flags[ from {by}] for its next start</source>
        <translation>a de nouvelles options[ de {by}] pour son prochain démarrage</translation>
    </message>
    <message>
        <source>changed the flags of {node}</source>
        <translation>changé les options de {node}</translation>
    </message>
    <message>
        <source>new flags[ by {by}]</source>
        <translation>nouvelles options[ par {by}]</translation>
    </message>
    <message>
        <source>forwards a request from {from} to {to}</source>
        <translation>transmet une requête de {from} à {to}</translation>
    </message>
    <message>
        <source>fails its {probe}: {error}</source>
        <translation>échoue à sa {probe} : {error}</translation>
    </message>
    <message>
        <source>has failed its {probe} {failures}× in a row, so Kubernetes stops it</source>
        <translation>a échoué {failures}× de suite à sa {probe}, donc Kubernetes l&apos;arrête</translation>
    </message>
    <message>
        <source>{probe} failed {failures}×</source>
        <translation>{probe} échouée {failures}×</translation>
    </message>
    <message>
        <source>has ended again, so Kubernetes waits {wait} s before the next start</source>
        <translation>s&apos;est encore arrêté, donc Kubernetes attend {wait} s avant le prochain démarrage</translation>
    </message>
    <message>
        <source>back-off {wait} s</source>
        <translation>back-off {wait} s</translation>
    </message>
    <message>
        <source>counts as ready in Kubernetes</source>
        <translation>passe pour prêt dans Kubernetes</translation>
    </message>
    <message>
        <source>no longer counts as ready in Kubernetes</source>
        <translation>ne passe plus pour prêt dans Kubernetes</translation>
    </message>
    <message>
        <source>is replaced, because its StatefulSet has changed</source>
        <translation>est remplacé, car son StatefulSet a changé</translation>
    </message>
    <message>
        <source>is evicted from {machine}</source>
        <translation>est évincé de {machine}</translation>
    </message>
    <message>
        <source>evicted</source>
        <translation>évincé</translation>
    </message>
    <message>
        <source>is not evicted, because of the budget {budget}[: {ready} ready, and {needed} must stay]</source>
        <translation>n&apos;est pas évincé, à cause du budget {budget}[ : prêts {ready}, exigés {needed}]</translation>
    </message>
    <message>
        <source>has no machine[. Cordoned or off: {closed}][. Too close to other pods: {taken}]</source>
        <translation>n&apos;a pas de machine[. Fermées ou éteintes : {closed}][. Trop près d&apos;autres pods : {taken}]</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Pending</translation>
    </message>
    <message>
        <source>is placed on {machine}[, beside {beside}]</source>
        <translation>est placé sur {machine}[, à côté de {beside}]</translation>
    </message>
    <message>
        <source>placed on {machine}</source>
        <translation>placé sur {machine}</translation>
    </message>
    <message>
        <source>accepts from {from}: {open}</source>
        <translation>accepte de {from} : {open}</translation>
    </message>
    <message>
        <source>cordons {machine}</source>
        <translation>ferme {machine}</translation>
    </message>
    <message>
        <source>has drained {machine}</source>
        <translation>a drainé {machine}</translation>
    </message>
    <message>
        <source>{machine} is empty</source>
        <translation>{machine} est vide</translation>
    </message>
    <message>
        <source>uncordons {machine}</source>
        <translation>rouvre {machine}</translation>
    </message>
    <message>
        <source>StatefulSet {statefulset}: {ready} of {replicas} ready, {updated} up to date</source>
        <translation>StatefulSet {statefulset} : {ready} prêts sur {replicas}, {updated} à jour</translation>
    </message>
    <message>
        <source>has restored {series} series from its write-ahead log</source>
        <translation>a restauré {series} séries depuis son journal d&apos;écriture (WAL)</translation>
    </message>
    <message>
        <source>found damage in its write-ahead log and removed everything after it[: {error}]</source>
        <translation>a trouvé un défaut dans son journal d&apos;écriture (WAL) et a supprimé la suite[ : {error}]</translation>
    </message>
    <message>
        <source>discovers {targets} through {source}, for the job {job}</source>
        <translation>découvre {targets} par {source}, pour le job {job}</translation>
    </message>
    <message>
        <source>{source} no longer lists {targets}, for the job {job}</source>
        <translation>{source} n&apos;indique plus {targets}, pour le job {job}</translation>
    </message>
    <message>
        <source>could not get targets from {source}, and keeps the known ones[: {error}]</source>
        <translation>n&apos;a pas pu obtenir de cibles de {source}, et garde celles qu&apos;il connaît[ : {error}]</translation>
    </message>
    <message>
        <source>scraped {to}[: {samples}]</source>
        <translation>a collecté {to}[ : {samples}]</translation>
    </message>
    <message>
        <source>could not scrape {to}[: {why}][: {error}]</source>
        <translation>n&apos;a pas pu collecter {to}[ : {why}][ : {error}]</translation>
    </message>
    <message>
        <source>finds {to} up</source>
        <translation>constate que {to} est joignable</translation>
    </message>
    <message>
        <source>{host} is up</source>
        <translation>{host} est joignable</translation>
    </message>
    <message>
        <source>finds {instance} down: {error}</source>
        <translation>constate que {instance} est en panne : {error}</translation>
    </message>
    <message>
        <source>{host} is down</source>
        <translation>{host} est en panne</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] is pending</source>
        <translation>{alertname}[ pour {instance}] est pending</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] fires</source>
        <translation>{alertname}[ pour {instance}] est firing</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] is resolved</source>
        <translation>{alertname}[ pour {instance}] est resolved</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] was pending and never fired</source>
        <translation>{alertname}[ pour {instance}] était pending, sans jamais devenir firing</translation>
    </message>
    <message>
        <source>never fired</source>
        <translation>jamais firing</translation>
    </message>
    <message>
        <source>rule {rule} failed: {error}</source>
        <translation>la règle {rule} a échoué : {error}</translation>
    </message>
    <message>
        <source>sends {alerts} to {to}[: {alertname}]</source>
        <translation>envoie {alerts} à {to}[ : {alertname}]</translation>
    </message>
    <message>
        <source>{to} accepted {alerts}</source>
        <translation>{to} a accepté {alerts}</translation>
    </message>
    <message>
        <source>{to} did not accept {alerts}[: {why}][: {error}]</source>
        <translation>{to} n&apos;a pas accepté {alerts}[ : {why}][ : {error}]</translation>
    </message>
    <message>
        <source>no Alertmanager received {alerts}[ ({alertname})][: {why}]</source>
        <translation>aucun Alertmanager n&apos;a reçu {alerts}[ ({alertname})][ : {why}]</translation>
    </message>
    <message>
        <source>no Alertmanager accepts its alerts</source>
        <translation>aucun Alertmanager n&apos;accepte ses alertes</translation>
    </message>
    <message>
        <source>sends {samples} to {to}[, attempt {attempt}]</source>
        <translation>envoie {samples} à {to}[, essai {attempt}]</translation>
    </message>
    <message>
        <source>{to} accepted {samples}</source>
        <translation>{to} a accepté {samples}</translation>
    </message>
    <message>
        <source>{to} did not accept {samples}: {error}. Next attempt in {again} s</source>
        <translation>{to} n&apos;a pas accepté {samples} : {error}. Nouvel essai dans {again} s</translation>
    </message>
    <message>
        <source>loses {samples}, because {to} refuses them for good: {error}</source>
        <translation>perd {samples}, car {to} les refuse définitivement : {error}</translation>
    </message>
    <message>
        <source>loses samples</source>
        <translation>perd des échantillons</translation>
    </message>
    <message>
        <source>cannot send to {to}: {error}. New samples wait in the write-ahead log</source>
        <translation>ne peut pas envoyer à {to} : {error}. Les nouveaux échantillons attendent dans le journal d&apos;écriture (WAL)</translation>
    </message>
    <message>
        <source>cannot send to {to}</source>
        <translation>ne peut pas envoyer à {to}</translation>
    </message>
    <message>
        <source>sends to {to} again[, {behind} s behind]</source>
        <translation>envoie de nouveau à {to}[, {behind} s de retard]</translation>
    </message>
    <message>
        <source>sends to {to} again</source>
        <translation>envoie de nouveau à {to}</translation>
    </message>
    <message>
        <source>changes its parallel requests to {to} from {before} to {shards}</source>
        <translation>envoie à {to} {shards} requêtes en parallèle au lieu de {before}</translation>
    </message>
    <message>
        <source>stores {samples} from {from}</source>
        <translation>stocke {samples} de {from}</translation>
    </message>
    <message>
        <source>refuses samples from {from}: {error}</source>
        <translation>refuse les échantillons de {from} : {error}</translation>
    </message>
    <message>
        <source>refuses samples from {from}</source>
        <translation>refuse les échantillons de {from}</translation>
    </message>
    <message>
        <source>ignores {samples} from {replica}, because {elected} is elected</source>
        <translation>ignore {samples} de {replica}, car {elected} est élu</translation>
    </message>
    <message>
        <source>now accepts samples from {replica}[, after {silence} s without {before}]</source>
        <translation>accepte désormais les échantillons de {replica}[, après {silence} s sans {before}]</translation>
    </message>
    <message>
        <source>accepts samples from {replica}</source>
        <translation>accepte les échantillons de {replica}</translation>
    </message>
    <message>
        <source>received {alertname}[ for {instance}][ from {from}]: {status}</source>
        <translation>a reçu {alertname}[ pour {instance}][ de {from}] : {status}</translation>
    </message>
    <message>
        <source>updated {alertname}[ for {instance}], which it already had</source>
        <translation>a mis à jour {alertname}[ pour {instance}], qu&apos;il avait déjà</translation>
    </message>
    <message>
        <source>new group {group}[, waits {group_wait} s for more alerts]</source>
        <translation>nouveau groupe {group}[, attend {group_wait} s d&apos;autres alertes]</translation>
    </message>
    <message>
        <source>group waits {group_span}</source>
        <translation>le groupe attend {group_span}</translation>
    </message>
    <message>
        <source>flushes group {group}[: {firing} firing][, {resolved} resolved]</source>
        <translation>flush du groupe {group}[ : {firing} firing][, {resolved} resolved]</translation>
    </message>
    <message>
        <source>waits for its turn[: {text}]</source>
        <translation>attend son tour[ : {text}]</translation>
    </message>
    <message>
        <source>waits for {turns_before}</source>
        <translation>attend {turns_before}</translation>
    </message>
    <message>
        <source>{outcome}[: {reason}][. {more}]</source>
        <translation>{outcome}[ : {reason}][. {more}]</translation>
    </message>
    <message>
        <source>{decided}: {reason_in_short}</source>
        <translation>{decided} : {reason_in_short}</translation>
    </message>
    <message>
        <source>notifies {to}[: {status}][, attempt {attempt}]</source>
        <translation>notifie {to}[ : {status}][, essai {attempt}]</translation>
    </message>
    <message>
        <source>notifies {to}</source>
        <translation>notifie {to}</translation>
    </message>
    <message>
        <source>{integration} of {receiver} sends {bytes} bytes[: {method} {url}]</source>
        <translation>{integration} de {receiver} envoie {bytes} octets[ : {method} {url}]</translation>
    </message>
    <message>
        <source>{to} accepted the notification[: {status}][, {reason}]</source>
        <translation>{to} a accepté la notification[ : {status}][, {reason}]</translation>
    </message>
    <message>
        <source>could not send: {error}</source>
        <translation>n&apos;a pas pu notifier : {error}</translation>
    </message>
    <message>
        <source>receives a[ {status}] notification from {from}[: {alertname}][ ({instances})][: {title}]</source>
        <translation>reçoit une notification[ ({status})] de {from}[ : {alertname}][ ({instances})][ : {title}]</translation>
    </message>
    <message>
        <source>notified by {from}</source>
        <translation>notifié par {from}</translation>
    </message>
    <message>
        <source>refuses a[ {status}] notification from {from} with the status {answer}[: {alertname}]</source>
        <translation>refuse une notification[ ({status})] de {from} avec le statut {answer}[ : {alertname}]</translation>
    </message>
    <message>
        <source>gets a new silence {matchers}</source>
        <translation>reçoit un nouveau silence {matchers}</translation>
    </message>
    <message>
        <source>created a silence on {node}</source>
        <translation>créé un silence sur {node}</translation>
    </message>
    <message>
        <source>new silence</source>
        <translation>nouveau silence</translation>
    </message>
    <message>
        <source>changes the silence {id}[: {matchers}]</source>
        <translation>modifie le silence {id}[ : {matchers}]</translation>
    </message>
    <message>
        <source>silence changed</source>
        <translation>silence modifié</translation>
    </message>
    <message>
        <source>expires the silence {matchers}</source>
        <translation>expire le silence {matchers}</translation>
    </message>
    <message>
        <source>expired a silence on {node}</source>
        <translation>expiré un silence sur {node}</translation>
    </message>
    <message>
        <source>silence expired</source>
        <translation>silence expiré</translation>
    </message>
    <message>
        <source>receives a silence by gossip, now {state}</source>
        <translation>reçoit un silence par gossip, maintenant {state}</translation>
    </message>
    <message>
        <source>{silence_now}</source>
        <translation>{silence_now}</translation>
    </message>
    <message>
        <source>logs that {receiver} was notified[ about {group}]</source>
        <translation>note que {receiver} a été notifié[ (groupe {group})]</translation>
    </message>
    <message>
        <source>learns by gossip from {from} that {receiver} was notified[ about {group}]</source>
        <translation>apprend par gossip de {from} que {receiver} a été notifié[ (groupe {group})]</translation>
    </message>
    <message>
        <source>sends {message} by gossip to {to}[ about {about}][, {bytes} bytes][ by {transport}]</source>
        <translation>envoie {message} par gossip à {to}[ sur {about}][, {bytes} octets][ par {transport}]</translation>
    </message>
    <message>
        <source>receives {message} by gossip from {from}[ about {about}][, {bytes} bytes][ by {transport}]</source>
        <translation>reçoit {message} par gossip de {from}[ sur {about}][, {bytes} octets][ par {transport}]</translation>
    </message>
    <message>
        <source>{message} is too large for UDP[ ({bytes} bytes)], so it is sent by TCP[ to {members}]</source>
        <translation>{message} est trop grand pour UDP[ ({bytes} octets)], donc envoyé par TCP[ à {members}]</translation>
    </message>
    <message>
        <source>{message} is not sent by gossip[: {reason}]</source>
        <translation>{message} n&apos;est pas envoyé par gossip[ : {reason}]</translation>
    </message>
    <message>
        <source>sees {member} in the cluster</source>
        <translation>voit {member} dans le cluster</translation>
    </message>
    <message>
        <source>{member} answers again</source>
        <translation>{member} répond de nouveau</translation>
    </message>
    <message>
        <source>{member} has left the cluster</source>
        <translation>{member} a quitté le cluster</translation>
    </message>
    <message>
        <source>{member} does not answer, so it is suspected</source>
        <translation>{member} ne répond pas, il est donc suspect</translation>
    </message>
    <message>
        <source>{from} suspects {member}, too</source>
        <translation>{from} suspecte aussi {member}</translation>
    </message>
    <message>
        <source>declares {member} dead</source>
        <translation>déclare {member} mort</translation>
    </message>
    <message>
        <source>{member} does not answer</source>
        <translation>{member} ne répond pas</translation>
    </message>
    <message>
        <source>{member} says that it is alive</source>
        <translation>{member} dit qu&apos;il est en vie</translation>
    </message>
    <message>
        <source>{theirs} uses the name of {member}, so it is ignored</source>
        <translation>{theirs} utilise le nom de {member}, il est donc ignoré</translation>
    </message>
    <message>
        <source>has settled, with {members} in the cluster</source>
        <translation>est prêt, avec {members} dans le cluster</translation>
    </message>
    <message>
        <source>is at position {position}[ in a cluster with {members}]</source>
        <translation>est en position {position}[ dans un cluster avec {members}]</translation>
    </message>
    <message>
        <source>opened {what}</source>
        <translation>a ouvert {what}</translation>
    </message>
    <message>
        <source>answered {id}: {value}</source>
        <translation>a répondu à {id} : {value}</translation>
    </message>
    <message>
        <source>answered “{value}”</source>
        <translation>répondu « {value} »</translation>
    </message>
    <message>
        <source>step “{title}” begins</source>
        <translation>l&apos;étape « {title} » commence</translation>
    </message>
    <message>
        <source>round “{title}” begins</source>
        <translation>le tour « {title} » commence</translation>
    </message>
    <message>
        <source>a move in the challenge: {fault_label}</source>
        <translation>un coup dans le défi : {fault_label}</translation>
    </message>
    <message>
        <source>the drill begins</source>
        <translation>le test de pannes commence</translation>
    </message>
    <message>
        <source>the drill has done {done} of {all} runs</source>
        <translation>le test de pannes a fait {done} essais sur {all}</translation>
    </message>
    <message>
        <source>the drill is over</source>
        <translation>le test de pannes est terminé</translation>
    </message>
    <message>
        <source>step “{title}” is done</source>
        <translation>l&apos;étape « {title} » est terminée</translation>
    </message>
    <message>
        <source>check “{title}”: {verdict}</source>
        <translation>contrôle « {title} » : {verdict}</translation>
    </message>
    <message>
        <source>the cluster is ready</source>
        <translation>le cluster est prêt</translation>
    </message>
    <message>
        <source>the lab runs at {pace}</source>
        <translation>le lab tourne à {pace}</translation>
    </message>
    <message>
        <source>finished: {verdict}[, {score} points]</source>
        <translation>terminé : {verdict}[, {score} points]</translation>
    </message>
    <message>
        <source>sent</source>
        <comment>a notification</comment>
        <translation>envoyé</translation>
    </message>
    <message>
        <source>failed</source>
        <comment>a notification</comment>
        <translation>échoué</translation>
    </message>
    <message>
        <source>not sent</source>
        <comment>a notification</comment>
        <translation>non envoyé</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a node, and what it tells</comment>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>group waited</source>
        <comment>and how long</comment>
        <translation>le groupe a attendu</translation>
    </message>
    <message>
        <source>%1: it loses the alerts that were waiting</source>
        <comment>killed by you</comment>
        <translation>%1 : il perd les alertes qui attendaient</translation>
    </message>
    <message>
        <source>%1 towards %2</source>
        <comment>cut, alertmanager-2</comment>
        <translation>%1 vers %2</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 est en panne</translation>
    </message>
    <message>
        <source>failed scrape</source>
        <translation>collecte échouée</translation>
    </message>
    <message>
        <source>scrape</source>
        <comment>a noun</comment>
        <translation>collecte</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <comment>an alert, and where</comment>
        <translation>%1 pour %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>app-1 is down: pending</comment>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>new alert: %1</source>
        <translation>nouvelle alerte : %1</translation>
    </message>
    <message>
        <source>waits</source>
        <comment>and how long</comment>
        <translation>attend</translation>
    </message>
    <message>
        <source>group waits</source>
        <comment>and how long</comment>
        <translation>le groupe attend</translation>
    </message>
    <message>
        <source>flush</source>
        <comment>a noun</comment>
        <translation>flush</translation>
    </message>
    <message>
        <source>tries again</source>
        <translation>réessaie</translation>
    </message>
    <message>
        <source>notifies</source>
        <translation>notifie</translation>
    </message>
    <message>
        <source>%1: resolved</source>
        <comment>notifies webhook</comment>
        <translation>%1 : resolved</translation>
    </message>
    <message>
        <source>no log entry</source>
        <translation>aucune entrée</translation>
    </message>
    <message>
        <source>%1: no entry in its log</source>
        <comment>notifies webhook</comment>
        <translation>%1 : aucune entrée dans son journal</translation>
    </message>
    <message>
        <source>%1, attempt %2</source>
        <translation>%1, tentative %2</translation>
    </message>
    <message>
        <source>%1: heartbeat</source>
        <comment>notifies webhook</comment>
        <translation>%1 : signal de vie</translation>
    </message>
    <message>
        <source>%1: reminder</source>
        <comment>notifies webhook</comment>
        <translation>%1 : rappel</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <comment>duplicate, alertmanager-2</comment>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>packet with the silence for %1 is lost at the cut</source>
        <translation>le paquet avec le silence pour %1 se perd à la coupure</translation>
    </message>
    <message>
        <source>log entry for %1 is lost at the cut</source>
        <translation>l&apos;entrée du journal pour %1 se perd à la coupure</translation>
    </message>
    <message>
        <source>packet lost</source>
        <translation>paquet perdu</translation>
    </message>
    <message>
        <source>log entry lost</source>
        <translation>entrée du journal perdue</translation>
    </message>
    <message>
        <source>receives the log entry</source>
        <translation>reçoit l&apos;entrée du journal</translation>
    </message>
    <message>
        <source>%1 earlier alerts are firing</source>
        <translation>%1 alertes antérieures sont actives</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>waits for position 0: 3 s</comment>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a group, and what happens to it</comment>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>the whole file</source>
        <translation>tout le fichier</translation>
    </message>
    <message>
        <source>comments</source>
        <translation>commentaires</translation>
    </message>
    <message>
        <source>whatever may be a secret, because the file has a mistake</source>
        <translation>tout ce qui peut être un secret, car le fichier contient une erreur</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, ligne %2</translation>
    </message>
    <message>
        <source>a password, a token or a part of an address</source>
        <translation>un mot de passe, un jeton ou une partie d&apos;une adresse</translation>
    </message>
    <message>
        <source>Nothing was written, because %1 would contain a secret from %2. Check whether the secret is also used as a name.</source>
        <translation>Rien n’a été écrit, car %1 contiendrait un secret de %2. Vérifiez si ce secret sert aussi de nom.</translation>
    </message>
    <message>
        <source>an address starts with http:// or https://</source>
        <translation>une adresse commence par http:// ou https://</translation>
    </message>
    <message>
        <source>this is not an address. Write it as http://HOST:PORT, or http://HOST/PATH behind a proxy</source>
        <translation>ce n&apos;est pas une adresse. Écrivez http://HÔTE:PORT, ou http://HÔTE/CHEMIN derrière un proxy</translation>
    </message>
    <message>
        <source>leave out the question mark and what follows. A token belongs into the file of --http.config.file</source>
        <translation>retirez le point d&apos;interrogation et ce qui suit. Un jeton se met dans le fichier de --http.config.file</translation>
    </message>
    <message>
        <source>No server reports whether this Prometheus has a replica. If it has one, name both.</source>
        <translation>Aucun serveur n&apos;indique si ce Prometheus a un réplica. S&apos;il en a un, indiquez les deux.</translation>
    </message>
    <message>
        <source>it redirects to %1</source>
        <translation>il redirige vers %1</translation>
    </message>
    <message>
        <source>it redirects to another address</source>
        <translation>il redirige vers une autre adresse</translation>
    </message>
    <message>
        <source>nobody has allowed this address</source>
        <translation>personne n&apos;a autorisé cette adresse</translation>
    </message>
    <message>
        <source>the answer is larger than %1</source>
        <translation>la réponse dépasse %1</translation>
    </message>
    <message>
        <source>no answer within %1</source>
        <translation>pas de réponse en %1</translation>
    </message>
    <message>
        <source>The configuration could not be read: %1.</source>
        <translation>La configuration n&apos;a pas pu être lue : %1.</translation>
    </message>
    <message>
        <source>The flags could not be read: %1.</source>
        <translation>Les options n&apos;ont pas pu être lues : %1.</translation>
    </message>
    <message>
        <source>The rules could not be read: %1.</source>
        <translation>Les règles n&apos;ont pas pu être lues : %1.</translation>
    </message>
    <message>
        <source>The result of the last reload could not be read: %1.</source>
        <translation>Le résultat du dernier rechargement n&apos;a pas pu être lu : %1.</translation>
    </message>
    <message>
        <source>The list of its Alertmanagers could not be read: %1.</source>
        <translation>La liste de ses Alertmanagers n&apos;a pas pu être lue : %1.</translation>
    </message>
    <message>
        <source>The targets could not be read: %1.</source>
        <translation>Les cibles n&apos;ont pas pu être lues : %1.</translation>
    </message>
    <message>
        <source>The alerts could not be read: %1.</source>
        <translation>Les alertes n&apos;ont pas pu être lues : %1.</translation>
    </message>
    <message>
        <source>The silences could not be read: %1.</source>
        <translation>Les silences n&apos;ont pas pu être lus : %1.</translation>
    </message>
    <message>
        <source>The counters could not be read: %1.</source>
        <translation>Les compteurs n&apos;ont pas pu être lus : %1.</translation>
    </message>
    <message>
        <source>The metrics do not count attempts to notify, so a receiver that fails now would not show.</source>
        <translation>Les métriques ne comptent pas les tentatives de notification, donc un destinataire en panne ne se verrait pas.</translation>
    </message>
    <message>
        <source>The metrics do not count failures to save silences and the notification log.</source>
        <translation>Les métriques ne comptent pas les échecs d&apos;enregistrement des silences et du journal des notifications.</translation>
    </message>
    <message>
        <source>The metrics show no gossip over UDP yet. Check that the gossip port is open for UDP, too.</source>
        <translation>Les métriques ne montrent pas encore de gossip en UDP. Vérifiez que le port de gossip est aussi ouvert en UDP.</translation>
    </message>
    <message>
        <source>Alertmanager does not report its flags. To check them, too, run halab check on your files.</source>
        <translation>Alertmanager n&apos;indique pas ses options. Pour les vérifier aussi, lancez halab check sur vos fichiers.</translation>
    </message>
    <message>
        <source>This Alertmanager is a part of %1, which does not report its replicas.</source>
        <translation>Cet Alertmanager fait partie de %1, qui n&apos;indique pas ses réplicas.</translation>
    </message>
    <message>
        <source>Gossip is still settling, so peers may be missing.</source>
        <translation>Le gossip se stabilise encore, donc des pairs peuvent manquer.</translation>
    </message>
    <message>
        <source>No server reports whether its data outlives a restart.</source>
        <translation>Aucun serveur n&apos;indique si ses données survivent à un redémarrage.</translation>
    </message>
    <message>
        <source>Prometheus does not show the jobs of scrape_config_files.</source>
        <translation>Prometheus ne montre pas les jobs de scrape_config_files.</translation>
    </message>
    <message>
        <source>This server could not be asked, so it was not compared with the others.</source>
        <translation>Ce serveur n&apos;a pas pu être interrogé, il n&apos;a donc pas été comparé aux autres.</translation>
    </message>
    <message>
        <source>%1, named by %2, was not asked. Its port is a guess. Add --follow to ask it, too.</source>
        <translation>%1, cité par %2, n&apos;a pas été interrogé. Son port est une supposition. Ajoutez --follow pour l&apos;interroger aussi.</translation>
    </message>
    <message>
        <source>%1, named by %2, was not asked. Add --follow to ask it, too.</source>
        <translation>%1, cité par %2, n&apos;a pas été interrogé. Ajoutez --follow pour l&apos;interroger aussi.</translation>
    </message>
    <message>
        <source>The cluster also has an Alertmanager that gossips at %1. It was not asked. Name its web address to check it, too.</source>
        <translation>Le cluster a aussi un Alertmanager à l&apos;adresse de gossip %1. Il n&apos;a pas été interrogé. Indiquez son adresse web pour le vérifier aussi.</translation>
    </message>
    <message>
        <source>The cluster has an Alertmanager that gossips at %1. It may be one that gave no answer: %2.</source>
        <translation>Le cluster a un Alertmanager à l&apos;adresse de gossip %1. C&apos;est peut-être un de ceux qui n&apos;ont pas répondu : %2.</translation>
    </message>
    <message>
        <source>it wants a password or a token, or does not accept yours (status %1). Name a file that has it: --http.config.file</source>
        <translation>il demande un mot de passe ou un jeton, ou refuse le vôtre (statut %1). Indiquez un fichier qui le contient : --http.config.file</translation>
    </message>
    <message>
        <source>it allows no more requests at the moment (status %1). Try again later</source>
        <translation>il n&apos;accepte plus de requêtes pour le moment (statut %1). Réessayez plus tard</translation>
    </message>
    <message>
        <source>a proxy answers that it cannot reach the server (status %1)</source>
        <translation>un proxy répond qu&apos;il ne peut pas joindre le serveur (statut %1)</translation>
    </message>
    <message>
        <source>it answers with an error (status %1)</source>
        <translation>il répond par une erreur (statut %1)</translation>
    </message>
    <message>
        <source>it answers over TLS alone. Write https:// in place of http://</source>
        <translation>il ne répond qu&apos;en TLS. Écrivez https:// au lieu de http://</translation>
    </message>
    <message>
        <source>a web page answers, and neither a Prometheus nor an Alertmanager. It may be a proxy that wants you to log in</source>
        <translation>une page web répond, mais ni un Prometheus ni un Alertmanager. C&apos;est peut-être un proxy qui vous demande de vous connecter</translation>
    </message>
    <message>
        <source>neither a Prometheus nor an Alertmanager answers below this address (status %1). If it has a path, name it, too: http://HOST/PATH</source>
        <translation>ni un Prometheus ni un Alertmanager ne répond à cette adresse (statut %1). Si le serveur a un chemin, indiquez-le aussi : http://HÔTE/CHEMIN</translation>
    </message>
    <message>
        <source>a program such as Thanos or Cortex</source>
        <translation>un programme comme Thanos ou Cortex</translation>
    </message>
    <message>
        <source>it is starting or stopping, and its API is not ready (status 503). Prometheus can take minutes to read its write-ahead log</source>
        <translation>il démarre ou s&apos;arrête, et son API n&apos;est pas prête (statut 503). Prometheus peut mettre plusieurs minutes à lire son journal WAL</translation>
    </message>
    <message>
        <source>%1 answers here, and no Prometheus. Name the Prometheus servers and Alertmanagers themselves</source>
        <translation>c&apos;est %1 qui répond ici, et non un Prometheus. Indiquez les serveurs Prometheus et les Alertmanagers eux-mêmes</translation>
    </message>
    <message>
        <source>a program with the same API</source>
        <translation>un programme ayant la même API</translation>
    </message>
    <message>
        <source>%1 was not asked</source>
        <translation>%1 n&apos;a pas été interrogé</translation>
    </message>
    <message>
        <source>the answer of %1 has an unknown form</source>
        <translation>la réponse de %1 a une forme inconnue</translation>
    </message>
    <message>
        <source>%1 answers with status %2</source>
        <translation>%1 répond avec le statut %2</translation>
    </message>
    <message>
        <source>Name its certificate in a file for --http.config.file, as tls_config: {ca_file: …}</source>
        <translation>Indiquez son certificat dans un fichier pour --http.config.file, sous la forme tls_config: {ca_file: …}</translation>
    </message>
    <message>
        <source>these are %1 addresses, and HA Lab asks at most %2 servers at once</source>
        <translation>il y a %1 adresses, et HA Lab interroge au plus %2 serveurs à la fois</translation>
    </message>
    <message>
        <source>alerts unknown</source>
        <translation>alertes inconnues</translation>
    </message>
    <message>
        <source>targets unknown</source>
        <translation>cibles inconnues</translation>
    </message>
    <message>
        <source>runs alone, without a cluster</source>
        <translation>tourne seul, sans cluster</translation>
    </message>
    <message>
        <source>alerts are not accepted</source>
        <translation>les alertes ne sont pas acceptées</translation>
    </message>
    <message>
        <source>notifications fail</source>
        <translation>les notifications échouent</translation>
    </message>
    <message>
        <source>not watched, gets alerts</source>
        <translation>non observé, reçoit des alertes</translation>
    </message>
    <message>
        <source>not watched, a peer in the cluster</source>
        <translation>non observé, pair du cluster</translation>
    </message>
    <message>
        <source>gets notifications</source>
        <translation>reçoit des notifications</translation>
    </message>
    <message>
        <source>%1 could not be asked: %2. If it is down, you have one server less.</source>
        <translation>%1 n&apos;a pas pu être interrogé : %2. S&apos;il est en panne, vous avez un serveur de moins.</translation>
    </message>
    <message>
        <source>%1 could not be asked: %2.</source>
        <translation>%1 n&apos;a pas pu être interrogé : %2.</translation>
    </message>
    <message>
        <source>%1 and %2 lead to the same server, so it counts once.</source>
        <translation>%1 et %2 mènent au même serveur, qui ne compte donc qu&apos;une fois.</translation>
    </message>
    <message>
        <source>%1 could not save its silences or its notification log: %2 attempts failed since it started.</source>
        <translation>%1 n&apos;a pas pu enregistrer ses silences ou son journal des notifications. Tentatives échouées depuis son démarrage : %2.</translation>
    </message>
    <message>
        <source>The last reload of %1 failed, so it still runs with its old configuration.</source>
        <translation>Le dernier rechargement de %1 a échoué, donc il tourne encore avec son ancienne configuration.</translation>
    </message>
    <message>
        <source>%1 cannot evaluate the rule %2: %3</source>
        <translation>%1 ne peut pas évaluer la règle %2 : %3</translation>
    </message>
    <message>
        <source>Start the server, or correct its address. If it wants a password or a token, name a file with --http.config.file.</source>
        <translation>Démarrez le serveur, ou corrigez son adresse. S&apos;il demande un mot de passe ou un jeton, indiquez un fichier avec --http.config.file.</translation>
    </message>
    <message>
        <source>Name each server by an address of its own, and not by that of a load balancer or a Service.</source>
        <translation>Indiquez chaque serveur par sa propre adresse, et non par celle d&apos;un répartiteur de charge ou d&apos;un Service.</translation>
    </message>
    <message>
        <source>Check that the folder of --storage.path has free space, and that Alertmanager may write to it.</source>
        <translation>Vérifiez que le dossier de --storage.path a de l&apos;espace libre, et qu&apos;Alertmanager peut y écrire.</translation>
    </message>
    <message>
        <source>Read the error in the log of the server, or check the file with promtool check config or amtool check-config. Then reload it.</source>
        <translation>Lisez l&apos;erreur dans le journal du serveur, ou vérifiez le fichier avec promtool check config ou amtool check-config. Rechargez-le ensuite.</translation>
    </message>
    <message>
        <source>Correct the expression. The page Rules of Prometheus shows the error of each rule.</source>
        <translation>Corrigez l&apos;expression. La page Rules de Prometheus montre l&apos;erreur de chaque règle.</translation>
    </message>
    <message>
        <source>About %1 attempts of %2 to notify by %3 failed in the last 10 minutes, as %4 has recorded.</source>
        <translation>Environ %1 tentatives de %2 pour notifier par %3 ont échoué ces 10 dernières minutes, d&apos;après %4.</translation>
    </message>
    <message>
        <source>%1 could not deliver %2 notifications by %3 since it started.</source>
        <translation>Depuis son démarrage, %1 n&apos;a pas pu remettre des notifications par %3 : %2.</translation>
    </message>
    <message>
        <source>%1 has a notification by %2 that it cannot deliver. %3 attempts failed since it started.</source>
        <translation>%1 a une notification par %2 qu&apos;il ne peut pas remettre. Tentatives échouées depuis son démarrage : %3.</translation>
    </message>
    <message>
        <source>%1 may have a notification by %2 that it cannot deliver. %3 attempts failed since it started.</source>
        <translation>%1 a peut-être une notification par %2 qu&apos;il ne peut pas remettre. Tentatives échouées depuis son démarrage : %3.</translation>
    </message>
    <message>
        <source>%1 could not send its alerts to %2: %3 attempts failed since it started.</source>
        <translation>%1 n&apos;a pas pu envoyer ses alertes à %2. Tentatives échouées depuis son démarrage : %3.</translation>
    </message>
    <message>
        <source>The service discovery of %1 finds no Alertmanager, so it drops every alert.</source>
        <translation>La découverte de services de %1 ne trouve aucun Alertmanager, il abandonne donc toutes les alertes.</translation>
    </message>
    <message>
        <source>%1 dropped alerts %2 times since it started, because no Alertmanager took them.</source>
        <translation>%1 a abandonné des alertes %2 fois depuis son démarrage, car aucun Alertmanager ne les a acceptées.</translation>
    </message>
    <message>
        <source>%1 dropped at least %2 alerts for each of its Alertmanagers since it started. The counters do not say whether these were the same alerts.</source>
        <translation>Depuis son démarrage, %1 a abandonné au moins %2 alertes pour chacun de ses Alertmanagers. Les compteurs ne disent pas si c&apos;étaient les mêmes.</translation>
    </message>
    <message>
        <source>%1 sends its alerts to %2 of %3 Alertmanagers.</source>
        <translation>%1 envoie ses alertes à %2 des %3 Alertmanagers.</translation>
    </message>
    <message>
        <source>The heartbeat alert %1 fires on %2, but it does not arrive at %3.</source>
        <translation>L&apos;alerte de battement de cœur %1 est déclenchée sur %2, mais elle n&apos;arrive pas à %3.</translation>
    </message>
    <message>
        <source>Look for &quot;Notify for alerts failed&quot; in the log of the Alertmanager. Usual causes are a wrong address, an expired token, and a firewall.</source>
        <translation>Cherchez « Notify for alerts failed » dans le journal de l&apos;Alertmanager. Les causes habituelles sont une mauvaise adresse, un jeton expiré et un pare-feu.</translation>
    </message>
    <message>
        <source>Look for &quot;Notify attempt failed&quot; in the log of the Alertmanager. It names the receiver and the error.</source>
        <translation>Cherchez « Notify attempt failed » dans le journal de l&apos;Alertmanager. La ligne indique le destinataire et l&apos;erreur.</translation>
    </message>
    <message>
        <source>Check the name, the port and the path of the Alertmanager, and whether Prometheus can reach it. If it was only down for a while, accept this finding until the next restart.</source>
        <translation>Vérifiez le nom, le port et le chemin de l&apos;Alertmanager, et si Prometheus peut le joindre. S&apos;il n&apos;a été en panne qu&apos;un moment, acceptez cette remarque jusqu&apos;au prochain redémarrage.</translation>
    </message>
    <message>
        <source>Check that Prometheus reaches its Alertmanagers. Its log has a line for each failed attempt.</source>
        <translation>Vérifiez que Prometheus joint ses Alertmanagers. Son journal a une ligne pour chaque tentative échouée.</translation>
    </message>
    <message>
        <source>Check that Prometheus reaches this Alertmanager, and that alert_relabel_configs do not drop the alert.</source>
        <translation>Vérifiez que Prometheus joint cet Alertmanager, et que les alert_relabel_configs ne suppriment pas l&apos;alerte.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>It has peers that it cannot join. Check their addresses in --cluster.peer, that the gossip port is open for TCP and UDP, and that all have the same --cluster.label. Its log says why a join fails.</source>
        <translation>Il a des pairs qu&apos;il ne peut pas rejoindre. Vérifiez leurs adresses dans --cluster.peer, que le port de gossip est ouvert en TCP et en UDP, et que tous ont le même --cluster.label. Son journal dit pourquoi il échoue.</translation>
    </message>
    <message>
        <source>%1 is alone in its cluster, although it tries to join other addresses. If an Alertmanager runs there, each of them sends every notification.</source>
        <translation>%1 est seul dans son cluster, bien qu&apos;il tente de rejoindre d&apos;autres adresses. Si un Alertmanager y tourne, chacun des deux envoie toutes les notifications.</translation>
    </message>
    <message>
        <source>%1 does not see %2 in its cluster, so each of them sends every notification.</source>
        <translation>%1 ne voit pas %2 dans son cluster, donc chacun des deux envoie toutes les notifications.</translation>
    </message>
    <message>
        <source>%1 sees its peers, but got no answer to a ping over UDP in %2 seconds. It has sent %3 updates and received %4. Without UDP, notifications arrive twice.</source>
        <translation>%1 voit ses pairs, mais n&apos;a reçu aucune réponse à un ping en UDP pendant %2 secondes. Il a envoyé %3 mises à jour et en a reçu %4. Sans UDP, les notifications arrivent en double.</translation>
    </message>
    <message>
        <source>The silence %1 is active on %2 but not on %3, so its alerts may still notify.</source>
        <translation>Le silence %1 est actif sur %2 mais pas sur %3, donc ses alertes peuvent encore causer des notifications.</translation>
    </message>
    <message>
        <source>The notification log of %1 has %2 bytes, but that of %3 has %4. They do not know what the other one sent.</source>
        <translation>Le journal des notifications de %1 fait %2 octets, mais celui de %3 en fait %4. Aucun ne sait ce que l&apos;autre a envoyé.</translation>
    </message>
    <message>
        <source>%1 has the alert %2, but %3 does not. If %1 fails, nobody is notified of it.</source>
        <translation>%1 a l&apos;alerte %2, mais %3 ne l&apos;a pas. Si %1 tombe, personne n&apos;en est prévenu.</translation>
    </message>
    <message>
        <source>Check that the Alertmanagers see each other, and that their gossip port is open for both TCP and UDP. Until then, create the silence on each of them.</source>
        <translation>Vérifiez que les Alertmanagers se voient, et que leur port de gossip est ouvert en TCP et en UDP. En attendant, créez le silence sur chacun d&apos;eux.</translation>
    </message>
    <message>
        <source>Check that the gossip port is open for both TCP and UDP, and that all Alertmanagers have the same --data.retention.</source>
        <translation>Vérifiez que le port de gossip est ouvert en TCP et en UDP, et que tous les Alertmanagers ont la même --data.retention.</translation>
    </message>
    <message>
        <source>Send every alert to every Alertmanager: all Prometheus servers, and all scripts that post alerts.</source>
        <translation>Envoyez chaque alerte à chaque Alertmanager : depuis tous les serveurs Prometheus, et depuis tous les scripts qui envoient des alertes.</translation>
    </message>
    <message>
        <source>the alerts of all rules</source>
        <translation>les alertes de toutes les règles</translation>
    </message>
    <message>
        <source>all alerts with severity=&quot;%1&quot;</source>
        <translation>toutes les alertes avec severity=&quot;%1&quot;</translation>
    </message>
    <message>
        <source>The silence %1, created by %2, mutes %3 until %4.</source>
        <translation>Le silence %1, créé par %2, fait taire %3 jusqu&apos;à %4.</translation>
    </message>
    <message>
        <source>The alert %1 fires, and inhibits %2 on %3.</source>
        <translation>L&apos;alerte %1 est déclenchée, et inhibe %2 sur %3.</translation>
    </message>
    <message>
        <source>Expire the silence, or narrow it to the instances that you work on. For an inhibition, narrow its matchers or add labels to equal.</source>
        <translation>Faites expirer le silence, ou limitez-le aux instances sur lesquelles vous travaillez. Pour une inhibition, restreignez ses matchers ou ajoutez des labels à equal.</translation>
    </message>
    <message>
        <source>%1 runs release %2, but %3 runs %4. They may decide differently.</source>
        <translation>%1 tourne en version %2, mais %3 en version %4. Ils peuvent décider différemment.</translation>
    </message>
    <message>
        <source>The clock of %1 is at least %2 ahead of the clock of %3.</source>
        <translation>L&apos;horloge de %1 avance d&apos;au moins %2 sur celle de %3.</translation>
    </message>
    <message>
        <source>Finish the upgrade: run the same release on all of them.</source>
        <translation>Terminez la mise à niveau : utilisez la même version partout.</translation>
    </message>
    <message>
        <source>Synchronise the clocks of all machines, for example with chrony or systemd-timesyncd.</source>
        <translation>Synchronisez les horloges de toutes les machines, par exemple avec chrony ou systemd-timesyncd.</translation>
    </message>
    <message>
        <source>%2 finds no target of the job %3, while %1 finds %4. If %1 fails, nobody scrapes them.</source>
        <translation>%2 ne trouve aucune cible du job %3, alors que %1 en trouve %4. Si %1 tombe en panne, personne ne les collecte.</translation>
    </message>
    <message>
        <source>%1 finds the target %4 of the job %3, but %2 does not.</source>
        <translation>%1 trouve la cible %4 du job %3, mais pas %2.</translation>
    </message>
    <message>
        <source>%1 scrapes the target %4 of the job %3, but %2 cannot: %5</source>
        <translation>%1 collecte la cible %4 du job %3, mais %2 n&apos;y arrive pas : %5</translation>
    </message>
    <message>
        <source>Compare the page Targets of both servers. Check that both can read the same files of targets, and reach the service discovery and the targets.</source>
        <translation>Comparez la page Targets des deux serveurs. Vérifiez que tous deux lisent les mêmes fichiers de cibles, et joignent la découverte de services et les cibles.</translation>
    </message>
    <message>
        <source>The last reload of %1 failed. Here it has the files that it loaded before, so it survives a restart.</source>
        <translation>Le dernier rechargement de %1 a échoué. Ici, il a les fichiers chargés auparavant, il survit donc à un redémarrage.</translation>
    </message>
    <message>
        <source>%1 does not show its templates. Here they only say which alert fires.</source>
        <translation>%1 ne montre pas ses modèles. Ici, ils disent seulement quelle alerte est déclenchée.</translation>
    </message>
    <message>
        <source>“%1” leads to %2 here. The servers do not tell which Alertmanager it is.</source>
        <translation>« %1 » mène ici à %2. Les serveurs n&apos;indiquent pas de quel Alertmanager il s&apos;agit.</translation>
    </message>
    <message>
        <source>The cluster has %1 Alertmanagers, but only %2 were copied.</source>
        <translation>Le cluster a %1 Alertmanagers, mais seuls %2 ont été copiés.</translation>
    </message>
    <message>
        <source>The flags of the Alertmanagers have their defaults here, such as --cluster.peer-timeout and --data.retention. Their notification log is empty.</source>
        <translation>Les options des Alertmanagers ont ici leurs valeurs par défaut, comme --cluster.peer-timeout et --data.retention. Leur journal des notifications est vide.</translation>
    </message>
    <message>
        <source>%1 is missing here, because it could not be asked: %2.</source>
        <translation>%1 manque ici, car il n&apos;a pas pu être interrogé : %2.</translation>
    </message>
    <message>
        <source>The alerts that fire now and the silences are not part of the drill.</source>
        <translation>Les alertes actives en ce moment et les silences ne font pas partie du test de pannes.</translation>
    </message>
    <message>
        <source>Gossip is switched off on %1, and so it is here.</source>
        <translation>Le gossip est désactivé sur %1, et ici aussi.</translation>
    </message>
    <message>
        <source>%1 receives no gossip by UDP, so links to it lose all UDP packets here.</source>
        <translation>%1 ne reçoit pas de gossip par UDP, les liens vers lui perdent donc ici tous les paquets UDP.</translation>
    </message>
    <message>
        <source>%1 does not see %2, so their link is cut here.</source>
        <translation>%1 ne voit pas %2, leur lien est donc coupé ici.</translation>
    </message>
    <message>
        <source>Notifications by %1 fail on %2. Here they arrive, because it is not known which receiver fails for whom.</source>
        <translation>Les notifications par %1 échouent sur %2. Ici, elles arrivent, car on ne sait pas quel destinataire échoue pour qui.</translation>
    </message>
    <message>
        <source>Notifications by %1 fail on your servers, so its stand-in refuses them.</source>
        <translation>Les notifications par %1 échouent sur vos serveurs, la doublure les refuse donc.</translation>
    </message>
    <message>
        <source>%1 of the %2 active silences are created again, with new ids.</source>
        <translation>%1 des %2 silences actifs sont recréés, avec de nouveaux identifiants.</translation>
    </message>
    <message>
        <source>Some silences are missing on some Alertmanagers. Here, gossip may bring them there.</source>
        <translation>Certains silences manquent sur certains Alertmanagers. Ici, le gossip peut les y apporter.</translation>
    </message>
    <message>
        <source>Silences that have not begun are left out: %1.</source>
        <translation>Les silences qui n&apos;ont pas commencé sont omis : %1.</translation>
    </message>
    <message>
        <source>%1 fails to send alerts to %2, so it fails here, too. To mend that, remove “%3” from its configuration and reload it.</source>
        <translation>%1 n&apos;arrive pas à envoyer ses alertes à %2, il échoue donc ici aussi. Pour y remédier, retirez « %3 » de sa configuration et rechargez-la.</translation>
    </message>
    <message>
        <source>%1 cannot scrape these targets, so they are down here, too: %2.</source>
        <translation>%1 ne peut pas collecter ces cibles, elles sont donc down ici aussi : %2.</translation>
    </message>
    <message>
        <source>These jobs keep the targets and labels that they had when you copied them, without discovery and relabelling: %1.</source>
        <translation>Ces jobs gardent les cibles et les labels qu&apos;ils avaient lors de la copie, sans découverte ni relabeling : %1.</translation>
    </message>
    <message>
        <source>Prometheus does not show the jobs of scrape_config_files. Here they have their targets, and default settings: %1.</source>
        <translation>Prometheus ne montre pas les jobs de scrape_config_files. Ici, ils ont leurs cibles et les réglages par défaut : %1.</translation>
    </message>
    <message>
        <source>%1 of the %2 alerts that fired on %3 fire here, too, by the rules in firing-now.yml.</source>
        <translation>%1 des %2 alertes déclenchées sur %3 le sont ici aussi, par les règles de firing-now.yml.</translation>
    </message>
    <message>
        <source>does not answer: %1</source>
        <translation>ne répond pas : %1</translation>
    </message>
    <message>
        <source>The link leads to the exercise %1, which this version of HA Lab does not have.</source>
        <translation>Le lien mène à l&apos;exercice %1, que cette version de HA Lab n&apos;a pas.</translation>
    </message>
    <message>
        <source>the finding</source>
        <translation>la remarque</translation>
    </message>
    <message>
        <source>the link</source>
        <translation>le lien</translation>
    </message>
    <message>
        <source>The lab of this link cannot run: %1</source>
        <translation>Le lab de ce lien ne peut pas s&apos;exécuter : %1</translation>
    </message>
    <message>
        <source>it has more than %1 nodes</source>
        <translation>il a plus de %1 nœuds</translation>
    </message>
    <message>
        <source>The link is incomplete, or it was changed on its way. Copy all of it, or ask for it as a file.</source>
        <translation>Le lien est incomplet, ou il a été modifié en route. Copiez-le en entier, ou demandez-le sous forme de fichier.</translation>
    </message>
    <message>
        <source>HA Lab cannot use the contents of this link: %1</source>
        <translation>HA Lab ne peut pas utiliser le contenu de ce lien : %1</translation>
    </message>
    <message>
        <source>This is too much for a link: %1.</source>
        <translation>C&apos;est trop pour un lien : %1.</translation>
    </message>
    <message>
        <source>it does not name a lab</source>
        <translation>il ne nomme aucun lab</translation>
    </message>
    <message>
        <source>more than %1 files</source>
        <translation>plus de %1 fichiers</translation>
    </message>
    <message>
        <source>the file %1 is outside the lab</source>
        <translation>le fichier %1 est hors du lab</translation>
    </message>
    <message>
        <source>more than %1 actions</source>
        <translation>plus de %1 actions</translation>
    </message>
    <message>
        <source>more than %1 hours of lab time</source>
        <translation>plus de %1 heures de temps du lab</translation>
    </message>
    <message>
        <source>its times are not in order</source>
        <translation>ses heures ne sont pas dans l&apos;ordre</translation>
    </message>
    <message>
        <source>its first line is not what a link has</source>
        <translation>sa première ligne n&apos;est pas celle d&apos;un lien</translation>
    </message>
    <message>
        <source>This is not a link of HA Lab. Such a link contains “halab1-”.</source>
        <translation>Ce n&apos;est pas un lien de HA Lab. Un tel lien contient « halab1- ».</translation>
    </message>
    <message>
        <source>This link was made by a later version of HA Lab.</source>
        <translation>Ce lien vient d&apos;une version plus récente de HA Lab.</translation>
    </message>
    <message>
        <source>more than %1 characters</source>
        <translation>plus de %1 caractères</translation>
    </message>
    <message>
        <source>more than %1 MiB of text</source>
        <translation>plus de %1 Mio de texte</translation>
    </message>
    <message>
        <source>The exercise %1 of HA Lab, by its name. Seed %2.</source>
        <translation>L&apos;exercice %1 de HA Lab, par son nom. Graine %2.</translation>
    </message>
    <message>
        <source>The lab %1, with its files. Seed %2.</source>
        <translation>Le lab %1, avec ses fichiers. Graine %2.</translation>
    </message>
    <message>
        <source>The lab plays itself up to the step %1.</source>
        <translation>Le lab joue lui-même jusqu&apos;à l&apos;étape %1.</translation>
    </message>
    <message>
        <source>The lab runs until %1.</source>
        <translation>Le lab s&apos;exécute jusqu&apos;à %1.</translation>
    </message>
    <message>
        <source>The link says: %1</source>
        <translation>Le lien dit : %1</translation>
    </message>
    <message>
        <source>Steps that were done before: %1</source>
        <translation>Étapes déjà terminées : %1</translation>
    </message>
    <message>
        <source>The run is the same as where the link was made (trace %1).</source>
        <translation>L&apos;exécution est la même que là où le lien a été créé (trace %1).</translation>
    </message>
    <message>
        <source>Both are in the same group, so its notifications report the alert twice.</source>
        <translation>Les deux sont dans le même groupe, donc ses notifications signalent l’alerte deux fois.</translation>
    </message>
    <message>
        <source>no pod is ready</source>
        <translation>aucun pod prêt</translation>
    </message>
    <message>
        <source>clock %1</source>
        <translation>horloge %1</translation>
    </message>
    <message>
        <source>not configured</source>
        <translation>non configuré</translation>
    </message>
    <message>
        <source>Delete pod</source>
        <translation>Supprimer le pod</translation>
    </message>
    <message>
        <source>Kubernetes stops the pod, and creates a new one from its StatefulSet.</source>
        <translation>Kubernetes arrête le pod et en crée un nouveau à partir de son StatefulSet.</translation>
    </message>
    <message>
        <source>deleted the pod {target}</source>
        <translation>supprimé le pod {target}</translation>
    </message>
    <message>
        <source>2 or more machines</source>
        <translation>2 machines ou plus</translation>
    </message>
    <message>
        <source>Both still listed each other as peers</source>
        <translation>Les deux se listaient encore comme pairs</translation>
    </message>
    <message>
        <source>Both still listed each other as peers, in a cluster of %1</source>
        <translation>Les deux se listaient encore comme pairs, dans un cluster de %1</translation>
    </message>
    <message>
        <source>This is still running. Wait until it has ended.</source>
        <translation>C&apos;est encore en cours. Attendez la fin.</translation>
    </message>
    <message>
        <source>%1 still runs with its old flags. Restart it.</source>
        <translation>%1 tourne encore avec ses anciennes options. Redémarrez-le.</translation>
    </message>
    <message>
        <source>%1 has not loaded its changed file. Reload it.</source>
        <translation>%1 n&apos;a pas chargé son fichier modifié. Rechargez-le.</translation>
    </message>
    <message>
        <source>Your solution is none of the %1 known ways.</source>
        <translation>Votre solution n&apos;est aucune des %1 solutions connues.</translation>
    </message>
    <message>
        <source>You found 1 of %1 known ways.</source>
        <translation>Vous avez trouvé 1 des %1 solutions connues.</translation>
    </message>
    <message>
        <source>Without any failure</source>
        <translation>Sans aucune panne</translation>
    </message>
    <message>
        <source>No alert reports this failure.</source>
        <translation>Aucune alerte ne signale cette panne.</translation>
    </message>
    <message>
        <source>Failed trials: %1 of %2.</source>
        <translation>Essais échoués : %1 sur %2.</translation>
    </message>
    <message>
        <source>until the last firing flush</source>
        <translation>jusqu&apos;au dernier flush firing</translation>
    </message>
    <message>
        <source>until the previous flush</source>
        <translation>jusqu&apos;au flush précédent</translation>
    </message>
    <message>
        <source>until the next flush</source>
        <translation>jusqu&apos;au prochain flush</translation>
    </message>
    <message>
        <source>not confirmed by {to}</source>
        <translation>non confirmée par {to}</translation>
    </message>
    <message>
        <source>the drill has tried: {title}</source>
        <translation>le test de pannes a essayé : {title}</translation>
    </message>
    <message>
        <source>%1, tries again</source>
        <comment>not confirmed by webhook</comment>
        <translation>%1, réessaie</translation>
    </message>
    <message>
        <source>%1 needs the metrics of the job %2, whose only exporter runs on %3.</source>
        <translation>%1 a besoin des métriques du job %2, dont le seul exporter tourne sur %3.</translation>
    </message>
    <message>
        <source>Run the exporter on each machine, and let each Prometheus scrape its own.</source>
        <translation>Faites tourner l&apos;exporter sur chaque machine, et que chaque Prometheus collecte le sien.</translation>
    </message>
    <message>
        <source>After a restart, %1 is pending for its whole “for” of %2. The next server restarts before that, so the alert expires.</source>
        <translation>Après un redémarrage, %1 reste pending pendant tout son « for » de %2. Le serveur suivant redémarre avant la fin, donc l&apos;alerte expire.</translation>
    </message>
    <message>
        <source>Wait %1 between the restarts. Or keep the data on a volume and lower --rules.alert.for-grace-period to %1 or less.</source>
        <translation>Attendez %1 entre les redémarrages. Ou gardez les données sur un volume et réduisez --rules.alert.for-grace-period à %1 ou moins.</translation>
    </message>
    <message>
        <source>Only %1 can fire %2. %3 has other jobs, so it is no replica.</source>
        <translation>Seul %1 peut déclencher %2. %3 a d&apos;autres jobs, ce n&apos;est donc pas un réplica.</translation>
    </message>
    <message>
        <source>Run a replica of %1 on another machine.</source>
        <translation>Faites tourner un réplica de %1 sur une autre machine.</translation>
    </message>
    <message>
        <source>The proxy for the receiver %1 runs on %3. %2 tries to notify through it, and gets no answer.</source>
        <translation>Le proxy du destinataire %1 tourne sur %3. %2 essaie de notifier par ce proxy et n&apos;obtient pas de réponse.</translation>
    </message>
    <message>
        <source>The receiver %1 runs on %3. %2 tries to notify it, and gets no answer.</source>
        <translation>Le destinataire %1 tourne sur %3. %2 essaie de le notifier et n&apos;obtient pas de réponse.</translation>
    </message>
    <message>
        <source>Run a second Alertmanager on another machine. It notifies when the first one cannot.</source>
        <translation>Faites tourner un second Alertmanager sur une autre machine. Il notifie quand le premier ne le peut pas.</translation>
    </message>
    <message>
        <source>The peers are listed. Publish or open the gossip port for TCP and UDP, and advertise an address that the peers can reach.</source>
        <translation>Les pairs sont indiqués. Publiez ou ouvrez le port du gossip en TCP et UDP, et annoncez une adresse que les pairs peuvent atteindre.</translation>
    </message>
    <message>
        <source>A receiver cannot be reached. The other results assume that it can.</source>
        <translation>Un destinataire est injoignable. Les autres résultats le supposent joignable.</translation>
    </message>
    <message>
        <source>An alert is always inhibited.</source>
        <translation>Une alerte est toujours inhibée.</translation>
    </message>
    <message>
        <source>An alert is never sent.</source>
        <translation>Une alerte n&apos;est jamais envoyée.</translation>
    </message>
    <message>
        <source>Time intervals keep an alert from its receiver.</source>
        <translation>Des intervalles de temps empêchent une alerte d&apos;atteindre son destinataire.</translation>
    </message>
    <message>
        <source>A rule file is not loaded.</source>
        <translation>Un fichier de règles n&apos;est pas chargé.</translation>
    </message>
    <message>
        <source>A rule is not loaded.</source>
        <translation>Une règle n&apos;est pas chargée.</translation>
    </message>
    <message>
        <source>An alert cannot fire.</source>
        <translation>Une alerte ne peut pas se déclencher.</translation>
    </message>
    <message>
        <source>A receiver never gets an alert.</source>
        <translation>Un destinataire ne reçoit jamais d&apos;alerte.</translation>
    </message>
    <message numerus="yes">
        <source>halab check lists %n more case.|halab check lists %n more cases.</source>
        <translation>
            <numerusform>halab check liste %n autre cas.</numerusform>
            <numerusform>halab check liste %n autres cas.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the template. halab test notifications shows its result.</source>
        <translation>Corrigez le modèle. halab test notifications montre son résultat.</translation>
    </message>
    <message>
        <source>Correct the address of the receiver.</source>
        <translation>Corrigez l&apos;adresse du destinataire.</translation>
    </message>
    <message>
        <source>The receiver %2 never gets %1.</source>
        <translation>Le destinataire %2 ne reçoit jamais %1.</translation>
    </message>
    <message>
        <source>Urgent alerts end at a receiver without an integration.</source>
        <translation>Des alertes urgentes aboutissent à un destinataire sans intégration.</translation>
    </message>
    <message>
        <source>Add an integration. If the receiver is meant to discard alerts, call it null.</source>
        <translation>Ajoutez une intégration. Si le destinataire sert à écarter des alertes, appelez-le null.</translation>
    </message>
    <message>
        <source>localhost is Alertmanager&apos;s own container</source>
        <translation>localhost est le conteneur d&apos;Alertmanager lui-même</translation>
    </message>
    <message>
        <source>an alert that always fires may inhibit it</source>
        <translation>une alerte toujours active pourrait l&apos;inhiber</translation>
    </message>
    <message>
        <source>No Alertmanager receives %1.</source>
        <translation>Aucun Alertmanager ne reçoit %1.</translation>
    </message>
    <message>
        <source>%1 cannot fire</source>
        <translation>%1 ne peut pas se déclencher</translation>
    </message>
    <message>
        <source>No receiver has an integration yet.</source>
        <translation>Aucun destinataire n&apos;a encore d&apos;intégration.</translation>
    </message>
    <message>
        <source>No test alert arrived, which may be due to the simulation. Try halab test notifications.</source>
        <translation>Aucune alerte de test n&apos;est arrivée, peut-être à cause de la simulation. Essayez halab test notifications.</translation>
    </message>
    <message>
        <source>The results leave out the deliveries that are marked “not judged”.</source>
        <translation>Les résultats omettent les envois marqués « non jugé ».</translation>
    </message>
    <message>
        <source>Whether somebody learns of a failure, because not all rules were read, or not all monitors understood.</source>
        <translation>Si quelqu&apos;un apprend qu&apos;il y a une panne, car des règles n&apos;ont pas été lues, ou des moniteurs n&apos;ont pas été compris.</translation>
    </message>
    <message>
        <source>These files hold %1 deployments. This drill is of %2.</source>
        <translation>Ces fichiers contiennent %1 déploiements. Ce test de pannes porte sur %2.</translation>
    </message>
    <message>
        <source>Another one: %1</source>
        <translation>Un autre : %1</translation>
    </message>
    <message>
        <source>Only Prometheus 1 has -alertmanager.url. The drill needs release 2 or later.</source>
        <translation>Seul Prometheus 1 a -alertmanager.url. Le test de pannes demande au moins la version 2.</translation>
    </message>
    <message>
        <source>No receiver has an integration, so these files notify nobody. The drill adds a stand-in webhook to: %1.</source>
        <translation>Aucun destinataire n&apos;a d&apos;intégration, donc ces fichiers ne préviennent personne. Le test de pannes ajoute une doublure de webhook à : %1.</translation>
    </message>
    <message>
        <source>No alerting rule was read that the drill can fire. It uses a stand-in alert for each route.</source>
        <translation>Le test de pannes n&apos;a lu aucune règle d&apos;alerte qu&apos;il puisse déclencher. Il utilise une doublure d&apos;alerte pour chaque route.</translation>
    </message>
    <message>
        <source>The Secret of Alertmanager was not read. The drill takes only the AlertmanagerConfig resources.</source>
        <translation>Le Secret d&apos;Alertmanager n&apos;a pas été lu. Le test de pannes ne prend que les ressources AlertmanagerConfig.</translation>
    </message>
    <message>
        <source>No configuration is mounted for Prometheus. The drill takes the example file of its image.</source>
        <translation>Aucune configuration n&apos;est montée pour Prometheus. Le test de pannes prend le fichier d&apos;exemple de son image.</translation>
    </message>
    <message>
        <source>The configuration of Alertmanager was not read. The drill sends all alerts to a stand-in, with the default intervals.</source>
        <translation>La configuration d&apos;Alertmanager n&apos;a pas été lue. Le test de pannes envoie toutes les alertes à une doublure, avec les intervalles par défaut.</translation>
    </message>
    <message>
        <source>The routes are stand-ins.</source>
        <translation>Les routes sont des doublures.</translation>
    </message>
    <message>
        <source>The heartbeat %1 is sent only every %2, so nobody misses it in time.</source>
        <translation>Le signal de vie %1 n&apos;est envoyé que toutes les %2, donc personne ne remarque son absence à temps.</translation>
    </message>
    <message>
        <source>Give the heartbeat a route with group_interval: 1m and repeat_interval: 1m.</source>
        <translation>Donnez au signal de vie une route avec group_interval: 1m et repeat_interval: 1m.</translation>
    </message>
    <message>
        <source>%1 loses a peer, but no rule fires for that.</source>
        <translation>%1 perd un pair, mais aucune règle ne se déclenche pour cela.</translation>
    </message>
    <message>
        <source>The remote_write of %1 leads back to itself. The drill leaves it out.</source>
        <translation>Le remote_write de %1 pointe vers ce même serveur. Le test de pannes l&apos;omet.</translation>
    </message>
    <message>
        <source>%1 stands in for %2. It answers scrapes, without the real metrics.</source>
        <translation>%1 remplace %2. Il répond aux collectes, sans les vraies métriques.</translation>
    </message>
    <message>
        <source>These templates were not read, and are assumed to exist: %1.</source>
        <translation>Ces modèles n&apos;ont pas été lus et sont supposés exister : %1.</translation>
    </message>
    <message>
        <source>Prometheus is assumed to have the password or certificate for the Alertmanagers.</source>
        <translation>Prometheus est supposé avoir le mot de passe ou le certificat pour les Alertmanagers.</translation>
    </message>
    <message>
        <source>%1: %2 Here their link is cut.</source>
        <translation>%1 : %2 Ici, leur liaison est coupée.</translation>
    </message>
    <message>
        <source>There is no deployment %1. These were found: %2.</source>
        <translation>Il n&apos;y a pas de déploiement %1. Déploiements trouvés : %2.</translation>
    </message>
    <message>
        <source>This is another deployment than %1, so it is left out. To choose it: %2</source>
        <translation>C&apos;est un autre déploiement que %1, il est donc omis. Pour le choisir : %2</translation>
    </message>
    <message>
        <source>The alert can take %1, and the trial waits at most %2.</source>
        <translation>L&apos;alerte peut prendre %1, et l&apos;essai attend au plus %2.</translation>
    </message>
    <message>
        <source>The trial would have to run %1 without --%2.</source>
        <translation>L&apos;essai devrait lancer %1 sans --%2.</translation>
    </message>
    <message>
        <source>The trial would have to change the files of %1.</source>
        <translation>L&apos;essai devrait modifier les fichiers de %1.</translation>
    </message>
    <message>
        <source>%1 sends alerts with TLS, and the trial has no certificates.</source>
        <translation>%1 envoie les alertes en TLS, et l&apos;essai n&apos;a pas de certificats.</translation>
    </message>
    <message>
        <source>%1 is scraped with TLS, and the trial has no certificates.</source>
        <translation>%1 est collecté en TLS, et l&apos;essai n&apos;a pas de certificats.</translation>
    </message>
    <message>
        <source>In affinity.podAntiAffinity of the %1 pods, use requiredDuringSchedulingIgnoredDuringExecution with topologyKey: kubernetes.io/hostname.</source>
        <translation>Dans affinity.podAntiAffinity des pods %1, utilisez requiredDuringSchedulingIgnoredDuringExecution avec topologyKey: kubernetes.io/hostname.</translation>
    </message>
    <message>
        <source>Add a PodDisruptionBudget with maxUnavailable: 1 for the %1 pods.</source>
        <translation>Ajoutez un PodDisruptionBudget avec maxUnavailable: 1 pour les pods %1.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, set replicas: 2.</source>
        <translation>Dans la spec de la ressource %1, mettez replicas: 2.</translation>
    </message>
    <message>
        <source>Run %1 as a StatefulSet with replicas: 2.</source>
        <translation>Faites tourner %1 en StatefulSet avec replicas: 2.</translation>
    </message>
    <message>
        <source>Run %1 as a StatefulSet with replicas: 2. Name each pod in --cluster.peer, and below alerting in prometheus.yml.</source>
        <translation>Faites tourner %1 en StatefulSet avec replicas: 2. Indiquez chaque pod dans --cluster.peer, et sous alerting dans prometheus.yml.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, set storage.volumeClaimTemplate.</source>
        <translation>Dans la spec de la ressource %1, définissez storage.volumeClaimTemplate.</translation>
    </message>
    <message>
        <source>Run %1 as a StatefulSet with volumeClaimTemplates, and mount the volume at %2.</source>
        <translation>Faites tourner %1 en StatefulSet avec volumeClaimTemplates, et montez le volume sur %2.</translation>
    </message>
    <message>
        <source>Below volumes of the %1 service, mount a named volume at %2.</source>
        <translation>Sous volumes du service %1, montez un volume nommé sur %2.</translation>
    </message>
    <message>
        <source>Give it the labels and the namespace that ruleSelector and ruleNamespaceSelector of the %1 resource ask for.</source>
        <translation>Donnez-lui les labels et le namespace que demandent ruleSelector et ruleNamespaceSelector de la ressource %1.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, name the Service of all Alertmanagers below alerting.alertmanagers.</source>
        <translation>Dans la spec de la ressource %1, indiquez le Service de tous les Alertmanagers sous alerting.alertmanagers.</translation>
    </message>
    <message>
        <source>In the chart&apos;s values, set `%1`.</source>
        <translation>Dans les valeurs du chart, mettez `%1`.</translation>
    </message>
    <message>
        <source>%1 can never fire. Its `for` is %2, but its series is scraped every %3 and ends %4 after each scrape.</source>
        <translation>%1 ne peut jamais se déclencher. Son `for` est de %2, mais sa série est collectée toutes les %3 et se termine %4 après chaque collecte.</translation>
    </message>
    <message>
        <source>No entry of rule_files matches %1, so its alerts never fire.</source>
        <translation>Aucune entrée de rule_files ne correspond à %1 : ses alertes ne se déclenchent jamais.</translation>
    </message>
    <message>
        <source>No Prometheus selects the PrometheusRule %1, so its alerts never fire.</source>
        <translation>Aucun Prometheus ne sélectionne la PrometheusRule %1 : ses alertes ne se déclenchent jamais.</translation>
    </message>
    <message>
        <source>Scrape at least every 2 minutes, or read the series with last_over_time() over two scrape intervals.</source>
        <translation>Collectez au moins toutes les 2 minutes, ou lisez la série avec last_over_time() sur deux intervalles de collecte.</translation>
    </message>
    <message>
        <source>Add the file to rule_files.</source>
        <translation>Ajoutez le fichier à rule_files.</translation>
    </message>
    <message>
        <source>HA Lab does not check whether all others have the passwords and certificates for this server.</source>
        <translation>HA Lab ne vérifie pas si tous les autres ont les mots de passe et les certificats de ce serveur.</translation>
    </message>
    <message>
        <source>No route leads to the receiver %1.</source>
        <translation>Aucune route ne mène au destinataire %1.</translation>
    </message>
    <message>
        <source>No alerting rule in these files reaches the receiver %1.</source>
        <translation>Aucune règle d&apos;alerte de ces fichiers n&apos;atteint le destinataire %1.</translation>
    </message>
    <message>
        <source>%1 always fires, so it always inhibits %2.</source>
        <translation>%1 est toujours active, et inhibe donc %2 en permanence.</translation>
    </message>
    <message>
        <source>The route to the receiver %1 is muted all week.</source>
        <translation>La route vers le destinataire %1 est muette toute la semaine.</translation>
    </message>
    <message>
        <source>Alerts with severity %1, such as %2, reach nobody on %3.</source>
        <translation>Les alertes avec severity %1, comme %2, n&apos;atteignent personne à ces moments : %3.</translation>
    </message>
    <message>
        <source>Alert relabelling always drops %1.</source>
        <translation>Le relabeling des alertes supprime toujours %1.</translation>
    </message>
    <message>
        <source>Compare the route&apos;s matchers and position with the labels of your rules, or remove the receiver.</source>
        <translation>Comparez les critères et la position de la route aux labels de vos règles, ou supprimez le destinataire.</translation>
    </message>
    <message>
        <source>Exclude the heartbeat from source_matchers, or list a label in equal that tells the alerts apart.</source>
        <translation>Excluez le signal de vie de source_matchers, ou indiquez dans equal un label qui distingue les alertes.</translation>
    </message>
    <message>
        <source>Change the time intervals, or set continue: true and add a route for the other hours.</source>
        <translation>Modifiez les intervalles de temps, ou mettez continue: true et ajoutez une route pour les autres heures.</translation>
    </message>
    <message>
        <source>Narrow the drop or keep rule in alert_relabel_configs, or remove the alerting rule.</source>
        <translation>Affinez la règle drop ou keep dans alert_relabel_configs, ou supprimez la règle d&apos;alerte.</translation>
    </message>
    <message>
        <source>The template “%1” is not defined.</source>
        <translation>Le modèle « %1 » n&apos;est pas défini.</translation>
    </message>
    <message>
        <source>The receiver %1 is at localhost, which is Alertmanager&apos;s own container.</source>
        <translation>Le destinataire %1 est sur localhost, qui est le conteneur d&apos;Alertmanager lui-même.</translation>
    </message>
    <message>
        <source>Correct the name, or define the template in a file that is listed under templates.</source>
        <translation>Corrigez le nom, ou définissez le modèle dans un fichier listé sous templates.</translation>
    </message>
    <message>
        <source>Use the name of the receiver&apos;s container, or the address of its machine.</source>
        <translation>Utilisez le nom du conteneur du destinataire, ou l&apos;adresse de sa machine.</translation>
    </message>
    <message>
        <source>%1 cannot fire, because no scrape job stores the series that it selects.</source>
        <translation>%1 ne peut pas se déclencher, car aucun job de collecte ne stocke les séries qu&apos;elle sélectionne.</translation>
    </message>
    <message>
        <source>Compare the selector with job_name and metric_relabel_configs in scrape_configs.</source>
        <translation>Comparez le sélecteur à job_name et metric_relabel_configs dans scrape_configs.</translation>
    </message>
    <message>
        <source>A NetworkPolicy blocks the alerts from %1 to %2.</source>
        <translation>Une NetworkPolicy bloque les alertes de %1 vers %2.</translation>
    </message>
    <message>
        <source>Allow TCP port %1 from the Prometheus pods to the Alertmanager pods.</source>
        <translation>Autorisez le port TCP %1 des pods Prometheus vers les pods Alertmanager.</translation>
    </message>
    <message>
        <source>%2 requires TLS, but %1 sends its alerts by HTTP.</source>
        <translation>%2 exige TLS, mais %1 envoie ses alertes en HTTP.</translation>
    </message>
    <message>
        <source>Set scheme: %1 in this entry.</source>
        <translation>Mettez scheme: %1 dans cette entrée.</translation>
    </message>
    <message>
        <source>%2 requires a login that %1 does not have, so it refuses all alerts.</source>
        <translation>%2 exige des identifiants que %1 n&apos;a pas, et refuse donc toutes les alertes.</translation>
    </message>
    <message>
        <source>Give this entry a basic_auth that matches basic_auth_users in the web configuration.</source>
        <translation>Donnez à cette entrée un basic_auth qui correspond à basic_auth_users dans la configuration web.</translation>
    </message>
    <message>
        <source>Use the name, namespace and port name of the Alertmanagers&apos; Service.</source>
        <translation>Utilisez le nom, le namespace et le nom de port du Service des Alertmanagers.</translation>
    </message>
    <message>
        <source>No file that was read declares the volume %1. Compose refuses an undeclared volume.</source>
        <translation>Aucun fichier lu ne déclare le volume %1. Compose refuse un volume non déclaré.</translation>
    </message>
    <message>
        <source>HA Lab takes the defaults of the chart prometheus 29.27, without most of its scrape jobs.</source>
        <translation>HA Lab prend les valeurs par défaut du chart prometheus 29.27, sans la plupart de ses jobs de collecte.</translation>
    </message>
    <message>
        <source>This patch matches no object that was read. kustomize refuses a patch that matches nothing.</source>
        <translation>Ce patch ne correspond à aucun objet lu. kustomize refuse un patch qui ne correspond à rien.</translation>
    </message>
    <message>
        <source>Prometheus looks for the Service %1 in the namespace %2, but it is in %3.</source>
        <translation>Prometheus cherche le Service %1 dans le namespace %2, mais il est dans %3.</translation>
    </message>
    <message>
        <source>The Service %1 has no port named %2, so Prometheus finds no Alertmanager. Its ports: %3.</source>
        <translation>Le Service %1 n&apos;a pas de port nommé %2, donc Prometheus ne trouve aucun Alertmanager. Ses ports : %3.</translation>
    </message>
    <message>
        <source>HA Lab judges whether this policy lets gossip through, but not notifications, and not always alerts.</source>
        <translation>HA Lab juge si cette politique laisse passer le gossip. Il ne le fait pas pour les notifications, et pas toujours pour les alertes.</translation>
    </message>
    <message>
        <source>%1 also sends alerts. HA Lab does not check its rules, or that it sends to every Alertmanager.</source>
        <translation>%1 envoie aussi des alertes. HA Lab ne vérifie ni ses règles, ni qu&apos;il envoie à chaque Alertmanager.</translation>
    </message>
    <message>
        <source>No server uses this configuration, so it is left out. To check it, name this file.</source>
        <translation>Aucun serveur n&apos;utilise cette configuration, elle est donc omise. Pour la vérifier, indiquez ce fichier.</translation>
    </message>
    <message>
        <source>HA Lab does not apply %1. Use --render, or pass the rendered files.</source>
        <translation>HA Lab n&apos;applique pas %1. Utilisez --render, ou fournissez les fichiers générés.</translation>
    </message>
    <message>
        <source>%1 NEVER: %2</source>
        <translation>%1 JAMAIS : %2</translation>
    </message>
    <message>
        <source>%1 after %3</source>
        <translation>%1 après %3</translation>
    </message>
    <message>
        <source>%1 after %3 to %4</source>
        <translation>%1 après %3 à %4</translation>
    </message>
    <message>
        <source>nobody (receiver %1)</source>
        <translation>personne (destinataire %1)</translation>
    </message>
    <message>
        <source>%1 not judged: %2</source>
        <translation>%1 non jugé : %2</translation>
    </message>
    <message numerus="yes">
        <source>%n rule|%n rules</source>
        <translation>
            <numerusform>%n règle</numerusform>
            <numerusform>%n règles</numerusform>
        </translation>
    </message>
    <message>
        <source>no severity</source>
        <translation>sans severity</translation>
    </message>
    <message>
        <source>any severity</source>
        <translation>toute severity</translation>
    </message>
    <message>
        <source>muted all week</source>
        <translation>muette toute la semaine</translation>
    </message>
    <message>
        <source>inhibited by an alert that always fires</source>
        <translation>inhibée par une alerte toujours active</translation>
    </message>
    <message>
        <source>nothing arrived during the test</source>
        <translation>rien n&apos;a été reçu pendant le test</translation>
    </message>
    <message>
        <source>Prometheus has no Alertmanager</source>
        <translation>Prometheus n&apos;a pas d&apos;Alertmanager</translation>
    </message>
    <message>
        <source>dropped by alert relabelling</source>
        <translation>supprimée par le relabeling des alertes</translation>
    </message>
    <message>
        <source>no test alert could be fired</source>
        <translation>aucune alerte de test n&apos;a pu être déclenchée</translation>
    </message>
    <message>
        <source>no Alertmanager receives the alert</source>
        <translation>aucun Alertmanager ne reçoit l&apos;alerte</translation>
    </message>
    <message>
        <source>The “for” of these alerts was shortened to 2 minutes: %1. Restarts of Prometheus are also tried with a real “for” of up to 15 minutes.</source>
        <translation>Le « for » de ces alertes a été réduit à 2 minutes : %1. Les redémarrages de Prometheus sont aussi essayés avec un vrai « for » de 15 minutes au plus.</translation>
    </message>
    <message>
        <source>Each run begins on Thursday, 1 January 2026, at 00:00 UTC. Each route counts as active, unless it is muted all week.</source>
        <translation>Chaque exécution commence le jeudi 1er janvier 2026 à 00:00 UTC. Chaque route est considérée comme active, sauf si elle est muette toute la semaine.</translation>
    </message>
    <message>
        <source>Rules whose metrics no stand-in exports are not evaluated.</source>
        <translation>Les règles dont aucune doublure n&apos;exporte les métriques ne sont pas évaluées.</translation>
    </message>
    <message>
        <source>All alerts are lost, such as %1 for the receiver %2.</source>
        <translation>Toutes les alertes sont perdues, comme %1 pour le destinataire %2.</translation>
    </message>
    <message>
        <source>Nobody learns that %1.</source>
        <translation>Personne n&apos;est prévenu quand %1.</translation>
    </message>
    <message>
        <source>One failure is enough to lose all alerts.</source>
        <translation>Une seule panne suffit pour perdre toutes les alertes.</translation>
    </message>
    <message>
        <source>Two failures are enough to lose all alerts.</source>
        <translation>Deux pannes suffisent pour perdre toutes les alertes.</translation>
    </message>
    <message>
        <source>One failure is enough to lose %2 alerts, such as %1.</source>
        <translation>Une seule panne suffit pour perdre %2 alertes, comme %1.</translation>
    </message>
    <message>
        <source>Two failures are enough to lose %2 alerts, such as %1.</source>
        <translation>Deux pannes suffisent pour perdre %2 alertes, comme %1.</translation>
    </message>
    <message>
        <source>Your alerts arrived in %1 of %2 failures.</source>
        <translation>Vos alertes sont arrivées dans %1 cas de panne sur %2.</translation>
    </message>
    <message numerus="yes">
        <source>No configuration helps in the other one.|No configuration helps in the other %n.</source>
        <translation>
            <numerusform>Aucune configuration n&apos;aide dans le cas restant.</numerusform>
            <numerusform>Aucune configuration n&apos;aide dans les %n autres.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each alert reaches each receiver that your routes send it to.</source>
        <translation>Chaque alerte atteint chaque destinataire auquel vos routes l&apos;envoient.</translation>
    </message>
    <message>
        <source>Mon</source>
        <translation>lun</translation>
    </message>
    <message>
        <source>Tue</source>
        <translation>mar</translation>
    </message>
    <message>
        <source>Wed</source>
        <translation>mer</translation>
    </message>
    <message>
        <source>Thu</source>
        <translation>jeu</translation>
    </message>
    <message>
        <source>Fri</source>
        <translation>ven</translation>
    </message>
    <message>
        <source>Sat</source>
        <translation>sam</translation>
    </message>
    <message>
        <source>Sun</source>
        <translation>dim</translation>
    </message>
    <message>
        <source>The export keeps the file at this path.</source>
        <translation>L&apos;export garde le fichier à cet emplacement.</translation>
    </message>
    <message>
        <source>Without it, Helm would add the chart&apos;s value.</source>
        <translation>Sans cela, Helm ajouterait la valeur du chart.</translation>
    </message>
    <message>
        <source>With the lab&apos;s short value, a slow target would count as down.</source>
        <translation>Avec la valeur courte du lab, une cible lente serait considérée comme down.</translation>
    </message>
    <message>
        <source>The drill makes test alerts fire, so the apps keep running.</source>
        <translation>Le test de pannes déclenche des alertes de test, les apps continuent donc de tourner.</translation>
    </message>
    <message>
        <source>This trial passed.</source>
        <translation>Cet essai a réussi.</translation>
    </message>
    <message>
        <source>%1 is running again, so that does not count. Repeat your action, and leave it off.</source>
        <translation>%1 tourne de nouveau, cela ne compte donc pas. Répétez votre action et laissez-le arrêté.</translation>
    </message>
    <message>
        <source>It is too large for a progress file. The limits are %1 MiB and %2 exercises.</source>
        <translation>Il est trop grand pour un fichier de progression. Les limites sont de %1 Mio et %2 exercices.</translation>
    </message>
    <message>
        <source>Correct or remove the key. halab check lists all such keys.</source>
        <translation>Corrigez ou supprimez la clé. halab check liste toutes ces clés.</translation>
    </message>
    <message>
        <source>A server does not start. The other results assume that it does.</source>
        <translation>Un serveur ne démarre pas. Les autres résultats supposent qu&apos;il démarre.</translation>
    </message>
    <message>
        <source>The change helps in the cases that were tried again: %1.</source>
        <translation>La modification aide dans les cas réessayés : %1.</translation>
    </message>
    <message>
        <source>%1 %2 refuses this configuration: %3.</source>
        <translation>%1 %2 refuse cette configuration : %3.</translation>
    </message>
    <message>
        <source>A path in this zip is too long. The limits are %1 bytes and %2 levels.</source>
        <translation>Un chemin de ce zip est trop long. Les limites sont de %1 octets et %2 niveaux.</translation>
    </message>
    <message>
        <source>This zip has several parts.</source>
        <translation>Ce zip est en plusieurs parties.</translation>
    </message>
    <message>
        <source>HA Lab does not apply %1. It assumes that the DNS server answers in every failure.</source>
        <translation>HA Lab n&apos;applique pas %1. Il suppose que le serveur DNS répond pendant chaque panne.</translation>
    </message>
    <message>
        <source>The run of this link takes too long to compute. The limits are %1 seconds, %2 events and %3 hours of lab time.</source>
        <translation>L&apos;exécution de ce lien demande trop de calcul. Les limites sont de %1 secondes, %2 événements et %3 heures de temps du lab.</translation>
    </message>
    <message>
        <source>No alert reaches an Alertmanager. Failures are tried as if each Prometheus sent its alerts to every Alertmanager.</source>
        <translation>Aucune alerte n&apos;atteint un Alertmanager. Les pannes sont essayées comme si chaque Prometheus envoyait ses alertes à chaque Alertmanager.</translation>
    </message>
    <message>
        <source>No notification can be sent with these templates. Failures are tried with the default templates.</source>
        <translation>Aucune notification ne peut être envoyée avec ces modèles. Les pannes sont essayées avec les modèles par défaut.</translation>
    </message>
    <message>
        <source>The recording shows the copy in which this fault is repaired.</source>
        <translation>L&apos;enregistrement montre la copie dans laquelle ce défaut est corrigé.</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 again and again: %6 times in this run.</source>
        <translation>Le destinataire %2 reçoit l&apos;alerte %1 sans cesse : %6 fois dans cette exécution.</translation>
    </message>
    <message>
        <source>Gossip usually takes less than a second. No event shows what held it up. This page does not see faults that an exercise has set up.</source>
        <translation>Le gossip prend d&apos;habitude moins d&apos;une seconde. Aucun événement ne montre ce qui l&apos;a retardé. Cette page ne voit pas les pannes préparées par un exercice.</translation>
    </message>
    <message>
        <source>There is a second cause. %1</source>
        <translation>Il y a une deuxième cause. %1</translation>
    </message>
    <message>
        <source>This trial failed.</source>
        <translation>Cet essai a échoué.</translation>
    </message>
    <message>
        <source>The copy of your cluster was not ready after %1 minutes.</source>
        <translation>La copie de votre cluster n&apos;était pas prête après %1 minutes.</translation>
    </message>
    <message>
        <source>This trial had no result after %1 minutes.</source>
        <translation>Cet essai n&apos;avait pas de résultat après %1 minutes.</translation>
    </message>
    <message>
        <source>until the last flush with nothing due</source>
        <translation>jusqu&apos;au dernier flush sans envoi dû</translation>
    </message>
    <message>
        <source>“resolved” not sent: %1</source>
        <translation>« resolved » non envoyé : %1</translation>
    </message>
    <message>
        <source>“resolved” not sent</source>
        <translation>« resolved » non envoyé</translation>
    </message>
    <message>
        <source>receives a “resolved” entry</source>
        <translation>reçoit une entrée « resolved »</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <comment>a duration</comment>
        <translation>%1 jusqu&apos;ici</translation>
    </message>
    <message>
        <source>%1 sends no alerts to %2. If the other Alertmanagers fail, the alerts of %3 reach nobody.</source>
        <translation>%1 n&apos;envoie pas d&apos;alertes à %2. Si les autres Alertmanagers tombent, les alertes de %3 n&apos;atteignent personne.</translation>
    </message>
    <message>
        <source>When the log was read, %1 had not accepted any notification yet.</source>
        <translation>À la lecture du journal, %1 n&apos;avait encore accepté aucune notification.</translation>
    </message>
    <message numerus="yes">
        <source>%n check passed|%n checks passed</source>
        <translation>
            <numerusform>%n vérification réussie</numerusform>
            <numerusform>%n vérifications réussies</numerusform>
        </translation>
    </message>
    <message>
        <source>node %1</source>
        <comment>of Kubernetes</comment>
        <translation>nœud %1</translation>
    </message>
    <message>
        <source>%1 had been stopped or killed.</source>
        <translation>%1 avait été arrêté ou tué.</translation>
    </message>
    <message>
        <source>%1 had restarted, and its next report did not arrive in time.</source>
        <translation>%1 avait redémarré, et son signalement suivant n&apos;est pas arrivé à temps.</translation>
    </message>
    <message>
        <source>Send the same alerts from two Prometheus servers, and restart one at a time. In between, wait for the longest “for” of your rules.</source>
        <translation>Envoyez les mêmes alertes depuis deux serveurs Prometheus, et redémarrez-les un par un. Entre les deux, attendez le plus long « for » de vos règles.</translation>
    </message>
    <message>
        <source>%1 had already sent this notification itself.</source>
        <translation>%1 avait déjà envoyé cette notification lui-même.</translation>
    </message>
    <message>
        <source>UDP between them was blocked.</source>
        <translation>UDP était bloqué entre eux.</translation>
    </message>
    <message>
        <source>sent a log entry to %1 over UDP, but it did not arrive</source>
        <translation>a envoyé une entrée à %1 en UDP, mais elle n&apos;est pas arrivée</translation>
    </message>
    <message>
        <source>could no longer reach %1 over UDP</source>
        <translation>ne pouvait plus joindre %1 en UDP</translation>
    </message>
    <message>
        <source>wrong port %1</source>
        <translation>mauvais port %1</translation>
    </message>
    <message>
        <source>WAL replay</source>
        <translation>relecture du WAL</translation>
    </message>
    <message numerus="yes">
        <source>%n join failed|%n joins failed</source>
        <translation>
            <numerusform>%n jonction échouée</numerusform>
            <numerusform>%n jonctions échouées</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You changed too many lines. This challenge allows only %n line.|You changed too many lines. This challenge allows only %n lines.</source>
        <translation>
            <numerusform>Vous avez modifié trop de lignes. Ce défi n&apos;autorise que %n ligne.</numerusform>
            <numerusform>Vous avez modifié trop de lignes. Ce défi n&apos;autorise que %n lignes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You took too many actions. This challenge allows only %n action.|You took too many actions. This challenge allows only %n actions.</source>
        <translation>
            <numerusform>Vous avez effectué trop d&apos;actions. Ce défi n&apos;autorise que %n action.</numerusform>
            <numerusform>Vous avez effectué trop d&apos;actions. Ce défi n&apos;autorise que %n actions.</numerusform>
        </translation>
    </message>
    <message>
        <source>join failed</source>
        <translation>jonction échouée</translation>
    </message>
    <message>
        <source>sends %1 as “resolved”</source>
        <translation>envoie %1 comme «&#xa0;resolved&#xa0;»</translation>
    </message>
    <message>
        <source>sends %1</source>
        <comment>an alert</comment>
        <translation>envoie %1</translation>
    </message>
    <message>
        <source>resends %1, and %2 gets it</source>
        <translation>renvoie %1, et %2 la reçoit</translation>
    </message>
    <message>
        <source>resends %1</source>
        <comment>an alert</comment>
        <translation>renvoie %1</translation>
    </message>
    <message>
        <source>gets %1</source>
        <comment>an alert</comment>
        <translation>reçoit %1</translation>
    </message>
    <message>
        <source>%1 firing, %2 resolved</source>
        <comment>alerts</comment>
        <translation>%1 firing, %2 resolved</translation>
    </message>
    <message>
        <source>no targets known</source>
        <translation>aucune cible connue</translation>
    </message>
    <message>
        <source>Before you began, the lab had %1.</source>
        <translation>Avant que vous commenciez, le lab avait %1.</translation>
    </message>
    <message>
        <source>cut</source>
        <comment>a link</comment>
        <translation>coupée</translation>
    </message>
    <message>
        <source>“%1” plays itself, in simulated time.</source>
        <translation>«&#xa0;%1&#xa0;» se joue tout seul, en temps simulé.</translation>
    </message>
    <message>
        <source>“%1” plays itself, on real sockets of this machine.</source>
        <translation>«&#xa0;%1&#xa0;» se joue tout seul, sur de vrais sockets de cette machine.</translation>
    </message>
    <message>
        <source>A cluster without steps has no scenes of its own.</source>
        <translation>Un cluster sans étapes n&apos;a pas de scènes à lui.</translation>
    </message>
    <message>
        <source>The lab did not get ready. It is still waiting until %1.</source>
        <translation>Le lab n&apos;est pas devenu prêt. Il attend encore ceci&#xa0;: %1.</translation>
    </message>
    <message>
        <source>In the step “%1”, the check “%2” has failed. %3</source>
        <translation>À l&apos;étape «&#xa0;%1&#xa0;», la vérification «&#xa0;%2&#xa0;» a échoué. %3</translation>
    </message>
    <message>
        <source>The step “%1” could not be completed. %2</source>
        <translation>L&apos;étape «&#xa0;%1&#xa0;» n&apos;a pas pu être terminée. %2</translation>
    </message>
    <message numerus="yes">
        <source>new notification|new notifications</source>
        <translation>
            <numerusform>nouvelle notification</numerusform>
            <numerusform>nouvelles notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>notification|notifications</source>
        <comment>below their number</comment>
        <translation>
            <numerusform>notification</numerusform>
            <numerusform>notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n scrape fails|%n scrapes fail</source>
        <translation>
            <numerusform>%n collecte échoue</numerusform>
            <numerusform>%n collectes échouent</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scrapes %n target|scrapes %n targets</source>
        <translation>
            <numerusform>collecte %n cible</numerusform>
            <numerusform>collecte %n cibles</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>sent the alert %1 to %2</source>
        <translation>envoyé l&apos;alerte %1 à %2</translation>
    </message>
    <message>
        <source>cut the link between %1 and %2</source>
        <translation>coupé la liaison entre %1 et %2</translation>
    </message>
    <message>
        <source>restored the link between %1 and %2</source>
        <translation>rétabli la liaison entre %1 et %2</translation>
    </message>
    <message>
        <source>restarted %1</source>
        <translation>redémarré %1</translation>
    </message>
    <message>
        <source>made %1 more changes</source>
        <translation>fait %1 autres modifications</translation>
    </message>
    <message>
        <source>We %1.</source>
        <comment>stopped prometheus-1</comment>
        <translation>Nous avons %1.</translation>
    </message>
    <message>
        <source>This step has already been begun.</source>
        <translation>Cette étape a déjà été commencée.</translation>
    </message>
    <message>
        <source>The demo goes on with step %1 of %2.</source>
        <translation>La démo continue à l&apos;étape %1 sur %2.</translation>
    </message>
    <message>
        <source>Click a node or a link to cause a fault. Space runs to the next event.</source>
        <translation>Cliquez sur un nœud ou une liaison pour provoquer une panne. Espace avance jusqu&apos;au prochain événement.</translation>
    </message>
    <message>
        <source>This is the end of the demo.</source>
        <translation>C&apos;est la fin de la démo.</translation>
    </message>
    <message>
        <source>End</source>
        <comment>of a demo</comment>
        <translation>Terminer</translation>
    </message>
    <message>
        <source>Next, the demo goes on without this step.</source>
        <translation>Ensuite, la démo continue sans cette étape.</translation>
    </message>
    <message>
        <source>Next, the clock goes back to the start of step %1.</source>
        <translation>Ensuite, l&apos;horloge revient au début de l&apos;étape %1.</translation>
    </message>
    <message>
        <source>Trouble</source>
        <translation>Problème</translation>
    </message>
    <message>
        <source>Nothing new has happened for %1.</source>
        <translation>Rien de nouveau depuis %1.</translation>
    </message>
    <message>
        <source>This step has not gone as planned.</source>
        <translation>Cette étape ne s&apos;est pas déroulée comme prévu.</translation>
    </message>
    <message>
        <source>%1 could not scrape %2.</source>
        <translation>%1 n&apos;a pas pu collecter %2.</translation>
    </message>
    <message>
        <source>The alert %3 is pending on %1.</source>
        <translation>L&apos;alerte %3 est «&#xa0;pending&#xa0;» sur %1.</translation>
    </message>
    <message>
        <source>The alert %3 is firing on %1.</source>
        <translation>L&apos;alerte %3 est active sur %1.</translation>
    </message>
    <message>
        <source>The alert %3 has ended on %1.</source>
        <translation>L&apos;alerte %3 est terminée sur %1.</translation>
    </message>
    <message>
        <source>No Alertmanager has accepted the alerts of %1.</source>
        <translation>Aucun Alertmanager n&apos;a accepté les alertes de %1.</translation>
    </message>
    <message>
        <source>%2 has notified %1 that %3 is firing.</source>
        <translation>%2 a notifié à %1 que %3 est active.</translation>
    </message>
    <message>
        <source>%2 has notified %1 that %3 is resolved.</source>
        <translation>%2 a notifié à %1 que %3 est résolue.</translation>
    </message>
    <message>
        <source>%1 could not deliver a notification to %2.</source>
        <translation>%1 n&apos;a pas pu livrer une notification à %2.</translation>
    </message>
    <message>
        <source>%1 does not repeat the notification that its peer has sent.</source>
        <translation>%1 ne répète pas la notification que son pair a envoyée.</translation>
    </message>
    <message>
        <source>A silence has kept %1 from notifying.</source>
        <translation>Un silence a empêché %1 de notifier.</translation>
    </message>
    <message>
        <source>An inhibition has kept %1 from notifying.</source>
        <translation>Une inhibition a empêché %1 de notifier.</translation>
    </message>
    <message>
        <source>%1 has received a silence by gossip.</source>
        <translation>%1 a reçu un silence par gossip.</translation>
    </message>
    <message>
        <source>%1 has learned by gossip that a silence has ended.</source>
        <translation>%1 a appris par gossip qu&apos;un silence est terminé.</translation>
    </message>
    <message>
        <source>%1 has given up on its peer %2.</source>
        <translation>%1 a renoncé à son pair %2.</translation>
    </message>
    <message>
        <source>%1 knows that its peer %2 has left.</source>
        <translation>%1 sait que son pair %2 est parti.</translation>
    </message>
    <message>
        <source>%1 has found its peer %2.</source>
        <translation>%1 a trouvé son pair %2.</translation>
    </message>
    <message>
        <source>%1 could not send its samples to %2.</source>
        <translation>%1 n&apos;a pas pu envoyer ses échantillons à %2.</translation>
    </message>
    <message>
        <source>%1 sends its samples to %2 again.</source>
        <translation>%1 envoie de nouveau ses échantillons à %2.</translation>
    </message>
    <message>
        <source>Round %1 of %2: %3</source>
        <translation>Manche %1 sur %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a prediction and its outcome</comment>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Outcome</source>
        <comment>of a prediction</comment>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>The demo has paused the lab.</source>
        <translation>La démo a mis le lab en pause.</translation>
    </message>
    <message numerus="yes">
        <source>%n weak spot|%n weak spots</source>
        <translation>
            <numerusform>%n point faible</numerusform>
            <numerusform>%n points faibles</numerusform>
        </translation>
    </message>
    <message>
        <source>Another node had the name “%1” in this run. Choose another name.</source>
        <translation>Un autre nœud s&apos;appelait «&#xa0;%1&#xa0;» dans cette exécution. Choisissez un autre nom.</translation>
    </message>
    <message>
        <source>No kind of server has all its replicas on %1.</source>
        <translation>Aucun type de serveur n&apos;a tous ses réplicas sur %1.</translation>
    </message>
    <message>
        <source>This link comes from service discovery (%1), so it cannot be deleted here. Change the discovery or its list of targets.</source>
        <translation>Cette liaison vient de la découverte de services (%1) et ne peut pas être supprimée ici. Modifiez la découverte ou sa liste de cibles.</translation>
    </message>
    <message>
        <source>This link has no line of its own that HA Lab could delete. Edit the configuration.</source>
        <translation>Cette liaison n&apos;a pas de ligne propre que HA Lab pourrait supprimer. Modifiez la configuration.</translation>
    </message>
    <message>
        <source>%1 has no configuration file.</source>
        <translation>%1 n&apos;a pas de fichier de configuration.</translation>
    </message>
    <message>
        <source>%1 already has this link to %2, or cannot have it.</source>
        <translation>%1 a déjà cette liaison vers %2, ou ne peut pas l&apos;avoir.</translation>
    </message>
    <message>
        <source>The configuration of %1 has an error. Correct it first.</source>
        <translation>La configuration de %1 contient une erreur. Corrigez-la d&apos;abord.</translation>
    </message>
    <message>
        <source>%1 has no such link to %2.</source>
        <translation>%1 n&apos;a pas de telle liaison vers %2.</translation>
    </message>
    <message>
        <source>alertmanager.yml has no default receiver. Correct it first.</source>
        <translation>alertmanager.yml n&apos;a pas de destinataire par défaut. Corrigez-le d&apos;abord.</translation>
    </message>
    <message>
        <source>not in your files</source>
        <translation>absent de vos fichiers</translation>
    </message>
    <message>
        <source>prometheus-operator 0.93 does not know %1, and refuses the whole configuration.</source>
        <translation>prometheus-operator 0.93 ne connaît pas %1 et refuse toute la configuration.</translation>
    </message>
    <message>
        <source>The export does not have the rule.</source>
        <translation>L&apos;export ne contient pas la règle.</translation>
    </message>
    <message>
        <source>The export does not have the recording rule %1.</source>
        <translation>L&apos;export ne contient pas la règle d&apos;enregistrement %1.</translation>
    </message>
    <message>
        <source>The receiver %1 notifies nobody after this export.</source>
        <translation>Après cet export, le destinataire %1 ne notifie personne.</translation>
    </message>
    <message>
        <source>The receiver %1 sends to %2, where nothing answers.</source>
        <translation>Le destinataire %1 envoie à %2, où rien ne répond.</translation>
    </message>
    <message>
        <source>The address of the receiver %1 is still to be filled in.</source>
        <translation>L&apos;adresse du destinataire %1 reste à renseigner.</translation>
    </message>
    <message>
        <source>Prometheus scrapes every exported server.</source>
        <translation>Prometheus collecte chaque serveur exporté.</translation>
    </message>
    <message>
        <source>This is a secret or a file of credentials, so it is kept out of this file.</source>
        <translation>C&apos;est un secret ou un fichier d&apos;identifiants, il reste donc hors de ce fichier.</translation>
    </message>
    <message>
        <source>The address that you entered.</source>
        <translation>L&apos;adresse que vous avez saisie.</translation>
    </message>
    <message>
        <source>The scrape jobs in the Secret %1 are not among your files.</source>
        <translation>Les jobs de collecte du Secret %1 ne sont pas parmi vos fichiers.</translation>
    </message>
    <message>
        <source>The servers are no longer scraped as the job %1, but as %2.</source>
        <translation>Les serveurs ne sont plus collectés sous le job %1, mais sous %2.</translation>
    </message>
    <message>
        <source>The export does not scrape the targets of the %1 %2.</source>
        <translation>L&apos;export ne collecte pas les cibles de %1 %2.</translation>
    </message>
    <message>
        <source>The %1 %2 reads a file that the exported servers do not have.</source>
        <translation>%1 %2 lit un fichier que les serveurs exportés n&apos;ont pas.</translation>
    </message>
    <message>
        <source>The export does not scrape the targets of the job %1.</source>
        <translation>L&apos;export ne collecte pas les cibles du job %1.</translation>
    </message>
    <message>
        <source>The job %1 cannot use its %2 after this export.</source>
        <translation>Après cet export, le job %1 ne peut plus utiliser ses %2.</translation>
    </message>
    <message>
        <source>The job %1 needs %2, which is still to be filled in.</source>
        <translation>Le job %1 a besoin de %2, qui reste à renseigner.</translation>
    </message>
    <message>
        <source>The export does not have the chart&apos;s own scrape jobs.</source>
        <translation>L&apos;export ne contient pas les jobs de collecte propres au chart.</translation>
    </message>
    <message numerus="yes">
        <source>REPORT.md has %n more reason.|REPORT.md has %n more reasons.</source>
        <translation>
            <numerusform>REPORT.md donne %n autre raison.</numerusform>
            <numerusform>REPORT.md donne %n autres raisons.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The export keeps your %n alert.|The export keeps all of your %n alerts.</source>
        <translation>
            <numerusform>L&apos;export conserve %n alerte.</numerusform>
            <numerusform>L&apos;export conserve vos %n alertes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value is to be filled in: %1|%n values are to be filled in: %1</source>
        <translation>
            <numerusform>%n valeur est à renseigner&#xa0;: %1</numerusform>
            <numerusform>%n valeurs sont à renseigner&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>In a simulated trial, %1 of %2 promises held.</source>
        <translation>Dans un essai simulé, %1 promesses sur %2 ont été tenues.</translation>
    </message>
    <message numerus="yes">
        <source>%n promise was not tried.|%n promises were not tried.</source>
        <translation>
            <numerusform>%n promesse n&apos;a pas été essayée.</numerusform>
            <numerusform>%n promesses n&apos;ont pas été essayées.</numerusform>
        </translation>
    </message>
    <message>
        <source>The chart&apos;s own alerts are lost: about %1 with its defaults.</source>
        <translation>Les alertes propres au chart sont perdues&#xa0;: environ %1 avec ses valeurs par défaut.</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 alerts is lost.|%n of %1 alerts are lost.</source>
        <translation>
            <numerusform>%n alerte sur %1 est perdue.</numerusform>
            <numerusform>%n alertes sur %1 sont perdues.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 alerts may be lost.</source>
        <translation>Alertes peut-être perdues&#xa0;: %1 sur %2.</translation>
    </message>
    <message>
        <source>Do not apply these files. They have errors that the input does not have.</source>
        <translation>N&apos;appliquez pas ces fichiers. Ils ont des erreurs que l&apos;entrée n&apos;a pas.</translation>
    </message>
    <message numerus="yes">
        <source>%n line looks as if it held a secret. README.md names it.|%n lines look as if they held a secret. README.md names them.</source>
        <translation>
            <numerusform>%n ligne semble contenir un secret. README.md l&apos;indique.</numerusform>
            <numerusform>%n lignes semblent contenir un secret. README.md les indique.</numerusform>
        </translation>
    </message>
    <message>
        <source>Next: correct the errors at the top of %1.</source>
        <translation>Ensuite&#xa0;: corrigez les erreurs indiquées au début de %1.</translation>
    </message>
    <message>
        <source>Next: install it as %1 describes.</source>
        <translation>Ensuite&#xa0;: installez-le comme le décrit %1.</translation>
    </message>
    <message>
        <source>Next: fill in the values that %1 lists, and install it.</source>
        <translation>Ensuite&#xa0;: renseignez les valeurs listées dans %1, puis installez-le.</translation>
    </message>
    <message>
        <source>The export has no Alertmanager.</source>
        <translation>L&apos;export n&apos;a pas d&apos;Alertmanager.</translation>
    </message>
    <message>
        <source>It replaces only the lab&apos;s webhook. Your own receivers stay as they are.</source>
        <translation>Cela ne remplace que le webhook du lab. Vos propres destinataires restent tels quels.</translation>
    </message>
    <message>
        <source>The export has no Prometheus that could send a heartbeat.</source>
        <translation>L&apos;export n&apos;a pas de Prometheus qui pourrait envoyer un heartbeat.</translation>
    </message>
    <message>
        <source>Your heartbeat has a route already, which stays as it is.</source>
        <translation>Votre heartbeat a déjà une route, qui reste telle quelle.</translation>
    </message>
    <message>
        <source>The intervals in the files suit production, so they stay anyway.</source>
        <translation>Les intervalles des fichiers conviennent à la production et restent de toute façon.</translation>
    </message>
    <message>
        <source>Remove the key. In place of a key that names a file, write the value itself.</source>
        <translation>Retirez la clé. À la place d&apos;une clé qui nomme un fichier, écrivez la valeur elle-même.</translation>
    </message>
    <message>
        <source>The operator does not know this, and would start no Alertmanager.</source>
        <translation>L&apos;opérateur ne connaît pas ceci et ne démarrerait aucun Alertmanager.</translation>
    </message>
    <message>
        <source>The check finds errors in these files.</source>
        <translation>La vérification trouve des erreurs dans ces fichiers.</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>Démarrer %1</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>Reprendre %1</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>Redémarrer %1</translation>
    </message>
    <message>
        <source>Restore the link</source>
        <translation>Rétablir la liaison</translation>
    </message>
    <message>
        <source>A newer HA Lab made this link, so the run cannot be compared with the original.</source>
        <translation>Un HA Lab plus récent a créé ce lien, donc l&apos;exécution ne peut pas être comparée à l&apos;originale.</translation>
    </message>
    <message>
        <source>Kubernetes 1.25 and later refuse a budget of policy/v1beta1. HA Lab assumes that it is in effect.</source>
        <translation>Kubernetes refuse un budget en policy/v1beta1 depuis la version 1.25. HA Lab suppose qu&apos;il s&apos;applique.</translation>
    </message>
    <message>
        <source>The topologyKey %1 keeps pods apart only if your nodes have this label. HA Lab assumes that they do.</source>
        <translation>La topologyKey %1 ne sépare les pods que si vos nœuds ont ce label. HA Lab suppose que c&apos;est le cas.</translation>
    </message>
    <message>
        <source>Correct the file.</source>
        <translation>Corrigez le fichier.</translation>
    </message>
    <message>
        <source>The Prometheus %1 has no selector for scrape jobs, so the operator writes an empty configuration: no jobs, rules or Alertmanagers.</source>
        <translation>Le Prometheus %1 n&apos;a aucun sélecteur de jobs de collecte, donc l&apos;opérateur écrit une configuration vide, sans jobs, règles ni Alertmanagers.</translation>
    </message>
    <message>
        <source>The Secret %1 has no key alertmanager.yaml, so the operator uses its default configuration instead.</source>
        <translation>Le Secret %1 n&apos;a pas de clé alertmanager.yaml, donc l&apos;opérateur utilise sa configuration par défaut.</translation>
    </message>
    <message>
        <source>The top route of the AlertmanagerConfig %1 has no receiver, so the operator skips the whole resource.</source>
        <translation>La route principale de l&apos;AlertmanagerConfig %1 n&apos;a pas de destinataire, donc l&apos;opérateur ignore toute la ressource.</translation>
    </message>
    <message>
        <source>Add serviceMonitorSelector: {} to the spec.</source>
        <translation>Ajoutez serviceMonitorSelector: {} à la spec.</translation>
    </message>
    <message>
        <source>Name the key of the configuration alertmanager.yaml.</source>
        <translation>Nommez la clé de la configuration alertmanager.yaml.</translation>
    </message>
    <message>
        <source>Give the top route a receiver. It can be one without integrations.</source>
        <translation>Donnez un destinataire à la route principale. Il peut être sans intégration.</translation>
    </message>
    <message>
        <source>%2 listens only inside its pod, so %1 cannot reach it.</source>
        <translation>%2 n&apos;écoute qu&apos;à l&apos;intérieur de son pod, donc %1 ne peut pas le joindre.</translation>
    </message>
    <message>
        <source>Remove listenLocal, or add a container that forwards to port 9093.</source>
        <translation>Supprimez listenLocal, ou ajoutez un conteneur qui transmet au port 9093.</translation>
    </message>
    <message>
        <source>No alert can fire. The other results assume that Prometheus has its configuration.</source>
        <translation>Aucune alerte ne peut se déclencher. Les autres résultats supposent que Prometheus a sa configuration.</translation>
    </message>
    <message>
        <source>The configuration of %1 was not read. HA Lab assumes that it is made from %2.</source>
        <translation>La configuration de %1 n&apos;a pas été lue. HA Lab suppose qu&apos;elle est produite à partir de %2.</translation>
    </message>
    <message>
        <source>the file that is made from %1</source>
        <translation>le fichier produit à partir de %1</translation>
    </message>
    <message>
        <source>No file says what is installed for %1. HA Lab assumes: %2.</source>
        <translation>Aucun fichier ne dit ce qui est installé pour %1. HA Lab suppose&#xa0;: %2.</translation>
    </message>
    <message>
        <source>%1 does not work until these are filled in: %2. HA Lab uses stand-in values.</source>
        <translation>%1 ne fonctionne pas tant que ceci n&apos;est pas rempli&#xa0;: %2. HA Lab utilise des valeurs de remplacement.</translation>
    </message>
    <message>
        <source>the files of the Alertmanager at %1</source>
        <translation>les fichiers de l&apos;Alertmanager à l&apos;adresse %1</translation>
    </message>
    <message>
        <source>Some servers share no network. In a simulation they would reach each other.</source>
        <translation>Certains serveurs n&apos;ont aucun réseau commun. Dans une simulation, ils se joindraient.</translation>
    </message>
    <message>
        <source>Alertmanager is only on internal networks. HA Lab does not judge whether it reaches its receivers.</source>
        <translation>Alertmanager n&apos;est que sur des réseaux internes. HA Lab ne juge pas s&apos;il joint ses destinataires.</translation>
    </message>
    <message>
        <source>the Secret %1</source>
        <translation>le Secret %1</translation>
    </message>
    <message>
        <source>kustomize appends a hash to the name of the Secret %1. HA Lab assumes that the operator still finds it. disableNameSuffixHash makes sure.</source>
        <translation>kustomize ajoute un hachage au nom du Secret %1. HA Lab suppose que l&apos;opérateur le trouve quand même. disableNameSuffixHash le garantit.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because the Secret %1 has no key %2.</source>
        <translation>Cet AlertmanagerConfig est écarté, car le Secret %1 n&apos;a pas de clé %2.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because %1 needs Alertmanager 0.%2.</source>
        <translation>Cet AlertmanagerConfig est écarté, car %1 nécessite Alertmanager 0.%2.</translation>
    </message>
    <message>
        <source>This defines the %1 %2 a second time. HA Lab takes the one in %3.</source>
        <translation>Ceci définit %1 %2 une seconde fois. HA Lab prend la définition de %3.</translation>
    </message>
    <message>
        <source>The operator rejects this monitor, because its scrapeTimeout exceeds its interval.</source>
        <translation>L&apos;opérateur refuse ce moniteur, car son scrapeTimeout dépasse son intervalle.</translation>
    </message>
    <message>
        <source>The operator does not configure this Prometheus, because the Secret %1 has no key %2.</source>
        <translation>L&apos;opérateur ne configure pas ce Prometheus, car le Secret %1 n&apos;a pas de clé %2.</translation>
    </message>
    <message>
        <source>The operator does not configure this Prometheus, because scrapeTimeout exceeds scrapeInterval.</source>
        <translation>L&apos;opérateur ne configure pas ce Prometheus, car scrapeTimeout dépasse scrapeInterval.</translation>
    </message>
    <message>
        <source>The files do not show whether this policy lets alerts through.</source>
        <translation>Les fichiers ne montrent pas si cette politique laisse passer les alertes.</translation>
    </message>
    <message>
        <source>The %1 asks a port or a path at which the server is not known to answer. HA Lab runs no probes.</source>
        <translation>La %1 interroge un port ou un chemin où l&apos;on ne sait pas si le serveur répond. HA Lab n&apos;exécute aucune sonde.</translation>
    </message>
    <message>
        <source>the file that starts %1</source>
        <translation>le fichier qui démarre %1</translation>
    </message>
    <message>
        <source>%1 via %2</source>
        <translation>%1 via %2</translation>
    </message>
    <message>
        <source>Apart from accepted findings, the promises hold for what was tried.</source>
        <translation>Hormis les constats acceptés, les promesses tiennent pour ce qui a été essayé.</translation>
    </message>
    <message>
        <source>The promises hold for what was tried.</source>
        <translation>Les promesses tiennent pour ce qui a été essayé.</translation>
    </message>
    <message>
        <source>The promises cannot be judged without %1.</source>
        <translation>Les promesses ne peuvent pas être jugées sans %1.</translation>
    </message>
    <message>
        <source>The promises cannot be judged from these files.</source>
        <translation>Les promesses ne peuvent pas être jugées d&apos;après ces fichiers.</translation>
    </message>
    <message>
        <source>The promises cannot be judged, because of %1.</source>
        <translation>Les promesses ne peuvent pas être jugées, à cause de %1.</translation>
    </message>
    <message>
        <source>Only %1 of %2 runs were done.</source>
        <translation>Seules %1 exécutions sur %2 ont été faites.</translation>
    </message>
    <message>
        <source>This is only shard %1 of %2.</source>
        <translation>Ce n&apos;est que la partie %1 sur %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n finding may be due to this, and is left out.|%n findings may be due to this, and are left out.</source>
        <translation>
            <numerusform>%n constat peut en découler et est écarté.</numerusform>
            <numerusform>%n constats peuvent en découler et sont écartés.</numerusform>
        </translation>
    </message>
    <message>
        <source>Not judged: %1</source>
        <translation>Non jugé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not judged (%2): %1</source>
        <translation>Non jugé (%2)&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n more thing is not judged.|%n more things are not judged.</source>
        <translation>
            <numerusform>%n autre point n&apos;est pas jugé.</numerusform>
            <numerusform>%n autres points ne sont pas jugés.</numerusform>
        </translation>
    </message>
    <message>
        <source>the machine goes down</source>
        <translation>la machine tombe en panne</translation>
    </message>
    <message>
        <source>Alertmanager does not get its configuration.</source>
        <translation>Alertmanager ne reçoit pas sa configuration.</translation>
    </message>
    <message>
        <source>A file is not loaded.</source>
        <translation>Un fichier n&apos;est pas chargé.</translation>
    </message>
    <message>
        <source>An Alertmanager refuses the alerts. The other results assume that it takes them.</source>
        <translation>Un Alertmanager refuse les alertes. Les autres résultats supposent qu&apos;il les accepte.</translation>
    </message>
    <message>
        <source>A route does not get the alerts that it asks for.</source>
        <translation>Une route ne reçoit pas les alertes qu&apos;elle demande.</translation>
    </message>
    <message>
        <source>%1 and %2 share no network, so the alerts cannot be delivered.</source>
        <translation>%1 et %2 n&apos;ont aucun réseau commun, les alertes ne peuvent donc pas être livrées.</translation>
    </message>
    <message>
        <source>Put both services on one network.</source>
        <translation>Placez les deux services sur un même réseau.</translation>
    </message>
    <message>
        <source>its Alertmanager was not read</source>
        <translation>son Alertmanager n&apos;a pas été lu</translation>
    </message>
    <message>
        <source>halab check reports an error that the simulation does not show: %1 [%2]</source>
        <translation>halab check signale une erreur que la simulation ne montre pas&#xa0;: %1 [%2]</translation>
    </message>
    <message>
        <source>a valid %1</source>
        <translation>un fichier %1 valide</translation>
    </message>
    <message>
        <source>the rules of the chart, which --render reads</source>
        <translation>les règles du chart, que --render lit</translation>
    </message>
    <message>
        <source>a file with your alerting rules</source>
        <translation>un fichier avec vos règles d&apos;alerte</translation>
    </message>
    <message>
        <source>This drops a metric that the alert %1 uses. HA Lab does not know whether other targets have it.</source>
        <translation>Ceci écarte une métrique qu&apos;utilise l&apos;alerte %1. HA Lab ne sait pas si d&apos;autres cibles l&apos;ont.</translation>
    </message>
    <message>
        <source>These files bind the ServiceAccount %1 only in another namespace. Without a role, Prometheus finds no target and no Alertmanager.</source>
        <translation>Ces fichiers ne lient le ServiceAccount %1 que dans un autre espace de noms. Sans rôle, Prometheus ne trouve ni cible ni Alertmanager.</translation>
    </message>
    <message>
        <source>This is the configuration of an Alertmanager, without its server.</source>
        <translation>C&apos;est la configuration d&apos;un Alertmanager, sans son serveur.</translation>
    </message>
    <message>
        <source>the Helm values or the manifests of that Alertmanager</source>
        <translation>les valeurs Helm ou les manifestes de cet Alertmanager</translation>
    </message>
    <message>
        <source>This is only a part of an Alertmanager&apos;s configuration.</source>
        <translation>Ce n&apos;est qu&apos;une partie de la configuration d&apos;un Alertmanager.</translation>
    </message>
    <message>
        <source>the whole alertmanager.yml</source>
        <translation>le fichier alertmanager.yml entier</translation>
    </message>
    <message>
        <source>This is an AlertmanagerConfig, without the Alertmanager that selects it.</source>
        <translation>C&apos;est un AlertmanagerConfig, sans l&apos;Alertmanager qui le sélectionne.</translation>
    </message>
    <message>
        <source>the Alertmanager resource: kubectl get alertmanager -A -o yaml</source>
        <translation>la ressource Alertmanager&#xa0;: kubectl get alertmanager -A -o yaml</translation>
    </message>
    <message>
        <source>This is the configuration of a Prometheus or a part of it, without its server.</source>
        <translation>C&apos;est la configuration d&apos;un Prometheus ou une partie de celle-ci, sans son serveur.</translation>
    </message>
    <message>
        <source>the whole prometheus.yml, with the file that starts Prometheus</source>
        <translation>le fichier prometheus.yml entier, avec le fichier qui démarre Prometheus</translation>
    </message>
    <message>
        <source>These are rules, without the Prometheus that loads them.</source>
        <translation>Ce sont des règles, sans le Prometheus qui les charge.</translation>
    </message>
    <message>
        <source>the prometheus.yml that loads them</source>
        <translation>le fichier prometheus.yml qui les charge</translation>
    </message>
    <message>
        <source>This is a resource of the operator, without the Prometheus that selects it.</source>
        <translation>C&apos;est une ressource de l&apos;opérateur, sans le Prometheus qui la sélectionne.</translation>
    </message>
    <message>
        <source>the Prometheus resource: kubectl get prometheus -A -o yaml</source>
        <translation>la ressource Prometheus&#xa0;: kubectl get prometheus -A -o yaml</translation>
    </message>
    <message>
        <source>These look like Helm values, but do not show for which chart.</source>
        <translation>Cela ressemble à des valeurs Helm, mais sans indiquer pour quel chart.</translation>
    </message>
    <message>
        <source>all values of the release: helm get values RELEASE --all -o yaml</source>
        <translation>toutes les valeurs de la release&#xa0;: helm get values RELEASE --all -o yaml</translation>
    </message>
    <message>
        <source>group_wait delays it by %1</source>
        <translation>group_wait la retarde de %1</translation>
    </message>
    <message>
        <source>The log does not say “resolved”. HA Lab concludes that from this gap, and from the next flush.</source>
        <translation>Le journal ne dit pas «&#xa0;resolved&#xa0;». HA Lab le déduit de cet écart et du flush suivant.</translation>
    </message>
    <message>
        <source>If a script posts the alert, it must post it again within resolve_timeout.</source>
        <translation>Si un script envoie l&apos;alerte, il doit la renvoyer avant la fin de resolve_timeout.</translation>
    </message>
    <message>
        <source>The alert flaps: it ends, and soon fires again. repeat_interval does not limit notifications about such changes.</source>
        <translation>L&apos;alerte oscille&#xa0;: elle prend fin, puis se redéclenche vite. repeat_interval ne limite pas les notifications de tels changements.</translation>
    </message>
    <message>
        <source>Add keep_firing_for to the rule, or use a longer group_interval.</source>
        <translation>Ajoutez keep_firing_for à la règle, ou prenez un group_interval plus long.</translation>
    </message>
    <message>
        <source>An alert is listed as resolved a second time, because Prometheus resends ended alerts for 15 minutes. repeat_interval does not limit this.</source>
        <translation>Une alerte figure une seconde fois comme résolue, car Prometheus renvoie les alertes terminées pendant 15 minutes. repeat_interval ne limite pas cela.</translation>
    </message>
    <message>
        <source>Add labels to group_by, so that other alerts do not notify together with it.</source>
        <translation>Ajoutez des labels à group_by, pour que d&apos;autres alertes ne soient pas notifiées avec elle.</translation>
    </message>
    <message>
        <source>whether an alert was resolved in one of them: this release does not log that</source>
        <translation>si une alerte était résolue dans l&apos;une d&apos;elles&#xa0;: cette version ne le journalise pas</translation>
    </message>
    <message>
        <source>whether these are two alerts, or the Alertmanagers differ in group_by</source>
        <translation>s&apos;il s&apos;agit de deux alertes, ou si les Alertmanagers diffèrent par group_by</translation>
    </message>
    <message>
        <source>why %1 did not wait for its turn</source>
        <translation>pourquoi %1 n&apos;a pas attendu son tour</translation>
    </message>
    <message>
        <source>%1 notified about %2, although an inhibition muted it before and afterwards.</source>
        <translation>%1 a notifié %2, alors qu&apos;une inhibition la mettait en sourdine avant et après.</translation>
    </message>
    <message>
        <source>%1 flushed the group %2 after its start. Alerts do not outlive a restart, so it probably did not have the inhibiting alert yet.</source>
        <translation>%1 a fait le flush du groupe %2 après son démarrage. Les alertes ne survivent pas à un redémarrage&#xa0;: il n&apos;avait sans doute pas encore l&apos;alerte inhibitrice.</translation>
    </message>
    <message>
        <source>From Alertmanager 0.30 on, set --dispatch.start-delay=2m, so that all alerts arrive before the first flush.</source>
        <translation>À partir d&apos;Alertmanager 0.30, réglez --dispatch.start-delay=2m, pour que toutes les alertes arrivent avant le premier flush.</translation>
    </message>
    <message>
        <source>%1 could not join its peers for %2, and the cluster formed at %3 (UTC).</source>
        <translation>%1 n&apos;a pas pu rejoindre ses pairs pendant %2, et le cluster s&apos;est formé à %3 (UTC).</translation>
    </message>
    <message>
        <source>%1 could not join its peers for %2. The failures ended at %3 (UTC).</source>
        <translation>%1 n&apos;a pas pu rejoindre ses pairs pendant %2. Les échecs ont cessé à %3 (UTC).</translation>
    </message>
    <message>
        <source>Until then, it may have sent notifications that a peer also sent. The last error was: %1</source>
        <translation>D&apos;ici là, il a pu envoyer des notifications qu&apos;un pair a aussi envoyées. La dernière erreur était&#xa0;: %1</translation>
    </message>
    <message>
        <source>Nothing, if this happens only while the peers start. In Kubernetes, their names resolve sooner if the headless Service has publishNotReadyAddresses: true.</source>
        <translation>Rien, si cela n&apos;arrive qu&apos;au démarrage des pairs. Dans Kubernetes, leurs noms se résolvent plus tôt si le Service headless a publishNotReadyAddresses: true.</translation>
    </message>
    <message>
        <source>its alerts</source>
        <translation>ses alertes</translation>
    </message>
    <message>
        <source>%1 reached the peer %2 over TCP, but not over UDP.</source>
        <translation>%1 a joint le pair %2 en TCP, mais pas en UDP.</translation>
    </message>
    <message>
        <source>The cluster looks healthy, but the notification log travels by UDP. So notifications can arrive twice.</source>
        <translation>Le cluster paraît sain, mais le journal de notifications passe par UDP. Des notifications peuvent donc arriver deux fois.</translation>
    </message>
    <message>
        <source>%1 got no answer from the peer %2.</source>
        <translation>%1 n&apos;a pas eu de réponse du pair %2.</translation>
    </message>
    <message>
        <source>That is harmless if the peer was being restarted. Otherwise both send every notification.</source>
        <translation>C&apos;est sans gravité si le pair redémarrait. Sinon, les deux envoient chaque notification.</translation>
    </message>
    <message>
        <source>Alertmanager finds no address to gossip on. Set --cluster.advertise-address, or switch gossip off with an empty --cluster.listen-address.</source>
        <translation>Alertmanager ne trouve pas d&apos;adresse pour le gossip. Réglez --cluster.advertise-address, ou coupez le gossip avec un --cluster.listen-address vide.</translation>
    </message>
    <message>
        <source>Alertmanager refuses this file. After a reload it keeps the old one, and at a start it exits. halab check FILE names the line.</source>
        <translation>Alertmanager refuse ce fichier. Après un rechargement il garde l&apos;ancien, et au démarrage il s&apos;arrête. halab check FILE indique la ligne.</translation>
    </message>
    <message>
        <source>Two addresses claim one peer name. That is harmless after a restart. If it goes on, give each Alertmanager its own --cluster.peer-name.</source>
        <translation>Deux adresses revendiquent un même nom de pair. C&apos;est sans gravité après un redémarrage. Si cela dure, donnez à chaque Alertmanager son propre --cluster.peer-name.</translation>
    </message>
    <message>
        <source>Other warnings and errors, each at its first line:</source>
        <translation>Autres avertissements et erreurs, chacun à sa première ligne&#xa0;:</translation>
    </message>
    <message>
        <source>%1 more are not shown. `halab explain --format=json` lists all.</source>
        <translation>%1 autres ne sont pas affichés. `halab explain --format=json` les liste tous.</translation>
    </message>
    <message>
        <source>These lines show no duplicate, but another Alertmanager sent some of the notifications. Add the log of each one from that time, with --log.level=debug.</source>
        <translation>Ces lignes ne montrent aucun doublon, mais un autre Alertmanager a envoyé certaines des notifications. Ajoutez le journal de chacun pour cette période, avec --log.level=debug.</translation>
    </message>
    <message>
        <source>This release does not log which alerts of a notification are resolved. HA Lab concludes that from the alerts that were received.</source>
        <translation>Cette version ne journalise pas quelles alertes d&apos;une notification sont résolues. HA Lab le déduit des alertes reçues.</translation>
    </message>
    <message>
        <source>This report is not complete, because a file was not read: %1</source>
        <translation>Ce rapport n&apos;est pas complet, car un fichier n&apos;a pas été lu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Logged in %1</source>
        <translation>Journalisé dans %1</translation>
    </message>
    <message>
        <source>To explain a notification, add the log of each Alertmanager from that time, with --log.level=debug.</source>
        <translation>Pour expliquer une notification, ajoutez le journal de chaque Alertmanager pour cette période, avec --log.level=debug.</translation>
    </message>
    <message>
        <source>flushed the group</source>
        <translation>flush du groupe</translation>
    </message>
    <message>
        <source>%1 needs two samples within %2, but the scrape interval is %3.</source>
        <translation>%1 a besoin de deux échantillons en %2, mais l&apos;intervalle de collecte est de %3.</translation>
    </message>
    <message>
        <source>Use a range of at least four scrape intervals.</source>
        <translation>Prenez une plage d&apos;au moins quatre intervalles de collecte.</translation>
    </message>
    <message>
        <source>group_wait delays the first notification of each group by %1. An alert that ends sooner is never notified.</source>
        <translation>group_wait retarde la première notification de chaque groupe de %1. Une alerte qui finit plus tôt n&apos;est jamais notifiée.</translation>
    </message>
    <message>
        <source>Unless you want a digest, use a group_wait of a minute or less. repeat_interval sets how often a notification is repeated.</source>
        <translation>Sauf si vous voulez un récapitulatif, prenez un group_wait d&apos;une minute au plus. repeat_interval règle la fréquence de répétition d&apos;une notification.</translation>
    </message>
    <message>
        <source>Nothing mounts %1 into Alertmanager, so the notifications that need it fail.</source>
        <translation>Rien ne monte %1 dans Alertmanager, les notifications qui en ont besoin échouent donc.</translation>
    </message>
    <message>
        <source>Mount the file. With the operator, list its Secret under secrets in the Alertmanager&apos;s spec.</source>
        <translation>Montez le fichier. Avec l&apos;opérateur, nommez son Secret sous secrets dans la spec de l&apos;Alertmanager.</translation>
    </message>
    <message>
        <source>An alert that resolves and fires again gets a new notification, whatever repeat_interval says.</source>
        <translation>Une alerte qui se résout puis se redéclenche est notifiée de nouveau, quoi que dise repeat_interval.</translation>
    </message>
    <message>
        <source>%1 more routes are not described.</source>
        <translation>%1 autres routes ne sont pas décrites.</translation>
    </message>
    <message>
        <source>This rule has no equal, so one source alert inhibits all target alerts.</source>
        <translation>Cette règle n&apos;a pas de equal&#xa0;: une seule alerte source inhibe donc toutes les alertes cibles.</translation>
    </message>
    <message>
        <source>This rule also inhibits if neither alert has the labels under equal.</source>
        <translation>Cette règle inhibe aussi si aucune des deux alertes n&apos;a les labels listés sous equal.</translation>
    </message>
    <message>
        <source>%1 fires when its expression has been true for %2. Routes can match the labels of its series, and %3.</source>
        <translation>%1 se déclenche quand son expression est vraie depuis %2. Les routes peuvent tester les labels de ses séries, et %3.</translation>
    </message>
    <message>
        <source>It takes effect only if a server&apos;s selectors match its namespace and its labels %1. kube-prometheus-stack selects by the label release, unless its values say otherwise.</source>
        <translation>Elle n&apos;a d&apos;effet que si les sélecteurs d&apos;un serveur correspondent à son espace de noms et à ses labels %1. kube-prometheus-stack sélectionne par le label release, sauf si ses valeurs en décident autrement.</translation>
    </message>
    <message>
        <source>By default, the operator lets it take only alerts with the label namespace=&quot;%1&quot;. alertmanagerConfigMatcherStrategy: {type: None} in the Alertmanager lifts that.</source>
        <translation>Par défaut, l&apos;opérateur ne lui laisse prendre que les alertes portant le label namespace=&quot;%1&quot;. alertmanagerConfigMatcherStrategy: {type: None} dans l&apos;Alertmanager lève cette limite.</translation>
    </message>
    <message>
        <source>It takes effect only if the Alertmanager&apos;s alertmanagerConfigSelector and alertmanagerConfigNamespaceSelector choose it.</source>
        <translation>Il n&apos;a d&apos;effet que si alertmanagerConfigSelector et alertmanagerConfigNamespaceSelector de l&apos;Alertmanager le choisissent.</translation>
    </message>
    <message>
        <source>Its top route has no receiver, so the operator skips the whole resource.</source>
        <translation>Sa route principale n&apos;a pas de destinataire, l&apos;opérateur ignore donc toute la ressource.</translation>
    </message>
    <message>
        <source>The operator skips it unless these Secrets and keys exist in its namespace: %1. The operator&apos;s log says so.</source>
        <translation>L&apos;opérateur l&apos;ignore si ces Secrets et ces clés n&apos;existent pas dans son espace de noms&#xa0;: %1. Le journal de l&apos;opérateur le signale.</translation>
    </message>
    <message>
        <source>They wait %1 at first. Changes are sent at most every %2, and reminders about every %3.</source>
        <translation>Elles attendent d&apos;abord %1. Les changements sont envoyés au plus toutes les %2, et les rappels environ toutes les %3.</translation>
    </message>
    <message>
        <source>Reminders come after 5 days, unless --data.retention is longer.</source>
        <translation>Les rappels arrivent après 5 jours, sauf si --data.retention est plus long.</translation>
    </message>
    <message>
        <source>%1 matches only exactly this text. For a pattern, use =~ or match_re.</source>
        <translation>%1 ne correspond qu&apos;à ce texte exact. Pour un motif, utilisez =~ ou match_re.</translation>
    </message>
    <message>
        <source>No alert reaches this route or later ones, because the one at line %1 takes all, and has no continue.</source>
        <translation>Aucune alerte n&apos;atteint cette route ni les suivantes, car celle de la ligne %1 les prend toutes et n&apos;a pas de continue.</translation>
    </message>
    <message>
        <source>All alerts that are left go to %1.</source>
        <translation>Toutes les alertes restantes vont à %1.</translation>
    </message>
    <message>
        <source>Alerts with {%1} go to %2, unless another route takes them first.</source>
        <translation>Les alertes avec {%1} vont à %2, sauf si une autre route les prend d&apos;abord.</translation>
    </message>
    <message>
        <source>That receiver notifies nobody.</source>
        <translation>Ce destinataire ne prévient personne.</translation>
    </message>
    <message>
        <source>A receiver of that name usually notifies nobody.</source>
        <translation>Un destinataire de ce nom ne prévient en général personne.</translation>
    </message>
    <message>
        <source>Later routes can notify about them again, because of continue.</source>
        <translation>À cause de continue, des routes suivantes peuvent les notifier de nouveau.</translation>
    </message>
    <message>
        <source>Unless other values say so, kube-prometheus-stack and the chart prometheus run one replica of each server, and their default receiver notifies nobody.</source>
        <translation>Sauf si d&apos;autres valeurs en décident autrement, kube-prometheus-stack et le chart prometheus lancent une réplique de chaque serveur, et leur destinataire par défaut ne prévient personne.</translation>
    </message>
    <message>
        <source>It is too early to judge why %1 has the alert %2, but %3 does not. Check again in %4.</source>
        <translation>Il est trop tôt pour juger pourquoi %1 a l&apos;alerte %2, mais pas %3. Vérifiez de nouveau dans %4.</translation>
    </message>
    <message>
        <source>Each shard has only one Prometheus. When it is down, its targets are not scraped.</source>
        <translation>Chaque shard n&apos;a qu&apos;un Prometheus. S&apos;il est arrêté, ses cibles ne sont pas collectées.</translation>
    </message>
    <message>
        <source>Each shard has only one Prometheus, and HA Lab does not divide the targets among shards.</source>
        <translation>Chaque shard n&apos;a qu&apos;un Prometheus, et HA Lab ne répartit pas les cibles entre les shards.</translation>
    </message>
    <message>
        <source>The configuration of %1 was not read, so it runs with HA Lab&apos;s default.</source>
        <translation>La configuration de %1 n&apos;a pas été lue, il tourne donc avec celle de HA Lab par défaut.</translation>
    </message>
    <message>
        <source>The Alertmanager at “%1” was not read. %2 takes its place here, with HA Lab&apos;s default configuration.</source>
        <translation>L&apos;Alertmanager à «&#xa0;%1&#xa0;» n&apos;a pas été lu. %2 prend sa place ici, avec la configuration par défaut de HA Lab.</translation>
    </message>
    <message>
        <source>No Prometheus was read, so %1 runs with HA Lab&apos;s default rules. Stop %2 to make an alert fire.</source>
        <translation>Aucun Prometheus n&apos;a été lu, %1 tourne donc avec les règles par défaut de HA Lab. Arrêtez %2 pour déclencher une alerte.</translation>
    </message>
    <message>
        <source>it asks for a runtime that is not simulated</source>
        <translation>il demande un environnement qui n&apos;est pas simulé</translation>
    </message>
    <message>
        <source>Another kind of server answers at this address, such as the web port of an Alertmanager. Put the cluster port into --cluster.peer: 9094 by default.</source>
        <translation>Un autre type de serveur répond à cette adresse, par exemple le port web d&apos;un Alertmanager. Indiquez le port du cluster dans --cluster.peer&#xa0;: 9094 par défaut.</translation>
    </message>
    <message>
        <source>This Alertmanager cannot reach a peer. That is harmless if the peer is gone, as after a pod was replaced. Otherwise check that no firewall or NetworkPolicy blocks the address.</source>
        <translation>Cet Alertmanager ne joint pas un pair. C&apos;est sans gravité si ce pair n&apos;existe plus, par exemple après le remplacement d&apos;un pod. Sinon, vérifiez qu&apos;aucun pare-feu ni aucune NetworkPolicy ne bloque l&apos;adresse.</translation>
    </message>
    <message>
        <source>%1 is a stand-in for a real service. Add that service in the Alertmanager&apos;s configuration.</source>
        <translation>%1 est la doublure d&apos;un vrai service. Ajoutez ce service dans la configuration de l&apos;Alertmanager.</translation>
    </message>
    <message>
        <source>Only an Alertmanager sends notifications to a receiver.</source>
        <translation>Seul un Alertmanager envoie des notifications à un destinataire.</translation>
    </message>
    <message>
        <source>Only a Prometheus scrapes a target.</source>
        <translation>Seul un Prometheus collecte une cible.</translation>
    </message>
    <message>
        <source>Only a Prometheus writes samples to a store.</source>
        <translation>Seul un Prometheus écrit des échantillons dans un stockage.</translation>
    </message>
    <message>
        <source>A load balancer passes alerts from a Prometheus to an Alertmanager.</source>
        <translation>Un répartiteur de charge transmet les alertes d&apos;un Prometheus à un Alertmanager.</translation>
    </message>
    <message>
        <source>List all Alertmanagers in --cluster.peer on each of them. Open the cluster port (9094 by default) between them for TCP and UDP.</source>
        <translation>Sur chaque Alertmanager, nommez tous les autres dans --cluster.peer. Ouvrez entre eux le port du cluster (9094 par défaut) en TCP et UDP.</translation>
    </message>
    <message>
        <source>The simulation could try %2 of the promises, and %1 held.</source>
        <translation>La simulation a pu essayer %2 des promesses. Promesses tenues : %1.</translation>
    </message>
    <message>
        <source>%1 says that %2 is resolved, but the alert only ran out: it was still firing when %3 last received it.</source>
        <translation>%1 dit que %2 est resolved, mais l&apos;alerte a seulement expiré : elle était encore firing quand %3 l&apos;a reçue pour la dernière fois.</translation>
    </message>
    <message>
        <source>rest of the group wait</source>
        <translation>reste de l&apos;attente du groupe</translation>
    </message>
    <message>
        <source>An Alertmanager saves its notification log only when it is stopped, and by default every 15 minutes. So it had lost the latest entries.</source>
        <translation>Un Alertmanager n’enregistre son journal de notifications que lorsqu’on l’arrête, et par défaut toutes les 15 minutes. Il avait donc perdu les dernières entrées.</translation>
    </message>
    <message>
        <source>no external labels</source>
        <translation>aucun label externe</translation>
    </message>
    <message>
        <source>has external labels</source>
        <translation>a des labels externes</translation>
    </message>
    <message>
        <source>other nodes: web port %1</source>
        <translation>autres nœuds&#xa0;: port web %1</translation>
    </message>
    <message>
        <source>finding its targets</source>
        <translation>cherche ses cibles</translation>
    </message>
    <message>
        <source>%1 already exists, and is not an earlier output of this kind. Choose another name, or delete it first.</source>
        <translation>%1 existe déjà et n&apos;est pas une sortie antérieure de ce type. Choisissez un autre nom ou supprimez d&apos;abord ce fichier.</translation>
    </message>
    <message>
        <source>%1 is an input, so the output cannot replace it. Choose another name.</source>
        <translation>%1 est une entrée, la sortie ne peut donc pas la remplacer. Choisissez un autre nom.</translation>
    </message>
    <message>
        <source>Kept the files that only you have changed. Your changes were not checked:</source>
        <translation>Les fichiers que vous seul avez modifiés sont conservés. Vos modifications n&apos;ont pas été vérifiées&#xa0;:</translation>
    </message>
    <message>
        <source>Replaced files that may have had your changes. Copy them from these backups:</source>
        <translation>Des fichiers remplacés contenaient peut-être vos modifications. Copiez-les depuis ces sauvegardes&#xa0;:</translation>
    </message>
    <message>
        <source>The exercise no longer has the step %1, so it opens at its start.</source>
        <translation>L&apos;exercice n&apos;a plus l&apos;étape %1, il s&apos;ouvre donc au début.</translation>
    </message>
    <message>
        <source>The exercise opens at the step of the link.</source>
        <translation>L&apos;exercice s&apos;ouvre à l&apos;étape du lien.</translation>
    </message>
    <message>
        <source>The run differs from the one in the link (trace %1). All its actions were replayed, but the exercise or HA Lab has changed since the link was made.</source>
        <translation>L&apos;exécution diffère de celle du lien (trace %1). Toutes ses actions ont été rejouées, mais l&apos;exercice ou HA Lab a changé depuis.</translation>
    </message>
    <message>
        <source>switched off</source>
        <comment>a machine</comment>
        <translation>éteinte</translation>
    </message>
    <message>
        <source>cut off</source>
        <comment>a machine</comment>
        <translation>isolée</translation>
    </message>
    <message>
        <source>cordoned</source>
        <comment>a machine</comment>
        <translation>fermée</translation>
    </message>
    <message>
        <source>machine %1: %2</source>
        <translation>machine %1 : %2</translation>
    </message>
    <message>
        <source>empty</source>
        <comment>a machine</comment>
        <translation>vide</translation>
    </message>
    <message numerus="yes">
        <source>%n restart|%n restarts</source>
        <translation>
            <numerusform>%n redémarrage</numerusform>
            <numerusform>%n redémarrages</numerusform>
        </translation>
    </message>
    <message>
        <source>Type a number of seconds from %1 to %2.</source>
        <translation>Tapez un nombre de secondes entre %1 et %2.</translation>
    </message>
    <message>
        <source>Type a number from %1 to %2.</source>
        <translation>Tapez un nombre entre %1 et %2.</translation>
    </message>
    <message>
        <source>Enter the number of your choice, from %1 to %2.</source>
        <translation>Tapez le numéro de votre choix, de %1 à %2.</translation>
    </message>
    <message>
        <source>%1, flags</source>
        <translation>%1, options</translation>
    </message>
    <message>
        <source>%1, %2, line %3</source>
        <translation>%1, %2, ligne %3</translation>
    </message>
    <message>
        <source>Type `play` for “%1”.</source>
        <translation>Tapez `play` pour « %1 ».</translation>
    </message>
    <message>
        <source>`chart` draws: %1</source>
        <translation>`chart` trace : %1</translation>
    </message>
    <message>
        <source>`faults` lists what you can do.</source>
        <translation>`faults` liste ce que vous pouvez faire.</translation>
    </message>
    <message>
        <source>Commands for this step: %1.</source>
        <translation>Commandes de cette étape : %1.</translation>
    </message>
    <message>
        <source>The file has not changed.</source>
        <translation>Le fichier n&apos;a pas changé.</translation>
    </message>
    <message>
        <source>Saved. `%1` loads the file.</source>
        <translation>Enregistré. `%1` charge le fichier.</translation>
    </message>
    <message>
        <source>The step starts again.</source>
        <translation>L&apos;étape recommence.</translation>
    </message>
    <message>
        <source>The exercise starts again with step 1. You keep your best score.</source>
        <translation>L&apos;exercice recommence à l&apos;étape 1. Vous gardez votre meilleur score.</translation>
    </message>
    <message>
        <source>This step is done. Press Enter first.</source>
        <translation>Cette étape est terminée. Appuyez d&apos;abord sur Entrée.</translation>
    </message>
    <message>
        <source>There is no open question.</source>
        <translation>Aucune question n&apos;est ouverte.</translation>
    </message>
    <message>
        <source>This step has no further hint. `task` repeats it, and `solve` lets the lab do it.</source>
        <translation>Cette étape n&apos;a plus d&apos;indice. `task` la répète, et `solve` la fait faire par le lab.</translation>
    </message>
    <message numerus="yes">
        <source>The next hint costs %n point.|The next hint costs %n points.</source>
        <translation>
            <numerusform>L&apos;indice suivant coûte %n point.</numerusform>
            <numerusform>L&apos;indice suivant coûte %n points.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hint:</source>
        <translation>Indice :</translation>
    </message>
    <message numerus="yes">
        <source>The lab does this step for you. This costs %n point, and may replace your edits.|The lab does this step for you. This costs %n points, and may replace your edits.</source>
        <translation>
            <numerusform>Le lab fait cette étape pour vous. Cela coûte %n point et peut remplacer vos modifications.</numerusform>
            <numerusform>Le lab fait cette étape pour vous. Cela coûte %n points et peut remplacer vos modifications.</numerusform>
        </translation>
    </message>
    <message>
        <source>The real tools need real sockets. Start the lab with --runtime=loopback.</source>
        <translation>Les vrais outils ont besoin de vrais sockets. Lancez le lab avec --runtime=loopback.</translation>
    </message>
    <message>
        <source>No step has offered a command for the real tools so far.</source>
        <translation>Aucune étape n&apos;a encore proposé de commande pour les vrais outils.</translation>
    </message>
    <message>
        <source>This belongs to step %1. The lab may have changed since.</source>
        <translation>Ceci appartient à l&apos;étape %1. Le lab a pu changer depuis.</translation>
    </message>
    <message>
        <source>To run it here, press the up arrow and then Enter.</source>
        <translation>Pour l&apos;exécuter ici, appuyez sur la flèche vers le haut, puis sur Entrée.</translation>
    </message>
    <message>
        <source>No step has offered a command for real servers so far.</source>
        <translation>Aucune étape n&apos;a encore proposé de commande pour de vrais serveurs.</translation>
    </message>
    <message>
        <source>For step %1, on your real servers:</source>
        <translation>Pour l&apos;étape %1, sur vos vrais serveurs :</translation>
    </message>
    <message>
        <source>Next: `halab run %1`</source>
        <translation>Ensuite : `halab run %1`</translation>
    </message>
    <message>
        <source>Your progress is saved. `halab run %1` continues at step %2.</source>
        <translation>Votre progression est enregistrée. `halab run %1` reprend à l&apos;étape %2.</translation>
    </message>
    <message>
        <source>The lab is replaying the steps that you have finished.</source>
        <translation>Le lab rejoue les étapes que vous avez terminées.</translation>
    </message>
    <message>
        <source>Waiting until %1.</source>
        <translation>Le lab attend : %1.</translation>
    </message>
    <message>
        <source>%1, in both directions</source>
        <comment>what has happened to a link</comment>
        <translation>%1, dans les deux sens</translation>
    </message>
    <message>
        <source>%1: %2 (%3), from %4</source>
        <comment>a receiver, an alert, its state, the sender</comment>
        <translation>%1 : %2 (%3), de %4</translation>
    </message>
    <message>
        <source>Type `%1`</source>
        <translation>Tapez `%1`</translation>
    </message>
    <message>
        <source>The lab could not do this step: %1</source>
        <translation>Le lab n&apos;a pas pu faire cette étape : %1</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>position %1</translation>
    </message>
    <message>
        <source>Try it with the real tools. `try` prepares this command for you:</source>
        <translation>Essayez avec les vrais outils. `try` prépare cette commande pour vous :</translation>
    </message>
    <message>
        <source>All steps are done. The last checks are still running.</source>
        <translation>Toutes les étapes sont terminées. Les dernières vérifications sont en cours.</translation>
    </message>
    <message>
        <source>Press Enter for the result.</source>
        <translation>Appuyez sur Entrée pour le résultat.</translation>
    </message>
    <message>
        <source>Press Enter for the next step.</source>
        <translation>Appuyez sur Entrée pour l&apos;étape suivante.</translation>
    </message>
    <message numerus="yes">
        <source>%n point|%n points</source>
        <translation>
            <numerusform>%n point</numerusform>
            <numerusform>%n points</numerusform>
        </translation>
    </message>
    <message>
        <source>Step %1 of %2, %3</source>
        <translation>Étape %1 sur %2, %3</translation>
    </message>
    <message>
        <source>Try another answer.</source>
        <translation>Essayez une autre réponse.</translation>
    </message>
    <message numerus="yes">
        <source>%n finding is left.|%n findings are left.</source>
        <translation>
            <numerusform>Il reste %n constat.</numerusform>
            <numerusform>Il reste %n constats.</numerusform>
        </translation>
    </message>
    <message>
        <source>The lab is watching, for up to %1 s.</source>
        <translation>Le lab observe, pendant %1 s au plus.</translation>
    </message>
    <message>
        <source>`again` restarts this step.</source>
        <translation>`again` recommence cette étape.</translation>
    </message>
    <message>
        <source>Stuck? `hint` helps, and `task` repeats the task.</source>
        <translation>Bloqué ? `hint` vous aide, et `task` répète la consigne.</translation>
    </message>
    <message>
        <source>Type one of these numbers: %1.</source>
        <translation>Tapez l&apos;un de ces nombres : %1.</translation>
    </message>
    <message>
        <source>Several answers are right. Type their numbers.</source>
        <translation>Plusieurs réponses sont justes. Tapez leurs numéros.</translation>
    </message>
    <message>
        <source>Type the number of your answer.</source>
        <translation>Tapez le numéro de votre réponse.</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>passé</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>The lab did this step.</source>
        <translation>Le lab a fait cette étape.</translation>
    </message>
    <message>
        <source>Result: %1.</source>
        <translation>Résultat : %1.</translation>
    </message>
    <message>
        <source>Exercise %1: %2</source>
        <translation>Exercice %1 : %2</translation>
    </message>
    <message>
        <source>yes</source>
        <comment>typed to confirm</comment>
        <translation>oui</translation>
    </message>
    <message>
        <source>no</source>
        <comment>typed to decline</comment>
        <translation>non</translation>
    </message>
    <message numerus="yes">
        <source>about %n minute|about %n minutes</source>
        <translation>
            <numerusform>environ %n minute</numerusform>
            <numerusform>environ %n minutes</numerusform>
        </translation>
    </message>
    <message>
        <source>Tab completes, `help` lists the commands, and `quit` leaves.</source>
        <translation>Tab complète, `help` liste les commandes, et `quit` quitte.</translation>
    </message>
    <message>
        <source>The lab has to replay the finished steps with its own solutions. They replace the files and flags that you changed. You keep your points.</source>
        <translation>Le lab doit rejouer les étapes terminées avec ses propres solutions. Elles remplacent les fichiers et les options que vous avez modifiés. Vous gardez vos points.</translation>
    </message>
    <message>
        <source>Go on? Type `yes` or `no`.</source>
        <translation>Continuer ? Tapez `oui` ou `non`.</translation>
    </message>
    <message>
        <source>To run another program, start the line with an exclamation mark: `!%1 …`</source>
        <translation>Pour lancer un autre programme, commencez la ligne par un point d&apos;exclamation : `!%1 …`</translation>
    </message>
    <message>
        <source>The lab is busy. Try again in a moment.</source>
        <translation>Le lab est occupé. Réessayez dans un instant.</translation>
    </message>
    <message>
        <source>To answer the question, type a number.</source>
        <translation>Pour répondre à la question, tapez un nombre.</translation>
    </message>
    <message>
        <source>`help` lists the commands.</source>
        <translation>`help` liste les commandes.</translation>
    </message>
    <message>
        <source>This step is not done yet. `task` repeats it.</source>
        <translation>Cette étape n&apos;est pas terminée. `task` la répète.</translation>
    </message>
    <message>
        <source>paused; Enter continues</source>
        <translation>en pause ; Entrée continue</translation>
    </message>
    <message>
        <source>You said “%1”. That was right.</source>
        <translation>Vous avez dit « %1 ». C&apos;était juste.</translation>
    </message>
    <message>
        <source>You said “%1”. The result was “%2”.</source>
        <translation>Vous avez dit « %1 ». Le résultat était « %2 ».</translation>
    </message>
    <message>
        <source>You said %1. That was right.</source>
        <translation>Vous avez dit %1. C&apos;était juste.</translation>
    </message>
    <message>
        <source>You said %1. That was close.</source>
        <translation>Vous avez dit %1. C&apos;était proche.</translation>
    </message>
    <message>
        <source>You said %1.</source>
        <translation>Vous avez dit %1.</translation>
    </message>
    <message>
        <source>Exercise %1 teaches this: halab run %1</source>
        <translation>L’exercice %1 traite ce sujet : halab run %1</translation>
    </message>
    <message>
        <source>Exercise %1 of the course teaches this.</source>
        <translation>L’exercice %1 du cours traite ce sujet.</translation>
    </message>
    <message>
        <source> and open *Alerts*</source>
        <translation> et ouvrez *Alertes*</translation>
    </message>
    <message>
        <source> and open *Decisions*</source>
        <translation> et ouvrez *Décisions*</translation>
    </message>
    <message>
        <source> and open *Sent*</source>
        <translation> et ouvrez *Envoyées*</translation>
    </message>
    <message>
        <source> and open *Targets*</source>
        <translation> et ouvrez *Cibles*</translation>
    </message>
    <message>
        <source> and open *Rules*</source>
        <translation> et ouvrez *Règles*</translation>
    </message>
    <message>
        <source> and open *Silences*</source>
        <translation> et ouvrez *Silences*</translation>
    </message>
    <message>
        <source> and open *Cluster*</source>
        <translation> et ouvrez *Cluster*</translation>
    </message>
    <message>
        <source> and open *Notification log*</source>
        <translation> et ouvrez *Journal des notifications*</translation>
    </message>
    <message>
        <source> and open *Arrived*</source>
        <translation> et ouvrez *Reçues*</translation>
    </message>
    <message>
        <source> and open *Log*</source>
        <translation> et ouvrez *Journal*</translation>
    </message>
    <message>
        <source> and open *Configuration*</source>
        <translation> et ouvrez *Configuration*</translation>
    </message>
    <message>
        <source> and open *Configuration*, then *Flags*</source>
        <translation> et ouvrez *Configuration*, puis *Options*</translation>
    </message>
    <message>
        <source> and open *Expression*</source>
        <translation> et ouvrez *Expression*</translation>
    </message>
    <message>
        <source>, open *Expression*, and choose *Chart*</source>
        <translation>, ouvrez *Expression* et choisissez *Graphique*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *New silence…*, then *Create*</source>
        <translation>, ouvrez *Silences* et cliquez sur *Nouveau silence…*, puis sur *Créer*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *Expire* on the silence</source>
        <translation>, ouvrez *Silences* et cliquez sur *Terminer* dans le silence</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *Save…*</source>
        <translation>, ouvrez *Silences* et cliquez sur *Enregistrer…*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *Import…*</source>
        <translation>, ouvrez *Silences* et cliquez sur *Importer…*</translation>
    </message>
    <message>
        <source>, open *Arrived*, and press *Why?*</source>
        <translation>, ouvrez *Reçues* et cliquez sur *Pourquoi ?*</translation>
    </message>
    <message>
        <source>Press *%1*</source>
        <translation>Cliquez sur *%1*</translation>
    </message>
    <message>
        <source>Press *Apply*</source>
        <translation>Cliquez sur *Appliquer*</translation>
    </message>
    <message>
        <source>Press *Try this step again*</source>
        <translation>Cliquez sur *Recommencer cette étape*</translation>
    </message>
    <message>
        <source>Press *Undo*</source>
        <translation>Cliquez sur *Annuler*</translation>
    </message>
    <message>
        <source>Press *Continue*</source>
        <translation>Cliquez sur *Continuer*</translation>
    </message>
    <message>
        <source>Look at the picture</source>
        <translation>Regardez l&apos;image</translation>
    </message>
    <message>
        <source>Look at the story below the picture</source>
        <translation>Regardez le récit sous l&apos;image</translation>
    </message>
    <message>
        <source>Open the tab *Samples*</source>
        <translation>Ouvrez l&apos;onglet *Échantillons*</translation>
    </message>
    <message>
        <source>Press the button that draws the chart</source>
        <translation>Cliquez sur le bouton qui trace le graphique</translation>
    </message>
    <message>
        <source>Try the slider below</source>
        <translation>Essayez le curseur ci-dessous</translation>
    </message>
    <message>
        <source>Right-click a node or a link</source>
        <translation>Faites un clic droit sur un nœud ou un lien</translation>
    </message>
    <message>
        <source>Press *Export for real servers*</source>
        <translation>Cliquez sur *Exporter pour de vrais serveurs*</translation>
    </message>
    <message>
        <source>Right-click the link and choose *%1*</source>
        <translation>Faites un clic droit sur le lien et choisissez *%1*</translation>
    </message>
    <message>
        <source>Right-click the link between %1 and choose *%2*</source>
        <translation>Faites un clic droit sur le lien entre %1 et choisissez *%2*</translation>
    </message>
    <message>
        <source>Right-click its frame and choose *%1*</source>
        <translation>Faites un clic droit sur son cadre et choisissez *%1*</translation>
    </message>
    <message>
        <source>Right-click the frame of %1 and choose *%2*</source>
        <translation>Faites un clic droit sur le cadre de %1 et choisissez *%2*</translation>
    </message>
    <message>
        <source>Right-click %1 and choose *%2*</source>
        <translation>Faites un clic droit sur %1 et choisissez *%2*</translation>
    </message>
    <message>
        <source>Press *%2* on %1</source>
        <translation>Cliquez sur *%2* pour %1</translation>
    </message>
    <message>
        <source>Click %1, then *%2*</source>
        <translation>Cliquez sur %1, puis sur *%2*</translation>
    </message>
    <message>
        <source>Click %1</source>
        <translation>Cliquez sur %1</translation>
    </message>
    <message>
        <source>%1. Run %2</source>
        <comment>an instruction, and a query</comment>
        <translation>%1. Exécutez %2</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>« %1 »</translation>
    </message>
    <message>
        <source>its card</source>
        <comment>what to click</comment>
        <translation>sa carte</translation>
    </message>
    <message>
        <source>Press Enter</source>
        <translation>Appuyez sur Entrée</translation>
    </message>
    <message>
        <source>The cause is gone.</source>
        <translation>La cause a disparu.</translation>
    </message>
    <message>
        <source>This is true again, but it was not true all the time.</source>
        <translation>C&apos;est de nouveau vrai, mais cela ne l&apos;était pas tout le temps.</translation>
    </message>
    <message>
        <source>This is true now, but it came too late. It was expected within %1.</source>
        <translation>C&apos;est vrai maintenant, mais c&apos;est arrivé trop tard. Le délai était de %1.</translation>
    </message>
    <message>
        <source>The lab is still paused.</source>
        <translation>Le lab est toujours en pause.</translation>
    </message>
    <message>
        <source>The last “%1” ended early: %2. Undo that, and try again.</source>
        <translation>« %1 » s&apos;est interrompu : %2. Annulez cela, puis recommencez.</translation>
    </message>
    <message>
        <source>Fix the mistake. %1 to start all rounds over.</source>
        <comment>%1 is an instruction</comment>
        <translation>Corrigez l&apos;erreur. %1 pour recommencer tous les tours.</translation>
    </message>
    <message>
        <source>%1 to begin with a fresh cluster.</source>
        <comment>%1 is an instruction</comment>
        <translation>%1 pour repartir d&apos;un cluster neuf.</translation>
    </message>
    <message>
        <source>%1 to try another action.</source>
        <comment>%1 is an instruction</comment>
        <translation>%1 pour essayer une autre action.</translation>
    </message>
    <message>
        <source>`nodes` lists the addresses, and `events on` prints all events.</source>
        <translation>`nodes` liste les adresses, et `events on` affiche tous les événements.</translation>
    </message>
    <message>
        <source>You continue at step %1. Your edits were not stored, so the lab uses its own solutions for the earlier steps. `startover` begins with step 1.</source>
        <translation>Vous reprenez à l&apos;étape %1. Vos modifications n&apos;ont pas été enregistrées, donc le lab utilise ses propres solutions pour les étapes précédentes. `startover` recommence à l&apos;étape 1.</translation>
    </message>
    <message>
        <source>%1 did not start after you changed its file. %2 to correct it.</source>
        <translation>%1 n&apos;a pas démarré après votre modification de son fichier. %2 pour le corriger.</translation>
    </message>
    <message>
        <source>%1 could not load the file that you changed. %2 to correct it.</source>
        <translation>%1 n&apos;a pas pu charger le fichier que vous avez modifié. %2 pour le corriger.</translation>
    </message>
    <message>
        <source>%1 has unknown or repeated keys, which HA Lab leaves out: %2.</source>
        <translation>%1 a des clés inconnues ou répétées, que HA Lab omet : %2.</translation>
    </message>
    <message>
        <source>HA Lab leaves out the invalid rules or groups at %1.</source>
        <translation>HA Lab omet les règles ou les groupes non valides dans %1.</translation>
    </message>
    <message>
        <source>The image&apos;s data folder belongs to nobody. The user %1 may be unable to write there, and the server then does not start.</source>
        <translation>Le dossier de données de l&apos;image appartient à nobody. L&apos;utilisateur %1 ne peut peut-être pas y écrire, et le serveur ne démarre alors pas.</translation>
    </message>
    <message>
        <source>The selector of the Service %1 matches no pod, so Prometheus finds no Alertmanager.</source>
        <translation>Le sélecteur du Service %1 ne correspond à aucun pod, donc Prometheus ne trouve aucun Alertmanager.</translation>
    </message>
    <message>
        <source>Prometheus runs with the ServiceAccount %1, to which these files give no role. Without one, it finds no target and no Alertmanager.</source>
        <translation>Prometheus tourne avec le ServiceAccount %1, auquel ces fichiers ne donnent aucun rôle. Sans rôle, il ne trouve ni cible ni Alertmanager.</translation>
    </message>
    <message>
        <source>Kubernetes refuses the %1 %2, because its selector does not match the labels of its pods.</source>
        <translation>Kubernetes refuse le %1 %2, car son sélecteur ne correspond pas aux labels de ses pods.</translation>
    </message>
    <message>
        <source>Not tried: the failure of %1.</source>
        <translation>Non essayé : la panne de %1.</translation>
    </message>
    <message>
        <source>No Prometheus scrapes %1, so no alert can be about it.</source>
        <translation>Aucun Prometheus ne collecte %1, donc aucune alerte ne peut en parler.</translation>
    </message>
    <message>
        <source>Failures of DNS, disks, clocks, targets, Services, proxies and stores. Restarts with a new address. Alerts that end.</source>
        <translation>Les pannes du DNS, des disques, des horloges, des cibles, des Services, des proxys et des stockages. Les redémarrages avec une nouvelle adresse. Les alertes qui se terminent.</translation>
    </message>
    <message>
        <source>The receiver answers later than the usual peer timeout of 15 s, so the next Alertmanager sends, too. A longer --cluster.peer-timeout avoids that, and delays notifications after a crash.</source>
        <translation>Le destinataire répond après le peer timeout habituel de 15 s, donc l&apos;Alertmanager suivant envoie aussi. Un --cluster.peer-timeout plus long l&apos;évite, et retarde les notifications après un plantage.</translation>
    </message>
    <message>
        <source>Two notifications came because %1 waited %2 for its turn, and %3 flushes the group every %4. So both had their turn at the same moment.</source>
        <translation>Deux notifications sont arrivées, car %1 a attendu son tour pendant %2, et %3 traite le groupe toutes les %4. Les deux ont donc eu leur tour au même moment.</translation>
    </message>
    <message>
        <source>Neither had the other&apos;s log entry yet. A longer peer timeout does not help here.</source>
        <translation>Aucun n&apos;avait encore l&apos;entrée de journal de l&apos;autre. Un peer timeout plus long n&apos;aide pas ici.</translation>
    </message>
    <message>
        <source>Another process has this port. Stop it, or choose another port with --cluster.listen-address or --web.listen-address.</source>
        <translation>Un autre processus occupe ce port. Arrêtez-le, ou choisissez un autre port avec --cluster.listen-address ou --web.listen-address.</translation>
    </message>
    <message>
        <source>Set --cluster.advertise-address to an IP address of this machine and the gossip port.</source>
        <translation>Réglez --cluster.advertise-address sur une adresse IP de cette machine et le port du gossip.</translation>
    </message>
    <message>
        <source>Set --cluster.listen-address to an address of this machine and a free port, or leave it empty to switch gossip off.</source>
        <translation>Réglez --cluster.listen-address sur une adresse de cette machine et un port libre, ou laissez-le vide pour désactiver le gossip.</translation>
    </message>
    <message>
        <source>Without peers, this is harmless: nobody takes the messages. An empty --cluster.listen-address ends it. With peers, they may notify twice. Then check that the cluster port is open for UDP and TCP.</source>
        <translation>Sans pairs, c&apos;est sans danger : personne ne prend les messages. Un --cluster.listen-address vide y met fin. Avec des pairs, ceux-ci peuvent notifier deux fois. Vérifiez alors que le port du cluster est ouvert en UDP et en TCP.</translation>
    </message>
    <message>
        <source>Alertmanager exited: %1</source>
        <translation>Alertmanager s&apos;est arrêté : %1</translation>
    </message>
    <message>
        <source>If they reach the same people, keep only one of them. In YAML, each dash starts a new integration.</source>
        <translation>Si elles atteignent les mêmes personnes, n&apos;en gardez qu&apos;une. En YAML, chaque tiret commence une nouvelle intégration.</translation>
    </message>
    <message>
        <source>The receiver %1 has %2 integrations of the kind %3, so it got this notification %2 times.</source>
        <translation>Le destinataire %1 a %2 intégrations du type %3, il a donc reçu cette notification %2 fois.</translation>
    </message>
    <message>
        <source>%1 (Alertmanagers only)</source>
        <translation>%1 (Alertmanagers seuls)</translation>
    </message>
    <message>
        <source>%2 does not listen at %1.</source>
        <translation>%2 n&apos;écoute pas sur %1.</translation>
    </message>
    <message>
        <source>%1 points to the container of %3 itself, where nothing listens at this port.</source>
        <translation>%1 désigne le conteneur de %3 lui-même, où rien n&apos;écoute sur ce port.</translation>
    </message>
    <message>
        <source>%1 names the published port of %2, which exists only on the machine.</source>
        <translation>%1 nomme le port publié de %2, qui n&apos;existe que sur la machine.</translation>
    </message>
    <message>
        <source>%2 does not publish a port at %1.</source>
        <translation>%2 ne publie aucun port sur %1.</translation>
    </message>
    <message>
        <source>%3 and %2 share no network, so %1 does not resolve.</source>
        <translation>%3 et %2 n&apos;ont aucun réseau commun, donc %1 n&apos;est pas résolu.</translation>
    </message>
    <message>
        <source>%1 leads to no pod, because the selector of the Service does not match.</source>
        <translation>%1 ne mène à aucun pod, car le sélecteur du Service ne correspond pas.</translation>
    </message>
    <message>
        <source>The Service does not have the port of %1.</source>
        <translation>Le Service n&apos;a pas le port de %1.</translation>
    </message>
    <message>
        <source>These files contain no server for %1.</source>
        <translation>Ces fichiers ne contiennent aucun serveur pour %1.</translation>
    </message>
    <message>
        <source>Use the container&apos;s own port: %1.</source>
        <translation>Utilisez le port propre du conteneur : %1.</translation>
    </message>
    <message>
        <source>Publish the port on this address of the machine, or use the port that is published.</source>
        <translation>Publiez le port sur cette adresse de la machine, ou utilisez le port publié.</translation>
    </message>
    <message>
        <source>Let the server listen on an address that the sender can reach, such as 0.0.0.0.</source>
        <translation>Faites écouter le serveur sur une adresse que l&apos;expéditeur peut atteindre, comme 0.0.0.0.</translation>
    </message>
    <message>
        <source>Make the selector of the Service match the labels of the pods.</source>
        <translation>Faites correspondre le sélecteur du Service aux labels des pods.</translation>
    </message>
    <message>
        <source>Use a port that the Service lists.</source>
        <translation>Utilisez un port que le Service déclare.</translation>
    </message>
    <message>
        <source>The target is always down.</source>
        <translation>La cible est toujours considérée en panne.</translation>
    </message>
    <message>
        <source>Each notification to it fails.</source>
        <translation>Chaque notification envoyée là échoue.</translation>
    </message>
    <message>
        <source>%1 does not start, because it needs port %2 for both its web API and gossip.</source>
        <translation>%1 ne démarre pas, car il a besoin du port %2 à la fois pour son API web et pour le gossip.</translation>
    </message>
    <message>
        <source>%1 and %2 both take port %3 of their machine. One of them does not start.</source>
        <translation>%1 et %2 prennent tous deux le port %3 de leur machine. L&apos;un des deux ne démarre pas.</translation>
    </message>
    <message>
        <source>Use the name of the service, and the port on which it listens.</source>
        <translation>Utilisez le nom du service, et le port sur lequel il écoute.</translation>
    </message>
    <message>
        <source>Give one of them another port.</source>
        <translation>Donnez un autre port à l&apos;un des deux.</translation>
    </message>
    <message>
        <source>Alerts sent there are lost.</source>
        <translation>Les alertes envoyées là sont perdues.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, set pathPrefix below alerting.alertmanagers to the routePrefix of the Alertmanagers.</source>
        <translation>Dans la spec de la ressource %1, réglez pathPrefix sous alerting.alertmanagers sur le routePrefix des Alertmanagers.</translation>
    </message>
    <message>
        <source>In the chart&apos;s values, set pathPrefix below alertingEndpoints to the routePrefix of the Alertmanagers.</source>
        <translation>Dans les valeurs du chart, réglez pathPrefix sous alertingEndpoints sur le routePrefix des Alertmanagers.</translation>
    </message>
    <message>
        <source>The chart ignores additionalPrometheusRules beside additionalPrometheusRulesMap, so these alerts never fire.</source>
        <translation>Le chart ignore additionalPrometheusRules à côté de additionalPrometheusRulesMap, donc ces alertes ne se déclenchent jamais.</translation>
    </message>
    <message>
        <source>Move these rules into additionalPrometheusRulesMap.</source>
        <translation>Déplacez ces règles dans additionalPrometheusRulesMap.</translation>
    </message>
    <message>
        <source>%1 listens for gossip only on %2, which %3 cannot reach. Each of them sends every notification.</source>
        <translation>%1 n&apos;écoute le gossip que sur %2, que %3 ne peut pas atteindre. Chacun d&apos;eux envoie chaque notification.</translation>
    </message>
    <message>
        <source>The last of %1 Alertmanagers waits %2, but group_interval is %3. Notifications may arrive twice or in the wrong order.</source>
        <translation>Le dernier de %1 Alertmanagers attend %2, mais group_interval est de %3. Les notifications peuvent arriver deux fois ou dans le mauvais ordre.</translation>
    </message>
    <message>
        <source>The receiver %1 has %2 entries below %3_configs with the same destination. Each of them sends every notification.</source>
        <translation>Le destinataire %1 a %2 entrées sous %3_configs avec la même destination. Chacune envoie chaque notification.</translation>
    </message>
    <message>
        <source>%1 does not start, because %2</source>
        <translation>%1 ne démarre pas, car %2</translation>
    </message>
    <message>
        <source>%1 do not start, because %2</source>
        <translation>%1 ne démarrent pas, car %2</translation>
    </message>
    <message>
        <source>%1 refuses the flag %2. %3</source>
        <comment>after “because”</comment>
        <translation>%1 refuse l&apos;option %2. %3</translation>
    </message>
    <message>
        <source>%1 refuses the configuration: %2</source>
        <comment>after “because”</comment>
        <translation>%1 refuse la configuration : %2</translation>
    </message>
    <message>
        <source>%1 refuses the key %2. It was added in %3.</source>
        <comment>after “because”</comment>
        <translation>%1 refuse la clé %2. Elle a été ajoutée dans %3.</translation>
    </message>
    <message>
        <source>A pod of %1 stays Pending, because no node fits it. So it cannot take over.</source>
        <translation>Un pod de %1 reste Pending, car aucun nœud ne lui convient. Il ne peut donc pas prendre le relais.</translation>
    </message>
    <message>
        <source>For example, set group_interval: %1.</source>
        <translation>Par exemple, réglez group_interval: %1.</translation>
    </message>
    <message>
        <source>%1 and %2 have different addresses for the receiver %3. %1 notifies only its own.</source>
        <translation>%1 et %2 ont des adresses différentes pour le destinataire %3. %1 ne notifie que la sienne.</translation>
    </message>
    <message>
        <source>Use a shorter group_interval.</source>
        <translation>Utilisez un group_interval plus court.</translation>
    </message>
    <message>
        <source>Use a longer --cluster.peer-timeout, such as %1.</source>
        <translation>Utilisez un --cluster.peer-timeout plus long, comme %1.</translation>
    </message>
    <message>
        <source>A receiver gets each notification several times.</source>
        <translation>Un destinataire reçoit chaque notification plusieurs fois.</translation>
    </message>
    <message>
        <source>This was tried, and is not enough: %1</source>
        <translation>Cela a été essayé, et ne suffit pas : %1</translation>
    </message>
    <message>
        <source>%1 cannot scrape %2 even while it runs, so its failure changes nothing: %3.</source>
        <translation>%1 ne peut pas collecter %2 même quand il tourne, donc sa panne ne change rien : %3.</translation>
    </message>
    <message>
        <source>Correct the address, the scheme or the path of this target.</source>
        <translation>Corrigez l&apos;adresse, le schéma ou le chemin de cette cible.</translation>
    </message>
    <message>
        <source>Use a shorter “for”, such as 2m, or accept that you learn of the failure later.</source>
        <translation>Raccourcissez « for », par exemple à 2m, ou acceptez d&apos;apprendre la panne plus tard.</translation>
    </message>
    <message>
        <source>Correct the flag or its value, remove it, or run a release that accepts it.</source>
        <translation>Corrigez l&apos;option ou sa valeur, retirez-la, ou utilisez une version qui l&apos;accepte.</translation>
    </message>
    <message>
        <source>It is not known whether %1 listens on port %2. Its definition names only other ports.</source>
        <translation>On ne sait pas si %1 écoute sur le port %2. Sa définition ne nomme que d&apos;autres ports.</translation>
    </message>
    <message>
        <source>Without it, the heartbeat would inherit the longer interval of your alerts.</source>
        <translation>Sans cela, le signal de vie hériterait de l&apos;intervalle plus long de vos alertes.</translation>
    </message>
    <message>
        <source>The servers reach each other at this address after the export.</source>
        <translation>Après l&apos;export, les serveurs se joignent à cette adresse.</translation>
    </message>
    <message>
        <source>The export&apos;s release does not know this, and would refuse the whole file.</source>
        <translation>La version de l&apos;export ne connaît pas ceci, et refuserait tout le fichier.</translation>
    </message>
    <message>
        <source>The export&apos;s release has another name for this.</source>
        <translation>La version de l&apos;export donne un autre nom à ceci.</translation>
    </message>
    <message>
        <source>Without it, Prometheus 3 refuses a target that answers with an unusual Content-Type.</source>
        <translation>Sans cela, Prometheus 3 refuse une cible qui répond avec un Content-Type inhabituel.</translation>
    </message>
    <message>
        <source>Without it, graphs, rules and routes would see the server&apos;s new address in place of its name.</source>
        <translation>Sans cela, les graphiques, les règles et les routes verraient la nouvelle adresse du serveur à la place de son nom.</translation>
    </message>
    <message>
        <source>Prometheus 3 stores the bound 1 as 1.0, and Prometheus 2 does not. This matcher selects both.</source>
        <translation>Prometheus 3 stocke la borne 1 sous la forme 1.0, mais pas Prometheus 2. Ce filtre sélectionne les deux.</translation>
    </message>
    <message>
        <source>Prometheus 2 has no labels for a whole group, so each rule gets them.</source>
        <translation>Prometheus 2 n&apos;a pas de labels pour tout un groupe, donc chaque règle les reçoit.</translation>
    </message>
    <message numerus="yes">
        <source>For %n alert, only the route was tried.|For %n alerts, only the route was tried.</source>
        <translation>
            <numerusform>Pour %n alerte, seule la route a été essayée.</numerusform>
            <numerusform>Pour %n alertes, seule la route a été essayée.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert also reaches another receiver.|%n alerts also reach another receiver.</source>
        <translation>
            <numerusform>%n alerte atteint aussi un autre destinataire.</numerusform>
            <numerusform>%n alertes atteignent aussi un autre destinataire.</numerusform>
        </translation>
    </message>
    <message>
        <source>The trial had stand-ins, so the real addresses were not tried.</source>
        <translation>L&apos;essai a utilisé des remplaçants, donc les vraies adresses n&apos;ont pas été essayées.</translation>
    </message>
    <message>
        <source>These servers can notify nobody.</source>
        <translation>Ces serveurs ne peuvent notifier personne.</translation>
    </message>
    <message>
        <source>REPORT.md says what has changed.</source>
        <translation>REPORT.md indique ce qui a changé.</translation>
    </message>
    <message>
        <source>The heartbeat arrives, and repeats.</source>
        <translation>Le signal de vie arrive, et se répète.</translation>
    </message>
    <message>
        <source>With samples that make it fire now, it does not fire in the export, which has %1.</source>
        <translation>Avec des échantillons qui la déclenchent aujourd&apos;hui, elle ne se déclenche pas dans l&apos;export, qui utilise %1.</translation>
    </message>
    <message>
        <source>The alert relabelling drops it after this export.</source>
        <translation>Après cet export, le réétiquetage des alertes la supprime.</translation>
    </message>
    <message>
        <source>Its labels lead to other receivers after this export.</source>
        <translation>Après cet export, ses labels mènent à d&apos;autres destinataires.</translation>
    </message>
    <message>
        <source>Its labels no longer lead to the receiver %1.</source>
        <translation>Ses labels ne mènent plus au destinataire %1.</translation>
    </message>
    <message>
        <source>The heartbeat inhibits it after this export.</source>
        <translation>Après cet export, le signal de vie l&apos;inhibe.</translation>
    </message>
    <message>
        <source>The receiver %1 no longer notifies by %2.</source>
        <translation>Le destinataire %1 ne notifie plus par %2.</translation>
    </message>
    <message>
        <source>The heartbeat reaches %1 every %2, and no longer every %3.</source>
        <translation>Le signal de vie atteint %1 toutes les %2, et non plus toutes les %3.</translation>
    </message>
    <message>
        <source>The heartbeat can take %1 to repeat, and the trial waits at most %2.</source>
        <translation>Le signal de vie peut mettre %1 à se répéter, et l&apos;essai attend au plus %2.</translation>
    </message>
    <message>
        <source>The trial cannot divide the targets among shards.</source>
        <translation>L&apos;essai ne peut pas répartir les cibles entre les shards.</translation>
    </message>
    <message>
        <source>This cluster does not say what your files were when it was opened. Open them again.</source>
        <translation>Ce cluster ne dit pas ce que contenaient vos fichiers à son ouverture. Ouvrez-les de nouveau.</translation>
    </message>
    <message>
        <source>%1 has changed since this cluster was opened. Open your files again.</source>
        <translation>%1 a changé depuis l’ouverture de ce cluster. Ouvrez de nouveau vos fichiers.</translation>
    </message>
    <message>
        <source>A host name has lower-case letters, digits, dashes and dots, as in mon1.example.org.</source>
        <translation>Un nom d’hôte contient des minuscules, des chiffres, des tirets et des points, comme mon1.example.org.</translation>
    </message>
    <message>
        <source>The name “%1” is already in use.</source>
        <translation>Le nom «&#xa0;%1&#xa0;» est déjà utilisé.</translation>
    </message>
    <message>
        <source>%1 would refuse this: %2</source>
        <translation>%1 refuserait cela&#xa0;: %2</translation>
    </message>
    <message>
        <source>No server has “%1”.</source>
        <translation>Aucun serveur n’a «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>Enter a name of up to 100 characters.</source>
        <translation>Saisissez un nom de 100 caractères au plus.</translation>
    </message>
    <message>
        <source>Write a number and a unit, such as 30s, 5m, 4h or 15d.</source>
        <translation>Écrivez un nombre et une unité, comme 30s, 5m, 4h ou 15d.</translation>
    </message>
    <message>
        <source>Choose an entry of the list.</source>
        <translation>Choisissez une entrée de la liste.</translation>
    </message>
    <message>
        <source>This text is too long.</source>
        <translation>Ce texte est trop long.</translation>
    </message>
    <message>
        <source>The cluster has no “%1”.</source>
        <translation>Le cluster n’a pas de «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>Enter an IP address, such as 10.0.0.11.</source>
        <translation>Saisissez une adresse IP, comme 10.0.0.11.</translation>
    </message>
    <message>
        <source>%1 already has this address.</source>
        <translation>%1 a déjà cette adresse.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Nom d’hôte</translation>
    </message>
    <message>
        <source>IP address</source>
        <translation>Adresse IP</translation>
    </message>
    <message>
        <source>Alertmanagers need it to gossip. If you leave it empty, the export asks for it.</source>
        <translation>Les Alertmanagers en ont besoin pour le gossip. Si vous la laissez vide, l’export la demande.</translation>
    </message>
    <message>
        <source>Zone</source>
        <translation>Zone</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>facultatif</translation>
    </message>
    <message>
        <source>The machines of a zone fail together.</source>
        <translation>Les machines d’une zone tombent en panne ensemble.</translation>
    </message>
    <message>
        <source>Use an unused name of lower-case letters, digits and dashes, as in eu-west-1.</source>
        <translation>Prenez un nom libre fait de minuscules, de chiffres et de tirets, comme eu-west-1.</translation>
    </message>
    <message>
        <source>With the rule&apos;s own labels, its alerts reach no receiver.</source>
        <translation>Avec les seuls labels de la règle, ses alertes n’atteignent aucun destinataire.</translation>
    </message>
    <message>
        <source>No rule reaches it with its own labels.</source>
        <translation>Aucune règle ne l’atteint avec ses seuls labels.</translation>
    </message>
    <message>
        <source>Its alerts reach: %1</source>
        <translation>Ses alertes atteignent&#xa0;: %1</translation>
    </message>
    <message>
        <source>These rules reach it: %1</source>
        <translation>Ces règles l’atteignent&#xa0;: %1</translation>
    </message>
    <message>
        <source>HA Lab finds no labels that lead to this receiver.</source>
        <translation>HA Lab ne trouve aucun label qui mène à ce destinataire.</translation>
    </message>
    <message>
        <source>No message arrived within 4 minutes.</source>
        <translation>Aucun message n’est arrivé en 4 minutes.</translation>
    </message>
    <message>
        <source>Write it on one line.</source>
        <translation>Écrivez-le sur une seule ligne.</translation>
    </message>
    <message>
        <source>Never enter the secret itself. Name the file that will hold it, starting with a slash, or leave this empty.</source>
        <translation>Ne saisissez jamais le secret lui-même. Nommez le fichier qui le contiendra, en commençant par une barre oblique, ou laissez ce champ vide.</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http:// or https://.</source>
        <translation>Saisissez une URL qui commence par http:// ou https://.</translation>
    </message>
    <message>
        <source>This URL has a secret. Leave this field empty, so that it is read from a file.</source>
        <translation>Cette URL contient un secret. Laissez ce champ vide, pour qu’elle soit lue dans un fichier.</translation>
    </message>
    <message>
        <source>Enter a value, such as %1.</source>
        <translation>Saisissez une valeur, comme %1.</translation>
    </message>
    <message>
        <source>Enter a number, such as %1.</source>
        <translation>Saisissez un nombre, comme %1.</translation>
    </message>
    <message>
        <source>Which alerts it gets</source>
        <translation>Quelles alertes il reçoit</translation>
    </message>
    <message>
        <source>All that no other receiver takes</source>
        <translation>Toutes celles qu’aucun autre ne prend</translation>
    </message>
    <message>
        <source>Some, instead of the other receivers</source>
        <translation>Certaines, à la place des autres destinataires</translation>
    </message>
    <message>
        <source>Some or all, as well as the others</source>
        <translation>Certaines ou toutes, en plus des autres</translation>
    </message>
    <message>
        <source>As the routes in the file say</source>
        <translation>Selon les routes du fichier</translation>
    </message>
    <message>
        <source>Alerts with these labels</source>
        <translation>Les alertes avec ces labels</translation>
    </message>
    <message>
        <source>all alerts</source>
        <translation>toutes les alertes</translation>
    </message>
    <message>
        <source>Write labels like this: severity=&quot;critical&quot;, team=&quot;db&quot;</source>
        <translation>Écrivez les labels ainsi&#xa0;: severity=&quot;critical&quot;, team=&quot;db&quot;</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>In the lab, a stand-in answers. Nothing leaves this machine.</source>
        <translation>Dans le lab, une doublure répond. Rien ne quitte cette machine.</translation>
    </message>
    <message>
        <source>Another service</source>
        <translation>Un autre service</translation>
    </message>
    <message>
        <source>It stands in alertmanager.yml now. Name a file to replace it.</source>
        <translation>Il figure pour l’instant dans alertmanager.yml. Nommez un fichier pour le remplacer.</translation>
    </message>
    <message>
        <source>You can leave this empty. The export tells you which file to create.</source>
        <translation>Vous pouvez laisser ce champ vide. L’export vous dit quel fichier créer.</translation>
    </message>
    <message>
        <source>A heartbeat comes from Prometheus. Add one first.</source>
        <translation>Un signal de vie vient de Prometheus. Ajoutez-en un d’abord.</translation>
    </message>
    <message>
        <source>HA Lab cannot rename this receiver. Rename it in the file.</source>
        <translation>HA Lab ne peut pas renommer ce destinataire. Renommez-le dans le fichier.</translation>
    </message>
    <message>
        <source>Webhook URL, read from this file</source>
        <translation>URL du webhook, lue dans ce fichier</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Canal</translation>
    </message>
    <message>
        <source>Routing key, read from this file</source>
        <translation>Clé de routage, lue dans ce fichier</translation>
    </message>
    <message>
        <source>To</source>
        <translation>À</translation>
    </message>
    <message>
        <source>From</source>
        <translation>De</translation>
    </message>
    <message>
        <source>Mail server</source>
        <translation>Serveur de messagerie</translation>
    </message>
    <message>
        <source>User name, if the server needs one</source>
        <translation>Nom d’utilisateur, si le serveur en demande un</translation>
    </message>
    <message>
        <source>Password, read from this file</source>
        <translation>Mot de passe, lu dans ce fichier</translation>
    </message>
    <message>
        <source>Workflow URL, read from this file</source>
        <translation>URL du workflow, lue dans ce fichier</translation>
    </message>
    <message>
        <source>Bot token, read from this file</source>
        <translation>Jeton du bot, lu dans ce fichier</translation>
    </message>
    <message>
        <source>Chat ID</source>
        <translation>Identifiant de la discussion</translation>
    </message>
    <message>
        <source>URL, if it has no secret</source>
        <translation>URL, si elle ne contient aucun secret</translation>
    </message>
    <message>
        <source>URL, read from this file</source>
        <translation>URL, lue dans ce fichier</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-mail</translation>
    </message>
    <message>
        <source>Heartbeat service</source>
        <translation>Service de signal de vie</translation>
    </message>
    <message>
        <source>Use letters, digits and underscores, as in DiskAlmostFull.</source>
        <translation>Utilisez des lettres, des chiffres et des tirets bas, comme dans DiskAlmostFull.</translation>
    </message>
    <message>
        <source>Enter a PromQL expression.</source>
        <translation>Saisissez une expression PromQL.</translation>
    </message>
    <message>
        <source>Name of the alert</source>
        <translation>Nom de l’alerte</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Expression</translation>
    </message>
    <message>
        <source>PromQL. Each series of its result becomes an alert.</source>
        <translation>PromQL. Chaque série du résultat devient une alerte.</translation>
    </message>
    <message>
        <source>Fires after (for)</source>
        <translation>Se déclenche après (for)</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>Gravité</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Résumé</translation>
    </message>
    <message>
        <source>Scrapes every</source>
        <translation>Collecte toutes les</translation>
    </message>
    <message>
        <source>Evaluates rules every</source>
        <translation>Évalue les règles toutes les</translation>
    </message>
    <message>
        <source>First notification after</source>
        <translation>Première notification après</translation>
    </message>
    <message>
        <source>Reports changes every</source>
        <translation>Signale les changements toutes les</translation>
    </message>
    <message>
        <source>Reminds every</source>
        <translation>Rappelle toutes les</translation>
    </message>
    <message>
        <source>Write it in hours, such as 120h.</source>
        <translation>Écrivez-la en heures, comme 120h.</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Machine</translation>
    </message>
    <message>
        <source>none</source>
        <translation>aucun</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Keeps its data for</source>
        <translation>Conserve ses données pendant</translation>
    </message>
    <message>
        <source>External URL</source>
        <translation>URL externe</translation>
    </message>
    <message>
        <source>For the links in notifications. Like the machine, it applies only to this server.</source>
        <translation>Pour les liens des notifications. Comme la machine, elle ne vaut que pour ce serveur.</translation>
    </message>
    <message>
        <source>Enter at least one address.</source>
        <translation>Saisissez au moins une adresse.</translation>
    </message>
    <message>
        <source>A job can have %1 addresses here.</source>
        <translation>Un job peut avoir %1 adresses ici.</translation>
    </message>
    <message>
        <source>Write each address as host:port. The scheme and the path have fields of their own.</source>
        <translation>Écrivez chaque adresse sous la forme host:port. Le schéma et le chemin ont leurs propres champs.</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>Job</translation>
    </message>
    <message>
        <source>Addresses</source>
        <translation>Adresses</translation>
    </message>
    <message>
        <source>Paste a list of host:port. In the lab, a stand-in answers for them.</source>
        <translation>Collez une liste de host:port. Dans le lab, une doublure répond pour elles.</translation>
    </message>
    <message>
        <source>Scheme</source>
        <translation>Schéma</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Chemin</translation>
    </message>
    <message>
        <source>A path starts with a slash, as in /metrics.</source>
        <translation>Un chemin commence par une barre oblique, comme /metrics.</translation>
    </message>
    <message>
        <source>%1 stands in for real addresses. Change them in its settings.</source>
        <translation>%1 remplace de vraies adresses. Modifiez-les dans ses réglages.</translation>
    </message>
    <message>
        <source>everything else</source>
        <translation>tout le reste</translation>
    </message>
    <message>
        <source>%1 routes</source>
        <translation>%1 routes</translation>
    </message>
    <message>
        <source>%1 was removed. A patch does not remove servers.</source>
        <translation>%1 a été retiré. Un patch ne retire pas de serveurs.</translation>
    </message>
    <message>
        <source>%1 is new. A patch does not add nodes, but an export does.</source>
        <translation>%1 est nouveau. Un patch n’ajoute pas de nœuds, mais un export le fait.</translation>
    </message>
    <message>
        <source>%1 was moved. A patch does not move servers, but an export does.</source>
        <translation>%1 a été déplacé. Un patch ne déplace pas de serveurs, mais un export le fait.</translation>
    </message>
    <message>
        <source>%1 is not in your files.</source>
        <translation>%1 n’est pas dans vos fichiers.</translation>
    </message>
    <message>
        <source>Your files do not say how %1 reaches %2. Check the address %3.</source>
        <translation>Vos fichiers ne disent pas comment %1 joint %2. Vérifiez l’adresse %3.</translation>
    </message>
    <message>
        <source>%1 of %2 is new or generated, so its changes have no place in your files.</source>
        <translation>%1 de %2 est nouveau ou généré, ses modifications n’ont donc pas de place dans vos fichiers.</translation>
    </message>
    <message>
        <source>Several servers share %1, but only some of them were changed.</source>
        <translation>Plusieurs serveurs partagent %1, mais seuls certains ont été modifiés.</translation>
    </message>
    <message>
        <source>The changed configuration is rendered from %1, which HA Lab cannot patch.</source>
        <translation>La configuration modifiée est générée à partir de %1, que HA Lab ne peut pas patcher.</translation>
    </message>
    <message>
        <source>%1 has another release now. Change its image or package yourself.</source>
        <translation>%1 a maintenant une autre version. Changez vous-même son image ou son paquet.</translation>
    </message>
    <message>
        <source>HA Lab finds no place for a flag of %1. Add it yourself: %2</source>
        <translation>HA Lab ne trouve pas de place pour une option de %1. Ajoutez-la vous-même&#xa0;: %2</translation>
    </message>
    <message>
        <source>HA Lab cannot remove a flag of %1. Remove it yourself: %2</source>
        <translation>HA Lab ne peut pas retirer une option de %1. Retirez-la vous-même&#xa0;: %2</translation>
    </message>
    <message>
        <source>“%1” has no port. Write host:port, as in web1:9100.</source>
        <translation>« %1 » n’a pas de port. Écrivez hôte:port, comme web1:9100.</translation>
    </message>
    <message>
        <source>After %1 in a separate simulation, it got this message:</source>
        <translation>Après %1 dans une simulation à part, il a reçu ce message&#xa0;:</translation>
    </message>
    <message>
        <source>It gets an alert that always fires, every 5 to 10 minutes. Let it call you after 15 minutes without one.</source>
        <translation>Il reçoit toutes les 5 à 10 minutes une alerte toujours active. Faites-vous appeler après 15 minutes sans elle.</translation>
    </message>
    <message>
        <source>“%1” is not an address. Write host:port, with a port up to 65535.</source>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse. Écrivez host:port, avec un port jusqu’à 65535.</translation>
    </message>
    <message>
        <source>HA Lab had to adapt %1 for the lab, and cannot place your changes in it. Make them by hand.</source>
        <translation>HA Lab a dû adapter %1 pour le lab et ne peut pas y placer vos modifications. Faites-les à la main.</translation>
    </message>
    <message>
        <source>%1 came because an Alertmanager has or had a wrong clock.</source>
        <translation>%1 est arrivée parce que l&apos;horloge d&apos;un Alertmanager est ou était fausse.</translation>
    </message>
    <message>
        <source>The notification log of %1 has an entry that is dated in the future. That entry stays the newest, so %1 cannot log what it sends. It notifies again at every flush.</source>
        <translation>Le journal des notifications de %1 a une entrée datée dans le futur. Elle reste la plus récente, donc %1 ne peut pas noter ses envois. Il notifie de nouveau à chaque flush.</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all servers, for example with NTP.</source>
        <translation>Synchronisez les horloges de tous les serveurs, par exemple avec NTP.</translation>
    </message>
    <message>
        <source>no scrape yet</source>
        <translation>pas encore de scrape</translation>
    </message>
    <message>
        <source>only the heartbeat</source>
        <translation>heartbeat seul</translation>
    </message>
    <message>
        <source>a wrong clock has dated its log entry in the future, so it cannot log what it sends</source>
        <translation>une horloge fausse a daté son entrée de journal dans le futur, donc il ne peut pas noter ses envois</translation>
    </message>
    <message>
        <source>%1: its moment did not come, or it had no line to show.</source>
        <translation>%1&#xa0;: son moment n’est pas venu, ou elle n’avait aucune ligne à montrer.</translation>
    </message>
    <message>
        <source>restarted</source>
        <translation>redémarré</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Agenda</source>
        <translation>Programme</translation>
    </message>
    <message>
        <source>Agenda of day %1</source>
        <translation>Programme du jour %1</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager,
highly available</source>
        <translation>Prometheus et Alertmanager
en haute disponibilité</translation>
    </message>
    <message>
        <source>We break a small cluster, and see what it does.</source>
        <translation>Nous perturbons un petit cluster et observons sa réaction.</translation>
    </message>
    <message>
        <source>Ask who has been paged twice for one failure, and who has missed an alert.</source>
        <translation>Demandez qui a déjà été notifié deux fois pour une panne, et qui a manqué une alerte.</translation>
    </message>
    <message>
        <source>%1, then a break of %2</source>
        <translation>%1, puis une pause de %2</translation>
    </message>
    <message>
        <source>%1, part %2 of %3</source>
        <translation>%1, partie %2 sur %3</translation>
    </message>
    <message>
        <source>Ask which of these topics matter most to the audience.</source>
        <translation>Demandez lesquels de ces sujets comptent le plus pour le public.</translation>
    </message>
    <message>
        <source>Exercise %1</source>
        <translation>Exercice %1</translation>
    </message>
    <message>
        <source>Your turn: %1 on HA Lab&apos;s start page, %2</source>
        <translation>À vous&#xa0;: %1 sur la page d’accueil de HA Lab, %2</translation>
    </message>
    <message>
        <source>Let the audience try it, then compare their solutions. The challenge&apos;s own demo shows one of them.</source>
        <translation>Laissez le public essayer, puis comparez les solutions. La démo du défi en montre une.</translation>
    </message>
    <message>
        <source>After the break: %1</source>
        <translation>Après la pause&#xa0;: %1</translation>
    </message>
    <message>
        <source>We continue in %1.</source>
        <translation>Nous reprenons dans %1.</translation>
    </message>
    <message>
        <source>Say at what time you continue.</source>
        <translation>Annoncez l’heure de la reprise.</translation>
    </message>
    <message>
        <source>Thank you</source>
        <translation>Merci</translation>
    </message>
    <message>
        <source>You can repeat each exercise in HA Lab.</source>
        <translation>Vous pouvez refaire chaque exercice dans HA Lab.</translation>
    </message>
    <message>
        <source>Ask what everybody will check first in their own cluster.</source>
        <translation>Demandez ce que chacun vérifiera d’abord dans son propre cluster.</translation>
    </message>
    <message>
        <source>Tried in a copy of the cluster</source>
        <translation>Essayé dans une copie du cluster</translation>
    </message>
    <message>
        <source>start %1</source>
        <translation>démarrer %1</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>relancer %1</translation>
    </message>
    <message>
        <source>pause %1</source>
        <translation>mettre %1 en pause</translation>
    </message>
    <message>
        <source>kill %1</source>
        <translation>tuer %1</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>redémarrer %1</translation>
    </message>
    <message>
        <source>reload %1</source>
        <translation>recharger %1</translation>
    </message>
    <message>
        <source>wipe the disk of %1</source>
        <translation>effacer le disque de %1</translation>
    </message>
    <message>
        <source>restart %1 with a new address</source>
        <translation>redémarrer %1 avec une nouvelle adresse</translation>
    </message>
    <message>
        <source>delete the pod %1</source>
        <translation>supprimer le pod %1</translation>
    </message>
    <message>
        <source>set the clock of %1</source>
        <translation>régler l’horloge de %1</translation>
    </message>
    <message>
        <source>cut the link between %1</source>
        <translation>couper le lien entre %1</translation>
    </message>
    <message>
        <source>restore the link between %1</source>
        <translation>rétablir le lien entre %1</translation>
    </message>
    <message>
        <source>change the link between %1</source>
        <translation>modifier le lien entre %1</translation>
    </message>
    <message>
        <source>switch off %1</source>
        <translation>éteindre %1</translation>
    </message>
    <message>
        <source>switch on %1</source>
        <translation>allumer %1</translation>
    </message>
    <message>
        <source>drain %1</source>
        <translation>drainer %1</translation>
    </message>
    <message>
        <source>uncordon %1</source>
        <translation>remettre %1 en service</translation>
    </message>
    <message>
        <source>upgrade %1</source>
        <translation>mettre à niveau %1</translation>
    </message>
    <message>
        <source>The Home key returns to the script.</source>
        <translation>La touche Début ramène au scénario.</translation>
    </message>
    <message>
        <source>These flags change.</source>
        <translation>Ces options changent.</translation>
    </message>
    <message>
        <source>These lines of %1 change.</source>
        <translation>Ces lignes de %1 changent.</translation>
    </message>
    <message>
        <source>Flags</source>
        <translation>Options</translation>
    </message>
    <message>
        <source>Scene “%1”</source>
        <translation>Scène «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>Changes in “%1”</source>
        <translation>Modifications dans «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>create a silence on %1</source>
        <translation>créer un silence sur %1</translation>
    </message>
    <message>
        <source>end a silence on %1</source>
        <translation>terminer un silence sur %1</translation>
    </message>
    <message>
        <source>save the silences of %1</source>
        <translation>enregistrer les silences de %1</translation>
    </message>
    <message>
        <source>import the silences into %1</source>
        <translation>importer les silences dans %1</translation>
    </message>
    <message>
        <source>send test alerts to %1</source>
        <translation>envoyer des alertes de test à %1</translation>
    </message>
    <message>
        <source>apply “%1” to %2</source>
        <translation>appliquer «&#xa0;%1&#xa0;» à %2</translation>
    </message>
    <message>
        <source>%1, then %2</source>
        <comment>two planned actions</comment>
        <translation>%1, puis %2</translation>
    </message>
    <message>
        <source>change the configuration</source>
        <translation>modifier la configuration</translation>
    </message>
    <message>
        <source>We will %1.</source>
        <translation>Nous allons %1.</translation>
    </message>
    <message>
        <source>To begin with, we will %1.</source>
        <translation>Pour commencer, nous allons %1.</translation>
    </message>
    <message>
        <source>Next</source>
        <comment>above the announcement of an action</comment>
        <translation>Ensuite</translation>
    </message>
    <message>
        <source>A question for you</source>
        <translation>Une question pour vous</translation>
    </message>
    <message>
        <source>With a lost alert: %1. With a duplicate: %2.</source>
        <translation>Avec une alerte perdue&#xa0;: %1. Avec un doublon&#xa0;: %2.</translation>
    </message>
    <message>
        <source>partly silenced, partly inhibited</source>
        <translation>en partie sous silence, en partie inhibées</translation>
    </message>
    <message>
        <source>not sent: partly silenced, partly inhibited</source>
        <translation>non envoyé&#xa0;: en partie sous silence, en partie inhibées</translation>
    </message>
    <message>
        <source>The job %1 has to connect without %2 after this export.</source>
        <translation>Après cet export, le job %1 doit se connecter sans %2.</translation>
    </message>
    <message>
        <source>The receiver %1 has to connect without %2 after this export.</source>
        <translation>Après cet export, le destinataire %1 doit se connecter sans %2.</translation>
    </message>
    <message>
        <source>The simulated trial fails, too.</source>
        <translation>L&apos;essai simulé échoue lui aussi.</translation>
    </message>
    <message numerus="yes">
        <source>%n alert works only after you fill in a value.|%n alerts work only after you fill in a value.</source>
        <translation>
            <numerusform>%n alerte ne fonctionne qu&apos;une fois une valeur renseignée.</numerusform>
            <numerusform>%n alertes ne fonctionnent qu&apos;une fois une valeur renseignée.</numerusform>
        </translation>
    </message>
    <message>
        <source>Before 0.31, Alertmanager sends no mail to port 465 unless require_tls is false.</source>
        <translation>Avant la 0.31, Alertmanager n&apos;envoie d&apos;e-mail au port 465 que si require_tls vaut false.</translation>
    </message>
    <message>
        <source>Set require_tls to false. On port 465, the connection is encrypted anyway.</source>
        <translation>Mettez require_tls à false. Sur le port 465, la connexion est chiffrée de toute façon.</translation>
    </message>
    <message>
        <source>On port 465, the connection is encrypted from the start. Without this line, this release sends no mail.</source>
        <translation>Sur le port 465, la connexion est chiffrée dès le début. Sans cette ligne, cette version n&apos;envoie aucun e-mail.</translation>
    </message>
    <message>
        <source>The export leaves these services behind: %1</source>
        <translation>L&apos;export laisse ces services de côté : %1</translation>
    </message>
</context>
<context>
    <name>InspectorPages</name>
    <message>
        <source>Decisions</source>
        <translation>Décisions</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Envoyées</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Cibles</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Règles</translation>
    </message>
    <message>
        <source>No rules.</source>
        <translation>Pas de règles.</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alertes</translation>
    </message>
    <message>
        <source>Its alerts that are pending or firing</source>
        <translation>Ses alertes pending ou firing</translation>
    </message>
    <message>
        <source>No alert is pending or firing.</source>
        <translation>Aucune alerte n&apos;est pending ou firing.</translation>
    </message>
    <message>
        <source>The alerts that Prometheus servers have sent to it</source>
        <translation>Les alertes que des serveurs Prometheus lui ont envoyées</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Notification log</source>
        <translation>Journal des notifications</translation>
    </message>
    <message>
        <source>Arrived</source>
        <translation>Reçues</translation>
    </message>
    <message>
        <source>The notifications that have arrived here</source>
        <translation>Les notifications arrivées ici</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Expression</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Journal</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>Chiffres</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparer</translation>
    </message>
    <message>
        <source>What happened to each group of alerts, and why a notification was sent or not</source>
        <translation>Ce qu&apos;est devenu chaque groupe d&apos;alertes, et pourquoi une notification est partie ou non</translation>
    </message>
    <message>
        <source>The notifications that it has sent</source>
        <translation>Les notifications qu&apos;il a envoyées</translation>
    </message>
    <message>
        <source>%1 has not sent any notifications yet.</source>
        <translation>%1 n&apos;a pas encore envoyé de notifications.</translation>
    </message>
    <message>
        <source>Its targets, and the result of the last scrape</source>
        <translation>Ses cibles, et le résultat de la dernière collecte</translation>
    </message>
    <message>
        <source>No targets yet. They appear a few seconds after the start.</source>
        <translation>Pas encore de cibles. Elles apparaissent quelques secondes après le démarrage.</translation>
    </message>
    <message>
        <source>Its rules, and the result of the last evaluation</source>
        <translation>Ses règles, et le résultat de la dernière évaluation</translation>
    </message>
    <message>
        <source>Its silences, and when they end</source>
        <translation>Ses silences, et leur fin</translation>
    </message>
    <message>
        <source>The Alertmanagers that it knows, in the order in which they notify</source>
        <translation>Les Alertmanagers qu&apos;il connaît, dans l&apos;ordre où ils notifient</translation>
    </message>
    <message>
        <source>The notifications that were already sent, so that no peer repeats them</source>
        <translation>Les notifications déjà envoyées, pour qu&apos;aucun pair ne les répète</translation>
    </message>
    <message>
        <source>No entries yet. After each notification, the sender adds an entry and shares it with its peers.</source>
        <translation>Pas encore d&apos;entrées. Après chaque notification, l&apos;expéditeur ajoute une entrée et la partage avec ses pairs.</translation>
    </message>
    <message>
        <source>Query it with PromQL</source>
        <translation>Interrogez-le en PromQL</translation>
    </message>
    <message>
        <source>Only the running server can answer queries. Go back to live first.</source>
        <translation>Seul le serveur en marche peut répondre aux requêtes. Revenez d&apos;abord au direct.</translation>
    </message>
    <message>
        <source>Its files and flags, which you can edit</source>
        <translation>Ses fichiers et options, que vous pouvez modifier</translation>
    </message>
    <message>
        <source>This page shows only the current files. Go back to live first.</source>
        <translation>Cette page ne montre que les fichiers actuels. Revenez d&apos;abord au direct.</translation>
    </message>
    <message>
        <source>The log lines of the program</source>
        <translation>Les lignes de journal du programme</translation>
    </message>
    <message>
        <source>How silences spread in the cluster, and what double scraping costs</source>
        <translation>Comment les silences se propagent dans le cluster, et ce que coûte la double collecte</translation>
    </message>
    <message>
        <source>Two nodes side by side, with their differences marked</source>
        <translation>Deux nœuds côte à côte, avec leurs différences marquées</translation>
    </message>
    <message>
        <source>The configuration that it has loaded</source>
        <translation>La configuration qu’il a chargée</translation>
    </message>
    <message>
        <source>No notifications have arrived since this node started.</source>
        <translation>Aucune notification n&apos;est arrivée depuis le démarrage de ce nœud.</translation>
    </message>
    <message>
        <source>%1 has no alerts. Alertmanagers do not share alerts: it only has those that a Prometheus sends to it.</source>
        <translation>%1 n&apos;a aucune alerte. Les Alertmanagers ne partagent pas les alertes&#xa0;: il n&apos;a que celles qu&apos;un Prometheus lui envoie.</translation>
    </message>
</context>
<context>
    <name>KindLabel</name>
    <message>
        <source>Target</source>
        <translation>Cible</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Cibles</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Stockage</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>Stockages</translation>
    </message>
    <message>
        <source>Prometheus</source>
        <translation>Prometheus</translation>
    </message>
    <message>
        <source>Balancer</source>
        <translation>Répartiteur</translation>
    </message>
    <message>
        <source>Balancers</source>
        <translation>Répartiteurs</translation>
    </message>
    <message>
        <source>Alertmanager</source>
        <translation>Alertmanager</translation>
    </message>
    <message>
        <source>Alertmanagers</source>
        <translation>Alertmanagers</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Destinataire</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>Destinataires</translation>
    </message>
    <message>
        <source>Here you set what %1 answers to a scrape, and how fast. It has no configuration files.</source>
        <translation>Réglez ici ce que %1 répond à une collecte, et à quelle vitesse. Il n&apos;a pas de fichiers de configuration.</translation>
    </message>
    <message>
        <source>Here you choose the servers to which %1 distributes requests. It has no configuration files.</source>
        <translation>Choisissez ici les serveurs entre lesquels %1 répartit les requêtes. Il n&apos;a pas de fichiers de configuration.</translation>
    </message>
    <message>
        <source>Here you set what %1 answers to a notification, and how fast. It has no configuration files.</source>
        <translation>Réglez ici ce que %1 répond à une notification, et à quelle vitesse. Il n&apos;a pas de fichiers de configuration.</translation>
    </message>
    <message>
        <source>Model of Kubernetes</source>
        <translation>Modèle de Kubernetes</translation>
    </message>
    <message>
        <source>Kubernetes</source>
        <translation>Kubernetes</translation>
    </message>
    <message>
        <source>Here you set how %1 handles samples from two replicas. It has no file that you can edit.</source>
        <translation>Réglez ici comment %1 traite les mesures de deux réplicas. Il n&apos;a aucun fichier modifiable.</translation>
    </message>
</context>
<context>
    <name>KnownKeys</name>
    <message>
        <source>Changes an alert&apos;s labels before it is sent.</source>
        <translation>Modifie les labels d&apos;une alerte avant son envoi.</translation>
    </message>
    <message>
        <source>http or https.</source>
        <translation>http ou https.</translation>
    </message>
    <message>
        <source>The alert&apos;s name.</source>
        <translation>Le nom de l&apos;alerte.</translation>
    </message>
    <message>
        <source>start_time and end_time.</source>
        <translation>start_time et end_time.</translation>
    </message>
    <message>
        <source>monday:friday</source>
        <translation>monday:friday</translation>
    </message>
    <message>
        <source>january:march</source>
        <translation>january:march</translation>
    </message>
    <message>
        <source>09:00</source>
        <translation>09:00</translation>
    </message>
    <message>
        <source>17:00</source>
        <translation>17:00</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>durée</translation>
    </message>
    <message>
        <source>yes or no</source>
        <translation>oui ou non</translation>
    </message>
    <message>
        <source>number</source>
        <translation>nombre</translation>
    </message>
    <message>
        <source>address</source>
        <translation>adresse</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>label</source>
        <translation>label</translation>
    </message>
    <message>
        <source>labels</source>
        <translation>labels</translation>
    </message>
    <message>
        <source>receiver</source>
        <translation>destinataire</translation>
    </message>
    <message>
        <source>file</source>
        <translation>fichier</translation>
    </message>
    <message>
        <source>action</source>
        <translation>action</translation>
    </message>
    <message>
        <source>block</source>
        <translation>bloc</translation>
    </message>
    <message>
        <source>list</source>
        <translation>liste</translation>
    </message>
    <message>
        <source>text</source>
        <translation>texte</translation>
    </message>
    <message>
        <source>The default settings for all jobs.</source>
        <translation>Les valeurs par défaut de tous les jobs.</translation>
    </message>
    <message>
        <source>Where Prometheus sends its alerts.</source>
        <translation>Où Prometheus envoie ses alertes.</translation>
    </message>
    <message>
        <source>Files with rules. Relative paths start in the folder of this file.</source>
        <translation>Fichiers de règles. Les chemins relatifs partent du dossier de ce fichier.</translation>
    </message>
    <message>
        <source>The jobs, each with the targets that it scrapes.</source>
        <translation>Les jobs, chacun avec ses cibles.</translation>
    </message>
    <message>
        <source>How often targets are scraped. Default: 1m</source>
        <translation>Intervalle entre deux collectes d&apos;une cible. Par défaut : 1m</translation>
    </message>
    <message>
        <source>How long a target may take to answer, at most the interval. Default: 10s</source>
        <translation>Temps de réponse accordé à une cible, au plus l&apos;intervalle. Par défaut : 10s</translation>
    </message>
    <message>
        <source>How often rules are evaluated. Default: 1m</source>
        <translation>Intervalle entre deux évaluations des règles. Par défaut : 1m</translation>
    </message>
    <message>
        <source>Labels added to every alert and to samples sent to a common store. The store needs one that differs between replicas. Remove that one from alerts.</source>
        <translation>Labels ajoutés à chaque alerte et aux échantillons envoyés à un stockage commun. Le stockage en veut un qui distingue les réplicas. Retirez celui-ci des alertes.</translation>
    </message>
    <message>
        <source>All Alertmanagers. Each of them must receive every alert.</source>
        <translation>Tous les Alertmanagers. Chacun doit recevoir chaque alerte.</translation>
    </message>
    <message>
        <source>Fixed addresses, written in this file.</source>
        <translation>Adresses fixes, écrites dans ce fichier.</translation>
    </message>
    <message>
        <source>The part of the path before /api/v2/alerts.</source>
        <translation>La partie du chemin avant /api/v2/alerts.</translation>
    </message>
    <message>
        <source>How long a request may take. Default: 10s</source>
        <translation>Durée maximale d&apos;une requête. Par défaut : 10s</translation>
    </message>
    <message>
        <source>Default: v2</source>
        <translation>Par défaut : v2</translation>
    </message>
    <message>
        <source>Filters and changes the Alertmanagers that were found.</source>
        <translation>Filtre et modifie les Alertmanagers trouvés.</translation>
    </message>
    <message>
        <source>The value of the label job. Each job needs its own name.</source>
        <translation>La valeur du label job. Chaque job a besoin d&apos;un nom propre.</translation>
    </message>
    <message>
        <source>How often these targets are scraped. Default: the value in global</source>
        <translation>Intervalle entre deux collectes de ces cibles. Par défaut : la valeur de global</translation>
    </message>
    <message>
        <source>How long these targets may take to answer. Default: the value in global</source>
        <translation>Temps de réponse accordé à ces cibles. Par défaut : la valeur de global</translation>
    </message>
    <message>
        <source>Default: /metrics</source>
        <translation>Par défaut : /metrics</translation>
    </message>
    <message>
        <source>URL parameters of the request.</source>
        <translation>Paramètres d&apos;URL de la requête.</translation>
    </message>
    <message>
        <source>If true, the target&apos;s own labels win over those of the server.</source>
        <translation>Avec true, les labels de la cible l&apos;emportent sur ceux du serveur.</translation>
    </message>
    <message>
        <source>If true, Prometheus uses the target&apos;s own timestamps.</source>
        <translation>Avec true, Prometheus reprend les horodatages de la cible.</translation>
    </message>
    <message>
        <source>Filters targets and changes their labels before they are scraped.</source>
        <translation>Filtre les cibles et modifie leurs labels avant la collecte.</translation>
    </message>
    <message>
        <source>Filters and changes series before they are stored.</source>
        <translation>Filtre et modifie les séries avant de les stocker.</translation>
    </message>
    <message>
        <source>A scrape with more samples fails. 0 means no limit.</source>
        <translation>Une collecte avec plus d&apos;échantillons échoue. 0 : pas de limite.</translation>
    </message>
    <message>
        <source>HOST:PORT, one per line.</source>
        <translation>HÔTE:PORT, un par ligne.</translation>
    </message>
    <message>
        <source>Labels added to all these targets.</source>
        <translation>Labels ajoutés à toutes ces cibles.</translation>
    </message>
    <message>
        <source>The labels whose values are joined and compared with the regex.</source>
        <translation>Les labels dont les valeurs sont jointes et comparées à regex.</translation>
    </message>
    <message>
        <source>The text between the joined values. Default: ;</source>
        <translation>Le texte entre les valeurs jointes. Par défaut : ;</translation>
    </message>
    <message>
        <source>Must match the joined values completely. Default: (.*)</source>
        <translation>Doit correspondre à toute la valeur jointe. Par défaut : (.*)</translation>
    </message>
    <message>
        <source>The label to write.</source>
        <translation>Le label à écrire.</translation>
    </message>
    <message>
        <source>The value to write. Default: $1</source>
        <translation>La valeur à écrire. Par défaut : $1</translation>
    </message>
    <message>
        <source>The divisor for the action hashmod.</source>
        <translation>Le diviseur de l&apos;action hashmod.</translation>
    </message>
    <message>
        <source>Default: replace</source>
        <translation>Par défaut : replace</translation>
    </message>
    <message>
        <source>Groups of rules. The rules of a group are evaluated in order.</source>
        <translation>Groupes de règles. Les règles d&apos;un groupe sont évaluées dans l&apos;ordre.</translation>
    </message>
    <message>
        <source>Must be unique in this file.</source>
        <translation>Doit être unique dans ce fichier.</translation>
    </message>
    <message>
        <source>How often this group is evaluated. Default: evaluation_interval</source>
        <translation>Intervalle entre deux évaluations de ce groupe. Par défaut : evaluation_interval</translation>
    </message>
    <message>
        <source>A rule with more alerts or series fails. 0 means no limit.</source>
        <translation>Une règle avec plus d&apos;alertes ou de séries échoue. 0 : pas de limite.</translation>
    </message>
    <message>
        <source>The rules, evaluated in this order.</source>
        <translation>Les règles, évaluées dans cet ordre.</translation>
    </message>
    <message>
        <source>The name of the series that stores the result.</source>
        <translation>Le nom de la série qui stocke le résultat.</translation>
    </message>
    <message>
        <source>A PromQL expression. Each series in its result becomes an alert.</source>
        <translation>Une expression PromQL. Chaque série du résultat devient une alerte.</translation>
    </message>
    <message>
        <source>How long the condition must hold before the alert fires. Default: 0s</source>
        <translation>Combien de temps la condition doit durer avant que l&apos;alerte soit firing. Par défaut : 0s</translation>
    </message>
    <message>
        <source>How long the alert keeps firing after the condition has ended.</source>
        <translation>Combien de temps l&apos;alerte reste firing après la fin de la condition.</translation>
    </message>
    <message>
        <source>Labels added to those of the series.</source>
        <translation>Labels ajoutés à ceux de la série.</translation>
    </message>
    <message>
        <source>Texts for people. They do not identify the alert, as labels do.</source>
        <translation>Textes pour les humains. Contrairement aux labels, ils n&apos;identifient pas l&apos;alerte.</translation>
    </message>
    <message>
        <source>The default settings for all receivers.</source>
        <translation>Les valeurs par défaut de tous les destinataires.</translation>
    </message>
    <message>
        <source>The top route. It matches every alert.</source>
        <translation>La route racine. Elle correspond à toutes les alertes.</translation>
    </message>
    <message>
        <source>The receivers that routes can send notifications to.</source>
        <translation>Les destinataires auxquels les routes peuvent envoyer des notifications.</translation>
    </message>
    <message>
        <source>Mutes some alerts while others are firing.</source>
        <translation>Rend muettes certaines alertes tant que d&apos;autres sont firing.</translation>
    </message>
    <message>
        <source>Files with templates for notifications.</source>
        <translation>Fichiers de modèles pour les notifications.</translation>
    </message>
    <message>
        <source>Time intervals that routes can refer to.</source>
        <translation>Périodes auxquelles les routes peuvent se référer.</translation>
    </message>
    <message>
        <source>The old name of time_intervals.</source>
        <translation>L&apos;ancien nom de time_intervals.</translation>
    </message>
    <message>
        <source>Accepted since 0.30. It has no effect here.</source>
        <translation>Accepté depuis 0.30. Sans effet ici.</translation>
    </message>
    <message>
        <source>Accepted since 0.33. It has no effect here.</source>
        <translation>Accepté depuis 0.33. Sans effet ici.</translation>
    </message>
    <message>
        <source>Alerts with the same values for these labels share one notification.</source>
        <translation>Les alertes aux mêmes valeurs pour ces labels partagent une notification.</translation>
    </message>
    <message>
        <source>How long a new group waits for more alerts. Default: the parent&apos;s value, or 30s</source>
        <translation>Combien de temps un nouveau groupe attend d&apos;autres alertes. Par défaut : la valeur de la route parente, sinon 30s</translation>
    </message>
    <message>
        <source>How long a group waits before it notifies of a change. Default: the parent&apos;s value, or 5m</source>
        <translation>Combien de temps un groupe attend avant de notifier un changement. Par défaut : la valeur de la route parente, sinon 5m</translation>
    </message>
    <message>
        <source>When an unchanged notification is sent again. Default: the parent&apos;s value, or 4h</source>
        <translation>Quand une notification inchangée est renvoyée. Par défaut : la valeur de la route parente, sinon 4h</translation>
    </message>
    <message>
        <source>Which alerts this route matches, such as severity=&quot;page&quot;.</source>
        <translation>Les alertes que prend cette route, par exemple severity=&quot;page&quot;.</translation>
    </message>
    <message>
        <source>If true, the next routes are tried, too.</source>
        <translation>Avec true, les routes suivantes sont essayées aussi.</translation>
    </message>
    <message>
        <source>Child routes. The first one that matches takes the alert.</source>
        <translation>Routes enfants. La première qui correspond prend l&apos;alerte.</translation>
    </message>
    <message>
        <source>Time intervals in which no notifications are sent.</source>
        <translation>Périodes sans notifications.</translation>
    </message>
    <message>
        <source>Notifications are sent only in these time intervals.</source>
        <translation>Les notifications ne partent que pendant ces périodes.</translation>
    </message>
    <message>
        <source>Old form of matchers: labels and their values.</source>
        <translation>Ancienne forme des critères : labels et valeurs.</translation>
    </message>
    <message>
        <source>Old form of matchers: labels and regular expressions.</source>
        <translation>Ancienne forme des critères : labels et expressions régulières.</translation>
    </message>
    <message>
        <source>A name for people. Since 0.30.</source>
        <translation>Un nom pour les humains. Depuis 0.30.</translation>
    </message>
    <message>
        <source>The alerts that mute others.</source>
        <translation>Les alertes qui en rendent d&apos;autres muettes.</translation>
    </message>
    <message>
        <source>The alerts that are muted.</source>
        <translation>Les alertes rendues muettes.</translation>
    </message>
    <message>
        <source>Labels that must have the same value in both alerts.</source>
        <translation>Labels qui doivent avoir la même valeur dans les deux alertes.</translation>
    </message>
    <message>
        <source>The name that routes refer to.</source>
        <translation>Le nom auquel les routes se réfèrent.</translation>
    </message>
    <message>
        <source>Labels to find it by in the API. Since 0.33.</source>
        <translation>Labels pour le trouver dans l&apos;API. Depuis 0.33.</translation>
    </message>
    <message>
        <source>The times of this interval. One entry has to match.</source>
        <translation>Les horaires de cette période. Une entrée doit correspondre.</translation>
    </message>
    <message>
        <source>1:7, or -1 for the last day.</source>
        <translation>1:7, ou -1 pour le dernier jour.</translation>
    </message>
    <message>
        <source>A time zone such as Europe/Berlin. Default: UTC</source>
        <translation>Un fuseau horaire comme Europe/Berlin. Par défaut : UTC</translation>
    </message>
    <message>
        <source>Sends notifications by %1.</source>
        <translation>Envoie les notifications par %1.</translation>
    </message>
    <message>
        <source>The receiver of the notifications. Default: the parent&apos;s receiver</source>
        <translation>Le destinataire des notifications. Par défaut : celui de la route parente</translation>
    </message>
</context>
<context>
    <name>LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Langue</translation>
    </message>
    <message>
        <source>Restart HA Lab to see the new language.</source>
        <translation>Redémarrez HA Lab pour voir la nouvelle langue.</translation>
    </message>
    <message>
        <source>&amp;System language</source>
        <translation>Langue du &amp;système</translation>
    </message>
    <message>
        <source>The translations were made by a language model</source>
        <translation>Les traductions ont été faites par un modèle de langage</translation>
    </message>
</context>
<context>
    <name>LayerText</name>
    <message>
        <source>scrapes</source>
        <translation>collectes</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>gossip</translation>
    </message>
    <message>
        <source>alerts</source>
        <translation>alertes</translation>
    </message>
    <message>
        <source>notifications</source>
        <translation>notifications</translation>
    </message>
    <message>
        <source>Show %1</source>
        <translation>Afficher : %1</translation>
    </message>
</context>
<context>
    <name>LintList</name>
    <message>
        <source>%1, flags</source>
        <translation>%1, options</translation>
    </message>
    <message>
        <source>%1, %2, line %3</source>
        <translation>%1, %2, ligne %3</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>Linted</name>
    <message>
        <source>%1 cannot load this file. Correct the error first.</source>
        <translation>%1 ne peut pas charger ce fichier. Corrigez d&apos;abord l&apos;erreur.</translation>
    </message>
    <message>
        <source>%1 cannot start with these flags. Correct them first.</source>
        <translation>%1 ne peut pas démarrer avec ces options. Corrigez-les d&apos;abord.</translation>
    </message>
</context>
<context>
    <name>MessageAnimator</name>
    <message>
        <source>silence</source>
        <translation>silence</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>entrée du journal</translation>
    </message>
    <message>
        <source>notification</source>
        <translation>notification</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>fini</translation>
    </message>
</context>
<context>
    <name>MissingLetters</name>
    <message>
        <source>HA Lab has no font for some of these characters, so you see boxes. It keeps your name as you typed it.</source>
        <translation>HA Lab n&apos;a pas de police pour certains de ces caractères, vous voyez donc des cases. Votre nom est conservé tel que vous l&apos;avez saisi.</translation>
    </message>
</context>
<context>
    <name>NodeComparison</name>
    <message>
        <source>missing</source>
        <translation>manque</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>pas de réponse</translation>
    </message>
    <message>
        <source>%1 differs: %2 on %3, %4 on %5</source>
        <translation>%1 diffère : %2 sur %3, %4 sur %5</translation>
    </message>
    <message>
        <source>%1: %2 on %3, %4 on %5</source>
        <translation>%1 : %2 sur %3, %4 sur %5</translation>
    </message>
</context>
<context>
    <name>NowAndNext</name>
    <message>
        <source>Break</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>jusqu’à %1</translation>
    </message>
    <message>
        <source>%1, %2 min over time</source>
        <translation>%1, %2 min de retard</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Next: %1, %2</source>
        <translation>Ensuite : %1, %2</translation>
    </message>
    <message>
        <source>starts at %1</source>
        <translation>commence à %1</translation>
    </message>
</context>
<context>
    <name>OwnClusters</name>
    <message>
        <source>Not saved: %1</source>
        <translation>Non enregistré : %1</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>Choose an empty folder for this cluster</source>
        <translation>Choisissez un dossier vide pour ce cluster</translation>
    </message>
    <message>
        <source>%1 already contains other files. Choose an empty folder.</source>
        <translation>%1 contient déjà d&apos;autres fichiers. Choisissez un dossier vide.</translation>
    </message>
    <message>
        <source>Replace the lab in this folder?</source>
        <translation>Remplacer le lab de ce dossier ?</translation>
    </message>
    <message>
        <source>%1 already contains a lab. Saving replaces its lab.yaml and its configuration files.</source>
        <translation>%1 contient déjà un lab. L&apos;enregistrement remplace son lab.yaml et ses fichiers de configuration.</translation>
    </message>
    <message>
        <source>The cluster is in your downloads, as one .zip, and in the list of recent clusters.</source>
        <translation>Le cluster est dans vos téléchargements, en une archive .zip, et dans la liste des clusters récents.</translation>
    </message>
    <message>
        <source>The cluster is saved in the folder “%1”. Open it again from the list of recent clusters, or with: halab %2</source>
        <translation>Le cluster est enregistré dans le dossier « %1 ». Rouvrez-le depuis la liste des clusters récents, ou avec : halab %2</translation>
    </message>
</context>
<context>
    <name>OwnFiles</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 et %2 autres</translation>
    </message>
    <message>
        <source>Open the lab %1</source>
        <translation>Ouvrir le lab %1</translation>
    </message>
    <message>
        <source>Open the folder %1</source>
        <translation>Ouvrir le dossier %1</translation>
    </message>
    <message>
        <source>Open %1 and %2 more</source>
        <translation>Ouvrir %1 et %2 autres</translation>
    </message>
    <message>
        <source>%1 Prometheus</source>
        <translation>%1 Prometheus</translation>
    </message>
    <message>
        <source>1 Alertmanager</source>
        <translation>1 Alertmanager</translation>
    </message>
    <message>
        <source>%1 Alertmanagers</source>
        <translation>%1 Alertmanagers</translation>
    </message>
    <message>
        <source>Open %1 and the files that it refers to</source>
        <translation>Ouvrir %1 et les fichiers auxquels il renvoie</translation>
    </message>
    <message>
        <source>Open the files in %1</source>
        <translation>Ouvrir les fichiers de %1</translation>
    </message>
</context>
<context>
    <name>PackedCourse</name>
    <message>
        <source>This course is damaged, and no points are reported. Ask its author to pack it again.</source>
        <translation>Ce cours est endommagé, et aucun point n’est transmis. Demandez à son auteur de recréer le paquet.</translation>
    </message>
    <message>
        <source>HA Lab cannot read the progress that the learning platform has kept. The exercises start again. Your score and status on the platform stay.</source>
        <translation>HA Lab ne peut pas lire la progression conservée par la plateforme de formation. Les exercices recommencent. Votre score et votre statut sur la plateforme sont conservés.</translation>
    </message>
</context>
<context>
    <name>PageFolder</name>
    <message>
        <source>%1 has no index.html.</source>
        <translation>%1 ne contient pas de fichier index.html.</translation>
    </message>
    <message>
        <source>The web app in %1 is not HA Lab.</source>
        <translation>L’application web dans %1 n’est pas HA Lab.</translation>
    </message>
    <message>
        <source>The web app in %1 is incomplete: %2 is missing or damaged.</source>
        <translation>L’application web dans %1 est incomplète&#xa0;: %2 manque ou est endommagé.</translation>
    </message>
    <message>
        <source>This installation has no web app. In the source folder, the command web/build.sh builds it. Or unpack halab-VERSION-web.tar.gz, from Releases on the site where you got HA Lab.</source>
        <translation>Cette installation n’a pas d’application web. Dans le dossier des sources, la commande web/build.sh la construit. Ou décompressez halab-VERSION-web.tar.gz, sous Releases sur le site où vous avez obtenu HA Lab.</translation>
    </message>
</context>
<context>
    <name>PasteText</name>
    <message>
        <source>Open a link</source>
        <translation>Ouvrir un lien</translation>
    </message>
    <message>
        <source>Paste a link of HA Lab. Line breaks in it do no harm.</source>
        <translation>Collez un lien de HA Lab. Les retours à la ligne ne gênent pas.</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>Lien</translation>
    </message>
    <message>
        <source>Choose a &amp;file…</source>
        <translation>Choisir un &amp;fichier…</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>&amp;Ouvrir</translation>
    </message>
    <message>
        <source>Links (*.halablink);;All files (*)</source>
        <translation>Liens (*.halablink);;Tous les fichiers (*)</translation>
    </message>
</context>
<context>
    <name>PdfPages</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
</context>
<context>
    <name>PlainSentence</name>
    <message>
        <source>A list is expected here. Start each item with a dash and a space.</source>
        <translation>Une liste est attendue ici. Commencez chaque élément par un tiret et une espace.</translation>
    </message>
    <message>
        <source>A list is expected here, not one value. Start each item with a dash and a space.</source>
        <translation>Une liste est attendue ici, pas une seule valeur. Commencez chaque élément par un tiret et une espace.</translation>
    </message>
    <message>
        <source>Keys are expected here, not a list. Remove the dash or the brackets.</source>
        <translation>Des clés sont attendues ici, pas une liste. Retirez le tiret ou les crochets.</translation>
    </message>
    <message>
        <source>Keys are expected here. Write each as “key: value”, with a space after the colon.</source>
        <translation>Des clés sont attendues ici. Écrivez chacune sous la forme « key: value », avec une espace après le deux-points.</translation>
    </message>
    <message>
        <source>One value is expected here, not a list.</source>
        <translation>Une seule valeur est attendue ici, pas une liste.</translation>
    </message>
    <message>
        <source>One value is expected here, not keys. If it contains “: ” or “{”, put it in quotes.</source>
        <translation>Une seule valeur est attendue ici, pas des clés. Si elle contient un deux-points ou une accolade, mettez-la entre guillemets.</translation>
    </message>
    <message>
        <source>A whole number is expected here.</source>
        <translation>Un nombre entier est attendu ici.</translation>
    </message>
    <message>
        <source>A number is expected here.</source>
        <translation>Un nombre est attendu ici.</translation>
    </message>
    <message>
        <source>Write true or false here.</source>
        <translation>Écrivez ici true ou false.</translation>
    </message>
    <message>
        <source>Write a duration as a whole number and a unit: 30s, 5m or 1h30m.</source>
        <translation>Écrivez une durée avec un nombre entier et une unité : 30s, 5m ou 1h30m.</translation>
    </message>
    <message>
        <source>There is no key %1 here. Check its spelling and its indentation.</source>
        <translation>Il n&apos;y a pas de clé %1 ici. Vérifiez son orthographe et son indentation.</translation>
    </message>
    <message>
        <source>The key %1 is written twice at the same level. Keep only one.</source>
        <translation>La clé %1 figure deux fois au même niveau. N&apos;en gardez qu&apos;une.</translation>
    </message>
    <message>
        <source>Indent with spaces, not with tabs.</source>
        <translation>Indentez avec des espaces, pas avec des tabulations.</translation>
    </message>
    <message>
        <source>Indent with spaces, not with tabs. Put a value that starts with @ or % in quotes.</source>
        <translation>Indentez avec des espaces, pas avec des tabulations. Mettez entre guillemets une valeur qui commence par @ ou %.</translation>
    </message>
    <message>
        <source>A closing %1 or a comma is missing, here or nearby.</source>
        <translation>Il manque un %1 fermant ou une virgule, ici ou à proximité.</translation>
    </message>
    <message>
        <source>A quotation mark is opened, but never closed.</source>
        <translation>Un guillemet est ouvert, mais jamais fermé.</translation>
    </message>
    <message>
        <source>A line here or nearby does not fit the lines above it. Check indentation and dashes.</source>
        <translation>Ici ou à proximité, une ligne ne s&apos;accorde pas avec celles du dessus. Vérifiez l&apos;indentation et les tirets.</translation>
    </message>
    <message>
        <source>No key can start here. Check the indentation, and the colon in the line above.</source>
        <translation>Aucune clé ne peut commencer ici. Vérifiez l&apos;indentation et le deux-points de la ligne précédente.</translation>
    </message>
    <message>
        <source>No list can start here. Put the dash on a new line.</source>
        <translation>Aucune liste ne peut commencer ici. Placez le tiret sur une nouvelle ligne.</translation>
    </message>
    <message>
        <source>--%1 is in the list twice. Keep only one row.</source>
        <translation>--%1 figure deux fois dans la liste. Ne gardez qu&apos;une ligne.</translation>
    </message>
    <message>
        <source>%1 needs a value.</source>
        <translation>%1 a besoin d&apos;une valeur.</translation>
    </message>
    <message>
        <source>Here or above, a key lacks its colon, or a colon or dash lacks the space after it.</source>
        <translation>Ici ou plus haut, il manque un deux-points après une clé, ou une espace après un deux-points ou un tiret.</translation>
    </message>
</context>
<context>
    <name>PodHistory</name>
    <message>
        <source>down</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>démarre</translation>
    </message>
    <message>
        <source>hangs</source>
        <translation>bloqué</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>prêt</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>pas prêt</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>outage: %1</source>
        <translation>panne&#xa0;: %1</translation>
    </message>
    <message>
        <source>failed probe</source>
        <translation>sonde en échec</translation>
    </message>
    <message>
        <source>outage</source>
        <translation>panne</translation>
    </message>
    <message>
        <source>eviction refused</source>
        <translation>éviction refusée</translation>
    </message>
    <message>
        <source>refused</source>
        <comment>an eviction</comment>
        <translation>refusée</translation>
    </message>
</context>
<context>
    <name>ProjectorContent</name>
    <message>
        <source>… %1 identical lines</source>
        <translation>… %1 lignes identiques</translation>
    </message>
    <message>
        <source>no position in the cluster yet</source>
        <translation>pas encore de position dans le cluster</translation>
    </message>
    <message>
        <source>position %1 in the cluster</source>
        <translation>position %1 dans le cluster</translation>
    </message>
    <message>
        <source>1 alert firing</source>
        <translation>1 alerte firing</translation>
    </message>
    <message>
        <source>%1 alerts firing</source>
        <translation>%1 alertes firing</translation>
    </message>
    <message>
        <source>1 active silence</source>
        <translation>1 silence actif</translation>
    </message>
    <message>
        <source>%1 active silences</source>
        <translation>%1 silences actifs</translation>
    </message>
    <message>
        <source>sent 1 notification</source>
        <translation>a envoyé 1 notification</translation>
    </message>
    <message>
        <source>sent %1 notifications</source>
        <translation>a envoyé %1 notifications</translation>
    </message>
    <message>
        <source>1 alert pending</source>
        <translation>1 alerte pending</translation>
    </message>
    <message>
        <source>%1 alerts pending</source>
        <translation>%1 alertes pending</translation>
    </message>
    <message>
        <source>received 1 notification</source>
        <translation>a reçu 1 notification</translation>
    </message>
    <message>
        <source>received %1 notifications</source>
        <translation>a reçu %1 notifications</translation>
    </message>
    <message>
        <source>The picture</source>
        <translation>L’image</translation>
    </message>
    <message>
        <source>The story of this step</source>
        <translation>Le déroulement de cette étape</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 et %2</translation>
    </message>
    <message>
        <source>Configuration: %1</source>
        <translation>Configuration : %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 members</source>
        <translation>membres vus : %1 sur %2</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>beginner</source>
        <translation>débutant</translation>
    </message>
    <message>
        <source>operator</source>
        <translation>exploitation</translation>
    </message>
    <message>
        <source>expert</source>
        <translation>expert</translation>
    </message>
    <message>
        <source>More exercises</source>
        <translation>Autres exercices</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Tous les exercices</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Pas maintenant</translation>
    </message>
    <message>
        <source>C%1</source>
        <comment>short for challenge 1</comment>
        <translation>D%1</translation>
    </message>
</context>
<context>
    <name>ReadOnly</name>
    <message>
        <source>HA Lab only reads from running servers</source>
        <translation>HA Lab ne fait que lire les serveurs en production</translation>
    </message>
</context>
<context>
    <name>RecentClusters</name>
    <message>
        <source>a saved cluster</source>
        <translation>un cluster enregistré</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>aujourd&apos;hui, %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>hier</translation>
    </message>
</context>
<context>
    <name>RecordingFiles</name>
    <message>
        <source>Save the recording</source>
        <translation>Sauvegarder l&apos;enregistrement</translation>
    </message>
    <message>
        <source>Recordings (*.halab)</source>
        <translation>Enregistrements (*.halab)</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Web page, one file (*.html)</source>
        <translation>Page web, un seul fichier (*.html)</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>Enregistrer le rapport</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Impossible d&apos;enregistrer le fichier : %1</translation>
    </message>
    <message>
        <source>The recording is saved. To watch it on any machine, choose File, Open a recording, or run halab %1.</source>
        <translation>L&apos;enregistrement est sauvegardé. Pour le revoir sur n&apos;importe quelle machine : Fichier, Ouvrir un enregistrement, ou halab %1.</translation>
    </message>
    <message>
        <source>The report is saved in %1.</source>
        <translation>Le rapport est enregistré dans %1.</translation>
    </message>
    <message>
        <source>Could not create the report: %1</source>
        <translation>Impossible de créer le rapport : %1</translation>
    </message>
    <message>
        <source>the program that creates it stopped unexpectedly</source>
        <translation>le programme qui le crée s&apos;est arrêté de façon inattendue</translation>
    </message>
    <message>
        <source>%1 is in your downloads.</source>
        <translation>%1 est dans vos téléchargements.</translation>
    </message>
    <message>
        <source>These characters would be boxes or gaps in the PDF</source>
        <translation>Ces caractères seraient des cases ou des blancs dans le PDF</translation>
    </message>
    <message>
        <source>%1

HA Lab has no font that can print them. A report as a web page keeps them.</source>
        <translation>%1

HA Lab n&apos;a pas de police capable de les imprimer. Un rapport sous forme de page web les conserve.</translation>
    </message>
    <message>
        <source>Save anyway</source>
        <translation>Enregistrer quand même</translation>
    </message>
</context>
<context>
    <name>RemoteWriteHistory</name>
    <message>
        <source>keeps only %1</source>
        <translation>ne garde que %1</translation>
    </message>
    <message>
        <source>%1 drops its samples</source>
        <translation>%1 ignore ses valeurs</translation>
    </message>
    <message>
        <source>%1 refuses its samples</source>
        <translation>%1 refuse ses valeurs</translation>
    </message>
    <message>
        <source>samples wait for %1</source>
        <translation>en attente de %1</translation>
    </message>
    <message>
        <source>%1 accepts its samples</source>
        <translation>%1 accepte ses valeurs</translation>
    </message>
</context>
<context>
    <name>ResultText</name>
    <message>
        <source>−%1  %2 (%3)</source>
        <translation>−%1  %2 (%3)</translation>
    </message>
    <message>
        <source>−%1  %2: %3</source>
        <translation>−%1  %2 : %3</translation>
    </message>
    <message>
        <source>solved by the lab</source>
        <translation>résolu par le lab</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>passé</translation>
    </message>
    <message>
        <source>not passed</source>
        <translation>non réussi</translation>
    </message>
    <message>
        <source>not on the first try</source>
        <translation>pas au premier essai</translation>
    </message>
    <message>
        <source>right on the second try</source>
        <translation>juste au deuxième essai</translation>
    </message>
    <message>
        <source>right after %1 wrong answers</source>
        <translation>juste après %1 mauvaises réponses</translation>
    </message>
    <message>
        <source>Passed: %1 of %2 points</source>
        <translation>Réussi : %1 points sur %2</translation>
    </message>
    <message>
        <source>Finished: %1 of %2 points</source>
        <translation>Terminé : %1 points sur %2</translation>
    </message>
    <message>
        <source>You need %1 points to pass</source>
        <translation>Il vous faut %1 points pour réussir</translation>
    </message>
    <message>
        <source>−%1  hints</source>
        <translation>−%1  indices</translation>
    </message>
</context>
<context>
    <name>RunDivergence</name>
    <message>
        <source>“%1” and “%2” are the same so far.</source>
        <translation>« %1 » et « %2 » sont identiques jusqu&apos;ici.</translation>
    </message>
    <message>
        <source>“%1” and “%2” are the same until %3.</source>
        <translation>« %1 » et « %2 » sont identiques jusqu&apos;à %3.</translation>
    </message>
    <message>
        <source>After that, the same events happen at different times.</source>
        <translation>Ensuite, les mêmes événements se produisent à d&apos;autres moments.</translation>
    </message>
    <message>
        <source>Then this happens only in “%1”: %2.</source>
        <translation>Ensuite, ceci n&apos;arrive que dans « %1 » : %2.</translation>
    </message>
</context>
<context>
    <name>RunReportHtmlWriter</name>
    <message>
        <source>Summary</source>
        <translation>Résumé</translation>
    </message>
    <message>
        <source>Right predictions: %1 of %2</source>
        <translation>Prédictions justes : %1 sur %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>%1 timing</source>
        <translation>durées : %1</translation>
    </message>
    <message>
        <source>real sockets</source>
        <translation>vraies sockets</translation>
    </message>
    <message>
        <source>real programs</source>
        <translation>vrais programmes</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simulé</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>graine %1</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>Not finished. So far: %1</source>
        <translation>Non terminé. Jusqu&apos;ici : %1</translation>
    </message>
    <message>
        <source>Passed with %1</source>
        <translation>Réussi avec %1</translation>
    </message>
    <message>
        <source>Finished with %1</source>
        <translation>Terminé avec %1</translation>
    </message>
    <message>
        <source>This run was saved by another version of HA Lab, which gave it a different result.</source>
        <translation>Cette exécution a été enregistrée avec une autre version de HA Lab, qui l&apos;avait évaluée autrement.</translation>
    </message>
    <message>
        <source>not started yet</source>
        <translation>pas encore commencé</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>Indices</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ce qui s&apos;est passé</translation>
    </message>
    <message>
        <source>Questions and answers</source>
        <translation>Questions et réponses</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Question</translation>
    </message>
    <message>
        <source>Answer given</source>
        <translation>Réponse donnée</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>none</source>
        <translation>aucun</translation>
    </message>
    <message>
        <source>Actions and events</source>
        <translation>Actions et événements</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>et %1 de plus</translation>
    </message>
    <message>
        <source>Wrong attempts</source>
        <translation>Essais ratés</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Points</translation>
    </message>
    <message>
        <source>The lab did this step.</source>
        <translation>Le lab a fait cette étape.</translation>
    </message>
    <message>
        <source>This step was skipped.</source>
        <translation>Cette étape a été passée.</translation>
    </message>
    <message>
        <source>Wrong answers before: %1</source>
        <translation>Mauvaises réponses avant : %1</translation>
    </message>
</context>
<context>
    <name>SampleHistory</name>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>no samples for %1</source>
        <translation>aucun échantillon pendant %1</translation>
    </message>
    <message>
        <source>samples of %1</source>
        <translation>échantillons de %1</translation>
    </message>
    <message>
        <source>sample</source>
        <translation>échantillon</translation>
    </message>
    <message>
        <source>merged series</source>
        <translation>série fusionnée</translation>
    </message>
    <message>
        <source>in the store</source>
        <translation>dans le stockage</translation>
    </message>
    <message>
        <source>waits to be sent</source>
        <translation>attend d&apos;être envoyé</translation>
    </message>
    <message>
        <source>dropped or never sent</source>
        <translation>rejeté ou jamais envoyé</translation>
    </message>
    <message>
        <source>failed scrape</source>
        <translation>collecte échouée</translation>
    </message>
</context>
<context>
    <name>SceneCardText</name>
    <message>
        <source>starting</source>
        <translation>démarre</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>s&apos;arrête</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêté</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>planté</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>figé</translation>
    </message>
    <message>
        <source>did not start</source>
        <translation>n&apos;a pas démarré</translation>
    </message>
    <message>
        <source>silence ended</source>
        <translation>silence terminé</translation>
    </message>
    <message>
        <source>has the silence</source>
        <translation>a le silence</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>pas prêt</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>position %1</translation>
    </message>
    <message>
        <source>running</source>
        <translation>en marche</translation>
    </message>
    <message>
        <source>has found a peer</source>
        <translation>a trouvé un pair</translation>
    </message>
    <message>
        <source>has lost a peer</source>
        <translation>a perdu un pair</translation>
    </message>
    <message>
        <source>sees %1 of %2 members</source>
        <translation>voit %1 membres sur %2</translation>
    </message>
    <message>
        <source>no silence</source>
        <translation>aucun silence</translation>
    </message>
    <message>
        <source>has no alert</source>
        <translation>n’a aucune alerte</translation>
    </message>
    <message>
        <source>does not have this alert</source>
        <translation>n’a pas cette alerte</translation>
    </message>
</context>
<context>
    <name>ScrapeCost</name>
    <message>
        <source>%1 B/s</source>
        <translation>%1 o/s</translation>
    </message>
    <message>
        <source>%1 kB/s</source>
        <translation>%1 ko/s</translation>
    </message>
    <message>
        <source>%1 MB/s</source>
        <translation>%1 Mo/s</translation>
    </message>
    <message>
        <source>none</source>
        <translation>aucun</translation>
    </message>
    <message>
        <source>two</source>
        <translation>deux</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>tous les %1</translation>
    </message>
    <message>
        <source>one server</source>
        <translation>un serveur</translation>
    </message>
    <message>
        <source>%1: one server %2, %3 %4</source>
        <translation>%1 : un serveur %2, %3 %4</translation>
    </message>
    <message>
        <source>read from targets</source>
        <translation>lus sur les cibles</translation>
    </message>
    <message>
        <source>different series</source>
        <translation>séries distinctes</translation>
    </message>
    <message>
        <source>gap in the graph</source>
        <translation>trou dans le graphique</translation>
    </message>
    <message>
        <source>Twice the work</source>
        <translation>Deux fois le travail</translation>
    </message>
    <message>
        <source>%1 times the work</source>
        <translation>%1 fois le travail</translation>
    </message>
    <message>
        <source>two (estimate)</source>
        <translation>deux (estimés)</translation>
    </message>
    <message>
        <source>samples per second</source>
        <translation>échantillons par seconde</translation>
    </message>
    <message>
        <source>seconds since the lab started</source>
        <translation>secondes depuis le début du lab</translation>
    </message>
    <message>
        <source>%1, samples per second</source>
        <translation>%1, échantillons par seconde</translation>
    </message>
    <message>
        <source>A second server would scrape the same series again. In return, graphs would continue while one server is down.</source>
        <translation>Un second serveur collecterait les mêmes séries une fois de plus. En échange, les graphiques continueraient pendant la panne d&apos;un serveur.</translation>
    </message>
    <message>
        <source>no additional series</source>
        <translation>aucune série supplémentaire</translation>
    </message>
    <message>
        <source>%1 additional series</source>
        <translation>%1 séries supplémentaires</translation>
    </message>
    <message>
        <source>While all servers were down, no samples were stored.</source>
        <translation>Pendant la panne de tous les serveurs, aucun échantillon n&apos;a été stocké.</translation>
    </message>
    <message>
        <source>In return, the graph has no gap.</source>
        <translation>En échange, le graphique n&apos;a pas de trou.</translation>
    </message>
    <message>
        <source>In return, the graph continues while one server is down.</source>
        <translation>En échange, le graphique continue pendant la panne d&apos;un serveur.</translation>
    </message>
</context>
<context>
    <name>SeatView</name>
    <message>
        <source>stuck for %1 min</source>
        <translation>bloqué depuis %1 min</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>paused by you</source>
        <translation>suspendu par vous</translation>
    </message>
    <message>
        <source>another exercise</source>
        <translation>un autre exercice</translation>
    </message>
    <message>
        <source>seat %1</source>
        <translation>place %1</translation>
    </message>
    <message>
        <source>step %1 of %2</source>
        <translation>étape %1 sur %2</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 points</translation>
    </message>
    <message>
        <source>starting…</source>
        <translation>démarrage…</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>étape %1</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>A rejoint la classe</translation>
    </message>
    <message>
        <source>Answered “%1”: right</source>
        <translation>A répondu « %1 » : correct</translation>
    </message>
    <message>
        <source>Predicted “%1”</source>
        <translation>A prédit « %1 »</translation>
    </message>
    <message>
        <source>Answered “%1”: wrong</source>
        <translation>A répondu « %1 » : faux</translation>
    </message>
    <message>
        <source>Finished the exercise</source>
        <translation>A terminé l&apos;exercice</translation>
    </message>
    <message>
        <source>offline for %1 min</source>
        <translation>hors ligne depuis %1 min</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>hors ligne</translation>
    </message>
    <message>
        <source>Lost the connection</source>
        <translation>A perdu la connexion</translation>
    </message>
    <message>
        <source>Reconnected</source>
        <translation>S&apos;est reconnecté</translation>
    </message>
    <message>
        <source>Started step %1: %2</source>
        <translation>A commencé l&apos;étape %1 : %2</translation>
    </message>
    <message>
        <source>Used a hint</source>
        <translation>A utilisé un indice</translation>
    </message>
    <message>
        <source>done, offline</source>
        <translation>terminé, hors ligne</translation>
    </message>
    <message>
        <source>has not opened it</source>
        <translation>ne l’a pas ouvert</translation>
    </message>
    <message>
        <source>does not have this exercise</source>
        <translation>n’a pas cet exercice</translation>
    </message>
    <message>
        <source>could not load this exercise</source>
        <translation>n’a pas pu charger l’exercice</translation>
    </message>
    <message>
        <source>older HA Lab, cannot receive it</source>
        <translation>ancien HA Lab, ne peut pas le recevoir</translation>
    </message>
    <message>
        <source>has not agreed to open it</source>
        <translation>n’a pas accepté de l’ouvrir</translation>
    </message>
    <message>
        <source>is still loading it</source>
        <translation>le charge encore</translation>
    </message>
    <message>
        <source>no reason is known</source>
        <translation>raison inconnue</translation>
    </message>
    <message>
        <source>older HA Lab, may not have it</source>
        <translation>ancien HA Lab, ne l’a peut-être pas</translation>
    </message>
    <message>
        <source>now: %1</source>
        <translation>maintenant : %1</translation>
    </message>
    <message>
        <source>You sent a hint: %1</source>
        <translation>Vous avez envoyé un indice : %1</translation>
    </message>
</context>
<context>
    <name>SentCards</name>
    <message>
        <source>group %1, at %2</source>
        <translation>groupe %1, à %2</translation>
    </message>
    <message>
        <source>, attempt %1</source>
        <translation>, essai %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échoué</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 octets</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>accepté</translation>
    </message>
    <message>
        <source>same content as the next attempt</source>
        <translation>même contenu que l&apos;essai suivant</translation>
    </message>
    <message>
        <source>Copy the notification for %1</source>
        <translation>Copier la notification pour %1</translation>
    </message>
</context>
<context>
    <name>SequenceItems</name>
    <message>
        <source>no answer</source>
        <translation>pas de réponse</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>entrée du journal</translation>
    </message>
    <message>
        <source>silence</source>
        <translation>silence</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>%1 perdu</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>pending</translation>
    </message>
    <message>
        <source>group waits</source>
        <translation>le groupe attend</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>attend</translation>
    </message>
    <message>
        <source>sent: no log entry found</source>
        <translation>envoyé : aucune entrée dans le journal</translation>
    </message>
    <message>
        <source>link %1</source>
        <comment>cut by you</comment>
        <translation>liaison %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échoué</translation>
    </message>
</context>
<context>
    <name>Shapes</name>
    <message>
        <source>The 0 is its position in the cluster. The Alertmanager at position 0 sends at once.</source>
        <translation>Le 0 est sa position dans le cluster. L&apos;Alertmanager à la position 0 envoie tout de suite.</translation>
    </message>
    <message>
        <source>The %1 is its position in the cluster. It waits %1 × --cluster.peer-timeout and then sends, unless a peer has already sent the notification.</source>
        <translation>Le %1 est sa position dans le cluster. Il attend %1 × --cluster.peer-timeout, puis envoie, sauf si un pair a déjà envoyé la notification.</translation>
    </message>
</context>
<context>
    <name>SlidesText</name>
    <message>
        <source>Could not save the slides: %1</source>
        <translation>Impossible d&apos;enregistrer les diapositives&#xa0;: %1</translation>
    </message>
    <message>
        <source>Saved %1 slides as %2.</source>
        <translation>%1 diapositives enregistrées dans %2.</translation>
    </message>
    <message>
        <source>Save as slides</source>
        <translation>Enregistrer en diapositives</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>The lab plays its demo for the slides…</source>
        <translation>Le lab joue sa démo pour les diapositives…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Making the slides: %1 %</source>
        <translation>Création des diapositives&#xa0;: %1 %</translation>
    </message>
    <message>
        <source>No font can print %1, so the PDF has boxes or gaps.</source>
        <translation>Aucune police ne peut imprimer %1, le PDF contient donc des cases ou des vides.</translation>
    </message>
    <message>
        <source>Save “%1” as slides</source>
        <translation>Enregistrer «&#xa0;%1&#xa0;» en diapositives</translation>
    </message>
    <message>
        <source>The PDF can have the speaker&apos;s notes below each slide, including those that you wrote.</source>
        <translation>Le PDF peut afficher les notes sous chaque diapositive, y compris les vôtres.</translation>
    </message>
    <message>
        <source>Slides only</source>
        <translation>Diapositives seules</translation>
    </message>
    <message>
        <source>With notes</source>
        <translation>Avec les notes</translation>
    </message>
</context>
<context>
    <name>SpreadFigure</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 à %2</translation>
    </message>
    <message>
        <source>%1 or more</source>
        <translation>%1 ou plus</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 de plus</translation>
    </message>
    <message>
        <source>after</source>
        <translation>après</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>secondes</translation>
    </message>
    <message>
        <source>expected from</source>
        <translation>attendu à partir de</translation>
    </message>
    <message>
        <source>expected to</source>
        <translation>attendu jusqu&apos;à</translation>
    </message>
    <message>
        <source>%1 is disconnected.</source>
        <translation>%1 est déconnecté.</translation>
    </message>
    <message>
        <source>%1 are disconnected.</source>
        <translation>%1 sont déconnectés.</translation>
    </message>
    <message>
        <source>%1 has not received it.</source>
        <translation>%1 ne l&apos;a pas encore.</translation>
    </message>
    <message>
        <source>%1 have not received it.</source>
        <translation>%1 ne l&apos;ont pas encore.</translation>
    </message>
    <message>
        <source>no reliable estimate</source>
        <translation>pas d&apos;estimation fiable</translation>
    </message>
    <message>
        <source>The Alertmanagers gossip with different settings. Compare their flags.</source>
        <translation>Les Alertmanagers ont des réglages de gossip différents. Comparez leurs options.</translation>
    </message>
    <message>
        <source>There is only one Alertmanager, so it did not have to spread.</source>
        <translation>Il n&apos;y a qu&apos;un Alertmanager, il n&apos;y avait donc rien à propager.</translation>
    </message>
    <message>
        <source>No other Alertmanager was running when it was created.</source>
        <translation>Aucun autre Alertmanager ne tournait à ce moment.</translation>
    </message>
    <message>
        <source>Both had it after %1 (expected: %2).</source>
        <translation>Les deux l&apos;avaient après %1 (attendu : %2).</translation>
    </message>
    <message>
        <source>All %3 had it after %1 (expected: %2).</source>
        <translation>Tous les %3 l&apos;avaient après %1 (attendu : %2).</translation>
    </message>
    <message>
        <source>At that time, %1 of %2 had it.</source>
        <translation>À ce moment, %1 sur %2 l&apos;avaient.</translation>
    </message>
    <message>
        <source>%1 of %2 have it.</source>
        <translation>%1 sur %2 l&apos;ont.</translation>
    </message>
    <message>
        <source>%1 joined later and received it then.</source>
        <translation>%1 a rejoint plus tard et en a alors reçu une copie.</translation>
    </message>
    <message>
        <source>have it</source>
        <translation>nombre</translation>
    </message>
    <message>
        <source>received by</source>
        <translation>reçu par</translation>
    </message>
    <message>
        <source>%1, created here</source>
        <translation>%1, créé ici</translation>
    </message>
    <message>
        <source>created</source>
        <translation>créé</translation>
    </message>
    <message>
        <source>%1 had it after %2: %3</source>
        <translation>%1 l&apos;avaient après %2 : %3</translation>
    </message>
    <message>
        <source>Alertmanagers that have it</source>
        <translation>nombre d&apos;Alertmanagers</translation>
    </message>
    <message>
        <source>Each one usually sends it to the other within %1.</source>
        <translation>Chacun l&apos;envoie d&apos;ordinaire à l&apos;autre en moins de %1.</translation>
    </message>
    <message>
        <source>Each one sends it to up to %1 others every %2.</source>
        <translation>Chacun l&apos;envoie à %1 autres au plus, toutes les %2.</translation>
    </message>
</context>
<context>
    <name>StateText</name>
    <message>
        <source>failed %1×</source>
        <translation>échec %1×</translation>
    </message>
    <message>
        <source>%1, and %2 more</source>
        <translation>%1, et %2 de plus</translation>
    </message>
    <message>
        <source>its scrapes of %1</source>
        <translation>ses collectes de %1</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <comment>a number of scrapes, and a server</comment>
        <translation>%1 par %2</translation>
    </message>
    <message>
        <source>Notification log</source>
        <translation>Journal des notifications</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>empty</source>
        <comment>a log</comment>
        <translation>vide</translation>
    </message>
    <message>
        <source>%1 active</source>
        <comment>silences</comment>
        <translation>actifs : %1</translation>
    </message>
    <message>
        <source>none active</source>
        <comment>silences</comment>
        <translation>aucun actif</translation>
    </message>
    <message>
        <source>entry</source>
        <comment>of a log</comment>
        <translation>entrée</translation>
    </message>
    <message>
        <source>starts later: %1</source>
        <translation>à venir : %1</translation>
    </message>
    <message>
        <source>expired: %1</source>
        <translation>expiré : %1</translation>
    </message>
    <message>
        <source>from a peer</source>
        <translation>d&apos;un pair</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>de %1</translation>
    </message>
    <message>
        <source>written here</source>
        <translation>inscrit ici</translation>
    </message>
    <message>
        <source>log entry lost</source>
        <translation>entrée du journal perdue</translation>
    </message>
    <message>
        <source>Notification</source>
        <translation>Notification</translation>
    </message>
    <message>
        <source>and %1 earlier</source>
        <comment>notifications</comment>
        <translation>et %1 avant</translation>
    </message>
    <message>
        <source>no heartbeat</source>
        <translation>aucun signal de vie</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>depuis %1</translation>
    </message>
    <message>
        <source>%1: the strip shows %2 successful and %3 failed</source>
        <translation>%1 : la bande en montre %2 réussies et %3 échouées</translation>
    </message>
    <message>
        <source>%1 on the way to %2</source>
        <translation>%1 en route vers %2</translation>
    </message>
    <message>
        <source>its scrapes of itself</source>
        <translation>ses collectes de lui-même</translation>
    </message>
    <message>
        <source>expired</source>
        <comment>a silence</comment>
        <translation>expiré</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Pourquoi ?</translation>
    </message>
    <message>
        <source>arrived %1</source>
        <comment>a time</comment>
        <translation>reçue à %1</translation>
    </message>
    <message>
        <source>packet lost</source>
        <translation>paquet perdu</translation>
    </message>
    <message>
        <source>%1 firing / %2 resolved</source>
        <comment>notifications</comment>
        <translation>%1 firing / %2 resolved</translation>
    </message>
    <message>
        <source>last scrape failed</source>
        <translation>dernière collecte échouée</translation>
    </message>
    <message>
        <source>%1 in memory</source>
        <comment>a number of silences</comment>
        <translation>%1 en mémoire</translation>
    </message>
    <message>
        <source>%1 in the snapshot on disk</source>
        <comment>a number of silences</comment>
        <translation>%1 dans l&apos;instantané sur disque</translation>
    </message>
    <message>
        <source>end of the silence for %1</source>
        <translation>fin du silence pour %1</translation>
    </message>
    <message>
        <source>end of a silence</source>
        <translation>fin d&apos;un silence</translation>
    </message>
    <message>
        <source>silence for %1</source>
        <translation>silence pour %1</translation>
    </message>
    <message>
        <source>silence</source>
        <translation>silence</translation>
    </message>
    <message>
        <source>log entry: %1 was sent</source>
        <translation>entrée du journal&#xa0;: %1 envoyée</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>entrée du journal</translation>
    </message>
    <message>
        <source>so far</source>
        <translation>jusqu&apos;ici</translation>
    </message>
    <message>
        <source>earlier</source>
        <comment>notifications</comment>
        <translation>plus tôt</translation>
    </message>
    <message>
        <source>nothing new since start</source>
        <translation>rien depuis le démarrage</translation>
    </message>
    <message>
        <source>via %1</source>
        <translation>via %1</translation>
    </message>
    <message>
        <source>log entry: all resolved</source>
        <translation>entrée du journal&#xa0;: tout est resolved</translation>
    </message>
    <message>
        <source>%1 on disk</source>
        <comment>a number of silences</comment>
        <translation>%1 sur disque</translation>
    </message>
    <message>
        <source>Last 2 keys · bold: written here</source>
        <translation>2 dernières clés · gras&#xa0;: écrite ici</translation>
    </message>
    <message>
        <source>Group keys · bold: written here</source>
        <translation>Clés de groupe · gras&#xa0;: écrite ici</translation>
    </message>
    <message>
        <source>Silences · %1 lost</source>
        <translation>Silences · perte de %1</translation>
    </message>
    <message>
        <source>Active silences</source>
        <translation>Silences actifs</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>flush</source>
        <translation>flush</translation>
    </message>
    <message>
        <source>gives up</source>
        <translation>renonce</translation>
    </message>
    <message>
        <source>started</source>
        <translation>commencé</translation>
    </message>
    <message>
        <source>%1 too late</source>
        <translation>%1 trop tard</translation>
    </message>
    <message>
        <source>waits for its turn: %1</source>
        <translation>attend son tour : %1</translation>
    </message>
    <message>
        <source>the receiver</source>
        <translation>le destinataire</translation>
    </message>
    <message>
        <source>checks its log: no entry yet</source>
        <translation>vérifie son journal : pas encore d&apos;entrée</translation>
    </message>
    <message>
        <source>stays quiet</source>
        <translation>n&apos;envoie rien</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échoué</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>s&apos;arrête</translation>
    </message>
    <message>
        <source>%1 notification</source>
        <translation>%1 notification</translation>
    </message>
    <message>
        <source>collects alerts for %1</source>
        <translation>rassemble les alertes pendant %1</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>suspendu</translation>
    </message>
    <message>
        <source>notifies %1</source>
        <translation>notifie %1</translation>
    </message>
    <message>
        <source>notifies %1, which answers after %2</source>
        <translation>notifie %1, qui répond après %2</translation>
    </message>
    <message>
        <source>%1: resolved</source>
        <translation>%1 : resolved</translation>
    </message>
    <message>
        <source>%1: firing</source>
        <translation>%1 : firing</translation>
    </message>
    <message>
        <source>log entry arrives</source>
        <translation>l&apos;entrée de journal arrive</translation>
    </message>
    <message>
        <source>not confirmed</source>
        <translation>non confirmée</translation>
    </message>
    <message>
        <source>loads its configuration</source>
        <translation>charge sa configuration</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>tué</translation>
    </message>
    <message>
        <source>tries again for %1</source>
        <translation>réessaie pendant %1</translation>
    </message>
    <message>
        <source>tries again</source>
        <translation>réessaie</translation>
    </message>
    <message>
        <source>waits for its turn</source>
        <translation>attend son tour</translation>
    </message>
    <message>
        <source>name unknown</source>
        <translation>nom inconnu</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>position %1</translation>
    </message>
    <message>
        <source>a receiver</source>
        <translation>un destinataire</translation>
    </message>
    <message>
        <source>UDP is blocked</source>
        <translation>UDP est bloqué</translation>
    </message>
</context>
<context>
    <name>TopologyExportText</name>
    <message>
        <source>The picture is too large for PNG. Save it as SVG.</source>
        <translation>L&apos;image est trop grande pour un PNG. Enregistrez-la en SVG.</translation>
    </message>
    <message>
        <source>There is no picture yet.</source>
        <translation>Il n&apos;y a pas encore d&apos;image.</translation>
    </message>
    <message>
        <source>The name must end with .svg or .png.</source>
        <translation>Le nom doit se terminer par .svg ou .png.</translation>
    </message>
    <message>
        <source>Save the picture</source>
        <translation>Enregistrer l&apos;image</translation>
    </message>
</context>
<context>
    <name>UrlParameters</name>
    <message>
        <source>Did you mean “%1”?</source>
        <translation>Vouliez-vous dire « %1 » ?</translation>
    </message>
    <message>
        <source>Use one of these: %1.</source>
        <translation>Utilisez l’une de ces valeurs : %1.</translation>
    </message>
    <message>
        <source>Use a number from %1 to %2.</source>
        <translation>Utilisez un nombre de %1 à %2.</translation>
    </message>
    <message>
        <source>Use the code or the address that your teacher shows.</source>
        <translation>Utilisez le code ou l’adresse que montre votre enseignant.</translation>
    </message>
    <message>
        <source>The address also names an exercise.</source>
        <translation>L’adresse désigne aussi un exercice.</translation>
    </message>
    <message>
        <source>There is no exercise with this name.</source>
        <translation>Aucun exercice ne porte ce nom.</translation>
    </message>
    <message>
        <source>It has no value.</source>
        <translation>La valeur manque.</translation>
    </message>
    <message>
        <source>HA Lab has no such parameter.</source>
        <translation>HA Lab n’a pas de paramètre de ce nom.</translation>
    </message>
    <message>
        <source>This parameter is there twice. The first one counts.</source>
        <translation>Ce paramètre apparaît deux fois. Le premier compte.</translation>
    </message>
    <message>
        <source>“%1” in the address was ignored. %2</source>
        <translation>« %1 » dans l’adresse a été ignoré. %2</translation>
    </message>
    <message>
        <source>Only the first %1 parameters of the address were read.</source>
        <translation>Seuls les %1 premiers paramètres de l’adresse ont été lus.</translation>
    </message>
    <message>
        <source>It is longer than %1 characters.</source>
        <translation>La valeur dépasse %1 caractères.</translation>
    </message>
</context>
<context>
    <name>WindowHelp</name>
    <message>
        <source>Ctrl+S saves the files. Alt+Left goes back to the lab.</source>
        <translation>Ctrl+S enregistre les fichiers. Alt+Gauche revient au lab.</translation>
    </message>
    <message>
        <source>Press Start. Alt+Left goes back to the exercises.</source>
        <translation>Appuyez sur Démarrer. Alt+Gauche revient aux exercices.</translation>
    </message>
    <message>
        <source>About Qt</source>
        <translation>À propos de Qt</translation>
    </message>
    <message>
        <source>The configuration files of this lab, adapted to real servers.</source>
        <translation>Les fichiers de configuration de ce lab, adaptés à de vrais serveurs.</translation>
    </message>
    <message>
        <source>Answer the questions on the left, check the files and save them.</source>
        <translation>Répondez aux questions à gauche, vérifiez les fichiers et enregistrez-les.</translation>
    </message>
    <message>
        <source>The lab is paused.</source>
        <translation>Le lab est suspendu.</translation>
    </message>
    <message>
        <source>For each group of alerts: why its notification was sent once, twice or not at all.</source>
        <translation>Pour chaque groupe d&apos;alertes : pourquoi sa notification a été envoyée une fois, deux fois ou pas du tout.</translation>
    </message>
    <message>
        <source>Choose a group. The table shows what happened to its alerts.</source>
        <translation>Choisissez un groupe. Le tableau montre ce qui est arrivé à ses alertes.</translation>
    </message>
    <message>
        <source>Nothing. This page explains what has already happened.</source>
        <translation>Rien. Cette page explique ce qui s&apos;est déjà passé.</translation>
    </message>
    <message>
        <source>Press Enter on a row to see that moment in the lab. Alt+Left goes back.</source>
        <translation>Appuyez sur Entrée sur une ligne pour voir ce moment dans le lab. Alt+Gauche revient en arrière.</translation>
    </message>
    <message>
        <source>The start page for your own cluster.</source>
        <translation>La page de départ pour votre propre cluster.</translation>
    </message>
    <message>
        <source>Choose how many servers of each kind you want, or open your configuration files.</source>
        <translation>Choisissez le nombre de serveurs de chaque type, ou ouvrez vos fichiers de configuration.</translation>
    </message>
    <message>
        <source>Nothing is running yet.</source>
        <translation>Rien ne tourne encore.</translation>
    </message>
    <message>
        <source>Open an exercise or your own cluster. Ctrl+F searches the exercises.</source>
        <translation>Ouvrez un exercice ou votre propre cluster. Ctrl+F cherche dans les exercices.</translation>
    </message>
    <message>
        <source>Press the first button on the page to continue the course.</source>
        <translation>Le premier bouton de la page poursuit le cours.</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Raccourcis clavier</translation>
    </message>
    <message>
        <source>&lt;p&gt;&lt;b&gt;HA Lab uses Qt %1.&lt;/b&gt;&lt;/p&gt;&lt;p&gt;Qt is a cross-platform application framework by The Qt Company and its contributors. It is available under the GNU LGPL version 3 and other licences: qt.io/licensing&lt;/p&gt;</source>
        <translation>&lt;p&gt;&lt;b&gt;HA Lab utilise Qt %1.&lt;/b&gt;&lt;/p&gt;&lt;p&gt;Qt est un framework d&apos;applications multiplateforme de The Qt Company et de ses contributeurs. Il est disponible sous la GNU LGPL version 3 et d&apos;autres licences : qt.io/licensing&lt;/p&gt;</translation>
    </message>
    <message>
        <source>A drill: each failure of the cluster, and the promises that it breaks.</source>
        <translation>Un test de pannes : chaque panne du cluster et les promesses qu&apos;elle rompt.</translation>
    </message>
    <message>
        <source>Choose a cell of the table to read what happens, why, and what helps.</source>
        <translation>Choisissez une cellule du tableau pour lire ce qui se passe, pourquoi, et ce qui aide.</translation>
    </message>
    <message>
        <source>The drill runs on a simulated copy of the cluster.</source>
        <translation>Le test utilise une copie simulée du cluster.</translation>
    </message>
    <message>
        <source>F8 goes to the next finding. Alt+Left goes back.</source>
        <translation>F8 passe à la remarque suivante. Alt+Gauche revient en arrière.</translation>
    </message>
    <message>
        <source>The course has %1 exercises and %2 challenges. You have finished %3 of them.</source>
        <translation>Le cours compte %1 exercices et %2 défis. Vous en avez terminé %3.</translation>
    </message>
    <message>
        <source>&lt;table cellspacing=6&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Tab, Shift+Tab&lt;/b&gt;&lt;/td&gt;&lt;td&gt;next or previous control&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F1, Shift+F1&lt;/b&gt;&lt;/td&gt;&lt;td&gt;say where you are; show this list&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F6, Shift+F6&lt;/b&gt;&lt;/td&gt;&lt;td&gt;next or previous pane&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F7&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in an exercise: show or hide the details&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Arrows&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: select a node; in tabs: change the page&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;M&lt;/b&gt; or the menu key&lt;/td&gt;&lt;td&gt;actions for the node: stop, kill, pause, start&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;L, G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: select the node&apos;s next link; the next machine or zone&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;+ − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: zoom in, zoom out, fit&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Delete&lt;/b&gt;&lt;/td&gt;&lt;td&gt;stop the node; in your own cluster: remove the node or link&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Esc&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: deselect the node&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;picture or table&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+1 to 5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;picture, node, sequence, events, runs&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+E&lt;/b&gt;&lt;/td&gt;&lt;td&gt;query a Prometheus&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl and + − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;larger, smaller, normal text&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F9&lt;/b&gt; or Ctrl+E&lt;/td&gt;&lt;td&gt;solve this step&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Space&lt;/b&gt;&lt;/td&gt;&lt;td&gt;pause or continue&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+End&lt;/b&gt;&lt;/td&gt;&lt;td&gt;return from the past to live&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the past of a simulated lab: continue from here&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+.&lt;/b&gt;&lt;/td&gt;&lt;td&gt;run to the next event and pause there&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+N, D, K&lt;/b&gt;&lt;/td&gt;&lt;td&gt;run until a notification is sent, an Alertmanager decides, or a check passes or fails&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;replay the last packet slowly&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;start over&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;search the exercises; in a lab: filter the events&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+Left, Alt+Right&lt;/b&gt;&lt;/td&gt;&lt;td&gt;go back; open the next exercise&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+N, Ctrl+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;your own cluster: build one; open its files&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Insert, F8, Ctrl+Shift+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in your own cluster: add a node, go to the next finding, fire an alert&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;C, F2, Ctrl+C, Ctrl+V, Ctrl+Z&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in your own cluster: add a link, rename, copy, paste a replica, undo&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;X, Ctrl+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in your own cluster: select another card, select all cards&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;save your own cluster as a lab folder&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;present the lab on a projector; Space or a clicker continues, N shows the notes&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+T&lt;/b&gt;&lt;/td&gt;&lt;td&gt;light or dark&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+D&lt;/b&gt;&lt;/td&gt;&lt;td&gt;drill the cluster: try each failure&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;export the lab for real servers&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Alt+S, Ctrl+Alt+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;save a recording of the run; open a recording&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Alt+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;save a report of the run&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;open a folder with configuration files or a lab&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+W&lt;/b&gt;&lt;/td&gt;&lt;td&gt;explain why notifications were sent or not&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;explain notifications from the logs of your own Alertmanagers&lt;/td&gt;&lt;/tr&gt;&lt;/table&gt;</source>
        <translation>&lt;table cellspacing=6&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Tab, Maj+Tab&lt;/b&gt;&lt;/td&gt;&lt;td&gt;élément suivant ou précédent&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F1, Maj+F1&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dire où vous êtes ; afficher cette liste&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F6, Maj+F6&lt;/b&gt;&lt;/td&gt;&lt;td&gt;volet suivant ou précédent&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F7&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans un exercice : afficher ou masquer les détails&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Flèches&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans l&apos;image : choisir un nœud ; dans les onglets : changer de page&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;M&lt;/b&gt; ou la touche Menu&lt;/td&gt;&lt;td&gt;actions sur le nœud : arrêter, tuer, suspendre, démarrer&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;L, G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans l&apos;image : choisir le lien suivant du nœud ; la machine ou la zone suivante&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;+ − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans l&apos;image : agrandir, réduire, ajuster&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Suppr&lt;/b&gt;&lt;/td&gt;&lt;td&gt;arrêter le nœud&#xa0;; dans votre cluster&#xa0;: retirer le nœud ou la liaison&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Échap&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans l&apos;image : désélectionner le nœud&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;image ou tableau&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+1 à 5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;image, nœud, séquence, événements, exécutions&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+E&lt;/b&gt;&lt;/td&gt;&lt;td&gt;interroger un Prometheus&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl et + − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;texte plus grand, plus petit, normal&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F9&lt;/b&gt; ou Ctrl+E&lt;/td&gt;&lt;td&gt;résoudre cette étape&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Espace&lt;/b&gt;&lt;/td&gt;&lt;td&gt;suspendre ou continuer&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+Fin&lt;/b&gt;&lt;/td&gt;&lt;td&gt;revenir du passé au direct&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans le passé d&apos;un lab simulé : continuer à partir d&apos;ici&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+.&lt;/b&gt;&lt;/td&gt;&lt;td&gt;avancer jusqu&apos;à l&apos;événement suivant et s&apos;y arrêter&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+N, D, K&lt;/b&gt;&lt;/td&gt;&lt;td&gt;avancer jusqu&apos;à l&apos;envoi d&apos;une notification, la décision d&apos;un Alertmanager ou le résultat d&apos;un contrôle&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;remontrer lentement le dernier paquet&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;recommencer&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;chercher dans les exercices ; dans un lab : filtrer les événements&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+Gauche, Alt+Droite&lt;/b&gt;&lt;/td&gt;&lt;td&gt;revenir en arrière ; ouvrir l&apos;exercice suivant&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+N, Ctrl+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;votre propre cluster : en construire un ; ouvrir ses fichiers&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Inser, F8, Ctrl+Maj+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans votre propre cluster : ajouter un nœud, aller à la remarque suivante, déclencher une alerte&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;C, F2, Ctrl+C, Ctrl+V, Ctrl+Z&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans votre cluster&#xa0;: ajouter une liaison, renommer, copier, coller un réplica, annuler&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;X, Ctrl+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;dans votre propre cluster : sélectionner une autre carte, toutes les cartes&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;enregistrer votre propre cluster comme dossier de lab&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;présenter le lab au projecteur ; Espace ou une télécommande continue, N affiche les notes&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+T&lt;/b&gt;&lt;/td&gt;&lt;td&gt;clair ou sombre&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+D&lt;/b&gt;&lt;/td&gt;&lt;td&gt;tester le cluster : essayer chaque panne&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;exporter le lab pour de vrais serveurs&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Alt+S, Ctrl+Alt+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;enregistrer l&apos;exécution ; ouvrir un enregistrement&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Alt+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;enregistrer un rapport sur l&apos;exécution&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;ouvrir un dossier de fichiers de configuration ou de lab&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+W&lt;/b&gt;&lt;/td&gt;&lt;td&gt;expliquer pourquoi des notifications ont été envoyées ou non&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Maj+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;expliquer des notifications à partir des journaux de vos propres Alertmanagers&lt;/td&gt;&lt;/tr&gt;&lt;/table&gt;</translation>
    </message>
</context>
<context>
    <name>halab::app::ActionHistory</name>
    <message>
        <source>restarted after a kill</source>
        <translation>redémarré après un kill</translation>
    </message>
    <message>
        <source>restarted</source>
        <translation>redémarré</translation>
    </message>
    <message>
        <source>disk wiped</source>
        <translation>disque effacé</translation>
    </message>
    <message>
        <source>reloaded</source>
        <translation>rechargé</translation>
    </message>
    <message>
        <source>reload failed</source>
        <translation>échec du rechargement</translation>
    </message>
    <message>
        <source>evicted</source>
        <translation>évincé</translation>
    </message>
</context>
<context>
    <name>halab::app::AnnotatedFileView</name>
    <message>
        <source>line %1</source>
        <translation>ligne %1</translation>
    </message>
    <message>
        <source>lines %1 to %2</source>
        <translation>lignes %1 à %2</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>modifié</translation>
    </message>
    <message>
        <source>added</source>
        <translation>ajouté</translation>
    </message>
    <message>
        <source>%1 (measured)</source>
        <translation>%1 (mesuré)</translation>
    </message>
</context>
<context>
    <name>halab::app::Announcer</name>
    <message numerus="yes">
        <source>And %n more.</source>
        <translation>
            <numerusform>Et %n de plus.</numerusform>
            <numerusform>Et %n de plus.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerBars</name>
    <message>
        <source>, right</source>
        <translation>, correct</translation>
    </message>
    <message>
        <source>Nobody has answered yet</source>
        <translation>Personne n&apos;a encore répondu</translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerCard</name>
    <message>
        <source>Question</source>
        <translation>Question</translation>
    </message>
    <message>
        <source>Send everybody the exercise&apos;s explanation of the right answer</source>
        <translation>Envoyer à tous l&apos;explication de la bonne réponse donnée par l&apos;exercice</translation>
    </message>
    <message>
        <source>Explain to all…</source>
        <translation>Expliquer à tous…</translation>
    </message>
    <message>
        <source>This gives the answer away. Students who have not answered yet: %1</source>
        <translation>Cela dévoile la réponse. Participants qui n’ont pas encore répondu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Send this explanation to all students?</source>
        <translation>Envoyer cette explication à tous les participants&#xa0;?</translation>
    </message>
    <message>
        <source>Send to all</source>
        <translation>Envoyer à tous</translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerModel</name>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>Series</source>
        <translation>Série</translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerTable</name>
    <message>
        <source>Copy the &amp;rows</source>
        <translation>Copier les &amp;lignes</translation>
    </message>
    <message>
        <source>Copy the &amp;value</source>
        <translation>Copier la &amp;valeur</translation>
    </message>
    <message>
        <source>Copy the &amp;series</source>
        <translation>Copier la &amp;série</translation>
    </message>
    <message>
        <source>&amp;Copy the whole table</source>
        <translation>&amp;Copier tout le tableau</translation>
    </message>
    <message>
        <source>S&amp;ort by</source>
        <translation>&amp;Trier par</translation>
    </message>
    <message>
        <source>Result of the expression</source>
        <translation>Résultat de l&apos;expression</translation>
    </message>
    <message>
        <source>Query this series &amp;alone</source>
        <translation>&amp;Interroger cette série seule</translation>
    </message>
    <message>
        <source>%1, ascending</source>
        <translation>%1, croissant</translation>
    </message>
    <message>
        <source>%1, descending</source>
        <translation>%1, décroissant</translation>
    </message>
    <message>
        <source>Original order</source>
        <translation>Ordre d&apos;origine</translation>
    </message>
</context>
<context>
    <name>halab::app::ApiCardPage</name>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 ne répond pas.</translation>
    </message>
    <message>
        <source>%1 is paused, so it cannot answer. Resume it to see this page.</source>
        <translation>%1 est suspendu et ne peut pas répondre. Reprenez-le pour voir cette page.</translation>
    </message>
    <message>
        <source>%1 is not running, so it cannot answer. Start it to see this page.</source>
        <translation>%1 ne tourne pas et ne peut pas répondre. Démarrez-le pour voir cette page.</translation>
    </message>
    <message>
        <source>Asking %1…</source>
        <translation>Interrogation de %1…</translation>
    </message>
    <message>
        <source>%1 does not answer: %2</source>
        <translation>%1 ne répond pas : %2</translation>
    </message>
    <message>
        <source>This page of %1 was not recorded at that time.</source>
        <translation>Cette page de %1 n&apos;a pas été enregistrée à ce moment-là.</translation>
    </message>
</context>
<context>
    <name>halab::app::BottomPane</name>
    <message>
        <source>Show the page below the tabs</source>
        <translation>Afficher la page sous les onglets</translation>
    </message>
    <message>
        <source>Hide the page below the tabs</source>
        <translation>Masquer la page sous les onglets</translation>
    </message>
    <message>
        <source>%1 (double-click the tabs)</source>
        <translation>%1 (double-clic sur les onglets)</translation>
    </message>
    <message>
        <source>Pages below the picture</source>
        <translation>Pages sous l&apos;image</translation>
    </message>
    <message>
        <source>Use the whole height</source>
        <translation>Utiliser toute la hauteur</translation>
    </message>
</context>
<context>
    <name>halab::app::BranchController</name>
    <message>
        <source>You already have %1 runs. Delete one of them first.</source>
        <translation>Il y a déjà %1 exécutions. Supprimez-en d&apos;abord une.</translation>
    </message>
    <message>
        <source>You are back at %1, and the cluster is exactly as it was. Do something else, then press “Continue”.</source>
        <translation>Vous êtes revenu à %1, et le cluster est exactement comme alors. Faites autre chose, puis cliquez sur « Continuer ».</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>Enregistrement</translation>
    </message>
    <message>
        <source>“%1” is as you left it.</source>
        <translation>« %1 » est comme vous l&apos;avez laissée.</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>Essayer</translation>
    </message>
    <message>
        <source>The lab&apos;s solution</source>
        <translation>La solution du lab</translation>
    </message>
    <message>
        <source>This run no longer contains the start of that step. Start the exercise over, then try again.</source>
        <translation>Cette exécution ne contient plus le début de cette étape. Recommencez l&apos;exercice, puis réessayez.</translation>
    </message>
    <message>
        <source>What if: %1</source>
        <translation>Et si : %1</translation>
    </message>
    <message>
        <source>This is what would have happened. You can compare both runs below.</source>
        <translation>Voilà ce qui se serait passé. Vous pouvez comparer les deux exécutions ci-dessous.</translation>
    </message>
    <message>
        <source>Try this in the simulated runtime?</source>
        <translation>L&apos;essayer dans l&apos;environnement simulé&#xa0;?</translation>
    </message>
    <message>
        <source>This run used real sockets and real time, so you cannot change its past. The lab plays the exercise again in the simulated runtime, first as it is and then with the change. You can compare both runs, and your result stays.</source>
        <translation>Cette exécution a utilisé de vraies sockets et le temps réel&#xa0;: son passé ne peut pas être changé. Le lab rejoue l&apos;exercice dans l&apos;environnement simulé, d&apos;abord tel quel, puis avec le changement. Vous pouvez comparer les deux exécutions, et votre résultat reste.</translation>
    </message>
</context>
<context>
    <name>halab::app::BuildCard</name>
    <message>
        <source>%1, targets: %2</source>
        <translation>%1, cibles : %2</translation>
    </message>
    <message>
        <source>If it fails, nothing is monitored.</source>
        <translation>S&apos;il tombe en panne, plus rien n&apos;est surveillé.</translation>
    </message>
    <message>
        <source>If one fails, the other keeps monitoring.</source>
        <translation>Si l&apos;un tombe en panne, l&apos;autre continue.</translation>
    </message>
    <message>
        <source>One running Prometheus is enough.</source>
        <translation>Un seul Prometheus en marche suffit.</translation>
    </message>
    <message>
        <source>If it fails, nobody is notified.</source>
        <translation>S&apos;il tombe en panne, personne n&apos;est averti.</translation>
    </message>
    <message>
        <source>One running Alertmanager is enough.</source>
        <translation>Un seul Alertmanager en marche suffit.</translation>
    </message>
    <message>
        <source>Stop it to make an alert fire.</source>
        <translation>Arrêtez-la pour déclencher une alerte.</translation>
    </message>
    <message>
        <source>Stop one to make an alert fire.</source>
        <translation>Arrêtez-en une pour déclencher une alerte.</translation>
    </message>
    <message>
        <source>Build a cluster</source>
        <translation>Construire un cluster</translation>
    </message>
    <message>
        <source>Start cluster</source>
        <translation>Démarrer le cluster</translation>
    </message>
    <message>
        <source>If the machine fails, all servers fail.</source>
        <translation>Si la machine tombe en panne, tous les serveurs s&apos;arrêtent.</translation>
    </message>
    <message>
        <source>A single server fails with its machine.</source>
        <translation>Un serveur unique s&apos;arrête avec sa machine.</translation>
    </message>
    <message>
        <source>If one machine fails, one server of each kind is left.</source>
        <translation>Si une machine tombe en panne, il reste un serveur de chaque type.</translation>
    </message>
    <message>
        <source>If one zone fails, one server of each kind is left.</source>
        <translation>Si une zone tombe en panne, il reste un serveur de chaque type.</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Machines</translation>
    </message>
    <message>
        <source>Zones</source>
        <translation>Zones</translation>
    </message>
    <message>
        <source>It comes with a working configuration. You can add nodes and draw links while it runs.</source>
        <translation>Il a déjà une configuration qui fonctionne. Pendant qu&apos;il tourne, vous pouvez ajouter des nœuds et tracer des liaisons.</translation>
    </message>
    <message>
        <source>Start empty</source>
        <translation>Partir de zéro</translation>
    </message>
    <message>
        <source>Opens an empty canvas, on which you add the nodes and draw their links.</source>
        <translation>Ouvre une surface vide, où vous ajoutez les nœuds et tracez leurs liaisons.</translation>
    </message>
</context>
<context>
    <name>halab::app::CaptionStrip</name>
    <message>
        <source>Continue</source>
        <translation>Continuer</translation>
    </message>
    <message>
        <source>Skip the wait</source>
        <translation>Passer l&apos;attente</translation>
    </message>
    <message>
        <source>Resume the lab (Ctrl+Space)</source>
        <translation>Reprendre le lab (Ctrl+Espace)</translation>
    </message>
    <message>
        <source>Lab time runs faster until the step&apos;s checks are decided.</source>
        <translation>Le temps du lab s&apos;accélère jusqu&apos;à ce que les vérifications de l&apos;étape soient décidées.</translation>
    </message>
    <message>
        <source>The exercise pauses here: %1</source>
        <translation>L&apos;exercice fait une pause ici : %1</translation>
    </message>
    <message>
        <source>The lab is paused: %1</source>
        <translation>Le lab est en pause : %1</translation>
    </message>
    <message>
        <source>The lab is playing the exercise: %1 %</source>
        <translation>Le lab joue l&apos;exercice : %1 %</translation>
    </message>
    <message>
        <source>Restoring the run: %1 %</source>
        <translation>Restauration de l&apos;exécution : %1 %</translation>
    </message>
    <message>
        <source>Show the present</source>
        <translation>Voir le présent</translation>
    </message>
    <message>
        <source>You see the deciding moment, at %1.</source>
        <translation>Vous voyez le moment décisif, à %1.</translation>
    </message>
</context>
<context>
    <name>halab::app::CardList</name>
    <message>
        <source>and %1 more</source>
        <translation>et %1 de plus</translation>
    </message>
</context>
<context>
    <name>halab::app::CardPage</name>
    <message>
        <source>Data of the node</source>
        <translation>Données du nœud</translation>
    </message>
</context>
<context>
    <name>halab::app::CertificateDialog</name>
    <message>
        <source>Save my certificate</source>
        <translation>Enregistrer mon certificat</translation>
    </message>
    <message>
        <source>Your &amp;name</source>
        <translation>Votre &amp;nom</translation>
    </message>
    <message>
        <source>&amp;Course</source>
        <translation>&amp;Cours</translation>
    </message>
    <message>
        <source>One page as PDF, with the exercises that you have completed and what you can do now. Exercises: %1</source>
        <translation>Une page en PDF, avec les exercices que vous avez terminés et ce que vous savez faire maintenant. Exercices : %1</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>&amp;Enregistrer…</translation>
    </message>
    <message>
        <source>Enter your name. It stands on the certificate.</source>
        <translation>Indiquez votre nom. Il figure sur le certificat.</translation>
    </message>
</context>
<context>
    <name>halab::app::ChangesView</name>
    <message>
        <source>Flags of %1, applied by a restart</source>
        <translation>Options de %1, appliquées par un redémarrage</translation>
    </message>
    <message>
        <source>Flags of %1, for its next start</source>
        <translation>Options de %1, pour son prochain démarrage</translation>
    </message>
    <message>
        <source>Changed lines</source>
        <translation>Lignes modifiées</translation>
    </message>
    <message>
        <source>%1, used by %2</source>
        <translation>%1, utilisé par %2</translation>
    </message>
    <message>
        <source>No existing file or flag changes.</source>
        <translation>Aucun fichier ni aucune option ne change.</translation>
    </message>
</context>
<context>
    <name>halab::app::ChapterCard</name>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 of %2 exercises done</source>
        <translation>%1 sur %2 exercices terminés</translation>
    </message>
</context>
<context>
    <name>halab::app::ChartLegend</name>
    <message>
        <source>%1, hidden</source>
        <translation>%1, masquée</translation>
    </message>
    <message>
        <source>Series of the chart</source>
        <translation>Séries du graphique</translation>
    </message>
    <message>
        <source>%1
Click to hide this series. Ctrl+click to show only this one.</source>
        <translation>%1
Un clic masque cette série. Ctrl+clic affiche seulement celle-ci.</translation>
    </message>
</context>
<context>
    <name>halab::app::CheckRow</name>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>worth %1 points</source>
        <translation>vaut %1 points</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>après %1</translation>
    </message>
    <message>
        <source>Result in %1 s.</source>
        <translation>Résultat dans %1 s.</translation>
    </message>
    <message>
        <source>It must stay like this for the whole time.</source>
        <translation>Cela doit rester ainsi pendant toute la durée.</translation>
    </message>
    <message>
        <source>The servers have this much time after the step&apos;s event. You have as much time as you need.</source>
        <translation>Les serveurs ont ce délai après l&apos;événement de l&apos;étape. Vous avez tout votre temps.</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>échoué</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>pas encore</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>réussi</translation>
    </message>
    <message>
        <source>At most %1 s more.</source>
        <translation>Encore %1 s au plus.</translation>
    </message>
</context>
<context>
    <name>halab::app::ChoiceButton</name>
    <message>
        <source>right</source>
        <translation>juste</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>faux</translation>
    </message>
</context>
<context>
    <name>halab::app::ClassPage</name>
    <message>
        <source>Done</source>
        <translation>Fait</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>Tous %1</translation>
    </message>
    <message>
        <source>Stuck %1</source>
        <translation>Bloqués %1</translation>
    </message>
    <message>
        <source>Done %1</source>
        <translation>Finis %1</translation>
    </message>
    <message>
        <source>Pause all</source>
        <translation>Tout suspendre</translation>
    </message>
    <message>
        <source>Save the results</source>
        <translation>Enregistrer les résultats</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Your class</source>
        <translation>Votre classe</translation>
    </message>
    <message>
        <source>Close the class</source>
        <translation>Fermer la classe</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>Next exercise…</source>
        <translation>Exercice suivant…</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tableau</translation>
    </message>
    <message>
        <source>To join, run  halab --class %1  or choose Class, Join a class… and enter this code:</source>
        <translation>Pour rejoindre, lancez  halab --class %1  ou choisissez Classe, Rejoindre une classe… et saisissez ce code :</translation>
    </message>
    <message>
        <source>Nobody has joined yet</source>
        <translation>Personne n&apos;a encore rejoint la classe</translation>
    </message>
    <message>
        <source>No students match this filter</source>
        <translation>Aucun étudiant ne correspond à ce filtre</translation>
    </message>
    <message>
        <source>%1 of %2 students connected</source>
        <translation>%1 étudiants connectés sur %2</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>%1 ont fini</translation>
    </message>
    <message>
        <source>%1 stuck</source>
        <translation>%1 bloqués</translation>
    </message>
    <message>
        <source>Resume all</source>
        <translation>Tout reprendre</translation>
    </message>
    <message>
        <source>Could not save the results: %1</source>
        <translation>Impossible d&apos;enregistrer les résultats : %1</translation>
    </message>
    <message>
        <source>Open another exercise for the whole class. Results so far are kept.</source>
        <translation>Ouvrir un autre exercice pour toute la classe. Les résultats obtenus sont conservés.</translation>
    </message>
    <message>
        <source>Pause the labs of all students</source>
        <translation>Suspendre les labs de tous les étudiants</translation>
    </message>
    <message>
        <source>Show the seats as a table that you can sort (Ctrl+L)</source>
        <translation>Afficher les places dans un tableau triable (Ctrl+L)</translation>
    </message>
    <message>
        <source>Predictions</source>
        <translation>Prédictions</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Réponses</translation>
    </message>
    <message>
        <source>Stuck: no check has passed for 3 minutes, and there is nothing to wait for</source>
        <translation>Bloqué : aucun contrôle réussi depuis 3 minutes, et rien à attendre</translation>
    </message>
    <message>
        <source>To join, open %1 in a browser. In an installed HA Lab, enter this code:</source>
        <translation>Pour participer, ouvrez %1 dans un navigateur. Dans HA Lab installé, saisissez ce code :</translation>
    </message>
    <message>
        <source>Results as a &amp;spreadsheet…</source>
        <translation>Résultats dans un &amp;tableur…</translation>
    </message>
    <message>
        <source>&amp;Certificates and report…</source>
        <translation>&amp;Certificats et rapport…</translation>
    </message>
    <message>
        <source>Spreadsheets (*.xlsx);;Text with commas (*.csv);;All files (*)</source>
        <translation>Tableurs (*.xlsx);;Texte avec virgules (*.csv);;Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Save a spreadsheet (Ctrl+S), or the certificates</source>
        <translation>Enregistrer un tableur (Ctrl+S) ou les certificats</translation>
    </message>
    <message>
        <source>Show on the wall</source>
        <translation>Afficher au mur</translation>
    </message>
    <message>
        <source>Show address, code, exercise and time on the projector, without names and answers (F5)</source>
        <translation>Afficher l’adresse, le code, l’exercice et l’heure au vidéoprojecteur, sans noms ni réponses (F5)</translation>
    </message>
    <message>
        <source>exercise not opened: %1</source>
        <translation>exercice non ouvert : %1</translation>
    </message>
    <message>
        <source>You changed the files of this exercise. The students still have the earlier version.</source>
        <translation>Vous avez modifié les fichiers de cet exercice. Les étudiants ont encore la version précédente.</translation>
    </message>
    <message>
        <source>Send it again…</source>
        <translation>Le renvoyer…</translation>
    </message>
</context>
<context>
    <name>halab::app::ClassStrip</name>
    <message>
        <source>Leave the class</source>
        <translation>Quitter la classe</translation>
    </message>
    <message>
        <source>Your teacher: %1</source>
        <translation>Votre enseignant : %1</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message>
        <source>Change name…</source>
        <translation>Changer le nom…</translation>
    </message>
    <message>
        <source>Back to the class</source>
        <translation>Revenir à la classe</translation>
    </message>
    <message>
        <source>You were in a class as %1. Your seat and your points are still there.</source>
        <translation>Vous étiez dans une classe sous le nom %1. Votre place et vos points sont toujours là.</translation>
    </message>
    <message>
        <source>Open the exercise</source>
        <translation>Ouvrir l’exercice</translation>
    </message>
    <message>
        <source>Join with another name…</source>
        <translation>Rejoindre sous un autre nom…</translation>
    </message>
    <message>
        <source>The seat of %1 is in use in another tab or window. Work here does not count for it.</source>
        <translation>La place de %1 est utilisée dans un autre onglet ou une autre fenêtre. Le travail fait ici ne compte pas pour elle.</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterCapture</name>
    <message>
        <source>Your changes to %1 are back and loaded.</source>
        <translation>Vos modifications de %1 sont restaurées et chargées.</translation>
    </message>
    <message>
        <source>Your changes to %1 are back under Configuration. Apply them there.</source>
        <translation>Vos modifications de %1 sont restaurées sous Configuration. Appliquez-les à cet endroit.</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterEditing</name>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
    <message>
        <source>The lines that your edits change appear here.</source>
        <translation>Les lignes que vous modifiez apparaissent ici.</translation>
    </message>
    <message>
        <source>You cannot change the cluster in the past. Go back to live first.</source>
        <translation>Vous ne pouvez pas modifier le cluster dans le passé. Revenez d&apos;abord au direct.</translation>
    </message>
    <message>
        <source>Preview: %1</source>
        <translation>Aperçu&#xa0;: %1</translation>
    </message>
    <message>
        <source>Done: %1</source>
        <translation>Fait&#xa0;: %1</translation>
    </message>
    <message>
        <source>Undone: %1</source>
        <translation>Annulé&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterPage</name>
    <message>
        <source>All exercises</source>
        <translation>Tous les exercices</translation>
    </message>
    <message>
        <source>Your own cluster</source>
        <translation>Votre propre cluster</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>%1 cannot be opened</source>
        <translation>Impossible d&apos;ouvrir %1</translation>
    </message>
    <message>
        <source>All nodes run inside HA Lab and use only addresses in 127.0.0.0/8</source>
        <translation>Tous les nœuds tournent dans HA Lab et n&apos;utilisent que des adresses de 127.0.0.0/8</translation>
    </message>
    <message>
        <source>Recent clusters</source>
        <translation>Clusters récents</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Tout afficher</translation>
    </message>
    <message>
        <source>Choose configuration files of Prometheus and Alertmanager</source>
        <translation>Choisir des fichiers de configuration de Prometheus et d&apos;Alertmanager</translation>
    </message>
    <message>
        <source>Choose a folder with configuration files, or a saved cluster</source>
        <translation>Choisir un dossier de fichiers de configuration ou un cluster enregistré</translation>
    </message>
    <message>
        <source>The nodes run inside this page and reach nothing outside it</source>
        <translation>Les nœuds tournent dans cette page et n’atteignent rien en dehors</translation>
    </message>
    <message>
        <source>Configurations (*.yml *.yaml *.sh *.service *.container *.json *.env *.zip);;All files (*)</source>
        <translation>Configurations (*.yml *.yaml *.sh *.service *.container *.json *.env *.zip);;Tous les fichiers (*)</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterPanel</name>
    <message>
        <source>Ctrl+O</source>
        <translation>Ctrl+O</translation>
    </message>
    <message>
        <source>Your files</source>
        <translation>Vos fichiers</translation>
    </message>
    <message>
        <source>Your cluster</source>
        <translation>Votre cluster</translation>
    </message>
    <message>
        <source>Open files…</source>
        <translation>Ouvrir des fichiers…</translation>
    </message>
    <message>
        <source>Show %1 hints</source>
        <translation>Afficher %1 conseils</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 erreur</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 erreurs</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 avertissement</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 avertissements</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 conseil</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 conseils</translation>
    </message>
    <message>
        <source>Open other files…</source>
        <translation>Ouvrir d&apos;autres fichiers…</translation>
    </message>
    <message>
        <source>✓ No problems found in this cluster.</source>
        <translation>✓ Aucun problème trouvé dans ce cluster.</translation>
    </message>
    <message>
        <source>Not checked yet.</source>
        <translation>Pas encore vérifié.</translation>
    </message>
    <message>
        <source>Could not fix this: %1</source>
        <translation>Correction impossible : %1</translation>
    </message>
    <message>
        <source>%1 has a different text there now. Correct it on its page Configuration.</source>
        <translation>%1 a désormais un autre texte à cet endroit. Corrigez-le sur sa page Configuration.</translation>
    </message>
    <message>
        <source>No problems found, but not everything could be checked.</source>
        <translation>Aucun problème trouvé, mais tout n&apos;a pas pu être vérifié.</translation>
    </message>
    <message>
        <source>Not checked:</source>
        <translation>Non vérifié :</translation>
    </message>
    <message>
        <source>halab check lists the other %1.</source>
        <translation>halab check liste les %1 autres.</translation>
    </message>
    <message>
        <source>Without %1, this cluster does not behave like yours.</source>
        <translation>Sans %1, ce cluster ne se comporte pas comme le vôtre.</translation>
    </message>
    <message>
        <source>It runs with short intervals. Findings, weak spots, the drill and the export do not use them.</source>
        <translation>Il tourne avec des intervalles courts. Les constats, les points faibles, le test de pannes et l&apos;export ne les utilisent pas.</translation>
    </message>
    <message>
        <source>It runs with the intervals of its files, so an alert can take minutes.</source>
        <translation>Il tourne avec les intervalles de ses fichiers&#xa0;: une alerte peut prendre des minutes.</translation>
    </message>
    <message>
        <source>✓ No problems found in these files. “Weak spots” also tries what a failure would do.</source>
        <translation>✓ Aucun problème trouvé dans ces fichiers. «&#xa0;Points faibles&#xa0;» essaie aussi l&apos;effet d&apos;une panne.</translation>
    </message>
    <message>
        <source>How this copy differs (%1)</source>
        <translation>Ce qui diffère dans cette copie (%1)</translation>
    </message>
    <message>
        <source>The export adds a heartbeat alert and its route.</source>
        <translation>L&apos;export ajoute une alerte heartbeat et sa route.</translation>
    </message>
    <message>
        <source>Apply to my files…</source>
        <translation>Appliquer à mes fichiers…</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterTools</name>
    <message>
        <source>Guide</source>
        <translation>Guide</translation>
    </message>
    <message>
        <source>Fire an alert</source>
        <translation>Déclencher une alerte</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Réglages</translation>
    </message>
</context>
<context>
    <name>halab::app::CommandCard</name>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Copy the command</source>
        <translation>Copier la commande</translation>
    </message>
</context>
<context>
    <name>halab::app::ComparePage</name>
    <message>
        <source>%1 firing</source>
        <translation>%1 firing</translation>
    </message>
    <message>
        <source>%1 resolved</source>
        <translation>%1 resolved</translation>
    </message>
    <message>
        <source>%1 firing, %2 resolved</source>
        <translation>%1 firing, %2 resolved</translation>
    </message>
    <message>
        <source>seen</source>
        <translation>vu</translation>
    </message>
    <message>
        <source>%1 lines</source>
        <translation>%1 lignes</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alertes</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Cibles</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Règles</translation>
    </message>
    <message>
        <source> and </source>
        <translation> et </translation>
    </message>
    <message>
        <source>in use</source>
        <translation>en service</translation>
    </message>
    <message>
        <source>Notification log</source>
        <translation>Journal des notifications</translation>
    </message>
    <message>
        <source>Alertmanagers it sees</source>
        <translation>Alertmanagers qu&apos;il voit</translation>
    </message>
    <message>
        <source>First node</source>
        <translation>Premier nœud</translation>
    </message>
    <message>
        <source>Second node</source>
        <translation>Second nœud</translation>
    </message>
    <message>
        <source>This lab has only one node of each kind, so there is nothing to compare.</source>
        <translation>Ce lab n&apos;a qu&apos;un nœud de chaque type. Il n&apos;y a donc rien à comparer.</translation>
    </message>
    <message>
        <source>No answer from %1.</source>
        <translation>Pas de réponse de %1.</translation>
    </message>
    <message>
        <source>No differences.</source>
        <translation>Aucune différence.</translation>
    </message>
    <message>
        <source>1 difference.</source>
        <translation>1 différence.</translation>
    </message>
    <message>
        <source>%1 differences.</source>
        <translation>%1 différences.</translation>
    </message>
    <message>
        <source>No differences in targets, rules and alerts. Stored samples are not compared.</source>
        <translation>Aucune différence dans les cibles, les règles et les alertes. Les échantillons stockés ne sont pas comparés.</translation>
    </message>
</context>
<context>
    <name>halab::app::CompletionPopup</name>
    <message>
        <source>metric</source>
        <translation>métrique</translation>
    </message>
    <message>
        <source>function</source>
        <translation>fonction</translation>
    </message>
    <message>
        <source>aggregation</source>
        <translation>agrégation</translation>
    </message>
    <message>
        <source>keyword</source>
        <translation>mot-clé</translation>
    </message>
    <message>
        <source>label</source>
        <translation>label</translation>
    </message>
    <message>
        <source>value</source>
        <translation>valeur</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>durée</translation>
    </message>
    <message>
        <source>Completions</source>
        <translation>Suggestions</translation>
    </message>
</context>
<context>
    <name>halab::app::ConfigurationPage</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>1 line differs</source>
        <translation>1 ligne diffère</translation>
    </message>
    <message>
        <source>%1 lines differ</source>
        <translation>%1 lignes diffèrent</translation>
    </message>
    <message>
        <source>%1, changed</source>
        <translation>%1, modifié</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>ligne %1</translation>
    </message>
    <message>
        <source>line %1 of %2</source>
        <translation>ligne %1 de %2</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 n&apos;a pas démarré : %2</translation>
    </message>
    <message>
        <source>In use.</source>
        <translation>En service.</translation>
    </message>
    <message>
        <source>In use since %1.</source>
        <translation>En service depuis %1.</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Redémarrer</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrer</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>Compared with the lab&apos;s file</source>
        <translation>Comparé au fichier du lab</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Recharger</translation>
    </message>
    <message>
        <source>%1 would not start with its flags: %2</source>
        <translation>%1 ne démarrerait pas avec ses options : %2</translation>
    </message>
    <message>
        <source>Reset all</source>
        <translation>Réinitialiser</translation>
    </message>
    <message>
        <source>Reset flags</source>
        <translation>Réinitialiser</translation>
    </message>
    <message>
        <source>read-only: has invisible characters</source>
        <translation>lecture seule : caractères invisibles</translation>
    </message>
    <message>
        <source>same as in the lab</source>
        <translation>identique</translation>
    </message>
    <message>
        <source> The node still uses the version loaded at %1.</source>
        <translation> Le nœud utilise toujours la version chargée à %1.</translation>
    </message>
    <message>
        <source>%1 is paused. Resume it to load your changes.</source>
        <translation>%1 est en pause. Reprenez-le pour charger vos modifications.</translation>
    </message>
    <message>
        <source>The node would not start with these flags: %1</source>
        <translation>Le nœud ne démarrerait pas avec ces options : %1</translation>
    </message>
    <message>
        <source>%1 would not start: error in %2.</source>
        <translation>%1 ne démarrerait pas : erreur à la %2.</translation>
    </message>
    <message>
        <source>%1 is not running. It loads this when it starts.</source>
        <translation>%1 ne tourne pas. Il chargera ceci au démarrage.</translation>
    </message>
    <message>
        <source>Reload failed: %1</source>
        <translation>Échec du rechargement : %1</translation>
    </message>
    <message>
        <source>error in %1.</source>
        <translation>erreur à la %1.</translation>
    </message>
    <message>
        <source>A reload would fail: error in %1.</source>
        <translation>Un rechargement échouerait : erreur à la %1.</translation>
    </message>
    <message>
        <source>Restart %1 to apply the changed flags.</source>
        <translation>Redémarrez %1 pour appliquer les nouvelles options.</translation>
    </message>
    <message>
        <source>Not loaded yet. Reload %1 to apply your changes.</source>
        <translation>Pas encore chargé. Rechargez %1 pour appliquer vos modifications.</translation>
    </message>
    <message>
        <source>%1 is loading it…</source>
        <translation>%1 le charge…</translation>
    </message>
    <message>
        <source>Restarts the node with these files and flags</source>
        <translation>Redémarre le nœud avec ces fichiers et options</translation>
    </message>
    <message>
        <source>Not applied yet.</source>
        <translation>Pas encore appliqué.</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Appliquer</translation>
    </message>
    <message>
        <source>1 flag differs</source>
        <translation>1 option diffère</translation>
    </message>
    <message>
        <source>%1 flags differ</source>
        <translation>%1 options diffèrent</translation>
    </message>
    <message>
        <source>Apply failed: %1</source>
        <translation>Échec de l&apos;application : %1</translation>
    </message>
    <message>
        <source>Apply would fail: error in %1.</source>
        <translation>L&apos;application échouerait : erreur à la %1.</translation>
    </message>
    <message>
        <source>Applies the manifests, like kubectl apply (Ctrl+S)</source>
        <translation>Applique les manifestes, comme kubectl apply (Ctrl+S)</translation>
    </message>
    <message>
        <source>Makes the node load its files again, like SIGHUP (Ctrl+S)</source>
        <translation>Fait recharger ses fichiers au nœud, comme SIGHUP (Ctrl+S)</translation>
    </message>
    <message>
        <source>Takes back your last change in the editor. The node loads nothing yet.</source>
        <translation>Annule votre dernière modification dans l&apos;éditeur. Le nœud ne charge encore rien.</translation>
    </message>
    <message>
        <source>Puts the lab&apos;s files and flags into the editor. The node loads nothing yet.</source>
        <translation>Remet les fichiers et les options d&apos;origine dans l&apos;éditeur. Le nœud ne charge encore rien.</translation>
    </message>
    <message>
        <source>All replicas</source>
        <translation>Tous les replicas</translation>
    </message>
    <message>
        <source>Reload and Restart also apply your change to the other replicas</source>
        <translation>Recharger et Redémarrer appliquent aussi votre modification aux autres replicas</translation>
    </message>
    <message>
        <source>%1 differs where you made this change. Edit it separately.</source>
        <translation>%1 diffère à l&apos;endroit de cette modification. Modifiez-le séparément.</translation>
    </message>
</context>
<context>
    <name>halab::app::CostChart</name>
    <message>
        <source>Chart of the samples that each server scrapes</source>
        <translation>Graphique des échantillons collectés par chaque serveur</translation>
    </message>
    <message>
        <source>%1 samples per second</source>
        <translation>%1 échantillons par seconde</translation>
    </message>
    <message>
        <source>%1
down for %2</source>
        <translation>%1
arrêté pendant %2</translation>
    </message>
</context>
<context>
    <name>halab::app::CourseDay</name>
    <message>
        <source>There is no exercise “%1”. Remove it from the plan.</source>
        <translation>L’exercice « %1 » n’existe pas. Retirez-le du plan.</translation>
    </message>
    <message>
        <source>Could not save the certificates: %1</source>
        <translation>Impossible d’enregistrer les certificats : %1</translation>
    </message>
    <message>
        <source>The certificates of all students and the report of the class are in %1.</source>
        <translation>Les certificats de tous les étudiants et le rapport de la classe sont dans %1.</translation>
    </message>
    <message>
        <source>Choose a folder for the certificates</source>
        <translation>Choisir un dossier pour les certificats</translation>
    </message>
    <message>
        <source>Your certificate lists the exercises that you have completed with at least %1 points. Complete one first.</source>
        <translation>Votre certificat indique les exercices que vous avez terminés avec au moins %1 points. Terminez-en d’abord un.</translation>
    </message>
    <message>
        <source>Could not save the certificate: %1</source>
        <translation>Impossible d’enregistrer le certificat : %1</translation>
    </message>
    <message>
        <source>Save my certificate</source>
        <translation>Enregistrer mon certificat</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Certificat</translation>
    </message>
    <message>
        <source>%1 (own lab)</source>
        <translation>%1 (lab personnel)</translation>
    </message>
    <message>
        <source>“%1” cannot be played as it is now.</source>
        <translation>« %1 » ne peut pas être joué en l’état.</translation>
    </message>
</context>
<context>
    <name>halab::app::CourseFilter</name>
    <message>
        <source>Ways through the course</source>
        <translation>Parcours du cours</translation>
    </message>
    <message>
        <source>Whole course</source>
        <translation>Tout le cours</translation>
    </message>
    <message>
        <source>Beginner</source>
        <translation>Débutant</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Exploitation</translation>
    </message>
    <message>
        <source>Expert</source>
        <translation>Expert</translation>
    </message>
</context>
<context>
    <name>halab::app::DecisionsPage</name>
    <message>
        <source>ready</source>
        <translation>prêt</translation>
    </message>
    <message>
        <source>settling</source>
        <translation>pas encore prêt</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>Position</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Place in the cluster</source>
        <translation>Place dans le cluster</translation>
    </message>
    <message>
        <source>%1 (number %2 of %3)</source>
        <translation>%1 (numéro %2 sur %3)</translation>
    </message>
    <message>
        <source>Alertmanagers that it sees</source>
        <translation>Alertmanagers qu&apos;il voit</translation>
    </message>
    <message>
        <source>Notifications sent</source>
        <translation>Notifications envoyées</translation>
    </message>
    <message>
        <source>%1 has not received an alert yet. This page will explain each of its decisions, including the decision not to notify.</source>
        <translation>%1 n&apos;a pas encore reçu d&apos;alerte. Cette page expliquera chacune de ses décisions, même celle de ne pas notifier.</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
</context>
<context>
    <name>halab::app::DesignCommandBar</name>
    <message>
        <source>Fire an alert</source>
        <translation>Déclencher une alerte</translation>
    </message>
    <message>
        <source>Make the Prometheus servers send an alert (Ctrl+Shift+F)</source>
        <translation>Faire envoyer une alerte par les serveurs Prometheus (Ctrl+Maj+F)</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Enregistrer</translation>
    </message>
    <message>
        <source>Save the design to a folder (Ctrl+S)</source>
        <translation>Enregistrer la conception dans un dossier (Ctrl+S)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exporter…</translation>
    </message>
    <message>
        <source>Write the files for real servers (Ctrl+Shift+S)</source>
        <translation>Écrit les fichiers pour de vrais serveurs (Ctrl+Maj+S)</translation>
    </message>
</context>
<context>
    <name>halab::app::DesignDrafts</name>
    <message>
        <source>Restore draft</source>
        <translation>Restaurer le brouillon</translation>
    </message>
    <message>
        <source>Discard draft…</source>
        <translation>Supprimer le brouillon…</translation>
    </message>
    <message>
        <source>Discard this draft?</source>
        <translation>Supprimer ce brouillon&#xa0;?</translation>
    </message>
    <message>
        <source>You lose the changes that you have not saved.</source>
        <translation>Vous perdez les modifications non enregistrées.</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Supprimer</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Pas maintenant</translation>
    </message>
    <message>
        <source>The cluster “%1” has unsaved changes from %2.</source>
        <translation>Le cluster «&#xa0;%1&#xa0;» a des modifications non enregistrées du %2.</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message>
        <source>This draft is damaged, and cannot be restored.</source>
        <translation>Ce brouillon est endommagé et ne peut pas être restauré.</translation>
    </message>
    <message>
        <source>The draft is restored.</source>
        <translation>Le brouillon est restauré.</translation>
    </message>
    <message>
        <source>HA Lab could not write a draft, so save your cluster yourself. %1</source>
        <translation>HA Lab n&apos;a pas pu écrire de brouillon. Enregistrez donc votre cluster vous-même. %1</translation>
    </message>
</context>
<context>
    <name>halab::app::DesignPalette</name>
    <message>
        <source>Machine</source>
        <translation>Machine</translation>
    </message>
    <message>
        <source>Add a machine</source>
        <translation>Ajouter une machine</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Cibles</translation>
    </message>
    <message>
        <source>Add a job with the addresses to scrape</source>
        <translation>Ajouter un job avec les adresses à collecter</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Règle</translation>
    </message>
    <message>
        <source>Add an alerting rule</source>
        <translation>Ajouter une règle d’alerte</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Destinataire</translation>
    </message>
    <message>
        <source>Add Slack, PagerDuty, e-mail, a webhook or a heartbeat</source>
        <translation>Ajouter Slack, PagerDuty, un e-mail, un webhook ou un signal de vie</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>Plus…</translation>
    </message>
    <message>
        <source>Add a store for samples</source>
        <translation>Ajouter un stockage d’échantillons</translation>
    </message>
    <message>
        <source>Add a target that runs only in the lab</source>
        <translation>Ajouter une cible qui ne tourne que dans le lab</translation>
    </message>
    <message>
        <source>Add a receiver that runs only in the lab</source>
        <translation>Ajouter un destinataire qui ne tourne que dans le lab</translation>
    </message>
</context>
<context>
    <name>halab::app::DrillDetailsView</name>
    <message>
        <source>Why</source>
        <translation>Pourquoi</translation>
    </message>
    <message>
        <source>What helps</source>
        <translation>Ce qui aide</translation>
    </message>
    <message>
        <source>Without any failure</source>
        <translation>Sans aucune panne</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Ce qui se passe</translation>
    </message>
    <message>
        <source>The drill ended before it found the cause.</source>
        <translation>Le test s&apos;est terminé avant de trouver la cause.</translation>
    </message>
    <message>
        <source>The drill looks for the cause when all runs are done.</source>
        <translation>Le test cherche la cause une fois toutes les exécutions terminées.</translation>
    </message>
    <message>
        <source>The promises</source>
        <translation>Les promesses</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>Not tried</source>
        <translation>Non essayé</translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation>Supposé</translation>
    </message>
    <message>
        <source>Who gets what when nothing fails</source>
        <translation>Qui reçoit quoi sans panne</translation>
    </message>
    <message>
        <source>What was tried</source>
        <translation>Ce qui a été essayé</translation>
    </message>
    <message>
        <source>What may help (not tried)</source>
        <translation>Ce qui peut aider (non essayé)</translation>
    </message>
    <message>
        <source>This is expected of any pair</source>
        <translation>C&apos;est à prévoir pour toute paire</translation>
    </message>
</context>
<context>
    <name>halab::app::DrillPage</name>
    <message>
        <source>Drill: %1</source>
        <translation>Test de pannes : %1</translation>
    </message>
    <message>
        <source>Trying each failure…</source>
        <translation>Essai de chaque panne…</translation>
    </message>
    <message>
        <source>The drill runs a simulated copy of this cluster. No notification leaves it.</source>
        <translation>Le test utilise une copie simulée de ce cluster. Aucune notification n&apos;en sort.</translation>
    </message>
    <message>
        <source>Not tried: %1</source>
        <translation>Non essayé : %1</translation>
    </message>
    <message>
        <source>Assumed: %1</source>
        <translation>Supposé : %1</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%1 exécutions sur %2</translation>
    </message>
    <message>
        <source>Stopped after %1 of %2 runs</source>
        <translation>Arrêté après %1 exécutions sur %2</translation>
    </message>
    <message>
        <source>Looking for the causes…</source>
        <translation>Recherche des causes…</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Réessayer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>Limites</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Remarque</translation>
    </message>
    <message>
        <source>Next (%1 of %2)</source>
        <translation>Suivante (%1 sur %2)</translation>
    </message>
    <message>
        <source>First finding</source>
        <translation>Première remarque</translation>
    </message>
    <message>
        <source>Recording…</source>
        <translation>Enregistrement…</translation>
    </message>
    <message>
        <source>Watch it</source>
        <translation>Regarder</translation>
    </message>
    <message>
        <source>Could not fix this: %1</source>
        <translation>Correction impossible : %1</translation>
    </message>
    <message>
        <source>The cluster in this window has the fix now. Your files are not changed.</source>
        <translation>Le cluster de cette fenêtre a maintenant la correction. Vos fichiers ne sont pas modifiés.</translation>
    </message>
    <message>
        <source>Only the drill&apos;s copy has the fix. The cluster and your files are not changed.</source>
        <translation>Seule la copie du test a la correction. Le cluster et vos fichiers ne sont pas modifiés.</translation>
    </message>
    <message>
        <source>The last fix was taken back.</source>
        <translation>La dernière correction a été annulée.</translation>
    </message>
    <message>
        <source>Parts of this page</source>
        <translation>Parties de cette page</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Progress of the drill</source>
        <translation>Progression du test de pannes</translation>
    </message>
    <message>
        <source>SIMULATED</source>
        <translation>SIMULÉ</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>The worst found. Filled: a configuration can prevent it. Outlined: none can.</source>
        <translation>Le pire résultat trouvé. Plein : une configuration peut l&apos;empêcher. Contour : aucune ne le peut.</translation>
    </message>
    <message>
        <source>Fix it and try again</source>
        <translation>Corriger et réessayer</translation>
    </message>
    <message>
        <source>Go to the next finding (F8)</source>
        <translation>Aller à la remarque suivante (F8)</translation>
    </message>
    <message>
        <source>Try two failures at once</source>
        <translation>Essayer deux pannes à la fois</translation>
    </message>
    <message>
        <source>This takes much longer. You can cancel it at any time.</source>
        <translation>Cela prend beaucoup plus de temps. Vous pouvez annuler à tout moment.</translation>
    </message>
    <message>
        <source>Could not record this run: %1</source>
        <translation>Impossible d&apos;enregistrer cette exécution : %1</translation>
    </message>
    <message>
        <source>What was not tried, and what was assumed</source>
        <translation>Ce qui n&apos;a pas été essayé, et ce qui a été supposé</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tableau</translation>
    </message>
    <message>
        <source>Copy a link…</source>
        <translation>Copier un lien…</translation>
    </message>
    <message>
        <source>The tab Alerts lists the others.</source>
        <translation>L&apos;onglet Alertes liste les autres.</translation>
    </message>
    <message>
        <source>Who gets what when nothing fails:</source>
        <translation>Qui reçoit quoi sans panne :</translation>
    </message>
    <message>
        <source>%1, about %2 left</source>
        <translation>%1, reste environ %2</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alertes</translation>
    </message>
    <message>
        <source>Who gets what when nothing fails</source>
        <translation>Qui reçoit quoi sans panne</translation>
    </message>
</context>
<context>
    <name>halab::app::DrillTable</name>
    <message>
        <source>If this fails…</source>
        <translation>Avec cette panne…</translation>
    </message>
    <message>
        <source>Worst found</source>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>not tried yet</source>
        <translation>pas encore essayé</translation>
    </message>
    <message>
        <source>not judged</source>
        <translation>non jugé</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>tenue</translation>
    </message>
    <message>
        <source>cannot be avoided</source>
        <translation>inévitable</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>rompue</translation>
    </message>
    <message>
        <source>Failures and promises</source>
        <translation>Pannes et promesses</translation>
    </message>
</context>
<context>
    <name>halab::app::DurationBreakdownBar</name>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 seconds: %2.</source>
        <translation>%1 secondes : %2.</translation>
    </message>
    <message>
        <source>Your answer: %1.</source>
        <translation>Votre réponse : %1.</translation>
    </message>
    <message>
        <source>%1, %2 s</source>
        <translation>%1, %2 s</translation>
    </message>
    <message>
        <source>your answer: %1 s →</source>
        <translation>votre réponse : %1 s →</translation>
    </message>
    <message>
        <source>your answer: %1 s</source>
        <translation>votre réponse : %1 s</translation>
    </message>
</context>
<context>
    <name>halab::app::EditCommands</name>
    <message>
        <source>Add a link</source>
        <translation>Ajouter une liaison</translation>
    </message>
    <message>
        <source>Delete a link</source>
        <translation>Supprimer une liaison</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Monter</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Descendre</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Renommer…</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>Paste as a replica</source>
        <translation>Coller comme réplica</translation>
    </message>
    <message>
        <source>It has every link that it can have</source>
        <translation>Il a déjà toutes les liaisons possibles</translation>
    </message>
    <message>
        <source>Remove &amp;from the cluster	Del</source>
        <translation>Retirer &amp;du cluster	Suppr</translation>
    </message>
    <message>
        <source>Select a node and copy it first.</source>
        <translation>Sélectionnez d&apos;abord un nœud et copiez-le.</translation>
    </message>
    <message>
        <source>Selected together: %1</source>
        <translation>Sélectionnés ensemble&#xa0;: %1</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Seulement %1</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Réglages</translation>
    </message>
</context>
<context>
    <name>halab::app::EditorOverlay</name>
    <message>
        <source>%1 leads nowhere</source>
        <translation>%1 ne mène nulle part</translation>
    </message>
    <message>
        <source>%1 addresses lead nowhere</source>
        <translation>%1 adresses ne mènent nulle part</translation>
    </message>
    <message>
        <source>Add machines, servers, targets and receivers with the buttons above.
Then drag from the dot on a Prometheus to an Alertmanager.</source>
        <translation>Ajoutez des machines, des serveurs, des cibles et des destinataires avec les boutons ci-dessus.
Tirez ensuite du point d’un Prometheus vers un Alertmanager.</translation>
    </message>
</context>
<context>
    <name>halab::app::EmbeddedView</name>
    <message>
        <source>There is nothing to show here. The address needs an exercise, as in ?embed&amp;lab=silence-sync, or the part after the # of a link from HA Lab.</source>
        <translation>Il n’y a rien à afficher ici. L’adresse doit nommer un exercice, comme dans ?embed&amp;lab=silence-sync, ou contenir la partie qui suit le # d’un lien de HA Lab.</translation>
    </message>
    <message>
        <source>Pause or continue</source>
        <translation>Suspendre ou continuer</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Recommencer</translation>
    </message>
    <message>
        <source>Open in HA Lab</source>
        <translation>Ouvrir dans HA Lab</translation>
    </message>
    <message>
        <source>Open the whole page in a new tab</source>
        <translation>Ouvrir la page entière dans un nouvel onglet</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>Retour au direct</translation>
    </message>
</context>
<context>
    <name>halab::app::EventModel</name>
    <message>
        <source>Time</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Événement</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ce qui s&apos;est passé</translation>
    </message>
</context>
<context>
    <name>halab::app::EventsPanel</name>
    <message>
        <source>Main events</source>
        <translation>Événements principaux</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>Tout</translation>
    </message>
    <message>
        <source>Decisions</source>
        <translation>Décisions</translation>
    </message>
    <message>
        <source>Alerts and notifications</source>
        <translation>Alertes et notifications</translation>
    </message>
    <message>
        <source>Silences and log entries</source>
        <translation>Silences et entrées de journal</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Scrapes and targets</source>
        <translation>Collectes et cibles</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Événements</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copier</translation>
    </message>
    <message>
        <source>Fi&amp;lter</source>
        <translation>Fi&amp;ltrer</translation>
    </message>
    <message>
        <source>kind:alert,gossip  node:alertmanager-2  any word</source>
        <translation>kind:alert,gossip  node:alertmanager-2  un mot</translation>
    </message>
    <message>
        <source>Events %1</source>
        <translation>Événements %1</translation>
    </message>
    <message>
        <source>Event filter</source>
        <translation>Filtre des événements</translation>
    </message>
    <message>
        <source>Which events to show</source>
        <translation>Événements à afficher</translation>
    </message>
    <message>
        <source>Custom filter</source>
        <translation>Filtre personnalisé</translation>
    </message>
    <message>
        <source>“%1” is not a field. Use kind: or node:, or type a word to search the text for it.</source>
        <translation>« %1 » n&apos;est pas un champ. Utilisez kind: ou node:, ou tapez un mot à chercher dans le texte.</translation>
    </message>
    <message>
        <source>None of the %1 events match this filter.</source>
        <translation>Aucun des %1 événements ne correspond à ce filtre.</translation>
    </message>
</context>
<context>
    <name>halab::app::EvidencePane</name>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message>
        <source>Samples</source>
        <translation>Échantillons</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Graphiques</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>Journal de %1</translation>
    </message>
</context>
<context>
    <name>halab::app::ExerciseRow</name>
    <message>
        <source>Builds on: %1</source>
        <translation>S&apos;appuie sur : %1</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message numerus="yes">
        <source>%n minutes</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
    <message>
        <source>next</source>
        <translation>à suivre</translation>
    </message>
    <message>
        <source>%1 · %2 min</source>
        <translation>%1 · %2 min</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 points</translation>
    </message>
    <message>
        <source>%1 points to pass</source>
        <translation>%1 points pour réussir</translation>
    </message>
    <message>
        <source>%1 of %2 to pass</source>
        <translation>%1 sur %2 pour réussir</translation>
    </message>
    <message>
        <source>You will learn to:</source>
        <translation>Vous apprendrez à :</translation>
    </message>
    <message>
        <source>started</source>
        <translation>commencé</translation>
    </message>
    <message>
        <source>Continues where you stopped: %1</source>
        <translation>Reprend là où vous vous êtes arrêté : %1</translation>
    </message>
    <message>
        <source>Its file has an error. Open the exercise to see where.</source>
        <translation>Son fichier contient une erreur. Ouvrez l&apos;exercice pour voir où.</translation>
    </message>
    <message>
        <source>A cluster without steps</source>
        <translation>Un cluster sans étapes</translation>
    </message>
    <message>
        <source>Present “%1”</source>
        <translation>Présenter «&#xa0;%1&#xa0;»</translation>
    </message>
</context>
<context>
    <name>halab::app::Explainer</name>
    <message>
        <source>replay with --cluster.peer-timeout=%1</source>
        <translation>rejoué avec --cluster.peer-timeout=%1</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportChooser</name>
    <message>
        <source>A ready-made pair on two machines</source>
        <translation>Une paire toute prête sur deux machines</translation>
    </message>
    <message>
        <source>A folder with your own files…</source>
        <translation>Un dossier avec vos fichiers…</translation>
    </message>
    <message>
        <source>Choose a folder with configuration files, or a saved cluster</source>
        <translation>Choisir un dossier de fichiers de configuration ou un cluster enregistré</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportPage</name>
    <message>
        <source>Save %1 files…</source>
        <translation>Enregistrer %1 fichiers…</translation>
    </message>
    <message>
        <source>%1 files will be written</source>
        <translation>%1 fichiers seront écrits</translation>
    </message>
    <message>
        <source>Saved. Open the folder</source>
        <translation>Enregistré. Ouvrir le dossier</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>Parts of this page</source>
        <translation>Parties de cette page</translation>
    </message>
    <message>
        <source>Back to the lab</source>
        <translation>Retour au lab</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Enregistrer</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>How the file is shown</source>
        <translation>Comment le fichier est montré</translation>
    </message>
    <message>
        <source>With reasons</source>
        <translation>Avec explications</translation>
    </message>
    <message>
        <source>Plain text</source>
        <translation>Texte seul</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copier</translation>
    </message>
    <message>
        <source>%1, with its current files and flags. Stopped nodes are exported too, silences are not.</source>
        <translation>%1, avec ses fichiers et options actuels. Les nœuds arrêtés sont exportés aussi, mais pas les silences.</translation>
    </message>
    <message>
        <source>Choose an empty folder for %1 files</source>
        <translation>Choisissez un dossier vide pour %1 fichiers</translation>
    </message>
    <message>
        <source>Replace the older export?</source>
        <translation>Remplacer l&apos;ancien export ?</translation>
    </message>
    <message>
        <source>%1 already contains other files. Choose an empty folder.</source>
        <translation>%1 contient déjà d&apos;autres fichiers. Choisissez un dossier vide.</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Réglages</translation>
    </message>
    <message>
        <source>The files are in your downloads, as one .zip.</source>
        <translation>Les fichiers sont dans vos téléchargements, en une archive .zip.</translation>
    </message>
    <message>
        <source>The files are tried before they are saved</source>
        <translation>Les fichiers sont essayés avant d&apos;être enregistrés</translation>
    </message>
    <message>
        <source>Next: save the files.</source>
        <translation>Ensuite&#xa0;: enregistrez les fichiers.</translation>
    </message>
    <message>
        <source>Save an export that loses alerts?</source>
        <translation>Enregistrer un export qui perd des alertes&#xa0;?</translation>
    </message>
    <message>
        <source>REPORT.md says which, and why.</source>
        <translation>REPORT.md dit lesquelles, et pourquoi.</translation>
    </message>
    <message>
        <source>Save without them</source>
        <translation>Enregistrer sans elles</translation>
    </message>
    <message>
        <source>Install and verify</source>
        <translation>Installer et vérifier</translation>
    </message>
    <message>
        <source>%1 already contains an export. HA Lab replaces its own files. Your edits are kept or backed up.</source>
        <translation>%1 contient déjà un export. HA Lab remplace ses propres fichiers. Vos modifications sont conservées ou sauvegardées.</translation>
    </message>
    <message>
        <source>The export in %1 has a newer release, with which alerts are lost. Choose a release, or save again.</source>
        <translation>L&apos;export dans %1 a une version plus récente, avec laquelle des alertes sont perdues. Choisissez une version, ou enregistrez de nouveau.</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportSettingsForm</name>
    <message>
        <source>Where will it run?</source>
        <translation>Où l&apos;exécuter ?</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>Intervalles</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Production</translation>
    </message>
    <message>
        <source>Replaces intervals in the files that are too short for production.</source>
        <translation>Remplace les intervalles des fichiers trop courts pour la production.</translation>
    </message>
    <message>
        <source>As in the files</source>
        <translation>Comme dans les fichiers</translation>
    </message>
    <message>
        <source>Keeps the intervals in the files.</source>
        <translation>Garde les intervalles des fichiers.</translation>
    </message>
    <message>
        <source>Addresses of the machines</source>
        <translation>Adresses des machines</translation>
    </message>
    <message>
        <source>Notifications go to</source>
        <translation>Les notifications vont à</translation>
    </message>
    <message>
        <source>the receivers in the files</source>
        <translation>les destinataires des fichiers</translation>
    </message>
    <message>
        <source>The heartbeat goes to</source>
        <translation>Le heartbeat va à</translation>
    </message>
    <message>
        <source>Use a service outside your network that warns you when no heartbeat has come for 15 minutes.</source>
        <translation>Utilisez un service hors de votre réseau qui vous avertit après 15 minutes sans heartbeat.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Tells this export from other monitoring in the same place.</source>
        <translation>Distingue cet export d&apos;une autre supervision au même endroit.</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>facultatif</translation>
    </message>
    <message>
        <source>Address of %1</source>
        <translation>Adresse de %1</translation>
    </message>
    <message>
        <source>a service that warns you when it stops</source>
        <translation>un service qui avertit s&apos;il s&apos;arrête</translation>
    </message>
    <message>
        <source>This has no effect. %1</source>
        <translation>Cela n&apos;a aucun effet. %1</translation>
    </message>
    <message>
        <source>Notifications still go to the lab&apos;s webhook, which does not exist there.</source>
        <translation>Les notifications vont encore au webhook du lab, qui n&apos;existe pas là-bas.</translation>
    </message>
    <message>
        <source>The heartbeat still goes to the lab&apos;s webhook, which does not exist there.</source>
        <translation>Le heartbeat va encore au webhook du lab, qui n&apos;existe pas là-bas.</translation>
    </message>
    <message>
        <source>Release of %1</source>
        <translation>Version de %1</translation>
    </message>
    <message>
        <source>Enter a release, or newest. By default, the export keeps the release in your files.</source>
        <translation>Saisissez une version, ou newest. Par défaut, l&apos;export garde la version de vos fichiers.</translation>
    </message>
    <message>
        <source>Only for Debian 13</source>
        <translation>Seulement pour Debian 13</translation>
    </message>
    <message>
        <source>Keeps the settings and receivers that Debian 12 lacks, such as Teams.</source>
        <translation>Garde les réglages et les destinataires qui manquent à Debian 12, comme Teams.</translation>
    </message>
    <message>
        <source>default release</source>
        <translation>version par défaut</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportSummaryView</name>
    <message>
        <source>Summary of the export</source>
        <translation>Résumé de l&apos;export</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportTrial</name>
    <message>
        <source>Progress of the trial</source>
        <translation>Progression de l&apos;essai</translation>
    </message>
    <message>
        <source>Trying %1 of %2: %3</source>
        <translation>Essai %1 sur %2 : %3</translation>
    </message>
</context>
<context>
    <name>halab::app::ExpressionEditor</name>
    <message>
        <source>PromQL expression</source>
        <translation>Expression PromQL</translation>
    </message>
    <message>
        <source>PromQL, e.g. up == 0</source>
        <translation>PromQL, p. ex. up == 0</translation>
    </message>
    <message numerus="yes">
        <source>%n completion(s)</source>
        <translation>
            <numerusform>%n suggestion</numerusform>
            <numerusform>%n suggestions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::FailurePage</name>
    <message>
        <source>The lab cannot run</source>
        <translation>Le lab ne peut pas fonctionner</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Réessayer</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Tous les exercices</translation>
    </message>
</context>
<context>
    <name>halab::app::FigureCard</name>
    <message>
        <source>CSV</source>
        <translation>CSV</translation>
    </message>
    <message>
        <source>Copy as CSV</source>
        <translation>Copier en CSV</translation>
    </message>
    <message>
        <source>Copies the figures for a spreadsheet</source>
        <translation>Copie les chiffres pour un tableur</translation>
    </message>
</context>
<context>
    <name>halab::app::FiguresPage</name>
    <message>
        <source>silence</source>
        <translation>silence</translation>
    </message>
    <message>
        <source>changed silence</source>
        <translation>silence modifié</translation>
    </message>
    <message>
        <source>expired silence</source>
        <translation>silence terminé</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>entrée du journal</translation>
    </message>
    <message>
        <source>How the silence spread</source>
        <translation>Propagation du silence</translation>
    </message>
    <message>
        <source>New silence…</source>
        <translation>Nouveau silence…</translation>
    </message>
    <message>
        <source>Which silence or log entry</source>
        <translation>Quel silence ou quelle entrée du journal</translation>
    </message>
    <message>
        <source>Latest silence</source>
        <translation>Dernier silence</translation>
    </message>
    <message>
        <source>Latest log entry</source>
        <translation>Dernière entrée du journal</translation>
    </message>
    <message>
        <source>What double scraping costs</source>
        <translation>Ce que coûte la double collecte</translation>
    </message>
    <message>
        <source>How a silence spreads</source>
        <translation>Propagation d&apos;un silence</translation>
    </message>
    <message>
        <source>How the %1 spread</source>
        <translation>Propagation : %1</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>mesuré</translation>
    </message>
    <message>
        <source>expected on average</source>
        <translation>moyenne attendue</translation>
    </message>
    <message>
        <source>When each Alertmanager received it</source>
        <translation>Réception par chaque Alertmanager</translation>
    </message>
    <message>
        <source>created here</source>
        <translation>créé ici</translation>
    </message>
    <message>
        <source>There was no silence at that time.</source>
        <translation>Il n&apos;y avait pas de silence à ce moment.</translation>
    </message>
    <message>
        <source>No silence yet. Create one to see how it spreads to the other Alertmanagers.</source>
        <translation>Pas encore de silence. Créez-en un pour voir comment il se propage aux autres Alertmanagers.</translation>
    </message>
    <message>
        <source>95 % of cases</source>
        <translation>95 % des cas</translation>
    </message>
    <message>
        <source>No target has been scraped by two servers yet.</source>
        <translation>Aucune cible n&apos;a encore été collectée par deux serveurs.</translation>
    </message>
    <message>
        <source>samples per second, %1 target every %2 s</source>
        <translation>échantillons par seconde, %1 cible toutes les %2 s</translation>
    </message>
    <message>
        <source>samples per second, %1 targets every %2 s</source>
        <translation>échantillons par seconde, %1 cibles toutes les %2 s</translation>
    </message>
</context>
<context>
    <name>halab::app::FileEditor</name>
    <message>
        <source>Configuration file</source>
        <translation>Fichier de configuration</translation>
    </message>
    <message numerus="yes">
        <source>… %n more line(s)</source>
        <translation>
            <numerusform>… %n ligne de plus</numerusform>
            <numerusform>… %n lignes de plus</numerusform>
        </translation>
    </message>
    <message>
        <source>A bar marks lines that differ from the lab&apos;s file. Click it to restore them.</source>
        <translation>Une barre marque les lignes qui diffèrent du fichier du lab. Cliquez dessus pour les rétablir.</translation>
    </message>
    <message>
        <source>Tab moves to the next control. Press Ctrl+M to make it indent.</source>
        <translation>Tab passe à l&apos;élément suivant. Ctrl+M le fait indenter.</translation>
    </message>
    <message>
        <source>Tab indents. Press Ctrl+M to make it move to the next control.</source>
        <translation>Tab indente. Ctrl+M le fait passer à l&apos;élément suivant.</translation>
    </message>
    <message>
        <source>Drop one file only. Its text replaces the text in the editor.</source>
        <translation>Déposez un seul fichier. Son texte remplace celui de l&apos;éditeur.</translation>
    </message>
    <message>
        <source>Could not read %1: %2.</source>
        <translation>Impossible de lire %1 : %2.</translation>
    </message>
    <message>
        <source>Click a triangle to fold the lines below it (F4).</source>
        <translation>Cliquez sur un triangle pour replier les lignes en dessous (F4).</translation>
    </message>
</context>
<context>
    <name>halab::app::FileOpener</name>
    <message>
        <source>Open this recording</source>
        <translation>Ouvrir cet enregistrement</translation>
    </message>
    <message>
        <source>Explain the notifications in these logs</source>
        <translation>Expliquer les notifications de ces journaux</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Ouvrir</translation>
    </message>
    <message>
        <source>Stay</source>
        <translation>Rester</translation>
    </message>
    <message>
        <source>This closes the lab that is open now.</source>
        <translation>Le lab ouvert actuellement sera fermé.</translation>
    </message>
    <message>
        <source>Load the progress in this file</source>
        <translation>Charger la progression de ce fichier</translation>
    </message>
    <message>
        <source>Open this link</source>
        <translation>Ouvrir ce lien</translation>
    </message>
</context>
<context>
    <name>halab::app::FilePatching</name>
    <message>
        <source>Your files are changed.</source>
        <translation>Vos fichiers sont modifiés.</translation>
    </message>
</context>
<context>
    <name>halab::app::FinalCountdownCard</name>
    <message>
        <source>All steps are done. The last check ends in %2 s: “%1”</source>
        <translation>Toutes les étapes sont faites. Le dernier contrôle se termine dans %2 s : « %1 »</translation>
    </message>
</context>
<context>
    <name>halab::app::FindBar</name>
    <message>
        <source>Find in this file</source>
        <translation>Chercher dans ce fichier</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Chercher</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Résultat précédent</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Résultat suivant</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>No match</source>
        <translation>Aucun résultat</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Remplacer par</translation>
    </message>
    <message>
        <source>Replace all</source>
        <translation>Tout remplacer</translation>
    </message>
</context>
<context>
    <name>halab::app::FindingCard</name>
    <message>
        <source>error</source>
        <translation>erreur</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avertissement</translation>
    </message>
    <message>
        <source>hint</source>
        <translation>conseil</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, ligne %2</translation>
    </message>
    <message>
        <source>Show the file</source>
        <translation>Afficher le fichier</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>How to fix it: %1</source>
        <translation>Solution : %1</translation>
    </message>
    <message>
        <source>Fix it here</source>
        <translation>Corriger ici</translation>
    </message>
    <message>
        <source>Changes the line to: %1</source>
        <translation>Remplace la ligne par : %1</translation>
    </message>
    <message>
        <source>fixed</source>
        <translation>corrigé</translation>
    </message>
    <message>
        <source>expanded</source>
        <translation>déplié</translation>
    </message>
    <message>
        <source>collapsed</source>
        <translation>replié</translation>
    </message>
</context>
<context>
    <name>halab::app::FinishCard</name>
    <message>
        <source>Next exercise</source>
        <translation>Exercice suivant</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Tous les exercices</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Recommencer</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Ensuite : %1</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>Rapport…</translation>
    </message>
    <message>
        <source>Save the recording…</source>
        <translation>Sauvegarder l&apos;enregistrement…</translation>
    </message>
    <message>
        <source>WHAT IF</source>
        <translation>ET SI</translation>
    </message>
    <message>
        <source>YOUR PREDICTIONS</source>
        <translation>VOS PRÉDICTIONS</translation>
    </message>
    <message>
        <source>Save a report of this run as PDF or HTML</source>
        <translation>Enregistrer un rapport de cette exécution en PDF ou HTML</translation>
    </message>
    <message>
        <source>Save the whole run as one small file that you can open on any machine</source>
        <translation>Sauvegarder toute l&apos;exécution dans un petit fichier, lisible sur n&apos;importe quelle machine</translation>
    </message>
    <message>
        <source>Export for real servers</source>
        <translation>Exporter pour de vrais serveurs</translation>
    </message>
    <message>
        <source>Play this step again with this change. Your result stays.</source>
        <translation>Rejouer cette étape avec ce changement. Votre résultat est conservé.</translation>
    </message>
    <message>
        <source>★ Challenge won!</source>
        <translation>★ Défi réussi !</translation>
    </message>
    <message>
        <source>With your earlier wins, you have found %1 of %2.</source>
        <translation>Avec vos victoires précédentes, vous en avez trouvé %1 sur %2.</translation>
    </message>
    <message>
        <source>The lab replayed some steps. Their times and names are those of the replay.</source>
        <translation>Le lab a rejoué certaines étapes. Leurs durées et leurs noms sont ceux de la reprise.</translation>
    </message>
    <message>
        <source>What to remember</source>
        <translation>À retenir</translation>
    </message>
</context>
<context>
    <name>halab::app::FirePanel</name>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>yes, %1</source>
        <translation>oui, %1</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
    <message>
        <source>firing for %1</source>
        <translation>firing depuis %1</translation>
    </message>
    <message>
        <source>%1, ends in %2</source>
        <translation>%1, finit dans %2</translation>
    </message>
    <message>
        <source>Fired by you</source>
        <translation>Déclenchées par vous</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>L&amp;abels</source>
        <translation>L&amp;abels</translation>
    </message>
    <message>
        <source>when I resolve it</source>
        <translation>quand je la termine</translation>
    </message>
    <message>
        <source>after 10 seconds</source>
        <translation>après 10 secondes</translation>
    </message>
    <message>
        <source>after 1 minute</source>
        <translation>après 1 minute</translation>
    </message>
    <message>
        <source>after 5 minutes</source>
        <translation>après 5 minutes</translation>
    </message>
    <message>
        <source>after 1 hour</source>
        <translation>après 1 heure</translation>
    </message>
    <message>
        <source>&amp;Ends</source>
        <translation>&amp;Fin</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Ce qui va se passer</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Groupe</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Destinataire</translation>
    </message>
    <message>
        <source>Muted</source>
        <translation>Muette</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Ctrl+Enter</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>Terminer</translation>
    </message>
    <message>
        <source>Resolve %1</source>
        <translation>Terminer %1</translation>
    </message>
    <message>
        <source>my own labels</source>
        <translation>mes propres labels</translation>
    </message>
    <message>
        <source>pasted alert %1 of %2: %3</source>
        <translation>alerte collée %1 sur %2 : %3</translation>
    </message>
    <message>
        <source>alerts from the clipboard</source>
        <translation>alertes du presse-papiers</translation>
    </message>
    <message>
        <source>The clipboard contains no alerts. Copy the JSON of a webhook notification, of an API response, or of amtool alert query -o json.</source>
        <translation>Le presse-papiers ne contient aucune alerte. Copiez le JSON d&apos;une notification webhook, d&apos;une réponse d&apos;API ou d&apos;amtool alert query -o json.</translation>
    </message>
    <message>
        <source>These are the labels of the pasted alert.</source>
        <translation>Voici les labels de l&apos;alerte collée.</translation>
    </message>
    <message>
        <source>This is the first of %1 pasted alerts. Choose another one in the list above.</source>
        <translation>Voici la première des %1 alertes collées. Choisissez-en une autre dans la liste ci-dessus.</translation>
    </message>
    <message>
        <source>none while it is muted</source>
        <translation>aucune tant qu&apos;elle est muette</translation>
    </message>
    <message>
        <source>%1 is firing.</source>
        <translation>%1 est firing.</translation>
    </message>
    <message>
        <source>Not every Alertmanager accepted %1: %2</source>
        <translation>Certains Alertmanagers n&apos;ont pas accepté %1 : %2</translation>
    </message>
    <message>
        <source>no notification yet</source>
        <translation>pas encore de notification</translation>
    </message>
    <message>
        <source>1 notification</source>
        <translation>1 notification</translation>
    </message>
    <message>
        <source>%1 notifications</source>
        <translation>%1 notifications</translation>
    </message>
    <message>
        <source>%1 will fire as soon as the Alertmanagers have found each other.</source>
        <translation>%1 sera envoyée dès que les Alertmanagers se seront trouvés.</translation>
    </message>
    <message>
        <source>&amp;Based on</source>
        <translation>&amp;Modèle</translation>
    </message>
    <message>
        <source>Write one label per line, as name=&quot;value&quot;. Or paste the JSON of a webhook notification, of an API response, or of amtool.</source>
        <translation>Écrivez un label par ligne, sous la forme nom=&quot;valeur&quot;. Ou collez le JSON d&apos;une notification webhook, d&apos;une réponse d&apos;API ou d&apos;amtool.</translation>
    </message>
    <message>
        <source>First notification</source>
        <translation>Notification</translation>
    </message>
    <message>
        <source>Fire alert</source>
        <translation>Déclencher l&apos;alerte</translation>
    </message>
    <message>
        <source>Prometheus</source>
        <translation>Prometheus</translation>
    </message>
    <message>
        <source>Alertmanagers…</source>
        <translation>Alertmanagers…</translation>
    </message>
    <message>
        <source>Fire at</source>
        <translation>Déclencher sur</translation>
    </message>
</context>
<context>
    <name>halab::app::FlagList</name>
    <message>
        <source>Flags</source>
        <translation>Options</translation>
    </message>
    <message>
        <source>Flag</source>
        <translation>Option</translation>
    </message>
    <message>
        <source>Add a flag</source>
        <translation>Ajouter une option</translation>
    </message>
    <message>
        <source>new</source>
        <translation>nouvelle</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>avant : %1</translation>
    </message>
    <message>
        <source>The node reads its flags only when it starts</source>
        <translation>Le nœud ne lit ses options qu&apos;au démarrage</translation>
    </message>
    <message>
        <source>Flags are read at startup</source>
        <translation>lues au démarrage</translation>
    </message>
    <message>
        <source>release that HA Lab imitates</source>
        <translation>version imitée par HA Lab</translation>
    </message>
</context>
<context>
    <name>halab::app::FlagRow</name>
    <message>
        <source>Name of the new flag</source>
        <translation>Nom de la nouvelle option</translation>
    </message>
    <message>
        <source>Value of the new flag</source>
        <translation>Valeur de la nouvelle option</translation>
    </message>
    <message>
        <source>Remove this flag</source>
        <translation>Retirer cette option</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Retirer %1</translation>
    </message>
    <message>
        <source>--name=value</source>
        <translation>--nom=valeur</translation>
    </message>
</context>
<context>
    <name>halab::app::GlossaryView</name>
    <message>
        <source>Search the glossary</source>
        <translation>Chercher dans le glossaire</translation>
    </message>
    <message>
        <source>Glossary</source>
        <translation>Glossaire</translation>
    </message>
    <message>
        <source>The glossary does not contain “%1”.</source>
        <translation>Le glossaire ne contient pas « %1 ».</translation>
    </message>
</context>
<context>
    <name>halab::app::GuideNotices</name>
    <message>
        <source>Getting ready</source>
        <translation>Préparation</translation>
    </message>
    <message>
        <source>The cluster is starting.</source>
        <translation>Le cluster démarre.</translation>
    </message>
    <message>
        <source>Restoring your progress</source>
        <translation>Reprise de votre progression</translation>
    </message>
    <message>
        <source>The lab is replaying the steps that you have finished. Steps left: %1</source>
        <translation>Le lab rejoue les étapes que vous avez terminées. Étapes restantes : %1</translation>
    </message>
    <message>
        <source>Waiting until: %1</source>
        <translation>Attend que : %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a machine, and what is done to it</comment>
        <translation>%1 : %2</translation>
    </message>
</context>
<context>
    <name>halab::app::GuidePanel</name>
    <message>
        <source>Guide</source>
        <translation>Guide</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Étape suivante</translation>
    </message>
    <message>
        <source>Back to step %1</source>
        <translation>Retour à l&apos;étape %1</translation>
    </message>
    <message>
        <source>Back to the result</source>
        <translation>Retour au résultat</translation>
    </message>
    <message>
        <source>Show the result</source>
        <translation>Afficher le résultat</translation>
    </message>
    <message>
        <source>The lab is not running. The reason is shown next to this panel.</source>
        <translation>Le lab ne tourne pas. La raison est affichée à côté de ce guide.</translation>
    </message>
    <message>
        <source>The lab waits until you go on.</source>
        <translation>Le lab attend que vous continuiez.</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>Essayer</translation>
    </message>
    <message>
        <source>The sockets are real. Run this in a terminal:</source>
        <translation>Les sockets sont réels. Lancez ceci dans un terminal :</translation>
    </message>
    <message>
        <source>In production</source>
        <translation>En production</translation>
    </message>
    <message>
        <source>A related command for your own cluster:</source>
        <translation>Une commande apparentée pour votre propre cluster :</translation>
    </message>
</context>
<context>
    <name>halab::app::HelpButtons</name>
    <message>
        <source>Hint</source>
        <translation>Indice</translation>
    </message>
    <message>
        <source>Hint (−%1)</source>
        <translation>Indice (−%1)</translation>
    </message>
    <message>
        <source>Try this step again</source>
        <translation>Recommencer cette étape</translation>
    </message>
    <message>
        <source>Solve it</source>
        <translation>Résoudre</translation>
    </message>
    <message>
        <source>Return the lab to the start of this step</source>
        <translation>Ramener le lab au début de cette étape</translation>
    </message>
    <message>
        <source>Watch the lab do this step for you</source>
        <translation>Laisser le lab faire cette étape et regarder</translation>
    </message>
    <message>
        <source>%1 hints left</source>
        <translation>Il reste %1 indices</translation>
    </message>
    <message>
        <source>There are no more hints for this step</source>
        <translation>Il n&apos;y a plus d&apos;indice pour cette étape</translation>
    </message>
</context>
<context>
    <name>halab::app::HomePage</name>
    <message>
        <source>Classroom timing: short waits</source>
        <translation>Durées de cours : attentes courtes</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%1 sur %2 terminés</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>Exercices</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager, highly available</source>
        <translation>Prometheus et Alertmanager en haute disponibilité</translation>
    </message>
    <message>
        <source>Timing of the exercises</source>
        <translation>Durées des exercices</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>The course</source>
        <translation>Le cours</translation>
    </message>
    <message>
        <source>Search the exercises</source>
        <translation>Rechercher un exercice</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Tout afficher</translation>
    </message>
    <message>
        <source>The nodes run inside this window, on 127.0.0.0/8 only</source>
        <translation>Les nœuds tournent dans cette fenêtre, sur 127.0.0.0/8 seulement</translation>
    </message>
    <message>
        <source>HA Lab %1</source>
        <translation>HA Lab %1</translation>
    </message>
    <message>
        <source>Translated by a language model</source>
        <translation>Traduit par un modèle de langage</translation>
    </message>
    <message>
        <source>Workshop timing: longer waits</source>
        <translation>Durées d&apos;atelier : attentes plus longues</translation>
    </message>
    <message>
        <source>The exercises are not sorted into chapters, because the course file has an error:
%1</source>
        <translation>Les exercices ne sont pas classés par chapitre, car le fichier du cours contient une erreur :
%1</translation>
    </message>
    <message>
        <source>HA Lab found no exercises. Install it again.</source>
        <translation>HA Lab n&apos;a trouvé aucun exercice. Réinstallez-le.</translation>
    </message>
    <message>
        <source>The nodes run inside this page and reach nothing outside it</source>
        <translation>Les nœuds tournent dans cette page et n’atteignent rien en dehors</translation>
    </message>
    <message>
        <source>Challenges: %1 of %2</source>
        <translation>Défis : %1 sur %2</translation>
    </message>
    <message>
        <source>You have finished “%1”.</source>
        <translation>Vous avez terminé « %1 ».</translation>
    </message>
    <message>
        <source>Demo: %1</source>
        <translation>Démo&#xa0;: %1</translation>
    </message>
    <message>
        <source>Talk: %1</source>
        <translation>Exposé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Slides as PDF: %1…</source>
        <translation>Diapositives en PDF&#xa0;: %1…</translation>
    </message>
    <message>
        <source>Design a cluster</source>
        <translation>Concevoir un cluster</translation>
    </message>
    <message>
        <source>Draw it or open your files, and test it against failures.</source>
        <translation>Dessinez-le ou ouvrez vos fichiers, et testez des pannes.</translation>
    </message>
    <message>
        <source>Build cluster…</source>
        <translation>Construire un cluster…</translation>
    </message>
    <message>
        <source>Ctrl+N</source>
        <translation>Ctrl+N</translation>
    </message>
    <message>
        <source>Open files…</source>
        <translation>Ouvrir des fichiers…</translation>
    </message>
    <message>
        <source>Open a running cluster…</source>
        <translation>Ouvrir un cluster en production…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Ouvrir…</translation>
    </message>
    <message>
        <source>Export for real servers</source>
        <translation>Exporter pour de vrais serveurs</translation>
    </message>
    <message>
        <source>Get the files for Docker Compose, Debian or Kubernetes.</source>
        <translation>Obtenez les fichiers pour Docker Compose, Debian ou Kubernetes.</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exporter…</translation>
    </message>
    <message>
        <source>Present a workshop</source>
        <translation>Présenter un atelier</translation>
    </message>
    <message>
        <source>Show live demos on a projector, or save them as slides.</source>
        <translation>Projetez des démos en direct, ou créez des diapositives.</translation>
    </message>
    <message>
        <source>Present…</source>
        <translation>Présenter…</translation>
    </message>
</context>
<context>
    <name>halab::app::InspectorHeader</name>
    <message>
        <source>Close this pane</source>
        <translation>Fermer ce volet</translation>
    </message>
    <message>
        <source>web %1</source>
        <translation>web %1</translation>
    </message>
    <message>
        <source>All actions for this node</source>
        <translation>Toutes les actions pour ce nœud</translation>
    </message>
</context>
<context>
    <name>halab::app::InspectorPanel</name>
    <message>
        <source>Inspector</source>
        <translation>Inspecteur</translation>
    </message>
    <message>
        <source>As it was at %1</source>
        <translation>État à %1</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Tout le cluster</translation>
    </message>
    <message>
        <source>No lab is running.</source>
        <translation>Aucun lab n&apos;est en cours.</translation>
    </message>
    <message>
        <source>This Alertmanager is not part of the lab. It joined by gossip and shares silences and the notification log with its peers. Stop it where you started it.</source>
        <translation>Cet Alertmanager ne fait pas partie du lab. Il a rejoint le cluster par gossip et partage les silences et le journal des notifications avec ses pairs. Arrêtez-le là où vous l&apos;avez démarré.</translation>
    </message>
    <message>
        <source>Click a node in the picture to inspect it.</source>
        <translation>Cliquez sur un nœud dans l&apos;image pour l&apos;inspecter.</translation>
    </message>
    <message>
        <source>Click a node to inspect it.</source>
        <translation>Cliquez sur un nœud pour l&apos;inspecter.</translation>
    </message>
    <message>
        <source>HA Lab does not ask this server. It only knows it from the other servers.</source>
        <translation>HA Lab n’interroge pas ce serveur. Il ne le connaît que par les autres.</translation>
    </message>
</context>
<context>
    <name>halab::app::JoinDialog</name>
    <message>
        <source>Join a class</source>
        <translation>Rejoindre une classe</translation>
    </message>
    <message>
        <source>&amp;Class</source>
        <translation>&amp;Classe</translation>
    </message>
    <message>
        <source>Your &amp;name</source>
        <translation>Votre &amp;nom</translation>
    </message>
    <message>
        <source>&amp;Join</source>
        <translation>&amp;Rejoindre</translation>
    </message>
    <message>
        <source>code or address from your teacher</source>
        <translation>code ou adresse donnés par votre enseignant</translation>
    </message>
    <message>
        <source>the name that your teacher sees</source>
        <translation>le nom que voit votre enseignant</translation>
    </message>
    <message>
        <source>Your teacher sees this name, your step, your points and your answers, and can watch your lab. Nothing else on this machine is shared.</source>
        <translation>Votre enseignant voit ce nom, votre étape, vos points et vos réponses, et peut regarder votre lab. Rien d&apos;autre sur cette machine n&apos;est partagé.</translation>
    </message>
    <message>
        <source>Enter your name, so that your teacher knows who you are.</source>
        <translation>Saisissez votre nom, pour que votre enseignant sache qui vous êtes.</translation>
    </message>
    <message>
        <source>This name is too long for a class. Shorten it.</source>
        <translation>Ce nom est trop long pour une classe. Raccourcissez-le.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabConsentDialog</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>et %n de plus</numerusform>
            <numerusform>et %n de plus</numerusform>
        </translation>
    </message>
    <message>
        <source>Open an external lab?</source>
        <translation>Ouvrir un lab externe ?</translation>
    </message>
    <message>
        <source>This lab is not part of HA Lab. Its folder: %1</source>
        <translation>Ce lab ne fait pas partie de HA Lab. Son dossier : %1</translation>
    </message>
    <message>
        <source>This lab is not part of HA Lab. It runs inside this page, and connects to nothing outside.</source>
        <translation>Ce lab ne fait pas partie de HA Lab. Il s&apos;exécute dans cette page et ne se connecte à rien d&apos;extérieur.</translation>
    </message>
    <message>
        <source>Nodes that it starts</source>
        <translation>Nœuds qu&apos;il démarre</translation>
    </message>
    <message>
        <source>Ports that it opens on this machine</source>
        <translation>Ports qu&apos;il ouvre sur cette machine</translation>
    </message>
    <message>
        <source>Files that its nodes read</source>
        <translation>Fichiers que lisent ses nœuds</translation>
    </message>
    <message>
        <source>Addresses outside the lab</source>
        <translation>Adresses en dehors du lab</translation>
    </message>
    <message>
        <source>The nodes want to connect to these addresses. Unless you allow it, they reach only each other.</source>
        <translation>Les nœuds veulent se connecter à ces adresses. Sans votre autorisation, ils ne joignent que les autres nœuds du lab.</translation>
    </message>
    <message>
        <source>Allow connections to &amp;every address, including the Internet</source>
        <translation>Autoriser les connexions à &amp;toute adresse, y compris sur Internet</translation>
    </message>
    <message>
        <source>Allow connections to &amp;all programs on this machine</source>
        <translation>Autoriser les connexions à tous les &amp;programmes de cette machine</translation>
    </message>
    <message>
        <source>Add a copy to &amp;my own labs</source>
        <translation>Ajouter une copie à &amp;mes propres labs</translation>
    </message>
    <message>
        <source>&amp;Open the lab</source>
        <translation>&amp;Ouvrir le lab</translation>
    </message>
</context>
<context>
    <name>halab::app::LabController</name>
    <message>
        <source>No such event occurred in the next 30 minutes of lab time.</source>
        <translation>Aucun événement de ce type ne s&apos;est produit dans les 30 minutes suivantes du temps du lab.</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Ce défi ne le permet pas.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabDrill</name>
    <message>
        <source>Open an exercise or a cluster first.</source>
        <translation>Ouvrez d&apos;abord un exercice ou un cluster.</translation>
    </message>
    <message>
        <source>This cluster cannot be drilled: %1</source>
        <translation>Le test de pannes est impossible pour ce cluster : %1</translation>
    </message>
    <message>
        <source>Each run starts the cluster again, with its current files and flags. The faults, alerts and silences that you made in the window are left out.</source>
        <translation>Chaque exécution redémarre le cluster avec ses fichiers et options actuels. Les pannes, alertes et silences créés dans la fenêtre n&apos;en font pas partie.</translation>
    </message>
    <message>
        <source>The trial is being recorded. It opens in a few seconds.</source>
        <translation>L&apos;essai est en cours d&apos;enregistrement. Il s&apos;ouvre dans quelques secondes.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabHeader</name>
    <message>
        <source>Time since the lab started.
The nodes&apos; clock says %1, </source>
        <translation>Temps écoulé depuis le démarrage du lab.
L&apos;horloge des nœuds indique %1, </translation>
    </message>
    <message>
        <source>like this machine&apos;s clock.</source>
        <translation>comme celle de cette machine.</translation>
    </message>
    <message>
        <source>%1 behind this machine&apos;s clock.</source>
        <translation>%1 de retard sur celle de cette machine.</translation>
    </message>
    <message>
        <source>%1 ahead of this machine&apos;s clock.</source>
        <translation>%1 d&apos;avance sur celle de cette machine.</translation>
    </message>
    <message>
        <source>classroom</source>
        <translation>cours</translation>
    </message>
    <message>
        <source>workshop</source>
        <translation>atelier</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Tous les exercices</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Recommencer</translation>
    </message>
    <message>
        <source>Pause or continue</source>
        <translation>Suspendre ou continuer</translation>
    </message>
    <message>
        <source>Export for real servers</source>
        <translation>Exporter pour de vrais serveurs</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>More: start over, table, light or dark</source>
        <translation>Plus : recommencer, tableau, clair ou sombre</translation>
    </message>
    <message>
        <source>Time since the lab started</source>
        <translation>Temps écoulé depuis le démarrage du lab</translation>
    </message>
    <message>
        <source>Speed of lab time</source>
        <translation>Vitesse du temps du lab</translation>
    </message>
    <message>
        <source>How fast lab time runs. This changes how long the nodes wait, but not how long packets travel.</source>
        <translation>Vitesse du temps du lab. Elle change la durée des attentes des nœuds, mais pas la durée du trajet des paquets.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Détails</translation>
    </message>
    <message>
        <source>Show or hide the time line, events, sequence, other runs and figures (F7)</source>
        <translation>Afficher ou masquer la chronologie, les événements, la séquence, les autres exécutions et les chiffres (F7)</translation>
    </message>
    <message>
        <source>Picture or table</source>
        <translation>Image ou tableau</translation>
    </message>
    <message>
        <source>Time since the lab started. A simulated lab has its own clock.</source>
        <translation>Temps écoulé depuis le démarrage du lab. Un lab simulé a sa propre horloge.</translation>
    </message>
    <message>
        <source>External lab</source>
        <translation>Lab externe</translation>
    </message>
    <message>
        <source>Challenge %1 of %2</source>
        <translation>Défi %1 sur %2</translation>
    </message>
    <message>
        <source>Exercise %1 of %2</source>
        <translation>Exercice %1 sur %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>%1, %2 timing</source>
        <translation>%1, durées : %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Workshop timing: waits of up to two minutes.</source>
        <translation>Durées d&apos;atelier : attentes jusqu&apos;à deux minutes.</translation>
    </message>
    <message>
        <source>Classroom timing: short waits.</source>
        <translation>Durées de cours : attentes courtes.</translation>
    </message>
    <message>
        <source>
You choose the timing on the page “All exercises”.</source>
        <translation>
Les durées se choisissent sur la page « Tous les exercices ».</translation>
    </message>
    <message>
        <source>×%1</source>
        <translation>×%1</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>Retour au direct</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Continuer</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>You are looking at the past. The lab keeps running.</source>
        <translation>Vous regardez le passé. Le lab continue de tourner.</translation>
    </message>
    <message>
        <source>■ ENDED</source>
        <translation>■ TERMINÉ</translation>
    </message>
    <message>
        <source>■ NOT STARTED</source>
        <translation>■ NON DÉMARRÉ</translation>
    </message>
    <message>
        <source>‖ PAUSED</source>
        <translation>‖ SUSPENDU</translation>
    </message>
    <message>
        <source>‖</source>
        <translation>‖</translation>
    </message>
    <message>
        <source>● LIVE</source>
        <translation>● DIRECT</translation>
    </message>
    <message>
        <source>●</source>
        <translation>●</translation>
    </message>
    <message>
        <source>The lab is running. Real programs cannot be paused together.</source>
        <translation>Le lab est en cours. Les vrais programmes ne peuvent pas être mis en pause ensemble.</translation>
    </message>
    <message>
        <source>The lab is paused. Ctrl+Space continues it.</source>
        <translation>Le lab est suspendu. Ctrl+Espace le reprend.</translation>
    </message>
    <message>
        <source>The lab is running. Ctrl+Space pauses it.</source>
        <translation>Le lab tourne. Ctrl+Espace le suspend.</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>Présenter</translation>
    </message>
</context>
<context>
    <name>halab::app::LabList</name>
    <message>
        <source>this page shows only the exercises of its course</source>
        <translation>cette page n’affiche que les exercices de son cours</translation>
    </message>
    <message>
        <source>%1 has more than %2 labs. Only the first %2 are shown.</source>
        <translation>%1 contient plus de %2 labs. Seuls les %2 premiers sont affichés.</translation>
    </message>
    <message>
        <source>The folder of your own labs is not there: %1</source>
        <translation>Le dossier de vos propres labs est introuvable : %1</translation>
    </message>
    <message>
        <source>Your own labs</source>
        <translation>Vos propres labs</translation>
    </message>
    <message>
        <source>From your class</source>
        <translation>De votre classe</translation>
    </message>
</context>
<context>
    <name>halab::app::LabOpener</name>
    <message>
        <source>There is no lab named %1.</source>
        <translation>Il n&apos;y a pas de lab nommé %1.</translation>
    </message>
    <message>
        <source>%1 — HA Lab</source>
        <translation>%1 — HA Lab</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>Quitter</translation>
    </message>
    <message>
        <source>Your own cluster — HA Lab</source>
        <translation>Votre propre cluster — HA Lab</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Save this cluster before you leave?</source>
        <translation>Enregistrer ce cluster avant de quitter ?</translation>
    </message>
    <message>
        <source>You changed its files, flags or nodes. If you do not save them, these changes are lost.</source>
        <translation>Vous avez modifié des fichiers, des options ou des nœuds. Sans enregistrement, ces modifications sont perdues.</translation>
    </message>
    <message>
        <source>Save and leave</source>
        <translation>Enregistrer et quitter</translation>
    </message>
    <message>
        <source>Leave without saving</source>
        <translation>Quitter sans enregistrer</translation>
    </message>
    <message>
        <source>Stay</source>
        <translation>Rester</translation>
    </message>
    <message>
        <source>Leave this exercise?</source>
        <translation>Quitter cet exercice ?</translation>
    </message>
    <message>
        <source>You changed files or flags in this step. These changes are lost when you leave. The steps that you have finished are kept.</source>
        <translation>Vous avez modifié des fichiers ou des options dans cette étape. Ces modifications sont perdues si vous quittez. Les étapes terminées sont conservées.</translation>
    </message>
    <message>
        <source>Save the cluster without these flags?</source>
        <translation>Enregistrer le cluster sans ces options ?</translation>
    </message>
    <message>
        <source>Its flags are saved as they were before. Everything else is saved as you see it.</source>
        <translation>Les options sont enregistrées telles qu&apos;elles étaient avant. Tout le reste est enregistré comme affiché.</translation>
    </message>
    <message>
        <source>Save the rest</source>
        <translation>Enregistrer le reste</translation>
    </message>
    <message>
        <source>%1 cannot be opened. The current lab keeps running.</source>
        <translation>%1 ne peut pas être ouvert. Le lab en cours continue.</translation>
    </message>
    <message>
        <source>Replace the cluster that you left?</source>
        <translation>Remplacer le cluster que vous avez quitté ?</translation>
    </message>
    <message>
        <source>You changed it, and did not save it. This tab keeps only one cluster.</source>
        <translation>Vous l’avez modifié sans l’enregistrer. Cet onglet ne garde qu’un cluster.</translation>
    </message>
    <message>
        <source>Open the old one</source>
        <translation>Ouvrir l’ancien</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>You changed files or flags. Nothing of a link is kept when you leave.</source>
        <translation>Vous avez modifié des fichiers ou des options. Rien d&apos;un lien n&apos;est conservé quand vous le quittez.</translation>
    </message>
    <message>
        <source>The cluster is saved.</source>
        <translation>Le cluster est enregistré.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabPage</name>
    <message>
        <source>Start this exercise over?</source>
        <translation>Recommencer cet exercice du début ?</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Recommencer</translation>
    </message>
    <message>
        <source>Your own cluster</source>
        <translation>Votre propre cluster</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Exécutions</translation>
    </message>
    <message>
        <source>You lose the points of this attempt (%1) and the changes that you made in it. Your best score stays.</source>
        <translation>Vous perdez les points de cet essai (%1) et vos modifications. Votre meilleur score est conservé.</translation>
    </message>
    <message>
        <source>replaying the run: %1 %</source>
        <translation>relecture de l&apos;exécution : %1 %</translation>
    </message>
    <message>
        <source>Start this cluster over?</source>
        <translation>Recommencer ce cluster du début ?</translation>
    </message>
    <message>
        <source>The cluster returns to its first state. You lose the nodes that you added and all your changes.</source>
        <translation>Le cluster revient à son état initial. Vous perdez les nœuds ajoutés et toutes vos modifications.</translation>
    </message>
    <message>
        <source>no lab is running</source>
        <translation>aucun lab ne tourne</translation>
    </message>
    <message>
        <source>Try this step again?</source>
        <translation>Recommencer cette étape ?</translation>
    </message>
    <message>
        <source>The lab has to replay the finished steps with its own solutions. They replace the files and flags that you changed. You keep your points.</source>
        <translation>Le lab doit rejouer les étapes terminées avec ses propres solutions. Elles remplacent les fichiers et les options que vous avez modifiés. Vous gardez vos points.</translation>
    </message>
    <message>
        <source>Replay the steps</source>
        <translation>Rejouer les étapes</translation>
    </message>
    <message>
        <source>Your own lab</source>
        <translation>Votre propre lab</translation>
    </message>
    <message>
        <source>From your class</source>
        <translation>De votre classe</translation>
    </message>
    <message>
        <source>From a link</source>
        <translation>Depuis un lien</translation>
    </message>
    <message>
        <source>Story</source>
        <translation>Récit</translation>
    </message>
    <message>
        <source>The cluster returns to its saved state. You lose the changes that you have made since.</source>
        <translation>Le cluster revient à son état enregistré. Vous perdez les modifications faites depuis.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabPanes</name>
    <message>
        <source>Guide</source>
        <translation>Guide</translation>
    </message>
    <message>
        <source>Picture</source>
        <translation>Image</translation>
    </message>
</context>
<context>
    <name>halab::app::LabStatus</name>
    <message>
        <source>%1 of %2 Alertmanagers</source>
        <translation>%1 Alertmanagers sur %2</translation>
    </message>
    <message>
        <source>%1 of %2 Prometheus</source>
        <translation>%1 Prometheus sur %2</translation>
    </message>
    <message>
        <source>%1 firing</source>
        <translation>%1 firing</translation>
    </message>
    <message>
        <source>%1 events not shown</source>
        <translation>%1 événements non affichés</translation>
    </message>
    <message>
        <source>starting…</source>
        <translation>démarrage…</translation>
    </message>
    <message>
        <source>Nothing leaves this machine</source>
        <translation>Rien ne quitte cette machine</translation>
    </message>
    <message>
        <source>%1 is a stand-in, so nothing leaves this machine</source>
        <translation>%1 est une doublure, donc rien ne quitte cette machine</translation>
    </message>
    <message>
        <source>%1 are stand-ins, so nothing leaves this machine</source>
        <translation>%1 sont des doublures, donc rien ne quitte cette machine</translation>
    </message>
    <message>
        <source>gossip %1 packets/s</source>
        <translation>gossip %1 paquets/s</translation>
    </message>
    <message>
        <source>running at %1, because this machine is too slow for %2</source>
        <translation>tourne à %1, car cette machine est trop lente pour %2</translation>
    </message>
    <message>
        <source>Alertmanagers and Prometheus: how many of them are running.
Gossip: packets per second between the Alertmanagers.
Firing: alerts that are firing in Prometheus now.</source>
        <translation>Alertmanagers et Prometheus : combien d&apos;entre eux tournent.
Gossip : paquets par seconde entre les Alertmanagers.
Firing : alertes actuellement firing dans Prometheus.</translation>
    </message>
</context>
<context>
    <name>halab::app::LaneView</name>
    <message>
        <source>%1 later</source>
        <translation>%1 plus tard</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>et %1 de plus</translation>
    </message>
</context>
<context>
    <name>halab::app::LineNote</name>
    <message>
        <source>Error: %1</source>
        <translation>Erreur : %1</translation>
    </message>
    <message>
        <source>Hint: %1</source>
        <translation>Conseil : %1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Avertissement : %1</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>Écrire %1</translation>
    </message>
    <message>
        <source>Fix it</source>
        <translation>Corriger</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Retirer</translation>
    </message>
</context>
<context>
    <name>halab::app::LinkController</name>
    <message>
        <source>The link leads to this moment. Look around, or press “Continue”.</source>
        <translation>Le lien mène à ce moment. Regardez, ou cliquez sur « Continuer ».</translation>
    </message>
    <message>
        <source>What the link says</source>
        <translation>Ce que dit le lien</translation>
    </message>
    <message>
        <source>HA Lab has not judged its finding again. The link says: “%1”</source>
        <translation>HA Lab n&apos;a pas réévalué sa remarque. Le lien dit : « %1 »</translation>
    </message>
    <message>
        <source>This moment of the run, %1</source>
        <translation>Ce moment de l&apos;exécution, %1</translation>
    </message>
    <message>
        <source>This run is not simulated, so a link cannot repeat its moments.</source>
        <translation>Cette exécution n&apos;est pas simulée. Un lien ne peut donc pas reproduire ses moments.</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Étape %1 : %2</translation>
    </message>
    <message>
        <source>The finding: %1</source>
        <translation>La remarque : %1</translation>
    </message>
    <message>
        <source>Choose a finding first.</source>
        <translation>Choisissez d&apos;abord une remarque.</translation>
    </message>
    <message>
        <source>Open an exercise, a cluster or a recording first.</source>
        <translation>Ouvrez d&apos;abord un exercice, un cluster ou un enregistrement.</translation>
    </message>
    <message>
        <source>This cluster with its files and flags, from its start</source>
        <translation>Ce cluster avec ses fichiers et options, dès son démarrage</translation>
    </message>
    <message>
        <source>This recording has no actions, so a link cannot repeat its moments.</source>
        <translation>Cet enregistrement ne contient pas d&apos;actions. Un lien ne peut donc pas reproduire ses moments.</translation>
    </message>
    <message>
        <source>The cluster as the recording began</source>
        <translation>Le cluster au début de l&apos;enregistrement</translation>
    </message>
</context>
<context>
    <name>halab::app::LinkDialog</name>
    <message>
        <source>Copy a link</source>
        <translation>Copier un lien</translation>
    </message>
    <message>
        <source>The link leads to</source>
        <translation>Destination du lien</translation>
    </message>
    <message>
        <source>What it contains</source>
        <translation>Ce qu&apos;il contient</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Contenu</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>Lien</translation>
    </message>
    <message>
        <source>&amp;Copy the link</source>
        <translation>&amp;Copier le lien</translation>
    </message>
    <message>
        <source>Copy &amp;HTML</source>
        <translation>Copier le &amp;HTML</translation>
    </message>
    <message>
        <source>An iframe for a blog or a runbook</source>
        <translation>Une iframe pour un blog ou un runbook</translation>
    </message>
    <message>
        <source>&amp;Save as a file…</source>
        <translation>&amp;Enregistrer un fichier…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Playing the link&apos;s run: %1 %</source>
        <translation>Exécution du lien en cours : %1 %</translation>
    </message>
    <message>
        <source>This cannot become a link. %1</source>
        <translation>Impossible d&apos;en faire un lien. %1</translation>
    </message>
    <message>
        <source>What was removed (%1)</source>
        <translation>Ce qui a été retiré (%1)</translation>
    </message>
    <message>
        <source>Seed and actions (%1)</source>
        <translation>Graine et actions (%1)</translation>
    </message>
    <message>
        <source>File %1</source>
        <translation>Fichier %1</translation>
    </message>
    <message>
        <source>HA Lab found no secrets.</source>
        <translation>HA Lab n&apos;a trouvé aucun secret.</translation>
    </message>
    <message>
        <source>The link runs with the cleaned files, so its run can differ from yours.</source>
        <translation>Le lien utilise les fichiers nettoyés. Son exécution peut donc différer de la vôtre.</translation>
    </message>
    <message>
        <source>The link&apos;s run differs from yours. Open it, and check that it shows what you mean.</source>
        <translation>L&apos;exécution du lien diffère de la vôtre. Ouvrez-le et vérifiez qu&apos;il montre ce que vous voulez.</translation>
    </message>
    <message>
        <source>Host names, user names, labels and the texts of alerts and silences remain. Secrets are recognised by their names and their form, so read the link before you pass it on.</source>
        <translation>Les noms d&apos;hôtes et d&apos;utilisateurs, les labels et les textes des alertes et des silences restent. Les secrets sont reconnus à leur nom et à leur forme : relisez le lien avant de le transmettre.</translation>
    </message>
    <message>
        <source>%1 characters.</source>
        <translation>%1 caractères.</translation>
    </message>
    <message>
        <source>Some chat programs cut such a long link. A file is safer there.</source>
        <translation>Certaines messageries coupent un lien aussi long. Un fichier y est plus sûr.</translation>
    </message>
    <message>
        <source>Without the address of a page, it opens on desktops and by File, Open a link.</source>
        <translation>Sans l&apos;adresse d&apos;une page, il s&apos;ouvre sur un ordinateur et par Fichier, Ouvrir un lien.</translation>
    </message>
    <message>
        <source>The address is not used. It must begin with https:// or http://, and hold no password.</source>
        <translation>L&apos;adresse n&apos;est pas utilisée. Elle doit commencer par https:// ou http://, et ne pas contenir de mot de passe.</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>Copié.</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Impossible d&apos;enregistrer le fichier : %1</translation>
    </message>
    <message>
        <source>Saved. To open the file, drop it on HA Lab, in a browser or on a desktop.</source>
        <translation>Enregistré. Pour ouvrir le fichier, déposez-le sur HA Lab, dans un navigateur ou sur un ordinateur.</translation>
    </message>
    <message>
        <source>Save the link as a file</source>
        <translation>Enregistrer le lien dans un fichier</translation>
    </message>
    <message>
        <source>Links (*.halablink)</source>
        <translation>Liens (*.halablink)</translation>
    </message>
    <message>
        <source>where you host the web app</source>
        <translation>là où se trouve votre application web</translation>
    </message>
    <message>
        <source>Address of the web app</source>
        <translation>Adresse de l&apos;application web</translation>
    </message>
    <message>
        <source>%1 characters are too many for a link. Save it as a file: it opens in the web app and on a desktop.</source>
        <translation>%1 caractères, c&apos;est trop pour un lien. Enregistrez-le dans un fichier&#xa0;: il s&apos;ouvre dans l&apos;application web et sur un ordinateur.</translation>
    </message>
    <message>
        <source>The web server does not receive the text after the #.</source>
        <translation>Le serveur web ne reçoit pas le texte qui suit le #.</translation>
    </message>
</context>
<context>
    <name>halab::app::LinkStrip</name>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message>
        <source>Opening the link: %1 %</source>
        <translation>Ouverture du lien : %1 %</translation>
    </message>
    <message>
        <source>Opened from a link. Nothing here is saved or counted.</source>
        <translation>Ouvert depuis un lien. Ici, rien n&apos;est enregistré ni compté.</translation>
    </message>
</context>
<context>
    <name>halab::app::LintList</name>
    <message>
        <source>And %1 more.</source>
        <translation>Et %1 de plus.</translation>
    </message>
    <message>
        <source>%1, flags</source>
        <translation>%1, options</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, ligne %2</translation>
    </message>
    <message>
        <source>Your changes fix these problems. Reload or restart the nodes to use them.</source>
        <translation>Vos modifications corrigent ces erreurs. Rechargez ou redémarrez les nœuds pour les appliquer.</translation>
    </message>
    <message>
        <source>Show this place in the configuration: %1</source>
        <translation>Montrer cet endroit dans la configuration : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::LiveChart</name>
    <message>
        <source>earlier result</source>
        <translation>résultat précédent</translation>
    </message>
</context>
<context>
    <name>halab::app::LoadedConfigPage</name>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>The server did not send its configuration.</source>
        <translation>Le serveur n’a pas envoyé sa configuration.</translation>
    </message>
</context>
<context>
    <name>halab::app::LogPage</name>
    <message>
        <source>Log</source>
        <translation>Journal</translation>
    </message>
    <message>
        <source>There are no log lines from that time.</source>
        <translation>Il n&apos;y a pas de lignes de journal de ce moment.</translation>
    </message>
    <message>
        <source>No log lines yet.</source>
        <translation>Pas encore de lignes de journal.</translation>
    </message>
</context>
<context>
    <name>halab::app::MainMenu</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Fichier</translation>
    </message>
    <message>
        <source>&amp;Exercise</source>
        <translation>&amp;Exercice</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>Affic&amp;hage</translation>
    </message>
    <message>
        <source>C&amp;lass</source>
        <translation>C&amp;lasse</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Aide</translation>
    </message>
    <message>
        <source>&amp;All exercises</source>
        <translation>&amp;Tous les exercices</translation>
    </message>
    <message>
        <source>&amp;New cluster…</source>
        <translation>&amp;Nouveau cluster…</translation>
    </message>
    <message>
        <source>&amp;Open files…</source>
        <translation>&amp;Ouvrir des fichiers…</translation>
    </message>
    <message>
        <source>&amp;Export for real servers…</source>
        <translation>&amp;Exporter pour de vrais serveurs…</translation>
    </message>
    <message>
        <source>E&amp;xplain notifications from logs…</source>
        <translation>E&amp;xpliquer les notifications des journaux…</translation>
    </message>
    <message>
        <source>Open a &amp;recording…</source>
        <translation>Ouvr&amp;ir un enregistrement…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Quitter</translation>
    </message>
    <message>
        <source>Start &amp;over</source>
        <translation>&amp;Recommencer</translation>
    </message>
    <message>
        <source>Solve this s&amp;tep</source>
        <translation>Rés&amp;oudre cette étape</translation>
    </message>
    <message>
        <source>&amp;Next exercise</source>
        <translation>Exercice sui&amp;vant</translation>
    </message>
    <message>
        <source>&amp;Fire an alert…</source>
        <translation>&amp;Déclencher une alerte…</translation>
    </message>
    <message>
        <source>&amp;Picture</source>
        <translation>&amp;Image</translation>
    </message>
    <message>
        <source>&amp;Sequence</source>
        <translation>&amp;Séquence</translation>
    </message>
    <message>
        <source>&amp;Events</source>
        <translation>É&amp;vénements</translation>
    </message>
    <message>
        <source>&amp;Runs of this lab</source>
        <translation>Exéc&amp;utions de ce lab</translation>
    </message>
    <message>
        <source>Picture or &amp;table</source>
        <translation>Image ou &amp;tableau</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>Re&amp;chercher</translation>
    </message>
    <message>
        <source>Next p&amp;ane</source>
        <translation>V&amp;olet suivant</translation>
    </message>
    <message>
        <source>Pre&amp;vious pane</source>
        <translation>Volet &amp;précédent</translation>
    </message>
    <message>
        <source>Lar&amp;ger text</source>
        <translation>Texte plus &amp;grand</translation>
    </message>
    <message>
        <source>S&amp;maller text</source>
        <translation>Texte plus p&amp;etit</translation>
    </message>
    <message>
        <source>Light or &amp;dark</source>
        <translation>Clai&amp;r ou sombre</translation>
    </message>
    <message>
        <source>&amp;Open a class…</source>
        <translation>&amp;Ouvrir une classe…</translation>
    </message>
    <message>
        <source>&amp;Join a class…</source>
        <translation>Re&amp;joindre une classe…</translation>
    </message>
    <message>
        <source>&amp;Present on a projector</source>
        <translation>&amp;Présenter au projecteur</translation>
    </message>
    <message>
        <source>&amp;Where am I?</source>
        <translation>&amp;Où suis-je ?</translation>
    </message>
    <message>
        <source>About &amp;Qt</source>
        <translation>À propos de &amp;Qt</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>Deta&amp;ils</source>
        <translation>&amp;Détails</translation>
    </message>
    <message>
        <source>Open a &amp;folder…</source>
        <translation>Ouvrir un &amp;dossier…</translation>
    </message>
    <message>
        <source>Save a re&amp;cording…</source>
        <translation>Enre&amp;gistrer l&apos;exécution…</translation>
    </message>
    <message>
        <source>Save a repor&amp;t…</source>
        <translation>Enregistrer un r&amp;apport…</translation>
    </message>
    <message>
        <source>&amp;Pause or continue</source>
        <translation>&amp;Suspendre ou continuer</translation>
    </message>
    <message>
        <source>Selected &amp;node</source>
        <translation>&amp;Nœud sélectionné</translation>
    </message>
    <message>
        <source>Prometheus e&amp;xpression</source>
        <translation>E&amp;xpression Prometheus</translation>
    </message>
    <message>
        <source>&amp;Why notifications were sent</source>
        <translation>Pour&amp;quoi des notifications sont parties</translation>
    </message>
    <message>
        <source>Normal text si&amp;ze</source>
        <translation>T&amp;aille de texte normale</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Raccourcis clavier</translation>
    </message>
    <message>
        <source>&amp;Glossary</source>
        <translation>&amp;Glossaire</translation>
    </message>
    <message>
        <source>Open a runnin&amp;g cluster…</source>
        <translation>Ouvrir un cluster en &amp;production…</translation>
    </message>
    <message>
        <source>P&amp;lan the day…</source>
        <translation>P&amp;lanifier la journée…</translation>
    </message>
    <message>
        <source>Save my &amp;certificate…</source>
        <translation>Enregistrer mon &amp;certificat…</translation>
    </message>
    <message>
        <source>Save the &amp;picture…</source>
        <translation>Enregistrer l&apos;i&amp;mage…</translation>
    </message>
    <message>
        <source>Open an exercise, a cluster or a recording first.</source>
        <translation>Ouvrez d&apos;abord un exercice, un cluster ou un enregistrement.</translation>
    </message>
    <message>
        <source>&amp;Drill…</source>
        <translation>&amp;Test de pannes…</translation>
    </message>
    <message>
        <source>Copy a link…</source>
        <translation>Copier un lien…</translation>
    </message>
    <message>
        <source>Copy a lin&amp;k…</source>
        <translation>&amp;Copier un lien…</translation>
    </message>
    <message>
        <source>Open a l&amp;ink…</source>
        <translation>Ouvrir &amp;un lien…</translation>
    </message>
    <message>
        <source>Sa&amp;ve progress…</source>
        <translation>Enregi&amp;strer la progression…</translation>
    </message>
    <message>
        <source>Loa&amp;d progress…</source>
        <translation>C&amp;harger la progression…</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Enregistrer</translation>
    </message>
    <message>
        <source>Save as a lab folder…</source>
        <translation>Enregistrer comme dossier de lab…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rétablir</translation>
    </message>
    <message>
        <source>Save as sli&amp;des…</source>
        <translation>Enregistrer en &amp;diapositives…</translation>
    </message>
    <message>
        <source>Weak spots</source>
        <translation>Points faibles</translation>
    </message>
</context>
<context>
    <name>halab::app::MainWindow</name>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>HA Lab found no exercises. Install it again.</source>
        <translation>HA Lab n&apos;a trouvé aucun exercice. Réinstallez-le.</translation>
    </message>
</context>
<context>
    <name>halab::app::MomentModel</name>
    <message>
        <source>observed</source>
        <translation>observé</translation>
    </message>
    <message>
        <source>concluded</source>
        <translation>déduit</translation>
    </message>
    <message>
        <source>%1, line %2: “%3”</source>
        <translation>%1, ligne %2 : « %3 »</translation>
    </message>
    <message>
        <source>observed: %1</source>
        <translation>observé : %1</translation>
    </message>
    <message>
        <source>concluded: %1</source>
        <translation>déduit : %1</translation>
    </message>
    <message>
        <source>Time, UTC</source>
        <translation>Heure, UTC</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ce qui s&apos;est passé</translation>
    </message>
    <message>
        <source>Observed or concluded</source>
        <translation>Observé ou déduit</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Temps</translation>
    </message>
</context>
<context>
    <name>halab::app::MomentTable</name>
    <message>
        <source>What happened, with its source</source>
        <translation>Ce qui s&apos;est passé, avec la source</translation>
    </message>
</context>
<context>
    <name>halab::app::Navigation</name>
    <message>
        <source>Forward cannot open this page again. Open it as you did before.</source>
        <translation>« Suivant » ne peut pas rouvrir cette page. Ouvrez-la comme auparavant.</translation>
    </message>
    <message>
        <source>This address names a cluster or a lab that this tab does not have. Open its files again.</source>
        <translation>Cette adresse désigne un cluster ou un lab que cet onglet n’a pas. Rouvrez ses fichiers.</translation>
    </message>
    <message>
        <source>Further parameters that were ignored: %1</source>
        <translation>Autres paramètres ignorés : %1</translation>
    </message>
    <message>
        <source>Your cluster is not saved. It ends with this tab.</source>
        <translation>Votre cluster n’est pas enregistré. Il disparaît avec cet onglet.</translation>
    </message>
    <message>
        <source>Open it</source>
        <translation>L’ouvrir</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
</context>
<context>
    <name>halab::app::NextExerciseCard</name>
    <message>
        <source>Not finished yet</source>
        <translation>Pas encore fini</translation>
    </message>
    <message>
        <source>Next in the course</source>
        <translation>La suite du cours</translation>
    </message>
    <message>
        <source>You have finished the exercises that you chose. Next in the course</source>
        <translation>Vous avez terminé les exercices choisis. La suite du cours</translation>
    </message>
    <message>
        <source>All exercises for the level “%1” are done. Next in the course</source>
        <translation>Tous les exercices du niveau « %1 » sont terminés. La suite du cours</translation>
    </message>
    <message>
        <source>All exercises are done. You have the fewest points in this one</source>
        <translation>Tous les exercices sont terminés. C&apos;est dans celui-ci que vous avez le moins de points</translation>
    </message>
    <message>
        <source>The lab replays the steps that you have finished. Then you continue from there.</source>
        <translation>Le lab rejoue les étapes que vous avez terminées. Vous continuez ensuite à partir de là.</translation>
    </message>
    <message>
        <source>The exercise starts again. You keep your best score.</source>
        <translation>L&apos;exercice recommence. Vous gardez votre meilleur score.</translation>
    </message>
    <message>
        <source>You stopped at “%1”.</source>
        <translation>Vous vous êtes arrêté à « %1 ».</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 points</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Continuer</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Recommencer</translation>
    </message>
    <message>
        <source>Play again</source>
        <translation>Rejouer</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Démarrer</translation>
    </message>
    <message>
        <source>Learn by doing. Start here</source>
        <translation>Apprenez en pratiquant. Commencez ici</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeActionBar</name>
    <message>
        <source>All actions for this node</source>
        <translation>Toutes les actions pour ce nœud</translation>
    </message>
    <message>
        <source>Go back to live first</source>
        <translation>Revenez d&apos;abord au direct</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>Inspecter</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Ce défi ne le permet pas.</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeCommands</name>
    <message>
        <source>&amp;Back to live	Alt+End</source>
        <translation>Retour au &amp;direct	Alt+End</translation>
    </message>
    <message>
        <source>You cannot change %1 in the past. Go back to live first.</source>
        <translation>Vous ne pouvez pas modifier %1 dans le passé. Revenez d&apos;abord au direct.</translation>
    </message>
    <message>
        <source>Go back to live first</source>
        <translation>Revenez d&apos;abord au direct</translation>
    </message>
    <message>
        <source>No browser could be started. Open %1 yourself.</source>
        <translation>Aucun navigateur n&apos;a pu être lancé. Ouvrez %1 vous-même.</translation>
    </message>
    <message>
        <source>Open %1 in a browser</source>
        <translation>Ouvrir %1 dans un navigateur</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeComparisonView</name>
    <message>
        <source>Both run with the same files and flags</source>
        <translation>Les deux utilisent les mêmes fichiers et options</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeModel</name>
    <message>
        <source>cut off from %1</source>
        <translation>coupé de %1</translation>
    </message>
    <message>
        <source>bad link to %1</source>
        <translation>mauvaise liaison vers %1</translation>
    </message>
    <message>
        <source>%1 firing, %2 pending</source>
        <translation>%1 firing, %2 pending</translation>
    </message>
    <message>
        <source>%1 active, %2 expired</source>
        <translation>%1 actifs, %2 terminés</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Type</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>Position</translation>
    </message>
    <message>
        <source>Peers</source>
        <translation>Pairs</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alertes</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Note</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeTable</name>
    <message>
        <source>Nodes of the cluster</source>
        <translation>Nœuds du cluster</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeTile</name>
    <message>
        <source>Add a node: %1</source>
        <translation>Ajouter un nœud : %1</translation>
    </message>
    <message>
        <source>Click it, or drag it into the picture</source>
        <translation>Cliquez dessus, ou glissez-le dans l&apos;image</translation>
    </message>
</context>
<context>
    <name>halab::app::NotesView</name>
    <message>
        <source>Back to the projector</source>
        <translation>Retour au projecteur</translation>
    </message>
    <message>
        <source>behind this window</source>
        <translation>derrière cette fenêtre</translation>
    </message>
    <message>
        <source>shown</source>
        <translation>montré</translation>
    </message>
    <message>
        <source>Show again</source>
        <translation>Réafficher</translation>
    </message>
    <message>
        <source>Black screen</source>
        <translation>Écran noir</translation>
    </message>
    <message>
        <source>A hint</source>
        <translation>Un indice</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fait</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Modifier</translation>
    </message>
    <message>
        <source>%1 of %2 min</source>
        <translation>%1 sur %2 min</translation>
    </message>
    <message>
        <source>HA Lab: notes</source>
        <translation>HA Lab : notes</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Échap</translation>
    </message>
    <message>
        <source>On the projector</source>
        <translation>Au projecteur</translation>
    </message>
    <message>
        <source>What the projector shows</source>
        <translation>Ce que montre le projecteur</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Page Up</source>
        <translation>Page précédente</translation>
    </message>
    <message>
        <source>B</source>
        <translation>B</translation>
    </message>
    <message>
        <source>Begin at…</source>
        <translation>Commencer à…</translation>
    </message>
    <message>
        <source>Space or Page Down</source>
        <translation>Espace ou Page suivante</translation>
    </message>
    <message>
        <source>Your notes</source>
        <translation>Vos notes</translation>
    </message>
    <message>
        <source>A−</source>
        <translation>A−</translation>
    </message>
    <message>
        <source>Smaller notes</source>
        <translation>Notes plus petites</translation>
    </message>
    <message>
        <source>A+</source>
        <translation>A+</translation>
    </message>
    <message>
        <source>Larger notes</source>
        <translation>Notes plus grandes</translation>
    </message>
    <message>
        <source>End presentation</source>
        <translation>Terminer la présentation</translation>
    </message>
    <message>
        <source>Could not save the notes: %1</source>
        <translation>Impossible d&apos;enregistrer les notes : %1</translation>
    </message>
    <message>
        <source>notes that only you see</source>
        <translation>notes, visibles par vous seul</translation>
    </message>
    <message>
        <source>Time since this lesson started, and its planned length</source>
        <translation>Temps écoulé depuis le début de la leçon, et durée prévue</translation>
    </message>
    <message>
        <source>Show the picture, or two nodes or configurations side by side (S)</source>
        <translation>Afficher l&apos;image, ou deux nœuds ou configurations côte à côte (S)</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>Revoir</translation>
    </message>
    <message>
        <source>Show the last packet again, slowly (R)</source>
        <translation>Remontrer lentement le dernier paquet (R)</translation>
    </message>
    <message>
        <source>Start the exercise at a certain step. The lab does the steps before it.</source>
        <translation>Commencer l&apos;exercice à une étape donnée. Le lab fait les étapes précédentes.</translation>
    </message>
    <message>
        <source>Write down what to ask and what to point out. You can use Markdown, such as **bold** and lists.</source>
        <translation>Notez vos questions et ce que vous voulez montrer. Vous pouvez utiliser Markdown, comme **gras** et les listes.</translation>
    </message>
    <message>
        <source>one screen: the audience sees these notes</source>
        <translation>un seul écran&#xa0;: le public voit ces notes</translation>
    </message>
    <message>
        <source>What belongs to the scene</source>
        <translation>Ce qui va avec la scène</translation>
    </message>
    <message>
        <source>Next scene</source>
        <translation>Scène suivante</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>Étape %1 sur %2 : %3</translation>
    </message>
    <message>
        <source>This is the last scene. Esc ends the presentation.</source>
        <translation>C&apos;est la dernière scène. Échap termine la présentation.</translation>
    </message>
    <message>
        <source>The lab runs until something happens.</source>
        <translation>Le lab tourne jusqu&apos;à ce qu&apos;il se passe quelque chose.</translation>
    </message>
    <message>
        <source>Scenes of this step</source>
        <translation>Scènes de cette étape</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Ensuite</translation>
    </message>
    <message>
        <source>N: notes, S: side by side, T: light or dark, + and −: size</source>
        <translation>N&#xa0;: notes, S&#xa0;: côte à côte, T&#xa0;: clair ou sombre, + et −&#xa0;: taille</translation>
    </message>
    <message>
        <source>Notes that match no part of this exercise</source>
        <translation>Notes qui ne correspondent à aucune partie de cet exercice</translation>
    </message>
    <message>
        <source>Notes that no scene has shown</source>
        <translation>Notes qu&apos;aucune scène n&apos;a affichées</translation>
    </message>
    <message>
        <source>Space skips to the next event. Home returns to the script.</source>
        <translation>Espace passe à l’événement suivant. La touche Début ramène au scénario.</translation>
    </message>
</context>
<context>
    <name>halab::app::NoticeBar</name>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
</context>
<context>
    <name>halab::app::NumberField</name>
    <message>
        <source>One less</source>
        <translation>Un de moins</translation>
    </message>
    <message>
        <source>One more</source>
        <translation>Un de plus</translation>
    </message>
</context>
<context>
    <name>halab::app::OpenCard</name>
    <message>
        <source>Open your own files</source>
        <translation>Ouvrir vos propres fichiers</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Choisir des fichiers…</translation>
    </message>
    <message>
        <source>Ctrl+O</source>
        <translation>Ctrl+O</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>Choisir un dossier…</translation>
    </message>
    <message>
        <source>Drop files or a folder here</source>
        <translation>Déposez ici des fichiers ou un dossier</translation>
    </message>
    <message>
        <source>HA Lab starts the cluster that they describe, on this machine only.</source>
        <translation>HA Lab démarre le cluster qu&apos;ils décrivent, uniquement sur cette machine.</translation>
    </message>
    <message>
        <source>HA Lab changes your files only when you tell it to.</source>
        <translation>HA Lab ne modifie vos fichiers que si vous le demandez.</translation>
    </message>
    <message>
        <source>No notification leaves this machine. Stand-ins replace Slack, mail and pagers.</source>
        <translation>Aucune notification ne quitte cette machine. Des doublures remplacent Slack, le courrier et les pagers.</translation>
    </message>
    <message>
        <source>HA Lab lists mistakes that prevent high availability, with file and line.</source>
        <translation>HA Lab signale les erreurs qui empêchent la haute disponibilité, avec fichier et ligne.</translation>
    </message>
</context>
<context>
    <name>halab::app::OpenClassDialog</name>
    <message>
        <source>Open a class</source>
        <translation>Ouvrir une classe</translation>
    </message>
    <message>
        <source>A class with “%1”</source>
        <translation>Une classe avec « %1 »</translation>
    </message>
    <message>
        <source>%1, this network</source>
        <translation>%1, ce réseau</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>&amp;Adresse</translation>
    </message>
    <message>
        <source>&amp;Port</source>
        <translation>&amp;Port</translation>
    </message>
    <message>
        <source>Open on this machine</source>
        <translation>Ouvrir sur cette machine</translation>
    </message>
    <message>
        <source>Open for this network</source>
        <translation>Ouvrir pour ce réseau</translation>
    </message>
    <message>
        <source>127.0.0.1, this machine only</source>
        <translation>127.0.0.1, cette machine seulement</translation>
    </message>
    <message>
        <source>Only programs on this machine can join. Use this to try it out, or if your students work on this machine.</source>
        <translation>Seuls les programmes de cette machine peuvent rejoindre la classe. Utile pour essayer, ou si vos étudiants travaillent sur cette machine.</translation>
    </message>
    <message>
        <source>Students join from their own machines. You see the progress of each student, and you can help.</source>
        <translation>Les étudiants rejoignent la classe depuis leurs propres machines. Vous voyez la progression de chacun et pouvez aider.</translation>
    </message>
    <message>
        <source>%1, another network (VPN, containers)</source>
        <translation>%1, un autre réseau (VPN, conteneurs)</translation>
    </message>
    <message>
        <source>This machine is not connected to a network. Only its own programs can join.</source>
        <translation>Cette machine n’est connectée à aucun réseau. Seuls ses propres programmes peuvent rejoindre la classe.</translation>
    </message>
    <message>
        <source>Every machine in this network can join your class. Names and answers are sent unencrypted. Students get the files of the exercise, and reach none of your other files or nodes. Access ends when you close the class.</source>
        <translation>Toute machine de ce réseau peut rejoindre votre classe. Les noms et les réponses sont envoyés sans chiffrement. Les étudiants reçoivent les fichiers de l’exercice, et n’accèdent ni à vos autres fichiers ni à vos nœuds. L’accès prend fin quand vous fermez la classe.</translation>
    </message>
</context>
<context>
    <name>halab::app::OpenRunningDialog</name>
    <message>
        <source>Also ask the &amp;servers that these name</source>
        <translation>Interroger aussi les &amp;serveurs que ceux-ci nomment</translation>
    </message>
    <message>
        <source>Open a running cluster</source>
        <translation>Ouvrir un cluster en production</translation>
    </message>
    <message>
        <source>Enter the addresses of your Prometheus servers and Alertmanagers, one on each line. HA Lab only reads from them: it sends a few GET requests a second and changes nothing.</source>
        <translation>Saisissez les adresses de vos serveurs Prometheus et Alertmanagers, une par ligne. HA Lab ne fait que les lire : il envoie quelques requêtes GET par seconde et ne change rien.</translation>
    </message>
    <message>
        <source>only for a user, a token, certificates or a proxy</source>
        <translation>seulement pour un utilisateur, un jeton, des certificats ou un proxy</translation>
    </message>
    <message>
        <source>&amp;Addresses</source>
        <translation>&amp;Adresses</translation>
    </message>
    <message>
        <source>&amp;HTTP client file</source>
        <translation>Fichier client &amp;HTTP</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>&amp;Observer</translation>
    </message>
    <message>
        <source>Enter at least one address.</source>
        <translation>Saisissez au moins une adresse.</translation>
    </message>
</context>
<context>
    <name>halab::app::OwnLabsMenu</name>
    <message>
        <source>Your own &amp;labs</source>
        <translation>&amp;Vos propres labs</translation>
    </message>
    <message>
        <source>&amp;New lab…</source>
        <translation>&amp;Nouveau lab…</translation>
    </message>
    <message>
        <source>&amp;Add the open lab</source>
        <translation>&amp;Ajouter le lab ouvert</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Retirer</translation>
    </message>
    <message>
        <source>&amp;Show their folder</source>
        <translation>Afficher leur &amp;dossier</translation>
    </message>
    <message>
        <source>Choose the folder that holds your labs</source>
        <translation>Choisissez le dossier qui contient vos labs</translation>
    </message>
    <message>
        <source>&amp;Choose another folder…</source>
        <translation>&amp;Choisir un autre dossier…</translation>
    </message>
    <message>
        <source>Use the &amp;default folder</source>
        <translation>&amp;Utiliser le dossier par défaut</translation>
    </message>
    <message>
        <source>New lab</source>
        <translation>Nouveau lab</translation>
    </message>
    <message>
        <source>Name of the lab, such as first-steps</source>
        <translation>Nom du lab, par exemple first-steps</translation>
    </message>
    <message>
        <source>Write the lab</source>
        <translation>Créer le lab</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>The lab was not written: %1</source>
        <translation>Le lab n’a pas été créé : %1</translation>
    </message>
    <message>
        <source>The new lab is on the start page. To change it, edit this file:
%1</source>
        <translation>Le nouveau lab est sur la page d’accueil. Pour le changer, modifiez ce fichier :
%1</translation>
    </message>
    <message>
        <source>The lab was not added: %1</source>
        <translation>Le lab n’a pas été ajouté : %1</translation>
    </message>
    <message>
        <source>You already have a lab named “%1”</source>
        <translation>Vous avez déjà un lab nommé « %1 »</translation>
    </message>
    <message>
        <source>Replacing it overwrites its files. Its points and its place in a plan stay.</source>
        <translation>Le remplacer écrase ses fichiers. Ses points et sa place dans un plan sont conservés.</translation>
    </message>
    <message>
        <source>Keep both</source>
        <translation>Garder les deux</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>The variable %1 sets the folder of your labs. Start HA Lab without it to choose another one.</source>
        <translation>La variable %1 fixe le dossier de vos labs. Lancez HA Lab sans elle pour en choisir un autre.</translation>
    </message>
    <message>
        <source>%1 is one lab. Choose the folder above it.</source>
        <translation>%1 est un seul lab. Choisissez le dossier parent.</translation>
    </message>
    <message>
        <source>Your own labs are now the folders in %1. Labs found there: %2</source>
        <translation>Vos propres labs sont maintenant les dossiers de %1. Labs trouvés : %2</translation>
    </message>
    <message>
        <source>Remove “%1”?</source>
        <translation>Retirer « %1 » ?</translation>
    </message>
    <message>
        <source>This deletes the lab&apos;s files here. Your points stay.</source>
        <translation>Les fichiers du lab sont supprimés ici. Vos points sont conservés.</translation>
    </message>
    <message>
        <source>Remove lab</source>
        <translation>Retirer le lab</translation>
    </message>
</context>
<context>
    <name>halab::app::PatchDialog</name>
    <message>
        <source>Changed lines</source>
        <translation>Lignes modifiées</translation>
    </message>
    <message>
        <source>Apply to my files</source>
        <translation>Appliquer à mes fichiers</translation>
    </message>
    <message>
        <source>There is nothing to change in your files.</source>
        <translation>Il n’y a rien à modifier dans vos fichiers.</translation>
    </message>
    <message>
        <source>These lines change in %1. Afterwards, reload your servers, or restart those with new flags.</source>
        <translation>Ces lignes changent dans %1. Rechargez ensuite vos serveurs, ou redémarrez ceux qui ont de nouvelles options.</translation>
    </message>
    <message>
        <source>Save this patch, and run git apply with it in the folder of your files.</source>
        <translation>Enregistrez ce patch, puis lancez git apply avec lui dans le dossier de vos fichiers.</translation>
    </message>
    <message>
        <source>Not in the patch:</source>
        <translation>Absent du patch&#xa0;:</translation>
    </message>
    <message>
        <source>Change my files</source>
        <translation>Modifier mes fichiers</translation>
    </message>
    <message>
        <source>Save the patch…</source>
        <translation>Enregistrer le patch…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>Changed since you opened them: %1. Save the patch and let git merge it, or open your files again.</source>
        <translation>Modifiés depuis que vous les avez ouverts&#xa0;: %1. Enregistrez le patch et laissez git le fusionner, ou ouvrez de nouveau vos fichiers.</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>Non enregistré : %1</translation>
    </message>
    <message>
        <source>Save the patch</source>
        <translation>Enregistrer le patch</translation>
    </message>
</context>
<context>
    <name>halab::app::PauseBar</name>
    <message>
        <source>The step is done. The lab waits until you go on.</source>
        <translation>L&apos;étape est terminée. Le lab attend que vous continuiez.</translation>
    </message>
    <message>
        <source>The lab is paused.</source>
        <translation>Le lab est suspendu.</translation>
    </message>
    <message>
        <source>Show the guide</source>
        <translation>Voir le guide</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Continuer</translation>
    </message>
    <message>
        <source>The last step is done.</source>
        <translation>La dernière étape est terminée.</translation>
    </message>
</context>
<context>
    <name>halab::app::PlanDialog</name>
    <message>
        <source>Plan the day</source>
        <translation>Planifier la journée</translation>
    </message>
    <message>
        <source>&amp;Save the plan</source>
        <translation>&amp;Enregistrer le plan</translation>
    </message>
    <message>
        <source>name of the course, for the wall and the certificates</source>
        <translation>nom du cours, pour le mur et les certificats</translation>
    </message>
    <message>
        <source>&amp;Course</source>
        <translation>&amp;Cours</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>Débu&amp;t</translation>
    </message>
    <message>
        <source>%1 (%2 min)</source>
        <translation>%1 (%2 min)</translation>
    </message>
    <message>
        <source>Plan of the day</source>
        <translation>Plan de la journée</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minutes</translation>
    </message>
    <message>
        <source>Earlier</source>
        <translation>Plus tôt</translation>
    </message>
    <message>
        <source>Later</source>
        <translation>Plus tard</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Retirer</translation>
    </message>
    <message>
        <source>Add a &amp;break</source>
        <translation>Ajouter une &amp;pause</translation>
    </message>
    <message>
        <source>Choose exercises on the left.</source>
        <translation>Choisissez des exercices à gauche.</translation>
    </message>
    <message>
        <source>Exercises: %1. The day ends at %2.</source>
        <translation>Exercices : %1. La journée se termine à %2.</translation>
    </message>
    <message>
        <source>Ways through the course</source>
        <translation>Parcours du cours</translation>
    </message>
    <message>
        <source>Start from a ready plan…</source>
        <translation>Partir d&apos;un plan tout prêt…</translation>
    </message>
    <message>
        <source>%1, day %2</source>
        <translation>%1, jour %2</translation>
    </message>
    <message>
        <source>A lab of this plan is missing or has an error.</source>
        <translation>Un lab de ce plan manque ou contient une erreur.</translation>
    </message>
</context>
<context>
    <name>halab::app::PlanModel</name>
    <message>
        <source>Break</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1, started</source>
        <translation>%1, commencé</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Temps</translation>
    </message>
    <message>
        <source>Exercise or break</source>
        <translation>Exercice ou pause</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Durée</translation>
    </message>
    <message>
        <source>Not found: %1</source>
        <translation>Introuvable : %1</translation>
    </message>
    <message>
        <source>Cannot be played: %1</source>
        <translation>Injouable : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::PlanStrip</name>
    <message>
        <source>Nothing else is planned.</source>
        <translation>Rien d’autre n’est prévu.</translation>
    </message>
    <message>
        <source>Start the break</source>
        <translation>Commencer la pause</translation>
    </message>
    <message>
        <source>Start next exercise</source>
        <translation>Lancer l’exercice suivant</translation>
    </message>
    <message>
        <source>Plan the day…</source>
        <translation>Planifier la journée…</translation>
    </message>
    <message>
        <source>Plan…</source>
        <translation>Plan…</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>Présenter</translation>
    </message>
    <message>
        <source>Show the demo of this exercise on the projector</source>
        <translation>Montrer la démo de cet exercice au projecteur</translation>
    </message>
</context>
<context>
    <name>halab::app::PredictionView</name>
    <message>
        <source>not yet</source>
        <translation>pas encore</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>pas encore connu</translation>
    </message>
    <message>
        <source>lab&apos;s answer</source>
        <translation>lab</translation>
    </message>
    <message>
        <source>your answer</source>
        <translation>vous</translation>
    </message>
    <message>
        <source>result</source>
        <translation>résultat</translation>
    </message>
    <message>
        <source>result: %1</source>
        <translation>résultat : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::PresentationLauncher</name>
    <message>
        <source>First open the exercise that you want to present.</source>
        <translation>Ouvrez d’abord l’exercice que vous voulez présenter.</translation>
    </message>
    <message>
        <source>First open the exercise that you want to save as slides.</source>
        <translation>Ouvrez d’abord l’exercice à enregistrer en diapositives.</translation>
    </message>
</context>
<context>
    <name>halab::app::Presenter</name>
    <message>
        <source>The cluster is starting…</source>
        <translation>Le cluster démarre…</translation>
    </message>
    <message>
        <source>The lab starts again, and repeats the earlier steps.</source>
        <translation>Le lab redémarre et répète les étapes précédentes.</translation>
    </message>
    <message>
        <source>Time runs faster until something happens.</source>
        <translation>Le temps s&apos;accélère jusqu&apos;à ce qu&apos;il se passe quelque chose.</translation>
    </message>
    <message>
        <source>Time is running.</source>
        <translation>Le temps s&apos;écoule.</translation>
    </message>
    <message>
        <source>The lab returns to this moment…</source>
        <translation>Le lab revient à ce moment…</translation>
    </message>
    <message>
        <source>%1 A moment ago:</source>
        <translation>%1 Il y a un instant&#xa0;:</translation>
    </message>
</context>
<context>
    <name>halab::app::ProgressFile</name>
    <message>
        <source>There is no progress to save yet. Start an exercise first.</source>
        <translation>Il n&apos;y a pas encore de progression à enregistrer. Commencez d&apos;abord un exercice.</translation>
    </message>
    <message>
        <source>Save your progress</source>
        <translation>Enregistrer votre progression</translation>
    </message>
    <message>
        <source>Progress (*.json)</source>
        <translation>Progression (*.json)</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Impossible d&apos;enregistrer le fichier : %1</translation>
    </message>
    <message>
        <source>Drop this file on HA Lab in another browser or on another machine.</source>
        <translation>Déposez ce fichier sur HA Lab dans un autre navigateur ou sur une autre machine.</translation>
    </message>
    <message>
        <source>Load your progress</source>
        <translation>Charger votre progression</translation>
    </message>
    <message>
        <source>%1 cannot be loaded. Your progress is unchanged.</source>
        <translation>Impossible de charger le fichier %1. Votre progression est inchangée.</translation>
    </message>
    <message>
        <source>HA Lab cannot write to %1, so this is lost when you close it.</source>
        <translation>HA Lab ne peut pas écrire dans %1 : ceci sera perdu à sa fermeture.</translation>
    </message>
    <message>
        <source>Nothing has changed: this file has no better result than you have here.</source>
        <translation>Rien n&apos;a changé : ce fichier ne contient aucun résultat meilleur que les vôtres ici.</translation>
    </message>
    <message>
        <source>%1: finished, %2 of 100 points</source>
        <translation>%1 : terminé, %2 points sur 100</translation>
    </message>
    <message>
        <source>%1: begun, %2 of 100 points</source>
        <translation>%1 : commencé, %2 points sur 100</translation>
    </message>
</context>
<context>
    <name>halab::app::ProjectorView</name>
    <message>
        <source>HA Lab: projector</source>
        <translation>HA Lab : projecteur</translation>
    </message>
</context>
<context>
    <name>halab::app::QueryPage</name>
    <message>
        <source>Cancelled after %1 s.</source>
        <translation>Annulé après %1 s.</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tableau</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Graphique</translation>
    </message>
    <message>
        <source>Earlier expressions and examples</source>
        <translation>Expressions précédentes et exemples</translation>
    </message>
    <message>
        <source>Earlier expressions and examples (Up in the editor)</source>
        <translation>Expressions précédentes et exemples (flèche haut dans l&apos;éditeur)</translation>
    </message>
    <message>
        <source>Evaluate</source>
        <translation>Évaluer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Shorter range</source>
        <translation>Période plus courte</translation>
    </message>
    <message>
        <source>last</source>
        <translation>dernières</translation>
    </message>
    <message>
        <source>Range of the chart</source>
        <translation>Période du graphique</translation>
    </message>
    <message>
        <source>How far back: 30s, 5m, 1h …</source>
        <translation>Jusqu&apos;où en arrière : 30s, 5m, 1h …</translation>
    </message>
    <message>
        <source>Longer range</source>
        <translation>Période plus longue</translation>
    </message>
    <message>
        <source>until</source>
        <translation>jusqu&apos;à</translation>
    </message>
    <message>
        <source>End of the range</source>
        <translation>Fin de la période</translation>
    </message>
    <message>
        <source>step</source>
        <translation>pas</translation>
    </message>
    <message>
        <source>Step of the chart</source>
        <translation>Pas du graphique</translation>
    </message>
    <message>
        <source>now</source>
        <translation>maintenant</translation>
    </message>
    <message>
        <source>auto</source>
        <translation>auto</translation>
    </message>
    <message>
        <source>Stacked</source>
        <translation>Empilé</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>Colonnes</translation>
    </message>
    <message>
        <source>&amp;Copy the values as a table</source>
        <translation>&amp;Copier les valeurs en tableau</translation>
    </message>
    <message>
        <source>&amp;Examples</source>
        <translation>&amp;Exemples</translation>
    </message>
    <message>
        <source>&amp;Clear the history</source>
        <translation>E&amp;ffacer l&apos;historique</translation>
    </message>
    <message>
        <source>at</source>
        <translation>à</translation>
    </message>
    <message>
        <source>Time of the evaluation</source>
        <translation>Heure de l&apos;évaluation</translation>
    </message>
    <message>
        <source>%1 is paused: waiting… %2 s</source>
        <translation>%1 est suspendu, en attente… %2 s</translation>
    </message>
    <message>
        <source>Evaluating… %1 s</source>
        <translation>Évaluation… %1 s</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Avertissement : %1</translation>
    </message>
    <message>
        <source>Enter evaluates, Shift+Enter starts a new line</source>
        <translation>Entrée évalue, Maj+Entrée commence une nouvelle ligne</translation>
    </message>
    <message>
        <source>Stop the evaluation (Esc)</source>
        <translation>Arrêter l&apos;évaluation (Échap)</translation>
    </message>
    <message>
        <source>Empty means now. You can also write a lab time such as 01:48, a Unix time or an RFC 3339 time</source>
        <translation>Vide signifie maintenant. Vous pouvez aussi écrire un temps du lab comme 01:48, une heure Unix ou une heure RFC 3339</translation>
    </message>
    <message>
        <source>Time between two points: 1s, 15s, 1m … Empty means a step that fits the range</source>
        <translation>Temps entre deux points : 1s, 15s, 1m … Vide signifie un pas adapté à la période</translation>
    </message>
    <message>
        <source>Stack the series on top of each other</source>
        <translation>Empiler les séries</translation>
    </message>
    <message>
        <source>Show each label in its own column</source>
        <translation>Afficher chaque label dans sa propre colonne</translation>
    </message>
    <message>
        <source>. Only the first %L1 rows are shown</source>
        <translation>. Seules les %L1 premières lignes sont affichées</translation>
    </message>
    <message>
        <source>. Only the first %1 series are drawn</source>
        <translation>. Seules les %1 premières séries sont dessinées</translation>
    </message>
    <message>
        <source>Examples for %1</source>
        <translation>Exemples pour %1</translation>
    </message>
</context>
<context>
    <name>halab::app::QuestionBox</name>
    <message>
        <source>Answer</source>
        <translation>Répondre</translation>
    </message>
    <message>
        <source>%1, flags</source>
        <translation>%1, options</translation>
    </message>
    <message>
        <source>%1, %2, line %3</source>
        <translation>%1, %2, ligne %3</translation>
    </message>
    <message>
        <source>Show in the configuration: %1</source>
        <translation>Montrer dans la configuration : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::RangeChart</name>
    <message>
        <source>Chart of the expression</source>
        <translation>Graphique de l&apos;expression</translation>
    </message>
    <message>
        <source>%1: %2 at %3</source>
        <translation>%1 : %2 à %3</translation>
    </message>
    <message>
        <source>no sample</source>
        <translation>pas de mesure</translation>
    </message>
</context>
<context>
    <name>halab::app::ReachCheck</name>
    <message>
        <source>Test with a phone</source>
        <translation>Tester avec un téléphone</translation>
    </message>
    <message>
        <source>Two things often keep students out: a firewall on this machine, and guest networks, which separate their devices from each other. Test it before the lesson.</source>
        <translation>Deux choses empêchent souvent les étudiants de rejoindre la classe : un pare-feu sur cette machine, et les réseaux invités, qui isolent leurs appareils. Testez avant le cours.</translation>
    </message>
    <message>
        <source>It works</source>
        <translation>Cela fonctionne</translation>
    </message>
    <message>
        <source>This device can reach the class. You can close this page.</source>
        <translation>Cet appareil peut joindre la classe. Vous pouvez fermer cette page.</translation>
    </message>
    <message>
        <source>The test cannot start: %1</source>
        <translation>Le test ne peut pas démarrer : %1</translation>
    </message>
    <message>
        <source>Stop the test</source>
        <translation>Arrêter le test</translation>
    </message>
    <message>
        <source>Open http://%1 on a phone or another computer. Use the network that your students will use.</source>
        <translation>Ouvrez http://%1 sur un téléphone ou un autre ordinateur. Utilisez le réseau que vos étudiants utiliseront.</translation>
    </message>
    <message>
        <source>This machine reached itself. Now try it with another device.</source>
        <translation>Cette machine s’est jointe elle-même. Essayez maintenant avec un autre appareil.</translation>
    </message>
    <message>
        <source>It works: a device with the address %1 reached this machine. Your students can join.</source>
        <translation>Cela fonctionne : un appareil avec l’adresse %1 a joint cette machine. Vos étudiants peuvent rejoindre la classe.</translation>
    </message>
    <message>
        <source>No other device has arrived yet. Check these things:
1. The phone uses this network, not mobile data, and its browser has opened http://%1
2. The firewall of this machine allows TCP port %2, for example after: sudo ufw allow %2/tcp
3. This is no guest network. In a guest network, devices cannot reach each other. Use another network, or the hotspot of a phone.</source>
        <translation>Aucun autre appareil n’est encore arrivé. Vérifiez ceci :
1. Le téléphone utilise ce réseau, et non les données mobiles, et son navigateur a ouvert http://%1
2. Le pare-feu de cette machine autorise le port TCP %2, par exemple après : sudo ufw allow %2/tcp
3. Ce n’est pas un réseau invité, où les appareils ne peuvent pas se joindre. Utilisez un autre réseau, ou le partage de connexion d’un téléphone.</translation>
    </message>
</context>
<context>
    <name>halab::app::RecentCard</name>
    <message>
        <source>1 error</source>
        <translation>1 erreur</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 erreurs</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 avertissement</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 avertissements</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 conseil</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 conseils</translation>
    </message>
    <message>
        <source>no findings</source>
        <translation>aucun problème</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>Actions pour %1</translation>
    </message>
    <message>
        <source>&amp;Remove from this list</source>
        <translation>&amp;Retirer de cette liste</translation>
    </message>
</context>
<context>
    <name>halab::app::RecordingPage</name>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>RECORDING</source>
        <translation>ENREGISTREMENT</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>Comparer…</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>Rapport…</translation>
    </message>
    <message>
        <source>Picture or table</source>
        <translation>Image ou tableau</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>Recordings (*.halab);;All files (*)</source>
        <translation>Enregistrements (*.halab);;Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Two runs of “%1”</source>
        <translation>Deux exécutions de « %1 »</translation>
    </message>
    <message>
        <source>A recorded run. You can look at any moment, but you cannot change the nodes.</source>
        <translation>Une exécution enregistrée. Vous pouvez en regarder chaque moment, mais pas modifier les nœuds.</translation>
    </message>
    <message>
        <source>Moment on the screen</source>
        <translation>Moment affiché</translation>
    </message>
    <message>
        <source>Compare with another run of the same lab</source>
        <translation>Comparer avec une autre exécution du même lab</translation>
    </message>
    <message>
        <source>Save a report of this run as PDF or HTML</source>
        <translation>Enregistrer un rapport de cette exécution en PDF ou HTML</translation>
    </message>
    <message>
        <source>Choose another run of the same lab</source>
        <translation>Choisir une autre exécution du même lab</translation>
    </message>
    <message>
        <source>Story</source>
        <translation>Récit</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Lire</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
</context>
<context>
    <name>halab::app::RewindController</name>
    <message>
        <source>PAST, %1 ago</source>
        <translation>PASSÉ, il y a %1</translation>
    </message>
</context>
<context>
    <name>halab::app::RoundRow</name>
    <message>
        <source>never</source>
        <translation>jamais</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>réussi</translation>
    </message>
    <message>
        <source>not passed</source>
        <translation>non réussi</translation>
    </message>
    <message>
        <source>Round</source>
        <translation>Tour</translation>
    </message>
    <message>
        <source>after</source>
        <translation>après</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>en cours</translation>
    </message>
    <message>
        <source>not started yet</source>
        <translation>pas encore commencé</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>envoyé</translation>
    </message>
    <message>
        <source>never sent</source>
        <translation>jamais envoyé</translation>
    </message>
    <message>
        <source>sent %1, after %2</source>
        <translation>envoyé %1, après %2</translation>
    </message>
    <message>
        <source>points</source>
        <translation>points</translation>
    </message>
</context>
<context>
    <name>halab::app::RunFiles</name>
    <message>
        <source>Open a recording</source>
        <translation>Ouvrir un enregistrement</translation>
    </message>
    <message>
        <source>Recordings (*.halab);;All files (*)</source>
        <translation>Enregistrements (*.halab);;Tous les fichiers (*)</translation>
    </message>
</context>
<context>
    <name>halab::app::RunPanes</name>
    <message>
        <source>Sequence</source>
        <translation>Séquence</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Événements</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Pourquoi ?</translation>
    </message>
</context>
<context>
    <name>halab::app::RunSummary</name>
    <message>
        <source>The steps of this run</source>
        <translation>Les étapes de cette exécution</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ce qui s&apos;est passé</translation>
    </message>
    <message>
        <source>Your own cluster</source>
        <translation>Votre propre cluster</translation>
    </message>
    <message>
        <source>Go to the start of this step</source>
        <translation>Aller au début de cette étape</translation>
    </message>
    <message>
        <source>Go to step %1, at %2</source>
        <translation>Aller à l&apos;étape %1, à %2</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Pourquoi</translation>
    </message>
</context>
<context>
    <name>halab::app::Runs</name>
    <message>
        <source>First run</source>
        <translation>Première exécution</translation>
    </message>
    <message>
        <source>Run %1</source>
        <translation>Exécution %1</translation>
    </message>
</context>
<context>
    <name>halab::app::RunsPage</name>
    <message>
        <source>%1 firing, %2 resolved, until %3</source>
        <translation>%1 firing, %2 resolved, jusqu&apos;à %3</translation>
    </message>
    <message>
        <source>Run it simulated…</source>
        <translation>L&apos;exécuter en simulé…</translation>
    </message>
    <message>
        <source>Runs of this lab</source>
        <translation>Exécutions de ce lab</translation>
    </message>
    <message>
        <source>Show this run</source>
        <translation>Montrer cette exécution</translation>
    </message>
    <message>
        <source>%1, shown now</source>
        <translation>%1, affichée</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Exécution</translation>
    </message>
    <message>
        <source>Time, %1 to %2</source>
        <translation>Temps, %1 à %2</translation>
    </message>
    <message>
        <source>from the beginning</source>
        <translation>depuis le début</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>perdu</translation>
    </message>
    <message>
        <source>Only in</source>
        <translation>Seulement dans</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Ce qui s&apos;est passé</translation>
    </message>
    <message>
        <source>Events in only one of the two runs</source>
        <translation>Événements présents dans une seule des deux exécutions</translation>
    </message>
    <message>
        <source>Show this run in all views. You can let it run on (Enter)</source>
        <translation>Montrer cette exécution dans toutes les vues. Vous pouvez la continuer (Entrée)</translation>
    </message>
    <message>
        <source>Rename this run (F2)</source>
        <translation>Renommer cette exécution (F2)</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Renommer…</translation>
    </message>
    <message>
        <source>Delete this run (Delete)</source>
        <translation>Supprimer cette exécution (Suppr)</translation>
    </message>
    <message>
        <source>This is the only run so far. To make another one, drag the time line back, press “Go on from here” and do something else. You can then compare both runs here.</source>
        <translation>C&apos;est la seule exécution jusqu&apos;ici. Pour en créer une autre, ramenez la ligne de temps en arrière, cliquez sur « Continuer d&apos;ici » et faites autre chose. Vous pourrez alors comparer les deux ici.</translation>
    </message>
    <message>
        <source>This run is on the screen</source>
        <translation>Cette exécution est affichée</translation>
    </message>
    <message>
        <source>Press Enter to show this run, or F2 to rename it</source>
        <translation>Entrée affiche cette exécution, F2 la renomme</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Notifications</translation>
    </message>
    <message>
        <source>branches off %1 at %2</source>
        <translation>se sépare de %1 à %2</translation>
    </message>
    <message>
        <source>restoring…</source>
        <translation>restauration…</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Heure</translation>
    </message>
    <message>
        <source>“%1” could not be restored. Your other runs are as you left them.</source>
        <translation>« %1 » n&apos;a pas pu être restaurée. Vos autres exécutions sont comme vous les avez laissées.</translation>
    </message>
    <message>
        <source>The lab is replaying “%1”. When it has finished, you see the differences here.</source>
        <translation>Le lab rejoue « %1 ». Ensuite, vous verrez ici les différences.</translation>
    </message>
    <message>
        <source>The comparison ends with the step “%1”.</source>
        <translation>La comparaison s&apos;arrête avec l&apos;étape « %1 ».</translation>
    </message>
    <message>
        <source>This lab uses real sockets and real time, so you cannot change its past. In the simulated runtime you can, and then compare both runs here.</source>
        <translation>Ce lab utilise de vraies sockets et le temps réel&#xa0;: son passé ne peut pas être changé. Dans l&apos;environnement simulé, c&apos;est possible, et vous pouvez comparer les deux exécutions ici.</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatGrid</name>
    <message>
        <source>Seats</source>
        <translation>Places</translation>
    </message>
    <message>
        <source>place %1 of %2</source>
        <translation>place %1 sur %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatModel</name>
    <message>
        <source>Seat</source>
        <translation>Place</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Étape</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Points</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Recently</source>
        <translation>Récemment</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatPanel</name>
    <message>
        <source>Send a hint</source>
        <translation>Envoyer un indice</translation>
    </message>
    <message>
        <source>A hint in your own words</source>
        <translation>Un indice avec vos propres mots</translation>
    </message>
    <message>
        <source>In your own words…</source>
        <translation>Avec vos propres mots…</translation>
    </message>
    <message>
        <source>Costs no points</source>
        <translation>Ne coûte aucun point</translation>
    </message>
    <message>
        <source>Send the hint</source>
        <translation>Envoyer l&apos;indice</translation>
    </message>
    <message>
        <source>Send to a step…</source>
        <translation>Envoyer à une étape…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Retirer</translation>
    </message>
    <message>
        <source>Choose a seat</source>
        <translation>Choisissez une place</translation>
    </message>
    <message>
        <source>Students join with the code above.</source>
        <translation>Les étudiants rejoignent la classe avec le code ci-dessus.</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Suspendre</translation>
    </message>
    <message>
        <source>done, %1 points, %2 min</source>
        <translation>fini, %1 points, %2 min</translation>
    </message>
    <message>
        <source>step %1 of %2, %3 points, %4 min</source>
        <translation>étape %1 sur %2, %3 points, %4 min</translation>
    </message>
    <message>
        <source>%1 seats</source>
        <translation>%1 places</translation>
    </message>
    <message>
        <source>Pause this lab, so that no check runs out of time (F)</source>
        <translation>Suspendre ce lab, pour qu&apos;aucun contrôle n&apos;expire (F)</translation>
    </message>
    <message>
        <source>Watch the lab</source>
        <translation>Regarder le lab</translation>
    </message>
    <message>
        <source>Watch this student&apos;s lab (W). The student is told.</source>
        <translation>Regarder le lab de cet étudiant (W). Il en est informé.</translation>
    </message>
    <message>
        <source>Start the exercise at a certain step. The lab does the steps before it.</source>
        <translation>Commencer l&apos;exercice à une étape donnée. Le lab fait les étapes précédentes.</translation>
    </message>
    <message>
        <source>Remove this student from the class. The student is told.</source>
        <translation>Retirer cet étudiant de la classe. Il en est informé.</translation>
    </message>
    <message>
        <source>No students yet</source>
        <translation>Aucun étudiant pour l&apos;instant</translation>
    </message>
    <message>
        <source>Click a seat to see what the student did and how you can help. Ctrl+click selects several seats.</source>
        <translation>Cliquez sur une place pour voir ce que l&apos;étudiant a fait et comment l&apos;aider. Ctrl+clic sélectionne plusieurs places.</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Reprendre</translation>
    </message>
    <message>
        <source>Send it to all %1 students stuck here</source>
        <translation>L&apos;envoyer aux %1 étudiants bloqués ici</translation>
    </message>
    <message>
        <source>has not opened the exercise: %1</source>
        <translation>n’a pas ouvert l’exercice : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatTable</name>
    <message>
        <source>Seats</source>
        <translation>Places</translation>
    </message>
    <message>
        <source>Sort by: %1</source>
        <translation>Trier par : %1</translation>
    </message>
    <message>
        <source>Seating order</source>
        <translation>Plan de classe</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatWatch</name>
    <message>
        <source>Back to the class</source>
        <translation>Retour à la classe</translation>
    </message>
    <message>
        <source>Waiting for the picture…</source>
        <translation>En attente de l&apos;image…</translation>
    </message>
    <message>
        <source>Seat %1, %2</source>
        <translation>Place %1, %2</translation>
    </message>
    <message>
        <source>This student&apos;s HA Lab is too old to be watched. A newer version is needed.</source>
        <translation>Le HA Lab de cet étudiant est trop ancien pour être regardé. Il faut une version plus récente.</translation>
    </message>
    <message>
        <source>This student has no lab open.</source>
        <translation>Cet étudiant n&apos;a aucun lab ouvert.</translation>
    </message>
    <message>
        <source>This student&apos;s lab is paused after %1.</source>
        <translation>Le lab de cette personne est en pause après %1.</translation>
    </message>
    <message>
        <source>This student&apos;s lab has run for %1.</source>
        <translation>Le lab de cette personne tourne depuis %1.</translation>
    </message>
    <message>
        <source>“You” means the student. You cannot change anything here.</source>
        <translation>«&#xa0;Vous&#xa0;» désigne cette personne. Vous ne pouvez rien modifier ici.</translation>
    </message>
</context>
<context>
    <name>halab::app::SequencePage</name>
    <message>
        <source>Which events to show</source>
        <translation>Événements à afficher</translation>
    </message>
    <message>
        <source>Zoom out (−)</source>
        <translation>Zoom arrière (−)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Zoom avant (+)</translation>
    </message>
</context>
<context>
    <name>halab::app::SequenceView</name>
    <message>
        <source>Nothing has happened yet</source>
        <translation>Rien ne s&apos;est encore passé</translation>
    </message>
    <message>
        <source>%1 ms wide</source>
        <translation>%1 ms de large</translation>
    </message>
    <message>
        <source>%1 wide</source>
        <translation>%1 de large</translation>
    </message>
    <message>
        <source>%1, on its way to %2</source>
        <translation>%1, en route vers %2</translation>
    </message>
    <message>
        <source>scrape</source>
        <translation>collecte</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 octets</translation>
    </message>
    <message>
        <source>took %1 ms</source>
        <translation>a pris %1 ms</translation>
    </message>
    <message>
        <source>No matching events in this period</source>
        <translation>Aucun événement correspondant sur cette période</translation>
    </message>
    <message>
        <source>What happened and when, with one lane for each node</source>
        <translation>Ce qui s&apos;est passé et quand, avec une ligne par nœud</translation>
    </message>
    <message>
        <source>%1, to %2</source>
        <translation>%1, vers %2</translation>
    </message>
    <message>
        <source>%1 after the previous one</source>
        <translation>%1 après le précédent</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>waits for position 0: 3 s</comment>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>%1 apart</source>
        <translation>à %1 d&apos;écart</translation>
    </message>
</context>
<context>
    <name>halab::app::SeriesNames</name>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SettingsForm</name>
    <message>
        <source>Replicas to change</source>
        <translation>Réplicas à modifier</translation>
    </message>
    <message>
        <source>Message of the test alert</source>
        <translation>Message de l’alerte de test</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Send a test alert</source>
        <translation>Envoyer une alerte de test</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Retirer</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Ajouter</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Appliquer</translation>
    </message>
    <message>
        <source>For all replicas</source>
        <translation>Pour tous les réplicas</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Seulement %1</translation>
    </message>
    <message>
        <source>This writes:</source>
        <translation>Ceci est écrit&#xa0;:</translation>
    </message>
    <message>
        <source>Its lines:</source>
        <translation>Ses lignes&#xa0;:</translation>
    </message>
    <message>
        <source>Sending it in a simulation…</source>
        <translation>Envoi dans une simulation…</translation>
    </message>
</context>
<context>
    <name>halab::app::SidePanel</name>
    <message>
        <source>Machines…</source>
        <translation>Machines…</translation>
    </message>
    <message>
        <source>Rules…</source>
        <translation>Règles…</translation>
    </message>
    <message>
        <source>Back to the findings</source>
        <translation>Retour aux constats</translation>
    </message>
    <message>
        <source>Job or receiver</source>
        <translation>Job ou destinataire</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Réglages</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Tout le cluster</translation>
    </message>
</context>
<context>
    <name>halab::app::SilenceDialog</name>
    <message>
        <source>A silence needs at least one matcher.</source>
        <translation>Un silence a besoin d&apos;au moins un critère.</translation>
    </message>
    <message>
        <source>New silence on %1</source>
        <translation>Nouveau silence sur %1</translation>
    </message>
    <message>
        <source>15 minutes</source>
        <translation>15 minutes</translation>
    </message>
    <message>
        <source>1 hour</source>
        <translation>1 heure</translation>
    </message>
    <message>
        <source>2 hours</source>
        <translation>2 heures</translation>
    </message>
    <message>
        <source>1 day</source>
        <translation>1 jour</translation>
    </message>
    <message>
        <source>silenced in HA Lab</source>
        <translation>mis sous silence dans HA Lab</translation>
    </message>
    <message>
        <source>&amp;Matchers</source>
        <translation>&amp;Critères</translation>
    </message>
    <message>
        <source>&amp;For</source>
        <translation>&amp;Pour</translation>
    </message>
    <message>
        <source>Created &amp;by</source>
        <translation>Créé pa&amp;r</translation>
    </message>
    <message>
        <source>C&amp;omment</source>
        <translation>C&amp;ommentaire</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Créer</translation>
    </message>
    <message>
        <source>%1 did not answer</source>
        <translation>%1 n&apos;a pas répondu</translation>
    </message>
    <message numerus="yes">
        <source>Silences %n alert(s) that %1 has now.</source>
        <translation>
            <numerusform>Met sous silence %n alerte actuelle de %1.</numerusform>
            <numerusform>Met sous silence %n alertes actuelles de %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a matcher. Write it as name=&quot;value&quot;.</source>
        <translation>%1 n&apos;est pas un critère. Écrivez-le sous la forme name=&quot;value&quot;.</translation>
    </message>
    <message>
        <source>Matching alerts send no notifications. Gossip takes the silence to the Alertmanagers that this one can reach.</source>
        <translation>Les alertes correspondantes n&apos;envoient pas de notifications. Le gossip apporte le silence aux Alertmanagers que celui-ci peut joindre.</translation>
    </message>
    <message>
        <source>%1 has no matching alert now. The silence applies to future alerts.</source>
        <translation>%1 n&apos;a pas d&apos;alerte correspondante. Le silence s&apos;appliquera aux alertes futures.</translation>
    </message>
    <message>
        <source>%1 refused the silence: %2</source>
        <translation>%1 a refusé le silence : %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SilenceTools</name>
    <message>
        <source>New silence…</source>
        <translation>Nouveau silence…</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importer…</translation>
    </message>
    <message>
        <source>Save the silences of %1</source>
        <translation>Enregistrer les silences de %1</translation>
    </message>
    <message>
        <source>Silences (*.json)</source>
        <translation>Silences (*.json)</translation>
    </message>
    <message>
        <source>Silences (*.json);;All files (*)</source>
        <translation>Silences (*.json);;Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>Non enregistré : %1</translation>
    </message>
    <message>
        <source>%1 was not imported: %2.</source>
        <translation>%1 n&apos;a pas été importé : %2.</translation>
    </message>
    <message>
        <source>1 silence imported.</source>
        <translation>1 silence importé.</translation>
    </message>
    <message>
        <source>%1 silences imported.</source>
        <translation>%1 silences importés.</translation>
    </message>
    <message>
        <source>%1 %2 refused: %3</source>
        <translation>%1 %2 refusé(s) : %3</translation>
    </message>
    <message>
        <source>Save all silences to a file, in the format of amtool silence query -o json</source>
        <translation>Enregistrer tous les silences dans un fichier, au format d&apos;amtool silence query -o json</translation>
    </message>
    <message>
        <source>Import silences from such a file, like amtool silence import</source>
        <translation>Importer les silences d&apos;un tel fichier, comme amtool silence import</translation>
    </message>
    <message>
        <source>Import silences into %1</source>
        <translation>Importer des silences dans %1</translation>
    </message>
    <message>
        <source>%1 did not send its silences: %2</source>
        <translation>%1 n&apos;a pas envoyé ses silences : %2</translation>
    </message>
    <message>
        <source>%1 has no silences, so %2 contains an empty list.</source>
        <translation>%1 n&apos;a pas de silences, %2 contient donc une liste vide.</translation>
    </message>
    <message>
        <source>1 silence saved to %1.</source>
        <translation>1 silence enregistré dans %1.</translation>
    </message>
    <message>
        <source>%1 silences saved to %2.</source>
        <translation>%1 silences enregistrés dans %2.</translation>
    </message>
    <message>
        <source>%1 did not accept the silences: %2</source>
        <translation>%1 n&apos;a pas accepté les silences : %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SilencesPage</name>
    <message>
        <source>The silence could not be expired: %1</source>
        <translation>Le silence n&apos;a pas pu être terminé : %1</translation>
    </message>
    <message>
        <source>%1 has no silences.</source>
        <translation>%1 n&apos;a pas de silences.</translation>
    </message>
    <message>
        <source>Go back to live first</source>
        <translation>Revenez d&apos;abord au direct</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Ce défi ne le permet pas.</translation>
    </message>
</context>
<context>
    <name>halab::app::SliderBox</name>
    <message>
        <source>TRY IT YOURSELF</source>
        <translation>ESSAYEZ VOUS-MÊME</translation>
    </message>
    <message>
        <source>Each value is played in a simulation. Your lab stays as it is.</source>
        <translation>Chaque valeur est jouée dans une simulation. Votre lab reste tel quel.</translation>
    </message>
</context>
<context>
    <name>halab::app::SpreadChart</name>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>Chart of when each Alertmanager received it</source>
        <translation>Graphique de la réception par chaque Alertmanager</translation>
    </message>
</context>
<context>
    <name>halab::app::StepBar</name>
    <message>
        <source>%1 points</source>
        <translation>%1 points</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Terminé</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Étape %1 sur %2</translation>
    </message>
    <message>
        <source>All steps done</source>
        <translation>Toutes les étapes terminées</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>%1 étapes</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>done</source>
        <translation>terminé</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>passé</translation>
    </message>
    <message>
        <source>current step</source>
        <translation>étape en cours</translation>
    </message>
    <message>
        <source>comes later</source>
        <translation>vient plus tard</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>Étape %1</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 points sur %2</translation>
    </message>
    <message>
        <source>1 step</source>
        <translation>1 étape</translation>
    </message>
</context>
<context>
    <name>halab::app::StepCard</name>
    <message>
        <source>Draw: %1</source>
        <translation>Tracer : %1</translation>
    </message>
    <message>
        <source>YOUR GOAL</source>
        <translation>VOTRE OBJECTIF</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Take back your last action. This costs nothing.</source>
        <translation>Annulez votre dernière action. Cela ne coûte rien.</translation>
    </message>
    <message>
        <source>THE LAB CHECKS</source>
        <translation>LE LAB VÉRIFIE</translation>
    </message>
</context>
<context>
    <name>halab::app::StepDetails</name>
    <message>
        <source>Show the instruction and the checks of this step</source>
        <translation>Afficher la consigne et les vérifications de cette étape</translation>
    </message>
    <message>
        <source>Instruction</source>
        <translation>Consigne</translation>
    </message>
</context>
<context>
    <name>halab::app::StepDistributionBar</name>
    <message>
        <source>Seats by step: %1</source>
        <translation>Places par étape : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::StepHelp</name>
    <message>
        <source>Solve</source>
        <translation>Résoudre</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Pas encore</translation>
    </message>
    <message>
        <source>The lab does this step while you watch. This costs %1 points.</source>
        <translation>Le lab fait cette étape pendant que vous regardez. Cela coûte %1 points.</translation>
    </message>
    <message>
        <source>The lab does this step while you watch.</source>
        <translation>Le lab fait cette étape pendant que vous regardez.</translation>
    </message>
    <message>
        <source>The lab is doing this step.</source>
        <translation>Le lab est en train de faire cette étape.</translation>
    </message>
    <message>
        <source>The lab could not do this step: %1</source>
        <translation>Le lab n&apos;a pas pu faire cette étape : %1</translation>
    </message>
    <message>
        <source>You may lose your changes to files and flags.</source>
        <translation>Vous pouvez perdre vos modifications des fichiers et des options.</translation>
    </message>
</context>
<context>
    <name>halab::app::StepLesson</name>
    <message>
        <source>STEP %1: DONE</source>
        <translation>ÉTAPE %1 : TERMINÉE</translation>
    </message>
    <message>
        <source>STEP %1: SKIPPED</source>
        <translation>ÉTAPE %1 : PASSÉE</translation>
    </message>
    <message>
        <source>CHALLENGE</source>
        <translation>DÉFI</translation>
    </message>
    <message>
        <source>STEP %1</source>
        <translation>ÉTAPE %1</translation>
    </message>
    <message>
        <source>The lab replayed your finished steps. Silences, names and times can differ from those that you saw.</source>
        <translation>Le lab a rejoué vos étapes terminées. Les silences, les noms et les durées peuvent différer de ceux que vous avez vus.</translation>
    </message>
</context>
<context>
    <name>halab::app::StepSegment</name>
    <message>
        <source>%1
Click to see it again</source>
        <translation>%1
Cliquez pour revoir</translation>
    </message>
</context>
<context>
    <name>halab::app::StepStoryPanel</name>
    <message>
        <source>main events only · scroll left for earlier steps</source>
        <translation>seulement l&apos;essentiel · défilez à gauche pour les étapes passées</translation>
    </message>
    <message>
        <source>paused %1</source>
        <translation>pause %1</translation>
    </message>
    <message>
        <source>● live %1</source>
        <translation>● direct %1</translation>
    </message>
    <message>
        <source>not updated until you answer the question</source>
        <translation>figé jusqu&apos;à votre réponse</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>jusqu&apos;à %1</translation>
    </message>
    <message>
        <source>main events only</source>
        <translation>seulement l&apos;essentiel</translation>
    </message>
</context>
<context>
    <name>halab::app::StepStoryView</name>
    <message>
        <source>The story of this step, with one row for each node</source>
        <translation>Le récit de cette étape, avec une ligne par nœud</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>étape %1</translation>
    </message>
</context>
<context>
    <name>halab::app::StepSummaryView</name>
    <message>
        <source>The lab did this step</source>
        <translation>Le lab a fait cette étape</translation>
    </message>
    <message>
        <source>The lab only had to wait.</source>
        <translation>Le lab n&apos;a eu qu&apos;à attendre.</translation>
    </message>
    <message>
        <source>The lab replayed this step. Its times and names are those of the replay.</source>
        <translation>Le lab a rejoué cette étape. Ses durées et ses noms sont ceux de la reprise.</translation>
    </message>
</context>
<context>
    <name>halab::app::Stepper</name>
    <message>
        <source>One less</source>
        <translation>Un de moins</translation>
    </message>
    <message>
        <source>One more</source>
        <translation>Un de plus</translation>
    </message>
</context>
<context>
    <name>halab::app::StorageStrip</name>
    <message>
        <source>Save progress…</source>
        <translation>Enregistrer la progression…</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message>
        <source>This browser blocks HA Lab&apos;s storage. Your work can be lost when you close or reload this tab.</source>
        <translation>Ce navigateur bloque le stockage de HA Lab. Votre travail peut être perdu si vous fermez ou rechargez cet onglet.</translation>
    </message>
    <message>
        <source>This browser could not store your last change. Its storage may be full.</source>
        <translation>Ce navigateur n&apos;a pas pu stocker votre dernière modification. Son stockage est peut-être plein.</translation>
    </message>
    <message>
        <source>To keep your points, choose File, Save progress.</source>
        <translation>Pour garder vos points, choisissez Fichier, Enregistrer la progression.</translation>
    </message>
</context>
<context>
    <name>halab::app::StoryLanes</name>
    <message>
        <source>Time line</source>
        <translation>Ligne de temps</translation>
    </message>
    <message>
        <source>%1 before the selected mark</source>
        <translation>%1 avant la marque choisie</translation>
    </message>
    <message>
        <source>%1 after the selected mark</source>
        <translation>%1 après la marque choisie</translation>
    </message>
</context>
<context>
    <name>halab::app::StoryPage</name>
    <message>
        <source>a group without a name</source>
        <translation>un groupe sans nom</translation>
    </message>
    <message>
        <source>Why did no notification come?</source>
        <translation>Pourquoi aucune notification n&apos;est-elle arrivée ?</translation>
    </message>
    <message>
        <source>One notification came</source>
        <translation>Une notification est arrivée</translation>
    </message>
    <message>
        <source>Why did two notifications come?</source>
        <translation>Pourquoi deux notifications sont-elles arrivées ?</translation>
    </message>
    <message>
        <source>Why did %1 notifications come?</source>
        <translation>Pourquoi %1 notifications sont-elles arrivées ?</translation>
    </message>
    <message>
        <source>%1, %2 later, %3</source>
        <translation>%1, %2 plus tard, %3</translation>
    </message>
    <message>
        <source>2, %1 apart</source>
        <translation>2, à %1 d&apos;intervalle</translation>
    </message>
    <message>
        <source>%1, UTC</source>
        <translation>%1, UTC</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>; the clock of %1 was %2 ahead</source>
        <translation> ; l&apos;horloge de %1 avançait de %2</translation>
    </message>
    <message>
        <source>; the clock of %1 was %2 behind</source>
        <translation> ; l&apos;horloge de %1 retardait de %2</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>Non connu</translation>
    </message>
    <message>
        <source>Concluded: %1</source>
        <translation>Déduit : %1</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Retour</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Copier en texte</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Groupe</translation>
    </message>
    <message>
        <source>observed</source>
        <translation>observé</translation>
    </message>
    <message>
        <source>concluded</source>
        <translation>déduit</translation>
    </message>
    <message>
        <source>How we know</source>
        <translation>Comment nous le savons</translation>
    </message>
    <message>
        <source>Add a file…</source>
        <translation>Ajouter un fichier…</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Choisir des fichiers…</translation>
    </message>
    <message>
        <source>Choose the logs of your Alertmanagers, or their nflog and silences files</source>
        <translation>Choisir les logs de vos Alertmanagers, ou leurs fichiers nflog et silences</translation>
    </message>
    <message>
        <source>Reading the files of your Alertmanagers…</source>
        <translation>Lecture des fichiers de vos Alertmanagers…</translation>
    </message>
    <message>
        <source>events of the nodes in this lab</source>
        <translation>événements des nœuds de ce lab</translation>
    </message>
    <message>
        <source>Your files are only read, and nothing is sent anywhere</source>
        <translation>Vos fichiers sont seulement lus, et rien n&apos;est envoyé</translation>
    </message>
    <message>
        <source>No Alertmanager has flushed a group of alerts yet. After the first flush, you can see here what happened.</source>
        <translation>Aucun Alertmanager n&apos;a encore traité de groupe (flush). Après le premier flush, vous verrez ici ce qui s&apos;est passé.</translation>
    </message>
    <message>
        <source>These files contain no notification and no flush of a group of alerts.</source>
        <translation>Ces fichiers ne contiennent ni notification ni flush d&apos;un groupe d&apos;alertes.</translation>
    </message>
    <message>
        <source>none sent</source>
        <translation>aucune envoyée</translation>
    </message>
    <message>
        <source>%1 The table below shows the same data.</source>
        <translation>%1 Le tableau ci-dessous montre les mêmes données.</translation>
    </message>
    <message>
        <source>Replay with %1</source>
        <translation>Rejouer avec %1</translation>
    </message>
    <message>
        <source>Replay unchanged</source>
        <translation>Rejouer sans changement</translation>
    </message>
    <message>
        <source>How to prevent this</source>
        <translation>Comment l&apos;éviter</translation>
    </message>
    <message>
        <source>Ruled out</source>
        <translation>Causes exclues</translation>
    </message>
    <message>
        <source>Select a row or a mark to see its log line.</source>
        <translation>Choisissez une ligne ou une marque pour voir sa ligne de log.</translation>
    </message>
    <message>
        <source>Press Enter or double-click to see this moment in the lab.</source>
        <translation>Appuyez sur Entrée ou double-cliquez pour voir ce moment dans le lab.</translation>
    </message>
    <message>
        <source>Notification</source>
        <translation>Notification</translation>
    </message>
    <message>
        <source>Show or hide what a log says directly</source>
        <translation>Afficher ou masquer ce qui est écrit dans un log</translation>
    </message>
    <message>
        <source>Show or hide what HA Lab concludes from other lines, positions and missing entries</source>
        <translation>Afficher ou masquer ce que HA Lab déduit d&apos;autres lignes, des positions et des entrées manquantes</translation>
    </message>
    <message>
        <source>Did a notification come?</source>
        <translation>Une notification est-elle arrivée ?</translation>
    </message>
    <message>
        <source>Did one notification come, or more?</source>
        <translation>Une notification est-elle arrivée, ou plusieurs ?</translation>
    </message>
    <message>
        <source>none accepted</source>
        <translation>aucune acceptée</translation>
    </message>
    <message>
        <source>failed attempts</source>
        <translation>essais échoués</translation>
    </message>
    <message>
        <source>; the log lines have no names, so the first Alertmanager is the one that notified first</source>
        <translation>; les lignes du journal ne portent pas de nom : le premier Alertmanager est donc celui qui a notifié en premier</translation>
    </message>
    <message>
        <source>%1 (unexpected)</source>
        <translation>%1 (inattendue)</translation>
    </message>
    <message>
        <source>Double-click a row to see that moment in the lab.</source>
        <translation>Double-cliquez sur une ligne pour voir ce moment dans le lab.</translation>
    </message>
    <message>
        <source>Also in these logs</source>
        <translation>Également dans ces journaux</translation>
    </message>
</context>
<context>
    <name>halab::app::StudentSession</name>
    <message>
        <source>Joining the class…</source>
        <translation>Connexion à la classe…</translation>
    </message>
    <message>
        <source>Seat %1, %2</source>
        <translation>Place %1, %2</translation>
    </message>
    <message>
        <source>The class at %1 does not answer, or is full. HA Lab keeps trying.</source>
        <translation>La classe à %1 ne répond pas ou est complète. HA Lab continue d’essayer.</translation>
    </message>
    <message>
        <source>No connection to the class. Keep working: your points will arrive when it is back.</source>
        <translation>Pas de connexion à la classe. Continuez à travailler : vos points arriveront à son retour.</translation>
    </message>
    <message>
        <source>Your teacher is looking at your lab.</source>
        <translation>Votre enseignant regarde votre lab.</translation>
    </message>
    <message>
        <source>Your teacher has paused the lab.</source>
        <translation>Votre enseignant a suspendu le lab.</translation>
    </message>
    <message>
        <source>Your class is working on “%1”. You do not have this exercise. Ask your teacher for it.</source>
        <translation>Votre classe travaille sur « %1 ». Vous n’avez pas cet exercice. Demandez-le à votre enseignant.</translation>
    </message>
    <message>
        <source>Loading the exercise…</source>
        <translation>Chargement de l’exercice…</translation>
    </message>
    <message>
        <source>The exercise of your class could not be loaded: %1</source>
        <translation>Impossible de charger l’exercice de votre classe : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::TabSessionStore</name>
    <message>
        <source>Your cluster is back. Its nodes have started again, without your alerts, silences and faults.</source>
        <translation>Votre cluster est restauré. Ses nœuds ont redémarré, sans vos alertes, silences et pannes.</translation>
    </message>
    <message>
        <source>The lab could not replay all finished steps. You continue at step %1.</source>
        <translation>Le lab n’a pas pu rejouer toutes les étapes terminées. Vous continuez à l’étape %1.</translation>
    </message>
    <message>
        <source>You are back at step %1, which begins again. The finished steps keep their points.</source>
        <translation>Vous êtes de retour à l’étape %1, qui recommence. Les étapes terminées gardent leurs points.</translation>
    </message>
    <message>
        <source>The first step begins again.</source>
        <translation>La première étape recommence.</translation>
    </message>
    <message>
        <source>You have finished this exercise before, and your best score (%1) stays.</source>
        <translation>Vous avez déjà terminé cet exercice, et votre meilleur score (%1) est conservé.</translation>
    </message>
</context>
<context>
    <name>halab::app::TabStrip</name>
    <message>
        <source>More ▾</source>
        <translation>Plus ▾</translation>
    </message>
    <message>
        <source>More pages</source>
        <translation>Plus de pages</translation>
    </message>
</context>
<context>
    <name>halab::app::TeacherStrip</name>
    <message>
        <source>Discard…</source>
        <translation>Abandonner…</translation>
    </message>
    <message>
        <source>Your class is open: %1</source>
        <translation>Votre classe est ouverte : %1</translation>
    </message>
    <message>
        <source>Back to the class</source>
        <translation>Retour à la classe</translation>
    </message>
    <message>
        <source>Your class of %1 was interrupted. Its seats and results are kept. Students: %2</source>
        <translation>Votre classe de %1 a été interrompue. Ses places et ses résultats sont conservés. Étudiants : %2</translation>
    </message>
    <message>
        <source>Continue the class</source>
        <translation>Continuer la classe</translation>
    </message>
</context>
<context>
    <name>halab::app::Teaching</name>
    <message>
        <source>Close the class?</source>
        <translation>Fermer la classe ?</translation>
    </message>
    <message>
        <source>You are no longer in the class: %1</source>
        <translation>Vous n&apos;êtes plus dans la classe : %1</translation>
    </message>
    <message>
        <source>Open “%1” for the whole class?</source>
        <translation>Ouvrir « %1 » pour toute la classe ?</translation>
    </message>
    <message>
        <source>This exercise replaces the current one in every student&apos;s window. The results so far are kept.</source>
        <translation>Cet exercice remplace l&apos;actuel dans la fenêtre de chaque élève. Les résultats obtenus sont conservés.</translation>
    </message>
    <message>
        <source>Open exercise</source>
        <translation>Ouvrir l&apos;exercice</translation>
    </message>
    <message>
        <source>Close class</source>
        <translation>Fermer la classe</translation>
    </message>
    <message>
        <source>Continue the class of %1?</source>
        <translation>Continuer la classe de %1 ?</translation>
    </message>
    <message>
        <source>HA Lab ended while this class was open. Its seats, points and results are still there. Students: %1</source>
        <translation>HA Lab s’est arrêté alors que cette classe était ouverte. Les places, les points et les résultats sont toujours là. Étudiants : %1</translation>
    </message>
    <message>
        <source>Continue the class</source>
        <translation>Continuer la classe</translation>
    </message>
    <message>
        <source>Open a new class</source>
        <translation>Ouvrir une nouvelle classe</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>This deletes all results that you have not saved. To keep them, click “Save…” first.</source>
        <translation>Tous les résultats que vous n’avez pas enregistrés seront supprimés. Pour les garder, cliquez d’abord sur « Enregistrer… ».</translation>
    </message>
    <message>
        <source>Discard the interrupted class?</source>
        <translation>Abandonner la classe interrompue ?</translation>
    </message>
    <message>
        <source>This deletes its seats and results.</source>
        <translation>Cela supprime ses places et ses résultats.</translation>
    </message>
    <message>
        <source>Discard the class</source>
        <translation>Abandonner la classe</translation>
    </message>
    <message>
        <source>“%1” cannot be opened.</source>
        <translation>Impossible d’ouvrir « %1 ».</translation>
    </message>
    <message>
        <source>Open without sending</source>
        <translation>Ouvrir sans envoyer</translation>
    </message>
    <message>
        <source>Send it anyway</source>
        <translation>L’envoyer quand même</translation>
    </message>
    <message>
        <source>“%1” cannot be sent to the students</source>
        <translation>Impossible d’envoyer « %1 » aux étudiants</translation>
    </message>
    <message>
        <source>Send “%1” to the students?</source>
        <translation>Envoyer « %1 » aux étudiants ?</translation>
    </message>
    <message>
        <source>If it is not sent, only students who have its folder can open it.</source>
        <translation>S’il n’est pas envoyé, seuls les étudiants qui ont son dossier peuvent l’ouvrir.</translation>
    </message>
    <message>
        <source>Send “%1” again?</source>
        <translation>Renvoyer « %1 » ?</translation>
    </message>
    <message>
        <source>The exercise starts again in every student&apos;s window. The results so far are kept.</source>
        <translation>L’exercice recommence dans la fenêtre de chaque étudiant. Les résultats obtenus sont conservés.</translation>
    </message>
    <message>
        <source>Send it again</source>
        <translation>Le renvoyer</translation>
    </message>
</context>
<context>
    <name>halab::app::TimeBar</name>
    <message>
        <source>Time line of the run</source>
        <translation>Ligne de temps de l&apos;exécution</translation>
    </message>
    <message>
        <source>%1, live</source>
        <translation>%1, en direct</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>et %1 de plus</translation>
    </message>
</context>
<context>
    <name>halab::app::TimeButtons</name>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Temps</translation>
    </message>
    <message>
        <source>Run until an Alertmanager &amp;decides</source>
        <translation>Avancer jusqu&apos;à ce qu&apos;un Alertmanager &amp;décide</translation>
    </message>
    <message>
        <source>&amp;Pause where the exercise explains something</source>
        <translation>Faire une &amp;pause quand l&apos;exercice explique quelque chose</translation>
    </message>
    <message>
        <source>Run to the next event</source>
        <translation>Avancer à l&apos;événement suivant</translation>
    </message>
    <message>
        <source>Run to the next event and pause there (Ctrl+.)</source>
        <translation>Avancer à l&apos;événement suivant et s&apos;y arrêter (Ctrl+.)</translation>
    </message>
    <message>
        <source>More time controls</source>
        <translation>Autres commandes de temps</translation>
    </message>
    <message>
        <source>Run until something happens, or replay the last packet</source>
        <translation>Avancer jusqu&apos;à un événement, ou rejouer le dernier paquet</translation>
    </message>
    <message>
        <source>Run to the &amp;next event</source>
        <translation>Avancer à l&apos;événement &amp;suivant</translation>
    </message>
    <message>
        <source>Run until a notification is &amp;sent</source>
        <translation>Avancer jusqu&apos;à l&apos;envoi d&apos;une &amp;notification</translation>
    </message>
    <message>
        <source>Run until a &amp;check passes or fails</source>
        <translation>Avancer jusqu&apos;au résultat d&apos;un &amp;contrôle</translation>
    </message>
    <message>
        <source>Replay the l&amp;ast packet</source>
        <translation>&amp;Rejouer le dernier paquet</translation>
    </message>
</context>
<context>
    <name>halab::app::TimeLine</name>
    <message>
        <source>Back to live</source>
        <translation>Retour au direct</translation>
    </message>
    <message>
        <source>Back to live (Alt+End)</source>
        <translation>Retour au direct (Alt+Fin)</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Direct</translation>
    </message>
    <message>
        <source>Go on from here</source>
        <translation>Continuer d&apos;ici</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>Continuer</translation>
    </message>
    <message>
        <source>Previous important event</source>
        <translation>Événement important précédent</translation>
    </message>
    <message>
        <source>Next important event</source>
        <translation>Événement important suivant</translation>
    </message>
    <message>
        <source>Current lab time</source>
        <translation>Temps actuel du lab</translation>
    </message>
    <message>
        <source>Go back to this moment and do something else. Both runs are kept (Ctrl+G)</source>
        <translation>Revenir à ce moment et faire autre chose. Les deux exécutions sont conservées (Ctrl+G)</translation>
    </message>
    <message>
        <source>You can change the past only in a simulated lab. Click to run this lab simulated (Ctrl+G)</source>
        <translation>Le passé ne peut être changé que dans un lab simulé. Cliquez pour exécuter ce lab en simulé (Ctrl+G)</translation>
    </message>
    <message>
        <source>Run the lab from this moment and do something else. The recording does not change (Ctrl+G)</source>
        <translation>Exécuter le lab à partir de ce moment et faire autre chose. L&apos;enregistrement ne change pas (Ctrl+G)</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyEditor</name>
    <message>
        <source>Drag to another card to draw a link</source>
        <translation>Glissez vers une autre carte pour tracer une liaison</translation>
    </message>
    <message>
        <source>Click to watch or fix it</source>
        <translation>Cliquez pour regarder ou corriger</translation>
    </message>
    <message>
        <source>It has every link that it can have</source>
        <translation>Il a déjà toutes les liaisons possibles</translation>
    </message>
    <message>
        <source>Drop it on a card with a green outline</source>
        <translation>Relâchez sur une carte au contour vert</translation>
    </message>
    <message>
        <source>%1 and %2 are linked already.</source>
        <translation>%1 et %2 sont déjà reliés.</translation>
    </message>
    <message>
        <source>No link can be drawn between %1 and %2.</source>
        <translation>Aucune liaison ne peut être tracée entre %1 et %2.</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Seulement %1</translation>
    </message>
    <message>
        <source>This applies to %1, too, unless you hold Shift</source>
        <translation>Cela vaut aussi pour %1, sauf si vous maintenez Maj</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyLegend</name>
    <message>
        <source>Legend of the picture</source>
        <translation>Légende de l&apos;image</translation>
    </message>
    <message>
        <source>scrape</source>
        <translation>collecte</translation>
    </message>
    <message>
        <source>remote write</source>
        <translation>remote write</translation>
    </message>
    <message>
        <source>alert</source>
        <translation>alerte</translation>
    </message>
    <message>
        <source>notification</source>
        <translation>notification</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>entrée du journal</translation>
    </message>
    <message>
        <source>silence</source>
        <translation>silence</translation>
    </message>
    <message>
        <source>failed scrape</source>
        <translation>collecte échouée</translation>
    </message>
    <message>
        <source>// time left out</source>
        <translation>// temps omis</translation>
    </message>
    <message>
        <source>Replay the last action</source>
        <translation>Revoir la dernière action</translation>
    </message>
    <message>
        <source>The picture shows its effects again. The lab keeps running.</source>
        <translation>L&apos;image montre à nouveau ses effets. Le lab continue de tourner.</translation>
    </message>
    <message>
        <source>resolved</source>
        <comment>an alert</comment>
        <translation>resolved</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyView</name>
    <message>
        <source>Picture of the cluster</source>
        <translation>Image du cluster</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>coupée</translation>
    </message>
    <message>
        <source>bad</source>
        <translation>mauvaise</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>intacte</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1 : %2</translation>
    </message>
    <message>
        <source>%1
Click to choose one of them</source>
        <translation>%1
Cliquez pour en choisir une</translation>
    </message>
    <message>
        <source>%1 will listen on %2</source>
        <translation>%1 écoutera sur %2</translation>
    </message>
    <message>
        <source>On its way by gossip from %2 to %3: %1</source>
        <translation>En route par gossip de %2 vers %3 : %1</translation>
    </message>
    <message>
        <source>On its way from %2 to %3: %1</source>
        <translation>En route de %2 vers %3 : %1</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 vers %2&#xa0;: %3</translation>
    </message>
    <message>
        <source>It has no volume, so it loses its data when it is stopped or restarted.</source>
        <translation>Il n&apos;a pas de volume&#xa0;: il perd ses données quand il est arrêté ou redémarré.</translation>
    </message>
    <message>
        <source>Nothing says where it runs. It may share a machine with another such node.</source>
        <translation>Rien n&apos;indique où il tourne. Il peut partager une machine avec un autre nœud de ce type.</translation>
    </message>
    <message>
        <source>Click to switch it off or on, or to cut it off</source>
        <translation>Cliquez pour l&apos;éteindre, l&apos;allumer ou l&apos;isoler</translation>
    </message>
    <message>
        <source>Several links, drawn as one
Click to choose one of them</source>
        <translation>Plusieurs liens, dessinés d&apos;un seul trait
Cliquez pour en choisir un</translation>
    </message>
    <message>
        <source>%1
Click to cut, restore or slow the link</source>
        <translation>%1
Cliquez pour couper, rétablir ou ralentir le lien</translation>
    </message>
    <message>
        <source>Click to stop, kill, pause or start this node</source>
        <translation>Cliquez pour arrêter, tuer, suspendre ou démarrer ce nœud</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>gossip</translation>
    </message>
    <message>
        <source>scrapes</source>
        <comment>a noun</comment>
        <translation>collectes</translation>
    </message>
    <message>
        <source>Open %1 in your browser</source>
        <translation>Ouvrir %1 dans votre navigateur</translation>
    </message>
    <message>
        <source>cut</source>
        <comment>a link</comment>
        <translation>coupée</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyViewport</name>
    <message>
        <source>Zoom out (−)</source>
        <translation>Dézoomer (−)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Zoomer (+)</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Ajuster</translation>
    </message>
    <message>
        <source>Fit the whole picture into view (0)</source>
        <translation>Afficher toute l&apos;image (0)</translation>
    </message>
</context>
<context>
    <name>halab::app::TrackCard</name>
    <message>
        <source>Present</source>
        <translation>Présenter</translation>
    </message>
    <message>
        <source>Present from…</source>
        <translation>Présenter depuis…</translation>
    </message>
    <message>
        <source>Save as slides…</source>
        <translation>Enregistrer en diapositives…</translation>
    </message>
    <message>
        <source>%1 on your own, %2 in a class. You have done %3 of %4.</source>
        <translation>%1 en autonomie, %2 en classe. Terminés&#xa0;: %3 sur %4.</translation>
    </message>
</context>
<context>
    <name>halab::app::TrialList</name>
    <message>
        <source>Watch</source>
        <translation>Voir</translation>
    </message>
    <message>
        <source>Watch: %1</source>
        <translation>Voir : %1</translation>
    </message>
    <message>
        <source>Tried on a copy of your cluster:</source>
        <translation>Essayé sur une copie de votre cluster&#xa0;:</translation>
    </message>
</context>
<context>
    <name>halab::app::VariationView</name>
    <message>
        <source>Simulation: %1</source>
        <translation>Simulation : %1</translation>
    </message>
    <message>
        <source>Skip to the end</source>
        <translation>Aller à la fin</translation>
    </message>
    <message>
        <source>Watch it happen</source>
        <translation>Voir le déroulement</translation>
    </message>
    <message>
        <source>Close the explanation</source>
        <translation>Fermer l&apos;explication</translation>
    </message>
</context>
<context>
    <name>halab::app::Variations</name>
    <message>
        <source>The simulation failed: %1</source>
        <translation>La simulation a échoué : %1</translation>
    </message>
    <message>
        <source>Playing…</source>
        <translation>Simulation en cours…</translation>
    </message>
    <message>
        <source>Back to your lab</source>
        <translation>Retour à votre lab</translation>
    </message>
    <message>
        <source>Back to the result</source>
        <translation>Retour au résultat</translation>
    </message>
</context>
<context>
    <name>halab::app::VerdictBar</name>
    <message>
        <source>Weak spots</source>
        <translation>Points faibles</translation>
    </message>
    <message>
        <source>Mark each part whose failure loses or delays an alert</source>
        <translation>Marque chaque élément dont la panne perd ou retarde une alerte</translation>
    </message>
    <message>
        <source>Drill…</source>
        <translation>Test de pannes…</translation>
    </message>
    <message>
        <source>Try each failure, and find the one that loses an alert (Ctrl+D)</source>
        <translation>Essayer chaque panne et trouver celle qui fait perdre une alerte (Ctrl+D)</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Constats</translation>
    </message>
    <message>
        <source>Show the findings beside the picture</source>
        <translation>Afficher les constats à côté de l’image</translation>
    </message>
    <message>
        <source>Not checked yet.</source>
        <translation>Pas encore vérifié.</translation>
    </message>
    <message>
        <source>Errors: %1. Warnings: %2.</source>
        <translation>Erreurs&#xa0;: %1. Avertissements&#xa0;: %2.</translation>
    </message>
    <message>
        <source>“Weak spots” tries each failure.</source>
        <translation>« Points faibles » essaie chaque panne.</translation>
    </message>
</context>
<context>
    <name>halab::app::VerificationList</name>
    <message>
        <source>Copy all</source>
        <translation>Tout copier</translation>
    </message>
    <message>
        <source>Install and verify</source>
        <translation>Installer et vérifier</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>Sur %1</translation>
    </message>
</context>
<context>
    <name>halab::app::WallView</name>
    <message>
        <source>Join the class</source>
        <translation>Rejoindre la classe</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Exercice</translation>
    </message>
    <message>
        <source>In HA Lab, choose Class, Join a class…</source>
        <translation>Dans HA Lab, choisissez Classe, Rejoindre une classe…</translation>
    </message>
    <message>
        <source>Open this address in a browser, or enter the code in HA Lab.</source>
        <translation>Ouvrez cette adresse dans un navigateur, ou saisissez le code dans HA Lab.</translation>
    </message>
    <message>
        <source>Joined: %1</source>
        <translation>Présents : %1</translation>
    </message>
</context>
<context>
    <name>halab::app::WatchPage</name>
    <message>
        <source>Servers</source>
        <translation>Serveurs</translation>
    </message>
    <message>
        <source>Stop watching</source>
        <translation>Arrêter l’observation</translation>
    </message>
    <message>
        <source>READ-ONLY</source>
        <translation>LECTURE SEULE</translation>
    </message>
    <message>
        <source>These servers are running. HA Lab only reads from them and cannot change them.</source>
        <translation>Ces serveurs sont en production. HA Lab ne fait que les lire et ne peut pas les modifier.</translation>
    </message>
    <message>
        <source>Time since you started to watch</source>
        <translation>Temps écoulé depuis le début de l’observation</translation>
    </message>
    <message>
        <source>Picture or table</source>
        <translation>Image ou tableau</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Clair ou sombre</translation>
    </message>
    <message>
        <source>Choose the log of an Alertmanager</source>
        <translation>Choisir le journal d’un Alertmanager</translation>
    </message>
    <message>
        <source>Logs (*.log *.txt);;All files (*)</source>
        <translation>Journaux (*.log *.txt);;Tous les fichiers (*)</translation>
    </message>
</context>
<context>
    <name>halab::app::WatchSummary</name>
    <message>
        <source>The running cluster</source>
        <translation>Le cluster en production</translation>
    </message>
    <message>
        <source>Running cluster</source>
        <translation>Cluster en production</translation>
    </message>
    <message>
        <source>HA Lab only reads from these servers. You cannot stop or change anything here.</source>
        <translation>HA Lab ne fait que lire ces serveurs. Vous ne pouvez rien arrêter ni modifier ici.</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Serveurs</translation>
    </message>
    <message>
        <source>Asking the servers…</source>
        <translation>Interrogation des serveurs…</translation>
    </message>
    <message>
        <source>How to read the events</source>
        <translation>Comment lire les événements</translation>
    </message>
    <message>
        <source>Events come from the servers&apos; APIs, metrics and logs. HA Lab marks an event as “concluded” if nobody saw it, and it follows from others.</source>
        <translation>Les événements viennent des API, des métriques et des journaux des serveurs. HA Lab marque un événement « déduit » si personne ne l’a vu et qu’il découle d’autres événements.</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Journaux</translation>
    </message>
    <message>
        <source>Add a log…</source>
        <translation>Ajouter un journal…</translation>
    </message>
    <message>
        <source>Explain notifications…</source>
        <translation>Expliquer les notifications…</translation>
    </message>
    <message>
        <source>Add the Alertmanagers&apos; logs to learn why each notification was sent or not. Logs at the level debug explain the most.</source>
        <translation>Ajoutez les journaux des Alertmanagers pour savoir pourquoi chaque notification a été envoyée ou non. Les journaux de niveau debug en disent le plus.</translation>
    </message>
    <message>
        <source>Rehearse a failure</source>
        <translation>Simuler une panne</translation>
    </message>
    <message>
        <source>Copy these servers into a cluster of your own. There you can stop and change everything, and see who is notified. Your servers are only read.</source>
        <translation>Copiez ces serveurs dans votre propre cluster. Vous pouvez y arrêter et modifier tout ce que vous voulez, et voir qui est notifié. Vos serveurs sont seulement lus.</translation>
    </message>
    <message>
        <source>Copying…</source>
        <translation>Copie en cours…</translation>
    </message>
    <message>
        <source>Rehearse on a copy</source>
        <translation>Essayer sur une copie</translation>
    </message>
    <message>
        <source>Drill…</source>
        <translation>Test de pannes…</translation>
    </message>
    <message>
        <source>Try each failure, and find the one that loses an alert (Ctrl+D)</source>
        <translation>Essayer chaque panne et trouver celle qui fait perdre une alerte (Ctrl+D)</translation>
    </message>
</context>
<context>
    <name>halab::app::WeakSpotFinder</name>
    <message>
        <source>! failure loses all alerts</source>
        <translation>! sa panne perd toutes les alertes</translation>
    </message>
    <message>
        <source>! failure loses alerts</source>
        <translation>! sa panne perd des alertes</translation>
    </message>
    <message>
        <source>! failure delays alerts</source>
        <translation>! sa panne retarde des alertes</translation>
    </message>
    <message>
        <source>Without any failure</source>
        <translation>Sans aucune panne</translation>
    </message>
    <message>
        <source>Tried %1 of %2 failures, each at one moment.</source>
        <translation>%1 pannes essayées sur %2, chacune à un seul instant.</translation>
    </message>
    <message>
        <source>No failure was tried.</source>
        <translation>Aucune panne n&apos;a été essayée.</translation>
    </message>
    <message>
        <source>Trying the cluster without a failure.</source>
        <translation>Essai du cluster sans panne.</translation>
    </message>
    <message>
        <source>Looking for weak spots…</source>
        <translation>Recherche des points faibles…</translation>
    </message>
    <message>
        <source>No weak spot found</source>
        <translation>Aucun point faible trouvé</translation>
    </message>
    <message>
        <source>This cluster cannot be judged</source>
        <translation>Ce cluster ne peut pas être jugé</translation>
    </message>
    <message>
        <source>Watch it</source>
        <translation>Regarder</translation>
    </message>
    <message>
        <source>Fix it</source>
        <translation>Corriger</translation>
    </message>
    <message>
        <source>A running cluster cannot get this fix. Change your files.</source>
        <translation>Un cluster en marche ne peut pas recevoir cette correction. Modifiez vos fichiers.</translation>
    </message>
    <message>
        <source>Marked: %1.</source>
        <translation>Marqués&#xa0;: %1.</translation>
    </message>
    <message>
        <source>! failure sends wrong notifications</source>
        <translation>! la panne envoie de fausses notifications</translation>
    </message>
    <message>
        <source>Not tried: %1</source>
        <translation>Non essayé : %1</translation>
    </message>
    <message>
        <source>Only the drill tries whether somebody learns of a failure.</source>
        <translation>Seul le test de pannes vérifie si quelqu&apos;un apprend une panne.</translation>
    </message>
</context>
<context>
    <name>halab::app::WeakSpotList</name>
    <message>
        <source>Fix: %1</source>
        <translation>Correction&#xa0;: %1</translation>
    </message>
    <message>
        <source>Watch it</source>
        <translation>Regarder</translation>
    </message>
    <message>
        <source>Fix it</source>
        <translation>Corriger</translation>
    </message>
</context>
<context>
    <name>halab::app::WebBuildNotice</name>
    <message>
        <source>Students cannot join with a browser, only with an installed HA Lab. %1</source>
        <translation>Les étudiants ne peuvent pas rejoindre la classe avec un navigateur, seulement avec un HA Lab installé. %1</translation>
    </message>
    <message>
        <source>Choose the folder of the web app…</source>
        <translation>Choisir le dossier de l&apos;application web…</translation>
    </message>
    <message>
        <source>Choose the folder of the web app</source>
        <translation>Choisir le dossier de l&apos;application web</translation>
    </message>
</context>
<context>
    <name>halab::app::Worlds</name>
    <message>
        <source>World</source>
        <translation>Monde</translation>
    </message>
    <message>
        <source>&amp;Loopback: real sockets, real time</source>
        <translation>&amp;Loopback : vraies sockets, temps réel</translation>
    </message>
    <message>
        <source>SIMULATED</source>
        <translation>SIMULÉ</translation>
    </message>
    <message>
        <source>LOOPBACK</source>
        <translation>LOOPBACK</translation>
    </message>
    <message>
        <source>Run this lab on real sockets?</source>
        <translation>Exécuter ce lab sur de vraies sockets ?</translation>
    </message>
    <message>
        <source>Run it simulated</source>
        <translation>L&apos;exécuter en simulé</translation>
    </message>
    <message>
        <source>Your browser, amtool and real Alertmanagers can reach the nodes.</source>
        <translation>Votre navigateur, amtool et de vrais Alertmanagers peuvent joindre les nœuds.</translation>
    </message>
    <message>
        <source>&amp;Simulated: you can skip time and change the past</source>
        <translation>&amp;Simulé : vous pouvez sauter du temps et changer le passé</translation>
    </message>
    <message>
        <source>The same nodes on a simulated network. Other programs cannot reach them.</source>
        <translation>Les mêmes nœuds sur un réseau simulé. Les autres programmes ne peuvent pas les joindre.</translation>
    </message>
    <message>
        <source>SIMULATED: the nodes use a simulated network. You can skip time and change the past.</source>
        <translation>SIMULÉ : les nœuds utilisent un réseau simulé. Vous pouvez sauter du temps et changer le passé.</translation>
    </message>
    <message>
        <source>LOOPBACK: the nodes use real sockets on this machine. Time runs at the speed that you choose.</source>
        <translation>LOOPBACK : les nœuds utilisent de vraies sockets sur cette machine. Le temps passe à la vitesse que vous choisissez.</translation>
    </message>
    <message>
        <source>The exercise starts again there. The lab replays the steps that you have finished, and you keep your points.</source>
        <translation>L&apos;exercice y recommence. Le lab rejoue les étapes que vous avez terminées, et vous gardez vos points.</translation>
    </message>
    <message>
        <source>The nodes will use real sockets, so your browser, amtool and real Alertmanagers can reach them. Time runs at the speed that you choose, and you cannot change the past.</source>
        <translation>Les nœuds utiliseront de vraies sockets : votre navigateur, amtool et de vrais Alertmanagers pourront les joindre. Le temps passe à la vitesse que vous choisissez, et vous ne pouvez pas changer le passé.</translation>
    </message>
    <message>
        <source>The nodes will use a simulated network. You can jump to the next event and change the past. Your browser, amtool and other programs cannot reach the nodes there.</source>
        <translation>Les nœuds utiliseront un réseau simulé. Vous pouvez sauter au prochain événement et changer le passé. Votre navigateur, amtool et d&apos;autres programmes ne pourront pas joindre les nœuds.</translation>
    </message>
    <message>
        <source>Run on real sockets</source>
        <translation>Exécuter sur de vraies sockets</translation>
    </message>
    <message>
        <source>&amp;Real programs: the Prometheus and Alertmanager of this machine</source>
        <translation>&amp;Vrais programmes : le Prometheus et l’Alertmanager de cette machine</translation>
    </message>
    <message>
        <source>The programs that you have installed, each in a network of its own. Time cannot be paused.</source>
        <translation>Les programmes que vous avez installés, chacun dans son propre réseau. Le temps ne peut pas être mis en pause.</translation>
    </message>
    <message>
        <source>REAL PROGRAMS</source>
        <translation>VRAIS PROGRAMMES</translation>
    </message>
    <message>
        <source>Real programs, change</source>
        <translation>Vrais programmes, changer</translation>
    </message>
    <message>
        <source>REAL PROGRAMS: the nodes are the Prometheus and Alertmanager that are installed on this machine.</source>
        <translation>VRAIS PROGRAMMES : les nœuds sont le Prometheus et l’Alertmanager installés sur cette machine.</translation>
    </message>
    <message>
        <source>Run this lab with the real programs?</source>
        <translation>Exécuter ce lab avec les vrais programmes ?</translation>
    </message>
    <message>
        <source>The nodes will be the Prometheus and Alertmanager that are installed on this machine. They run in real time, without a pause. You see what their APIs, metrics and logs tell.</source>
        <translation>Les nœuds seront le Prometheus et l’Alertmanager installés sur cette machine. Ils tournent en temps réel, sans pause. Vous voyez ce que disent leurs API, leurs métriques et leurs journaux.</translation>
    </message>
    <message>
        <source>Run real programs</source>
        <translation>Exécuter les vrais programmes</translation>
    </message>
    <message>
        <source>Loopback runtime, change</source>
        <translation>Environnement loopback, changer</translation>
    </message>
    <message>
        <source>Simulated runtime, change</source>
        <translation>Environnement simulé, changer</translation>
    </message>
    <message>
        <source>Run this lab in the simulated runtime?</source>
        <translation>Exécuter ce lab dans l&apos;environnement simulé&#xa0;?</translation>
    </message>
    <message>
        <source>A link runs only in the simulated runtime.</source>
        <translation>Un lien ne s&apos;exécute que dans l&apos;environnement simulé.</translation>
    </message>
    <message>
        <source>The cluster starts again. You lose the changes that you have not saved.</source>
        <translation>Le cluster redémarre. Vous perdez les modifications non enregistrées.</translation>
    </message>
</context>
</TS>
