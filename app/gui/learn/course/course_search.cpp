#include "gui/learn/course/course_search.h"

#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Returns an exercise's title, outcomes and step texts, without Markdown markers.
QString searchableText(const LabInfo& lab)
{
    auto texts = (lab.isChallenge ? QStringLiteral("C%1\n").arg(lab.number) : QString()) + lab.title + u'\n' +
        lab.outcomes.join(u'\n') + u'\n' + lab.stepTexts;
    return texts.remove(u'*').remove(u'`');
}

} // namespace

CourseSearch::CourseSearch(const QList<LabInfo>& labs, const QString& text, const QString& level)
    : m_query(text.simplified())
    , m_level(level)
    , m_words(m_query.split(u' ', Qt::SkipEmptyParts))
{
    m_searchesConfigurations = !m_words.isEmpty() && std::none_of(labs.begin(), labs.end(), [this](const LabInfo& lab) {
        return matchesLevel(lab) && containsAllWords(searchableText(lab));
    });
}

bool CourseSearch::containsAllWords(const QString& text) const
{
    return std::all_of(
        m_words.begin(), m_words.end(), [&](const QString& word) { return text.contains(word, Qt::CaseInsensitive); });
}

bool CourseSearch::matches(const LabInfo& lab) const
{
    return matchesLevel(lab) && containsAllWords(m_searchesConfigurations ? lab.configuration : searchableText(lab));
}

QString CourseSearch::fallbackNote() const
{
    return m_searchesConfigurations
        ? tr("No exercise text mentions “%1”. These exercises have it in a configuration file:")
              .arg(sanitizeLine(m_query))
        : QString();
}

QString CourseSearch::noResultsText() const
{
    if (m_words.isEmpty())
        return tr("There is no exercise for the level “%1” yet.").arg(levelName(m_level));
    return m_level.isEmpty()
        ? tr("No exercise found for “%1”.").arg(sanitizeLine(m_query))
        : tr("No exercise found for “%1” at the level “%2”.").arg(sanitizeLine(m_query), levelName(m_level));
}

} // namespace halab::app
