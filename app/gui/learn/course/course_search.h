#pragma once

#include "gui/learn/course/lab_info.h"

#include <QCoreApplication>
#include <QStringList>

namespace halab::app {

/// Finds exercises by words of their titles, outcomes and steps. Where no exercise speaks of them, it looks into the
/// nodes' configurations: most of these are alike, so that they would hide the exercises that are about a setting.
class CourseSearch {
    Q_DECLARE_TR_FUNCTIONS(CourseSearch)

public:
    /// `level` as labs' files name it; empty: every level.
    CourseSearch(const QList<LabInfo>& labs, const QString& text, const QString& level);

    bool finds(const LabInfo& lab) const;
    /// Said above what was found in configurations alone; otherwise empty.
    QString remark() const;
    /// Said where nothing was found.
    QString nothing() const;

private:
    bool isIn(const QString& text) const;
    bool isOfLevel(const LabInfo& lab) const { return m_level.isEmpty() || lab.level == m_level; }

    QString m_text, m_level;
    QStringList m_words;
    bool m_inConfigurations = false;
};

} // namespace halab::app
