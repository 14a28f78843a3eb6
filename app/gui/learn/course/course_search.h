#pragma once

#include "gui/learn/course/lab_info.h"

#include <QCoreApplication>
#include <QStringList>

namespace halab::app {

/// Searches exercises by the words in their titles, outcomes and steps. Falls back to the nodes' configurations only if
/// no exercise text matches. Most configurations are alike, so their matches would bury the exercises that are really
/// about a setting.
class CourseSearch {
    Q_DECLARE_TR_FUNCTIONS(CourseSearch)

public:
    /// `level` is spelled as in lab.yaml. An empty level matches all levels.
    CourseSearch(const QList<LabInfo>& labs, const QString& text, const QString& level);

    bool matches(const LabInfo& lab) const;
    /// Returns the note to show above the results if the search fell back to configurations, or an empty string.
    QString fallbackNote() const;
    QString noResultsText() const;

private:
    bool containsAllWords(const QString& text) const;
    bool matchesLevel(const LabInfo& lab) const { return m_level.isEmpty() || lab.level == m_level; }

    QString m_query, m_level;
    QStringList m_words;
    bool m_searchesConfigurations = false;
};

} // namespace halab::app
