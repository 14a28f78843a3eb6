#include "gui/learn/course/course_search.h"

#include "gui/kit/widgets/shown_text.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Returns an exercise's title, outcomes and step texts, without Markdown markers.
QString textsOf(const LabInfo& lab)
{
    auto texts = lab.title + u'\n' + lab.outcomes.join(u'\n') + u'\n' + lab.says;
    return texts.remove(u'*').remove(u'`');
}

} // namespace

CourseSearch::CourseSearch(const QList<LabInfo>& labs, const QString& text, const QString& level)
    : m_text(text.simplified())
    , m_level(level)
    , m_words(m_text.split(u' ', Qt::SkipEmptyParts))
{
    m_inConfigurations = !m_words.isEmpty() && std::none_of(labs.begin(), labs.end(), [this](const LabInfo& lab) {
        return isOfLevel(lab) && isIn(textsOf(lab));
    });
}

bool CourseSearch::isIn(const QString& text) const
{
    return std::all_of(
        m_words.begin(), m_words.end(), [&](const QString& word) { return text.contains(word, Qt::CaseInsensitive); });
}

bool CourseSearch::finds(const LabInfo& lab) const
{
    return isOfLevel(lab) && isIn(m_inConfigurations ? lab.configuration : textsOf(lab));
}

QString CourseSearch::remark() const
{
    return m_inConfigurations
        ? tr("No exercise text mentions “%1”. These exercises have it in a configuration file:").arg(shownLine(m_text))
        : QString();
}

QString CourseSearch::nothing() const
{
    if (m_words.isEmpty())
        return tr("There is no exercise for the level “%1” yet.").arg(levelName(m_level));
    return m_level.isEmpty()
        ? tr("No exercise found for “%1”.").arg(shownLine(m_text))
        : tr("No exercise found for “%1” at the level “%2”.").arg(shownLine(m_text), levelName(m_level));
}

} // namespace halab::app
