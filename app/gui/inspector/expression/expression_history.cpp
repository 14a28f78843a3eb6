#include "gui/inspector/expression/expression_history.h"

#include <QSettings>

namespace halab::app {

namespace {

const QString historyKey = QStringLiteral("expressions/history");

} // namespace

ExpressionHistory::ExpressionHistory()
    : m_entries(QSettings().value(historyKey).toStringList().mid(0, entriesMax))
{
}

void ExpressionHistory::add(const QString& expression)
{
    leave();
    m_entries = ExpressionHistory().m_entries; // another window or tab may have added some
    const auto text = expression.trimmed();
    if (text.isEmpty() || (!m_entries.isEmpty() && m_entries.front() == text))
        return;
    m_entries.removeAll(text);
    m_entries.prepend(text);
    m_entries = m_entries.mid(0, entriesMax);
    QSettings().setValue(historyKey, m_entries);
}

void ExpressionHistory::clear()
{
    leave();
    m_entries.clear();
    QSettings().remove(historyKey);
}

QString ExpressionHistory::step(int direction, const QString& current)
{
    if (m_at < 0)
        m_draft = current;
    qsizetype next = m_at - direction; // −1 is towards the older ones, which lie at larger indices
    // What stands in the editor already is no step.
    while (direction < 0 && next < m_entries.size() && m_entries[next] == current.trimmed())
        ++next;
    if (next < -1 || next >= m_entries.size())
        return {};
    m_at = next;
    return next < 0 ? (m_draft.isNull() ? QStringLiteral("") : m_draft) : m_entries[next];
}

} // namespace halab::app
