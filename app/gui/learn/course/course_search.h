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
    /// Prepares a search of `labs` for the words in `text`. `level` restricts the search to one difficulty level,
    /// spelled as in lab.yaml. An empty `level` matches all levels.
    CourseSearch(const QList<LabInfo>& labs, const QString& text, const QString& level);

    bool matches(const LabInfo& lab) const;
    /// Returns a note for the top of the results if the search text was found only in the labs' configuration files.
    /// Otherwise returns an empty string.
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
