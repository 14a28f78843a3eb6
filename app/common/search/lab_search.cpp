#include "common/search/lab_search.h"

#include "common/closest_word.h"
#include "common/search/search_terms.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

namespace halab::app {

namespace {

using SearchTermSet = QSet<QString>;

/// A lab, prepared for matching.
struct IndexedLab {
    QList<SearchTermSet> symptoms;
    SearchTermSet title;
    SearchTermSet topics; ///< The terms of the symptoms, the title and the objectives.
    SearchTermSet stems; ///< The same words as `topics`, before synonyms were merged.
    QString text; ///< All texts as the student reads them, in lowercase.
};

struct LabSearchIndex {
    QList<IndexedLab> labs;
    QStringList words; ///< The words from which the labs' `topics` were made.
};

struct QueryTerm {
    QString term;
    QString stem; ///< Of the word as typed. Step texts are searched for it.
    double weight = 0; ///< Greater for a term that fewer labs are about.
};

struct ScoredLab {
    LabMatch match;
    double score = 0;
    double topicCoverage = 0; ///< The share of the query's weight that is among the lab's topics.
    qsizetype topicCount = 0; ///< The number of the query's terms that are among the lab's topics.
    bool hasAllTerms = false; ///< True if each term is a topic of the lab or occurs in its texts.
    bool hasAllWords = false; ///< True if the lab's texts contain each word exactly as typed.
};

/// Removes Markdown markers and placeholders. Keeps an action's query, flag, matcher or file, which the student reads.
QString toReadableText(QString text)
{
    static const QRegularExpression placeholder(
        QStringLiteral(R"(\{\{(?:do (?:query|plot|flag|silence|show|edit) [^\s}]+ (.*?)|.*?)\}\})"),
        QRegularExpression::DotMatchesEverythingOption);
    return text.replace(placeholder, QStringLiteral(" \\1 ")).remove(u'*').remove(u'`');
}

LabSearchIndex buildLabSearchIndex(const QList<SearchableLab>& labs)
{
    LabSearchIndex index;
    for (const SearchableLab& lab : labs) {
        IndexedLab& indexed = index.labs.emplace_back();
        const auto termsOf = [&](const QString& text) {
            SearchTermSet terms;
            for (const QString& word : splitSearchWords(text)) {
                terms << toSearchTerm(word);
                indexed.stems << stemSearchWord(word);
                index.words << word;
            }
            return terms;
        };
        indexed.title = termsOf(lab.title);
        indexed.topics = indexed.title + termsOf(lab.objectives.join(u'\n'));
        for (const QString& symptom : lab.symptoms)
            indexed.topics += indexed.symptoms.emplace_back(termsOf(symptom));
        const QStringList texts = QStringList{lab.name, lab.title, lab.stepTexts} + lab.objectives + lab.symptoms;
        indexed.text = toReadableText(texts.join(u'\n')).toLower();
    }
    index.words << synonymWords();
    index.words.removeDuplicates();
    return index;
}

bool containsEveryWord(const QString& text, const QStringList& words)
{
    return std::ranges::all_of(words, [&](const QString& word) { return text.contains(word, Qt::CaseInsensitive); });
}

qsizetype countLabsAbout(const LabSearchIndex& index, const QString& term)
{
    return std::ranges::count_if(index.labs, [&](const IndexedLab& lab) { return lab.topics.contains(term); });
}

bool occursInAnyText(const LabSearchIndex& index, const QString& text)
{
    return std::ranges::any_of(index.labs, [&](const IndexedLab& lab) { return lab.text.contains(text); });
}

/// Returns the known word of which `word` is the beginning or a misspelling. Otherwise returns `word`.
QString completeSearchWord(const LabSearchIndex& index, const QString& word)
{
    constexpr qsizetype prefixLengthMin = 3, typoLengthMin = 7;
    if (word.size() < prefixLengthMin || countLabsAbout(index, toSearchTerm(word)) > 0)
        return word;
    const auto completed =
        std::ranges::find_if(index.words, [&](const QString& known) { return known.startsWith(word); });
    if (completed != index.words.end())
        return *completed;
    if (word.size() < typoLengthMin || occursInAnyText(index, stemSearchWord(word)))
        return word;
    // closestWord() alone is too tolerant for words that merely are not in the course.
    QStringList candidates = index.words;
    candidates.removeIf([&](const QString& known) {
        return !known.startsWith(word.first(prefixLengthMin)) || std::abs(known.size() - word.size()) > 1;
    });
    const QString closest = closestWord(word, candidates);
    return closest.isEmpty() ? word : closest;
}

/// Splits each alert name that the course does not know into its words: "SilenceSyncFailing".
QString splitUnknownAlertNames(const LabSearchIndex& index, const QString& query)
{
    static const QRegularExpression hump(QStringLiteral("(?<=[a-z])(?=[A-Z])"));
    QStringList words = query.split(u' ');
    for (QString& word : words)
        if (word.count(hump) > 1 && !occursInAnyText(index, word.toLower()) && !index.words.contains(word.toLower()))
            word.replace(hump, QStringLiteral(" "));
    return words.join(u' ');
}

QList<QueryTerm> parseQueryTerms(const LabSearchIndex& index, const QString& query)
{
    // A word that is no lab's topic says little if some step uses it. Otherwise the query is about something else.
    constexpr double stepWordWeight = 1, foreignWordWeight = 2.5, genericWordWeight = 0.7;
    constexpr qsizetype wordsMax = 50;
    QList<QueryTerm> terms;
    for (const QString& word : splitSearchWords(splitUnknownAlertNames(index, query)).mid(0, wordsMax)) {
        QueryTerm term{.term = toSearchTerm(completeSearchWord(index, word)), .stem = stemSearchWord(word)};
        if (isGenericSearchWord(word))
            term.weight = genericWordWeight;
        else if (const qsizetype count = countLabsAbout(index, term.term); count > 0)
            term.weight = std::log(1 + static_cast<double>(index.labs.size()) / static_cast<double>(count));
        else
            term.weight = occursInAnyText(index, term.stem) ? stepWordWeight : foreignWordWeight;
        if (!std::ranges::contains(terms, term.term, &QueryTerm::term))
            terms << term;
    }
    return terms;
}

/// Returns the share of the query's weight, from 0 to 1, whose terms satisfy `isFound`.
double measureCoverage(const QList<QueryTerm>& query, const std::function<bool(const QueryTerm&)>& isFound)
{
    double found = 0;
    double total = 0;
    for (const QueryTerm& term : query) {
        total += term.weight;
        found += isFound(term) ? term.weight : 0;
    }
    return query.isEmpty() ? 0 : found / total;
}

/// Returns the similarity of a phrase and the query, from 0 to 1. It is lower if the phrase says more than the query.
double measureSimilarity(const QList<QueryTerm>& query, const SearchTermSet& phrase)
{
    constexpr double precisionShare = 0.4;
    if (phrase.isEmpty())
        return 0;
    const auto isInPhrase = [&](const QueryTerm& term) { return phrase.contains(term.term); };
    const double precision =
        static_cast<double>(std::ranges::count_if(query, isInPhrase)) / static_cast<double>(phrase.size());
    return measureCoverage(query, isInPhrase) * (1 - precisionShare + precisionShare * precision);
}

ScoredLab scoreLab(const SearchableLab& lab, const IndexedLab& indexed, const QList<QueryTerm>& query)
{
    constexpr double laterSymptomFactor = 0.97, titleFactor = 0.85, topicShare = 0.5, textShare = 0.15,
                     wordingShare = 0.1;
    constexpr double challengeFactor = 0.8; // a challenge tests what an exercise teaches
    const auto isTopic = [&](const QueryTerm& term) { return indexed.topics.contains(term.term); };
    const auto isInText = [&](const QueryTerm& term) { return isTopic(term) || indexed.text.contains(term.stem); };
    const auto isSameWording = [&](const QueryTerm& term) { return indexed.stems.contains(term.stem); };
    ScoredLab scored;
    double bestSimilarity = 0;
    double factor = 1;
    for (qsizetype i = 0; i < indexed.symptoms.size(); ++i, factor *= laterSymptomFactor) {
        if (const double similarity = factor * measureSimilarity(query, indexed.symptoms[i]);
            similarity > bestSimilarity) {
            bestSimilarity = similarity;
            scored.match.symptom = lab.symptoms[i];
        }
    }
    bestSimilarity = std::max(bestSimilarity, titleFactor * measureSimilarity(query, indexed.title));
    scored.topicCoverage = measureCoverage(query, isTopic);
    scored.topicCount = std::ranges::count_if(query, isTopic);
    scored.hasAllTerms = !query.isEmpty() && std::ranges::all_of(query, isInText);
    scored.score = bestSimilarity + topicShare * scored.topicCoverage + textShare * measureCoverage(query, isInText) +
        wordingShare * measureCoverage(query, isSameWording);
    if (lab.isChallenge)
        scored.score *= challengeFactor;
    return scored;
}

/// Scores all labs, and returns them with the best first.
QList<ScoredLab> rankLabs(const QList<SearchableLab>& labs, const QString& query, const QStringList& typedWords)
{
    const LabSearchIndex index = buildLabSearchIndex(labs);
    const QList<QueryTerm> terms = parseQueryTerms(index, query);
    QList<ScoredLab> ranked;
    for (qsizetype i = 0; i < labs.size(); ++i) {
        ScoredLab& scored = ranked.emplace_back(scoreLab(labs[i], index.labs[i], terms));
        scored.match.labIndex = i;
        scored.hasAllWords = containsEveryWord(index.labs[i].text, typedWords);
    }
    std::ranges::stable_sort(ranked, std::greater(), &ScoredLab::score);
    return ranked;
}

QList<LabMatch> selectMatches(const QList<ScoredLab>& ranked, const std::function<bool(const ScoredLab&)>& isMatch)
{
    QList<LabMatch> matches;
    for (const ScoredLab& scored : ranked)
        if (isMatch(scored))
            matches << scored.match;
    return matches;
}

/// Returns the labs that are about the query, and about as much as the best one. A lab without symptoms cannot compete
/// with the others, so it also matches if its texts contain all words.
QList<LabMatch> selectRelevantLabs(const QList<SearchableLab>& labs, const QList<ScoredLab>& ranked)
{
    // A long query has many incidental words, so two terms count even if they are a smaller part of it.
    constexpr double oneTermCoverageMin = 0.45, severalTermsCoverageMin = 0.3, shareOfBestMin = 0.65;
    const auto isRelevant = [](const ScoredLab& scored) {
        return scored.topicCoverage >= (scored.topicCount > 1 ? severalTermsCoverageMin : oneTermCoverageMin) ||
            scored.hasAllTerms || scored.hasAllWords;
    };
    const auto best = std::ranges::find_if(ranked, isRelevant);
    return selectMatches(ranked, [&](const ScoredLab& scored) {
        return (isRelevant(scored) && scored.score >= shareOfBestMin * best->score) ||
            (scored.hasAllWords && labs[scored.match.labIndex].symptoms.isEmpty());
    });
}

QList<LabMatch> filterLabs(const QList<SearchableLab>& labs, const std::function<bool(const SearchableLab&)>& isMatch)
{
    QList<LabMatch> matches;
    for (qsizetype i = 0; i < labs.size(); ++i)
        if (isMatch(labs[i]))
            matches << LabMatch{.labIndex = i};
    return matches;
}

} // namespace

LabSearchResult searchLabs(const QList<SearchableLab>& labs, const QString& query)
{
    const QStringList words = query.simplified().split(u' ', Qt::SkipEmptyParts);
    const auto hasNumber = [&](const SearchableLab& lab) {
        return words.isEmpty() || lab.number.compare(words.join(u' '), Qt::CaseInsensitive) == 0;
    };
    if (auto numbered = filterLabs(labs, hasNumber); words.isEmpty() || !numbered.isEmpty())
        return {.matches = std::move(numbered)};
    const QList<ScoredLab> ranked = rankLabs(labs, query, words);
    // Whoever types a setting, a metric or a lab's name wants every lab that mentions exactly that.
    static const QRegularExpression identifier(QStringLiteral(R"(\A\S*\w[-._]\w\S*\z)"));
    const bool isIdentifier = words.join(u' ').contains(identifier);
    auto matches = isIdentifier ? selectMatches(ranked, &ScoredLab::hasAllWords) : selectRelevantLabs(labs, ranked);
    if (!matches.isEmpty())
        return {.matches = std::move(matches)};
    matches = filterLabs(labs, [&](const SearchableLab& lab) { return containsEveryWord(lab.configuration, words); });
    if (!matches.isEmpty())
        return {.matches = std::move(matches), .isFromConfigurations = true};
    return {.matches = selectRelevantLabs(labs, ranked)};
}

} // namespace halab::app
