#pragma once

#include "base/result.h"

#include <QMap>
#include <QString>

namespace halab::app {

/// A teacher's notes to the moments of an exercise, as one Markdown file: a heading for each moment, in the exercise's
/// own words, and what belongs to it. `notes.md` beside lab.yaml comes with the lab; what is written here is kept in
/// the user's own folder, and goes before.
class LessonNotes {
public:
    static LessonNotes load(const QString& labFolder, const QString& labId);

    QString of(const QString& moment) const;
    /// Keeps it at once. Without a text the lab's own note is there again.
    Status write(const QString& moment, const QString& text);
    const QString& file() const { return m_file; } ///< where one's own are

    using Parts = QMap<QString, QString>;
    static Parts partsOf(const QString& markdown);
    static QString markdownOf(const Parts& parts);

private:
    QString m_file;
    Parts m_given, m_own;
};

} // namespace halab::app
