#include "common/search/search_terms.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

constexpr char fillerWordList[] =
    "a about am an and any anymore are as at be because been being between but by can could did do does due each for "
    "every from get gets getting got has have having help how i if in into is issue it its keep keeps me my of on or "
    "our over please problem see should so some that the their them then there these they this to too us very via was "
    "we were what when where which while who why will with would you your "
    "aber als auf aus bei beim bekomme das dem den der des die ein eine einem einen einer es fur hat ich im ist mein "
    "meine mit oder sich sind trotzdem und vom von warum wenn werden wie wieso wird zu zum zur "
    "au aux avec ce comment dans de du elle en est et il je la le les ma mes mon ne ou par pour pourquoi quand que qui "
    "recois sa se ses son sont sur un une";

/// Each row is one meaning, in English, German and French. Other forms of a word need no entry if they share its stem.
constexpr auto synonymRows = std::to_array<const char*>({
    ("not no never nothing nobody none without cannot cant dont doesnt didnt isnt arent wasnt wont "
     "nicht kein keine nie ohne pas aucun aucune jamais sans"),
    ("duplicate twice double dup dupe deduplicate dedup dedupe doppelt zweimal duplikat deduplizierung verdoppelt "
     "doublon"),
    ("notification notify page pager message email mail sms slack pagerduty opsgenie benachrichtigung benachrichtigt "
     "meldung notifie notifier"),
    "alert alarm alerte",
    "firing trigger feuert ausgelost declenche",
    "resolved recovered recovery behoben resolu",
    "silence mute stummschaltung",
    ("lost lose loss disappear vanish gone missing wiped verschwinden verschwunden verloren fehlen fehlt weg "
     "disparaissent disparait disparu perdu perte manquant"),
    "gap hole lucke loch trou lacune",
    "graph chart dashboard panel grafana diagramm graphe graphique courbe",
    "sample data metric series datapoint messwert daten metrik echantillon donnee metrique",
    "flapping flipping oscillate bounce flattert flattern oscille bagote",
    "late delay slow lag latency spat verspatet verzogert verzogerung langsam retard lent",
    "restart reboot redeploy rollout neustart redemarrage redemarre",
    "crashloop crashloopbackoff crashlooping",
    "crash killed oom oomkilled absturz plantage plante",
    "down outage unavailable unreachable offline ausfall ausgefallen panne indisponible",
    "sync synchronize synchronise replicate propagate share synchronisiert synchronisation",
    "differ different inconsistent inconsistency disagree mismatch discrepancy unterschiedlich verschieden",
    "split partition netsplit splitbrain geteilt coupe",
    "heartbeat watchdog deadman deadmanswitch deadmansswitch snitch herzschlag totmannschalter",
    "peer member mitglied membre",
    "join rejoin beitreten rejoindre rejoint",
    "gossip mesh memberlist",
    "replica instance replikat replique",
    "configuration config konfiguration",
    "upgrade update",
    "send sent deliver gesendet sendet envoye envoie",
    "receive arrive kommt kommen recu",
    "repeat reminder resend wiederholt erinnerung repete rappel",
    "false wrong spurious bogus falsch faux fausse",
    "mimir cortex",
    "kubernetes k8s openshift",
    "volume disk pvc emptydir platte disque",
    "evict eviction drain",
    "pdb poddisruptionbudget",
    "affinity antiaffinity podantiaffinity",
    "balancer balanced loadbalancer lb haproxy nginx ingress",
    "sometimes occasionally intermittent random sporadic manchmal gelegentlich parfois",
    "after nach apres",
    "only nur seulement seul",
    "reach connect communicate talk erreichen joindre",
});

QStringList splitAtSpaces(const char* words) { return QString::fromLatin1(words).split(u' '); }

} // namespace

QStringList splitSearchWords(const QString& text)
{
    static const QRegularExpression accent(QStringLiteral("\\p{Mn}"));
    // French elisions ("l'alerte") and English endings ("man's", "gossip'd"). "Don't" becomes "dont".
    static const QRegularExpression apostrophe(QStringLiteral("\\b(?:[cdjlmnst]|qu)['’]|['’][sd]\\b|['’]"));
    static const QRegularExpression word(QStringLiteral("[\\p{L}\\p{N}]+(?:[._]+[\\p{L}\\p{N}]+)*"));
    static const QSet<QString> fillerWords = [] {
        const QStringList words = splitAtSpaces(fillerWordList);
        return QSet<QString>(words.begin(), words.end());
    }();
    const QString plain = text.toLower().normalized(QString::NormalizationForm_D).remove(accent).remove(apostrophe);
    QStringList words;
    for (const auto& match : word.globalMatch(plain))
        if (!fillerWords.contains(match.captured()))
            words << match.captured();
    return words;
}

QString stemSearchWord(QString word)
{
    constexpr qsizetype stemLengthMin = 3;
    static const QStringList endings = splitAtSpaces("ion ing ung ed en at s e y i");
    const auto isRemovable = [&word](const QString& ending) {
        return word.size() - ending.size() >= stemLengthMin && word.endsWith(ending);
    };
    for (auto ending = std::ranges::find_if(endings, isRemovable); ending != endings.end();
         ending = std::ranges::find_if(endings, isRemovable))
        word.chop(ending->size());
    if (word.size() > stemLengthMin && word.back().isLetter() && word.back() == word.at(word.size() - 2))
        word.chop(1); // "dropped"
    return word;
}

QString toSearchTerm(const QString& word)
{
    static const QHash<QString, QString> termOfStem = [] {
        QHash<QString, QString> terms;
        for (const char* row : synonymRows) {
            const QStringList words = splitAtSpaces(row);
            for (const QString& synonym : words)
                terms.insert(stemSearchWord(synonym), stemSearchWord(words.front()));
        }
        return terms;
    }();
    const QString stem = stemSearchWord(word);
    return termOfStem.value(stem, stem);
}

bool isGenericSearchWord(const QString& word)
{
    static const QStringList words = splitAtSpaces(
        "node pod server host container other two three both work knoten noeud serveur funktioniert fonctionne");
    const QString stem = stemSearchWord(word);
    return std::ranges::any_of(words, [&](const QString& generic) { return stemSearchWord(generic) == stem; });
}

const QStringList& synonymWords()
{
    static const QStringList words = [] {
        QStringList all;
        for (const char* row : synonymRows)
            all << splitAtSpaces(row);
        return all;
    }();
    return words;
}

} // namespace halab::app
