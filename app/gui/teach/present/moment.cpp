#include "gui/teach/present/moment.h"

#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

void Moments::clear() { *this = Moments(); }

void Moments::add(Moment moment)
{
    constexpr int momentsMax = 500; // each one holds a snapshot
    if (m_all.size() >= momentsMax) {
        m_all.removeFirst();
        m_shown = std::max(0, m_shown - 1);
        m_stoodSince = std::max(0, m_stoodSince - 1);
    }
    if (m_isExpecting || m_all.isEmpty())
        m_stoodSince = int(m_all.size());
    m_all.append(std::move(moment));
    if (m_isExpecting || m_shown < 0)
        m_shown = int(m_all.size()) - 1;
    m_isExpecting = false;
}

bool Moments::forward()
{
    if (isAtEnd())
        return false;
    ++m_shown;
    return true;
}

bool Moments::back()
{
    if (m_shown <= 0)
        return false;
    --m_shown;
    return true;
}

void Moments::keepPicture(const lab::SnapshotPtr& snapshot, const std::vector<MovingGlyph>& messages)
{
    if (m_isExpecting)
        return; // the lab has resumed
    for (int i = m_stoodSince; i < m_all.size(); ++i) {
        m_all[i].snapshot = snapshot;
        m_all[i].messages = messages;
    }
}

int Moments::numberInStep() const
{
    int number = 0;
    for (int i = 0; i <= m_shown; ++i)
        number += int(m_all[i].step == m_all[m_shown].step);
    return number;
}

int Moments::countInStep() const
{
    if (m_shown < 0)
        return 0;
    return int(std::ranges::count(m_all, m_all[m_shown].step, &Moment::step));
}

Sentence firstSentence(const QString& text)
{
    // The next sentence must start with a capital, a digit, markup or a quote, so "e.g. this" is not split.
    static const QRegularExpression end(QStringLiteral("[.?!]\\s+(?=[\\p{Lu}\\d`*“\"])"));
    const auto plain = text.simplified();
    const auto found = end.match(plain);
    if (!found.hasMatch())
        return {.first = plain, .rest = {}};
    return {.first = plain.left(found.capturedStart() + 1), .rest = plain.mid(found.capturedEnd())};
}

QString withoutMarks(QString markdown)
{
    static const QRegularExpression emphasis(QStringLiteral("\\*\\*([^*]+)\\*\\*|\\*([^*]+)\\*|`([^`]+)`"));
    static const QRegularExpression entry(
        QStringLiteral("^\\s*(?:-|\\d+\\.)\\s+"), QRegularExpression::MultilineOption);
    static const QRegularExpression fence(QStringLiteral("^ *```+[^`\\n]*$"), QRegularExpression::MultilineOption);
    markdown.remove(fence);
    return markdown.replace(emphasis, QStringLiteral("\\1\\2\\3")).replace(entry, QStringLiteral("\n")).simplified();
}

} // namespace halab::app
