#include "gui/teach/present/lesson_moment.h"

#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

void LessonMomentList::clear() { *this = LessonMomentList(); }

void LessonMomentList::add(LessonMoment moment)
{
    constexpr int momentsMax = 500; // each one holds a snapshot
    if (m_moments.size() >= momentsMax) {
        m_moments.removeFirst();
        m_shownIndex = std::max(0, m_shownIndex - 1);
        m_firstIndexOfPause = std::max(0, m_firstIndexOfPause - 1);
    }
    if (m_showsNextAdded || m_moments.isEmpty())
        m_firstIndexOfPause = int(m_moments.size());
    m_moments.append(std::move(moment));
    if (m_showsNextAdded || m_shownIndex < 0)
        m_shownIndex = int(m_moments.size()) - 1;
    m_showsNextAdded = false;
}

bool LessonMomentList::forward()
{
    if (isAtEnd())
        return false;
    ++m_shownIndex;
    return true;
}

bool LessonMomentList::back()
{
    if (m_shownIndex <= 0)
        return false;
    --m_shownIndex;
    return true;
}

void LessonMomentList::updateLabState(const lab::SnapshotPtr& snapshot, const std::vector<MovingGlyph>& messages)
{
    if (m_showsNextAdded)
        return; // the lab has resumed
    for (int i = m_firstIndexOfPause; i < m_moments.size(); ++i) {
        m_moments[i].snapshot = snapshot;
        m_moments[i].messages = messages;
    }
}

int LessonMomentList::numberInStep() const
{
    int number = 0;
    for (int i = 0; i <= m_shownIndex; ++i)
        number += int(m_moments[i].step == m_moments[m_shownIndex].step);
    return number;
}

int LessonMomentList::countInStep() const
{
    if (m_shownIndex < 0)
        return 0;
    return int(std::ranges::count(m_moments, m_moments[m_shownIndex].step, &LessonMoment::step));
}

SentenceSplit splitFirstSentence(const QString& text)
{
    // The next sentence must start with a capital, a digit, markup or a quote, so "e.g. this" is not split.
    static const QRegularExpression end(QStringLiteral("[.?!]\\s+(?=[\\p{Lu}\\d`*“\"])"));
    const auto plain = text.simplified();
    const auto found = end.match(plain);
    if (!found.hasMatch())
        return {.first = plain, .rest = {}};
    return {.first = plain.left(found.capturedStart() + 1), .rest = plain.mid(found.capturedEnd())};
}

QString stripLabMarkdown(QString markdown)
{
    static const QRegularExpression emphasis(QStringLiteral("\\*\\*([^*]+)\\*\\*|\\*([^*]+)\\*|`([^`]+)`"));
    static const QRegularExpression listMarker(
        QStringLiteral("^\\s*(?:-|\\d+\\.)\\s+"), QRegularExpression::MultilineOption);
    static const QRegularExpression fence(QStringLiteral("^ *```+[^`\\n]*$"), QRegularExpression::MultilineOption);
    markdown.remove(fence);
    return markdown.replace(emphasis, QStringLiteral("\\1\\2\\3"))
        .replace(listMarker, QStringLiteral("\n"))
        .simplified();
}

} // namespace halab::app
